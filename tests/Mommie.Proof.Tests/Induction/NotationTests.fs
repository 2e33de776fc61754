/// Derived lemmas are printed as formulas that a proof file accepts.
module Mommie.Proof.Tests.Induction.NotationTests

open Expecto
open Mommie.Core.Model.Tree
open Mommie.Induction
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas

let private source: string =
    """PROGRAM Notes
ROLE Home H;
ROLE Cache C;
TYPE Value;
ENUM Colour { Red, Green }
RECORD Pair { Int n; Value v; }
RECORD Offer { Pair pair; OPTION<Value> last; }
RECORD Flag { Bool up; Colour colour; }
RECORD Say { Int s; }
RECORD Vote { Int n; Int own; }
NODE Home IN H {
  VAR Int total <- 0;
  INPUT offer(Cache c, Int n, Value v);
  TRANSITION Send ON offer(c, n, v) @@{ PUBLISH [ME, c, NOONE] Offer(Pair(n, v), SOME(v)); PUBLISH [ME, C, NOONE] Flag(TRUE, Red); @@}
  TRANSITION Tally WHEN [q C >= 2, ME, NOONE] Vote m {{ own == *owns; }} @@{ total <- total + 1; @@}
}
NODE Cache IN C {
  VAR Int seen <- 0;
  VAR SET<Pair> pairs <- {};
  VAR OPTION<Pair> chosen <- NIL;
  TRANSITION Take WHEN [_, ME, NOONE] Offer o @@{ seen <- o.pair.n; pairs <- pairs UNION { o.pair }; PUBLISH [ME, H, NOONE] Vote(seen, 1); @@}
  TRANSITION Tell WHERE seen > 0 @@{ PUBLISH [ME, H, NOONE] Say(seen); @@}
}
"""

let private program: Lazy<Program> =
    lazy (Attempts.combined source "PROOF OF Notes")

let private state (meaning: Meaning) (arguments: Term list) : Term =
    apply
        (Vocabulary.stateSymbols program.Value
         |> List.find (fun symbol -> symbol.Meaning = meaning))
        arguments

let private value: Sort = Sort.Opaque "Value"
let private named (name: string) (sort: Sort) : Term = variable (Var(name, sort))
let private i: Term = named "i" Sort.Principal
let private p: Term = named "p" Sort.Principal
let private n: Term = named "n" Sort.Int
let private v: Term = named "v" value
let private w: Term = named "w" value
let private last: Term = named "last" (Sort.Option value)
let private up: Term = named "up" Sort.Bool
let private colour: Term = named "colour" (Sort.Enum "Colour")
let private isPositive (term: Term) : Term = less (number 0L) term

let private pair (fields: Term list) : Term =
    construct (Vocabulary.constructorsOf program.Value (Sort.Record "Pair")).Head fields

let private print (formula: Term) : string * string list =
    Notation.lemma program.Value (forall formula.Free formula)

/// Each formula holds for all values of its variables.
let private cases: (string * (unit -> Term) * string) list =
    [
        "a firing that binds part of a record",
        (fun () ->
            implies
                (state (Meaning.Published "Vote") [ i; n; n ])
                (implies
                    (Vocabulary.hasRole "Home" p)
                    (state (Meaning.Fired("Home", "Tally")) [ p; construct (tupleOf [ Sort.Int ]) [ n ] ]))),
        "EXISTS x IN p.Tally : x.n == m.n"

        "a variable that only such a firing bounds",
        (fun () ->
            implies
                (state (Meaning.Fired("Home", "Tally")) [ p; construct (tupleOf [ Sort.Int ]) [ n ] ])
                (isPositive n)),
        "FORALL p IN HONEST(H), x IN p.Tally : x.n > 0"

        "a verifier's variable",
        (fun () ->
            implies
                (state (Meaning.Addressed "Offer") [ i; p; named "pair" (Sort.Record "Pair"); last ])
                (isPositive (state (Meaning.Variable("Cache", "seen")) [ p ]))),
        "p IN C, m IN"

        "a field with the name of the usual binder",
        (fun () -> implies (state (Meaning.Published "Say") [ i; n ]) (atMost (scale -1L (scale -1L n)) (number 7L))),
        "Say s2 } : m.s <= 7"

        "a Bool and an ENUM",
        (fun () -> implies (Vocabulary.hasRole "Home" i) (state (Meaning.Published "Flag") [ i; up; colour ])),
        "up IN { FALSE, TRUE }, colour IN { Red, Green }"

        "variables in a record and a SOME of a statement",
        (fun () ->
            implies
                (state (Meaning.Published "Offer") [ i; pair [ n; v ]; construct (someOf value) [ w ] ])
                (conj [ isPositive n; equal v w ])),
        "m.last != NIL => m.pair.n > 0 && m.pair.v == VALUE(m.last)"

        "variables that an equation determines",
        (fun () ->
            implies
                (conj
                    [
                        Vocabulary.hasRole "Cache" p
                        equal
                            (state (Meaning.Variable("Cache", "chosen")) [ p ])
                            (construct (someOf (Sort.Record "Pair")) [ pair [ n; v ] ])
                    ])
                (isPositive n)),
        "FORALL p IN C : p.chosen != NIL => VALUE(p.chosen).n > 0"

        "variables in a member of a set",
        (fun () -> implies (state (Meaning.Variable("Cache", "pairs")) [ p; pair [ n; v ] ]) (isPositive n)),
        "FORALL p IN HONEST(C), x IN p.pairs : x.n > 0"
    ]

[<Tests>]
let tests: Test =
    testList
        "the notation of lemmas"
        [
            for what, formula, expected in cases do
                test what {
                    let text, unbounded = print (formula ())
                    Expect.stringContains text expected "the text"
                    Expect.isEmpty unbounded "names without a range"
                    Attempts.combined source $"PROOF OF Notes\nLEMMA L : {text}" |> ignore
                }

            test "a name that ranges over a whole type is reported" {
                let formula =
                    implies (Vocabulary.hasRole "Cache" i) (state (Meaning.Published "Vote") [ i; n; n ])

                Expect.equal (snd (print formula)) [ "n" ] "the names"
            }
        ]
