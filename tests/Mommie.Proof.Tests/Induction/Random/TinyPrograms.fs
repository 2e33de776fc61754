/// Random programs of one or two steps, full of values that the prover specifies instead of computing: CLOSURE, COUNT, WEIGHT, MIN,
/// MAX, CHOOSE, SORT and stored collections. A specification that no value meets proves anything, even where it is not evaluated.
///
/// Every invariant is about the state after `Go`, so a single wrong obligation usually completes a false proof.
module Mommie.Proof.Tests.Induction.TinyPrograms

open System
open Mommie.Proof.Tests.Induction.Choices
open Mommie.Proof.Tests.Induction.Grammar

let private values: (string * Rule) list =
    [
        // The encoding has numerals of its own, mostly 0 and 1, which must not be confused with the program's.
        "numeral", flat [ "0"; "0"; "1"; "1"; "2"; "3" ]
        "atom", flat [ "<numeral>"; "<numeral>"; "<local>"; "~i" ]
        "extremum", flat [ "MIN"; "MAX" ]
        "size", flat [ "COUNT(<peers>)"; "COUNT(<peers>)"; "WEIGHT(<peers>, stake)" ]
        "closure", flat [ "(CLOSURE # IN <universe> FROM <start> : <successors#>)" ]
        "universe", flat [ "0 .. 2"; "0 .. 3"; "DOMAIN(~edges)"; "<set>" ]
        // Most graphs and searches begin at 0, so that a closure often has members beyond its start.
        "root", flat [ "0"; "0"; "0"; "<numeral>" ]
        "start", flat [ "{ <root> }"; "{ <root> }"; "{ <root> }"; "{ <atom> }"; "<set>" ]
        "successors",
        flat
            [
                "GET(~edges, <local>, {})"
                "GET(~edges, <local>, {})"
                "{ <local> + <numeral> }"
                "~s"
                "<set>"
            ]

        "int",
        {
            Leaves = [ "<atom>" ]
            Branches =
                [
                    "<size>"
                    "COUNT(<set>)"
                    "<extremum>(<set> UNION { <atom> })"
                    "(IF ~s == {} THEN <atom> ELSE <extremum>(~s))"
                    "(CHOOSE # IN <set> UNION { 3 } : # >= 3)"
                    "(IF COUNT(~s) == 1 THEN (CHOOSE # IN ~s : TRUE) ELSE <atom>)"
                    "(IF ~s == {} THEN <atom> ELSE (CHOOSE # IN ~s : FORALL rival# IN ~s : rival# <compare> #))"
                    "(CHOOSE # IN ~s : # > <atom> && (FORALL rival# IN ~s : rival# > <numeral> => # <= rival#))"
                    "LEN(<seq>)"
                    "APPEND(<seq>, <atom>)[0]"
                    "(<int> + <numeral>)"
                ]
        }

        "set",
        {
            Leaves = [ "~s"; "~s"; "~kept.1"; "{ <atom> }"; "{ <atom>, <atom> }"; "(<atom> .. 2)" ]
            Branches =
                [
                    "<closure>"
                    "(<set> UNION { <int> })"
                    "(<set> MINUS <set>)"
                    "{ # | # IN <set>, # <compare> <atom> }"
                    "{ # + <numeral> | # IN <set> }"
                    "GET(~edges, <atom>, <set>)"
                ]
        }

        "seq",
        {
            Leaves = [ "~log"; "SEQ{ <atom> }" ]
            Branches =
                [
                    "(SORT # IN <set> BY #)"
                    "(SORT # IN <set> BY <atom#>, 0 - #)"
                    "APPEND(<seq>, <int>)"
                ]
        }

        "peers",
        {
            Leaves = [ "~ayes"; "~noes" ]
            Branches =
                [
                    "P"
                    "(<peers> UNION { chief })"
                    "(P MINUS <peers>)"
                    "(~ayes INTERSECT ~noes)"
                ]
        }
    ]

let private conditions: (string * Rule) list =
    [
        "compare", flat [ "=="; "!="; "<"; "<="; ">"; ">=" ]
        "not", flat [ ""; "!" ]
        "literal", flat [ "<not>(<fact>)" ]
        "reached", flat [ "1 IN <closure>"; "1 IN <closure>"; "2 IN <closure>"; "<atom> IN <closure>" ]

        "fact",
        flat
            [
                "<int> <compare> <int>"
                "<int> <compare> <int>"
                "<size> <compare> <size>"
                "<size> <compare> <size>"
                "<size> <compare> <int>"
                "<int> IN <set>"
                "<set> SUBSETEQ <set>"
                "FORALL # IN <set> : # <compare> <int>"
                "~log == <seq>"
                "~kept == (<set>, <int>)"
            ]

        "claim",
        flat
            [
                "<literal>"
                "<literal> || <literal>"
                "<reached> => <literal>"
                "<reached> => <literal>"
                "<not>(<reached>) || <literal>"
            ]

        "statement",
        flat
            [
                "i <- <int>;"
                "s <- <set>;"
                "edges[<atom>] <- <set>;"
                "log <- <seq>;"
                "kept <- (<set>, <int>);"
                "noes <- <peers>;"
                "IF (<literal>) { i <- <atom>; }"
            ]
    ]

/// Parts of the shapes with which 0.4.0 proved false claims.
let private pitfalls: (string * Rule) list =
    [
        // A quorum of no issuers would match infinitely many statements, and a quorum's map has any value outside it.
        "matches",
        flat
            [
                "{ #.n | PUBLISHED [P >= ~i, _, _] Vote # }"
                "{ #[chief] | PUBLISHED [q# P >= 1, _, _] Vote(*#) }"
                "{ GET(#, chief, <atom>) | PUBLISHED [q# P >= 1, _, _] Vote(*#) }"
            ]

        "beyond",
        flat
            [
                "MAX(<matches> UNION { <numeral> }) + 1"
                "MIN(<matches> UNION { <numeral> }) - 1"
            ]
        "threshold", flat [ "threshold()"; "threshold() - <numeral>" ]
        "survivors", flat [ "COUNT(HONEST(P))"; "COUNT(CORRECT(P))" ]
        "divisor", flat [ "x.n"; "(x.n - 2)" ]

        "assumption",
        flat
            [
                "COUNT(P) == k * k + 1"
                "FORALL # IN 0 .. k : # <= COUNT(P) + <numeral>"
                "FORALL # IN P : GET(stake, #, 0) <= k + 1"
                "COUNT({ # | # IN P, # != chief }) == k"
            ]
    ]

let private rules: Map<string, Rule> = Map(values @ conditions @ pitfalls)

/// What one kind of program adds to the common text. Each part is a template.
type private Theme =
    {
        Declarations: string
        Members: string
        /// at the end of `Go`
        Body: string
        Claims: string list
        Model: string
        /// the contents of a proof file
        Proof: string option
    }

let private plain: Theme =
    {
        Declarations = ""
        Members = ""
        Body = ""
        Claims = List.replicate 10 "<claim>"
        Model = ""
        Proof = None
    }

let private voting: Theme =
    { plain with
        Declarations = "RECORD Vote { Int n; }"
        Body = "PUBLISH [ME, P, NOONE] Vote(<atom>);"
        Claims = []
    }

/// Themes whose invariants may be false.
let private falsehoods: Theme list =
    [
        { plain with
            Declarations = "ASSUME <assumption>;"
        }

        { plain with
            Declarations = "ROLE Backup B; EXTERN PURE Backup backupFor(Int key);"
            Members = "VAR SET<Backup> copies <- {};"
            Body = "IF (B != {}) { copies <- copies UNION { backupFor(<int>) }; }"
            Claims =
                [
                    "~copies != {} || <literal>"
                    "COUNT(~copies) <compare> <int>"
                    "(B != {} && backupFor(<atom>) IN B) || <literal>"
                ]
            Model = "B = {};"
        }

        { voting with
            Members = "VAR (SET<Peer>, MAP<Peer, Int>) note <- ({}, MAP{});"
            Claims =
                [
                    "IF ~i > 0 THEN <not>(PUBLISHED [P >= ~i, _, _] Vote(<beyond>)) ELSE <literal>"
                    "IF ~i > 0 THEN <beyond> <compare> <atom> ELSE <literal>"
                    "IF k > 1 THEN ~note != ({ r }, MAP{ r: 0, chief: <beyond> }) ELSE <literal>"
                ]
        }

        // These can only be undefined, by a quorum size below 1.
        { voting with
            Declarations = voting.Declarations + " FAULTS { P BYZANTINE AT MOST 1; }"
            Claims = List.replicate 3 "(PUBLISHED [P >= <survivors> - <numeral>, _, _] Vote(<atom>)) || ~done"
        }

        // Only `save` is a snapshot, although the other READS have its type.
        { plain with
            Declarations =
                "EXTERN Int pay(Int n); EXTERN READS Int total(); EXTERN READS Int accounts();\n"
                + "EXTERN READS Int save(); EXTERN RESTORES load(Int saved);"
            Members = "VAR Int sum <- total(); VAR Int number <- accounts();"
            Body = "Int # <- save(); pay(v); IF (v == <numeral>) { load(#); } sum <- total(); number <- accounts();"
            Claims = []
            Model = "accounts() = 1;"
            Proof =
                Some(
                    "LEMMA Current : FORALL p IN P : p.sum == total(p.HISTORY) && p.number == accounts(p.HISTORY)\n"
                    + "COROLLARY Same : FORALL p IN P, q IN P : p.number == q.number => p.sum == q.sum"
                )
        }
    ]

/// Themes with a step that may have an evaluation error. None has an undefined UNTIL, which the checker does not refute.
let private errors: Theme list =
    [
        { voting with
            Declarations = voting.Declarations + " EXTERN PURE Int threshold();"
            Members = "TRANSITION Hear WHEN [P >= <threshold>, ME, NOONE] Vote @@{ i <- <atom>; @@}"
        }

        { voting with
            Declarations = "ROLE Other O; FAULTS { O BYZANTINE; } RECORD Share { Peer from; Int n; }"
            Members =
                "TRANSITION Hear WHEN [x.from, ME, NOONE] Share x {{ WHERE 6 / <divisor> <compare> <atom>; }} @@{ i <- 0; @@}"
            Body = "PUBLISH [ME, P, NOONE] Share(ME, 1);"
            Model = "O = { o1 };"
        }

        { voting with
            Members =
                "TRANSITION Drop WHERE done @@{ RETIRE [q P >= 1, ME, NOONE] Vote {{ n == COUNT(q) - <numeral>; }}; @@}"
        }

        { plain with
            Body = "FOREACH (# IN APPEND(log, <atom>)) { FOREACH (x IN <set> UNION { 3 }) { i <- x + <atom#>; } }"
            Claims = []
        }
    ]

/// Each variable's declaration, and an assignment after which the prover knows its value without any lemma.
let private variables: (string * string) list =
    [
        "Int i <- <numeral>", "i <- v;"
        "SET<Int> s <- {}", "s <- { <local>, <atom> };"
        "MAP<Int, SET<Int>> edges <- MAP{ 0: { <numeral> } }", "edges <- MAP{ <root>: { v } };"
        "SEQ<Int> log <- SEQ{}", "log <- SEQ{ <atom> };"
        "(SET<Int>, Int) kept <- ({ <numeral> }, <numeral>)", "kept <- ({ <atom> }, <atom>);"
        "SET<Peer> ayes <- {}", "ayes <- { ME };"
        "SET<Peer> noes <- {}", "noes <- { chief };"
    ]

/// The program of a seed, and its proof file if it has one. Every third seed takes the next theme.
let generate (seed: int) : string * string option =
    let random: Random = Random seed
    let expand: Scope -> string -> string = expander random rules
    let themes: Theme list = falsehoods @ errors

    let theme: Theme =
        if seed % 3 = 0 then
            themes[seed / 3 % themes.Length]
        else
            plain

    let inNode: Scope =
        {
            Owner = ""
            Locals = [ "k" ]
            Depth = 1
        }

    let members: string list =
        [ for declaration, _ in variables -> $"VAR {declaration};" ] @ [ theme.Members ]
        |> List.map (expand inNode)

    let body: string list =
        [
            for _, assignment in variables do
                if chance random 60 then
                    assignment
            "<statement>"
            theme.Body
        ]
        |> List.map (expand { inNode with Locals = [ "v" ] })

    let claims: string list =
        [
            for claim in theme.Claims ->
                expand
                    { inNode with
                        Owner = "r."
                        Depth = if chance random 20 then 2 else 1
                    }
                    $"FORALL r IN HONEST(P) : r.done => ({claim})"
        ]

    $$"""PROGRAM Tiny
ROLE Peer P;
CONST Int k;
CONST Peer chief;
CONST MAP<Peer, Int> stake;
{{expand inNode theme.Declarations}}
NODE Peer IN P {
  INPUT go(Int v);
  VAR Bool done <- FALSE;
  {{String.concat "\n  " members}}
  TRANSITION Go ON go(v) WHERE !done
  @@{
    {{String.concat "\n    " body}}
    done <- TRUE;
  @@}
}
{{invariants claims}}
MODEL two { P = { p1, p2 }; k = 1; chief = p1; stake = MAP{ p1: 2, p2: {{random.Next 2}} }; INT 0 .. 2; {{theme.Model}} }
""",
    theme.Proof |> Option.map (fun (lemmas: string) -> $"PROOF OF Tiny\n{lemmas}\n")
