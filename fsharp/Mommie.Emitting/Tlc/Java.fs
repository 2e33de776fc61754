/// Processes of Java.
module internal Mommie.Checking.Tlc.Java

open System
open System.Diagnostics
open System.IO
open System.Text
open System.Threading
open Mommie.Checking.Tlc.Invocation
open Mommie.Checking.Tlc.Tools

let private stop (java: Process) =
    try
        java.Kill true
    with
    | :? InvalidOperationException
    | :? ComponentModel.Win32Exception -> ()

/// A directory for what Java keeps for a while: TLC leaves an empty one behind at each run.
[<Sealed>]
type private Temporary() =
    let made = Directory.CreateTempSubdirectory "mommie-java-"
    member _.Path = made.FullName

    interface IDisposable with
        member _.Dispose() =
            try
                made.Delete true
            with :? IOException ->
                ()

/// Starts Java; `line` is called with what it says, line by line.
let private start
    (tools: Tools)
    (temporary: Temporary)
    (directory: string)
    (arguments: string list)
    (line: string -> unit)
    : Process =
    let start = ProcessStartInfo tools.Java
    start.WorkingDirectory <- directory
    start.RedirectStandardOutput <- true
    start.RedirectStandardError <- true
    start.StandardOutputEncoding <- Encoding.UTF8
    start.StandardErrorEncoding <- Encoding.UTF8
    // macOS has no such mechanism.
    start.KillOnParentExit <- not (OperatingSystem.IsMacOS())
    // Java reads the names of files, and writes its messages, in the encoding of its surroundings, which may be none.
    start.Environment["LC_ALL"] <- "C.UTF-8"

    for a in $"-Djava.io.tmpdir={temporary.Path}" :: arguments do
        start.ArgumentList.Add a

    let java = new Process(StartInfo = start)
    let gate = obj ()

    let receive (e: DataReceivedEventArgs) =
        match e.Data with
        | null -> ()
        | text -> lock gate (fun () -> line text)

    java.OutputDataReceived.Add receive
    java.ErrorDataReceived.Add receive
    java.Start() |> ignore
    java.BeginOutputReadLine()
    java.BeginErrorReadLine()
    java

/// Runs TLC in one process; gives its exit code, None when it was cancelled.
let run (options: TlcOptions) (tools: Tools) (directory: string) (arguments: string list) (line: string -> unit) =
    use temporary = new Temporary()
    use java = start tools temporary directory arguments line
    use _ = options.Cancel.Register(fun () -> stop java)
    java.WaitForExit()

    if options.Cancel.IsCancellationRequested then
        None
    else
        Some java.ExitCode

/// Runs a server and its workers. Where all workers started here have ended and the server has not, it would wait for ever, unless others are to join:
/// it is stopped, and `lost` is called with what the workers said last. Gives the server's exit code, None when it was cancelled.
let distribute
    (options: TlcOptions)
    (d: Distribution)
    (tools: Tools)
    (directory: string)
    (server: string list)
    (worker: string list)
    (line: string -> unit)
    (lost: string -> unit)
    =
    use temporary = new Temporary()

    if d.Host = loopback then
        use source =
            nonNull (Reflection.Assembly.GetExecutingAssembly().GetManifestResourceStream launcher)

        use copy = File.Create(Path.Combine(directory, launcher))
        source.CopyTo copy

    use java = start tools temporary directory server line
    let said = Array.create d.Workers ""

    let workers =
        List.init d.Workers (fun i ->
            start tools temporary directory worker (fun text ->
                if text.Trim() <> "" then
                    said[i] <- text.Trim()))

    use _ =
        options.Cancel.Register(fun () ->
            stop java
            List.iter stop workers)

    try
        let mutable waiting = true

        while waiting do
            if java.WaitForExit 200 then
                waiting <- false
            elif d.Workers > 0 && workers |> List.forall _.HasExited then
                // A server that has finished tells the workers to end, and then ends itself.
                if not (java.WaitForExit 10_000) then
                    lost (said |> Array.distinct |> String.concat "; ")
                    stop java

                waiting <- false

        java.WaitForExit()

        for w in workers do
            w.WaitForExit 3_000 |> ignore
    finally
        for w in workers do
            stop w
            w.Dispose()

    if options.Cancel.IsCancellationRequested then
        None
    else
        Some java.ExitCode
