/// What the prover's symbols mean in a state of the reference semantics.
module internal Mommie.Soundness.Tests.Translation.Interpretation

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Induction
open Mommie.Induction.Symbols
open Mommie.Soundness.Tests.Translation.Domains

/// A relation where it is true, or a function where it is specified.
type Table = Map<Value list, Value>

/// Whether a state symbol is false outside its table, rather than unspecified.
let isRelation (program: Program) (symbol: Symbol) : bool =
    match symbol.Meaning with
    | Meaning.Variable(role, name) ->
        (Vocabulary.variablesOf program role |> List.find (fun v -> v.Name = name)).Type.IsTSet
    | Meaning.Count _ -> false
    | _ -> true

let private honestNodes (world: World) (state: State) (role: string) : Instance list =
    world.Instances
    |> Seq.filter (fun node -> node.Plan.Node.Role = role && not (isByzantine state node.Principal))
    |> List.ofSeq

/// A variable's value at each honest node.
let private valuesOf (world: World) (state: State) (role: string) (name: string) : (Value * Value) list =
    [
        for node in honestNodes world state role do
            let index = node.Plan.Node.Variables |> List.findIndex (fun v -> v.Name = name)
            node.Principal, ofMachine state[node.Base + index]
    ]

/// Each statement that has the record type or is seen as it by a pattern over several types, with its fields.
let private statementsOf (world: World) (state: State) (name: string) : (Value * Value list) list =
    let views: Value -> Value list =
        if world.Records[name].Origin.IsUnion then
            Viewed.all world
        else
            List.singleton

    [
        for place in world.PublishedAt.Values do
            for statement in state[place].Items do
                for seen in views (Pool.record statement) do
                    if seen.Text = name then
                        statement, List.ofArray seen.Items
    ]

/// The pairs of an order's ghost whose deadlines are both running.
let private runningPairs (world: World) (state: State) (ghost: string) : Value list list =
    let isRunning (deadline: Deadline) (node: Value) : bool =
        valuesOf world state deadline.Owner deadline.DeadlineName
        |> List.exists (fun (owner, value) -> owner = node && value.Number > 0L)

    [ for pair in state[world.SharedAt[ghost]].Items -> List.ofArray pair.Items ]
    |> List.filter (List.forall2 isRunning (Orders.deadlinesOf world.Program ghost))

/// The table of a state symbol. The machine must keep every variable and every fired instance.
let tableOf (world: World) (state: State) (symbol: Symbol) : Table =
    Map
        [
            match symbol.Meaning with
            | Meaning.Variable(role, name) ->
                for node, value in valuesOf world state role name do
                    match value.Kind with
                    | _ when symbol.Parameters.Length = 1 -> yield [ node ], value
                    | Kind.Set -> for item in value.Items -> [ node; item ], yes
                    | Kind.Map -> for key, item in pairs value -> [ node; key ], item
                    | _ -> for index, item in Array.indexed value.Items -> [ node; ofInt (int64 index) ], item
            | Meaning.Keys(role, name) ->
                for node, value in valuesOf world state role name do
                    for key, _ in pairs value -> [ node; key ], yes
            | Meaning.Count(role, name) ->
                for node, value in valuesOf world state role name -> [ node ], ofInt value.Items.LongLength
            | Meaning.Started role ->
                for node in honestNodes world state role do
                    if isTrue state[node.Started] then
                        yield [ node.Principal ], yes
            | Meaning.Fired(role, name) ->
                for node in honestNodes world state role do
                    let index =
                        node.Plan.Transitions |> List.findIndex (fun t -> t.Transition.Name = name)

                    for instance in state[node.Fired[index]].Items ->
                        node.Principal :: List.ofArray (ofMachine instance).Items, yes
            | Meaning.Published name ->
                for statement, fields in statementsOf world state name -> Pool.issuer statement :: fields, yes
            | Meaning.Addressed name ->
                for statement, fields in statementsOf world state name do
                    for verifier in (Pool.verifiers statement).Items -> Pool.issuer statement :: verifier :: fields, yes
            | Meaning.Outlasts ghost -> for pair in runningPairs world state ghost -> pair, yes
            | _ -> invalidArg (nameof symbol) $"{symbol} is not part of the state"
        ]

/// The symbols of one state, apart from the unknowns.
[<Sealed>]
type Interpretation(started: Start.Started, program: Program, domains: Domains, state: State, tables: Symbol -> Table) =
    let world: World = started.World

    let order (role: string) : Value list =
        [
            for name in world.Model.Principals |> List.find (fst >> (=) role) |> snd -> world.ByName[name]
        ]

    let at (items: Value[]) (index: Value) : Value option =
        if index.Number >= 0L && index.Number < items.LongLength then
            Some items[int index.Number]
        else
            None

    let remainder (a: int64) (b: int64) : int64 =
        if a % b < 0L then a % b + abs b else a % b

    let pureResult (name: string) (arguments: Value list) : Value option =
        let declared = world.Program.Externs |> List.find (fun e -> e.Name = name)
        let ctx = Start.context started
        ctx.State <- View.Plain state

        try
            Some(started.Compiler.Answer (declared, declared.Span) ctx None (Array.ofList arguments))
        with NoValue _ ->
            None

    let specified (symbol: Symbol) (arguments: Value list) : Value option =
        match symbol.Meaning, arguments with
        // A length is not negative even at a principal that lacks the variable.
        | Meaning.Count _, _ -> (tables symbol).TryFind arguments |> Option.orElse (Some(ofInt 0L))
        | meaning, _ when symbol.IsState || meaning.IsAuxiliary -> (tables symbol).TryFind arguments
        | Meaning.Role role, [ p ] -> Some(ofBool (contains world.Roles[role] p))
        | Meaning.RoleSize role, _ -> Some(ofInt world.Roles[role].Items.LongLength)
        | Meaning.RoleAt role, [ index ] -> at (Array.ofList (order role)) index
        | (Meaning.RoleIndex role | Meaning.RolePosition role), [ p ] ->
            order role |> List.tryFindIndex ((=) p) |> Option.map (int64 >> ofInt)
        | Meaning.Byzantine, [ p ] -> Some(ofBool (isByzantine state p))
        | Meaning.MayCrash, [ p ] -> Some(ofBool (contains state[Place.mayCrash] p))
        | Meaning.Constant name, _ -> Some world.Constants[name]
        | Meaning.TotalWeight name, _ -> Some(ofInt (pairs world.Constants[name] |> Array.sumBy (snd >> _.Number)))
        | Meaning.Above name, [ a; b ] ->
            Some(ofBool (a <> b && Mommie.Core.Semantics.Operators.extends world (Types.TRecord name) a b))
        | Meaning.Text literal, _ -> Some(ofString literal)
        | (Meaning.Least | Meaning.PassInOrder _), _ -> Some yes
        // A generated MODEL may violate this premise, and its steps must then falsify the obligation that the premise excuses.
        | Meaning.QuorumSizesArePositive, _ -> Some no
        | Meaning.Contains, [ whole; item ] ->
            Some(ofBool (contains (if whole.Kind = Kind.Map then domain whole else whole) item))
        | Meaning.Lookup, [ whole; key ] when whole.Kind = Kind.Map ->
            Some(lookup whole key) |> Option.filter (isAbsent >> not)
        | Meaning.Lookup, [ whole; index ] -> at whole.Items index
        | Meaning.Length, [ whole ] -> Some(ofInt whole.Items.LongLength)
        | Meaning.Product, [ a; b ] -> Some(ofInt (Checked.(*) a.Number b.Number))
        | (Meaning.Quotient | Meaning.Remainder), [ _; b ] when b.Number = 0L -> None
        | Meaning.Quotient, [ a; b ] -> Some(ofInt (Checked.(-) a.Number (remainder a.Number b.Number) / b.Number))
        | Meaning.Remainder, [ a; b ] -> Some(ofInt (remainder a.Number b.Number))
        | _ -> invalidArg (nameof symbol) $"{symbol} has no interpretation"

    member _.Domains: Domains = domains

    /// None if the MODEL gives a PURE EXTERN no result for the arguments. Raises `OverflowException`.
    member _.Apply(symbol: Symbol, arguments: Value list) : Value option =
        match symbol.Meaning with
        | Meaning.Pure name -> pureResult name arguments
        | _ ->
            specified symbol arguments
            |> Option.orElseWith (fun () -> Some(domains.Unspecified symbol.Result))

    /// All the arguments of which a Boolean symbol is true, if they can be listed.
    member _.Rows(symbol: Symbol) : Value list list option =
        let members (principals: Value) : Value list list option =
            Some [ for p in principals.Items -> [ p ] ]

        match symbol.Meaning with
        | Meaning.Unknown _ -> None
        | Meaning.Role role -> members world.Roles[role]
        | Meaning.Byzantine -> members state[Place.byz]
        | meaning when meaning.IsAuxiliary || (symbol.IsState && isRelation program symbol) ->
            Some(List.ofSeq (tables symbol).Keys)
        | _ -> None
