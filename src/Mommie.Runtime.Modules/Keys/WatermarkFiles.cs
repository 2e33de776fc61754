using System.Text;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Runtime.Modules.Keys;

/// <summary>The files in a node's directory that serve rollback detection.</summary>
internal sealed class WatermarkFiles(string directory)
{
    /// <summary>The file of the MAC key that only this node holds.</summary>
    public const string KeyName = "watermark.key";

    private const int KeySize = 32;

    private string EvidencePath => Path.Combine(directory, "rolled-back");

    /// <summary>The contents of a new key file.</summary>
    public static string NewKey() => Convert.ToBase64String(Entropy.Bytes(KeySize)) + "\n";

    /// <summary>Reads the key. A directory that has none gets one beside its log, since its secrets may be read-only.</summary>
    /// <exception cref="LogException">The key cannot be read or written.</exception>
    public byte[] ReadOrCreateKey()
    {
        var issued = Path.Combine(directory, KeyFiles.Secrets, KeyName);
        var file = File.Exists(issued) ? issued : Path.Combine(directory, KeyName);
        try
        {
            if (!File.Exists(file))
            {
                Disk.Replace(file, Encoding.UTF8.GetBytes(NewKey()));
            }

            var key = Convert.FromBase64String(File.ReadAllText(file));
            return key.Length == KeySize ? key : throw new FormatException($"expected a key of {KeySize} bytes");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or FormatException)
        {
            throw new LogException($"{file} cannot be used: {e.Message}", e);
        }
    }

    /// <summary>The watermark that stopped an earlier run; empty if there was none.</summary>
    /// <exception cref="LogException">It cannot be read.</exception>
    public byte[] ReadEvidence()
    {
        try
        {
            return File.Exists(EvidencePath) ? File.ReadAllBytes(EvidencePath) : [];
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new LogException($"{EvidencePath} cannot be read: {e.Message}", e);
        }
    }

    /// <summary>Keeps a watermark that proves a rollback.</summary>
    public void SaveEvidence(byte[] watermark)
    {
        try
        {
            Disk.Replace(EvidencePath, watermark);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The node stops anyway, and the peer presents the watermark again after a restart.
        }
    }
}
