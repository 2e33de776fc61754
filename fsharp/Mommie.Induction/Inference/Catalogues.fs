/// The atoms of which lemmas are made. All are taken from the program.
module internal Mommie.Induction.Catalogues

open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Vocabulary
open Mommie.Induction.Context
open Mommie.Induction.TransitionSystem
open Mommie.Induction.Templates
open Mommie.Induction.QuorumTemplates

type Catalogue =
    {
        /// the relations of the state
        Relations: Template list
        /// the scalar variables of nodes, and the values of their maps
        Variables: Template list
        /// the program's uses of constant maps and sets, ORDER and PURE functions
        Functions: Template list
        /// a node whose scalar variable has a given value
        NodeStates: Template list
        Quorums: Template list
        /// quorums of nodes that have published a record, or whose state still lets them
        PotentialQuorums: Template list
        /// closed terms that do not read the state
        Constants: Term list
    }

/// Fired instances mostly repeat what the statements say, and a quorum whose issuers may differ says little, so
/// lemmas about them are tried later.
let surcharge (template: Template) : int =
    if
        template.Body.Op.IsApply
        && symbolsOf template.Body |> List.exists _.Meaning.IsFired
    then
        4
    elif template.Body.Op.IsAtLeast && template.Body.Arguments[0].HasBinder then
        10
    else
        0

/// Membership in the sets that a relation's arguments, or a map's values, are.
let private nested (relation: Template) (collections: Term list) : Template list =
    [
        for collection in collections do
            match collection.Sort with
            | Sort.Set item
            | Sort.Map(item, _) ->
                let hole = Var("x", item)

                {
                    Holes = relation.Holes @ [ hole ]
                    Body = conj [ relation.Body; contains collection (variable hole) ]
                }
            | _ -> ()
    ]

let private relationsOf (program: Program) (symbols: Symbol list) : Template list =
    [
        for symbol in List.filter (isRelation program) symbols do
            let relation = ofSymbol program symbol
            let arguments = List.map variable relation.Holes
            yield relation

            match symbol.Meaning with
            | Meaning.Keys(role, name) ->
                let values =
                    symbols |> List.find (fun other -> other.Meaning = Meaning.Variable(role, name))

                yield! nested relation [ apply values arguments ]
            | Meaning.Published _ -> yield! nested relation arguments
            | _ -> ()
    ]

/// A statement in transit: it is published, and not yet consumed by a transition that only refraction holds back.
let private pendingStatement (step: Step) : Template option =
    let applying (select: Meaning -> bool) (formula: Term) : Term list =
        subterms formula
        |> List.filter (fun term ->
            match term.Op with
            | Op.Apply symbol -> select symbol.Meaning
            | _ -> false)

    match
        applying _.IsFired step.Guard,
        applying (fun meaning -> meaning.IsPublished || meaning.IsAddressed) step.Evidence
    with
    | [ fired ], [ statement ] when not step.Evidence.HasBinder && (applying _.IsVariable step.Guard).IsEmpty ->
        let me = step.Parameters.Head
        let holes = List.distinct (statement.Free @ [ me ])

        let isNode =
            conjuncts step.Guard
            |> List.filter (fun conjunct ->
                conjunct.Free = [ me ] && not conjunct.ReadsState && not conjunct.Op.IsEqual)

        if fired.Free |> List.forall (fun var -> List.contains var holes) then
            Some
                {
                    Holes = holes
                    Body = conj (statement :: neg fired :: (if mentions [ me ] statement then [] else isNode))
                }
        else
            None
    | _ -> None

let private nodeState (program: Program) (symbol: Symbol) : Template option =
    match symbol.Meaning, symbol.Parameters with
    | Meaning.Variable(role, _), [ _ ] when not (isCollection symbol.Result || Orders.isState program symbol.Result) ->
        let p, value = Var("p", Sort.Principal), Var("x", symbol.Result)
        let holds = equal (apply symbol [ variable p ]) (variable value)

        Some
            {
                Holes = [ p; value ]
                Body = conj [ runsNode program role (variable p); holds ]
            }
    | _ -> None

let private functionsIn (terms: Term list) : Template list =
    [
        for term in terms do
            match term.Op with
            | Op.Apply symbol when not (isRigid term) ->
                match symbol.Meaning with
                | Meaning.Pure _
                | Meaning.RoleAt _ -> generalise isValue term
                | Meaning.Above _ -> generalise (isRigid >> not) term
                | Meaning.Contains
                | Meaning.Lookup when isRigid term.Arguments[0] -> generalise isValue term
                | _ -> ()
            | Op.Modulo _ when not (isRigid term) -> generalise isValue term
            | _ -> ()
    ]
    |> List.filter (fun template -> template.Holes.Length <= 2)

let private constantsIn (program: Program) (terms: Term list) : Term list =
    [
        for constant in program.Constants -> constantOf program constant.Name
        for term in terms do
            if
                isRigid term
                && isExpressible term
                && (term.Op.IsConstruct && term.Arguments.Length > 0 || term.Sort.IsText)
            then
                yield term
    ]
    |> List.filter (_.Sort >> isCollection >> not)
    |> List.distinct

let catalogueOf (system: TransitionSystem) : Catalogue =
    let program = system.Program
    let terms = termsOf system |> List.collect subterms
    let symbols = stateSymbols program

    let logs =
        List.map (fun (step: Step) -> step.Log) system.Steps
        @ List.map (fun (invariant: Invariant) -> invariant.Log) system.Invariants

    let statementQuorums =
        [
            for log in logs do
                for quorum in log.Quorums do
                    if quorum.Formula.Op.IsAtLeast then
                        statementQuorum quorum
        ]
        |> distinctTemplates

    let agreeing = List.collect agreeingQuorums system.Steps

    {
        Relations =
            distinctTemplates (List.choose pendingStatement system.Steps)
            @ relationsOf program symbols
        Variables =
            symbols
            |> List.filter (isRelation program >> not)
            |> List.map (ofSymbol program)
        Functions = distinctTemplates (functionsIn terms)
        NodeStates = List.choose (nodeState program) symbols
        Quorums =
            distinctTemplates (
                statementQuorums
                @ agreeing
                @ (terms |> List.filter _.Op.IsAtLeast |> List.collect stateQuorums)
            )
        PotentialQuorums =
            distinctTemplates (
                List.choose (potentialQuorum system false) statementQuorums
                @ List.choose (potentialQuorum system true) agreeing
            )
        Constants = constantsIn program terms
    }
