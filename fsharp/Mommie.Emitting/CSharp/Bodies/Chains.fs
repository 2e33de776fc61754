/// The expressions that follow a chain without visiting a whole set. Each shortcut applies only if what it skips cannot be undefined.
module internal Mommie.Core.CSharp.Chains

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

let private isTotal (program: Program) (e: Expr) : bool =
    not (Failures.exists program (fun _ _ -> true) e)

/// A CLOSURE whose step is evaluated only where the traversal goes.
type Traversal =
    {
        Start: Expr
        /// the universe, without `Start`
        Over: Generator
        Step: Expr
    }

/// The CLOSURE with these arguments as a traversal, unless its step may be undefined for a member that is not reached.
let traversal (program: Program) (arguments: Expr list) : Traversal option =
    match arguments with
    | [ start
        {
            Node = MapComprehension(key, step, [ Generate g ])
        } ] when
        key.Node = Local g.Binder.Name
        && not (Environment.hasBottom g.Binder.Type)
        && isTotal program step
        ->
        match g.Source.Node with
        | Binary(BinaryOp.Union, universe, added) when added = start ->
            Some
                {
                    Start = start
                    Over = { g with Source = universe }
                    Step = step
                }
        | _ -> None
    | _ -> None

/// What a condition compares the digest of `name` with: a digest, an OPTION of one, or a SET of them.
let private compared (name: string) (condition: Expr) : Expr option =
    let isDigest (e: Expr) : bool =
        match e.Node with
        | BuiltinCall(Builtin.Digest, [ named ]) -> named.Node = Local name
        | _ -> false

    let isKey (e: Expr) : bool =
        match e.Node with
        | BuiltinCall(Builtin.Some, [ inside ]) -> isDigest inside
        | _ -> isDigest e

    let other: Expr option =
        match condition.Node with
        | Binary(BinaryOp.Equal, a, b) when isKey a -> Some b
        | Binary(BinaryOp.Equal, a, b) when isKey b -> Some a
        | Binary(BinaryOp.In, a, b) when isDigest a && b.Type.IsTSet -> Some b
        | _ -> None

    other
    |> Option.filter (fun e -> not ((Walk.localNames e).Contains name || Environment.hasBottom e.Type))

/// The digests of the only members of a set that can satisfy the conditions. For any other member they are false, and defined if the
/// result is. The first condition is evaluated for every member, so only there may the result be undefined.
let sought (program: Program) (g: Generator) (conditions: Expr list) : Expr option =
    let rec among (isFirst: bool) (conjuncts: Expr list) : Expr option =
        match conjuncts with
        | [] -> None
        | c :: rest ->
            match compared g.Binder.Name c with
            | Some digests when isFirst || isTotal program digests -> Some digests
            | _ when isTotal program c -> among false rest
            | _ -> None

    match g.Source.Type with
    | TSet(TRecord _ | TOpaque _) -> among true (List.collect Walk.conjuncts conditions)
    | _ -> None

/// The conditions that directly follow a generator.
let rec leading (qualifiers: Qualifier list) : Expr list =
    match qualifiers with
    | Condition c :: rest -> c :: leading rest
    | _ -> []

/// The conditions that a value must satisfy to decide a quantifier with this body.
let deciding (q: Quantifier) (body: Expr) : Expr list =
    match q, body.Node with
    | Quantifier.Exists, _ -> [ body ]
    | Quantifier.Forall, Binary(BinaryOp.Implies, premise, _) -> [ premise ]
    | Quantifier.Forall, _ -> []
