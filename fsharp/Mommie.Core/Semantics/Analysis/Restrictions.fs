/// What a MODEL leaves out, in the words of the report.
module Mommie.Core.Semantics.Restrictions

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// A bound that a MODEL leaves to the tool, and that the wider search raises.
[<RequireQualifiedAccess>]
type Unwritten =
    | Calls of input: string
    | Restarts
    | Integers

/// Who has chosen a bound.
[<RequireQualifiedAccess>]
type Chosen =
    | ByUser
    /// the tool, which also searches beyond it
    | ForNow of Unwritten
    /// the tool; with the bound in a few words
    | ByTool of string

/// A bound that keeps the MODEL finite, with the line of a MODEL that widens it.
type Limit =
    {
        Text: string
        Widen: string
        Chosen: Chosen
    }

/// Whether a MODEL's value is a default, to which the type checker gives the span of the whole MODEL.
let isDefault (model: Model) (value: Expr) : bool =
    Mommie.Core.Text.Span.same value.Span model.Span

let private chosenAs (unwritten: Unwritten) (model: Model) (value: Expr) : Chosen =
    if isDefault model value then
        Chosen.ForNow unwritten
    else
        Chosen.ByUser

/// The types inside a type, with records and digests opened, itself among them.
let typesIn (program: Program) (t: Type) : Type list =
    let found = System.Collections.Generic.HashSet<Type>()

    let rec visit (t: Type) : Type list =
        if found.Add t then
            t
            :: (match t with
                | TRecord name -> program.FieldsOf name |> List.collect (_.Type >> visit)
                | TPart(name, _) -> visit (TRecord name)
                | TSet item
                | TSeq item
                | TDigest item
                | TOption item -> visit item
                | TMap(key, value) -> List.collect visit [ key; value ]
                | Holding items -> List.collect visit items
                | _ -> [])
        else
            []

    visit t

/// Whether a record of the type can hold another.
let isRecursive (program: Program) (record: string) : bool =
    program.FieldsOf record
    |> List.exists (_.Type >> typesIn program >> List.contains (TRecord record))

let private hasInt (program: Program) : Type -> bool = typesIn program >> List.contains TInt

let private hasString (program: Program) : Type -> bool =
    typesIn program >> List.contains TString

/// The INT range as the summary prints it, where it is made of literals.
let private showInts (e: Expr) =
    let rec number (e: Expr) =
        match e.Node with
        | IntLiteral i -> Some i
        | Unary(UnaryOp.Negate, a) -> number a |> Option.map (~-)
        | _ -> None

    match e.Node with
    | Binary(BinaryOp.Range, a, b) ->
        match number a, number b with
        | Some a, Some b -> $"{a} .. {b}"
        | _ -> "of INT"
    | SetLiteral es ->
        let values = es |> List.choose number

        if values.Length = es.Length then
            "{ " + String.concat ", " (List.map string values) + " }"
        else
            "of INT"
    | _ -> "of INT"

/// How often something happens at most, for people.
let private times (e: Expr) =
    match e.Node with
    | IntLiteral 0L -> "never called"
    | IntLiteral 1L -> "called once"
    | IntLiteral 2L -> "called twice at most"
    | IntLiteral n -> $"called {n} times at most"
    | _ -> "called as often as its AT MOST says"

let private perRun (program: Program) (model: Model) (budget: RunBudget) : Limit =
    let row = Mommie.Core.Syntax.RunBudgets.row budget
    let count = Show.expr program (Budgets.most model budget)

    let scope =
        if Budgets.concernsInvariants program budget then
            ""
        else
            "for PROPERTYs, "

    {
        Text = $"""{scope}a run has at most {count} {row.Noun}{(if count = "1" then "" else "s")}"""
        Widen = Mommie.Core.Syntax.RunBudgets.item budget "n"
        // The other budgets apply only if they are written.
        Chosen = chosenAs Unwritten.Restarts model (Budgets.most model budget)
    }

/// The limit of a MODEL in which lies, inputs or the results of EXTERNs have strings.
let onlyWrittenStrings: Limit =
    {
        Text = "the only strings tried are those that occur in the program"
        Widen = "ASSUME \"another\" != \"\";"
        Chosen = Chosen.ByTool "only the program's strings"
    }

/// How often the MODEL calls an INPUT.
let calls (program: Program) (model: Model) (input: string) : Limit list =
    [
        for _, nodes, most in model.InputsOf |> List.filter (fun (i, _, _) -> i = input) do
            {
                Text = $"{input} is {times most} at each of {Show.expr program nodes}"
                Widen = $"INPUT {input} AT MOST n FOR {Show.expr program nodes};"
                Chosen = Chosen.ByUser
            }

        for _, _, most in model.Inputs |> List.filter (fun (_, i, _) -> i = input) |> List.truncate 1 do
            let others =
                if model.InputsOf |> List.exists (fun (i, _, _) -> i = input) then
                    "other "
                else
                    ""

            {
                Text = $"{input} is {times most} at each {others}node"
                Widen = $"INPUT {input} AT MOST n;"
                Chosen = chosenAs (Unwritten.Calls input) model most
            }
    ]

/// The limit of LINK AT MOST, if the MODEL has one.
let ofQueues (program: Program) (model: Model) : Limit list =
    [
        for scope, most in Option.toList (Links.limitIn model) do
            {
                Text =
                    if scope.IsPerVerifier then
                        $"a run ends when a link has more than {Show.expr program most} messages for one verifier"
                    else
                        $"a run ends when a queue is longer than {Show.expr program most}"
                Widen =
                    if scope.IsPerVerifier then
                        "LINK AT MOST n PER VERIFIER;"
                    else
                        "LINK AT MOST n;"
                Chosen = Chosen.ByUser
            }
    ]

/// The bounds that a line of the MODEL widens. `looked`: the records that patterns read; `chosen`: the EXTERNs that the MODEL answers.
let limits (program: Program) (model: Model) byzantine looked (chosen: Extern list) : Limit list =
    let lies =
        if byzantine then
            program.Records
            |> List.filter (fun (r: Record) -> List.contains r.Name looked)
            |> List.map (fun (r: Record) -> TRecord r.Name)
        else
            []

    let reacting (n: Node) (p: Port) =
        n.Transitions
        |> List.exists (fun t -> t.On |> Option.exists (fun (input, _) -> input = p.Name))

    let inputs =
        program.Nodes |> List.collect (fun n -> n.Inputs |> List.filter (reacting n))

    let handed = inputs |> List.collect _.Parameters |> List.map _.Type
    let answers = chosen |> List.choose _.Result
    let ints = showInts model.Ints

    let unbound (t: Type) : string option =
        match t with
        | TOpaque name when not (List.exists (fst >> (=) name) model.Carriers) -> Some name
        | _ -> None

    [
        for who, types in [ "Byzantine nodes use", lies; "inputs use", handed; "EXTERNs return", answers ] do
            if List.exists (hasInt program) types then
                {
                    Text = who + " integers " + ints
                    Widen = "INT a .. b;"
                    Chosen = chosenAs Unwritten.Integers model model.Ints
                }
        for who, types in [ "inputs use", handed; "EXTERNs return, inside other values,", answers ] do
            for opaque in List.collect (typesIn program) types |> List.choose unbound |> List.distinct do
                {
                    Text = $"{who} no {opaque}, since the MODEL lists none"
                    Widen = opaque + " = {x, y};"
                    Chosen = Chosen.ByTool $"no {opaque} in inputs or results"
                }
        if List.exists (hasString program) (lies @ handed @ answers) then
            onlyWrittenStrings
        for input in inputs |> List.map _.Name |> List.distinct do
            yield! calls program model input
        for budget in Mommie.Core.Syntax.RunBudgets.all do
            if Budgets.applies program model budget then
                perRun program model budget
        yield! ofQueues program model
    ]

/// What a verdict assumes about time: a sentence for each pair of DURATIONs that orders deadlines.
let ofTime (clock: Clock) : string list =
    let durations: string list =
        clock.Deadlines |> List.collect _.Settings |> List.map fst |> List.distinct

    [
        for shorter, longer in List.allPairs durations durations do
            if Deadlines.isShorter clock.Assumed shorter longer then
                $"time: a deadline that is set to {shorter} passes before any that is set to {longer} after it"
    ]

/// The other restrictions, as sentences. `reads`: the called READS with opaque results, which are terms under both interpretations.
let bounds (model: Model) byzantine adversarial junk (reads: Extern list) =
    [
        if byzantine then
            for o in junk do
                yield "Byzantine nodes use 1 junk " + o + " beside those that EXTERNs returned"

            for l in model.Lies do
                yield "LIES restricts what Byzantine nodes say about " + l.Record
        if model.ExternFree then
            yield "EXTERN FREE: results of EXTERNs are only taken to be all different, never equal by chance"
        else if adversarial then
            yield "opaque results of EXTERNs are tried in two ways: all distinct, and drawn from two values"
        for e in reads do
            yield $"results of {e.Name} are equal only for equal arguments and histories of calls"
        if model.Faulty.IsSome then
            yield "only the choice of faulty nodes that FAULTY names is checked"
    ]

/// The stateful EXTERNs among `called` that the MODEL defines, and that therefore leave no history, with those that would read it.
let unrecordedCalls (program: Program) (model: Model) (called: Set<string>) : (string * string list) list =
    let defined, others =
        program.Externs
        |> List.filter (_.Name >> called.Contains)
        |> List.partition (fun e -> model.Externs |> List.exists (fun d -> d.Name = e.Name))

    let readers =
        others
        |> List.filter (fun e -> e.Result.IsSome && (e.Kind.IsStateful || e.Kind.IsReads))
        |> List.map _.Name

    [
        for e in defined do
            if e.Kind.IsStateful && not readers.IsEmpty then
                e.Name, readers
    ]

/// The sentences for `unrecordedCalls`.
let ofDefinitions (program: Program) (model: Model) (called: Set<string>) : string list =
    [
        for defined, readers in unrecordedCalls program model called ->
            $"""calls of {defined}, which the MODEL defines, do not change what {String.concat " or " readers} returns"""
    ]
