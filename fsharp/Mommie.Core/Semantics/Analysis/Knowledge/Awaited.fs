/// Turns a test into an expression for the set of values that the node would test for.
///
/// Such a set never raises an evaluation error: each of its parts is evaluated only if it is known to be defined.
module internal Mommie.Core.Semantics.Awaited

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.Semantics.Terms
open Mommie.Core.Semantics.Tested

/// What is known of the trigger's names where the set is evaluated.
[<RequireQualifiedAccess; NoEquality; NoComparison>]
type Trigger =
    /// nothing, so the test must not depend on them
    | Unused
    /// they are bound: this is the start of the body
    | Fired
    /// they may be anything that the trigger accepts
    | Any
    /// likewise, but this one is the record that `published` names
    | Receives of binder: string

/// The free name of a set that is solved for `Trigger.Receives`.
let published: string = "published'"

/// A test with more combinations of arbitrary values than this is not solved.
let private mostCombinations: float = 4096.0

/// The number of values of a type, if no run adds any.
let private fixedCount (universes: Counts.Universes) (t: Type) : float option =
    let grows (part: Type) : bool =
        match part with
        | TOpaque name -> not (universes.In.Carriers |> List.exists (fst >> (=) name))
        | TDigest named -> named.IsTRecord
        | TRecord name -> Restrictions.isRecursive universes.Of name
        | TPart _ -> true
        | _ -> false

    if List.exists grows (Restrictions.typesIn universes.Of t) then
        None
    else
        Some(Counts.count universes (2, 0) t)

let private isUniverse (e: Expr) : bool =
    e.Node = BuiltinCall(Builtin.Universe, [])

[<Sealed>]
type private Solver(universes: Counts.Universes, node: Node, trigger: Trigger, test: Test) =
    let program = universes.Of

    let unknownOf (e: Expr) : (Unknown * string) option =
        pathOf e
        |> Option.bind (fun (root, path) ->
            match test.Unknowns.TryGetValue root with
            | true, unknown when not (unknown.IsTrigger && trigger.IsFired) -> Some(unknown, path)
            | _ -> None)

    // Repeating a KNOWN would change what its node has to hold, and repeating a stateful call its history. A NODE's code
    // cannot name the values of a MODEL.
    let isRepeatable (e: Expr) : bool =
        (Reads.known (Reads.atNode node [ e ])).IsEmpty
        && not (
            Walk.exists
                (fun part ->
                    Learnable.isStatefulCall program part
                    || part.Node.IsPrincipalAtom
                    || part.Node.IsOpaqueAtom)
                e
        )

    let isBound (path: string) (q: Qualifier) : bool =
        match q with
        | Generate g -> g.Binder.Name = path
        | _ -> false

    let bindTo (path: string) (t: Type) (source: Expr) : Qualifier =
        Generate
            {
                Binder = named path t
                Source = source
            }

    /// Any value of the part's type. A record is taken apart, since something may be required of its fields.
    let arbitrary (part: Expr) : Expr list =
        match part.Type with
        | _ when trigger.IsUnused || trigger.IsFired -> []
        | TRecord name ->
            let fields =
                Digests.fieldsIn program name
                |> List.mapi (fun i (field, t) -> make t (Field(part, field, i)))

            [ singleton (make part.Type (MakeRecord(name, fields))) ]
        | t when (fixedCount universes t).IsSome -> [ make (TSet t) (BuiltinCall(Builtin.Universe, [])) ]
        | _ -> []

    /// Extends the qualifiers so that they bind the unknowns of the expression and make it defined. `pending` are being bound already.
    let rec close (pending: string list) (qualifiers: Qualifier list) (e: Expr) : (Qualifier list * Expr) option =
        let parts = ResizeArray<Expr>()

        let replace (part: Expr) : Expr option =
            unknownOf part
            |> Option.map (fun (_, path) ->
                parts.Add part
                { part with Node = Local path })

        let closed = Rewrite.expr (Rewrite.replacing replace) e

        if not (isRepeatable closed) || parts.Exists(fun part -> part.Type.IsTPart) then
            None
        else
            Seq.fold (fun bound part -> Option.bind (draw pending part) bound) (Some qualifiers) parts
            |> Option.map2
                (fun conditions bound -> bound @ List.map Condition conditions, closed)
                (definedIf program universes.In closed)

    /// Extends the qualifiers by a generator for a part of an unknown, from the first source that can be solved.
    and draw (pending: string list) (part: Expr) (qualifiers: Qualifier list) : Qualifier list option =
        let unknown, path = (unknownOf part).Value

        let from (source: Expr) : Qualifier list option =
            close (path :: pending) qualifiers source
            |> Option.map (fun (bound, closed) -> bound @ [ bindTo path part.Type closed ])

        let given () : Qualifier list option =
            match part.Node, trigger with
            | Local name, Trigger.Receives binder when name = binder ->
                Some(
                    qualifiers
                    @ [ bindTo path part.Type (singleton { part with Node = Local published }) ]
                )
            | Field(whole, field, _), _ -> fieldOf (path :: pending) qualifiers whole (field, named path part.Type)
            | _ -> Option.bind from unknown.Among

        if List.exists (isBound path) qualifiers then
            Some qualifiers
        elif List.contains path pending || unknown.IsTrigger && trigger.IsUnused then
            None
        else
            given ()
            |> Option.orElseWith (fun () ->
                List.tryPick from (defaultArg (test.Required.TryFind path) [] @ arbitrary part))

    and fieldOf
        (pending: string list)
        (qualifiers: Qualifier list)
        (whole: Expr)
        (field: string, part: Binder)
        : Qualifier list option =
        match whole.Type with
        // The name of a univalent part has only some fields, and numbers them differently.
        | TRecord name
        | TPart(name, _) ->
            let index = Digests.fieldsIn program name |> List.findIndex (fst >> (=) field)
            let record = local (named (snd (pathOf whole).Value) (TRecord name))
            let value = make part.Type (Field(record, field, index))

            draw pending { whole with Type = record.Type } qualifiers
            |> Option.map (fun bound -> bound @ [ bindTo part.Name part.Type (singleton value) ])
        | _ -> None

    member _.Solution: (Qualifier list * Expr) option = close [] [] test.Value

/// Numbers the set's own names in order, so that equal sets look equal and no name hides one of the program's.
let private canonical (e: Expr) : Expr =
    let own = Walk.boundNames (fun v -> Walk.expr v e)

    let rename (name: string) : string =
        match List.tryFindIndex ((=) name) own with
        | None -> name
        | Some index -> $"tested'{index + 1}"

    Rename.expr rename e

/// The values of the test, or None if they cannot be computed from what `trigger` provides.
let values (universes: Counts.Universes) (node: Node) (trigger: Trigger) (test: Test) : Expr option =
    let combinations (q: Qualifier) : float =
        match q with
        | Generate g when isUniverse g.Source -> (fixedCount universes g.Binder.Type).Value
        | _ -> 1.0

    Solver(universes, node, trigger, test).Solution
    |> Option.filter (fun (qualifiers, _) ->
        List.fold (fun n q -> n * combinations q) 1.0 qualifiers <= mostCombinations)
    |> Option.map (fun (qualifiers, item) -> canonical (setOf item qualifiers))
