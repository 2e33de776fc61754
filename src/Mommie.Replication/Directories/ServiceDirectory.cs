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
    private const int DefaultClientCount = 4;

    /// <summary>The protocol that the plan is for. Whoever reads a superseded program's logs supplies its binding.</summary>
    public ServiceProtocol Protocol
    {
        get => field ??= ServiceProtocol.Of(Plan);
        init;
    }

    public IReadOnlyList<string> Replicas => ServiceProtocol.Replicas(Plan);

    public string Operator => AllClients[^1];

    /// <summary>The service format in which the epoch began.</summary>
    public int Format =>
        (Plan.ServiceFormat ?? ServiceFormat.Legacy) is <= ServiceFormat.Latest and var format
            ? format
            : throw new SettingException($"the keys in {Root} are for a newer version of Mommie.Replication");

    private bool IsSuccessor { get; } = File.Exists(Path.Combine(Root, HostDirectory.ProposalFile));

    public bool HasSessions => ServiceFormat.Of(Format).HasSessions;

    public int CodecFormat => ServiceFormat.Of(Format).Encoding;

    public IReadOnlyList<string> AllClients => ServiceProtocol.Clients(Plan);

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
            return !PlanText.TryRead(File.ReadAllBytes(file), out var plan, out var error) ? throw new SettingException($"{file} is not a plan: {error}")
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

    public IReadOnlyList<string> ReplicasFor(ReplicationOptions options) =>
        options.Replica is { } name ? [Member(name, Replicas, "replica")] : Present(Replicas, "replica");

    public IReadOnlyList<string> ClientsFor(ReplicationOptions options)
    {
        if (options.Clients.Count > 0)
        {
            return [.. options.Clients.Distinct().Select(name => Member(name, AllClients, "client"))];
        }

        var clients = AllClients.Take(Math.Max(1, AllClients.Count - 1)).ToList();
        if (options.Replica is { } replica)
        {
            var index = Replicas.ToList().IndexOf(Member(replica, Replicas, "replica"));
            clients = [.. clients.Where((_, i) => i % Replicas.Count == index)];
        }

        return clients.Count > 0
            ? [.. Present(clients, "client").Take(DefaultClientCount)]
            : throw new SettingException(
                $"the keys in {Root} have no client for {options.Replica}: make them with --members C={Replicas.Count + 1} or more"
            );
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

    /// <summary>The largest op. From format 3 on, one may hold a whole envelope; after a handover, the largest page of a state.</summary>
    public int MaxOpBytes(HostLimits limits) =>
        !HasSessions
            ? limits.CallBytes
            : (IsSuccessor ? Page.MaxLength : CallLimits.EnvelopeBytes(limits)) + (64 << 10);

    // Other principals' directories may belong to other users. They are an error only if none can be read.
    private static string? FirstDirectory(string root) =>
        Directory
            .GetDirectories(root)
            .Order(StringComparer.Ordinal)
            .Prepend(root)
            .FirstOrDefault(d => File.Exists(Path.Combine(d, KeyFiles.Plan)))
        ?? (PlanFiles.DirectoriesAt(root) is [var first, ..] ? first : null);

    private string Member(string name, IReadOnlyList<string> members, string role) =>
        members.Contains(name)
            ? name
            : throw new SettingException(
                $"the keys in {Root} have no {role} '{name}', only {string.Join(", ", members)}"
            );

    private List<string> Present(IReadOnlyList<string> names, string role) =>
        names.Where(name => File.Exists(Path.Combine(Root, name, KeyFiles.Plan))).ToList() is { Count: > 0 } present
            ? present
            : throw new SettingException(
                $"{Root} holds no {role}'s directory: expected one of {string.Join(", ", names)}"
            );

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
