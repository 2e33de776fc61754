using System.Text.RegularExpressions;
using Mommie.Api;
using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Nodes.Tests;

/// <summary>
/// A run of generated nodes in which a seed decides everything: who lies, what is called, in which order statements arrive, and
/// what liars say: anything, or what others have said, as it is or altered.
/// </summary>
internal sealed partial class Schedule : INodeWitness
{
    private const int MaxFirings = 500;
    private const int MaxSequenceLength = 10_000;
    private const int MaxDeadlines = 30;

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(0.7);

    private readonly Generated program;
    private readonly Modelled model;
    private readonly Random random;
    private readonly NodeTrace trace;
    private readonly SortedDictionary<string, INodeCore> nodes = new(StringComparer.Ordinal);
    private readonly Dictionary<Principal, NodeCore> cores = [];
    private readonly Router router = new(new(ReturnsCitations: true));
    private readonly List<Statement> said = [];
    private readonly List<Principal> liars;
    private readonly CallNotes notes = new();

    // A node's twins repeat its calls later, and their answers do not belong in the trace.
    private readonly CallNotes twinNotes = new();
    private readonly List<TraceStep> steps = [];
    private readonly List<ObservedFiring> firings = [];
    private readonly HashSet<(Principal Node, Principal Issuer, object Record)> arrived = [];
    private TimeSpan now;

    // From this time on, the run goes from each delay's end to the next.
    private TimeSpan lastPause;
    private long firingsBefore;

    /// <param name="program">The program.</param>
    /// <param name="model">Who its nodes are.</param>
    /// <param name="seed">Decides everything.</param>
    /// <param name="around">Puts something around a node: it gets a principal, what makes its core, and what carries out effects.</param>
    internal Schedule(
        Generated program,
        Modelled model,
        int seed,
        Func<Principal, Func<INodeHost, INodeCore>, INodeHost, INodeCore>? around = null
    )
    {
        this.program = program;
        this.model = model;
        random = new(seed);
        router.Published = NoteCitations;
        liars = model.Placements[random.Next(model.Placements.Count)];
        notes.KeepAnswers();
        trace = new(new(program.Program.Name, "test.mommie", model.Text, model.Model, liars))
        {
            Answers = notes.TakeAnswers,
            Notes = notes,
        };
        foreach (var role in program.Program.Roles)
        foreach (var me in model.Setting.Members[role.Set])
            if (!liars.Contains(me) && !nodes.ContainsKey(me.Name))
            {
                INodeCore Make(INodeHost host)
                {
                    var standIn = program.NewStandIn(cores.ContainsKey(me) ? twinNotes : notes);
                    var core = (NodeCore)program.Program.Create(program.Setting, me, standIn, host);
                    cores.TryAdd(me, core);
                    core.Witness = this;
                    return core;
                }

                var host = router.HostOf(me);
                var node = around is null ? Make(host) : around(me, Make, host);
                nodes[me.Name] = node;
                node.Start(now);
            }
    }

    /// <summary>How many transitions have fired.</summary>
    internal long Firings => nodes.Values.Sum(n => n.Counters.Firings - 1);

    /// <summary>Whether a node went on firing without time going on: then the run ends there.</summary>
    internal bool IsRestless { get; private set; }

    /// <summary>Whether the run was stopped at a very long sequence, such as one that each firing doubles.</summary>
    internal bool IsOversized { get; private set; }

    /// <summary>Why a node had to stop: then the run ends there, too.</summary>
    internal string? Stopped { get; private set; }

    /// <summary>The exception that stopped it, unless that was an ASSERT.</summary>
    internal Exception? StopCause { get; private set; }

    /// <summary>Where and when each step of the trace happened.</summary>
    internal IReadOnlyList<TraceStep> Steps => steps;

    /// <summary>The record types of which a node has received a record twice, or published one to two audiences.</summary>
    internal HashSet<(string Node, string Record)> Repeated { get; } = [];

    /// <summary>The firings of all nodes, in order.</summary>
    internal IReadOnlyList<ObservedFiring> Observed => firings;

    /// <summary>The calls of all applications.</summary>
    internal CallNotes Notes => notes;

    /// <summary>The honest nodes.</summary>
    internal IEnumerable<NodeCore> Cores => cores.Values;

    /// <summary>Whether a firing's held statements are kept, for <see cref="Observed"/>.</summary>
    internal bool KeepsKnowledge { get; init; }

    /// <summary>Sees each firing while its node still holds what it held before.</summary>
    internal Action<NodeCore, NodeFiring>? Firing { get; init; }

    private bool IsOver => IsRestless || Stopped is not null;

    /// <summary>Whether there was always another delay to wait for, so that the run ended before one.</summary>
    internal bool IsEndless { get; private set; }

    /// <summary>Runs for some steps, then until nothing is left to arrive and no delay to wait for.</summary>
    internal Schedule Run(int steps)
    {
        foreach (var node in nodes.Values)
            Fire(node);
        for (var i = 0; i < steps && !IsOver; i++)
            Step();
        lastPause = now;
        for (var deadlines = 0; !IsOver; deadlines++)
        {
            while (router.InFlight.Count > 0 && !IsOver)
                Arrive();
            if (nodes.Values.Min(n => n.NextDeadline) is not { } next)
                break;
            IsEndless = deadlines == MaxDeadlines;
            if (IsEndless)
                break;
            Advance(next);
        }

        return this;
    }

    /// <summary>Whether nodes that ask to be woken at <paramref name="due"/> first see <paramref name="time"/>, or a later one.</summary>
    internal bool IsFirstTimeFrom(TimeSpan due, TimeSpan time) => due > lastPause ? time <= due : time < due + Pause;

    /// <summary>Holds the run against the program.</summary>
    internal ReplayReport Replay() => Traces.Replay(new("test.mommie", model.Text), new("test.trace", Trace()));

    /// <summary>A run without steps is a run of its program, although <c>replay</c> warns that it shows nothing.</summary>
    internal static bool IsRefused(ReplayReport report) =>
        !report.Accepted && !(report.Steps == 0 && report.Diagnostics[^1].Code == "MOM4107");

    /// <summary>The first steps of the trace, with their times.</summary>
    internal string Describe() =>
        string.Join(
            '\n',
            Trace().Split('\n').Skip(1).Zip(steps, (line, step) => $"{step.Time.TotalSeconds} s {line}").Take(30)
        );

    /// <summary>The statements that a node holds now.</summary>
    internal StatementPool KnowledgeOf(NodeCore core) => new([.. core.HeldStatements.Select(program.Decode)]);

    /// <summary>
    /// An instance that the program enables with what its node holds, and that has not fired. Where there was always another delay
    /// to wait for, those that wait for one are not looked at.
    /// </summary>
    internal string? LeftOut(ReplayReport report) =>
        report.Enabled.FirstOrDefault(e => !IsEndless || !model.Delayed.Any(t => e.Contains($": {t}(")));

    internal string Trace()
    {
        using var text = new StringWriter();
        trace.WriteTo(text);
        return notes.TellInJson(text.ToString());
    }

    void INodeWitness.Fired(NodeFiring firing)
    {
        IsOversized |= firing.After.Any(v => IsLongSequence(v.Value));
        if (IsOversized)
            throw new NodeStoppedException("a sequence is too long to trace");
        said.AddRange(firing.Published);
        foreach (var own in firing.Published.Where(HasOtherAudience))
            Repeated.Add((firing.Node.Name, own.Record.GetType().Name));
        trace.Fired(firing);
        steps.Add(new(firing.Node, now, firing.Transition) { Firing = firing });
        Firing?.Invoke(cores[firing.Node], firing);
        if (KeepsKnowledge)
            firings.Add(new(firing, KnowledgeOf(cores[firing.Node]), RetiredAt(cores[firing.Node])));
        IsRestless = Firings - firingsBefore > MaxFirings;
        if (IsRestless)
            throw new NodeStoppedException("the run is over");
    }

    void INodeWitness.Held(Principal node, Statement statement) => TraceHeld(node, statement);

    void INodeWitness.Called(Principal node, NodeCall call)
    {
        trace.Called(node, call);
        steps.Add(new(node, now, null));
    }

    void INodeWitness.Dropped(Principal node, string input)
    {
        trace.Dropped(node, input);
        steps.Add(new(node, now, null));
    }

    private static bool IsLongSequence(object value) =>
        value.GetType() is { IsGenericType: true } type
        && type.GetGenericTypeDefinition() == typeof(ValueSeq<>)
        && ((System.Collections.IEnumerable)value).Cast<object>().Skip(MaxSequenceLength).Any();

    private List<Statement> RetiredAt(NodeCore core) =>
        [.. core.HeldStatements.Where(s => core.FindTable(s.RecordType)!.IsRetired(s)).Select(program.Decode)];

    private bool HasOtherAudience(Statement own) =>
        said.Any(other => other.Issuer == own.Issuer && other.Record.Equals(own.Record) && other != own);

    private void TraceHeld(Principal node, Statement statement)
    {
        trace.Held(node, statement);
        if (!arrived.Add((node, statement.Issuer, statement.Record)))
            Repeated.Add((node.Name, statement.Record.GetType().Name));
        steps.Add(new(node, now, null) { Received = statement });
    }

    private void Step()
    {
        switch (random.Next(10))
        {
            case 0 or 1:
                Call();
                break;
            case 2 or 3 when liars.Count > 0:
                Lie();
                break;
            case 4 when random.Next(4) == 0:
                Advance(now + Pause);
                break;
            default:
                if (router.InFlight.Count > 0)
                    Arrive();
                break;
        }
    }

    private void Advance(TimeSpan time)
    {
        now = time;
        firingsBefore = Firings;
        foreach (var node in nodes.Values)
        {
            node.Advance(now);
            Fire(node);
        }
    }

    private void Call()
    {
        if (nodes.Count == 0)
            return;
        var node = nodes.Values.ElementAt(random.Next(nodes.Count));
        var inputs = program.Program.Roles.Single(r => r.Name == node.Role).Inputs;
        if (inputs.Count > 0)
        {
            var input = inputs[random.Next(inputs.Count)].Name;
            var number = random.Next(3);
            node.Call(node.Parse($"{input}({number})", out _) ?? node.Example(input, number));
            Fire(node);
            if (random.Next(6) == 0 && node.Drop(input))
                Fire(node);
        }
    }

    private void Arrive()
    {
        var next = random.Next(router.InFlight.Count);
        var message = router.InFlight[next];

        // Now and then a statement comes once more.
        if (random.Next(8) > 0)
            router.InFlight.RemoveAt(next);
        if (nodes.TryGetValue(message.To.Name, out var node))
        {
            if (message.DeliverTo(node) == Intake.NotNeeded && !program.IsMessage(message.Statement))
                TraceDropped(message.To, message.Statement);
            Fire(node);
        }
    }

    // An honest statement counts as delivered, as does a lie that a fresh node would hold. The replay then shows what
    // dropping it has disabled.
    private void TraceDropped(Principal to, WireStatement statement)
    {
        if (!liars.Contains(statement.Issuer))
        {
            if (statement.Verifiers.Contains(to) || statement.Auditors.Contains(to))
                TraceHeld(to, program.Decode(statement));
            return;
        }

        var fresh = (NodeCore)program.Create(to, model.Reads, router.HostOf(to));
        fresh.Witness = this;
        fresh.Start(now);
        fresh.Deliver(statement, cited: false);
    }

    private void Lie()
    {
        var liar = liars[random.Next(liars.Count)];
        var record = said.Count > 0 && random.Next(4) > 0 ? Show.Text(said[random.Next(said.Count)].Record) : Made();
        if (random.Next(2) == 0)
            record = Altered(record);
        var everybody = string.Join(' ', model.Setting.Principals.Select(p => p.Name));
        var to = random.Next(3) == 0 ? everybody : Somebody();
        if (
            program.TrySay(liar.Name, to, record, random.Next(2) == 0 ? "" : everybody, () => random.Next(3)) is { } lie
        )
            router.InFlight.AddRange(lie.Verifiers.Select(v => new Message(v, lie, [])));
    }

    // A number or a principal that the record names becomes another.
    private string Altered(string record)
    {
        var places = Places().Matches(record);
        if (places.Count == 0)
            return record;
        var place = places[random.Next(places.Count)];
        var other = char.IsDigit(place.Value[0]) ? random.Next(3).ToString() : Somebody();
        return record[..place.Index] + other + record[(place.Index + place.Length)..];
    }

    private string Made() =>
        model.Values.Record(random, program.Program.RecordTypes[random.Next(program.Program.RecordTypes.Count)]);

    private string Somebody() => model.Setting.Principals[random.Next(model.Setting.Principals.Count)].Name;

    private void Fire(INodeCore node)
    {
        try
        {
            while (!IsOver && node.Run()) { }
        }
        catch (NodeStoppedException e)
        {
            if (!IsRestless)
                (Stopped, StopCause) = (e.Message, e.InnerException);
        }
    }

    [GeneratedRegex(@"\b([0-9]+|[a-z]+[0-9]+)\b")]
    private static partial Regex Places();

    private void NoteCitations(Principal issuer, WireStatement statement, IReadOnlyList<WireStatement> citing)
    {
        if (KeepsKnowledge)
            firings[^1].Citations.AddRange(citing.Select(c => (program.Decode(statement), program.Decode(c))));
    }
}
