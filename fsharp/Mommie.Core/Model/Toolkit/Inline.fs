/// Replaces a call of a FUNCTION by its body.
///
/// No name is captured, provided that `rename` gives the FUNCTION's own names distinct new ones that are neither in scope at the call
/// nor bound in an argument. The body reads no local name of the caller, and no name in it hides another, so renaming it changes no
/// meaning. An argument ends up under the LETs of earlier parameters, or under binders of the body. Those all have new names, which
/// the argument does not read. So no name hides another in the result either.
///
/// Each caller chooses the new names, since they appear in generated text and in hashes.
module Mommie.Core.Model.Inline

open Mommie.Core.Model.Tree

/// How an argument reaches the places that read its parameter.
[<RequireQualifiedAccess>]
type Passing =
    /// a LET evaluates it once
    | ByLet
    /// it is a name, which each place reads instead; the place keeps its type and span
    | ByName
    /// a copy replaces each place
    | ByCopy

/// The LETs that a call needs, outermost first, and the renamed body.
let call
    (rename: string -> string)
    (passing: Binder -> Expr -> Passing)
    (f: Function)
    (arguments: Expr list)
    : (Binder * Expr) list * Expr =
    let passed = List.zip f.Parameters arguments

    let replace (place: Expr) (parameter: Binder, argument: Expr) : Expr option =
        match place.Node, passing parameter argument with
        | Local name, Passing.ByName when name = parameter.Name -> Some { place with Node = argument.Node }
        | Local name, Passing.ByCopy when name = parameter.Name -> Some argument
        | _ -> None

    let rules: Rewrite.Rules =
        {
            Rename = rename
            Replace = fun place -> List.tryPick (replace place) passed
        }

    let bound =
        passed |> List.filter (fun (p, argument) -> (passing p argument).IsByLet)

    [ for p, argument in bound -> Rewrite.binder rules p, argument ], Rewrite.expr rules f.Body

/// `call` with a LET for every argument, and a suffix on every name.
let suffixed (suffix: string) (f: Function) (arguments: Expr list) : (Binder * Expr) list * Expr =
    call (fun name -> name + suffix) (fun _ _ -> Passing.ByLet) f arguments

/// The body under the LETs, which get the type and span of `like`.
let lets (like: Expr) (bindings: (Binder * Expr) list, body: Expr) : Expr =
    List.foldBack
        (fun (b, value) inner ->
            { like with
                Node = Let(b, value, inner)
            })
        bindings
        body
