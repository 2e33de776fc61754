/// Where digests occur in types and values.
module Mommie.Core.Model.Digests

open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// The names and types of each record's fields.
type Fields = string -> (string * Type) list

/// The fields of a typed program's records.
let fieldsIn (program: Program) : Fields =
    fun name ->
        [
            for r in program.Records do
                if r.Name = name then
                    for f in r.Fields -> f.Name, f.Type
        ]

/// The types of the values that a value holds directly. A digest holds nothing.
let components (fields: Fields) (t: Type) : Type list =
    match t with
    | TSet item
    | TSeq item
    | TOption item -> [ item ]
    | TMap(key, value) -> [ key; value ]
    | TTuple items -> items
    | TSum(_, cases) -> cases |> List.collect _.Types
    | TRecord name -> List.map snd (fields name)
    | TPart(name, kept) ->
        [
            for field, t in fields name do
                if List.contains field kept then
                    t
        ]
    | TBool
    | TInt
    | TString
    | TPrincipal
    | TRole _
    | TEnum _
    | TOpaque _
    | TDigest _
    | TBottom -> []

/// The same for one value, which if it is of a sum has only the fields of the case at this place.
let componentsOfCase (fields: Fields) (t: Type) (place: int) : Type list =
    match t with
    | TSum(_, cases) -> cases[place].Types
    | _ -> components fields t

/// The types and all those that their values hold, at any depth.
let held (fields: Fields) (types: Type list) : Type list =
    let seen = HashSet<Type>()

    let rec visit (t: Type) : Type list =
        if seen.Add t then
            t :: List.collect visit (components fields t)
        else
            []

    List.collect visit types

let private holds (fields: Fields) (target: Type) (t: Type) : bool =
    List.contains target (held fields [ t ])

let private nestsItself (fields: Fields) (t: Type) : bool =
    t.IsTRecord && List.contains t (held fields (components fields t))

/// Whether a value of the type can hold the target at an unbounded depth.
let holdsRecursively (fields: Fields) (target: Type) (t: Type) : bool =
    held fields [ t ]
    |> List.exists (fun inner -> nestsItself fields inner && holds fields target inner)

/// `DIGEST(e)`
let digestOf (e: Expr) : Expr =
    Build.at e.Span (TDigest e.Type) (BuiltinCall(Builtin.Digest, [ e ]))

/// `Builtin.Parts` in ordinary operators: the set of all values of the target type in `whole`, or None if its type has none. The
/// expression is defined if `whole` is. It has `Builtin.Parts` only at records that contain themselves.
let parts (fields: Fields) (target: Type) (whole: Expr) : Expr option =
    let make: Type -> ExprNode -> Expr = Build.at whole.Span
    let set: ExprNode -> Expr = make (TSet target)

    let union (sets: Expr option list) : Expr option =
        match List.choose id sets with
        | [] -> None
        | found -> Some(List.reduce (fun a b -> set (Binary(BinaryOp.Union, a, b))) found)

    let rec within (depth: int) (e: Expr) : Expr option =
        let each (t: Type) (source: Expr) (item: Expr -> Expr option) : Expr option =
            let outer: Binder = Build.namedAt whole.Span $"x'part{depth}" t

            let inner: Binder =
                { outer with
                    Name = $"y'part{depth}"
                    Type = target
                }

            item (make t (Local outer.Name))
            |> Option.map (fun found ->
                let generators =
                    [
                        Generate { Binder = outer; Source = source }
                        Generate { Binder = inner; Source = found }
                    ]

                set (SetComprehension(make target (Local inner.Name), generators)))

        let deeper: Expr -> Expr option = within (depth + 1)

        let keys (t: Type) : Expr =
            make (TSet t) (BuiltinCall(Builtin.Domain, [ e ]))

        let ofFields (named: (string * Type) list) : Expr option =
            union (
                named
                |> List.mapi (fun i (name, t) -> within depth (make t (Field(e, name, i))))
            )

        match e.Type with
        | t when not (holds fields target t) -> None
        | t when nestsItself fields t -> Some(set (BuiltinCall(Builtin.Parts, [ e ])))
        | t when t = target -> Some(set (SetLiteral [ e ]))
        | TSet item when item = target -> Some e
        | TSet item -> each item e deeper
        | TSeq item -> each TInt (keys TInt) (fun i -> deeper (make item (SeqAt(e, i))))
        | TMap(key, value) -> each key (keys key) (fun k -> union [ deeper k; deeper (make value (MapAt(e, k))) ])
        | TOption item ->
            within depth (make item (BuiltinCall(Builtin.Value, [ e ])))
            |> Option.map (fun found ->
                set (IfThenElse(make TBool (Binary(BinaryOp.Equal, e, make e.Type Nil)), set (SetLiteral []), found)))
        | TTuple items -> union (items |> List.mapi (fun i t -> within depth (make t (TupleItem(e, i + 1)))))
        | TSum(_, cases) ->
            let ofCase (case: Case) : Expr option =
                union (List.map (within depth) (Cases.fields e case))
                |> Option.map (fun found -> set (IfThenElse(Cases.test e case, found, set (SetLiteral []))))

            union (List.map ofCase cases)
        | TRecord name -> ofFields (fields name)
        | TPart(name, kept) -> ofFields (fields name |> List.filter (fun (field, _) -> List.contains field kept))
        | _ -> None

    within 0 whole

/// The parents of a record, for EXTENDS: the digests of its own type that it holds. The type checker has made sure that there is no
/// `Builtin.Parts` in this.
let parents (program: Program) (record: Expr) : Expr =
    let digest = TDigest record.Type

    parts (fieldsIn program) digest record
    |> Option.defaultValue (Build.at record.Span (TSet digest) (SetLiteral []))

/// Whether no value of the record type has two parents, so that its ancestors form a chain.
let hasOneParent (program: Program) (record: string) : bool =
    let fields = fieldsIn program
    let digest = TDigest(TRecord record)

    let rec most (t: Type) : int =
        match t with
        | _ when t = digest -> 1
        | _ when not (holds fields digest t) -> 0
        | TSum(_, cases) -> cases |> List.map (_.Types >> List.sumBy most) |> List.max
        | TOption _
        | TTuple _
        | TRecord _ when not (nestsItself fields t) -> List.sumBy most (components fields t)
        | _ -> 2

    most (TRecord record) <= 1
