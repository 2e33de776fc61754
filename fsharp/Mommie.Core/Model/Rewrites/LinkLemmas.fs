/// Lemmas about the positions of messages. The prover proves them like any other, so a mistake here cannot prove anything false.
module Mommie.Core.Model.LinkLemmas

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Positions

let private at (map: Expr) (key: Expr) : Expr list =
    [
        Build.test BinaryOp.In key (Build.make (TSet key.Type) (BuiltinCall(Builtin.Domain, [ map ])))
    ]

let private length (sequence: Expr) : Expr =
    Build.make TInt (BuiltinCall(Builtin.Len, [ sequence ]))

let private variableOf (node: Expr) (role: string) (v: Variable) : Expr =
    Build.make v.Type (NodeVariable(node, role, v.Name))

/// The queue from a `p` of one role to a `q` of another.
[<Sealed>]
type private Queue(scheme: Scheme, sender: string, receiver: string) =
    let p, q = Build.named "p" (TRole sender), Build.named "q" (TRole receiver)

    member _.Issuer: Expr = Build.local p
    member _.Verifier: Expr = Build.local q
    member this.Sent: Expr = variableOf this.Issuer sender scheme.Senders.Counter
    member this.Taken: Expr = variableOf this.Verifier receiver scheme.Receivers.Counter

    member _.ForAll (issuers: Expr -> Expr) (verifiers: Expr -> Expr) (body: Expr) : Expr =
        let generators =
            [
                {
                    Binder = p
                    Source = issuers (roleSet sender)
                }
                {
                    Binder = q
                    Source = verifiers (roleSet receiver)
                }
            ]

        Build.make TBool (Quantified(Quantifier.Forall, generators, body))

    /// `FORALL [p, q, _] X_at name : holds(name)`
    member this.OfEvery (positioned: Record) (name: string) (holds: Expr -> Expr) : Expr =
        let binder = Build.named name (TRecord positioned.Name)

        {
            Issuer = ThePrincipal this.Issuer
            Verifier = Addressee this.Verifier
            Auditor = NoAuditor
            Record = positioned.Name
            Originals = []
            Binder = Some binder
            Fields = [ for _ in positioned.Fields -> Univalent ]
            Is = []
            Where = [ Build.negation (holds (Build.local binder)) ]
            Span = scheme.Of.DeclaredAt
        }
        |> Published
        |> Build.make TBool
        |> Build.negation

let private below (limit: Expr) (position: Expr) : Expr =
    all
        [
            Build.test BinaryOp.LessEqual (Build.integer 0L) position
            Build.test BinaryOp.Less position limit
        ]

/// What holds of every link: formulas by the suffix of a lemma's name.
let private facts (scheme: Scheme) (sender: string, receiver: string) : (string * Expr) list =
    let queue = Queue(scheme, sender, receiver)
    let sent = entry queue.Sent queue.Verifier

    let counts (map: Expr) (key: Expr) : Expr =
        all (
            at map key
            @ [ Build.test BinaryOp.LessEqual (Build.integer 0L) (entry map key) ]
        )

    let takenWasSent =
        if scheme.Of.IsOrdered then
            Build.test BinaryOp.LessEqual (entry queue.Taken queue.Issuer) sent
        else
            let pair = Build.named "m" (TTuple [ scheme.Senders.Member; TInt ])

            let item (t: Type) (index: int) : Expr =
                Build.make t (TupleItem(Build.local pair, index))

            let isOfIssuer =
                Build.test BinaryOp.Equal (item scheme.Senders.Member 1) queue.Issuer

            let body = Build.test BinaryOp.Implies isOfIssuer (below sent (item TInt 2))
            Build.make TBool (Quantified(Quantifier.Forall, [ { Binder = pair; Source = queue.Taken } ], body))

    let agree (a: Record) (b: Record) (x: Expr) (y: Expr) : Expr =
        let isApart = Build.test BinaryOp.NotEqual (positionOf a x) (positionOf b y)

        if a.Name = b.Name then
            Build.test BinaryOp.Or isApart (Build.test BinaryOp.Equal x y)
        else
            isApart

    let records = List.ofSeq scheme.Positioned.Values

    [
        "sent", queue.ForAll honest id (counts queue.Sent queue.Verifier)
        if scheme.Of.IsOrdered then
            "taken", queue.ForAll id honest (counts queue.Taken queue.Issuer)
        "behind", queue.ForAll honest honest takenWasSent
        for a in records do
            "numbered", queue.ForAll honest id (queue.OfEvery a "m" (positionOf a >> below sent))

            for b in records |> List.filter (fun b -> b.Name >= a.Name) do
                "unique", queue.ForAll honest id (queue.OfEvery a "m" (fun x -> queue.OfEvery b "n" (agree a b x)))
    ]

/// The values that a node keeps for a peer, by the names of their variables: a map's entry, or else the whole variable.
let private keptFor (node: Node) (self: Expr) (peer: Expr) : (string * Expr) list =
    [
        for v in node.Variables do
            let value = variableOf self node.Role v

            let entryOr (t: Type) (absent: Expr) : Expr =
                Build.make t (IfThenElse(all (at value peer), Build.make t (MapAt(value, peer)), absent))

            match v.Type with
            | TInt
            | TSeq _ -> v.Name, value
            | TMap(key, TInt) when key = peer.Type -> v.Name, entryOr TInt (Build.integer 0L)
            | TMap(key, (TSeq _ as t)) when key = peer.Type -> v.Name, entryOr t (Build.make t (SeqLiteral []))
            | _ -> ()
    ]

/// What would tie the positions to the program's own variables: a counter or a length that follows them, and a field that is
/// its message's position, or the item of the sender's log there. Inference finds no such lemma by itself.
let private ties (program: Program) (scheme: Scheme) (sender: string, receiver: string) : (string * Expr) list =
    let queue = Queue(scheme, sender, receiver)
    let ofSender = keptFor (program.FindNode sender) queue.Issuer queue.Verifier
    let ofReceiver = keptFor (program.FindNode receiver) queue.Verifier queue.Issuer

    // A program may count from 0 or from 1.
    let follows (position: Expr) (value: Expr) : Expr list =
        if value.Type.IsTSeq then
            [ Build.test BinaryOp.Equal (length value) position ]
        else
            [
                for count in [ position; successor position ] -> Build.test BinaryOp.Equal value count
            ]

    let fromNamed (body: Expr) : Expr list =
        let named =
            (program.FindNode receiver).Transitions
            |> List.choose (Links.takenBy program)
            |> List.choose (fun (p, link) ->
                match p.Issuer with
                | ThePrincipal({ Node = Constant _ } as e) when link = scheme.Of ->
                    Some(Build.test BinaryOp.Equal queue.Issuer e)
                | _ -> None)

        if named.IsEmpty then
            [ body ]
        else
            [
                for isNamed in List.truncate 1 named -> Build.test BinaryOp.Implies isNamed body
            ]

    [
        for name, value in ofSender do
            for tie in follows (entry queue.Sent queue.Verifier) value do
                name, queue.ForAll honest id (all (at queue.Sent queue.Verifier @ [ tie ]))
        for name, value in (if scheme.Of.IsOrdered then ofReceiver else []) do
            for tie in follows (entry queue.Taken queue.Issuer) value |> List.collect fromNamed do
                name, queue.ForAll honest honest (all (at queue.Taken queue.Issuer @ [ tie ]))
        for record in scheme.Positioned.Values do
            let ofEvery (holds: Expr -> Expr) : Expr =
                queue.ForAll honest id (queue.OfEvery record "m" holds)

            for i, f in List.indexed (List.take (record.Fields.Length - 1) record.Fields) do
                let field (m: Expr) : Expr = (fieldsOf m record.Fields)[i]

                for offset in (if f.Type.IsTInt then [ id; successor ] else []) do
                    f.Name, ofEvery (fun m -> Build.test BinaryOp.Equal (field m) (offset (positionOf record m)))

                for name, log in ofSender |> List.filter (fun (_, value) -> value.Type = TSeq f.Type) do
                    let isLogged (m: Expr) : Expr =
                        let item = Build.make f.Type (SeqAt(log, positionOf record m))

                        all
                            [
                                below (length log) (positionOf record m)
                                Build.test BinaryOp.Equal (field m) item
                            ]

                    name, ofEvery isLogged
    ]

let private lemma (program: Program) (scheme: Scheme) (suffix: string) (formula: Expr) : Property =
    {
        Name = unused (namesIn program) $"{Links.name scheme.Of}_{suffix}"
        IsInvariant = true
        Formula =
            { formula with
                Span = scheme.Of.DeclaredAt
            }
        Monitor = None
        Fair = []
        Timely = []
        Doc = []
        Span = scheme.Of.DeclaredAt
    }

let private rolePairs (scheme: Scheme) : (string * string) list =
    List.allPairs scheme.Senders.Roles scheme.Receivers.Roles

/// The lemmas that hold of every link.
let certain (program: Program) (scheme: Scheme) : Property list =
    rolePairs scheme
    |> List.collect (facts scheme)
    |> List.groupBy fst
    |> List.map (fun (suffix, formulas) -> lemma program scheme suffix (all (List.map snd formulas)))

/// Further candidates for inference. Most are false, and the prover drops those.
let guesses (program: Program) (scheme: Scheme) : Property list =
    rolePairs scheme
    |> List.collect (ties program scheme)
    |> List.mapi (fun i (name, formula) -> lemma program scheme $"{name}_{i + 1}" formula)

/// What reports give as the origin of these lemmas.
[<Literal>]
let Template = "link"

/// `Template` if the numbered program's lemma of this name is one of these, and otherwise the empty string.
let templateOf (numbered: Program) (name: string) : string =
    let isGenerated (p: Property) : bool =
        p.Name = name
        && numbered.Links
           |> List.exists (_.DeclaredAt >> Mommie.Core.Text.Span.same p.Span)

    if List.exists isGenerated numbered.Properties then
        Template
    else
        ""
