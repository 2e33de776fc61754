/// Each symbol that a query adds has an interpretation that makes its facts true. That of a binder is the binder's value, that of a
/// Skolem constant is a witness if there is one, and that of a switch is the truth value of its formula.
module internal Mommie.Induction.Facts

open System.Collections.Generic
open Mommie.Proof.Ground
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Obligations

[<RequireQualifiedAccess; ReferenceEquality>]
type Subject =
    | Duty of Duty * Term list
    | Formula of Term

[<RequireQualifiedAccess>]
type Basis =
    | Nothing
    | Axiom of int
    | Background of Symbol
    | Hypothesis of Hypothesis

/// The identity of a query. Two queries may give one name to different things, so their facts must not meet.
[<ReferenceEquality>]
type Scope = { Theory: Theory; Subject: Subject }

[<Sealed>]
type Fact(scope: Scope, node: Node, basis: Basis) =
    member _.Scope: Scope = scope
    member _.Node: Node = node
    member _.Basis: Basis = basis

let dutyOf (theory: Theory) (facts: Fact list) : Duty option =
    match facts |> List.map _.Scope |> List.distinct with
    | [ { Subject = Subject.Duty(duty, _) } as scope ] when scope.Theory = theory -> Some duty
    | _ -> None

[<Sealed>]
type Entry(node: Node, shape: (Term * Term list) option) =
    member _.Node: Node = node
    member _.Shape: (Term * Term list) option = shape
    member val Facts: Term = yes with get, set
    member val Witnessed: Term option = None with get, set

[<Sealed>]
type Query(theory: Theory, subject: Subject, prefix: string, tell: Fact -> unit, meet: Term -> unit) =
    let scope = { Theory = theory; Subject = subject }
    let entries = Dictionary<Term, Entry>()
    let shapes = Dictionary<Term, string>()
    let mutable names, switches = 0, 0

    let goal, skolems =
        match subject with
        | Subject.Duty(duty, wanted) ->
            duty.FormulaWith(
                List.map snd duty.LoopFacts
                |> List.filter (fun fact -> List.contains fact wanted)
            ),
            HashSet(List.map snd duty.Names)
        | Subject.Formula formula -> formula, HashSet()

    // No symbol of a program or a theory begins like this.
    do
        if not (System.Text.RegularExpressions.Regex.IsMatch(prefix, @"\Aq[0-9a-f.]+\z")) then
            invalidArg (nameof prefix) "the prefix could clash with a symbol of the program"

    let fresh (kind: string) : string =
        names <- names + 1
        $"{kind}!{names}"

    /// Binders that differ only in closed subterms are one function of those.
    let shapeName (kind: string) (shape: Term) : string =
        if not (shapes.ContainsKey shape) then
            shapes[shape] <- prefix + fresh kind

        shapes[shape]

    let headOf (term: Term) : Head =
        match term.Op with
        | Op.Number value -> Head.Numeral value
        | Op.Truth value -> Head.Theory(if value then "true" else "false")
        | Op.Apply symbol ->
            Head.Function(
                if symbol.Meaning.IsAuxiliary then
                    prefix + symbol.Name
                else
                    symbol.Name
            )
        | Op.Construct constructor -> Head.Datatype(constructorName constructor)
        | Op.Select(constructor, index) -> Head.Datatype(selectorName constructor index)
        | Op.Not -> Head.Theory "not"
        | Op.And -> Head.Theory "and"
        | Op.Or -> Head.Theory "or"
        | Op.Ite -> Head.Theory "ite"
        | Op.Equal -> Head.Theory "="
        | Op.LessOrEqual -> Head.Theory "<="
        | Op.Add -> Head.Theory "+"
        | Op.Scale _ -> Head.Theory "*"
        | Op.Divide _ -> Head.Theory "div"
        | Op.Modulo _ -> Head.Theory "mod"
        | Op.Exists _ -> Head.Function(prefix + fresh "exists")
        | Op.Variable var
        | Op.AtLeast(var, _)
        | Op.Choice var -> invalidArg (nameof term) $"{var.Name} is free in a ground term"

    let operandsOf (term: Term) : Term seq =
        match term.Op with
        | Op.Exists _ -> []
        | Op.Scale constant
        | Op.Divide constant
        | Op.Modulo constant -> [ term.Arguments[0]; number constant ]
        | _ -> term.Arguments

    let rec create (term: Term) : Entry =
        let node (head: Head) (operands: Term seq) : Node =
            Node(head, [| for operand in operands -> (entryOf operand).Node |], sortName term.Sort)

        match term.Op with
        | Op.AtLeast _
        | Op.Choice _ ->
            let shape, arguments = shapeOf term
            let name = shapeName (if term.Op.IsAtLeast then "quorum" else "choice") shape
            Entry(node (Head.Function name) arguments, Some(shape, arguments))
        | _ -> Entry(node (headOf term) (operandsOf term), None)

    and entryOf (term: Term) : Entry =
        match entries.TryGetValue term with
        | true, entry -> entry
        | _ ->
            let created = create term

            // The facts about an operand may have mentioned the term itself.
            if entries.TryAdd(term, created) then
                meet term

                if term.Op.IsExists || term.Op.IsAtLeast then
                    closedParts term |> List.iter (entryOf >> ignore)

                match term.Op with
                | Op.Choice var ->
                    created.Facts <- substitute [ (var, term) ] term.Arguments[0]
                    state created.Facts
                | Op.Apply symbol ->
                    created.Facts <- Background.factsAbout theory.System.Program term
                    stateOn (Basis.Background symbol) created.Facts
                | _ -> ()

            entries[term]

    and skolemise (formula: Term) : unit =
        match formula.Op with
        | Op.And
        | Op.Or -> Array.iter skolemise formula.Arguments
        | Op.Exists vars when (entryOf formula).Witnessed.IsNone ->
            let witnesses = [ for var in vars -> var, auxiliary (fresh "w") var.Sort ]
            let body = substitute witnesses formula.Arguments[0]
            skolems.UnionWith(List.map snd witnesses)
            (entryOf formula).Witnessed <- Some body
            entryOf body |> ignore
            state (implies formula body)
        | _ -> ()

    and state (formula: Term) : unit = stateOn Basis.Nothing formula

    and stateOn (basis: Basis) (formula: Term) : unit =
        if formula <> yes then
            tell (Fact(scope, (entryOf formula).Node, basis))
            skolemise formula

    let switched (formula: Term) : Node =
        switches <- switches + 1
        let switch = auxiliary $"use!{switches}" Sort.Bool
        entryOf formula |> ignore
        state (implies switch formula)
        (entryOf switch).Node

    let known: Proposals.Known =
        {
            Has = entries.ContainsKey
            IsSkolem = skolems.Contains
            Choices =
                fun () ->
                    entries.Keys
                    |> Seq.filter (fun term -> not (boundBy term.Op).IsEmpty)
                    |> Seq.collect subterms
                    |> Seq.filter _.Op.IsChoice
                    |> Seq.distinct
        }

    let admits (term: Term) (proposed: Term list) : bool =
        term.Free.IsEmpty
        && match subject with
           | Subject.Duty(duty, _) -> List.forall (Proposals.admits theory duty known) proposed
           | Subject.Formula _ -> true

    member _.Goal: Term = goal

    member _.TryFind(term: Term) : Entry option =
        match entries.TryGetValue term with
        | true, entry -> Some entry
        | _ -> None

    member _.Start() : Fact list =
        [
            for index, axiom in List.indexed theory.System.Axioms do
                if axiom.Premise.IsSome then
                    yield Fact(scope, switched axiom.Formula, Basis.Axiom index)
                else
                    state axiom.Formula

            state goal
        ]

    member _.Assume(hypothesis: Hypothesis, formula: Term) : Fact option =
        match subject with
        | Subject.Duty(duty, _) -> theory.Grant(duty, hypothesis) |> Option.map fst |> Option.filter ((=) formula)
        | Subject.Formula _ -> Some formula
        |> Option.map (fun granted -> Fact(scope, switched granted, Basis.Hypothesis hypothesis))

    member _.Wish(formula: Term) : Node option =
        if admits formula [ formula ] then
            Some(switched formula)
        else
            None

    member _.Observe(term: Term) : bool =
        if admits term [ term ] then
            entryOf term |> ignore

        entries.ContainsKey term

    member _.Derive(valid: Schemas.Valid) : bool =
        let isAdmitted = admits valid.Formula valid.Proposed

        if isAdmitted then
            state valid.Formula

        isAdmitted

    member _.Skolemise(formula: Term) : unit =
        if entries.ContainsKey formula then
            skolemise formula
