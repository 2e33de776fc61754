/// Which move a random walk takes next (docs/adr/0093-walks.md).
///
/// If all moves were equally likely, timeouts would swamp every walk. So each walk draws weights of its own, as in swarm testing: some
/// starve a transition, a node or the liars, and others favour it.
module internal Mommie.Checking.Search.Scheduler

open System
open Mommie.Core.Semantics
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Thinning

/// The preferences of a walk, or of one phase of it.
type Bias =
    {
        /// by move, without lies
        Honest: int64[]
        /// by move, with lies
        Lying: int64[]
        /// how many steps may use lies while there is anything else to do
        Lies: int
        /// the bias is drawn again after about this many steps; 0: never
        Phase: int
    }

/// An index, with a probability in proportion to its weight.
let pickWeighted (dice: Dice) (weights: int64[]) (total: int64) : int =
    let mutable rest = dice.Below total
    let mutable index = 0

    while rest >= weights[index] do
        rest <- rest - weights[index]
        index <- index + 1

    index

/// Whether the walk of this number weighs all moves alike, from an initial state. That is the quickest way to a bug in a MODEL whose
/// BOUNDs steer, so every second walk does at first.
let isPlain (number: int64) : bool =
    number % (if number < 2_048L then 2L else 16L) = 0L

/// Draws biases for the moves of a machine.
[<Sealed>]
type Scheduler(world: World, moves: StepId[]) =
    let kindOf (move: StepId) : Trace.StepKind * string * int =
        move.Kind,
        (if move.Kind.IsLie then
             ""
         else
             world.Instances[move.Instance].Plan.Node.Role),
        move.Transition

    let principalOf (move: StepId) : int =
        if move.Kind.IsLie then
            move.Instance
        else
            int world.Instances[move.Instance].Principal.Number

    let isDisruptive (move: StepId) : bool =
        match move.Kind with
        | Trace.StepKind.Transition ->
            world.Instances[move.Instance].Plan.Transitions[move.Transition].Transition.Delay.IsSome
        | Trace.StepKind.Init
        | Trace.StepKind.Deliver -> false
        | _ -> true

    // One move of each kind.
    let kinds: StepId[] = Array.distinctBy kindOf moves

    let kindIndex: int[] =
        moves
        |> Array.map (fun move -> kinds |> Array.findIndex (fun kind -> kindOf kind = kindOf move))

    /// How many kinds of move there are. The same transition at different nodes is one kind.
    member _.Kinds: int = kinds.Length

    member _.KindOf(move: int) : int = kindIndex[move]

    /// Every move is equally likely.
    member val Uniform: Bias =
        {
            Honest = Array.create moves.Length 1L
            Lying = Array.create moves.Length 1L
            Lies = Int32.MaxValue
            Phase = 0
        }

    /// One walk in eight weighs all kinds alike. Three in four make timeouts and faults rarer, and half of them starve some nodes.
    member _.Draw(dice: Dice) : Bias =
        let upTo (bits: int) : int64 = 1L <<< dice.Below(bits + 1)
        let spread = if dice.Below 8 = 0 then 0 else 8
        let calm = if dice.Below 4 = 0 then 1L else 8L

        let ofKind =
            kinds
            |> Array.map (fun kind -> upTo spread * (if isDisruptive kind then 1L else calm))

        let starvedPercent = dice.Pick [| 0; 0; 20; 40 |]

        let ofNode =
            world.Principals
            |> Array.map (fun _ -> if dice.Below 100 < starvedPercent then 1L else 256L)

        let ofLiars = upTo 4
        let withLies = kinds |> Array.map (fun _ -> ofLiars * upTo 6)

        let weights =
            moves
            |> Array.mapi (fun m move -> ofKind[kindIndex[m]] * ofNode[principalOf move])

        {
            Honest = weights |> Array.map ((*) 64L)
            Lying = weights |> Array.mapi (fun m weight -> weight * withLies[kindIndex[m]])
            Lies = dice.Pick [| 1; 4; 16; Int32.MaxValue; Int32.MaxValue |]
            Phase = if dice.Below 2 = 0 then 0 else 4 + dice.Below 32
        }

    /// A new bias that keeps the weights of most kinds.
    member private this.Vary(dice: Dice, bias: Bias) : Bias =
        let other = this.Draw dice
        let isKept = kinds |> Array.map (fun _ -> dice.Below 4 > 0)

        let mix (own: int64[]) (others: int64[]) : int64[] =
            own
            |> Array.mapi (fun m weight -> if isKept[kindIndex[m]] then weight else others[m])

        { other with
            Honest = mix bias.Honest other.Honest
            Lying = mix bias.Lying other.Lying
        }

    /// The bias that a walk starts with. Half of those that continue an earlier walk vary its bias.
    member this.Next(dice: Dice, earlier: Bias option) : Bias =
        match earlier with
        | Some bias when dice.Below 2 = 0 -> this.Vary(dice, bias)
        | _ -> this.Draw dice

    /// The same bias, or a new one if its phase is over.
    member this.AfterStep(dice: Dice, bias: Bias) : Bias =
        if bias.Phase > 0 && dice.Below bias.Phase = 0 then
            { this.Draw dice with
                Phase = bias.Phase
            }
        else
            bias

    /// A run's counts by kind of move, after one more move.
    member _.Counted(counts: int[], move: int) : int[] =
        let next = Array.copy counts
        next[kindIndex[move]] <- next[kindIndex[move]] + 1
        next
