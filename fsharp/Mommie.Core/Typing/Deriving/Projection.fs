/// Restates a pattern for a derived record that has some of the fields of the pattern's type.
module internal Mommie.Core.Typing.Projection

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Typing.Symbols
open Mommie.Core.Typing.References

/// A derived record, whose first fields are `Kept`.
type Target = { Onto: Record; Kept: string list }

/// The binder as one of the derived record.
let rebound (target: Target) (binder: Binder) : Binder =
    { binder with
        Type = TRecord target.Onto.Name
    }

/// The expression with the binder standing for a record of another type, whose first fields are `kept`. None if it reads anything else of
/// the binder.
let expr (record: string) (kept: string list) (binder: Binder option) (e: Expr) : Expr option =
    let isBinder (part: Expr) : bool =
        binder |> Option.exists (fun b -> part.Node = Local b.Name)

    let rec isKept (part: Expr) : bool =
        match part.Node with
        | Field(whole, name, _) when isBinder whole -> List.contains name kept
        | _ -> not (isBinder part) && List.forall isKept (Walk.children part)

    let moved (part: Expr) : Expr option =
        match part.Node with
        | Field(whole, name, _) when isBinder whole ->
            Some
                { part with
                    Node = Field({ whole with Type = TRecord record }, name, List.findIndex ((=) name) kept)
                }
        | _ -> None

    if isKept e then
        Some(Rewrite.expr (Rewrite.replacing moved) e)
    else
        None

/// The type of a binder, given the constraints on its record's fields.
let binderType (record: string) (fields: (string * FieldConstraint) list) : Type =
    let agreed = fields |> List.filter (fun (_, c) -> c.IsEquals || c.IsUnivalent)

    if agreed.Length = fields.Length then
        TRecord record
    else
        TPart(record, List.map fst agreed)

/// Restates a pattern that tests each statement on its own, so that it matches the derived records of exactly the statements that `p`
/// matches. None if `p` tests something that the derived record lacks. `rest` constrains the derived record's own fields.
let pattern (ctx: Context) (target: Target) (rest: FieldConstraint list) (p: Pattern) : Pattern option =
    let fields = recordFields ctx p.Record
    let restated: Expr -> Expr option = expr target.Onto.Name target.Kept p.Binder
    let isPlain: Expr -> bool = Relays.isIndependent p
    let prescribed = Map(Relays.prescribed ctx p)

    let wanted: Map<string, FieldConstraint option> =
        Map
            [
                for (name, _), written in List.zip fields p.Fields ->
                    name,
                    match written with
                    | _ when prescribed.ContainsKey name -> Some(Equals prescribed[name])
                    | Equals e -> restated e |> Option.map Equals
                    | MultivalentSame e -> if isPlain e then Some written else None
                    | Univalent
                    | Multivalent
                    | MultivalentBind _ -> Some Univalent
            ]

    let wheres = List.map restated p.Where

    let isExact =
        wanted
        |> Map.forall (fun name c ->
            if List.contains name target.Kept then
                c.IsSome
            else
                c = Some Univalent)
        && (p.Is.IsEmpty
            || p.Is.Length = 1 && isPlain p.Is.Head && not (p.Fields |> List.exists _.IsEquals))
        && Walk.issuerExprs p.Issuer @ Walk.auditorExprs p.Auditor
           |> List.forall (fun e -> restated e = Some e)
        && List.forall Option.isSome wheres

    if isExact then
        let constraints = List.choose (fun name -> wanted[name]) target.Kept @ rest
        let named = List.zip [ for f in target.Onto.Fields -> f.Name ] constraints

        Some
            { p with
                Record = target.Onto.Name
                Binder =
                    p.Binder
                    |> Option.map (fun b ->
                        { b with
                            Type = binderType target.Onto.Name named
                        })
                Fields = constraints
                Is = []
                Where = List.choose id wheres
            }
    else
        None

/// Restates a pattern that tests each statement on its own, once for each of its types. None if it is over several, and uses its record
/// as a whole or gathers the values of a field.
let originals (ctx: Context) (p: Pattern) : Pattern list option =
    let part (whole: Pattern) : Pattern option =
        let restated: Expr -> Expr option =
            expr whole.Record (List.map fst (recordFields ctx whole.Record)) p.Binder

        let field (wanted: FieldConstraint) : FieldConstraint option =
            match wanted with
            | Equals e -> restated e |> Option.map Equals
            | Univalent
            | Multivalent -> Some Univalent
            | MultivalentBind _
            | MultivalentSame _ -> None

        let fields, wheres = List.map field whole.Fields, List.map restated p.Where

        let isExact =
            p.Is.IsEmpty
            && List.forall Option.isSome fields
            && List.forall Option.isSome wheres
            && Walk.issuerExprs p.Issuer @ Walk.auditorExprs p.Auditor
               |> List.forall (fun e -> restated e = Some e)

        if isExact then
            Some
                { whole with
                    Binder = p.Binder |> Option.map (fun b -> { b with Type = TRecord whole.Record })
                    Fields = List.choose id fields
                    Where = List.choose id wheres
                }
        else
            None

    if p.Originals.IsEmpty then
        Some [ p ]
    else
        let parts = List.map part (Views.parts p)

        Some(List.choose id parts)
        |> Option.filter (fun _ -> List.forall Option.isSome parts)
