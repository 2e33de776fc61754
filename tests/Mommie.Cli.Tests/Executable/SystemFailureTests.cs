using System.Diagnostics;
using Mommie.Cli.Tests.Deploying;
using Xunit;

namespace Mommie.Cli.Tests.Executable;

/// <summary>The tool as a process, when a system call blocks or fails.</summary>
[Integration]
public sealed class SystemFailureTests
{
    private static readonly string Dll = ToolAssembly.Location;

    [Fact]
    public async Task SIGTERM_ends_a_command_that_is_stuck_and_removes_its_temporary_files()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "There is no SIGTERM.");
        var cancel = TestContext.Current.CancellationToken;
        using var scratch = new Scratch();
        using var tool = Process.Start(
            new ProcessStartInfo("dotnet", [Dll, "node", "-", "--keys", scratch.Root, "--self", "n1"])
            {
                RedirectStandardInput = true,
                Environment = { ["TMPDIR"] = scratch.Root },
            }
        )!;
        try
        {
            // More than a pipe holds: once it is written, the tool is in a read that nothing cancels.
            await tool.StandardInput.BaseStream.WriteAsync(new byte[2 << 20], cancel);
            ExternalCommand.Run(scratch.Root, "sh", "-c", $"kill -TERM {tool.Id}");
            await tool.WaitForExitAsync(cancel).WaitAsync(TimeSpan.FromMinutes(1), cancel);
            Assert.Equal((int)ExitCode.Undecided, tool.ExitCode);
            Assert.Empty(Directory.GetDirectories(scratch.Root, "mommie-*"));
        }
        finally
        {
            tool.Kill();
        }
    }

    [Fact]
    public void A_failed_fsync_is_reported_and_keeps_the_old_file()
    {
        const string Strace = "/usr/bin/strace";
        using var scratch = new Scratch();
        Assert.SkipUnless(
            File.Exists(Strace) && ExternalCommand.Run(scratch.Root, Strace, "true").Code == 0,
            "strace is needed to inject the error."
        );
        var text = Programs.Counter("").Replace("ROLE ", "ROLE    ");
        var file = scratch.Write("Counter.mommie", text);
        var (code, output) = ExternalCommand.Run(
            scratch.Root,
            Strace,
            "-f",
            "-o",
            "calls",
            "-e",
            "trace=fsync",
            "-e",
            "inject=fsync:error=EIO",
            "dotnet",
            Dll,
            "fmt",
            file
        );
        Assert.Equal((int)ExitCode.Input, code);
        Assert.Matches("MOM8004.*fsync", output);
        Assert.Equal(text, File.ReadAllText(file));
    }
}
