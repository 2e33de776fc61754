/// Bodies of transitions, INIT and procedures.
module Mommie.Core.Typing.Bodies

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Model
open Mommie.Core.Typing.Subtyping
open Mommie.Core.Typing.Symbols
open Mommie.Core.Typing.Names
open Mommie.Core.Typing.Expect

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree

let private infer = Expressions.infer

let private node (scope: Scope) =
    match scope.Node with
    | Some n -> n
    | None -> { Role = ""; Names = Map.empty }

/// The variable that is assigned, or a report and None.
let private target (ctx: Context) (scope: Scope) (name: S.Name) : (Type * bool) option =
    let variables =
        (node scope).Names
        |> Map.toSeq
        |> Seq.choose (fun (x, (n, _)) ->
            match n with
            | VariableName _
            | DeadlineName -> Some x
            | _ -> None)

    let not what =
        misnamed
            ctx
            "MOM2401"
            name.Span
            $"invalid assignment target: '{name.Text}' is {what}, not a VAR"
            (match what with
             | "a local" -> advice "Locals are immutable. Declare another one: T y <- ...;"
             | _ ->
                 mendName
                     ctx.Reporter
                     variables
                     name.Text
                     $"Only the NODE's variables can be assigned. Declare one: VAR T {name.Text} <- ...;")

        None

    referNode ctx.Reporter (node scope) name

    match Map.tryFind name.Text (node scope).Names with
    | Some(VariableName(t, ghost), _) -> Some(t, ghost)
    | Some(n, _) -> not (describeInNode n)
    | None ->
        match declared ctx scope name.Text, ctx.Symbols.Globals.TryFind name.Text with
        | _, Some(SharedGhost t, _) ->
            referGlobal ctx.Reporter ctx.Symbols.Globals name
            Some(t, true)
        | Some(what, _), _ -> not what
        | None, _ ->
            misnamed
                ctx
                "MOM2003"
                name.Span
                $"unknown name '{name.Text}'"
                (mendName
                    ctx.Reporter
                    variables
                    name.Text
                    $"Declare it as a variable of the NODE, `VAR T {name.Text} <- ...;`, or as a local, `T {name.Text} <- ...;`.")

            None

/// The scope of the right side of an assignment: that to a GHOST VAR may read GHOST variables.
let private rightSide (scope: Scope) (ghost: bool) =
    if ghost then { scope with Ghosts = Allowed } else scope

let private externOf (ctx: Context) (name: S.Name) =
    match Map.tryFind name.Text ctx.Symbols.Globals with
    | Some(ExternName(kind, result, signature), _) -> Some(kind, result, signature)
    | _ -> None

/// A pattern over several types gives a citation for each.
let rec private citations (ctx: Context) (place: string) (scope: Scope) (c: S.Citation) : M.Citation list =
    match c with
    | S.CitePattern p ->
        let typed = fst (Patterns.single ctx (infer ctx) PatternNames.Place.Citing scope p)

        match Projection.originals ctx typed with
        | Some patterns -> List.map (Patterns.selector >> M.CitePattern) patterns
        | None ->
            error
                ctx
                "MOM2316"
                typed.Span
                $"in a pattern over several types, {place} can test only individual shared fields"
                "Write one pattern for each type."

            []
    | S.CiteForall(gs, inner, _) ->
        let scope, gs = Expressions.generators ctx scope "FORALL" gs
        [ for one in citations ctx place scope inner -> M.CiteForall(gs, one) ]

let private publish (ctx: Context) (scope: Scope) (span: Span) (p: S.Publish) : M.StatementNode =
    ctx.Sites <- ctx.Sites + 1
    let site = ctx.Sites
    let infer = infer ctx
    let verifiers = Patterns.principals ctx infer scope "verifier" p.Verifiers

    let auditors =
        match p.Auditors.Node with
        | S.AnyoneSet ->
            let all: M.Expr =
                {
                    Node = M.AnyoneSet
                    Type = TSet TPrincipal
                    Span = p.Auditors.Span
                }

            all
        | _ -> Patterns.principals ctx infer { scope with NoOne = Allowed } "auditor" p.Auditors

    let record = infer scope None p.Record

    let recordType =
        match record.Type with
        | TRecord r when Declaring.isUnion ctx r ->
            error
                ctx
                "MOM2403"
                p.Record.Span
                "the binder of a pattern over several types has only their shared fields, so it cannot be published"
                "Build a record of one type from its fields."

            ""
        | TRecord r -> r
        | t ->
            if not (isError t) then
                error
                    ctx
                    "MOM2403"
                    p.Record.Span
                    $"expected a record to publish, found {show t}"
                    (if t.IsTSum then
                         $"Wrap the case in a record: RECORD X {{ {show t} value; }}, and PUBLISH [ME, V, A] X(...);"
                     else
                         "Publish a record: PUBLISH [ME, V, A] X(...);")

            ""

    M.PublishStatement
        {
            Verifiers = verifiers
            Auditors = auditors
            RecordType = recordType
            Record = record
            Until =
                p.Until
                |> Option.map (Patterns.single ctx infer PatternNames.Place.Node scope >> fst)
            Citing = p.Citing |> List.collect (citations ctx "CITING" scope)
            Span = span
            Site = site
        }

let private callStatement (ctx: Context) (scope: Scope) (name: S.Name) (args: S.Expr list) : M.StatementNode =
    let infer = infer ctx

    let arguments signature =
        arguments ctx infer scope name signature args

    let no what mend =
        for a in args do
            infer scope None a |> ignore

        misnamed ctx "MOM2404" name.Span what mend
        M.CallExtern(name.Text, [])

    match node scope with
    | n when Map.containsKey name.Text n.Names -> referNode ctx.Reporter n name
    | _ -> referGlobal ctx.Reporter ctx.Symbols.Globals name

    match Map.tryFind name.Text (node scope).Names, externOf ctx name with
    // The body is put in the place of the call when all procedures are typed.
    | Some(ProcedureName signature, _), _ -> M.CallExtern(name.Text, arguments signature)
    | Some(OutputName _, _), _ ->
        no $"'{name.Text}' is an OUTPUT, so it must be emitted, not called" (advice $"Write EMIT {name.Text}(...);")
    | Some(n, _), _ ->
        no $"'{name.Text}' is {describeInNode n}, not a PROCEDURE" (advice "Call a PROCEDURE or a stateful EXTERN.")
    | None, Some((S.ExternKind.Stateful | S.ExternKind.Restores), _, signature) ->
        M.CallExtern(name.Text, arguments signature)
    | None, Some((S.ExternKind.Pure | S.ExternKind.Reads), _, _) ->
        no
            $"this call has no effect: the EXTERN '{name.Text}' changes no state, and its result is unused"
            (advice "Use its result, or remove the call.")
    | None, None ->
        let candidates =
            Seq.append
                ((node scope).Names
                 |> Map.toSeq
                 |> Seq.choose (fun (x, (n, _)) ->
                     match n with
                     | ProcedureName _ -> Some x
                     | _ -> None))
                (ctx.Symbols.Globals
                 |> Map.toSeq
                 |> Seq.choose (fun (x, (g, _)) ->
                     match g with
                     | ExternName((S.ExternKind.Stateful | S.ExternKind.Restores), _, _) -> Some x
                     | _ -> None))

        match declared ctx scope name.Text with
        | Some(what, _) ->
            no $"'{name.Text}' is {what}, not a PROCEDURE" (advice "Call a PROCEDURE or a stateful EXTERN.")
        | None ->
            no
                $"there is no PROCEDURE or EXTERN '{name.Text}'"
                (mendName ctx.Reporter candidates name.Text $"Declare it: PROCEDURE {name.Text}(...) @@{{ ... @@}}")

/// Types statements one after the other; a local is seen by those behind it in its block.
let rec statements (ctx: Context) (scope: Scope) (body: S.Statement list) : M.Statement list =
    snd (block ctx scope body)

/// The scope at the end too.
and private block (ctx: Context) (scope: Scope) (body: S.Statement list) : Scope * M.Statement list =
    ((scope, []), body)
    ||> List.fold (fun (scope, done') s ->
        let scope, typed = statement ctx scope s
        scope, List.rev typed @ done')
    |> fun (last, typed) -> last, List.rev typed

/// A body with the ghost code that a proof file has for its site.
and private annotated (ctx: Context) (site: string) (scope: Scope) (body: S.Statement list) : M.Statement list =
    let before = ctx.Proving.CodeAt true site scope
    let last, typed = block ctx scope body
    before @ typed @ ctx.Proving.CodeAt false site last

and private statement (ctx: Context) (scope: Scope) (s: S.Statement) : Scope * M.Statement list =
    let infer = infer ctx
    let expectAs = expectAs ctx infer
    let only (node: M.StatementNode) : M.Statement list = [ { Node = node; Span = s.Span } ]
    let stay node = scope, only node

    match s.Node with
    | S.LocalDeclaration(t, name, value) ->
        let t = typeOf ctx t
        let scope', b = bind ctx name "a local" t scope

        match value.Node with
        | S.Call(f, args) ->
            match externOf ctx f with
            | Some(S.ExternKind.Stateful, Some result, signature) ->
                referGlobal ctx.Reporter ctx.Symbols.Globals f
                let args = arguments ctx infer scope f signature args

                if not (isSubtype ctx.Symbols.Parents result t) then
                    mismatch ctx value.Span $" for '{name.Text}'" t result

                scope', only (M.LocalExtern(b, f.Text, args))
            | _ -> scope', only (M.LocalValue(b, expectAs scope t $" for '{name.Text}'" value))
        | _ -> scope', only (M.LocalValue(b, expectAs scope t $" for '{name.Text}'" value))
    | S.Assign(name, value) when (node scope).Names.TryFind name.Text |> Option.exists (fst >> _.IsDeadlineName) ->
        referNode ctx.Reporter (node scope) name
        stay (Timing.set ctx name value)
    | S.Assign(name, value) ->
        match target ctx scope name with
        | Some(t, ghost) -> stay (M.Assign(name.Text, expectAs (rightSide scope ghost) t $" for '{name.Text}'" value))
        // A misspelled DEADLINE is one mistake.
        | None when (Timing.duration ctx value).IsSome -> stay (M.Assign(name.Text, wrong value.Span))
        | None -> stay (M.Assign(name.Text, infer scope None value))
    | S.AssignAt(name, key, value) ->
        match target ctx scope name with
        | Some(TMap(k, v), ghost) ->
            let scope = rightSide scope ghost
            let key = expectAs scope k " as the key" key
            stay (M.AssignAt(name.Text, key, expectAs scope v $" for a value of '{name.Text}'" value))
        | other ->
            let key = infer scope None key
            let value = infer scope None value

            match other with
            | Some(t, _) when not (isError t) ->
                error
                    ctx
                    "MOM2402"
                    name.Span
                    $"expected a MAP before '[', found {show t}"
                    "Only a map's entries can be assigned by index. Assign the whole variable instead."
            | _ -> ()

            stay (M.AssignAt(name.Text, key, value))
    | S.If(condition, yes, no) ->
        let condition = expectAs scope TBool " as the condition of IF" condition
        stay (M.If(condition, statements ctx scope yes, statements ctx scope (Option.defaultValue [] no)))
    | S.MatchStatement(subject, arms) ->
        scope, Matches.statements ctx (statements ctx) (scope, s.Span) (infer scope None subject, arms)
    | S.ForEach(name, source, body) ->
        let source, t = loopDomain ctx infer scope source
        let inner, b = bind ctx name "the variable of a FOREACH" t scope
        let site = $"{ctx.Proving.Owner}.{name.Text}"
        stay (M.ForEach(b, source, ctx.Proving.InvariantsAt site scope source.Type @ annotated ctx site inner body))
    | S.PublishStatement p -> stay (publish ctx scope s.Span p)
    | S.Emit(output, args) ->
        referNode ctx.Reporter (node scope) output

        match Map.tryFind output.Text (node scope).Names with
        | Some(OutputName signature, _) -> stay (M.Emit(output.Text, arguments ctx infer scope output signature args))
        | found ->
            let outputs =
                (node scope).Names
                |> Map.toSeq
                |> Seq.choose (fun (x, (n, _)) ->
                    match n with
                    | OutputName _ -> Some x
                    | _ -> None)

            let message =
                match found with
                | Some(n, _) -> $"'{output.Text}' is {describeInNode n}, not an OUTPUT"
                | None -> $"this NODE has no OUTPUT '{output.Text}'"

            misnamed
                ctx
                "MOM2010"
                output.Span
                message
                (mendName ctx.Reporter outputs output.Text $"Declare it: OUTPUT {output.Text}(...);")

            stay (M.Emit(output.Text, args |> List.map (infer scope None)))
    | S.Assert e -> stay (M.Assert(expectAs scope TBool " after ASSERT" e))
    | S.Retire p ->
        let retired = fst (Patterns.single ctx infer PatternNames.Place.Node scope p)
        Declaring.refuseUnion ctx "RETIRE" retired
        stay (M.Retire(Patterns.selector retired))
    | S.Relay(relayed, targets) ->
        let typed = citations ctx "RELAY" scope relayed
        let receivers = Patterns.principals ctx infer scope "the targets" targets

        match [ for one in typed -> Relays.statement ctx s.Span one receivers ] with
        | [ relay ] -> stay relay
        | relays ->
            let always = References.made s.Span TBool (M.BoolLiteral true)
            stay (M.If(always, [ for relay in relays -> { Node = relay; Span = s.Span } ], []))
    | S.CallStatement(name, args) -> stay (callStatement ctx scope name args)

/// Types the body of the transition, PROCEDURE or INIT with this name.
let bodyOf (ctx: Context) (owner: string) (scope: Scope) (body: S.Statement list) : M.Statement list =
    ctx.Proving.Owner <- owner
    annotated ctx owner scope body

/// A procedure whose body is typed, calls of other procedures still in it.
type Procedure =
    {
        Parameters: M.Binder list
        Body: M.Statement list
    }

/// Puts bodies of procedures in the place of their calls. Parameters become locals. A name of the body that the surroundings
/// use already gets a number behind it, so that no name hides another in what is expanded either.
let expand (procedures: Map<string, Procedure>) (isTaken: string -> bool) (body: M.Statement list) : M.Statement list =
    let chosen = System.Collections.Generic.HashSet<string>()

    let isFree name =
        not (isTaken name || chosen.Contains name)

    let fresh (name: string) =
        let free =
            if isFree name then
                name
            else
                Seq.initInfinite (fun i -> $"{name}_{i + 2}") |> Seq.find isFree

        chosen.Add free |> ignore
        free

    let binders (p: Procedure) =
        (p.Parameters |> List.map _.Name)
        @ Walk.boundNames (fun v -> List.iter (Walk.statement v) p.Body)
        |> List.distinct

    let rec block (s: M.Statement) : M.Statement list =
        match s.Node with
        | M.CallExtern(name, args) when procedures.ContainsKey name ->
            let p = procedures[name]
            let names = binders p |> List.map (fun n -> n, fresh n) |> Map.ofList

            let rename n =
                Map.tryFind n names |> Option.defaultValue n

            let locals =
                List.map2
                    (fun (b: M.Binder) arg ->
                        let local: M.Statement =
                            {
                                Node = M.LocalValue({ b with Name = rename b.Name }, arg)
                                Span = s.Span
                            }

                        local)
                    p.Parameters
                    args

            locals @ (p.Body |> List.map (Rename.statement rename) |> List.collect block)
        | M.If(c, a, b) ->
            [
                { s with
                    Node = M.If(c, List.collect block a, List.collect block b)
                }
            ]
        | M.ForEach(b, source, body) ->
            [
                { s with
                    Node = M.ForEach(b, source, List.collect block body)
                }
            ]
        | _ -> [ s ]

    List.collect block body
