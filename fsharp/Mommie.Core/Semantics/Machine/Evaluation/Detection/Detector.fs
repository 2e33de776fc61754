/// Tells the plan's `LieLog` which digests and EXTERN results lies lacked, and where invented lies got (docs/adr/0090-missed-lies.md).
///
/// Moves are memoised by what they read. So what a member reads of the state depends only on its arguments and on that state, never on
/// what has been noted before. A memoised move has made its notes when it was first evaluated.
module Mommie.Core.Semantics.Detector

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.LieLog

/// A node, and the state from which its step's lies were drawn.
[<Struct>]
type Receiver = { Node: Instance; State: View }

/// A message shows no more of a value.
let private longestShown: int = 200

/// Watches the evaluations of one thread.
[<Sealed>]
type Detector(world: World, liar: Universe.Liar) =
    let log: Log = world.Plan.LieLog
    let shapes = Dictionary<Value, int64>()
    let needed = Dictionary<Value, Junk.Typed list option>()

    // Spans are all equal, so these are keyed by reference.
    let awaited =
        Dictionary<Span, HashSet<struct (Type * Value)>>(HashIdentity.Reference)

    let accepted = Dictionary<Span, HashSet<Value>>(HashIdentity.Reference)
    let reached = Dictionary<Span, HashSet<int>>(HashIdentity.Reference)

    // The present move: its transition, whether a match had junk, the lies that its node comes to hold, and whether it has fired.
    let mutable transition: Span = Span.none
    let mutable hasMatchedJunk: bool = false
    let held = HashSet<Value>()
    let mutable hasFired: bool = false

    // The indices of the trigger's patterns whose present match is an invented lie.
    let inventions = Stack<int>()

    let at (sets: Dictionary<Span, HashSet<'a>>) (span: Span) : HashSet<'a> =
        if not (sets.ContainsKey span) then
            sets[span] <- HashSet()

        sets[span]

    let rec shapeOf (v: Value) : int64 =
        if not (shapes.ContainsKey v) then
            shapes[v] <- Junk.shapeOf world shapeOf v

        shapes[v]

    let shown (v: Value) : string =
        match Show.value world.Program v with
        | text when text.Length > longestShown -> text[.. longestShown - 1] + "..."
        | text -> text

    let needs (isKnown: Junk.Typed -> bool) (value: Junk.Typed) : Junk.Typed list option =
        Junk.needs world isKnown value

    // What a lie needs for the value if nothing has been learned.
    let initialNeeds (t: Type, v: Value) : Junk.Typed list option =
        if not (needed.ContainsKey v) then
            needed[v] <- needs (fun _ -> false) (t, v)

        needed[v]

    let mustBeLearned (value: Junk.Typed) : bool =
        initialNeeds value |> Option.forall (List.isEmpty >> not)

    let lackedBy (receiver: Receiver) (value: Junk.Typed) : Junk.Typed list option =
        needs (fun (t, v) -> liar.Says(receiver.State, t, v)) value

    // What the limit on accepted lies withholds is left out, and no warning.
    let isPastLimit (receiver: Receiver) : bool =
        receiver.Node.Plan.Node.Variables
        |> List.tryFindIndex (fun v -> v.Name = Learnable.acceptedLies)
        |> Option.map (fun index -> receiver.State[receiver.Node.Base + index])
        |> Option.exists (fun count ->
            not (isAbsent count)
            && count.Number > int64 (Plan.adversary world.Plan).MostLies)

    let await (span: Span) (record: string) (t: Type, v: Value) : unit =
        if (at awaited span).Add(struct (t, v)) then
            for _, part in defaultArg (initialNeeds (t, v)) [] do
                log.Add(span, Fact.Awaits(show t, record, shapeOf part, shown part))

    let rec accept (place: Span) (v: Value) : unit =
        if (v.Items.Length > 0 || v.Kind = Kind.Term) && (at accepted place).Add v then
            Array.iter (accept place) v.Items

            if v.Kind = Kind.Digest || v.Kind = Kind.Term then
                log.Add(place, Fact.Accepts(shapeOf v))

    let store (place: Span) (value: Junk.Typed) : unit =
        accept place (snd value)

        // Otherwise the junk only moves from one variable to another.
        if hasMatchedJunk then
            for t in List.distinct (Junk.typesIn world value) do
                log.Add(place, Fact.Keeps(show t))

    let hold (record: Value) : unit =
        store transition (TRecord record.Text, record)

        if record.HasJunk then
            log.Add(Span.none, Fact.Mixes record.Text)

    let reach (span: Span) (pattern: int) : unit =
        if (at reached span).Add pattern then
            log.Add(span, Fact.Reached pattern)

    // Junk does not say when it was issued. If the value is unknown now, it was then too. Otherwise only stored junk can have missed it.
    let want (span: Span) (receiver: Receiver voption) (value: Junk.Typed) : unit =
        match receiver with
        | _ when not (mustBeLearned value) -> ()
        | ValueNone -> await span "" value
        | ValueSome node ->
            let isLimited = isPastLimit node

            match defaultArg (lackedBy node value) [] with
            | [] when isLimited -> ()
            | _ when isLimited -> log.Add(Span.none, Fact.Withheld)
            | [] -> await span "" value
            | (_, missing) :: _ -> log.Add(span, Fact.Lacks("", shown missing))

    /// A move of the transition begins.
    member _.Begin(span: Span) : unit =
        transition <- span
        hasFired <- false
        hasMatchedJunk <- false
        held.Clear()

    /// Goes on with a match that is an invented lie. `index` is the pattern's in its trigger, or -1.
    member _.WithInvention(pattern: Span, index: int, next: unit -> bool) : bool =
        if index < 0 then
            reach pattern index
            next ()
        else
            inventions.Push index

            try
                next ()
            finally
                inventions.Pop() |> ignore

    /// The firing has come to this branch.
    member _.Reach(span: Span) : unit =
        for pattern in inventions do
            reach span pattern

    /// The move's trigger is satisfied.
    member this.Fire() : unit =
        this.Reach transition

        if not hasFired then
            Seq.iter hold held

        hasFired <- true

    /// A record has passed a pattern. `isHeld`: it is a lie that the node holds after the firing.
    member _.Match(record: Value, isHeld: bool) : unit =
        hasMatchedJunk <- hasMatchedJunk || record.HasJunk

        if isHeld && held.Add record && hasFired then
            hold record

    /// The expression at this place writes a value to a variable, a statement or the application.
    member _.Store(place: Span, t: Type, v: Value) : unit = store place (t, v)

    /// Each of the values on the left is compared with each on the right. `receiver` is absent in a claim.
    member _.Compare(span: Span, receiver: Receiver voption, t: Type, left: Value[], right: Value[]) : unit =
        for a in left do
            for b in right do
                if a.HasJunk || b.HasJunk then
                    defaultArg (Junk.unify world t a b) [] |> List.iter (want span receiver)

    /// A statement of the type is published with this field, or looked up by it. The look-up skips statements that differ from it, so
    /// they never meet, and each value counts as compared with all the junk of the type.
    member _.Index(span: Span, receiver: Receiver voption, record: string, t: Type, v: Value) : unit =
        if v.HasJunk then
            log.Add(Span.none, Fact.Mixes record)

        match Junk.learnableIn world (t, v) |> List.filter mustBeLearned with
        | [] -> ()
        | _ when ValueOption.exists isPastLimit receiver -> ()
        | values -> List.iter (await span record) values

    /// A pattern that Byzantine nodes alone could match requires these fields.
    member _.Require(p: Tree.Pattern, receiver: Receiver, fields: struct (int * Value)[]) : unit =
        let declared = world.Records[p.Record].Fields
        let values = [ for struct (i, v) in fields -> declared[i].Type, v ]

        let isAdmitted (struct (i: int, v: Value)) : bool =
            liar.Restriction p.Record
            |> Option.bind _.Alone.TryFind(i)
            |> Option.forall (fun admits -> admits v)

        if List.exists mustBeLearned values then
            match List.map (lackedBy receiver) values with
            | lacked when List.contains None lacked || not (Array.forall isAdmitted fields) -> ()
            | lacked when isPastLimit receiver ->
                if List.exists (Option.get >> List.isEmpty >> not) lacked then
                    log.Add(Span.none, Fact.Withheld)
            | lacked ->
                for _, missing in List.collect Option.get lacked do
                    for record in Views.typesOf p do
                        log.Add(p.Span, Fact.Lacks(record, shown missing))
