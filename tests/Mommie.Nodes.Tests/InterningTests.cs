using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire.Chunks;
using Xunit;

namespace Mommie.Nodes.Tests;

/// <summary>A node shares equal records between statements, and that changes nothing that it accepts or publishes.</summary>
public sealed class InterningTests
{
    // More than one chain of a statement set holds.
    private const int Clients = 40;

    private static readonly Generated Program = Generated.Of(
        """
        PROGRAM Interning
        ROLE Server S;
        ROLE Client C;
        RECORD Ask { Int n; String text; }
        RECORD Order { Ask ask; Int slot; }
        RECORD Vote { Int n; }
        TYPE Blob;
        RECORD Upload { Blob blob; }
        RECORD Batch { SEQ<Upload> uploads; }
        RECORD Bag { SET<Int> items; }
        NODE Client IN C {
          INPUT go();
          TRANSITION Go ON go() @@{
            PUBLISH [ME, S, NOONE] Ask(0, "");
            PUBLISH [ME, S, NOONE] Order(Ask(0, ""), 0);
            PUBLISH [ME, S, NOONE] Vote(0);
            PUBLISH [ME, S, NOONE] Bag({});
          @@}
        }
        NODE Server IN S {
          INPUT forget(Client c, Int n);
          INPUT vote(Int n);
          INPUT bag();
          INPUT upload(Upload u);
          OUTPUT agreed(Int n);
          TRANSITION Forget ON forget(c, n) @@{ RETIRE [c, ME, NOONE] Vote(n); @@}
          TRANSITION Cast ON vote(n) @@{ PUBLISH [ME, S, NOONE] Vote(n); @@}
          TRANSITION Fill ON bag() @@{ PUBLISH [ME, S, NOONE] Bag({ 2, 1 }); @@}
          TRANSITION Send ON upload(u) @@{ PUBLISH [ME, C, NOONE] u; @@}
          TRANSITION Empty WHEN [_, ME, NOONE] Bag b WHERE b.items == {} @@{ EMIT agreed(0); @@}
          TRANSITION Count WHEN [C >= 24, ME, NOONE] Vote v @@{ EMIT agreed(v.n); @@}
          TRANSITION Relay WHEN [_, ME, NOONE] Order o ANDWHEN [_, ME, NOONE] Ask {{ o.ask; }}
            @@{ PUBLISH [ME, C, NOONE] Order(o.ask WITH { n = o.ask.n + 1 }, o.slot); PUBLISH [ME, C, NOONE] o; @@}
        }
        """,
        "S=s1;C=" + string.Join(' ', Enumerable.Range(0, Clients).Select(i => $"c{i}"))
    );

    private readonly SingleNode node = new(Program, "s1");

    [Fact]
    public void A_held_record_is_reused_inside_others_and_a_changed_copy_is_not_mistaken_for_it()
    {
        node.Hear("c1", """Ask(1, "a long request")""");
        node.Hear("c1", """Order(Ask(1, "a long request, and more"), 6)""");
        node.Hear("c1", """Order(Ask(1, "a long request"), 7)""");
        Assert.Same(Records("Ask")[0], Records("Order")[1].FieldValues[0]);
        Assert.Equal(
            [Bytes("""Order(Ask(2, "a long request"), 7)"""), Bytes("""Order(Ask(1, "a long request"), 7)""")],
            node.Published.Select(statement => statement.Record.ToArray())
        );
    }

    // A statement marks a value of a chunked type as inline; a logged call does not.
    [Fact]
    public void A_call_is_logged_in_its_own_encoding_although_its_argument_was_published()
    {
        var setting = new NodeSetting
        {
            Principals = Program.Setting.Principals,
            Members = Program.Setting.Members,
            Constants = Program.Setting.Constants,
            Durations = Program.Setting.Durations,
            Chunks = new ChunkStore(["Blob"]),
        };
        var core = Program.Program.Create(setting, new("s1"), null, node);
        core.Start(TimeSpan.Zero);
        var call = core.Parse("upload(Upload(averylongname))", out _)!;
        var before = core.Encode(call).ToArray();
        core.Call(call);
        core.Run();
        Assert.Single(node.Published);
        Assert.Equal(before, core.Encode(call).ToArray());
    }

    [Fact]
    public void A_known_record_with_trailing_bytes_is_malformed()
    {
        var known = Program.Say("c1", "s1", """Ask(1, "a long request")""");
        node.Core.Deliver(known, cited: false);
        byte[] longer = [.. known.Record.Span, 0];
        var statement = new WireStatement(known.Issuer, known.Verifiers, known.Auditors, known.RecordType, longer);
        Assert.Equal(Intake.Malformed, node.Core.Deliver(statement, cited: false));
    }

    [Fact]
    public void An_own_record_stands_for_those_of_others_unless_it_contains_a_set()
    {
        node.Call("vote(5)").Call("bag()");
        node.Hear("c1", "Vote(5)");
        node.Hear("c1", "Bag({2, 1})");
        Assert.Same(Records("Vote")[0], Records("Vote")[1]);
        Assert.Equal(
            [
                [2, 1],
                [1, 2],
            ],
            Records("Bag").Select(bag => ((ValueSet<long>)bag.FieldValues[0]!).ToArray())
        );
    }

    [Fact]
    public void An_envelope_that_was_accepted_does_not_vouch_for_the_issuers_next_one()
    {
        Assert.Equal(Intake.Held, node.Hear("c1", "Vote(1)"));
        Assert.Equal(Intake.NotNeeded, node.Core.Deliver(Program.Say("c1", "s1", "Vote(2)", "c2"), cited: false));
        Assert.Equal(Intake.NotNeeded, node.Core.Deliver(Program.Say("c1", "c2", "Vote(2)"), cited: false));
        Assert.Equal(Intake.Held, node.Hear("c1", "Vote(2)", citer: "c3"));
        Assert.Equal(["c1", "c3"], node.Core.QuotaUsage().Keys.Select(payer => payer.Name).Order());
    }

    [Fact]
    public void Random_arrivals_and_retirements_agree_with_a_plain_set()
    {
        var random = new Random(0);
        var (held, agreed) = (new List<(int Client, int N)>(), new List<int>());
        for (var step = 0; step < 6000; step++)
        {
            var (client, n) = (random.Next(Clients), random.Next(3) == 0 ? random.Next(60) : random.Next(4));
            if (random.Next(10) < (step / 1500 % 2 == 0 ? 2 : 9))
            {
                node.Call($"forget(c{client}, {n})");
                held.Remove((client, n));
            }
            else if (held.Contains((client, n)))
            {
                Assert.Equal(Intake.Known, node.Hear($"c{client}", $"Vote({n})"));
            }
            else
            {
                Assert.Equal(Intake.Held, node.Hear($"c{client}", $"Vote({n})"));
                held.Add((client, n));
                if (held.Count(vote => vote.N == n) >= 24 && !agreed.Contains(n))
                    agreed.Add(n);
            }
        }

        Assert.Equal(4, agreed.Count);
        Assert.Equal(agreed.Select(n => $"agreed({n})"), node.Outputs);
        Assert.Equal(
            held.Select(vote => Program.Say($"c{vote.Client}", "s1", $"Vote({vote.N})")),
            node.Core.HeldStatements
        );
    }

    private static byte[] Bytes(string record) => Program.Say("s1", "s1", record).Record.ToArray();

    private List<IRecord> Records(string name) =>
        [
            .. node
                .Core.Statements(Program.Program.GetType().Assembly.GetType("Interning." + name, throwOnError: true)!)
                .Select(statement => statement.Record),
        ];
}
