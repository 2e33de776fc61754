using System.CommandLine;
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
        new Argument<string>("PATH") { Description = "A backup, or a directory with those of the stopped replicas and the operator" }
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
        Description = "First execute the commands in this file, one on each line as the old service format encodes them",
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
        };
        command.SetAction(parse => session.Run(parse, renderer => OperatorArguments.Checked(() => Run(parse, renderer))));
        return command;
    }

    private ExitCode Run(ParseResult parse, IRenderer renderer)
    {
        var target = parse.GetRequiredValue(path);
        var next = new NextDeployment(Read(parse, deployment), null, parse.GetValue(encrypt) ?? true, plan.ReadSettings(parse), new Dictionary<string, long?>());
        var repairs = Read(parse, repair)?.Text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        using var change = new ChangeHost(session, renderer, () => next);
        var host = new MigrationHost(session.Terminal, change, parse.GetRequiredValue(words));
        try
        {
            if (Directory.Exists(target))
                new ServiceMigration(new(target, host, repairs ?? [], parse.GetValue(force)), session.Terminal.Interrupted).Run();
            else if (File.Exists(target))
                BackupMigration.Run(new(WholeFile.TargetOf(target), host, repairs ?? [], parse.GetValue(force)));
            else
                throw new InputException("MOM8002", target, "there is no such directory or file", "Name a service's key directory, or a backup.");
        }
        catch (Exception e) when (e is SettingException or InvalidDataException or IOException or UnauthorizedAccessException)
        {
            throw new InputException(Converter.Code, target, $"the migration has stopped: {e.Message}", "Remove the cause, and run this command again. No data is lost.");
        }

        change.Dispose();
        var code = change.Proof?.Code ?? ExitCode.Ok;
        renderer.Diagnostics(change.Proof?.Diagnostics ?? [], code);
        return code;
    }

    private Api.SourceText? Read(ParseResult parse, Option<string?> option) => parse.GetValue(option) is { } file ? session.Files.Read(file) : null;
}
