/// What TLC said, kept in tests/cases/tlc: its answer is a fact about a text, and starting it takes a second. TLC runs for a text that it was not asked
/// about (or not this version of it); then ./test.sh --update keeps the answer. A campaign uses the whole output instead, from TlcCache.
module Mommie.Checking.Tests.TlcAnswers

open System
open System.Collections.Generic
open System.IO
open System.Text.RegularExpressions
open System.Threading
open Expecto
open Mommie.Core.Tla
open Mommie.Checking.Result
open Mommie.Checking.Tlc
open Mommie.Testing
open Mommie.Seeding

/// An answer: the version of TLC, the hash of what it was asked, its exit code and lines.
type private Answer =
    {
        Version: string
        Asked: string
        Exit: int
        Lines: string list
    }

let private gate = obj ()
let private files = Dictionary<string, SortedDictionary<string, Answer>>()

let private path suite =
    Path.Combine(TlaEmission.root, "tests", "cases", "tlc", suite + ".txt")

let private heading = Regex @"^== (.+)$"

let private load suite =
    let answers = SortedDictionary<string, Answer> StringComparer.Ordinal

    let rec sections (lines: string list) =
        match lines with
        | title :: facts :: rest ->
            let said = rest |> List.takeWhile (fun line -> not (heading.IsMatch line))
            let facts = facts.Split ' '

            answers[heading.Match(title).Groups[1].Value] <-
                {
                    Version = facts[0]
                    Asked = facts[1]
                    Exit = int facts[2]
                    Lines = said
                }

            sections (List.skip said.Length rest)
        | _ -> ()

    if File.Exists(path suite) then
        sections (List.ofArray (File.ReadAllLines(path suite)))

    answers

let private answersOf suite =
    match files.TryGetValue suite with
    | true, known -> known
    | _ ->
        let found = load suite
        files[suite] <- found
        found

let private keep suite name answer =
    lock gate (fun () ->
        let answers = answersOf suite
        answers[name] <- answer

        let text =
            [
                for KeyValue(name, a) in answers do
                    $"== {name}"
                    $"{a.Version} {a.Asked} {a.Exit}"
                    yield! a.Lines
            ]

        Directory.CreateDirectory(Path.GetDirectoryName(path suite) |> string) |> ignore
        File.WriteAllText(path suite, String.concat "\n" text + "\n"))

let private version =
    lazy
        (match Tools.find None with
         | Ok tools -> Tools.version tools.Jar |> Option.map (fun (v, _) -> v.Replace(" ", ""))
         | Error _ -> None)

/// What TLC says of texts: its exit code and the lines that matter. `ask` runs it, and gives None where it was stopped.
let said suite name (texts: string list) (ask: Tools.Tools -> (int * string list) option) : (int * string list) option =
    let asked = TlcCache.hash texts

    let kept =
        lock gate (fun () ->
            match (answersOf suite).TryGetValue name with
            | true, a when a.Asked = asked && version.Value |> Option.forall ((=) a.Version) -> Some(a.Exit, a.Lines)
            | _ -> None)

    match kept, TlaChecker.tryFind () with
    | Some answer, _ when Seeds.AreFixed -> Some answer
    | Some _, None -> skiptest "needs tla2tools.jar or everystate"
    | None, None ->
        failtest
            $"TLC was not asked about {name} as it is, and is not here. With it, ./test.sh --update keeps its answer."
    | _, Some tools ->
        match ask tools with
        | None -> None
        | Some(exit, lines) ->
            if kept.IsNone && Tier.isUpdating && not (TlaChecker.isEverystate tools) then
                keep
                    suite
                    name
                    {
                        Version = Option.defaultValue "unknown" version.Value
                        Asked = asked
                        Exit = exit
                        Lines = lines
                    }
            elif kept.IsNone && Seeds.AreFixed then
                eprintfn "TLC was asked about %s: ./test.sh --update keeps its answer" name

            Some(exit, lines)

let private chatter =
    Regex @"^(Parsing file|Semantic processing of|Linting of) |^\s*$"

let private clock = Regex @" at \(?\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\)?"

/// The lines that tell the report something, but for what TLC says on the way, and when.
let private telling (lines: string seq) : string list =
    let report = Output.empty ()

    let state () =
        (report.Generated, report.Distinct, report.Depth, report.Finished),
        (report.Violated, report.Temporal, report.Trace.Count, report.TraceDone, report.Errors.Count)

    let kept = List<string>()
    let current = List<string>()

    let reader =
        Output.Reader(
            (fun message ->
                // Progress, which depends on the clock.
                if message.Code <> 2200 then
                    let before = state ()
                    Output.receive report message

                    if state () <> before then
                        kept.AddRange current),
            (fun line ->
                if not (chatter.IsMatch line) then
                    kept.Add line)
        )

    for line in lines do
        if line.StartsWith "@!@!@STARTMSG" then
            current.Clear()

        current.Add line
        reader.Line line

    kept |> Seq.map (fun line -> clock.Replace(line, "")) |> List.ofSeq

/// Options of Java's for runs that mostly start: an archive of the classes that TLC loads saves a third of that. Java does without where it cannot be made.
let quickly =
    lazy
        (let directory = (Directory.CreateTempSubdirectory "mommie-tlc-").FullName
         AppDomain.CurrentDomain.ProcessExit.Add(fun _ -> Directory.Delete(directory, true))
         let archive = Path.Combine(directory, "tlc.jsa")
         let options = [ "-XX:+UseSerialGC"; "-XX:TieredStopAtLevel=1"; "-Xshare:auto" ]

         let small =
             Programs.typed (Programs.program "" "" "  VAR Int n <- 0;" "FORALL r IN R : r.n == 0" "R = {a};")

         match Emit.emit small [] "T.mommie", Tools.find None with
         | Ok e, Ok tools ->
             Tlc.check
                 { Invocation.defaults with
                     Workers = Some 1
                     Java = $"-XX:ArchiveClassesAtExit={archive}" :: options
                 }
                 tools
                 e.Models.Head
             |> ignore
         | _ -> ()

         $"-XX:SharedArchiveFile={archive}" :: options)

/// The files of a module as TLC reads them: comments only say where a MODEL stands.
let private uncommented (emitted: Emit.ModelEmission) : string list =
    emitted.Files
    |> List.collect (fun (name, text) -> [ name; Regex.Replace(text, @"(?m)^\\\*.*\n", "") ])

let private concluded (emitted: Emit.ModelEmission) (exit: int option) (lines: string list) : ModelResult =
    let report = Output.empty ()
    let reader = Output.Reader(Output.receive report, report.Loose.Add)
    List.iter reader.Line lines
    Tlc.conclude emitted report exit

let private argumentsOf (options: Invocation.TlcOptions) (emitted: Emit.ModelEmission) : string list =
    Invocation.alone { options with Java = [] } { Jar = ""; Java = "" } "" None emitted.Root

/// TLC's output for an emitted module; or what it had found when it was stopped, after so many seconds.
let private ask
    (limit: float option)
    (options: Invocation.TlcOptions)
    (tools: Tools.Tools)
    (emitted: Emit.ModelEmission)
    : Result<TlcCache.Answer, ModelResult> =
    let partial = ref None

    let run () : TlcCache.Answer option =
        let java, lines = quickly.Value, List<string>()

        use late =
            match limit with
            | Some seconds -> new CancellationTokenSource(TimeSpan.FromSeconds seconds)
            | None -> new CancellationTokenSource()

        let result, exit =
            Tlc.listen
                lines.Add
                { options with
                    Java = java
                    Cancel = late.Token
                }
                tools
                emitted

        partial.Value <- Some result
        exit |> Option.map (fun code -> code, List.ofSeq lines)

    match TlcCache.reuse tools.Jar (TlcCache.textsOf (argumentsOf options emitted) emitted.Files) run with
    | Some answer -> Ok answer
    | None -> Error(Option.get partial.Value)

/// TLC's result for a module whose answer is not committed, and whether it was stopped before it ended.
let checkUnrecorded
    (limit: float option)
    (options: Invocation.TlcOptions)
    (tools: Tools.Tools)
    (emitted: Emit.ModelEmission)
    : ModelResult * bool =
    match ask limit options tools emitted with
    | Ok(exit, lines) -> concluded emitted (Some exit) lines, false
    | Error partial -> partial, true

/// What TLC makes of an emitted module, as `ask` has it, and whether it was stopped before it ended.
let check suite name limit (options: Invocation.TlcOptions) (emitted: Emit.ModelEmission) : ModelResult * bool =
    let mutable stopped = None
    let texts = argumentsOf options emitted @ uncommented emitted

    let run tools =
        match ask limit options tools emitted with
        | Ok(code, lines) -> Some(code, telling lines)
        | Error result ->
            stopped <- Some result
            None

    match said suite name texts run with
    | None -> stopped.Value, true
    | Some(exit, lines) -> concluded emitted (Some exit) lines, false

let private sharedJvm: Lazy<ResidentTlc.Jvm> =
    lazy
        (let jvm = new ResidentTlc.Jvm(TlaChecker.find ())
         AppDomain.CurrentDomain.ProcessExit.Add(fun _ -> (jvm :> IDisposable).Dispose())
         jvm)

/// TLC's result from a resident JVM; None if it needs more CPU time than the limit.
let checkIn
    (jvm: ResidentTlc.Jvm)
    (limit: TimeSpan)
    (options: Invocation.TlcOptions)
    (emitted: Emit.ModelEmission)
    : ModelResult option =
    let arguments =
        Invocation.alone options jvm.Tools "states" None emitted.Root
        |> List.skipWhile ((<>) "tlc2.TLC")
        |> List.tail

    jvm.Run(limit, emitted.Files, arguments)
    |> Option.map (fun (exit, lines) -> concluded emitted (Some exit) lines)

/// TLC's result from a JVM that a campaign's cases share; None if it needs over five seconds, which merits its own.
let checkSmall (options: Invocation.TlcOptions) (emitted: Emit.ModelEmission) : ModelResult option =
    lock sharedJvm (fun () -> checkIn sharedJvm.Value (TimeSpan.FromSeconds 5.0) options emitted)
