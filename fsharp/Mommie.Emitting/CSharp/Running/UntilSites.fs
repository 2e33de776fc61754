/// The members with which a core evaluates the UNTIL clauses of its node.
module internal Mommie.Core.CSharp.Running.UntilSites

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Environment
open Mommie.Core.CSharp.Expressions

let private tupleOf (cx: Context) (types: Type list) : CsType =
    match types with
    | [] -> cx.Type TBool
    | [ one ] -> cx.Type one
    | several -> TupleOf(List.map cx.Type several)

let private itemOf (count: int) (index: int) (tuple: CsExpr) : CsExpr =
    if count = 1 then
        tuple
    else
        Member(tuple, $"Item{index + 1}")

let private capturedType (cx: Context) (watch: Untils.Watch) : CsType =
    tupleOf cx (watch.Captured |> List.map (fun (_, e) -> e.Type))

let private siteType (cx: Context) (watch: Untils.Watch) : CsType =
    Named(
        "global::Mommie.Runtime.Nodes.Promises.UntilSite",
        [ cx.Type(TRecord watch.Pattern.Record); capturedType cx watch ]
    )

let private capturedFormat (cx: Context) (watch: Untils.Watch) : CsExpr =
    let item (index: int) (name: string, e: Expr) : Formats.CompositeMember =
        {
            Type = cx.Type e.Type
            Format = Snapshots.binderFormat cx (Build.namedAt e.Span name e.Type)
            Read = itemOf watch.Captured.Length index
        }

    match List.mapi item watch.Captured with
    | [] -> Formats.formatOf cx "formats" Set.empty TBool
    | [ one ] -> one.Format
    | several -> Formats.composite cx (capturedType cx watch) several TupleValue

/// The parameter of the lambdas that stands for the captured values.
let private captured (cx: Context) : string = cx.Fresh("captured", 0)

let private environmentOf (cx: Context) (n: Node) (watch: Untils.Watch) : Env =
    let bindItem (env: Env) (index: int, (name: string, _)) =
        bind name (Value(itemOf watch.Captured.Length index (Word(captured cx)))) env

    List.indexed watch.Captured |> List.fold bindItem (environment cx n.Role "this")

/// Like every other statement, one that no PUBLISH can have produced is ignored.
let private matches (env: Env) (p: Pattern) : CsExpr =
    let said = env.Context.Fresh("said", 0)
    let conditions = Patterns.conditions env (Word said) p |> List.map snd

    Lambda(
        [ said; captured env.Context ],
        conjunction (conditions @ [ Publishers.canBeSaid env.Context (Word "Me") p.Record ])
    )

let private quorum (env: Env) (p: Pattern) (site: CsExpr) : CsExpr =
    match p.Issuer with
    | AtLeast(_, _, (Threshold.Members count | Threshold.Weight(count, _)))
    | ExactlyMany(_, _, count) ->
        let partType, part = Patterns.partOf env p
        let size = Lambda([ captured env.Context ], Patterns.countOf env p count)
        Invoke(Member(site, "WithQuorum"), [ partType ], [ part; size ] @ Option.toList (Patterns.weightsOf env p))
    | _ -> site

/// For parts of the record that are compared with values: the lambda for the parts, and the lambda for the values.
let private sides (env: Env) (pairs: (Expr * Expr) list) : CsExpr list =
    let whole = env.Context.Fresh("whole", 0)
    let inner = bind Untils.AwaitedRecord (Value(Word whole)) env

    let lambda (parameter: string) (side: Expr * Expr -> Expr) =
        Lambda([ parameter ], Watches.combine [ for pair in pairs -> translate inner (fst pair).Type (side pair) ])

    [ lambda whole fst; lambda (captured env.Context) snd ]

let private key (env: Env) (watch: Untils.Watch) (site: CsExpr) : CsExpr =
    match watch.Key with
    | [] -> site
    | pairs ->
        let keyType = tupleOf env.Context (pairs |> List.map (fun (part, _) -> part.Type))
        Invoke(Member(site, "WithKey"), [ keyType ], sides env pairs)

let private bound (env: Env) (watch: Untils.Watch) (site: CsExpr) : CsExpr =
    match watch.Bound with
    | Some pair -> call site "WithBound" (sides env [ pair ])
    | None -> site

let private construction (cx: Context) (n: Node) (site: Watches.Site) : CsStatement =
    let watch = site.Watch
    let env = environmentOf cx n watch

    let numberOf (record: string) : CsExpr =
        Word(string<int>(cx.Program.Records |> List.findIndex (fun r -> r.Name = record)))

    let arguments: CsExpr list =
        [
            Word "this"
            numberOf site.Publish.RecordType
            numberOf watch.Pattern.Record
            Formats.formatOf cx "formats" Set.empty (TRecord watch.Pattern.Record)
            capturedFormat cx watch
            matches env watch.Pattern
        ]

    let created =
        New(siteType cx watch, arguments)
        |> quorum env watch.Pattern
        |> key env watch
        |> bound env watch

    Assign(Word site.Property, created)

/// The statements of the core's constructor.
let declarations (cx: Context) (n: Node) : CsStatement list =
    match Watches.sitesOf cx n with
    | [] -> []
    | sites -> [ Checked(List.map (construction cx n) sites) ]

/// A property for each UNTIL.
let members (cx: Context) (n: Node) : CsMember list =
    Watches.sitesOf cx n
    |> List.map (fun site ->
        Plain([], $"internal {Printer.printType (siteType cx site.Watch)} {site.Property} {{ get; }}"))
