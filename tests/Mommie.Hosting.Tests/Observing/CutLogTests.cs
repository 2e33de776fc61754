using Mommie.Runtime.Hosting.Observing;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Hosting.Tests.Observing;

public sealed class CutLogTests
{
    [Fact]
    public void Only_the_cuts_of_this_run_are_reported_and_only_once()
    {
        var logger = new RecordingLogger();
        var log = new CutLog(logger, new("r1"));
        foreach (var (minute, cuts) in new long[] { 5, 5, 8, 8 }.Index())
            log.Observe(cuts, TimeSpan.FromMinutes(minute));
        Assert.StartsWith("r1 has skipped 3 ", Assert.Single(logger.Messages).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_warning_names_the_transitions()
    {
        var logger = new RecordingLogger();
        var log = new CutLog(logger, new("r1"));
        log.Observe(0, TimeSpan.Zero);
        log.Observe(2, TimeSpan.FromMinutes(1), [new("Pair", 7, CutKind.Joins), new("Elect", 12, CutKind.Quorums)]);
        Assert.EndsWith(
            "may not fire: candidate quorums of Elect at line 12; waiting joins of Pair at line 7",
            Assert.Single(logger.Messages).Text,
            StringComparison.Ordinal
        );
    }
}
