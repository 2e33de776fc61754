/// Evaluates the expressions of a map on JSON, in which a field may be missing or of another type.
module internal Mommie.Checking.Logs.Formulas

open System.Text.Json
open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Checking.Logs.PlainValues
open Mommie.Checking.Logs.Fields
open Mommie.Checking.Logs.FormulaTypes

module S = Mommie.Core.Syntax.Tree

/// A line that a rule cannot translate, with the rule's place in the map.
exception UntranslatableException of Span * string

let untranslatable (span: Span) (message: string) : 'a =
    raise (UntranslatableException(span, message))

/// Blames a rule for what is wrong with the JSON that it reads.
let blaming (span: Span) (read: unit -> 'a) : 'a =
    try
        read ()
    with
    | MalformedException("", message) -> untranslatable span message
    | MalformedException(path, message) -> untranslatable span $"in {path.TrimStart '.'}: {message}"

let parse (entry: MapFile.Entry) : S.Expr =
    let placed =
        String.replicate (entry.Span.StartLine - 1) "\n"
        + String.replicate (entry.Span.StartColumn - 1) " "
        + entry.Text

    match Mommie.Core.Syntax.Parser.parseExpression entry.Span.File placed with
    | _ when System.String.IsNullOrWhiteSpace entry.Text -> MapFile.invalid entry.Span "expected an expression"
    | _, problems when List.exists Diagnostic.isError problems -> refuse (List.find Diagnostic.isError problems)
    | parsed, _ ->
        parsed
        |> Option.defaultWith (fun () -> MapFile.invalid entry.Span "expected an expression")

/// Decodes a field by its type. The flag says whether the field is `it` itself.
type Decode = bool -> Type -> JsonElement -> Value

/// What loggers leave out of a line, as Go's `omitempty` does.
let private omitted: JsonElement list =
    List.map Envelopes.parse [ "false"; "0"; "\"\""; "[]" ]

/// A field's type, and its value as an OPTION or the reason why it has none.
type private Given = Type * Result<Value, string>

/// What a condition says of a line.
[<RequireQualifiedAccess>]
type Truth =
    | True
    | False
    /// with the place in the map, and why
    | Unknown of Span * string

/// An expression of a map. Its constructor raises `UnusableException`, and its members `UntranslatableException`.
[<Sealed>]
type Formula(language: Language, decode: Decode, wanted: Type option, source: S.Expr) =
    let formula = TypedFormula(language, wanted, source)
    let fields, asked = formula.Fields, formula.Asked

    let read (subject: Subject) (i: int) : Given =
        let field = fields[i]

        match field.Origin with
        | Origin.Me ->
            match subject.Me.Value with
            | None -> asked[i], Error "ME is not known here"
            | Some me ->
                asked[i], Ok(some (blaming field.At (fun () -> principalAs language.Started.World asked[i] me)))
        | Origin.Path steps ->
            match blaming field.At (fun () -> find subject steps) with
            | None when field.Default.IsSome -> asked[i], Ok nil
            | None -> asked[i], Error $"the field '{describe steps}' is missing"
            | Some e ->
                let t = completed asked[i] e

                try
                    t, Ok(some (decode steps.IsEmpty t e))
                with MalformedException(path, message) ->
                    let reason = $"in {describe steps}{path}: {message}"

                    t,
                    (if field.Default.IsSome then
                         untranslatable field.At reason
                     else
                         Error reason)

    let readAll (subject: Subject) : Given[] =
        for name in formula.Constants do
            if (blaming source.Span (fun () -> find subject [ Step.Key name ])).IsSome then
                untranslatable
                    source.Span
                    $"'{name}' is both a field and a constant; write it.{name}, or the value of the constant"

        Array.init fields.Count (read subject)

    let unread (given: Given[]) (i: int) : (Span * string) option =
        match snd given[i] with
        | Error reason -> Some(fields[i].At, reason)
        | Ok _ -> None

    /// By field: the values that it may have had if the logger has omitted it.
    let omissions: Lazy<Given list[]> =
        let decoded (i: int) (e: JsonElement) : Given option =
            try
                let t = completed asked[i] e
                Some(t, Ok(some (decode false t e)))
            with
            | MalformedException _
            | UntranslatableException _ -> None

        lazy
            (Array.init fields.Count (fun i ->
                if fields[i].Origin.IsMe then
                    []
                else
                    List.choose (decoded i) omitted))

    /// The fields as they would be with such values in place of those that cannot be read.
    let guesses (given: Given[]) : Given[] seq =
        Seq.init omitted.Length (fun k ->
            given
            |> Array.mapi (fun i own ->
                match snd own, omissions.Value[i] with
                | Error _, (_ :: _ as values) -> values[min k (values.Length - 1)]
                | _ -> own))

    let compiledWith (given: Given[]) : Result<Type * (Value[] -> Value), Diagnostic> =
        formula.Compiled [ for t, _ in given -> t ]

    /// The value, or else the field without one that the evaluation has reached.
    let attempt (given: Given[]) : Result<Value, int> =
        // A field that is not reached needs a type all the same.
        let typed () : (Value[] -> Value) option =
            guesses given |> Seq.tryPick (compiledWith >> Result.toOption >> Option.map snd)

        let run (code: Value[] -> Value) : Result<Value, int> =
            try
                Ok(code (given |> Array.map (snd >> Result.defaultValue nil)))
            with
            | World.NoValue(span, message, _) ->
                match formula.FieldAt span |> Option.filter (unread given >> Option.isSome) with
                | Some i -> Error i
                | None -> untranslatable (if span.File = source.Span.File then span else source.Span) message
            | World.TooLarge(message, _) -> untranslatable source.Span message

        match compiledWith given, Array.tryFindIndex (snd >> Result.isError) given with
        | Ok(_, code), _ -> run code
        | Error problem, None -> untranslatable problem.Span problem.Message
        | Error _, Some first -> typed () |> Option.fold (fun _ -> run) (Error first)

    let missing (subject: Subject) (field: Field) : Step list option =
        match field.Origin with
        | Origin.Path steps when (blaming field.At (fun () -> find subject steps)).IsNone -> Some steps
        | _ -> None

    let mayHold (given: Given[]) : bool =
        try
            Result.isOk (compiledWith given) && attempt given |> Result.exists isTrue
        with UntranslatableException _ ->
            false

    /// A number that is no Int is not a sign of another kind of line, as a value of another type is.
    let oddNumber (subject: Subject) (given: Given[]) (i: int) : (Span * string) option =
        let isNumber (e: JsonElement) : bool =
            isKind JsonValueKind.Number e
            || isKind JsonValueKind.String e
               && fst (bigint.TryParse(abbreviated 1000 (text e)))

        match fields[i].Origin, unread given i with
        | Origin.Path steps, (Some(at, _) as reason) when
            asked[i] = TInt
            && blaming at (fun () -> find subject steps |> Option.exists isNumber)
            ->
            reason
        | _ -> None

    member _.Span: Span = source.Span

    /// The type of the result, if it does not depend on the JSON.
    member _.Result: Type option = formula.Result

    /// The missing field that the evaluation reaches, if any. One of another type is not missing, but an error of `Evaluate`.
    member _.Lacks(subject: Subject) : Step list option =
        if Seq.exists (missing subject >> Option.isSome) fields then
            match attempt (readAll subject) with
            | Ok _ -> None
            | Error i -> missing subject fields[i]
        else
            None

    member _.Evaluate(subject: Subject) : Value =
        let given = readAll subject

        attempt given
        |> Result.defaultWith (fun i -> (unread given i).Value ||> untranslatable)

    /// The application's own lines may lack a field or have another type there, and the test is then false. But so may an event whose
    /// logger has omitted an empty value, so the test is unknown if it would hold for one.
    member _.Test(subject: Subject) : Truth =
        let given = readAll subject

        let lacking =
            fields
            |> Seq.indexed
            |> Seq.filter (fun (i, _) -> Result.isError (snd given[i]))
            |> Seq.map snd

        let withPath (field: Field) : (Span * string) option =
            match field.Origin with
            | Origin.Path steps -> Some(field.At, describe steps)
            | Origin.Me -> None

        let odd = Seq.init fields.Count (oddNumber subject given) |> Seq.tryPick id

        match Seq.tryPick withPath lacking, Seq.tryHead lacking with
        | None, None ->
            match compiledWith given with
            | Error problem -> Truth.Unknown(problem.Span, problem.Message)
            | Ok _ ->
                if attempt given |> Result.exists isTrue then
                    Truth.True
                else
                    Truth.False
        | None, Some me -> Truth.Unknown(me.At, "the WHERE depends on ME, but the line names no node")
        | Some _, _ when odd.IsSome -> Truth.Unknown odd.Value
        | Some _, _ when not (Seq.exists mayHold (guesses given)) -> Truth.False
        | Some(at, name), _ ->
            Truth.Unknown(
                at,
                $"the WHERE depends on the field '{name}', which is missing or has another type; give it a default, with GET(it, \"field\", value)"
            )
