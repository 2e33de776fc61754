/// Links for the prover, whose statements only accumulate (docs/adr/0095-links.md).
///
/// Beside each message `X`, its issuer publishes `X_at` to each verifier: the same fields, and the message's position on that link. The
/// issuer counts what it has sent to each verifier, and the verifier what it has taken from each issuer. A trigger also needs the
/// position that is next. The queues stay, and change nothing, so a machine can still run the program and test its lemmas.
module Mommie.Core.Model.Numbering

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// The principals at one end of a link, and the variable in which each counts for the other end.
type End =
    {
        Roles: string list
        Member: Type
        Counter: Variable
    }

/// What numbering adds for one link.
type Scheme =
    {
        Of: Link
        Senders: End
        Receivers: End
        /// by linked type: its record with a position, which is the last field
        Positioned: Map<string, Record>
    }

let private roleSet (role: string) : Expr =
    Build.make (TSet(TRole role)) (RoleSet role)

let private typeOf (roles: string list) : Type =
    match roles with
    | [ role ] -> TRole role
    | _ -> TPrincipal

let private unionOf (roles: string list) : Expr =
    roles
    |> List.map roleSet
    |> List.reduce (fun a b -> Build.make (TSet(typeOf roles)) (Binary(BinaryOp.Union, a, b)))

let rec private unused (taken: string list) (name: string) : string =
    if List.contains name taken then unused taken (name + "_") else name

let private namesIn (program: Program) : string list =
    [
        yield! program.Records |> List.map _.Name
        yield! program.Constants |> List.map _.Name
        yield! program.Functions |> List.map _.Name
        yield! program.Properties |> List.map _.Name
        yield! program.Nodes |> List.collect _.Variables |> List.map _.Name
    ]

/// `MAP{ p : value(p) | p IN roles }`
let private tabulate (roles: string list) (value: Expr -> Expr) : Expr =
    let peer = Build.named "link'peer" (typeOf roles)

    MapComprehension(Build.local peer, value (Build.local peer), [ Generate { Binder = peer; Source = unionOf roles } ])
    |> Build.make (TMap(peer.Type, TInt))

let private schemeOf (program: Program) (link: Link) : Scheme =
    let senders = Links.senders program link |> List.map _.Role
    let receivers = Links.receivers program link |> List.map _.Role

    let endOf (roles: string list) (prefix: string) (initial: Expr) : End =
        {
            Roles = roles
            Member = typeOf roles
            Counter =
                {
                    Name = unused (namesIn program) (prefix + Links.name link)
                    Type = initial.Type
                    Initial = initial
                    Ghost = false
                    Stable = false
                    Doc = []
                    Span = link.DeclaredAt
                }
        }

    let positioned (record: Record) : Record =
        { record with
            Name = unused (namesIn program) (record.Name + "_at")
            Fields =
                record.Fields
                @ [ Build.named (unused (record.Fields |> List.map _.Name) "at") TInt ]
            Doc = []
        }

    let nothingTaken =
        if link.IsOrdered then
            tabulate senders (fun _ -> Build.integer 0L)
        else
            Build.make (TSet(TTuple [ typeOf senders; TInt ])) (SetLiteral [])

    {
        Of = link
        Senders = endOf senders "sent_" (tabulate receivers (fun _ -> Build.integer 0L))
        Receivers = endOf receivers "taken_" nothingTaken
        Positioned = Map [ for record in link.Carries -> record, positioned (program.FindRecord record) ]
    }

/// The schemes of a program that is not numbered yet.
let schemes (program: Program) : Scheme list =
    Links.inUse program |> List.filter (_.IsNumbered >> not) |> List.map (schemeOf program)

let private own (counter: Variable) : Expr =
    Build.make counter.Type (Variable counter.Name)

let private entry (map: Expr) (key: Expr) : Expr = Build.make TInt (MapAt(map, key))

let private successor (n: Expr) : Expr =
    Build.make TInt (Binary(BinaryOp.Add, n, Build.integer 1L))

let private honest (e: Expr) : Expr =
    Build.make (if e.Type.IsTSet then e.Type else TBool) (BuiltinCall(Builtin.Honest, [ e ]))

let private all (conditions: Expr list) : Expr =
    List.reduce (Build.test BinaryOp.And) conditions

let private fieldsOf (record: Expr) (fields: Binder list) : Expr list =
    match record.Node with
    | MakeRecord(_, values) -> List.take fields.Length values
    | _ -> fields |> List.mapi (fun i f -> Build.make f.Type (Field(record, f.Name, i)))

let private positionOf (positioned: Record) (record: Expr) : Expr =
    List.last (fieldsOf record positioned.Fields)

/// The statements that follow a PUBLISH. The counter is assigned outside the loop, so the prover computes it exactly.
let private sending (scheme: Scheme) (site: int) (s: Statement) (p: Publish) : Statement list =
    let positioned = scheme.Positioned[p.RecordType]
    let verifier = Build.named "link'verifier" scheme.Receivers.Member
    let sent = own scheme.Senders.Counter
    let isAddressed (peer: Expr) : Expr = Build.test BinaryOp.In peer p.Verifiers
    let at (node: StatementNode) : Statement = { s with Node = node }

    let fields =
        fieldsOf p.Record (List.take (positioned.Fields.Length - 1) positioned.Fields)
        @ [ entry sent (Build.local verifier) ]

    let publish =
        { p with
            Verifiers = Build.make (TSet verifier.Type) (SetLiteral [ Build.local verifier ])
            RecordType = positioned.Name
            Record = Build.make (TRecord positioned.Name) (MakeRecord(positioned.Name, fields))
            Site = site
        }

    let counted (peer: Expr) : Expr =
        Build.make TInt (IfThenElse(isAddressed peer, successor (entry sent peer), entry sent peer))

    let toVerifier =
        at (If(isAddressed (Build.local verifier), [ at (PublishStatement publish) ], []))

    [
        at (ForEach(verifier, unionOf scheme.Receivers.Roles, [ toVerifier ]))
        at (Assign(scheme.Senders.Counter.Name, tabulate scheme.Receivers.Roles counted))
    ]

let private positionedPattern (positioned: Record) (like: Pattern) (issuer: Expr) (binder: Binder) : Pattern =
    { like with
        Issuer = ThePrincipal issuer
        Record = positioned.Name
        Binder = Some binder
        Fields = [ for _ in positioned.Fields -> Univalent ]
        Is = []
        Where = []
    }

/// The transition that takes only the next message. Positions do not restrict a Byzantine issuer, which has no queue.
let private receiving (program: Program) (scheme: Scheme) (written: Pattern) (t: Transition) : Transition =
    let hasLiars = program.Faults |> List.exists _.Kind.IsByzantine

    let anyone =
        if hasLiars then
            unionOf (program.Roles |> List.filter _.Parent.IsNone |> List.map _.Name)
        else
            unionOf scheme.Senders.Roles

    let p = Links.withNames anyone true written
    let positioned, issuer = scheme.Positioned[p.Record], Links.issuerOf p
    let binder = Build.named (hiddenIssuer + "position") (TRecord positioned.Name)
    let position = positionOf positioned (Build.local binder)
    let counter = scheme.Receivers.Counter

    let isNext, take =
        if scheme.Of.IsOrdered then
            Build.test BinaryOp.Equal position (entry (own counter) issuer),
            AssignAt(counter.Name, issuer, successor position)
        else
            let pair = Build.make (TTuple [ scheme.Senders.Member; TInt ]) (Tuple [ issuer; position ])
            let added = Build.make counter.Type (SetLiteral [ pair ])

            Build.negation (Build.test BinaryOp.In pair (own counter)),
            Assign(counter.Name, Build.make counter.Type (Binary(BinaryOp.Union, own counter, added)))

    let hasQueue =
        [
            if hasLiars then
                honest issuer
            if issuer.Type <> scheme.Senders.Member || issuer.Type.IsTPrincipal then
                Build.test BinaryOp.In issuer (unionOf scheme.Senders.Roles)
        ]

    let at (node: StatementNode) : Statement = { Node = node; Span = t.Span }

    let numbered =
        { positionedPattern positioned p issuer binder with
            Fields =
                List.map Equals (fieldsOf (Build.local p.Binder.Value) (program.FieldsOf p.Record))
                @ [ Univalent ]
            Where = [ (if hasQueue.IsEmpty then isNext else Build.test BinaryOp.Implies (all hasQueue) isNext) ]
        }

    { t with
        When = t.When |> List.collect (fun each -> if each = written then [ p; numbered ] else [ each ])
        Body = (if hasQueue.IsEmpty then at take else at (If(all hasQueue, [ at take ], []))) :: t.Body
    }

/// What holds of the counters and positions of the link from each honest `p` to each `q`: formulas by the suffix of a lemma's name.
let private facts (scheme: Scheme) (sender: string) (receiver: string) : (string * Expr) list =
    let p, q = Build.named "p" (TRole sender), Build.named "q" (TRole receiver)
    let issuer, verifier = Build.local p, Build.local q

    let counter (node: Expr) (role: string) (side: End) : Expr =
        Build.make side.Counter.Type (NodeVariable(node, role, side.Counter.Name))

    let sent, taken = counter issuer sender scheme.Senders, counter verifier receiver scheme.Receivers
    let within (low: Expr) (op: BinaryOp) (high: Expr) : Expr = Build.test op low high

    let counts (map: Expr) (key: Expr) : Expr =
        all
            [
                within key BinaryOp.In (Build.make (TSet key.Type) (BuiltinCall(Builtin.Domain, [ map ])))
                within (Build.integer 0L) BinaryOp.LessEqual (entry map key)
            ]

    let forAll (issuers: Expr -> Expr) (verifiers: Expr -> Expr) (body: Expr) : Expr =
        let generators =
            [
                { Binder = p; Source = issuers (roleSet sender) }
                { Binder = q; Source = verifiers (roleSet receiver) }
            ]

        Build.make TBool (Quantified(Quantifier.Forall, generators, body))

    let ofEvery (positioned: Record) (name: string) (holds: Expr -> Expr) : Expr =
        let binder = Build.named name (TRecord positioned.Name)

        {
            Issuer = ThePrincipal issuer
            Verifier = Addressee verifier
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

    let isSent (position: Expr) : Expr =
        all [ within (Build.integer 0L) BinaryOp.LessEqual position; within position BinaryOp.Less (entry sent verifier) ]

    let records = List.ofSeq scheme.Positioned.Values

    let takenWasSent =
        if scheme.Of.IsOrdered then
            within (entry taken issuer) BinaryOp.LessEqual (entry sent verifier)
        else
            let pair = Build.named "m" (TTuple [ scheme.Senders.Member; TInt ])
            let item (t: Type) (index: int) : Expr = Build.make t (TupleItem(Build.local pair, index))
            let isOfIssuer = within (item scheme.Senders.Member 1) BinaryOp.Equal issuer

            Quantified(Quantifier.Forall, [ { Binder = pair; Source = taken } ], within isOfIssuer BinaryOp.Implies (isSent (item TInt 2)))
            |> Build.make TBool

    let agree (a: Record) (b: Record) (x: Expr) (y: Expr) : Expr =
        let isApart = within (positionOf a x) BinaryOp.NotEqual (positionOf b y)
        if a.Name = b.Name then within isApart BinaryOp.Or (within x BinaryOp.Equal y) else isApart

    [
        "sent", forAll honest id (counts sent verifier)
        if scheme.Of.IsOrdered then
            "taken", forAll id honest (counts taken issuer)
        "behind", forAll honest honest takenWasSent
        for a in records do
            "numbered", forAll honest id (ofEvery a "m" (positionOf a >> isSent))

            for b in records |> List.filter (fun b -> b.Name >= a.Name) do
                "unique", forAll honest id (ofEvery a "m" (fun x -> ofEvery b "n" (agree a b x)))
    ]

/// The lemmas of a link. The prover proves them like any other, so a mistake here cannot prove anything false.
let lemmas (program: Program) (scheme: Scheme) : Property list =
    List.allPairs scheme.Senders.Roles scheme.Receivers.Roles
    |> List.collect (fun (sender, receiver) -> facts scheme sender receiver)
    |> List.groupBy fst
    |> List.map (fun (suffix, formulas) ->
        {
            Name = unused (namesIn program) $"{Links.name scheme.Of}_{suffix}"
            IsInvariant = true
            Formula = { all (List.map snd formulas) with Span = scheme.Of.DeclaredAt }
            Monitor = None
            Fair = []
            Timely = []
            Doc = []
            Span = scheme.Of.DeclaredAt
        })

let private number (program: Program) (scheme: Scheme) : Program =
    let lastSite =
        program.Nodes
        |> List.collect Walk.bodies
        |> List.collect (Links.publishesIn (fun _ -> true))
        |> List.map _.Site
        |> List.max

    let edit: Editing.Edit =
        { Editing.keep with
            Statement =
                fun s ->
                    match s.Node with
                    | PublishStatement p when scheme.Positioned.ContainsKey p.RecordType ->
                        s :: sending scheme (lastSite + p.Site) s p
                    | _ -> [ s ]
            Transition =
                fun t ->
                    match t.When |> List.tryFind (_.Record >> scheme.Positioned.ContainsKey) with
                    | Some p -> [ receiving program scheme p t ]
                    | None -> [ t ]
        }

    let counters (role: string) : Variable list =
        [ scheme.Senders; scheme.Receivers ] |> List.filter (_.Roles >> List.contains role) |> List.map _.Counter

    let added = lemmas program scheme

    let listed (parts: ProofParts) : ProofParts =
        { parts with
            Lemmas =
                [ for lemma in added -> { LemmaName = lemma.Name; IsCorollary = false; Hints = [] } ]
                @ parts.Lemmas
        }

    { program with
        Records = program.Records @ List.ofSeq scheme.Positioned.Values
        Links = [ for link in program.Links -> { link with IsNumbered = link.IsNumbered || link = scheme.Of } ]
        Nodes =
            [
                for node in program.Nodes ->
                    { Editing.node edit node with Variables = node.Variables @ counters node.Role }
            ]
        Properties = added @ program.Properties
        Proof = Option.map listed program.Proof
    }

/// The numbered program. It is the same object if it has no link, or is numbered already.
let add (program: Program) : Program = List.fold number program (schemes program)
