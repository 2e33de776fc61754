using Microsoft.FSharp.Collections;
using Microsoft.FSharp.Core;
using Mommie.Core.Semantics;
using State = Mommie.Core.Semantics.Value.Value[];

namespace Mommie.Nodes.Tests.Until;

/// <summary>A random run of <see cref="UntilPrograms.Shapes"/> in the reference semantics, in which promises end as early as they may.</summary>
internal sealed class ReferenceWalk
{
    private readonly Live.LiveMachine machine;
    private readonly Random random;
    private State state = [];

    internal ReferenceWalk(Start.Started started, int seed)
    {
        machine = new(started);
        random = new(seed);
        Start.initial(
            started,
            Start.placements(started).ResultValue,
            FuncConvert.FromAction((State first) => state = first)
        );
    }

    /// <summary>The records that are still promised.</summary>
    internal IEnumerable<string> Promised =>
        machine
            .World.Instances.Where(node => node.Promises >= 0)
            .SelectMany(node => state[node.Promises].Items)
            .Select(promise => Show.value(machine.World.Program, Promise.record(promise)));

    internal static Start.Started Prepare(string text)
    {
        var program = Core
            .Typing.Typing.check(Core.Syntax.Parser.parseProgram("test.mommie", text).Item1!.Value)
            .Item1!.Value;
        var reductions = SetModule.OfArray([Plan.Reduction.Deliver]);
        return Start
            .start(Mommie.Testing.Plans.live(reductions, program, program.Models.Head, program.Properties.Head))
            .ResultValue;
    }

    /// <summary>Fires a transition, then delivers every statement and ends every promise whose UNTIL holds.</summary>
    /// <returns>The node and its call; null if none is left.</returns>
    internal (string Node, string Call)? Step()
    {
        var firings = Successors().FindAll(next => next.Id.Kind == Trace.StepKind.Transition);
        if (firings.Count == 0)
            return null;
        (var id, state) = firings[random.Next(firings.Count)];
        while (Successors().Find(next => next.Id.Kind == Trace.StepKind.Deliver).State is { } later)
            state = later;
        var node = machine.World.Instances[id.Instance];
        var input = node.Plan.Node.Transitions[id.Transition].On!.Value.Item1;
        return (node.Principal.Text, $"{input}({state[node.Base].Number})");
    }

    private List<(Firing.StepId Id, State State)> Successors()
    {
        var found = new List<(Firing.StepId, State)>();
        machine.Successors(state, (move, next, failure) =>
            found.Add(failure is null ? (move.Id, next) : throw new InvalidOperationException($"{failure}"))
        );
        return found;
    }
}
