/// Rechecks finished proofs with a second solver.
module Mommie.Induction.Confirmation

open System
open System.Threading
open System.Threading.Tasks
open Mommie.Proof

/// The second solver's opinion of one proof.
[<RequireQualifiedAccess>]
type Opinion =
    | Confirms
    | Unknown of reason: string
    | Contradicts of Claims.Question

// Per proof. A solver that needs longer counts as one that does not know.
let private timeLimit = TimeSpan.FromMinutes 2.0

/// cvc5, unless cvc5 found the proofs.
let secondTo (first: Solver.ISolver) : string =
    if first.Name.Contains("cvc5", StringComparison.OrdinalIgnoreCase) then
        "z3"
    else
        "cvc5"

let private answer (session: Solver.ISession) (question: Claims.Question) : Solver.Answer =
    try
        session.CheckWith question.Text
    with :? InvalidOperationException ->
        // The session was disposed to stop it.
        Solver.Unknown "the solver stopped"

// A later answer may still contradict the proof, so an unknown does not end the questions.
let private judge (session: Solver.ISession) (questions: Claims.Question list) : Opinion =
    (Opinion.Confirms, questions)
    ||> List.fold (fun opinion question ->
        match opinion with
        | Opinion.Contradicts _ -> opinion
        | Opinion.Confirms
        | Opinion.Unknown _ ->
            match answer session question with
            | Solver.Unknown reason -> Opinion.Unknown reason
            | given when (given = Solver.Sat) = question.IsSatisfiable -> opinion
            | _ -> Opinion.Contradicts question)

let private ask
    (solver: Solver.ISolver)
    (cancel: CancellationToken)
    (deadline: CancellationToken)
    (script: Claims.Script)
    : Opinion =
    use stop = Outcome.limited deadline timeLimit
    use session = (Solver.until deadline solver).Open(script.Body, Solver.defaultLimit)
    use _ = stop.Token.Register(fun () -> session.Dispose())

    match judge session script.Questions with
    | Opinion.Unknown _ when cancel.IsCancellationRequested -> Opinion.Unknown "it was interrupted"
    | Opinion.Unknown _ when stop.IsCancellationRequested -> Opinion.Unknown "it ran out of time"
    | opinion -> opinion

/// One opinion per script, from up to `workers` solver processes at a time.
let opinions
    (solver: Solver.ISolver)
    (workers: int)
    (cancel: CancellationToken)
    (limit: TimeSpan)
    (scripts: Claims.Script list)
    : Opinion list =
    use deadline = Outcome.limited cancel limit
    let all = Array.ofList scripts
    let found = Array.create all.Length (Opinion.Unknown "it was not asked")
    let options = ParallelOptions(MaxDegreeOfParallelism = workers)

    Parallel.For(
        0,
        all.Length,
        options,
        fun i ->
            found[i] <-
                if all[i].Questions.IsEmpty then
                    Opinion.Confirms
                else
                    ask solver cancel deadline.Token all[i]
    )
    |> ignore

    List.ofArray found
