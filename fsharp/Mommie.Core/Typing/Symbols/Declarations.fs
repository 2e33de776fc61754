/// What a program declares: the names, their types, and what is wrong with declarations on their own.
module Mommie.Core.Typing.Declarations

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Typing.Subtyping
open Mommie.Core.Typing.Symbols
open Mommie.Core.Typing.Names

module S = Mommie.Core.Syntax.Tree

let private twice (report: Reporter) (name: S.Name) (other: string) (at: Span) =
    Diagnostic.error "MOM2001" name.Span $"'{name.Text}' is already declared as {other}"
    |> Diagnostic.withMend (
        if at.File = name.Span.File then
            "Rename one of them."
        else
            "Rename one of them, replace the imported one with OVERRIDE, or leave it out with EXCEPT."
    )
    |> Diagnostic.withRelated at $"'{name.Text}' is declared here"
    |> report.Found.Add

/// The names a declaration gives to the whole program, their types still unknown.
let private globalsOf (d: S.Declaration) : (S.Name * Global) list =
    match d with
    | S.Role(t, set, _, _, _) -> [ t, RoleType set.Text; set, RoleSetName t.Text ]
    | S.Const(_, name, _, _) -> [ name, ConstantName errorType ]
    | S.OpaqueType(name, _, _) -> [ name, OpaqueTypeName ]
    | S.Duration(name, _, _) -> [ name, DurationName ]
    | S.Enum(name, members, _, _) ->
        (name, EnumType([ for m, _ in members -> m.Text ], TEnum name.Text))
        :: [ for m, _ in members -> m, EnumMemberName name.Text ]
    | S.Extern(kind, _, name, _, _, _) -> [ name, ExternName(kind, None, []) ]
    | S.Record(name, _, _, _) -> [ name, RecordName [] ]
    | S.FunctionDeclaration f -> [ f.Name, FunctionName(errorType, []) ]
    | S.Import _
    | S.Override _
    | S.Assume _
    | S.Faults _
    | S.Link _
    | S.Node _
    | S.Invariant _
    | S.Reachable _
    | S.Scenario _
    | S.Expectation _
    | S.Property _
    | S.Variant _
    | S.Model _ -> []

let private collect (report: Reporter) (p: S.Program) : Map<string, Global * Span> =
    let mutable globals = Map.empty

    for name, g in List.collect globalsOf p.Declarations do
        match name.Text, Map.tryFind name.Text globals with
        | ("Bool" | "Int" | "String"), _ ->
            Diagnostic.error "MOM2001" name.Span $"'{name.Text}' is a built-in type"
            |> Diagnostic.withMend "Choose another name."
            |> report.Found.Add
        | _, Some(other, at) -> twice report name (describe other) at
        | _, None -> globals <- Map.add name.Text (g, name.Span) globals

    globals

let private repeated (report: Reporter) (what: string) (names: S.Name list) =
    (Map.empty, names)
    ||> List.fold (fun seen n ->
        match Map.tryFind n.Text seen with
        | Some at ->
            twice report n what at
            seen
        | None -> Map.add n.Text n.Span seen)
    |> ignore

/// Names and types of parameters or fields; one that repeats is reported.
let private signature report globals (what: string) (ps: S.Parameter list) : Signature =
    repeated report what (ps |> List.map _.Name)
    ps |> List.map (fun p -> p.Name.Text, resolveType report globals p.Type)

let rec private namesIn (t: S.TypeExpr) : string list =
    match t with
    | S.TNamed name -> [ name.Text ]
    | S.TPrincipal _ -> []
    | S.TSet(item, _)
    | S.TSeq(item, _)
    | S.TOption(item, _)
    | S.TDigest(item, _) -> namesIn item
    | S.TMap(key, value, _) -> namesIn key @ namesIn value
    | S.TTuple(items, _) -> List.collect namesIn items

/// The globals with the types of the ENUMs that have fields. Such a type carries its cases, so it is made after those in its fields.
let private withSums
    (report: Reporter)
    (p: S.Program)
    (names: Map<string, Global * Span>)
    : Map<string, Global * Span> =
    let sums =
        Map
            [
                for d in p.Declarations do
                    match d with
                    | S.Enum(name, cases, _, _) when
                        cases |> List.exists (snd >> _.IsEmpty >> not)
                        && names.TryFind name.Text |> Option.exists (snd >> Span.same name.Span)
                        ->
                        name.Text, cases
                    | _ -> ()
            ]

    let typeNames (fields: S.Parameter list) : string list =
        fields |> List.collect (_.Type >> namesIn)

    let recursive =
        Cycles.members
            [
                for KeyValue(name, cases) in sums do
                    for held in typeNames (List.collect snd cases) -> name, held
                for d in p.Declarations do
                    match d with
                    | S.Record(name, fields, _, _) -> for held in typeNames fields -> name.Text, held
                    | _ -> ()
            ]

    let seen = System.Collections.Generic.HashSet<string>()

    let rec resolve (globals: Map<string, Global * Span>) (name: string) : Map<string, Global * Span> =
        match sums.TryFind name with
        | Some cases when seen.Add name ->
            let at = snd names[name]
            let known = List.fold resolve globals (typeNames (List.collect snd cases))

            let case (label: S.Name, fields: S.Parameter list) : Case =
                {
                    Label = label.Text
                    Payload = signature report known "a field" fields
                }

            let t = TSum(name, List.map case cases)

            if recursive.Contains name then
                Diagnostic.error "MOM2014" at $"ENUM {name} contains itself"
                |> Diagnostic.withMend
                    "Use a RECORD for what is recursive: it may contain itself inside OPTION, SET or SEQ."
                |> report.Found.Add

            let members = [ for label, _ in cases -> label.Text ]
            known.Add(name, (EnumType(members, (if recursive.Contains name then errorType else t)), at))
        | _ -> globals

    Seq.fold resolve names sums.Keys

/// The globals with their types.
let private typed (report: Reporter) (p: S.Program) (names: Map<string, Global * Span>) =
    let signature = signature report names
    let resolve = resolveType report names

    (names, p.Declarations)
    ||> List.fold (fun globals d ->
        let set (name: S.Name) g =
            match Map.tryFind name.Text names with
            | Some(_, at) when Span.same at name.Span -> Map.add name.Text (g, at) globals
            | Some _
            | None -> globals

        match d with
        | S.Const(t, name, _, _) -> set name (ConstantName(resolve t))
        | S.Extern(kind, result, name, ps, _, _) ->
            set name (ExternName(kind, Option.map resolve result, signature "a parameter" ps))
        | S.Record(name, fields, _, _) -> set name (RecordName(signature "a field" fields))
        | S.FunctionDeclaration f -> set f.Name (FunctionName(resolve f.Result, signature "a parameter" f.Parameters))
        | S.Import _
        | S.Override _
        | S.Role _
        | S.OpaqueType _
        | S.Duration _
        | S.Enum _
        | S.Assume _
        | S.Faults _
        | S.Link _
        | S.Node _
        | S.Invariant _
        | S.Reachable _
        | S.Scenario _
        | S.Expectation _
        | S.Property _
        | S.Variant _
        | S.Model _ -> globals)

/// The role whose set a name is, or a report and None.
let roleOfSet (report: Reporter) (globals: Map<string, Global * Span>) (name: S.Name) : string option =
    referGlobal report globals name

    let sets =
        globals
        |> Map.toSeq
        |> Seq.choose (fun (n, (g, _)) ->
            match g with
            | RoleSetName _ -> Some n
            | _ -> None)

    match Map.tryFind name.Text globals with
    | Some(RoleSetName role, _) -> Some role
    | Some(g, _) ->
        let mend =
            match g with
            | RoleType set -> advice $"Write {set}."
            | _ -> mendName report sets name.Text "Name the set of a ROLE here."

        Diagnostic.error "MOM2009" name.Span $"expected the set of a ROLE, found '{name.Text}', which is {describe g}"
        |> withNames mend
        |> report.Found.Add

        None
    | None ->
        Diagnostic.error "MOM2009" name.Span $"there is no ROLE whose set is called '{name.Text}'"
        |> withNames (mendName report sets name.Text $"Declare it: ROLE Type {name.Text};")
        |> report.Found.Add

        None

/// Role to the role it is a subset of; a chain that comes back to its start is reported and cut.
let private parents (report: Reporter) (p: S.Program) globals : Parents =
    (Map.empty, p.Declarations)
    ||> List.fold (fun table d ->
        match d with
        | S.Role(t, _, parent, _, _) when not (Map.containsKey t.Text table) ->
            Map.add t.Text (parent |> Option.bind (roleOfSet report globals)) table
        | _ -> table)
    |> fun table ->
        let up role =
            Map.tryFind role table |> Option.flatten |> Option.toList |> Seq.ofList

        let cyclic =
            table
            |> Map.filter (fun role _ -> (Reach.from up role).Contains role)
            |> Map.keys
            |> Set.ofSeq

        for d in p.Declarations do
            match d with
            | S.Role(t, _, Some parent, _, _) when Set.contains t.Text cyclic ->
                Diagnostic.error "MOM2015" parent.Span $"ROLE {t.Text} would be a subset of itself"
                |> Diagnostic.withMend "Remove one SUBSET OF from the cycle."
                |> report.Found.Add
            | _ -> ()

        table |> Map.map (fun role up -> if Set.contains role cyclic then None else up)

/// A record may hold itself under OPTION, SET or SEQ only: otherwise no value of it would be finite.
let private recursion (report: Reporter) (p: S.Program) (globals: Map<string, Global * Span>) =
    let rec direct t =
        match t with
        | TRecord r -> [ r ]
        | TDigest t -> direct t
        | TMap(k, v) -> [ k; v ] |> List.filter (_.IsTDigest >> not) |> List.collect direct
        | Holding ts -> List.collect direct ts
        | _ -> []

    let fields r =
        match Map.tryFind r globals with
        | Some(RecordName s, _) -> s
        | _ -> []

    let inside r = fields r |> Seq.collect (snd >> direct)

    for d in p.Declarations do
        match d with
        | S.Record(name, ps, _, _) when (fields name.Text).Length = ps.Length ->
            for f, (_, t) in List.zip ps (fields name.Text) do
                if
                    direct t
                    |> List.exists (fun r -> r = name.Text || (Reach.from inside r).Contains name.Text)
                then
                    Diagnostic.error
                        "MOM2014"
                        f.Name.Span
                        $"RECORD {name.Text} contains itself through its field '{f.Name.Text}', so its values would be infinite"
                    |> Diagnostic.withMend "A record may contain itself only inside OPTION, SET or SEQ."
                    |> report.Found.Add
        | _ -> ()

/// The names of a NODE. A name that repeats, or that the whole program sees already, is reported.
let private nodeSymbols (report: Reporter) globals (role: string) (n: S.NodeDeclaration) : NodeSymbols =
    let signature = signature report globals

    let members =
        n.Members
        |> List.choose (fun m ->
            match m with
            | S.Variable(kind, t, name, _, _, _) ->
                Some(name, VariableName(resolveType report globals t, kind.IsGhost))
            | S.Input(name, ps, _, _) -> Some(name, InputName(signature "a parameter" ps))
            | S.Output(name, ps, _, _) -> Some(name, OutputName(signature "a parameter" ps))
            | S.NodeFunction f ->
                Some(
                    f.Name,
                    NodeFunctionName(resolveType report globals f.Result, signature "a parameter" f.Parameters)
                )
            | S.Procedure(name, ps, _, _, _) -> Some(name, ProcedureName(signature "a parameter" ps))
            | S.Deadline(_, name, _, _) -> Some(name, DeadlineName)
            | S.OverrideMember _
            | S.Init _
            | S.Gossip _
            | S.TransitionMember _ -> None)

    let names =
        (Map.empty, members)
        ||> List.fold (fun names (name, what) ->
            match Map.tryFind name.Text names, Map.tryFind name.Text globals with
            | Some(other, at), _ ->
                twice report name (describeInNode other) at
                names
            | None, Some(other, at) ->
                twice report name (describe other) at
                Map.add name.Text (what, name.Span) names
            | None, None -> Map.add name.Text (what, name.Span) names)

    { Role = role; Names = names }

/// The role of a NODE, or a report and None.
let private roleOfNode (report: Reporter) (globals: Map<string, Global * Span>) (n: S.NodeDeclaration) =
    referGlobal report globals n.Role
    referGlobal report globals n.Set

    let roles =
        globals
        |> Map.toSeq
        |> Seq.choose (fun (name, (g, _)) ->
            match g with
            | RoleType _ -> Some name
            | _ -> None)

    match Map.tryFind n.Role.Text globals with
    | Some(RoleType set, _) ->
        if set <> n.Set.Text then
            Diagnostic.error "MOM2016" n.Set.Span $"the set of ROLE {n.Role.Text} is {set}, not '{n.Set.Text}'"
            |> Diagnostic.withMend $"Write NODE {n.Role.Text} IN {set}."
            |> report.Found.Add

        Some n.Role.Text
    | Some(g, _) ->
        Diagnostic.error
            "MOM2016"
            n.Role.Span
            $"expected the type of a ROLE, found '{n.Role.Text}', which is {describe g}"
        |> withNames (mendName report roles n.Role.Text "Name the type that a ROLE declares.")
        |> report.Found.Add

        None
    | None ->
        Diagnostic.error "MOM2016" n.Role.Span $"there is no ROLE of type '{n.Role.Text}'"
        |> withNames (mendName report roles n.Role.Text $"Declare it: ROLE {n.Role.Text} {n.Set.Text};")
        |> report.Found.Add

        None

/// The nodes with their declarations; one program per principal.
let private nodes (report: Reporter) (p: S.Program) globals (parents: Parents) =
    let found =
        p.Declarations
        |> List.choose (fun d ->
            match d with
            | S.Node n ->
                let role = roleOfNode report globals n
                // A NODE of no role is typed all the same, so that what is wrong inside is told too.
                let name = role |> Option.defaultValue n.Role.Text
                Some(n, nodeSymbols report globals name n)
            | _ -> None)

    found
    |> List.iteri (fun i (n, symbols) ->
        let clash =
            found
            |> List.take i
            |> List.tryFind (fun (_, other) ->
                List.contains other.Role (ancestors parents symbols.Role)
                || List.contains symbols.Role (ancestors parents other.Role))

        match clash with
        | Some(first, other) ->
            let why =
                if other.Role = symbols.Role then
                    $"ROLE {symbols.Role} already has a NODE"
                else
                    $"some principals would run both NODE {other.Role} and NODE {symbols.Role}"

            Diagnostic.error "MOM2017" n.Role.Span why
            |> Diagnostic.withMend "Each principal runs one NODE. Merge the two."
            |> Diagnostic.withRelated first.Role.Span "the other NODE"
            |> report.Found.Add
        | None -> ())

    found

/// RESTORES takes back what some READS gave.
let private restores (report: Reporter) (p: S.Program) (globals: Map<string, Global * Span>) =
    let read =
        globals
        |> Map.toList
        |> List.choose (fun (_, (g, _)) ->
            match g with
            | ExternName(S.ExternKind.Reads, Some t, _) -> Some t
            | _ -> None)

    for d in p.Declarations do
        match d with
        | S.Extern(S.ExternKind.Restores, _, name, ps, _, _) ->
            match Map.tryFind name.Text globals with
            | Some(ExternName(S.ExternKind.Restores, _, [ _, t ]), _) when List.contains t read || isError t -> ()
            | Some(ExternName(S.ExternKind.Restores, _, [ _, t ]), _) ->
                Diagnostic.error
                    "MOM2018"
                    ps.Head.Name.Span
                    $"EXTERN RESTORES {name.Text} takes {show t}, but no EXTERN READS returns that type"
                |> Diagnostic.withMend
                    $"Declare EXTERN READS {show t} snapshot(); or change the parameter to a type that an EXTERN READS returns."
                |> report.Found.Add
            | Some(ExternName(S.ExternKind.Restores, _, s), _) ->
                Diagnostic.error
                    "MOM2018"
                    name.Span
                    $"""EXTERN RESTORES takes one parameter, the result of an EXTERN READS; found {count s.Length "parameter"}"""
                |> Diagnostic.withMend $"Write EXTERN RESTORES {name.Text}(T s);"
                |> report.Found.Add
            | _ -> ()
        | _ -> ()

/// A tree must be flattened before it is typed. Otherwise the program would silently lack what it imports or overrides.
let private refuseUnflattened (report: Reporter) (p: S.Program) : unit =
    let refuse (at: Span) : unit =
        Diagnostic.error "MOM2020" at "imports cannot be read here"
        |> Diagnostic.withMend "Give the program as a file."
        |> report.Found.Add

    for d in p.Declarations do
        match d with
        | S.Import(_, _, at)
        | S.Override(_, at) -> refuse at
        | S.Node n ->
            for m in n.Members do
                match m with
                | S.OverrideMember(_, at) -> refuse at
                | _ -> ()
        | _ -> ()

/// The declared names of a program, and its NODEs with their own names. What is wrong with declarations is reported.
let symbols (report: Reporter) (p: S.Program) : Symbols * (S.NodeDeclaration * NodeSymbols) list =
    refuseUnflattened report p
    let globals = collect report p |> withSums report p |> typed report p
    let parents = parents report p globals
    recursion report p globals
    restores report p globals
    let nodes = nodes report p globals parents

    let labels what choose =
        p.Declarations |> List.choose choose |> repeated report what

    labels "a property" (fun d ->
        match d with
        | S.Invariant(name, _, _, _)
        | S.Reachable(name, _, _, _)
        | S.Property(name, _, _, _, _, _) -> Some name
        | _ -> None)

    labels "a SCENARIO" (fun d ->
        match d with
        | S.Scenario(name, _, _, _, _) -> Some name
        | _ -> None)

    labels "a MODEL" (fun d ->
        match d with
        | S.Model(name, _, _, _) -> Some name
        | _ -> None)

    {
        Parents = parents
        Globals = globals
        Nodes = nodes |> List.map snd
    },
    nodes
