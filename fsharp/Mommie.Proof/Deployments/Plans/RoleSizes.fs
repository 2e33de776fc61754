/// The backtracking search for role sizes and constants that satisfy ASSUMEs. Callers say which values to try, and in what order.
module internal Mommie.Proof.RoleSizes

open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics

/// What has been chosen so far.
type Choice =
    {
        /// the constants that the deployment leaves open
        Values: (string * Expr) list
        /// by role: how many members are added to those that the deployment names
        Added: Map<string, int>
        /// the largest integer that no equation has fixed
        Largest: int64
    }

/// A conjunct of an ASSUME, with the constants and roles that its value depends on.
type Condition = { Expr: Expr; Needs: Set<string> }

/// A constant, or the sizes of some roles.
type Unknown =
    {
        Names: Set<string>
        /// the extensions of a choice, best first, given the names that it has assigned
        Candidates: Choice -> Set<string> -> Choice seq
        /// how many solutions may extend one earlier choice
        Most: int option
    }

/// No constants, and so many added members.
let adding (added: Map<string, int>) : Choice =
    {
        Values = []
        Added = added
        Largest = 0L
    }

/// `given`: the members and constants of a choice. The search gives up after testing `budget` choices.
type Search(program: Program, given: Choice -> Given.Given, budget: int) =
    let mutable tried = 0

    /// Evaluates the constants of the choice, in a program with these assumptions.
    member _.Start(choice: Choice, assumptions: Expr list) : Result<Start.Started, Diagnostic list> =
        Given.start
            { program with
                Assumptions = assumptions
            }
            (given choice)

    /// The same, if the assumptions hold.
    member this.Satisfying(choice: Choice, assumptions: Expr list) : Start.Started option =
        this.Start(choice, assumptions)
        |> Result.toOption
        |> Option.filter (Start.assumptions >> List.isEmpty)

    member private this.Passes(choice: Choice, due: Condition list) : bool =
        due.IsEmpty
        || (tried <- tried + 1
            this.Satisfying(choice, List.map _.Expr due).IsSome)

    /// The ways to assign the unknowns. A condition is tested as soon as the last name that it needs is assigned.
    member this.Solutions
        (conditions: Condition list, unknowns: Unknown list, choice: Choice, assigned: Set<string>)
        : Choice seq =
        match unknowns with
        | [] -> Seq.singleton choice
        | unknown :: rest ->
            let now = assigned + unknown.Names

            let due =
                conditions
                |> List.filter (fun c ->
                    c.Needs.IsSubsetOf now
                    && (c.Needs = unknown.Names || not (c.Needs.IsSubsetOf assigned)))

            unknown.Candidates choice assigned
            |> Seq.takeWhile (fun _ -> tried < budget)
            |> Seq.filter (fun next -> this.Passes(next, due))
            |> Seq.collect (fun next -> this.Solutions(conditions, rest, next, now))
            |> Option.foldBack Seq.truncate unknown.Most
