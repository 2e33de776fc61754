using Mommie.Runtime.Hosting.Observing;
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
}
