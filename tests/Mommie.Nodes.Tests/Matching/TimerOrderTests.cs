using Xunit;

namespace Mommie.Nodes.Tests.Matching;

/// <summary>Timers expire by deadline and then by age, whether they wait in the queue or in the heap.</summary>
public sealed class TimerOrderTests
{
    private static readonly Generated Program = Generated.Of(
        """
        PROGRAM TimerOrder
        ROLE Node N;
        RECORD Alarm { Int id; Int times; }
        DURATION d;
        NODE Node IN N {
          INPUT ask(Int id, Int times);
          OUTPUT rang(Int id);
          TRANSITION Ask ON ask(id, times) @@{ PUBLISH [ME, N, NOONE] Alarm(id, times); @@}
          TRANSITION Set WHEN [_, ME, NOONE] Alarm a AFTER d * a.times @@{ EMIT rang(a.id); @@}
        }
        """,
        "N=n0 n1"
    );

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    [InlineData(20)]
    public void Timers_of_mixed_durations_expire_in_order(int durations)
    {
        var (random, node, unit) = (
            new Random(durations),
            new SingleNode(Program, "n0"),
            Program.Setting.Durations["d"]
        );
        List<(int Due, int Id)> armed = [];
        var now = 0;
        for (var id = 0; id < 500; id++)
        {
            now += random.Next(8) == 0 ? random.Next(4) : 0;
            var times = random.Next(1, durations + 1);
            node.At((unit * now).TotalSeconds).Hear("n1", $"Alarm({id}, {times})");
            armed.Add((now + times, id));
            Assert.Equal(armed.Count(timer => timer.Due <= now), node.Outputs.Count);
            Assert.Equal(unit * armed.Where(timer => timer.Due > now).Min().Due, node.Core.NextDeadline);
        }

        node.At((unit * (now + durations)).TotalSeconds);
        Assert.Equal(armed.Order().Select(timer => $"rang({timer.Id})"), node.Outputs);
    }
}
