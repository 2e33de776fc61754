/// Reduction *lazy*: what firings that are put off lead to from a state, and whether they can be put off there (docs/internals/semantics.md).
///
/// What is reachable by late firings of all is within the product of the tails (`Closure`), if each is made with the others as far advanced as they get.
module internal Mommie.Checking.Reductions.Deferral

open System.Collections.Generic
open Mommie.Checking
open Mommie.Checking.Memoisation.Outcome
open Mommie.Checking.Memoisation.Successors
open Mommie.Checking.Reductions.Closure
open Mommie.Checking.Reductions.Commutation

/// What follows late firings from a state.
[<RequireQualifiedAccess>]
type Ahead =
    /// no late firing is possible
    | Nothing
    /// the closures, in the order of `SharedClosures.Owners`, and the successors by steps that deferred firings do not commute with
    | Closures of Analysis[] * early: List<Change>
    /// these transitions cannot be late
    | Blamed of Set<Deferrable.Name>

let private alike (a: Successors) (b: Successors) =
    obj.ReferenceEquals(a, b)
    || (a.Changes.Length = b.Changes.Length
        && a.Failures.Length = b.Failures.Length
        && areAmong b.Changes a.Changes)

/// Finds what follows late firings. One per thread.
[<Sealed>]
type Deferral(shared: SharedClosures, generator: SuccessorGenerator) =
    let store = shared.Store
    let finder = ClosureFinder(shared, generator)
    let advanced: int[] = Array.zeroCreate store.Layout.Width
    // By owner: whether something was advanced since its tail was made that the tail may depend on.
    let behind: bool[] = shared.Owners |> Array.map (fun _ -> false)
    let analyser = Analyser(shared, generator)
    // By state of the closure being analysed.
    let steps: Successors[] = Array.zeroCreate (longest + 1)

    let namesOf (moves: int seq) =
        moves |> Seq.filter shared.IsLate |> Seq.map shared.NameOf |> Set.ofSeq

    let firedIn (tails: Closure seq) =
        tails
        |> Seq.collect (fun t -> t.Fired |> Seq.map (fun (struct (m, _)) -> m))
        |> namesOf

    // Takes the tails, those that the state shows at once, to those with the others as far advanced as they get (`advanced`); what cannot be late.
    let settle (vector: int[]) (tails: Closure[]) : Set<Deferrable.Name> =
        let mutable blamed: Set<Deferrable.Name> = Set.empty
        let mutable rounds = 0
        let mutable settled = false

        let advance (t: Closure) =
            if t.Blamed.Length > 0 then
                blamed <- Set.union blamed (namesOf t.Blamed)
            elif t.Last < 0 then
                blamed <- Set.union blamed (firedIn [ t ])
            elif advanced[t.Group] <> t.Last then
                let before = advanced[t.Group]
                advanced[t.Group] <- t.Last

                for i in 0 .. tails.Length - 1 do
                    if i <> t.Owner && not behind[i] then
                        behind[i] <- finder.Distinguishes(i, t.Group, before, t.Last, vector)

        System.Array.Copy(vector, advanced, vector.Length)
        System.Array.Clear behind

        for t in tails do
            advance t

        while not settled && blamed.IsEmpty do
            settled <- true
            rounds <- rounds + 1

            if rounds > longest then
                blamed <- firedIn tails

            for i in 0 .. tails.Length - 1 do
                if behind[i] then
                    settled <- false
                    behind[i] <- false
                    let g = tails[i].Group
                    let last = advanced[g]
                    advanced[g] <- vector[g]
                    let t = finder.Closure(i, advanced)
                    advanced[g] <- last
                    tails[i] <- t
                    advance t

        blamed

    // Fills `steps` from the states of a closure, with the others fully advanced; false if one has too many successors.
    let listSteps (t: Closure) : bool =
        let last = advanced[t.Group]
        let mutable few = true

        for i in 0 .. t.States.Length - 1 do
            if few then
                advanced[t.Group] <- t.States[i]
                steps[i] <- generator.Few(shared.Owners[t.Owner].Main, advanced)
                few <- not (isNull steps[i])

        advanced[t.Group] <- last
        few

    // Checks independence and commutation for the closures that `settle` found.
    let analyse (tails: Closure[]) (here: Closure[]) (main: Successors[]) : Ahead =
        let analyses: Analysis[] = Array.zeroCreate tails.Length
        let follow = List<Change>()
        let mutable blamed: Set<Deferrable.Name> = Set.empty

        for t in tails do
            let isListed = listSteps t

            // What others publish late must not show.
            if not (isListed && alike steps[0] main[t.Owner]) then
                blamed <- Set.union blamed (firedIn tails)

            if isListed then
                let analysis = analyser.Analyse(t, steps)
                analyses[t.Owner] <- analysis

                if analysis.Refused.Length > 0 then
                    blamed <- Set.union blamed (namesOf analysis.Refused)

                for e in analysis.Early do
                    // Of the others `First` says that what they lead to is reached otherwise.
                    if Array.contains e.After here[t.Owner].States then
                        follow.Add e.Change
                    elif not e.First then
                        blamed <- Set.union blamed (namesOf [ e.Late ])

        if blamed.IsEmpty then
            Ahead.Closures(analyses, follow)
        else
            Ahead.Blamed blamed

    /// The tails that the state shows at once, each with the others as they are.
    member _.Here(vector: int[]) : Closure[] =
        Array.init shared.Owners.Length (fun i -> finder.Closure(i, vector))

    /// What the moves of an owner that are not late lead to.
    member _.Main(owner: int, vector: int[]) : Successors =
        generator.Successors(shared.Owners[owner].Main, vector)

    /// What follows with the others as far advanced as they get. `here` are the tails of `Here`, `main` is what `Main` gives for each owner. Nothing is put off where
    /// that leads to states with more successors than are made at once.
    member _.Of(vector: int[], here: Closure[], main: Successors[]) : Ahead =
        if here |> Array.forall (fun t -> t.States.Length = 1 && t.Blamed.Length = 0) then
            Ahead.Nothing
        elif Array.exists generator.IsCrowded main then
            Ahead.Blamed(namesOf (here |> Seq.collect _.Blamed) + firedIn here)
        else
            let tails = Array.copy here
            let blamed = settle vector tails

            if blamed.IsEmpty then
                analyse tails here main
            else
                Ahead.Blamed blamed
