/// Types and evaluates the expressions of a map, with the language's own type checker and evaluator.
///
/// JSON has no declared types. So an expression is typed twice: first with a placeholder for each field, to learn the type that its place
/// asks for, and then with a name of that type. If the place asks for none, the field has the type of its JSON, and the second typing is
/// repeated for each new combination. Only the second typing is trusted.
module internal Mommie.Checking.Logs.Formulas

open System.Collections.Generic
open System.Text.Json
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Typing
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Checking.Logs.PlainValues
open Mommie.Checking.Logs.Fields

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree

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

let private refuse (problem: Diagnostic) : 'a =
    // The text of a fix would have the placeholders in it.
    raise (
        LogFiles.UnusableException
            { problem with
                Fix = None
                Related = []
            }
    )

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

/// The type of JSON whose parts differ in type. Such values can only be compared.
let private anyJson: Type = TOpaque "JSON"

let rec private typeOfJson (e: JsonElement) : Type =
    let common (parts: JsonElement seq) : Type =
        match parts |> Seq.map typeOfJson |> Seq.distinct |> List.ofSeq with
        | [] -> TBottom
        | [ only ] -> only
        | _ -> anyJson

    match e.ValueKind with
    | JsonValueKind.True
    | JsonValueKind.False -> TBool
    | JsonValueKind.Number -> if fst (e.TryGetInt64()) then TInt else anyJson
    | JsonValueKind.String -> TString
    | JsonValueKind.Array -> TSeq(common (e.EnumerateArray()))
    | JsonValueKind.Object -> TMap(TString, common (e.EnumerateObject() |> Seq.map _.Value))
    | _ -> TOption TBottom

let rec private isOpen (t: Type) : bool =
    match t with
    | TBottom -> true
    | TOption inner
    | TSeq inner
    | TSet inner -> isOpen inner
    | TMap(key, item) -> isOpen key || isOpen item
    | TTuple items -> List.exists isOpen items
    | _ -> Subtyping.isError t

/// The type that a place asks for, completed by that of the JSON.
let rec private completed (asked: Type) (e: JsonElement) : Type =
    match asked with
    | _ when not (isOpen asked) -> asked
    | TOption inner when not (isKind JsonValueKind.Null e) -> TOption(completed inner e)
    | _ -> typeOfJson e

/// The program and MODEL whose names a map uses.
[<Sealed>]
type Language(written: S.Program, started: Start.Started) =
    let symbols: Symbols.Symbols =
        fst (Declarations.symbols (Symbols.Reporter()) written)

    let model: M.Model = started.World.Model

    let principals: Map<string, Symbols.Atom * Span> =
        Map
            [
                for name, roles in
                    model.Principals
                    |> List.collect (fun (role, all) -> [ for p in all -> p, role ])
                    |> List.groupBy fst -> name, (Symbols.PrincipalName(List.map snd roles), model.Span)
            ]

    member _.Started: Start.Started = started

    member _.IsConstant(name: string) : bool =
        symbols.Globals.TryFind name
        |> Option.exists (fun (meaning, _) -> meaning.IsConstantName || meaning.IsRoleSetName)

    /// Whether the name stands for no value of the program.
    member this.IsField(name: string) : bool =
        not (
            this.IsConstant name
            || principals.ContainsKey name
            || symbols.Globals.TryFind name |> Option.exists (fst >> _.IsEnumMemberName)
        )

    /// The typed expression, and its errors.
    member _.Type(locals: (string * Type) list, wanted: Type option, e: S.Expr) : M.Expr * Diagnostic list =
        let ctx: Symbols.Context =
            {
                Symbols = symbols
                Reporter = Symbols.Reporter()
                CallPure = Set.empty
                Conditions = Map.empty
                Sites = 0
                Proving = Symbols.Proving()
                Derived = Symbols.Derived()
            }

        let scope =
            locals
            |> List.fold
                (fun scope (name, t) -> fst (Names.bind ctx { Text = name; Span = e.Span } "a field" t scope))
                { Symbols.constantScope "a map" with
                    Atoms = principals
                }

        let typed =
            match wanted with
            | Some t -> Expect.expect ctx (Expressions.infer ctx) scope t e
            | None -> Expressions.infer ctx scope None e

        typed, ctx.Diagnostics |> Seq.filter Diagnostic.isError |> List.ofSeq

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
    let started: Start.Started = language.Started
    let fields = List<Field>()
    let constants = HashSet<string>()

    let isField (name: string) : bool =
        if language.IsConstant name then
            constants.Add name |> ignore

        language.IsField name

    let nameOf (i: int) : string = $"field'{i}"

    /// The place of a field's value in the typed tree and in an error. Columns tell the fields apart.
    let marked (i: int) : Span = { Span.none with StartColumn = i + 1 }

    let indexOf (span: Span) : int option =
        if span.File = "" && span.StartColumn > 0 then
            Some(span.StartColumn - 1)
        else
            None

    /// A field is an OPTION, which is NIL if it cannot be read. So that is an error only if the evaluation gets there.
    let withFields (option: int -> S.ExprNode) : S.Expr =
        fields.Clear()

        source
        |> substitute isField (fun field ->
            let i = fields.Count
            fields.Add field
            let at (node: S.ExprNode) : S.Expr = { Node = node; Span = marked i }
            let value = at (S.BuiltinCall(S.Builtin.Value, [ at (option i) ]))

            match field.Default with
            | Some fallback ->
                at (S.IfThenElse(at (S.Binary(S.BinaryOp.Equal, at (option i), at S.Nil)), fallback, value))
            | None -> value)

    let placed (span: Span) : Span =
        match indexOf span with
        | Some i -> fields[i].At
        | None -> if span.File = "" then source.Span else span

    /// The type that each field's place asks for, if the fields of `known` have theirs.
    let askedWith (known: Map<int, Type>) : Type[] =
        let typed, errors =
            withFields (fun i ->
                if known.ContainsKey i then
                    S.Identifier(nameOf i)
                else
                    S.Nil)
            |> fun e -> language.Type([ for KeyValue(i, t) in known -> nameOf i, TOption t ], wanted, e)

        let found = Array.create fields.Count TBottom

        // Errors of names and of the number of arguments do not depend on the types of fields.
        for problem in errors do
            if problem.Code.StartsWith "MOM20" || problem.Code = "MOM2104" then
                refuse
                    { problem with
                        Span = placed problem.Span
                    }

        let note (e: M.Expr) (t: Type) : unit =
            for i in Option.toList (indexOf e.Span) do
                if isOpen found[i] then
                    found[i] <- t

        for e in Walk.all typed do
            match e.Node with
            | M.BuiltinCall(S.Builtin.Value, [ { Type = TOption t } ]) -> note e t
            | M.Binary(S.BinaryOp.In, item, { Type = TSet t }) when
                indexOf item.Span |> Option.exists (fun i -> fields[i].Origin.IsPath)
                ->
                note item t
            | _ -> ()

        found
        |> Array.mapi (fun i t ->
            match fields[i].Origin, fields[i].Default with
            | _ when known.ContainsKey i -> known[i]
            | Origin.Me, _ when not t.IsTRole -> TPrincipal
            | _, Some { Node = S.Nil } when not t.IsTOption -> TOption TBottom
            | _ -> if Subtyping.isError t then TBottom else t)

    /// A field that is compared with ME takes its type from it, so ME is typed first.
    let asked: Type[] =
        let first = askedWith Map.empty

        match first |> Array.indexed |> Array.filter (fun (i, _) -> fields[i].Origin.IsMe) with
        | [||] -> first
        | own -> askedWith (Map own)

    let named: S.Expr = withFields (nameOf >> S.Identifier)

    let compile (types: Type list) : Result<Type * (Value[] -> Value), Diagnostic> =
        match language.Type(types |> List.mapi (fun i t -> nameOf i, TOption t), wanted, named) with
        | _, problem :: _ ->
            Error
                { problem with
                    Span = placed problem.Span
                }
        | typed, [] when not (Reads.inProgram started.World.Program [ typed ]).IsEmpty ->
            Error(Diagnostic.error "MOM4115" source.Span "a map cannot call a FUNCTION that reads a state or an EXTERN")
        | typed, [] ->
            let scope = Evaluate.Scope None
            types |> List.iteri (fun i _ -> scope.Slot(nameOf i) |> ignore)
            let code, ctx = started.Compiler.Expr scope typed, Start.context started

            Ok(
                typed.Type,
                fun values ->
                    ctx.Frame <- Array.append values (Array.zeroCreate (scope.Size - values.Length))
                    code ctx
            )

    let compiled =
        Dictionary<Type list, Result<Type * (Value[] -> Value), Diagnostic>>(HashIdentity.Structural)

    let compiledFor (types: Type list) : Result<Type * (Value[] -> Value), Diagnostic> =
        if not (compiled.ContainsKey types) then
            compiled[types] <- compile types

        compiled[types]

    do
        if not (Array.exists isOpen asked) then
            compiledFor (List.ofArray asked) |> Result.mapError refuse |> ignore

    let read (subject: Subject) (i: int) : Given =
        let field = fields[i]

        match field.Origin with
        | Origin.Me ->
            match subject.Me.Value with
            | None -> asked[i], Error "ME is not known here"
            | Some me -> asked[i], Ok(some (blaming field.At (fun () -> principalAs started.World asked[i] me)))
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
        for name in constants do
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
        compiledFor [ for t, _ in given -> t ]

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
                match indexOf span |> Option.filter (unread given >> Option.isSome) with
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
    member _.Result: Type option =
        if Array.exists isOpen asked then
            None
        else
            compiledFor (List.ofArray asked) |> Result.toOption |> Option.map fst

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
