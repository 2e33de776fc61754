/// The premises of lemmas: one or two facts about the state, with a variable for every argument.
module internal Mommie.Induction.Frames

open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Kinds
open Mommie.Induction.Templates
open Mommie.Induction.Catalogues

type Premises =
    {
        Facts: Template list
        /// counts towards the cost of each lemma
        Cost: int
    }

    member this.Variables: Var list = this.Facts |> List.collect _.Holes |> List.distinct
    member this.Formula: Term = conj (List.map _.Body this.Facts)

/// Of two facts about one node.
let sameNodeCost: int = 4

let private copy (fact: Template) : Template =
    let holes = List.map renamed fact.Holes

    {
        Holes = holes
        Body = fact.At(List.map variable holes)
    }

let private nodeFact (program: Program) (node: Node) : Template =
    let p = Var("p", Sort.Principal)

    {
        Holes = [ p ]
        Body = Vocabulary.runsNode program node.Role (variable p)
    }

let private joined (kinds: Kinds) (first: Template) (second: Template) : Template option =
    let kindOfNode (fact: Template) : Place option =
        kinds.Of(fact.Body, variable fact.Holes.Head)

    if
        first.Body.ReadsState
        && second.Body.ReadsState
        && kindOfNode first = kindOfNode second
    then
        let holes = first.Holes.Head :: second.Holes.Tail

        Some
            {
                Holes = holes
                Body = second.At(List.map variable holes)
            }
    else
        None

/// Roles with members that run no NODE.
let private roleFacts (program: Program) : Template list =
    [
        for role in program.Roles do
            let p = Var("p", Sort.Principal)

            let fact =
                {
                    Holes = [ p ]
                    Body = Vocabulary.inRole program role.Name (variable p)
                }

            if
                program.Nodes
                |> List.forall (fun node -> (nodeFact program node).At [ variable p ] <> fact.Body)
            then
                fact
    ]

/// For each fact, the variables of which a lemma has to mention one. Otherwise a simpler frame may have that lemma.
let essentialVariables (premises: Premises) : Var list list =
    [
        for fact in premises.Facts do
            match fact.Body.Op, List.except [ fact ] premises.Facts with
            | Op.Apply symbol, _ when symbol.Meaning.IsAddressed -> [ fact.Holes[1] ]
            | _, [ other ] when fact.Holes.Length > 1 -> List.except other.Holes fact.Holes.Tail
            | _, [ other ] -> List.except other.Holes fact.Holes
            | _ when fact.Holes.Length > 1 -> fact.Holes.Tail
            | _ -> ()
    ]

let premisesOf (program: Program) (kinds: Kinds) (catalogue: Catalogue) : Premises list =
    let facts = List.map (nodeFact program) program.Nodes @ catalogue.Premises

    let premises (cost: int) (all: Template list) : Premises =
        {
            Facts = all
            Cost = cost + List.sumBy catalogue.Surcharge all
        }

    [
        for index, fact in List.indexed facts do
            let first = copy fact
            premises 0 [ first ]

            for second in List.map copy facts[index..] do
                for sameNode in Option.toList (joined kinds first second) do
                    premises sameNodeCost [ first; sameNode ]

                premises 7 [ first; second ]

            for quorum in catalogue.PotentialQuorums do
                premises (if isStatement first.Body then 7 else 10) [ first; copy quorum ]

            for role in (if fact.Body.ReadsState then [] else roleFacts program) do
                premises 7 [ first; copy role ]
    ]
    |> List.filter (essentialVariables >> List.forall (List.isEmpty >> not))
    |> List.sortBy _.Cost
