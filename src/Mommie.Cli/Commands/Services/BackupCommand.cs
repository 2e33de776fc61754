using System.CommandLine;
using Mommie.Replication.Clients;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie backup --keys DIR -o FILE</c>: the state of a running service at one position.</summary>
internal static class BackupCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var arguments = new OperatorArguments();
        var output = new Option<string>("--output", "-o")
        {
            Description = "The backup file; replaced only by a complete backup",
            HelpName = "FILE",
            Required = true,
        };
        var final = new Option<bool>("--final")
        {
            Description = "Also close the service for good, so that the backup misses no write",
        };
        var command = new Command("backup", "Back up a running service built on Mommie.Replication")
        {
            arguments.Keys,
            output,
            final,
        };
        command.SetAction(parse =>
            arguments.Run(
                session,
                parse,
                _ => ExpectWritableFile(parse.GetRequiredValue(output)),
                (client, cancel) => WriteAsync(client, parse.GetRequiredValue(output), parse.GetValue(final), cancel)
            )
        );
        return command;
    }

    private static void ExpectWritableFile(string path)
    {
        Files.ExpectWritable(path);
        if (WholeFile.IsStream(path))
            throw new InputException("MOM8004", path, "a backup is written to a regular file", "Name a file.");
    }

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
            return $"wrote {path}: {Words.Count(header.Length, "byte")} at position {header.Position}, hash {hash}"
                + (header.IsFinal ? "\nthe service is closed; next: mommie keys --restore" : "");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            var fix = "Run the command again with a file that can be written; a closed service can still be backed up.";
            throw new InputException("MOM8004", path, $"the backup cannot be written: {e.Message}", fix);
        }
    }
}
