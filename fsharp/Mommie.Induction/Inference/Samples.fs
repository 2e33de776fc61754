/// Reachable states, which refute false lemmas long before a proof of them would fail.
module internal Mommie.Induction.Samples

open System
open System.Diagnostics
open System.Threading
open Mommie.Induction.Structures

/// A batch takes some tens of megabytes.
let private mostBatches: int = 8

/// Further batches get one part in so many of the time of a search.
let private timeShare: float = 6.0

/// When the second batch is due. Most proofs are over by then.
let private firstDue: TimeSpan = TimeSpan.FromSeconds 1.5

/// `draw` gives the batch with a number. The longer a search lasts, the more batches it has.
[<Sealed>]
type Samples(draw: int -> Lazy<Structure>[]) =
    let first = lazy (draw 0)
    let clock = Stopwatch.StartNew()
    let drawing = obj ()
    let mutable later: Lazy<Structure>[] = [||]
    let mutable batches = 1
    let mutable due = firstDue
    let mutable useful: Structure list = []

    /// The states that have refuted a guess before are tried first.
    let tryAmong (pick: Structure -> 'a option) (states: Lazy<Structure> seq) : 'a option =
        let remember (structure: Lazy<Structure>) : 'a option =
            let found = pick structure.Value

            if found.IsSome then
                useful <- structure.Value :: useful

            found

        List.tryPick pick useful
        |> Option.orElseWith (fun () -> Seq.tryPick remember states)

    member _.Count: int = first.Value.Length + later.Length

    /// Draws a batch if one is due, and no other thread is drawing it. A search that began without samples gets none.
    member _.Replenish() : unit =
        if Monitor.TryEnter drawing then
            try
                if clock.Elapsed >= due && batches < mostBatches && first.Value.Length > 0 then
                    let began = clock.Elapsed
                    later <- Array.append later (draw batches)
                    batches <- batches + 1
                    due <- began + (clock.Elapsed - began) * timeShare
            finally
                Monitor.Exit drawing

    /// Tries the states from the given index on.
    member _.TryPick(start: int, most: int, pick: Structure -> 'a option) : 'a option =
        tryAmong pick (Seq.append first.Value later |> Seq.skip start |> Seq.truncate most)

    /// Tries so many states, and as many of the later ones, which are rarer.
    member _.Screen(most: int, pick: Structure -> 'a option) : 'a option =
        tryAmong pick (Seq.append (Seq.truncate most later) (Seq.truncate most first.Value))

/// Whether the first batch satisfies a closed formula.
let satisfy (problem: Sessions.Problem) (samples: Samples) (formula: Terms.Term) : bool =
    let query = Evaluation.Query(problem.Compiler false, [], Formulas.neg formula)

    let violation (structure: Structure) : Evaluation.Assignment option =
        problem.Stop.ThrowIfCancellationRequested()
        List.tryHead (query.Solutions(structure, 1))

    samples.TryPick(0, Int32.MaxValue, violation).IsNone

/// For a proof whose lemmas are given.
let none () : Samples = Samples(fun _ -> [||])
