/// Questions in the order in which evaluations asked them.
module internal Mommie.Checking.Memoisation.ReadSequences

open System.Collections.Generic
open Mommie.Checking.Encoding.ReadKeys

/// Questions in the order in which they were asked, each once. Of a store's sequences the same ones are one object.
[<Sealed; AllowNullLiteral>]
type Sequence(id: int, questions: ReadKey[]) =
    member _.Id = id
    member _.Questions = questions

    /// For each where its class is kept: the group and the column (16 bits each); -1 where it is not.
    member val Places =
        questions
        |> Array.map (fun q ->
            if q.Column >= 0 && q.Column < 65536 && q.Group < 32768 then
                (q.Group <<< 16) ||| q.Column
            else
                -1)

    /// The groups that they are about, as bits (the last stands for all from the 64th on; all of them where one is about several).
    member val Groups =
        questions
        |> Array.fold
            (fun bits q ->
                if q.Group < 0 then
                    System.UInt64.MaxValue
                else
                    bits ||| (1UL <<< min q.Group 63))
            0UL

// Questions in an order, as a key.
let private inOrder =
    let orNone (questions: ReadKey[] | null) =
        match questions with
        | NonNull questions -> questions
        | Null -> [||]

    { new IEqualityComparer<ReadKey[]> with
        member _.Equals(a, b) =
            let a, b = orNone a, orNone b

            a.Length = b.Length
            && (let mutable i = 0

                while i < a.Length && obj.ReferenceEquals(a[i], b[i]) do
                    i <- i + 1

                i = a.Length)

        member _.GetHashCode(a) =
            orNone a |> Array.fold (fun hash q -> hash * 31 + q.Id) 17
    }

/// The sequences of a store, each found once: evaluations ask the same again and again. Shared by all threads.
[<Sealed>]
type Sequences() =
    let gate = obj ()
    let known = Dictionary<ReadKey[], Sequence>(inOrder)

    let intern (questions: ReadKey[]) : Sequence =
        lock gate (fun () ->
            match known.TryGetValue questions with
            | true, s -> s
            | _ ->
                let s = Sequence(known.Count, questions)
                known[questions] <- s
                s)

    /// What was asked.
    member _.Of(asked: List<ReadKey>) : Sequence = intern (asked.ToArray())
