/// Patterns of the Model as C#: what they ask of one base statement, of a quorum, and what they bind.
module Mommie.Core.CSharp.Patterns

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Environment

let private translate (env: Env) wanted e = env.Translate env wanted e

/// An expression that is a set of principals, or one principal, as a set.
let asPrincipals env (e: Expr) =
    match e.Type with
    | TSet _ -> translate env (TSet TPrincipal) e
    | _ when env.Runs -> call (Word(env.Context.Runtime "ValueSet")) "Singleton" [ translate env e.Type e ]
    | _ ->
        Invoke(
            Member(Word(env.Context.Runtime "ValueSet"), "Of"),
            [ env.Context.Type TPrincipal ],
            [ translate env e.Type e ]
        )

/// Reports a pattern that needs its own issuer set to test a single statement.
let internal refuseOwnSet (cx: Context) (p: Pattern) : unit =
    cx.Errors.Add(IssuerSets.neededEarly "MOM2309" p)

/// What a pattern asks of one base statement `said`: each condition with the expressions of the program that it evaluates.
let internal conditions (env: Env) (said: CsExpr) (p: Pattern) : (Expr list * CsExpr) list =
    let cx = env.Context
    let record = Member(said, "Record")
    let issuer = Member(said, "Issuer")
    let me = Member(env.Scope, "Me")

    let names =
        p.Binder
        |> Option.map (fun b -> bind b.Name (WholeRecord record))
        |> Option.defaultValue id

    let names =
        match p.Issuer with
        | OneOf(b, _) -> names >> bind b.Name (Value issuer)
        | AnyIssuer
        | ThePrincipal _
        | AtLeast _
        | ExactlyMany _
        | AllOf _ -> names

    if IssuerSets.isUsedIn p then
        refuseOwnSet cx p

    // In slots and fields, ISSUER is that of the enclosing pattern.
    let env = { names env with Depth = env.Depth + 1 }
    let inWhere = { env with Issuer = Some issuer }

    let sub (e: Expr) = translate env e.Type e

    let verifier =
        match p.Verifier with
        // Whoever it was published for.
        | AnyVerifier when env.Judge.IsSome -> []
        | VerifierMe -> [ [], call said "IsFor" [ me ] ]
        | Addressee e -> [ [ e ], call said "IsFor" [ sub e ] ]
        | AnyVerifier -> [ [], call said "IsVisibleTo" [ me ] ]

    let auditors = Member(said, "Auditors")

    let auditor =
        match p.Auditor with
        | NoAuditor -> []
        | AllAuditors e -> [ [ e ], call auditors "ContainsAll" [ asPrincipals env e ] ]
        | UniversallyAuditable -> [ [], Member(auditors, "IsAnyone") ]

    let issuer =
        match p.Issuer with
        | AnyIssuer -> []
        | ThePrincipal e -> [ [ e ], Infix("==", issuer, sub e) ]
        | OneOf(_, set)
        | AtLeast(_, set, _)
        | ExactlyMany(_, set, _)
        | AllOf set -> [ [ set ], call (sub set) "Contains" [ issuer ] ]

    let fields =
        List.zip (cx.Record(p.Record).Fields) p.Fields
        |> List.collect (fun (f, c) ->
            let value = Member(record, cx.FieldName(p.Record, f.Name))

            match c with
            | Equals e -> [ [ e ], Infix("==", value, translate env f.Type e) ]
            | Univalent
            | Multivalent
            | MultivalentBind _ -> []
            | MultivalentSame e ->
                let map = sub e
                let said = Member(said, "Issuer")

                [
                    [ e ], call map "ContainsKey" [ said ]
                    [ e ], Infix("==", CsExpr.Index(map, said), value)
                ])

    let whole =
        p.Is
        |> List.map (fun e -> [ e ], Infix("==", record, translate env (TRecord p.Record) e))

    verifier
    @ auditor
    @ issuer
    @ whole
    @ fields
    @ (p.Where |> List.map (fun e -> [ e ], translate inWhere TBool e))

/// The lambda on one base statement.
let internal saidLambda env (p: Pattern) =
    let said = env.Context.Fresh("said", env.Depth)
    Lambda([ said ], conjunction (conditions env (Word said) p |> List.map snd))

/// The univalent part that issuers of a quorum must agree on: its type, and the lambda that takes it from a record.
let internal partOf env (p: Pattern) : CsType * CsExpr =
    let cx = env.Context
    let record = cx.Fresh("whole", env.Depth)
    let fields = cx.Record(p.Record).Fields

    let univalent =
        List.zip fields p.Fields
        |> List.choose (fun (f, c) ->
            match c with
            | Equals _
            | Univalent -> Some f
            | Multivalent
            | MultivalentBind _
            | MultivalentSame _ -> None)

    let take (f: Binder) =
        Member(Word record, cx.FieldName(p.Record, f.Name))

    match p.Binder, univalent with
    | _, fs when fs.Length = fields.Length -> cx.Type(TRecord p.Record), Lambda([ record ], Word record)
    | Some { Type = TPart _ as t }, _ ->
        cx.Type t,
        Lambda([ record ], Invoke(Member(cx.Helper(Printer.printType (cx.Type t)), "Of"), [], [ Word record ]))
    | _, [] -> Named("bool", []), Lambda([ "_" ], Word "true")
    | _, [ f ] -> cx.Type f.Type, Lambda([ record ], take f)
    | _, fs -> TupleOf(fs |> List.map (fun f -> cx.Type f.Type)), Lambda([ record ], TupleValue(List.map take fs))

/// The lambda from the part agreed on to the number of issuers asked for.
let internal countOf env (p: Pattern) (count: Expr) =
    match p.Binder with
    | Some b ->
        let part = env.Context.Fresh("part", env.Depth)
        let env = bind b.Name (Value(Word part)) { env with Depth = env.Depth + 1 }
        Lambda([ part ], translate env TInt count)
    | None -> Lambda([ "_" ], translate env TInt count)

/// The weights of a pattern's quorum, if it has any.
let internal weightsOf (env: Env) (p: Pattern) : CsExpr option =
    Weights.ofPattern p
    |> Option.map (fun weights -> translate env weights.Type weights)

/// The argument that says which sets a quorum may choose: by these weights, or else whether they have exactly the size.
let internal measureOf (env: Env) (p: Pattern) : CsExpr =
    weightsOf env p
    |> Option.defaultValue (Word(if p.Issuer.IsExactlyMany then "true" else "false"))

/// Whether an expression in a pattern has a value, and the same one for every statement.
let private isGiven (p: Pattern) (e: Expr) : bool =
    let own = patternBinders p |> List.map _.Name |> Set.ofList

    Totality.total e
    && Set.isEmpty (Set.intersect own (Walk.localNames e))
    && not (Walk.exists (fun e -> e.Node = Issuer) e)

/// The issuer that a pattern fixes, if there is one that cannot be missing.
let internal askedIssuer (env: Env) (p: Pattern) : CsExpr option =
    match p.Issuer with
    | ThePrincipal e when isGiven p e -> Some(translate env e.Type e)
    | _ -> None

/// The lambda of a RETIRE on one statement. Its verifier slot `_` also matches own publications that the node cannot verify.
let internal retireLambda (env: Env) (p: Pattern) : CsExpr =
    let said = env.Context.Fresh("said", env.Depth)
    let visible = call (Word said) "IsVisibleTo" [ Member(env.Scope, "Me") ]

    match conditions env (Word said) p |> List.map snd |> List.filter ((<>) visible) with
    | [] -> Lambda([ "_" ], Word "true")
    | rest -> Lambda([ said ], conjunction rest)

/// The value that a pattern asks for, where there is one that does not depend on the statement and cannot be missing: the number of
/// the field (-1: the whole record), its type, how a record gives it, the value.
let internal asked (env: Env) (p: Pattern) : (CsType * CsExpr list) option =
    let cx = env.Context
    let isGiven = isGiven p
    let record = cx.Record p.Record
    let recordType = cx.Type(TRecord p.Record)
    let whole = cx.Fresh("whole", env.Depth)

    let within (number: int) (fieldType: CsType) read value =
        Some(fieldType, [ Word(string number); Lambda([ whole ], read); value ])

    let asked =
        List.zip record.Fields p.Fields
        |> List.mapi (fun i (f, c) ->
            match c with
            | Equals e when isGiven e -> Some(i, f, e)
            | _ -> None)
        |> List.choose id

    match p.Is with
    | e :: _ when isGiven e -> within -1 recordType (Word whole) (translate env (TRecord p.Record) e)
    | _ when not (List.isEmpty asked) && asked.Length = record.Fields.Length ->
        within -1 recordType (Word whole) (New(recordType, asked |> List.map (fun (_, f, e) -> translate env f.Type e)))
    | _ ->
        // Records tell statements apart better than numbers, and numbers better than truth values.
        let rank (_, f: Binder, e: Expr) =
            match f.Type with
            | TSum _ when e.Node.IsEnumMember -> 2
            | TBool
            | TEnum _ -> 2
            | TInt -> 1
            | _ -> 0

        match List.sortBy rank asked with
        | (i, f, e) :: _ ->
            within i (cx.Type f.Type) (Member(Word whole, cx.FieldName(p.Record, f.Name))) (translate env f.Type e)
        | [] -> None

/// The statements among which a running node looks for the pattern: those with the value that it asks for.
let private narrowed (env: Env) (statements: CsExpr) (p: Pattern) : CsExpr =
    match (if env.Runs && env.Judge.IsNone then asked env p else None) with
    | None -> statements
    | Some(fieldType, value) ->
        Invoke(Member(statements, "With"), [ env.Context.Type(TRecord p.Record); fieldType ], value)

/// Whether the pattern has a match among the statements. A KNOWN inside it still reads all that the node holds.
let matchesIn (statements: CsExpr) (env: Env) (p: Pattern) : CsExpr =
    let source = narrowed env statements p
    let cx = env.Context
    let record = cx.Type(TRecord p.Record)

    let quorum count =
        let part, take = partOf env p

        let arguments = [ saidLambda env p; take; count ] @ Option.toList (weightsOf env p)
        Invoke(Member(source, "KnownQuorum"), [ record; part ], arguments)

    match p.Issuer with
    | AnyIssuer
    | ThePrincipal _
    | OneOf _ when env.Runs -> Invoke(Member(source, "IsKnown"), [ record ], [ saidLambda env p ])
    | AnyIssuer
    | ThePrincipal _
    | OneOf _ -> call (Invoke(Member(source, "Known"), [ record ], [ saidLambda env p ])) "Any" []
    | AtLeast(_, _, (Threshold.Members count | Threshold.Weight(count, _)))
    | ExactlyMany(_, _, count) -> quorum (countOf env p count)
    | AllOf set ->
        let members = translate env set.Type set

        Infix("||", Infix("==", Member(members, "Count"), Word "0"), quorum (Lambda([ "_" ], Member(members, "Size"))))

/// Whether the node knows a match of the pattern.
let known (env: Env) (p: Pattern) : CsExpr = matchesIn env.Knowledge env p

/// The clauses that go through the pattern's matches among the statements, and bind its names.
let knownClauses (statements: CsExpr) (env: Env) (p: Pattern) : CsClause list * Env =
    let cx = env.Context
    let record = cx.Type(TRecord p.Record)
    let inner = { env with Depth = env.Depth + 1 }
    let source = narrowed env statements p

    let maps =
        List.zip (cx.Record(p.Record).Fields) p.Fields
        |> List.choose (fun (f, c) ->
            match c with
            | MultivalentBind b -> Some(f, b)
            | Equals _
            | Univalent
            | Multivalent
            | MultivalentSame _ -> None)

    let single () =
        let said = cx.Fresh("said", env.Depth)

        let issuer =
            match p.Issuer with
            | OneOf(b, _) -> [ LetBe(cx.Local b.Name, Member(Word said, "Issuer")) ]
            | AnyIssuer
            | ThePrincipal _
            | AtLeast _
            | ExactlyMany _
            | AllOf _ -> []

        let binder =
            p.Binder
            |> Option.map (fun b -> LetBe(cx.Local b.Name, Member(Word said, "Record")))
            |> Option.toList

        From(said, Invoke(Member(source, "Known"), [ record ], [ saidLambda env p ]))
        :: issuer
        @ binder

    let quorum (issuers: Binder option) count =
        let part, take = partOf env p

        if issuers.IsNone && List.isEmpty maps then
            let name =
                match p.Binder with
                | Some b -> cx.Local b.Name
                | None -> cx.Fresh("part", env.Depth)

            [
                From(
                    name,
                    Invoke(
                        Member(source, "QuorumParts"),
                        [ record; part ],
                        [ saidLambda env p; take; countOf env p count ]
                        @ Option.toList (weightsOf env p)
                    )
                )
            ]
        else
            let quorum = cx.Fresh("quorum", env.Depth)
            let value = cx.Fresh("whole", env.Depth)

            From(
                quorum,
                Invoke(
                    Member(source, "Quorums"),
                    [ record; part ],
                    [ saidLambda env p; take; countOf env p count; measureOf env p ]
                )
            )
            :: [
                for b in Option.toList issuers -> LetBe(cx.Local b.Name, Member(Word quorum, "Issuers"))
                for b in Option.toList p.Binder -> LetBe(cx.Local b.Name, Member(Word quorum, "Part"))
                for f, b in maps ->
                    LetBe(
                        cx.Local b.Name,
                        call
                            (Word quorum)
                            "Map"
                            [ Lambda([ value ], Member(Word value, cx.FieldName(p.Record, f.Name))) ]
                    )
            ]

    match p.Issuer with
    | AnyIssuer
    | ThePrincipal _
    | OneOf _ -> single (), inner
    | AtLeast(b, _, (Threshold.Members count | Threshold.Weight(count, _))) -> quorum b count, inner
    | ExactlyMany(b, _, count) -> quorum (Some b) count, inner
    | AllOf _ ->
        cx.Unsupported(p.Span, "ALL outside CITING") |> ignore
        [], inner
