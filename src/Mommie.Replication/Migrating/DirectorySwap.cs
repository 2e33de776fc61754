using Mommie.Replication.Directories;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Logs;

namespace Mommie.Replication.Migrating;

/// <summary>Exchanges the principals' directories of a service, so that a crash never leaves old and new ones in place together.</summary>
/// <remarks>
/// The old ones leave first, and one rename then commits. Before it, an old quorum might still be started and take writes, so a
/// repetition moves them back and reads them again. After it, a repetition only moves the new ones in.
/// </remarks>
internal sealed class DirectorySwap(string root)
{
    // It is hidden, so that it stays behind when the operator moves the directories back.
    public const string Notice = ".migrated";

    private readonly string leaving = Path.Combine(root, ".migration-old");

    /// <summary>Where the new directories are prepared.</summary>
    public string Arriving { get; } = Path.Combine(root, ".migration-new");

    /// <summary>Where the old ones stay.</summary>
    public string Kept { get; } = Path.Combine(root, "before-migration");

    /// <summary>Whether the root is itself where a migration has put old directories.</summary>
    public bool IsKept => File.Exists(Path.Combine(root, Notice));

    private static ReadOnlySpan<byte> NoticeText =>
        "`mommie migrate` has replaced these directories. Never run them beside the new ones, and delete them once those work.\n"u8;

    /// <summary>Undoes or completes an interrupted exchange, and says whether it has completed one.</summary>
    public bool Recover()
    {
        if (Directory.Exists(Arriving) && Directory.Exists(Kept))
        {
            MoveAll(Arriving, root);
            return true;
        }

        if (Directory.Exists(leaving))
        {
            MoveAll(leaving, root);
        }

        HostDirectory.Delete(Arriving);
        return false;
    }

    /// <param name="retired">The names of the directories that leave although they have no successor.</param>
    public void Commit(IEnumerable<string> retired)
    {
        Array.ForEach(
            [.. Directory.GetDirectories(Arriving, "*", SearchOption.AllDirectories), Arriving],
            Disk.SyncDirectory
        );
        KeyDirectories.CreateDurably(Path.GetFullPath(leaving));
        KeyDirectories.HideFromGit(leaving);
        Disk.Replace(Path.Combine(leaving, Notice), NoticeText);
        foreach (var name in Directory.GetDirectories(Arriving).Select(Path.GetFileName).Union(retired))
        {
            if (Directory.Exists(Path.Combine(root, name!)))
            {
                Directory.Move(Path.Combine(root, name!), Path.Combine(leaving, name!));
            }
        }

        Disk.SyncDirectory(leaving);
        Directory.Move(leaving, Kept);
        Disk.SyncDirectory(root);
        MoveAll(Arriving, root);
    }

    private static void MoveAll(string from, string to)
    {
        foreach (var directory in Directory.GetDirectories(from))
        {
            Directory.Move(directory, Path.Combine(to, Path.GetFileName(directory)));
        }

        Disk.SyncDirectory(to);
        Directory.Delete(from, recursive: true);
    }
}
