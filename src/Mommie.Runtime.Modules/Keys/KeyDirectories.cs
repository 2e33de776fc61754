using System.Security.Cryptography;
using System.Text;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Runtime.Modules.Keys;

/// <summary>Makes the directories that principals start with.</summary>
public static class KeyDirectories
{
    private const string StagingPrefix = ".mommie-";
    private const UnixFileMode OnlyOwner = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>
    /// Makes new keys and a new epoch for a plan, and a directory for each principal: the plan, its own secrets, the public keys
    /// of all, and nothing else. Each is written under another name and renamed. An existing directory is filled, since it may
    /// be a mount point, a link or private.
    /// </summary>
    /// <param name="plan">The plan; its epoch and its hash are replaced.</param>
    /// <param name="directory">Where the directories of the principals go.</param>
    /// <param name="overwrite">Whether directories of keys that are there may be replaced.</param>
    /// <returns>Null, or why nothing was written.</returns>
    public static string? Create(Plan plan, string directory, bool overwrite = false) =>
        CreateWith(plan, directory, overwrite, (_, _) => { });

    /// <summary>As <see cref="Create"/>. Before the directories are renamed, <paramref name="complete"/> may add to them.</summary>
    internal static string? CreateWith(Plan plan, string directory, bool overwrite, Action<Plan, string> complete)
    {
        if ((PlanCheck.Problem(plan) ?? PlanCheck.ProblemOfKeys(plan)) is { } problem)
        {
            return $"cannot make keys for this plan: {problem}";
        }

        var target = Path.TrimEndingDirectorySeparator(Path.GetFullPath(directory));
        var suffix = Convert.ToHexStringLower(Entropy.Bytes(4));
        var beside = Directory.Exists(target) ? Path.Combine(target, StagingPrefix + suffix) : $"{target}.{suffix}";
        try
        {
            if (Refusal(target, overwrite) is { } refusal)
            {
                return refusal;
            }

            CreateDurably(beside + ".new");
            complete(Write(plan, beside + ".new"), beside + ".new");
            SyncTree(beside + ".new");
            Replace(target, beside);
            return null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return $"{directory} cannot be written: {e.Message}";
        }
        finally
        {
            Delete(beside + ".new");
        }
    }

    /// <summary>Why no directories of keys could be made here; null where they could, as far as can be seen before.</summary>
    /// <param name="directory">Where the directories of the principals would go.</param>
    public static string? Problem(string directory)
    {
        try
        {
            return Refusal(Path.TrimEndingDirectorySeparator(Path.GetFullPath(directory)), overwrite: false);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return $"{directory} cannot be read: {e.Message}";
        }
    }

    private static void Replace(string target, string beside)
    {
        if (!Directory.Exists(target))
        {
            Directory.Move(beside + ".new", target);
            Disk.SyncDirectory(Path.GetDirectoryName(target)!);
            return;
        }

        Directory.CreateDirectory(beside + ".old");
        var moves = Contents(target)
            .Select(old => (From: old, To: Path.Combine(beside + ".old", Path.GetFileName(old))))
            .Concat(
                Contents(beside + ".new").Select(made => (From: made, To: Path.Combine(target, Path.GetFileName(made))))
            )
            .ToList();
        var done = 0;
        try
        {
            for (; done < moves.Count; done++)
            {
                Directory.Move(moves[done].From, moves[done].To);
            }
        }
        catch
        {
            while (done-- > 0)
            {
                Directory.Move(moves[done].To, moves[done].From);
            }

            Directory.Delete(beside + ".old");
            throw;
        }

        Disk.SyncDirectory(target);
        Delete(beside + ".old");
    }

    // Without what a file system or an interrupted run has left there.
    private static IEnumerable<string> Contents(string directory) =>
        Directory
            .EnumerateFileSystemEntries(directory)
            .Where(entry =>
                Path.GetFileName(entry) is var name
                && name != KeyFiles.LostAndFound
                && !name.StartsWith(StagingPrefix, StringComparison.Ordinal)
            );

    /// <summary>Creates a directory and its parents, so that they survive a power failure.</summary>
    internal static void CreateDurably(string directory)
    {
        if (!Directory.Exists(directory) && Path.GetDirectoryName(directory) is { } parent)
        {
            CreateDurably(parent);
            Directory.CreateDirectory(directory);
            Disk.SyncDirectory(parent);
        }
    }

    private static void SyncTree(string root)
    {
        foreach (var directory in Directory.GetDirectories(root, "*", SearchOption.AllDirectories).Append(root))
        {
            Disk.SyncDirectory(directory);
        }
    }

    private static string? Refusal(string target, bool overwrite)
    {
        if (File.Exists(target))
        {
            return $"{target} is a file, not a directory";
        }

        if (!Directory.Exists(target) || !Contents(target).Any())
        {
            return null;
        }

        if (!overwrite)
        {
            return $"{target} already exists, and its contents would be lost";
        }

        var other = Contents(target).FirstOrDefault(e => !File.Exists(Path.Combine(e, KeyFiles.Plan)));
        return other is null ? null : $"{target} is not replaced: {other} is not a principal's key directory";
    }

    private static Plan Write(Plan plan, string directory)
    {
        var first = plan with { Revision = null };
        var named = first with
        {
            Epoch = Convert.ToHexStringLower(Entropy.Bytes(16)),
            DeploymentHash = PlanText.HashOf(first),
        };
        var keys = KeySet.Create(named);
        using var authority = new ChannelAuthority(named, DateTimeOffset.UtcNow);
        var text = Encoding.UTF8.GetString(PlanText.Write(named));
        foreach (var principal in named.Principals.Select(p => p.Name))
        {
            var own = Path.Combine(directory, principal);
            WriteFile(Path.Combine(own, KeyFiles.Plan), text, false);
            HideFromGit(own);
            WriteFile(Path.Combine(own, KeyFiles.Secrets, WatermarkFiles.KeyName), WatermarkFiles.NewKey(), true);
            foreach (var (key, material) in keys.Held(principal))
            {
                var isSecret = material.Secret is not null;
                WriteFile(Path.Combine(own, KeyFiles.PathOf(key, isSecret)), KeyFiles.TextOf(key, material), isSecret);
            }

            if (ChannelAuthority.Concerns(named, principal))
            {
                var (certificate, key) = authority.Sign(principal);
                WriteFile(Path.Combine(own, KeyFiles.Public, KeyFiles.Authority), authority.Text(), false);
                WriteFile(Path.Combine(own, KeyFiles.Public, KeyFiles.Certificate), certificate, false);
                WriteFile(Path.Combine(own, KeyFiles.Secrets, KeyFiles.CertificateKey), key, true);
            }
        }

        return named;
    }

    /// <summary>Keeps <c>git add</c> from taking a principal's secrets and data. It must precede the first secret.</summary>
    internal static void HideFromGit(string directory)
    {
        if (Path.Combine(directory, ".gitignore") is var path && !File.Exists(path))
        {
            File.WriteAllText(path, "# This directory holds secret keys.\n*\n");
        }
    }

    /// <summary>Writes and syncs a new file.</summary>
    internal static void WriteFile(string path, string text, bool isSecret)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (isSecret && !OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = OnlyOwner;
        }

        using var file = new FileStream(path, options);
        Disk.Write(file.SafeFileHandle, path, 0, Encoding.UTF8.GetBytes(text));
        Disk.Sync(file.SafeFileHandle, path);
    }

    private static void Delete(string directory)
    {
        try
        {
            if (Directory.Exists(directory))
            {
                Directory.Delete(directory, true);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // What is left has a name of its own and is in nobody's way.
        }
    }
}
