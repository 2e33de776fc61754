/// A MODEL's LOSSES in the machine for a temporal property: one variable counts them, and one per record type says which verifier has lost
/// which published statement.
module Mommie.Core.Tla.Losses

open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Runs

/// The key of a record type's variable. Its members are those of `Retires.entry`.
let key (record: string) : string = "lost " + record

/// The record types that have the variable: some node publishes them, and some node reads them.
let records (e: Emission) : string list =
    e.Plan.Published
    |> List.filter (fun record -> Plan.hasLosses e.Plan && List.contains record e.Plan.Looked)

/// The conditions under which the verifier has not lost the published statement.
let notLost (e: Emission) (record: string) (verifier: Expr) (statement: Expr) : Expr list =
    [
        if List.contains record (records e) then
            negate (isIn (Retires.entry verifier statement) (Name(stateName e (key record))))
    ]

/// A PUBLISH promises its statement again to those that have lost it.
let renew (record: string) (statement: Expr) (r: Run) : Run =
    let em = r.Scope.Emission

    if List.contains record (records em) then
        Cited.change (key record) (fun lost -> Apply(em.Demand("renewed", "Renewed"), [ lost; statement ])) r
    else
        r

/// The published statements that the verifier would hold as `held`.
let private originals (e: Emission) (record: string) (verifier: Expr) (held: Expr) : Expr =
    let name = e.Names.Fresh "original"

    let matches =
        [
            Field(held, "mine")
            isIn verifier (Field(Name name, "to"))
            for f in [ "by"; "aud"; "rec" ] do
                equal (Field(Name name, f)) (Field(held, f))
        ]

    Filter(bound name (published e record).Value, conj matches)

/// The variables that change when the verifier loses a statement, given as it would hold it, with their next values.
let changes (e: Emission) (record: string) (verifier: Expr) (held: Expr) : (string * Expr) list =
    let change (variableKey: string) (how: Expr -> Expr) : string * Expr =
        let variable = stateName e variableKey
        variable, how (Name variable)

    let noted (lost: Expr) : Expr =
        let name = e.Names.Fresh "gone"
        union lost (Image(Retires.entry verifier (Name name), [ bound name (originals e record verifier held) ]))

    let uncited (cited: Expr) : Expr =
        let name = e.Names.Fresh "citation"

        let isLost =
            conj
                [
                    equal (Field(Name name, "to")) verifier
                    equal (Field(Name name, "stm")) held
                ]

        Filter(bound name cited, negate isLost)

    [
        change (Counters.key Mommie.Core.Syntax.Tree.RunBudget.Losses) (fun count -> Infix("+", count, Int 1L))
        if List.contains record (records e) then
            change (key record) noted
        for v in Cited.ofRecord e record do
            change (v.Key "cited") uncited
    ]
