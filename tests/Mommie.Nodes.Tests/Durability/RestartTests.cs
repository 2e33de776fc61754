using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests.Durability;

/// <summary>
/// A node that is ended at any point of its log and starts again is what it was: it knows and has said the same, so that it
/// contradicts nothing that has left it.
/// </summary>
public sealed class RestartTests
{
    [Fact]
    public void Nodes_of_specs_go_on_from_any_point_of_their_logs()
    {
        // What follows a flush follows at once.
        SynchronizationContext.SetSynchronizationContext(null);
        var everyPoint = TestTier.IsLong;
        var starts = 0;
        var said = 0;
        foreach (var (i, (model, program)) in Generated.OfSpecs.Index())
        {
            var nodes = new List<LoggedNode>();
            var schedule = new Schedule(program, model, seed: i, Around);
            schedule.Run(steps: 100);
            foreach (var node in nodes)
            {
                node.Finish();
                said += node.Left.Count;
                foreach (var (disk, state, left) in node.Flushes.Where((_, n) => everyPoint || (n + i) % 8 == 0))
                {
                    starts++;
                    Check(program, schedule.Notes, node, disk, state, left);
                }
            }

            INodeCore Around(Principal me, Func<INodeHost, INodeCore> make, INodeHost host)
            {
                nodes.Add(new(me, make, host));
                return nodes[^1];
            }
        }

        Assert.True(
            starts > 4 * Generated.OfSpecs.Count && said > 20 * Generated.OfSpecs.Count,
            $"{starts} starts, {said} effects"
        );
    }

    private static void Check(Generated program, CallNotes notes, LoggedNode node, byte[] disk, string state, int left)
    {
        var again = new LoggedNode(
            node.Me,
            host => program.Program.Create(program.Setting, node.Me, program.NewStandIn(notes), host),
            null,
            (disk, node.Known)
        );
        again.Start(TimeSpan.Zero);
        Assert.Equal(state, again.State);
        Assert.Equal(node.Left.Take(left).Where(IsToOthers), again.Left.Where(IsToOthers));
    }

    // Who was notified of an OUTPUT is not notified again.
    private static bool IsToOthers(string effect) => !effect.StartsWith("tells", StringComparison.Ordinal);
}
