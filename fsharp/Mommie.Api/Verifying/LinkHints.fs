/// Proposes a LINK if statements are meant to count each time, or to keep their order. Every proposal has been tried.
module internal Mommie.Api.LinkHints

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Checking

/// A search of a MODEL, with its result.
type Search = Result.Options * Result.ModelResult

/// The most states that a proposal is tried on, with the usual budget `warnings`.
let private mostStates: int64 = 100_000L

/// The declaration, and the result of the search once the program has it. None if the program then has errors, as with a quorum, or
/// if there is no budget.
let private tryLink
    (source: SourceText)
    (types: string list, isOrdered: bool)
    ((options, result): Search)
    : (string * Result.ModelResult) option =
    let declaration =
        $"""LINK {String.concat ", " types}{(if isOrdered then "" else " UNORDERED")};"""

    let states =
        Budgets.Allowance(options.Amounts).Of(System.Math.Clamp(20L * result.DistinctStates, 10_000L, mostStates))

    let limited =
        { options with
            Manner = Result.Manner.BreadthFirst
            MaxStates = Some states
            Checkpoint = None
            Resume = None
            Progress = None
        }

    (Load.program (source.WithFile(source.Path, $"{source.Text}\n{declaration}\n"))).Program
    |> Option.filter (fun _ -> states > 0L)
    |> Option.bind (fun linked ->
        linked.Models
        |> List.tryFind (fun m -> m.Name = result.Name && m.Opening.IsNone)
        |> Option.map (fun model -> declaration, Checker.check limited linked model))

/// The sentence that proposes to let each statement of the type count, if that removes the warning that `isFound` recognises.
let counting
    (source: SourceText)
    (search: Search)
    (record: string)
    (isFound: Result.ModelResult -> bool)
    : string option =
    tryLink source ([ record ], false) search
    |> Option.filter (snd >> isFound >> not)
    |> Option.map (fun (declaration, result) ->
        let outcome =
            result.Violation
            |> Option.fold (fun _ v -> $": MODEL {result.Name} then violates {v.Property}") ""

        $"If each {record} is a message that counts, declare `{declaration}` (tried{outcome}).")

/// The diagnostic with one more sentence in its fix.
let extend (sentence: string option) (d: Diagnostic) : Diagnostic =
    { d with
        Mend =
            Some(String.concat " " (Option.toList d.Mend @ Option.toList sentence))
            |> Option.filter ((<>) "")
    }

/// Adds the proposal to a warning that equal statements count as one. Other diagnostics stay as they are.
let forRepeats (source: SourceText) (search: Search) (d: Diagnostic) : Diagnostic =
    let repeated (warning: Diagnostic) : string option =
        warning.Subject
        |> Option.filter (fun _ -> warning.Code = "MOM4028" || warning.Code = "MOM4036")

    match repeated d with
    | Some record ->
        extend (counting source search record (_.Diagnostics >> List.exists (repeated >> (=) (Some record)))) d
    | None -> d

/// A statement that a step uses, although the node has yet to use one that the same issuer sent it earlier.
type private Overtaking =
    {
        By: Trace.Step
        Early: Trace.Statement
        Late: Trace.Statement
    }

let private overtakings (program: Program) (model: Model) (run: Trace.Trace) : Overtaking list =
    let isTakenBy (principal: string) (s: Trace.Statement) : bool =
        List.contains principal s.Verifiers
        && program.Nodes
           |> List.filter (fun node ->
               model.Principals
               |> List.exists (fun (role, all) -> role = node.Role && List.contains principal all))
           |> List.collect _.Transitions
           |> List.exists (_.When >> List.exists (Views.matches s.Record))

    let isSame (a: Trace.Statement) (b: Trace.Statement) : bool =
        a.Issuer = b.Issuer && a.Value = b.Value

    [
        for index, step in List.indexed run.Steps do
            let earlier = List.take index run.Steps

            let used =
                step :: earlier
                |> List.filter (fun other -> other.Node = step.Node)
                |> List.collect _.Used

            for early in step.Used |> List.filter (fun s -> step.Kind.IsTransition && not s.Lie) do
                let sent =
                    earlier
                    |> List.collect _.Published
                    |> List.filter (fun s -> s.Issuer = early.Issuer && isTakenBy step.Node s)

                for late in
                    (if List.exists (isSame early) sent then
                         List.takeWhile (isSame early >> not) sent
                     else
                         []) do
                    if
                        not (
                            List.exists (isSame late) used
                            || Links.isLinked program late.Record
                            || Links.isLinked program early.Record
                        )
                    then
                        {
                            By = step
                            Early = early
                            Late = late
                        }
    ]

/// A remark if the counterexample has statements that overtake each other, and the MODEL holds once they cannot. A link that blocks
/// proves nothing, since it removes other runs too.
let forViolation (source: SourceText) (program: Program) ((options, result): Search) : Diagnostic list =
    // Only a search that ends can show that the MODEL holds, and walks would not help it.
    let search: Search = { options with WalksBeside = false }, result

    [
        for violation in Option.toList result.Violation do
            for model in
                program.Models
                |> List.filter (fun m -> m.Name = result.Name && program.Proof.IsNone) do
                let found = overtakings program model violation.Trace
                let involved = found |> List.collect (fun o -> [ o.Late.Record; o.Early.Record ])

                let types =
                    program.Records
                    |> List.map _.Name
                    |> List.filter (fun r -> List.contains r involved)

                match
                    (if found.IsEmpty then
                         None
                     else
                         tryLink source (types, true) search)
                with
                | Some(declaration, linked) when
                    linked.Verdict.IsHolds
                    && not (linked.Diagnostics |> List.exists (fun d -> d.Code = "MOM4060"))
                    ->
                    let first = found.Head

                    Diagnostic.info
                        "MOM4061"
                        first.By.Span
                        $"the counterexample of MODEL {result.Name} needs {TraceValue.show first.Early.Value} to overtake {TraceValue.show first.Late.Value}, which {first.Late.Issuer} sent to {first.By.Node} before it"
                    |> Diagnostic.withMend
                        $"If the protocol assumes FIFO channels, declare `{declaration}` (tried: the MODEL then holds)."
                | _ -> ()
    ]
