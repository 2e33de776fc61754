using System.Diagnostics;
using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>A solver or Java that is busy when the tool is killed would otherwise go on for hours.</summary>
public sealed class OrphanTests
{
    [Theory]
    [InlineData("verify")]
    [InlineData("tlc")]
    public async Task A_child_process_ends_when_the_tool_is_killed(string command)
    {
        if (!OperatingSystem.IsLinux())
        {
            Assert.Skip("needs Linux");
            return;
        }

        using var scratch = new Scratch();
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        patience.CancelAfter(TimeSpan.FromSeconds(60));
        var record = scratch.PathOf("pid");
        var child = scratch.Write(
            "bin/java",
            $"#!/bin/sh\n[ \"$1\" = --version ] && exit\necho $$ >'{record}.new' && mv '{record}.new' '{record}'\nexec sleep 90\n"
        );
        File.SetUnixFileMode(child, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        var program = scratch.Write(
            "P.mommie",
            """
            PROGRAM P ROLE Peer N; RECORD Ping { }
            NODE Peer IN N { INIT @@{ PUBLISH [ME, N, NOONE] Ping(); @@} WHEN [p N == 1, ME, NOONE] Ping }
            INVARIANT Some : COUNT(N) > 0
            MODEL m { N = { a }; }
            """
        );
        scratch.Write("p.deploy", "[Authentication] N <-> N : HMAC-SHA256;");
        string[] options =
            command == "tlc" ? ["--tla2tools", scratch.Write("tla2tools.jar", "")] : ["--no-models", "--solver", child];
        using var tool = Process.Start(
            new ProcessStartInfo(
                "dotnet",
                [Path.Combine(AppContext.BaseDirectory, "mommie.dll"), command, program, .. options]
            )
            {
                Environment = { ["JAVA_HOME"] = scratch.Root, ["TMPDIR"] = scratch.Root },
                RedirectStandardOutput = true,
                KillOnParentExit = true,
            }
        )!;
        while (!File.Exists(record))
            await Task.Delay(50, patience.Token);
        var commandLine = $"/proc/{File.ReadAllText(record).Trim()}/cmdline";

        tool.Kill();
        while (IsRunning(commandLine))
            await Task.Delay(50, patience.Token);
    }

    // A process that has ended has no command line, even before it is reaped.
    private static bool IsRunning(string commandLine)
    {
        try
        {
            return File.ReadAllText(commandLine).Length > 0;
        }
        catch (IOException)
        {
            return false;
        }
    }
}
