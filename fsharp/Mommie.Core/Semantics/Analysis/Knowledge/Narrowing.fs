/// Lets the search for lies build a set of digests from the members that a trigger allows, instead of listing all sets.
///
/// Both the checker and the TLA+ build a set field member by member under a pattern's `FORALL x IN b.field`. This pass derives such a
/// condition from a SUBSETEQ, an equality or a FORALL, in the pattern or in the guard. The original conditions stay. The derived one cannot
/// fail, and is false only if one of them is false and none before it fails, so no match and no evaluation error is lost.
module Mommie.Core.Semantics.Narrowing

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.Semantics.Terms

let private isDigests (t: Type) : bool =
    match t with
    | TSet item -> item.IsTDigest
    | _ -> false

/// The field of the record that holds a set of digests, if the expression is one.
let private digestsField (record: Binder) (e: Expr) : int option =
    match e.Node with
    | Field({ Node = Local name; Type = TRecord _ }, _, index) when name = record.Name && isDigests e.Type -> Some index
    | _ -> None

/// A FORALL over such a field that the condition implies.
let private implied (record: Binder) (condition: Expr) : Expr option =
    let isApart (field: Expr) (other: Expr) : bool =
        digestsField record field
        |> Option.exists (fun index -> Walk.fieldsRead record.Name other &&& (1L <<< index) = 0L)

    let within (field: Expr) (allowed: Expr) : Expr =
        let each = named "member'" (Digests.components (fun _ -> []) field.Type).Head

        { condition with
            Node =
                Quantified(
                    Quantifier.Forall,
                    [ { Binder = each; Source = field } ],
                    test BinaryOp.In (local each) allowed
                )
        }

    match condition.Node with
    | Binary((BinaryOp.SubsetEq | BinaryOp.Equal), field, allowed) when isApart field allowed ->
        Some(within field allowed)
    | Binary(BinaryOp.Equal, allowed, field) when isApart field allowed -> Some(within field allowed)
    | Quantified(Quantifier.Forall, [ g ], body) when isApart g.Source body -> Some condition
    | _ -> None

/// The conjuncts of a condition, with the FUNCTIONs opened that are applied to the record alone.
let rec private conjuncts (program: Program) (record: Binder) (condition: Expr) : Expr list =
    Walk.conjuncts condition
    |> List.collect (fun conjunct ->
        match Walk.children conjunct, Failures.callee program conjunct with
        | [ { Node = Local name } as argument ], Some f when name = record.Name ->
            Inline.call (fun own -> $"{own}'{f.Name}") (fun _ _ -> Inline.Passing.ByName) f [ argument ]
            |> snd
            |> conjuncts program record
        | _ -> [ conjunct ])

let private narrowed
    (program: Program)
    (model: Model)
    (node: Node)
    (t: Transition)
    (p: Pattern)
    (record: Binder)
    : Pattern =
    let others =
        t.When |> List.filter (fun other -> not (obj.ReferenceEquals(other, p)))

    let foreign: Set<string> =
        set
            [
                for b in
                    List.collect patternBinders others
                    @ List.map (fun (g: Generator) -> g.Binder) t.Picks -> b.Name
            ]

    let isLocal (e: Expr) : bool =
        (Set.intersect foreign (Walk.localNames e)).IsEmpty

    // Patterns may be matched in any order, so a condition of the guard could hide an error in another one.
    let othersAreDefined: bool =
        List.forall (Failures.ofPattern >> List.isEmpty) others
        && List.collect Walk.patternExprs others @ List.map _.Source t.Picks
           |> List.forall (Failures.exists program (isOccasional program model) >> not)
        || others.IsEmpty && t.Picks.IsEmpty

    let conditions =
        p.Where @ (if othersAreDefined then Option.toList t.Where else [])
        |> List.collect (conjuncts program record)

    let filters =
        [
            for index, condition in List.indexed conditions do
                for filter in Option.toList (implied record condition) do
                    let evaluated = List.take (index + 1) conditions |> List.reduce (test BinaryOp.And)

                    match definedIf program model evaluated with
                    | Some defined when
                        List.forall isLocal (filter :: defined)
                        && (Reads.known (Reads.atNode node (filter :: defined))).IsEmpty
                        ->
                        List.foldBack (test BinaryOp.Implies) defined filter
                    | _ -> ()
        ]

    { p with Where = filters @ p.Where }

/// The program with these conditions, for the triggers with one issuer. It is unchanged if nobody can lie about a set of digests.
let internal apply (program: Program) (model: Model) : Program =
    let hasDigests (record: string) : bool =
        Digests.fieldsIn program record |> List.exists (snd >> isDigests)

    let transition (node: Node) (t: Transition) : Transition =
        let pattern (p: Pattern) : Pattern =
            match p.Binder with
            | Some record when hasDigests p.Record && (Failures.quorumSize p).IsNone ->
                narrowed program model node t p record
            | _ -> p

        { t with
            When = List.map pattern t.When
        }

    if
        program.Faults |> List.exists _.Kind.IsByzantine
        && program.Records |> List.exists (_.Name >> hasDigests)
    then
        { program with
            Nodes =
                [
                    for node in program.Nodes ->
                        { node with
                            Transitions = List.map (transition node) node.Transitions
                        }
                ]
        }
    else
        program

/// The triggers on the record type for which the search for lies must list all sets of digests.
let unrestricted (program: Program) (record: string) : Pattern list =
    let rec isFilter (index: int) (b: Binder) (e: Expr) : bool =
        match e.Node with
        | Binary(BinaryOp.Implies, _, inner) -> isFilter index b inner
        | Quantified(Quantifier.Forall, [ g ], _) -> digestsField b g.Source = Some index
        | _ -> false

    let isOpen (p: Pattern) (b: Binder) (index: int, (_, t): string * Type) : bool =
        isDigests t
        && not p.Fields[index].IsEquals
        && not (p.Where |> List.collect Walk.conjuncts |> List.exists (isFilter index b))

    program.Nodes
    |> List.collect _.Transitions
    |> List.collect _.When
    |> List.filter (fun p ->
        // A pattern over several types tests its conditions only on whole lies.
        Views.matches record p
        && not p.Originals.IsEmpty
        && Digests.fieldsIn program p.Record |> List.exists (snd >> isDigests)
        || p.Record = record
           && p.Is.IsEmpty
           && p.Binder
              |> Option.exists (fun b -> List.indexed (Digests.fieldsIn program record) |> List.exists (isOpen p b)))
