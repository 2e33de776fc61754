/// The assumptions of `prove --assume`.
///
/// Each is one more ASSUME of the typed program that the prover gets. The program as written never has it, so it changes no hash,
/// node, TLA+ or obligation of a deployment.
module internal Mommie.Api.ProofAssumptions

open System
open Mommie.Core
open Mommie.Core.Text
open Mommie.Core.Model.Tree

/// One assumption, typed.
type Assumption =
    {
        /// on one line, whatever its layout and comments
        Shown: string
        Condition: Expr
        /// in the option
        Place: Span
    }

/// The text by which reports and stored proofs name an assumption.
let show (option: SourceText) : string =
    let text =
        match Syntax.Parser.parseExpression option.Path option.Text with
        | Some parsed, _ -> Syntax.Printer.printExpression parsed
        | None, _ -> option.Text

    text.Split('\n', StringSplitOptions.TrimEntries ||| StringSplitOptions.RemoveEmptyEntries)
    |> String.concat " "
    |> OneLine.oneLine

/// What follows a verdict, such as ", given `fix`"; empty without assumptions.
let given (shown: string seq) : string =
    if Seq.isEmpty shown then
        ""
    else
        ", given " + String.concat " and " [ for text in shown -> $"`{text}`" ]

let private aboutDurations (place: Span) : Diagnostic =
    Diagnostic.error
        "MOM8001"
        place
        "an assumption of a proof cannot read a DURATION: their order decides which steps the program can take"
    |> Diagnostic.withMend "Write `ASSUME shorter < longer;` in the program, where each deployment has to meet it."

/// Types a copy of the program with one more ASSUME, so that an assumption has exactly the rules of one.
let private check
    (written: Syntax.Tree.Program, program: Program)
    (option: SourceText)
    : Assumption option * Diagnostic list =
    // No tool can edit an option, and the type checker's advice on reading a state is meant for a NODE.
    let errorsOf (problems: Diagnostic list) : Diagnostic list =
        [
            for d in List.filter Diagnostic.isError problems ->
                { d with
                    Fix = None
                    Mend =
                        if List.contains d.Code [ "MOM2204"; "MOM2205" ] then
                            Some "An assumption can read only constants, role sets and FUNCTIONs of them."
                        else
                            d.Mend
                }
        ]

    match Syntax.Parser.parseExpression option.Path option.Text with
    | None, syntax -> None, errorsOf syntax
    | Some parsed, _ ->
        let extended =
            { written with
                Declarations = written.Declarations @ [ Syntax.Tree.Assume(parsed, parsed.Span) ]
            }

        match Typing.Typing.check extended with
        | Some typed, _ when typed.Clock.Assumed.Length = program.Clock.Assumed.Length ->
            Some
                {
                    Shown = show option
                    Condition = List.last typed.Assumptions
                    Place = parsed.Span
                },
            []
        | None, problems when problems |> List.forall (fun d -> d.Code <> "MOM2025") -> None, errorsOf problems
        | _ -> None, [ aboutDurations parsed.Span ]

/// The assumptions that have no errors, each once, and the errors of the others.
let load
    (written: Syntax.Tree.Program, program: Program)
    (options: SourceText seq)
    : Assumption list * Diagnostic list =
    let found, errors =
        options |> Seq.map (check (written, program)) |> List.ofSeq |> List.unzip

    found |> List.choose id |> List.distinctBy _.Shown, List.concat errors

/// The program for the prover. Its searches skip the MODELs that contradict an ASSUME, and make up only instances that satisfy all.
let add (assumed: Assumption list) (program: Program) : Program =
    { program with
        Assumptions = program.Assumptions @ (assumed |> List.map _.Condition)
    }

/// The names of the MODELs in which an assumption is false or undefined.
let excluded (assumed: Assumption list) (program: Program) : string list =
    let isRefused (subject: Program) (model: Model) : bool =
        Semantics.ResolvedModel.ResolvedModel(subject, model).Refusal.IsSome

    [
        for model in program.Models do
            if
                not assumed.IsEmpty
                && isRefused (add assumed program) model
                && not (isRefused program model)
            then
                model.Name
    ]

/// A premise as a report lists it. The prover calls every assumption an ASSUME, which the reader would look for in the program.
let describe (assumed: Assumption list) (premise: Mommie.Induction.Claims.Premise) : string =
    let prefix = "ASSUME "

    let isGiven (span: Span) : bool =
        assumed |> List.exists (fun a -> a.Place.File = span.File)

    if
        Option.exists isGiven premise.Span
        && premise.Text.StartsWith(prefix, StringComparison.Ordinal)
    then
        $"{premise.Text.Substring prefix.Length} (assumed)"
    else
        premise.Text
