/// Expands the placeholders of a template at random.
///
/// `<name>` stands for a production of that rule. Within a production, `#` is a fresh name, and `<name#>` may use it as an integer.
/// `<local>` is one of the integers in scope, and `~` marks a variable of the node.
module Mommie.Proof.Tests.Induction.Grammar

open System
open System.Text.RegularExpressions
open Mommie.Testing.Choices

/// The productions of one placeholder. Repeat a production to make it likelier.
type Rule =
    {
        /// used at the depth limit, or if there are no branches; they must not lead back to their rule
        Leaves: string list
        Branches: string list
    }

/// A rule that ignores the depth.
let flat (productions: string list) : Rule = { Leaves = productions; Branches = [] }

/// What an expansion may mention.
type Scope =
    {
        /// replaces `~`: `r.` in an invariant, and nothing in a node
        Owner: string
        /// never empty
        Locals: string list
        /// how deeply branches may nest
        Depth: int
    }

let private placeholder: Regex = Regex "<([a-z]+)(#?)>|#|~"

/// Returns a function that expands templates. No two of its results bind the same name.
let expander (random: Random) (rules: Map<string, Rule>) : Scope -> string -> string =
    let names: int ref = ref 0

    let rec expand (scope: Scope) (template: string) : string =
        if template.Contains '#' then
            names.Value <- names.Value + 1

        let fresh: string = $"z{names.Value}"

        let replacement (found: Match) : string =
            match found.Value with
            | "#" -> fresh
            | "~" -> scope.Owner
            | "<local>" -> pick random scope.Locals
            | _ when found.Groups[2].Length = 0 -> produce scope rules[found.Groups[1].Value]
            | _ ->
                produce
                    { scope with
                        Locals = fresh :: fresh :: scope.Locals
                    }
                    rules[found.Groups[1].Value]

        placeholder.Replace(template, replacement)

    and produce (scope: Scope) (rule: Rule) : string =
        if scope.Depth > 0 && not rule.Branches.IsEmpty && Choices.chance random 60 then
            expand { scope with Depth = scope.Depth - 1 } (pick random rule.Branches)
        else
            expand scope (pick random rule.Leaves)

    expand
