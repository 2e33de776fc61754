/// What a node holds once a fair run has settled: what is promised or cited to it, and nothing that is not available.
module internal Mommie.Induction.Holdings

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Vocabulary
open Mommie.Induction.Values
open Mommie.Induction.Context
open Mommie.Induction.Promises

/// Each body with its transition. INIT has none.
let private bodiesOf (node: Node) : (Transition option * Statement list) list =
    (None, defaultArg node.Init [])
    :: [ for t in node.Transitions -> Some t, t.Body ]

/// The issuer is Byzantine, or has published the fields.
let private isAvailable (program: Program) (record: string) (issuer: Term) (fields: Term list) : Term =
    disj
        [
            apply (publishedSymbol program record) (issuer :: fields)
            isByzantine program TPrincipal issuer
        ]

/// The transitions that assign a variable, each with the pattern whose record it assigns. None if something else is assigned.
let private copiesInto (node: Node) (name: string) : (Transition * Pattern) list option =
    let copies =
        [
            for transition, body in bodiesOf node do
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

/// The citer has used a match of a trigger's pattern, and so holds it with the auditors that this pattern requires. The receiver holds
/// each of those statements that the citation passes on to it. `citing` is the environment of the PUBLISH.
let private passedOn
    (holding: Holding, receiver: Term)
    (citing: Env, citation: Pattern)
    (named: Env)
    (m: Patterns.Match)
    : Term =
    let used, citer = m.Pattern, citing.Me

    let itself =
        AllAuditors(Build.make (TSet TPrincipal) (SetLiteral [ Build.make TPrincipal Me ]))

    let arrives (env: Env) (pattern: Pattern) (issuer: Term) (fields: Term list) : Term =
        if obj.ReferenceEquals(pattern, used) then
            let isCited =
                [ citer, citation.Auditor; receiver, itself; receiver, holding.Slots.Auditor ]
                |> List.map (audits citing (citer, used.Auditor))
                |> List.append [ neg (equal receiver citer); neg (equal receiver issuer) ]
                |> List.append [ Patterns.cites Expressions.translate citing citation issuer fields ]

            let isHeld = apply holding.Symbol (receiver :: issuer :: fields)

            conj
                [
                    isAvailable env.Program used.Record issuer fields
                    implies (conj isCited) isHeld
                ]
        else
            arbitrary env Sort.Bool

    if
        used.Record = citation.Record
        && (citation.Verifier.IsAnyVerifier || used.Verifier.IsVerifierMe)
    then
        weakened (matched { named with Sure = Some arrives } m)
    else
        yes

/// A variable that the citation reads has its initial value, or is a record that an earlier firing has used.
let private remembered
    (top: Env)
    (target: Holding * Term)
    (node: Node)
    (citing: Env, citation: Pattern)
    (declared: Variable)
    : Term =
    let isRead: Expr -> bool =
        Walk.exists (_.Node >> (=) (ExprNode.Variable declared.Name))

    let isValue: Value -> Term =
        Operators.compareEqual citing.Variables[declared.Name] >> weakened

    let copiedBy (transition: Transition, pattern: Pattern) : Term =
        let vars, past = earlier top node citing.Me
        let trigger = Steps.triggerOf top.Program transition
        let named = binding trigger.Bindings past
        let m = trigger.Matches |> List.find (_.Pattern.Binder >> (=) pattern.Binder)
        let isCopy = isValue named.Locals[pattern.Binder.Value.Name]
        exists (vars @ trigger.Variables) (conj [ isCopy; passedOn target (citing, citation) named m ])

    match copiesInto node declared.Name with
    | Some copies when List.exists isRead (Walk.patternExprs citation) ->
        let initial =
            Expressions.translate { citing with Variables = Map.empty } declared.Initial

        disj (isValue initial :: List.map copiedBy copies)
    | _ -> yes

/// What the receiver holds if this PUBLISH was the last that cited anything for the carrier.
let private citedAt
    (top: Env)
    (target: Holding * Term)
    (citer: Term, fields: Term list)
    (node: Node, transition: Transition option, publish: Publish)
    : Term =
    let vars, past = earlier top node citer

    // INIT has no trigger.
    let triggers = List.map (Steps.triggerOf top.Program) (Option.toList transition)
    let named = binding (triggers |> List.collect _.Bindings) past

    let evidence (env: Env) (citation: Citation) : Term list =
        match citation with
        | CitePattern pattern when pattern.Record = (fst target).Slots.Record && not (readsOwnNames pattern) ->
            List.map (passedOn target (env, pattern) named) (triggers |> List.collect _.Matches)
            @ List.map (remembered top target node (env, pattern)) node.Variables
        | _ -> []

    (fun env -> conj (List.collect (evidence env) publish.Citing))
    |> captured top (node, publish, named.Locals) (citer, fields)
    |> exists (vars @ (triggers |> List.collect _.Variables))

let private factsAbout (top: Env) (promises: Promises) (holding: Holding) : Term list =
    let program, cited = top.Program, holding.Slots.Record
    let holds (n: Term) (i: Term) (x: Term list) : Term = apply holding.Symbol (n :: i :: x)

    /// For each CORRECT node n, and each statement of the type with the issuer i and the fields x.
    let always (record: string) (fact: Term -> Term -> Term list -> Term) : Term =
        let n, i = Var("n", Sort.Principal), Var("i", Sort.Principal)
        let x = [ for f in program.FieldsOf record -> Var(f.Name, sortOf program f.Type) ]

        let isRunning =
            conj [ runsNode program holding.Role (variable n); isCorrect program (variable n) ]

        forall (n :: i :: x) (implies isRunning (fact (variable n) (variable i) (List.map variable x)))

    [
        always cited (fun n i x -> implies (promises.Promised holding.Slots n i x) (holds n i x))
        always cited (fun n i x -> implies (holds n i x) (isAvailable program cited i x))
        for carrier in program.Records |> List.filter (_.Origin.IsCarrier >> not) do
            let sites =
                [
                    for node in program.Nodes do
                        for transition, body in bodiesOf node do
                            for publish in Walk.publishesIn body do
                                if publish.RecordType = carrier.Name then
                                    node, transition, publish
                ]

            let citations =
                sites |> List.collect (fun (_, _, publish) -> Walk.citedPatterns publish)

            // A citation does not make its receiver a verifier.
            if
                holding.Slots.Verifier.IsAnyVerifier
                && List.exists (fun (p: Pattern) -> p.Record = cited) citations
            then
                always carrier.Name (fun n i x ->
                    implies
                        (promises.IsKept carrier.Name n i x)
                        (disj (List.map (citedAt top (holding, n) (i, x)) sites)))
    ]

/// What is known of the relations from this index on. The facts about one may bring further ones.
let rec facts (top: Env) (promises: Promises) (index: int) : Term list =
    match List.tryItem index promises.Holdings with
    | None -> []
    | Some holding ->
        let own = factsAbout top promises holding
        own @ facts top promises (index + 1)
