/// Selects the facts of a ground proof that its final check needs.
module internal Mommie.Induction.Certificates

open System.Collections.Generic
open Mommie.Proof.Solver
open Mommie.Proof.Ground
open Mommie.Induction.Facts
open Mommie.Induction.Sessions
open Mommie.Induction.Instantiation

/// A question of the script, with the assertions that it is about.
type Section =
    {
        Title: string
        Assertions: Fact list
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

    let always = nodesOf proof.Hypotheses
    let everything = always @ List.map snd tracked

    for assertion, switch in tracked do
        solver.Assert(guarded switch assertion.Node)

    let premises =
        if solver.Check(everything @ nodesOf proof.Premises) = Unsat then
            minimise solver everything proof.Premises
        else
            proof.Premises

    let assertions =
        if solver.Check(everything @ nodesOf premises) = Unsat then
            let core = HashSet(solver.Core())
            tracked |> List.filter (snd >> nameOf >> core.Contains)
        else
            tracked

    // Apart from the goal, every assertion is a valid instance or names a witness.
    let isVacuous () : bool =
        let others =
            tracked
            |> List.filter (fun (assertion, _) -> not (obj.ReferenceEquals(assertion.Node, proof.Goal)))

        solver.Check(always @ List.map snd others @ nodesOf proof.Premises) = Unsat

    {
        Title = title
        IsVacuous = premises |> List.exists (fst >> _.Span.IsSome) && isVacuous ()
        Assertions = List.map snd proof.Hypotheses @ List.map snd premises @ List.map fst assertions
    }

/// The kernel's record of one run, and the facts that show that the premises have a model, as far as they were instantiated.
type Judge =
    {
        Ledger: Theorems.Ledger
        Instance: Fact list
    }

/// The script of the final check, and the solver's objection to it, if any. Raises OperationCanceledException if it is stopped.
let check (problem: Problem) (judge: Judge) (sections: Section list) : Claims.Script * string option =
    let titled = [ for section in sections -> section.Title, section.Assertions ]

    let script, objection =
        judge.Ledger.Check(until problem.Stop problem.Solver, judge.Instance, titled)

    if objection.IsSome then
        problem.Stop.ThrowIfCancellationRequested()

    script, objection
