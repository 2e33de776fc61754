/// Divides a time limit among jobs, so that one that never ends does not take the time of the others.
module internal Mommie.Api.Timeshare

open System
open System.Threading

/// A job's result, and its slice of time if that has stopped it.
type Sliced<'a> =
    {
        Result: 'a
        StoppedAfter: TimeSpan option
    }

/// Runs a job for at most `slice`. It returns early if it is cancelled, and `isOpen` says whether more time could change its result.
let within
    (isOpen: 'a -> bool)
    (cancel: CancellationToken)
    (slice: TimeSpan)
    (job: CancellationToken -> 'a)
    : Sliced<'a> =
    let hasStarted = not cancel.IsCancellationRequested
    use own = CancellationTokenSource.CreateLinkedTokenSource cancel
    own.CancelAfter(TimeSpan.FromMilliseconds(Math.Clamp(slice.TotalMilliseconds, 0.0, float Int32.MaxValue)))
    let clock = Diagnostics.Stopwatch.StartNew()
    let result = job own.Token

    {
        Result = result
        StoppedAfter =
            if hasStarted && own.IsCancellationRequested && isOpen result then
                Some(min slice clock.Elapsed)
            else
                None
    }

/// Runs the jobs in turn. `share` gives the next one's slice, from the number that are still to run in this round. A stopped job starts
/// again in a further round, if the others have left it twice its time.
let all
    (isOpen: 'a -> bool)
    (cancel: CancellationToken)
    (share: int -> TimeSpan)
    (jobs: (CancellationToken -> 'a)[])
    : Sliced<'a>[] =
    let results =
        jobs
        |> Array.mapi (fun i job -> within isOpen cancel (share (jobs.Length - i)) job)

    let rec retry () : unit =
        let stopped =
            [ 0 .. jobs.Length - 1 ]
            |> List.filter (fun i -> results[i].StoppedAfter.IsSome)

        let mutable hasRetried = false

        for position, i in List.indexed stopped do
            let slice = share (stopped.Length - position)

            if
                slice > 2.0 * results[i].StoppedAfter.Value
                && not cancel.IsCancellationRequested
            then
                results[i] <- within isOpen cancel slice jobs[i]
                hasRetried <- true

        if hasRetried then
            retry ()

    retry ()
    results
