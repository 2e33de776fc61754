/// The quorums that a lemma may mention.
module internal Mommie.Induction.QuorumTemplates

open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Vocabulary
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

let statementQuorum (quorum: QuorumUse) : Template =
    let fields = List.choose id quorum.Fields |> List.filter (isRigid >> not)
    generalise (fun term -> isValue term || List.contains term fields) quorum.Formula

/// A step that counts the equal values in a quorum's map: quorums that agree on the record, for each of its thresholds.
let agreeingQuorums (step: Step) : Template list =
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
let stateQuorums (quorum: Term) : Template list =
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
let potentialQuorum (system: TransitionSystem) (isCounted: bool) (quorum: Template) : Template option =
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
