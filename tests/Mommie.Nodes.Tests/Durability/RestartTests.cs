using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests.Durability;

/// <summary>
/// A node that is ended at any point of its log and starts again is what it was: it knows and has said the same, so that it
/// contradicts nothing that has left it.
/// </summary>
[Integration]
public sealed class RestartTests
{
    private const int Programs = 6;

    private int starts;
    private int said;

    // A test starts from every eighth flush, and a campaign from each.
    [Fact]
    [Campaign(Campaigns.Nodes)]
    public void Nodes_of_specs_go_on_from_any_point_of_their_logs()
    {
        // What follows a flush follows at once.
        SynchronizationContext.SetSynchronizationContext(null);
        Seeded.Sample(Generated.SpecPaths.Index(), Programs, spec => Restart(spec.Item, seed: spec.Index));
        if (Seeds.AreFixed)
            Assert.True(starts > 12 && said > 60, $"{starts} starts, {said} effects");
    }

    private void Restart(string path, int seed)
    {
        var (model, program) = Generated.OfSpec(path);
        var nodes = new List<LoggedNode>();
        var schedule = new Schedule(program, model, seed, Around);
        schedule.Run(steps: 100);
        foreach (var node in nodes)
        {
            node.Finish();
            said += node.Left.Count;
            foreach (var (disk, state, left) in node.Flushes.Where((_, n) => (n + seed) % TestTier.Size(8, 1) == 0))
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
