/// Programs that cite, each with the verdict that the guarantee of CITING gives its temporal property.
module Mommie.Checking.Tests.CiteCases

/// Sources send evidence to a relay, and let a reader audit it. The reader needs the relay's note and the evidence.
type private Chain =
    {
        Faults: string
        Sources: string
        /// the sources' body
        Say: string
        /// the relay's trigger
        Hear: string
        /// the relay's body
        Pass: string
        /// the relay's other transitions
        Relay: string
        /// what the reader asks for, up to the last conjunct of WHERE
        Need: string
        /// the reader's other transitions
        Reader: string
        /// what LEADSTO the reader's being done
        Start: string
        Model: string
    }

let private note (citing: string) : string =
    $"PUBLISH [ME, D, NOONE] Note(0) {citing};"

let private cites: string = note "CITING [_, _, D] Ev"

let private chain: Chain =
    {
        Faults = ""
        Sources = "s1"
        Say = "PUBLISH [ME, M, D] Ev(0);"
        Hear = "[s S == 1, ME, D] Ev e"
        Pass = cites
        Relay = ""
        Need = "ANDWHEN [_, _, ME] Ev WHERE"
        Reader = ""
        Start = "m.step > 0"
        Model = ""
    }

let private text (c: Chain) : string =
    $$$"""PROGRAM T
ROLE Source S; ROLE Relay M; ROLE Reader D;
{{{c.Faults}}}
RECORD Ev { Int k; } RECORD Note { Int k; } RECORD Ack { }
DURATION tick;
NODE Source IN S {
  VAR Bool said <- FALSE;
  TRANSITION Say WHERE !said @@{ said <- TRUE; {{{c.Say}}} @@}
}
NODE Relay IN M {
  VAR Int step <- 0;
  TRANSITION Pass WHEN {{{c.Hear}}} WHERE step == 0 @@{ step <- 1; {{{c.Pass}}} @@}
  {{{c.Relay}}}
}
NODE Reader IN D {
  VAR Bool done <- FALSE;
  VAR Bool swept <- FALSE;
  TRANSITION Read WHEN [_, ME, NOONE] Note {{{c.Need}}} !done @@{ done <- TRUE; @@}
  {{{c.Reader}}}
}
PROPERTY P FAIR tick : FORALL m IN M, d IN D : {{{c.Start}}} LEADSTO d.done
MODEL one { S = { {{{c.Sources}}} }; M = { m1 }; D = { d1 }; INT 0 .. 0; {{{c.Model}}} }
"""

let private next (body: string) : string =
    "TRANSITION Next WHERE step == 1 @@{ step <- 2; " + body + " @@}"

let private lying: Chain =
    { chain with
        Faults = "FAULTS { S BYZANTINE AT MOST 1; }"
        Model = "FAULTY = { s1 };"
    }

let private later (before: string) (after: string) : Chain =
    { chain with
        Pass = before
        Relay = next after
        Start = "m.step > 1"
    }

let private single: (string * Chain * string) list =
    [
        "a cited statement", chain, "holds"
        "no citation", { chain with Pass = note "" }, "violated"
        "a citation of another record",
        { chain with
            Pass = note "CITING [_, _, D] Ev(1)"
        },
        "violated"
        "a citation read by KNOWN",
        { chain with
            Need = "WHERE KNOWN [_, _, ME] Ev &&"
        },
        "holds"
        "a citation makes no auditor a verifier",
        { chain with
            Need = "ANDWHEN [_, ME, _] Ev WHERE"
        },
        "violated"
        "a citation of what the publisher need not hold",
        { chain with
            Hear = "[_, ME, NOONE] Ack"
            Say = chain.Say + " PUBLISH [ME, M, NOONE] Ack();"
        },
        "violated"
        "a cited lie", lying, "holds"
        "a lie that is not cited", { lying with Pass = note "" }, "violated"
        "a lie that the reader need not be able to audit",
        { lying with
            Hear = "[_, ME, NOONE] Ev"
        },
        "violated"
        "a cited statement of a source that crashes",
        { chain with
            Faults = "FAULTS { S CRASH AT MOST 1; }"
            Say = "PUBLISH [ME, M UNION D, M UNION D] Ev(0);"
            Need = "ANDWHEN [_, ME, _] Ev WHERE"
        },
        "holds"
        "the publisher's own statement", later "PUBLISH [ME, ME, D] Ev(1);" (note "CITING [ME, _, D] Ev"), "holds"
        "its own statement of the same body",
        { chain with
            Pass = "PUBLISH [ME, ME, D] Ev(1); " + note "CITING [ME, _, D] Ev"
        },
        "violated"
        "a citation whose pattern reads KNOWN",
        { chain with
            Pass = note "CITING [_, _, D] Ev {{ WHERE !KNOWN [_, ME, _] Ack; }}"
        },
        "holds"
        "a citation that KNOWN may suppress",
        { chain with
            Say = chain.Say + " PUBLISH [ME, M, NOONE] Ack();"
            Pass = note "CITING [_, _, D] Ev {{ WHERE !KNOWN [_, ME, _] Ack; }}"
        },
        "violated"
    ]

let private quorum: Chain =
    { lying with
        Sources = "s1, s2, s3"
        Hear = "[q S == 2, ME, D] Ev e {{ k == *ks; }}"
        Need = "ANDWHEN [S >= 2, _, ME] Ev {{ k == *; }} WHERE"
    }

let private quorums: (string * Chain * string) list =
    let citing (citation: string) : Chain =
        { quorum with
            Pass = note ("CITING " + citation)
        }

    [
        "a cited quorum", citing "[S >= 2, _, D] Ev {{ k == *; }}", "holds"
        "a quorum's size does not limit a citation", citing "[S >= 3, _, D] Ev", "holds"
        "ALL with a multivalent field", citing "[ALL q, _, D] Ev {{ k == *ks; }}", "holds"
        "FORALL over a quorum", citing "FORALL i IN q : [i, _, D] Ev(ks[i])", "holds"
        "FORALL over too few", citing "FORALL i IN q MINUS { ORDER(S)[0] } : [i, _, D] Ev", "violated"
    ]

let private ending: (string * Chain * string) list =
    let until (pattern: string) : Chain =
        { chain with
            Pass = note $"CITING [_, _, D] Ev UNTIL {pattern}" + " PUBLISH [ME, D, NOONE] Note(1);"
        }

    let unread = "PUBLISH [ME, D, NOONE] Ack() CITING [_, _, D] Ev; " + note ""

    [
        "the publisher crashes",
        { chain with
            Faults = "FAULTS { M CRASH AT MOST 1; }"
            Say = chain.Say + " PUBLISH [ME, D, NOONE] Note(1);"
        },
        "violated"
        "an UNTIL that holds", until "[_, ME, D] Ev", "violated"
        "an UNTIL that never holds", until "[_, ME, NOONE] Ack", "holds"
        "a carrier that nobody reads", { chain with Pass = unread }, "holds"
        "the publisher retires the carrier", later unread "RETIRE [ME, _, _] Ack;", "violated"
        "the publisher retires the evidence afterwards", later cites "RETIRE [_, _, _] Ev;", "holds"
        "the publisher has retired the evidence", later "RETIRE [_, _, _] Ev;" cites, "violated"
        "the publisher retires the evidence in the same body",
        { chain with
            Pass = "RETIRE [_, _, _] Ev; " + cites
        },
        "holds"
        "a RETIRE with a quorum that is not reached", later "RETIRE [S >= 2, _, _] Ev {{ k == *; }};" cites, "violated"
        "a RETIRE spares a carrier of the same body",
        { chain with
            Pass = cites + " RETIRE [ME, _, _] Note;"
        },
        "holds"
        "but not one that was published before", later cites (cites + " RETIRE [ME, _, _] Note;"), "violated"
        "a RETIRE spares the node's own new copy",
        { chain with
            Pass = "PUBLISH [ME, ME, D] Ev(1); RETIRE [_, _, _] Ev;"
            Relay =
                "TRANSITION Next WHERE step == 1 && KNOWN [ME, ME, _] Ev @@{ step <- 2; "
                + cites
                + " @@}"
        },
        "holds"
        "published again without CITING", later cites (note ""), "holds"
        "published again with another CITING", later cites (note "CITING [_, _, D] Ev(1)"), "violated"
        "EVERY cites what has arrived meanwhile",
        { chain with
            Say = chain.Say + " PUBLISH [ME, M, NOONE] Ack();"
            Hear = "[_, ME, NOONE] Ack"
            Pass = ""
            Relay = "TRANSITION Again EVERY tick @@{ " + cites + " @@}"
        },
        "holds"
        "a citation is not transitive",
        { chain with
            Say = "PUBLISH [ME, ME, M UNION D] Ev(0); PUBLISH [ME, M, D] Ack() CITING [ME, _, D] Ev;"
            Hear = "[_, ME, D] Ack"
            Pass = note "CITING [_, _, D] Ack"
        },
        "violated"
    ]

/// The reader retires the evidence once, and tells the relay.
let private sweeping (pattern: string) (again: string) : Chain =
    { chain with
        Need = "ANDWHEN [_, _, ME] Ev WHERE swept &&"
        Reader =
            $"TRANSITION Sweep WHERE !swept @@{{ swept <- TRUE; RETIRE {pattern} Ev; PUBLISH [ME, M, NOONE] Ack(); @@}}"
        Relay =
            "TRANSITION Again WHEN [_, ME, NOONE] Ack WHERE step == 1 @@{ step <- 2; "
            + again
            + " @@}"
    }

let private retiring: (string * Chain * string) list =
    let anew = "PUBLISH [ME, D, NOONE] Note(1) CITING [_, _, D] Ev;"

    let kept (c: Chain) : Chain =
        { c with
            Need = c.Need + " !KNOWN [_, _, ME] Ev(1) &&"
        }

    let ofLiar (c: Chain) : Chain =
        { c with
            Faults = lying.Faults
            Model = lying.Model
        }

    let holding (pattern: string) : Chain =
        { ofLiar (later $"RETIRE {pattern} Ev;" cites) with
            Hear = "[_, _, D] Ev"
        }

    [
        "the reader retires the evidence", sweeping "[_, _, _]" "", "violated"
        "the reader retires only what it verifies", sweeping "[_, ME, _]" "", "holds"
        "a liar makes the reader a verifier", ofLiar (sweeping "[_, ME, _]" ""), "violated"
        "another carrier brings it back", sweeping "[_, _, _]" anew, "holds"
        "the same carrier is not sent again", sweeping "[_, _, _]" cites, "violated"
        "the same carrier after its RETIRE", sweeping "[_, _, _]" ("RETIRE [ME, _, _] Note; " + cites), "holds"
        "a kept statement is retired", kept (sweeping "[_, _, _]" ""), "violated"
        "a kept statement is cited again", kept (sweeping "[_, _, _]" anew), "holds"
        "a lie that passes a stricter RETIRE", holding "[_, ME, M UNION D]", "violated"
        // Only a lie that the reader can audit passes the RETIRE, and that one has been cited.
        "a lie that is either kept or cited",
        { ofLiar (later "PUBLISH [ME, D, NOONE] Note(0) CITING [_, _, D] Ev; RETIRE [_, _, D] Ev;" "") with
            Hear = "[_, ME, NOONE] Ev"
            Relay =
                "TRANSITION Keep WHEN [_, ME, NOONE] Ev WHERE step == 1 @@{ step <- 2; PUBLISH [ME, D, D] Ev(0); @@}"
            Start = "m.step > 0"
        },
        "holds"
    ]

/// The program that is live thanks to its citation, with that citation replaced.
let withCitation (citing: string) : string = text { lying with Pass = note citing }

/// The cases in which a trigger can use a retired lie that nobody cited to its node, so that the RETIRE check fails first.
let usingRetiredLies: Set<string> =
    set
        [
            "CITING: a liar makes the reader a verifier"
            "CITING: a lie that is either kept or cited"
        ]

/// Every case: name, program, verdict.
let all: (string * string * string) list =
    [
        for name, c, verdict in single @ quorums @ ending @ retiring do
            "CITING: " + name, text c, verdict
    ]
