/// Finds what the checks of a program know that they have not covered (docs/adr/0110-gaps.md).
module internal Mommie.Api.Gaps

open Mommie.Core
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Semantics
open Mommie.Checking

/// How the input can state a gap.
[<RequireQualifiedAccess>]
type Statement =
    | Expect of Expected * subject: string
    /// by these items of the MODEL, which then has no such gap
    | Items of string

/// One gap.
[<NoEquality; NoComparison>]
type Found =
    {
        StatedBy: Statement
        /// the MODEL that it leaves undecided, and the cause in a few words; None if it is a gap of the whole program
        Of: (string * string) option
        Warning: Diagnostic
    }

/// The work that was asked for.
[<NoEquality; NoComparison>]
type Scope =
    {
        Written: Program
        Typed: Model.Tree.Program
        Request: Result.Options
        ChecksModels: bool
        /// whether `--set` or `--lemmas` has changed what the MODELs check
        IsChanged: bool
        ProvesInvariants: bool
        IsStrict: bool
    }

let private namedParts (d: Declaration) : (Span * string) list =
    match d with
    | Role(name, _, _, _, span)
    | Const(_, name, _, span)
    | OpaqueType(name, _, span)
    | Duration(name, _, span)
    | Enum(name, _, _, span)
    | Extern(_, _, name, _, _, span)
    | Record(name, _, _, span)
    | Link(name :: _, _, _, span)
    | FunctionDeclaration { Name = name; Span = span }
    | Invariant(name, _, _, span)
    | Property(name, _, _, _, _, span)
    | Reachable(name, _, _, span)
    | Model(name, _, _, span) -> [ span, name.Text ]
    | Node node ->
        [
            for m in node.Members do
                match m with
                | Variable(_, _, name, _, _, span)
                | Procedure(name, _, _, _, span)
                | NodeFunction { Name = name; Span = span } -> span, $"{node.Role.Text}.{name.Text}"
                | _ -> ()

            node.Span, node.Role.Text
        ]
    | _ -> []

/// The name of the innermost declaration around a place. Unlike a line number, it survives edits.
let private subjectAt (scope: Scope) (place: Span) : string =
    [
        for node in scope.Typed.Nodes do
            for t in node.Transitions -> t.Span, $"{node.Role}.{t.Name}"
        yield! List.collect namedParts scope.Written.Declarations
    ]
    |> List.tryFind (fun (span, _) -> Span.same span place || Span.isWithin span place)
    |> Option.fold (fun _ (_, name) -> name) scope.Typed.Name

let private ofProgram (expected: Expected) (subject: string) (warning: Diagnostic) : Found =
    {
        StatedBy = Statement.Expect(expected, subject)
        Of = None
        Warning = warning
    }

let private warningsOf (check: ModelChecks.Checked) (code: string) (unmet: Result.Unmet) : Diagnostic list =
    check.Diagnostics
    |> List.filter (fun d -> d.Code = code && Span.same d.Span unmet.Span)

/// The gaps of a MODEL that holds: behaviour that its search lacks, whatever the other MODELs do.
let private ofModel (scope: Scope) (check: ModelChecks.Checked) : Found list =
    let gap (cause: string) (statement: Statement) (warning: Diagnostic) : Found =
        {
            StatedBy = statement
            Of = Some(check.Report.Name, cause)
            Warning = warning
        }

    let lacksLies = "some lies are not searched"

    let strings =
        scope.Typed.Models
        |> List.filter (fun m -> m.Name = check.Report.Name)
        |> List.collect (fun m -> Omissions.ofStrings (ResolvedModel.ResolvedModel(scope.Typed, m)) check.Result.Limits)

    [
        for d in strings do
            gap "it has fewer than two strings" (Statement.Expect(Expected.Unsearched, check.Report.Name)) d

        for d in check.Diagnostics do
            let around (expected: Expected) : Statement =
                Statement.Expect(expected, subjectAt scope d.Span)

            match d.Code with
            | "MOM4033" -> gap lacksLies (around Expected.Unsearched) d
            | "MOM4034" -> gap "lies lack an integer" (Statement.Items(Omissions.intItem check.Result.LackedIntegers)) d
            | "MOM4060" -> gap "a message may block its link" (around Expected.Blocked) d
            | "MOM4063" -> gap "a bound is not written" (Statement.Items check.ToWrite) d
            | _ -> ()

        for unmet in check.Result.Unmet |> List.filter _.Kind.IsOfLies do
            for d in warningsOf check "MOM4021" unmet do
                gap lacksLies (Statement.Expect(Expected.Unsearched, unmet.Text)) d
    ]

let private isOwn (scope: Scope) (place: Span) : bool =
    place.File = scope.Written.Name.Span.File

/// The MODELs that the program expects to be violated, each with its claim.
let private statedBugs (scope: Scope) : (string * string) list =
    [
        for d in scope.Written.Declarations do
            match d with
            | Expectation(Expected.Violated model, subjects, _, span) when isOwn scope span ->
                for subject in subjects do
                    model.Text, Syntax.Expectations.subject subject
            | _ -> ()
    ]

/// The MODEL with the claim that it violates, if any.
let private bugOf (check: ModelChecks.Checked) : (string * string) option =
    Option.ofObj check.Report.Violated
    |> Option.map (fun violation -> check.Report.Name, violation.Property)

/// The MODELs whose violation is there to stay: those that the program states, and those that the gate records.
let private seededBugs (scope: Scope) (checks: ModelChecks.Checked list) : (string * string) list =
    statedBugs scope
    @ (if scope.Request.ContinueAfterViolation then
           List.choose bugOf checks
       else
           [])

/// What no MODEL exercises. One that was not selected may do so, unless the check is strict.
let private unexercised (scope: Scope) (checks: ModelChecks.Checked list) : Found list =
    let results = checks |> List.map _.Result

    let isCovered (mayExercise: Model.Tree.Model -> bool) : bool =
        scope.IsStrict
        || not scope.IsChanged
           && scope.Typed.Models
              |> List.filter mayExercise
              |> List.forall (fun m -> results |> List.exists (fun r -> r.Name = m.Name && not r.Verdict.IsUndecided))

    // A MODEL with an unexpected violation may meet the premise once that is fixed, and until then it fails the check.
    let awaitsFix (claim: string) (check: ModelChecks.Checked) : bool =
        List.contains claim check.Result.Checked
        && bugOf check
           |> Option.exists (fun bug -> not (List.contains bug (seededBugs scope checks)))

    [
        if isCovered (fun _ -> true) then
            for c in Vacuous.transitions scope.Request results do
                let name = $"{c.Role}.{c.Transition}"

                Diagnostic.warning "MOM4019" c.Span $"no checked MODEL fires {name}, so its effects are unchecked"
                |> Diagnostic.withMend "Correct its trigger, or widen a MODEL until it fires."
                |> ofProgram Expected.Unfired name

        for check in checks |> List.filter (fun c -> c.Report.Verdict = ModelVerdict.Holds) do
            for unmet in check.Result.Unmet do
                if
                    not unmet.Kind.IsOfLies
                    && Vacuous.isUnmetEverywhere results unmet
                    && not (List.exists (awaitsFix unmet.Property) checks)
                    && isCovered (_.Check >> List.contains unmet.Property)
                then
                    yield! List.map (ofProgram Expected.Vacuous unmet.Property) (warningsOf check "MOM4016" unmet)
    ]

/// The claims that no MODEL checks, selected or not. A violated MODEL decides only the claim that it violates.
let private unchecked (scope: Scope) (checks: ModelChecks.Checked list) : Found list =
    let bugs = seededBugs scope checks

    let decides (name: string) (m: Model.Tree.Model) : bool =
        if List.exists (fst >> (=) m.Name) bugs then
            List.contains (m.Name, name) bugs
        else
            List.contains name m.Check || List.contains name m.Reaches

    let isChecked (name: string) : bool =
        List.exists (decides name) scope.Typed.Models

    [
        for p in scope.Typed.Properties do
            if not (p.IsInvariant && scope.ProvesInvariants) then
                p.Name, p.Span
        for r in scope.Typed.Reachables do
            r.Name, r.Span
    ]
    |> List.filter (fst >> isChecked >> not)
    |> List.map (fun (name, span) ->
        Diagnostic.warning "MOM4013" span $"no MODEL checks {name}"
        |> Diagnostic.withMend (
            if scope.Typed.Models.IsEmpty then
                "Add a MODEL."
            else
                "Name it after CHECK in a MODEL that holds."
        )
        |> ofProgram Expected.Unchecked name)

/// The gaps of these checks. `input` are the diagnostics of the program's text.
let find (scope: Scope) (input: Diagnostic list) (checks: ModelChecks.Checked list) : Found list =
    let holding = checks |> List.filter (fun c -> c.Report.Verdict = ModelVerdict.Holds)

    let isExpected (check: ModelChecks.Checked) : bool =
        bugOf check |> Option.exists (fun bug -> List.contains bug (statedBugs scope))

    [
        for d in input |> List.filter (fun d -> d.Code = "MOM2909") do
            ofProgram Expected.Captured (subjectAt scope d.Span) d

        yield! List.collect (ofModel scope) holding

        if scope.ChecksModels && (checks.IsEmpty || not holding.IsEmpty) then
            yield! unexercised scope checks

            if not scope.IsChanged then
                yield! unchecked scope checks
        // Nothing is said to hold, yet the gate is green if every violation is expected. Such a program usually breaks one
        // that it imports, and that one checks the imported claims.
        elif scope.ChecksModels && not scope.IsChanged && List.forall isExpected checks then
            yield! unchecked scope checks |> List.filter (fun gap -> isOwn scope gap.Warning.Span)
    ]
