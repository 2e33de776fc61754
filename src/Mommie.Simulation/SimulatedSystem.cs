using System.Reflection;
using Mommie.Runtime;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Hosting.Delivery.Digests;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>What all simulated runs of a program under a deployment have in common.</summary>
public sealed class SimulatedSystem
{
    private readonly Type judge;
    private readonly Lazy<IReadOnlyList<Statement>> rehearsed;
    private readonly Lazy<IReadOnlyList<WireStatement>> sayings;
    private readonly Lazy<IReadOnlyList<IReadOnlyList<byte[]>>> records;
    private readonly Dictionary<(Principal, Principal), WireStatement?> carriers = [];

    /// <summary>Puts a system together, with new keys.</summary>
    /// <param name="program">The program, generated for the simulator.</param>
    /// <param name="plan">The deployment.</param>
    /// <param name="callers">What is called, and by whom.</param>
    /// <param name="asked">
    /// The INVARIANTs to look at, and nothing else; none for all, and for what the deployment has to keep; null for that alone.
    /// </param>
    /// <exception cref="SettingException">
    /// The program was not generated for the simulator, or has no INVARIANT of such a name.
    /// </exception>
    public SimulatedSystem(NodeProgram program, Plan plan, Callers callers, IReadOnlyList<string>? asked)
    {
        ArgumentNullException.ThrowIfNull(program);
        ArgumentNullException.ThrowIfNull(plan);
        Program = program;
        Plan = plan with
        {
            Digests = plan
                .Digests?.Select(d => d.Hash is "SHA-1" or "MD5" ? d with { Hash = FieldDigests.Broken } : d)
                .ToList(),
        };
        Callers = callers;
        Scale = ClusterScale.Of(Everybody.Count());
        Keys = KeySet.Simulate(plan);
        var generated = program.GetType();
        judge = generated
            .Assembly.GetTypes()
            .FirstOrDefault(t => t.Namespace == generated.Namespace && t.IsSubclassOf(typeof(Judge)))
            ?? throw new SettingException($"{program.Name} was not generated for the simulator");
        Setting = SettingOf(default, null);
        Asked = asked;
        StopsAtErrors = asked is not null;
        Invariants = NewJudge(null).Invariants;
        if (asked?.FirstOrDefault(name => Invariants.All(i => i.Name != name)) is { } unknown)
        {
            throw new SettingException($"{program.Name} has no INVARIANT {unknown}");
        }

        Handshakes = new(this);
        rehearsed = new(() => Rehearsal.Of(this));
        sayings = new(() => Rehearsal.Sayings(this));
        records = new(() => Rehearsal.Records(this));
    }

    /// <summary>Whether honest nodes keep logs, fail and start again; null where they do in one run of four.</summary>
    public LogMode? LogMode { get; init; }

    /// <summary>The INVARIANTs that cannot be looked at.</summary>
    public IReadOnlyList<string> NotChecked =>
        [.. Invariants.Where(i => IsAsked(i) && !IsJudged(i)).Select(i => i.Name)];

    /// <summary>The INVARIANTs that are looked at after every firing.</summary>
    public IReadOnlyList<string> Checked => [.. Invariants.Where(i => IsAsked(i) && IsJudged(i)).Select(i => i.Name)];

    /// <summary>Whether runs have no faults at all, and last until their calls are answered.</summary>
    internal bool IsFaultless { get; init; }

    /// <summary>Whether every run has tiny quotas, instead of one in twelve.</summary>
    internal bool AlwaysShrinksQuotas { get; init; }

    /// <summary>Whether Byzantine nodes attack delivery in every run, instead of two in nine.</summary>
    internal bool AlwaysMeddles { get; init; }

    /// <summary>Whether an undefined body is a violation. Otherwise the node rolls it back, so that attacks go on.</summary>
    internal bool StopsAtErrors { get; init; }

    /// <summary>Takes the result so far after each run, and again with a failure before that is shrunk.</summary>
    internal Action<SimulationResult>? Reached { get; init; }

    /// <summary>The most runs to make.</summary>
    internal long MostRuns { get; init; } = long.MaxValue;

    /// <summary>The claims that some run could not judge to its end.</summary>
    private System.Collections.Concurrent.ConcurrentDictionary<string, bool> GivenUp { get; } = [];

    internal ClusterScale Scale { get; }

    /// <summary>Whether further runs are made with <see cref="SwarmWeights"/>, and without <see cref="FastTimers"/>.</summary>
    internal bool VariesSchedules { get; init; }

    /// <summary>The amount of each of the <see cref="Budgets"/>.</summary>
    internal IReadOnlyDictionary<string, long> Amounts { get; init; } = Budgets.Usual;

    internal NodeProgram Program { get; }

    internal Plan Plan { get; }

    /// <summary>Another deployment of the same program with the same keys.</summary>
    internal Plan Elsewhere => Plan with { DeploymentHash = "elsewhere", Epoch = "elsewhere" };

    internal Callers Callers { get; }

    internal KeySet Keys { get; }

    internal Handshakes Handshakes { get; }

    internal NodeSetting Setting { get; }

    /// <summary>The same for one node: members of a role wait unequally long.</summary>
    internal NodeSetting SettingOf(Principal me, NodeContent? content, Plan? ofRun = null) =>
        new NodeSetup
        {
            Plan = ofRun ?? Plan,
            Program = Program,
            Self = me,
            Notary = null!,
            Content = content,
        }.Setting();

    private IReadOnlyList<string>? Asked { get; }

    private IReadOnlyList<Invariant> Invariants { get; }

    /// <summary>The principals that run a node, with their roles.</summary>
    internal IEnumerable<(Principal Principal, NodeRole Role)> Nodes =>
        from principal in Plan.Principals
        from role in Program.Roles
        where role.Name == principal.Role
        select (new Principal(principal.Name), role);

    /// <summary>Everybody who is there: principals with a node, trusted parties, and whoever else attests.</summary>
    internal IEnumerable<Principal> Everybody =>
        Plan
            .Principals.Where(p => p.Role is null || Program.Roles.Any(r => r.Name == p.Role) || Attests(p.Name))
            .Select(p => new Principal(p.Name));

    /// <summary>What is said in runs without failures: a liar knows the program.</summary>
    internal IReadOnlyList<Statement> Rehearsed => rehearsed.Value;

    /// <summary>What was sent then, which was in another deployment.</summary>
    internal List<Heard> Recorded { get; } = [];

    /// <summary>What is said in rehearsals, as it travels.</summary>
    internal IReadOnlyList<WireStatement> Sayings => sayings.Value;

    /// <summary>Whether the deployment is looked at, too: where one asks for certain INVARIANTs, it is not.</summary>
    internal bool LooksAtDeployment => Asked is null or [];

    /// <summary>
    /// Whether every run has an attacker. Without INVARIANTs there is no verdict until one has attacked, and a single
    /// run of a large cluster can use up all the steps.
    /// </summary>
    internal bool AttacksEveryRun => Asked is null && Scale.Nodes > 1;

    /// <summary>
    /// Whether a line of [Authentication] says how a verifier is convinced of a statement, and how all are told it who attest it.
    /// </summary>
    internal bool IsCovered(WireStatement statement, Principal verifier)
    {
        var parts = new NotaryParts(
            Plan,
            Program.RecordTypes,
            new(Setting.Principals),
            NumberOf(verifier),
            Keys.Of(verifier.Name),
            0
        );
        using (parts)
        {
            var text = parts.Read(statement);
            var issuer = text.Issuer;
            return parts.Lines.Authentication(statement.RecordType, issuer, parts.Me) is not null
                && parts
                    .Rules.Attested(text)
                    .SelectMany(s => parts.Lines.Schemes[s].Attesters)
                    .All(a => a == issuer || parts.Lines.Authentication(statement.RecordType, issuer, a) is not null);
        }
    }

    /// <summary>Whether a statement travels with a hash in it that stands for two things.</summary>
    internal bool IsAmbiguous(WireStatement statement) =>
        Plan.Digests?.Any(d => d.Hash == FieldDigests.Broken && d.Record == Program.RecordTypes[statement.RecordType])
        == true;

    /// <summary>
    /// What a principal could say to another, as its role does, for nobody else; null where it says nothing to such a one.
    /// </summary>
    internal WireStatement? SayingOf(Principal issuer, Principal verifier) =>
        Sayings.FirstOrDefault(s => RoleOf(s.Issuer) == RoleOf(issuer) && s.Verifiers.Contains(verifier)) is { } like
            ? new(issuer, like.Verifiers, Auditors.NoOne, like.RecordType, like.Record)
            : null;

    /// <summary>
    /// A statement that can carry a citation from one principal to another, whether or not the program sends any; null if the
    /// deployment has no line between them.
    /// </summary>
    internal WireStatement? CarrierOf(Principal issuer, Principal verifier)
    {
        if (!carriers.TryGetValue((issuer, verifier), out var carrier))
        {
            carriers[(issuer, verifier)] = carrier = Enumerable
                .Range(0, Program.RecordTypes.Count)
                .SelectMany(type =>
                    RecordsOf(type)
                        .Take(1)
                        .Select(r => new WireStatement(issuer, ValueSet.Of(verifier), Auditors.NoOne, type, r))
                )
                .FirstOrDefault(s => IsCovered(s, verifier));
        }

        return carrier;
    }

    /// <summary>Encoded records of a type: the simplest one, and those of the rehearsals.</summary>
    internal IReadOnlyList<byte[]> RecordsOf(int type) => records.Value[type];

    /// <summary>Whether the program has a role say such records to another: what it never says has to convince nobody.</summary>
    internal bool IsSaid(WireStatement statement, Principal verifier) =>
        Sayings.Any(s =>
            s.RecordType == statement.RecordType
            && RoleOf(s.Issuer) == RoleOf(statement.Issuer)
            && s.Verifiers.Any(v => RoleOf(v) == RoleOf(verifier))
        );

    /// <summary>Whether a principal is among a statement's auditors. ANYONE stands for the members of roles, as it does for nodes.</summary>
    internal bool IsAuditor(WireStatement statement, Principal principal) =>
        statement.Auditors.IsAnyone ? RoleOf(principal) is not null : statement.Auditors.Members.Contains(principal);

    /// <summary>A principal's position in the plan, by which messages name it.</summary>
    internal int NumberOf(Principal principal) => Plan.Principals.TakeWhile(p => p.Name != principal.Name).Count();

    private bool Attests(string name) =>
        Plan
            .Authentication.Concat(Plan.NonRepudiation)
            .SelectMany(line => line.Mechanisms)
            .Any(use => use is { Keys: PlanKeys.Attested, Group: { } parties } && parties.Contains(name));

    private string? RoleOf(Principal principal) => Plan.Principals.FirstOrDefault(p => p.Name == principal.Name)?.Role;

    /// <summary>The claim then counts as not checked.</summary>
    internal void GiveUp(Invariant claim) => GivenUp[claim.Name] = true;

    internal bool HasGivenUp(string claim) => GivenUp.ContainsKey(claim);

    internal IReadOnlyList<string> InputsOf(string role) =>
        [.. Program.Roles.Single(r => r.Name == role).Inputs.Select(input => input.Name)];

    /// <summary>What a client expects an answer to: its first INPUT, or those that LINEARIZABLE claims list. Other INPUTs may get no answer.</summary>
    internal IReadOnlyList<string> CallsOf(string role)
    {
        var listed = Invariants
            .SelectMany(claim => claim.Monitor?.Operations ?? [])
            .Where(operation => operation.Input.Role == role)
            .Select(operation => operation.Input.Name)
            .Distinct()
            .ToList();
        return listed.Count > 0 ? listed : [InputsOf(role)[0]];
    }

    private bool IsJudged(Invariant claim) => claim.Holds is not null && !HasGivenUp(claim.Name);

    /// <summary>Whether an INVARIANT is to be looked at.</summary>
    internal bool IsAsked(Invariant invariant) =>
        Asked is { } names && (names.Count == 0 || names.Contains(invariant.Name));

    /// <summary>An empty chunk store; null if the deployment chunks no TYPE.</summary>
    internal NodeContent? NewContent(HostLimits? limits = null) =>
        Plan.Chunking is { Count: > 0 } ? new(Plan, limits ?? ShrunkLimits.None) : null;

    /// <summary>A judge for one run.</summary>
    /// <param name="content">Every chunked value of the run.</param>
    internal Judge NewJudge(NodeContent? content)
    {
        try
        {
            var made = (Judge)Activator.CreateInstance(judge, content is null ? Setting : SettingOf(default, content))!;
            foreach (var invariant in made.Invariants)
            {
                invariant.Monitor?.MostPossibilities = Amounts[Budgets.Histories];
            }

            return made;
        }
        catch (TargetInvocationException e) when (e.InnerException is SettingException reason)
        {
            throw new SettingException(reason.Message);
        }
    }
}
