/// Queries on a program's links, and the passes that prepare them for a machine (docs/adr/0095-links.md).
module Mommie.Core.Model.Links

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// The link that carries the record type.
let tryFind (program: Program) (record: string) : Link option =
    program.Links |> List.tryFind (_.Carries >> List.contains record)

let isLinked (program: Program) (record: string) : bool = (tryFind program record).IsSome

/// A link is known by its first type.
let name (link: Link) : string = link.Carries.Head

/// The pattern whose message the transition consumes, with its link.
let takenBy (program: Program) (t: Transition) : (Pattern * Link) option =
    t.When
    |> List.tryPick (fun p -> tryFind program p.Record |> Option.map (fun link -> p, link))

/// The PUBLISHes of a body whose types satisfy the condition.
let publishesIn (isWanted: string -> bool) (body: Statement list) : Publish list =
    Walk.publishesIn body |> List.filter (fun p -> isWanted p.RecordType)

/// Whether the body may append to a queue.
let sendsIn (program: Program) (body: Statement list) : bool =
    not (publishesIn (isLinked program) body).IsEmpty

/// The NODEs that publish a type of the link.
let senders (program: Program) (link: Link) : Node list =
    let sends (body: Statement list) : bool =
        not (publishesIn (fun record -> List.contains record link.Carries) body).IsEmpty

    program.Nodes |> List.filter (Walk.bodies >> List.exists sends)

/// The NODEs that have a pattern on a type of the link. Only they have queues.
let receivers (program: Program) (link: Link) : Node list =
    let takes (t: Transition) : bool =
        t.When |> List.exists (fun p -> List.contains p.Record link.Carries)

    program.Nodes |> List.filter (_.Transitions >> List.exists takes)

/// The links that have both a sender and a receiver.
let inUse (program: Program) : Link list =
    program.Links
    |> List.filter (fun link -> not ((senders program link).IsEmpty || (receivers program link).IsEmpty))

/// The other transitions of the node that could consume the message of `t` instead.
let rivals (program: Program) (node: Node) (t: Transition) : Transition list =
    let taken (each: Transition) : string option =
        takenBy program each |> Option.map (fst >> _.Record)

    node.Transitions
    |> List.filter (fun other -> other.Name <> t.Name && (taken t).IsSome && taken other = taken t)

/// Whether a due firing could leave the state unchanged. One that consumes a message would have to send another.
let mayIdle (program: Program) (t: Transition) : bool =
    recurs t && (not t.Recurrence.IsPerMessage || sendsIn program t.Body)

/// The variable that stands for the most messages that LINK AT MOST counts together, in the BOUND of `cut`. No program can spell it.
let longest (scope: LinkScope) : string =
    match scope with
    | LinkScope.PerQueue -> "longest queue"
    | LinkScope.PerVerifier -> "most for a verifier"

/// Recognises such a variable.
let (|Longest|_|) (variable: string) : LinkScope option =
    [ LinkScope.PerQueue; LinkScope.PerVerifier ]
    |> List.tryFind (longest >> (=) variable)

/// The BOUND for `LINK AT MOST most;`.
let cut (scope: LinkScope, most: Expr) : Expr =
    Build.at most.Span TBool (Binary(BinaryOp.LessEqual, Build.at most.Span TInt (Variable(longest scope)), most))

/// The number of messages at which the MODEL cuts the search, if it does.
let limitIn (model: Model) : (LinkScope * Expr) option =
    model.GlobalBounds
    |> List.tryPick (fun bound ->
        match bound.Node with
        | Binary(_, { Node = Variable(Longest scope) }, most) -> Some(scope, most)
        | _ -> None)

/// The items that can cut off the MODEL's runs, for a report.
let cutsIn (model: Model) : string =
    match limitIn model with
    | None -> "BOUND"
    | Some _ when model.Bounds.IsEmpty && model.GlobalBounds.Length = 1 -> "LINK AT MOST"
    | Some _ -> "BOUND or LINK AT MOST"

/// The program whose machines keep the linked statements of these types in `published`, besides those that they keep already.
let record (isRead: string -> bool) (program: Program) : Program =
    if program.Links.IsEmpty then
        program
    else
        { program with
            Links =
                [
                    for link in program.Links ->
                        { link with
                            Recorded = link.Recorded + set (List.filter isRead link.Carries)
                        }
                ]
        }

/// Whether a machine adds statements of the type to `published`.
let isPooled (program: Program) (record: string) : bool =
    tryFind program record |> Option.forall _.Recorded.Contains(record)

/// The issuer of the message that a pattern of `naming` matches.
let issuerOf (p: Pattern) : Expr =
    match p.Issuer with
    | ThePrincipal e -> e
    | OneOf(b, _) -> Build.local b
    | AnyIssuer
    | AtLeast _
    | ExactlyMany _
    | AllOf _ -> invalidArg (nameof p) "the pattern names no single issuer"

/// The pattern with hidden names for its issuer and, if `isWanted`, its record. `anyone` is the set that `_` ranges over.
let withNames (anyone: Expr) (isWanted: bool) (p: Pattern) : Pattern =
    let binder (what: string) (t: Type) : Binder =
        Build.namedAt p.Span (hiddenIssuer + what) t

    let issuerType =
        match anyone.Type with
        | TSet item -> item
        | other -> other

    { p with
        Issuer =
            if p.Issuer.IsAnyIssuer then
                OneOf(binder "link" issuerType, anyone)
            else
                p.Issuer
        Binder =
            if isWanted && p.Binder.IsNone then
                Some(binder "message" (TRecord p.Record))
            else
                p.Binder
    }

/// The program in which the names of a trigger determine the message that it consumes. In an ordered queue the issuer does.
let naming (program: Program) : Program =
    let everyone = Build.make (TSet TPrincipal) (BuiltinCall(Builtin.Universe, []))

    let named (p: Pattern) : Pattern =
        match tryFind program p.Record with
        | Some link -> withNames everyone (not link.IsOrdered) p
        | None -> p

    if program.Links.IsEmpty then
        program
    else
        { program with
            Nodes =
                [
                    for node in program.Nodes ->
                        { node with
                            Transitions = [ for t in node.Transitions -> { t with When = List.map named t.When } ]
                        }
                ]
        }
