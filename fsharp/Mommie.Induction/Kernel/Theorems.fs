module Mommie.Induction.Theorems

open System.Collections.Concurrent
open System.Collections.Generic
open System.Text
open Mommie.Core.Model.Tree
open Mommie.Proof.Solver
open Mommie.Proof.Ground
open Mommie.Induction.Claims
open Mommie.Induction.Obligations
open Mommie.Induction.Facts

[<Sealed>]
type Theorem(program: Program, claim: Claim, premises: Premise list) =
    member _.Program: Program = program
    member _.Claim: Claim = claim
    member _.Premises: Premise list = premises

/// The claim as its program states it.
let private statementOf (program: Program) (claim: Claim) : string list =
    [
        program.Name
        for property in program.Properties do
            if Claim.Invariant property.Name = claim then
                Mommie.Core.Semantics.Show.expr program property.Formula
    ]

/// What a duty's refutation has assumed.
type private Refutation =
    {
        Hypotheses: Hypothesis list
        Axioms: int list
        /// as in `Cache.Entry`
        Background: string list
    }

let private refutationBy (keys: Cache.Keys) (facts: Fact list) : Refutation =
    (facts,
     {
         Hypotheses = []
         Axioms = []
         Background = []
     })
    ||> List.foldBack (fun fact rest ->
        match fact.Basis with
        | Basis.Nothing -> rest
        | Basis.Background symbol ->
            { rest with
                Background = keys.OfSymbol symbol :: rest.Background
            }
        | Basis.Axiom index ->
            { rest with
                Axioms = index :: rest.Axioms
            }
        | Basis.Hypothesis hypothesis ->
            { rest with
                Hypotheses = hypothesis :: rest.Hypotheses
            })

let private questionOf (isSatisfiable: bool) (title: string, facts: Fact list) : Question =
    let text = StringBuilder()
    let writer = Writer text
    facts |> List.iter (_.Node >> writer.Assert)

    {
        Title = title.ReplaceLineEndings " "
        Text = text.ToString()
        IsSatisfiable = isSatisfiable
    }

let private objection (solver: ISolver) (script: Script) : string option =
    use session = solver.Open(script.Body, defaultLimit)

    script.Questions
    |> List.tryPick (fun question ->
        match session.CheckWith question.Text, question.IsSatisfiable with
        | Sat, true
        | Unsat, false -> None
        | Unknown reason, _ -> Some $"the final check has no answer to \"{question.Title}\": {reason}"
        | _ -> Some $"the final check contradicts the search at \"{question.Title}\"")

let private allOf (items: 'a option list) : 'a list option =
    if List.forall Option.isSome items then
        Some(List.choose id items)
    else
        None

/// Whether the edges among these vertices have no cycle.
let rec private isAcyclic (edges: 'a -> 'a list) (vertices: 'a list) : bool =
    match
        vertices
        |> List.filter (edges >> List.exists (fun next -> List.contains next vertices))
    with
    | [] -> true
    | rest -> rest.Length < vertices.Length && isAcyclic edges rest

[<Sealed>]
type internal Ledger(theory: Theory, given: Theorem list, salt: string) =
    let system = theory.System
    let keys = Cache.Keys(system, salt)
    let refuted = ConcurrentDictionary<Duty, Refutation>(HashIdentity.Reference)

    let refutationsOf (duties: Duty list) : (Duty * Refutation) list option =
        allOf
            [
                for duty in duties ->
                    if refuted.ContainsKey duty then
                        Some(duty, refuted[duty])
                    else
                        None
            ]

    let digestOf (duty: Duty) (hypothesis: Hypothesis) : string option =
        theory.Grant(duty, hypothesis) |> Option.map (fst >> keys.OfHypothesis)

    /// The path to a loop's check includes the invariants of the loops around it.
    let assumedBy (duty: Duty, refutation: Refutation) : Conjecture list =
        [
            for hypothesis in refutation.Hypotheses -> snd (theory.Grant(duty, hypothesis).Value)
            for loop, _ in Option.toList duty.Check do
                yield! List.map Conjecture.Loop loop.Assumed
        ]

    /// The conjectures and premises that the conjecture's own duties assume, if all are refuted. A proof file changes no run, so what
    /// holds without it holds with it.
    let supportOf (conjecture: Conjecture) : (Conjecture list * Premise list) option =
        let proves (theorem: Theorem) : bool =
            theory.Named theorem.Claim.Title = conjecture
            && statementOf theorem.Program theorem.Claim = statementOf system.Program theorem.Claim

        match List.tryFind proves given with
        | Some theorem -> Some([], theorem.Premises)
        | None ->
            theory.DutiesOf conjecture
            |> Option.bind (List.collect (snd >> _.Value) >> refutationsOf)
            |> Option.map (fun all ->
                let axioms = all |> List.collect (snd >> _.Axioms) |> List.distinct

                List.distinct (List.collect assumedBy all),
                axioms
                |> List.choose (fun index -> List.tryItem index system.Axioms |> Option.bind _.Premise))

    member _.Check
        (solver: ISolver, instance: Fact list, refutations: (string * Fact list) list)
        : Script * string option =
        let script =
            {
                Body = preamble theory.Signature
                Questions =
                    questionOf true ("ASSUME and FAULTS admit an instance", instance)
                    :: List.map (questionOf false) refutations
            }

        let found = objection solver script

        for _, facts in (if found.IsNone then refutations else []) do
            dutyOf theory facts
            |> Option.iter (fun duty -> refuted[duty] <- refutationBy keys facts)

        script, found

    member _.Remember(duties: Duty list) : (string * Cache.Entry) option =
        refutationsOf duties
        |> Option.map (fun all ->
            keys.OfDuties duties,
            {
                Cache.Assumed =
                    [
                        for duty, refutation in all -> refutation.Hypotheses |> List.map (digestOf duty >> Option.get)
                    ]
                Background = all |> List.collect (snd >> _.Background) |> List.distinct
                Premises = all |> List.collect (snd >> _.Axioms) |> List.distinct
            })

    member _.Recall
        (cache: Map<string, Cache.Entry>, duties: Duty list, hypotheses: Hypothesis list)
        : Hypothesis list option =
        let granted (duty: Duty) (digests: string list) : Hypothesis list option =
            allOf
                [
                    for digest in digests -> hypotheses |> List.tryFind (digestOf duty >> Option.contains digest)
                ]

        cache.TryFind(keys.OfDuties duties)
        |> Option.filter (fun entry ->
            entry.Assumed.Length = duties.Length
            && List.forall keys.HasSymbol entry.Background)
        |> Option.bind (fun entry ->
            allOf (List.map2 granted duties entry.Assumed)
            |> Option.map (fun used ->
                List.iter2
                    (fun duty own ->
                        refuted[duty] <-
                            {
                                Hypotheses = own
                                Axioms = entry.Premises
                                Background = entry.Background
                            })
                    duties
                    used

                List.distinct (List.concat used)))

    member _.Conclude(claim: Claim) : Theorem option =
        let support = Dictionary<Conjecture, Conjecture list * Premise list>()

        let rec isClosed (conjecture: Conjecture) : bool =
            support.ContainsKey conjecture
            || supportOf conjecture
               |> Option.exists (fun found ->
                   support[conjecture] <- found
                   List.forall isClosed (fst found))

        // The background facts say that ghosts have their types. A corollary assumes the same state that it is about, so unlike a
        // step it must not assume itself.
        if
            claim.Title :: [ for types in Option.toList system.GhostTypes -> types.Name ]
            |> List.forall (theory.Named >> isClosed)
            && support.Keys
               |> Seq.filter theory.IsCorollary
               |> List.ofSeq
               |> isAcyclic (fun corollary -> fst support[corollary])
        then
            Some(Theorem(system.Program, claim, support.Values |> Seq.collect snd |> Seq.distinct |> List.ofSeq))
        else
            None
