using Mommie.Replication.Execution;
using Mommie.Runtime;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Protocols;

/// <summary>Connects the library to the generated code of a service program, whose three opaque types are all paged values.</summary>
internal abstract class ServiceProtocol
{
    /// <summary>The TYPE of a batch of calls.</summary>
    public const string OpType = "Op";

    /// <summary>The programs that hosts run.</summary>
    public static IReadOnlyList<ServiceProtocol> All { get; } = [new RaftProtocol2(), new PbftProtocol2()];

    /// <summary>The programs that only <c>mommie migrate</c> and <c>backup --from</c> read, by the hashes that stored plans name.</summary>
    public static IReadOnlyDictionary<string, ReplicationProtocol> Superseded { get; } =
        new Dictionary<string, ReplicationProtocol>
        {
            ["e61748b84f7c97f02058e9a4d93181cfec02a291f51689f7207cf56255efedc9"] = ReplicationProtocol.Raft,
            ["7399123f422928a92832588068ce9d741155526fbf290dfde52b2545f9864228"] = ReplicationProtocol.Pbft,
        };

    public abstract NodeProgram Program { get; }

    public abstract ReplicationProtocol Family { get; }

    /// <summary>The file of its default deployment, in specs/Services.</summary>
    public string DeploymentFile => Family == ReplicationProtocol.Raft ? "raft2.deploy" : "pbft2.deploy";

    /// <summary>Whether replicas have to enforce the limits that honest clients keep to.</summary>
    public abstract bool HasByzantineClients { get; }

    /// <summary>The INPUT that makes a leader hand over.</summary>
    public NodeCall Transfer { get; } = new("transfer", []);

    /// <summary>The INPUT that makes a replica truncate its log early; null if the program has none.</summary>
    public virtual NodeCall? Checkpoint => null;

    /// <summary>The INPUT that begins a round of reads; null if the program has none. The round's number is then an OUTPUT.</summary>
    public virtual NodeCall? Read => null;

    /// <summary>Whether a plan is for one of the service programs.</summary>
    public static bool Runs(Plan plan) => Runs(plan.ProgramHash);

    public static bool Runs(string programHash) => All.Any(protocol => protocol.Program.Hash == programHash);

    public static ServiceProtocol Of(ReplicationProtocol protocol) =>
        All.FirstOrDefault(program => program.Family == protocol)
        ?? throw new ArgumentOutOfRangeException(nameof(protocol));

    /// <exception cref="SettingException">The plan is not for a service program of this version.</exception>
    public static ServiceProtocol Of(Plan plan) =>
        All.FirstOrDefault(protocol => protocol.Program.Hash == plan.ProgramHash)
        ?? throw new SettingException(
            Superseded.ContainsKey(plan.ProgramHash)
                ? $"{plan.Program} is superseded: run `mommie migrate` on the service's key directory"
            : All.Any(protocol => protocol.Program.Name == plan.Program)
                ? $"this version of Mommie.Replication was generated from another version of {plan.Program}"
            : $"Mommie.Replication runs {string.Join(" and ", All.Select(p => p.Program.Name))}, not {plan.Program}"
        );

    public static IReadOnlyList<string> Replicas(Plan plan) => Members(plan, "R");

    public static IReadOnlyList<string> Clients(Plan plan) => Members(plan, "C");

    /// <summary>The plan that <c>mommie verify --plan</c> wrote when it proved the default deployment.</summary>
    public Plan DefaultPlan()
    {
        using var resource = typeof(ServiceProtocol).Assembly.GetManifestResourceStream($"{Program.Name}.plan.json")!;
        var text = new byte[resource.Length];
        resource.ReadExactly(text);
        return PlanText.TryRead(text, out var plan, out var error) ? plan : throw new InvalidDataException(error);
    }

    /// <summary>The program's EXTERNs and formats.</summary>
    /// <param name="state">A replica's state; null at a client.</param>
    /// <param name="replies">At a client, what is shown the outcome in every reply.</param>
    public abstract object Application(IReplicatedState? state, DivergenceDetector? replies);

    public NodeCall Submit(PagedValue op) => new("submit", [AsOp(op)]);

    public static (PagedValue Op, PagedValue Result) Done(NodeCall output) =>
        (((IPaged)output.Arguments[0]).Value, ((IPaged)output.Arguments[1]).Value);

    /// <summary>How many of so many replicas may be Byzantine.</summary>
    public abstract int MaxByzantine(int replicas);

    /// <summary>How many replicas that agree on a digest prove another one wrong.</summary>
    public abstract int Witnesses(int replicas);

    /// <summary>The replica that leads, as the core of one replica knows it; null during an election.</summary>
    public virtual string? LeaderOf(INodeCore core, IReadOnlyList<string> replicas) => null;

    /// <summary>The replica to which a leader yields, whatever state that is in; null if the program chooses one that is up.</summary>
    public string? SuccessorOf(string leader, IReadOnlyList<string> replicas) =>
        Family == ReplicationProtocol.Pbft ? replicas[(replicas.ToList().IndexOf(leader) + 1) % replicas.Count] : null;

    /// <summary>
    /// Orders the stopped replicas of one epoch before their positions do, so that the highest has all that any has executed. Under
    /// Raft it is the term of the last entry, as in an election. Under PBFT it is the last executed slot: a view says nothing of that,
    /// since a replica can enter one while it is far behind.
    /// </summary>
    public virtual long TermOf(NodeCore core) => (long)core.Value("applied")!;

    /// <summary>The number of the last round of reads that a replica has begun.</summary>
    public virtual long LastRoundOf(INodeCore core) => 0;

    public ReplicaLog LogOf(NodeCore core) =>
        new(
            (long)core.Value("applied")!,
            TermOf(core),
            SlotsOf(core).ToDictionary(slot => slot.Number),
            ((ValueMap<Principal, long>)core.Value("last")!).ToDictionary(entry => entry.Key, entry => entry.Value)
        );

    /// <summary>The slots that a replica has not executed, but that others may have answered, in order.</summary>
    public abstract IEnumerable<LoggedSlot> SlotsAfter(long applied, NodeCore core, int replicas);

    /// <summary>Makes a value of the program's TYPE Op.</summary>
    protected abstract IPaged AsOp(PagedValue value);

    protected abstract IEnumerable<LoggedSlot> SlotsOf(NodeCore core);

    private static IReadOnlyList<string> Members(Plan plan, string set) =>
        plan.Roles.Single(role => role.Set == set).Members;
}
