/// What the queries of one thread share.
module internal Mommie.Induction.Sessions

open System
open System.Collections.Generic
open System.Threading
open Mommie.Proof
open Mommie.Proof.Ground
open Mommie.Induction.Terms
open Mommie.Induction.Structures
open Mommie.Induction.Evaluation
open Mommie.Induction.TransitionSystem

/// What all threads share.
[<Sealed>]
type Problem(solver: Solver.ISolver, theory: Obligations.Theory, stop: Interruption.Signal) =
    let system = theory.System
    let queries = ref 0

    member _.Solver: Solver.ISolver = solver
    member _.System: TransitionSystem = system
    member _.Theory: Obligations.Theory = theory
    member _.Sorts: Symbols.Sort list = theory.Sorts
    member _.Signature: Signature = theory.Signature
    member val Universe: Universe = Universe()

    /// set when the time is up or the user interrupts
    member _.Stop
        with get (): CancellationToken = stop.Token
        and set (token: CancellationToken) = stop.Token <- token

    /// for the solver's random choices
    member val Seed: uint32 = 0u with get, set
    member _.Queries: int = queries.Value
    member _.NextQuery() : int = Interlocked.Increment &queries.contents

    member this.Compiler(isPartial: bool) : Compiler =
        Compiler(system.Program, this.Universe, isPartial)

let cached (table: Dictionary<'key, 'a>) (make: unit -> 'a) (key: 'key) : 'a =
    match table.TryGetValue key with
    | true, known -> known
    | _ ->
        let made = make ()
        table[key] <- made
        made

/// A solver and compiled formulas. Both are renewed now and then, which bounds their memory.
[<Sealed>]
type Session(problem: Problem) =
    let queriesPerSolver = 100
    let searches = Dictionary<Term * Guessing, Query>(HashIdentity.Structural)
    let probes = Dictionary<Term, Probe * Term list>()
    let mutable solver: IIncremental option = None
    let mutable uses = 0
    let mutable lastStop: CancellationToken = CancellationToken.None

    member _.Problem: Problem = problem

    /// The next `Solver()` starts a new one.
    member _.Discard() : unit =
        solver |> Option.iter _.Dispose()
        solver <- None
        uses <- 0
        searches.Clear()
        probes.Clear()

    /// A solver without assertions.
    member this.Solver() : IIncremental =
        // An interrupted solver cannot be used again.
        if uses >= queriesPerSolver || lastStop.IsCancellationRequested then
            this.Discard()

        lastStop <- problem.Stop
        uses <- uses + 1

        match solver with
        | Some running -> running.Reset()
        | None -> solver <- Some(Incremental.start problem.Solver problem.Signature Solver.defaultLimit problem.Seed)

        solver.Value

    /// The assignments in a partial structure that may satisfy a closed formula's outermost existential quantifier.
    member _.Witnesses(formula: Term, structure: Structure, most: int, guessing: Guessing) : Assignment list =
        let body =
            if formula.Op.IsExists then
                formula.Arguments[0]
            else
                formula

        let compile () : Query =
            let compiler = problem.Compiler true
            compiler.Guessing <- guessing
            Query(compiler, boundBy formula.Op, body)

        (cached searches compile (formula, guessing)).Solutions(structure, most)

    /// A test for the members of a ground quorum, and the conjuncts of membership.
    member _.Membership(quorum: Term) : Probe * Term list =
        let make () : Probe * Term list =
            Probe(problem.Compiler true, boundBy quorum.Op, [| quorum.Arguments[0] |]), Counting.conditionsOf quorum

        cached probes make quorum

    interface IDisposable with
        member this.Dispose() : unit = this.Discard()

/// Runs the work with every session at once, each on a thread of its own, and raises the first exception.
let onEach (sessions: Session list) (work: Session -> unit) : unit =
    let stackSize = 64 * 1024 * 1024

    let errors =
        Collections.Concurrent.ConcurrentQueue<Runtime.ExceptionServices.ExceptionDispatchInfo>()

    let guarded (session: Session) () : unit =
        try
            work session
        with error ->
            errors.Enqueue(Runtime.ExceptionServices.ExceptionDispatchInfo.Capture error)

    let threads =
        [
            for session in sessions -> Thread(ThreadStart(guarded session), stackSize, IsBackground = true)
        ]

    threads |> List.iter _.Start()
    threads |> List.iter _.Join()
    errors |> Seq.iter _.Throw()

/// Applies the work to every item, on all sessions.
let mapOn (sessions: Session list) (work: Session -> 'a -> 'b) (items: 'a list) : 'b list =
    let queue = Collections.Concurrent.ConcurrentQueue(List.indexed items)
    let results = Array.zeroCreate<'b> items.Length

    let rec drain (session: Session) : unit =
        match queue.TryDequeue() with
        | true, (index, item) ->
            session.Problem.Stop.ThrowIfCancellationRequested()
            results[index] <- work session item
            drain session
        | _ -> ()

    onEach sessions drain
    List.ofArray results
