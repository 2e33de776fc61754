using System.Numerics;
using System.Runtime;

namespace Mommie.Cli.Caching;

/// <summary>
/// Lets another processor compile ahead what the last run had to compile. The runtime writes its profile in place and may crash on
/// a damaged one: so it only gets a copy of its own, whose checksum was right.
/// </summary>
internal sealed class StartProfile(string folder)
{
    private readonly string kept = Path.Combine(folder, "start.profile");
    private readonly string own = Path.Combine(folder, "start." + Path.GetRandomFileName());

    /// <summary>Plays the profile that is kept, and records the next.</summary>
    /// <returns>Null where there is no place for one.</returns>
    internal static StartProfile? Begin() =>
        CacheFolder.Of(Environment.GetEnvironmentVariable) is { } folder
        && new StartProfile(folder) is var profile
        && Try(profile.Play)
            ? profile
            : null;

    /// <summary>Keeps what was recorded.</summary>
    internal void End()
    {
        ProfileOptimization.StartProfile(null);
        if (File.Exists(own) && !Try(Keep))
            Try(() => File.Delete(own));
    }

    // Without a profile the tool is only slower.
    private static bool Try(Action action)
    {
        try
        {
            action();
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    // A profile of another build has another checksum, too.
    private static uint Checksum(ReadOnlySpan<byte> bytes)
    {
        var built = File.GetLastWriteTimeUtc(typeof(StartProfile).Assembly.Location);
        var sum = BitOperations.Crc32C((uint)Environment.Version.GetHashCode(), (ulong)built.Ticks);
        foreach (var each in bytes)
            sum = BitOperations.Crc32C(sum, each);
        return sum;
    }

    private void Play()
    {
        Directory.CreateDirectory(folder);
        ReadOnlySpan<byte> bytes = File.Exists(kept) ? File.ReadAllBytes(kept) : [];
        try
        {
            if (
                bytes.Length > sizeof(uint)
                && BitConverter.ToUInt32(bytes[^sizeof(uint)..]) == Checksum(bytes[..^sizeof(uint)])
            )
                File.WriteAllBytes(own, bytes[..^sizeof(uint)]);
            ProfileOptimization.SetProfileRoot(folder);
            ProfileOptimization.StartProfile(Path.GetFileName(own));
        }
        finally
        {
            // It has been read, and a run that is killed leaves nothing behind.
            File.Delete(own);
        }
    }

    private void Keep()
    {
        File.AppendAllBytes(own, BitConverter.GetBytes(Checksum(File.ReadAllBytes(own))));
        File.Move(own, kept, overwrite: true);
    }
}
