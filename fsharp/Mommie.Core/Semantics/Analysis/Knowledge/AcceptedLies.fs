/// Counts the lies that a node builds on. Without a limit on that count, each accepted lie could enable a deeper one for ever.
module internal Mommie.Core.Semantics.AcceptedLies

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.Semantics.Terms

let private count: Expr = make TInt (Variable Learnable.acceptedLies)

let private call (builtin: Builtin) (t: Type) (arguments: Expr list) : Expr =
    make t (BuiltinCall(builtin, arguments))

let private byzantineAmong (principals: Expr) : Expr =
    { principals with
        Node = Binary(BinaryOp.Minus, principals, call Builtin.Honest principals.Type [ principals ])
    }

let private hasByzantine (principals: Expr) : Expr =
    test BinaryOp.Greater (call Builtin.Count TInt [ byzantineAmong principals ]) (integer 0L)

/// The roles that may have Byzantine members.
let private byzantineRoles (program: Program) : string list =
    program.Faults |> List.filter _.Kind.IsByzantine |> List.map _.Role

/// Those of them that the type of the pattern's issuer slot allows.
let private byzantineIssuers (program: Program) (p: Pattern) : string list =
    match Walk.issuerExprs p.Issuer with
    | { Type = TRole role | TSet(TRole role) } :: _ -> List.filter ((=) role) (byzantineRoles program)
    | _ -> byzantineRoles program

let private someoneLies (roles: string list) : Expr list =
    [ for role in roles -> hasByzantine (make (TSet(TRole role)) (RoleSet role)) ]

/// A condition that is true whenever the pattern may have matched a lie. It evaluates only the slots that `isUsable` allows.
let private mayBeLie (program: Program) (isUsable: Expr -> bool) (p: Pattern) : Expr list =
    let agrees: bool = p.Fields |> List.forall (fun f -> f.IsEquals || f.IsUnivalent)

    let usable = List.forall isUsable (Walk.issuerExprs p.Issuer)

    match p.Issuer with
    | OneOf(b, _) when isUsable (local b) -> [ hasByzantine (singleton (local b)) ]
    | ThePrincipal issuer when usable -> [ hasByzantine (singleton issuer) ]
    // If a quorum has an honest member, the record on which it agrees has been published.
    | AtLeast(_, among, Threshold.Members size)
    | ExactlyMany(_, among, size) when usable && agrees ->
        [
            test BinaryOp.GreaterEqual (call Builtin.Count TInt [ byzantineAmong among ]) size
        ]
    | AtLeast(_, among, Threshold.Weight(total, weights)) when usable && agrees ->
        [
            test BinaryOp.GreaterEqual (call Builtin.Weight TInt [ byzantineAmong among; weights ]) total
        ]
    | _ -> someoneLies (byzantineIssuers program p)

/// The variables that decide the values of the given ones, which are included: by what is assigned, or by whether it is.
let rec private sources (node: Node) (variables: Set<string>) : Set<string> =
    let deciding (trigger: Expr list, body: Statement list) : Expr list =
        [
            if not (Set.intersect variables (Walk.assignedIn body)).IsEmpty then
                yield! trigger

                for s in Walk.statements body do
                    match s.Node with
                    | Assign(name, _)
                    | AssignAt(name, _, _) when not (variables.Contains name) -> ()
                    | PublishStatement _
                    | Emit _ -> ()
                    | _ -> yield! Walk.statementExprs s
        ]

    let more =
        node.Transitions
        |> List.collect (fun t -> deciding (Walk.triggerExprs t, t.Body))
        |> Reads.atNode node
        |> Reads.variables
        |> Set.union variables

    if more = variables then more else sources node more

let private carries (program: Program) (learned: Type list) (record: string) : bool =
    Restrictions.typesIn program (TRecord record)
    |> List.exists (fun part -> List.contains part learned)

let private looksOf (node: Node) (t: Transition) : Polarity.Look list =
    snd (Polarity.ofNode node)
    |> List.collect (fun (other, own) -> if other.Name = t.Name then own else [])
    |> List.filter (fun look -> not look.Sense.IsNegatedGuard)

/// The record types without a learned value that honest nodes may publish because of a lie with one, such as the acknowledgement of a
/// block. Whoever acts on such a statement builds on that lie too.
let private reactions (program: Program) (learned: Type list) : Set<string> =
    let rec close (known: Set<string>) : Set<string> =
        let publishedBy (node: Node) : string list =
            let reacts (t: Transition) : bool =
                looksOf node t
                |> List.exists (fun look ->
                    carries program learned look.Pattern.Record
                    && not (byzantineIssuers program look.Pattern).IsEmpty
                    || known.Contains look.Pattern.Record)

            let changed =
                node.Transitions |> List.filter reacts |> List.collect _.Body |> Walk.assignedIn

            let follows (t: Transition) : bool =
                let read =
                    Reads.variables (Reads.atNode node (Walk.visited (fun visitor -> Walk.transition visitor t)))

                reacts t || not (Set.intersect changed (sources node read)).IsEmpty

            node.Transitions
            |> List.filter follows
            |> List.collect (_.Body >> Walk.publishesIn)
            |> List.map _.RecordType

        match known + set (List.collect publishedBy program.Nodes) with
        | more when more = known -> known
        | more -> close more

    close Set.empty |> Set.filter (carries program learned >> not)

/// Conditions, for the start of the body, of which one holds if the firing uses a lie with a value of the `learned` types, or one of
/// their `reactions`.
let private usesLie
    (program: Program)
    (node: Node)
    (learned: Type list, reactions: Set<string>)
    (t: Transition)
    : Expr list =
    let readsNoStatement (e: Expr) : bool =
        (Reads.known (Reads.atNode node [ e ])).IsEmpty

    let isConstant (e: Expr) : bool =
        Reads.isClosed e
        && not (Failures.exists program (fun _ kind -> not kind.IsOverflow) e)

    looksOf node t
    |> List.collect (fun look ->
        if carries program learned look.Pattern.Record then
            mayBeLie program (if look.IsTrigger then readsNoStatement else isConstant) look.Pattern
        elif reactions.Contains look.Pattern.Record then
            someoneLies (byzantineRoles program)
        else
            [])
    |> List.distinctBy (Show.expr program)

/// The transition with a name for each `_` that may issue it a learned value, so that it can tell a lie from an honest statement.
let private namingIssuers (program: Program) (learned: Type list) (t: Transition) : Transition =
    let naming (index: int) (p: Pattern) : Pattern =
        if p.Issuer.IsAnyIssuer && List.exists (carries program learned) (Views.typesOf p) then
            { p with
                Issuer =
                    OneOf(named $"{hiddenIssuer}{index + 1}" TPrincipal, call Builtin.Universe (TSet TPrincipal) [])
            }
        else
            p

    { t with
        When = List.mapi naming t.When
    }

/// The condition that a node has accepted at most so many lies.
let isWithin (most: int) : Expr =
    test BinaryOp.LessEqual count (integer (int64 most))

/// The node that counts, up to one more than `most`, its firings that use such a lie and can change one of the `limited` sets. None if
/// there are no such firings.
let counting (program: Program) (learned: Type list) (most: int) (limited: Expr list) (node: Node) : Node option =
    let variables = sources node (Reads.variables (Reads.atNode node limited))

    let reacting =
        if variables.IsEmpty then
            Set.empty
        else
            reactions program learned

    let named =
        { node with
            Transitions = List.map (namingIssuers program learned) node.Transitions
        }

    let transition (written: Transition) (t: Transition) : Transition =
        match usesLie program named (learned, reacting) t with
        | first :: others when not (Set.intersect variables (Walk.assignedIn t.Body)).IsEmpty ->
            let counts =
                test BinaryOp.And (isWithin most) (List.fold (test BinaryOp.Or) first others)

            let next = make TInt (Binary(BinaryOp.Add, count, integer 1L))

            let step: Statement =
                {
                    Node = Assign(Learnable.acceptedLies, make TInt (IfThenElse(counts, next, count)))
                    Span = t.Span
                }

            { t with Body = step :: t.Body }
        | _ -> written

    let transitions = List.map2 transition node.Transitions named.Transitions

    if List.forall2 LanguagePrimitives.PhysicalEquality transitions node.Transitions then
        None
    else
        Some
            { node with
                Variables = node.Variables @ [ ghost node Learnable.acceptedLies (integer 0L) ]
                Transitions = transitions
            }
