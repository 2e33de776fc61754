/// The atoms that a lemma may state about the variables of its premises, simplest first.
module internal Mommie.Induction.Features

open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Vocabulary
open Mommie.Induction.Kinds
open Mommie.Induction.Templates
open Mommie.Induction.Catalogues
open Mommie.Induction.Frames

type Feature =
    {
        Atom: Term
        Cost: int
        /// None for a quorum, whose absence from a model means nothing
        NegatedCost: int option
    }

type private Operand =
    {
        Term: Term
        Kind: Place option
        Cost: int
    }

// Costs favour what constrains a model over what extends it, and the program's own terms over shifted ones.
let private comparisonCost: int = HittingSets.minimumCost
let private atomCost: int = 8
let private wildcardCost: int = 4
let private negationCost: int = 3
let private shiftCost: int = 8
let private instancesPerTemplate: int = 120
let private rankedRows: int = 14

let private fits (sort: Sort) (kind: Place option) (operand: Operand) : bool =
    operand.Term.Sort = sort
    && (kind.IsNone || operand.Kind.IsNone || kind = operand.Kind)

/// The cheapest ways to take one item from each list.
let private cheapestRows (most: int) (columns: ('a * int) list list) : ('a list * int) list =
    let extend (column: ('a * int) list) (rows: ('a list * int) list) : ('a list * int) list =
        [
            for item, cost in column do
                for row, total in rows -> item :: row, cost + total
        ]
        |> List.sortBy snd
        |> List.truncate most

    List.foldBack extend columns [ ([], 0) ]

[<Sealed>]
type private Builder(program: Program, kinds: Kinds, catalogue: Catalogue, premises: Premises) =
    let operand (cost: int) (term: Term) : Operand =
        {
            Term = term
            Kind = kinds.Of(premises.Formula, term)
            Cost = cost
        }

    /// The operand and what can be selected from it.
    let rec withParts (depth: int) (whole: Operand) : Operand list =
        let parts =
            match whole.Term.Sort with
            | _ when depth = 0 || whole.Term.Op.IsConstruct -> []
            | Sort.Record _
            | Sort.Tuple _ -> List.map (operand whole.Cost) (components program whole.Term)
            | Sort.Option item ->
                // A further principal brings all its variables.
                [
                    operand (whole.Cost + (if item.IsPrincipal then 3 else 1)) (select (someOf item) 0 whole.Term)
                ]
            | Sort.Seq _ -> [ operand (whole.Cost + 1) (length whole.Term) ]
            | sort ->
                [
                    for case in casesWithFields program sort do
                        yield! List.map (operand whole.Cost) (fieldsBy case whole.Term)
                ]

        whole :: List.collect (withParts (depth - 1)) parts

    let applications (available: Operand list) (cost: int) (template: Template) : Operand list =
        let candidates (hole: Var) : (Term * int) list =
            [
                for found in List.filter (fits hole.Sort (kinds.Of(template.Body, variable hole))) available ->
                    found.Term, found.Cost
            ]

        let isInPremises (arguments: Term list) : bool =
            premises.Facts
            |> List.exists (fun fact -> List.map variable fact.Holes = arguments)

        [
            for arguments, total in cheapestRows 12 (List.map candidates template.Holes) do
                let extra =
                    if arguments.Length > 1 && not (isInPremises arguments) then
                        2
                    else
                        0

                yield! withParts 3 (operand (cost + total + extra) (template.At arguments))
        ]

    let given =
        premises.Variables |> List.collect (variable >> operand 0 >> withParts 3)

    let constants = List.map (operand 3) catalogue.Constants

    /// Records and tuples put together from other operands.
    let composites (available: Operand list) (sort: Sort) : Operand list =
        [
            // No formula can name a junk digest.
            for constructor in constructorsOf program sort |> List.skip (if sort.IsDigest then 1 else 0) do
                let holes = [ for name, field in constructor.Fields -> Var(name, field) ]

                let template =
                    {
                        Holes = holes
                        Body = construct constructor (List.map variable holes)
                    }

                yield!
                    applications available (if holes.IsEmpty then 1 else 0) template
                    |> List.filter _.Term.Op.IsConstruct
        ]

    // A node's variables are mostly tied to its own statements, and seldom to those of a third party.
    let readCost =
        if
            premises.Facts.Length > 1
            && premises.Cost > sameNodeCost
            && premises.Formula.ReadsState
        then
            2
        else
            1

    let viaField (node: Operand) : Operand =
        if node.Term.Sort.IsPrincipal && node.Term.Op.IsSelect then
            { node with Cost = node.Cost + 2 }
        else
            node

    let operands =
        let keys =
            catalogue.Variables
            |> List.collect _.Holes
            |> List.map _.Sort
            |> List.distinct
            |> List.collect (composites given)

        let state =
            catalogue.Variables
            |> List.collect (applications (List.map viaField given @ constants @ keys) readCost)

        let mapped = catalogue.Functions |> List.collect (applications (given @ state) 2)

        given @ state @ mapped @ constants
        |> List.distinctBy _.Term
        |> List.sortBy _.Cost

    let literals (kind: Place option) : Operand list =
        [
            for value in kind |> Option.toList |> List.collect kinds.Literals ->
                {
                    Term = number value
                    Kind = kind
                    Cost = 3
                }
        ]

    let neighbours (kind: Place option) : Operand list =
        [
            if Option.exists kinds.IsCounted kind then
                for near in
                    operands
                    |> List.filter (fun found -> fits Sort.Int kind found && not found.Term.Free.IsEmpty) do
                    for offset in [ -1L; 1L ] ->
                        { near with
                            Term = plus offset near.Term
                            Cost = near.Cost + shiftCost
                        }
        ]

    /// What may fill a hole. None leaves it existentially quantified.
    let fillers (template: Template) (hole: Var) : (Term option * int) list =
        let kind = kinds.Of(template.Body, variable hole)

        let built =
            match hole.Sort with
            | Sort.Bool -> [ operand 1 yes; operand 1 no ]
            | Sort.Int -> literals kind @ neighbours kind
            | sort -> composites operands sort

        (None, wildcardCost)
        :: [
            for found in List.filter (fits hole.Sort kind) operands @ built -> Some found.Term, found.Cost
        ]

    let instances (mostOpen: int) (mayBeNegated: bool) (template: Template) : Feature list =
        [
            for arguments, filling in cheapestRows instancesPerTemplate (List.map (fillers template) template.Holes) do
                let cost = filling + catalogue.Surcharge template
                let pairs = List.zip template.Holes arguments

                let opened =
                    [
                        for hole, argument in pairs do
                            if argument.IsNone then
                                hole
                    ]

                if opened.Length <= mostOpen then
                    let atom =
                        exists
                            opened
                            (template.At [ for hole, argument in pairs -> defaultArg argument (variable hole) ])

                    {
                        Atom = atom
                        Cost = atomCost + cost
                        NegatedCost =
                            if mayBeNegated then
                                Some(atomCost + cost + negationCost)
                            else
                                None
                    }
        ]

    let feature (cost: int) (atom: Term) : Feature =
        {
            Atom = atom
            Cost = comparisonCost + cost
            NegatedCost = Some(comparisonCost + cost)
        }

    let comparisons (a: Operand) (b: Operand) : Feature list =
        let cost = a.Cost + b.Cost

        let isOrdered =
            a.Term.Sort.IsInt
            && (b.Term.Op.IsNumber || Option.forall kinds.IsOrdered a.Kind)

        [
            feature (if isOrdered then cost + 1 else cost) (equal a.Term b.Term)
            if isOrdered then
                feature cost (atMost a.Term b.Term)
                feature cost (atMost b.Term a.Term)

                if Option.exists kinds.IsCounted a.Kind && not b.Term.Op.IsNumber then
                    feature (cost + shiftCost) (atMost a.Term (plus 1L b.Term))
                    feature (cost + shiftCost) (atMost b.Term (plus 1L a.Term))
        ]

    let properties (subject: Operand) : Feature list =
        let term = subject.Term

        match term.Sort with
        | Sort.Bool -> [ feature (max 0 (subject.Cost - 1)) term ]
        | Sort.Int -> List.collect (comparisons subject) (literals subject.Kind)
        | Sort.Principal ->
            [
                yield feature subject.Cost (isByzantine program TPrincipal term)
                for role in program.Roles -> feature (subject.Cost + 1) (hasRole role.Name term)
            ]
        | sort when Orders.isState program sort ->
            [
                for deadline in Option.toList (Orders.tryDeadline program term) do
                    let states = Orders.statesOf program deadline

                    for state in
                        (if deadline.Settings.Length > 1 then
                             states
                         else
                             [ states.Head ]) -> feature (max 0 (subject.Cost - 1)) (equal term state)
            ]
        | Sort.Option item ->
            let content = operand 0 (select (someOf item) 0 term)

            [
                yield feature (max 0 (subject.Cost - 1)) (equal term (construct (nilOf item) []))
                for other in List.filter (fits item content.Kind) operands do
                    if other.Term <> content.Term then
                        yield feature (subject.Cost + other.Cost) (equal term (construct (someOf item) [ other.Term ]))
            ]
        | sort ->
            [
                for constructor in constructorsOf program sort do
                    if constructor.Fields.IsEmpty || sort.IsEnum then
                        feature (max 0 (subject.Cost - 1)) (isBuiltBy constructor term)
            ]

    /// Each way to rank one choice of operands below another.
    let ranked (ranking: Rankings.Ranking) : Feature list =
        let column (part: Var, examples: Term list) : (Term * int) list =
            let kind = examples |> List.tryPick (fun example -> kinds.Of(yes, example))

            [
                for found in List.filter (fits part.Sort kind) operands -> found.Term, found.Cost
            ]

        let rows = cheapestRows rankedRows (List.map column ranking.Parts)

        [
            for (low, lowCost), (high, highCost) in List.allPairs rows rows do
                if List.forall2 (<>) low high then
                    feature (lowCost + highCost + low.Length - 1) (ranking.Precedes(low, high))
        ]

    member _.Build() : Feature list =
        [
            for index, a in List.indexed operands do
                yield! properties a

                for b in List.filter (fits a.Term.Sort a.Kind) operands[index + 1 ..] do
                    if
                        (not a.Term.Sort.IsBool || a.Cost + b.Cost <= 1)
                        && not (Orders.isState program a.Term.Sort)
                    then
                        yield! comparisons a b
            yield! catalogue.Relations |> List.collect (instances 8 true)
            yield!
                catalogue.NodeStates
                |> List.collect (instances 1 false)
                |> List.filter (fun found -> found.Atom.Op.IsExists)
            yield! List.collect ranked catalogue.Rankings

            for quorum in catalogue.Quorums do
                yield! instances (max 1 (quorum.Holes.Length - 1)) false quorum
        ]

/// The literal FALSE. A lemma about one fact pays for it if it mentions no essential variable.
let filler: Feature =
    {
        Atom = no
        Cost = comparisonCost
        NegatedCost = Some comparisonCost
    }

let featuresOf (program: Program) (kinds: Kinds) (catalogue: Catalogue) (premises: Premises) : Feature[] =
    Builder(program, kinds, catalogue, premises).Build()
    |> List.filter (fun feature ->
        not feature.Atom.Op.IsTruth
        && not (List.contains feature.Atom (conjuncts premises.Formula)))
    |> List.filter (fun feature ->
        not feature.Atom.Free.IsEmpty
        || feature.Atom.ReadsState
        || feature.Atom.Op.IsApply)
    |> List.sortBy _.Cost
    |> List.distinctBy _.Atom
    |> List.truncate 512
    |> List.append (if premises.Facts.Length = 1 then [ filler ] else [])
    |> Array.ofList
