/// Shrinks a program while a test keeps failing on it.
module Mommie.Testing.Random.Shrink

open System.Threading
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.Model.Editing

let private omissions (items: 'a list) : 'a list list =
    [ for i in 0 .. items.Length - 1 -> List.removeAt i items ]

let private simplerExprs (e: Expr) : Expr list =
    let nodes =
        match e.Node, e.Type with
        | SeqLiteral items, _ -> List.map SeqLiteral (omissions items)
        | SetLiteral items, _ -> List.map SetLiteral (omissions items)
        | _, TBool -> [ BoolLiteral true; BoolLiteral false ]
        | _, TInt -> [ IntLiteral 0L; IntLiteral 1L ]
        | _, TSet(TRole role) -> [ RoleSet role ]
        | _, TSum(name, cases) ->
            [
                for case in cases do
                    if case.Payload.IsEmpty then
                        EnumMember(name, case.Label)
            ]
        | _ -> []

    let rec nearest (outer: Expr) : Expr list =
        Walk.children outer
        |> List.collect (fun inner -> if inner.Type = e.Type then [ inner ] else nearest inner)

    List.map (make e.Type) nodes @ nearest e

let private simplerPatterns (p: Pattern) : Pattern list =
    [
        { p with Where = [] }
        { p with Is = [] }
        { p with Issuer = AnyIssuer }
        { p with Auditor = NoAuditor }
        match p.Issuer with
        | AtLeast(binder, issuers, Threshold.Weight(size, _)) ->
            { p with
                Issuer = AtLeast(binder, issuers, Threshold.Members size)
            }
        | _ -> ()
        for i in 0 .. p.Fields.Length - 1 do
            { p with
                Fields = List.updateAt i Univalent p.Fields
            }
    ]
    |> List.filter ((<>) p)

let private simplerStatements (s: Statement) : Statement list list =
    let publishing (p: Publish) : Statement list =
        [ { s with Node = PublishStatement p } ]

    []
    :: match s.Node with
       | If(_, a, b) -> [ a; b ]
       | ForEach(_, _, inner) -> [ inner ]
       | PublishStatement p ->
           [
               publishing { p with Until = None }
               publishing { p with Citing = [] }
               publishing
                   { p with
                       Auditors = make (TSet TPrincipal) NoOneSet
                   }
           ]
       | _ -> []

let private simplerTransitions (t: Transition) : Transition list list =
    [
        []
        [ { t with Where = None } ]
        [ { t with Unless = None; Delay = None } ]
        [ { t with Picks = [] } ]
        [ { t with On = None } ]
        for patterns in omissions t.When do
            [ { t with When = patterns } ]
    ]

/// The programs in which one part is replaced by one of its alternatives, outermost parts first.
let private replacements
    (alternatives: 'a -> 'b list)
    (same: 'a -> 'b)
    (edit: ('a -> 'b) -> Edit)
    (p: Program)
    : Lazy<Program> seq =
    let sites = ResizeArray<'a>()

    let note (part: 'a) : 'b =
        sites.Add part
        same part

    program (edit note) p |> ignore

    seq {
        for site in sites.Count - 1 .. -1 .. 0 do
            for alternative in alternatives sites[site] do
                let visited = ref -1

                let replace (part: 'a) : 'b =
                    visited.Value <- visited.Value + 1
                    if visited.Value = site then alternative else same part

                lazy (program (edit replace) p)
    }

let private simplerModels (m: Model) : Model list =
    [
        { m with Bounds = [] }
        { m with GlobalBounds = [] }
        { m with Lies = [] }
        { m with Timely = None }
        { m with Opening = None }
        for budget in Mommie.Core.Syntax.RunBudgets.all do
            Budgets.without budget m
        { m with Faulty = None }
        { m with Inputs = [] }
        for externs in omissions m.Externs do
            { m with Externs = externs }
        for i, (role, members) in List.indexed m.Principals do
            if members.Length > 1 then
                { m with
                    Principals = List.updateAt i (role, List.take (members.Length - 1) members) m.Principals
                }
    ]

let private simplerNodes (n: Node) : Node list =
    [
        yield { n with Init = None }
        yield { n with Inputs = [] }
        yield { n with Outputs = [] }
        for variables in omissions n.Variables -> { n with Variables = variables }
        for functions in omissions n.Functions -> { n with Functions = functions }
    ]

let private simplerDeclarations (p: Program) : Program seq =
    seq {
        for properties in omissions p.Properties -> { p with Properties = properties }
        for reachables in omissions p.Reachables -> { p with Reachables = reachables }
        for assumptions in omissions p.Assumptions -> { p with Assumptions = assumptions }

        for assumed in omissions p.Clock.Assumed ->
            { p with
                Clock = { p.Clock with Assumed = assumed }
            }

        for faults in omissions p.Faults -> { p with Faults = faults }
        for restarts in omissions p.Restarts -> { p with Restarts = restarts }
        for m in List.collect simplerModels p.Models -> { p with Models = [ m ] }
        for nodes in omissions p.Nodes -> { p with Nodes = nodes }
        for functions in omissions p.Functions -> { p with Functions = functions }
        for externs in omissions p.Externs -> { p with Externs = externs }
        for records in omissions p.Records -> { p with Records = records }
        for enums in omissions p.Enums -> { p with Enums = enums }

        for i, e in List.indexed p.Enums do
            for cases in omissions e.Cases ->
                { p with
                    Enums = List.updateAt i { e with Cases = cases } p.Enums
                }

        for links in omissions p.Links -> { p with Links = links }

        for i, f in List.indexed p.Faults ->
            { p with
                Faults = List.updateAt i { f with ByWeight = None } p.Faults
            }

        for i, n in List.indexed p.Nodes do
            for simpler in simplerNodes n ->
                { p with
                    Nodes = List.updateAt i simpler p.Nodes
                }
    }

let private passes: (Program -> Lazy<Program> seq) list =
    [
        replacements simplerTransitions List.singleton (fun f -> { keep with Transition = f })
        replacements simplerStatements List.singleton (fun f -> { keep with Statement = f })
        simplerDeclarations >> Seq.map Lazy
        replacements simplerPatterns id (fun f -> { keep with Pattern = f })
        replacements simplerExprs id (fun f -> { keep with Expr = f })
    ]

/// Applies one pass until it has tried every candidate. It goes on where it was, since earlier candidates have failed.
let rec private apply
    (stop: CancellationToken)
    (fails: Program -> bool)
    (skipped: int)
    (current: Program)
    (pass: Program -> Lazy<Program> seq)
    : Program =
    let length = (Source.print current).Length

    let accept (index: int, candidate: Lazy<Program>) : (int * Program) option =
        Some(Source.print candidate.Value)
        |> Option.filter (fun text -> text.Length < length)
        |> Option.bind (Programs.typed >> Result.toOption)
        |> Option.filter fails
        |> Option.map (fun smaller -> index, smaller)

    match
        pass current
        |> Seq.indexed
        |> Seq.filter (fst >> (<=) skipped)
        |> Seq.takeWhile (fun _ -> not stop.IsCancellationRequested)
        |> Seq.tryPick accept
    with
    | Some(index, smaller) -> apply stop fails index smaller pass
    | None -> current

/// A program for which `fails` is true and which, unless stopped, no single step makes shorter. `fails` must be true of the given one.
let rec shrink (stop: CancellationToken) (fails: Program -> bool) (start: Program) : Program =
    let smaller = List.fold (apply stop fails 0) start passes

    if (Source.print smaller).Length < (Source.print start).Length then
        shrink stop fails smaller
    else
        start
