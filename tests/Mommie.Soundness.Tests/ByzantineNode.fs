/// A concrete Byzantine node. It builds random records from the MODEL's values, and from what honest nodes publish or hold.
///
/// It shares no code with the checker's universe of lies, which it is there to test.
module internal Mommie.Soundness.Tests.ByzantineNode

open System
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World

/// The string literals of a program and its only MODEL.
let private stringsOf (program: Program) : Value[] =
    let conditions =
        List.map (fun (goal: Reachable) -> goal.Condition) program.Reachables
        @ List.collect Walk.openingExprs program.Models

    let walk (visitor: Walk.Visitor) : unit =
        Walk.program visitor program
        Walk.model visitor program.Models.Head
        List.iter (Walk.expr visitor) conditions

    [|
        for e in Walk.visited walk do
            match e.Node with
            | StringLiteral text -> ofString text
            | _ -> ()
    |]
    |> Array.distinct

/// A value and all those inside it, each with its type. Neither a hash nor a digest reveals its argument.
let rec private partsOf (world: World) (t: Type) (v: Value) : (Type * Value) seq =
    let within (types: Type seq) : (Type * Value) seq =
        Seq.map2 (partsOf world) types v.Items |> Seq.concat |> Seq.append [ t, v ]

    match t with
    | TRecord name -> within (world.Records[name].Fields |> List.map _.Type)
    | TTuple items -> within items
    | TSum(_, cases) -> within (cases |> List.find (fun case -> case.Label = v.Text)).Types
    | TSet item
    | TSeq item
    | TOption item -> within (Seq.initInfinite (fun _ -> item))
    | TMap(key, item) -> within (Seq.initInfinite (fun i -> if i % 2 = 0 then key else item))
    | _ -> [ t, v ]

/// The records that honest nodes have published.
let private received (world: World) (state: State) : Value[] =
    [|
        for place in world.PublishedAt.Values do
            for statement in state[place].Items do
                if not (isByzantine state (Pool.issuer statement)) then
                    Pool.record statement
    |]

/// Whether LIES admits a record. An undefined condition does not.
let private admission (started: Start.Started) (restriction: LieRestriction) : State -> Value -> bool =
    let scope = Evaluate.Scope None
    let slot = scope.Slot restriction.Binder.Name
    let conditions = restriction.Conditions |> List.map (started.Compiler.Expr scope)
    let ctx = Start.context started

    fun state lie ->
        ctx.State <- View.Plain state
        ctx.Frame <- Array.zeroCreate scope.Size
        ctx.Frame[slot] <- lie

        try
            conditions |> List.forall (fun condition -> isTrue (condition ctx))
        with NoValue _ ->
            false

/// Every digest and EXTERN result that an expression has in the state space of the plan. None if that is too large.
let foresee (plan: Plan.Plan) : (Type * Value) list option =
    let found = Collections.Generic.HashSet<Type * Value>()

    let observe (e: Expr) : (Value -> unit) option =
        match e.Type with
        | TDigest _
        | TOpaque _ ->
            Some(fun v ->
                if v.Items.Length > 0 || v.Kind = Kind.Term then
                    found.Add(e.Type, v) |> ignore)
        | _ -> None

    Exploration.explore observe 400 plan
    |> Option.filter _.Ending.IsExhausted
    |> Option.map (fun _ -> List.sortBy snd (List.ofSeq found))

/// Builds lies for the machine of a program whose MODEL states SEQ and DEPTH. It knows the `foreseen` values from the start.
[<Sealed>]
type Forger(program: Program, started: Start.Started, random: Random, foreseen: (Type * Value) list) =
    let world: World = started.World
    let strings: Value[] = stringsOf program

    let limit (stated: Expr option) : int = int (Start.atMost started stated.Value)
    let longest: int = limit program.Models.Head.Longest
    let deepest: int = limit program.Models.Head.Deepest

    let restrictions: (string * (State -> Value -> bool)) list =
        [ for lies in world.Model.Lies -> lies.Record, admission started lies ]

    let pick (values: Value[]) : Value option =
        Array.tryItem (random.Next(max 1 values.Length)) values

    let all (parts: Value option list) : Value[] option =
        if List.contains None parts then
            None
        else
            Some(Array.ofList (List.choose id parts))

    let constants: (Type * Value) list =
        foreseen @ [ for c in program.Constants -> c.Type, world.Constants[c.Name] ]

    /// The values that it has found in honest nodes' variables during this walk.
    let spied = ResizeArray<Type * Value>()

    let seen (state: State) (t: Type) : Value[] =
        received world state
        |> Seq.map (fun x -> TRecord x.Text, x)
        |> Seq.append constants
        |> Seq.append spied
        |> Seq.collect (fun (held, x) -> partsOf world held x)
        |> Seq.filter (fst >> (=) t)
        |> Seq.map snd
        |> Array.ofSeq

    /// `around`: the types of the enclosing records.
    let rec build (state: State) (around: string list) (t: Type) : Value option =
        let several (most: int) (item: Type) : Value[] =
            Array.init (random.Next(most + 1)) (fun _ -> build state around item)
            |> Array.choose id

        match t with
        | TBool -> pick [| no; yes |]
        | TInt -> pick world.Ints
        | TString -> pick strings
        | TPrincipal -> pick world.Principals
        | TRole role -> pick world.Roles[role].Items
        | TEnum name -> pick world.Enums[name]
        | TSum(_, cases) ->
            let place = random.Next cases.Length

            all (List.map (build state around) cases[place].Types)
            |> Option.map (ofCase place cases[place].Label)
        | TOpaque name -> pick (Array.append (defaultArg (world.Carriers.TryFind name) [||]) (seen state t))
        | TDigest named ->
            // It can repeat a digest, hash what it has seen or made up, or send bytes that are the hash of nothing.
            [
                pick (seen state t)
                pick (seen state named) |> Option.map digest
                build state around named |> Option.map digest
                Some junkDigest
            ]
            |> List.choose id
            |> Array.ofList
            |> pick
        | TRecord name when (List.filter ((=) name) around).Length <= deepest -> buildRecord state around name
        | TSet item -> Some(set (several 3 item))
        | TSeq item -> Some(ofSeq (several longest item))
        | TOption item -> Some(several 1 item |> Array.fold (fun _ -> some) nil)
        | TMap(key, item) -> Some(map [ for pair in several 2 (TTuple [ key; item ]) -> pair.Items[0], pair.Items[1] ])
        | TTuple items -> all (List.map (build state around) items) |> Option.map tuple
        | TRecord _
        | TPart _
        | TBottom -> None

    and buildRecord (state: State) (around: string list) (name: string) : Value option =
        let isAdmitted (lie: Value) : bool =
            restrictions
            |> List.forall (fun (restricted, admits) -> restricted <> name || admits state lie)

        match pick (received world state |> Array.filter (fun x -> x.Text = name)) with
        | Some repeated when random.Next 4 = 0 -> Some repeated
        | _ ->
            all
                [
                    for field in world.Records[name].Fields -> build state (name :: around) field.Type
                ]
            |> Option.map (record name)
            |> Option.filter isAdmitted

    /// Forgets what it has spied.
    member _.Reset() : unit = spied.Clear()

    /// Reads the variables that an honest node's program declares.
    member _.Spy(state: State, node: Instance) : unit =
        let declared = program.Nodes |> List.find (fun n -> n.Role = node.Plan.Node.Role)

        for index, variable in List.indexed declared.Variables do
            if not (variable.Ghost || isByzantine state node.Principal) then
                spied.Add(variable.Type, state[node.Base + index])

    /// A record of the type that a Byzantine node can send in the state, unless this attempt fails.
    member _.Forge(state: State, name: string) : Value option = buildRecord state [] name
