/// The places at which a bug can be planted in a program. Claims, ASSERTs, GHOSTs and MODELs have none, and neither has a FUNCTION that
/// one of those calls, since changing it would change what is claimed.
module internal Mommie.Checking.Mutating.Sites

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree

[<RequireQualifiedAccess>]
type Change =
    /// a quorum's size
    | Quorum of size: Expr * by: int
    /// a fault's AT MOST, raised by one
    | FaultBound of most: Expr
    | Conjunct of Expr
    /// between `{{` and `}}`, from this span up to its semicolon
    | Constraint of Span
    /// in `X(a, b)`
    | Argument of Expr
    | Assignment of Statement
    /// of the member with this span
    | Stable of Span
    | Comparison of BinaryOp * left: Expr * right: Expr
    | Issuer of Expr
    /// GREATEST for LEAST, or the reverse
    | Extreme of Extreme * choice: Expr
    /// The last member of a tuple, or the last key, no longer counts. It becomes its rival, or without one 0.
    | TieBreak of Expr * rival: Expr option

/// `Owner` names the declaration or member, such as `Replica.Commit`.
type Site = { Owner: string; Change: Change }

let private rightExprs (right: ConstraintRight) : Expr list =
    match right with
    | Exactly e -> [ e ]
    | UnivalentAny _
    | MultivalentAny _ -> []

let rec private inExpr (e: Expr) : Change list =
    let all: Expr list -> Change list = List.collect inExpr

    match e.Node with
    | Binary(BinaryOp.And, _, _) -> inCondition e
    | Binary(BinaryOp.Less | BinaryOp.LessEqual | BinaryOp.Greater | BinaryOp.GreaterEqual as op, a, b) ->
        [
            Change.Comparison(op, a, b)
            match a.Node, b.Node with
            | Tuple left, Tuple right -> Change.TieBreak(List.last right, Some(List.last left))
            | _ -> ()
            yield! all [ a; b ]
        ]
    | IfThenElse(condition, a, b) -> inCondition condition @ all [ a; b ]
    | Known p
    | Published p -> inPattern true p
    | OverStatements(_, p, body) -> inPattern true p @ inExpr body
    | SetComprehension(head, qualifiers) -> inExpr head @ List.collect inQualifier qualifiers
    | MapComprehension(key, value, qualifiers) -> all [ key; value ] @ List.collect inQualifier qualifiers
    | Quantified(_, generators, body) -> all [ for g in generators -> g.Source ] @ inExpr body
    | Choose(g, body) -> all [ g.Source; body ]
    | Closure(g, start, step) -> all [ g.Source; start; step ]
    | ChooseBy(extreme, g, keys) ->
        [
            Change.Extreme(extreme, e)
            if keys.Length > 1 then
                Change.TieBreak(List.last keys, None)
            yield! all (g.Source :: keys)
        ]
    | Sort(g, keys) -> all (g.Source :: keys)
    | Match(subject, arms) -> all (subject :: List.map snd arms)
    | Binary(_, a, b)
    | Let(_, a, b)
    | Index(a, b) -> all [ a; b ]
    | Unary(_, a)
    | Always a
    | Eventually a
    | Field(a, _)
    | TupleItem(a, _) -> inExpr a
    | With(a, fields) -> all (a :: List.map snd fields)
    | RecordLiteral(_, fields) -> all (List.map snd fields)
    | MapLiteral entries ->
        all
            [
                for key, value in entries do
                    yield! [ key; value ]
            ]
    | Call(_, items)
    | BuiltinCall(_, items)
    | Tuple items
    | SetLiteral items
    | SeqLiteral items -> all items
    | Linearizable _
    | IntLiteral _
    | StringLiteral _
    | BoolLiteral _
    | Nil
    | Me
    | Issuer
    | NoOneSet _
    | AnyoneSet
    | Identifier _ -> []

and private inCondition (condition: Expr) : Change list =
    match condition.Node with
    | Binary(BinaryOp.And, a, b) -> inCondition a @ inCondition b
    | BoolLiteral true -> []
    | _ -> Change.Conjunct condition :: inExpr condition

and private inQualifier (q: Qualifier) : Change list =
    match q with
    | Generate g -> inExpr g.Source
    | Condition e -> inCondition e
    | FromKnown p
    | FromPublished p -> inPattern true p

/// `countsIssuers` is false for RETIRE, which ignores the size of a quorum.
and private inPattern (countsIssuers: bool) (p: Pattern) : Change list =
    [
        match p.Issuer with
        | ThePrincipal e -> Change.Issuer e
        // `c C == 1` names one issuer, and is not a quorum.
        | ExactlyMany(_, _, { Node = IntLiteral 1L }) -> ()
        | AtLeast(_, _, size, _)
        | ExactlyMany(_, _, size) ->
            if countsIssuers then
                if size.Node <> IntLiteral 1L then
                    Change.Quorum(size, -1)

                Change.Quorum(size, 1)
        | AnyIssuer _
        | AllOf _ -> ()

        match p.Body with
        | Positional fields ->
            for e in List.collect rightExprs fields do
                Change.Argument e
                yield! inExpr e
        | Constraints(_, constraints) ->
            for c in constraints do
                match c with
                | FieldConstraint(field, right) ->
                    for e in rightExprs right do
                        Change.Constraint field.Span
                        yield! inExpr e
                | RecordIs e -> Change.Constraint e.Span
                | WhereConstraint e -> yield! inCondition e
    ]

let rec private inBody (observers: HashSet<Statement>) (body: Statement list) : Change list =
    [
        for s in body |> List.filter (observers.Contains >> not) do
            match s.Node with
            | Assign(_, e) -> yield! Change.Assignment s :: inExpr e
            | AssignAt(_, key, e) -> yield! Change.Assignment s :: inExpr key @ inExpr e
            | LocalDeclaration(_, _, e) -> yield! inExpr e
            | If(condition, whenTrue, whenFalse) ->
                yield! inCondition condition
                yield! inBody observers (whenTrue @ defaultArg whenFalse [])
            | MatchStatement(subject, arms) -> yield! inExpr subject @ inBody observers (List.collect snd arms)
            | ForEach(_, source, inner) -> yield! inExpr source @ inBody observers inner
            | PublishStatement p ->
                yield! inExpr p.Verifiers @ inExpr p.Record
                yield! List.collect (inPattern true) (Option.toList p.Until)
            | Emit(_, arguments)
            | CallStatement(_, arguments) -> yield! List.collect inExpr arguments
            | Retire p -> yield! inPattern false p
            | Assert _
            | Relay _ -> ()
    ]

let private inTransition (observers: HashSet<Statement>) (t: Transition) : Change list =
    [
        match t.Trigger with
        | When p -> yield! inPattern true p
        | On _
        | NoTrigger -> ()

        yield! List.collect (inPattern true) t.AndWhen
        yield! t.Picks |> List.collect (fun pick -> inExpr pick.Source)
        yield! List.collect inCondition (Option.toList t.Where)

        match t.Timing with
        | Unless(p, _) -> yield! inPattern true p
        | Immediate
        | After _
        | Every _
        | Repeats -> ()

        yield! inBody observers (defaultArg t.Body [])
    ]

/// The number of an unnamed transition changes if another is added, so it goes by its trigger.
let private nameOf (t: Transition) : string =
    match t.Name, t.Trigger with
    | Some name, _
    | None, On(name, _) -> name.Text
    | None, When p -> p.Record.Text
    | None, NoTrigger -> "transition"

/// The statements of a NODE that only serve the claims: ASSERTs, assignments to GHOSTs, and the locals, IFs, loops and calls of
/// PROCEDUREs that nothing else needs. `stateful` are the EXTERNs whose calls have an effect.
let private observersOf
    (namesIn: Span -> Set<string>)
    (stateful: Set<string>)
    (node: NodeDeclaration)
    : HashSet<Statement> =
    let found = HashSet<Statement> HashIdentity.Reference

    let isGhost (name: Name) : bool =
        node.Members
        |> List.exists (function
            | Variable(VariableKind.Ghost, _, own, _, _, _) -> own.Text = name.Text
            | _ -> false)

    let rec needs (name: string) (s: Statement) : bool =
        match s.Node with
        | _ when found.Contains s -> false
        | If(e, whenTrue, whenFalse) ->
            (namesIn e.Span).Contains name
            || List.exists (needs name) (whenTrue @ defaultArg whenFalse [])
        | MatchStatement(e, arms) ->
            (namesIn e.Span).Contains name
            || List.exists (needs name) (List.collect snd arms)
        | ForEach(_, e, body) -> (namesIn e.Span).Contains name || List.exists (needs name) body
        | _ -> (namesIn s.Span).Contains name

    // Later statements come first, since they decide about the locals that they read.
    let rec markAll (body: Statement list) : bool =
        match body with
        | [] -> true
        | s :: later ->
            let isRestMarked = markAll later

            if observes s later then
                found.Add s |> ignore

            isRestMarked && found.Contains s

    and observes (s: Statement) (later: Statement list) : bool =
        match s.Node with
        | Assign(variable, _)
        | AssignAt(variable, _, _) -> isGhost variable
        | Assert _ -> true
        | If(_, whenTrue, whenFalse) -> [ whenTrue; defaultArg whenFalse [] ] |> List.map markAll |> List.forall id
        | MatchStatement(_, arms) -> arms |> List.map (snd >> markAll) |> List.forall id
        | ForEach(_, _, body) -> markAll body
        | LocalDeclaration(_, name, e) ->
            (Set.intersect stateful (namesIn e.Span)).IsEmpty
            && not (List.exists (needs name.Text) later)
        | CallStatement(name, _) ->
            node.Members
            |> List.exists (function
                | Procedure(own, _, body, _, _) -> own.Text = name.Text && markAll body
                | _ -> false)
        | PublishStatement _
        | Emit _
        | Retire _
        | Relay _ -> false

    for m in node.Members do
        match m with
        | Init(body, _)
        | Procedure(_, _, body, _, _)
        | TransitionMember { Body = Some body } -> markAll body |> ignore
        | _ -> ()

    found

let private nodesOf (program: Program) : NodeDeclaration list =
    [
        for d in program.Declarations do
            match d with
            | Node node -> node
            | _ -> ()
    ]

let private functionsOf (program: Program) : Function list =
    [
        for d in program.Declarations do
            match d with
            | FunctionDeclaration f -> f
            | _ -> ()
        for m in List.collect (fun (node: NodeDeclaration) -> node.Members) (nodesOf program) do
            match m with
            | NodeFunction f -> f
            | _ -> ()
    ]

/// The text that belongs to the claims and the MODELs, apart from the FUNCTIONs that it calls.
let private claimSpans (observers: NodeDeclaration -> HashSet<Statement>) (program: Program) : Span list =
    [
        for d in program.Declarations do
            match d with
            | Assume(_, span)
            | Faults(_, span)
            | Invariant(_, _, _, span)
            | Property(_, _, _, _, _, span)
            | Reachable(_, _, _, span)
            | Model(_, _, _, span)
            | Scenario(_, _, _, _, span) -> span
            | _ -> ()
        for node in nodesOf program do
            yield! observers node |> Seq.map _.Span

            for m in node.Members do
                match m with
                | Variable(VariableKind.Ghost, _, _, _, _, span) -> span
                | _ -> ()
    ]

/// A use of a FUNCTION's name, as the type checker has resolved it.
type Call = { At: Span; Declared: Span }

let private encloses (outer: Span) (inner: Span) : bool =
    outer.File = inner.File
    && (outer.StartLine, outer.StartColumn) <= (inner.StartLine, inner.StartColumn)
    && (inner.EndLine, inner.EndColumn) <= (outer.EndLine, outer.EndColumn)

/// The FUNCTIONs that the calls reach, directly or through others.
let private reached (program: Program) (all: Call list) (first: Call list) : HashSet<Function> =
    let found = HashSet<Function> HashIdentity.Reference
    let functions = functionsOf program

    let rec follow (call: Call) : unit =
        for f in functions do
            if encloses f.Span call.Declared && found.Add f then
                all |> List.filter (fun inner -> encloses f.Span inner.At) |> List.iter follow

    List.iter follow first
    found

/// The sites of a program without IMPORTs, and the FUNCTIONs of nodes that would have some if no claim called them. `namesIn` gives
/// the names that occur in a span.
let ofProgram (namesIn: Span -> Set<string>) (calls: Call list) (program: Program) : Site list * string list =
    let stateful =
        Set
            [
                for d in program.Declarations do
                    match d with
                    | Extern(kind, _, name, _, _, _) when kind.IsStateful -> name.Text
                    | _ -> ()
            ]

    let observers = observersOf namesIn stateful

    let isWithin (spans: Span list) (call: Call) : bool =
        spans |> List.exists (fun span -> encloses span call.At)

    let ofClaims, others =
        List.partition (isWithin (claimSpans observers program)) calls

    let claimed = reached program calls ofClaims

    let executed =
        others
        |> List.filter (isWithin [ for f in functionsOf program -> f.Span ] >> not)
        |> reached program calls

    let spared =
        [
            for f in functionsOf program do
                if claimed.Contains f && executed.Contains f && not (inExpr f.Body).IsEmpty then
                    f.Name.Text
        ]

    let inFunction (f: Function) : Change list =
        if claimed.Contains f then [] else inExpr f.Body

    let inMember (observers: HashSet<Statement>) (m: Member) : string * Change list =
        match m with
        | Variable(VariableKind.Stable, _, name, _, _, span)
        | Deadline(true, name, _, span) -> name.Text, [ Change.Stable span ]
        | Init(body, _) -> "INIT", inBody observers body
        | Procedure(name, _, body, _, _) -> name.Text, inBody observers body
        | NodeFunction f -> f.Name.Text, inFunction f
        | TransitionMember t -> nameOf t, inTransition observers t
        | Variable _
        | Deadline _
        | Input _
        | Output _
        | Gossip _
        | OverrideMember _ -> "", []

    let owned (owner: string) (changes: Change list) : Site list =
        [ for change in changes -> { Owner = owner; Change = change } ]

    [
        for d in program.Declarations do
            match d with
            | Faults(faults, _) ->
                for fault in faults do
                    yield! owned $"FAULTS.{fault.Set.Text}" (List.map Change.FaultBound (Option.toList fault.AtMost))
            | FunctionDeclaration f -> yield! owned f.Name.Text (inFunction f)
            | Node node ->
                for name, changes in List.map (inMember (observers node)) node.Members do
                    yield! owned $"{node.Role.Text}.{name}" changes
            | _ -> ()
    ],
    spared
