/// Adds to a finished program what only its SCENARIO and REACHABLE contain: arguments, patterns and strings of their own.
module internal Mommie.Testing.Random.Scenarios

open System.Text.RegularExpressions
open Mommie.Core.Model.Types
open Mommie.Testing.Random.Constructs
open Mommie.Testing.Random.Scope

/// A PUBLISHED pattern. Some use the issuer set that they bind.
let private published (scope: Scope) : string =
    let choices = scope.Choices

    if choices.Chance 30 then
        let issuers, role = choices.Fresh "q", choices.Pick scope.Schema.Roles
        let r = choices.Pick scope.Schema.Records

        let constraints =
            [
                for field, t in r.Parameters do
                    if t = TInt then
                        $"{field} == COUNT({issuers});"
                    elif t = TBool then
                        $"{field} == ({choices.Pick role.Members} IN {issuers});"
                    else
                        $"""{field} == (LET {choices.Fresh "x"} = {issuers} : {Expressions.expr scope t 0});"""
            ]

        $"""(PUBLISHED [{issuers} {role.Set} >= 1, _, _] {r.Name} {{{{ {String.concat " " constraints} }}}})"""
    else
        Expressions.condition scope Form.Published

/// An argument for a parameter that the trigger calls `name`. It may bind that name itself.
let private argument (scope: Scope) (name: string) (t: Type) : string =
    let value = Expressions.expr scope t (scope.Choices.Below 2)

    if scope.Choices.Chance 25 then
        $"(LET {name} = {value} : {name})"
    else
        value

/// A step that calls an input or tests a pattern.
let private step (scope: Scope) (text: string) : string =
    let choices = scope.Choices
    let role = fst (choices.Pick scope.Schema.Nodes)
    let actor = choices.Pick (roleOf scope.Schema role).Members
    let node = Disruptions.nodeOf role text

    let input =
        Regex.Match(node, @"INPUT (input\d+)\((?:(.+) \w+)?\);[\s\S]* ON \1\((\w*)\)")

    let names =
        [
            for found in Regex.Matches(node, @"TRANSITION (T\d+)") -> found.Groups[1].Value
        ]

    let condition () : string =
        choices.Weighted [ 3, ""; 1, "!" ] + published scope

    let callWith (t: Type) () : string =
        $"{actor}.{input.Groups[1].Value}({argument scope input.Groups[3].Value t});"

    choices.Weighted
        [
            2, fun () -> $"EXPECT {condition ()};"
            2, fun () -> $"{actor}.{choices.Pick names} WHERE {condition ()};"
            if input.Success && not input.Groups[2].Success then
                3, fun () -> $"{actor}.{input.Groups[1].Value}();"
            for t in List.distinct scope.Schema.Scalars do
                if show t = input.Groups[2].Value then
                    20, callWith t
        ]
        ()

let private withStep (scope: Scope) (text: string) : string =
    let header = "SCENARIO s IN m {"
    let first = $"{header} ...; {step scope text}"

    if text.Contains header then
        text.Replace(header, first)
    else
        Disruptions.withItem "START s;" $"{text}\n{first} }}"

/// Gives the REACHABLE and the SCENARIO a string that occurs nowhere else.
let private withOwnString (scope: Scope) (text: string) : string =
    let whole =
        if text.Contains "REACHABLE" then
            text
        else
            $"{text}\n{Properties.reachable scope}"

    Regex.Replace(whole, "^(REACHABLE|SCENARIO) .*", _.Value.Replace("\"a\"", "\"d\""), RegexOptions.Multiline)

let private withTimely (choices: Choices) (text: string) : string =
    if text.Contains "START s;" && not (Regex.IsMatch(text, "TIMELY tick[;,]")) then
        Disruptions.withItem (choices.Weighted [ 4, "TIMELY tick, tock;"; 1, "TIMELY tick EXCEPT 1;" ]) text
    else
        text

/// The program, for some seeds with these additions, and with TIMELY beside its START.
let extend (outer: Scope) (text: string) : string =
    let scope = enter Position.Invariant outer
    let choices = scope.Choices

    let sometimes (percent: int) (change: string -> string) (program: string) : string =
        if choices.Chance percent then change program else program

    text
    |> sometimes (if text.Contains "START s;" then 20 else 6) (withStep scope)
    |> sometimes (if List.contains TString scope.Schema.Scalars then 50 else 0) (withOwnString scope)
    |> sometimes 45 (withTimely choices)
