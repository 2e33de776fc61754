/// The contents of a checkpoint: a breadth-first search, serialised.
module internal Mommie.Checking.Search.Snapshot

open System
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Reductions
open Mommie.Checking.Search.Visited
open Mommie.Checking.Search.Frontier
open Mommie.Checking.Search.Request
open Mommie.Checking.Search.Worker
open Mommie.Checking.Search.SearchState

// What a checkpoint holds of a fault; those of failing steps are not kept.
let private writeFault (out: IO.BinaryWriter) (fault: Fault option) =
    match fault with
    | Some f ->
        out.Write(if f.Kind = FaultKind.Inside then 1 else 2)
        out.Write f.State
        out.Write f.Parent
        Checkpoint.writeNumbers out (ReadOnlySpan f.Vector)
    | None -> out.Write 0

let private readFault (from: IO.BinaryReader) : Fault option =
    match from.ReadInt32() with
    | 0 -> None
    | kind ->
        let state = from.ReadUInt64()
        let parent = from.ReadUInt64()

        Some
            {
                Kind = (if kind = 1 then FaultKind.Inside else FaultKind.Outside)
                State = state
                Parent = parent
                Vector = Checkpoint.readNumbers from
            }

let private writeAttempt (out: IO.BinaryWriter) (attempt: Attempt) : unit =
    out.Write attempt.Deferred.Count

    for role, transition in attempt.Deferred do
        out.Write role
        out.Write transition

    out.Write attempt.UsesSymmetry
    out.Write attempt.SkipsPlacements
    out.Write attempt.DropsDead
    out.Write attempt.UsesBags

/// Reads the attempt, which comes first in a checkpoint.
let readAttempt (from: IO.BinaryReader) : Attempt =
    let deferred: Deferrable.Name list =
        [
            for _ in 1 .. from.ReadInt32() do
                let role = from.ReadString()
                role, from.ReadString()
        ]

    let usesSymmetry = from.ReadBoolean()
    let skipsPlacements = from.ReadBoolean()
    let dropsDead = from.ReadBoolean()

    {
        Deferred = set deferred
        UsesSymmetry = usesSymmetry
        SkipsPlacements = skipsPlacements
        DropsDead = dropsDead
        UsesBags = from.ReadBoolean()
    }

/// What the report's warnings come from: the vacuity checks, the notes on lies, and the sample of states.
let private writeFindings (out: IO.BinaryWriter) (s: SearchState) : unit =
    out.Write s.Common.Completed

    for isMet in s.Common.Exercise.Met do
        out.Write isMet

    StoredNotes.write out s.Request.Started.World.Plan

    let sampled =
        s.Workers |> Seq.collect _.Sample.States |> Seq.sortBy fst |> Array.ofSeq

    out.Write sampled.Length

    for fingerprint, vector in sampled do
        out.Write fingerprint
        Checkpoint.writeNumbers out (ReadOnlySpan vector)

let private readFindings (from: IO.BinaryReader) (s: SearchState) : unit =
    s.Common.Completed <- from.ReadBoolean()
    s.Common.Exercise.Met <- [ for _ in s.Common.Exercise.Met -> from.ReadBoolean() ]
    StoredNotes.read from s.Request.Started.World.Plan

    for _ in 1 .. from.ReadInt32() do
        let fingerprint = from.ReadUInt64()
        s.First.Sample.Add(fingerprint, Checkpoint.readNumbers from)

let private writeVisited (out: IO.BinaryWriter) (visited: Visited) =
    out.Write visited.Count

    visited.Each(fun fingerprint entry ->
        out.Write fingerprint
        out.Write entry)

let private readVisited (from: IO.BinaryReader) (visited: Visited) =
    for _ in 1L .. from.ReadInt64() do
        let fingerprint = from.ReadUInt64()
        visited.Restore(fingerprint, from.ReadUInt64())

let private remaining (s: SearchState) : Chunk[] =
    Array.append (s.Level |> Array.filter (fun chunk -> not (isNull chunk))) s.Aside.Chunks

let private write (s: SearchState) (out: IO.BinaryWriter) : unit =
    writeAttempt out (attemptOf s.Request)
    out.Write s.Turn.After
    out.Write s.Turn.Number
    out.Write s.IsTurnDue
    out.Write s.Depth
    out.Write(total s _.Distinct)
    out.Write(total s _.Generated)
    out.Write(s.Workers.Exists(fun w -> w.Cut))

    for m in 0 .. s.Common.Moves.Moves.Length - 1 do
        out.Write(total s (fun w -> w.Fired[m]))

    writeFault out s.Fault
    writeFindings out s
    let values = Checkpoint.ValueWriter out

    for g in 0 .. s.Width - 1 do
        let interner = s.Common.Store.Interner g
        let count = interner.Count
        out.Write count

        for n in 0 .. count - 1 do
            values.Write(interner.Value n)

    writeVisited out s.Common.Visited
    s.Common.Counted |> Option.iter (writeVisited out)

    let writeChunks (chunks: Chunk[]) =
        out.Write chunks.Length

        for chunk in chunks do
            let inMemory = chunk.Numbers.Length > 0
            chunk.Load s.Spill

            Checkpoint.writeNumbers
                out
                (ReadOnlySpan(chunk.Numbers, chunk.From * s.Width, (chunk.Count - chunk.From) * s.Width))

            if not inMemory then
                chunk.Store s.Spill

    writeChunks (remaining s)
    writeChunks (s.Pending |> Seq.collect _.Chunks |> Array.ofSeq)

/// Writes a checkpoint, if one is requested and the search can be resumed from here.
let save (s: SearchState) : unit =
    gatherFaults s

    let keepable =
        match s.Fault with
        | None -> true
        | Some f -> f.Kind = FaultKind.Inside || f.Kind = FaultKind.Outside

    match s.Request.Checkpoint with
    | Some(path, _) when keepable && not s.Common.Torn && s.Common.Blamed.IsEmpty ->
        match Checkpoint.save path s.Request.Identity.Value (write s) with
        | Ok() -> s.SinceSaved.Restart()
        | Error reason -> s.Common.Stop $"the checkpoint {path} could not be written: {reason}"
    | _ -> s.SinceSaved.Restart()

/// Reads what follows the attempt into a search that has not started.
let readRest (s: SearchState) (from: IO.BinaryReader) : unit =
    let after = from.ReadInt64()

    s.Turn <-
        {
            After = after
            Number = from.ReadInt32()
        }

    s.IsTurnDue <- from.ReadBoolean()
    s.Depth <- from.ReadInt32()
    s.First.Distinct <- from.ReadInt64()
    s.Common.Count s.First.Distinct |> ignore
    s.First.Generated <- from.ReadInt64()
    s.First.Cut <- from.ReadBoolean()

    for m in 0 .. s.Common.Moves.Moves.Length - 1 do
        s.First.Fired[m] <- from.ReadInt64()

    s.Fault <- readFault from
    readFindings from s
    let values = Checkpoint.ValueReader from

    for g in 0 .. s.Width - 1 do
        for _ in 1 .. from.ReadInt32() do
            s.Common.Store.Interner(g).Number(values.Read()) |> ignore

    readVisited from s.Common.Visited
    s.Common.Counted |> Option.iter (readVisited from)

    let readChunks () =
        Array.init (from.ReadInt32()) (fun _ ->
            let numbers = Checkpoint.readNumbers from
            let chunk = Chunk s.Width
            Array.blit numbers 0 chunk.Numbers 0 numbers.Length
            chunk.Count <- numbers.Length / s.Width

            for i in 0 .. chunk.Count - 1 do
                s.First.Recall(Array.sub numbers (i * s.Width) s.Width)

            chunk)

    s.Level <- readChunks ()

    for chunk in readChunks () do
        for i in 0 .. chunk.Count - 1 do
            s.Pending[0].Add(Array.sub chunk.Numbers (i * s.Width) s.Width)
