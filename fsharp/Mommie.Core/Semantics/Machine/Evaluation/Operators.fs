/// Operators and built-in functions on values.
module Mommie.Core.Semantics.Operators

open System
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Context

/// A map; two values for one key are an evaluation error.
let makeMap (span: Span, kvs: (Value * Value) seq) =
    let m = map kvs

    if m.Items.Length / 2 < Seq.length kvs then
        let clash = kvs |> Seq.exists (fun (k, v) -> not (Value.Same(lookup m k, v)))

        if clash then
            noValue ErrorKind.DuplicateKey span "the map is given two values for one key"

    m

/// The elements of a sequence with `from <= index < until`.
let private slice (s: Value) (from: int64) (until: int64) : Value =
    let clamp (index: int64) : int =
        int (Math.Clamp(index, 0L, int64 s.Items.Length))

    ofSeq s.Items[clamp from .. clamp until - 1]

/// The weight of one key. A key that the map omits weighs nothing.
let weightOf (weights: Value) (key: Value) : int64 =
    let found = lookup weights key
    if isAbsent found then 0L else found.Number

/// The weight of distinct keys.
let totalWeight (weights: Value) (keys: Value[]) : bigint =
    keys |> Array.sumBy (weightOf weights >> bigint)

let private ofTotal (span: Span) (total: bigint) : Value =
    if total < bigint Int64.MinValue || total > bigint Int64.MaxValue then
        noValue ErrorKind.Overflow span "the number is outside 64 bits"
    else
        ofInt (int64 total)

/// The keys of `steps` that can be reached from `start`, and `start` itself.
let private closure (start: Value) (steps: Value) : Value =
    let reached = Collections.Generic.HashSet<Value>(start.Items)
    let waiting = Collections.Generic.Stack<Value>(start.Items)

    while waiting.Count > 0 do
        let next = lookup steps (waiting.Pop())

        if not (isAbsent next) then
            for item in next.Items do
                if not (isAbsent (lookup steps item)) && reached.Add item then
                    waiting.Push item

    set reached

/// The keys of the map, ordered by their values. Sequences of Int of one length compare lexicographically.
let private sorted (span: Span) (keys: Value) : Value =
    let ordered = pairs keys |> Array.sortWith (fun (_, a) (_, b) -> Value.Order(a, b))

    if
        ordered
        |> Array.pairwise
        |> Array.exists (fun ((_, a), (_, b)) -> Value.Same(a, b))
    then
        noValue ErrorKind.EqualSortKeys span "SORT: two members have the same keys"

    ofSeq (Array.map fst ordered)

/// The lexicographic order of two keys. `orders` has the ORDER of each principal in them, from left to right.
let private compareKeys (orders: Value[]) (left: Value) (right: Value) : int =
    let rec next (used: int) (a: Value) (b: Value) : struct (int * int) =
        match a.Kind with
        | Kind.Tuple ->
            let mutable order, ranked, i = 0, used, 0

            while order = 0 && i < a.Items.Length do
                let struct (found, after) = next ranked a.Items[i] b.Items[i]
                order <- found
                ranked <- after
                i <- i + 1

            struct (order, ranked)
        | Kind.Principal ->
            let listed = orders[used].Items
            struct (compare (System.Array.IndexOf(listed, a)) (System.Array.IndexOf(listed, b)), used + 1)
        | _ -> struct (compare a.Number b.Number, used)

    let struct (order, _) = next 0 left right
    order

/// The only key of the map with the extreme value.
let private chosen (program: Program, span: Span) (extreme: Extreme) (orders: Value[]) (keys: Value) : Value =
    let word = Mommie.Core.Syntax.Spelling.extremeName extreme
    let sign = if extreme.IsGreatest then 1 else -1

    match pairs keys with
    | [||] -> noValue ErrorKind.NoSoleExtreme span $"{word} of the empty set"
    | all ->
        let best, key =
            all
            |> Array.reduce (fun a b ->
                if sign * compareKeys orders (snd b) (snd a) > 0 then
                    b
                else
                    a)

        match
            all
            |> Array.tryFind (fun (other, its) -> Value.Same(its, key) && not (Value.Same(other, best)))
        with
        | None -> best
        | Some(other, _) ->
            let show = Show.value program
            noValue ErrorKind.NoSoleExtreme span $"{word}: {show best} and {show other} tie at the key {show key}"

/// Adds to `found` every value of the target type in `v`, which has type `t`.
let rec private collect (world: World) (target: Type) (found: ResizeArray<Value>) (t: Type) (v: Value) : unit =
    let fields (name: string) : (string * Type) list =
        [ for f in world.Records[name].Fields -> f.Name, f.Type ]

    if t = target then
        found.Add v

    // The items of a collection repeat its components: a map alternates keys and values.
    match Array.ofList (Digests.componentsOfCase fields t (int v.Number)) with
    | [||] -> ()
    | types ->
        v.Items
        |> Array.iteri (fun i item -> collect world target found types[i % types.Length] item)

/// The set of all values of the target type in `v`, which has type `t`.
let parts (world: World) (target: Type) (t: Type) (v: Value) : Value =
    let found = ResizeArray<Value>()
    collect world target found t v
    set found

/// Whether the first digest is the second, or names a record with a parent that extends the second.
let extends (world: World) (named: Type) (descendant: Value) (ancestor: Value) : bool =
    let reached = Collections.Generic.HashSet<Value>([ descendant ])
    let waiting = Collections.Generic.Stack<Value>([ descendant ])

    while waiting.Count > 0 && not (reached.Contains ancestor) do
        for record in Option.toList (world.Hashes.Preimage(named, waiting.Pop())) do
            for parent in (parts world (TDigest named) named record).Items do
                if reached.Add parent then
                    waiting.Push parent

    reached.Contains ancestor

/// A built-in function of compiled arguments.
let builtin (span: Span) (b: Builtin) (args: Code[]) : Code =
    let a = args[0]

    match b with
    | Builtin.Count ->
        fun ctx ->
            let v = a ctx

            ofInt (
                int64 (
                    if v.Kind = Kind.Map then
                        v.Items.Length / 2
                    else
                        v.Items.Length
                )
            )
    | Builtin.Len -> fun ctx -> ofInt (int64 (a ctx).Items.Length)
    | Builtin.Min
    | Builtin.Max ->
        fun ctx ->
            let v = a ctx

            if v.Items.Length = 0 then
                noValue ErrorKind.EmptyExtremum span ((if b = Builtin.Min then "MIN" else "MAX") + " of the empty set")
            else
                let numbers = v.Items |> Array.map _.Number

                ofInt (
                    if b = Builtin.Min then
                        Array.min numbers
                    else
                        Array.max numbers
                )
    | Builtin.Sum ->
        fun ctx ->
            let terms = a ctx

            // Only the total can overflow, so that the order of the terms does not matter.
            let total =
                (domain terms).Items
                |> Array.sumBy (fun key ->
                    bigint
                        (if terms.Kind = Kind.Map then
                             lookup terms key
                         else
                             terms.Items[int key.Number])
                            .Number)

            ofTotal span total
    | Builtin.Weight ->
        let weights = args[1]

        fun ctx ->
            let keys = (a ctx).Items
            ofTotal span (totalWeight (weights ctx) keys)
    | Builtin.Closure ->
        let steps = args[1]

        fun ctx ->
            let start = a ctx
            closure start (steps ctx)
    | Builtin.Sort -> fun ctx -> sorted span (a ctx)
    | Builtin.Compare op ->
        let other, orders = args[1], args[2..]

        fun ctx ->
            let left = a ctx
            let right = other ctx

            match compareKeys [| for order in orders -> order ctx |] left right with
            | 0 -> ofBool (op.IsLessEqual || op.IsGreaterEqual)
            | order -> ofBool ((order < 0) = (op.IsLess || op.IsLessEqual))
    | Builtin.Choice extreme ->
        fun ctx -> chosen (ctx.World.Program, span) extreme [| for order in args[1..] -> order ctx |] (a ctx)
    | Builtin.IsCase label -> fun ctx -> ofBool ((a ctx).Text = label)
    | Builtin.CaseField(label, index) ->
        fun ctx ->
            let v = a ctx

            if v.Text = label then
                v.Items[index]
            else
                noValue ErrorKind.OtherCase span $"a {v.Text} has no fields of a {label}"
    | Builtin.MakeCase _
    | Builtin.Digest
    | Builtin.Universe
    | Builtin.Old
    | Builtin.Restarting
    | Builtin.Parts -> invalidArg (nameof b) "internal error: the call has no types"
    | Builtin.Append ->
        let item = args[1]
        fun ctx -> ofSeq (Array.append (a ctx).Items [| item ctx |])
    | Builtin.Concat ->
        let rest = args[1]
        fun ctx -> ofSeq (Array.append (a ctx).Items (rest ctx).Items)
    | Builtin.Slice ->
        let from, until = args[1], args[2]
        fun ctx -> slice (a ctx) (from ctx).Number (until ctx).Number
    | Builtin.Tail -> fun ctx -> slice (a ctx) 1L System.Int64.MaxValue
    | Builtin.Position ->
        let principal = args[1]
        fun ctx -> ofInt (int64 (System.Array.IndexOf((a ctx).Items, principal ctx)))
    | Builtin.Get ->
        let key, fallback = args[1], args[2]

        fun ctx ->
            let found = lookup (a ctx) (key ctx)
            let otherwise = fallback ctx
            if isAbsent found then otherwise else found
    | Builtin.Domain -> fun ctx -> domain (a ctx)
    | Builtin.Some -> fun ctx -> some (a ctx)
    | Builtin.Value ->
        fun ctx ->
            let v = a ctx

            if v.Kind = Kind.Nil then
                noValue ErrorKind.ValueOfNil span "VALUE(NIL)"
            else
                v.Items[0]
    | Builtin.Order -> fun ctx -> ofSeq (a ctx).Items
    | Builtin.Honest
    | Builtin.Correct ->
        let good (ctx: Context) (p: Value) =
            not (contains ctx.State[Place.byz] p)
            && (b = Builtin.Honest || not (contains ctx.State[Place.mayCrash] p))

        fun ctx ->
            let v = a ctx

            if v.Kind = Kind.Set then
                sortedSet (v.Items |> Array.filter (good ctx))
            else
                ofBool (good ctx v)

/// An operator of compiled operands.
let binary (span: Span) (op: BinaryOp) (a: Code) (b: Code) : Code =
    let outside () =
        noValue ErrorKind.Overflow span "the number is outside 64 bits"

    let arithmetic (f: int64 -> int64 -> int64) : Code =
        fun ctx ->
            let x = (a ctx).Number
            let y = (b ctx).Number

            let result =
                try
                    f x y
                with :? OverflowException ->
                    outside ()

            ofInt result

    let comparison (f: int64 -> int64 -> bool) : Code =
        fun ctx ->
            let x = (a ctx).Number
            ofBool (f x (b ctx).Number)

    let sets (f: Value -> Value -> Value) : Code =
        fun ctx ->
            let x = a ctx
            f x (b ctx)

    match op with
    | BinaryOp.And -> fun ctx -> if isTrue (a ctx) then b ctx else no
    | BinaryOp.Or -> fun ctx -> if isTrue (a ctx) then yes else b ctx
    | BinaryOp.Implies -> fun ctx -> if isTrue (a ctx) then b ctx else yes
    | BinaryOp.Equal -> sets (fun x y -> ofBool (Value.Same(x, y)))
    | BinaryOp.NotEqual -> sets (fun x y -> ofBool (not (Value.Same(x, y))))
    | BinaryOp.Less -> comparison (<)
    | BinaryOp.LessEqual -> comparison (<=)
    | BinaryOp.Greater -> comparison (>)
    | BinaryOp.GreaterEqual -> comparison (>=)
    | BinaryOp.In -> sets (fun x s -> ofBool (contains s x))
    | BinaryOp.SubsetEq -> sets (fun x y -> ofBool (subset x y))
    | BinaryOp.Extends -> invalidArg (nameof op) "internal error: the operands have no type"
    | BinaryOp.Union -> sets union
    | BinaryOp.Intersect -> sets intersect
    | BinaryOp.Minus -> sets minus
    | BinaryOp.Add -> arithmetic (fun x y -> Checked.(+) x y)
    | BinaryOp.Subtract -> arithmetic (fun x y -> Checked.(-) x y)
    | BinaryOp.Multiply -> arithmetic (fun x y -> Checked.(*) x y)
    | BinaryOp.Divide
    | BinaryOp.Modulo ->
        // Euclidean: the remainder is never negative.
        arithmetic (fun x y ->
            if y = 0L then
                noValue ErrorKind.DivisionByZero span "division by zero"
            elif y = -1L then
                if op = BinaryOp.Modulo then 0L else Checked.(~-) x
            else
                let q = x / y
                let r = x % y

                if op = BinaryOp.Modulo then
                    if r >= 0L then r
                    elif y > 0L then r + y
                    else r - y
                elif r >= 0L then
                    q
                elif y > 0L then
                    q - 1L
                else
                    q + 1L)
    | BinaryOp.Range ->
        fun ctx ->
            let low = (a ctx).Number
            let high = (b ctx).Number

            if high < low then
                emptySet
            elif high - low > 1_000_000L || high - low < 0L then
                noValue ErrorKind.RangeTooLarge span "the range has more than a million members"
            else
                sortedSet (Array.init (int (high - low + 1L)) (fun i -> ofInt (low + int64 i)))
    | BinaryOp.LeadsTo -> fun _ -> noValue ErrorKind.Misplaced span "a temporal formula is undefined in a single state"
