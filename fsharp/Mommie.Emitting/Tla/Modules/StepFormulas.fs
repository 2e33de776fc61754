/// INVARIANTs about steps as action properties, `[][v' = v \/ A]_v`, where `v` is what the claim reads.
module internal Mommie.Core.Tla.StepFormulas

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Scope

/// A read outside OLD is of the next state, so its variable is primed. Priming whole expressions would also prime the OLDs inside them,
/// and the names that LET defines.
let actionProperty (e: Emission) (claim: Property) : Expr =
    let read =
        [
            for role, name in StepClaims.variablesOf claim -> Name(e.Names.Global(Key.variable role name, name))
            yield! List.choose (published e) (StepClaims.recordsOf claim)
        ]

    let unprimed (part: Expr) : Expr =
        match part with
        | Prime variable -> variable
        | _ -> part

    // Inner parts are rewritten first.
    let primed (part: Expr) : Expr =
        match part with
        | Prefix(Expressions.Old, earlier) -> rewrite unprimed earlier
        | Name _ when List.contains part read -> Prime part
        | _ -> part

    let watched =
        read
        @ (if StepClaims.watchesRestarts claim then
               Option.toList (Expressions.restartCounter e)
           else
               [])

    // TLC evaluates the action before it compares the subscripts, and the claim may be undefined on a step that it does not concern.
    let isUnconcerned = Infix("=", Tuple(List.map Prime watched), Tuple watched)
    let action = rewrite primed (Expressions.expr (outside e) claim.Formula)
    Prefix("[]", Square(disj [ isUnconcerned; action ], Tuple watched))
