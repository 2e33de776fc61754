/// The atoms of which lemmas are made. All are taken from the program.
module internal Mommie.Induction.Templates

open System.Collections.Generic
open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Vocabulary
open Mommie.Induction.Context
open Mommie.Induction.TransitionSystem

/// A term with holes.
type Template =
    {
        Holes: Var list
        Body: Term
    }

    member this.At(arguments: Term list) : Term =
        substitute (List.zip this.Holes arguments) this.Body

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

let private isCollection (sort: Sort) : bool = sort.IsSet || sort.IsMap || sort.IsSeq

/// Whether the term has no part that a stored lemma could not name.
let isExpressible (term: Term) : bool =
    subterms term
    |> List.forall (fun inner ->
        match inner.Op with
        | Op.Choice _ -> false
        | Op.Apply symbol -> not (symbol.Meaning.IsUnknown || symbol.Meaning.IsAuxiliary)
        | _ -> true)

let private isRigid (term: Term) : bool =
    term.Free.IsEmpty && not term.ReadsState

let rec private isPath (term: Term) : bool =
    term.Op.IsVariable || term.Op.IsSelect && isPath term.Arguments[0]

let private isValue (term: Term) : bool =
    match term.Op with
    | Op.Apply symbol -> symbol.IsState && not symbol.Result.IsBool
    | Op.Select _
    | Op.Ite
    | Op.Choice _
    | Op.Add -> not (isRigid term)
    | _ -> term.Op.IsVariable

/// Makes a hole of each outermost subterm that `isHole` accepts. Equal subterms share theirs.
let generalise (isHole: Term -> bool) (term: Term) : Template =
    let holes = Dictionary<Term, Var>()

    let holeFor (inner: Term) : Term =
        holes.TryAdd(inner, Var("x", inner.Sort)) |> ignore
        variable holes[inner]

    let body =
        abstractOver (fun inner -> if isHole inner then Some(holeFor inner) else None) term

    {
        Holes = List.ofSeq holes.Values
        Body = body
    }

let private distinctTemplates (templates: Template list) : Template list =
    templates
    |> List.filter (fun template ->
        isExpressible template.Body
        && template.Holes |> List.forall (_.Sort >> isCollection >> not))
    |> List.distinctBy (fun template -> Term(Op.Exists template.Holes, [| template.Body |], Sort.Bool))

let private parameterNames (program: Program) (symbol: Symbol) : string list =
    match symbol.Meaning with
    | Meaning.Published record -> "i" :: List.map (fun (field: Binder) -> field.Name) (program.FieldsOf record)
    | Meaning.Addressed record ->
        "i"
        :: "to"
        :: List.map (fun (field: Binder) -> field.Name) (program.FieldsOf record)
    | Meaning.Outlasts _ -> [ "p"; "q" ]
    | _ -> symbol.Parameters |> List.mapi (fun index _ -> if index = 0 then "p" else "x")

/// A symbol with a hole for each argument.
let ofSymbol (program: Program) (symbol: Symbol) : Template =
    let holes =
        List.map2 (fun name sort -> Var(name, sort)) (parameterNames program symbol) symbol.Parameters

    {
        Holes = holes
        Body = apply symbol (List.map variable holes)
    }

/// Whether a state symbol holds of tuples, as opposed to giving each node or key a value.
let isRelation (program: Program) (symbol: Symbol) : bool =
    match symbol.Meaning with
    | Meaning.Variable(role, name) -> Background.isSetVariable program role name
    | Meaning.Started _ -> false
    | _ -> true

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

/// A step that counts the equal values in a quorum's map: quorums that agree on the record, for each of its thresholds.
let private agreeingQuorums (step: Step) : Template list =
    let thresholds =
        [
            for term in List.collect subterms (step.Guard :: [ for _, update in step.Updates -> update.Value ]) do
                if term.Op.IsAtLeast && isRigid term.Arguments[1] then
                    measureOf term, term.Arguments[1]
        ]

    [
        for quorum in step.Log.Quorums do
            if quorum.HasMap && quorum.Formula.Op.IsAtLeast then
                let agreeing = unquantified quorum.Formula.Arguments[0]

                for _, size in List.distinct thresholds |> List.filter (fst >> (=) (measureOf quorum.Formula)) do
                    statementQuorum
                        { quorum with
                            Formula = recounted quorum.Formula agreeing size
                        }
    ]

/// For each threshold that a set in the state is compared with: the set reaches it.
let private stateQuorums (quorum: Term) : Template list =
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
                    generalise isPath (recounted quorum (conj (roles @ [ atom ])) quorum.Arguments[1])
            | _ -> ()
    ]

/// What a step asks of its node's variables when it publishes these fields, as a formula about the issuer and them.
let private stillAllowed (step: Step) (symbol: Symbol) (arguments: Term list) : Term list =
    let update = step.Updates |> List.tryFind (fst >> (=) symbol) |> Option.map snd

    let added =
        update
        |> Option.fold (fun _ found -> substitute (List.zip found.Parameters arguments) found.Value) no

    let rec resolve (conditions: Term list) : Term list =
        match conditions |> List.tryPick (definitionIn step.Parameters) with
        | Some binding -> resolve (conjuncts (substitute [ binding ] (conj conditions)))
        | None -> conditions

    let isLocal (condition: Term) : bool =
        condition.ReadsState
        && not (mentions step.Parameters condition)
        && symbolsOf condition
           |> List.forall (fun read -> not read.IsState || read.Meaning.IsVariable || read.Meaning.IsKeys)

    [
        for case in List.except [ apply symbol arguments ] (disjuncts added) ->
            conj (List.filter isLocal (resolve (conjuncts case @ conjuncts step.Guard)))
    ]

/// Unless a step counts equal values, only guards that depend on the record matter.
let private potentialQuorum (system: TransitionSystem) (isCounted: bool) (quorum: Template) : Template option =
    match Joins.statementsIn quorum.Body with
    | [ symbol, atom ] when
        atom.Free
        |> List.forall (fun var -> List.contains var (boundBy quorum.Body.Op @ quorum.Holes))
        ->
        let allowed =
            disj
                [
                    for step in system.Steps do
                        yield! stillAllowed step symbol (List.ofArray atom.Arguments)
                ]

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
                }
    | _ -> None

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
