using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;

namespace Mommie.Replication.Migrating;

/// <summary>Replaces a backup by one in the current service format, and keeps the old file beside it.</summary>
internal static class BackupMigration
{
    public static void Run(Converter converter)
    {
        var (path, kept) = (converter.Target, converter.Target + ".before-migration");
        using var workspace = new Workspace(path + ".migration");
        var old = BackupFile.Read(path) is var backup ? (backup.Header.Format, backup.Hash) : default;
        if (old.Format >= ServiceFormat.Portable)
        {
            converter.Host.Say($"{path} has service format {old.Format}, and needs no migration");
            return;
        }

        if (File.Exists(kept) && BackupFile.Read(kept).Hash != old.Hash)
        {
            throw converter.Refusal($"{kept} holds another backup", "Move or delete that file.");
        }

        converter.Host.Wait($"converting {path}");
        var (files, outcome) = converter.Convert(workspace.NewJob(), path, null, null);
        converter.Approve(outcome.Failure is { } failure ? throw converter.Refusal(failure, null) : outcome);

        // Each step is atomic, and only the last changes the file, so a repetition starts from the old one.
        if (!File.Exists(kept))
        {
            TypeFile.Beside(kept).Write(TypeFile.Beside(path).Read());
            BackupFile.Copy(path, kept);
        }

        TypeFile.Beside(path).Write(TypeFile.Beside(files.Backup).Read());
        BackupFile.Copy(files.Backup, path);
        converter.Host.Say(
            $"migrated {path} from service format {old.Format} to {outcome.NewFormat}, hash {outcome.Hash}"
        );
        converter.Host.Say($"the old backup is {kept}");
    }
}
