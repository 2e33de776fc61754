using System.Diagnostics;
using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>A library is loaded once in a process, so these tests start the tool.</summary>
[Long]
public sealed class SolverFallbackTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Proofs_use_a_process_if_the_library_or_its_wrapper_cannot_load(bool wrapper)
    {
        var path = Environment.GetEnvironmentVariable("PATH") ?? "";
        Assert.SkipUnless(
            path.Split(Path.PathSeparator).Any(d => File.Exists(Path.Combine(d, "z3"))),
            "z3 is not on the PATH."
        );
        using var scratch = new Scratch();
        var home = wrapper ? WithBrokenWrapper(scratch) : AppContext.BaseDirectory;
        var program = scratch.Write(
            "P.mommie",
            "PROGRAM P ROLE Peer N; RECORD Ping { } NODE Peer IN N { INIT @@{ PUBLISH [ME, N, NOONE] Ping(); @@} WHEN [p N == 1, ME, NOONE] Ping }"
        );
        var deployment = scratch.Write("p.deploy", "[Authentication] N <-> N : HMAC-SHA256;");

        async Task<string> Run(params string[] arguments)
        {
            var start = new ProcessStartInfo("dotnet", [Path.Combine(home, "mommie.dll"), .. arguments])
            {
                RedirectStandardOutput = true,
            };
            if (!wrapper)
                start.Environment["MOMMIE_LIBZ3"] = scratch.Write("libz3.so", "not a library");
            using var process = Process.Start(start)!;
            var output = await process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
            await process.WaitForExitAsync(TestContext.Current.CancellationToken);
            Assert.True(process.ExitCode == 0, output);
            return output;
        }

        Assert.Contains("proved", await Run("verify", program, "--deployment", deployment, "--no-advice"));
        var health = await Run("doctor");
        Assert.Contains("fall back to a z3 process", health);
        if (!wrapper && OperatingSystem.IsLinux())
            Assert.Contains("file too short", health);
    }

    private static string WithBrokenWrapper(Scratch scratch)
    {
        foreach (
            var file in Directory
                .GetFiles(AppContext.BaseDirectory)
                .Where(f => Path.GetExtension(f) is ".dll" or ".json")
        )
            File.Copy(file, scratch.PathOf(Path.GetFileName(file)));
        scratch.Write("Microsoft.Z3.dll", "not an assembly");
        return scratch.Root;
    }
}
