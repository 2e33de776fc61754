/// Variants of a program whose counters start next to 2^31 or 2^53, as they would be after a long run. No walk is long enough
/// to count that far, so this is how large stamps, terms and sequence numbers get into the statements that a body reads.
///
/// Such a start is not a reachable state: a log that grew with the counter is still empty. A body may rely on what is true of
/// its node's state, so `admits` rejects the firings in which that may be false.
module internal Mommie.Checking.Firings.Counters

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.World
open Mommie.Checking

/// Of how many counters each gets a variant of its own.
let private maxCounters: int = 6

/// A program with some counters advanced.
type Advance =
    {
        Advanced: Program
        /// for the report of a failure
        Difference: string
        /// whether a node, by its role and its principal's name, has such a counter
        Affects: string -> string -> bool
    }

let private expressionsOf (t: Transition) : Expr list =
    Walk.triggerExprs t
    @ List.collect Walk.statementExprs (List.ofSeq (Walk.statements t.Body))
    |> List.collect (Walk.all >> List.ofSeq)

let private assignedTo (variable: string) (t: Transition) : Expr list =
    [
        for s in Walk.statements t.Body do
            match s.Node with
            | Assign(name, value) when name = variable -> value
            | _ -> ()
    ]

/// Whether the expression is the variable, or the name that `FOR n IN { variable }` gives it.
let private denotes (variable: string) (t: Transition) (e: Expr) : bool =
    let isAlias (pick: Generator) : bool =
        match pick.Source.Node with
        | SetLiteral [ only ] -> only.Node = ExprNode.Variable variable && e.Node = Local pick.Binder.Name
        | _ -> false

    e.Node = ExprNode.Variable variable || List.exists isAlias t.Picks

let private isIncrement (isCounter: Expr -> bool) (e: Expr) : bool =
    match e.Node with
    | Binary(BinaryOp.Add, counter, { Node = IntLiteral n })
    | Binary(BinaryOp.Add, { Node = IntLiteral n }, counter) -> n > 0L && isCounter counter
    | _ -> false

/// Whether the expression compares the counter with a constant upper bound, or wraps it around.
let private isLimit (program: Program) (isCounter: Expr -> bool) (e: Expr) : bool =
    let isCounted (side: Expr) : bool =
        isCounter side || isIncrement isCounter side

    match e.Node with
    | Binary((BinaryOp.Less | BinaryOp.LessEqual | BinaryOp.NotEqual), counter, bound)
    | Binary((BinaryOp.Greater | BinaryOp.GreaterEqual), bound, counter) ->
        isCounted counter && Publications.isFixed program bound
    | Binary(BinaryOp.Modulo, sum, _) -> isIncrement isCounter sum
    | _ -> false

/// Whether the type may have infinitely many values.
let rec private isInfinite (program: Program) (path: string list) (t: Type) : bool =
    match t with
    | TBool
    | TPrincipal
    | TRole _
    | TEnum _ -> false
    | TSum(_, cases) -> cases |> List.exists (_.Types >> List.exists (isInfinite program path))
    | TRecord name when not (List.contains name path) ->
        program.FieldsOf name
        |> List.exists (_.Type >> isInfinite program (name :: path))
    | _ -> true

/// Whether the transition can fire any number of times. One that counts a vote of each member cannot.
let private isRepeatable (program: Program) (t: Transition) : bool =
    t.On.IsSome
    || recurs t
    || instanceBinders t |> List.exists (_.Type >> isInfinite program [])

/// Whether the variable counts without a bound: a repeatable transition increments it, and none resets it.
let private isCounter (program: Program) (node: Node) (v: Variable) : bool =
    let increments (t: Transition) : bool =
        let isIt, all = denotes v.Name t, expressionsOf t

        not (assignedTo v.Name t).IsEmpty
        && isRepeatable program t
        && List.exists (isIncrement isIt) all
        && not (List.exists (isLimit program isIt) all)

    let resets (t: Transition) : bool =
        assignedTo v.Name t |> List.exists (Publications.isFixed program)

    v.Type.IsTInt
    && not v.Ghost
    && List.exists increments node.Transitions
    && not (List.exists resets node.Transitions)

let private withHeadStart (headStart: Expr) (counters: (string * string) list) (program: Program) : Program =
    let advance (role: string) (v: Variable) : Variable =
        if List.contains (role, v.Name) counters then
            { v with
                Initial = Build.make TInt (Binary(BinaryOp.Add, v.Initial, headStart))
            }
        else
            v

    { program with
        Nodes =
            [
                for node in program.Nodes ->
                    { node with
                        Variables = List.map (advance node.Role) node.Variables
                    }
            ]
    }

/// The member that is most likely to count: one that a constant names, such as a primary, or else the first.
let private leaderOf (program: Program) (model: Model) (role: string) : string option =
    let members = model.Principals |> List.filter (fst >> (=) role) |> List.collect snd

    [
        for value in (Variations.constantsOf program model).Values do
            if value.Kind = Value.Kind.Principal && List.contains value.Text members then
                value.Text
        yield! members
    ]
    |> List.tryHead

/// One counter advanced at one node. The others receive its numbers, and are otherwise in a reachable state.
let private atOneNode (program: Program) (amount: int64) (role: string, name: string) (principal: string) : Advance =
    let atom (node: ExprNode) : Expr = Build.make (TRole role) node

    let isIt =
        Build.make TBool (Binary(BinaryOp.Equal, atom Me, atom (PrincipalAtom principal)))

    let headStart =
        Build.make TInt (IfThenElse(isIt, Build.integer amount, Build.integer 0L))

    {
        Advanced = withHeadStart headStart [ role, name ] program
        Difference = $"`{name}` of one {role} has grown by {amount}"
        Affects = fun _ other -> other = principal
    }

/// Every counter advanced at every node, for receivers that accept only the next number.
let private everywhere (program: Program) (amount: int64) (counters: (string * string) list) : Advance =
    {
        Advanced = withHeadStart (Build.integer amount) counters program
        Difference = $"every counter has grown by {amount}"
        Affects = fun role _ -> List.exists (fst >> (=) role) counters
    }

/// The variants of the program for one instance.
let advances (program: Program) (model: Model) : Advance list =
    let counters =
        [
            for node in program.Nodes do
                for v in List.filter (isCounter program node) node.Variables -> node.Role, v.Name
        ]

    [
        for amount in Variations.largeIntegers do
            for counter in List.truncate maxCounters counters do
                for principal in Option.toList (leaderOf program model (fst counter)) do
                    atOneNode program amount counter principal

            if not counters.IsEmpty then
                everywhere program amount counters
    ]

let private hasCollection (node: Node) : bool =
    node.Variables
    |> List.exists (fun v -> not v.Ghost && (v.Type.IsTSet || v.Type.IsTSeq || v.Type.IsTMap))

/// Whether a firing of a node in a state may become a test. The INVARIANTs must hold, and the node must not have both an advanced
/// counter and a collection, which might have grown with it.
let admits (advance: Advance) (started: Start.Started) : Instance -> State -> bool =
    let world = started.World

    let invariants =
        [
            for p in world.Program.Properties do
                if p.IsInvariant && List.contains p.Name world.Model.Check then
                    StateConditions.condition started (Start.context started) (Mommie.Core.Model.StepClaims.ofState p)
        ]

    // All successors of a move share the state before it.
    let latest: (State * bool) option ref = ref None

    let satisfiesInvariants (state: State) : bool =
        match latest.Value with
        | Some(known, holds) when obj.ReferenceEquals(known, state) -> holds
        | _ ->
            let holds =
                invariants
                |> List.forall (fun invariant -> (invariant (View.Plain state)).IsTrue)

            latest.Value <- Some(state, holds)
            holds

    fun node state ->
        not (
            advance.Affects node.Plan.Node.Role node.Principal.Text
            && hasCollection node.Plan.Node
        )
        && satisfiesInvariants state
