using System.Text.Json;
using System.Text.Json.Serialization;
using Mommie.Cluster.Measuring;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Nodes;

namespace Mommie.Cluster.Processes;

/// <summary>What <c>mommie run</c> asks of a process of nodes: one JSON object a line.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "order")]
[JsonDerivedType(typeof(StartOrder), "start")]
[JsonDerivedType(typeof(ConnectOrder), "connect")]
[JsonDerivedType(typeof(CallOrder), "call")]
[JsonDerivedType(typeof(DropOrder), "drop")]
[JsonDerivedType(typeof(StatusOrder), "status")]
[JsonDerivedType(typeof(LoadOrder), "load")]
[JsonDerivedType(typeof(StopLoadOrder), "stopLoad")]
[JsonDerivedType(typeof(MeasureOrder), "measure")]
[JsonDerivedType(typeof(CountOrder), "count")]
[JsonDerivedType(typeof(FootprintOrder), "footprint")]
[JsonDerivedType(typeof(CutOrder), "cut")]
internal abstract record Order
{
    /// <summary>The answer repeats it.</summary>
    public long Id { get; init; }
}

/// <summary>Starts nodes; answered when they have played their logs, and listen.</summary>
/// <param name="Program">The assembly with the generated code.</param>
/// <param name="HasApplication">Whether that assembly holds an application, too.</param>
/// <param name="Keys">The directory that holds those of all principals.</param>
/// <param name="Principals">Whose nodes run in the process.</param>
/// <param name="AllowUnproved">Whether a deployment that is not proved may run.</param>
/// <param name="Log">Whether the nodes write their log to standard error.</param>
internal sealed record StartOrder(
    string Program,
    bool HasApplication,
    string Keys,
    IReadOnlyList<string> Principals,
    bool AllowUnproved,
    bool Log
) : Order
{
    /// <summary>The assembly with the classes of the deployment's own mechanisms; null where there is none.</summary>
    public string? Mechanisms { get; init; }

    /// <summary>How many bytes a node holds of what one principal says; 0 where nobody says.</summary>
    public long IssuerBytes { get; init; }

    /// <summary>The directory for the trace of each node; null where none are wanted.</summary>
    public string? Traces { get; init; }

    /// <summary>What the nodes keep on disk.</summary>
    public LogMode LogMode { get; init; }
}

/// <summary>Answered when the nodes have been connected with everybody.</summary>
internal sealed record ConnectOrder : Order;

/// <summary>Calls an INPUT.</summary>
internal sealed record CallOrder(string Principal, string Call) : Order;

/// <summary>Takes back a call that waits.</summary>
internal sealed record DropOrder(string Principal, string Input) : Order;

/// <summary>Asks how the nodes are.</summary>
/// <param name="WithTrails">Whether to include <see cref="NodeState.Trail"/>, which is large.</param>
internal sealed record StatusOrder(bool WithTrails = false) : Order;

/// <summary>
/// Lets every node of the process call an INPUT repeatedly. The first such order warms up and is answered when that ends; the
/// second starts the measured load.
/// </summary>
/// <param name="Input">The INPUT.</param>
/// <param name="Call">The call as the language writes it, with <c>#</c> for its number; null for arguments that are made up.</param>
/// <param name="Requests">How many calls are made at most.</param>
internal sealed record LoadOrder(string Input, string? Call, long Requests) : Order;

/// <summary>No more calls are made.</summary>
internal sealed record StopLoadOrder : Order;

/// <summary>Asks what was measured.</summary>
internal sealed record MeasureOrder : Order;

/// <summary>Asks what the nodes have counted.</summary>
internal sealed record CountOrder : Order;

/// <summary>Asks for the process's use of memory, disk and processor time; it collects its garbage for that.</summary>
internal sealed record FootprintOrder : Order;

/// <summary>Cuts nodes off from others, and links them again with everybody else.</summary>
/// <param name="From">By principal, with whom it cannot talk.</param>
internal sealed record CutOrder(IReadOnlyDictionary<string, IReadOnlyList<string>> From) : Order;

/// <summary>What a process of nodes says: one JSON object a line.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "message")]
[JsonDerivedType(typeof(Answer), "answer")]
[JsonDerivedType(typeof(OutputMessage), "output")]
[JsonDerivedType(typeof(StoppedMessage), "stopped")]
[JsonDerivedType(typeof(ProgressMessage), "progress")]
internal abstract record Message;

/// <summary>Answers an order.</summary>
/// <param name="To">The order.</param>
internal sealed record Answer(long To) : Message
{
    /// <summary>Why the order was not carried out; null where it was.</summary>
    public string? Error { get; init; }

    /// <summary>How the nodes are.</summary>
    public IReadOnlyList<NodeState>? Nodes { get; init; }

    /// <summary>What a load has measured.</summary>
    public Measurement? Measured { get; init; }

    /// <summary>What the nodes have counted, by principal.</summary>
    public IReadOnlyDictionary<string, Counts>? Counts { get; init; }

    /// <summary>The CPU time that the process had used when it counted.</summary>
    public TimeSpan? CpuTime { get; init; }

    /// <summary>The time that its JIT compiler had taken by then.</summary>
    public TimeSpan? JitTime { get; init; }

    /// <summary>What the process holds.</summary>
    public Footprint? Footprint { get; init; }
}

/// <summary>A node notifies its application.</summary>
internal sealed record OutputMessage(string Principal, string Port, IReadOnlyList<string> Arguments) : Message;

/// <summary>A node had to stop.</summary>
internal sealed record StoppedMessage(string Reason) : Message;

/// <summary>How far a load is.</summary>
/// <param name="Made">Calls made.</param>
/// <param name="Answered">Calls answered.</param>
/// <param name="Ended">Whether every call was answered and none will be made.</param>
internal sealed record ProgressMessage(long Made, long Answered, bool Ended) : Message;

/// <summary>How a node is.</summary>
/// <param name="Principal">Its name.</param>
/// <param name="Role">The type of its role.</param>
/// <param name="Firings">How many transitions fired.</param>
/// <param name="Held">How many statements it holds.</param>
/// <param name="InFlight">How many statements connected verifiers have not acknowledged.</param>
/// <param name="Waiting">Calls that no transition has taken.</param>
/// <param name="GivenUp">Verifiers that were given up, with the reason.</param>
/// <param name="Variables">Its variables.</param>
/// <param name="Application">The state of its application; null where there is nothing to compare.</param>
internal sealed record NodeState(
    string Principal,
    string Role,
    long Firings,
    long Held,
    long InFlight,
    IReadOnlyList<string> Waiting,
    IReadOnlyDictionary<string, string> GivenUp,
    IReadOnlyDictionary<string, string> Variables,
    string? Application
)
{
    /// <summary>How many bytes its log takes.</summary>
    public long LogBytes { get; init; }

    /// <summary>How many statements it refused because it held too much of their issuer.</summary>
    public long RefusedForRoom { get; init; }

    /// <summary>How many firings it undid.</summary>
    public long Undone { get; init; }

    /// <summary>The latest of them; null if there is none.</summary>
    public UndoneFiring? LastUndone { get; init; }

    /// <summary>The latest states of its stand-in application, oldest first; null if it has none, or unless asked for.</summary>
    public ulong[]? Trail { get; init; }
}

/// <summary>What a load has measured, in milliseconds.</summary>
/// <param name="Made">Calls made.</param>
/// <param name="Answered">Calls answered.</param>
/// <param name="Elapsed">From the first call to the last answer.</param>
/// <param name="Latency">How long answers took.</param>
/// <param name="LongestGap">The longest time without an answer, from the first call on.</param>
internal sealed record Measurement(long Made, long Answered, double Elapsed, Latency Latency, double LongestGap)
{
    /// <summary>Calls answered in a second.</summary>
    [JsonIgnore]
    internal double Throughput => Elapsed > 0 ? Answered * 1000 / Elapsed : 0;

    /// <summary>The load over time.</summary>
    public IReadOnlyList<Interval> Timeline { get; init; } = [];

    /// <summary>What each client has seen.</summary>
    public IReadOnlyDictionary<string, ClientMeasurement> Clients { get; init; } =
        new Dictionary<string, ClientMeasurement>();
}

/// <summary>What a client has seen of a load.</summary>
/// <param name="Answered">How many of its calls were answered.</param>
/// <param name="Latency">How long that took.</param>
internal sealed record ClientMeasurement(long Answered, Latency Latency);

/// <summary>How orders and messages become lines; generated, so that a process of nodes starts sooner.</summary>
[JsonSourceGenerationOptions(DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(Order))]
[JsonSerializable(typeof(Message))]
internal sealed partial class MessageContext : JsonSerializerContext
{
    /// <summary>The line of an order.</summary>
    internal static string Line(Order order) => JsonSerializer.Serialize(order, Default.Order);

    /// <summary>The message of a line; null where the line is none.</summary>
    internal static Message? Read(string line)
    {
        try
        {
            return JsonSerializer.Deserialize(line, Default.Message);
        }
        catch (JsonException)
        {
            // An application can write to standard output past the console.
            return null;
        }
    }

    /// <summary>The line of a message.</summary>
    internal static string Line(Message message) => JsonSerializer.Serialize(message, Default.Message);
}
