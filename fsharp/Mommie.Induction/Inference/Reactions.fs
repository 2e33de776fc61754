/// The steps that handle one statement, branch by branch.
module internal Mommie.Induction.Reactions

open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.TransitionSystem
open Mommie.Induction.Templates

/// One way through a step's IFs.
type Branch =
    {
        Conditions: Term list
        /// the node's scalar variables that change, with their new values
        Writes: (Term * Term) list
    }

type Reaction =
    {
        Step: Step
        Statement: Term
        /// the rest of the trigger, without refraction
        Guard: Term list
        Branches: Branch list
    }

    member this.Me: Var = this.Step.Parameters.Head

    /// The statement's issuer and fields.
    member this.Received: Var list = List.except [ this.Me ] this.Statement.Free

let private mostBranches: int = 32

/// The term where the conditions hold.
let under (conditions: Term list) : Term -> Term =
    replace (fun term ->
        if not term.Sort.IsBool then None
        elif List.contains term conditions then Some yes
        elif List.contains (neg term) conditions then Some no
        else None)

/// The branches of the IFs in some values: the conditions of each, and the values there.
let rec branches (values: Term list) : (Term list * Term list) seq =
    match values |> List.tryFind _.Op.IsIte with
    | None -> [ [], values ]
    | Some choice ->
        let test = choice.Arguments[0]

        let take (side: int) (value: Term) : Term =
            if value.Op.IsIte && value.Arguments[0] = test then
                value.Arguments[side]
            else
                value

        seq {
            for side, condition in [ 1, test; 2, neg test ] do
                for conditions, taken in branches (List.map (take side) values) ->
                    conjuncts condition @ conditions, taken
        }

/// The conditions under which a step adds the tuple.
let additions (step: Step) (tuple: Term) : Term =
    disjuncts (after step tuple)
    |> List.filter (fun case -> not (List.contains tuple (conjuncts case)))
    |> disj

/// The statements that a step certainly publishes under the conditions.
let publishedUnder (system: TransitionSystem) (step: Step) (conditions: Term list) : Term list =
    [
        for symbol, _ in step.Updates |> List.filter (fst >> _.Meaning.IsPublished) do
            let statement = ofSymbol system.Program symbol

            for case in disjuncts (under conditions (additions step statement.Body)) do
                let values = List.choose (definitionIn statement.Holes) (conjuncts case)

                if values.Length = statement.Holes.Length && substitute values case = yes then
                    substitute values statement.Body
    ]

/// Whether the only state that the term reads is in variables.
let readsOnlyVariables (term: Term) : bool =
    symbolsOf term
    |> List.forall (fun read -> not read.IsState || read.Meaning.IsVariable || read.Meaning.IsKeys)

/// A node that takes only the statement with its current number can still count up to a higher one.
let relaxed (test: Term) : Term =
    match test.Op, test.Arguments with
    | Op.Equal, [| a; b |] when a.Sort.IsInt && a.ReadsState <> b.ReadsState ->
        if a.ReadsState then atMost a b else atMost b a
    | _ -> test

let hasQuorum (formula: Term) : bool =
    subterms formula |> List.exists _.Op.IsAtLeast

let private branchesOf (step: Step) : Branch list =
    let variables =
        [
            for symbol, _ in step.Updates do
                if symbol.Meaning.IsVariable && symbol.Parameters.Length = 1 then
                    apply symbol [ variable step.Parameters.Head ]
        ]

    [
        for conditions, values in Seq.truncate mostBranches (branches (List.map (after step) variables)) ->
            {
                Conditions = conditions
                Writes = List.zip variables values |> List.filter (fun (old, value) -> old <> value)
            }
    ]

let reactionsOf (system: TransitionSystem) : Reaction list =
    [
        for step in system.Steps |> List.filter (_.Evidence.HasBinder >> not) do
            match List.distinct (statementsOf step.Evidence) with
            | [ statement ] when statement.Arguments |> Array.forall _.Op.IsVariable ->
                {
                    Step = step
                    Statement = statement
                    Guard = List.filter readsOnlyVariables (conjuncts step.Guard)
                    Branches = branchesOf step
                }
            | _ -> ()
    ]
