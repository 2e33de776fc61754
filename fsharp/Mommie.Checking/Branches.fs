/// The ways through a program's bodies.
module internal Mommie.Checking.Branches

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Checking.Result

/// The bodies of a node, by role and transition, or None for INIT.
let bodiesOf (node: Node) : ((string * string option) * Statement list) list =
    [
        for init in Option.toList node.Init do
            (node.Role, None), init
        for t in node.Transitions do
            (node.Role, Some t.Name), t.Body
    ]

let evaluatedBy (s: Statement) : Expr seq =
    Walk.statementExprs s |> Seq.collect Walk.all

/// The expressions that a body evaluates, subexpressions included.
let expressions (body: Statement list) : Expr[] =
    Walk.statements body |> Seq.collect evaluatedBy |> Array.ofSeq

/// A way through a body.
type Branch =
    {
        /// the condition, or the collection of a FOREACH, by its number
        Expression: int
        /// whether it is TRUE, or not empty
        IsEntered: bool
        Span: Span
        Description: string
    }

/// The case that an arm of a MATCH tests for. Unlike in a written comparison, the case has the span of the subject.
let private armTested (condition: Expr) : string option =
    match condition with
    | Cases.Test(subject, label) when Walk.children condition |> List.forall (_.Span >> Span.same subject.Span) ->
        Some label
    | _ -> None

/// Both ways of each IF, statement or expression, and the way into each FOREACH.
let branches (body: Statement list) : Branch list =
    let all = expressions body

    let branch (e: Expr) (isEntered: bool) (name: string) : Branch =
        {
            Expression = all |> Array.findIndex (fun other -> obj.ReferenceEquals(other, e))
            IsEntered = isEntered
            Span = e.Span
            Description = name
        }

    let both (condition: Expr) : Branch list =
        let ways =
            match armTested condition with
            | Some label -> $"the arm for {label}", $"an arm after that for {label}"
            | None -> "the branch for TRUE", "the branch for FALSE"

        [ branch condition true (fst ways); branch condition false (snd ways) ]

    [
        for s in Walk.statements body do
            match s.Node with
            // The type checker has made this IF, to enclose what one statement stands for.
            | If(condition, _, _) when Span.same condition.Span s.Span -> ()
            | If(condition, _, _) -> yield! both condition
            | ForEach(_, source, _) -> branch source true "the body of this FOREACH"
            | _ -> ()
        for e in all do
            match e.Node with
            | IfThenElse(condition, _, _) -> yield! both condition
            | _ -> ()
    ]

// Lowering copies expressions but keeps their spans, and spans are all equal under `=`.
let private outcome (span: Span) (isEntered: bool) : string =
    $"{span.File}:{span.StartLine}:{span.StartColumn}:{span.EndLine}:{span.EndColumn}:{isEntered}"

/// Notes which way each branch goes in the bodies that the compiler compiles from now on.
let watch (compiler: Evaluate.Compiler) (plan: Plan.Plan) (outcomes: HashSet<string>) : unit =
    let deciding = HashSet<Expr>(HashIdentity.Reference)

    for node in plan.Nodes do
        for body in
            Option.toList node.Node.Init
            @ List.map (fun (t: Plan.TransitionPlan) -> t.Transition.Body) node.Transitions do
            let all = expressions body
            deciding.UnionWith(branches body |> List.map (fun branch -> all[branch.Expression]))

    let earlier = compiler.Observe

    compiler.Observe <-
        fun e ->
            match earlier e with
            | also when deciding.Contains e ->
                let isSeen: bool[] = [| false; false |]

                Some(fun value ->
                    also |> Option.iter (fun see -> see value)

                    let isEntered =
                        if e.Type.IsTBool then
                            Value.isTrue value
                        else
                            value.Items.Length > 0

                    let way = System.Convert.ToInt32 isEntered

                    if not isSeen[way] then
                        isSeen[way] <- true
                        outcomes.Add(outcome e.Span isEntered) |> ignore)
            | also -> also

/// The branches that were reached but never taken, by the outcomes that `watch` has noted.
let untaken (written: Program) (outcomes: Set<string>) : Untaken list =
    [
        for (role, transition), body in List.collect bodiesOf written.Nodes do
            for branch in branches body do
                let isSeen (isEntered: bool) : bool =
                    outcomes.Contains(outcome branch.Span isEntered)

                if isSeen (not branch.IsEntered) && not (isSeen branch.IsEntered) then
                    {
                        Body = $"""{role}.{defaultArg transition "INIT"}"""
                        Branch = branch.Description
                        Span = branch.Span
                    }
    ]
