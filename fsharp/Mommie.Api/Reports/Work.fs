namespace Mommie.Api

open System
open System.Threading
open System.Threading.Tasks

/// Work that does not ask by itself whether it is still wanted.
[<AbstractClass; Sealed>]
type Work =

    /// A deeply nested program recurses deeply; address space is all that an unused stack costs.
    static member StackBytes = 256 * 1024 * 1024

    /// What `work` computes. Cancelled, it is given up at once with an OperationCanceledException. It may go on in the background until
    /// the process ends, so it must neither print nor write files.
    static member Until<'T>(cancel: CancellationToken, work: Func<'T>) : 'T =
        cancel.ThrowIfCancellationRequested()

        let finished =
            TaskCompletionSource<'T> TaskCreationOptions.RunContinuationsAsynchronously

        let run () =
            try
                finished.SetResult(work.Invoke())
            with e ->
                finished.SetException e

        Thread(run, Work.StackBytes, IsBackground = true).Start()
        finished.Task.WaitAsync(cancel).GetAwaiter().GetResult()

    /// The same for work that notices `cancel` and then returns what it has. It is given up only three seconds later.
    static member Finishing<'T>(cancel: CancellationToken, work: Func<'T>) : 'T =
        use abandon = new CancellationTokenSource()
        use _ = cancel.Register(fun () -> abandon.CancelAfter(TimeSpan.FromSeconds 3.0))
        Work.Until(abandon.Token, work)
