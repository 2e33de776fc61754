/// The finite universes of a MODEL: what inputs and choices range over, and what liars can say.
module Mommie.Core.Semantics.Universe

open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View

/// More values than this are not listed.
let limit = 4_000_000.0

/// Raises `TooLarge` where `what` has too many values to go through them.
let check what size =
    if size > limit then
        let count = if size < 1e300 then size.ToString "g3" else "over 1e+300"
        raise (TooLarge($"{what} has {count} values, but the checker enumerates at most {limit:F0}", None))

/// Every way to choose one value of each, in order.
let private products (world: World) (what: string) (choices: Value[][]) : Value[][] =
    check what (choices |> Array.fold (fun n c -> n * float c.Length) 1.0)

    choices
    |> Array.fold
        (fun (acc: Value[][]) choice ->
            acc
            |> Array.collect (fun prefix ->
                checkInterrupt world
                choice |> Array.map (fun v -> Array.append prefix [| v |])))
        [| [||] |]

/// `set`, in steps between which the search can be cancelled. Sorting millions of values takes a minute.
let rec private sorted (world: World) (values: Value[]) : Value =
    checkInterrupt world

    if values.Length <= 10_000 then
        set values
    else
        let left, right = Array.splitAt (values.Length / 2) values
        union (sorted world left) (sorted world right)

/// As `subsets`. `proceed` is called before each, and may raise.
let private subsetsWith (proceed: unit -> unit) (what: string) (members: Value[]) (most: int) : Value[] =
    let n = members.Length
    let most = min most n

    // The binomial coefficients, each from the one before.
    seq { 1..most }
    |> Seq.scan (fun ways k -> ways * float (n - k + 1) / float k) 1.0
    |> Seq.sum
    |> check what

    let result = ResizeArray<Value>()

    let rec go start (chosen: Value list) left =
        proceed ()
        result.Add(set chosen)

        if left > 0 then
            for i in start .. n - 1 do
                go (i + 1) (members[i] :: chosen) (left - 1)

    go 0 [] most
    result.ToArray()

/// Every subset of at most `most` members.
let subsets (what: string) (members: Value[]) (most: int) : Value[] = subsetsWith ignore what members most

let private subsetsIn (world: World) : string -> Value[] -> int -> Value[] =
    subsetsWith (fun () -> checkInterrupt world)

/// The values of a type, given those of opaque types and records. `records path name` is asked with the record types that are
/// being listed around this one. `opaque` also gives the digests that need no invented value, by the name of their type.
let rec private list
    (world: World)
    (opaque: string -> Value[])
    (records: string list -> string -> Value[])
    (path: string list)
    (t: Type)
    : Value[] =
    let inner = list world opaque records path
    let what = "the universe of " + show t

    match t with
    | TBool -> [| no; yes |]
    | TInt -> world.Ints
    | TString -> world.Strings
    | TPrincipal -> world.Principals
    | TRole r -> world.Roles[r].Items
    | TEnum e -> world.Enums[e]
    | TSum(_, cases) ->
        [|
            for place, case in List.indexed cases do
                for fields in products world what [| for field in case.Types -> inner field |] ->
                    ofCase place case.Label fields
        |]
    | TOpaque o -> opaque o
    | TRecord r
    | TPart(r, _) -> records path r
    | TSet t ->
        let members = inner t
        subsetsIn world what members members.Length
    | TOption t -> Array.append [| nil |] (inner t |> Array.map some)
    | TDigest named -> (sorted world (Array.append (opaque (show t)) (Array.map digest (inner named)))).Items
    | TSeq t ->
        let members = inner t

        [| 0 .. world.Longest |]
        |> Array.collect (fun length -> products world what (Array.replicate length members) |> Array.map ofSeq)
    | TTuple ts -> products world what (ts |> List.map inner |> Array.ofList) |> Array.map tuple
    | TMap(k, v) ->
        let keys = inner k
        let values = Array.append [| absent |] (inner v)

        products world what (keys |> Array.map (fun _ -> values))
        |> Array.map (fun chosen -> Array.zip keys chosen |> Array.filter (fun (_, v) -> not (isAbsent v)) |> map)
    | TBottom -> [||]

/// Whether a record of the type would stand inside more others of that type than the MODEL looks at.
let private tooDeep (world: World) (path: string list) name =
    (path |> List.filter ((=) name) |> List.length) > world.Deepest

let private fieldsOf (world: World) name = world.Records[name].Fields

let private statics =
    System.Runtime.CompilerServices.ConditionalWeakTable<World, Dictionary<Type, Value[]>>()

/// The values of a type without terms and lies. Digests of the given types may be junk.
let private plain (world: World) (withJunk: Type list) (t: Type) : Value[] =
    let opaque (o: string) : Value[] =
        if withJunk |> List.exists (fun digest -> show digest = o) then
            [| junkDigest |]
        else
            world.Carriers.TryFind o |> Option.defaultValue [||]

    let rec records path name =
        if tooDeep world path name then
            [||]
        else
            fieldsOf world name
            |> List.map (fun f -> list world opaque records (name :: path) f.Type)
            |> Array.ofList
            |> products world ("the universe of " + name)
            |> Array.map (record name)

    list world opaque records [] t

/// The values of a type that inputs and the choices of EXTERNs range over: no junk, no terms, no lies.
let inputs (world: World) (t: Type) : Value[] =
    let cache = statics.GetOrCreateValue world

    match cache.TryGetValue t with
    | true, values -> values
    | _ ->
        let values = plain world [] t
        cache[t] <- values
        values

/// Every combination of arguments that inputs or EXTERNs of this name are called with.
let arguments (world: World) (name: string) (types: Type list) : Value[][] =
    types
    |> List.map (inputs world)
    |> Array.ofList
    |> products world ("the arguments of " + name)

/// The arguments for which the results of a PURE EXTERN are chosen before the first step.
let tabulated (world: World) (e: Extern) : Value[][] =
    e.Parameters
    |> List.map (_.Type >> plain world (junkArguments world.Plan e))
    |> Array.ofList
    |> products world ("the arguments of " + e.Name)

/// Whether the type's universe can grow exponentially with the MODEL.
let isRich (world: World) (t: Type) : bool =
    let rec within (path: string list) (t: Type) : bool =
        match t with
        | TSet _
        | TSeq _
        | TMap _
        | TDigest _ -> true
        | TOption t -> within path t
        | Holding ts -> List.exists (within path) ts
        | TRecord r
        | TPart(r, _) ->
            List.contains r path
            || fieldsOf world r |> List.exists (fun f -> within (r :: path) f.Type)
        | _ -> false

    within [] t

/// The two values of an unbound opaque type under the adversarial interpretation.
let twoValues (t: string) =
    [| atom 0L (t + "#1"); atom 1L (t + "#2") |]

/// The junk value of an unbound opaque type.
let junk (t: string) = atom -1L ("junk" + t)

/// The values of an unbound opaque type that a liar can name in a state. Adversarial, where an EXTERN answered `Interpreted` returns
/// the type: its two values; otherwise junk, and what EXTERN calls of honest nodes have returned (the last call of each prefix of a
/// history, and what `answered` keeps). In both: what READS returns after any prefix of a history and after each call that is kept, and
/// (free) what PURE ones return for the input universe.
let private unboundLies (world: World) (s: View) (t: string) : HashSet<Value> =
    let plan = world.Plan
    let adversarial = isTrue s[Place.adversarial]

    let returning answer =
        world.Program.Externs
        |> List.filter (fun (e: Extern) -> e.Result = Some(TOpaque t) && plan.Answers[e.Name] = answer)

    let interpreted = returning Interpreted
    let reads = returning Reads
    let result = HashSet<Value>()

    let arguments (e: Extern) =
        arguments world e.Name (e.Parameters |> List.map _.Type)

    if adversarial && not (List.isEmpty interpreted) then
        for v in twoValues t do
            result.Add v |> ignore
    else
        result.Add(junk t) |> ignore

        for e in interpreted do
            if e.Kind = ExternKind.Pure then
                for args in arguments e do
                    result.Add(term e.Name None args) |> ignore

    let returned (answer: Value) =
        if not adversarial && interpreted |> List.exists (fun e -> e.Name = answer.Text) then
            result.Add answer |> ignore

    let readAfter (history: Value) =
        for e in reads do
            for args in arguments e do
                result.Add(term e.Name (Some history) args) |> ignore

    // A node that makes no stateful call has no `history`, and reads at the empty one.
    readAfter emptySeq

    for i in world.Instances do
        if i.History >= 0 && not (isAbsent s[i.History]) then
            let calls = s[i.History].Items

            for k in 0 .. calls.Length do
                let before = ofSeq (Array.sub calls 0 k)

                if k < calls.Length then
                    returned (term (calledFunction calls[k]) (Some before) (Array.skip 1 calls[k].Items))

                readAfter before

        if i.Answered >= 0 && not (isAbsent s[i.Answered]) then
            for answer in s[i.Answered].Items do
                returned answer

                if not (List.isEmpty reads) then
                    let call =
                        tuple (Array.append [| ofString answer.Text |] (Array.skip 1 answer.Items))

                    readAfter (ofSeq (Array.append answer.Items[0].Items [| call |]))

    result

/// The places of what nodes have recorded of an opaque type.
let private returnedAt (world: World) (t: string) : int list =
    world.ReturnedAt.TryFind t |> Option.defaultValue []

/// The values of an opaque type that a liar can name in a state: those above or the MODEL's, and what honest nodes have recorded.
let opaqueLies (world: World) (s: View) (t: string) : Value[] =
    let result =
        match world.Carriers.TryFind t with
        | Some values -> HashSet values
        | None -> unboundLies world s t

    for place in returnedAt world t do
        if not (isAbsent s[place]) then
            result.UnionWith s[place].Items

    result |> Seq.sort |> Array.ofSeq

/// The digests that a liar can name without inventing a value: junk, and those that publications have revealed.
let private seenDigests (world: World) (s: View) (t: string) : Value[] =
    returnedAt world t
    |> List.filter (fun place -> not (isAbsent s[place]))
    |> List.fold (fun seen place -> union seen s[place]) (set [ junkDigest ])
    |> _.Items

/// The values of an opaque type, if liars name the same ones in every state.
let fixedValues (world: World) (t: string) : Value[] option =
    if world.ReturnedAt.ContainsKey t then
        None
    else
        world.Carriers.TryFind t

/// Whether an opaque value is what a READS without arguments returns before any call. That is among `opaqueLies` whatever the histories are, so a step
/// that asks only this does not depend on them.
let private isInitialRead (world: World) (t: string) (v: Value) : bool =
    v.Kind = Kind.Term
    && not (world.Carriers.ContainsKey t)
    && v.Items.Length = 1
    && world.Plan.Answers[v.Text].IsReads
    && Value.Same(v.Items[0], emptySeq)

/// What LIES says about a record type: a filter, and by field what of it can be used while listing.
type Restriction =
    {
        Admits: Value -> bool
        /// by field index: the only value, when the restriction fixes it
        Fixed: Map<int, Value>
        /// by field index of SET type: the greatest size
        Most: Map<int, int>
        /// by field index: what the conditions that read this field alone say of its value
        Alone: Map<int, Value -> bool>
    }

/// Lists what liars can say in a state, remembering lists by what they depend on; and says of a value whether a liar can say it,
/// without a list.
[<Sealed>]
type Liar(world: World) =
    let restrictions = Dictionary<string, Restriction>()
    let cache = Dictionary<struct (string * uint64), Value[]>()
    let needs = Dictionary<Type, string list * string list>()

    // The record types inside a type (itself included) and the opaque types whose lies grow.
    let dependencies t =
        match needs.TryGetValue t with
        | true, found -> found
        | _ ->
            let rec go (records: Set<string>, opaque: Set<string>) t =
                match t with
                | TRecord r
                | TPart(r, _) when not (records.Contains r) ->
                    fieldsOf world r
                    |> List.fold (fun acc f -> go acc f.Type) (records.Add r, opaque)
                | TOpaque o when (fixedValues world o).IsNone -> records, opaque.Add o
                | TDigest named when world.ReturnedAt.ContainsKey(show t) -> go (records, opaque.Add(show t)) named
                | TDigest t
                | TSet t
                | TSeq t
                | TOption t -> go (records, opaque) t
                | TMap(k, v) -> go (go (records, opaque) k) v
                | Holding ts -> List.fold go (records, opaque) ts
                | _ -> records, opaque

            let records, opaque = go (Set.empty, Set.empty) t
            let found = Set.toList records, Set.toList opaque
            needs[t] <- found
            found

    let published (s: View) name sought =
        match world.PublishedAt.TryGetValue name with
        | true, place -> (s.Records(place, sought)).Items
        | _ -> [||]

    let restriction name =
        match restrictions.TryGetValue name with
        | true, r -> Some r
        | _ -> None

    let opaqueOf (s: View) =
        let opaque = Dictionary<string, Value[]>()

        fun t ->
            match opaque.TryGetValue t with
            | true, values -> values
            | _ ->
                let values =
                    if List.contains t world.Program.OpaqueTypes then
                        fixedValues world t |> Option.defaultWith (fun () -> opaqueLies world s t)
                    else
                        seenDigests world s t

                opaque[t] <- values
                values

    // A list that depends on what the type's lies depend on, remembered under the name.
    let remember (s: View) what t (make: unit -> Value[]) =
        let records, opaque = dependencies t

        let parts =
            [|
                for r in records do
                    match world.PublishedAt.TryGetValue r with
                    | true, place -> s.Records(place, everything)
                    | _ -> ()
                if not (List.isEmpty opaque) then
                    s[Place.adversarial]

                    for i in world.Instances do
                        if i.History >= 0 then
                            s[i.History]

                        if i.Answered >= 0 then
                            s[i.Answered]

                    for place in List.collect (returnedAt world) opaque do
                        s[place]
            |]

        let key = struct (what, fingerprint parts)

        match cache.TryGetValue key with
        | true, found -> found
        | _ ->
            if cache.Count > 20000 then
                cache.Clear()

            let found = make ()
            cache[key] <- found
            found

    // Whether a value of the type can be part of a lie: exactly the members of the list, without the list.
    let rec says (s: View) (path: string list) (t: Type) (v: Value) : bool =
        match t with
        | TBool
        | TPrincipal
        | TEnum _ -> true
        | TInt -> Array.exists (fun i -> Value.Same(i, v)) world.Ints
        | TString -> Array.exists (fun i -> Value.Same(i, v)) world.Strings
        | TRole r -> contains world.Roles[r] v
        | TOpaque o ->
            match fixedValues world o with
            | Some values -> Array.exists (fun i -> Value.Same(i, v)) values
            | None ->
                isInitialRead world o v
                || remember s ("any " + o) t (fun () -> opaqueLies world s o)
                   |> Array.exists (fun i -> Value.Same(i, v))
        | TRecord r
        | TPart(r, _) ->
            not (tooDeep world path r)
            && (invents s path r v || (published s r (exactly v)).Length > 0)
        | TDigest named ->
            Value.Same(v, junkDigest)
            || v.Items.Length = 1 && says s path named v.Items[0]
            || returnedAt world (show t)
               |> List.exists (fun place -> not (isAbsent s[place]) && contains s[place] v)
        | TSet t -> v.Items |> Array.forall (says s path t)
        | TOption t -> v.Kind = Kind.Nil || says s path t v.Items[0]
        | TSeq t -> v.Items.Length <= world.Longest && v.Items |> Array.forall (says s path t)
        | TSum(_, cases) -> Seq.forall2 (says s path) cases[int v.Number].Types v.Items
        | TTuple ts -> ts |> List.indexed |> List.forall (fun (i, t) -> says s path t v.Items[i])
        | TMap(k, w) ->
            pairs v
            |> Array.forall (fun (key, value) -> says s path k key && says s path w value)
        | TBottom -> false

    // Whether the record is one of the MODEL's universe: all fields are, and LIES admits it.
    and invents s path name (v: Value) =
        (fieldsOf world name
         |> List.indexed
         |> List.forall (fun (i, f) -> says s (name :: path) f.Type v.Items[i]))
        && (match restriction name with
            | Some r -> r.Admits v
            | None -> true)

    // The values of a field of a record that is listed inside those of the path (its own name first).
    let field (s: View) opaque records path name i (f: Binder) =
        let values =
            match restriction name with
            | Some r when r.Fixed.ContainsKey i -> [| r.Fixed[i] |] |> Array.filter (says s path f.Type)
            | Some r when r.Most.ContainsKey i ->
                match f.Type with
                | TSet t -> subsetsIn world name (list world opaque records path t) r.Most[i]
                | t -> list world opaque records path t
            | _ -> list world opaque records path f.Type

        match restriction name |> Option.bind (fun r -> Map.tryFind i r.Alone) with
        | Some admits -> Array.filter admits values
        | None -> values

    let rec records opaque (s: View) path name =
        if tooDeep world path name then
            [||]
        else
            let all =
                fieldsOf world name
                |> List.mapi (field s opaque (records opaque s) (name :: path) name)
                |> Array.ofList
                |> products world ("what Byzantine nodes can say about " + name)
                |> Array.map (record name)

            let first =
                match restriction name with
                | Some r -> Array.filter r.Admits all
                | None -> all

            (sorted world (Array.append first (published s name everything))).Items

    // A random member of what `list` would give, unless LIES or DEPTH excludes it. Half of the records are published ones, since honest
    // nodes rarely accept any other.
    let rec draw
        (s: View)
        (dice: Thinning.Dice)
        (opaque: string -> Value[])
        (path: string list)
        (t: Type)
        : Value option =
        let inner = draw s dice opaque path

        let pick (values: Value[]) : Value option =
            if values.Length = 0 then None else Some(dice.Pick values)

        let all (parts: Value option list) : Value[] option =
            if List.contains None parts then
                None
            else
                Some(Array.ofList (List.choose id parts))

        // Every count is possible, and a small one is likely.
        let rec several (one: unit -> 'a option) : 'a list =
            if dice.Below 3 = 0 then
                []
            else
                Option.toList (one ()) @ several one

        match t with
        | TRecord r
        | TPart(r, _) when tooDeep world path r -> None
        | TRecord r
        | TPart(r, _) ->
            match published s r everything with
            | said when said.Length > 0 && dice.Below 2 = 0 -> pick said
            | _ ->
                fieldsOf world r
                |> List.map (fun f -> draw s dice opaque (r :: path) f.Type)
                |> all
                |> Option.map (record r)
        | TDigest named ->
            (if dice.Below 2 = 0 then
                 Option.map digest (inner named)
             else
                 None)
            |> Option.orElseWith (fun () -> pick (opaque (show t)))
        | TSet t -> Some(set (several (fun () -> inner t)))
        | TSeq t -> Some(ofSeq (several (fun () -> inner t) |> List.truncate world.Longest |> Array.ofList))
        | TOption t ->
            Some(
                if dice.Below 4 = 0 then
                    nil
                else
                    inner t |> Option.fold (fun _ -> some) nil
            )
        | TSum(_, cases) ->
            let place = dice.Below cases.Length

            List.map inner cases[place].Types
            |> all
            |> Option.map (ofCase place cases[place].Label)
        | TTuple ts -> List.map inner ts |> all |> Option.map tuple
        | TMap(k, v) ->
            Some(
                map (
                    several (fun () -> Option.map2 (fun a b -> a, b) (inner k) (inner v))
                    |> List.distinctBy fst
                )
            )
        | _ -> pick (list world opaque (fun _ _ -> [||]) path t)

    /// A few random values of `Field`, which is not listed.
    member _.Sample(s: View, name: string, i: int, dice: Thinning.Dice) : Value[] =
        let f = (fieldsOf world name)[i]
        let opaque = opaqueOf s

        match restriction name |> Option.bind (fun r -> Map.tryFind i r.Fixed) with
        | Some v -> [| v |]
        | None ->
            Array.init Thinning.samples (fun _ -> draw s dice opaque [ name ] f.Type)
            |> Array.choose id
        |> Array.distinct
        |> Array.filter (says s [ name ] f.Type)

    /// Says what LIES restricts; before the first listing.
    member _.Restrict(name: string, restriction: Restriction) = restrictions[name] <- restriction

    /// The lies about a record type in the state, sorted.
    member _.Lies(s: View, name: string) : Value[] =
        remember s name (TRecord name) (fun () -> records (opaqueOf s) s [] name)

    /// The records of the type that are sought and that honest nodes have published: a liar may repeat them.
    member _.Published(s: View, name: string, sought: Sought) : Value[] = published s name sought

    /// Whether the record is in the MODEL's universe of lies: a lie that repeats nobody's.
    member _.Invents(s: View, name: string, v: Value) : bool = invents s [] name v

    /// The values of one field of the universe of lies about the record type, as far as LIES says something of that field alone.
    member _.Field(s: View, name: string, i: int) : Value[] =
        let f = (fieldsOf world name)[i]

        remember s (name + "." + f.Name) f.Type (fun () ->
            let opaque = opaqueOf s
            field s opaque (records opaque s) [ name ] name i f)

    /// Some value of `Field` that is had without a list, where there is one.
    member _.SomeField(s: View, name: string, i: int) : Value option =
        let restricted =
            match restriction name with
            | Some r -> r.Fixed.ContainsKey i || r.Alone.ContainsKey i
            | None -> false

        let rec any path t =
            match t with
            | TBool -> Some no
            | TInt -> Array.tryHead world.Ints
            | TString -> Array.tryHead world.Strings
            | TRole r -> Array.tryHead world.Roles[r].Items
            | TPrincipal -> Array.tryHead world.Principals
            | TEnum e -> Array.tryHead world.Enums[e]
            | TSum(_, cases) ->
                List.indexed cases
                |> List.tryPick (fun (place, case) ->
                    any path (TTuple case.Types)
                    |> Option.map (fun fields -> ofCase place case.Label fields.Items))
            | TSet _ -> Some emptySet
            | TOption _ -> Some nil
            | TDigest _ -> Some junkDigest
            | TSeq _ -> Some emptySeq
            | TMap _ -> Some emptyMap
            | TTuple ts ->
                let parts = ts |> List.map (any path)

                if List.forall Option.isSome parts then
                    Some(tuple (parts |> List.map Option.get |> Array.ofList))
                else
                    None
            | TRecord r when not (tooDeep world path r) && (restriction r).IsNone ->
                let parts = fieldsOf world r |> List.map (fun f -> any (r :: path) f.Type)

                if List.forall Option.isSome parts then
                    Some(record r (parts |> List.map Option.get |> Array.ofList))
                else
                    None
            | TOpaque o ->
                match Map.tryFind o world.Carriers with
                | Some values -> Array.tryHead values
                | None ->
                    let adversarial =
                        isTrue s[Place.adversarial]
                        && world.Program.Externs
                           |> List.exists (fun (e: Extern) ->
                               e.Result = Some(TOpaque o) && world.Plan.Answers[e.Name] = Interpreted)

                    Some(if adversarial then (twoValues o)[0] else junk o)
            | TRecord _
            | TPart _
            | TBottom -> None

        if restricted then
            None
        else
            let f = (fieldsOf world name)[i]
            any [ name ] f.Type

    /// What the sets are made of that a field of SET type can be.
    member _.Elements(s: View, name: string, i: int) : Value[] =
        let f = (fieldsOf world name)[i]

        match f.Type with
        | TSet t ->
            remember s ("of " + name + "." + f.Name) f.Type (fun () ->
                let opaque = opaqueOf s
                list world opaque (records opaque s) [ name ] t)
        | _ -> [||]

    /// Whether the value is one of `Field`.
    member _.IsField(s: View, name: string, i: int, v: Value) : bool =
        let f = (fieldsOf world name)[i]
        says s [ name ] f.Type v

    /// Whether a lie can hold the value.
    member _.Says(s: View, t: Type, v: Value) : bool = says s [] t v

    /// What LIES says about the record type.
    member _.Restriction(name: string) : Restriction option = restriction name
