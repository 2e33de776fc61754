using Mommie.Replication.Codecs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Replication.Protocols;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Directories;

/// <summary>A service's key directory: its protocol, its principals, and which of them have their directories here.</summary>
/// <param name="Root">The directory of all principals, or of a single one.</param>
/// <param name="Plan">The plan of one principal.</param>
internal sealed record ServiceDirectory(string Root, Plan Plan)
{
    /// <summary>The protocol that the plan is for. Whoever reads a superseded program's logs supplies its binding.</summary>
    public ServiceProtocol Protocol
    {
        get => field ??= ServiceProtocol.Of(Plan);
        init;
    }

    public IReadOnlyList<string> Replicas => ServiceProtocol.Replicas(Plan);

    public string Operator => ServiceProtocol.Clients(Plan)[^1];

    /// <summary>The service format in which the epoch began.</summary>
    public int Format =>
        (Plan.ServiceFormat ?? ServiceFormat.Legacy) is <= ServiceFormat.Latest and var format
            ? format
            : throw new SettingException($"the keys in {Root} are for a newer version of Mommie.Replication");

    private bool IsSuccessor { get; } = File.Exists(Path.Combine(Root, HostDirectory.ProposalFile));

    public bool HasSessions => ServiceFormat.Of(Format).HasSessions;

    public int CodecFormat => ServiceFormat.Of(Format).Encoding;

    /// <summary>Where the replicas listen, by name.</summary>
    public Dictionary<string, string> Addresses =>
        Plan
            .Principals.Where(p => p.Address is not null && Replicas.Contains(p.Name))
            .ToDictionary(p => p.Name, p => p.Address!);

    public static bool Exists(string root) => TryRead(root) is not null;

    /// <summary>Null if <see cref="Read"/> would throw.</summary>
    public static ServiceDirectory? TryRead(string root)
    {
        try
        {
            return Read(root);
        }
        catch (SettingException)
        {
            return null;
        }
    }

    /// <exception cref="SettingException">The directory holds no keys of a service.</exception>
    public static ServiceDirectory Read(string root)
    {
        try
        {
            var file =
                Directory.Exists(root) && FirstDirectory(root) is { } first
                    ? Path.Combine(first, KeyFiles.Plan)
                    : throw new SettingException(
                        $"there are no keys in {Path.GetFullPath(root)}: make them with ServiceKeys.Create or `mommie keys`"
                    );
            return !PlanText.TryRead(File.ReadAllBytes(file), out var plan, out var error)
                    ? throw new SettingException($"{file} is not a plan: {error}")
                : ServiceProtocol.Superseded.ContainsKey(plan.ProgramHash) ? new(root, plan)
                : new(root, plan) { Protocol = ServiceProtocol.Of(plan) };
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new SettingException($"{root} cannot be read: {e.Message}");
        }
    }

    public string DirectoryOf(string name) =>
        File.Exists(Path.Combine(Root, KeyFiles.Plan)) ? Root : Path.Combine(Root, name);

    public IReadOnlyList<string> ReplicasFor(ReplicationOptions options)
    {
        var all = string.Join(", ", Replicas);
        if (options.Replica is { } name)
        {
            return Replicas.Contains(name)
                ? [name]
                : throw new SettingException($"the keys in {Root} have no replica '{name}', only {all}");
        }

        return Replicas.Where(one => File.Exists(Path.Combine(Root, one, KeyFiles.Plan))).ToList() is [_, ..] present
            ? present
            : throw new SettingException($"{Root} holds no replica's directory: expected one of {all}");
    }

    public NodeSetup Open(string name, object application, ReplicationOptions options) =>
        NodeSetup.Open(Protocol.Program, HostOptions(name, options), application);

    /// <summary>Opens a lane of the replica whose directory this is. One that imports a state must not compact its log after each op.</summary>
    public NodeSetup OpenLane(string name, object application, ReplicationOptions options)
    {
        if (
            !NodeDirectory.OpenGuest(
                Root,
                name,
                Path.Combine(Root, HostDirectory.Lanes, name),
                out var directory,
                out var error
            )
        )
        {
            throw new SettingException(error);
        }

        var setup = NodeSetup.Open(Protocol.Program, directory, HostOptions(name, options), application);
        return setup with
        {
            Limits = setup.Limits with
            {
                CallBytes = MaxOpBytes(setup.Limits),
                LogBytes = Math.Max(setup.Limits.LogBytes, IsSuccessor ? 8 << 20 : 0),
            },
        };
    }

    /// <summary>The largest op. One may hold a whole envelope; after a handover, the largest page of a state.</summary>
    public int MaxOpBytes(HostLimits limits) =>
        (IsSuccessor ? Page.MaxLength : CallLimits.EnvelopeBytes(limits)) + (64 << 10);

    // Other principals' directories may belong to other users. They are an error only if none can be read.
    private static string? FirstDirectory(string root) =>
        Directory
            .GetDirectories(root)
            .Order(StringComparer.Ordinal)
            .Prepend(root)
            .FirstOrDefault(d => File.Exists(Path.Combine(d, KeyFiles.Plan)))
        ?? (PlanFiles.DirectoriesAt(root) is [var first, ..] ? first : null);

    // Full batches fill LogBytes several times a second, and each snapshot copies the program's log to the pack files.
    private NodeHostOptions HostOptions(string name, ReplicationOptions options) =>
        new()
        {
            Directory = Root,
            Self = name,
            LogMode = options.LogMode,
            Limits = options.Limits with { SnapshotInterval = TimeSpan.FromSeconds(1) },
        };
}
