using System.Net.Sockets;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Hosting.Chunks.Storage;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Delivery.Stages;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Hosting.Observing;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Nodes.Matching;

namespace Mommie.Runtime.Hosting;

/// <summary>
/// All that a node is made of. What of it can be disposed of (notary, certificates) belongs to the host that gets it.
/// </summary>
public sealed record NodeSetup
{
    /// <summary>The deployment.</summary>
    public required Plan Plan { get; init; }

    /// <summary>The generated program.</summary>
    public required NodeProgram Program { get; init; }

    /// <summary>The principal whose node it is.</summary>
    public required Principal Self { get; init; }

    /// <summary>Makes and checks tokens for this principal.</summary>
    public required INotary Notary { get; init; }

    /// <summary>The EXTERN functions and formats of the application; null for the program's stand-in.</summary>
    public object? Application { get; init; }

    /// <summary>The certificates of authenticated channels; null where the plan has none for this principal.</summary>
    public ChannelIdentity? Channel { get; init; }

    /// <summary>
    /// The directory in which the start is noted: without a log it is good for one. Null where nothing is lost by a start without
    /// memory.
    /// </summary>
    public NodeDirectory? Directory { get; init; }

    /// <summary>What the node remembers when it starts again; null where it forgets, and then counts as faulty.</summary>
    public IStatementLog? Log { get; init; }

    /// <summary>A bound socket to accept connections at; null to bind one to the address of the plan.</summary>
    public Socket? Socket { get; init; }

    /// <summary>Keeps the node from talking with others, to see what happens then; null where nothing does.</summary>
    public Blockade? Blockade { get; init; }

    /// <summary>Whether a deployment that is not proved may run.</summary>
    public bool AllowUnproved { get; init; }

    /// <summary>
    /// How hand-written bodies are held against the program. Unless told otherwise, a body that does something else stops the node.
    /// </summary>
    public Assertions Assertions { get; init; } = Assertions.On();

    /// <summary>Room and time for others.</summary>
    public HostLimits Limits { get; init; } = new();

    /// <summary>The clock.</summary>
    public TimeProvider Time { get; init; } = Clock.Provider;

    /// <summary>The log.</summary>
    public ILogger Logger { get; init; } = NullLogger.Instance;

    /// <summary>The clock of DEADLINEs. It must never stop or go back, and <see cref="Time"/> has no influence on it.</summary>
    internal Func<TimeSpan> DeadlineClock { get; init; } = ContinuousClock.Read;

    /// <summary>Where the steps of the node go; null where it tells none.</summary>
    internal TraceFile? Trace { get; init; }

    /// <summary>The host's own quota, if the plan overrides limits. Log entries older than any revision replay under it.</summary>
    internal long? UnrevisedIssuerBytes { get; init; }

    /// <summary>The chunks in the node's memory; null if the deployment chunks no TYPE.</summary>
    internal NodeContent? Content { get; init; }

    /// <summary>Where a node with a log stores chunks; null for its directory.</summary>
    internal IPackDirectory? Packs { get; init; }

    /// <summary>A library's additions to the host; null if there are none.</summary>
    internal INodeExtension? Extension { get; init; }

    /// <summary>Called before recovery; returns what empties the application at a restart. Null to use its snapshot.</summary>
    internal Func<Action>? CaptureReset { get; init; }

    /// <summary>The connections of a node that shares its port; null if it listens itself.</summary>
    internal IAcceptor? Acceptor { get; init; }

    /// <summary>Begins each outbound connection, to select a node behind a shared port; null for none.</summary>
    internal byte[]? Route { get; init; }

    /// <summary>Whether the health checks of this process include the node now; null for always.</summary>
    internal Func<bool>? IsProbed { get; init; }

    /// <summary>Whether it only recovers, and takes no restart step. Its effects are then checked only if it has an extension.</summary>
    internal bool IsOffline { get; init; }

    /// <summary>Whether the deployment lets nodes forward each other's messages.</summary>
    internal bool HasStages => Plan.Dissemination?.Any(line => line.Stages.Count > 0) == true;

    /// <summary>Makes a node of the directory that <c>mommie keys</c> wrote for it.</summary>
    /// <param name="program">The generated program.</param>
    /// <param name="options">The directory, and whose it is.</param>
    /// <param name="application">The EXTERN functions and formats of the application; null for the stand-in.</param>
    /// <returns>The setup, to which a log and a clock can be added.</returns>
    /// <exception cref="SettingException">
    /// The directory cannot be read, or is none of this principal, or has no log to go on from.
    /// </exception>
    public static NodeSetup Open(NodeProgram program, NodeHostOptions options, object? application = null)
    {
        if (!NodeDirectory.Open(options.Directory, options.Self, out var directory, out var error))
        {
            throw new SettingException(error);
        }

        return Open(program, directory, options, application);
    }

    /// <summary>Makes a node of a directory, which it takes over.</summary>
    /// <exception cref="SettingException">The plan's limits are invalid, or there is no log to recover from.</exception>
    internal static NodeSetup Open(
        NodeProgram program,
        NodeDirectory directory,
        NodeHostOptions options,
        object? application
    )
    {
        // Opening the log or the trace would already write to the directory.
        if (ObjectionToCode(program) is { } objection)
        {
            directory.Dispose();
            throw new SettingException(objection);
        }

        if (!PlanLimits.TryApply(directory.Plan, options.Limits, out var limits, out var error))
        {
            directory.Dispose();
            throw new SettingException(error);
        }

        // Who runs no NODE takes no steps.
        var role = directory.Plan.Principals.FirstOrDefault(p => p.Name == options.Self)?.Role;
        var trace = options.Trace is { } path && program.Roles.Any(r => r.Name == role) ? new TraceFile(path) : null;
        IStatementLog? log = null;
        if (options.LogMode == LogMode.Group && !directory.OpenLog(out log, out error))
        {
            trace?.Dispose();
            directory.Dispose();
            throw new SettingException(error);
        }

        return new()
        {
            Plan = directory.Plan,
            Program = program,
            Self = new(string.Intern(options.Self)),
            // The node could not lift the evidence quota through an application's wrapper around this notary.
            Notary = new Notary(directory.Plan, program.RecordTypes, options.Self, directory.Keys, long.MaxValue),
            Application = application,
            Channel = directory.Channel,
            Directory = directory,
            Log = log,
            Trace = trace,
            AllowUnproved = options.AllowUnproved,
            Limits = limits,
            UnrevisedIssuerBytes = directory.Plan.Limits is null ? null : options.Limits.IssuerBytes,
        };
    }

    /// <summary>Says why this cannot run.</summary>
    /// <returns>The reason; null where there is none.</returns>
    internal string? Objection()
    {
        var principal = Plan.Principals.FirstOrDefault(p => p.Name == Self.Name);
        return ObjectionToCode(Program) is { } objection ? objection
            : Plan.Format != 1 ? $"the plan has format {Plan.Format}, and this runtime reads format 1"
            : Plan.ProgramHash != Program.Hash
                ? $"the plan is for another version of {Plan.Program} than the generated code"
            : Program.DeadlineDurations.Count > 0 && !ContinuousClock.IsAvailable
                ? $"{Plan.Program} has a DEADLINE, which needs a clock that keeps running while the machine is suspended: run it on 64-bit Linux or macOS, or on Windows"
            : principal is null ? $"{Self} is not a principal of {Plan.Deployment}"
            : Plan.Verdict != "proved" && !AllowUnproved
                ? $"{Plan.Deployment} is {Plan.Verdict}, and only proved deployments run unless AllowUnproved is set"
            : null;
    }

    /// <summary>Whether a principal's node may come back with only its STABLE variables.</summary>
    internal bool MayRestart(Principal principal) =>
        HasRestartStep(principal)
        && !Plan.Roles.Any(r => Program.ExemptSets.Contains(r.Set) && r.Members.Contains(principal.Name));

    /// <summary>Whether a principal's NODE has the restart step, even if a bound exempts this principal from it.</summary>
    internal bool HasRestartStep(Principal principal) =>
        Program.RestartingRoles.Count > 0
        && Plan.Principals.Any(p => p.Name == principal.Name && Program.RestartingRoles.Contains(p.Role));

    /// <summary>Whether a correct principal may cite statements, or forward them in a stage.</summary>
    internal bool MayPassOn(Principal principal) =>
        HasStages
        || Plan.Roles.Any(role =>
            Program.CitedTypes.Any(each => each.Set == role.Set) && role.Members.Contains(principal.Name)
        );

    /// <summary>Adds an empty chunk store, if the deployment needs one and there is none.</summary>
    internal NodeSetup WithContent() =>
        Content is null && Plan.Chunking is { Count: > 0 } ? this with { Content = new(Plan, Limits) } : this;

    /// <summary>Makes the core of the principal.</summary>
    /// <param name="host">What carries out its effects.</param>
    internal INodeCore CreateCore(INodeHost host)
    {
        var principal = Plan.Principals.FirstOrDefault(p => p.Name == Self.Name);
        if (principal is not null && Program.Roles.All(r => r.Name != principal.Role))
        {
            return new PartyCore(Self, principal.Role);
        }

        var trace = Trace is null
            ? null
            : new HostedTrace(Program, Setting(), Self, Plan.Epoch, line => Trace.Write(line, Logger, Self));
        host = Content?.Observe(host) ?? host;
        var core = Program.Create(Setting(trace is null ? null : trace.Answered), Self, Application, host);
        if (trace is not null)
        {
            (core as NodeCore ?? throw new SettingException("only generated nodes can write a trace")).Witness = trace;
        }

        return core;
    }

    /// <summary>Lets go of keys, certificates and the log.</summary>
    internal void Release()
    {
        Extension?.Dispose();
        Log?.Dispose();
        Trace?.Dispose();
        (Notary as IDisposable)?.Dispose();
        Channel?.Dispose();
    }

    /// <summary>What the program leaves to this deployment.</summary>
    internal NodeSetting Setting(Action<ExternCall>? answered = null) =>
        new()
        {
            // Names that are one object are compared without being read.
            Principals = [.. Plan.Principals.Select(p => new Principal(string.Intern(p.Name)))],
            Members = Members(),
            CitingRights = CitingRights(),
            Constants = Plan.Constants,
            Assertions = Assertions,
            Answered = answered,
            Chunks = Content?.Store,
            SendsCompanions = !Plan.Views,
            UntilTypes = new StageRules(Plan, Program.RecordTypes, Self).UntilTypes(),
            Undone = new UndoneLog(Logger, Self, Time).Write,
            BudgetPerIssuer = Limits.IssuerBytes,
            Durations = DurationsOf(Plan),
        };

    /// <summary>Names the account of each statement that the node receives.</summary>
    internal Ledger LedgerOf(INodeCore core) => Ledger.Of(core, CitingRights(), Members());

    /// <summary>The timeouts of a plan, with this node's jitter. CLOCK was proved for the exact durations of DEADLINEs.</summary>
    internal Dictionary<string, TimeSpan> DurationsOf(Plan plan) =>
        plan.Timeouts.ToDictionary(
            t => t.Key,
            t =>
                Program.DeadlineDurations.Contains(t.Key)
                    ? PlanTime.FromMicroseconds(t.Value)
                    : PlanTime.FromMicroseconds(t.Value) * Patience()
        );

    /// <summary>Why generated code cannot run on this runtime; null if it can.</summary>
    internal static string? ObjectionToCode(NodeProgram program) =>
        program.CodeVersion == NodeProgram.SupportedCodeVersion
            ? null
            : $"the C# of {program.Name} was generated by another release of MOMMIE: generate it again, with the release of the runtime";

    private Dictionary<string, IReadOnlyList<Principal>> Members() =>
        Plan.Roles.ToDictionary(
            r => r.Set,
            IReadOnlyList<Principal> (r) => [.. r.Members.Select(m => new Principal(string.Intern(m)))]
        );

    private List<CitingRight> CitingRights() =>
        [
            .. from role in Plan.Roles
            from type in Program.RecordTypes.Index()
            where Program.CitedTypes.Contains((role.Set, type.Item))
            select new CitingRight(role.Set, type.Index),
        ];

    // Nodes that wait equally long for the same thing give up together, and may do so for ever: each of two candidates votes for
    // itself. So each member of a role waits a little longer than the one before it, the last one almost a fifth.
    private double Patience()
    {
        var role = Plan.Principals.FirstOrDefault(p => p.Name == Self.Name)?.Role;
        var members = Plan.Roles.FirstOrDefault(r => r.Name == role)?.Members.ToList() ?? [];
        return 1 + (members.Count == 0 ? 0 : 0.2 * Math.Max(members.IndexOf(Self.Name), 0) / members.Count);
    }
}
