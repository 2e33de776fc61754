/// ENUM cases with fields, and ordered tuples. Their false claims are among the cases of `FalseClaimTests`.
module Mommie.Proof.Tests.Induction.SumTests

open System
open System.IO
open System.Threading
open Expecto
open Mommie.Core.Model.Tree
open Mommie.Checking
open Mommie.Checking.Refutation
open Mommie.Proof.Tests
open Mommie.Induction
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Testing

let private load (name: string) : Program =
    Path.Combine(SpecsTests.specs, "..", "..", "tests", "cases", "proving", "sums", name + ".mommie")
    |> File.ReadAllText
    |> Support.program

let private statesOf (program: Program) : int64 =
    let result = Checker.check Result.defaults program program.Models.Head
    Expect.isNone result.Violation "a violation"
    result.DistinctStates

let private provedOf (program: Program) : Goal list =
    let samples = snd (quickScaled 25 CancellationToken.None program [])

    Goal.NoErrors
    :: [ for property in program.Properties -> Goal.Invariant property.Name ]
    |> Attempts.proved (TimeSpan.FromSeconds 60.0) samples program

/// Adds to a number that a Byzantine node sends, under a guard.
let private adder (guard: string) (body: string) : Program =
    Support.program
        $$"""PROGRAM Adder
ROLE Peer P;
FAULTS { P BYZANTINE; }
ENUM Op { Add(Int n, Int m), Other(Int k), Noop }
RECORD Say { Op op; Int a; Int b; }
FUNCTION Int first(Op o) = MATCH o { Add(n, _): n, ELSE: 0 };
NODE Peer IN P {
  VAR Int next <- 0;
  TRANSITION Hear WHEN [p P == 1, ME, NOONE] Say s WHERE {{guard}} @@{ next <- {{body}} + 9; @@}
}
"""

/// A guard, an operand, and whether a lie can make the operand overflow.
let private operands: (string * string * bool) list =
    [
        "TRUE", "first(s.op)", true
        "MATCH s.op { Add(n, _): n <= 9, ELSE: TRUE }", "first(s.op)", false
        "MATCH s.op { Add(_, m): m <= 9, Other(k): k <= 9, Noop: TRUE }", "first(s.op)", true
        "TRUE", "first(Add(s.a, 0))", true
        "TRUE", "first(Add(0, s.a))", false
        "(s.a, s.b) < (9, 9)", "s.a", false
        "(s.a, s.b) < (9, 9)", "s.b", true
        "!((s.a, s.b) < (9, 9))", "s.a", true
        "TRUE", "(LEAST x IN { s.a, s.b } BY x)", true
    ]

let private source: string =
    """PROGRAM Notes
ROLE Node N;
ENUM Op { Put(Int key, SET<Int> tags), Wrap(Inner inner), Noop }
ENUM Inner { Only(Node who) }
RECORD Ask { Op op; (Int, Node) ballot; }
NODE Node IN N {
  VAR Op last <- Noop;
  VAR (Int, Node) best <- (0, ME);
  TRANSITION Take WHEN [_, ME, NOONE] Ask m WHERE m.ballot > best @@{ last <- m.op; PUBLISH [ME, N, NOONE] Ask(last, best); @@}
}
"""

let private program: Lazy<Program> =
    lazy (Attempts.combined source "PROOF OF Notes")

/// The translation of a lemma, printed.
let private printed (text: string) : string =
    let combined = Attempts.combined source $"PROOF OF Notes\nLEMMA L : {text}"
    let env = Context.topLevel combined (Context.Log(fun () -> 1))
    fst (Notation.lemma combined (Expressions.formula env (List.last combined.Properties).Formula))

let private lemmas: (string * string) list =
    [
        "FORALL p IN N, q IN N : p.best <= q.best", "p.best <= q.best"
        "FORALL p IN N, q IN N : (1, p.best.1, p) < (q.best.1, 2, q)", "(q.best.1, 2, q) > (1, p.best.1, p)"
        "FORALL p IN N : MATCH p.last { Put: FALSE, ELSE: TRUE }", "MATCH p.last { Put: FALSE, ELSE: TRUE }"
        "FORALL p IN N : MATCH p.last { Put(k, _): k > 0, ELSE: TRUE }",
        "MATCH p.last { Put(key, _): key > 0, ELSE: TRUE }"
        "FORALL p IN N : MATCH p.last { Put(_, s): FORALL t IN s : t > 0, ELSE: TRUE }", "Put(_, tags)"
        "FORALL p IN N : MATCH p.last { Put(k, _): k, ELSE: 0 } >= 0", "MATCH p.last { Put(key, _): key, ELSE: 0 }"
        "FORALL p IN N : MATCH p.last { Noop: TRUE, Put: TRUE, Wrap(w): MATCH w { Only(n): n == p } }", "Wrap(inner)"
        "FORALL p IN N : p.last == Wrap(Only(p))", "p.last == Wrap(Only(p))"
    ]

[<Tests>]
let tests: Test =
    testList
        "sums and orders"
        [
            for name in [ "Store"; "Echoes"; "Lock" ] do
                testIn Tier.integration $"{name} is as easy to prove and to check as its encoding by hand" {
                    let sum, byHand = load name, load (name + "ByHand")
                    let expected = provedOf byHand
                    Expect.equal expected.Length (byHand.Properties.Length + 1) "the claims proved of the encoding"
                    Expect.equal (provedOf sum) expected "the claims proved of the program"
                    Expect.isLessThanOrEqual (statesOf sum) (statesOf byHand) "the states"
                }

            for guard, operand, overflows in operands do
                test $"whether a lie can make {operand} overflow where {guard}" {
                    let result =
                        Attempts.check Attempts.plain (adder guard operand) [ Claims.NoErrorsName ]

                    Expect.equal (not result.Overflows.Value.IsEmpty) overflows "a hazard"
                }

            for written, expected in lemmas do
                test $"a lemma is printed with {expected}" {
                    let text = printed written
                    Expect.stringContains text expected "the text"
                    Attempts.combined source $"PROOF OF Notes\nLEMMA L : {text}" |> ignore
                }

            test "a field that a lemma reads without a test counts against it in any other case" {
                let p = Var("p", Sort.Principal)

                let last =
                    Vocabulary.stateSymbols program.Value
                    |> List.find (fun symbol -> symbol.Meaning = Meaning.Variable("Node", "last"))

                let key =
                    select (Vocabulary.caseOf program.Value last.Result "Put") 0 (apply last [ variable p ])

                let lemma =
                    forall [ p ] (implies (Vocabulary.hasRole "Node" (variable p)) (atMost key (number 3L)))

                Expect.equal
                    (fst (Notation.lemma program.Value lemma))
                    "FORALL p IN N : MATCH p.last { Put(key, _): key <= 3, ELSE: FALSE }"
                    "the text"
            }
        ]
    |> testSequenced
