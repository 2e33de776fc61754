/// Finds a head that no transition takes, with messages behind it. A guard that was meant to ignore a message blocks its link, and a
/// MODEL may then hold only because nothing arrives any more. The search is by seeded walks, so it is heuristic.
module internal Mommie.Checking.Recurrence.BlockedLinks

open System.Collections.Generic
open System.Threading
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Firing
open Mommie.Checking

[<Literal>]
let Code = "MOM4060"

/// The walks that must leave a head in place before it is reported.
let private confirmations: int = 8

let private isFault (move: StepId) : bool =
    move.Kind.IsCrash
    || move.Kind.IsRestart
    || move.Kind.IsAmnesia
    || move.Kind.IsLoss

/// Takes random steps. It ignores BOUNDs, since a run that one of them ends might have gone on to take the head.
[<Sealed>]
type private Walker(started: Start.Started, budget: int64) =
    let machine = Step.Machine started
    let dice = System.Random 0
    let mutable draws: int64 = 0L

    let take (state: State) (move: StepId) : State option =
        let found = ref None
        draws <- draws + 1L

        let isWanted (_: StepId) (next: View) (failure: Failure option) : bool =
            match next with
            | :? Plain as p when failure.IsNone && fingerprint p.Values <> fingerprint state ->
                found.Value <- Some p.Values
            | _ -> ()

            found.Value.IsSome

        machine.Draw(
            move,
            Plain state,
            {
                Seed = dice.NextInt64()
                OmitsLies = false
            },
            isWanted
        )

        found.Value

    member _.IsSpent: bool = draws >= budget

    /// The states after `start`, until nothing changes any more, or every move has had many turns.
    member _.From(start: State, allows: StepId -> bool) : State seq =
        let moves = Array.filter allows machine.Moves

        start
        |> Seq.unfold (fun state ->
            Array.randomShuffleWith dice moves
            |> Array.tryPick (take state)
            |> Option.map (fun next -> next, next))
        |> Seq.truncate (50 + 5 * moves.Length)

/// Whether every walk without a fault leaves the queue's head where it is.
let private stays (walker: Walker) (state: State) (queue: LinkQueue) : bool =
    let isUntouched (before: State, after: State) : bool =
        let was, now = before[queue.Contents].Items, after[queue.Contents].Items

        now.Length >= was.Length
        && Array.forall2 (fun (a: Value) b -> Value.Same(a, b)) was (Array.take was.Length now)

    seq { 1..confirmations }
    |> Seq.forall (fun _ ->
        Seq.append [ state ] (walker.From(state, isFault >> not))
        |> Seq.pairwise
        |> Seq.forall isUntouched)

let private warning (world: World) (queue: LinkQueue) (contents: Value) : Diagnostic =
    let head, next = contents.Items[0], contents.Items[1]
    let show: Value -> string = Show.value world.Program

    let taker =
        world.Instances
        |> Seq.filter (fun node -> Value.Same(node.Principal, queue.To))
        |> Seq.collect _.Plan.Node.Transitions
        |> Seq.tryFind (_.When >> List.exists (fun p -> p.Record = head.Text))

    Diagnostic.warning
        Code
        (taker |> Option.fold (fun _ t -> t.Span) queue.Link.DeclaredAt)
        $"in MODEL {world.Model.Name}, {queue.To.Text} may never take {show head} from {queue.From.Text}, which then blocks {show next} behind it"
    |> Diagnostic.withMend
        $"To ignore a message, take it and do nothing: TRANSITION Drop WHEN [_, ME, NOONE] {head.Text} m WHERE ... @@{{ @@}}"

/// A warning for each record type that was seen to block a link. `starts` are reachable states.
let find
    (allowance: Budgets.Allowance)
    (plan: Plan.Plan)
    (cancel: CancellationToken)
    (starts: State list)
    : Diagnostic list =
    let found = Dictionary<string, Diagnostic>()

    let search () : unit =
        let started = Start.again plan
        let world = started.World
        world.Interrupt <- Result.interrupt cancel
        let walker = Walker(started, allowance.Of 20_000L)
        let seen = HashSet<uint64>()

        let inspect (state: State) : unit =
            for queue in world.LinkQueues |> Array.filter _.Link.IsOrdered do
                let contents = state[queue.Contents]

                if
                    contents.Items.Length > 1
                    && not (found.ContainsKey contents.Items[0].Text)
                    && stays walker state queue
                then
                    found[contents.Items[0].Text] <- warning world queue contents

        let mutable walked = 0

        // The first walk from a state meets faults, since these are what leaves stale messages. The second lets the system settle.
        for start in
            Seq.replicate 20 starts
            |> Seq.concat
            |> Seq.takeWhile (fun _ -> not walker.IsSpent) do
            walked <- walked + 1

            let last (allows: StepId -> bool) (state: State) : State =
                Seq.fold (fun _ next -> next) state (walker.From(state, allows))

            for state in
                [
                    last (isFault >> not) start
                    start |> last (_.Kind.IsCrash >> not) |> last (isFault >> not)
                ] do
                if seen.Add(fingerprint state) then
                    inspect state

        if walker.IsSpent && walked < max 20 starts.Length then
            allowance.RanOut Code

    try
        if Links.inUse plan.Program |> List.exists _.IsOrdered then
            search ()
    with
    | Interrupted
    | TooLarge _ -> allowance.RanOut Code

    List.ofSeq found.Values
