/// Turns reachable states of the checker into structures.
module internal Mommie.Induction.SampledStates

open System.Collections.Generic
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Checking.Sample
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Vocabulary
open Mommie.Induction.Structures

type private Value = Value.Value

let private symbolOf (meaning: Meaning) (parameters: Sort list) : Symbol =
    Symbol(meaning, parameters, Sort.Bool, [])

/// A value's code, with the rows that describe it and its parts.
type private Encoded = { Code: int64; Rows: (int * Row) list }

[<Sealed>]
type private Encoder(program: Program, universe: Universe) =
    let encoded = Dictionary<Sort * Value, Encoded>(HashIdentity.Structural)
    let decoded = Dictionary<int64, Value>()

    let row (key: obj) (arguments: int64[]) (result: int64) : int * Row =
        universe.TableOf key, Row(arguments, result, [||])

    let constructorOf (sort: Sort) (value: Value) : Constructor =
        match constructorsOf program sort with
        | [ only ] -> only
        | [ empty; full ] when sort.IsOption || sort.IsDigest -> if value.Items.Length = 0 then empty else full
        | members -> members |> List.find (fun candidate -> candidate.Label = value.Text)

    let sortsOfItems (sort: Sort) (value: Value) : Sort[] =
        match sort with
        | Sort.Set item
        | Sort.Digest item
        | Sort.Seq item -> Array.create value.Items.Length item
        | Sort.Map(key, item) -> Array.init value.Items.Length (fun index -> if index % 2 = 0 then key else item)
        | Sort.Enum _
        | Sort.Record _
        | Sort.Tuple _
        | Sort.Option _ -> [| for _, field in (constructorOf sort value).Fields -> field |]
        | _ -> [||]

    let contents (sort: Sort) (code: int64) (parts: int64[]) : (int * Row) list =
        let entry (meaning: Meaning) (arguments: int64[]) (result: int64) : int * Row =
            row (symbolOf meaning [ sort ]) (Array.append [| code |] arguments) result

        [
            match sort with
            | Sort.Set _ -> for item in parts -> entry Meaning.Contains [| item |] 1L
            | Sort.Seq _ ->
                yield entry Meaning.Length [||] parts.LongLength
                for index, item in Array.indexed parts -> entry Meaning.Lookup [| int64 index |] item
            | Sort.Map _ ->
                for pair in Array.chunkBySize 2 parts do
                    yield entry Meaning.Contains [| pair[0] |] 1L
                    yield entry Meaning.Lookup [| pair[0] |] pair[1]
            | _ -> ()
        ]

    /// The digests of the type that a value holds, and their ancestors.
    let rec ancestors (record: Sort) (sort: Sort) (value: Value) : Value list =
        [
            if sort = Sort.Digest record then
                yield value
            if sort = Sort.Digest record || not sort.IsDigest then
                for inner, item in Seq.zip (sortsOfItems sort value) value.Items do
                    yield! ancestors record inner item
        ]

    /// What the digest of a record is above.
    member private this.Ancestry(sort: Sort, value: Value, code: int64) : (int * Row) list =
        match sort with
        | Sort.Record name when (extendedRecords program).Contains name ->
            let own = universe.Intern(constructorName (digestOf sort), [| code |])

            [
                for ancestor in ancestors sort sort value ->
                    row (symbolOf (Meaning.Above name) []) [| own; this.Encode(Sort.Digest sort, ancestor).Code |] 1L
            ]
        | _ -> []

    member this.Encode(sort: Sort, value: Value) : Encoded =
        match encoded.TryGetValue((sort, value)) with
        | true, known -> known
        | _ ->
            let parts =
                sortsOfItems sort value
                |> Array.mapi (fun index item -> this.Encode(item, value.Items[index]))

            let codes = Array.map _.Code parts

            let code =
                match sort with
                | Sort.Bool
                | Sort.Int -> value.Number
                | Sort.Digest _ when codes.Length = 0 ->
                    universe.Intern(constructorName (constructorOf sort value), [| int64 value.Hash |])
                | Sort.Digest _
                | Sort.Enum _
                | Sort.Record _
                | Sort.Tuple _
                | Sort.Option _ -> universe.Intern(constructorName (constructorOf sort value), codes)
                | Sort.Set _
                | Sort.Seq _
                | Sort.Map _ -> universe.Intern(sortName sort, codes)
                | _ -> universe.Intern(sortName sort, [| int64 value.Hash |])

            let rows =
                row sort [| code |] 1L :: contents sort code codes
                @ this.Ancestry(sort, value, code)
                @ List.collect _.Rows (List.ofArray parts)

            encoded[(sort, value)] <- { Code = code; Rows = rows }

            if not (sort.IsBool || sort.IsInt) then
                decoded[code] <- value

            encoded[(sort, value)]

    member _.Decode(sort: Sort, code: int64) : Value option =
        match sort, decoded.TryGetValue code with
        | Sort.Int, _ -> Some(Value.ofInt code)
        | Sort.Bool, _ -> Some(Value.ofBool (code = 1L))
        | _, (true, value) -> Some value
        | _ -> None

let private compute
    (encoder: Encoder)
    (configuration: Configuration)
    (symbol: Symbol)
    (arguments: int64[])
    : int64 voption =
    let pureResult (name: string) : int64 option =
        let values =
            symbol.Parameters
            |> List.mapi (fun index sort -> encoder.Decode(sort, arguments[index]))

        (if List.forall Option.isSome values then
             configuration.Pure name (List.choose id values)
         else
             None)
        |> Option.map (fun result -> encoder.Encode(symbol.Result, result).Code)

    match symbol.Meaning, arguments with
    | Meaning.Product, [| a; b |] -> ValueSome(a * b)
    | Meaning.Quotient, [| a; b |] when b <> 0L -> ValueSome(quotient a b)
    | Meaning.Remainder, [| a; b |] when b <> 0L -> ValueSome(remainder a b)
    | Meaning.Pure name, _ -> lock encoder (fun () -> ValueOption.ofOption (pureResult name))
    | _ -> ValueNone

/// A symbol's value at some arguments.
type private Entry = Symbol * Value list * Value

let private headOf (term: Term) : Symbol = List.head (symbolsOf term)

let private configurationEntries (program: Program) (texts: Symbol list) (configuration: Configuration) : Entry list =
    let someone = Values.undefined Sort.Principal

    [
        for KeyValue(role, members) in configuration.Roles do
            headOf (roleSize role), [], Value.ofInt members.Items.LongLength

            for index, principal in Array.indexed members.Items do
                headOf (hasRole role someone), [ principal ], Value.yes
                headOf (roleAt role (Formulas.number 0L)), [ Value.ofInt (int64 index) ], principal
                headOf (rolePosition role someone), [ principal ], Value.ofInt (int64 index)
        for KeyValue(name, value) in configuration.Constants do
            let constant = headOf (constantOf program name)
            constant, [], value

            if List.contains constant (Measures.weightsOf program) then
                let total =
                    Array.chunkBySize 2 value.Items |> Array.sumBy (fun pair -> pair[1].Number)

                headOf (Measures.total constant), [], Value.ofInt total
        for principal in configuration.Byzantine.Items do
            headOf (byzantine someone), [ principal ], Value.yes
        for principal in configuration.MayCrash.Items do
            headOf (mayCrash someone), [ principal ], Value.yes
        for symbol in texts do
            match symbol.Meaning with
            | Meaning.Text literal -> symbol, [], Value.ofString literal
            | _ -> ()
        headOf quorumSizesArePositive, [], Value.yes

        if not program.Clock.Orders.IsEmpty then
            headOf (passInOrder program), [], Value.yes
    ]

let private nodeEntries (symbols: IDictionary<Meaning, Symbol>) (node: Node) (state: NodeState) : Entry list =
    [
        for declared in node.Variables do
            let symbol, value =
                symbols[Meaning.Variable(node.Role, declared.Name)], state.Variables[declared.Name]

            match declared.Type with
            | TSet _ ->
                for item in value.Items do
                    symbol, [ state.Principal; item ], Value.yes
            | TMap _ ->
                for pair in Array.chunkBySize 2 value.Items do
                    symbols[Meaning.Keys(node.Role, declared.Name)], [ state.Principal; pair[0] ], Value.yes
                    symbol, [ state.Principal; pair[0] ], pair[1]
            | _ -> symbol, [ state.Principal ], value
        if node.Init.IsSome then
            symbols[Meaning.Started node.Role], [ state.Principal ], Value.ofBool state.Started
        for transition, instance in state.Fired do
            match symbols.TryGetValue(Meaning.Fired(node.Role, transition)) with
            | true, symbol -> symbol, state.Principal :: instance, Value.yes
            | _ -> ()
    ]

/// Of the pairs in the ghosts that order deadlines, those that the prover's relations have.
let private orderEntries (program: Program) (sample: Sample) : Entry list =
    let isRunning (deadline: Deadline) (principal: Value) : bool =
        sample.Nodes
        |> List.exists (fun node ->
            node.Role = deadline.Owner
            && node.Principal.Equals principal
            && node.Variables[deadline.DeadlineName].Text
               <> program.Clock.States.Value.Members.Head)

    [
        for ghost in program.Clock.Orders do
            let deadlines = Orders.deadlinesOf program ghost.Name

            for pair in sample.Shared[ghost.Name].Items do
                let nodes = List.ofArray pair.Items

                if List.forall2 isRunning deadlines nodes then
                    variableSymbol program SharedRole ghost, nodes, Value.yes
    ]

let private statementEntries (symbols: IDictionary<Meaning, Symbol>) (statement: PublishedStatement) : Entry list =
    let fields = List.ofArray statement.Record.Items

    [
        match symbols.TryGetValue(Meaning.Published statement.Record.Text) with
        | true, symbol -> symbol, statement.Issuer :: fields, Value.yes
        | _ -> ()

        match symbols.TryGetValue(Meaning.Addressed statement.Record.Text) with
        | true, symbol ->
            for verifier in statement.Verifiers.Items do
                symbol, statement.Issuer :: verifier :: fields, Value.yes
        | _ -> ()
    ]

/// Each state is converted at its first use. `texts` are the symbols of the program's string literals.
let convert (program: Program) (universe: Universe) (texts: Symbol list) (samples: Sample list) : Lazy<Structure>[] =
    let encoder = Encoder(program, universe)
    let symbols = dict [ for symbol in stateSymbols program -> symbol.Meaning, symbol ]
    let nodes = dict [ for node in program.Nodes -> node.Role, node ]

    let rowsOf ((symbol, arguments, result): Entry) : (int * Row) list =
        let parts =
            List.map2 (fun sort value -> encoder.Encode(sort, value)) symbol.Parameters arguments

        let value = encoder.Encode(symbol.Result, result)

        [
            if not symbol.Result.IsBool || value.Code = 1L then
                universe.TableOf symbol, Row([| for part in parts -> part.Code |], value.Code, [||])
            if symbol.IsState || not symbol.Result.IsInt then
                yield! value.Rows
            if not symbol.Meaning.IsRoleAt then
                yield! List.collect _.Rows parts
        ]

    let constant =
        samples
        |> List.map _.Configuration
        |> List.distinct
        |> List.map (fun configuration ->
            configuration, List.collect rowsOf (configurationEntries program texts configuration))
        |> dict

    let structureOf (sample: Sample) : Structure =
        let structure = Structure(compute encoder sample.Configuration)

        let state =
            sample.Nodes
            |> List.collect (fun node -> nodeEntries symbols nodes[node.Role] node)

        let rows =
            List.collect
                rowsOf
                (state
                 @ orderEntries program sample
                 @ List.collect (statementEntries symbols) sample.Published)

        constant[sample.Configuration] @ rows |> List.iter structure.Add
        structure

    [|
        for sample in samples -> lazy (lock encoder (fun () -> structureOf sample))
    |]
