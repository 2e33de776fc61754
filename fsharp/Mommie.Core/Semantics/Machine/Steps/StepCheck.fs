/// Judges a step by the INVARIANTs about steps. The machines do not, so a search asks this of every successor.
module Mommie.Core.Semantics.StepCheck

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Firing

let isRestart (kind: Trace.StepKind) : bool = kind.IsRestart || kind.IsAmnesia

/// One claim, for one thread.
[<Sealed>]
type StepClaim(started: Started, claim: Property) =
    let world: World = started.World
    let ctx: Context = context started
    do ctx.Watch()
    let scope = Evaluate.Scope None

    // A search asks to be told what comes up only after it has made its machines.
    let code: Lazy<Code> = lazy started.Compiler.Expr scope claim.Formula

    let placesAt (node: Instance) : int list =
        [
            for k, variable in List.indexed node.Plan.Node.Variables do
                if List.contains (node.Plan.Node.Role, variable.Name) (StepClaims.variablesOf claim) then
                    node.Base + k
        ]

    let poolsOf (body: Statement list) : int list =
        [
            for s in Walk.statements body do
                match s.Node with
                | PublishStatement p when List.contains p.RecordType (StepClaims.recordsOf claim) ->
                    world.PublishedAt[p.RecordType]
                | _ -> ()
        ]

    // What the claim reads and a move may change. Reading no more keeps the memos of other moves as they are without the claim.
    let watched (move: StepId) : int[] =
        let ofBody (node: Instance) (body: Statement list) : int list =
            if
                Walk.statements body
                |> Seq.exists (StepClaims.isChangedBy node.Plan.Node.Role claim)
            then
                placesAt node @ poolsOf body
            else
                []

        match move.Kind with
        | Trace.StepKind.Transition ->
            let node = world.Instances[move.Instance]
            ofBody node node.Plan.Transitions[move.Transition].Transition.Body
        | Trace.StepKind.Init ->
            let node = world.Instances[move.Instance]
            ofBody node (defaultArg node.Plan.Node.Init [])
        | Trace.StepKind.Restart
        | Trace.StepKind.Amnesia ->
            world.Instances
            |> List.ofArray
            |> List.filter (fun node -> Value.Same(node.Principal, world.Instances[move.Instance].Principal))
            |> List.collect placesAt
        // PUBLISHED ignores lies, and the other steps change no variable.
        | Trace.StepKind.Lie
        | Trace.StepKind.Deliver
        | Trace.StepKind.Call
        | Trace.StepKind.Drop
        | Trace.StepKind.Crash
        | Trace.StepKind.Loss -> []
        |> Array.ofList

    let watchedBy = System.Collections.Generic.Dictionary<StepId, int[]>()
    let watchesRestarts: bool = StepClaims.watchesRestarts claim

    member _.Claim: Property = claim

    /// Whether the claim must be true of the step.
    member _.Concerns(move: StepId, before: View, after: View) : bool =
        if not (watchedBy.ContainsKey move) then
            watchedBy[move] <- watched move

        (watchesRestarts && isRestart move.Kind)
        || watchedBy[move]
           |> Array.exists (fun place -> not (Value.Same(before[place], after[place])))

    /// Raises `NoValue`.
    member _.IsTrue(move: StepId, before: View, after: View) : bool =
        let evaluate = code.Value
        ctx.Earlier <- before
        ctx.IsRestarting <- isRestart move.Kind
        ctx.State <- after
        ctx.Frame <- Array.zeroCreate (max 1 scope.Size)
        isTrue (evaluate ctx)

    /// The failure of a step that breaks the claim, or in which it is undefined. `StepClaims.at` finds the claim again.
    member this.Judge(move: StepId, before: View, after: View) : Failure option =
        let failure: Failure =
            {
                Span = claim.Span
                Message = $"{claim.Name} is violated"
                Assertion = None
                Cause = None
            }

        try
            if this.Concerns(move, before, after) && not (this.IsTrue(move, before, after)) then
                Some failure
            else
                None
        with NoValue(_, _, kind) ->
            Some { failure with Cause = Some kind }

/// The checked claims about steps.
let claimsOf (started: Started) : StepClaim list =
    [
        for claim in started.World.Plan.Invariants do
            if StepClaims.isAboutSteps claim then
                StepClaim(started, claim)
    ]

/// The failure of the first claim that the step breaks.
let judge (claims: StepClaim list) (move: StepId, before: View, after: View) : Failure option =
    claims |> List.tryPick (fun claim -> claim.Judge(move, before, after))
