using System.Collections.Concurrent;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>The key-value store as an earlier release built it, from the repository's history.</summary>
internal static class PreviousRelease
{
    /// <summary>Release 0.7.0, whose services start in format 5.</summary>
    public const string Commit = "aea88bdf";

    /// <summary>Release 0.6.0, which defined the bytes of format 5.</summary>
    public const string Format5Commit = "d33642fc";

    /// <summary>Release 0.5.0, whose services start in format 4.</summary>
    public const string Format4Commit = "6af18e15";

    /// <summary>Release 0.4.0, whose services start in format 3.</summary>
    public const string Format3Commit = "fa44710";

    private static readonly ConcurrentDictionary<string, Lazy<Task<string>>> Built = [];

    /// <summary>The path of its assembly. The build stays in the temporary directory for later runs.</summary>
    public static Task<string> StoreAsync(string commit) =>
        Built.GetOrAdd(commit, key => new(() => BuildAsync(key))).Value;

    private static async Task<string> BuildAsync(string commit)
    {
        Assert.SkipUnless(Path.Exists(Repository.PathOf(".git")), "needs the repository's history");
        var source = Path.Combine(Path.GetTempPath(), $"mommie-{commit}-{Environment.UserName}");
        var store = Path.Combine(source, "store", "KeyValueStore.dll");
        if (!File.Exists(store))
        {
            // Those releases pin an older SDK. Ours builds them, and they run on our runtime if their own is not installed.
            const string Script = """
                mkdir -p "$1" && git archive "$0" | tar -x -C "$1" && cp global.json "$1" && cd "$1" &&
                scripts/with-packages.sh dotnet build samples/KeyValueStore -c Release -o store -nodeReuse:false \
                    -p:RunAnalyzers=false -p:TreatWarningsAsErrors=false -p:UseAppHost=false -p:RollForward=Major
                """;
            await Tool.RunAsync("sh", "-c", Script, commit, source);
        }

        return store;
    }
}
