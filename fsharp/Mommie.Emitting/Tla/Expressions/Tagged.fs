/// The values of an ENUM with fields, as records with a tag. A case without fields is one too, since TLC cannot compare a record with a string.
module internal Mommie.Core.Tla.Tagged

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Tla.Tree

/// The field that holds the name of the case.
[<Literal>]
let Tag: string = "tag"

/// The names of a case's fields. TLC may compare the fields of one name before it compares the tags, so a name must have one type in the
/// whole ENUM. Where one has not, every name ends with the number of its case.
let fields (sum: Type) (label: string) : string list =
    let declared =
        Cases.all sum |> List.collect _.Payload |> List.distinct |> List.map fst

    let clashes = List.distinct (Tag :: declared) <> Tag :: declared
    let suffix = if clashes then $"_{Cases.place sum label + 1}" else ""
    [ for name, _ in (Cases.find sum label).Payload -> Names.field name + suffix ]

/// `[tag |-> "Put", key |-> k]`
let make (sum: Type) (label: string) (values: Expr list) : Expr =
    Record((Tag, String label) :: List.zip (fields sum label) values)

/// `value.tag = "Put"`
let isCase (label: string) (value: Expr) : Expr =
    equal (Field(value, Tag)) (String label)

/// A field of a value of the case.
let read (sum: Type) (label: string) (index: int) (value: Expr) : Expr =
    Field(value, List.item index (fields sum label))

/// The values of all cases whose fields are in the sets for their types.
let over (setOf: Type -> Expr) (sum: Type) : Expr =
    let ofCase (case: Case) : Expr =
        if case.Payload.IsEmpty then
            Set [ make sum case.Label [] ]
        else
            RecordSet(
                (Tag, Set [ String case.Label ])
                :: List.zip (fields sum case.Label) (List.map setOf case.Types)
            )

    Cases.all sum |> List.map ofCase |> List.reduce union
