/// The final check: the ground proofs of all duties as one script, which a new solver session has to accept.
module internal Mommie.Induction.Certificates

open System.Collections.Generic
open System.Text
open Mommie.Proof.Solver
open Mommie.Proof.Ground
open Mommie.Induction.Outcome
open Mommie.Induction.Sessions
open Mommie.Induction.Instantiation

/// A question of the script, with the assertions that it is about.
type Section =
    {
        Title: string
        Assertions: Node list
        IsSatisfiable: bool
        Needs: Premise list
        /// the premises and hypotheses are refuted without the goal
        IsVacuous: bool
    }

let private switchNamed (name: string) : Node = Node(Head.Function name, [||], "Bool")

let private guarded (switch: Node) (assertion: Node) : Node =
    Node(Head.Theory "or", [| Node(Head.Theory "not", [| switch |], "Bool"); assertion |], "Bool")

/// Keeps only the premises and assertions that the refutation needs. May raise `SolverException`.
let trim (session: Session) (title: string) (proof: GroundProof<'h>) : Section =
    let solver = session.Solver()

    let tracked =
        proof.Assertions
        |> List.mapi (fun index assertion -> assertion, switchNamed $"keep!{index}")

    let always = List.map snd proof.Hypotheses
    let everything = always @ List.map snd tracked

    for assertion, switch in tracked do
        solver.Assert(guarded switch assertion)

    let premises =
        if solver.Check(everything @ List.map snd proof.Premises) = Unsat then
            minimise solver everything proof.Premises
        else
            proof.Premises

    let assertions =
        if solver.Check(everything @ List.map snd premises) = Unsat then
            let core = HashSet(solver.Core())
            tracked |> List.filter (snd >> nameOf >> core.Contains)
        else
            tracked

    // Apart from the goal, every assertion is a valid instance or names a witness.
    let isVacuous () : bool =
        let others =
            tracked
            |> List.filter (fun (assertion, _) -> not (obj.ReferenceEquals(assertion, proof.Goal)))

        solver.Check(always @ List.map snd others @ List.map snd proof.Premises) = Unsat

    {
        Title = title
        IsVacuous = premises |> List.exists (fst >> _.Span.IsSome) && isVacuous ()
        Assertions = always @ List.map snd premises @ List.map fst assertions
        IsSatisfiable = false
        Needs = List.map fst premises
    }

/// The premises have a model, as far as they were instantiated.
let consistency (proof: GroundProof<'h>) : Section =
    {
        Title = "ASSUME and FAULTS admit an instance"
        Assertions = List.map snd proof.Premises @ proof.Assertions
        IsSatisfiable = true
        Needs = []
        IsVacuous = false
    }

let scriptOf (signature: Signature) (sections: Section list) : Script =
    let write (section: Section) : Question =
        let text = StringBuilder()
        let writer = Writer text
        List.iter writer.Assert section.Assertions

        {
            Title = section.Title.ReplaceLineEndings " "
            Text = text.ToString()
            IsSatisfiable = section.IsSatisfiable
        }

    {
        Body = preamble signature
        Questions = List.map write sections
    }

/// Why the solver does not accept the script, if it does not.
let objection (solver: ISolver) (script: Script) : string option =
    use session = solver.Open(script.Body, defaultLimit)

    script.Questions
    |> List.tryPick (fun question ->
        match session.CheckWith question.Text, question.IsSatisfiable with
        | Sat, true
        | Unsat, false -> None
        | Unknown reason, _ -> Some $"the final check has no answer to \"{question.Title}\": {reason}"
        | _ -> Some $"the final check contradicts the search at \"{question.Title}\"")
