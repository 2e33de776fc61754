/// GOSSIP as a RELAY at the start of each body, for each pattern that the firing has matched.
module internal Mommie.Core.Typing.Gossip

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Typing.Symbols
open Mommie.Core.Typing.References

module S = Mommie.Core.Syntax.Tree

/// One record type of a GOSSIP.
type Rule = { Gossiped: S.Name; Targets: Expr }

/// Types `GOSSIP records TO targets;`.
let rules (ctx: Context) (node: NodeSymbols) (records: S.Name list) (targets: S.Expr) : Rule list =
    let fixedTargets =
        Denied "the targets of GOSSIP must be fixed; to choose them at run time, use RELAY in a body"

    let scope =
        { nodeScope node "GOSSIP" with
            Variables = fixedTargets
            NodeFunctions = fixedTargets
            Known = fixedTargets
        }

    let typed =
        Patterns.principals ctx (Expressions.infer ctx) scope "the targets" targets

    [
        for name in records do
            if (PatternNames.recordOf ctx name).IsSome then
                { Gossiped = name; Targets = typed }
    ]

/// A pattern that held when the transition fired, and whether its names are in scope in the body.
type private Use = { Matched: Pattern; IsBound: bool }

let private usesOf (t: Transition) : Use list =
    [
        for p in t.When do
            { Matched = p; IsBound = true }
        for condition in Option.toList t.Where |> List.collect Walk.conjuncts do
            match condition.Node with
            | Known p -> { Matched = p; IsBound = false }
            | _ -> ()
    ]

/// The issuer slot without its names and size. The body knows who a single issuer was.
let private issuerOf (used: Use) : IssuerSlot =
    let span = used.Matched.Span

    match used.Matched.Issuer with
    | OneOf(binder, _) when used.IsBound -> ThePrincipal(made span binder.Type (Local binder.Name))
    | AtLeast(_, set, _)
    | ExactlyMany(_, set, _) -> AtLeast(None, set, Threshold.Members(made span TInt (IntLiteral 1L)))
    | slot -> slot

/// The constraint on each field, by name. If the body can name the record, the fields on which its issuers agree equal that.
let private constraintsOf (ctx: Context) (used: Use) : Map<string, FieldConstraint> =
    let p = used.Matched
    let written = List.zip (recordFields ctx p.Record) p.Fields
    let isAgreed (_, wanted: FieldConstraint) : bool = wanted.IsEquals || wanted.IsUnivalent

    let agreed =
        [
            for binder in Option.toList p.Binder |> List.filter (fun _ -> used.IsBound) do
                for i, (field, _) in List.indexed (List.filter isAgreed written) do
                    fst field, Equals(Relays.fieldAt (made p.Span binder.Type (Local binder.Name)) i field)
        ]

    let loosened (wanted: FieldConstraint) : FieldConstraint =
        if wanted.IsMultivalent || wanted.IsMultivalentBind then
            Univalent
        else
            wanted

    Map([ for (name, _), wanted in written -> name, loosened wanted ] @ agreed)

/// The pattern for the statements of the type that the firing has matched: no others, since liveness may rely on each one that is
/// relayed. None if a carrier cannot hold what the match depends on. The trigger has evaluated its expressions in the same state.
let private citation (ctx: Context) (rule: Rule) (used: Use) : Pattern option =
    let p, record = used.Matched, rule.Gossiped.Text
    let fields = recordFields ctx record
    let known = constraintsOf ctx used

    // The last field of a union's record is its own.
    let shared =
        recordFields ctx p.Record
        |> List.truncate (p.Fields.Length - (if p.Record = record then 0 else 1))

    let constraints =
        [
            for field in fields ->
                fst field,
                (if List.contains field shared then
                     known[fst field]
                 else
                     Univalent)
        ]

    // A trigger's binder is in scope in the body, so the citation needs another for its WHERE.
    let own (name: string) : string =
        if used.IsBound && p.Binder |> Option.exists (fun b -> b.Name = name) then
            name + "'relayed"
        else
            name

    let wheres =
        p.Where
        |> List.map (fun e ->
            if p.Record = record then
                Some e
            else
                Projection.expr record (List.map fst fields) p.Binder e)

    let cited: Pattern =
        { p with
            Issuer = issuerOf used
            Record = record
            Originals = []
            Binder =
                p.Binder
                |> Option.filter (fun _ -> not (used.IsBound && p.Where.IsEmpty))
                |> Option.map (fun b ->
                    { b with
                        Name = own b.Name
                        Type = Projection.binderType record constraints
                    })
            Fields = List.map snd constraints
            Is = if used.IsBound && p.Binder.IsSome then [] else p.Is
            Where = List.choose id wheres |> List.map (Rename.expr own)
            Span = rule.Gossiped.Span
        }

    // A KNOWN can compare a field with its own set of issuers, which the body cannot name.
    let outerNames (pattern: Pattern) : Set<string> =
        Walk.freeNames (fun v -> Walk.pattern v pattern)

    let isExact =
        List.forall Option.isSome wheres
        && (cited.Is.IsEmpty || p.Record = record)
        && (used.IsBound || (outerNames cited).IsSubsetOf(outerNames p))

    Some cited
    |> Option.filter (fun _ ->
        isExact
        && not (List.exists Relays.readsHiddenState (Walk.patternExprs cited))
        && (Relays.obstacles ctx cited).IsEmpty)

/// Patterns with the same shape match the same statements whenever their carriers have the same values, so they can share a carrier, and
/// relay a statement once.
let private shapeOf (ctx: Context) (p: Pattern) : Pattern =
    let given = Relays.prescribed ctx p |> List.map snd

    let blank (wanted: FieldConstraint) : FieldConstraint =
        match wanted with
        | Equals e when p.Is.IsEmpty && List.contains e given -> Equals(Build.make TBottom Nil)
        | _ -> wanted

    { p with
        Fields = List.map blank p.Fields
        Span = Span.none
    }
    |> Rewrite.pattern (Rewrite.replacing (Relays.bare >> Some))

let private relay (ctx: Context) (rule: Rule) (used: Use) : Statement option =
    let span = used.Matched.Span

    match citation ctx rule used with
    | Some cited ->
        let shape = shapeOf ctx cited

        if not (ctx.Derived.Gossiped.ContainsKey shape) then
            ctx.Derived.Gossiped[shape] <- Relays.carrier ctx cited rule.Gossiped.Span

        Some
            {
                Node = Relays.publish ctx span ctx.Derived.Gossiped[shape] cited rule.Targets
                Span = span
            }
    | None ->
        warning
            ctx
            "MOM2907"
            span
            $"GOSSIP does not relay the {rule.Gossiped.Text} that this pattern matches, because its conditions use more than fields, names and variables"
            "Move KNOWN and the NODE's FUNCTIONs to the transition's WHERE, or RELAY the statement in the body."

        None

let private concerns (rule: Rule) (used: Use) : bool =
    Views.matches rule.Gossiped.Text used.Matched

/// Warns of statements that the NODE reads and the rule does not relay.
let private warnOfGaps (ctx: Context) (node: Node) (rule: Rule) : unit =
    let record = rule.Gossiped.Text

    let used =
        List.collect usesOf node.Transitions
        |> List.filter (concerns rule)
        |> List.map _.Matched

    let missed =
        Walk.nodeExprs node
        |> Seq.collect Walk.all
        |> Seq.collect Failures.patternsOf
        |> Seq.filter (fun p -> p.Record = record && not (List.contains p used))

    for p in missed do
        warning
            ctx
            "MOM2907"
            p.Span
            $"GOSSIP does not relay the {record} that this KNOWN finds"
            "Make it an ANDWHEN or a conjunct of the transition's WHERE, or RELAY it in the body."

    if used.IsEmpty then
        warning
            ctx
            "MOM2907"
            rule.Gossiped.Span
            $"no trigger of this NODE uses a {record}, so none is relayed"
            "Remove it from GOSSIP."

/// The NODE with its relays.
let apply (ctx: Context) (rules: Rule list) (node: Node) : Node =
    let relaying (t: Transition) : Transition =
        let relays =
            [
                for used in usesOf t do
                    for rule in rules do
                        if concerns rule used then
                            yield! Option.toList (relay ctx rule used)
            ]

        { t with Body = relays @ t.Body }

    if rules.IsEmpty || Seq.exists Diagnostic.isError ctx.Diagnostics then
        node
    else
        List.iter (warnOfGaps ctx node) rules

        { node with
            Transitions = List.map relaying node.Transitions
        }
