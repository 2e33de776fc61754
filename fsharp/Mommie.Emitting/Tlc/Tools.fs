/// Where TLC and Java are.
module Mommie.Checking.Tlc.Tools

open System
open System.IO
open System.IO.Compression
open System.Text
open System.Text.RegularExpressions
open Mommie.Core.Text

/// What running TLC needs.
type Tools = { Jar: string; Java: string }

/// Where tla2tools.jar was looked for, in order.
let places (given: string option) : string list =
    let environment =
        match Environment.GetEnvironmentVariable "MOMMIE_TLA2TOOLS" with
        | null
        | "" -> []
        | path -> [ path ]

    let home = Environment.GetFolderPath Environment.SpecialFolder.UserProfile

    match given with
    | Some path -> [ path ]
    | None -> environment @ [ Path.Combine(home, ".mommie", "tla2tools.jar") ]

/// A file, or the jar in a directory.
let private jarAt (path: string) =
    // TLC runs in another directory than this process.
    let path = Path.GetFullPath path

    if File.Exists path then
        Some path
    else
        let inside = Path.Combine(path, "tla2tools.jar")
        if File.Exists inside then Some inside else None

/// The Java that runs TLC.
let java () : string option =
    let name = if OperatingSystem.IsWindows() then "java.exe" else "java"

    let fromHome =
        match Environment.GetEnvironmentVariable "JAVA_HOME" with
        | null
        | "" -> []
        | home -> [ Path.Combine(home, "bin", name) ]

    let path =
        match Environment.GetEnvironmentVariable "PATH" with
        | null -> ""
        | path -> path

    fromHome
    @ (path.Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
       |> Array.map (fun d -> Path.Combine(d, name))
       |> List.ofArray)
    |> List.tryFind File.Exists

/// What was found, or what is missing and where to get it. `looked`: where the jar was looked for.
let internal judge (looked: string list) (jar: string option) (java: string option) : Result<Tools, Diagnostic list> =
    match jar, java with
    | Some jar, Some java -> Ok { Jar = jar; Java = java }
    | _ ->
        Error
            [
                if jar.IsNone then
                    yield
                        Diagnostic.error
                            "MOM5201"
                            Span.none
                            ("tla2tools.jar was not found; looked for " + String.concat ", " looked)
                        |> Diagnostic.withMend
                            "Download tla2tools.jar of release 1.7.4 (TLC 2.19) from https://github.com/tlaplus/tlaplus/releases. Save it as ~/.mommie/tla2tools.jar, or give its path with --tla2tools or MOMMIE_TLA2TOOLS."
                if java.IsNone then
                    yield
                        Diagnostic.error
                            "MOM5202"
                            Span.none
                            "java was not found in JAVA_HOME or on the PATH; TLC needs Java 11 or later"
                        |> Diagnostic.withMend "Run `mommie doctor` to see how to install Java on this system."
            ]

/// The entry of a jar as text, byte for byte.
let private entry (jar: string) (name: string) : string option =
    use archive = ZipFile.OpenRead jar

    match archive.GetEntry name with
    | null -> None
    | entry ->
        use content = entry.Open()
        use copy = new MemoryStream()
        content.CopyTo copy
        Some(Encoding.Latin1.GetString(copy.ToArray()))

/// The version of TLC in a jar, and whether it is one that works: 2.19 is the first that was tried. Since 2026 builds that are no release are named by their date.
let version (jar: string) : (string * bool) option =
    try
        let found (name: string) (pattern: string) =
            entry jar name
            |> Option.map (fun text -> Regex.Match(text, pattern))
            |> Option.filter _.Success

        let built = found "META-INF/MANIFEST.MF" @"Build-TimeStamp: (\d{4}-\d\d-\d\d)"

        match found "tlc2/TLCGlobals.class" @"Version (\d+)\.(\d+)", built with
        | Some v, _ ->
            let major, minor = int v.Groups[1].Value, int v.Groups[2].Value
            let date = built |> Option.map (fun b -> $", built {b.Groups[1].Value}")
            Some($"{major}.{minor}" + Option.defaultValue "" date, (major, minor) >= (2, 19))
        | None, Some b -> Some(b.Groups[1].Value, true)
        | None, None -> None
    with
    | :? IOException
    | :? UnauthorizedAccessException
    | :? InvalidDataException -> None

/// The jar in the usual places, or where it is said to be.
let jar (given: string option) : string option = places given |> List.tryPick jarAt

/// Finds TLC and Java. `given`: what --tla2tools says.
let find (given: string option) : Result<Tools, Diagnostic list> =
    judge (places given) (jar given) (java ())

/// Whether the jar's distributed mode can work: its set of fingerprints must be an object that workers on other machines can call. Since February 2026 the
/// developers' builds have one that is not (a worker then ends with NotSerializableException), which the constants of the class show.
let distributes (jar: string) : bool =
    match entry jar "tlc2/tool/fp/FPSet.class" with
    | None -> false
    | Some text -> text.Contains "java/rmi/server/UnicastRemoteObject"
