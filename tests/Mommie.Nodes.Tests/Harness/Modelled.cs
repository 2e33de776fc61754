using Microsoft.FSharp.Collections;
using Mommie.Core.Semantics;
using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests;

/// <summary>A program with one of its MODELs: whose principals and constants its nodes get, and who of them may lie.</summary>
internal sealed class Modelled
{
    private Modelled(string text, Core.Model.Tree.Program program, Core.Model.Tree.Model model)
    {
        Text = text;
        Tree = program;
        Model = model.Name;
        var reductions = SetModule.Empty<Plan.Reduction>();
        var started = Start.start(ResolvedModel.planOf(ResolvedModel.Check.Runs, reductions, program, model));
        Assert.True(started.IsOk, $"{program.Name}, MODEL {model.Name} cannot be started");
        var world = started.ResultValue.World;
        var allowed = Start.placements(started.ResultValue).ResultValue;
        Placements =
        [
            .. allowed
                .Select(p => p.Item1.Items.Select(v => new Principal(v.Text)).ToList())
                .Append([])
                .DistinctBy(liars => string.Join(' ', liars)),
        ];
        Values = new(program, model);
        var members = model.Principals.ToDictionary(
            p => program.Roles.Single(r => r.Name == p.Item1).Set,
            IReadOnlyList<Principal> (p) => [.. p.Item2.Select(name => new Principal(name))]
        );
        Setting = new()
        {
            Principals = [.. members.Values.SelectMany(m => m).Distinct()],
            Members = members,
            Constants = world.Constants.ToDictionary(c => c.Key, c => Core.Semantics.Show.value(program, c.Value)),
            Durations = program.Durations.ToDictionary(d => d, d => TimeSpan.FromSeconds(SecondsOf(program, d))),
            DeadlinesFollowTimers = true,
        };
        Delayed =
        [
            .. program
                .Nodes.SelectMany(n => n.Transitions)
                .Where(t => t.Delay is not null || t.Recurrence.IsRepeats)
                .Select(t => t.Name),
        ];
        Reads = [.. program.Externs.Where(e => e.Kind.IsReads).Select(e => e.Name)];
    }

    /// <summary>The text of the program.</summary>
    internal string Text { get; }

    /// <summary>The typed program.</summary>
    internal Core.Model.Tree.Program Tree { get; }

    /// <summary>The name of the MODEL.</summary>
    internal string Model { get; }

    internal NodeSetting Setting { get; }

    internal RandomValues Values { get; }

    /// <summary>Who may lie together.</summary>
    internal IReadOnlyList<List<Principal>> Placements { get; }

    /// <summary>The transitions that have to be enabled for a time before they fire, or before they go on repeating.</summary>
    internal IReadOnlyList<string> Delayed { get; }

    /// <summary>The EXTERN READS functions.</summary>
    internal IReadOnlyList<string> Reads { get; }

    /// <summary>Whether the first MODEL has well-defined constants and an allowed fault placement.</summary>
    internal static bool CanStart(Core.Model.Tree.Program program)
    {
        var plan = ResolvedModel.planOf(
            ResolvedModel.Check.Runs,
            SetModule.Empty<Plan.Reduction>(),
            program,
            program.Models.Head
        );
        return plan.Problems.IsEmpty
            && Start.start(plan) is { IsOk: true } started
            && Start.assumptions(started.ResultValue).IsEmpty
            && Start.placements(started.ResultValue) is { IsOk: true } placements
            && HasInitialValues(started.ResultValue, placements.ResultValue);
    }

    // One second, or a second more than each DURATION that an ASSUME makes shorter.
    private static int SecondsOf(Core.Model.Tree.Program program, string duration) =>
        1
        + program
            .Clock.Assumed.Where(order => order.Longer == duration)
            .Select(order => SecondsOf(program, order.Shorter))
            .DefaultIfEmpty()
            .Max();

    private static bool HasInitialValues(Start.Started started, FSharpList<Tuple<Value.Value, Value.Value>> placements)
    {
        try
        {
            Start.initial(started, placements, Microsoft.FSharp.Core.FuncConvert.FromAction((Value.Value[] _) => { }));
            return true;
        }
        catch (Exception refusal) when (refusal is World.NoValue or World.TooLarge)
        {
            return false;
        }
    }

    /// <summary>A program with each of its MODELs.</summary>
    internal static IEnumerable<Modelled> Of(string text)
    {
        var written = Core.Syntax.Parser.parseProgram("test.mommie", text).Item1!.Value;
        var program = Core.Typing.Typing.check(written).Item1!.Value;
        return program.Models.Select(m => new Modelled(text, program, m));
    }
}
