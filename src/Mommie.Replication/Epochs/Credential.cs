using System.Text.Json.Serialization;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Epochs;

/// <summary>The stored form of a <see cref="Credential"/>. It has several seeds while its key is being rotated.</summary>
internal sealed record CredentialFile(string Name, IReadOnlyList<byte[]> Seeds);

/// <summary>How a new host or caller introduces itself to the operator. It is public.</summary>
/// <param name="Name">Its name.</param>
/// <param name="CallerKey">The key of its credential.</param>
/// <param name="Address">Where a replica's host listens; null for a caller.</param>
/// <param name="TlsPin">The key with which that host serves TLS until it is a member.</param>
internal sealed record IdentityCard(
    string Name,
    [property: JsonConverter(typeof(OptionalKeyConverter))] byte[]? CallerKey,
    string? Address,
    string? TlsPin
)
{
    public const string FileName = "card.json";
}

/// <summary>A caller's name and signing keys, the newest last. Any number of processes may use copies of it.</summary>
internal sealed record Credential(string Name, IReadOnlyList<SigningKey> Keys)
{
    public const string FileName = "caller.key";

    /// <summary>Null if the directory has none. One beside its secrets, which may be read-only, is the newer.</summary>
    public static Credential? Load(string directory) =>
        Read(directory) is { } file ? new(file.Name, [.. file.Seeds.Select(seed => new SigningKey(seed))]) : null;

    public static string? NameIn(string directory) => Read(directory)?.Name;

    /// <summary>If two processes race to create it, both get the same one.</summary>
    public static Credential LoadOrCreate(string directory, string name)
    {
        if (Read(directory) is null)
        {
            using var turn = Disk.WaitForLock(Path.Combine(directory, FileName + ".lock"));
            if (Read(directory) is null)
            {
                Save(directory, new(name, [SigningKey.NewSeed()]));
            }
        }

        return Load(directory)!;
    }

    /// <summary>Adds a new key, and keeps the others until <see cref="DropOlder"/>.</summary>
    public static Credential Renew(string directory)
    {
        var file = Read(directory) ?? throw new SettingException($"{directory} holds no credential");
        Save(directory, file with { Seeds = [.. file.Seeds, SigningKey.NewSeed()] });
        return Load(directory)!;
    }

    /// <summary>Erases the keys before one that has become valid. A newer one may belong to a handover in progress.</summary>
    public static void DropOlder(string directory, byte[]? publicKey, bool dropsItToo = false)
    {
        var file = Read(directory);
        var index = file?.Seeds.ToList().FindIndex(seed => new SigningKey(seed).Matches(publicKey)) ?? -1;
        var count = index + (dropsItToo ? 1 : 0);
        if (count > 0 && count < file!.Seeds.Count)
        {
            ServiceJson.Save(Path.Combine(directory, FileName), file with { Seeds = [.. file.Seeds.Skip(count)] });
        }
    }

    /// <summary>Moves a dealer's credential out of the secrets, which are about to be erased.</summary>
    public static void Preserve(string directory)
    {
        if (!File.Exists(Path.Combine(directory, FileName)) && Read(directory) is { } dealt)
        {
            ServiceJson.Save(Path.Combine(directory, FileName), dealt);
        }
    }

    public static void Copy(string from, string to) => Save(to, Read(from)!);

    public SigningKey? KeyFor(byte[]? publicKey) => Keys.FirstOrDefault(key => key.Matches(publicKey));

    private static void Save(string directory, CredentialFile file)
    {
        KeyDirectories.HideFromGit(directory);
        ServiceJson.Save(Path.Combine(directory, FileName), file);
    }

    private static CredentialFile? Read(string directory) =>
        ServiceJson.Load<CredentialFile>(Path.Combine(directory, FileName))
        ?? ServiceJson.Load<CredentialFile>(Path.Combine(directory, KeyFiles.Secrets, FileName));
}
