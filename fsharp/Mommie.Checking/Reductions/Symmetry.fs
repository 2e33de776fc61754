/// Reduction *symmetry*: states that differ by an exchange of principals, or of values of an opaque type, that nothing tells apart are one state.
///
/// docs/internals/semantics.md says why, and under which conditions.
module internal Mommie.Checking.Reductions.Symmetry

open System.Collections.Generic
open System.Threading
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start
open Mommie.Checking.Encoding.Layout
open Mommie.Checking.Memoisation.TrackedView
open Mommie.Checking.Reductions.Renaming

/// Up to this many permutations, trying all of them from tables is faster than sorting.
let private mostTabulated: int = 24

/// Every expression of the program and the MODEL, subexpressions included.
let private expressions (world: World) : Expr list =
    Walk.visited (fun visitor ->
        Walk.program visitor world.Program
        Walk.model visitor world.Model)

/// The sets of principals and of opaque values that occur in values of the type.
let rec private inside (world: World) (seen: Set<string>) (t: Type) : Type list =
    match t with
    | TRole _
    | TOpaque _
    | TPrincipal -> [ TSet t ]
    | TRecord r
    | TPart(r, _) ->
        if seen.Contains r then
            []
        else
            world.Records[r].Fields
            |> List.collect (fun f -> inside world (seen.Add r) f.Type)
    | TSet t
    | TSeq t
    | TDigest t
    | TOption t -> inside world seen t
    | TMap(k, v) -> inside world seen k @ inside world seen v
    | Holding ts -> ts |> List.collect (inside world seen)
    | _ -> []

/// The principals and opaque values that some expression names.
let named (world: World) : Set<string> =
    expressions world
    |> Seq.choose (fun e ->
        match e.Node with
        | PrincipalAtom n
        | OpaqueAtom(_, n) -> Some n
        | _ -> None)
    |> Seq.append (Openings.actors world.Model)
    |> Set.ofSeq

/// The sets of values within which nothing tells one from another, each of at least two.
let classes (world: World) : Value list list =
    let all = expressions world
    let named = named world

    // FOREACH over a set tries some orders, to see whether they matter: where there are many, not all.
    let visited =
        world.Program.Nodes
        |> List.collect Walk.nodeStatements
        |> List.choose (fun s ->
            match s.Node with
            | ForEach(_, source, _) when source.Type.IsTSet -> Some source.Type
            | _ -> None)
        |> List.collect (inside world Set.empty)

    // What ORDER ranks.
    let ranked =
        all
        |> List.choose (fun e ->
            match e.Node with
            | BuiltinCall(Builtin.Order, args) -> Some(args |> List.map _.Type)
            | _ -> None)
        |> List.concat
        |> List.append visited

    let ranksAll =
        ranked
        |> List.exists (fun t ->
            match t with
            | TSet(TRole _)
            | TSet(TOpaque _) -> false
            | _ -> true)

    let rolesOf (p: Value) =
        world.Roles
        |> Map.toList
        |> List.filter (fun (_, members) -> contains members p)
        |> List.map fst

    let isRanked (p: Value) =
        rolesOf p |> List.exists (fun r -> List.contains (TSet(TRole r)) ranked)

    let principals =
        world.Principals
        |> List.ofArray
        |> List.filter (fun p -> not (named.Contains p.Text) && not (isRanked p))
        |> List.groupBy rolesOf
        |> List.map snd

    // Values of two types that look alike are left alone.
    let occurs (v: Value) =
        world.Carriers
        |> Map.toList
        |> List.sumBy (fun (_, values) ->
            values
            |> Array.filter (fun w -> w.Text = v.Text || w.Number = v.Number && Value.Same(w, v))
            |> Array.length)

    let opaque =
        world.Carriers
        |> Map.toList
        |> List.filter (fun (o, _) -> not (List.contains (TSet(TOpaque o)) ranked))
        |> List.map (fun (_, values) ->
            values
            |> List.ofArray
            |> List.filter (fun v -> not (named.Contains v.Text) && occurs v = 1))

    if ranksAll then
        []
    else
        principals @ opaque |> List.filter (fun c -> c.Length >= 2)

/// The types of the values in `classes`.
let permutedTypes (world: World) : Type list =
    let moved = List.concat (classes world)

    let hasMoved (values: Value seq) : bool =
        values |> Seq.exists (fun v -> List.contains v moved)

    [
        if hasMoved world.Principals then
            TPrincipal
        for KeyValue(role, members) in world.Roles do
            if hasMoved members.Items then
                TRole role
        for KeyValue(opaque, values) in world.Carriers do
            if hasMoved values then
                TOpaque opaque
    ]

let rec private arrangements (items: 'a list) : 'a list list =
    match items with
    | [] -> [ [] ]
    | _ ->
        items
        |> List.indexed
        |> List.collect (fun (i, x) -> arrangements (List.removeAt i items) |> List.map (fun rest -> x :: rest))

/// Whether the classes have few enough permutations to tabulate.
let private isSmall (classes: Value list list) : bool =
    classes
    |> List.collect (fun c -> [ 1 .. c.Length ])
    |> List.fold (fun product n -> min (product * n) (mostTabulated + 1)) 1
    <= mostTabulated

/// The exchanges but the one that changes nothing: where each value moved goes.
let private exchanges (classes: Value list list) : Dictionary<Value, Value>[] =
    classes
    |> List.fold
        (fun (made: (Value * Value) list list) c ->
            arrangements c
            |> List.collect (fun image -> made |> List.map (fun pairs -> List.zip c image @ pairs)))
        [ [] ]
    |> List.map (List.filter (fun (a, b) -> not (Value.Same(a, b))))
    |> List.filter (fun pairs -> not pairs.IsEmpty)
    |> List.map (fun pairs ->
        let d = Dictionary<Value, Value>()

        for a, b in pairs do
            d[a] <- b

        d)
    |> Array.ofList

/// One exchange, on the groups of a state. Shared by all threads.
[<Sealed>]
type Exchange(store: Store, moved: Dictionary<Value, Value>) =
    let layout = store.Layout

    // Where a group goes.
    let images = layout.Groups |> Array.map (fun g -> layout.Image(g, exchange moved))

    // By group, by number: the number of the image plus 1. A lost write is found again.
    let numbers: int[][] = layout.Groups |> Array.map (fun _ -> [||])

    member _.Image(group: int) = images[group]

    /// The number in the image of the group.
    member _.Number(group: int, number: int) : int =
        let known = Volatile.Read(&numbers[group])
        let n = if number < known.Length then known[number] else 0

        if n > 0 then
            n - 1
        else
            let value = store.Interner(group).Value number |> Array.map (exchange moved)
            let image = store.Interner(images[group]).Number value

            lock numbers (fun () ->
                if number >= numbers[group].Length then
                    let more = Array.zeroCreate (max 64 (2 * (number + 1)))
                    Array.blit numbers[group] 0 more 0 numbers[group].Length
                    Volatile.Write(&numbers[group], more)

                numbers[group].[number] <- image + 1)

            image

/// Whether every permutation maps the placements to the placements. Swaps of neighbours generate them all.
let preserves (classes: Value list list) (placements: (Value * Value) list) : bool =
    let all = HashSet<Value>(placements |> List.map (fun (b, c) -> tuple [| b; c |]))

    classes
    |> List.collect List.pairwise
    |> List.forall (fun (a, b) ->
        let swap = Dictionary<Value, Value>(dict [ a, b; b, a ])
        all |> Seq.forall (exchange swap >> all.Contains))

/// The orbits of placements under the permutations, each in the given order.
let orbits (classes: Value list list) (placements: (Value * Value) list) : (Value * Value) list list =
    let moved = set (List.concat classes)

    // A permutation within classes can reach any placement with as many members of each class in each kind of fault.
    let shape (byzantine: Value, crashing: Value) : (Value * int list) list =
        [
            for kind in [ byzantine; crashing; intersect byzantine crashing ] ->
                minus kind moved, [ for c in classes -> List.filter (contains kind) c |> List.length ]
        ]

    placements |> List.groupBy shape |> List.map snd

/// Representatives by canonical labelling, for classes with too many permutations to try.
[<Sealed>]
type private Sorter(store: Store, classes: Value list list) =
    let renamer = Renamer(store, classes |> List.concat |> Array.ofList)

    let colours: int[] =
        classes
        |> List.mapFold (fun start c -> Array.create c.Length start, start + c.Length) 0
        |> fst
        |> Array.concat

    // Blanks the retired statements, which must not influence the order.
    let countedPart (g: Group) (number: int) : int =
        if g.Counted = g.Places.Length then
            number
        else
            let value = Array.copy (store.Interner(g.Index).Value number)
            Array.fill value g.Counted (g.Places.Length - g.Counted) emptySet
            store.Interner(g.Index).Number value

    member _.Sum(v: int[], own: uint64) : uint64 =
        (CanonicalLabelling.canonical renamer colours v own).Sum

    member this.CountedSum(v: int[]) : uint64 =
        let counted = Array.map2 countedPart store.Layout.Groups v
        this.Sum(counted, store.Sum counted)

    member _.Representative(v: int[]) : int[] =
        renamer.Image(v, (CanonicalLabelling.canonical renamer colours v (store.Sum v)).Permutation)

/// The exchanges of a MODEL: a table of `all` of them, or else a `sorter`.
[<Sealed>]
type Symmetry private (store: Store, all: Exchange[], sorter: Sorter option) =
    let width = store.Layout.Width

    let sum (e: Exchange) (v: int[]) counted =
        let mutable sum = 0UL

        for g in 0 .. width - 1 do
            let interner = store.Interner(e.Image g)
            let n = e.Number(g, v[g])

            sum <- sum + (if counted then interner.CountedHash n else interner.Hash n)

        sum

    /// Whether there are exchanges at all.
    member _.Any = all.Length > 0 || sorter.IsSome

    /// The sum of the representative of a vector's orbit, and what `Image` needs to build it (-1: it is the vector). `own`: the vector's sum.
    member _.Canonical(v: int[], own: uint64) : struct (uint64 * int) =
        match sorter with
        | Some sorter ->
            let sorted = sorter.Sum(v, own)
            struct (sorted, (if sorted = own then -1 else 0))
        | None ->
            let mutable least = own
            let mutable which = -1

            for i in 0 .. all.Length - 1 do
                let s = sum all[i] v false

                if s < least then
                    least <- s
                    which <- i

            struct (least, which)

    /// A sum that identifies the orbit of what counts.
    member _.CanonicalCounted(v: int[]) : uint64 =
        match sorter with
        | Some sorter -> sorter.CountedSum v
        | None ->
            let mutable least = store.CountedSum v

            for e in all do
                least <- min least (sum e v true)

            least

    /// The representative that `Canonical` found.
    member _.Image(which: int, v: int[]) : int[] =
        match sorter with
        | Some sorter -> sorter.Representative v
        | None ->
            let e = all[which]
            let image = Array.zeroCreate width

            for g in 0 .. width - 1 do
                image[e.Image g] <- e.Number(g, v[g])

            image

    /// The fingerprint that a state and its images have in common.
    member this.Fingerprint(state: World.State) : uint64 =
        let v = store.Encode state
        let struct (canonical, _) = this.Canonical(v, store.Sum v)
        fingerprintOf canonical

    /// None.
    static member Nothing(store: Store) = Symmetry(store, [||], None)

    /// All of them if they take the placements to the placements, else none.
    static member Of(store: Store, started: Started, placements: (Value * Value) list) =
        let classes = classes started.World

        if not (preserves classes placements) then
            Symmetry.Nothing store
        elif isSmall classes then
            Symmetry(store, exchanges classes |> Array.map (fun moved -> Exchange(store, moved)), None)
        else
            Symmetry(store, [||], Some(Sorter(store, classes)))
