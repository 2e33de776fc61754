/// Types and compiles the expressions of a map, with the language's own type checker and evaluator.
///
/// JSON has no declared types. So an expression is typed twice: first with a placeholder for each field, to learn the type that its place
/// asks for, and then with a name of that type. If the place asks for none, the field has the type of its JSON, and the second typing is
/// repeated for each new combination. Only the second typing is trusted.
module internal Mommie.Checking.Logs.FormulaTypes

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

let refuse (problem: Diagnostic) : 'a =
    // The text of a fix would have the placeholders in it.
    raise (
        LogFiles.UnusableException
            { problem with
                Fix = None
                Related = []
            }
    )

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
let rec completed (asked: Type) (e: JsonElement) : Type =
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
        let ctx: Symbols.Context = Symbols.context symbols (Symbols.Reporter())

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

/// An expression with its fields. Its constructor raises `UnusableException`.
[<Sealed>]
type TypedFormula(language: Language, wanted: Type option, source: S.Expr) =
    let started: Start.Started = language.Started
    let fields = List<Field>()
    let constants = HashSet<string>()

    let isField (name: string) : bool =
        if language.IsConstant name then
            constants.Add name |> ignore

        language.IsField name

    let nameOf (i: int) : string = $"field'{i}"

    /// The field that stands there in the map. What replaces it in the typed tree has the same place, and so have its errors.
    let indexOf (span: Span) : int option =
        fields |> Seq.tryFindIndex (fun field -> Span.same field.At span)

    let placed (span: Span) : Span =
        if span.File = "" then source.Span else span

    /// A field is an OPTION, which is NIL if it cannot be read. So that is an error only if the evaluation gets there.
    let withFields (option: int -> S.ExprNode) : S.Expr =
        fields.Clear()

        source
        |> substitute isField (fun field ->
            let i = fields.Count
            fields.Add field
            let at (node: S.ExprNode) : S.Expr = { Node = node; Span = field.At }
            let value = at (S.BuiltinCall(S.Builtin.Value, [ at (option i) ]))

            match field.Default with
            | Some fallback ->
                at (S.IfThenElse(at (S.Binary(S.BinaryOp.Equal, at (option i), at S.Nil)), fallback, value))
            | None -> value)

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
                indexOf item.Span
                |> Option.exists (fun i -> fields[i].Origin.IsPath && not fields[i].IsProbed)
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

    member _.Fields: IReadOnlyList<Field> = fields

    /// The program's constants that it names.
    member _.Constants: string seq = constants

    /// By field, the type that its place asks for. The JSON supplies any part that is open.
    member _.Asked: Type[] = asked

    /// The field whose value has this place in an error.
    member _.FieldAt(span: Span) : int option = indexOf span

    /// The type of the result and the code, if the fields have these types.
    member _.Compiled(types: Type list) : Result<Type * (Value[] -> Value), Diagnostic> = compiledFor types

    /// The type of the result, if it does not depend on the JSON.
    member _.Result: Type option =
        if Array.exists isOpen asked then
            None
        else
            compiledFor (List.ofArray asked) |> Result.toOption |> Option.map fst
