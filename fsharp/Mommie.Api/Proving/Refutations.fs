/// Runs that refute claims: from the MODELs that `verify` checked, and from the prover's own searches.
module internal Mommie.Api.Refutations

open System
open Mommie.Core.Model.Tree
open Mommie.Checking
open Mommie.Induction

/// A refuted claim.
type Found =
    {
        Refutes: Claims.Claim
        By: RefutingRun
        /// how long the search took
        After: TimeSpan
    }

/// The report on a violation that the prover's own search has found.
let ofSearch (source: SourceText) (found: Violations.Found) : Found =
    let withModel =
        { found.Searched with
            Models = [ found.Run.Model ]
        }

    let report =
        Convert.model source withModel found.After.TotalSeconds found.Run.Result

    {
        Refutes = found.Refutes
        By =
            {
                Model = report.Name
                ModelText = Option.toObj found.Run.Source
                Violation = nonNull report.Violated
                IsFromModelCheck = false
            }
        After = found.After
    }

/// The claim that a checked MODEL refutes, if any.
let ofModel (program: Program) (report: ModelReport) (result: Result.ModelResult) : Found option =
    program.Models
    |> List.tryFind (fun model -> model.Name = result.Name)
    |> Option.bind (fun model -> Refutation.refutes program model result)
    |> Option.map (fun refuted ->
        {
            Refutes = Violations.claim refuted
            By =
                {
                    Model = report.Name
                    ModelText = null
                    Violation = nonNull report.Violated
                    IsFromModelCheck = true
                }
            After = TimeSpan.FromSeconds report.Seconds
        })
