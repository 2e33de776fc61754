/// Junk as a wildcard. It stands for every digest or EXTERN result that Byzantine nodes were not given, so a comparison that fails
/// on junk shows which of those a lie would have needed.
module internal Mommie.Core.Semantics.Junk

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World

/// A value and its type.
type Typed = Type * Value

/// A call in a history is a tuple that has no type of the language.
let private call: Type = TBottom

/// The items of a value. Those of a digest or a term are what it was computed from.
let itemsOf (world: World) (t: Type, v: Value) : Typed[] =
    let parameters (name: string) : Type list =
        (world.Program.FindExtern name).Parameters |> List.map _.Type

    let fields (name: string) : (string * Type) list =
        [ for f in world.Records[name].Fields -> f.Name, f.Type ]

    let types: Type list =
        match t, v.Kind with
        | _, Kind.Term when v.Number = 1L -> TSeq call :: parameters v.Text
        | _, Kind.Term -> parameters v.Text
        | _, Kind.Record -> List.map snd (fields v.Text)
        | TBottom, Kind.Tuple -> TString :: parameters (calledFunction v)
        | TDigest named, _ -> [ named ]
        | _ -> Digests.componentsOfCase fields t (int v.Number)

    // The items of a collection repeat its components: a map alternates keys and values.
    match Array.ofList types with
    | [||] -> [||]
    | cycle -> v.Items |> Array.mapi (fun i item -> cycle[i % cycle.Length], item)

/// Whether a Byzantine node may have to learn the value.
let private isLearnable (v: Value) : bool =
    v.Kind = Kind.Term || v.Kind = Kind.Digest && v.Items.Length > 0

/// The types of the junk in a value.
let rec typesIn (world: World) (t: Type, v: Value) : Type list =
    if not v.HasJunk then
        []
    elif v.Items.Length = 0 then
        [ t ]
    else
        List.collect (typesIn world) (List.ofArray (itemsOf world (t, v)))

/// The outermost digests and terms in a value.
let rec learnableIn (world: World) (t: Type, v: Value) : Typed list =
    if isLearnable v then
        [ t, v ]
    elif v.Items.Length = 0 then
        []
    else
        List.collect (learnableIn world) (List.ofArray (itemsOf world (t, v)))

let private allOf (results: Typed list option seq) : Typed list option =
    Seq.fold (Option.map2 (@)) (Some []) results

/// What junk in either value would have to be for them to be equal. None if no junk can make them so.
let rec unify (world: World) (t: Type) (a: Value) (b: Value) : Typed list option =
    let isJunk (v: Value) : bool = v.HasJunk && v.Items.Length = 0

    if Value.Same(a, b) then
        Some []
    elif isJunk a then
        Some [ t, b ]
    elif isJunk b then
        Some [ t, a ]
    elif not (a.HasJunk || b.HasJunk) || a.Kind <> b.Kind || a.Text <> b.Text then
        None
    elif a.Kind = Kind.Set || a.Kind = Kind.Map then
        // Other values for junk can reorder and merge members, so any two may have to be equal.
        Some
            [
                for itemType, x in itemsOf world (t, a) do
                    for otherType, y in itemsOf world (t, b) do
                        if itemType = otherType then
                            yield! defaultArg (unify world itemType x y) []
            ]
    elif a.Items.Length <> b.Items.Length || a.Number <> b.Number then
        None
    elif a.Kind = Kind.Tuple && t = call && calledFunction a <> calledFunction b then
        None
    else
        Seq.map2 (fun (itemType, x) y -> unify world itemType x y) (itemsOf world (t, a)) b.Items
        |> allOf

/// The digests and terms that a lie needs for the value, besides those that `isKnown`. None if the value has an integer or string that lies
/// lack, outside any digest. A digest that only DEPTH, SEQ or LIES excludes needs nothing: the MODEL states those limits.
let rec needs (world: World) (isKnown: Typed -> bool) (t: Type, v: Value) : Typed list option =
    let ofItems () : Typed list option =
        itemsOf world (t, v) |> Seq.map (needs world isKnown) |> allOf

    let among (values: Value[]) : Typed list option =
        if Array.contains v values then Some [] else None

    match v.Kind with
    | Kind.Int -> among world.Ints
    | Kind.String -> among world.Strings
    | _ when not (isLearnable v) -> ofItems ()
    | _ when isKnown (t, v) -> Some []
    | Kind.Term -> Some [ t, v ]
    | _ -> ofItems () |> Option.orElse (Some [ t, v ])

/// A hash that is the same for all the values that *symmetry* may identify, whether or not that reduction is on.
let shapeOf (world: World) (ofItem: Value -> int64) (v: Value) : int64 =
    let hashOf (number: int64) (text: string) (items: int64[]) : int64 =
        int64 (Value(v.Kind, number, text, Array.map ofInt items).Hash)

    match v.Kind with
    // No symmetry moves the value of a constant.
    | Kind.Principal
    | Kind.Atom when world.Constants.ContainsValue v -> int64 v.Hash
    | Kind.Principal
    | Kind.Atom -> hashOf 0L "" [||]
    | Kind.Set
    | Kind.Map -> hashOf 0L "" (v.Items |> Array.map ofItem |> Array.sort)
    | _ -> hashOf v.Number v.Text (Array.map ofItem v.Items)

/// Whether a value of the type can have junk in it. A term can hold a value of any type.
let mayBeIn (plan: Plan.Plan) : Type -> bool =
    let hasDigests = not (Learnable.digestsInLies plan.Program).IsEmpty

    let mayHave (t: Type) : bool =
        match t with
        | TDigest _ -> true
        | TOpaque name -> Learnable.hasOtherValues plan.Program plan.Model name
        | _ -> false

    if plan.Byzantine && (hasDigests || not plan.Junk.IsEmpty) then
        Restrictions.typesIn plan.Program >> List.exists mayHave
    else
        fun _ -> false

/// The values that an operation compares with each other, given its first and last operand.
type Compared = Value -> Value -> Value[] * Value[]

/// For an operation that compares values: their type, and which they are.
let comparedBy (world: World) (e: Expr) : (Type * Compared) option =
    let members (v: Value) : Value[] =
        if v.Kind = Kind.Map then (domain v).Items else v.Items

    let ofCollection (collection: Expr) (compared: Compared) : (Type * Compared) option =
        match collection.Type with
        | TSet item
        | TMap(item, _) -> Some(item, compared)
        | _ -> None

    let rec within (wanted: Type) (t: Type, v: Value) : Value[] =
        itemsOf world (t, v)
        |> Array.collect (within wanted)
        |> Array.append (if t = wanted then [| v |] else [||])

    match e.Node with
    | Binary((BinaryOp.Equal | BinaryOp.NotEqual), a, _) -> Some(a.Type, (fun x y -> [| x |], [| y |]))
    | Binary(BinaryOp.In, a, _) -> Some(a.Type, (fun x y -> [| x |], y.Items))
    | Binary(BinaryOp.Extends, a, _) -> Some(a.Type, (fun x y -> within a.Type (a.Type, x), [| y |]))
    | Binary((BinaryOp.SubsetEq | BinaryOp.Intersect | BinaryOp.Minus), a, _)
    | BuiltinCall(Builtin.Weight, a :: _) -> ofCollection a (fun x y -> members x, members y)
    | BuiltinCall((Builtin.Count | Builtin.Sum | Builtin.Sort | Builtin.Choice _), a :: _) ->
        ofCollection a (fun x _ -> members x, members x)
    | BuiltinCall(Builtin.Closure, [ a; _ ]) ->
        ofCollection a (fun start steps ->
            Array.append start.Items (pairs steps |> Array.collect (snd >> _.Items)), members steps)
    | MapAt(_, key)
    | BuiltinCall(Builtin.Get, _ :: key :: _) -> Some(key.Type, (fun x y -> members x, [| y |]))
    | _ -> None
