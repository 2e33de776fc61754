using System.Text.Json;

namespace Mommie.Cli.Tests.Shortfalls;

/// <summary>The logs of an election among five peers, whose quorum is too small in later terms. It shares no code with <c>replay</c>.</summary>
internal sealed class ElectionLogs
{
    internal const string Header = """{"format":"mommie-trace","version":1,"plain":true}""";

    internal const string Program = """
        PROGRAM Terms
        ROLE Peer P;
        DURATION patience;
        RECORD Ask { Int term; }
        RECORD Vote { Int term; }
        NODE Peer IN P {
          VAR Int term <- 0;
          VAR Bool leads <- FALSE;
          TRANSITION Stand EVERY patience
          @@{
            term <- term + 1;
            leads <- FALSE;
            PUBLISH [ME, P MINUS { ME }, NOONE] Ask(term);
            PUBLISH [ME, ME, NOONE] Vote(term);
          @@}
          TRANSITION Grant WHEN [c P == 1, ME, NOONE] Ask a WHERE a.term > term
          @@{ term <- a.term; leads <- FALSE; PUBLISH [ME, c, NOONE] Vote(term); @@}
          TRANSITION Win WHEN [P >= (IF term < 12 THEN 3 ELSE 2), ME, NOONE] Vote v {{ term == term; }}
          @@{ leads <- TRUE; @@}
        }
        INVARIANT OneLeader : FORALL a IN P, b IN P : a.leads && b.leads && a.term == b.term => a == b
        MODEL five { P = { p1, p2, p3, p4, p5 }; BOUND term <= 1; }
        """;

    private const int FirstFaultyTerm = 12;

    private readonly Peer[] peers = [.. Enumerable.Range(1, 5).Select(n => new Peer($"p{n}"))];
    private readonly List<(Peer From, Peer To, string Record, int Term)> inFlight = [];
    private readonly List<(string Node, string Line)> events = [];
    private readonly Random random;

    /// <summary>Runs until two peers lead one term at once, and for a while longer, or until just before that can happen.</summary>
    internal ElectionLogs(int seed, bool isFaulty = true)
    {
        random = new(seed);
        while (isFaulty ? !HasTwoLeaders : peers.Max(p => p.Term) < FirstFaultyTerm - 1)
            Step();
        for (var left = isFaulty ? random.Next(60) : 0; left > 0; left--)
            Step();
    }

    private bool HasTwoLeaders => peers.Where(p => p.Leads).CountBy(p => p.Term).Any(term => term.Value > 1);

    /// <summary>Writes one file, or one for each node, and returns their directory.</summary>
    internal string Write(Scratch scratch, bool isSplit)
    {
        var directory = isSplit ? "split" : "shared";
        foreach (var file in events.GroupBy(e => isSplit ? e.Node : "all", e => e.Line))
            scratch.Write($"{directory}/{file.Key}.ndjson", string.Join('\n', file.Prepend(Header)) + "\n");
        return scratch.PathOf(directory);
    }

    private static object Statement(IEnumerable<Peer> to, string record, int term) =>
        new
        {
            to = to.Select(p => p.Name),
            record,
            value = new { term },
        };

    private void Step()
    {
        if (random.Next(inFlight.Count + 1) == 0)
        {
            Stand(peers[random.Next(peers.Length)]);
            return;
        }

        var index = random.Next(inFlight.Count);
        var message = inFlight[index];
        inFlight.RemoveAt(index);
        Receive(message.From, message.To, message.Record, message.Term);
    }

    private void Stand(Peer peer)
    {
        (peer.Term, peer.Leads, peer.Votes) = (peer.Term + 1, false, 1);
        var others = peers.Where(other => other != peer).ToList();
        inFlight.AddRange(others.Select(other => (peer, other, "Ask", peer.Term)));
        Log(peer, new() { ["transition"] = "Stand", ["sent"] = Statement(others, "Ask", peer.Term) });
    }

    private void Receive(Peer sender, Peer peer, string record, int term)
    {
        var fields = new Dictionary<string, object>
        {
            ["received"] = new
            {
                from = sender.Name,
                record,
                value = new { term },
            },
        };
        if (record == "Ask" && term > peer.Term)
        {
            (peer.Term, peer.Leads, peer.Votes) = (term, false, 0);
            inFlight.Add((peer, sender, "Vote", term));
            (fields["transition"], fields["sent"]) = ("Grant", Statement([sender], "Vote", term));
        }
        else if (record == "Vote" && term == peer.Term && ++peer.Votes == (term < FirstFaultyTerm ? 3 : 2))
        {
            peer.Leads = true;
            fields["transition"] = "Win";
        }

        Log(peer, fields);
    }

    private void Log(Peer peer, Dictionary<string, object> fields)
    {
        (fields["node"], fields["state"]) = (peer.Name, new { term = peer.Term, leads = peer.Leads });
        events.Add((peer.Name, JsonSerializer.Serialize(fields)));
    }

    private sealed class Peer(string name)
    {
        internal string Name => name;

        internal int Term { get; set; }

        internal bool Leads { get; set; }

        internal int Votes { get; set; }
    }
}
