/// A REACHABLE as an invariant. A counterexample to its negation is a witness, so every reduction applies as it does to invariants.
module internal Mommie.Checking.Runs.Negation

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Tree

/// The program and MODEL that check only that the condition never holds.
let ofReachable (program: Program) (model: Model) (goal: Reachable) : Program * Model =
    let never: Property =
        {
            Name = goal.Name
            IsInvariant = true
            Formula =
                { goal.Condition with
                    Node = Unary(UnaryOp.Not, goal.Condition)
                }
            Fair = []
            Timely = []
            Doc = []
            Span = goal.Span
        }

    let checking =
        { model with
            Check = [ goal.Name ]
            Reaches = []
        }

    { program with
        Properties = program.Properties @ [ never ]
        Reachables = []
        Models = [ checking ]
    },
    checking

/// The REACHABLEs that a MODEL checks.
let goalsOf (program: Program) (model: Model) : Reachable list =
    program.Reachables
    |> List.filter (fun goal -> List.contains goal.Name model.Reaches)
