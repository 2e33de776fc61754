/// The names of a program's steps, as obligations have them and as users select them.
module Mommie.Induction.StepNames

open Mommie.Core.Model
open Mommie.Core.Model.Tree

/// The step of the obligation that a lemma holds in the initial state.
[<Literal>]
let Initially = "initially"

let private kindOf (clause: Fault) : string =
    Mommie.Core.Syntax.Spelling.faultName clause.Kind

/// `Role.RESTART`, or `Role.RESTART_Other` for a clause that names another role with members in common.
let ofRestart (node: Node) (clause: Fault) : string =
    let subset = if clause.Role = node.Role then "" else "_" + clause.Role
    $"{node.Role}.{kindOf clause}{subset}"

/// The name without its role.
let short (step: string) : string = step.Substring(step.IndexOf '.' + 1)

/// Every step, with the other spellings that select it. The role may be left out, and so may the role of a restart's clause.
let spellings (program: Program) : (string * string list) list =
    [
        yield Initially, []
        if not program.Pursued.IsEmpty then
            yield Claims.RestStep, []
        for node in program.Nodes do
            for name in
                (node.Transitions |> List.map _.Name)
                @ [ for _ in Option.toList node.Init -> "INIT" ] -> $"{node.Role}.{name}", [ name ]

            for clause in Restarts.clausesFor program node.Role ->
                let step = ofRestart node clause
                step, [ kindOf clause; $"{node.Role}.{kindOf clause}"; short step ]
    ]

/// The steps that a spelling selects.
let selectedBy (program: Program) (wanted: string) : string list =
    [
        for step, others in spellings program do
            if List.contains wanted (step :: others) then
                step
    ]
