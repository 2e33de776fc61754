/// Calls, and the ways to make records.
module Mommie.Core.Typing.Calls

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Typing.Subtyping
open Mommie.Core.Typing.Symbols
open Mommie.Core.Typing.Names
open Mommie.Core.Typing.Expect
open Mommie.Core.Typing.References

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree

/// Every name that a binder in this scope must differ from.
let internal namesInScope (ctx: Context) (scope: Scope) : Set<string> =
    set
        [
            yield! scope.Locals.Keys
            yield! scope.Atoms.Keys
            yield! ctx.Symbols.Globals.Keys
            for node in Option.toList scope.Node do
                yield! node.Names.Keys
        ]

/// What the call of a named condition stands for.
let private expanded (ctx: Context) (scope: Scope) (name: S.Name) (call: M.Expr) : M.Expr =
    denied
        ctx
        "MOM2214"
        name.Span
        $"the FUNCTION '{name.Text}', which uses p.x, PUBLISHED, HONEST, CORRECT or EXTENDS,"
        scope.Global
        "A node learns about others only from their statements. Use a pattern instead."

    match NamedConditions.expand ctx.Conditions (namesInScope ctx scope) call with
    | Some body -> body
    | None ->
        error
            ctx
            "MOM2215"
            name.Span
            $"the call of '{name.Text}' expands to more than {NamedConditions.MostCalls} calls of named conditions"
            "Bind repeated calls with LET, or use FORALL."

        call

let private builtins = Mommie.Core.Model.BuiltinTable.names @ [ "PASSED"; "!" ]

/// Whether a call of a built-in function's name means that function. It does unless the program declares something callable by it.
let internal meansBuiltin (ctx: Context) (scope: Scope) (name: S.Name) : bool =
    match scope.Node |> Option.bind (fun n -> n.Names.TryFind name.Text), ctx.Symbols.Globals.TryFind name.Text with
    | Some(NodeFunctionName _ as f, at), _ -> Some(describeInNode f, at)
    | _, Some((FunctionName _ | DefinitionName _ | ExternName _ | RecordName _) as g, at) -> Some(describe g, at)
    | _, Some(EnumMemberName enum as g, at) when (caseWithFields ctx.Symbols enum name.Text).IsSome ->
        Some(describe g, at)
    | _ -> None
    |> isOpen ctx name "calls the built-in function"

/// The built-in function that a call of the name means, if any.
let contextualBuiltin (ctx: Context) (scope: Scope) (name: S.Name) : S.Builtin option =
    Mommie.Core.Syntax.Spelling.contextualBuiltins.TryFind name.Text
    |> Option.filter (fun _ -> meansBuiltin ctx scope name)

/// What to do about a call of a name that is not declared. Other languages have functions for some of our operators.
let private undeclared (name: string) : string =
    match name.ToUpperInvariant() with
    | "HEAD"
    | "REST" -> "Write s[0] for the first element of a sequence, and TAIL(s) for the others."
    | "REMOVE"
    | "DELETE"
    | "WITHOUT"
    | "MAPREMOVE" -> "Write S MINUS { x } for a set, and m MINUS { k } for a map."
    | "ID"
    | "RANK" -> "To break a tie, compare principals of one role directly: p < q."
    | _ -> $"Declare it: FUNCTION T {name}(...) = ...;"

/// Calls of FUNCTIONs, EXTERNs and record constructors.
let call (ctx: Context) (infer: Infer) (scope: Scope) span (name: S.Name) (args: S.Expr list) : M.Expr =
    let made t node = made span t node

    let arguments signature =
        arguments ctx infer scope name signature args

    let loose () =
        for a in args do
            infer scope None a |> ignore

        wrong span

    let callable () =
        let globals =
            ctx.Symbols.Globals
            |> Map.toSeq
            |> Seq.choose (fun (n, (g, _)) ->
                match g with
                | FunctionName _
                | DefinitionName _
                | ExternName _
                | RecordName _ -> Some n
                | EnumMemberName enum when (caseWithFields ctx.Symbols enum n).IsSome -> Some n
                | _ -> None)

        let node =
            match scope.Node with
            | Some n ->
                n.Names
                |> Map.toSeq
                |> Seq.choose (fun (x, (n, _)) ->
                    match n with
                    | NodeFunctionName _ -> Some x
                    | _ -> None)
            | None -> Seq.empty

        Seq.append node globals

    let notCallable what =
        error
            ctx
            "MOM2006"
            name.Span
            $"'{name.Text}' is {what}, so it cannot be called"
            "Call a FUNCTION, an EXTERN or a RECORD."

        loose ()

    match scope.Node with
    | Some n when Map.containsKey name.Text n.Names -> referNode ctx.Reporter n name
    | _ -> referGlobal ctx.Reporter ctx.Symbols.Globals name

    match
        declared ctx { scope with Node = None } name.Text,
        scope.Node |> Option.bind (fun n -> Map.tryFind name.Text n.Names)
    with
    | _, Some(NodeFunctionName(result, signature), _) ->
        denied
            ctx
            "MOM2211"
            name.Span
            $"the FUNCTION '{name.Text}' of the NODE"
            scope.NodeFunctions
            "Declare the FUNCTION outside the NODE."

        let role = scope.Node |> Option.map _.Role |> Option.defaultValue ""
        made result (M.CallNodeFunction(role, name.Text, arguments signature))
    | _, Some(ProcedureName _, _) ->
        error
            ctx
            "MOM2006"
            name.Span
            $"the PROCEDURE '{name.Text}' does not return a value"
            $"Call it as a statement: {name.Text}(...);"

        loose ()
    | _, Some(n, _) -> notCallable (describeInNode n)
    | Some(what, _), None when Map.containsKey name.Text scope.Locals || Map.containsKey name.Text scope.Atoms ->
        notCallable what
    | _ ->
        match Map.tryFind name.Text ctx.Symbols.Globals with
        | Some(FunctionName(result, signature), _) ->
            if ctx.CallPure.Contains name.Text then
                denied
                    ctx
                    "MOM2210"
                    name.Span
                    $"the FUNCTION '{name.Text}', which calls an EXTERN,"
                    scope.Pure
                    "Use a FUNCTION that calls no EXTERN."

            made result (M.CallFunction(name.Text, arguments signature))
            |> if ctx.Conditions.ContainsKey name.Text then
                   expanded ctx scope name
               else
                   id
        | Some(RecordName fields, _) -> made (TRecord name.Text) (M.MakeRecord(name.Text, arguments fields))
        | Some(EnumMemberName enum as g, _) ->
            let t = fst (casesOf ctx.Symbols enum)

            match caseWithFields ctx.Symbols enum name.Text with
            | _ when isError t -> loose ()
            | Some case -> made t (Mommie.Core.Model.Cases.make t case.Label (arguments case.Payload))
            | _ ->
                error
                    ctx
                    "MOM2006"
                    name.Span
                    $"'{name.Text}' is {describe g} without fields, so it cannot be called"
                    $"Write {name.Text} without parentheses."

                loose ()
        | Some(ExternName(kind, result, signature), _) ->
            let result = Option.defaultValue errorType result

            match kind with
            | S.ExternKind.Pure ->
                denied
                    ctx
                    "MOM2210"
                    name.Span
                    $"the EXTERN '{name.Text}'"
                    scope.Pure
                    "Write the value directly instead of calling the EXTERN."

                made result (M.CallPure(name.Text, arguments signature))
            | S.ExternKind.Reads ->
                denied
                    ctx
                    "MOM2209"
                    name.Span
                    $"'{name.Text}'"
                    scope.Reads
                    "Read it in a body and keep the value in a VAR."

                made result (M.CallReads(name.Text, arguments signature))
            | S.ExternKind.Stateful ->
                arguments signature |> ignore

                error
                    ctx
                    "MOM2208"
                    name.Span
                    $"the EXTERN '{name.Text}' changes the application's state, so it cannot be called inside an expression"
                    $"Call it as a statement in a body, `{show result} x <- {name.Text}(...);`, and use x. An EXTERN PURE is allowed here."

                wrong span
            | S.ExternKind.Restores ->
                arguments signature |> ignore

                error
                    ctx
                    "MOM2208"
                    name.Span
                    $"the EXTERN '{name.Text}' restores the application's state, and does not return a value"
                    $"Call it in a body: {name.Text}(...);"

                wrong span
        | Some(g, _) -> notCallable (describe g)
        | None ->
            misnamed
                ctx
                "MOM2006"
                name.Span
                $"there is no FUNCTION, EXTERN or RECORD '{name.Text}'"
                (mendWord builtins name.Text (fun () ->
                    mendName ctx.Reporter (callable ()) name.Text (undeclared name.Text)))

            loose ()

/// Field, position and value of `f = e`; unknown and repeated fields are reported.
let private fieldValues
    (ctx: Context)
    (infer: Infer)
    (scope: Scope)
    (r: string)
    (given: (S.Name * S.Expr) list)
    : (string * int * M.Expr) list =
    let fields = recordFields ctx r

    let found =
        given
        |> List.choose (fun (x, e) ->
            fieldUse ctx r fields x

            match fields |> List.tryFindIndex (fun (f, _) -> f = x.Text) with
            | Some i ->
                let value = expectAs ctx infer scope (snd fields[i]) $" for '{x.Text}' of {r}" e

                Some(x, i, value)
            | None ->
                infer scope None e |> ignore

                misnamed
                    ctx
                    "MOM2007"
                    x.Span
                    $"RECORD {r} has no field '{x.Text}'"
                    (mendName ctx.Reporter (List.map fst fields) x.Text $"Its fields are: {fieldNames fields}.")

                None)

    found
    |> List.iteri (fun i (x, j, _) ->
        if found |> List.take i |> List.exists (fun (_, k, _) -> k = j) then
            error ctx "MOM2105" x.Span $"the field '{x.Text}' is given twice" "Set each field once.")

    found |> List.map (fun (x, i, e) -> x.Text, i, e)

/// `r WITH { f = e }`
let withFields
    (ctx: Context)
    (infer: Infer)
    (scope: Scope)
    (hint: Type option)
    span
    (record: S.Expr)
    (changes: (S.Name * S.Expr) list)
    : M.Expr =
    let record = infer scope hint record

    match record.Type with
    | TRecord r ->
        let changes = fieldValues ctx infer scope r changes
        made span (TRecord r) (M.With(record, changes))
    | t ->
        for _, e in changes do
            infer scope None e |> ignore

        if not (isError t) then
            error
                ctx
                "MOM2106"
                span
                $"expected a record before WITH, found {show t}"
                (if t.IsTSum then
                     "Name the fields with MATCH, and build the case anew."
                 else
                     "Only records have fields.")

        wrong span

/// `X { f = e }`
let recordLiteral
    (ctx: Context)
    (infer: Infer)
    (scope: Scope)
    span
    (name: S.Name)
    (given: (S.Name * S.Expr) list)
    : M.Expr =
    referGlobal ctx.Reporter ctx.Symbols.Globals name

    match Map.tryFind name.Text ctx.Symbols.Globals with
    | Some(RecordName fields, _) ->
        let values = fieldValues ctx infer scope name.Text given

        let missing =
            fields
            |> List.filter (fun (f, _) -> not (given |> List.exists (fun (x, _) -> x.Text = f)))

        if not missing.IsEmpty then
            error
                ctx
                "MOM2105"
                span
                $"expected a value for every field of {name.Text}; missing: {fieldNames missing}"
                $"Set each of these fields: {fieldNames fields}."

            made span (TRecord name.Text) (M.MakeRecord(name.Text, []))
        else
            let value i =
                values
                |> List.tryPick (fun (_, j, e) -> if i = j then Some e else None)
                |> Option.defaultValue (wrong span)

            made span (TRecord name.Text) (M.MakeRecord(name.Text, fields |> List.mapi (fun i _ -> value i)))
    | Some(EnumMemberName enum as g, _) ->
        for case in snd (casesOf ctx.Symbols enum) do
            if case.Label = name.Text then
                error ctx "MOM2005" name.Span $"'{name.Text}' is {describe g}, not a RECORD" $"Write {caseShape case}."

        wrong span
    | _ ->
        for _, e in given do
            infer scope None e |> ignore

        let records =
            ctx.Symbols.Globals
            |> Map.toSeq
            |> Seq.choose (fun (n, (g, _)) ->
                match g with
                | RecordName _ -> Some n
                | _ -> None)

        misnamed
            ctx
            "MOM2005"
            name.Span
            $"there is no RECORD '{name.Text}'"
            (mendName ctx.Reporter records name.Text $"Declare it: RECORD {name.Text} {{ ... }}")

        wrong span
