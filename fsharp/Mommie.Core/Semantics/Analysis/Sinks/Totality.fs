/// What cannot fail, whatever the state is. For the reduction *sinks*, which leaves out nothing that can.
module Mommie.Core.Semantics.Totality

open Mommie.Core.Model
open Mommie.Core.Model.Tree

/// Whether the expression is defined in every state.
let total (e: Expr) : bool = Failures.isTotal e

/// Whether matching the pattern is defined in every state.
let totalPattern (p: Pattern) : bool = Failures.isTotalPattern p

/// The statement may stop the run with an error, or does something besides assigning and publishing.
let rec harmless (s: Statement) =
    match s.Node with
    // An arm of a MATCH begins so, and is reached only if the subject is of its case.
    | LocalValue(_,
                 {
                     Node = BuiltinCall(Mommie.Core.Syntax.Tree.Builtin.CaseField _, [ e ])
                 })
    | LocalValue(_, e)
    | Assign(_, e) -> total e
    | AssignAt(_, k, e) -> total k && total e
    | If(c, a, b) -> total c && List.forall harmless a && List.forall harmless b
    // The order of FOREACH is checked.
    | ForEach _
    | LocalExtern _
    | CallExtern _
    | Assert _
    | Annotation _
    | Retire _ -> false
    | PublishStatement p -> total p.Verifiers && total p.Auditors && total p.Record
    | Emit(_, es) -> List.forall total es

/// Firing it cannot fail, and does nothing besides assigning and publishing.
let harmlessTransition (t: Transition) =
    List.forall totalPattern t.When
    && List.forall (fun (g: Generator) -> total g.Source) t.Picks
    && Option.forall total t.Where
    && Option.forall totalPattern t.Unless
    && List.forall harmless t.Body
