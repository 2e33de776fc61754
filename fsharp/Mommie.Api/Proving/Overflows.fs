/// Proofs assume that no integer overflows. This module finds those whose assumption a Byzantine node may be able to break.
module internal Mommie.Api.Overflows

open Mommie.Core
open Mommie.Core.Model.Tree
open Mommie.Core.Text
open Mommie.Induction
open Mommie.Api.ProofJobs

/// The warning that a Byzantine value reaches arithmetic.
let private warning (program: Program) (found: Outcome.Hazard) : Diagnostic =
    let show: Expr -> string = Semantics.Show.expr program
    let operand = show found.Operand

    let failure =
        match found.Limit with
        | Outcome.Limit.Overflow -> "can overflow"
        | Outcome.Limit.RangeSize -> "can have more than a million members"

    let extreme, bound, example =
        if found.LacksUpperBound then
            "large", "an upper", $"{operand} <= limit"
        else
            "negative", "a lower", $"{operand} >= 0"

    Diagnostic.warning
        "MOM3206"
        found.Operation.Span
        $"`{show found.Operation}` {failure}: a Byzantine node can make `{operand}` arbitrarily {extreme}"
    |> Diagnostic.withRelated found.Source.Span $"the value comes from this {found.Source.Record}"
    |> Diagnostic.withMend
        $"Guard it with {bound} bound, such as `{example}`, or bound the field where {found.Source.Record} is received."

/// One warning for each operation that a Byzantine value reaches.
let warnings (job: Job) (result: Outcome.Result) : Diagnostic list =
    defaultArg result.Overflows []
    |> List.map snd
    |> List.distinctBy (fun hazard ->
        let at = hazard.Operation.Span
        at.File, at.StartLine, at.StartColumn, at.EndLine, at.EndColumn)
    |> List.map (warning job.Typed)

/// The claims whose arithmetic must not overflow if this one is to hold.
///
/// A step that overflows reaches no state, so it cannot violate an INVARIANT. It may have been due, so it can violate a PROPERTY.
/// Nothing evaluates a proof file's lemmas in a run, so their integers may be mathematical.
let private exposure (job: Job) (claim: Claims.Claim) : Claims.Claim list =
    match claim with
    | Claims.Claim.NoErrors -> [ claim ]
    | Claims.Claim.Invariant name when List.contains name job.Typed.Pursued -> [ claim; Claims.Claim.NoErrors ]
    | Claims.Claim.Invariant name when job.Alone.Properties |> List.exists (fun p -> p.Name = name) -> [ claim ]
    | Claims.Claim.Invariant _ -> []

/// The code, reason and fix if a proof of the claim does not stand.
let objection (job: Job) (result: Outcome.Result) (claim: Claims.Claim) : (string * string * string) option =
    let exposed =
        if job.Options.AcceptOverflow then
            []
        else
            exposure job claim

    match result.Overflows with
    | Some hazards ->
        hazards
        |> List.tryFind (fun (owner, _) -> List.contains owner exposed)
        |> Option.map (fun (_, hazard) ->
            "MOM3206",
            $"its proof assumes that `{Semantics.Show.expr job.Typed hazard.Operation}` stays within the limits on integers, \
              but a Byzantine node can choose an operand",
            "Bound each value that a MOM3206 names before you compute with it.")
    | None when
        not (job.Typed.Faults |> List.exists _.Kind.IsByzantine)
        || exposed |> List.forall (IntegerLimits.premisesOf job.Typed >> List.isEmpty)
        ->
        None
    | None when job.Cancel.IsCancellationRequested ->
        Some("MOM8009", "the search for overflow was interrupted", "Run the command again.")
    | None -> Some("MOM3203", "the search for overflow did not end in time", "Raise --time-limit.")
