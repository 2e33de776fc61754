using Mommie.Replication.Messages;
using Mommie.Replication.Replicas;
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

    private static readonly ServiceProtocol Raft = new RaftProtocol();
    private static readonly ServiceProtocol Pbft = new PbftProtocol();

    public abstract NodeProgram Program { get; }

    /// <summary>Whether replicas have to enforce the limits that honest clients keep to.</summary>
    public abstract bool HasByzantineClients { get; }

    /// <summary>Whether a plan is for one of the service programs.</summary>
    public static bool Runs(Plan plan) =>
        plan.ProgramHash == Raft.Program.Hash || plan.ProgramHash == Pbft.Program.Hash;

    public static ServiceProtocol Of(ReplicationProtocol protocol) =>
        protocol switch
        {
            ReplicationProtocol.Raft => Raft,
            ReplicationProtocol.Pbft => Pbft,
            _ => throw new ArgumentOutOfRangeException(nameof(protocol)),
        };

    /// <exception cref="SettingException">The plan is not for a service program of this version.</exception>
    public static ServiceProtocol Of(Plan plan) =>
        Array.Find([Raft, Pbft], protocol => protocol.Program.Name == plan.Program) switch
        {
            null => throw new SettingException(
                $"Mommie.Replication runs {Raft.Program.Name} and {Pbft.Program.Name}, not {plan.Program}"
            ),
            { } protocol when protocol.Program.Hash != plan.ProgramHash => throw new SettingException(
                $"this version of Mommie.Replication was generated from another text of {plan.Program}"
            ),
            { } protocol => protocol,
        };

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

    public abstract NodeCall Submit(PagedValue op);

    public abstract (PagedValue Op, PagedValue Result) Done(NodeCall output);

    /// <summary>How many replicas that agree on a digest prove another one wrong.</summary>
    public abstract int Witnesses(int replicas);

    /// <summary>The leader to which a follower addresses a statement; null for other statements.</summary>
    public virtual Principal? FollowedBy(WireStatement statement) => null;

    /// <summary>The replica that leads, as one replica knows it; null during an election.</summary>
    /// <param name="core">That replica's core.</param>
    /// <param name="replicas">All replicas.</param>
    /// <param name="followed">Its last <see cref="FollowedBy"/>.</param>
    public abstract string? LeaderOf(INodeCore core, IReadOnlyList<string> replicas, Principal? followed);

    /// <summary>The requests that a replica has logged and not executed, but that others may have answered, in order.</summary>
    public IEnumerable<(string Client, PagedValue Op)> Unexecuted(NodeCore core, int replicas)
    {
        var last = ((ValueMap<Principal, long>)core.Value("last")!).ToDictionary(
            entry => entry.Key,
            entry => entry.Value
        );
        foreach (var (client, stamp, op) in RequestsAfter((long)core.Value("applied")!, core, replicas))
        {
            if (stamp > last[client])
            {
                last[client] = stamp;
                yield return (client.Name, op);
            }
        }
    }

    protected abstract IEnumerable<(Principal Client, long Stamp, PagedValue Op)> RequestsAfter(
        long applied,
        NodeCore core,
        int replicas
    );

    protected static Format<T> Format<T>(
        Func<T, PagedValue> unwrap,
        Func<PagedValue, T> wrap,
        DivergenceDetector? replies = null
    )
        where T : class =>
        Formats.Paged(
            unwrap,
            value =>
            {
                if (replies is not null && AnswerBatch.OutcomeOf(value) is { } outcome)
                {
                    replies.Observe(outcome);
                }

                return wrap(value);
            },
            _ => null
        );

    private static IReadOnlyList<string> Members(Plan plan, string set) =>
        plan.Roles.Single(role => role.Set == set).Members;
}
