/// Many runs of TLC in one JVM (ResidentTlc.java). A small module then takes less than half the CPU time.
module Mommie.Testing.ResidentTlc

open System
open System.Diagnostics
open System.IO
open System.Text
open System.Threading
open Expecto
open Mommie.Checking.Tlc

/// TLC leaves threads behind that keep its classes loaded, so a JVM is replaced after this many runs.
let private runsPerJvm: int = 100

let private exitPrefix: string = "@exit "

let private start (tools: Tools.Tools) (directory: string) : Process =
    let arguments =
        [
            "-XX:+UseSerialGC"
            "-XX:TieredStopAtLevel=1"
            "-Xmx1g"
            "-XX:+UnlockDiagnosticVMOptions"
            "-XX:-BytecodeVerificationRemote"
            "-Duser.language=en"
            "-Duser.country=US"
            $"-Djava.io.tmpdir={directory}"
            Path.Combine(AppContext.BaseDirectory, "ResidentTlc.java")
            tools.Jar
        ]

    let info =
        ProcessStartInfo(
            tools.Java,
            arguments,
            WorkingDirectory = directory,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            StandardOutputEncoding = Encoding.UTF8
        )

    info.Environment["LC_ALL"] <- "C.UTF-8"
    let java = new Process(StartInfo = info)
    java.Start() |> ignore

    if java.StandardOutput.ReadLine() <> "@ready" then
        java.Dispose()
        skiptest "Java cannot run a source file: this test needs a JDK"

    java

/// The lines of one run, and its exit code unless the JVM ended.
let private read (java: Process) : string list * int option =
    let rec next (lines: string list) : string list * int option =
        match java.StandardOutput.ReadLine() with
        | null -> List.rev lines, None
        | line when line.StartsWith(exitPrefix, StringComparison.Ordinal) ->
            List.rev lines, Some(int (line.Substring exitPrefix.Length))
        | line -> next (line :: lines)

    next []

/// Runs TLC. The result is None if the run exceeds the limit, which is CPU time so that load does not decide it.
let private runWithin (limit: TimeSpan) (java: Process) (arguments: string list) : (int * string list) option =
    let deadline = java.TotalProcessorTime + limit
    let isKilled = ref false

    let watch (_: obj | null) : unit =
        try
            if java.TotalProcessorTime > deadline then
                isKilled.Value <- true
                java.Kill()
        with
        | :? InvalidOperationException
        | :? ComponentModel.Win32Exception -> ()

    use _ = new Timer(watch, null, 200, 200)
    java.StandardInput.WriteLine(String.concat "\t" arguments)

    match read java with
    | lines, Some code when not isKilled.Value -> Some(code, lines)
    | lines, _ ->
        java.WaitForExit()
        if isKilled.Value then None else Some(java.ExitCode, lines)

/// everystate starts in milliseconds, so each run has a process. Its limit is wall time.
let private runAlone
    (limit: TimeSpan)
    (tools: Tools.Tools)
    (directory: string)
    (arguments: string list)
    : (int * string list) option =
    use late = new CancellationTokenSource(limit)

    let info =
        ProcessStartInfo(
            tools.Java,
            "tlc2.TLC" :: arguments,
            WorkingDirectory = directory,
            RedirectStandardOutput = true,
            RedirectStandardError = true
        )

    try
        let output =
            Process.RunAndCaptureTextAsync(info, late.Token).GetAwaiter().GetResult()

        Some(output.ExitStatus.ExitCode, List.ofArray (output.StandardOutput.Split '\n'))
    with :? OperationCanceledException ->
        None

/// A JVM that starts on demand, for one thread; or everystate in its place.
[<Sealed>]
type Jvm(tools: Tools.Tools) =
    let directory = (Directory.CreateTempSubdirectory "mommie-tlc-").FullName
    let mutable current: Process option = None
    let mutable runs = 0

    let stop () : unit =
        for java in Option.toList current do
            java.Kill()
            java.WaitForExit()
            java.Dispose()

        current <- None
        runs <- 0

    let running () : Process =
        if runs >= runsPerJvm || current |> Option.exists _.HasExited then
            stop ()

        let java = current |> Option.defaultWith (fun () -> start tools directory)
        current <- Some java
        runs <- runs + 1
        java

    let run (limit: TimeSpan) (files: (string * string) list) (arguments: string list) () : TlcCache.Answer option =
        for name, text in files do
            File.WriteAllText(Path.Combine(directory, name), text)

        try
            if TlaChecker.isEverystate tools then
                runAlone limit tools directory arguments
            else
                runWithin limit (running ()) arguments
        finally
            Array.iter File.Delete (Directory.GetFiles directory)

            for below in Directory.GetDirectories directory do
                Directory.Delete(below, true)

    /// The jar and the Java that it uses.
    member _.Tools: Tools.Tools = tools

    /// TLC's exit code and output for these files (names and texts); None if it needs more CPU time than the limit.
    member _.Run(limit: TimeSpan, files: (string * string) list, arguments: string list) : TlcCache.Answer option =
        TlcCache.reuse tools.Jar (TlcCache.textsOf arguments files) (run limit files arguments)

    interface IDisposable with
        member _.Dispose() =
            stop ()
            Directory.Delete(directory, true)
