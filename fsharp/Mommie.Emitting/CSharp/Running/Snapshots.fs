/// The statements with which a core's constructor declares its state, so that the runtime can save and load it.
module internal Mommie.Core.CSharp.Running.Snapshots

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Environment
open Mommie.Core.CSharp.Running.CoreLayout

let private state: CsExpr = Word "state"

let private formatOf (cx: Context) (t: Type) : CsExpr =
    Formats.formatOf cx "formats" Set.empty t

/// The READS and RESTORES functions for the application's whole state, and the type of that state.
let readsAndRestores (program: Program) : (Extern * Extern * Type) option =
    program.Externs
    |> List.tryPick (fun restores ->
        match restores.Kind, restores.Parameters with
        | ExternKind.Restores, [ p ] ->
            program.Externs
            |> List.tryFind (fun r -> r.Kind = ExternKind.Reads && r.Result = Some p.Type && List.isEmpty r.Parameters)
            |> Option.map (fun reads -> reads, restores, p.Type)
        | _ -> None)

let private changesApplication (program: Program) (n: Node) : bool =
    let changing: Set<string> =
        program.Externs
        |> List.filter (fun x -> x.Kind = ExternKind.Stateful || x.Kind = ExternKind.Restores)
        |> List.map _.Name
        |> Set.ofList

    Walk.externsOf n |> Set.exists changing.Contains

let private application (cx: Context) (n: Node) : CsExpr list =
    let externs = Word "externs"
    let each = Word "each"

    match readsAndRestores cx.Program with
    | _ when not (changesApplication cx.Program n) -> []
    | None -> [ call state "SetApplication" [ externs ] ]
    | Some(reads, restores, t) ->
        let read = Lambda([ "each" ], call each (cx.ExternName reads.Name) [])

        let restore =
            Lambda([ "each"; "value" ], call each (cx.ExternName restores.Name) [ Word "value" ])

        [ call state "SetApplication" [ externs; formatOf cx t; read; restore ] ]

let private handWritten (cx: Context) : CsExpr =
    let externs =
        if cx.Program.Externs.IsEmpty then
            "(object?)null"
        else
            "externs"

    call state "SetHandWritten" [ Word externs ]

let private variable (cx: Context) (n: Node) (v: Variable) : CsExpr =
    let name = cx.VariableName(n.Role, v.Name)
    let assign = Word $"value => this.{name} = value"

    if (Deadlines.tryFind cx.Program n.Role v.Name).IsSome then
        call state "AddDeadline" [ Word $"this.{cx.OwnerName(n.Role, v.Name)}" ]
    else
        call
            state
            "AddVariable"
            [
                Word(Names.quote v.Name)
                formatOf cx v.Type
                Word $"() => this.{name}"
                assign
            ]

let private output (cx: Context) (o: Port) : CsExpr =
    let arguments =
        o.Parameters |> List.map (fun b -> Formats.readerOf cx (formatOf cx b.Type))

    call state "AddOutput" (Word(Names.quote o.Name) :: arguments)

/// The format of a name's value. The part that a quorum agrees on is written as its fields.
let binderFormat (cx: Context) (b: Binder) : CsExpr =
    match b.Type with
    | TPart(record, names) ->
        let members: Formats.CompositeMember list =
            names
            |> List.map (fun name ->
                let field = cx.Record(record).Fields |> List.find (fun f -> f.Name = name)

                {
                    Type = cx.Type field.Type
                    Format = formatOf cx field.Type
                    Read = fun part -> Member(part, cx.FieldName(record, name))
                })

        Formats.composite cx (cx.Type b.Type) members (fun values -> New(cx.Type b.Type, values))
    | t -> formatOf cx t

/// An instance is written as the values of its names. Its call is left out: only the first waiting one has instances.
let private instanceFormat (cx: Context) (layout: Layout) (t: Transition) : CsExpr =
    let binders = instanceBinders t |> List.distinctBy _.Name

    let firstCall: CsExpr list =
        [
            for input, _ in Option.toList t.On -> Word $"this.{layout.Store.Calls input}.First[0]"
        ]

    let members: Formats.CompositeMember list =
        binders
        |> List.mapi (fun i b ->
            {
                Type = cx.Type b.Type
                Format = binderFormat cx b
                Read = fun instance -> Member(instance, $"Item{firstCall.Length + i + 1}")
            })

    let combine (values: CsExpr list) : CsExpr =
        match firstCall @ values with
        | [] -> Word "true"
        | [ one ] -> one
        | several -> TupleValue several

    match firstCall, binders with
    | [], [ one ] -> binderFormat cx one
    | _ -> Formats.composite cx (fst (Matches.instance cx t)) members combine

let private transition (cx: Context) (n: Node) (layout: Layout) (t: Transition) : CsExpr list =
    [
        call state "AddTransition" [ Word(stateOf cx n t); instanceFormat cx layout t ]
        if List.isEmpty (Elements.ofTransition t) then
            call state "AddStarter" [ Lambda([], New(Named(cx.MatchType(n.Role, t.Name), []), [ Word "this" ])) ]
    ]

let private restarts (cx: Context) (n: Node) : CsExpr list =
    let names (isWanted: Variable -> bool) : CsExpr =
        CollectionOf
            [
                for v in List.filter isWanted (Bodies.variables n) -> One(Word(Names.quote v.Name))
            ]

    let isGhost (v: Variable) : bool = cx.KeptGhosts.Contains(n.Role, v.Name)

    [
        if Restarts.hasRestartStep cx.Program n.Role then
            call state "AllowRestarts" [ names _.Stable; names isGhost ]

            for set in Restarts.exemptSets cx.Program n.Role do
                call state "ExemptFromRestarts" [ Word(Names.quote set) ]
    ]

/// Declares the variables, outputs, transitions and application of a node.
let declarations (cx: Context) (n: Node) (layout: Layout) (hasHandWritten: bool) : CsStatement list =
    let parts: CsExpr list =
        List.map (variable cx n) (Bodies.variables n)
        @ List.map (output cx) n.Outputs
        @ List.collect (transition cx n layout) n.Transitions
        @ application cx n
        @ (if hasHandWritten then [ handWritten cx ] else [])
        @ restarts cx n

    Declare(Named("var", []), "state", Word "base.DeclareState()")
    :: List.map Do parts
