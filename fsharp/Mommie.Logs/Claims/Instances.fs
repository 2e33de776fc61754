/// Evaluates a claim of the form `FORALL a IN S, b IN S : ...` one choice of nodes at a time, and remembers the choices that hold. Two
/// cuts differ in few nodes, so most of the work at one would repeat that at another.
module internal Mommie.Checking.Logs.Instances

open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World

/// The leading FORALLs over sets of principals that read no node, and what follows them.
let rec private split (program: Program) (e: Expr) : Generator list * Expr =
    match e.Node with
    | Quantified(Quantifier.Forall, [], body) -> split program body
    | Quantified(Quantifier.Forall, first :: others, body) when
        first.Binder.Type.IsTRole && not (PairClaims.readsNodes program first.Source)
        ->
        let inner, rest =
            split
                program
                { e with
                    Node = Quantified(Quantifier.Forall, others, body)
                }

        first :: inner, rest
    | _ -> [], e

/// A test that is true only of states in which the claim holds. Where it is false, the claim has to be evaluated.
///
/// The body reads nothing of a state but variables of the chosen nodes, so equal values of those give equal results. A collision of
/// hashes could hide a violation, with probability 2^-64. Results of EXTERNs may be made up, which only `Claim` notices.
let knownToHold (started: Start.Started) (property: Property) : State -> bool =
    let program = started.World.Program
    let generators, body = split program property.Formula
    let chosen = Set [ for g in generators -> g.Binder.Name ]

    if
        generators.IsEmpty
        || not program.Externs.IsEmpty
        || StepClaims.isAboutSteps property
        || (PairClaims.nodesIn program chosen body).IsNone
        || (Reads.inProgram program [ body ]).Contains Reads.Source.Correct
    then
        fun _ -> false
    else
        let scope = Evaluate.Scope None
        let compile: Expr -> Context.Code = started.Compiler.Expr scope
        let choices = [ for g in generators -> scope.Slot g.Binder.Name, compile g.Source ]
        let holds = compile body

        let read =
            [ for g in generators -> Build.local g.Binder ]
            @ (Walk.all body
               |> Seq.filter _.Node.IsNodeVariable
               |> Seq.distinctBy (Show.expr program)
               |> List.ofSeq)
            |> List.map compile

        let ctx = Start.context started
        let known = HashSet<uint64>()

        let rec all (rest: (int * Context.Code) list) : bool =
            match rest with
            | (slot, source) :: inner ->
                (source ctx).Items
                |> Array.forall (fun node ->
                    ctx.Frame[slot] <- node
                    all inner)
            | [] ->
                let key = fingerprint [| for code in read -> code ctx |]
                known.Contains key || isTrue (holds ctx) && known.Add key

        fun state ->
            ctx.State <- View.Plain state
            ctx.Frame <- Array.zeroCreate scope.Size

            try
                all choices
            with NoValue _ ->
                false
