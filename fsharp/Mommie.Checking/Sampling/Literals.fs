/// Random closed expressions, for the constants and EXTERN definitions of synthesised MODELs.
module internal Mommie.Checking.Literals

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Thinning

/// The atoms that literals are built from.
type Atoms =
    {
        Program: Program
        Principals: (string * string list) list
        Carriers: (string * string list) list
        Ints: int64 list
    }

/// A random member of a non-empty list.
let pick (dice: Dice) (items: 'a list) : 'a = items[dice.Below items.Length]

/// Every value of a scalar type; None for a compound type.
let private scalars (atoms: Atoms) (t: Type) : Expr list option =
    let named (key: string) (table: (string * string list) list) =
        table |> List.filter (fun (name, _) -> name = key) |> List.collect snd

    let nodes =
        match t with
        | TBool -> Some [ BoolLiteral false; BoolLiteral true ]
        | TInt -> Some(List.map IntLiteral atoms.Ints)
        | TString -> Some [ StringLiteral "a"; StringLiteral "b" ]
        | TPrincipal -> Some(atoms.Principals |> List.collect snd |> List.distinct |> List.map PrincipalAtom)
        | TRole role -> Some(named role atoms.Principals |> List.map PrincipalAtom)
        | TOpaque name -> Some(named name atoms.Carriers |> List.map (fun value -> OpaqueAtom(name, value)))
        | TEnum name ->
            let declared = atoms.Program.FindEnum name
            Some(declared.Members |> List.map (fun value -> EnumMember(name, value)))
        | _ -> None

    nodes |> Option.map (List.map (make t))

let private allOrNone (items: 'a option list) : 'a list option =
    if List.forall Option.isSome items then
        Some(List.choose id items)
    else
        None

let private maxNesting = 4

let rec private generate (atoms: Atoms) (dice: Dice) (nesting: int) (t: Type) : Expr option =
    let inner = generate atoms dice (nesting + 1)

    // Sorted, so that equal sets are equal expressions.
    let several (count: int) (element: Type) =
        List.init count (fun _ -> element)
        |> List.choose inner
        |> List.distinct
        |> List.sortBy (Show.expr atoms.Program)

    let members (percent: int) (element: Type) =
        match scalars atoms element with
        | Some all -> all |> List.filter (fun _ -> dice.Below 100 < percent)
        | None -> several (1 + dice.Below 3) element

    match scalars atoms t with
    | Some [] -> None
    | Some all -> Some(pick dice all)
    | None when nesting > maxNesting -> None
    | None ->
        match t with
        | TSet element -> Some(SetLiteral(members (pick dice [ 35; 65; 65; 100 ]) element))
        | TSeq element -> Some(SeqLiteral(List.init (dice.Below 4) (fun _ -> element) |> List.choose inner))
        | TOption element ->
            match inner element with
            | Some value when dice.Below 3 > 0 -> Some(BuiltinCall(Builtin.Some, [ value ]))
            | _ -> Some Nil
        | TMap(key, value) ->
            let keys = members (if dice.Below 8 = 0 then 70 else 100) key

            // Mostly round-robin, so that few keys still reach every value.
            let valueAt (index: int) =
                match scalars atoms value with
                | Some(_ :: _ as all) when dice.Below 5 > 0 -> Some all[index % all.Length]
                | _ -> inner value

            List.indexed keys
            |> List.choose (fun (index, k) -> valueAt index |> Option.map (fun v -> k, v))
            |> MapLiteral
            |> Some
        | TDigest named -> inner named |> Option.map (fun value -> BuiltinCall(Builtin.Digest, [ value ]))
        | TSum(_, cases) ->
            let case = pick dice cases

            case.Types
            |> List.map inner
            |> allOrNone
            |> Option.map (Mommie.Core.Model.Cases.make t case.Label)
        | TTuple parts -> parts |> List.map inner |> allOrNone |> Option.map Tuple
        | TRecord name ->
            atoms.Program.FieldsOf name
            |> List.map (fun field -> inner field.Type)
            |> allOrNone
            |> Option.map (fun fields -> MakeRecord(name, fields))
        | _ -> None
        |> Option.map (make t)

/// A random value of the type, if the atoms allow one.
let value (atoms: Atoms) (dice: Dice) (t: Type) : Expr option = generate atoms dice 0 t

/// How many ways `weights` has to divide a total.
let divisions: int64 = 4L

/// A map of weights with the total `number / divisions`. The remainder says whether they are even, mostly at one key, or random.
let weights (atoms: Atoms) (number: int64) (t: Type) : Expr option =
    let total, dice = number / divisions, Dice(number, 0L)

    let shares (count: int64) : int64 list =
        match number % divisions with
        | 0L -> [ for k in 0L .. count - 1L -> (total + k) / count ]
        | 1L when total >= count -> total - count + 1L :: List.replicate (int count - 1) 1L
        | _ ->
            let cuts =
                [ for _ in 2L .. count -> (total + 1L) * int64 (dice.Below 1000) / 1000L ]

            [
                for low, high in List.pairwise (0L :: List.sort cuts @ [ total ]) -> high - low
            ]

    match t with
    | TMap(key, _) ->
        scalars atoms key
        |> Option.map (fun keys ->
            if keys.IsEmpty then
                []
            else
                List.zip keys (List.map integer (shares (int64 keys.Length))))
        |> Option.map (MapLiteral >> make t)
    | _ -> None

/// A random total function: a table of some arguments, and a default result for the others.
let definition (atoms: Atoms) (dice: Dice) (declared: Extern) (result: Type) : ExternDefinition option =
    let key =
        match declared.Parameters |> List.map (fun p -> make p.Type (Local p.Name)) with
        | [] -> None
        | [ single ] -> Some single
        | several -> Some(make (TTuple(several |> List.map _.Type)) (Tuple several))

    let table (key: Expr) =
        List.init 16 (fun _ -> value atoms dice key.Type)
        |> List.choose id
        |> List.distinct
        |> List.sortBy (Show.expr atoms.Program)
        |> List.choose (fun k -> value atoms dice result |> Option.map (fun v -> k, v))

    let body (fallback: Expr) =
        match key |> Option.map (fun k -> k, table k) with
        | Some(key, (_ :: _ as entries)) ->
            let map = make (TMap(key.Type, result)) (MapLiteral entries)
            make result (BuiltinCall(Builtin.Get, [ map; key; fallback ]))
        | _ -> fallback

    value atoms dice result
    |> Option.map (fun fallback ->
        {
            Name = declared.Name
            Parameters = declared.Parameters
            Body = body fallback
        })
