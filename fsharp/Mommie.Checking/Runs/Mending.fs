/// The diagnostic of a violation, and the fix for each kind of evaluation error.
module Mommie.Checking.Runs.Mending

open System.Globalization
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Semantics

let private fixOf (kind: ErrorKind) : string =
    let guard (condition: string) : string =
        $"Guard it with `{condition}`: before `&&`, in IF, or in WHERE."

    match kind with
    | ErrorKind.Overflow -> "Integers have 64 bits. Guard it with a bound on the operands."
    | ErrorKind.DivisionByZero -> guard "divisor != 0"
    | ErrorKind.RangeTooLarge -> "To test membership, compare with both ends instead of building the range."
    | ErrorKind.MissingKey -> "Guard it with `key IN DOMAIN(map)`, or use `GET(map, key, default)`."
    | ErrorKind.DuplicateKey -> "Make the keys distinct, or pick one value for each key."
    | ErrorKind.IndexOutOfRange -> guard "0 <= index && index < LEN(sequence)"
    | ErrorKind.ValueOfNil -> guard "x != NIL"
    | ErrorKind.EmptyExtremum -> "Guard it with `set != {}`, or add a default member, as in `set UNION { 0 }`."
    | ErrorKind.ChooseNotUnique ->
        "Make the condition true of exactly one member, and guard it with EXISTS if there may be none."
    | ErrorKind.EqualSortKeys -> "Add a key that tells any two members apart."
    | ErrorKind.EmptyQuorum -> "Require one issuer or more; if the number is computed, use `MAX({ 1, n })`."
    | ErrorKind.NoSuchVariable -> "Read it only at honest nodes that have it: `FORALL p IN HONEST(S) : ...`."
    | ErrorKind.OutsideUniverse
    | ErrorKind.EmptyUniverse ->
        "In the MODEL, define the EXTERN (`f(x) = e;`), or widen the universe: `INT a .. b;`, `SEQ AT MOST n;`, `DEPTH n;`, or values for a TYPE (`T = {x, y};`)."
    | ErrorKind.UnrecordedResult -> "Add the result to the `answers` of a step of the trace."
    | ErrorKind.OrderDependence -> "Make the iterations commute, or iterate over a sequence, such as `ORDER(R)`."
    | ErrorKind.RetiredStatement ->
        "Narrow the RETIRE pattern, or guard the trigger with a condition that excludes what is retired."
    | ErrorKind.InvalidModel -> "Correct this item of the MODEL."
    | ErrorKind.Misplaced -> "Rewrite the expression without this construct."

/// Adds the fix for an evaluation error.
let withFix (kind: ErrorKind) (d: Diagnostic) : Diagnostic = Diagnostic.withMend (fixOf kind) d

/// A liveness counterexample's `never: NODE.TRANSITION` or `never: NODE gets RECORD`, as a clause.
let private reason (x: Trace.NamedValue) : string option =
    match x.Name.Split ' ', x.Value with
    | [| "never:"; transition |], TraceValue.Datum.String why -> Some $"{transition} never fires: {why}"
    | [| "never:"; node; "gets"; record |], TraceValue.Datum.String why -> Some $"{node} never gets {record}: {why}"
    | _ -> None

/// What a counterexample shows of its temporal property, as the predicate of a sentence.
let falseOf (run: Trace.Trace) : string =
    if run.Cycle = Some run.Steps.Length then
        "is false of a fair run after which nothing has to happen"
    else
        "is false of a fair run"

/// What is wrong, without the name of the property, which the headline gives. Trace files keep the whole sentence.
let private detail (v: Trace.Violated) (run: Trace.Trace) : string =
    match v.Kind with
    | "invariant" when v.Conjunct = "" -> "it is false"
    | "invariant" -> $"{v.Conjunct} is false"
    | "property" -> "it " + falseOf run
    | _ -> v.Message

/// The diagnostic that every format shows for a violation. `cause` is known of an evaluation error, unless the run comes from a trace file.
let diagnostic (model: string) (v: Trace.Violated) (run: Trace.Trace) (cause: ErrorKind option) : Diagnostic =
    let violated = $"{v.Property} is violated"

    let code, headline =
        match v.Kind with
        | "evaluation" -> "MOM4009", $"evaluation error in {v.Property},"
        | "assertion" -> "MOM4010", violated
        | "witness" -> "MOM4025", $"{v.Property} is reached"
        | "scenario" -> "MOM4025", $"SCENARIO {v.Property} is matched"
        | "mismatch" -> "MOM4029", $"SCENARIO {v.Property} is stuck"
        | "property" -> "MOM4014", violated
        | _ -> "MOM4008", violated

    let steps =
        match run.Steps.Length with
        | 1 -> "1 step"
        | count -> count.ToString("N0", CultureInfo.InvariantCulture) + " steps"

    let reasons, values = v.Values |> List.partition (reason >> Option.isSome)

    let bindings =
        match values |> List.map (fun x -> $"{x.Name} = {TraceValue.show x.Value}") with
        | [] -> ""
        | shown -> " with " + String.concat ", " shown

    let message =
        match List.choose reason reasons with
        | [] -> detail v run + bindings
        | cause :: others ->
            $"""{cause}. {v.Message}{bindings}{others |> List.map ((+) ". Also, ") |> String.concat ""}"""

    let make =
        if v.Kind = "witness" || v.Kind = "scenario" then
            Diagnostic.info
        else
            Diagnostic.error

    make code v.Span $"{headline} in MODEL {model} after {steps}: {message}"
    |> Option.foldBack withFix cause
