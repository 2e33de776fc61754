/// The quorums that a lemma may mention.
module internal Mommie.Induction.QuorumTemplates

open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Context
open Mommie.Induction.TransitionSystem
open Mommie.Induction.Templates

/// Frees the variables of the existential quantifiers under conjunctions and disjunctions.
let rec private unquantified (formula: Term) : Term =
    match formula.Op with
    | Op.Exists _ -> formula.Arguments[0]
    | Op.And
    | Op.Or -> rebuild formula.Op Sort.Bool (List.map unquantified (List.ofArray formula.Arguments))
    | _ -> formula

let private statementQuorum (quorum: QuorumUse) : Template =
    let fields = List.choose id quorum.Fields |> List.filter (isRigid >> not)
    generalise (fun term -> isValue term || List.contains term fields) quorum.Formula

let rec private isCompound (sort: Sort) : bool =
    match sort with
    | Sort.Option item -> isCompound item
    | _ -> sort.IsRecord || sort.IsTuple

/// A step that looks for equal values in a quorum's map: quorums that agree on the record, for each of its thresholds.
/// A step that does not count them, and gets several fields from each issuer, is picking the best answer instead.
let private agreeingQuorums (step: Step) : Template list =
    let counts =
        step.Guard :: [ for _, update in step.Updates -> update.Value ]
        |> List.collect subterms
        |> List.filter (fun term -> term.Op.IsAtLeast && isRigid term.Arguments[1])

    [
        for quorum in step.Log.Quorums do
            if quorum.HasMap && quorum.Formula.Op.IsAtLeast then
                let agreeing = unquantified quorum.Formula.Arguments[0]

                let hasOneAnswer =
                    match List.except (boundBy quorum.Formula.Op @ quorum.Formula.Free) agreeing.Free with
                    | [ answer ] -> not (isCompound answer.Sort)
                    | _ -> false

                for count in counts |> List.filter (measureOf >> (=) (measureOf quorum.Formula)) do
                    if
                        count.Free |> List.exists _.Sort.IsMap
                        || hasOneAnswer && count.Arguments[1] = quorum.Formula.Arguments[1]
                    then
                        statementQuorum
                            { quorum with
                                Formula = recounted quorum.Formula agreeing count.Arguments[1]
                            }
    ]

/// For each threshold that a set in the state is compared with: the membership, and that the set reaches the threshold.
let private countedSets (quorum: Term) : (Term * Term) list =
    let principal = (boundBy quorum.Op).Head

    let roles =
        conjuncts quorum.Arguments[0]
        |> List.filter (fun conjunct -> conjunct.Op.IsApply && not conjunct.ReadsState && conjunct.Free = [ principal ])

    [
        for atom in subterms quorum.Arguments[0] do
            match atom.Op with
            | Op.Apply symbol when
                (symbol.Meaning.IsVariable || symbol.Meaning.IsKeys || symbol.Meaning.IsContains)
                && atom.ReadsState
                ->
                if
                    atom.Sort.IsBool
                    && Array.last atom.Arguments = variable principal
                    && isRigid quorum.Arguments[1]
                then
                    atom, recounted quorum (conj (roles @ [ atom ])) quorum.Arguments[1]
            | _ -> ()
    ]

/// The one statement that triggers a step, without its verifier.
let private triggerOf (program: Program) (step: Step) : Term option =
    match List.distinct (statementsOf step.Evidence) with
    | [ statement ] when not step.Evidence.HasBinder -> Some(unaddressed program statement)
    | _ -> None

/// A node that collects issuers in a set and counts them has a quorum of their statements, though no trigger says so.
/// The issuers agree on the fields that the collecting step tests.
let private collectedQuorum (program: Program) (membership: Term, quorum: Term) (step: Step) : Template option =
    match triggerOf program step, membership.Op with
    | Some statement, Op.Apply set when membership.Arguments.Length = 2 && not set.Meaning.IsContains ->
        let collected = apply set [ variable step.Parameters.Head; statement.Arguments[0] ]

        let adds =
            conj [ step.Guard; after step collected ]
            |> replace (fun term ->
                if term = collected then Some no
                elif isStatement term then Some yes
                else None)

        let fields = List.except statement.Arguments[0].Free statement.Free

        let required =
            [
                for field in fields |> List.filter _.Sort.IsBool do
                    if substitute [ (field, no) ] adds = no then
                        field, yes
            ]

        let tests =
            subterms adds
            |> List.filter (fun term -> (term.Op.IsEqual || term.Op.IsLessOrEqual) && term.ReadsState)

        let others =
            fields
            |> List.filter (fun field -> not (List.exists (mentions [ field ]) tests))

        let issuer =
            [
                for var in statement.Arguments[0].Free -> var, Array.last membership.Arguments
            ]

        let said = exists others (substitute (issuer @ required) statement)
        let roles = List.except [ membership ] (conjuncts quorum.Arguments[0])

        if adds = no then
            None
        else
            Some(generalise isValue (recounted quorum (conj (roles @ [ said ])) quorum.Arguments[1]))
    | _ -> None

/// A node that counts statements has consumed at least so many, from different issuers.
let private tallies (step: Step) : Template list =
    let me = variable step.Parameters.Head

    let isFired (term: Term) : bool =
        match term.Op with
        | Op.Apply symbol -> symbol.Meaning.IsFired
        | _ -> false

    match statementsOf step.Evidence, List.filter isFired (subterms step.Guard) with
    | [ statement ], [ fired ] when
        statement.Arguments[0].Op.IsVariable
        && mentions statement.Arguments[0].Free fired
        ->
        let issuer = statement.Arguments[0].Free.Head

        let roles =
            conjuncts step.Guard
            |> List.filter (fun part -> part.Free = [ issuer ] && part.Op.IsApply && not part.ReadsState)

        [
            for symbol, _ in step.Updates |> List.filter (fun (symbol, _) -> symbol.Parameters.Length = 1) do
                let count = apply symbol [ me ]

                if count.Sort.IsInt && List.contains (plus 1L count) (subterms (after step count)) then
                    generalise _.Op.IsVariable (atLeast Measure.Heads issuer (conj (roles @ [ fired ])) count)
        ]
    | _ -> []

/// For each way in which a step publishes the statement: the step's conditions, in terms of the statement's arguments.
let private waysToPublish (step: Step) (statement: Term) : Term list list =
    [
        for case in List.except [ statement ] (disjuncts (after step statement)) ->
            resolve step.Parameters (conjuncts case @ conjuncts step.Guard)
    ]
    |> List.filter ((<>) [ no ])

/// What a step asks of its node's variables when it publishes the statement.
let private stillAllowed (statement: Term) (step: Step) : Term list =
    let isLocal (condition: Term) : bool =
        condition.ReadsState
        && not (mentions step.Parameters condition)
        && symbolsOf condition
           |> List.forall (fun read -> not read.IsState || read.Meaning.IsVariable || read.Meaning.IsKeys)

    waysToPublish step statement |> List.map (List.filter isLocal >> conj)

/// The one kind of statement that a quorum counts, if its issuers agree on all of it.
let private countedStatement (quorum: Template) : Term option =
    match Joins.statementsIn quorum.Body with
    | [ _, atom ] when (List.except (boundBy quorum.Body.Op @ quorum.Holes) atom.Free).IsEmpty -> Some atom
    | _ -> None

/// Unless a step counts equal values, only guards that depend on the record matter.
let private potentialQuorum (system: TransitionSystem) (isCounted: bool) (quorum: Template) : Template option =
    countedStatement quorum
    |> Option.bind (fun atom ->
        let allowed = disj (List.collect (stillAllowed atom) system.Steps)

        let widen (conjunct: Term) : Term =
            if List.contains atom (disjuncts conjunct) then
                disj [ conjunct; allowed ]
            else
                conjunct

        let body = conj (List.map widen (conjuncts quorum.Body.Arguments[0]))

        if allowed.Op.IsTruth || not (isCounted || mentions quorum.Holes allowed) then
            None
        else
            Some
                { quorum with
                    Body = recounted quorum.Body body quorum.Body.Arguments[1]
                })

/// The quorum with the request that its statements answer, if they leave out some of its fields. An `Accepted(ballot)`
/// says nothing of the value, so a lemma needs the `Accept(ballot, value)` as a third fact.
let private withRequest (system: TransitionSystem) (quorum: Template) : Template option =
    let joined (step: Step) (request: Term) : Template option =
        let omitted =
            List.collect (fun (field: Term) -> field.Free) (List.ofArray request.Arguments[1..])
            |> List.filter (fun var -> List.contains var step.Parameters)

        let hidden = List.except (quorum.Holes @ omitted) request.Free

        if
            omitted.IsEmpty
            || not (mentions quorum.Holes (exists request.Arguments[0].Free request))
        then
            None
        else
            Some(generalise isValue (conj [ quorum.Body; exists hidden request ]))

    List.tryHead
        [
            for atom in Option.toList (countedStatement quorum) do
                for step in system.Steps |> List.filter (triggerOf system.Program >> Option.isSome) do
                    for request in List.collect (conj >> statementsOf) (waysToPublish step atom) do
                        yield! Option.toList (joined step (unaddressed system.Program request))
        ]

/// Who receives the statements rarely matters to what could still happen.
let private toAnyone (program: Program) (quorum: Template) : Template =
    quorum.Body
    |> replace (fun term ->
        if isStatement term then
            Some(unaddressed program term)
        else
            None)
    |> generalise _.Op.IsVariable

/// The quorums that have formed, and those of nodes that have published a record or whose state still lets them.
let quorumsOf (system: TransitionSystem) (terms: Term list) : Template list * Template list =
    let logs =
        List.map (fun (step: Step) -> step.Log) system.Steps
        @ List.map (fun (invariant: Invariant) -> invariant.Log) system.Invariants

    let sets = terms |> List.filter _.Op.IsAtLeast |> List.collect countedSets

    let ofStatements =
        distinctTemplates
            [
                for log in logs do
                    for quorum in log.Quorums do
                        if quorum.Formula.Op.IsAtLeast then
                            statementQuorum quorum
                for set in sets do
                    yield! List.choose (collectedQuorum system.Program set) system.Steps
            ]

    let agreeing = List.collect agreeingQuorums system.Steps

    let potential (isCounted: bool) (quorum: Template) : Template option =
        potentialQuorum system isCounted (toAnyone system.Program quorum)
        |> Option.map (fun found -> defaultArg (withRequest system found) found)

    distinctScalar (
        ofStatements
        @ agreeing
        @ List.collect tallies system.Steps
        @ List.map (snd >> generalise isPath) sets
        @ List.choose (toAnyone system.Program >> withRequest system) ofStatements
    ),
    distinctScalar (
        List.choose (potential false) ofStatements
        @ List.choose (potential true) agreeing
    )
