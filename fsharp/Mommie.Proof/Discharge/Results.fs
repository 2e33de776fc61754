/// What is established about a deployment, as values.
module Mommie.Proof.Results

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Syntax
open Mommie.Core.Model.Tree
open Mommie.Proof.Smt
open Mommie.Proof.Solver
open Mommie.Proof.Deployment
open Mommie.Proof.Vocabulary
open Mommie.Proof.Obligation
open Mommie.Proof.ObligationParts
open Mommie.Proof.Discharge

/// Which solver, and how much work one question may be.
type Options =
    {
        Solver: Solver.Choice
        /// in the solver's resource units
        Limit: uint32
        /// from then on nothing more is asked, and what was not answered is undecided
        Cancel: System.Threading.CancellationToken
    }

/// In process, with a limit that is seconds of work.
let defaults =
    {
        Solver = InProcess
        Limit = defaultLimit
        Cancel = System.Threading.CancellationToken.None
    }

/// A line or an assumption that a proof used.
type CoreItem = { Text: string; Place: Span option }

/// One obligation and what became of it.
type ObligationResult =
    {
        /// stable: it does not change when lines move
        Id: string
        /// `AUTHENTIC`
        Code: string
        /// the record published
        Record: string
        /// the transition that publishes it
        Transition: string
        /// the PUBLISH, in the program
        Site: Span
        /// the guilty or proved line's part, in the deployment; for CITE the citation in the program
        Line: Span option
        /// the line's text; empty where there is none
        LineText: string
        /// the mechanism or stage
        About: string
        /// one sentence
        Claim: string
        Verdict: Verdict
        /// the lines that a proof used
        Core: CoreItem list
        /// the assumptions that a proof used
        Assumes: string list
        /// the same, as reports word them
        Assumptions: Premises.Premise list
        /// all lines and assumptions that a proof may use, whichever a solver chooses
        Premises: string list
        /// numbered steps, where refuted
        Attack: string list
        /// the messages of the attack, each with the number of its step, from 1
        Messages: (int * Message) list
        /// what would close the hole
        Mend: string option
        /// the text that the solver was given
        Smt: string
        /// the name of the file with that text, which obligations that say the same share
        File: string
        PremisesSatisfiable: bool
        /// undecided because no proof of it is offered yet, not because a solver gave up
        Unsupported: bool
    }

/// The worst of the obligations' verdicts.
[<RequireQualifiedAccess>]
type DeploymentVerdict =
    | Proved
    | Refuted
    | Undecided

/// What is established about a deployment.
type DeploymentResult =
    {
        /// from the header; empty without one
        Name: string
        File: string
        Verdict: DeploymentVerdict
        /// what is wrong with the input, or hinders proofs
        Diagnostics: Diagnostic list
        Obligations: ObligationResult list
        /// name and version of the solver; empty where none was found
        Solver: string
        SolverVersion: string
    }

/// `proved`, `refuted`, `undecided`
let verdictText (v: Verdict) =
    match v with
    | Proved -> "proved"
    | Refuted -> "refuted"
    | Undecided _ -> "undecided"

/// The diagnostic's code that says that an obligation is not proved: of the claim where it is refuted, of the reason where it
/// is undecided.
let diagnosticOf (r: ObligationResult) : string =
    match r.Verdict with
    | Undecided reason when reason = vacuous -> "MOM3121"
    | Undecided _ when r.Unsupported && r.Code = codeName Code.Clock -> "MOM3033"
    | Undecided _ when r.Unsupported -> "MOM3122"
    | Undecided _ -> "MOM3120"
    | Refuted
    | Proved -> codes |> List.map snd |> List.find (fst >> (=) r.Code) |> snd

/// The first steps of an attack: what a derived record is, and which relay needs the evidence. The program spells out neither.
let private background (program: Program) (o: Obligation) : AttackStep list =
    let record = Sites.recordOf program o.Site

    let relays =
        Sites.citing program record.Name
        |> List.map (Sites.recordOf program)
        |> List.filter (fun carrier -> o.Code = Code.AuditTransfer && carrier.Origin.IsCarrier)

    let lineOf (span: Span) : string =
        let file = defaultArg (Span.otherFile program.Heading span.File) "the program"
        $"line {span.StartLine} of {file}"

    notes
        [
            match record.Origin with
            | Origin.Declared
            | Origin.Union _ -> ()
            | Origin.Companion members ->
                let types = String.concat " | " members
                $"{record.Name} is sent with each statement that a pattern over ({types}) counts."
            | Origin.Carrier(relayed, _) ->
                $"{record.Name} carries the RELAY or GOSSIP of {relayed} on {lineOf record.Span}."

            for carrier in List.truncate 1 relays do
                $"The RELAY or GOSSIP on {lineOf carrier.Span} forwards {record.Name}, \
                  so it must convince nodes that do not get it from its issuer."
        ]

let internal result
    (depth: Depth)
    (clusters: Completion.Clusters)
    (o: Obligation)
    (verdict, core: Guard list, answers, satisfiable)
    (text: string)
    (file: string)
    : ObligationResult =
    let attack =
        match verdict, depth with
        | Refuted, Whole ->
            let own = o.Explain(Completion.scene clusters.Instances.Value answers)

            { own with
                Steps = background clusters.Context.Program o @ own.Steps
            }
        | Refuted, VerdictAlone
        | Proved, _
        | Undecided _, _ -> { Steps = []; Mend = None }

    // Of whom nobody is made to believe anything is not asked for at all, so that no core can say why.
    let intake =
        match verdict, o.Code with
        | Proved, (Code.Authentic | Code.AuditSound | Code.AuditTransfer) -> (intakePart clusters.Context o.Site).Guards
        | _ -> []

    let isAssumed (g: Guard) : bool =
        g.Kind = Assumption
        || g.Symbol.TrimStart('|').StartsWith "faults."
        || g.Symbol.StartsWith "line.channel."

    let assumed = intake @ List.filter isAssumed core

    let isOnChannel (mechanism: string) : bool =
        clusters.Context.Deployment.Authentication
        |> List.collect snd
        |> List.exists (fun u -> u.Text = mechanism && u.Mechanism.Evidence.IsOnChannel)

    {
        Id = o.Id
        Code = codeName o.Code
        Record = o.Site.Record
        Transition = o.Site.Transition
        Site = o.Site.Span
        Line = o.Place
        LineText = o.Line |> Option.map _.Text |> Option.defaultValue ""
        About = o.About
        Claim = o.Claim
        Verdict = verdict
        Core =
            core
            |> List.filter (fun g -> g.Kind = ConfigurationLine)
            |> List.map (fun g -> { Text = g.Text; Place = g.Place })
        Assumes = assumed |> List.map _.Text |> List.distinct
        Assumptions = assumed |> List.map (Premises.ofGuard isOnChannel) |> List.distinct
        Premises = o.Script.Guards @ intake |> List.map _.Text
        Attack = attack.Steps |> List.map _.Sentence
        Messages =
            attack.Steps
            |> List.indexed
            |> List.choose (fun (i, s) -> s.Message |> Option.map (fun m -> i + 1, m))
        Mend = attack.Mend
        Smt = text
        File = file
        PremisesSatisfiable = satisfiable
        Unsupported = o.Unsupported.IsSome
    }

/// `proved`, `refuted`, `undecided`
let deploymentVerdictText (v: DeploymentVerdict) =
    match v with
    | DeploymentVerdict.Proved -> "proved"
    | DeploymentVerdict.Refuted -> "refuted"
    | DeploymentVerdict.Undecided -> "undecided"
