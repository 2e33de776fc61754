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
    | ErrorKind.NoSoleExtreme ->
        "If members tie, choose among the values that you need of them, which a set has once, or add a key. If the set may be empty, test `set != {}` first."
    | ErrorKind.EmptyQuorum -> "Require one issuer or more; if the number is computed, use `MAX({ 1, n })`."
    | ErrorKind.NoSuchVariable -> "Read it only at honest nodes that have it: `FORALL p IN HONEST(S) : ...`."
    | ErrorKind.OutsideUniverse
    | ErrorKind.EmptyUniverse ->
        "In the MODEL, define the EXTERN (`f(x) = e;`), or widen the universe: `INT a .. b;`, `SEQ AT MOST n;`, `DEPTH n;`, or values for a TYPE (`T = {x, y};`)."
    | ErrorKind.UnrecordedResult -> "Add the result to the `answers` of a step of the trace."
    | ErrorKind.OrderDependence ->
        "Make the iterations commute, or iterate over a sequence, such as `ORDER(R)` or `SORT i IN S BY i`."
    | ErrorKind.RetiredStatement ->
        "Narrow the RETIRE pattern, or guard the trigger with a condition that excludes what is retired."
    | ErrorKind.InvalidModel -> "Correct this item of the MODEL."
    | ErrorKind.OtherCase
    | ErrorKind.Misplaced -> "Rewrite the expression without this construct."

/// Adds the fix for an evaluation error.
let withFix (kind: ErrorKind) (d: Diagnostic) : Diagnostic = Diagnostic.withMend (fixOf kind) d

/// A liveness counterexample's `never: NODE.TRANSITION`, `never again: NODE.TRANSITION` or `never: NODE gets RECORD`, as a subject and
/// a predicate in the singular and the plural.
let private clause (x: Trace.NamedValue) : (string * (string * string)) option =
    match x.Name.Split ' ', x.Value with
    | [| "never:"; transition |], TraceValue.Datum.String why ->
        Some(transition, ($"never fires: {why}", $"never fire: {why}"))
    | [| "never"; "again:"; transition |], TraceValue.Datum.String why ->
        Some(transition, ($"never fires again: {why}", $"never fire again: {why}"))
    | [| "never:"; node; "gets"; record |], TraceValue.Datum.String why ->
        Some(node, ($"never gets {record}: {why}", $"never get {record}: {why}"))
    | _ -> None

/// Those clauses. Subjects with one predicate share a line.
let private stuck (v: Trace.Violated) : string list =
    [
        for (singular, plural), subjects in List.choose clause v.Values |> List.groupBy snd ->
            $"""{subjects |> List.map fst |> String.concat ", "} {if subjects.Length = 1 then singular else plural}"""
    ]

/// What a counterexample shows of its temporal property, as the predicate of a sentence.
let falseOf (run: Trace.Trace) : string =
    if run.Cycle = Some run.Steps.Length then
        "is false of a fair run after which nothing has to happen"
    else
        "is false of a fair run"

/// The name of the value that says after how many steps a temporal property is false, whatever follows.
let brokenAfter: string = "false after step"

let private stepsToBreak (v: Trace.Violated) : int option =
    v.Values
    |> List.tryPick (fun x ->
        match x.Value with
        | TraceValue.Datum.Int steps when x.Name = brokenAfter && v.Kind = "property" -> Some(int steps)
        | _ -> None)

/// The part of a run that matters: no continuation does, once a temporal property is false for good.
let relevant (v: Trace.Violated) (run: Trace.Trace) : Trace.Trace =
    match stepsToBreak v with
    | Some steps ->
        { run with
            Steps = List.truncate steps run.Steps
            Cycle = None
        }
    | None -> run

/// A false conjunct as a condition and its truth value, without a double negative.
let claim (conjunct: string) : string * bool =
    match Mommie.Core.Syntax.Parser.parseExpression "" conjunct with
    | Some {
               Node = Mommie.Core.Syntax.Tree.Unary(Mommie.Core.Syntax.Tree.UnaryOp.Not, _)
           },
      [] ->
        let operand = conjunct.Substring 1

        let bare =
            if operand.StartsWith '(' && operand.EndsWith ')' then
                operand.Substring(1, operand.Length - 2)
            else
                operand

        // In `!(a).f(b)` the outer parentheses are no pair.
        match Mommie.Core.Syntax.Parser.parseExpression "" bare with
        | Some _, [] -> bare, true
        | _ -> operand, true
    | _ -> conjunct, false

let private count (steps: int) : string =
    match steps with
    | 1 -> "1 step"
    | _ -> steps.ToString("N0", CultureInfo.InvariantCulture) + " steps"

/// Whether TLC has reported the violation without a run that leads to it.
let isUnknown (v: Trace.Violated) (run: Trace.Trace) : bool =
    v.Kind = "invariant" && v.Conjunct = "" && run = Trace.empty

/// What failed, in which MODEL, and after how many steps.
let headline (model: string) (v: Trace.Violated) (run: Trace.Trace) : string =
    let what =
        match v.Kind with
        | "evaluation" -> $"evaluation error in {v.Property},"
        | "assertion" -> $"an ASSERT of {v.Property} fails"
        | "witness" -> $"{v.Property} is reached"
        | "scenario" -> $"SCENARIO {v.Property} is matched"
        | "mismatch" -> $"SCENARIO {v.Property} is stuck"
        | _ -> $"{v.Property} is violated"

    if v.Kind = "replay" then
        $"replay stops at {v.Property}"
    elif isUnknown v run then
        $"{what} in MODEL {model}, by a run that is not known"
    else
        $"{what} in MODEL {model} after {count (relevant v run).Steps.Length}"

/// The message of a violated INVARIANT about which nothing more is known.
let falseClaim (name: string) : string = $"{name} is false"

let private verdict (quote: string) (v: Trace.Violated) (run: Trace.Trace) : string =
    // A trace file has only the message. The simulator's has the keyword too.
    let saysNoMore =
        List.contains v.Message [ ""; falseClaim v.Property; falseClaim $"INVARIANT {v.Property}" ]

    match v.Kind, run.Cycle with
    | "invariant", _ when v.Conjunct = "" && saysNoMore -> "it is false"
    | "invariant", _ when v.Conjunct = "" -> v.Message
    | "invariant", _ ->
        match claim v.Conjunct with
        | condition, true -> $"{quote}{condition}{quote} is true"
        | condition, false -> $"{quote}{condition}{quote} is false"
    | "property", None -> "these steps make the property false, whatever happens afterwards"
    | "property", Some way when way = run.Steps.Length ->
        "no step is guaranteed to follow, and the property is false if the run stops here"
    | "property", Some way -> $"the steps from {way + 1} on may repeat for ever, and the property is then false"
    | _ -> v.Message

let private valuesOf (show: TraceValue.Datum -> string) (v: Trace.Violated) : string list =
    [
        for x in v.Values do
            if (clause x).IsNone && x.Name <> brokenAfter then
                $"{x.Name} = {show x.Value}"
    ]

/// Why, as labelled lines: the cause, the values that it names, and what never happens in a fair run.
let cause (show: TraceValue.Datum -> string) (v: Trace.Violated) (run: Trace.Trace) : (string * string) list =
    [
        if v.Kind = "property" && v.Conjunct <> "" then
            "claim", v.Conjunct
        "cause", verdict "`" v (relevant v run)
        for value in valuesOf show v do
            "with", value
        for why in stuck v do
            "stuck", why
    ]

/// The violation in one line, for editors and other tools. `error` is known of an evaluation error, unless the run comes from a trace file.
let diagnostic (model: string) (v: Trace.Violated) (run: Trace.Trace) (error: ErrorKind option) : Diagnostic =
    let code =
        match v.Kind with
        | "evaluation" -> "MOM4009"
        | "assertion" -> "MOM4010"
        | "witness"
        | "scenario" -> "MOM4025"
        | "mismatch" -> "MOM4029"
        | "property" -> "MOM4014"
        | "replay" -> "MOM4102"
        | _ -> "MOM4008"

    let values =
        match valuesOf TraceValue.show v with
        | [] -> ""
        | shown -> " with " + String.concat ", " shown

    let message =
        verdict "" v (relevant v run) + values :: stuck v |> String.concat ". "

    let make =
        if code = "MOM4025" then
            Diagnostic.info
        else
            Diagnostic.error

    make code v.Span $"{headline model v run}: {message}"
    |> Option.foldBack withFix error
