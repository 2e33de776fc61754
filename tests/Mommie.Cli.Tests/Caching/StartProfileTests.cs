using System.Diagnostics;
using Xunit;

namespace Mommie.Cli.Tests.Caching;

/// <summary>What is kept to start sooner changes no verdict, whatever has become of it.</summary>
[Integration]
public sealed class StartProfileTests
{
    [Fact]
    [Long]
    public async Task Runs_at_one_time_leave_one_profile_and_a_damaged_one_is_replaced()
    {
        Assert.SkipWhen(Environment.ProcessorCount < 2, "one processor records no profile");
        using var scratch = new Scratch();
        var cache = scratch.PathOf("cache");
        await Task.WhenAll(VerifyAsync(cache), VerifyAsync(cache));
        await VerifyAsync(cache);
        var profile = Assert.Single(Directory.GetFileSystemEntries(Path.Combine(cache, "mommie")));
        var damaged = File.ReadAllBytes(profile);
        new Random(1).NextBytes(damaged.AsSpan(damaged.Length / 2));
        File.WriteAllBytes(profile, damaged);
        await VerifyAsync(cache);
        Assert.NotEqual(damaged, File.ReadAllBytes(profile));
    }

    [Fact]
    [Long]
    public async Task A_cache_that_cannot_be_written_is_done_without()
    {
        using var scratch = new Scratch();
        await VerifyAsync(scratch.Write("file", ""));
    }

    private static async Task VerifyAsync(string cache)
    {
        var program = Repository.PathOf("tests", "cases", "start", "Ten.mommie");
        var start = new ProcessStartInfo("dotnet", [typeof(CommandLine).Assembly.Location, "verify", program])
        {
            RedirectStandardOutput = true,
            Environment = { ["XDG_CACHE_HOME"] = cache },
        };
        using var process = Process.Start(start)!;
        Assert.EndsWith("Ten: ok", (await process.StandardOutput.ReadToEndAsync()).TrimEnd());
        await process.WaitForExitAsync();
        Assert.Equal(0, process.ExitCode);
    }
}
