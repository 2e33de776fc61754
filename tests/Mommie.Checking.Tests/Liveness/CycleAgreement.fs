/// The search for fair cycles against its reference, on random graphs. Those of generated programs seldom have long cycles.
module Mommie.Checking.Tests.CycleAgreement

open System
open Expecto
open Mommie.Core.Semantics.Value
open Mommie.Checking.Liveness
open Mommie.Checking.Liveness.Formula
open Mommie.Testing
open Mommie.Seeding

let private atoms: int = 3
let private duties: int = 3

/// A state is one integer, whose bits are the truths of the atoms.
let private conditions: Condition[] =
    Array.init atoms (fun bit -> fun state -> (state[0].Number >>> bit) &&& 1L = 1L)

let private randomGraph (random: Random) : ReferenceGraph.Graph =
    let size = 1 + random.Next 12

    let edge (_: int) : ReferenceGraph.Edge =
        {
            Target = random.Next size
            Does = random.Next(-1, duties)
            Untimely = random.Next 8 = 0
        }

    {
        States = Array.init size (fun _ -> [| ofInt (random.NextInt64(1L <<< atoms)) |])
        Initial = 1 + random.Next(min 2 size)
        Edges = Array.init size (fun _ -> Array.init (random.Next 4) edge)
        Owed = Array.init size (fun _ -> [| 0 .. duties - 1 |] |> Array.filter (fun _ -> random.Next 4 > 0))
        Duties = [||]
        Fired = Map.empty
        Cut = false
        Stopped = None
    }

let private flattened (graph: ReferenceGraph.Graph) : Graph.Graph =
    let edge (e: ReferenceGraph.Edge) : Graph.Edge =
        Graph.Edge(e.Target, e.Does, e.Untimely)

    {
        States = Graph.listed graph.States
        Initial = graph.Initial
        Edges = Rows.ofSeq (Array.map (Array.map edge) graph.Edges)
        Owed = Rows.ofSeq graph.Owed
        Duties = graph.Duties
        Fired = graph.Fired
        Cut = graph.Cut
        Stopped = graph.Stopped
    }

let rec private randomFormula (random: Random) (depth: int) : Formula =
    let inner () : Formula = randomFormula random (depth - 1)

    match (if depth = 0 then 0 else random.Next 7) with
    | 0 -> Formula.Atom(random.Next atoms, random.Next 2 = 0)
    | 1 -> Formula.And(inner (), inner ())
    | 2 -> Formula.Or(inner (), inner ())
    | 3
    | 4 -> Formula.Always(inner ())
    | _ -> Formula.Eventually(inner ())

/// The length of the cycle that both find, or -1.
let private compareOne (seed: int) : int =
    let random = Random seed
    let graph = randomGraph random
    let accepting = automaton (randomFormula random 3)
    Expect.equal (Cycles.onFairRuns (flattened graph)) (ReferenceCycles.onFairRuns graph) "fair runs"
    let expected = ReferenceCycles.find graph conditions accepting
    Expect.equal (Cycles.find (flattened graph) conditions accepting) expected "the lasso"
    expected |> Option.fold (fun _ lasso -> lasso.Cycle.Length) -1

[<Tests>]
let tests: Test =
    testList
        "the liveness engine's cycles"
        [
            oracleTest Campaigns.Engine Tier.quick "are the reference's on random graphs" {
                let lengths = Draw.map 1_000 1 compareOne

                if Seeds.AreFixed then
                    Expect.contains lengths -1 "no lasso"
                    Expect.contains lengths 0 "a run that ends"
                    Expect.isGreaterThan (List.max lengths) 3 "a long cycle"
            }
        ]
