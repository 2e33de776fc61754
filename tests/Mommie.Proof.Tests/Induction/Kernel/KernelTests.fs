/// A search that cheats gets no theorem.
module Mommie.Proof.Tests.Induction.KernelTests

open System
open Expecto
open Mommie.Core.Model.Tree
open Mommie.Proof
open Mommie.Induction
open Mommie.Induction.Claims
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Obligations
open Mommie.Induction.Facts
open Mommie.Testing
open Mommie.Seeding

/// `Natural` holds, and the others do not. `Never` is preserved by every step, and `Small` by none.
let private source: string =
    """PROGRAM T ROLE Peer P; CONST Int limit;
NODE Peer IN P {
  VAR Int n <- 0; VAR SET<Peer> ayes <- {}; VAR SET<Peer> noes <- {}; VAR SET<Int> seen <- { 0 };
  INPUT add(Int k);
  TRANSITION Add ON add(k) @@{ n <- n + 1; seen <- seen UNION { k }; @@}
}
INVARIANT Natural : FORALL p IN P : p.n >= 0
INVARIANT Small : FORALL p IN P : p.n <= 0
INVARIANT Never : FORALL p IN P : p.n >= 1
INVARIANT Rich : FORALL p IN P : (1 IN CLOSURE t IN 0 .. 5 FROM { 0 } : p.seen)
  => COUNT(p.ayes) > COUNT(p.noes) + MAX(p.seen UNION { 2 }) || (SORT x IN p.seen BY x) == SEQ{ 3 }
"""

let private theoryOf (program: Program) : Theory =
    Theory(Mommie.Core.Semantics.Lowering.forProver program)

let private plain () : Theory =
    theoryOf (Mommie.Proof.Tests.Support.program source)

let private dutiesOf (theory: Theory) (name: string) : Duty list =
    (theory.DutiesOf(theory.Named name)).Value |> List.collect (snd >> _.Value)

/// The facts of a query, after the search has had its way with it. The search gets the terms that the query has met.
let private factsOf (theory: Theory) (subject: Subject) (search: Query -> ResizeArray<Term> -> Fact list) : Fact list =
    let told, met = ResizeArray<Fact>(), ResizeArray<Term>()
    let query = Query(theory, subject, "q1.", told.Add, met.Add)
    let switches = query.Start() @ search query met
    switches @ List.ofSeq told

/// Assumes the invariants, at each constant of the duty.
let private assuming (theory: Theory) (names: string list) (duty: Duty) : Fact list =
    factsOf theory (Subject.Duty(duty, [])) (fun query _ ->
        [
            for invariant in theory.System.Invariants |> List.filter (fun i -> List.contains i.Name names) do
                yield!
                    Option.toList (
                        query.Assume(Hypothesis.Holds(Conjecture.Written invariant.Name), invariant.Formula)
                    )

                let violation = neg invariant.Formula

                for _, constant in duty.Names do
                    query.Derive(Schemas.instance violation [ for var in boundBy violation.Op -> var, constant ])
                    |> ignore
        ])

/// Whether the solver refutes the facts.
let private submit (ledger: Theorems.Ledger) (facts: Fact list) : bool =
    match Solver.find Solver.InProcess with
    | Error reason -> skiptest reason
    | Ok found ->
        use solver = found
        (snd (ledger.Check(solver, [], [ "a duty", facts ]))).IsNone

/// The ledger after an attempt at each duty of each claim, from the given invariants.
let private attempted (theory: Theory) (attempts: (string * string list) list) : Theorems.Ledger =
    let ledger = Theorems.Ledger(theory, [], "")

    for name, assumed in attempts do
        dutiesOf theory name
        |> List.iter (assuming theory assumed >> submit ledger >> ignore)

    ledger

let private isProved (name: string) (ledger: Theorems.Ledger) : bool =
    (ledger.Conclude(Claim.Invariant name)).IsSome

/// Replaces one subterm by another of its sort, as `Closures.unlike` does.
let private mutated (random: Random) (terms: Term[]) : Term =
    let whole = Array.randomChoiceWith random terms
    let part = List.randomChoiceWith random (subterms whole)
    let others = terms |> Array.filter (fun term -> term.Sort = part.Sort)

    let other =
        if others.Length = 0 then
            part
        else
            Array.randomChoiceWith random others

    whole |> replace (fun inner -> if inner = part then Some other else None)

let private proposals: Test list =
    [
        oracleTest Campaigns.Invariants Tier.quick "mutated terms never refute a duty that a run satisfies" {
            let theory = plain ()
            let duty = List.last (dutiesOf theory "Rich")

            let isRefuted (subject: Subject) (seed: int) : bool =
                factsOf theory subject (fun query met ->
                    let random, terms = Random seed, met.ToArray()

                    for _ in 1..100 do
                        let term = mutated random terms
                        let values = [ for var in boundBy term.Op -> var, mutated random terms ]
                        query.Derive(Schemas.instance term values) |> ignore
                        query.Observe term |> ignore

                    [])
                |> submit (Theorems.Ledger(theory, [], ""))



            Expect.exists
                [ 1..12 ]
                (isRefuted (Subject.Formula duty.Formula))
                "they refute a query that takes terms on trust"

            Draw.map 12 1 (fun seed -> Expect.isFalse (isRefuted (Subject.Duty(duty, [])) seed) "refuted")
            |> ignore
        }

        test "no proposal names a future Skolem constant, or weighs by any map" {
            let theory = plain ()

            let query =
                Query(theory, Subject.Duty(List.last (dutiesOf theory "Small"), []), "q1.", ignore, ignore)

            let any =
                Symbol(Meaning.Constant "debts", [], Sort.Map(Sort.Principal, Sort.Int), [])

            let forged =
                Symbol(Meaning.Constant "someone", [], Sort.Principal, [ Mommie.Core.Model.Types.TRole "Peer" ])

            Expect.isFalse (query.Observe(apply forged [])) "a symbol that the program lacks"
            Expect.isTrue (query.Observe(number 7L)) "a numeral"
            Expect.isFalse (query.Observe(auxiliary "w!1" Sort.Principal)) "the constant"

            Expect.isFalse
                (query.Observe(atLeast (Measure.Weight any) (Var("p", Sort.Principal)) yes (number 1L)))
                "the map"
        }

        test "a lemma holds no choice and no auxiliary symbol" {
            for term in [ specified (Var("x", Sort.Bool)) no; auxiliary "goal0.p" Sort.Bool ] do
                Expect.isNone (plain().DutiesOf(Conjecture.Derived term)) "its duties"
        }
    ]

let private conclusions: Test list =
    [
        for what, attempts, expected in
            [
                "an inductive claim is proved", [ "Natural", [ "Natural" ] ], true
                "an open step is noticed", [ "Small", [ "Small" ] ], false
                "the initial state assumes nothing",
                [ "Never", [ "Never"; "Small" ]; "Small", [ "Never"; "Small" ] ],
                false
                "a lemma without a proof is noticed", [ "Small", [ "Small"; "Never" ] ], false
            ] do
            test what { Expect.equal (attempted (plain ()) attempts |> isProved (fst attempts.Head)) expected "proved" }

        test "an unknown name is not proved for want of duties" {
            Expect.isFalse (attempted (plain ()) [] |> isProved "Missing") "proved"
        }

        test "a corollary does not follow from itself" {
            let theory = theoryOf (Attempts.combined source "PROOF OF T COROLLARY Small")
            let ledger = attempted theory [ "Small", [ "Small" ] ]
            Expect.isSome (ledger.Remember(dutiesOf theory "Small")) "its duties are refuted"
            Expect.isFalse (isProved "Small" ledger) "proved"
        }

        test "facts of another query refute no duty" {
            let theory = plain ()
            let ledger = attempted theory []
            let absurd = factsOf theory (Subject.Formula no) (fun _ _ -> [])

            for duty in dutiesOf theory "Small" do
                Expect.isTrue (submit ledger (assuming theory [] duty @ absurd)) "the facts are contradictory"

            Expect.isFalse (isProved "Small" ledger) "proved"
        }

        test "a cached duty does not outlive a ghost whose type it used" {
            let text =
                "PROGRAM T ROLE Worker W; ROLE Spare S; NODE Worker IN W { VAR Int n <- 0; INPUT tick(); ON tick() @@{ n <- n + 1; @@} }
                 INVARIANT Backed : FORALL w IN W : w.n > 0 => S != {}"

            let check (cache: string) (items: string) : Outcome.Result =
                Attempts.check
                    { Attempts.plain with Cache = cache }
                    (Attempts.combined text $"PROOF OF T\n{items}\nLEMMA Backed")
                    [ "Backed" ]

            let first = check "" "GHOST VAR Spare g <- ORDER(S)[0];\nLEMMA First : g IN S"
            Expect.all first.Obligations (fun o -> o.Lemma <> "Backed" || o.Status.IsHolds) "its own obligations hold"
            Expect.isEmpty (Attempts.provedIn (check first.Cache "")) "without the ghost"
        }

        test "a cached duty still rests on what it assumed" {
            let first, second = plain (), plain ()

            let cached =
                (attempted first [ "Small", [ "Small"; "Never" ] ]).Remember(dutiesOf first "Small")

            let cache, ledger =
                Cache.read (Cache.print (Map [ cached.Value ])), attempted second []

            let recall (names: string list) =
                ledger.Recall(cache, dutiesOf second "Small", List.map (Conjecture.Written >> Hypothesis.Holds) names)

            Expect.isNone (recall [ "Small" ]) "without one hypothesis"
            Expect.isSome (recall [ "Small"; "Never" ]) "with both"
            Expect.isFalse (isProved "Small" ledger) "proved"
        }
    ]

[<Tests>]
let tests: Test = testList "the kernel" (proposals @ conclusions)
