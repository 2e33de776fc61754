/// The lemmas of a well-known argument that fits the program, with which a proof is tried before any wider search.
module internal Mommie.Induction.Sketches

open Mommie.Induction.Terms
open Mommie.Induction.TransitionSystem

/// No sample violates its lemmas.
type Sketch =
    {
        Ballots: Ballots.Argument list
        /// about ballots and tokens
        Lemmas: Term list
        /// about collected answers, which serve any argument
        Aids: Term list
    }

let none: Sketch = { Ballots = []; Lemmas = []; Aids = [] }

/// `holds` tests a formula on the samples.
let sketchOf (system: TransitionSystem) (holds: Term -> bool) : Sketch =
    let ballots = Ballots.argumentsOf system |> List.filter (_.Main >> holds)
    let others = ballots |> List.collect _.Others |> List.distinct |> List.filter holds

    {
        Ballots = ballots
        Lemmas = (ballots |> List.map _.Main) @ others @ Tokens.lemmasOf system holds
        Aids = List.filter holds (Collectors.lemmasOf system @ Provenance.fixedKeys system)
    }
