/// What has to come for a transition: a call, statements, or statements that agree. And where a node keeps them.
module Mommie.Core.CSharp.Running.Elements

open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Environment

/// One clause of a trigger that something has to come for.
type Clause =
    /// `ON input(a, b)`
    | Called of input: string * Binder list
    /// a pattern with one issuer
    | Said of Pattern
    /// a pattern with a quorum: its issuers agree on a part of their records
    | Agreed of Pattern

/// A clause and its name in the emitted code.
type Element = { Name: string; Clause: Clause }

/// The elements of a trigger, in the order of its text.
let ofTransition (t: Transition) : Element list =
    let call =
        t.On
        |> Option.map (fun (input, binders) ->
            {
                Name = "call"
                Clause = Called(input, binders)
            })

    let locals =
        Names.Scope
            [
                for b in Bodies.triggerBinders t do
                    yield b.Name
                for e in Mommie.Core.Model.Walk.triggerExprs t do
                    yield! Mommie.Core.Model.Walk.localNames e
            ]

    let statement i (p: Pattern) =
        {
            Name = locals.Local("given" + string (i + 1))
            Clause =
                match p.Issuer with
                | AtLeast _
                | ExactlyMany _
                | AllOf _ -> Agreed p
                | AnyIssuer
                | ThePrincipal _
                | OneOf _ -> Said p
        }

    Option.toList call @ List.mapi statement t.When

/// The univalent fields of a pattern: what issuers must agree on.
let univalent (cx: Context) (p: Pattern) =
    List.zip (cx.Record(p.Record).Fields) p.Fields
    |> List.filter (fun (_, c) ->
        match c with
        | Equals _
        | Univalent -> true
        | Multivalent
        | MultivalentBind _
        | MultivalentSame _ -> false)
    |> List.map fst

/// A univalent field of the part that issuers agree on.
let partField (cx: Context) (p: Pattern) (part: CsExpr) (field: Binder) : CsExpr =
    let fields = univalent cx p
    let named = Member(part, cx.FieldName(p.Record, field.Name))

    match p.Binder with
    | _ when fields.Length = cx.Record(p.Record).Fields.Length -> named
    | Some { Type = TPart _ } -> named
    | _ when fields.Length = 1 -> part
    | _ ->
        let i = fields |> List.findIndex (fun f -> f.Name = field.Name)
        Member(part, "Item" + string (i + 1))

/// The names that an element gives values to, where `holder` is the element. What a quorum chooses is not among them.
let names (cx: Context) (holder: CsExpr) (e: Element) : (Binder * CsExpr) list =
    match e.Clause with
    | Called(_, binders) ->
        binders
        |> List.mapi (fun i b -> b, Invoke(Member(holder, "Argument"), [ cx.Type b.Type ], [ Word(string i) ]))
    | Said p ->
        [
            match p.Issuer with
            | OneOf(b, _) -> b, Member(holder, "Issuer")
            | _ -> ()

            match p.Binder with
            | Some b -> b, Member(holder, "Record")
            | None -> ()
        ]
    | Agreed p -> p.Binder |> Option.toList |> List.map (fun b -> b, Member(holder, "Part"))

/// The names that a quorum chooses: its issuers, and maps from them.
let chosen (e: Element) : Binder list =
    match e.Clause with
    | Called _
    | Said _ -> []
    | Agreed p ->
        patternBinders p
        |> List.filter (fun b -> p.Binder |> Option.forall (fun own -> own.Name <> b.Name))

/// Binds names to C# expressions.
let bindAll (names: (Binder * CsExpr) list) (env: Env) =
    names |> List.fold (fun env (b, e) -> bind b.Name (Value e) env) env

/// Where a node keeps statements for its triggers, collected while the triggers are translated.
type Store(cx: Context, node: Node) =
    let groups = Dictionary<string, string * CsType * CsExpr * string>()
    let groupOrder = List<string>()
    let indices = Dictionary<string, string * string * string * CsExpr>()
    let indexOrder = List<string>()
    let thresholds = Dictionary<string, string * CsType * CsExpr list>()
    let thresholdOrder = List<string>()

    /// The table of a record type.
    member _.Table(record: string) = cx.TableName(node.Role, record)

    /// The groups in which a pattern counts its issuers: their name.
    member _.Groups(env: Env, p: Pattern) =
        let part, take = Patterns.partOf env p
        let key = p.Record + " " + Printer.printType part + " " + Printer.printExpr 0 take

        match groups.TryGetValue key with
        | true, (name, _, _, _) -> name
        | _ ->
            let fields = univalent cx p

            let wanted =
                Names.pascal p.Record
                + "By"
                + (if fields.Length = cx.Record(p.Record).Fields.Length then
                       "Record"
                   elif List.isEmpty fields then
                       "Type"
                   else
                       fields |> List.map (fun f -> Names.pascal f.Name) |> String.concat "")

            let name = cx.OwnName(node.Role, "groups " + key, wanted)
            groups[key] <- (name, part, take, p.Record)
            groupOrder.Add key
            name

    /// The C# type of an element.
    member this.TypeOf(env: Env, e: Element) =
        match e.Clause with
        | Called _ -> Named(cx.Runtime "PendingCall", [])
        | Said p -> Named("Held", [ cx.Type(TRecord p.Record) ])
        | Agreed p -> Named("Group", [ cx.Type(TRecord p.Record); fst (Patterns.partOf env p) ])

    /// Where all elements of a clause are.
    member this.SourceOf(env: Env, e: Element) =
        match e.Clause with
        | Called(input, _) -> Member(Word(this.Calls input), "First")
        | Said p -> Member(Word(this.Table p.Record), "All")
        | Agreed p -> Member(Word(this.Groups(env, p)), "All")

    /// The calls of an input that wait.
    member _.Calls(input: string) =
        cx.OwnName(node.Role, "calls " + input, Names.pascal input + "Calls")

    /// The index of a clause's elements by a value: its name. `key` reads the value from `each`.
    member this.Index(env: Env, e: Element, keyType: Type, key: CsExpr) =
        let source =
            match e.Clause with
            | Called(input, _) -> this.Calls input
            | Said p -> this.Table p.Record
            | Agreed p -> this.Groups(env, p)

        let text = source + " " + Printer.printExpr 0 key

        match indices.TryGetValue text with
        | true, (name, _, _, _) -> name
        | _ ->
            let rec field key =
                match key with
                | Member(_, "Record")
                | Member(_, "Part") -> "Whole"
                | Member(_, field) -> field
                | TupleValue keys -> keys |> List.map field |> String.concat ""
                | _ -> "Value"

            let name = cx.OwnName(node.Role, "index " + text, source + "By" + field key)

            let typ =
                Printer.printType (Named("Index", [ this.TypeOf(env, e); cx.Type keyType ]))

            indices[text] <- (name, typ, source, key)
            indexOrder.Add text
            name

    /// Where matches wait for a bound to pass their number: its name.
    member _.Threshold
        (keyType: CsType, bound: CsExpr, map: CsExpr option, sign: string, isLargestFirst: bool, changes: CsExpr list)
        =
        let text = sign + " " + Printer.printExpr 0 bound + " " + Printer.printType keyType

        match thresholds.TryGetValue text with
        | true, (name, _, _) -> name
        | _ ->
            let last =
                match bound with
                | CsExpr.Index(Member(Member(_, name), "Borrowed"), _)
                | Member(_, name) -> name
                | _ -> "Value"

            let name = cx.OwnName(node.Role, "threshold " + text, last + "Bound")

            // `node` is the match's word for what is `this` here.
            let here =
                changes
                |> List.map (fun c ->
                    match c with
                    | Member(Word "node", name) -> Word name
                    | c -> c)

            thresholds[text] <-
                (name,
                 keyType,
                 [
                     Word "this"
                     yield! Option.toList map
                     Lambda([ "each" ], CheckedValue bound)
                     Lambda([ "own"; "now" ], Infix(sign, Word "own", Word "now"))
                     Word(if isLargestFirst then "true" else "false")
                 ]
                 @ here)

            thresholdOrder.Add text
            name

    /// The thresholds asked for: name, type of the key, how they are made.
    member _.AllThresholds =
        thresholdOrder |> Seq.map (fun k -> thresholds[k]) |> List.ofSeq

    /// The groups asked for: name, part, how a record gives it, record type.
    member _.AllGroups = groupOrder |> Seq.map (fun k -> groups[k]) |> List.ofSeq

    /// The indices asked for: name, type, what they index, how an element gives the value.
    member _.AllIndices = indexOrder |> Seq.map (fun k -> indices[k]) |> List.ofSeq
