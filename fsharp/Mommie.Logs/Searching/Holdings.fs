/// The statements that a candidate holds, kept so that a trigger need not scan all that the node has ever received.
module internal Mommie.Checking.Logs.Holdings

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.Logs.Candidates

/// The window that shows every statement.
let everything: int = System.Int32.MaxValue

/// How a candidate holds the statements of a type.
[<RequireQualifiedAccess>]
type private Storage =
    /// More statements only enable more firings. So a firing that is found among the latest few is one of the program, and a firing can
    /// always be postponed until after a receipt.
    | Windowed
    /// The same, but the node retires them. Those that it has not retired are all in the state.
    | Retiring
    /// The node tests for their absence, or collects them. They are all in the state.
    | Whole

let private storageOf (world: World) (node: Node) (record: string) : Storage =
    let ofInit, ofTransitions = Polarity.ofNode node

    let looks =
        ofInit @ List.collect snd ofTransitions
        |> List.filter (fun look -> look.Pattern.Record = record)

    // A running node never loses a statement that a citation may bring back (`Context.HasLost`).
    let isRetired =
        (RetireCheck.retiredBy node).Contains record
        && not (world.Recitable.Contains record)

    if not isRetired && looks |> List.forall _.Sense.IsPositive then
        Storage.Windowed
    elif looks |> List.forall _.IsTrigger then
        Storage.Retiring
    else
        Storage.Whole

/// `isExact` says that only the program's bodies change the variables, which the analysis of dead statements assumes.
[<Sealed>]
type Holdings(started: Start.Started, instance: Instance, isExact: bool) =
    let world: World = started.World
    let tracked: string[] = Array.ofList instance.Plan.Tracked
    let storage: Storage[] = tracked |> Array.map (storageOf world instance.Plan.Node)

    let ctx =
        Context.Context(world, started.Liar, Me = instance.Principal, Instance = instance, Base = instance.Base)

    /// By tracked type: whether a statement with this issuer and record is dead in `ctx.State`.
    let isDead: Lazy<(Value -> Value -> bool) option[]> =
        let compile (record: string) (condition: Expr) : Value -> Value -> bool =
            let scope = Evaluate.Scope(Some instance.Plan)
            let slot = scope.Slot record
            let code = started.Compiler.Expr scope condition
            let frame: Value[] = Array.zeroCreate scope.Size

            fun issuer said ->
                frame[slot] <- said
                ctx.Frame <- frame
                ctx.Issuer <- issuer

                try
                    isTrue (code ctx)
                with NoValue _ ->
                    false

        lazy
            (let conditions =
                if isExact then
                    DeadInstances.statements world.Program instance.Plan.Node
                else
                    Map.empty

             tracked
             |> Array.map (fun record -> conditions.TryFind record |> Option.map (compile record)))

    let retiredAs (held: Value) : Value =
        tuple [| ofString (Pool.record held).Text; Pool.issuer held; Pool.record held |]

    let latest (window: int) (inbox: Value list) : Value = set (List.truncate window inbox)

    /// Adds a held statement. `c.State` must be a copy.
    let hold (k: int) (c: Candidate) (held: Value) : Candidate =
        let place = instance.Known[k]

        match storage[k] with
        | Storage.Windowed ->
            let inbox = held :: c.Inbox[k]
            let more = add c.State[place] held

            c.State[place] <-
                if more.Items.Length > c.Window then
                    latest c.Window inbox
                else
                    more

            { c with
                Inbox = Array.updateAt k inbox c.Inbox
                Held = c.Held.Add held
            }
        | Storage.Retiring when c.Gone.Contains(retiredAs held) -> c
        | Storage.Retiring
        | Storage.Whole ->
            c.State[place] <- add c.State[place] held
            c

    /// Takes over what a firing has retired, and what it has published to its own node. `after` is its state, and is changed.
    member _.AfterFiring(before: Candidate, after: State) : Candidate =
        let mutable c = { before with State = after }

        if
            instance.Retired >= 0
            && not (Value.Same(after[instance.Retired], before.State[instance.Retired]))
        then
            let storageOf (entry: Value) : Storage option =
                Array.tryFindIndex ((=) entry.Items[0].Text) tracked
                |> Option.map (Array.get storage)

            let retired = after[instance.Retired].Items
            after[instance.Retired] <- sortedSet (retired |> Array.filter (storageOf >> Option.exists _.IsWhole))

            for entry in retired |> Array.filter (storageOf >> Option.exists _.IsRetiring) do
                c <- { c with Gone = c.Gone.Add entry }

        let gone = c.Gone

        for k in 0 .. tracked.Length - 1 do
            let place = instance.Known[k]
            let was = before.State[place]

            if
                not (Value.Same(was, after[place]))
                || storage[k].IsRetiring && gone.Hash <> before.Gone.Hash
            then
                let own = minus after[place] was

                after[place] <-
                    if storage[k].IsRetiring then
                        sortedSet (was.Items |> Array.filter (retiredAs >> gone.Contains >> not))
                    else
                        was

                c <- Array.fold (hold k) c own.Items

        c

    /// The places of the types that are not windowed. `Candidate.Held` stands for the others.
    member _.Places: int[] =
        [|
            for k in 0 .. tracked.Length - 1 do
                if not storage[k].IsWindowed then
                    instance.Known[k]
        |]

    /// Whether any firing can be postponed until after a receipt of this type.
    member _.Commutes(record: string) : bool =
        Array.tryFindIndex ((=) record) tracked
        |> Option.forall (fun k -> storage[k].IsWindowed)

    member _.Receive(c: Candidate, held: Value) : Candidate =
        match Array.tryFindIndex ((=) (Pool.record held).Text) tracked with
        | Some k -> hold k { c with State = Array.copy c.State } held
        | None -> c

    /// The same candidate, whose triggers see this many of the latest statements of each windowed type.
    member _.Through(window: int, c: Candidate) : Candidate =
        if c.Window = window then
            c
        else
            let state = Array.copy c.State

            for k in 0 .. tracked.Length - 1 do
                if storage[k].IsWindowed then
                    state[instance.Known[k]] <- latest window c.Inbox[k]

            { c with
                State = state
                Window = window
            }

    /// Drops the statements that can make no difference any more, by the analysis that generated nodes use. The node must have run its INIT.
    member _.Collected(c: Candidate) : Candidate =
        let mutable state = c.State
        ctx.State <- View.Plain c.State

        let drop (place: int) (isGone: Value -> bool) (before: State) : State =
            match before[place].Items |> Array.filter (isGone >> not) with
            | kept when kept.Length = before[place].Items.Length -> before
            | kept -> Array.updateAt place (sortedSet kept) before

        for k in 0 .. tracked.Length - 1 do
            if (c.Window = everything || not storage[k].IsWindowed) then
                for dead in Option.toList isDead.Value[k] do
                    state <- drop instance.Known[k] (fun held -> dead (Pool.issuer held) (Pool.record held)) state

                    if instance.Retired >= 0 then
                        state <-
                            drop
                                instance.Retired
                                (fun entry -> entry.Items[0].Text = tracked[k] && dead entry.Items[1] entry.Items[2])
                                state

        { c with State = state }
