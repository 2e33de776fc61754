/// Builds expressions for the results of the EXTERN calls that evaluating another expression makes.
///
/// Such a set repeats part of an evaluation that takes place anyway, so it raises no error of its own.
module internal Mommie.Core.Semantics.CallResults

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.Semantics.Terms

let private unless (condition: Expr) : Expr list -> Expr list = onlyIf (negation condition)

let private given (name: Binder) (value: Expr) (sets: Expr list) : Expr list =
    [
        for s in Option.toList (unionOf sets) -> { s with Node = Let(name, value, s) }
    ]

/// For the calls that `isSought` selects and `finder` finds. `tested` gives the results that a condition may compute.
[<Sealed>]
type Builder(program: Program, finder: Tested.Finder, isSought: Expr -> bool, tested: Expr -> Expr list) =
    let mutable names: int = 0

    let fresh (name: string) : string =
        names <- names + 1
        $"{name}'{names}"

    let over (qualifiers: Qualifier list) (sets: Expr list) : Expr list =
        match unionOf sets, qualifiers with
        | Some({ Type = TSet result } as s), _ :: _ ->
            let item = named (fresh "result") result
            [ setOf (local item) (qualifiers @ [ Generate { Binder = item; Source = s } ]) ]
        | _ -> sets

    /// A call of a FUNCTION as LETs around its body, with names that hide none of the caller's.
    let inlined (f: Function) (arguments: Expr list) : Expr =
        Inline.lets f.Body (Inline.suffixed (fresh "") f arguments)

    // A quantifier or KNOWN stops at its first witness, in an order that TLC does not share. No result leaves them.
    let rec evaluated (e: Expr) : Expr list =
        match e.Node, Failures.callee program e with
        | _ when not (finder.Reaches e) -> []
        | (CallFunction(_, arguments) | CallNodeFunction(_, _, arguments)), Some f -> evaluated (inlined f arguments)
        | Binary((BinaryOp.And | BinaryOp.Implies), a, b), _ -> evaluated a @ onlyIf a (evaluated b)
        | Binary(BinaryOp.Or, a, b), _ -> evaluated a @ unless a (evaluated b)
        | IfThenElse(c, a, b), _ -> evaluated c @ onlyIf c (evaluated a) @ unless c (evaluated b)
        | Let(name, value, body), _ -> evaluated value @ given name value (evaluated body)
        | Choose(generator, body), _ -> evaluatedUnder [ Generate generator ] [ body ]
        | SetComprehension(item, qualifiers), _ -> evaluatedUnder qualifiers [ item ]
        | MapComprehension(key, item, qualifiers), _ -> evaluatedUnder qualifiers [ key; item ]
        | (Quantified _ | Known _ | Published _), _ -> tested e
        | _ ->
            List.collect evaluated (Walk.children e)
            @ (if isSought e then [ singleton e ] else [])

    and evaluatedUnder (qualifiers: Qualifier list) (inner: Expr list) : Expr list =
        let ofQualifier (index: int) (q: Qualifier) : Expr list =
            match q with
            | Generate { Source = e }
            | Condition e -> evaluated e
            | FromKnown p
            | FromPublished p -> tested (make TBool (Known p))
            |> over (List.take index qualifiers)

        List.concat (List.mapi ofQualifier qualifiers)
        @ over qualifiers (List.collect evaluated inner)

    /// The results of the calls that a statement makes itself, and those that its UNTIL, CITING or RETIRE may test for.
    member _.OfStatement(s: Statement) : Expr list =
        let ofPattern (generators: Generator list, p: Pattern) : Expr list =
            tested (make TBool (Quantified(Quantifier.Forall, generators, make TBool (Known p))))

        match s.Node with
        | LocalExtern(b, name, arguments) -> evaluated (make b.Type (Learnable.callOf program name arguments))
        | PublishStatement p ->
            List.collect evaluated (Walk.statementExprs s)
            @ List.collect
                ofPattern
                ([ for until in Option.toList p.Until -> [], until ]
                 @ List.map Walk.flatten p.Citing)
        | Retire p -> ofPattern ([], p)
        | _ -> List.collect evaluated (Walk.statementExprs s)

    /// The results of the calls that an evaluation of the expression makes.
    member _.Evaluated(e: Expr) : Expr list = evaluated e
