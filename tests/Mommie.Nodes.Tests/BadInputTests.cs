using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Mommie.Testing;
using Xunit;

namespace Mommie.Nodes.Tests;

/// <summary>What Byzantine nodes can do to generated nodes with statements of their own.</summary>
[Collection(nameof(BadInputTests))]
[CollectionDefinition(nameof(BadInputTests), DisableParallelization = true)]
[Integration]
public sealed class BadInputTests(ITestOutputHelper output)
{
    private const long Room = 256L << 20;
    private const string Bracha = "N=n1 n2 n3 n4";
    private const string Paxos = "P=p1 p2;A=a1 a2 a3;L=l1";
    private const string Replicas = "C=c1 c2;R=r1 r2 r3 r4";
    private const string Register = "W=w1;D=d1;S=s1 s2 s3 s4 s5";
    private const string Service = "f=1;batchSize=4;pipeline=2;period=4;window=8;maxBackoff=4";
    private const string Durations =
        "requestTimeout newViewTimeout orderTimeout voteTimeout forwardTimeout checkpointTimeout backlogTimeout";

    // A program that tolerates no liars need not answer: it only must not fail.
    private static readonly Target[] Targets =
    [
        new("Bracha/Bracha", Bracha, "f=1;SENDER=n1", "n4", "n1 broadcast", 1, true),
        new("Bracha/BrachaAuthenticated", Bracha, "f=1;SENDER=n1", "n4", "n1 broadcast", 1, true),
        new("Paxos/Paxos", Paxos, "f=1;owner=MAP{0: p1, 1: p2}", "p2 a3", "p1 propose", 10, false),
        new("Pbft/Pbft", Replicas, "f=1;period=4;window=8", "c2 r4", "c1 submit", 10, true),
        new("PrimaryBackup/PrimaryBackup", Replicas, "f=1;PRIMARY=r1", "c2 r4", "c1 submit", 10, false),
        new("PrimaryBackup/PrimaryBackupRepaired", Replicas, "f=1;PRIMARY=r1", "c2 r4", "c1 submit", 10, true),
        new("Register/RegisterCertified", Register, "f=1;WRITER=w1;BLANK=o", "s4", "w1 write;d1 read", 10, true),
        new("Register/RegisterMasking", Register, "f=1;WRITER=w1;BLANK=o", "s5", "w1 write;d1 read", 10, true),
        new("Services/PbftService", Replicas, Service, "c2 r4", "c1 submit", 10, true),
        new("TwoPhase/TwoPhase", "TM=t1;RM=m1 m2 m3", "", "m3", "t1 begin", 1, false),
    ];

    [Theory]
    [InlineData("Pbft/Pbft")]
    [InlineData("Register/RegisterCertified")]
    public void Liars_neither_stop_nor_fill_a_node(string path) =>
        Attack(Targets.Single(target => target.Path == path), statements: 2_000, seed: 1);

    // Only a million statements would exceed the memory limit, if nodes kept them all.
    [Fact]
    [Long]
    [Campaign(Campaigns.Fuzz)]
    public void Nor_do_they_in_any_protocol()
    {
        foreach (var seed in Seeds.Draw(Targets.Length))
        {
            var isFullSize = !Seeds.AreFixed && seed % 3 == 0;
            if (isFullSize && !Seeded.HasMinutes(2))
                continue;
            Seeded.Check(seed, () => Attack(Seeded.Pick(Targets, seed), isFullSize ? 1_000_000 : 20_000, seed));
            Seeds.Judged();
        }
    }

    private void Attack(Target target, int statements, int seed)
    {
        var (path, members, constants, liars, call, calls, answers) = target;
        var text = ProgramFile.text(Repository.PathOf("specs", path + ".mommie"));
        var program = Generated.Of(text, members, constants, Durations);
        var liar = new Liar(program, liars, Heard(program), seed);
        var cluster = new Cluster(program, liars);
        var honest = cluster.Nodes.Values.ToList();
        var random = new Random(seed + 1);
        var before = ManagedHeap.LiveBytes();
        var most = 0L;
        var time = 0;
        for (var i = 0; i < statements; i++)
        {
            var node = honest[random.Next(honest.Count)];
            node.Deliver(liar.Next(node.Me), cited: random.Next(4) == 0);
            while (node.Run()) { }
            if (i % 20 == 0)
                cluster.Settle();
            if (i % (statements / calls) == statements / calls - 1)
            {
                var outputs = cluster.Outputs.Count;
                foreach (var one in call.Split(';'))
                    Call(cluster, one.Split(' ')[0], one.Split(' ')[1], i);
                for (var wait = 0; answers && cluster.Outputs.Count == outputs; wait++)
                {
                    Assert.True(wait < 60, $"{call} has no answer after {i} statements\n{State(cluster)}");
                    cluster.Wait(++time);
                }

                most = Math.Max(most, ManagedHeap.LiveBytes() - before);
            }
        }

        var held = honest.Max(n => n.Counters.Held);
        output.WriteLine($"{path}: {statements} statements, {most >> 20} MiB more, {held} held by one node at most");
        Assert.True(held > 0, "nothing that the liars say is taken in");
        Assert.True(most < Room, $"{most >> 20} MiB more");
    }

    // What nodes say with everybody there, and with each of them silent.
    private static List<WireStatement> Heard(Generated program)
    {
        var heard = new List<WireStatement>();
        foreach (var silent in program.Setting.Principals.Select(p => p.Name).Prepend(""))
        {
            var cluster = new Cluster(program, silent) { Heard = heard.Add };
            foreach (var node in cluster.Nodes.Values)
            foreach (var input in program.Program.Roles.Single(r => r.Name == node.Role).Inputs)
                for (var i = 0; i < 3; i++)
                    Call(cluster, node.Me.Name, input.Name, i);
            for (var time = 1; time < 6; time++)
                cluster.Wait(time);
        }

        return heard;
    }

    private static void Call(Cluster cluster, string node, string input, long number)
    {
        cluster.Nodes[node].Call(cluster.Nodes[node].Example(input, number));
        cluster.Settle();
    }

    private static string State(Cluster cluster) =>
        string.Join(
            "\n",
            cluster.Nodes.Values.Select(n =>
                $"{n.Me}: {string.Join("; ", n.Variables().Select(v => $"{v.Name} = {v.Value[..Math.Min(99, v.Value.Length)]}"))}"
            )
        );

    private sealed record Target(
        string Path,
        string Members,
        string Constants,
        string Liars,
        string Call,
        int Calls,
        bool Answers
    );
}
