/// From what the rooms found to one report with one verdict.
module internal Mommie.Api.Conclusion

open System.Threading
open Mommie.Core
open Mommie.Core.Text

/// Verdicts of the checkers that the report says in its own words: no mistakes of the input.
let withoutVerdicts (ds: Diagnostic list) =
    let told = set [ "MOM4007"; "MOM4008"; "MOM4009"; "MOM4010"; "MOM4014" ]
    ds |> List.filter (fun d -> not (told.Contains d.Code))

let private report
    (source: SourceText)
    (loaded: Load.Loaded)
    verdict
    diagnostics
    models
    proofs
    (induction: InductionReport option)
    interrupted
    : VerifyReport =
    {
        Program = source.Path
        ProgramName = loaded.Written |> Option.map _.Name.Text |> Option.defaultValue ""
        Verdict = verdict
        Diagnostics = Convert.diagnostics diagnostics
        Models = List.toArray models
        Deployments = List.toArray proofs
        Induction = Option.toObj induction
        Vacuous = [||]
        Gaps = [||]
        Interrupted = interrupted
    }

/// The report on input that has errors.
let refused source loaded diagnostics : VerifyReport =
    report source loaded Verdict.Error diagnostics [] [] None false

/// A report without results: that of a shard, which leaves the verdict to the merge, or of proofs that could be vacuous.
let pending (source: SourceText) (loaded: Load.Loaded) (diagnostics: Diagnostic list) : VerifyReport =
    report source loaded Verdict.Undecided diagnostics [] [] None false

/// The report on what was found out, with the worst verdict. Where nothing was checked, that is said.
let report'
    (source: SourceText)
    (loaded: Load.Loaded)
    (diagnostics: Diagnostic list)
    (models: ModelReport list)
    (proofs: DeploymentReport list)
    (induction: InductionReport option)
    (cancel: CancellationToken)
    : VerifyReport =
    // A MODEL without properties can still fail: by an ASSERT, an evaluation error or the RETIRE check.
    let checkedNothing (m: ModelReport) : bool =
        m.Checked.Count + m.Reachable.Count = 0 && m.Verdict <> ModelVerdict.Violated

    let nothing =
        proofs |> List.forall (fun p -> p.Obligations.Count = 0)
        && List.forall checkedNothing models
        && induction
           |> Option.forall (fun i -> i.Invariants.Count + i.Obligations.Count = 0)

    // A search that stops early never gets to its PROPERTYs, and its verdict says why.
    let stoppedEarly (m: ModelReport) : bool =
        m.Verdict = ModelVerdict.Undecided
        && loaded.Program
           |> Option.exists (fun p -> p.Models |> List.exists (fun d -> d.Name = m.Name && not d.Check.IsEmpty))

    let claims = induction |> Option.toList |> Seq.collect _.Claims

    let interrupted = cancel.IsCancellationRequested

    let verdict =
        [
            if List.exists Diagnostic.isError diagnostics then
                Verdict.Error
            for m in models do
                match m.Verdict with
                | ModelVerdict.Violated -> Verdict.Refuted
                | ModelVerdict.Undecided -> Verdict.Undecided
                | _ -> Verdict.Ok
            for r in Seq.collect (fun (m: ModelReport) -> m.Reachable) models do
                match r.Verdict with
                | ReachVerdict.Unreachable -> Verdict.Refuted
                | ReachVerdict.Undecided -> Verdict.Undecided
                | _ -> Verdict.Ok
            for verdict in Seq.append (proofs |> Seq.map _.Verdict) (claims |> Seq.map _.Verdict) do
                match verdict with
                | ProofVerdict.Refuted -> Verdict.Refuted
                | ProofVerdict.Undecided -> Verdict.Undecided
                | _ -> Verdict.Ok
            if nothing || interrupted then
                Verdict.Undecided
        ]
        |> List.fold max Verdict.Ok

    let told =
        // An error already says why nothing was checked.
        if List.exists Diagnostic.isError diagnostics then
            diagnostics
        elif nothing && induction.IsSome then
            diagnostics
            @ [
                Diagnostic.warning "MOM8005" (Load.wholeFile source.Path) "the program has no INVARIANT to prove"
                |> Diagnostic.withMend "Add an INVARIANT."
            ]
        elif nothing && not (List.exists stoppedEarly models) then
            diagnostics
            @ [
                Diagnostic.warning
                    "MOM8005"
                    (Load.wholeFile source.Path)
                    "nothing was checked: no MODEL checks a property, and no deployment was proved"
                |> Diagnostic.withMend "Add a MODEL and an INVARIANT, or a .deploy file beside the program."
            ]
        else
            diagnostics

    report source loaded verdict told models proofs induction interrupted
