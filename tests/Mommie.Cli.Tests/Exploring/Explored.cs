namespace Mommie.Cli.Tests.Exploring;

/// <summary>Programs for the tests of <c>explore --serve</c>.</summary>
internal static class Explored
{
    /// <summary>The election of the README, whose quorum of two lets a Byzantine voter elect both candidates.</summary>
    internal const string Election = """
        PROGRAM Election

        ROLE Candidate C;
        ROLE Voter V;
        ASSUME COUNT(V) == 4;
        FAULTS { V BYZANTINE AT MOST 1; }

        RECORD Vote { Candidate choice; }

        NODE Voter IN V {
          VAR Bool voted <- FALSE;
          INPUT vote(Candidate c);
          TRANSITION Cast ON vote(c) WHERE !voted
          @@{ voted <- TRUE; PUBLISH [ME, c, NOONE] Vote(c); @@}
        }

        NODE Candidate IN C {
          VAR Bool leader <- FALSE;
          TRANSITION Win WHEN [V >= 2, ME, NOONE] Vote(ME)
          @@{ leader <- TRUE; @@}
        }

        INVARIANT OneLeader : FORALL a IN C, b IN C : a.leader && b.leader => a == b

        MODEL small { C = { c1, c2 }; V = { v1, v2, v3, v4 }; }

        """;

    /// <summary>How the buttons of that run begin, once v1 is Byzantine.</summary>
    internal static readonly string[] Equivocation = ["v2.Cast c = c1", "c1.Win", "v3.Cast c = c2", "c2.Win"];

    /// <summary>The seats of the tutorial, whose clerks give each seat once.</summary>
    internal const string Seats = """
        PROGRAM Seats
        ROLE Guest G;
        ROLE Clerk K;
        FAULTS { K BYZANTINE AT MOST 1; }
        TYPE Seat;
        RECORD Wish { Guest guest; Seat seat; }
        RECORD Ticket { Wish wish; }
        NODE Guest IN G {
          VAR SET<Seat> mine <- {};
          INPUT book(Seat seat);
          OUTPUT booked(Seat seat);
          TRANSITION Ask ON book(seat) @@{ PUBLISH [ME, K, NOONE] Wish(ME, seat); @@}
          TRANSITION Sit WHEN [K >= 2, ME, NOONE] Ticket t WHERE t.wish.guest == ME
          @@{ mine <- mine UNION { t.wish.seat }; EMIT booked(t.wish.seat); @@}
        }
        NODE Clerk IN K {
          VAR SET<Seat> given <- {};
          TRANSITION Give WHEN [g G == 1, ME, NOONE] Wish w {{ guest == g; }} WHERE !(w.seat IN given)
          @@{ given <- given UNION { w.seat }; PUBLISH [ME, g, NOONE] Ticket(w); @@}
        }
        INVARIANT OneEach : FORALL a IN G, b IN G : FORALL s IN a.mine : a == b || !(s IN b.mine)
        MODEL small { G = { alice, bob }; K = { k1, k2, k3, k4 }; Seat = { seat1 }; }

        """;

    /// <summary>The manual's client, which retransmits its request but never gets a lost reply.</summary>
    internal const string Lookup = """
        PROGRAM Lookup
        ROLE Client C;
        ROLE Server S;
        DURATION retry;
        RECORD Request { Int attempt; }
        RECORD Reply { }
        NODE Client IN C {
          VAR Int attempt <- 0;
          VAR Bool answered <- FALSE;
          TRANSITION Ask WHERE !answered EVERY retry @@{ PUBLISH [ME, S, NOONE] Request(attempt); @@}
          TRANSITION Hear WHEN [_, ME, NOONE] Reply @@{ answered <- TRUE; @@}
        }
        NODE Server IN S {
          TRANSITION Serve WHEN [c C == 1, ME, NOONE] Request r @@{ PUBLISH [ME, c, NOONE] Reply(); @@}
        }
        PROPERTY Answered FAIR retry : FORALL c IN C : EVENTUALLY c.answered
        MODEL lossy { C = { c1 }; S = { s }; LOSSES AT MOST 1; }

        """;

    /// <summary>Two senders with equal messages on a lossy link to a receiver that may restart.</summary>
    internal const string Pipe = """
        PROGRAM Pipe
        ROLE Sender A;
        ROLE Receiver B;
        FAULTS { B RESTART; }
        RECORD Item { Int n; }
        LINK Item;
        NODE Sender IN A {
          INPUT go();
          TRANSITION Send ON go() @@{
            PUBLISH [ME, B, NOONE] Item(1); PUBLISH [ME, B, NOONE] Item(2); PUBLISH [ME, B, NOONE] Item(3);
          @@}
        }
        NODE Receiver IN B {
          VAR Int last <- 0;
          TRANSITION Take WHEN [p A == 1, ME, NOONE] Item i @@{ last <- i.n; @@}
        }
        INVARIANT Small : FORALL r IN B : r.last < 4
        MODEL m { A = { a1, a2 }; B = { b }; LOSSES AT MOST 1; RESTARTS AT MOST 1; }

        """;

    /// <summary>Seven nodes with long names, each of which takes a step of the counterexample.</summary>
    internal const string Chain = """
        PROGRAM Chain
        ROLE ChainParticipant P;
        RECORD Baton { Int position; SET<ChainParticipant> holders; }
        NODE ChainParticipant IN P {
          VAR Int position <- 0;
          TRANSITION Begin WHERE ME == ORDER(P)[0] @@{ position <- 1; PUBLISH [ME, ORDER(P)[1], NOONE] Baton(1, { ME }); @@}
          TRANSITION Pass WHEN [_, ME, NOONE] Baton b @@{
            position <- b.position + 1;
            IF (position < 7) { PUBLISH [ME, ORDER(P)[position], NOONE] Baton(position, b.holders UNION { ME }); }
          @@}
        }
        INVARIANT TheBatonNeverReachesTheLastParticipantOfTheChain : FORALL p IN P : p.position < 7
        MODEL m { P = { participant1, participant2, participant3, participant4, participant5, participant6, participant7 }; }

        """;

    /// <summary>Markup that would show as an element, and run a script, if it were not escaped.</summary>
    internal const string Markup = "</pre></script><img src=x onerror='document.title=1'>";

    /// <summary>A program with <see cref="Markup"/> in a binding, a variable, a statement, an invariant and the source of a step.</summary>
    internal const string Marked = $$"""
        PROGRAM Marked
        ROLE Peer P;
        RECORD Note { String text; }
        NODE Peer IN P {
          VAR String last <- "";
          INPUT go();
          TRANSITION Say ON go() @@{ PUBLISH [ME, P, NOONE] Note("{{Markup}}"); @@}
          TRANSITION Hear WHEN [P >= 1, ME, NOONE] Note n @@{ last <- n.text; @@}
        }
        INVARIANT Plain : FORALL p IN P : p.last != "{{Markup}}"
        MODEL m { P = { a, b }; }

        """;

    /// <summary>Two nodes with 4,096 enabled steps each.</summary>
    internal const string Wide = """
        PROGRAM Wide
        ROLE Peer P;
        NODE Peer IN P {
          VAR Int sum <- 0;
          INPUT put(Int x, Int y, Int z);
          TRANSITION Put ON put(x, y, z) @@{ sum <- x + y + z; @@}
        }
        INVARIANT Small : FORALL p IN P : p.sum < 100
        MODEL m { P = { p1, p2 }; INT 0 .. 15; }

        """;

    /// <summary>The path of a program of specs/, given as <c>Protocol/File.mommie</c>.</summary>
    internal static string Spec(string program) => Repository.PathOf(["specs", .. program.Split('/')]);
}
