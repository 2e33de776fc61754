/// LIES conditions split by field, so that a field can be filtered before the record is complete.
module internal Mommie.Core.Tla.LieRestrictions

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Tla.Names
open Mommie.Core.Tla.Scope

/// A conjunct of a LIES condition.
type Conjunct =
    {
        /// the name of the record in it
        Binder: string
        Condition: Expr
        /// the indices of the fields that it reads
        Reads: int list
        /// It reads one field and cannot fail, so it can be evaluated on that field at any time.
        IsSeparable: bool
    }

/// The conjuncts by which the MODELs restrict lies of a record type.
let conjuncts (program: Program) (models: Model list) (record: string) : Conjunct list =
    let indices = [ 0 .. (program.FindRecord record).Fields.Length - 1 ]

    [
        for restriction in models |> List.collect _.Lies |> List.filter (fun l -> l.Record = record) do
            for condition in List.collect Walk.conjuncts restriction.Conditions do
                let mask = Walk.fieldsRead restriction.Binder.Name condition
                let reads = indices |> List.filter (fun i -> (mask >>> i) &&& 1L = 1L)

                {
                    Binder = restriction.Binder.Name
                    Condition = condition
                    Reads = reads
                    IsSeparable =
                        mask <> -1L
                        && reads.Length = 1
                        && not (Evaluated.mayFailForSome program condition)
                }
    ]

/// The separable conjuncts on one field.
let onField (index: int) (all: Conjunct list) : Conjunct list =
    all |> List.filter (fun c -> c.IsSeparable && c.Reads = [ index ])

/// Whether a conjunct on a set field, by its form, holds for every subset of a set for which it holds.
let isDownwardClosed (c: Conjunct) : bool =
    let isField (e: Expr) : bool =
        match e.Node with
        | Field({ Node = Local name }, _, _) -> name = c.Binder
        | _ -> false

    let isOther (e: Expr) : bool = Walk.fieldsRead c.Binder e = 0L

    match c.Condition.Node with
    | Binary((BinaryOp.Less | BinaryOp.LessEqual),
             {
                 Node = BuiltinCall(Builtin.Count, [ set ])
             },
             other)
    | Binary(BinaryOp.SubsetEq, set, other)
    | Unary(UnaryOp.Not,
            {
                Node = Binary(BinaryOp.In, other, set)
            })
    | Quantified(Quantifier.Forall, [ { Source = set } ], other) -> isField set && isOther other
    | _ -> false

let private key (record: string) (name: string) : string = $"may {record} {name}"

/// The constant operator by which a MODEL gives its separable conjuncts on a field. It is now demanded.
let mayLieIn (e: Emission) (record: string) (name: string) : string =
    e.Demand(key record name, $"MayLie{legal record}_{legal name}")

/// The fields of a record type whose operators are demanded, with their indices.
let demandedFields (e: Emission) (record: Record) : (int * string) list =
    record.Fields
    |> List.map _.Name
    |> List.indexed
    |> List.filter (fun (_, name) -> e.Demands.Contains(key record.Name name))

/// Whether some MODEL restricts the record type and the module lists its lies, if only inside another record.
let isDemanded (e: Emission) (record: string) : bool =
    e.Restricted.Contains record
    && e.Demands
       |> Seq.exists _.StartsWith($"lies {record} in ", System.StringComparison.Ordinal)
