using System.ComponentModel;
using Mommie.Runtime.Nodes.Matching;
using Mommie.Runtime.Wire;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Nodes;

// What a body can do while it runs.
public abstract partial class NodeCore
{
    private readonly Effects effects;
    private BodyCitations? bodyCitations;

    /// <summary>Whether the generated code fires hand-written bodies through <see cref="BodyFiring"/>.</summary>
    internal bool HasBodyFirings { get; set; }

    /// <summary>
    /// Whether such a firing takes RETIRE, UNTIL and ASSERT from its body spec, and completes its citations. Both change what
    /// the node holds and sends, so the host clears it to replay entries that were written without.
    /// </summary>
    internal bool FollowsBodySpecs { get; set; }

    /// <summary>Null unless every firing of a hand-written body is checked. The next such firing reports what it has found.</summary>
    internal Continuity? Continuity { get; set; }

    internal Effects Effects => effects;

    /// <summary>Whether the firing that is under way takes a call.</summary>
    internal bool TakesCall { get; set; }

    /// <summary>Whether a RETIRE or a sweep has listed statements that it has yet to remove.</summary>
    internal bool HasPendingRemovals => effects.HasRetirements || Collector.Dead.Count > 0;

    /// <summary>How the bodies of a node choose: CHOOSE takes the one member that satisfies its condition.</summary>
    public Choices Choices { get; } = Choices.Only;

    /// <summary>The line of the program that a body is at.</summary>
    protected int Line => SourceLine.Number;

    /// <summary>That line with its file.</summary>
    internal SourceLine SourceLine { get; set; }

    /// <summary>Whether the body that runs has changed the state of the application, so that it cannot be undone.</summary>
    protected bool HasCalled { get; set; }

    /// <inheritdoc/>
    public void Publish(Publication publication)
    {
        ArgumentNullException.ThrowIfNull(publication);

        // A generated node takes its relays from the body spec.
        if (publication.Record is RelayMarker)
        {
            return;
        }

        // Only hand-written bodies can make up a principal. Generated ones publish through their tables.
        Outsiders?.Require(publication.Record, publication.Record.RecordName);
        var statement = WireOf(publication);
        var citing = FollowsBodySpecs
            ? (bodyCitations ??= new()).Add(statement, publication)
            : publication
                .Citing.Select(c => tables.GetValueOrDefault(c.Record.GetType())?.Find(c))
                .OfType<WireStatement>()
                .ToList();
        Publish(statement, publication.Record, citing);
    }

    /// <summary>The body that runs may have done what cannot be undone.</summary>
    public void CannotUndo() => HasCalled = true;

    /// <summary>Tells which line of the program a body is at.</summary>
    /// <param name="line">The line, from 1.</param>
    public void At(int line) => SourceLine = new(line, null);

    /// <summary>The same, in a program of several files.</summary>
    /// <param name="line">The line, from 1.</param>
    /// <param name="file">Its file, relative to the program's own.</param>
    public void At(int line, string file) => SourceLine = new(line, file);

    /// <summary>An ASSERT of a body.</summary>
    /// <param name="condition">What must hold.</param>
    /// <param name="text">The condition as the program writes it.</param>
    /// <exception cref="NodeStoppedException">It does not hold.</exception>
    public void Assert(bool condition, string text)
    {
        if (!condition)
        {
            throw new NodeStoppedException($"ASSERT {text} does not hold at {Me} ({SourceLine})");
        }
    }

    internal WireStatement WireOf(Publication publication) => tables[publication.Record.GetType()].Make(publication);

    /// <summary>Resolves the citations of the hand-written body that has just run.</summary>
    /// <returns>A citation that matches nothing, if there is one.</returns>
    internal Difference? CompleteCitations(SourceLine line)
    {
        var unknown = bodyCitations?.Resolve(tables, line);
        bodyCitations = null;
        return unknown;
    }

    /// <summary>Takes back what a failed hand-written body did, whose effects begin at <paramref name="start"/>.</summary>
    internal void Rewind(int start)
    {
        Undo();
        effects.Truncate(start);
        bodyCitations = null;
    }

    internal void Then(Action effect) => effects.Add(effect);

    internal void Publish(WireStatement statement, IRecord record, IReadOnlyList<WireStatement> citing) =>
        effects.Publish(statement, record, citing);

    internal List<ArrivalOrder.Slot> RetireFrom(StatementTable table) => effects.RetireFrom(table);

    /// <summary>An OUTPUT of a body.</summary>
    /// <param name="output">Its name.</param>
    /// <param name="arguments">Its arguments.</param>
    protected void Emit(string output, params object[] arguments)
    {
        if (Outsiders is { } outsiders)
        {
            foreach (var argument in arguments)
            {
                outsiders.Require(argument, output);
            }
        }

        effects.Emit(new(output, arguments));
    }
}
