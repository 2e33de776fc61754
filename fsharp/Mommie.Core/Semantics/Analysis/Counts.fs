/// The sizes of a MODEL's universes, without listing them.
module internal Mommie.Core.Semantics.Counts

open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// What the sizes depend on.
type Universes =
    {
        Of: Program
        In: Model
        Sized: Settings.Adversary
    }

let universes (adversary: Settings.Adversary) (program: Program) (model: Model) : Universes =
    {
        Of = program
        In = model
        Sized = adversary
    }

/// Beyond this, counts are not told apart. A product with 0 is still 0.
let private cap (count: float) : float = min count 1e100

/// How many values a type has; at least so many, if those of an opaque type grow along a run.
let count (universes: Universes) (longest: int, deepest: int) (t: Type) : float =
    let program, model = universes.Of, universes.In

    let members (name: string) (sets: (string * string list) list) : float option =
        sets
        |> List.tryFind (fst >> (=) name)
        |> Option.map (snd >> List.length >> float)

    let product: float list -> float = List.fold (fun n factor -> cap (n * factor)) 1.0

    let rec go (path: string list) (t: Type) : float =
        match t with
        | TBool -> 2.0
        | TInt -> float universes.Sized.Integers
        | TString -> float universes.Sized.Strings
        | TPrincipal -> float (model.Principals |> List.collect snd |> List.distinct).Length
        | TRole role -> defaultArg (members role model.Principals) 0.0
        | TEnum name -> float (program.FindEnum name).Members.Length
        | TOpaque name -> defaultArg (members name model.Carriers) 2.0
        | TRecord name
        | TPart(name, _) when (List.filter ((=) name) path).Length > deepest -> 0.0
        | TRecord name
        | TPart(name, _) -> program.FieldsOf name |> List.map (_.Type >> go (name :: path)) |> product
        | TSet item -> cap (2.0 ** go path item)
        | TDigest item
        | TOption item -> cap (1.0 + go path item)
        | TSeq item ->
            let items = go path item
            cap (List.sumBy (fun length -> cap (items ** float length)) [ 0..longest ])
        | TTuple items -> product (List.map (go path) items)
        | TSum(_, cases) -> cap (cases |> List.sumBy (_.Types >> List.map (go path) >> product))
        | TMap(key, value) -> cap ((1.0 + go path value) ** go path key)
        | TBottom -> 0.0

    go [] t
