/// Links in TLA+. Each is a variable: a function from pairs of an issuer and a verifier to their queue. A message is the pair of its
/// type's name and its record. Queues have the form that `Semantics.Queues` gives them.
module internal Mommie.Core.Tla.Channels

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Runs

/// The links that have a variable.
let links (e: Emission) : Link list = Links.inUse e.Program

/// The one of `links` that carries the record type.
let tryFind (e: Emission) (record: string) : Link option =
    links e |> List.tryFind (_.Carries >> List.contains record)

let key (link: Link) : string = "queues " + Links.name link

let variable (e: Emission) (link: Link) : string = stateName e (key link)

let private empty (isOrdered: bool) : Expr = if isOrdered then Tuple [] else Set []

let private item (tuple: Expr) (index: int) : Expr = At(tuple, Int(int64 index))

let private call (e: Emission) (isOrdered: bool) (operator: string) (arguments: Expr list) : Expr =
    let kind = if isOrdered then "Queue" else "Bag"
    Apply(e.Demand($"queue {operator} {kind}", kind + operator), arguments)

/// Every queue is empty.
let initial (e: Emission) (link: Link) : Expr =
    let members (nodes: Node list) : Expr =
        nodes |> List.map (fun n -> roleSet e n.Role) |> List.reduce union

    let pairs =
        Cross
            [
                members (Links.senders e.Program link)
                members (Links.receivers e.Program link)
            ]

    Function([ bound (e.Names.Fresh "pair") pairs ], empty link.IsOrdered)

let private message (record: string) (value: Expr) : Expr = Tuple [ String record; value ]

/// The messages that the verifier can take from the issuer.
let heads (e: Emission) (link: Link) (issuer: Expr) (verifier: Expr) : Expr =
    call e link.IsOrdered "Heads" [ Name(variable e link); Tuple [ issuer; verifier ] ]

/// The records of one type among those.
let shown (e: Emission) (record: string) (issuer: Expr) (verifier: Expr) : Expr =
    match tryFind e record with
    | Some link ->
        let m = e.Names.Fresh "message"

        let ofType =
            Filter(bound m (heads e link issuer verifier), equal (item (Name m) 1) (String record))

        Image(item (Name m) 2, [ bound m ofType ])
    | None -> Set []

/// The link's queues after a head has gone. In an ordered queue, it need not be named.
let without (e: Emission) (link: Link) (issuer: Expr) (verifier: Expr) (head: Lazy<Expr>) : Expr =
    let rest =
        if link.IsOrdered then
            Apply("Tail", [ Name "@" ])
        else
            call e false "Remove" [ Name "@"; head.Value ]

    Except(Name(variable e link), [ PathAt(Tuple [ issuer; verifier ]), rest ])

/// A PUBLISH of a linked type. Byzantine and crashed verifiers get nothing.
let send (record: string) (verifiers: Expr) (value: Expr) (r: Run) : Run =
    let e = r.Scope.Emission

    match tryFind e record with
    | Some link ->
        let running =
            if e.Plan.Crashes then
                Infix("\\", honestOf e verifiers, Name(stateName e "crashed"))
            else
                honestOf e verifiers

        let sent =
            call e link.IsOrdered "Send" [ pool e r (key link); r.Scope.Self; running; message record value ]

        { r with
            Pool = r.Pool.Add(key link, sent)
        }
    | None -> r

/// A body begins without the message that its trigger has matched, unless one of the conditions `stays` holds.
let take (record: string) (issuer: Expr) (value: Lazy<Expr>) (stays: Expr list) (r: Run) : Run =
    let e = r.Scope.Emission

    match tryFind e record with
    | Some link ->
        let taken = without e link issuer r.Scope.Self (lazy message record value.Value)

        { r with
            Pool =
                r.Pool.Add(
                    key link,
                    (if stays.IsEmpty then
                         taken
                     else
                         If(disj stays, Name(variable e link), taken))
                )
        }
    | None -> r

/// Each link's variable, with its value once the principal's incoming queues are empty.
let disconnected (e: Emission) (self: Expr) : (string * Expr) list =
    [
        for link in links e -> variable e link, call e link.IsOrdered "Disconnect" [ Name(variable e link); self ]
    ]

/// Each link's variable, with the set of its values after the principal's restart.
let afterRestart (e: Emission) (self: Expr) : (string * Expr) list =
    [
        for link, (name, queues) in List.zip (links e) (disconnected e self) ->
            name, call e link.IsOrdered "Remnants" [ queues; self ]
    ]

/// An operator on the queues `q` of a link, or on one queue `s`: its parameters, its body and its comment.
let private operator (e: Emission) (isOrdered: bool) (which: string) : string list * Expr * string =
    let q, s, p = e.Names.Fresh "q", e.Names.Fresh "s", e.Names.Fresh "p"

    let n, v, m, x =
        e.Names.Fresh "n", e.Names.Fresh "V", e.Names.Fresh "m", e.Names.Fresh "x"

    let queue, pairs = At(Name q, Name p), Prefix("DOMAIN", Name q)
    let isEnd (index: int) : Expr = equal (item (Name p) index) (Name n)

    let replaced (condition: Expr) (value: Expr) : Expr =
        Function([ bound p pairs ], If(condition, value, queue))

    let copies (bag: Expr) : Expr =
        Apply("Cardinality", [ Filter(bound x bag, equal (item (Name x) 1) (Name m)) ])

    match which with
    | "Heads" ->
        let some =
            if isOrdered then
                If(equal (Apply("Len", [ queue ])) (Int 0L), Set [], Set [ Apply("Head", [ queue ]) ])
            else
                Image(item (Name x) 1, [ bound x queue ])

        [ q; p ], If(isIn (Name p) pairs, some, Set []), "The messages that can be taken from the queue of the pair p."
    | "Send" ->
        let appended =
            if isOrdered then
                Apply("Append", [ queue; Name m ])
            else
                union queue (Set [ Tuple [ Name m; Infix("+", copies queue, Int 1L) ] ])

        [ q; n; v; m ], replaced (conj [ isEnd 1; isIn (item (Name p) 2) (Name v) ]) appended, "n sends m to each of V."
    | "Remove" ->
        [ s; m ],
        Infix("\\", Name s, Set [ Tuple [ Name m; copies (Name s) ] ]),
        "A bag numbers the copies of each message from 1. This removes the last copy of m."
    | "Disconnect" -> [ q; n ], replaced (isEnd 2) (empty isOrdered), "What is on its way to n is lost."
    | "Parts" when isOrdered ->
        [ s ],
        Image(Apply("SubSeq", [ Name s; Int 1L; Name n ]), [ bound n (Infix("..", Int 0L, Apply("Len", [ Name s ]))) ]),
        "The prefixes of s."
    | "Parts" ->
        let previous = Tuple [ item (Name x) 1; Infix("-", item (Name x) 2, Int 1L) ]

        let isBag =
            Forall([ bound x (Name v) ], disj [ equal (item (Name x) 2) (Int 1L); isIn previous (Name v) ])

        [ s ], Filter(bound v (Prefix("SUBSET", Name s)), isBag), "The bags within s."
    | _ ->
        let outgoing = Filter(bound p pairs, isEnd 1)
        let parts = call e isOrdered "Parts" [ queue ]

        let choices =
            Filter(
                bound x (FunctionSet(outgoing, Prefix("UNION", Image(parts, [ bound p outgoing ])))),
                Forall([ bound p outgoing ], isIn (At(Name x, Name p)) parts)
            )

        [ q; n ],
        Image(replaced (isEnd 1) (At(Name v, Name p)), [ bound v choices ]),
        "What may be left of the messages that n has sent."

let private longest (e: Emission) (scope: Mommie.Core.Syntax.Tree.LinkScope) : Expr =
    let lengths (link: Link) : Expr =
        let p, queues = e.Names.Fresh "p", Name(variable e link)

        let pairs = Prefix("DOMAIN", queues)

        let length =
            match scope with
            | Mommie.Core.Syntax.Tree.LinkScope.PerQueue ->
                Apply((if link.IsOrdered then "Len" else "Cardinality"), [ At(queues, Name p) ])
            | Mommie.Core.Syntax.Tree.LinkScope.PerVerifier ->
                let q, m = e.Names.Fresh "q", e.Names.Fresh "m"
                let queue = At(queues, Name q)
                let items = if link.IsOrdered then Prefix("DOMAIN", queue) else queue

                let siblings =
                    Filter(bound q pairs, Infix("=", At(Name q, Int 2L), At(Name p, Int 2L)))

                let tagged = Image(Tuple [ Name q; Name m ], [ bound m items ])
                Apply("Cardinality", [ Prefix("UNION", Image(tagged, [ bound q siblings ])) ])

        Image(length, [ bound p pairs ])

    let all, n, k = e.Names.Fresh "lengths", e.Names.Fresh "n", e.Names.Fresh "k"

    Let(
        [
            define all [] (List.fold union (Set [ Int 0L ]) (List.map lengths (links e)))
        ],
        Choose(bound n (Name all), Forall([ bound k (Name all) ], Infix("<=", Name k, Name n)))
    )

/// The definition of an operator that this module has asked for.
let definition (e: Emission) (name: string) (words: string array) : Definition option =
    let commented (parameters: string list, body: Expr, comment: string) : Definition option =
        Some
            { define name parameters body with
                Comments = [ comment ]
            }

    match words with
    | [| "queue"; "longest" |] ->
        commented ([], longest e Mommie.Core.Syntax.Tree.LinkScope.PerQueue, "The length of the longest queue.")
    | [| "queue"; "fullest" |] ->
        commented (
            [],
            longest e Mommie.Core.Syntax.Tree.LinkScope.PerVerifier,
            "The most messages that a link has for one verifier."
        )
    | [| "queue"; which; kind |] ->
        e.Names.StartDefinition()
        commented (operator e (kind = "Queue") which)
    | _ -> None
