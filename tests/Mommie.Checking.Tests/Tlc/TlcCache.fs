/// Results kept between runs in the directory that MOMMIE_TLC_CACHE names. Without that variable, nothing is kept.
module Mommie.Checking.Tests.TlcCache

open System
open System.IO

let private fileOf (key: string) : string option =
    match Environment.GetEnvironmentVariable "MOMMIE_TLC_CACHE" with
    | null
    | "" -> None
    | directory -> Some(Path.Combine(Directory.CreateDirectory(directory).FullName, key + ".txt"))

/// The lines saved under a key.
let find (key: string) : string list option =
    fileOf key
    |> Option.filter File.Exists
    |> Option.map (File.ReadAllLines >> List.ofArray)

/// Saves lines under a key, atomically, since several processes may share the directory.
let save (key: string) (lines: string list) : unit =
    for file in Option.toList (fileOf key) do
        let partial = $"{file}.{Guid.NewGuid()}"
        File.WriteAllLines(partial, lines)
        File.Move(partial, file, true)
