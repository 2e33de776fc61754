/// The names of a trigger as variables, for formulas that speak of a transition outside its step.
module internal Mommie.Induction.Triggers

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Vocabulary
open Mommie.Induction.Values
open Mommie.Induction.Context

/// A transition at some node.
type Trigger =
    {
        /// those of the FORs, or of an ON too
        Chosen: Var list
        Matches: Patterns.Match list
        /// binds the trigger's names
        Named: Env
    }

    /// In the order of the step's parameters after the node.
    member this.Variables: Var list =
        this.Chosen @ List.collect Patterns.variablesOf this.Matches

let declare (env: Env) (transition: Transition) : Trigger =
    let binders =
        List.collect snd (Option.toList transition.On)
        @ [ for pick in transition.Picks -> pick.Binder ]

    let chosen =
        [ for binder in binders -> Var(binder.Name, sortOf env.Program binder.Type) ]

    let matches = List.map (Patterns.declare env.Program) transition.When

    let locals =
        [ for var in chosen -> var.Name, Scalar(variable var) ]
        @ List.collect (Patterns.localsOf env.Program) matches

    {
        Chosen = chosen
        Matches = matches
        Named = binding locals env
    }

/// The pattern has this match.
let matched (env: Env) (m: Patterns.Match) : Term =
    let found =
        Patterns.conditions Expressions.translate env Patterns.Source.Available false m

    conj [ found.Statements; found.Equalities ]

/// Whether the state and the free variables determine the term, whatever the application does.
let isExact (term: Term) : bool =
    symbolsOf term
    |> List.forall (fun symbol -> not (symbol.Meaning.IsUnknown || symbol.Meaning.IsResultOf))

/// An environment in which whatever reads a statement is not exact.
let blind (env: Env) : Env =
    { env with
        IsQuiet = true
        Sure = Some(fun inner _ _ _ -> arbitrary inner Sort.Bool)
    }

/// Each body with its transition. INIT has none.
let bodiesOf (node: Node) : (Transition option * Statement list) list =
    (None, defaultArg node.Init [])
    :: [ for t in node.Transitions -> Some t, t.Body ]

/// The PUBLISHes of a body.
let publishesIn (body: Statement list) : Publish list =
    [
        for statement in Walk.statements body do
            match statement.Node with
            | PublishStatement publish -> publish
            | _ -> ()
    ]
