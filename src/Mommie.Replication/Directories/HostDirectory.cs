using System.Globalization;
using System.Text;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Network;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Directories;

/// <summary>The directory of one epoch at a host.</summary>
/// <param name="Location">Its path.</param>
/// <param name="Proposal">Null for the first epoch.</param>
internal sealed record EpochSlot(string Location, Proposal? Proposal)
{
    private string VouchedPath => Path.Combine(Location, "vouched");

    /// <summary>
    /// Whether a replica that is at this step can be erased without waiting for the old epoch. Once it has vouched for a frozen state,
    /// that epoch may be sealed on its word. Only a later step proves that there was a thaw instead.
    /// </summary>
    public bool IsDispensableAt(long step) =>
        !File.Exists(VouchedPath)
        || (
            long.TryParse(File.ReadAllText(VouchedPath), CultureInfo.InvariantCulture, out var vouched)
            && step > vouched
        );

    /// <summary>Must precede the replica's signature for a frozen state.</summary>
    public void Vouch(long step) =>
        Disk.Replace(VouchedPath, Encoding.ASCII.GetBytes(step.ToString(CultureInfo.InvariantCulture)));
}

/// <summary>
/// A replica's directory. The first epoch's node is at its top, as a dealer wrote it, and each later one in a subdirectory.
/// docs/internals/reconfiguration.md lists the files.
/// </summary>
internal sealed record HostDirectory(string Location, string Name)
{
    public const string Lanes = "lanes";

    private const string HostFile = "host.json";
    public const string ProposalFile = "epoch.json";
    private const string RetiredFile = "retired";
    private const string Cards = "cards";
    private const string Partial = ".partial";
    private const int MaxCards = 8;

    private static readonly string[] NodeFiles =
    [
        KeyFiles.Secrets,
        MemberKeys.FileName,
        WatermarkFiles.KeyName,
        Lanes,
        "chunks",
        KeyFiles.Log,
        $"{KeyFiles.Log}.new",
        $"{KeyFiles.Log}.lock",
        KeyFiles.Started,
        "running",
        "rolled-back",
        BackupFile.Name,
        "latest-version",
        "latest-format",
        "executing",
        "diverged",
        "skipped",
        "raised",
        KeyFiles.Public,
        KeyFiles.Plan,
    ];

    /// <summary>Where the host listens, unless the first epoch's plan says so.</summary>
    public string? Address => ServiceJson.Load<IdentityCard>(PathOf(HostFile))?.Address;

    public MemberKeys? StandbyKeys => MemberKeys.Load(PathOf(FrontDoor.Standby));

    /// <summary>The directories of the replicas that a process hosts.</summary>
    /// <exception cref="SettingException">There is none.</exception>
    public static IReadOnlyList<HostDirectory> For(ReplicationOptions options)
    {
        var all = All(options.Keys);
        if (all.FindAll(host => options.Replica is null || host.Name == options.Replica) is { Count: > 0 } found)
        {
            return found;
        }

        if (all.Count > 0 && (Chain.Load(all[0].Location) is not null || !ServiceDirectory.Exists(options.Keys)))
        {
            throw new SettingException(
                $"the keys in {options.Keys} have no replica '{options.Replica}', only {string.Join(", ", all.Select(host => host.Name))}. "
                    + "`mommie reconfigure` adds one, or replaces one whose directory is lost"
            );
        }

        var keys = ServiceDirectory.Read(options.Keys);
        return [.. keys.ReplicasFor(options).Select(name => new HostDirectory(keys.DirectoryOf(name), name))];
    }

    /// <summary>The replicas' directories at a path: the path itself, or those of its subdirectories that this user can read.</summary>
    public static List<HostDirectory> All(string root) =>
        Joined(root) is { } single ? [single]
        : !Directory.Exists(root) ? []
        :
        [
            .. Directory
                .GetDirectories(root)
                .Order(StringComparer.Ordinal)
                .Select(d => Joined(d) ?? Dealt(d))
                .OfType<HostDirectory>(),
        ];

    public static bool IsReplica(string directory, string name) =>
        File.Exists(Path.Combine(directory, HostFile))
        || (
            File.Exists(Path.Combine(directory, KeyFiles.Plan))
            && ServiceDirectory.TryRead(directory)?.Replicas.Contains(name) == true
        );

    /// <summary>Prepares the directory of a new replica, or reuses it. Its host waits there to be added.</summary>
    /// <exception cref="SettingException">The directory is that of a member.</exception>
    public static IdentityCard Join(string directory, string name, string address, Chain chain)
    {
        var host = new HostDirectory(directory, name);
        if (host.Slots().Count > 0)
        {
            throw new SettingException(
                $"{directory} holds a replica. To replace it, stop its host and delete the directory"
            );
        }

        var pin = MemberKeys.LoadOrCreate(host.PathOf(FrontDoor.Standby)).TlsPin;
        var card = new IdentityCard(name, Credential.LoadOrCreate(directory, name).Keys[^1].Public, address, pin);
        chain.Save(directory);
        host.SaveAddress(address);
        return card;
    }

    /// <summary>The state in which the epoch of a node directory began; null before format 3.</summary>
    /// <remarks>A successor with a backup comes from a migration, and has nothing to import.</remarks>
    public static EpochRecord? InitialRecord(ServiceDirectory keys, Chain? chain)
    {
        if (!keys.HasSessions)
        {
            return null;
        }

        var epoch = ServiceJson.Load<Proposal>(Path.Combine(keys.Root, ProposalFile))?.Epoch;
        return chain is null || epoch?.Number > chain.Links.Count + 1
            ? throw new SettingException(
                $"{keys.Root} lacks a current {Chain.FileName}: copy it from another replica's directory"
            )
            : EpochRecord.Initial(
                epoch ?? chain.First,
                epoch is null || keys.Plan.Backup is not null ? null : chain.At(epoch.Number - 1)
            );
    }

    /// <summary>Deletes the first epoch's node from a directory, secrets first. A credential and the chain stay.</summary>
    public static void EraseNode(string directory)
    {
        Credential.Preserve(directory);
        Array.ForEach(NodeFiles, name => Delete(Path.Combine(directory, name)));
    }

    /// <summary>It writes only a change, so that an epoch can be erased from a full disk.</summary>
    public void SaveAddress(string address)
    {
        if (Address != address)
        {
            ServiceJson.Save(PathOf(HostFile), new IdentityCard(Name, null, address, null));
        }
    }

    /// <summary>The epochs that have not been retired, oldest first.</summary>
    public List<EpochSlot> Slots()
    {
        var later =
            from directory in Subdirectories(KeyFiles.Epochs)
            where !directory.EndsWith(Partial, StringComparison.Ordinal)
            select new EpochSlot(
                directory,
                ServiceJson.Load<Proposal>(Path.Combine(directory, ProposalFile))
                    ?? throw new SettingException($"{directory} lacks {ProposalFile}")
            );
        var hasFirst = File.Exists(PathOf(KeyFiles.Plan)) && !File.Exists(PathOf(RetiredFile));
        return
        [
            .. hasFirst ? [new EpochSlot(Location, null)] : Array.Empty<EpochSlot>(),
            .. later.OrderBy(slot => slot.Proposal!.Epoch.Configuration.Serial),
        ];
    }

    /// <summary>The latest epoch here that the chain has; null if there is none.</summary>
    public EpochSlot? Chosen(Chain? chain) =>
        Slots().FindLast(slot => slot.Proposal is null || chain?.Contains(slot.Proposal.Epoch) == true);

    /// <summary>Finishes what a crash has interrupted. No node of this directory may be running.</summary>
    public void Recover()
    {
        Array.ForEach(
            [.. Subdirectories(KeyFiles.Epochs).Where(d => d.EndsWith(Partial, StringComparison.Ordinal))],
            Delete
        );
        foreach (var member in Slots().Select(slot => slot.Proposal?.Epoch.Configuration.Find(Name)).OfType<Member>())
        {
            Delete(CardPath(member.SigningKey!));
        }

        if (File.Exists(PathOf(RetiredFile)))
        {
            EraseFirst();
        }
    }

    /// <summary>Stores a card's secrets, and renews the host's own credential with it.</summary>
    public Card SaveCard(CardSecrets secrets)
    {
        KeyDirectories.CreateDurably(Path.GetFullPath(PathOf(Cards)));
        KeyDirectories.HideFromGit(Location);
        Array.ForEach(
            [.. Directory.GetFiles(PathOf(Cards)).OrderByDescending(File.GetLastWriteTimeUtc).Skip(MaxCards - 1)],
            File.Delete
        );
        ServiceJson.Save(CardPath(secrets.Card.SigningKey), secrets);
        return Credential.NameIn(Location) == Name
            ? secrets.Card with
            {
                CallerKey = Credential.Renew(Location).Keys[^1].Public,
            }
            : secrets.Card;
    }

    /// <summary>
    /// Derives an epoch's keys; null if this host has no unused card for it. The card is then destroyed: with its keys and
    /// without its log, a replica could contradict itself.
    /// </summary>
    public EpochSlot? Install(Proposal proposal)
    {
        if (
            proposal.Epoch.Configuration.Find(Name) is not { SigningKey: { } key, Lanes: var lanes }
            || ServiceJson.Load<CardSecrets>(CardPath(key)) is not { } secrets
        )
        {
            return null;
        }

        var target = Path.Combine(PathOf(KeyFiles.Epochs), proposal.Epoch.Tag);
        if (!Directory.Exists(target))
        {
            try
            {
                WriteEpoch(target + Partial, secrets, lanes, proposal);
                Directory.Move(target + Partial, target);
            }
            finally
            {
                Delete(target + Partial);
            }
        }

        Disk.SyncDirectory(PathOf(KeyFiles.Epochs));
        File.Delete(CardPath(key));
        Disk.SyncDirectory(PathOf(Cards));
        return new(target, proposal);
    }

    /// <summary>Points the tools at an epoch that has been chosen.</summary>
    public void MakeCurrent(Epoch epoch)
    {
        Disk.Replace(PathOf(KeyFiles.CurrentEpoch), Encoding.ASCII.GetBytes(epoch.Tag + "\n"));
        Delete(PathOf(FrontDoor.Standby));
        Credential.DropOlder(Location, epoch.Configuration.Callers.LastOrDefault(caller => caller.Name == Name)?.Key);
    }

    /// <summary>Deletes an epoch, whose nodes have stopped. After a crash it is either whole or never started again.</summary>
    /// <param name="slot">The epoch.</param>
    /// <param name="hurry">Ends the pacing.</param>
    public async Task EraseAsync(EpochSlot slot, CancellationToken hurry)
    {
        if (slot.Proposal is null)
        {
            Disk.Replace(PathOf(RetiredFile), "The first epoch has been handed over.\n"u8);
            await ShrinkAsync(Location, hurry).NoContext();
            EraseFirst();
            return;
        }

        if (Directory.Exists(slot.Location))
        {
            Directory.Move(slot.Location, slot.Location + Partial);
            Disk.SyncDirectory(PathOf(KeyFiles.Epochs));
        }

        await ShrinkAsync(slot.Location + Partial, hurry).NoContext();
        Delete(slot.Location + Partial);
    }

    private static void WriteEpoch(
        string directory,
        CardSecrets secrets,
        IReadOnlyList<string> lanes,
        Proposal proposal
    )
    {
        Delete(directory);
        KeyDirectories.CreateDurably(Path.GetFullPath(directory));
        secrets.WriteDirectory(directory, proposal);
        foreach (var lane in lanes)
        {
            KeyDirectories.WriteFile(
                Path.Combine(directory, Lanes, lane, WatermarkFiles.KeyName),
                secrets.WatermarkKey(lane),
                isSecret: true
            );
        }

        ServiceJson.Save(Path.Combine(directory, ProposalFile), proposal);
        Array.ForEach(Directory.GetDirectories(directory, "*", SearchOption.AllDirectories), Disk.SyncDirectory);
    }

    // Freeing a whole state at once would stall the file system's journal, and with it the flushes of the next epoch.
    private static async Task ShrinkAsync(string node, CancellationToken hurry)
    {
        const long StepBytes = 4 << 20;
        var chunks = new DirectoryInfo(Path.Combine(node, "chunks"));
        foreach (
            var pack in (chunks.Exists ? chunks.GetFiles() : []).OrderBy(file => file.Name, StringComparer.Ordinal)
        )
        {
            using var file = Disk.OpenPrivate(pack.FullName, FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
            while (file.Length > StepBytes / 4 && !hurry.IsCancellationRequested)
            {
                file.SetLength(Math.Max(0, file.Length - StepBytes));
                await Signal.PauseAsync(TimeSpan.FromMilliseconds(60), hurry).NoContext();
            }
        }
    }

    private static HostDirectory? Joined(string directory) =>
        File.Exists(Path.Combine(directory, HostFile))
            ? new(directory, ServiceJson.Load<IdentityCard>(Path.Combine(directory, HostFile))!.Name)
            : null;

    private static HostDirectory? Dealt(string directory) =>
        Path.GetFileName(directory) is var name && IsReplica(directory, name) ? new(directory, name) : null;

    public static void Delete(string path)
    {
        if (Directory.Exists(path))
        {
            Directory.Delete(path, recursive: true);
        }
        else if (File.Exists(path))
        {
            File.Delete(path);
        }
    }

    // Secrets that are mounted read-only stay, and so does the mark that keeps them from being used.
    private void EraseFirst()
    {
        Credential.Preserve(Location);
        foreach (var name in NodeFiles)
        {
            try
            {
                Delete(PathOf(name));
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                // ReplicaHost reports secrets that remain.
            }
        }
    }

    private string[] Subdirectories(string name) =>
        Directory.Exists(PathOf(name)) ? Directory.GetDirectories(PathOf(name)) : [];

    private string CardPath(byte[] signingKey) => Path.Combine(PathOf(Cards), Epoch.HashOf(signingKey)[..32]);

    private string PathOf(string name) => Path.Combine(Location, name);
}
