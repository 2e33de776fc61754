/// Types what a proof file says about PROPERTYs.
module internal Mommie.Core.Typing.Arguments

open Mommie.Core.Syntax.ProofTree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Typing.Symbols

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree

let private scopeOf (ctx: Context) (property: M.Property) : Scope =
    (ProofForms.withHistories ctx (propertyScope false), fst (Proofs.quantifiedIn property.Formula))
    ||> List.fold (fun scope qualifier ->
        match qualifier with
        | M.Generate { Binder = bound } ->
            let name: S.Name = { Text = bound.Name; Span = bound.Span }
            fst (Names.bind ctx name "a quantified name" bound.Type scope)
        | _ -> scope)

let private rankOf
    (ctx: Context)
    (program: M.Program)
    (scope: Scope)
    (set: S.Expr, steps: S.Name list)
    : M.Expr * string list =
    let typed = Expressions.infer ctx scope None set
    let known = program.Nodes |> List.collect _.Transitions |> List.map _.Name

    if not (typed.Type.IsTSet || Subtyping.isError typed.Type) then
        error ctx "MOM2706" set.Span "a ranking must be a SET" "For a number n that falls towards 0, write 1 .. n."

    for step in steps |> List.filter (fun step -> not (List.contains step.Text known)) do
        mendName ctx.Reporter known step.Text "Name a transition."
        |> misnamed ctx "MOM2704" step.Span $"the program has no transition '{step.Text}'"

    typed, steps |> List.map _.Text

/// `hints` checks the USING clauses of the goal with a given name.
let ofFile
    (ctx: Context)
    (program: M.Program)
    (hints: string -> Hint list -> M.Hints)
    (proof: ProofFile)
    : M.Argument list =
    let temporal = program.Properties |> List.filter (_.IsInvariant >> not)
    let seen = System.Collections.Generic.HashSet<string>()

    let typed (property: M.Property) (written: Argument) (using: Hint list) : M.Argument =
        let scope = scopeOf ctx property

        let condition: S.Expr -> M.Expr =
            Expect.expectAs ctx (Expressions.infer ctx) scope TBool ""

        {
            About = property.Name
            Waiting = Option.map condition written.Waiting
            Rank = Option.map (rankOf ctx program scope) written.Rank
            AtRest = List.map condition written.AtRest
            Using = hints property.Name using
        }

    [
        for item in proof.Items do
            match item with
            | Item.Property(name, _, _, _, _) when not (seen.Add name.Text) ->
                error ctx "MOM2001" name.Span $"the proof already has a PROPERTY {name.Text}" "Merge the two."
            | Item.Property(name, written, using, _, _) ->
                match temporal |> List.tryFind (fun property -> property.Name = name.Text) with
                | Some property -> typed property written using
                | None ->
                    mendName ctx.Reporter (temporal |> List.map _.Name) name.Text "State the PROPERTY in the program."
                    |> misnamed ctx "MOM2704" name.Span $"the program has no PROPERTY '{name.Text}'"
            | _ -> ()
    ]
