/// Where the names of a program stand, and which of them mean the same thing.
module internal Mommie.Api.Editing.References

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Typing.Symbols
open Mommie.Core.Syntax.Tree

/// File, line and column of a name's first letter.
type Place = (struct (string * int * int))

/// A name where it stands and what it stands for there. `Meaning` is None for names that nothing refers to by type.
[<NoEquality; NoComparison>]
type Reference =
    {
        Name: string
        At: Span
        Declared: Span
        Meaning: Meaning option
        Kind: NameKind
    }

let place (s: Span) : Place =
    struct (s.File, s.StartLine, s.StartColumn)

/// Names that stand where they are declared, which nobody has looked up.
let private declarations (symbols: Symbols) (p: Program) : Reference list =
    let declared kind meaning (name: Name) =
        {
            Name = name.Text
            At = name.Span
            Declared = name.Span
            Meaning = meaning
            Kind = kind
        }

    let globals =
        [
            for KeyValue(name, (g, at)) in symbols.Globals ->
                declared NameKind.Program (Some(OfProgram g)) { Text = name; Span = at }
        ]

    let ofNodes =
        [
            for n in symbols.Nodes do
                for KeyValue(name, (what, at)) in n.Names do
                    // A NODE's own name for something that the program has too was reported.
                    declared NameKind.Program (Some(OfNode(n.Role, what))) { Text = name; Span = at }
        ]

    // Names of parameters that only say what an argument is for.
    let parameters (s: Signature) (ps: Parameter list) =
        ps
        |> List.map (fun p ->
            let local =
                {
                    What = "a parameter"
                    At = p.Name.Span
                    Type =
                        s
                        |> List.tryFind (fun (name, _) -> name = p.Name.Text)
                        |> Option.map snd
                        |> Option.defaultValue Mommie.Core.Typing.Subtyping.errorType
                        |> Now
                    Forbidden = None
                }

            declared NameKind.Local (Some(OfScope local)) p.Name)

    let ports (n: NodeDeclaration) (name: Name) ps =
        symbols.Nodes
        |> List.tryFind (fun s -> s.Role = n.Role.Text)
        |> Option.bind (fun s -> Map.tryFind name.Text s.Names)
        |> Option.map (fun (port, _) ->
            match port with
            | InputName s
            | OutputName s -> parameters s ps
            | _ -> [])
        |> Option.defaultValue []

    let written =
        p.Declarations
        |> List.collect (fun d ->
            match d with
            | Record(r, fields, _, _) ->
                fields
                |> List.map (fun f -> declared NameKind.Field (Some(OfRecord r.Text)) f.Name)
            | Invariant(name, _, _, _)
            | Reachable(name, _, _, _)
            | Property(name, _, _, _, _, _) -> [ declared NameKind.Property (Some OfProperty) name ]
            | Variant(name, _, _, _, _)
            | Model(name, _, _, _) -> [ declared NameKind.Model None name ]
            | Extern(_, _, name, ps, _, _) ->
                match Map.tryFind name.Text symbols.Globals with
                | Some(ExternName(_, _, s), _) -> parameters s ps
                | _ -> []
            | Node n ->
                n.Members
                |> List.collect (fun m ->
                    match m with
                    | TransitionMember { Name = Some name } -> [ declared NameKind.Transition None name ]
                    | Input(name, ps, _, _)
                    | Output(name, ps, _, _) -> ports n name ps
                    | _ -> [])
            | _ -> [])

    declared NameKind.Program None p.Name :: globals @ ofNodes @ written

/// The names of SCENARIOs, and what they and EXPECT lines name. `declared` are the program's declarations.
let private scenarios (declared: Reference list) (p: Program) : Reference list =
    let named (select: Declaration -> Name list) : Name list = List.collect select p.Declarations

    let referring (kind: NameKind) (targets: Name list) (name: Name) : Reference list =
        [
            for target in targets do
                if target.Text = name.Text then
                    {
                        Name = name.Text
                        At = name.Span
                        Declared = target.Span
                        Meaning = None
                        Kind = kind
                    }
        ]

    let declaredIn (role: string option) (name: Name) : Reference list =
        [
            for r in declared |> List.filter (fun r -> r.Name = name.Text) do
                match r.Meaning with
                | Some(OfProgram _) when role.IsNone -> { r with At = name.Span }
                | Some(OfNode(owner, _)) when role = Some owner -> { r with At = name.Span }
                | _ -> ()
        ]

    let titles =
        named (function
            | Scenario(name, _, _, _, _) -> [ name ]
            | _ -> [])

    let models =
        named (function
            | Variant(name, _, _, _, _)
            | Model(name, _, _, _) -> [ name ]
            | _ -> [])

    let transitions =
        named (function
            | Node n ->
                n.Members
                |> List.choose (function
                    | TransitionMember t -> t.Name
                    | _ -> None)
            | _ -> [])

    let claims =
        named (function
            | Invariant(name, _, _, _)
            | Reachable(name, _, _, _)
            | Property(name, _, _, _, _, _) -> [ name ]
            | _ -> [])

    let transitionsOf (role: Name) : Name list =
        named (function
            | Node n when n.Role.Text = role.Text ->
                n.Members
                |> List.choose (function
                    | TransitionMember t -> t.Name
                    | _ -> None)
            | _ -> [])

    let starts (items: ModelItem list) : Reference list =
        items
        |> List.collect (function
            | StartAt(name, _) -> referring NameKind.Model titles name
            | _ -> [])

    [
        for declaration in p.Declarations do
            match declaration with
            | Expectation(expected, subjects, _, _) ->
                for subject in subjects do
                    yield! declaredIn None subject.Head

                    match subject with
                    | [ role; own ] ->
                        yield! referring NameKind.Transition (transitionsOf role) own
                        yield! declaredIn (Some role.Text) own
                    | _ ->
                        yield!
                            List.collect
                                (fun name ->
                                    referring NameKind.Property claims name
                                    @ referring NameKind.Transition transitions name)
                                subject

                match expected with
                | Expected.Violated model -> yield! referring NameKind.Model models model
                | _ -> ()
            | Scenario(name, model, steps, _, _) ->
                yield! referring NameKind.Model [ name ] name @ referring NameKind.Model models model

                for step, _ in steps do
                    match step with
                    | ScenarioItem.Fire(_, action, None, _) -> yield! referring NameKind.Transition transitions action
                    | _ -> ()
            | Variant(_, original, items, _, _) -> yield! referring NameKind.Model models original @ starts items
            | Model(_, items, _, _) -> yield! starts items
            | _ -> ()
    ]

/// The names of a program in the order of the text. One that stands for several things at once, as an INPUT of several NODEs in a
/// MODEL, is there once for each.
let all (symbols: Symbols) (uses: Use seq) (p: Program) : Reference[] =
    let declared = declarations symbols p
    let own = declared @ scenarios declared p
    let fields = Dictionary<struct (string * string), Span>()
    let properties = Dictionary<string, Span>()

    for r in own do
        match r.Meaning with
        | Some(OfRecord record) -> fields.TryAdd(struct (record, r.Name), r.At) |> ignore
        | Some OfProperty -> properties.TryAdd(r.Name, r.At) |> ignore
        | _ -> ()

    let found (table: Dictionary<'k, Span>) key otherwise =
        match table.TryGetValue key with
        | true, at -> at
        | _ -> otherwise

    let heard =
        uses
        |> Seq.map (fun u ->
            {
                Name = u.Name
                At = u.At
                Declared =
                    match u.Meaning with
                    | OfRecord record -> found fields (struct (record, u.Name)) u.Declared
                    | OfProperty -> found properties u.Name u.Declared
                    | _ -> u.Declared
                Meaning = Some u.Meaning
                Kind = NameKind.Local
            })

    Seq.append own heard
    |> Seq.filter (fun r -> r.At.StartLine > 0)
    |> Seq.distinctBy (fun r -> struct (place r.At, place r.Declared))
    |> Seq.sortBy (fun r -> struct (place r.At, place r.Declared))
    |> Array.ofSeq

/// The references whose name holds the place or ends there.
let at (references: Reference[]) (file: string) line column : Reference list =
    references
    |> Array.filter (fun r -> r.At.File = file)
    |> Array.filter (fun r -> r.At.StartLine = line && r.At.StartColumn <= column && column <= r.At.EndColumn)
    |> List.ofArray
    |> fun found ->
        // Between two names the one that begins there.
        match found |> List.filter (fun r -> column < r.At.EndColumn) with
        | [] -> found
        | inside -> inside

/// Everything that means the same as `some`, in the order of the text: names that stand for several things tie these together.
let same (references: Reference[]) (some: Reference list) : Reference[] =
    let tied = HashSet(some |> List.map (fun r -> place r.Declared))
    let mutable before = -1

    while tied.Count > before do
        before <- tied.Count

        for r in references do
            if tied.Contains(place r.Declared) || tied.Contains(place r.At) then
                tied.Add(place r.At) |> ignore
                tied.Add(place r.Declared) |> ignore

    references
    |> Array.filter (fun r -> tied.Contains(place r.Declared))
    |> Array.distinctBy (fun r -> place r.At)
    |> Array.sortBy (fun r -> place r.At)
