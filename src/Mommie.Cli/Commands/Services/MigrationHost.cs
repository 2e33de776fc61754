using System.ComponentModel;
using System.Diagnostics;
using Mommie.Replication.Converting;
using Mommie.Replication.Epochs;
using Mommie.Replication.Migrating;
using Mommie.Replication.Operating;
using Mommie.Replication.Protocols;
using Mommie.Runtime.Modules.Plans;
using Mommie.Tooling;

namespace Mommie.Cli.Commands;

/// <summary>Runs the user's application for <c>mommie migrate</c>.</summary>
/// <param name="terminal">The terminal.</param>
/// <param name="change">Proves and reports.</param>
/// <param name="command">The program and arguments that start the application.</param>
internal sealed class MigrationHost(Terminal terminal, IChangeHost change, IReadOnlyList<string> command)
    : IMigrationHost
{
    private const int ShownLines = 8;

    // It includes a build, under `dotnet run`.
    private static readonly TimeSpan StartTime = TimeSpan.FromMinutes(3);

    private readonly SupersededPrograms programs = new(terminal);

    internal List<string> Warnings { get; } = [];

    public string? CompileBinding(Plan plan, string scratch) => programs.Compile(plan, scratch);

    public ServiceProtocol Bind(Plan plan, string scratch) => programs.Bind(plan, scratch);

    public (Plan Plan, DeploymentSource Source)? Prove(
        Plan current,
        DeploymentSource? source,
        IReadOnlyList<Candidate> members
    ) => change.Prove(current, source, members);

    public void Say(string line) => change.Say(line);

    public void Warn(string message) => Warnings.Add(Words.Printable(message));

    public void Wait(string text) => change.Wait(text);

    public ConversionOutcome Run(JobDirectory job)
    {
        try
        {
            var output = RunAsync(job).GetAwaiter().GetResult();
            var lines = $"{output.StandardOutput}\n{output.StandardError}".Split(
                '\n',
                StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries
            );
            var said = lines
                .Where(line => !line.StartsWith("at ", StringComparison.Ordinal))
                .TakeLast(ShownLines)
                .Select(line => $"the application: {Words.Printable(line)}");
            return job.Outcome
                ?? throw Refusal(
                    $"has exited with code {output.ExitStatus.ExitCode} before it converted the state",
                    said
                );
        }
        catch (OperationCanceledException) when (!terminal.Interrupted.IsCancellationRequested)
        {
            throw Refusal($"has not started its host within {StartTime.TotalMinutes} minutes", []);
        }
        catch (Win32Exception e)
        {
            throw Refusal($"cannot be started: {e.Message}", []);
        }
    }

    private async Task<ProcessTextOutput> RunAsync(JobDirectory job)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(terminal.Interrupted);
        using var input = File.OpenNullHandle();
        var start = new ProcessStartInfo(command[0], command.Skip(1))
        {
            Environment = { [JobDirectory.Variable] = job.Location },
            StandardInputHandle = input,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        if (OperatingSystem.IsLinux())
            start.KillOnParentExit = true;
        var run = Process.RunAndCaptureTextAsync(start, stop.Token);
        if (await Task.WhenAny(run, Task.Delay(StartTime, stop.Token)) != run && !File.Exists(job.Started))
            await stop.CancelAsync();
        return await run;
    }

    private ChangeRefusedException Refusal(string reason, IEnumerable<string> said) =>
        new(
            Converter.Code,
            "",
            $"nothing was migrated: {command[0]} {reason}",
            $"After --, give the command that starts a replica of the application, built with Mommie.Replication {ConversionJob.OwnRelease}."
        )
        {
            Causes = [.. said],
        };
}
