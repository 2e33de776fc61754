/// What the translation of one program knows: its names in C#, its types, and the errors found so far.
module Mommie.Core.CSharp.Context

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Names

/// The types whose digests occur in the nodes, or also in the properties, in the order of their declarations.
let private digestedTypes (program: Program) (withProperties: bool) : string list =
    let types = HashSet<Type>()

    let visitor: Mommie.Core.Model.Walk.Visitor =
        { Mommie.Core.Model.Walk.nothing with
            Expr = fun e -> types.Add e.Type |> ignore
            Binder = fun b -> types.Add b.Type |> ignore
        }

    Mommie.Core.Model.Walk.program
        visitor
        { program with
            Properties = (if withProperties then program.Properties else [])
        }

    let functions: Function list =
        program.Functions @ List.collect (fun (n: Node) -> n.Functions) program.Nodes

    types.UnionWith
        [
            for r in program.Records -> TRecord r.Name
            for c in program.Constants -> c.Type
            for x in program.Externs do
                yield! Option.toList x.Result
                for b in x.Parameters -> b.Type
            for f in functions do
                yield f.Result
                for b in f.Parameters -> b.Type
            for n in program.Nodes do
                for v in n.Variables -> v.Type

                for port in n.Inputs @ n.Outputs do
                    for b in port.Parameters -> b.Type
        ]

    let held: Type list =
        Mommie.Core.Model.Digests.held (Mommie.Core.Model.Digests.fieldsIn program) (List.ofSeq types)

    (program.OpaqueTypes
     |> List.filter (fun t -> List.contains (TDigest(TOpaque t)) held))
    @ [
        for r in program.Records do
            if List.contains (TDigest(TRecord r.Name)) held then
                r.Name
    ]

/// The translation of one program. Names are handed out as they are first asked for, always in the same order.
/// `runs`: for code that runs a node, which has more names of its own than assertions have.
type Context(lowered: Lowering.Lowered<Lowering.ForCSharp>, sourceFile: string, space: string, runs: bool) =
    let program: Program = lowered.Program

    let fileName =
        OneLine.oneLine (sourceFile.Substring(sourceFile.LastIndexOfAny [| '/'; '\\' |] + 1))

    let hasImportedNodes: bool =
        program.Nodes
        |> List.collect (fun n -> n.Span :: List.map (fun (t: Transition) -> t.Span) n.Transitions)
        |> List.exists (fun span -> (Span.otherFile program.Heading span.File).IsSome)

    let userTypes =
        (program.Records |> List.map _.Name)
        @ (program.Enums |> List.map _.Name)
        @ program.OpaqueTypes

    let sums: Enum list = program.Enums |> List.filter _.AsType.IsTSum

    // A name is reserved only if the program uses it in a position where C# refuses it.
    let among (reserved: string list) (names: string list) : string list =
        names |> List.filter (fun name -> List.contains name reserved)

    let types =
        Scope
            [
                yield! transitionMembers
                yield! among synthesizedMembers (program.OpaqueTypes @ List.map (fun (e: Enum) -> e.Name) sums)
                for r in program.Records do
                    yield! among ("RecordName" :: "FieldValues" :: synthesizedMembers) [ r.Name ]

                    if not r.Fields.IsEmpty then
                        yield! among [ "Deconstruct" ] [ r.Name ]
                if runs then
                    yield "var"
            ]

    let members = Dictionary<string, Scope>()
    let parts = List<string * string list>()
    let errors = List<Diagnostic>(lowered.Refusals)

    let key kind name = kind + " " + name

    // By key: the types that the program does not name itself.
    let ownTypes =
        let program' = pascal program.Name

        [
            if runs then
                yield key "formats" "", program' + "Formats"
                yield key "opaque formats" "", "I" + program' + "Formats"
                yield key "stand-in" "", program' + "StandIn"
                yield key "traced externs" "", program' + "TracedExterns"
                yield key "program" "", program' + "Program"

            yield key "constants" "", program' + "Constants"
            yield key "externs" "", "I" + program' + "Externs"
            yield key "extern recorder" "", program' + "ExternRecorder"
            yield key "scope" "", "I" + program' + "Scope"
            yield key "functions" "", program' + "Functions"
            for n in program.Nodes do
                let role = pascal n.Role
                yield key "node" n.Role, "I" + role
                yield key "state" n.Role, role + "State"
                yield key "recorder" n.Role, role + "Recorder"
                yield key "node functions" n.Role, role + "Functions"
                yield key "init" n.Role, role + "Init"

                if runs then
                    yield key "core" n.Role, role + "Core"

                    for t in n.Transitions do
                        yield key "match" (n.Role + " " + t.Name), role + pascal t.Name + "Match"

                for t in n.Transitions do
                    yield key "transition" (n.Role + " " + t.Name), role + pascal t.Name
        ]

    // The program's own types come first and keep their names.
    do
        for t in userTypes do
            types.Get(key "type" t, t) |> ignore

        for k, wanted in ownTypes do
            types.Get(k, wanted) |> ignore

    // The properties and methods that the program names.
    let memberNames: string list =
        [
            yield! userTypes
            yield! program.Roles |> List.map _.Name
            yield! program.Roles |> List.map _.Set
            yield! program.Constants |> List.map _.Name
            yield! program.Externs |> List.map _.Name
            yield! program.Functions |> List.map _.Name
            yield! program.Records |> List.collect _.Fields |> List.map _.Name
            yield! program.Nodes |> List.collect _.Variables |> List.map _.Name
            yield! program.Nodes |> List.collect _.Functions |> List.map _.Name
        ]
        |> List.map pascal

    let shadowed =
        let emitted =
            (userTypes |> List.map (fun t -> types.Get(key "type" t, t)))
            @ (ownTypes |> List.map types.Get)
            @ List.ofArray (space.Split '.')
            @ among staticTypes memberNames
            @ List.collect (fun (e: Enum) -> e.Members) sums

        among
            emitted
            ("Exception" :: "ArgumentException" :: runtimeTypes
             @ (if runs then runningTypes else []))
        |> Set.ofList

    let records = program.Records |> List.map (fun r -> r.Name, r) |> Map.ofList

    let ownType kind name = types.Get(key kind name, "")

    let locals =
        let hiding (reserved: string list) (binders: Binder list) : string list =
            binders |> List.map _.Name |> among reserved

        Scope
            [
                yield! ownLocals @ runtimeTypes
                yield ownType "functions" ""
                yield! hiding [ "Application" ] (program.Externs |> List.collect _.Parameters)
                if runs then
                    yield! runningLocals @ runningTypes
                for n in program.Nodes do
                    yield ownType "node functions" n.Role
                    yield! hiding [ "Emit" ] (n.Outputs |> List.collect _.Parameters)

                    for t in n.Transitions do
                        let bound = instanceBinders t @ List.collect patternBinders t.When
                        yield! hiding [ "Place"; "Body"; "Check"; "Checked"; "Spec" ] bound

                        if runs then
                            yield! hiding [ ownType "match" (n.Role + " " + t.Name) ] bound
            ]

    let triggerNames: Set<string> =
        Set
            [
                for n in program.Nodes do
                    for t in n.Transitions do
                        for b in instanceBinders t @ List.collect patternBinders t.When -> b.Name
            ]

    // What a scope reserves for the classes that hold its members: no member may have the name of its class.
    let enclosing (ofType: string) : string list =
        match List.ofArray (ofType.Split ' ') with
        | [ "node"; role ] ->
            [ "state"; "recorder"; "init" ] @ (if runs then [ "core" ] else [])
            |> List.map (fun kind -> ownType kind role)
        | [ "functions"; "of"; role ] -> [ ownType "node functions" role ]
        | [ "functions" ]
        | [ "constants" ] -> [ ownType ofType "" ]
        | [ "formats" ] when runs -> [ ownType ofType ""; "Setting"; "Constants"; "Anybody" ]
        | [ "externs" ] -> [ ownType "extern recorder" "" ]
        | _ -> []

    /// An emitted type by its full name, which no member, inherited or not, can hide in an expression.
    member _.Qualified(name: string) : CsExpr = Word("global::" + space + "." + name)

    /// A helper type of the emitted code in an expression: qualified if a member has that name.
    member this.Helper(name: string) : CsExpr =
        if List.contains name memberNames || List.contains name runningMembers then
            this.Qualified name
        else
            Word name

    /// Whether the code runs a node.
    member _.Runs = runs

    /// How visible helpers are: generated nodes use them in their own assembly, assertions also in others.
    member _.Visible = if runs then "internal" else "public"

    /// The program.
    member _.Program = program

    /// The program's file, without its folder.
    member _.File = if fileName = "" then program.Name + ".mommie" else fileName

    /// Errors found so far.
    member _.Errors = errors

    /// Reports something that has no C#.
    member _.Unsupported(span: Span, what: string) =
        errors.Add(
            Diagnostic.error "MOM5101" span (what + " is not available in code that runs on a node")
            |> Diagnostic.withMend
                "Use it only in an INVARIANT, PROPERTY or MODEL, or express it with the node's own variables and KNOWN."
        )

        Word "default!"

    /// A type of Mommie.Runtime or .NET, by its full name where the program has a type of that name.
    member _.Runtime(name: string) =
        if shadowed.Contains name then fullName name else name

    /// The ghost variables that a simulated node keeps, as (role, name). They survive a restart, and cause no flush.
    member val KeptGhosts: Set<string * string> = Set.empty with get, set

    /// Whether the code is for the simulator, which varies the order of a FOR's values.
    member val Simulates: bool = false with get, set

    /// Whether some body is checked by assertions, whose reports name the fields of records.
    member val HasAssertions: bool = not runs with get, set

    /// The RECORDs and TYPEs that have digests.
    member this.Digested: string list = digestedTypes program this.Simulates

    /// The C# name of a RECORD, ENUM or TYPE.
    member _.TypeName(name: string) = types.Get("type " + name, name)

    /// `PbftConstants`
    member _.ConstantsType = ownType "constants" ""

    /// `IPbftExterns`
    member _.ExternsType = ownType "externs" ""

    /// `PbftExternRecorder`
    member _.ExternRecorderType = ownType "extern recorder" ""

    /// `IPbftScope`
    member _.ScopeType = ownType "scope" ""

    /// `PbftFunctions`
    member _.FunctionsType = ownType "functions" ""

    /// `IReplica`
    member _.NodeType(role: string) = ownType "node" role

    /// `ReplicaState`
    member _.StateType(role: string) = ownType "state" role

    /// `ReplicaRecorder`
    member _.RecorderType(role: string) = ownType "recorder" role

    /// `ReplicaFunctions`
    member _.NodeFunctionsType(role: string) = ownType "node functions" role

    /// `ReplicaInit`
    member _.InitType(role: string) = ownType "init" role

    /// `ReplicaExecute`
    member _.TransitionType(role: string, transition: string) =
        ownType "transition" (role + " " + transition)

    /// `ReplicaCore`
    member _.CoreType(role: string) = ownType "core" role

    /// `ReplicaExecuteMatch`
    member _.MatchType(role: string, transition: string) =
        ownType "match" (role + " " + transition)

    /// `PbftFormats`
    member _.FormatsType = ownType "formats" ""

    /// `IPbftFormats`
    member _.OpaqueFormatsType = ownType "opaque formats" ""

    /// The class of a record's format.
    member _.FormatName(record: string) =
        types.Get("format " + record, record + "Format")

    /// The stand-in's values of an opaque type.
    member _.NamedType(opaque: string) =
        types.Get("named " + opaque, "Named" + opaque)

    /// `PbftStandIn`
    member _.StandInType = ownType "stand-in" ""

    /// `PbftTracedExterns`
    member _.TracedExternsType = ownType "traced externs" ""

    /// `PbftProgram`
    member _.ProgramType = ownType "program" ""

    /// `PbftJudge`; asked for last, so that no other name depends on it.
    member _.JudgeType = types.Get("judge", pascal program.Name + "Judge")

    /// `PbftOutline`
    member _.OutlineType: string = types.Get("outline", pascal program.Name + "Outline")

    /// A type of the generated tests. They are emitted last, so that no other name depends on them.
    member _.TestType(wanted: string) : string = types.Get(key "test" wanted, wanted)

    /// Such a type for a role. Two roles may differ only in the case of their first letters.
    member _.TestTypeOf(role: string, suffix: string) : string =
        types.Get(key ("test of " + role) suffix, pascal role + suffix)

    /// A local of the program.
    member _.Local(name: string) = locals.Local name

    /// A local of the emitted code's own, unlike every local of the program that was met before.
    member _.Fresh(name: string, depth: int) =
        let wanted = if depth = 0 then name else name + string (depth + 1)
        locals.Get("own " + wanted, wanted)

    /// A name that a MATCH binds. It differs from every other local, because C# refuses one that an enclosing block declares even later.
    /// A trigger's name keeps its spelling, since hand-written bodies have it as a parameter.
    member _.PatternVariable(name: string) : string =
        locals.Get(key "field" name, (if triggerNames.Contains name then name + "_" else name))

    /// The loop variable that goes through the candidates for a FOR name.
    member _.LoopVariable(name: string, wanted: string) : string = locals.Get(key "each" name, wanted)

    /// The member names of a type (a record, `node R`, `constants`, ...).
    member _.Members(ofType: string) =
        match members.TryGetValue ofType with
        | true, scope -> scope
        | _ ->
            let taken =
                if ofType.StartsWith "node " then
                    let role = pascal (ofType.Substring 5)

                    [ "State"; "Recorder"; "Init" ]
                    |> List.map (fun t -> role + t)
                    |> (@) (if runs then runningMembers else [])
                    |> (@) nodeMembers
                elif List.contains ofType userTypes then
                    types.Get("type " + ofType, ofType) :: "value__" :: objectMembers
                elif ofType = "formats" then
                    objectMembers
                elif ofType.StartsWith "functions" then
                    // `State.WORKING` inside a class with a method State would mean the method.
                    "CheckAssumptions"
                    :: (userTypes |> List.map (fun t -> types.Get("type " + t, t)))
                    @ runtimeTypes
                    @ objectMembers
                else
                    "InOrder" :: "CheckAssumptions" :: "Application" :: objectMembers

            let scope = Scope(enclosing ofType @ taken)
            members[ofType] <- scope
            scope

    /// A record declaration.
    member _.Record(name: string) = records[name]

    /// The C# name of a record's field; a part of a record uses the same.
    member this.FieldName(record: string, field: string) = this.Members(record).Member field

    /// The ENUMs whose cases have fields.
    member _.Sums: Enum list = sums

    /// The names of the classes of a sum's cases, which are nested in it and so must hide no type that a field may have.
    member private this.CaseNames(sum: string) : Map<string, string> =
        let scope =
            Scope(
                "Instance" :: objectMembers
                @ [ for t in userTypes -> (this.TypeName t).TrimStart '@' ]
            )

        Map [ for label in (program.FindEnum sum).Members -> label, scope.Local label ]

    /// `Put`, inside the class of its sum.
    member this.CaseName(sum: string, label: string) : string = this.CaseNames(sum)[label]

    /// `Op.Put`
    member this.CaseType(sum: string, label: string) : string =
        this.TypeName sum + "." + this.CaseName(sum, label)

    /// The properties for a case's fields. The class inherits the names of all cases, so no property can have one.
    member this.CaseFieldNames(sum: string, case: Case) : string list =
        let scope =
            Scope(objectMembers @ [ for name in this.CaseNames(sum).Values -> name.TrimStart '@' ])

        [ for field, _ in case.Payload -> scope.Member field ]

    /// A constant or, with the prefix `set `, a role set among the constants.
    member this.ConstantName(name: string) = this.Members("constants").Member name

    /// What computes the digests of a RECORD or TYPE, among the constants.
    member this.DigesterName(named: string) : string =
        this.Members("constants").Get("digests " + named, pascal named + "Digests")

    /// Its type.
    member this.DigesterType(named: string) : string = "Digester<" + this.TypeName named + ">"

    /// The role set's name among the constants.
    member this.RoleSetName(role: string) =
        let set = program.TryFindRole role |> Option.map _.Set |> Option.defaultValue role
        this.Members("constants").Get("set " + set, pascal set)

    /// An EXTERN.
    member this.ExternName(name: string) = this.Members("externs").Member name

    /// What emits an output of a node.
    member this.OutputName(role: string, name: string) =
        this.Members("node " + role).Get("emit " + name, "Emit" + pascal name)

    /// A variable of a node.
    member this.VariableName(role: string, name: string) =
        this.Members("node " + role).Get("var " + name, pascal name)

    /// The statements of a record type at a node that runs.
    member this.TableName(role: string, record: string) =
        this.Members("node " + role).Get("table " + record, pascal record + "Statements")

    /// What waits for a variable of a node that runs to change.
    member this.ChangesName(role: string, variable: string) =
        this.Members("node " + role).Get("changes " + variable, pascal variable + "Changes")

    /// What owns the value of a SET or MAP variable at a node that runs, and updates it in place.
    member this.OwnerName(role: string, variable: string) : string =
        this.Members("node " + role).Get("owner " + variable, pascal variable + "Variable")

    /// Something else that a node that runs has.
    member this.OwnName(role: string, key: string, wanted: string) =
        this.Members("node " + role).Get("own " + key, wanted)

    /// The recorder's method that applies a body's effects. A variable of that name keeps it.
    member this.CommitName(role: string) : string = this.OwnName(role, "commit", "Commit")

    /// The recorder's method that gives the variables their initial values.
    member this.BeginName(role: string) : string = this.OwnName(role, "begin", "Begin")

    /// The type that stands for the univalent fields of a record.
    member this.PartName(record: string, fields: string list) =
        if not (parts.Contains(record, fields)) then
            parts.Add(record, fields)

        types.Get(
            key "part" (String.concat " " (record :: fields)),
            record + "Part" + String.concat "" (fields |> List.map pascal)
        )

    /// The parts used so far, in the order of the program's records.
    member _.Parts =
        let order name =
            program.Records |> List.findIndex (fun r -> r.Name = name)

        parts |> List.ofSeq |> List.sortBy (fun (r, fields) -> order r, fields)

    /// A type of the language as C#.
    member this.Type(t: Type) : CsType =
        let runtime name args =
            Named(this.Runtime name, List.map this.Type args)

        match t with
        | TBool -> Named("bool", [])
        // Where nothing says what the elements of an empty collection are, any type will do.
        | TBottom
        | TInt -> Named("long", [])
        | TString -> Named("string", [])
        | TPrincipal
        | TRole _ -> Named(this.Runtime "Principal", [])
        | TRecord n
        | TEnum n
        | TSum(n, _)
        | TOpaque n -> Named(this.TypeName n, [])
        | TPart(r, fields) -> Named(this.PartName(r, fields), [])
        | TSet t -> runtime "ValueSet" [ t ]
        | TSeq t -> runtime "ValueSeq" [ t ]
        | TOption t -> runtime "Option" [ t ]
        | TMap(k, v) -> runtime "ValueMap" [ k; v ]
        | TTuple ts -> TupleOf(List.map this.Type ts)
        | TDigest t -> runtime "Digest" [ t ]

    /// The file of a span, if it is not the program's own.
    member _.ImportedFile(span: Span) : string option =
        Span.otherFile program.Heading span.File

    /// The file of a span, from the program's folder.
    member this.FileOf(span: Span) : string =
        defaultArg (this.ImportedFile span) this.File

    /// `file:line` of a span.
    member this.Place(span: Span) =
        this.FileOf span + ":" + string span.StartLine

    /// The arguments that tell the runtime a line of a body. Without a file, assertions would take it for that of the transition.
    member this.LineArguments(span: Span) : string list =
        [
            string span.StartLine
            if hasImportedNodes || (this.ImportedFile span).IsSome then
                quote (this.FileOf span)
        ]

/// The smaller of the two types that is not `anything`, member by member: what a comparison or union works on.
let rec join (a: Type) (b: Type) : Type =
    match a, b with
    | TBottom, t
    | t, TBottom -> t
    | TSet a, TSet b -> TSet(join a b)
    | TSeq a, TSeq b -> TSeq(join a b)
    | TOption a, TOption b -> TOption(join a b)
    | TDigest a, TDigest b -> TDigest(join a b)
    | TMap(k, v), TMap(k', v') -> TMap(join k k', join v v')
    | TTuple xs, TTuple ys when xs.Length = ys.Length -> TTuple(List.map2 join xs ys)
    | _ -> a
