using Xunit;

namespace Mommie.Cli.Tests.Commands.Running;

/// <summary>What <c>replay</c> makes of the messages of a LINK in an implementation's logs.</summary>
public sealed class LinkLogTests
{
    private const string Header = "{'format':'mommie-trace','version':1,'plain':true}";
    private const string Mutex = "LamportMutex/LamportMutex.mommie";

    // p2 acknowledges the request of p1, and then asks itself.
    private static readonly Dictionary<char, string> MutexEvents = new()
    {
        ['a'] = "{'node':'p1','called':{'name':'acquire'},'sent':{'to':'p2','record':'Request','value':{'time':1}}}",
        ['b'] = "{'node':'p2','received':{'from':'p1','record':'Request','value':{'time':1}}}",
        ['c'] = "{'node':'p2','sent':{'to':'p1','record':'Ack'}}",
        ['d'] = "{'node':'p2','called':{'name':'acquire'},'sent':{'to':'p1','record':'Request','value':{'time':2}}}",
        ['e'] = "{'node':'p1','received':{'from':'p2','record':'Ack'},'outputs':{'name':'granted'}}",
        ['f'] =
            "{'node':'p1','received':{'from':'p2','record':'Request','value':{'time':2}},'sent':{'to':'p2','record':'Ack'}}",
    };

    // The sender transmits its first item (a) and again (b), has it acknowledged, and goes on to the second (f).
    private static readonly Dictionary<char, string> BitEvents = new()
    {
        ['a'] =
            "{'node':'s1','called':{'name':'send','arguments':[7]},'sent':{'to':'r1','record':'Data','value':{'bit':true,'item':7}}}",
        ['b'] = "{'node':'s1','sent':{'to':'r1','record':'Data','value':{'bit':true,'item':7}}}",
        ['c'] =
            "{'node':'r1','received':{'from':'s1','record':'Data','value':{'bit':true,'item':7}},'sent':{'to':'s1','record':'Ack','value':{'bit':true}}}",
        ['d'] = "{'node':'r1','outputs':{'name':'delivered','arguments':[7]}}",
        ['e'] = "{'node':'s1','received':{'from':'r1','record':'Ack','value':{'bit':true}}}",
        ['f'] =
            "{'node':'s1','called':{'name':'send','arguments':[8]},'sent':{'to':'r1','record':'Data','value':{'bit':false,'item':8}}}",
        ['g'] =
            "{'node':'r1','received':{'from':'s1','record':'Data','value':{'bit':false,'item':8}},'sent':{'to':'s1','record':'Ack','value':{'bit':false}},'outputs':{'name':'delivered','arguments':[8]}}",
    };

    // A digit sends that number, and a letter from A receives one from 1. The sender restarts at `s`, and the receiver at `r`.
    // After `m`, an ordinary statement, the receiver knows at `k` of all that was sent before.
    private const string Relay = """
        PROGRAM Relay
        ROLE Sender S;
        ROLE Receiver R;
        FAULTS { S RESTART; R RESTART; }
        RECORD Item { Int n; }
        RECORD Mark { }
        LINK Item;
        NODE Sender IN S {
          INPUT send(Int n);
          INPUT mark();
          TRANSITION Send ON send(n) @@{ PUBLISH [ME, R, NOONE] Item(n); @@}
          TRANSITION Tell ON mark() @@{ PUBLISH [ME, R, NOONE] Mark(); @@}
        }
        NODE Receiver IN R {
          VAR Int last <- 0;
          TRANSITION Take WHEN [_, ME, NOONE] Item i @@{ last <- i.n; @@}
        }
        MODEL one { S = { s }; R = { r }; }
        """;

    [Theory]
    [InlineData("abcdef", 0, "holds in the runs that were tried: Exclusion")]
    [InlineData("bcdaef", 0, "6 events of MODEL two, all valid")]
    [InlineData(
        "abcdfe",
        1,
        "(6,1,6,1): error MOM4102: p1 receives Request(time = 2) from p2 out of order: the next message on that link is Ack(), sent on line 4"
    )]
    [InlineData("abcdf", 1, "after a gap: it has not received Ack()")]
    [InlineData("abcdefe", 1, "again: it has received that 2 times, but p2 has sent it once")]
    [InlineData("abe", 1, "whose log has no such send")]
    [InlineData("abcc", 1, "(5,1,5,1): error MOM4102: p2 sends Ack() to p1")]
    [InlineData("abd", 1, "(4,1,4,1): error MOM4102: p2 sends Request(time = 2) to p1")]
    public void The_mutex_takes_each_message_once_and_in_order(string events, int code, string message) =>
        Expect(code, message, Spec(Mutex), events.Select(e => MutexEvents[e]), "--model", "two", "--invariants");

    [Fact]
    public void A_sender_without_a_log_is_believed() =>
        Expect(
            0,
            "trusts the statements of other nodes",
            Spec(Mutex),
            "afe".Select(e => MutexEvents[e]),
            "--no-invariants",
            "--model",
            "two"
        );

    [Theory]
    [InlineData("abcdcefg", "", 0, "all valid")]
    [InlineData("abcdefg", "", 1, "after a gap")]
    [InlineData("abcdefg", "LOSSES AT MOST 1;", 0, "all valid")]
    [InlineData("acdcefg", "LOSSES AT MOST 1;", 1, "again")]
    [InlineData("acdcefg", "DUPLICATES AT MOST 1;", 0, "all valid")]
    [InlineData("abcdefgc", "LOSSES AT MOST 1; DUPLICATES AT MOST 1;", 1, "out of order: it has already received")]
    [InlineData("abcdcd", "", 1, "r1 emits delivered(7)")]
    public void Only_the_MODEL_excuses_a_lost_or_repeated_message(
        string events,
        string faults,
        int code,
        string message
    )
    {
        var program =
            $"{Spec("AlternatingBit/AlternatingBit.mommie")}\nMODEL m {{ S = {{ s1 }}; R = {{ r1 }}; LINK AT MOST 1; {faults} }}";
        Expect(code, message, program, events.Select(e => BitEvents[e]), "--model", "m");
    }

    [Theory]
    [InlineData("", "123ArC", 0, "all valid")]
    [InlineData("", "12s3AC", 0, "all valid")]
    [InlineData("", "1s23C", 1, "after a gap")]
    [InlineData("", "1ArA", 1, "again")]
    [InlineData("", "rAB112", 0, "all valid")]
    [InlineData("", "krA11m1", 0, "all valid")]
    [InlineData("", "1mkrA", 3, "a restart loses all that is on its way")]
    [InlineData(" UNORDERED", "123CA", 0, "all valid")]
    [InlineData(" UNORDERED", "121ABAA", 1, "it has received that 3 times, but s has sent it 2 times")]
    public void A_restart_loses_only_what_is_on_its_way(string order, string events, int code, string message) =>
        Expect(code, message, Relay.Replace("LINK Item", "LINK Item" + order), events.Select(RelayEvent));

    [Fact]
    public void Each_node_may_have_its_own_file()
    {
        using var place = new Scratch();
        place.Write("p1.ndjson", Json("aef".Select(e => MutexEvents[e])));
        place.Write("p2.ndjson", Json("bcd".Select(e => MutexEvents[e])));
        var result = Tool.Run("replay", place.Write("P.mommie", Spec(Mutex)), place.Root, "--model", "two");
        Assert.Contains("2 logs merged: 6 events, all valid", result.Output);
    }

    private static string RelayEvent(char e) =>
        e switch
        {
            's' or 'r' => $"{{'node':'{e}','restart':true}}",
            'm' => "{'node':'s','called':{'name':'mark'},'sent':{'to':'r','record':'Mark'}}",
            'k' => "{'node':'r','received':{'from':'s','record':'Mark'}}",
            < 'A' =>
                "{'node':'s','called':{'name':'send','arguments':[N]},'sent':{'to':'r','record':'Item','value':{'n':N}}}".Replace(
                    'N',
                    e
                ),
            _ => "{'node':'r','received':{'from':'s','record':'Item','value':{'n':N}},'state':{'last':N}}".Replace(
                'N',
                (char)(e - 'A' + '1')
            ),
        };

    private static string Spec(string path) => File.ReadAllText(Repository.PathOf("specs/" + path));

    private static string Json(IEnumerable<string> events) =>
        string.Concat(events.Prepend(Header).Select(line => line.Replace('\'', '"') + "\n"));

    private static void Expect(
        int code,
        string message,
        string program,
        IEnumerable<string> events,
        params string[] options
    )
    {
        using var place = new Scratch();
        var result = Tool.Run([
            "replay",
            place.Write("P.mommie", program),
            place.Write("run.ndjson", Json(events)),
            .. options,
        ]);
        Assert.True(result.Output.Contains(message, StringComparison.Ordinal), result.Output);
        Assert.Equal(code, (int)result.Code);
    }
}
