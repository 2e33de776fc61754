/// TLC's output for texts that it has already checked in this clone, in artifacts/tlc. Delete that to ask again.
module Mommie.Testing.TlcCache

open System
open System.IO
open System.Security.Cryptography
open System.Text
open Mommie.Checking.Tlc

/// TLC's exit code and lines.
type Answer = int * string list

/// The clone in which the tests were built.
let root: string =
    let rec above (folder: DirectoryInfo | null) : string =
        match folder with
        | null -> failwith "no folder above the tests holds Mommie.sln"
        | folder when File.Exists(Path.Combine(folder.FullName, "Mommie.sln")) -> folder.FullName
        | folder -> above folder.Parent

    above (DirectoryInfo AppContext.BaseDirectory)

let private directory: string = Path.Combine(root, "artifacts", "tlc")

/// A hash of the texts and of their boundaries.
let hash (texts: string list) : string =
    use hash = IncrementalHash.CreateHash HashAlgorithmName.SHA256

    for text in texts do
        let bytes = Encoding.UTF8.GetBytes text
        hash.AppendData(BitConverter.GetBytes bytes.Length)
        hash.AppendData bytes

    Convert.ToHexStringLower(hash.GetHashAndReset(), 0, 16)

/// Development builds of TLC share version numbers, so the jar's contents identify it.
let private versionOf: string -> string =
    Fixture.memoize (File.ReadAllBytes >> SHA256.HashData >> Convert.ToHexString)

/// Whether the answer is a fact about the text: success, a violation (10 to 14) or an evaluation error (75 to 77).
/// A JVM that was killed or ran out of memory says nothing about it.
let private isConclusive ((exit, lines): Answer) : bool =
    let lacksMemory (line: string) : bool =
        line.Contains "OutOfMemory" || line.Contains "ran out of memory"

    (exit = 0 || (exit >= 10 && exit <= 14) || (exit >= 75 && exit <= 77))
    && not (List.exists lacksMemory lines)

let private store (path: string) ((exit, lines): Answer) : unit =
    let unfinished = $"{path}.{Guid.NewGuid()}"
    Directory.CreateDirectory directory |> ignore
    File.WriteAllLines(unfinished, string exit :: lines)
    File.Move(unfinished, path, overwrite = true)

/// The answer of this jar to these arguments and files. `ask` runs TLC, and gives None if that was stopped.
let reuse (jar: string) (texts: string list) (ask: unit -> Answer option) : Answer option =
    let path = Path.Combine(directory, hash (versionOf jar :: texts))

    match
        if File.Exists path then
            List.ofArray (File.ReadAllLines path)
        else
            []
    with
    | exit :: lines -> Some(int exit, lines)
    | [] ->
        let answer = ask ()
        answer |> Option.filter isConclusive |> Option.iter (store path)
        answer

/// The texts that stand for a run on these files, which are given by name and contents.
let textsOf (arguments: string list) (files: (string * string) list) : string list =
    arguments @ List.collect (fun (name, text) -> [ name; text ]) files
