using Xunit;

namespace KeyValueStore.Tests;

[Integration]
public sealed class GeneratedTests
{
    [Fact]
    [Integration]
    public async Task The_librarys_code_and_plans_are_what_generate_services_writes()
    {
        using var scratch = new Scratch();
        var committed = Path.Combine(Repository.Root, "src", "Mommie.Replication", "Generated");
        var target = TestTier.UpdatesExpected ? committed : scratch["Generated"];
        await Tool.RunAsync("bash", "scripts/generate-services.sh", target, "dotnet", Tool.PathOf("mommie.dll"));
        var (fresh, found) = (Read(target), Read(committed));
        var stale = fresh.Except(found).Concat(found.Except(fresh)).Select(file => file.Key).Distinct().ToList();
        Assert.True(stale.Count == 0, $"run scripts/generate-services.sh: {string.Join(", ", stale)} differ");
    }

    private static SortedDictionary<string, string> Read(string directory) =>
        new(Directory.GetFiles(directory).ToDictionary(f => Path.GetFileName(f), File.ReadAllText));
}
