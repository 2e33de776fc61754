using Xunit;

namespace KeyValueStore.Tests;

/// <summary>The key-value store as the previous release built it, from the repository's history.</summary>
internal static class PreviousRelease
{
    private const string Commit = "fa44710";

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
                scripts/with-packages.sh dotnet build samples/KeyValueStore -c Release -o store -p:RunAnalyzers=false -nodeReuse:false
                """;
            await Tool.RunAsync("sh", "-c", Script, Commit, source);
        }

        return store;
    }
}
