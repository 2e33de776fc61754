/// Which numbers of a group a function of the state tells apart: far fewer than there are.
module internal Mommie.Checking.Memoisation.Projection

open System.Collections.Generic
open System.Threading
open Mommie.Checking.Encoding.ReadKeys
open Mommie.Checking.Memoisation.Partition

/// What a function that asks these questions tells apart. Shared by all threads; where it asks more, another one is needed.
[<Sealed; AllowNullLiteral>]
type Projection(questions: ReadKey[], width: int) =
    let several = questions |> Array.exists (fun q -> q.Group < 0)

    let partitions: Partition[] =
        Array.init width (fun g ->
            match questions |> Array.filter (fun q -> q.Group = g) with
            | [||] -> null
            | reads -> Partition(g, reads))

    let shapes = Dictionary<int[], int>(byContent)

    member _.Questions = questions

    /// The class of a number of a group: the function says the same with two numbers of one class.
    member _.Class(group: int, number: int) : int =
        if several then
            number
        else
            match partitions[group] with
            | null -> 0
            | partition -> partition.Class number

    /// Whether two numbers of a group are in different classes.
    member this.Distinguishes(group: int, a: int, b: int) : bool =
        this.Class(group, a) <> this.Class(group, b)

    /// Identifies the set of classes of some numbers of a group: twice the class if there is only one, otherwise an odd number.
    member this.Shape(group: int, numbers: int[]) : int =
        match numbers |> Array.map (fun n -> this.Class(group, n)) |> Array.distinct with
        | [| only |] -> 2 * only
        | classes ->
            Array.sortInPlace classes

            lock shapes (fun () ->
                shapes.TryAdd(classes, 2 * shapes.Count + 1) |> ignore
                shapes[classes])

/// What functions tell apart as far as they have asked until now; made once for the threads that ask for it. `asked` says how much has been asked.
[<Sealed>]
type CurrentProjection(width: int, asked: unit -> int, questions: unit -> ReadKey seq) =
    let gate = obj ()
    let mutable latest: Projection * int = Projection([||], width), -1

    let refresh () =
        lock gate (fun () ->
            let now = asked ()
            let known = fst latest
            let reads = questions () |> Seq.collect _.Inner |> Seq.distinct |> Array.ofSeq

            // Reads are only ever added.
            if reads.Length = known.Questions.Length then
                Volatile.Write(&latest, (known, now))
            else
                Volatile.Write(&latest, (Projection(reads, width), now))

            latest)

    member _.Asked = asked ()

    /// What is told apart, and how much had been asked when that was found.
    member _.Projection() : Projection * int =
        let known = Volatile.Read(&latest)
        if snd known = asked () then known else refresh ()

    /// Covers every evaluation that has finished.
    member this.Current: Projection = fst (this.Projection())

/// Numbers of one group to choose from, the first of them that of a state. For one thread.
[<Sealed; AllowNullLiteral>]
type Choices(numbers: int[]) =
    let mutable shapedBy: Projection = null
    let mutable shape = -1

    member _.Numbers = numbers

    /// `Projection.Shape` of the numbers.
    member _.Shape(projection: Projection, group: int) : int =
        if not (obj.ReferenceEquals(shapedBy, projection)) then
            shape <- projection.Shape(group, numbers)
            shapedBy <- projection

        shape
