/// The parts of a transition that a quorum decides, however the program spells it.
module internal Mommie.Checking.Logs.Quorums

open Mommie.Core
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

let private isByPrincipal (t: Type) : bool =
    match t with
    | TSet(TRole _ | TPrincipal)
    | TMap((TRole _ | TPrincipal), _) -> true
    | _ -> false

let hasThreshold (p: Pattern) : bool =
    p.Issuer.IsAtLeast || p.Issuer.IsExactlyMany || p.Issuer.IsAllOf

/// The variables in which a node adds up what others have said: collections by principal, and integers that receipts increase.
let tallies (node: Node) : Set<string> =
    set
        [
            for v in node.Variables do
                if isByPrincipal v.Type then
                    v.Name
            for t in node.Transitions do
                for s in Walk.statements (if t.When.IsEmpty then [] else t.Body) do
                    match s.Node with
                    | Assign(name, { Node = Binary(BinaryOp.Add, { Node = Variable same }, _) }) when same = name -> name
                    | _ -> ()
        ]

/// Whether the expression may weigh several principals' statements: it has a KNOWN, counts principals, or reads all of a tally.
let private weighs (program: Program) (node: Node) (added: Set<string>) (whole: Expr) : bool =
    let opened = System.Collections.Generic.HashSet<string>()

    let rec visit (e: Expr) : bool =
        match e.Node with
        | Variable name -> added.Contains name
        | MapAt({ Node = Variable _ }, one)
        | Binary(BinaryOp.In, one, { Node = Variable _ }) -> visit one
        | BuiltinCall(Builtin.Count, [ members ]) when isByPrincipal members.Type -> true
        | CallFunction(name, _) when opened.Add name && visit (program.FindFunction name).Body -> true
        | CallNodeFunction(_, name, _) when opened.Add name && visit (node.FindFunction name).Body -> true
        | _ -> List.exists visit (Walk.children e)

    visit whole || not (Reads.known (Reads.atNode node [ whole ])).IsEmpty

/// The blocks of a transition that depend on a quorum. Where it is not clear what that decides, each statement is such a block.
let blocks (program: Program) (node: Node) (t: Transition) : Statement list list =
    let added = tallies node
    let counts: Expr -> bool = weighs program node added

    let rec inside (body: Statement list) : Statement list list =
        [
            for i, s in List.indexed body do
                match s.Node with
                | If(condition, whenTrue, whenFalse) when counts condition -> yield! [ whenTrue; whenFalse ]
                | If(_, whenTrue, whenFalse) -> yield! inside whenTrue @ inside whenFalse
                | ForEach(_, source, inner) when counts source -> inner
                | ForEach(_, _, inner) -> yield! inside inner
                | LocalValue(_, e) when counts e -> yield! List.map List.singleton (List.skip i body)
                | Assign(name, e)
                | AssignAt(name, _, e) when counts e && not (added.Contains name) -> [ s ]
                | _ -> ()
        ]

    if
        t.When.Length > 1
        || t.When |> List.exists hasThreshold
        || List.exists counts (Walk.triggerExprs t)
    then
        [ t.Body ]
    else
        inside t.Body

/// The variables and constants, as text, such that only a quorum gives that variable that constant, such as the role of a leader.
let awards (program: Program) (node: Node) : Set<string * string> =
    let constantsIn (statements: Statement seq) : (string * string) list =
        [
            for s in statements do
                match s.Node with
                | Assign(name, ({ Node = BoolLiteral _ | EnumMember _ } as e)) -> name, Semantics.Show.expr program e
                | _ -> ()
        ]

    let decided =
        node.Transitions |> List.collect (blocks program node) |> Seq.collect Walk.statements |> List.ofSeq

    let initial = [ for v in node.Variables -> v.Name, Semantics.Show.expr program v.Initial ]
    set (constantsIn decided) - set (initial @ constantsIn (Seq.except decided (Walk.nodeStatements node)))
