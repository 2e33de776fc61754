/// Digests, traversals, weights and patterns over several types. Each verdict was worked out by hand, and must not depend on a reduction.
module Mommie.Checking.Tests.ChainsAndStake

open Expecto
open Mommie.Core.Semantics
open Mommie.Checking.Tests.Programs
open Mommie.Testing

let private verdict (name: string) (expected: string) (text: string) : Test = test name { expect expected text }

let private constant (formula: string) : string =
    $$"""PROGRAM T ROLE Peer P;
RECORD Block { Int r; SET<DIGEST<Block>> parents; }
FUNCTION Block root() = Block(0, {});
FUNCTION Block child(Int r, Block parent) = Block(r, { DIGEST(parent) });
FUNCTION Block merge() = Block(3, { DIGEST(child(1, root())), DIGEST(child(2, root())) });
INVARIANT I : {{formula}}
MODEL m { P = { a }; }"""

let private expressions: Test list =
    [
        for formula in
            [
                "(CLOSURE x IN 0 .. 9 FROM { 1 } : { 2 * x }) == { 1, 2, 4, 8 }"
                "(CLOSURE x IN { 0, 1, 3 } FROM { 7 } : { x % 7, x + 1 }) == { 7, 0, 1 }"
                "(CLOSURE x IN 0 .. 2 FROM { 0 } : { (x + 1) % 3 }) == 0 .. 2"
                "(CLOSURE x IN 0 .. 2 FROM {} : 0 .. 2) == {}"
                "(CLOSURE x IN {} FROM { 1 } : { x + 1 }) == { 1 }"
                "(CLOSURE x IN { NIL } FROM { SOME(1) } : { NIL }) == { NIL, SOME(1) }"
                "(CLOSURE x IN {} FROM {} : { 1 }) == {}"
                "(SORT x IN -2 .. 1 BY -x) == SEQ{ 1, 0, -1, -2 }"
                "(SORT x IN 0 .. 3 BY x % 2, -x) == SEQ{ 2, 0, 3, 1 }"
                "WEIGHT({ 1, 3, 4 }, MAP{ 1: 5, 2: 7, 3: -1 }) == 4"
                "DIGEST(root()) == DIGEST(Block(0, {})) && DIGEST(root()) != DIGEST(Block(1, {}))"
                "merge() EXTENDS root() && merge() EXTENDS DIGEST(child(2, root())) && root() EXTENDS root()"
                "!(root() EXTENDS merge()) && !(child(2, root()) EXTENDS child(1, root()))"
            ] do
            verdict formula "holds" (constant formula)
        verdict "equal keys" "violated" (constant "LEN(SORT x IN 0 .. 2 BY x % 2) >= 0")
        verdict
            "a step that is undefined where the closure does not go"
            "violated"
            (constant "1 IN CLOSURE x IN 0 .. 1 FROM { 1 } : { 1 / x }")
    ]

/// The author knows a block outside INT, and LIES allows only that block's digest. No node tests for it, which would give it away.
let private gate (published: string) (opens: string) : string =
    $$"""PROGRAM T ROLE Author A; ROLE Gate G; ROLE Liar L;
FAULTS { L BYZANTINE; }
RECORD Block { Int r; OPTION<DIGEST<Block>> parent; }
RECORD Wrapped { SEQ<OPTION<Block>> blocks; }
RECORD Tree { OPTION<Tree> below; OPTION<Block> leaf; }
RECORD Named { DIGEST<Block> block; }
RECORD Key { DIGEST<Block> block; }
FUNCTION Block secret() = Block(7, NIL);
NODE Author IN A { INIT @@{ PUBLISH [ME, A, NOONE] {{published}}; @@} }
NODE Gate IN G {
  VAR Bool open <- FALSE;
  TRANSITION Open WHEN [L >= 1, ME, NOONE] Key @@{ open <- TRUE; @@}
}
INVARIANT Shut : FORALL g IN G : !g.open
MODEL m { A = { a }; G = { g1 }; L = { l }; INT 0 .. 0; DEPTH 0; LIES Key k {{"{{"}} WHERE {{opens}}; {{"}}"}} }"""

let private lies: Test list =
    let secret = "k.block == DIGEST(secret())"
    let other = "Named(DIGEST(Block(8, NIL)))"

    [
        verdict "an unseen digest is no lie" "holds" (gate other secret)
        verdict "nor is one inside a digest" "holds" (gate "Named(DIGEST(Block(8, SOME(DIGEST(secret())))))" secret)
        for published in
            [
                "secret()"
                "Named(DIGEST(secret()))"
                "Block(8, SOME(DIGEST(secret())))"
                "Wrapped(SEQ{ NIL, SOME(secret()) })"
                "Tree(SOME(Tree(SOME(Tree(NIL, SOME(secret()))), NIL)), NIL)"
            ] do
            verdict $"{published} reveals the digest" "violated" (gate published secret)
        verdict
            "a seen parent costs no DEPTH"
            "violated"
            (gate "secret()" "k.block == DIGEST(Block(0, SOME(DIGEST(secret()))))")
        verdict
            "a result for the junk digest becomes known"
            "violated"
            """PROGRAM T ROLE Gate G; ROLE Liar L; FAULTS { L BYZANTINE; }
TYPE Seal; RECORD Flag { Bool up; } RECORD Ask { DIGEST<Flag> flag; } RECORD Shown { Seal seal; }
EXTERN PURE Seal stamp(DIGEST<Flag> flag);
NODE Gate IN G {
  VAR SET<Seal> issued <- {};
  VAR Bool open <- FALSE;
  TRANSITION Issue WHEN [L >= 1, ME, NOONE] Ask a WHERE FORALL b IN { TRUE, FALSE } : a.flag != DIGEST(Flag(b))
  @@{ issued <- { stamp(a.flag) }; @@}
  TRANSITION Open WHEN [L >= 1, ME, NOONE] Shown s WHERE s.seal IN issued @@{ open <- TRUE; @@}
}
INVARIANT Shut : FORALL g IN G : !g.open
MODEL m { G = { g1 }; L = { l }; EXTERN FREE; }"""
        verdict
            "an invented parent costs DEPTH"
            "holds"
            (gate other "k.block == DIGEST(Block(0, SOME(DIGEST(Block(0, NIL)))))")
    ]

/// `speakers` vote, and the teller counts.
let private election (stake: string) (faults: string) (speakers: string) (trigger: string) : string =
    $$"""PROGRAM T ROLE Voter V; ROLE Teller T;
CONST MAP<Voter, Int> stake; CONST SET<Voter> early; CONST SET<Voter> late;
FAULTS { {{faults}} }
RECORD Vote { Int r; } RECORD Skip { Bool sure; Int r; }
NODE Voter IN V {
  INIT @@{
    IF (ME IN early) { PUBLISH [ME, T, NOONE] Vote(0); }
    IF (ME IN late) { PUBLISH [ME, T, NOONE] Skip(TRUE, 0); }
  @@}
}
NODE Teller IN T {
  VAR Bool won <- FALSE;
  TRANSITION Count {{trigger}} @@{ won <- TRUE; @@}
}
INVARIANT Lost : FORALL t IN T : !t.won
MODEL m { V = { a, b, c }; T = { t1 }; stake = MAP{ {{stake}} }; {{speakers}} INT 0 .. 0; }"""

let private weights: Test list =
    let stake = "a: 3, b: 1, c: 1"
    let quorum = "WHEN [V >= 3 BY stake, ME, NOONE] Vote v"
    let only (voters: string) : string = $"early = {{ {voters} }}; late = {{}};"

    [
        verdict "one heavy issuer is a quorum" "violated" (election stake "" (only "a") quorum)
        verdict "two light ones are not" "holds" (election stake "" (only "b, c") quorum)
        verdict "an omitted issuer weighs nothing" "holds" (election "b: 2" "" (only "a, b, c") quorum)
        verdict "one heavy liar is a quorum" "violated" (election stake "V BYZANTINE AT MOST 1;" (only "") quorum)
        verdict
            "a bound by weight excludes it"
            "holds"
            (election stake "V BYZANTINE AT MOST 2 BY stake;" (only "") quorum)
        verdict
            "and admits any number of weightless liars"
            "violated"
            (election "a: 3" "V BYZANTINE AT MOST 0 BY stake;" (only "") "WHEN [V >= 2, ME, NOONE] Vote v")
        verdict
            "a bound set is heavy enough"
            "holds"
            (election stake "" (only "a, b, c") "WHEN [q V >= 4 BY stake, ME, NOONE] Vote v WHERE WEIGHT(q, stake) < 4")
        verdict
            "and may be any such set"
            "violated"
            (election
                stake
                ""
                (only "a, b, c")
                "WHEN [q V >= 4 BY stake, ME, NOONE] Vote v WHERE COUNT(q) == 2 && WEIGHT(q, stake) == 4")
        for refused in [ "a: -1"; "a: 9223372036854775807, b: 1" ] do
            test $"the weights {refused} are refused" {
                Expect.stringStarts (word (check (election refused "" (only "a") quorum))) "undecided" "no verdict"
            }
    ]

let private unions: Test list =
    let either = "WHEN [V >= 2, ME, NOONE] (Vote | Skip) m WHERE m.r == 0"

    [
        verdict "issuers of different types add up" "violated" (election "" "" "early = { a }; late = { b };" either)
        verdict "an issuer of both counts once" "holds" (election "" "" "early = { a }; late = { a };" either)
        verdict "so does a liar" "holds" (election "" "V BYZANTINE AT MOST 1;" "early = {}; late = {};" either)
        verdict
            "LIES restricts each type"
            "holds"
            (election
                ""
                "V BYZANTINE;"
                "early = {}; late = {}; LIES Vote v {{ r == 1; }} LIES Skip s {{ r == 1; }}"
                either)
        verdict
            "but only its own"
            "violated"
            (election "" "V BYZANTINE;" "early = {}; late = {}; LIES Vote v {{ r == 1; }}" either)
    ]

/// A Byzantine source may vote at only one peer. Whoever has decided, all must decide.
let private spreading (peer: string) (faults: string) (body: string) : string =
    $$"""PROGRAM T ROLE Source S; ROLE Peer P;
FAULTS { S BYZANTINE; {{faults}} }
RECORD Vote { Int r; } RECORD Skip { Int r; }
NODE Source IN S { INIT @@{ PUBLISH [ME, P, P] Vote(0); PUBLISH [ME, P, P] Skip(0); @@} }
NODE Peer IN P {
  VAR Bool decided <- FALSE;
  {{peer}}
  WHERE !decided @@{ decided <- TRUE; {{body}} @@}
}
PROPERTY Spreads : FORALL p IN P, q IN CORRECT(P) : p.decided LEADSTO q.decided
MODEL m { S = { s1 }; P = { p1, p2 }; INT 0 .. 1; }"""

let private relays: Test list =
    let decide = "TRANSITION Decide WHEN [S >= 1, _, P] Vote v"
    let either = "TRANSITION Decide WHEN [S >= 1, _, P] (Vote | Skip) m"
    let relay = "RELAY [_, _, P] Vote {{ v; }} TO P;"

    [
        for name, expected, text in
            [
                "without a relay", "violated", spreading decide "" ""
                "RELAY", "holds", spreading decide "" relay
                "RELAY of something else", "violated", spreading decide "" "RELAY [_, _, P] Vote(v.r + 1) TO P;"
                "RELAY for each of a set",
                "holds",
                spreading decide "" "RELAY FORALL n IN 0 .. 1 : [_, _, P] Vote w {{ WHERE w.r == n; }} TO P;"
                "a relayer that may crash", "violated", spreading decide "P CRASH AT MOST 1;" relay
                "a relayer that retires",
                "violated",
                spreading ("TRANSITION Forget WHERE decided @@{ RETIRE [_, _, _] Vote; @@} " + decide) "" relay
                "a relayer that retires others",
                "holds",
                spreading ("TRANSITION Forget WHERE decided @@{ RETIRE [_, _, _] Vote(2); @@} " + decide) "" relay
                "GOSSIP", "holds", spreading ("GOSSIP Vote TO P; " + decide) "" ""
                "GOSSIP of a union", "holds", spreading ("GOSSIP Vote, Skip TO P; " + either) "" ""
                "GOSSIP of half a union", "violated", spreading ("GOSSIP Vote TO P; " + either) "" ""
            ] do
            test name { Expect.equal (word (check text)) expected "the verdict" }
    ]

/// The relayer holds `A(0, 0)` and `A(1, 1)`, which the target can get only from it.
let private forwarding (relayer: string) (awaited: string) : string =
    $$"""PROGRAM T ROLE Source S; ROLE Relayer M; ROLE Target T;
RECORD A { Int r; Int x; } RECORD B { Int r; }
NODE Source IN S { INIT @@{ PUBLISH [ME, M, ANYONE] A(0, 0); PUBLISH [ME, M, T] A(1, 1); @@} }
NODE Relayer IN M { VAR Bool done <- FALSE; {{relayer}} }
NODE Target IN T { VAR Bool got <- FALSE; TRANSITION Get WHEN [S >= 1, _, NOONE] {{awaited}} @@{ got <- TRUE; @@} }
PROPERTY Arrives : FORALL t IN T : EVENTUALLY t.got
MODEL m { S = { s1 }; M = { m1 }; T = { t1 }; }"""

let private exactness: Test list =
    let gossip (pattern: string) : string =
        $"GOSSIP A TO T; TRANSITION Use {pattern}"

    let filtered =
        gossip "WHEN [S >= 1, _, T] A a {{ r == *; x == *; WHERE a.r == 1; }} WHERE KNOWN [_, _, T] A(0, 0) || FALSE"

    let known =
        gossip "WHERE KNOWN [_, _, T] A a {{ WHERE a.r == 1; }} && (KNOWN [_, _, T] A(0, 0) || FALSE)"

    let united =
        gossip "WHEN [S >= 1, _, T] (A | B) a {{ r == *; WHERE a.r == 1; }} WHERE KNOWN [_, _, T] A(0, 0) || FALSE"

    let relay (pattern: string) : string =
        $"TRANSITION Use WHEN [S >= 1, _, T] (A | B) m @@{{ RELAY [_, _, T] {pattern} TO T; @@}}"

    let narrower =
        "GOSSIP A TO T; TRANSITION Wide WHEN [S >= 1, _, T] A WHERE KNOWN [_, _, T] A(1, 1) || FALSE @@{ done <- TRUE; @@}"
        + " TRANSITION Narrow WHEN [S >= 1, _, ANYONE] A WHERE done"

    [
        for name, expected, relayer, awaited in
            [
                "what a WHERE admits", "holds", filtered, "A(1, 1)"
                "not what it excludes", "violated", filtered, "A(0, 0)"
                "nor what a KNOWN excludes", "violated", known, "A(0, 0)"
                "what a union's WHERE admits", "holds", united, "(A | B)(1)"
                "not what that excludes", "violated", united, "(A | B)(0)"
                "a narrower pattern cancels nothing", "holds", narrower, "A(1, 1)"
                "a relayed statement counts for several types", "holds", relay "A(m.r, _)", "(A | B)"
                "a RELAY over several types", "holds", relay "(A | B) o {{ WHERE o.r == 1; }}", "A(1, 1)"
                "not what its WHERE excludes", "violated", relay "(A | B) o {{ WHERE o.r == 1; }}", "A(0, 0)"
                "nor what its fields exclude", "violated", relay "(A | B)(1)", "A(0, 0)"
                "one that is not relayed does not", "violated", relay "A(_, 2)", "(A | B)"
            ] do
            test name { Expect.equal (word (check (forwarding relayer awaited))) expected "the verdict" }
    ]

/// A node undoes a firing that publishes a value outside its field's type.
let private carrierTypes: Test =
    test "a carrier's fields have the types of its values" {
        let program =
            typed
                "PROGRAM T ROLE Replica R; ROLE Leader L SUBSET OF R; RECORD Vote { Leader l; Int r; }
NODE Replica IN R { INIT @@{ RELAY [_, _, R] Vote(ME, 1) TO R; @@} }"

        let carrier = program.Records |> List.find _.Origin.IsCarrier
        Expect.equal [ for f in carrier.Fields -> f.Name ] [ "r" ] "ME may be no leader"
    }

/// A RETIRE spares the new vote, although a pattern over several types cannot tell it from an older one.
let private sharedViews: Test list =
    let voting (members: string) : string =
        $$"""PROGRAM T ROLE Voter V; ROLE Teller T; RECORD Vote { Int r; Int x; } RECORD Skip { Int r; }
NODE Voter IN V { VAR Bool cleared <- FALSE; INIT @@{ PUBLISH [ME, T, NOONE] Vote(0, 0); @@} {{members}} }
NODE Teller IN T { VAR Bool hit <- FALSE; TRANSITION Go WHEN [V >= 1, ME, NOONE] (Vote | Skip) @@{ hit <- TRUE; @@} }
PROPERTY Told : FORALL t IN T : EVENTUALLY t.hit
MODEL m { V = { v1 }; T = { t1 }; }"""

    let retire, publish =
        "RETIRE [ME, _, _] Vote;", "PUBLISH [ME, T, NOONE] Vote(0, 1);"

    [
        for name, expected, members in
            [
                "only retired", "violated", "TRANSITION Clear @@{ " + retire + " @@}"
                "published after the RETIRE", "holds", "TRANSITION Again @@{ " + retire + publish + " @@}"
                "published before the RETIRE", "holds", "TRANSITION Again @@{ " + publish + retire + " @@}"
                "published in a later step",
                "holds",
                "TRANSITION Clear @@{ "
                + retire
                + " cleared <- TRUE; @@} TRANSITION Again WHERE cleared @@{ "
                + publish
                + " @@}"
            ] do
            test name { Expect.equal (word (check (voting members))) expected "the verdict" }
    ]

/// Comparing these item by item follows both to their ends.
let private longChains: Test =
    test "long chains are ordered without following them" {
        let link (inner: Value.Value) (_: int) : Value.Value =
            Value.record "Link" [| Value.some inner |]

        let chains =
            List.scan link (Value.record "Link" [| Value.nil |]) [ 1..200_000 ]
            |> List.chunkBySize 100
            |> List.map List.head

        Expect.sequenceEqual
            ((Value.set (List.rev chains)).Items |> Array.map _.Hash)
            (List.map (fun (chain: Value.Value) -> chain.Hash) chains)
            "shorter ones come first"
    }

[<Tests>]
let tests: Test =
    testList
        "chains and stake"
        [
            testList "expressions" expressions
            listIn Tier.integration "lies about digests" lies
            testList "weights" weights
            testList "several types" unions
            testList "relays" relays
            testList "what is relayed" exactness
            carrierTypes
            testList "shared views" sharedViews
            longChains
        ]
