/// How an implementation writes values: the sections [nodes] and [types] of a map.
module internal Mommie.Checking.Logs.Dialect

open System.Text.Json
open Mommie.Core.Model.Types
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.Logs.PlainValues
open Mommie.Checking.Logs.MapFile
open Mommie.Checking.Logs.FormulaTypes
open Mommie.Checking.Logs.Formulas

/// Whether the JSON of the type is an object or an array.
let private isComposite (t: Type) : bool =
    t.IsTRecord || t.IsTSeq || t.IsTSet || t.IsTMap || t.IsTTuple

/// The text of a string or a number, which may stand for a node or for a kind of message.
let word (e: JsonElement) : string =
    match e.ValueKind with
    | JsonValueKind.String -> text e
    | JsonValueKind.Number -> e.GetRawText()
    | _ -> expected "a string or a number" e

/// Its constructor raises `UnusableException`.
[<Sealed>]
type Dialect(language: Language, sections: Section list) as this =
    let world: World = language.Started.World

    let nodes: Map<string, string> =
        Map
            [
                for entry in (joined "nodes" sections).Entries ->
                    if world.ByName.ContainsKey entry.Text then
                        entry.Key, entry.Text
                    else
                        unknownAt entry.Span $"MODEL {world.Model.Name}" "principal" world.ByName.Keys entry.Text
            ]

    let declared: Map<string, Type> =
        Map
            [
                for r in world.Program.Records |> List.filter _.Origin.IsDeclared -> r.Name, TRecord r.Name
                for e in world.Program.Enums -> e.Name, e.AsType
                for name in world.Program.OpaqueTypes -> name, TOpaque name
            ]

    /// The types whose rules are being applied to the value at hand. A rule that reads `it` as its own type must not apply again.
    let mutable applying: Type list = []

    let rules: Map<Type, Formula> =
        Map
            [
                for entry in (joined "types" sections).Entries ->
                    match declared.TryFind entry.Key with
                    | Some t -> t, Formula(language, (fun isIt t e -> this.Decode(isIt, t, e)), Some t, parse entry)
                    | None -> unknownAt entry.KeySpan "the program" "RECORD, ENUM or TYPE" declared.Keys entry.Key
            ]

    let principalNamed (name: string) : string =
        match nodes.TryFind name with
        | Some renamed -> renamed
        | None when world.ByName.ContainsKey name -> name
        | None ->
            malformed $"'{abbreviated 60 name}' is not a principal of MODEL {world.Model.Name}; rename it in [nodes]"

    let rec decode (excluded: Type list) (t: Type) (whole: JsonElement) : Value =
        // Only the outermost call is about `whole` itself: the parts of a value never have its own type.
        let custom (part: Type) (e: JsonElement) : Value option =
            let isWhole = part = t || t = TOption part

            match rules.TryFind part with
            | Some rule when not (isWhole && List.contains part excluded) ->
                let outer = applying
                applying <- part :: (if isWhole then excluded else [])

                try
                    Some(rule.Evaluate { Layers = [ e ]; Me = lazy None })
                finally
                    applying <- outer
            | _ when part.IsTRole || part.IsTPrincipal -> Some(principalAs world part (principalNamed (word e)))
            | _ when isKind JsonValueKind.String e && (isComposite part || part.IsTSum && (text e).StartsWith '{') ->
                Some(Envelopes.unquoted e)
                |> Option.filter (isKind JsonValueKind.String >> not)
                |> Option.map (decode (if isWhole then excluded else []) part)
            | _ -> None

        valueBy (Some custom) world t whole

    member _.Language: Language = language
    member _.World: World = world
    member _.Nodes: Map<string, string> = nodes

    /// A value as a plain log has it.
    member _.Json(v: Value) : string = PlainJson.ofValue world.Program v

    /// The NODE that runs at a principal.
    member _.NodeAt(me: string) : Mommie.Core.Model.Tree.Node option =
        world.Instances
        |> Array.tryFind (fun i -> i.Principal.Text = me)
        |> Option.map _.Plan.Node

    /// The principal that the implementation calls so. Raises `MalformedException`.
    member _.Principal(name: string) : string = principalNamed name

    member _.Decode(isIt: bool, t: Type, e: JsonElement) : Value =
        decode (if isIt then applying else []) t e

    member _.Formula(wanted: Type option, source: Mommie.Core.Syntax.Tree.Expr) : Formula =
        Formula(language, (fun isIt t e -> this.Decode(isIt, t, e)), wanted, source)
