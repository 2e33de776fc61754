using System.CommandLine;
using Mommie.Api;
using Mommie.Cli.Rendering;
using Mommie.Replication.Execution;
using Mommie.Replication.Operating;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Nodes;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie backup</c>: the state of a running service at one position, or what one stopped replica holds.</summary>
internal static class BackupCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var arguments = new OperatorArguments(isRequired: false);
        var from = new Option<string>("--from")
        {
            Description = "Instead of --keys: read one stopped replica's directory, when no quorum is left",
            HelpName = "DIR",
        };
        var output = new Option<string>("--output", "-o")
        {
            Description = "The backup file; replaced only by a complete backup",
            HelpName = "FILE",
            Required = true,
        };
        var final = new Option<bool>("--final")
        {
            Description = "Also close the service permanently, so that the backup misses no write",
        };
        var command = new Command("backup", "Back up a service built on Mommie.Replication")
        {
            arguments.Keys,
            from,
            output,
            final,
        };
        command.Validators.Add(result =>
        {
            if (result.GetResult(from) is null == result.GetResult(arguments.Keys) is null)
                result.AddError("give either --keys, for a running service, or --from, for a stopped replica");
            else if (result.GetResult(from) is not null && result.GetResult(final) is { Implicit: false })
                result.AddError("--final closes a running service, so it cannot be combined with --from");
        });
        command.SetAction(parse =>
            parse.GetValue(from) is { } directory
                ? session.Run(parse, renderer =>
                    Rescue(renderer, directory, parse.GetRequiredValue(output), session.Terminal)
                )
                : arguments.Run(
                    session,
                    parse,
                    _ => ExpectWritableFile(parse.GetRequiredValue(output)),
                    (client, cancel) =>
                        WriteAsync(client, parse.GetRequiredValue(output), parse.GetValue(final), cancel)
                )
        );
        return command;
    }

    private static void ExpectWritableFile(string path)
    {
        Files.ExpectWritable(path);
        if (WholeFile.IsStream(path))
            throw new InputException("MOM8004", path, "a backup can only be written to a regular file", "Name a file.");
    }

    private static ExitCode Rescue(IRenderer renderer, string directory, string path, Terminal terminal)
    {
        ExpectWritableFile(path);
        var (programs, scratch) = (new SupersededPrograms(terminal), Directory.CreateTempSubdirectory("mommie-"));
        try
        {
            var report = ReplicaRescuer.Write(
                directory,
                WholeFile.TargetOf(path),
                plan => programs.Bind(plan, scratch.FullName),
                terminal.Interrupted
            );
            renderer.Line(Wrote(path, report.Header, report.Hash));
            renderer.Line($"rank {report.Rank}");
            renderer.Line(
                $"the restored service will execute the {Batches(report.Batches)} that {report.Replica} logged after its last snapshot"
            );
            renderer.Diagnostics([.. Warnings(report, directory)], ExitCode.Ok);
            return ExitCode.Ok;
        }
        catch (Exception e)
            when (e
                    is SettingException
                        or LogException
                        or InvalidDataException
                        or IOException
                        or UnauthorizedAccessException
            )
        {
            throw new InputException("MOM8002", directory, $"this directory cannot be backed up: {e.Message}", null);
        }
        finally
        {
            scratch.Delete(recursive: true);
        }
    }

    private static IEnumerable<Diagnostic> Warnings(RescueReport report, string directory)
    {
        Diagnostic Warning(string message, string? fix) =>
            Diagnostic.Create("MOM6040", Severity.Warning, SourceSpan.WholeFile(directory), message, fix);

        yield return Warning(
            $"writes that other replicas acknowledged after position {report.Header.Position} are missing",
            $"If more directories survive, back up each, and restore the highest rank: compare its three numbers from the left. This one has {report.Rank}. Never start the old replicas again."
        );
        if (report.Unconfirmed > 0)
            yield return Warning(
                $"the backup includes {Batches(report.Unconfirmed)} that {report.Replica} had not seen committed: their callers may have had no answer",
                null
            );
        if (report.Interrupted is { } position)
            yield return Warning(
                $"{report.Replica} died while executing the batch at position {position}, which the restored service will execute too",
                $"If that batch is what stopped the replicas, run `mommie skip --keys {directory} --position {position}` and back up again."
            );
        if (report.Divergence is { } reason)
            yield return Warning(reason, "Prefer another replica's directory.");
    }

    private static string Batches(int count) => count == 1 ? "1 batch" : $"{Words.Number(count)} batches";

    private static string Wrote(string path, BackupHeader header, string hash) =>
        $"wrote {path}: {Words.Count(header.Length, "byte")} at position {header.Position}, hash {hash}";

    private static async Task<string> WriteAsync(
        OperatorClient client,
        string path,
        bool isFinal,
        CancellationToken cancel
    )
    {
        try
        {
            var (header, hash) = await client.BackupAsync(WholeFile.TargetOf(path), isFinal, cancel);
            return Wrote(path, header, hash)
                + (header.IsFinal ? "\nthe service is closed; next: mommie keys --restore" : "");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            var fix = "Run the command again with a file that can be written; a closed service can still be backed up.";
            throw new InputException("MOM8004", path, $"the backup cannot be written: {e.Message}", fix);
        }
    }
}
