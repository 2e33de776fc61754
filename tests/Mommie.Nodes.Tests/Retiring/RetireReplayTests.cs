using System.Text.RegularExpressions;
using Mommie.Api;
using Mommie.Runtime.Nodes;
using Mommie.Testing;
using Xunit;

namespace Mommie.Nodes.Tests;

/// <summary>
/// The two-way test on random programs with RETIRE: the reference semantics has every step that nodes take, and enables nothing
/// when they are at rest. The second half applies to runs that keep the promise of RETIRE, as all runs of a verified program do.
/// </summary>
[Integration]
public sealed class RetireReplayTests
{
    private const int Programs = 30;
    private const int RunsPerProgram = 4;

    private static readonly string[] Patterns =
    [
        "[_, ME, NOONE] X",
        "[_, _, NOONE] Y",
        "[P, ME, NOONE] X",
        "[_, ME, R] X",
        "[_, ME, NOONE] X {{ a == n; }}",
        "[_, ME, NOONE] X old {{ WHERE old.a <= 1; }}",
        "[_, ME, NOONE] Y {{ b == TRUE; }}",
    ];

    private int brokenPromises;

    [Fact]
    [Campaign(Campaigns.Nodes)]
    public void Nodes_and_the_reference_semantics_agree()
    {
        Generated.Each(Programs, WithRetire, (model, program) =>
            Assert.Empty(Disagreements(model, program, filtersArrivals: false))
        );
        Assert.False(
            Seeds.AreFixed && brokenPromises > Programs * RunsPerProgram / 3,
            $"{brokenPromises} runs use a retired statement: too few are compared both ways"
        );
    }

    [Fact]
    public void Nodes_that_filter_arrivals_are_caught()
    {
        var models = Enumerable.Range(0, Programs).Select(seed => Modelled.Of(WithRetire(seed)).Single()).ToList();
        Assert.Contains(
            models.Zip(Generated.All(models)).SelectMany(p => Disagreements(p.First, p.Second, filtersArrivals: true)),
            failure => failure.Contains("rests before")
        );
    }

    private IEnumerable<string> Disagreements(Modelled model, Generated program, bool filtersArrivals)
    {
        for (var seed = 0; seed < RunsPerProgram; seed++)
        {
            var run = new Schedule(program, model, seed, (_, create, host) => Configured(create(host))).Run(60);
            if (run.Stopped is { } reason)
                yield return $"run {seed} stops: {reason}";
            else if (run.Replay() is var report && !Schedule.IsRefused(report))
            {
                if (!run.IsRestless && run.LeftOut(report) is { } instance)
                    yield return $"run {seed} rests before {instance}";
            }
            else if (ReplayWithoutRetire(model, run) is { Accepted: false } refusal)
                yield return $"run {seed}: {refusal.Diagnostics[^1].Message}";
            else
                brokenPromises++;
        }

        INodeCore Configured(INodeCore core)
        {
            ((NodeCore)core).Rules = filtersArrivals ? new(1) : ReplayRules.Current;
            return core;
        }
    }

    private static ReplayReport ReplayWithoutRetire(Modelled model, Schedule run) =>
        Traces.Replay(
            new("test.mommie", Regex.Replace(model.Text, "RETIRE .*", "")),
            new("test.trace", Regex.Replace(run.Trace(), "(?<=\"sha256\":\")[^\"]*", ""))
        );

    // The semantics promises no delivery of a retired type that is cited or that a guard asks for with KNOWN, so both are left out.
    private static string WithRetire(int seed)
    {
        var random = new Random(seed);
        var text = Generator.generate(seed);
        text = Regex.Replace(text, @" CITING (\{\{.*?\}\}|[^;])*", "");
        text = Regex.Replace(text, "(?<=WHERE |&& )KNOWN", "!KNOWN");
        return Regex.Replace(text, @"@@\}", end =>
            random.Next(3) == 0 ? end.Value : $"RETIRE {Patterns[random.Next(Patterns.Length)]};\n  {end.Value}"
        );
    }
}
