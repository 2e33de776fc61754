using System.Globalization;
using System.Text;
using Mommie.Runtime.Modules.Logs;

namespace Mommie.Replication.Replicas;

/// <summary>
/// A file in a replica's directory with the <c>LatestVersion</c> of its last start. An ordered call could not ask for this,
/// because all replicas must give the same answer.
/// </summary>
internal static class InstalledVersion
{
    private const string FileName = "latest-version";

    public static void Write(string directory, int version)
    {
        if (Read(directory) != version)
        {
            Disk.Replace(
                Path.Combine(directory, FileName),
                Encoding.ASCII.GetBytes(FormattableString.Invariant($"{version}\n"))
            );
        }
    }

    /// <summary>Null if no replica has run from this directory, or the file cannot be read.</summary>
    public static int? Read(string directory)
    {
        try
        {
            var text = File.ReadAllText(Path.Combine(directory, FileName));
            return int.TryParse(text, CultureInfo.InvariantCulture, out var version) ? version : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
