/// Who can have said what to a node: what no PUBLISH of the program says is not taken in, whoever vouches for it.
module Mommie.Core.CSharp.Running.Publishers

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Environment
open Mommie.Core.CSharp.Expressions

/// Whether a statement of the record type, `said`, can come from a PUBLISH: from its issuer, to the receiver, and to its auditors.
let canBeSaid (cx: Context) (receiver: CsExpr) (record: string) : CsExpr =
    let said = Word(cx.Fresh("said", 0))
    let issuer = Member(said, "Issuer")

    let env =
        { environment cx "" "this" with
            Me = Some issuer
        }

    let sites =
        Publications.ofProgram cx.Program
        |> List.filter (fun p -> p.Publish.RecordType = record)

    let one (p: Publications.Publication) =
        let verifiers = Intake.bound cx.Program p p.Publish.Verifiers
        let auditors = Intake.bound cx.Program p p.Publish.Auditors

        let slot (translated: Expr -> CsExpr) (bound: Expr option) : CsExpr =
            bound |> Option.fold (fun _ -> translated) (Word "null")

        let role: Expr =
            {
                Node = RoleSet p.Role
                Type = TSet(TRole p.Role)
                Span = p.Publish.Span
            }

        let isIssuer = call (translate env (TSet TPrincipal) role) "Contains" [ issuer ]

        let conditions = Publications.fixedConditions cx.Program p

        let isFor =
            call
                said
                "CanBeFor"
                [
                    receiver
                    slot (Mommie.Core.CSharp.Patterns.asPrincipals env) verifiers
                    slot (Mommie.Core.CSharp.Statements.auditors env) auditors
                ]

        let test =
            conjunction (isIssuer :: List.map (translate env TBool) conditions @ [ isFor ])

        let mayBeUndefined =
            conditions @ List.choose id [ verifiers; auditors ]
            |> List.exists (Failures.exists cx.Program (fun _ _ -> true))

        // A PUBLISH that is undefined for this issuer must not hide the others.
        if mayBeUndefined && sites.Length > 1 then
            call (Word "global::Mommie.Runtime.Patterns") "IsDefinedAndTrue" [ Lambda([], test) ]
        else
            test

    match List.distinct (List.map one sites) with
    | [] -> Word "false"
    | ways -> ways |> List.reduce (fun a b -> Infix("||", a, b))
