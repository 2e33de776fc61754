/// Each schema of the kernel gives true formulas, whatever is proposed. Many of the proposals break a side condition.
module Mommie.Proof.Tests.Induction.SchemaTests

open System
open Expecto
open Mommie.Induction
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Values
open Mommie.Testing
open Mommie.Seeding

let private program: Lazy<Mommie.Core.Model.Tree.Program> =
    lazy Mommie.Proof.Tests.Support.program "PROGRAM T ROLE Peer P;"

let private symbol (name: string) (result: Sort) (arguments: Term list) : Term =
    apply (Symbol(Meaning.Pure name, arguments |> List.map _.Sort, result, [])) arguments

/// Draws the parts of a proposal.
[<Sealed>]
type private Proposer(random: Random) =
    member _.Among(items: 'a list) : 'a = List.randomChoiceWith random items

    member _.UpTo(most: int, make: unit -> 'a) : 'a list =
        List.init (random.Next(most + 1)) (ignore >> make)

    member _.Constant(sort: Sort) : Term =
        symbol $"{sortName sort}{random.Next 3}" sort []

    member this.Literal(terms: Term list) : Term =
        let atom = symbol $"r{random.Next 3}" Sort.Bool [ this.Among terms ]
        this.Among [ atom; atom; neg atom ]

    member this.Condition(terms: Term list, depth: int) : Term =
        let var = Var("y", Sort.Int)

        match random.Next(if depth = 0 then 3 else 7) with
        | 0 -> this.Literal terms
        | 1 -> equal (this.Among terms) (this.Among(this.Constant Sort.Int :: terms))
        | 2 -> less (this.Among terms) (this.Among(number 2L :: terms))
        | 3 -> conj [ this.Condition(terms, depth - 1); this.Condition(terms, depth - 1) ]
        | 4 -> disj [ this.Condition(terms, depth - 1); this.Condition(terms, depth - 1) ]
        | 5 -> exists [ var ] (this.Condition(variable var :: terms, depth - 1))
        | _ -> forall [ var ] (this.Condition(variable var :: terms, depth - 1))

    member this.Measure() : Measure =
        let stake =
            Symbol(Meaning.Constant "stake", [], Sort.Map(Sort.Principal, Sort.Int), [])

        this.Among [ Measure.Heads; Measure.Weight stake ]

    member this.Quorum(measure: Measure) : Term =
        let p = Var("p", Sort.Principal)
        atLeast measure p (conj (this.UpTo(2, fun () -> this.Literal [ variable p ]))) (number (random.Next 6))

let private isValid (name: string) (count: int) (propose: Proposer -> Schemas.Valid) : Test =
    oracleTest Campaigns.Invariants Tier.quick name {
        let mutable accepted = 0

        for seed in Seeds.Draw count do
            let random = Random seed
            let formula = (propose (Proposer random)).Formula

            if formula <> yes then
                accepted <- accepted + 1
                Seeds.Judged()
                Expect.all [ 1..4 ] (fun _ -> FiniteModels.holds random formula) $"seed {seed}"

        if Seeds.AreFixed then
            Expect.isGreaterThan accepted (count / 10) "proposals that gave a formula"
    }

[<Tests>]
let tests: Test =
    testList
        "the kernel's schemas"
        [
            isValid "an instance" 1_000 (fun draw ->
                let vars = [ Var("a", Sort.Int); Var("b", Sort.Int) ]
                let body = conj [ for _ in 1..2 -> draw.Condition(List.map variable vars, 2) ]

                let value () : Term =
                    draw.Among
                        [
                            draw.Constant Sort.Int
                            number 1L
                            variable vars[1]
                            draw.Constant(Sort.Set Sort.Int)
                        ]

                Schemas.instance
                    (draw.Among [ exists vars body; exists vars body; forall vars body ])
                    [ draw.Among vars, value () ])

            test "merging the branches of an IF keeps their value" {
                for seed in 1..2_000 do
                    let random = Random seed
                    let draw = Proposer random

                    let test () : Term =
                        draw.Condition([ draw.Constant Sort.Int ], 1)

                    let sort = draw.Among [ Sort.Int; Sort.Bool ]

                    let updated (old: Term) : Term =
                        (old, draw.UpTo(2, test))
                        ||> List.fold (fun value at ->
                            let written =
                                if sort.IsBool then
                                    draw.Among [ yes; no ]
                                else
                                    draw.Constant sort

                            draw.Among [ ite at written value; ite at value written ])

                    let old, condition = updated (draw.Constant sort), test ()
                    let a, b = updated old, updated old

                    let same =
                        equal (termOf (merged condition (Scalar a) (Scalar b))) (ite condition a b)

                    Expect.isTrue (FiniteModels.holds random same) $"seed {seed}"
            }

            isValid "extensionality" 1_000 (fun draw ->
                let sort =
                    draw.Among [ Sort.Set Sort.Int; Sort.Seq Sort.Int; Sort.Map(Sort.Int, Sort.Int); Sort.Int ]

                Schemas.extensionality program.Value (draw.Constant sort) (draw.Constant sort))

            isValid "the counting inequality" 20_000 (fun draw ->
                let usual = draw.Measure()

                let quorum () : Term =
                    draw.Quorum(draw.Among [ usual; usual; usual; draw.Measure() ])

                Schemas.counting
                    {
                        Inside = draw.UpTo(3, quorum)
                        Outside = draw.UpTo(2, quorum)
                        Universe = List.tryHead (draw.UpTo(2, quorum))
                    }
                    (draw.UpTo(2, fun () -> draw.Constant Sort.Principal)))

            isValid "distinct members" 500 (fun draw ->
                Schemas.members (draw.Quorum(draw.Measure())) (draw.Among [ -1 .. 3 ]))

            isValid "arithmetic" 500 (fun draw ->
                let x, y = draw.Among [ -7L .. 7L ], draw.Among [ -3L .. 3L ]
                let meaning = draw.Among [ Meaning.Product; Meaning.Quotient; Meaning.Remainder ]

                Schemas.arithmetic
                    (Vocabulary.nonlinear meaning (number x) (draw.Among [ number y; draw.Constant Sort.Int ]))
                    (x, y))

            isValid "induction over a closure" 500 (fun draw ->
                let some () : Lambda =
                    lambda "x" Sort.Int (fun x -> draw.Condition([ x ], 1))

                let steps: Traversals.Table =
                    {
                        Keys = some ()
                        Entry = fun x -> Scalar(symbol "next" (Sort.Set Sort.Int) [ x ])
                    }

                let closure =
                    (domainOf (Traversals.closure program.Value (some ()) steps)).Body.Arguments[0]

                let any = Var("s", Sort.Set Sort.Int)
                let inhabited = specified any (isInhabited (domainOf (Scalar(variable any))))
                Schemas.induction (draw.Among [ closure; closure; inhabited ]) (some ()) (draw.Constant Sort.Int))
        ]
