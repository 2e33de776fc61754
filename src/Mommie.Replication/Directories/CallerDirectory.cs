using Mommie.Replication.Epochs;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Directories;

/// <summary>A caller's credential and its copy of the chain. It may be read-only, and is used by any number of processes.</summary>
internal sealed record CallerDirectory(string Location, string Name)
{
    public const string RevokedFile = "revoked";

    /// <summary>Whether it is a replica's directory, whose files that replica's host manages.</summary>
    public bool IsHost => HostDirectory.IsReplica(Location, Name);

    /// <summary>The directories at a path that hold a credential: the path itself, or those of its subdirectories.</summary>
    public static List<CallerDirectory> All(string root)
    {
        var own = Of(root);
        return own is not null ? [own]
            : !Directory.Exists(root) ? []
            : [.. Directory.GetDirectories(root).Order(StringComparer.Ordinal).Select(Of).OfType<CallerDirectory>()];
    }

    /// <summary>The credential that a process calls with; null if its directory has none.</summary>
    public static CallerDirectory? For(ReplicationOptions options)
    {
        var all = All(options.Keys);
        if (options.Clients is [var first, ..])
        {
            return all.Find(caller => caller.Name == first);
        }

        // A host's own credential is valid only while it is a member.
        var latest = Latest(all)?.Head.Configuration;
        return all.OrderBy(caller => File.Exists(Path.Combine(caller.Location, RevokedFile)))
            .ThenBy(caller =>
                latest?.FindOperator(caller.Name) is not null ? 2
                : caller.IsHost ? 1
                : 0
            )
            .ThenBy(caller => caller.Name != options.Replica)
            .ThenBy(caller => caller.IsHost && latest?.Find(caller.Name) is null)
            .FirstOrDefault();
    }

    /// <summary>An operator's credential; null if there is none.</summary>
    public static CallerDirectory? OfOperator(string root) =>
        All(root) is var all && Latest(all) is { } chain
            ? chain
                .Head.Configuration.Operators.Select(known => all.Find(caller => caller.Name == known.Name))
                .FirstOrDefault(found => found is not null)
            : null;

    /// <summary>Explains why <see cref="For"/> has found no credential.</summary>
    /// <exception cref="SettingException">The directory holds no keys of a service.</exception>
    public static SettingException Missing(ReplicationOptions options)
    {
        var all = All(options.Keys);
        if (
            all.Count > 0
            && options.Clients is [var name, ..]
            && !File.Exists(Path.Combine(options.Keys, name, KeyFiles.Plan))
        )
        {
            return new(
                $"the keys in {options.Keys} have no credential '{name}', only {string.Join(", ", all.Select(caller => caller.Name))}"
            );
        }

        var keys = ServiceDirectory.Read(options.Keys);
        return new(
            $"{(all.Count > 0 ? keys.DirectoryOf(options.Clients[0]) : keys.Root)} has a service's plan, but lacks {Credential.FileName} or {Chain.FileName}. "
                + "If an older release made it, run `mommie migrate` on the service's key directory"
        );
    }

    /// <summary>Prepares the directory of a new caller, or gives an existing one a further key.</summary>
    public static IdentityCard Join(string directory, string name, Chain chain)
    {
        KeyDirectories.CreateDurably(Path.GetFullPath(directory));
        var credential = Credential.Load(directory) is null
            ? Credential.LoadOrCreate(directory, name)
            : Credential.Renew(directory);
        File.Delete(Path.Combine(directory, RevokedFile));
        if (
            Chain.Load(directory) is not { } own
            || own.First.Id != chain.First.Id
            || own.Links.Count < chain.Links.Count
        )
        {
            chain.Save(directory);
        }

        return new(credential.Name, credential.Keys[^1].Public, null, null);
    }

    public Chain ReadChain() =>
        Chain.Load(Location) ?? throw new SettingException($"{Location} lacks {Chain.FileName}");

    public Credential ReadCredential() =>
        Credential.Load(Location) ?? throw new SettingException($"{Location} lacks {Credential.FileName}");

    /// <summary>In the first epoch, addresses come from the plan, which <c>mommie keys --update</c> may have changed.</summary>
    public string AddressOf(Epoch epoch, Member member) =>
        (epoch.Number == 0 ? ServiceDirectory.TryRead(Location)?.Addresses.GetValueOrDefault(member.Name) : null)
        ?? member.Address;

    /// <summary>Keeps a process that names no credential from choosing this one.</summary>
    public void MarkRevoked() =>
        Disk.Replace(Path.Combine(Location, RevokedFile), "This credential has been revoked.\n"u8);

    /// <summary>Stores a longer chain if it can, so that a later start does not depend on hosts that may be gone by then.</summary>
    public void Remember(Chain chain)
    {
        try
        {
            if (!IsHost && !(Chain.Load(Location)?.Links.Count >= chain.Links.Count))
            {
                chain.Save(Location);
            }

            // A caller that was the protocol's client needs its keys and log to go back from the migration that ended the first epoch.
            if (chain.Links.Count > (chain.First.Configuration.HasClientLanes ? 1 : 0) && !IsHost)
            {
                HostDirectory.EraseNode(Location);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or SettingException)
        {
            // The directory is read-only, or another process is doing the same.
        }
    }

    // Of copies of one chain, the longest is the largest.
    private static Chain? Latest(List<CallerDirectory> all) =>
        all.MaxBy(caller =>
                new FileInfo(Path.Combine(caller.Location, Chain.FileName)) is { Exists: true } file ? file.Length : 0
            )
            ?.ReadChain();

    // File.Exists is false in another user's directory.
    private static CallerDirectory? Of(string directory) =>
        (
            File.Exists(Path.Combine(directory, Credential.FileName))
            || File.Exists(Path.Combine(directory, KeyFiles.Secrets, Credential.FileName))
        )
        && (
            File.Exists(Path.Combine(directory, Chain.FileName))
            || File.Exists(Path.Combine(directory, KeyFiles.Public, Chain.FileName))
        )
        && Credential.NameIn(directory) is { } name
            ? new(directory, name)
            : null;
}
