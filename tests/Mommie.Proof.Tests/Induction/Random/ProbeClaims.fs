/// Turns the probes of a program of the general generator into invariants.
module Mommie.Proof.Tests.Induction.ProbeClaims

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.Model.Editing

let private generatorOf (qualifier: Qualifier) : Generator option =
    match qualifier with
    | Generate generator -> Some generator
    | _ -> None

let private claimsOf (property: Property) : Property list =
    match property.Name, property.Formula.Node with
    | "Probes",
      Binary(_,
             {
                 Node = SetComprehension({ Node = SeqLiteral probes }, qualifiers)
             },
             _) ->
        [
            for index, probe in List.indexed probes do
                for name, body in [ "Always", probe; "Never", make TBool (Unary(UnaryOp.Not, probe)) ] ->
                    { property with
                        Name = $"{name}{index}"
                        Formula = make TBool (Quantified(Quantifier.Forall, List.choose generatorOf qualifiers, body))
                    }
        ]
    | _ -> []

/// Replaces the properties by two invariants for each probe: `Always0` says that the first is true, and `Never0` that it is false.
let claiming (program: Program) : Program =
    { program with
        Properties = List.collect claimsOf program.Properties
    }
