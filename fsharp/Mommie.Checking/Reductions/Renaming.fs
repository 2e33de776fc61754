/// Interned group values under permutations and colourings of the interchangeable members.
module internal Mommie.Checking.Reductions.Renaming

open System.Collections.Generic
open System.Threading
open Mommie.Core.Semantics.Mixing
open Mommie.Core.Semantics.Value
open Mommie.Checking.Encoding.Layout
open Mommie.Checking.Memoisation.TrackedView

/// The value with each key of `moved` replaced by its image.
let rec exchange (moved: Dictionary<Value, Value>) (v: Value) : Value =
    if isAbsent v then
        v
    elif v.Items.Length = 0 then
        match moved.TryGetValue v with
        | true, image when v.Kind = Kind.Principal || v.Kind = Kind.Atom -> image
        | _ -> v
    else
        let items = v.Items |> Array.map (exchange moved)

        if Array.forall2 (fun (a: Value) b -> obj.ReferenceEquals(a, b)) items v.Items then
            v
        elif v.Kind = Kind.Set then
            set items
        elif v.Kind = Kind.Map then
            map (Array.init (items.Length / 2) (fun i -> items[2 * i], items[2 * i + 1]))
        else
            Value(v.Kind, v.Number, v.Text, items)

let private combine (a: uint64) (b: uint64) : uint64 =
    scramble (a * 0x9e3779b97f4a7c15UL + b + 1UL)

/// A hash that sees leaves only through `leaf`, and ignores the order of sets and maps, which renaming changes.
let rec private colouredHash (leaf: Value -> uint64) (v: Value) : uint64 =
    if isAbsent v then
        0UL
    elif v.Items.Length = 0 then
        leaf v
    else
        let mutable hash = combine (uint64 v.Kind) (uint64 v.Number)

        for c in v.Text do
            hash <- hash * 31UL + uint64 c

        if v.Kind = Kind.Map then
            for i in 0..2 .. v.Items.Length - 1 do
                hash <- hash + combine (colouredHash leaf v.Items[i]) (colouredHash leaf v.Items[i + 1])
        elif v.Kind = Kind.Set then
            for item in v.Items do
                hash <- hash + scramble (colouredHash leaf item)
        else
            for item in v.Items do
                hash <- combine hash (colouredHash leaf item)

        scramble hash

/// Calls `visit` with each leaf and a hash of its context: the coloured values around it, and its position in them.
let rec private contexts (leaf: Value -> uint64) (visit: Value -> uint64 -> unit) (context: uint64) (v: Value) : unit =
    if isAbsent v then
        ()
    elif v.Items.Length = 0 then
        visit v context
    else
        let inner = combine context (colouredHash leaf v)

        for i in 0 .. v.Items.Length - 1 do
            let position =
                match v.Kind with
                | Kind.Set -> 0UL
                | Kind.Map -> combine (colouredHash leaf v.Items[i ^^^ 1]) (uint64 (i &&& 1))
                | _ -> uint64 i

            contexts leaf visit (combine inner position) v.Items[i]

/// A result for a group value and the labels of the members that occur in it.
[<Sealed; AllowNullLiteral>]
type private Entry<'T>(group: int, number: int, labels: int[], result: 'T) =
    member _.Result: 'T = result

    member _.Matches(g: int, n: int, occurring: int[], all: int[]) : bool =
        group = g
        && number = n
        && (let mutable i = 0

            while i < labels.Length && labels[i] = all[occurring[i]] do
                i <- i + 1

            i = labels.Length)

let private cacheBits: int = 17

/// A direct-mapped cache of `compute`. Entries are immutable, so threads share it without locks.
[<Sealed>]
type private Cache<'T>(compute: int -> int -> int[] -> 'T) =
    let entries: Entry<'T>[] = Array.zeroCreate (1 <<< cacheBits)

    member _.Get(group: int, number: int, occurring: int[], labels: int[]) : 'T =
        let mutable hash = (uint64 number <<< 16) + uint64 group

        for m in occurring do
            hash <- hash * 0x100000001b3UL + uint64 labels[m]

        let slot = int (scramble hash >>> (64 - cacheBits))
        let entry = Volatile.Read(&entries[slot])

        if not (isNull entry) && entry.Matches(group, number, occurring, labels) then
            entry.Result
        else
            let result = compute group number labels
            Volatile.Write(&entries[slot], Entry(group, number, Array.map (Array.get labels) occurring, result))
            result

/// Members are identified by their index in `members`. A permutation or a colouring is an array by member. Shared by all threads.
[<Sealed>]
type Renamer(store: Store, members: Value[]) =
    let layout = store.Layout

    let indices =
        Dictionary<Value, int>(members |> Seq.mapi (fun i m -> KeyValuePair(m, i)))

    let indexOf (v: Value) : int =
        let mutable index = -1

        if
            (v.Kind = Kind.Principal || v.Kind = Kind.Atom)
            && indices.TryGetValue(v, &index)
        then
            index
        else
            -1

    // By group: the member that owns it, or -1.
    let owners: int[] =
        layout.Groups
        |> Array.map (fun g -> if g.Publishes then indexOf (layout.Owner g) else -1)

    let queues: Mommie.Core.Semantics.World.LinkQueue option[] =
        Array.map layout.Queue layout.Groups

    // By group: the issuer and verifier of the queue that it is, which are permuted with its value.
    let ends: Value[][] =
        queues
        |> Array.map (Option.fold (fun _ queue -> [| queue.From; queue.To |]) [||])

    let endIndices: int[][] = Array.map (Array.map indexOf) ends

    let movedEnd (group: int) (side: int) (permutation: int[]) : Value =
        match endIndices[group][side] with
        | -1 -> ends[group][side]
        | m -> members[permutation[m]]

    let target (group: int) (permutation: int[]) : int =
        match owners[group] with
        | -1 when queues[group].IsSome ->
            layout.Between(group, movedEnd group 0 permutation, movedEnd group 1 permutation)
        | -1 -> group
        | owner -> layout.OwnerOf members[permutation[owner]]

    let scan (group: int) (number: int) : int[] =
        let found = SortedSet<int> [ owners[group] ]

        let rec visit (v: Value) : unit =
            if not (isAbsent v) then
                found.Add(indexOf v) |> ignore
                Array.iter visit v.Items

        Array.iter visit (store.Interner(group).Value number)
        Array.iter visit ends[group]
        found.Remove -1 |> ignore
        Array.ofSeq found

    let scanned: (int[] | null)[][] = layout.Groups |> Array.map (fun _ -> [||])

    let remember (group: int) (number: int) : int[] =
        let found = scan group number

        lock scanned (fun () ->
            if number >= scanned[group].Length then
                Volatile.Write(&scanned[group], Array.append scanned[group] (Array.zeroCreate (number + 64)))

            Volatile.Write(&scanned[group].[number], found))

        found

    // The members that occur in a group value, including its owner.
    let occurring (group: int) (number: int) : int[] =
        let known = Volatile.Read(&scanned[group])

        match (if number < known.Length then known[number] else null) with
        | null -> remember group number
        | found -> found

    let rename (group: int) (number: int) (permutation: int[]) : int =
        let moved = Dictionary<Value, Value>()

        for m in occurring group number do
            if permutation[m] <> m then
                moved[members[m]] <- members[permutation[m]]

        store.Interner(group).Value number
        |> Array.map (exchange moved)
        |> store.Interner(target group permutation).Number

    // What a group value contributes to the signature of each member that occurs in it.
    let describe (group: int) (number: int) (colours: int[]) : uint64[] =
        let owner = owners[group]
        let shares: uint64[] = Array.zeroCreate members.Length

        let leaf (v: Value) : uint64 =
            match indexOf v with
            | -1 -> v.Hash
            | m -> combine (uint64 colours[m]) (if m = owner then 1UL else 0UL)

        let visit (v: Value) (context: uint64) : unit =
            match indexOf v with
            | -1 -> ()
            | m -> shares[m] <- shares[m] + context

        let value = Array.append (store.Interner(group).Value number) ends[group]

        let salt =
            match queues[group] with
            | Some queue -> (ofString queue.Link.Carries.Head).Hash
            | None when owner < 0 -> layout.Groups[group].Salt
            | None -> leaf members[owner]

        let whole = value |> Array.fold (fun h v -> combine h (colouredHash leaf v)) salt

        if owner >= 0 then
            shares[owner] <- whole

        value
        |> Array.iteri (fun slot v -> contexts leaf visit (combine whole (uint64 slot)) v)

        occurring group number |> Array.map (Array.get shares)

    let images = Cache<int> rename
    let descriptions = Cache<uint64[]> describe

    let image (group: int) (number: int) (permutation: int[]) : int =
        let inside = occurring group number
        let mutable i = 0

        while i < inside.Length && permutation[inside[i]] = inside[i] do
            i <- i + 1

        if i = inside.Length then
            number
        else
            images.Get(group, number, inside, permutation)

    /// The image of a state.
    member _.Image(v: int[], permutation: int[]) : int[] =
        let result: int[] = Array.zeroCreate v.Length

        for g in 0 .. v.Length - 1 do
            result[target g permutation] <- image g v[g] permutation

        result

    /// `Store.Sum` of the image.
    member _.Sum(v: int[], permutation: int[]) : uint64 =
        let mutable sum = 0UL

        for g in 0 .. v.Length - 1 do
            sum <- sum + store.Interner(target g permutation).Hash(image g v[g] permutation)

        sum

    /// For each member, a hash of where it occurs in the state. Permuting the state and the colouring permutes the signatures.
    member _.Signatures(v: int[], colours: int[]) : uint64[] =
        let signatures: uint64[] = Array.zeroCreate members.Length

        for g in 0 .. v.Length - 1 do
            let inside = occurring g v[g]

            if inside.Length > 0 then
                let shares = descriptions.Get(g, v[g], inside, colours)

                for i in 0 .. inside.Length - 1 do
                    signatures[inside[i]] <- signatures[inside[i]] + shares[i]

        signatures
