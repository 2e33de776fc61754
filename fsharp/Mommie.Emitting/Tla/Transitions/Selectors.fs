/// The pattern of a CITING or RETIRE as a test of one statement, as `Semantics.Selector` defines it.
module internal Mommie.Core.Tla.Selectors

open Mommie.Core.Model.Tree
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Names
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Expressions

/// Whether a Byzantine principal issued the statement.
let isLie (e: Emission) (statement: Expr) : Expr =
    if e.Plan.Byzantine then
        isIn (Field(statement, "by")) (byz e)
    else
        Bool false

/// Whether a statement matches the pattern. `mine`: the node is a verifier. `passes`: the verifier and auditor slots do not apply.
let matches (outer: Scope) (p: Pattern) (statement: Expr) (mine: Expr) (passes: Expr) : Expr =
    let em = outer.Emission
    let issuer, record = Field(statement, "by"), Field(statement, "rec")

    let locals =
        [
            match p.Issuer with
            | OneOf(b, _) -> b.Name, issuer
            | _ -> ()
            for b in Option.toList p.Binder do
                b.Name, record
        ]

    let value =
        expr
            { outer with
                Issuer = Some issuer
                Locals = List.foldBack (fun (name, x) -> Map.add name x) locals outer.Locals
            }

    let covers (wanted: Expr) : Expr =
        disj
            [
                passes
                Apply(em.Demand("covers", "Covers"), [ Field(statement, "aud"); wanted ])
            ]

    conj
        [
            if p.Verifier.IsVerifierMe then
                disj [ passes; mine ]
            match p.Issuer with
            | ThePrincipal e -> equal issuer (value e)
            | OneOf(_, e)
            | AtLeast(_, e, _)
            | ExactlyMany(_, e, _)
            | AllOf e -> isIn issuer (value e)
            | AnyIssuer -> ()
            match p.Auditor with
            | NoAuditor -> ()
            | UniversallyAuditable -> covers (Set [ Name "ANYONE" ])
            | AllAuditors e -> covers (value e)
            for declared, wanted in List.zip (em.Program.FieldsOf p.Record) p.Fields do
                match wanted with
                | Equals e -> equal (Field(record, field declared.Name)) (value e)
                | MultivalentSame e ->
                    isIn issuer (Prefix("DOMAIN", value e))
                    equal (Field(record, field declared.Name)) (At(value e, issuer))
                | _ -> ()
            for e in p.Is do
                equal record (value e)
            yield! List.map value p.Where
        ]
