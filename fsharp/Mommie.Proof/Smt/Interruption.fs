/// Stops work that has no other occasion to look at a time limit: a traversal of a term, or a solver's search.
module Mommie.Proof.Interruption

open System.Threading

/// The token of a run's current phase.
[<Sealed>]
type Signal(first: CancellationToken) =
    member val Token: CancellationToken = first with get, set

let private current: AsyncLocal<Signal option> = AsyncLocal()

/// Runs the work, and the threads that it starts, under the signal.
let under (signal: Signal) (work: unit -> 'a) : 'a =
    let outer = current.Value
    current.Value <- Some signal

    try
        work ()
    finally
        current.Value <- outer

/// Raises OperationCanceledException if the current phase has to stop.
let poll () : unit =
    current.Value |> Option.iter _.Token.ThrowIfCancellationRequested()

/// Runs blocking work. If the phase has to stop, `abort` is called from another thread, and OperationCanceledException is raised.
let blocking (abort: unit -> unit) (work: unit -> 'a) : 'a =
    let token = current.Value |> Option.fold (fun _ -> _.Token) CancellationToken.None
    token.ThrowIfCancellationRequested()

    try
        use _ = token.Register abort
        work ()
    finally
        token.ThrowIfCancellationRequested()
