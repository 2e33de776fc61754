/// Bodies of transitions as C#: the body spec that a hand-written body is held against.
module Mommie.Core.CSharp.Statements

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Environment
open Mommie.Core.CSharp.Patterns
open Mommie.Core.CSharp.Expressions

/// `node.At(82); // PrimaryBackup.mommie:82`
let at (env: Env) (span: Span) =
    DoRemarked(call env.Scope "At" (List.map Word (env.Context.LineArguments span)), env.Context.Place span)

/// The auditor slot of a PUBLISH.
let rec internal auditors (env: Env) (e: Expr) : CsExpr =
    let auditorsType = Word(env.Context.Runtime "Auditors")

    match e.Node with
    | AnyoneSet -> Member(auditorsType, "Anyone")
    | NoOneSet
    | SetLiteral [] -> Member(auditorsType, "NoOne")
    | Switches.Match(subject, arms) -> Switches.expression env auditors subject arms
    | IfThenElse(c, a, b) -> Conditional(translate env TBool c, auditors env a, auditors env b)
    | Let(b, value, body) ->
        call
            (Word(env.Context.Runtime "Let"))
            "In"
            [
                translate env b.Type value
                Lambda([ env.Context.Local b.Name ], auditors env body)
            ]
    | _ -> call auditorsType "Of" [ asPrincipals env e ]

let private cited (p: Publish) : Citation list =
    p.Citing |> List.filter (DeadScopes.citesNothing >> not)

/// Raises the size of a cited quorum to at least 1. Nodes ignore the size, so 0 or less is no error.
let private withPositiveSize (p: Pattern) : Pattern =
    let positive (size: Expr) : Expr =
        match size.Node with
        | IntLiteral n when n > 0L -> size
        | _ ->
            let both =
                { size with
                    Node = SetLiteral [ { size with Node = IntLiteral 1L }; size ]
                    Type = TSet TInt
                }

            { size with
                Node = BuiltinCall(Mommie.Core.Syntax.Tree.Builtin.Max, [ both ])
            }

    match p.Issuer with
    | AtLeast(name, set, Threshold.Members count) ->
        { p with
            Issuer = AtLeast(name, set, Threshold.Members(positive count))
        }
    | AtLeast(name, set, Threshold.Weight(total, weights)) ->
        { p with
            Issuer = AtLeast(name, set, Threshold.Weight(positive total, weights))
        }
    | ExactlyMany(name, set, size) ->
        { p with
            Issuer = ExactlyMany(name, set, positive size)
        }
    | _ -> p

/// The evidence that a PUBLISH cites: for each pattern whether given knowledge has it.
let rec private citations (env: Env) (c: Citation) : CsItem =
    match c with
    | CitePattern p ->
        let given = env.Context.Fresh("known", env.Depth)

        let found =
            matchesIn (Word given) { env with Depth = env.Depth + 1 } (withPositiveSize p)

        let line = List.map Word (env.Context.LineArguments p.Span)
        One(New(Named(env.Context.Runtime "Citation", []), line @ [ Lambda([ given ], found) ]))
    | CiteForall(generators, inner) ->
        let clauses =
            generators
            |> List.map (fun g -> From(env.Context.Local g.Binder.Name, translate env (sourceType g) g.Source))

        match citations env inner with
        | One e -> Spread(Query(clauses, e))
        | Spread(Query(more, e)) -> Spread(Query(clauses @ more, e))
        | Spread e -> Spread e

/// The evidence that a PUBLISH of a node that runs sends along: all that the node holds of it.
let rec private sent (core: CsExpr) (env: Env) (c: Citation) : CsItem =
    match c with
    | CitePattern p ->
        let table = Member(core, env.Context.TableName(env.Role, p.Record))

        match asked env p with
        | Some(fieldType, value) ->
            Spread(Invoke(Member(table, "CitedWith"), [ fieldType ], value @ [ saidLambda env p ]))
        | None -> Spread(call table "Cited" [ saidLambda env p ])
    | CiteForall(generators, inner) ->
        let clauses =
            generators
            |> List.map (fun g -> From(env.Context.Local g.Binder.Name, translate env (sourceType g) g.Source))

        let cited = env.Context.Fresh("cited", env.Depth)

        match sent core env inner with
        | Spread(Query(more, e)) -> Spread(Query(clauses @ more, e))
        | Spread e -> Spread(Query(clauses @ [ From(cited, e) ], Word cited))
        | One e -> Spread(Query(clauses, e))

/// The statements in the tables of `core` that go with a PUBLISH, for those of its citations that are wanted.
let internal evidence (core: CsExpr) (env: Env) (isWanted: Citation -> bool) (p: Publish) : CsExpr =
    CollectionOf(cited p |> List.filter isWanted |> List.map (sent core env))

/// The number of a RETIRE among those of its node.
let private retireSite (env: Env) (p: Pattern) =
    env.Context.Program.Nodes
    |> List.filter (fun n -> n.Role = env.Role)
    |> List.collect Walk.retiresOf
    |> List.tryFindIndex (fun q -> obj.ReferenceEquals(p, q))
    |> Option.defaultValue 0

/// Whether what the pattern asks for never changes after the firing: it reads no variable and no statement.
/// Only the replay of a format 1 log depends on it.
let private isLasting (p: Pattern) =
    Walk.patternExprs p
    |> List.forall (fun e ->
        e
        |> Walk.exists (fun e ->
            match e.Node with
            | Variable _
            | CallNodeFunction _
            | CallReads _
            | Known _ -> true
            | _ -> false)
        |> not)

/// A RETIRE from the tables of `core`. It uses an index if its pattern fixes the issuer or a field.
let internal retire (core: CsExpr) (env: Env) (p: Pattern) : CsExpr =
    let table = Member(core, env.Context.TableName(env.Role, p.Record))

    let common =
        [
            Word(string (retireSite env p))
            retireLambda env p
            Word(if isLasting p then "true" else "false")
        ]

    match askedIssuer env p, asked env p with
    | None, None -> call table "Retire" common
    | Some issuer, None -> call table "RetireOf" (issuer :: common)
    | issuer, Some(fieldType, key) ->
        Invoke(Member(table, "RetireWith"), [ fieldType ], defaultArg issuer (Word "null") :: key @ common)

/// What applies a WHEN or RETIRE of a body spec to the node's statements. It uses an index if the pattern fixes a field.
let internal patternCheck (env: Env) (p: Pattern) : CsExpr =
    let check =
        New(Named("global::Mommie.Runtime.PatternCheck", [ env.Context.Type(TRecord p.Record) ]), [ env.Scope ])

    match asked env p with
    | Some(fieldType, key) -> Invoke(Member(check, "With"), [ fieldType ], key)
    | None -> check

/// The arguments of a PUBLISH in a body spec.
let internal publishArguments (env: Env) (p: Publish) : CsExpr list =
    [
        asPrincipals env p.Verifiers
        auditors env p.Auditors
        if (env.Context.Record p.RecordType).Origin.IsCarrier && not env.Context.Runs then
            Word "global::Mommie.Runtime.RelayMarker.Instance"
        else
            translate env (TRecord p.RecordType) p.Record
        CollectionOf(
            cited p
            |> List.filter (Derived.isCitation env.Context >> not)
            |> List.map (citations env)
        )
    ]

/// The arguments of an EMIT.
let internal emitArguments (env: Env) (output: string) (args: Expr list) : CsExpr list =
    let parameters =
        env.Context.Program.TryFindNode env.Role
        |> Option.bind (fun n -> n.Outputs |> List.tryFind (fun o -> o.Name = output))
        |> Option.map _.Parameters
        |> Option.defaultValue []

    List.map2 (fun (p: Binder) a -> translate env p.Type a) parameters args

/// A statement whose nested statements are translated by `nested`.
let internal statementWith
    (nested: Env -> Statement -> CsStatement list)
    (env: Env)
    (ghosts: Set<string>)
    (s: Statement)
    : CsStatement list =
    let cx = env.Context
    let place = at env s.Span
    let node = env.Scope
    let value (e: Expr) = translate env e.Type e

    let block (body: Statement list) : CsStatement list = List.collect (nested env) body

    let variable name =
        Member(node, cx.VariableName(env.Role, name))

    let typeOf name =
        cx.Program.TryFindNode env.Role
        |> Option.bind (fun n -> n.Variables |> List.tryFind (fun v -> v.Name = name))
        |> Option.map _.Type
        |> Option.defaultValue TBottom

    // A node that runs remembers that its application was called, which cannot be undone.
    let externCall name args =
        call
            (Member(node, (if env.Runs then "Application" else "Externs")))
            (cx.ExternName name)
            (arguments env name args)

    match s.Node with
    | LocalValue(b, e) -> [ place; Declare(cx.Type b.Type, cx.Local b.Name, translate env b.Type e) ]
    | LocalExtern(b, name, args) -> [ place; Declare(cx.Type b.Type, cx.Local b.Name, externCall name args) ]
    | CallExtern(name, args) -> [ place; Do(externCall name args) ]
    | StatementNode.Assign(name, _)
    | AssignAt(name, _, _) when ghosts.Contains name -> []
    | StatementNode.Assign(name, e) ->
        [
            place
            InPlace.assignment env name (typeOf name) e
            |> Option.defaultWith (fun () -> CsStatement.Assign(variable name, translate env (typeOf name) e))
        ]
    | AssignAt(name, key, e) ->
        let keys, values =
            match typeOf name with
            | TMap(k, v) -> k, v
            | TSeq t -> TInt, t
            | t -> t, t

        let set (target: CsExpr) : CsExpr =
            call target "Set" [ translate env keys key; translate env values e ]

        match ownerOf env name (typeOf name) with
        | Some owner -> [ place; Do(set owner) ]
        | None -> [ place; CsStatement.Assign(variable name, set (variable name)) ]
    | StatementNode.If(condition, yes, no) ->
        match Switches.statement env (nested >> List.collect) s with
        | Some switch -> [ place; switch ]
        | None ->
            match block yes, block no with
            | [], [] -> []
            | [], no -> [ place; CsStatement.If(Prefix("!", value condition), no, []) ]
            | yes, no -> [ place; CsStatement.If(value condition, yes, no) ]
    | StatementNode.ForEach(b, _, _) when DeadScopes.isDead b -> []
    | StatementNode.ForEach(b, source, body) ->
        match block body with
        | [] -> []
        | body ->
            let items =
                if source.Type.IsTSeq then
                    value source
                else
                    call (Member(node, "Choices")) "InAnyOrder" [ value source ]

            [ place; CsStatement.ForEach(cx.Type b.Type, cx.Local b.Name, items, body) ]
    | PublishStatement p when env.Runs ->
        [
            place
            Do(
                call
                    (Member(node, cx.TableName(env.Role, p.RecordType)))
                    "Publish"
                    [
                        asPrincipals env p.Verifiers
                        auditors env p.Auditors
                        translate env (TRecord p.RecordType) p.Record
                        evidence node env (fun _ -> true) p
                    ]
            )
            yield! Watches.after node env p
        ]
    // A generated node relays around its hand-written bodies. Any other node has to do it in them.
    | PublishStatement p when not cx.Runs && (cx.Record p.RecordType).Origin.IsCarrier ->
        [ place; Do(call node "Publish" (publishArguments env p)) ]
    | PublishStatement _
    | Retire _ when not env.Runs && Derived.isStatement cx s -> []
    | PublishStatement p -> [ place; Do(call node "Publish" (publishArguments env p)) ]
    | Emit(output, args) ->
        let args = emitArguments env output args
        [ place; Do(call node (cx.OutputName(env.Role, output)) args) ]
    | Assert e ->
        [
            place
            Do(call node "Assert" [ value e; Word(Names.quote (Show.expr cx.Program e)) ])
        ]
    | Annotation _ -> []
    | Retire p when env.Runs -> [ place; Do(retire node env p) ]
    | Retire p when not cx.Runs && not (IssuerSets.isUsedIn p) ->
        [ place; Do(call (patternCheck env p) "NoteRetired" [ retireLambda env p ]) ]
    | Retire p ->
        [
            Comment(
                cx.Place s.Span
                + ": RETIRE "
                + Show.pattern cx.Program p
                + " has nothing to compare"
            )
        ]

/// A statement; nothing where it only concerns ghost variables. `ghosts` are their names.
let rec statement (env: Env) (ghosts: Set<string>) (s: Statement) : CsStatement list =
    statementWith (fun inner -> statement inner ghosts) env ghosts s
    |> Derived.ifPlanned env.Context env.Scope s
