using System.CommandLine;
using Mommie.Api;
using Mommie.Cli.Rendering;
using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Execution;
using Mommie.Replication.Migrating;
using Mommie.Replication.Protocols;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie keys --restore FILE</c>: a new epoch whose application starts from a backup.</summary>
internal sealed record KeysRestore(string File, string Hash, BackupHeader Header, TypeDescription? Types)
{
    /// <summary>The option by which the operator says that the old service is lost.</summary>
    internal const string Confirmation = "--old-service-lost";

    /// <summary>The option.</summary>
    internal static Option<string?> Option() =>
        new("--restore")
        {
            Description = "Create a new service whose replicas start from this file, written by `mommie backup`",
            HelpName = "FILE",
        };

    /// <summary>Reads and verifies a backup; null without one.</summary>
    /// <remarks>Only a final backup proves that the old service has ended. Two live ones would issue the same fencing tokens.</remarks>
    internal static KeysRestore? Read(string? file, bool isOldServiceLost) =>
        file is null ? null
        : Load(file) is var restore && (restore.Header.IsFinal || isOldServiceLost) ? restore
        : throw new InputException(
            "MOM6040",
            file,
            $"this backup was taken without --final, so a service from it would lack any writes after position {restore.Header.Position}, and repeat their ids and fencing tokens",
            $"If the old service still runs, restore from `mommie backup --final`. If it is lost for good, pass {Confirmation}."
        );

    private static KeysRestore Load(string file)
    {
        try
        {
            var backup = BackupFile.Read(file);
            return backup.Header.Format >= ServiceFormat.Portable
                ? new(file, backup.Hash, backup.Header, TypeFile.Beside(file).Read())
                : throw new InputException(
                    Converter.Code,
                    file,
                    $"this backup has service format {backup.Header.Format}, which this release does not serve",
                    $"Run `mommie migrate {file} -- COMMAND` first, where COMMAND starts the service's application."
                );
        }
        catch (Exception e)
            when (e
                    is IOException
                        or UnauthorizedAccessException
                        or InvalidDataException
                        or ArgumentException
                        or NotSupportedException
            )
        {
            throw new InputException(
                "MOM8002",
                file,
                $"the backup cannot be read: {e.Message}",
                "Name a complete file from `mommie backup`."
            );
        }
    }

    /// <summary>The plan with the backup's hash.</summary>
    internal Plan Apply(Plan plan)
    {
        try
        {
            _ = ServiceProtocol.Of(plan);
            return plan with { Backup = Hash, ServiceFormat = Header.Format };
        }
        catch (SettingException e)
        {
            var fix = "Run `mommie new DIR --services` to get the programs that Mommie.Replication runs.";
            throw new InputException(
                "MOM8001",
                "",
                $"--restore works only for services on Mommie.Replication: {e.Message}",
                fix
            );
        }
    }

    /// <summary>Gives each replica a copy. One that lacks it refuses to start, so an interruption here is safe.</summary>
    internal void Distribute(IRenderer renderer, Plan plan, string directory)
    {
        foreach (
            var copy in ServiceProtocol.Replicas(plan).Select(name => Path.Combine(directory, name, BackupFile.Name))
        )
        {
            try
            {
                // The description comes first, since a replica that has its backup starts.
                TypeFile.In(Path.GetDirectoryName(copy)!).Write(Types);
                BackupFile.Copy(File, copy);
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                var fix = $"Remove {directory}, free disk space for a copy per replica, and run the command again.";
                throw new InputException("MOM8004", copy, $"the backup cannot be copied: {e.Message}", fix);
            }
        }

        renderer.Line($"the replicas start from the backup {Hash}");
    }

    /// <summary>The warning for a backup that is not final.</summary>
    internal IEnumerable<Diagnostic> Warnings() =>
        Header.IsFinal
            ? []
            :
            [
                Diagnostic.Create(
                    "MOM6040",
                    Severity.Warning,
                    SourceSpan.WholeFile(File),
                    $"this backup was taken without --final, so any writes after its position {Header.Position} are lost",
                    "Advance every counter from which the service issues ids or fencing tokens, before you let callers in."
                ),
            ];
}
