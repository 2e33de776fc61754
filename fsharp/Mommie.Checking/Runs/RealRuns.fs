/// The machine against which runs of real nodes are validated. It has no reductions, and none of the MODEL's bounds.
module internal Mommie.Checking.Runs.RealRuns

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Start

/// The MODEL without its bounds. Running nodes filter duplicates.
let private unbounded (model: Model) : Model =
    { model with
        Carriers = []
        Externs = []
        ExternFree = true
        Faulty = None
        Lies = []
        Budgets =
            Map
                [
                    Mommie.Core.Syntax.Tree.RunBudget.Restarts,
                    Mommie.Core.Model.Build.make TInt (IntLiteral System.Int64.MaxValue)
                ]
        Opening = None
    }

/// What may happen to the messages of LINKs on their way.
type LinkFaults = { Loses: bool; Duplicates: bool }

/// A MODEL's bounds do not limit a real run, so it only matters whether they are above zero.
let linkFaults (started: Started) (model: Model) : LinkFaults =
    let allows (budget: Mommie.Core.Syntax.Tree.RunBudget) : bool =
        not started.World.Program.Links.IsEmpty
        && model.Budgets.TryFind budget
           |> Option.exists (fun most -> atMost started most > 0L)

    {
        Loses = allows Mommie.Core.Syntax.Tree.RunBudget.Losses
        Duplicates = allows Mommie.Core.Syntax.Tree.RunBudget.Duplicates
    }

/// `observe` is the machine's `Compiler.Observe`.
let start
    (observe: Expr -> (Value -> unit) option)
    (program: Program)
    (model: Model)
    (hasRestarts: bool)
    : Result<Started, Diagnostic list> =
    // Deadlines may pass in any order here. Merged traces have no real-time order, and a paused node reports a passing late.
    let asRun: Program =
        { program with
            Restarts = if hasRestarts then program.Restarts else []
            Clock = { program.Clock with Assumed = [] }
        }

    let plan =
        ResolvedModel.planOf ResolvedModel.Check.Runs Set.empty asRun (unbounded model)

    (if plan.Problems.IsEmpty then
         startObserved observe plan
     else
         Error plan.Problems)
    |> Result.map (fun started ->
        started.Compiler.OneLieForAll <- false
        started)
