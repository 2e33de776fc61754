/// The atoms of which lemmas are made. All are taken from the program.
module internal Mommie.Induction.Catalogues

open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Vocabulary
open Mommie.Induction.TransitionSystem
open Mommie.Induction.Templates

type Catalogue =
    {
        /// the relations of the state
        Relations: Template list
        /// those that may be premises. The keys of a total map say no more than their role does.
        Premises: Template list
        /// the scalar variables of nodes, and the values of their maps
        Variables: Template list
        /// the program's uses of constant maps and sets, ORDER and PURE functions
        Functions: Template list
        /// a node whose scalar variable has a given value
        NodeStates: Template list
        Quorums: Template list
        /// quorums of nodes that have published a record, or whose state still lets them
        PotentialQuorums: Template list
        Rankings: Rankings.Ranking list
        /// closed terms that do not read the state
        Constants: Term list
        /// what it adds to the cost of a lemma that it uses a template
        Surcharge: Template -> int
    }

/// Fired instances mostly repeat what the statements say, and a quorum whose issuers may differ says little, so lemmas
/// about them are tried later. Those about a transition that may as well fire twice come last.
let private surcharge (isHarmful: Symbol -> bool) (template: Template) : int =
    match template.Body.Op with
    | Op.Apply symbol when symbol.Meaning.IsFired -> if isHarmful symbol then 4 else 16
    | Op.AtLeast _ when template.Body.Arguments[0].HasBinder -> 10
    | _ -> 0

/// Membership in the sets that a relation's arguments, or a map's values, are or hold in a case.
let rec private nested (program: Program) (relation: Template) (collections: Term list) : Template list =
    [
        for collection in collections do
            match collection.Sort with
            | Sort.Set item
            | Sort.Map(item, _) ->
                let hole = Var("x", item)

                yield
                    {
                        Holes = relation.Holes @ [ hole ]
                        Body = conj [ relation.Body; contains collection (variable hole) ]
                    }
            | sort ->
                for case in casesWithFields program sort do
                    let ofCase =
                        { relation with
                            Body = conj [ relation.Body; isBuiltBy case collection ]
                        }

                    yield! nested program ofCase (fieldsBy case collection)
    ]

/// The template with one hole narrowed to a case, whose fields are holes in turn. A lemma can then leave some of those open.
let private byCase (program: Program) (template: Template) : Template list =
    [
        for hole in template.Holes do
            for case in casesWithFields program hole.Sort do
                let fields = [ for name, sort in case.Fields -> Var(name, sort) ]

                {
                    Holes =
                        template.Holes
                        |> List.collect (fun other -> if other = hole then fields else [ other ])
                    Body = substitute [ (hole, construct case (List.map variable fields)) ] template.Body
                }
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

                yield! nested program relation [ apply values arguments ]
            | Meaning.Published _ -> yield! nested program relation arguments
            | _ -> ()
    ]

/// A statement in transit: it is published, and not yet consumed by a transition that must not fire twice.
let private pendingStatement (isHarmful: Symbol -> bool) (step: Step) : Template option =
    let isFired (term: Term) : bool =
        match term.Op with
        | Op.Apply symbol -> symbol.Meaning.IsFired && isHarmful symbol
        | _ -> false

    match List.filter isFired (subterms step.Guard), statementsOf step.Evidence with
    | [ fired ], [ statement ] when not step.Evidence.HasBinder ->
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

/// A statement in transit whose number its verifier has yet to reach: the step takes only such numbers, and then counts on.
let private statementsAhead (step: Step) : Template list =
    let isCounter (term: Term) : bool =
        match term.Op with
        | Op.Apply symbol -> symbol.Meaning.IsVariable && step.Updates |> List.exists (fst >> (=) symbol)
        | _ -> false

    let ahead (field: Term) (condition: Term) : Term option =
        let operands =
            List.ofArray
                (if condition.Op.IsNot then
                     condition.Arguments[0]
                 else
                     condition)
                    .Arguments

        match List.except [ field ] operands, condition.Op with
        | _ when not (List.contains field operands) -> None
        | [ next ], Op.Equal when next.Op.IsAdd && isCounter next.Arguments[0] -> Some(atMost next field)
        | [ next ], Op.Equal when isCounter next && subterms (after step next) |> List.exists _.Op.IsAdd ->
            Some(atMost next field)
        | [ last ], Op.Not when isCounter last && condition = less last field -> Some condition
        | _ -> None

    match statementsOf step.Evidence with
    | [ statement ] when not step.Evidence.HasBinder && mentions [ step.Parameters.Head ] statement ->
        [
            for field in statement.Arguments |> Seq.filter _.Sort.IsInt do
                for condition in List.choose (ahead field) (conjuncts step.Guard) do
                    if (List.except statement.Free condition.Free).IsEmpty then
                        {
                            Holes = statement.Free
                            Body = conj [ statement; condition ]
                        }
        ]
    | _ -> []

/// The items of a node's SEQ variable: that an index has one, and its value.
let private sequenceItems (program: Program) (symbol: Symbol) : (Template * Template) option =
    match symbol.Meaning, symbol.Parameters, symbol.Result with
    | Meaning.Variable(role, _), [ _ ], Sort.Seq _ ->
        let p, index = Var("p", Sort.Principal), Var("k", Sort.Int)
        let items = apply symbol [ variable p ]
        let template (body: Term) : Template = { Holes = [ p; index ]; Body = body }

        Some(
            template (
                conj
                    [
                        runsNode program role (variable p)
                        within (number 0L) (length items) (variable index)
                    ]
            ),
            template (lookup items (variable index))
        )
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

/// The first part of a ballot such as `10 * round + id`.
let private isMultiple (term: Term) : bool =
    match term.Op with
    | Op.Scale factor -> factor > 1L
    | _ -> false

/// A step computes the ballot of the next round, and a lemma needs that of the current one.
let private withoutIncrement (term: Term) : Term option =
    match term.Op, term.Arguments with
    | Op.Add, [| read; offset |] when offset = number 1L && isValue read -> Some read
    | _ -> None

let private functionsIn (terms: Term list) : Template list =
    [
        for term in terms do
            match term.Op with
            | Op.Apply symbol when not (isRigid term) ->
                match symbol.Meaning with
                | Meaning.Pure _
                | Meaning.RoleAt _
                | Meaning.RolePosition _ -> generalise isValue term
                | Meaning.Above _ -> generalise (isRigid >> not) term
                | Meaning.Contains
                | Meaning.Lookup when isRigid term.Arguments[0] -> generalise isValue term
                | _ -> ()
            // A count against a threshold, such as a majority.
            | Op.LessOrEqual when term.ReadsState && symbolsOf term |> List.exists _.Meaning.IsRoleSize ->
                generalise isValue term
            | Op.Add when
                term.ReadsState
                && term.Free.Length = 1
                && Array.exists isMultiple term.Arguments
                ->
                generalise _.Op.IsVariable (replace withoutIncrement term)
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

/// `harmful` has the transitions that must not fire twice.
let catalogueOf
    (system: TransitionSystem)
    (harmful: (string * string) list)
    (ballots: Ballots.Argument list)
    : Catalogue =
    let program = system.Program
    let terms = termsOf system |> List.collect subterms
    let symbols = stateSymbols program
    let quorums, potential = QuorumTemplates.quorumsOf system terms

    let isHarmful (symbol: Symbol) : bool =
        harmful |> List.exists (fun name -> symbol.Meaning = Meaning.Fired name)

    // What a node decides in a program with ballots is nearly always explained by one of these, so they are cheap.
    let chosen = ballots |> List.map _.Chosen
    let sequences = List.choose (sequenceItems program) symbols

    let relations =
        distinctTemplates (
            List.choose (pendingStatement isHarmful) system.Steps
            @ List.collect statementsAhead system.Steps
        )
        @ relationsOf program symbols
        @ List.map fst sequences

    let total = [ for keys, _ in Provenance.totalMaps system -> Op.Apply keys ]

    {
        Relations = relations @ List.collect (byCase program) relations
        Premises =
            relations
            |> List.filter (fun relation -> not (List.contains relation.Body.Op total))
        Variables =
            (symbols
             |> List.filter (isRelation program >> not)
             |> List.map (ofSymbol program))
            @ List.map snd sequences
        Functions = distinctScalar (functionsIn terms)
        NodeStates = List.choose (nodeState program) symbols
        Quorums = distinctScalar (chosen @ quorums @ List.collect (byCase program) quorums)
        PotentialQuorums = potential
        Rankings = Rankings.rankingsIn terms
        Constants = constantsIn program terms
        Surcharge =
            fun template ->
                if List.contains template chosen then
                    -4
                else
                    surcharge isHarmful template
    }
