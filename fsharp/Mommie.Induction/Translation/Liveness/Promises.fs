/// What is sure at a node once a fair run has settled (docs/adr/0101-liveness-proofs.md). The program has no RETIRE and no restart,
/// so a node holds for ever what it has once held.
module internal Mommie.Induction.Promises

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Vocabulary
open Mommie.Induction.Values
open Mommie.Induction.Context
open Mommie.Induction.Triggers

let isCorrect (program: Program) (principal: Term) : Term =
    let mayStop = program.Faults |> List.exists _.Kind.IsCrash

    conj
        [
            neg (isByzantine program TPrincipal principal)
            implies (truth mayStop) (neg (mayCrash principal))
        ]

/// Whether a set of principals depends on nothing but constants and ME.
let private isFixed (e: Expr) : bool =
    Walk.all e
    |> Seq.forall (fun { Node = part } ->
        part.IsRoleSet
        || part.IsConstant
        || part.IsBinary
        || part.IsSetLiteral
        || part.IsMe
        || part.IsNoOneSet)

/// The members of a fixed set at a node. Of any other set, none is certain.
let private fixedAt (top: Env) (node: Term) (set: Expr) : Lambda =
    let sort = Sort.Set Sort.Principal

    domainOf (
        if isFixed set then
            coerce sort (Expressions.translate { top with Me = node } set)
        else
            emptyOf sort
    )

/// The auditors of a statement, as one node states them, include those that a pattern at another requires.
let private audits (top: Env) (issuer: Term, given: AuditorSlot) (node: Term, required: AuditorSlot) : Term =
    match given, required with
    | _, NoAuditor
    | (UniversallyAuditable | AllAuditors { Node = AnyoneSet }), _ -> yes
    | AllAuditors some, AllAuditors wanted when isFixed wanted ->
        everyMember (fixedAt top node wanted) (fixedAt top issuer some).At
    | _ -> no

/// Whether holding more cannot make the formula false; or true, if `isPositive` is false.
let rec private isMonotone (isPositive: bool) (term: Term) : bool =
    let isIndependent (part: Term) : bool =
        symbolsOf part |> List.forall (_.Meaning.IsHeld >> not)

    match term.Op with
    | Op.Not -> isMonotone (not isPositive) term.Arguments[0]
    | Op.And
    | Op.Or
    | Op.Exists _ -> Array.forall (isMonotone isPositive) term.Arguments
    | Op.AtLeast _ -> isMonotone isPositive term.Arguments[0] && isIndependent term.Arguments[1]
    | Op.Apply symbol when symbol.Meaning.IsHeld -> isPositive && Array.forall isIndependent term.Arguments
    | _ -> isIndependent term

/// A consequence that is exact.
let private weakened (formula: Term) : Term =
    conj (List.filter isExact (conjuncts formula))

/// A node at some earlier time, with a new variable for each of its variables.
let private earlier (top: Env) (node: Node) (me: Term) : Var list * Env =
    let vars =
        [
            for declared in node.Variables -> Var(declared.Name, sortOf top.Program declared.Type)
        ]

    vars,
    { blind top with
        Me = me
        Role = Some node.Role
        Variables = Map [ for var in vars -> var.Name, Scalar(variable var) ]
    }

/// For some values of the variables, and of the names that `locals` lacks, the PUBLISH gives these fields and `also` holds.
let private captured
    (top: Env)
    (node: Node, publish: Publish, locals: Map<string, Value>)
    (issuer: Term, fields: Term list)
    (also: Env -> Term)
    : Term =
    let vars, past = earlier top node issuer

    let statement: Statement =
        {
            Node = PublishStatement publish
            Span = publish.Span
        }

    let names =
        [
            for e in Walk.visited (fun visitor -> Walk.statement visitor statement) do
                match e.Node with
                | Local name when not (locals.ContainsKey name) -> Var(name, sortOf top.Program e.Type)
                | _ -> ()
        ]
        |> List.distinctBy _.Name

    let env =
        binding [ for var in names -> var.Name, Scalar(variable var) ] { past with Locals = locals }

    let given =
        components top.Program (Expressions.termAt env (Sort.Record publish.RecordType) publish.Record)

    let isSame = weakened (conj (List.map2 equal given fields))
    exists (vars @ names) (conj [ runsNode top.Program node.Role issuer; isSame; also env ])

/// Each PUBLISH of a record, with its NODE and the transition that runs it. INIT is none.
let private sitesOf (program: Program) (record: string) : (Node * Transition option * Publish) list =
    [
        for node in program.Nodes do
            for transition, body in
                (None, defaultArg node.Init [])
                :: [ for t in node.Transitions -> Some t, t.Body ] do
                for publish in publishesIn body do
                    if publish.RecordType = record then
                        node, transition, publish
    ]

/// The transitions that assign a variable, each with the pattern whose record it assigns. None if something else is assigned.
let private copiesInto (node: Node) (name: string) : (Transition * Pattern) list option =
    let copies =
        [
            for transition, body in
                (None, defaultArg node.Init [])
                :: [ for t in node.Transitions -> Some t, t.Body ] do
                for statement in Walk.statements body do
                    match statement.Node, transition with
                    | Assign(target, { Node = Local source }), Some t when target = name ->
                        t.When
                        |> List.tryFind (_.Binder >> Option.exists (fun binder -> binder.Name = source))
                        |> Option.map (fun pattern -> t, pattern)
                    | (Assign(target, _) | AssignAt(target, _, _)), _ when target = name -> None
                    | _ -> ()
        ]

    if List.contains None copies then
        None
    else
        Some(List.choose id copies)

/// Whether a citation reads a name that it binds, other than its record in its WHERE.
let private readsOwnNames (citation: Pattern) : bool =
    let reads (exprs: Expr list) (binder: Binder) : bool =
        exprs |> List.exists (Walk.exists (_.Node >> (=) (Local binder.Name)))

    List.exists (reads (Walk.patternExprs { citation with Where = [] })) (patternBinders citation)
    || List.exists (reads citation.Where) (patternBinders { citation with Binder = None })

/// The issuer is Byzantine, or has published the fields.
let private isAvailable (program: Program) (record: string) (issuer: Term) (fields: Term list) : Term =
    disj
        [
            apply (publishedSymbol program record) (issuer :: fields)
            isByzantine program TPrincipal issuer
        ]

/// One of the relations `Meaning.Held`.
type private Holding =
    {
        Symbol: Symbol
        Role: string
        Slots: Pattern
    }

/// `top` is quiet. The `endless` transitions are those that may fire for ever.
[<Sealed>]
type Promises(top: Env, endless: Transition list) =
    let program = top.Program
    let holdings = ResizeArray<Holding>()
    let mutable readsLies = false

    let citedIn (body: Statement list) : string list =
        publishesIn body |> List.collect Walk.citedPatterns |> List.map _.Record

    let cited = program.Nodes |> List.collect Walk.bodies |> List.collect citedIn

    let unsettled =
        endless
        |> List.collect (fun t -> citedIn t.Body @ List.map _.RecordType (publishesIn t.Body))

    /// Whether the NODE reads the type only in triggers, and nobody cites it. It is then read positively, and is not explicit.
    let isPlain (node: Node) (record: string) : bool =
        let all = ResizeArray<Pattern>()
        Walk.node { Walk.nothing with Pattern = all.Add } node

        let count: Pattern seq -> int =
            Seq.filter (fun pattern -> pattern.Record = record) >> Seq.length

        count all = count (List.collect _.When node.Transitions)
        && not (List.contains record cited)

    let heldSymbol (role: string) (pattern: Pattern) : Symbol =
        let slotsOf (p: Pattern) = p.Record, p.Verifier, p.Auditor

        match
            holdings
            |> Seq.tryFind (fun h -> h.Role = role && slotsOf h.Slots = slotsOf pattern)
        with
        | Some known -> known.Symbol
        | None ->
            let parameters =
                Sort.Principal :: (publishedSymbol program pattern.Record).Parameters

            let symbol =
                Symbol(Meaning.Held(role, pattern.Record, holdings.Count), parameters, Sort.Bool, [])

            holdings.Add
                {
                    Symbol = symbol
                    Role = role
                    Slots = pattern
                }

            symbol

    let held (env: Env) (pattern: Pattern) (issuer: Term) (fields: Term list) : Term =
        if
            List.contains pattern.Record unsettled
            || not (List.forall isFixed (Walk.auditorExprs pattern.Auditor))
        then
            arbitrary env Sort.Bool
        else
            readsLies <- readsLies || Patterns.admitsLies program pattern
            apply (heldSymbol env.Role.Value pattern) (env.Me :: issuer :: fields)

    /// True if the statement's UNTIL has ended. The issuer then holds the match, which a monotone pattern still has in the end.
    let mayHaveEnded (record: string) (issuer: Term) (fields: Term list) : Term =
        disj
            [
                for node, _, publish in sitesOf program record do
                    for until in Option.toList publish.Until ->
                        captured top (node, publish, Map.empty) (issuer, fields) (fun env ->
                            let isMatched =
                                Expressions.formula { env with Sure = Some held } (Build.make TBool (Known until))

                            if isExact isMatched && isMonotone true isMatched then
                                isMatched
                            else
                                yes)
            ]

    /// The issuer has published the fields with the node among the verifiers.
    let reaches (record: string) (node: Term) (issuer: Term) (fields: Term list) : Term =
        match addressedSymbol program record with
        | Some addressed -> apply addressed (issuer :: node :: fields)
        | None ->
            conj
                [
                    apply (publishedSymbol program record) (issuer :: fields)
                    for _, _, publish in sitesOf program record do
                        (fixedAt top issuer publish.Verifiers).At node
                ]

    let lasts (record: string) (issuer: Term) (fields: Term list) : Term =
        conj [ isCorrect program issuer; neg (mayHaveEnded record issuer fields) ]

    /// Implies that the statement is sure at a CORRECT node, in a form that the pattern's slots admit.
    let promised (pattern: Pattern) (node: Term) (issuer: Term) (fields: Term list) : Term =
        conj
            [
                reaches pattern.Record node issuer fields
                for _, _, publish in sitesOf program pattern.Record do
                    audits top (issuer, AllAuditors publish.Auditors) (node, pattern.Auditor)
                // The node is CORRECT, so this differs only under an UNTIL.
                if
                    sitesOf program pattern.Record
                    |> List.exists (fun (_, _, publish) -> publish.Until.IsSome)
                then
                    disj [ equal issuer node; lasts pattern.Record issuer fields ]
                else
                    isCorrect program issuer
            ]

    /// The citer has used a match of a trigger's pattern, and so holds it with the auditors that this pattern requires. The receiver
    /// holds each of those statements that the citation passes on to it. `citing` is the environment of the PUBLISH.
    let passedOn
        (holding: Holding, receiver: Term)
        (citing: Env, citation: Pattern)
        (trigger: Trigger, m: Patterns.Match)
        : Term =
        let used, citer = m.Pattern, citing.Me

        let arrives (env: Env) (pattern: Pattern) (issuer: Term) (fields: Term list) : Term =
            let isCited =
                conj
                    [
                        truth (citation.Verifier.IsAnyVerifier || used.Verifier.IsVerifierMe)
                        audits top (citer, used.Auditor) (citer, citation.Auditor)
                        audits
                            top
                            (citer, used.Auditor)
                            (receiver,
                             AllAuditors(Build.make (TSet TPrincipal) (SetLiteral [ Build.make TPrincipal Me ])))
                        audits top (citer, used.Auditor) (receiver, holding.Slots.Auditor)
                        distinct [ receiver; citer ]
                        distinct [ receiver; issuer ]
                        Patterns.cites Expressions.translate citing citation issuer fields
                    ]

            if obj.ReferenceEquals(pattern, used) then
                conj
                    [
                        isAvailable program used.Record issuer fields
                        implies isCited (apply holding.Symbol (receiver :: issuer :: fields))
                    ]
            else
                arbitrary env Sort.Bool

        if used.Record = citation.Record then
            weakened (
                matched
                    { trigger.Named with
                        Sure = Some arrives
                    }
                    m
            )
        else
            yes

    /// A variable that the citation reads has its initial value, or is a record that some trigger has used.
    let remembered
        (holding: Holding, receiver: Term)
        (node: Node)
        (citing: Env, citation: Pattern)
        (declared: Variable)
        : Term =
        let isRead =
            Walk.patternExprs citation
            |> List.exists (Walk.exists (_.Node >> (=) (ExprNode.Variable declared.Name)))

        let isValue (value: Value) : Term =
            weakened (Operators.compareEqual citing.Variables[declared.Name] value)

        let copiedBy (transition: Transition, pattern: Pattern) : Term =
            let vars, past = earlier top node citing.Me
            let trigger = declare past transition

            let m =
                trigger.Matches |> List.find (fun m -> obj.ReferenceEquals(m.Pattern, pattern))

            conj
                [
                    isValue trigger.Named.Locals[pattern.Binder.Value.Name]
                    passedOn (holding, receiver) (citing, citation) (trigger, m)
                ]
            |> exists (vars @ trigger.Variables)

        match copiesInto node declared.Name with
        | Some copies when isRead ->
            disj (
                isValue (Expressions.translate { citing with Variables = Map.empty } declared.Initial)
                :: List.map copiedBy copies
            )
        | _ -> yes

    /// What the receiver holds if this PUBLISH was the last that cited anything for the carrier.
    let citedAt
        (holding: Holding, receiver: Term)
        (citer: Term, fields: Term list)
        (node: Node, transition: Transition option, publish: Publish)
        : Term =
        let vars, past = earlier top node citer
        let triggers = List.map (declare past) (Option.toList transition)
        let locals = triggers |> List.fold (fun _ trigger -> trigger.Named.Locals) Map.empty

        let evidence (env: Env) (citation: Citation) : Term list =
            match citation with
            | CitePattern pattern when pattern.Record = holding.Slots.Record && not (readsOwnNames pattern) ->
                [
                    for trigger in triggers do
                        for m in trigger.Matches -> passedOn (holding, receiver) (env, pattern) (trigger, m)
                    yield! List.map (remembered (holding, receiver) node (env, pattern)) node.Variables
                ]
            | _ -> []

        captured top (node, publish, locals) (citer, fields) (fun env ->
            conj (List.collect (evidence env) publish.Citing))
        |> exists (vars @ List.collect (fun (trigger: Trigger) -> trigger.Variables) triggers)

    let forEachStatement (holding: Holding) (record: string) (fact: Term -> Term -> Term list -> Term) : Term =
        let node, issuer = Var("n", Sort.Principal), Var("i", Sort.Principal)

        let fields =
            [
                for field in program.FieldsOf record -> Var(field.Name, sortOf program field.Type)
            ]

        let isRunning =
            conj
                [
                    runsNode program holding.Role (variable node)
                    isCorrect program (variable node)
                ]

        forall
            (node :: issuer :: fields)
            (implies isRunning (fact (variable node) (variable issuer) (List.map variable fields)))

    let factsAbout (holding: Holding) : Term list =
        let record = holding.Slots.Record

        let holds (node: Term) (issuer: Term) (fields: Term list) : Term =
            apply holding.Symbol (node :: issuer :: fields)

        let isCarrier (carrier: string) : bool =
            not (List.contains carrier unsettled || isCarrier program carrier)
            && sitesOf program carrier
               |> List.exists (fun (_, _, publish) ->
                   Walk.citedPatterns publish |> List.exists (fun p -> p.Record = record))

        [
            forEachStatement holding record (fun n i x -> implies (promised holding.Slots n i x) (holds n i x))
            forEachStatement holding record (fun n i x -> implies (holds n i x) (isAvailable program record i x))
            // A citation does not make its receiver a verifier.
            if holding.Slots.Verifier.IsAnyVerifier then
                for carrier in program.Records |> List.map _.Name |> List.filter isCarrier do
                    forEachStatement holding carrier (fun n i x ->
                        implies
                            (conj [ reaches carrier n i x; lasts carrier i x ])
                            (disj (List.map (citedAt (holding, n) (i, x)) (sitesOf program carrier))))
        ]

    /// For `Env.Sure`, at a CORRECT node. It is exact, or a lower bound that occurs only positively.
    member _.Sure (env: Env) (pattern: Pattern) (issuer: Term) (fields: Term list) : Term =
        if isPlain (program.FindNode env.Role.Value) pattern.Record then
            // Without what ME satisfies anyway, a quorum is often the same formula at every node.
            conjuncts (promised pattern env.Me issuer fields)
            |> List.except (conjuncts (inRole program env.Role.Value env.Me))
            |> conj
        else
            held env pattern issuer fields

    /// What is known of the relations that `Sure` has used. The facts about one may mention others.
    member _.Facts() : Term list =
        let rec from (index: int) : Term list =
            if index < holdings.Count then
                let facts = factsAbout holdings[index]
                facts @ from (index + 1)
            else
                []

        from 0

    member _.Held: (Symbol * Pattern) list = [ for h in holdings -> h.Symbol, h.Slots ]

    /// Whether some relation may hold lies. Endless lies would keep it from settling.
    member _.ReadsLies: bool = readsLies
