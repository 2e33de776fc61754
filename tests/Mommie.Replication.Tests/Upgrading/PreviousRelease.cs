using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>The key-value store as the previous release built it, from the repository's history.</summary>
internal static class PreviousRelease
{
    /// <summary>Release 0.7.0, whose services start in format 5.</summary>
    public const string Commit = "aea88bdf";

    private static readonly Lazy<Task<string>> Built = new(BuildAsync);

    /// <summary>The path of its assembly. The build stays in the temporary directory for later runs.</summary>
    public static Task<string> StoreAsync() => Built.Value;

    private static async Task<string> BuildAsync()
    {
        Assert.SkipUnless(Path.Exists(Repository.PathOf(".git")), "needs the repository's history");
        var source = Path.Combine(Path.GetTempPath(), $"mommie-{Commit}-{Environment.UserName}");
        var store = Path.Combine(source, "store", "KeyValueStore.dll");
        if (!File.Exists(store))
        {
            const string Script = """
                mkdir -p "$1" && git archive "$0" | tar -x -C "$1" && cd "$1" &&
                scripts/with-packages.sh dotnet build samples/KeyValueStore -c Release -o store -nodeReuse:false \
                    -p:RunAnalyzers=false -p:TreatWarningsAsErrors=false -p:UseAppHost=false
                """;
            await Tool.RunAsync("sh", "-c", Script, Commit, source);
        }

        return store;
    }
}
