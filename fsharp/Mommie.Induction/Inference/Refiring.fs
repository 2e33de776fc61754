/// Finds the transitions that must not fire twice. Lemmas about the fired instances of the others only distract the search.
module internal Mommie.Induction.Refiring

open System.Threading
open Mommie.Core.Model.Tree
open Mommie.Checking

/// The share of the usual random walks that one trial takes.
let private trialPercent: int = 4

/// A second firing may pick another quorum. Few runs show the harm in that, so it is presumed.
let private combinesQuorum (transition: Transition) : bool =
    transition.When |> List.collect _.Fields |> List.exists _.IsMultivalentBind

let private repeating (names: (string * string) list) (program: Program) : Program =
    let change (node: Node) (transition: Transition) : Transition =
        if List.contains (node.Role, transition.Name) names then
            { transition with
                Recurrence = Recurrence.Repeats
                Delay = None
            }
        else
            transition

    { program with
        Nodes =
            [
                for node in program.Nodes ->
                    { node with
                        Transitions = List.map (change node) node.Transitions
                    }
            ]
    }

/// The transitions, by role and name, whose repetition violates a goal in a short search.
let harmful (cancel: CancellationToken) (program: Program) (goals: Refutation.Goal list) : (string * string) list =
    let violates (names: (string * string) list) : bool =
        not (fst (Refutation.quickScaled trialPercent cancel (repeating names program) goals)).IsEmpty

    let presumed, others =
        [
            for node in program.Nodes do
                for transition in node.Transitions do
                    if (Vocabulary.firedSymbol program node transition).IsSome then
                        // The proof of a PROPERTY has to know what each firing has left behind.
                        (combinesQuorum transition || not program.Pursued.IsEmpty), (node.Role, transition.Name)
        ]
        |> List.partition fst

    let names = List.map snd others

    List.map snd presumed
    @ if names.IsEmpty || not (violates names) then
          []
      else
          // Some repetitions do harm only together.
          match names |> List.filter (fun name -> names.Length > 1 && violates [ name ]) with
          | [] -> names
          | found -> found
