using System.CommandLine;
using Mommie.Api;
using Mommie.Cli.Options;
using Mommie.Cli.Rendering;
using Mommie.Replication.Migrating;
using Mommie.Runtime.Nodes;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie migrate PATH -- COMMAND</c>: converts a stopped service or a backup that hosts no longer serve.</summary>
internal sealed class MigrateCommand(Session session)
{
    private readonly PlanArguments plan = new();
    private readonly Argument<string> path = Arguments.NoOption(
        new Argument<string>("PATH")
        {
            Description = "A backup, or a directory with those of the stopped replicas and the operator",
        }
    );
    private readonly Argument<string[]> words = Arguments.NoOption(
        new Argument<string[]>("COMMAND")
        {
            Description = "After --, the command that starts the service's application, built with this release",
            Arity = ArgumentArity.OneOrMore,
        }
    );
    private readonly Option<string?> repair = new("--repair")
    {
        Description =
            "First execute the commands in this file, one on each line as the old service format encodes them",
        HelpName = "FILE",
    };
    private readonly Option<string?> deployment = new("--deployment")
    {
        Description = "The .deploy file; its [Principals] are replaced (default: the current deployment)",
        HelpName = "FILE",
    };
    private readonly Option<bool?> encrypt = new("--encrypt")
    {
        Description = "Use TLS between nodes (the default); `--encrypt false` turns it off",
    };
    private readonly Option<bool> force = new("--force")
    {
        Description = "Migrate even if the current service format refuses some of the application's commands",
    };

    private readonly Option<bool> acceptReplay = new("--accept-replay")
    {
        Description =
            "Accept the effects that this application gives to the last commands, although nothing stored confirms them",
    };
    private readonly Option<bool> neverStarted = new("--never-started")
    {
        Description = "Confirm that the service has never run, so that its unused directories are no copies",
    };

    /// <summary>The command.</summary>
    internal static Command Build(Session session) => new MigrateCommand(session).Build();

    private Command Build()
    {
        var command = new Command("migrate", "Convert a stopped service or a backup of an earlier release")
        {
            path,
            words,
            repair,
            deployment,
            encrypt,
            plan.Timeouts,
            plan.Mechanisms,
            plan.Solver,
            force,
            acceptReplay,
            neverStarted,
        };
        command.SetAction(parse =>
            session.Run(parse, renderer => OperatorArguments.Checked(() => Run(parse, renderer)))
        );
        return command;
    }

    private ExitCode Run(ParseResult parse, IRenderer renderer)
    {
        var target = parse.GetRequiredValue(path);
        var next = new NextDeployment(
            Read(parse, deployment),
            null,
            parse.GetValue(encrypt) ?? true,
            plan.ReadSettings(parse),
            new Dictionary<string, long?>()
        );
        var repairs = Read(parse, repair)
            ?.Text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        using var change = new ChangeHost(session, renderer, () => next);
        var host = new MigrationHost(session.Terminal, change, parse.GetRequiredValue(words));
        var converter = new Converter(target, host, repairs ?? [])
        {
            IsForced = parse.GetValue(force),
            IsNeverStarted = parse.GetValue(neverStarted),
            AcceptsReplay = parse.GetValue(acceptReplay),
        };
        try
        {
            if (Directory.Exists(target))
                new ServiceMigration(converter, session.Terminal.Interrupted).Run();
            else if (File.Exists(target))
                BackupMigration.Run(converter with { Target = WholeFile.TargetOf(target) });
            else
                throw new InputException(
                    "MOM8002",
                    target,
                    "there is no such directory or file",
                    "Name a service's key directory, or a backup."
                );
        }
        catch (Exception e)
            when (e is SettingException or InvalidDataException or IOException or UnauthorizedAccessException)
        {
            throw new InputException(
                Converter.Code,
                target,
                $"the migration has stopped: {e.Message}",
                "Remove the cause, and run this command again. No data is lost."
            );
        }
        catch (OperationCanceledException)
        {
            change.Say($"nothing was migrated, and {target} is unchanged");
            throw;
        }

        change.Dispose();
        var code = change.Proof?.Code ?? ExitCode.Ok;
        var warnings = host.Warnings.Select(text =>
            Diagnostic.Create(Converter.Code, Severity.Warning, SourceSpan.WholeFile(target), text, null)
        );
        renderer.Diagnostics([.. warnings, .. change.Proof?.Diagnostics ?? []], code);
        return code;
    }

    private SourceText? Read(ParseResult parse, Option<string?> option) =>
        parse.GetValue(option) is { } file ? session.Files.Read(file) : null;
}
