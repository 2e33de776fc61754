using System.Collections.Immutable;
using System.ComponentModel;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime;

/// <summary>Evidence that a body spec cites with a statement.</summary>
/// <param name="Line">The line of the program.</param>
/// <param name="IsIn">Whether given knowledge has the evidence.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Citation(int Line, Func<IKnowledge?, bool> IsIn)
{
    private readonly string? file;

    /// <summary>Evidence that a program of several files cites.</summary>
    /// <param name="line">The line.</param>
    /// <param name="file">Its file, relative to the program's own.</param>
    /// <param name="isIn">Whether given knowledge has the evidence.</param>
    public Citation(int line, string file, Func<IKnowledge?, bool> isIn)
        : this(line, isIn) => this.file = file;

    internal SourceLine SourceLine => new(Line, file);
}

/// <summary>
/// A node on trial: it holds the variables before and after, and records what a body does instead of doing it. The
/// hand-written body runs against one, and the body spec against another that starts from the same state.
/// Emitted code derives one class from it for each NODE.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class NodeRecorder : INode
{
    private readonly List<Action<INode>> effects = [];
    private readonly List<RecordedPublication> published = [];
    private readonly List<RecordedPublication> relays = [];
    private readonly List<(string Text, string Name, SourceLine Line)> outputs = [];
    private readonly List<NodeCall> emitted = [];
    private readonly List<Difference> violations = [];
    private readonly Dictionary<string, SourceLine> assigned = [];
    private readonly RecordedKnowledge recorded;
    private readonly NodeRecorder? body;
    private ImmutableHashSet<string> deadlinesSet = [];
    private SourceLine line;

    /// <summary>A recorder for a hand-written body.</summary>
    /// <param name="me">The local node.</param>
    /// <param name="knowledge">Its view of the pool, where it has one.</param>
    protected NodeRecorder(Principal me, IKnowledge? knowledge)
    {
        Me = me;
        HasKnowledge = knowledge is not null;
        recorded = new(knowledge ?? NoKnowledge.Instance);
        Host = knowledge is RecordedKnowledge outer ? outer.Host : knowledge;
        Choices = Choices.First;
        Calls = new();
    }

    /// <summary>A recorder for the body spec of the same transition.</summary>
    /// <param name="body">What the hand-written body ran against.</param>
    /// <param name="choices">How to take what the body spec leaves open.</param>
    protected NodeRecorder(NodeRecorder body, Choices choices)
    {
        Me = body.Me;
        HasKnowledge = body.HasKnowledge;
        recorded = body.recorded;
        (Host, Before) = (body.Host, body.Before);
        Choices = choices;
        Calls = new(body.Calls);
        this.body = body;
    }

    /// <inheritdoc/>
    public Principal Me { get; }

    /// <summary>The node's view of the pool as of the start of the firing: asked once, then answered from the record.</summary>
    public IKnowledge Knowledge => body is null ? recorded : Held;

    /// <summary>How what the body spec leaves open is taken.</summary>
    public Choices Choices { get; }

    /// <summary>The calls of EXTERN functions.</summary>
    public ExternCalls Calls { get; }

    /// <summary>The statements published so far.</summary>
    public IEnumerable<Statement> Published => published.Select(p => p.AsStatement(Me));

    /// <summary>The outputs emitted so far, as the language writes them.</summary>
    public IEnumerable<string> Outputs => outputs.Select(o => o.Text);

    /// <summary>The same with their arguments as values.</summary>
    internal IReadOnlyList<NodeCall> Emitted => emitted;

    internal bool HasKnowledge { get; }

    /// <summary>The knowledge that the node gave.</summary>
    internal IKnowledge? Host { get; }

    /// <summary>Set while the firing is checked, if the node has a history that sees every firing.</summary>
    internal HistoryBefore? Before { get; set; }

    /// <summary>All that the node is known to have held before the firing.</summary>
    internal IKnowledge Held => Before ?? (IKnowledge)recorded;

    /// <summary>The part of that which a CITING or RELAY covers.</summary>
    internal IKnowledge Citable => Before?.Citable ?? recorded;

    /// <summary>For a body spec: its transition.</summary>
    internal TransitionPlace? Place { get; set; }

    /// <summary>For a body spec: the known deviations of its transition, if it has any.</summary>
    internal Tolerance? Tolerance { get; set; }

    /// <summary>For a body spec: whether it has a WHEN that could not be checked.</summary>
    internal bool HasSkippedTrigger { get; set; }

    /// <summary>For a body spec: the statements of the history that it retires.</summary>
    internal List<Statement> Retired => field ??= [];

    /// <summary>For a body spec that takes a message: the result of <see cref="LinkQueues.Taking"/>.</summary>
    internal Action? TakeMessage { get; set; }

    /// <summary>For such a body spec: whether the message need not have been the head of its queue.</summary>
    internal bool HasSkippedOrder { get; set; }

    /// <summary>For a body spec: see <see cref="Assertions.RequiresAllCitations"/>.</summary>
    internal bool RequiresAllCitations { get; set; }

    internal IReadOnlyList<RecordedPublication> Publications => published;

    internal IReadOnlyList<RecordedPublication> Relays => relays;

    internal IReadOnlyList<(string Text, string Name, SourceLine Line)> OutputList => outputs;

    internal IReadOnlyList<Difference> Violations => violations;

    internal SourceLine CurrentLine => line;

    /// <summary>The DEADLINEs that were assigned a running state.</summary>
    internal IReadOnlySet<string> DeadlinesSet => deadlinesSet;

    /// <inheritdoc/>
    public void Publish(Publication publication)
    {
        (publication.Record is RelayMarker ? relays : published).Add(new(publication, line));
        effects.Add(node => node.Publish(publication));
    }

    /// <summary>A PUBLISH of the body spec, or with the <see cref="RelayMarker"/> a RELAY.</summary>
    /// <param name="verifiers">Who is intended to verify it.</param>
    /// <param name="auditors">Who else can verify it.</param>
    /// <param name="record">What is said.</param>
    /// <param name="citing">The evidence that must travel along, where the node has it.</param>
    public void Publish(
        ValueSet<Principal> verifiers,
        Auditors auditors,
        IRecord record,
        IReadOnlyList<Citation> citing
    )
    {
        record = Tolerance?.Published(new(verifiers, auditors, record), body!) ?? record;
        Publish(new Publication(verifiers, auditors, record));
        if (body is not null && HasKnowledge)
        {
            var statement = new Statement(Me, verifiers, auditors, record);
            violations.AddRange(
                record is RelayMarker
                    ? CitationCheck.MissingRelays(this, body, statement, citing)
                    : CitationCheck.Differences(this, body, statement, citing)
            );
        }
    }

    /// <summary>Says which line of the program the body spec is at.</summary>
    /// <param name="line">The line, from 1.</param>
    public void At(int line) => this.line = new(line, null);

    /// <summary>The same, in a program of several files.</summary>
    /// <param name="line">The line, from 1.</param>
    /// <param name="file">Its file, relative to the program's own.</param>
    public void At(int line, string file) => this.line = new(line, file);

    internal void At(SourceLine start) => line = start;

    /// <summary>An ASSERT of the body spec.</summary>
    /// <param name="condition">What must hold.</param>
    /// <param name="text">The condition as the program writes it.</param>
    public void Assert(bool condition, string text)
    {
        if (!condition)
        {
            violations.Add(new(DifferenceKind.Assert, text, text, "FALSE", line));
        }
    }

    /// <summary>
    /// A condition of the trigger that must hold before the body runs. One that asks what the node knows is left out
    /// where the host gave no knowledge.
    /// </summary>
    /// <param name="condition">What must hold.</param>
    /// <param name="text">The condition as the program writes it.</param>
    public void Require(Func<bool> condition, string text) => Require(condition, text, null);

    /// <summary>The same, with the values that explain why it is false.</summary>
    /// <param name="condition">What must hold.</param>
    /// <param name="text">The condition as the program writes it.</param>
    /// <param name="conjunct">Its name as a known deviation, if it can be one.</param>
    /// <param name="values">Parts of the condition, each with its text. Undefined ones are left out.</param>
    public void Require(
        Func<bool> condition,
        string text,
        string? conjunct,
        params (string Text, Func<object?> Value)[] values
    )
    {
        try
        {
            if (condition() || (conjunct is not null && Tolerance?.ExcusesConjunct(conjunct) == true))
            {
                return;
            }
        }
        catch (KnowledgeMissingException) when (!HasKnowledge)
        {
            HasSkippedTrigger = true;
            return;
        }

        var shown = new List<string>();
        foreach (var (name, value) in values)
        {
            try
            {
                shown.Add($"{name} = {ReportText.Of(value())}");
            }
            catch (Exception error) when (error is RunDiverged || NodeCore.HasNoValue(error))
            {
                // The condition was false before it needed this part.
            }
        }

        NotEnabled(text, shown.Count == 0 ? "FALSE" : $"FALSE with {string.Join(", ", shown)}");
    }

    /// <summary>Ends the run of the body spec at a clause of its trigger.</summary>
    internal void NotEnabled(string clause, string actual) =>
        throw new RunDiverged(new(DifferenceKind.NotEnabled, clause, clause, actual, line));

    /// <summary>A recorder for the body spec, at the state before.</summary>
    /// <param name="choices">How to take what the body spec leaves open.</param>
    /// <returns>The recorder.</returns>
    public abstract NodeRecorder Replay(Choices choices);

    /// <summary>Every variable before and after.</summary>
    /// <returns>The variables in the order of the program.</returns>
    public abstract IReadOnlyList<VariableChange> Variables();

    internal SourceLine LineOf(string variable, SourceLine otherwise) =>
        assigned.GetValueOrDefault(variable, otherwise);

    /// <summary>Does to a live node what the body did here, in the same order.</summary>
    /// <param name="node">The live node.</param>
    protected void Perform(INode node)
    {
        foreach (var effect in effects)
        {
            effect(node);
        }
    }

    /// <summary>Remembers where a variable was assigned.</summary>
    /// <param name="variable">The variable.</param>
    protected void Assigned(string variable) => assigned[variable] = line;

    /// <summary>The same, before the value is stored. After a known deviation, a body spec goes on from the observed value.</summary>
    /// <typeparam name="T">The type of the variable.</typeparam>
    /// <param name="variable">The variable.</param>
    /// <param name="value">Its new value.</param>
    protected void Assigned<T>(string variable, ref T value)
    {
        Assigned(variable);
        value = Tolerance is null ? value : Tolerance.Assigned(variable, value, body!);
    }

    /// <summary>The same for a DEADLINE. Setting one matters even if it was running, and so keeps its state.</summary>
    /// <param name="deadline">The deadline.</param>
    /// <param name="isRunning">Whether it was set, rather than let pass.</param>
    protected void Assigned(string deadline, bool isRunning)
    {
        Assigned(deadline);
        deadlinesSet = isRunning ? deadlinesSet.Add(deadline) : deadlinesSet.Remove(deadline);
    }

    /// <summary>Whether a variable was assigned at all.</summary>
    /// <param name="variable">The variable.</param>
    /// <returns>Whether it was.</returns>
    protected bool WasAssigned(string variable) => assigned.ContainsKey(variable);

    /// <summary>Records an EMIT.</summary>
    /// <param name="output">The output.</param>
    /// <param name="perform">Emits it at a live node.</param>
    /// <param name="arguments">Its arguments.</param>
    protected void Emit(string output, Action<INode> perform, params object?[] arguments)
    {
        var text = $"{output}({string.Join(", ", arguments.Select(Show.Text))})";
        outputs.Add((text, output, line));
        emitted.Add(new(output, arguments!));
        effects.Add(perform);

        // No need to go on with an order of a FOREACH that has already emitted something else.
        if (body is not null)
        {
            var place = outputs.Count - 1;
            var seen =
                body.emitted.ElementAtOrDefault(place) is { } call && call.Port == output ? call.Arguments : null;
            if (seen?.SequenceEqual(arguments) != true)
            {
                var parameters = Place?.Program?.TransitionOf(Place)?.ParametersOf(output) ?? [];
                if (seen is not null && Tolerance?.ExcusesArguments(parameters, arguments, seen) == true)
                {
                    return;
                }

                var actual = place < body.outputs.Count ? ReportText.Cut(body.outputs[place].Text) : "nothing emitted";
                var difference = new Difference(DifferenceKind.Output, output, ReportText.Cut(text), actual, line)
                {
                    Detail = seen is null ? null : FirstDifference.InFields("", parameters, arguments, seen),
                };
                if (Choices.IsRetry)
                {
                    throw new RunDiverged(difference);
                }

                violations.Add(difference);
            }
        }
    }
}

/// <summary>A publication and the line of the program that makes it.</summary>
internal sealed record RecordedPublication(Publication What, SourceLine Line)
{
    internal Statement AsStatement(Principal issuer) => new(issuer, What.Verifiers, What.Auditors, What.Record);
}

/// <summary>Asks the host once for each record type and remembers the answer.</summary>
internal sealed class RecordedKnowledge(IKnowledge host) : IKnowledge
{
    private readonly Dictionary<Type, IReadOnlyList<Statement>> answers = [];

    internal IKnowledge Host => host;

    public IEnumerable<Statement> Statements(Type recordType)
    {
        if (!answers.TryGetValue(recordType, out var answer))
        {
            answers[recordType] = answer = [.. host.Statements(recordType)];
        }

        return answer;
    }
}
