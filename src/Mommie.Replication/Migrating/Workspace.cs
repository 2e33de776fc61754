using Mommie.Replication.Converting;
using Mommie.Replication.Directories;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Migrating;

/// <summary>A migration's temporary directory. Only one migration has it at a time, and only its owner can read it.</summary>
internal sealed class Workspace : IDisposable
{
    private readonly FileStream turn;

    /// <exception cref="IOException">Another migration is running, or the directory cannot be written.</exception>
    public Workspace(string location)
    {
        Location = Path.GetFullPath(location);
        turn = new(
            Location + ".lock",
            FileMode.OpenOrCreate,
            FileAccess.Write,
            FileShare.None,
            0,
            FileOptions.DeleteOnClose
        );
        HostDirectory.Delete(Location);
        _ = OperatingSystem.IsWindows()
            ? Directory.CreateDirectory(Location)
            : Directory.CreateDirectory(
                Location,
                UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute
            );
        KeyDirectories.HideFromGit(Location);
    }

    public string Location { get; }

    /// <summary>Its name is random, since an application may outlive a migration that was killed, and write its outcome later.</summary>
    public JobDirectory NewJob() =>
        new(Directory.CreateDirectory(Path.Combine(Location, Convert.ToHexStringLower(Entropy.Bytes(8)))).FullName);

    public void Dispose()
    {
        using (turn)
        {
            HostDirectory.Delete(Location);
        }
    }
}
