using Xunit;

namespace Mommie.Cli.Tests.Shortfalls;

/// <summary>Logs whose fault is not where the search first meets it.</summary>
public sealed class LogCauseTests
{
    private const string Counter = """
        PROGRAM Counter
        ROLE Peer P;
        RECORD Put { Int v; }
        RECORD Ack { Int v; }
        NODE Peer IN P {
          VAR Bool busy <- FALSE;
          VAR Int stored <- 0;
          INPUT put(Int v);
          OUTPUT done(Int v);
          TRANSITION Ask ON put(v) WHERE !busy @@{ busy <- TRUE; PUBLISH [ME, P MINUS { ME }, NOONE] Put(v); @@}
          TRANSITION Store WHEN [p P == 1, ME, NOONE] Put s @@{ stored <- s.v; PUBLISH [ME, p, NOONE] Ack(s.v); @@}
          TRANSITION Hear WHEN [_, ME, NOONE] Ack a @@{ busy <- FALSE; EMIT done(a.v); @@}
        }
        INVARIANT Small : FORALL p IN P : p.stored < 10
        MODEL two { P = { p1, p2 }; }
        """;

    private static readonly string[] Stored =
    [
        "{'node':'p1','called':{'name':'put','arguments':[30]}}",
        "{'node':'p1','sent':{'to':'p2','record':'Put','value':{'v':30}}}",
        "{'node':'p2','received':{'from':'p1','record':'Put','value':{'v':30}}}",
        "{'node':'p2','sent':{'to':'p1','record':'Ack','value':{'v':30}}}",
    ];

    [Fact]
    public void A_claim_is_violated_once_a_send_shows_the_firing() =>
        Assert.Contains("(5,1,5,1): error MOM4108: Small", Replay(Counter, Stored, "--invariants"));

    [Fact]
    public void A_missing_output_is_blamed_instead_of_the_guard_that_its_firing_opens() =>
        Assert.Contains(
            "Hear has to fire first, but it emits done(30)",
            Replay(
                Counter,
                [
                    .. Stored,
                    "{'node':'p1','received':{'from':'p2','record':'Ack','value':{'v':30}}}",
                    .. Stored[..2].Select(line => line.Replace("30", "31")),
                ]
            )
        );

    [Fact]
    public void One_receiver_too_many_is_blamed_instead_of_a_second_firing() =>
        Assert.Contains(
            "not to p1",
            Replay(ElectionLogs.Program, ["{'node':'p1','sent':{'to':['p1','p2'],'record':'Ask','value':{'term':1}}}"])
        );

    [Fact]
    public void A_misspelling_inside_a_send_is_an_error() =>
        Assert.Contains(
            "'sent' has no field 'auditor'; did you mean 'auditors'?",
            Replay(Counter, [Stored[0], Stored[1].Replace("'to'", "'auditor':['p2'],'to'")])
        );

    [Fact]
    public void A_tagged_trace_may_name_an_opaque_value_with_any_text()
    {
        const string Notes = """
            PROGRAM Notes
            ROLE Peer P;
            TYPE Memo;
            NODE Peer IN P {
              VAR SET<Memo> kept <- {};
              INPUT keep(Memo m);
              TRANSITION Keep ON keep(m) @@{ kept <- kept UNION { m }; @@}
            }
            MODEL one { P = { p }; Memo = { a }; }
            """;
        using var scratch = new Scratch();
        var trace = """
            {'format':'mommie-trace','version':1,'program':'Notes','file':'','sha256':'','model':'one','open':true,'start':{}}
            {'step':1,'kind':'transition','node':'p','transition':'Keep','bindings':[{'name':'m','value':{'opaque':'rent (May), late'}}]}
            """;
        Assert.Contains(
            "all valid",
            Tool.Run(
                "replay",
                scratch.Write("Notes.mommie", Notes),
                scratch.Write("run.jsonl", trace.Replace('\'', '"'))
            ).Output
        );
    }

    private static string Replay(string program, string[] events, params string[] options)
    {
        using var scratch = new Scratch();
        var log = string.Concat(events.Prepend(ElectionLogs.Header).Select(line => line.Replace('\'', '"') + "\n"));
        return Tool.Run([
            "replay",
            scratch.Write("P.mommie", program),
            scratch.Write("run.ndjson", log),
            .. options,
        ]).Output;
    }
}
