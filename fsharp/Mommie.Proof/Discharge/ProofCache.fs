/// Many obligations at once: those that say the same but for names are solved once, the others side by side on all cores.
/// What comes out is in the order of what went in, and the same as one after the other and whatever was solved before.
module internal Mommie.Proof.ProofCache

open System
open System.Collections.Concurrent
open System.Collections.Generic
open System.Threading
open System.Threading.Tasks
open Mommie.Proof.Smt
open Mommie.Proof.Solver
open Mommie.Proof.Sites
open Mommie.Proof.Vocabulary
open Mommie.Proof.Obligation
open Mommie.Proof.ObligationParts
open Mommie.Proof.ObligationScripts
open Mommie.Proof.Discharge

/// What a solver established, told by position, so that it is told in the names of every obligation that says the same.
type private Solved =
    | Nothing
    | Known of verdict: Verdict * core: int list * answers: (int * int) list * premisesSatisfiable: bool

let private byPosition (s: Script) (o: Outcome) : Solved =
    match o with
    | NotApplicable -> Nothing
    | Decided(verdict, core, answers, satisfiable) ->
        let core = core |> List.map _.Symbol |> Set.ofList

        Known(
            verdict,
            s.Guards
            |> List.indexed
            |> List.filter (fun (_, g) -> Set.contains g.Symbol core)
            |> List.map fst,
            s.Dimensions
            |> List.indexed
            |> List.choose (fun (k, d) ->
                Map.tryFind d.Name answers
                |> Option.map (fun key -> k, d.Choices |> List.findIndex (fun c -> c.Key = key))),
            satisfiable
        )

let private inNames (s: Script) (solved: Solved) : Outcome =
    match solved with
    | Nothing -> NotApplicable
    | Known(verdict, core, answers, satisfiable) ->
        let guards = Array.ofList s.Guards
        let dimensions = Array.ofList s.Dimensions

        Decided(
            verdict,
            core |> List.map (fun k -> guards[k]),
            answers
            |> List.map (fun (k, c) ->
                let d = dimensions[k]
                d.Name, d.Choices[c].Key)
            |> Map.ofList,
            satisfiable
        )

/// Obligations of one deployment that say the same but for names.
type private Class(key: string, place: int, first: Obligation) =
    member _.Key = key
    /// its place among the deployment's
    member _.Place = place
    /// the first of them, with its whole script
    member _.First = first
    member val Solved = Nothing with get, set
    /// the text of the first, once it is asked for
    member val Text = "" with get, set

// What a script says, as a digest: a text is some ten thousand characters, and many deployments are kept of one session.
let private keyOf (applies: string option) (s: Script) =
    (if applies.IsSome then "a\n" else "-\n") + canonical tag s
    |> System.Text.Encoding.UTF8.GetBytes
    |> System.Security.Cryptography.SHA256.HashData
    |> Convert.ToHexString

/// An obligation and what became of it.
type Discharged =
    {
        Obligation: Obligation
        Outcome: Outcome
        /// the text that the solver was given, and the place in the list of the obligation whose text it is
        Text: string
        First: int
    }

// An obligation that is solved as another needs its names alone.
let private namesOnly (o: Obligation) : Obligation =
    { o with
        Script =
            { o.Script with
                Functions = []
                Macros = []
                Assertions = []
                Dimensions =
                    o.Script.Dimensions
                    |> List.map (fun d ->
                        { d with
                            Choices = d.Choices |> List.map (fun c -> { c with Formula = True })
                        })
            }
    }

let private parallel' (cancel: CancellationToken) (n: int) (work: int -> unit) =
    if n = 1 then
        work 0
    elif n > 1 then
        try
            Parallel.For(
                0,
                n,
                ParallelOptions(MaxDegreeOfParallelism = Environment.ProcessorCount, CancellationToken = cancel),
                work
            )
            |> ignore
        with :? AggregateException as e when e.InnerExceptions.Count > 0 ->
            raise e.InnerExceptions[0]

// Whether an outcome is a proof, whose text is the one that was solved.
let private proves (outcome: Outcome) =
    match outcome with
    | Decided(Proved, _, _, _) -> true
    | Decided _
    | NotApplicable -> false

// Nothing was found out, and nothing may be taken for granted.
let private unsolved = Known(Undecided "the work was interrupted", [], [], true)

/// Solves obligations and remembers what it solved, over all deployments that it is given, on any number of threads. Once it is
/// cancelled, what was solved is told and the rest is undecided; where nothing was solved yet, it ends with an exception.
type Bench(solver: ISolver, limit: uint32, cancel: CancellationToken) =
    let whole = ConcurrentDictionary<string, Solved>()
    let verdicts = ConcurrentDictionary<string, Solved>()

    let solveOne depth (key: string) (applies: string option) (script: Script) =
        let solve () =
            if cancel.IsCancellationRequested then
                unsolved
            else
                byPosition script (solve solver limit depth applies script)

        match whole.TryGetValue key, depth with
        | (true, s), _ -> s
        | _, Whole ->
            let s = solve ()
            whole[key] <- s
            s
        | _, VerdictAlone ->
            match verdicts.TryGetValue key with
            | true, s -> s
            | _ ->
                let s = solve ()
                verdicts[key] <- s
                s

    // A refutation is one if it can happen: whether it does with the members that there are, and in which cluster.
    let complete depth (clusters: Completion.Clusters) (o: Obligation) : Outcome * Script =
        let ask script =
            inNames script (solveOne depth (keyOf (guardOf o) script) (guardOf o) script)

        let isRefuted outcome =
            match outcome with
            | Decided(Refuted, _, _, _) -> true
            | Decided _
            | NotApplicable -> false

        let inCluster () =
            Completion.scenes clusters o |> Seq.map ask |> Seq.tryFind isRefuted

        let shown () =
            inCluster ()
            |> Option.defaultWith (fun () ->
                if Completion.stands clusters o.Script then
                    Decided(Refuted, [], Map.empty, true)
                else
                    Decided(Undecided(Completion.notShown clusters), [], Map.empty, true))

        let settled =
            Completion.narrowings clusters.Context o.Script
            |> Seq.map (fun narrowed -> ask narrowed, narrowed)
            |> Seq.tryFind (fst >> isRefuted >> not)

        match settled with
        // With the members that there are, it is about nobody: there is no second issuer, say.
        | Some(Decided(_, _, _, false), _) when not clusters.Instances.Value.IsEmpty ->
            inCluster () |> Option.defaultValue NotApplicable, o.Script
        | Some result -> result
        | None -> shown (), o.Script

    // Whether the line of an obligation about numbers matches anything that is published.
    let isConcerned (clusters: Completion.Clusters) (o: Obligation) =
        match o.Applies with
        | Always
        | Under _ -> true
        | Where script ->
            let asked =
                { o with
                    Applies = Under applies.Symbol
                    Script = script
                }

            match solveOne VerdictAlone (keyOf (guardOf asked) script) (guardOf asked) script with
            | Nothing -> false
            | Known(Refuted, _, _, _) -> fst (complete VerdictAlone clusters asked) <> NotApplicable
            | Known _ -> true

    // How many sites are put into words at once: enough for all cores, few enough to hold.
    let atOnce = 64

    /// Whether nothing more is solved.
    member _.IsCancelled = cancel.IsCancellationRequested

    /// What ends the work.
    member _.Cancel = cancel

    /// All obligations of a deployment, `perSite` those of one site.
    member _.All
        (depth: Depth, clusters: Completion.Clusters, perSite: Site -> Obligation list, sites: Site list)
        : Discharged list =
        let entries = List<struct (Obligation * Class * (Site * int))>()
        let classes = Dictionary<string, Class>()

        for some in List.chunkBySize atOnce sites do
            let some = Array.ofList some
            let made = Array.zeroCreate<(Obligation * string)[]> some.Length

            parallel' cancel some.Length (fun k ->
                made[k] <-
                    perSite some[k]
                    |> List.map (fun o -> o, keyOf (guardOf o) o.Script)
                    |> Array.ofList)

            for site, os in Array.zip some made do
                for n, (o, key) in Array.indexed os do
                    match classes.TryGetValue key with
                    | true, c -> entries.Add(struct (namesOnly o, c, (site, n)))
                    | _ ->
                        let c = Class(key, entries.Count, o)
                        classes[key] <- c
                        entries.Add(struct (o, c, (site, n)))

        let fresh = classes.Values |> Array.ofSeq
        cancel.ThrowIfCancellationRequested()

        parallel' CancellationToken.None fresh.Length (fun k ->
            fresh[k].Solved <- solveOne depth fresh[k].Key (guardOf fresh[k].First) fresh[k].First.Script)

        // Scripts that were dropped are made anew, those of a site together.
        let again = ConcurrentDictionary<Site, Lazy<Obligation[]>>(HashIdentity.Reference)

        let whole (o: Obligation) site n =
            if List.isEmpty o.Script.Functions then
                again.GetOrAdd(site, fun _ -> lazy (Array.ofList (perSite site))).Value[n]
            else
                o

        // Of those that are refuted each is completed by itself: who is there depends on the roles it is about.
        let completed = Array.zeroCreate<(Outcome * Script) option> entries.Count

        parallel' CancellationToken.None entries.Count (fun k ->
            let struct (o, c, (site, n)) = entries[k]

            match c.Solved with
            | Known(Refuted, _, _, _) ->
                completed[k] <-
                    try
                        Some(complete depth clusters (whole o site n))
                    with :? OperationCanceledException ->
                        Some(inNames o.Script unsolved, o.Script)
            | Known _
            | Nothing -> ())

        let concerned = Array.create entries.Count true

        parallel' CancellationToken.None entries.Count (fun k ->
            let struct (o, _, _) = entries[k]

            concerned[k] <-
                try
                    isConcerned clusters o
                with :? OperationCanceledException ->
                    true)

        [
            for k, struct (o, c, _) in Seq.indexed entries do
                // It is the text of the first obligation of this deployment that says it.
                if c.Text = "" && not cancel.IsCancellationRequested then
                    c.Text <- Smt.text c.First.Script

                match completed[k] with
                | _ when not concerned[k] ->
                    {
                        Obligation = o
                        Outcome = NotApplicable
                        Text = c.Text
                        First = c.Place
                    }
                | Some(outcome, script) when not (obj.ReferenceEquals(script, o.Script)) && proves outcome ->
                    {
                        Obligation = o
                        Outcome = outcome
                        Text = Smt.text script
                        First = k
                    }
                | other ->
                    {
                        Obligation = o
                        Outcome =
                            other
                            |> Option.map fst
                            |> Option.defaultWith (fun () -> inNames o.Script c.Solved)
                        Text = c.Text
                        First = c.Place
                    }
        ]
