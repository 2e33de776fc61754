/// What a [Dissemination] line relies on if it ends delivery at UNTIL. The semantics ends the promise there too, so no obligation
/// arises. But a verifier that was skipped may block a later call, and only a PROPERTY checked with such a call can show that.
module Mommie.Proof.UntilLines

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Proof.Deployment

/// A PROPERTY, and a MODEL that checks it.
type Check =
    {
        Property: string
        Model: string
        /// by INPUT: the calls at all nodes together; None if that is not known
        Calls: (string * int64 option) list
    }

/// A line that ends delivery at UNTIL.
type UntilLine =
    {
        Line: Line
        /// the word UNTIL
        Span: Span
        /// the PUBLISHs with an UNTIL that the line may match
        Sites: Untils.Site list
        /// for each of them that nodes evaluate, the INPUTs that may lead to it
        Causes: string list list
        Checks: Check list
    }

let private inputsOf (program: Program) : string list =
    program.Nodes |> List.collect _.Inputs |> List.map _.Name |> List.distinct

/// The INPUT of the transition that publishes; without one, any call may be the cause.
let private causesOf (program: Program) (node: Node) (site: Untils.Site) : string list =
    node.Transitions
    |> List.tryFind (fun t ->
        Walk.publishesIn t.Body
        |> List.exists (fun p -> obj.ReferenceEquals(p, site.Publish)))
    |> Option.bind _.On
    |> Option.map (fst >> List.singleton)
    |> Option.defaultValue (inputsOf program)

let private checksOf (program: Program) : Check list =
    [
        for property in program.Properties |> List.filter (fun p -> not p.IsInvariant) do
            for model in program.Models |> List.filter (fun m -> List.contains property.Name m.Check) do
                {
                    Property = property.Name
                    Model = model.Name
                    Calls = inputsOf program |> List.map (fun input -> input, CallBounds.total model input)
                }
    ]

let private describe (program: Program) (d: Deployment) (line: Line) (span: Span) : UntilLine =
    let roles = Stages.publishers d.Atoms program (Sites.ofProgram program) line

    let sites: (Node * Untils.Site) list =
        [
            for node in program.Nodes |> List.filter (fun n -> List.contains n.Role roles) do
                for site in Untils.ofNode program node do
                    if line.Record |> Option.forall ((=) site.Publish.RecordType) then
                        node, site
        ]

    {
        Line = line
        Span = span
        Sites = List.map snd sites
        Causes =
            sites
            |> List.filter (fun (_, site) -> Result.isOk site.Watch)
            |> List.map (fun (node, site) -> causesOf program node site)
            |> List.distinct
        Checks = checksOf program
    }

/// The lines of a deployment that end with UNTIL.
let ofDeployment (program: Program) (d: Deployment) : UntilLine list =
    [
        for line, stages in d.Dissemination |> List.filter (fun (l, _) -> not l.IsInherited) do
            for stage in stages |> List.filter _.Kind.IsUntil do
                describe program d line stage.Span
    ]

/// The causes that none of the checks allows twice.
let uncovered (line: UntilLine) (checks: Check list) : string list list =
    let covers (inputs: string list) (check: Check) =
        List.isEmpty inputs
        || check.Calls
           |> List.exists (fun (input, calls) -> List.contains input inputs && Option.exists ((<=) 2L) calls)

    line.Causes
    |> List.filter (fun inputs -> not (List.exists (covers inputs) checks))

/// The warning that liveness is not known beyond the first call. `reason` says why not.
let unsupported (line: UntilLine) (reason: string) (mend: string) : Diagnostic =
    Diagnostic.warning "MOM3031" line.Span reason
    |> Diagnostic.withConsequence
        "a verifier that misses a statement because of this line's UNTIL may block later calls forever"
    |> Diagnostic.withMend $"{mend}, or remove UNTIL from the line."

let private withoutSecondCall (line: UntilLine) : Diagnostic list =
    match uncovered line line.Checks with
    | [] -> []
    | causes ->
        let inputs = causes |> List.choose List.tryHead |> List.distinct

        let call =
            match
                causes
                |> List.map (List.map (fun text -> $"`{text}`") >> String.concat " or ")
                |> List.filter ((<>) "")
            with
            | [] -> ""
            | names -> " with a second call of " + String.concat ", or of " names

        let bounds =
            inputs
            |> List.map (fun text -> $" `INPUT {text} AT MOST 2;`")
            |> String.concat " and"

        let where = if List.isEmpty inputs then "" else " with" + bounds

        [
            unsupported
                line
                $"no MODEL checks a PROPERTY{call}"
                $"Add a PROPERTY that every call is answered, and CHECK it in a MODEL{where}"
        ]

let private withoutEffect (line: UntilLine) : Diagnostic list =
    [
        if List.isEmpty line.Sites then
            Diagnostic.warning "MOM3029" line.Span "UNTIL has no effect here"
            |> Diagnostic.withConsequence "no PUBLISH that this line matches has an UNTIL"
            |> Diagnostic.withMend "Remove UNTIL from the line, or add an UNTIL to the PUBLISH."
        for site in line.Sites do
            match site.Watch with
            | Ok _ -> ()
            | Error reason ->
                Diagnostic.warning
                    "MOM3029"
                    line.Span
                    $"nodes cannot evaluate the UNTIL of {site.Publish.RecordType}, because {reason}"
                |> Diagnostic.withConsequence "the statement is still delivered to every verifier"
                |> Diagnostic.withRelated site.Until.Span "the UNTIL"
                |> Diagnostic.withMend "Compute that part before the PUBLISH, and use the result in the UNTIL."
    ]

/// The warnings that need no model checking.
let warnings (program: Program) (d: Deployment) : Diagnostic list =
    ofDeployment program d
    |> List.collect (fun line -> withoutEffect line @ withoutSecondCall line)
