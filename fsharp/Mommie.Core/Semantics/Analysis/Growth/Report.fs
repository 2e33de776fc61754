/// What may grow at each node: a verdict for every record type, variable and transition, for `mommie generate --explain`.
module Mommie.Core.Semantics.Growth.Report

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Growth.Inlining
open Mommie.Core.Semantics.Growth.Stability
open Mommie.Core.Semantics.Growth.Progress

[<RequireQualifiedAccess>]
type Kind =
    /// the statements of a record type that a node holds or has published
    | Record
    | Variable
    /// the instances of a transition that have fired
    | Transition

type Verdict =
    /// what the bound rests on; it completes "bounded, by ..."
    | Bounded of string
    /// the reason completes "may grow, because ..."
    | MayGrow of reason: string * fix: string

type Finding =
    {
        Role: string
        Kind: Kind
        Name: string
        Span: Span
        Verdict: Verdict
    }

/// The analysis of one node among those of its program.
type private Analysis =
    {
        Firings: Firings
        All: Firings list
        Accumulators: Sizes.Origin -> Sizes.Accumulator list
        /// the fields, as `Record.field`, that some trigger of the program pins to a variable
        Epochs: Lazy<Set<Path>>
        /// by record type: each use, with the pace at which statements die for it
        Uses: Lazy<Map<string, (Uses.Use * Pace) list>>
    }

    member this.Program: Program = this.Firings.Inliner.Program
    member this.Node: Node = this.Firings.Inliner.Node

let private line (analysis: Analysis) (span: Span) : string =
    Span.lineText analysis.Program.Heading (span.File, span.StartLine)

let private dotted (path: Path) : string = String.concat "." path

let private listed (names: string seq) : string =
    match List.rev (List.ofSeq names) with
    | last :: (_ :: _ as others) -> String.concat ", " (List.rev others) + " and " + last
    | few -> String.concat "" few

/// The parts of a named value that can still take infinitely many values once the pinned paths are fixed.
let private unpinned (analysis: Analysis) (pinned: Set<Path>) (name: string, t: Type) : (Path * Type) list =
    let left =
        infiniteParts analysis.Program [ name ] t
        |> List.filter (fst >> pinned.Contains >> not)

    let numbers (record: string) (f: Binder) =
        pinned.Contains [ name; f.Name ] && isNumberedBy analysis.All record f.Name

    match t with
    | TRecord record
    | TPart(record, _) when
        not left.IsEmpty
        && Sizes.fields analysis.Program t |> List.exists (numbers record)
        ->
        []
    | _ -> left

let private keepsUp (analysis: Analysis) (values: (string * Type) list) (pace: Pace) : bool =
    pace.Advances
    || List.isEmpty (List.collect (unpinned analysis pace.Pinned) values)

/// The counter to suggest in a fix.
let private counterOf (parts: (Path * Type) list) : Path option =
    parts |> List.tryFind (snd >> (=) TInt) |> Option.map fst

/// Why conditions that compare with a counter are not false for good, and the fix.
let private lowered (analysis: Analysis) (conditions: Expr list) : (string * string) option =
    let comparesName (e: Expr) =
        match e.Node with
        | Binary(_, { Type = TInt }, _) -> e.Type = TBool && not (Walk.localNames e).IsEmpty
        | _ -> false

    let read =
        conditions
        |> Seq.collect Walk.all
        |> Seq.filter comparesName
        |> Seq.map variablesOf
        |> Set.unionMany

    analysis.Node.Variables
    |> List.filter (fun v -> isCounter v && read.Contains v.Name)
    |> List.tryPick (fun v ->
        analysis.Firings.LoweredBy v
        |> Option.map (fun t ->
            $"{t.Name} ({line analysis t.Span}) may lower {v.Name}",
            $"In {t.Name}, assign {v.Name} with MAX, or only after a test that it rises."))

let private ofTransition (analysis: Analysis) (t: Transition) : Verdict =
    let firings = analysis.Firings

    let constant =
        t.Picks |> List.filter (fun g -> isConstant g.Source) |> List.map _.Binder

    let values = [ for b in List.except constant (instanceBinders t) -> b.Name, b.Type ]
    let conditions = Uses.trigger firings.Inliner t
    let dead = Deadness.ofInstance firings t

    let mayGrow (pace: Pace) =
        let parts = List.collect (unpinned analysis pace.Pinned) values

        let fix =
            match counterOf parts |> Option.map dotted with
            | Some n -> $"Compare with a variable that only rises: WHERE {n} > seen, and seen <- {n} in the body."
            | None -> "Number the instances with an Int, and compare it with a variable that only rises."

        match lowered analysis conditions with
        | Some(reason, change) -> MayGrow($"each fired instance is remembered, and {reason}", change)
        | None when not pace.Pinned.IsEmpty ->
            let free = dotted (fst parts.Head)
            MayGrow($"an instance is remembered for each {free} until {listed pace.Variables} rises", fix)
        | None -> MayGrow("each fired instance is remembered, and no condition on it stays false", fix)

    if t.On.IsSome then
        Bounded "its calls, which are consumed"
    elif t.Recurrence.IsPerMessage then
        Bounded "its messages, which are consumed"
    elif t.Recurrence.IsRepeats then
        Bounded "REPEATS, which remembers no firing"
    elif not (Deadness.keepsInstances t) then
        Bounded "EVERY, which remembers no firing"
    elif keepsUp analysis values still then
        Bounded "its finitely many instances"
    elif dead <> Deadness.never && firings.Ensures(t, [], Deadness.conditionOf dead) then
        Bounded "its body, which disables the instance for good"
    else
        let pace = ofTrigger firings t [] dead

        if keepsUp analysis values pace then
            Bounded $"the progress of {listed pace.Variables}"
        else
            mayGrow pace

/// The verdict on the size of a variable or of one record; None if nothing that accumulates can reach it.
let private ofSize (analysis: Analysis) (origin: Sizes.Origin) : Verdict option =
    let name (a: Sizes.Accumulator) =
        match a.Origin with
        | _ when a.Origin = origin -> "it"
        | Sizes.Origin.Variable(_, other)
        | Sizes.Origin.Record other -> other
        | Sizes.Origin.Unmeasured _ -> ""

    let endless (a: Sizes.Accumulator) =
        match a.Origin with
        | Sizes.Origin.Unmeasured at ->
            MayGrow(
                $"it depends on a range or on all known statements ({Span.lineText analysis.Program.Heading at})",
                "Build it from a variable that is truncated."
            )
        | _ ->
            let source =
                if a.Origin = origin then
                    ""
                else
                    $"it depends on {name a}, and "

            MayGrow(
                $"{source}{Span.lineText analysis.Program.Heading a.Line} adds to {name a} and nothing truncates it",
                "Drop old items with SLICE or a comprehension with a lower bound. If only properties read it, make it a GHOST VAR."
            )

    let truncated (a: Sizes.Accumulator) =
        a.Truncation
        |> Option.map (fun (t, span) -> $"{t.Name}, as long as it keeps truncating {name a} ({line analysis span})")

    match analysis.Accumulators origin with
    | [] -> None
    | all ->
        match all |> List.tryFind _.Truncation.IsNone with
        | Some a -> Some(endless a)
        | None -> Some(Bounded(listed (List.choose truncated all)))

let private ofVariable (analysis: Analysis) (v: Variable) : Verdict =
    if Sizes.isFixed analysis.Program v.Type then
        Bounded "its type"
    else
        ofSize analysis (Sizes.Origin.Variable(analysis.Node.Role, v.Name))
        |> Option.defaultValue (Bounded "the values assigned to it, none of which accumulates")

/// The first RETIRE that keeps up with the statements of a type.
let private cumulative (analysis: Analysis) (retires: Pattern list) : Pattern option =
    let isCumulative (p: Pattern) =
        match retiredBelow analysis.Firings.Inliner p with
        | None -> false
        | Some fields ->
            fields.IsEmpty
            || not (fields.IsSubsetOf analysis.Epochs.Value)
            || List.isEmpty (unpinned analysis fields (p.Record, TRecord p.Record))

    List.tryFind isCumulative retires

let private declaredFix (analysis: Analysis) (issuer: string) (record: string) : string =
    let parts = infiniteParts analysis.Program [ record ] (TRecord record)

    match counterOf (parts |> List.filter (fst >> analysis.Epochs.Value.Contains >> not)) with
    | Some path ->
        let field = dotted ("old" :: path.Tail)

        $"Retire all old ones at once: RETIRE [{issuer}, _, _] {record} old "
        + "{{ WHERE "
        + field
        + " <= ...; }};"
    | None -> $"Give {record} a sequence number, and RETIRE all statements up to a number that rises."

/// A program cannot name a carrier. That goes with the RETIREs of its originals, if they test only the fields that it has.
let private retireFix (analysis: Analysis) (issuer: string) (record: string) : string =
    let declared: Record = analysis.Program.FindRecord record

    let testing (fields: string list) : string =
        if fields.IsEmpty then
            "no field"
        else
            "only " + listed fields

    match declared.Origin with
    | Origin.Declared
    | Origin.Union _
    | Origin.Companion _ -> declaredFix analysis issuer record
    | Origin.Carrier(relayed, fields) ->
        $"Retire every old {relayed} at once, with a RETIRE [_, _, _] that tests {testing fields}."

let private ofReceived (analysis: Analysis) (record: string) : Verdict =
    let uses = analysis.Uses.Value.TryFind record |> Option.defaultValue []

    let lasting =
        uses
        |> List.tryFind (snd >> keepsUp analysis [ (record, TRecord record) ] >> not)

    let retires = Retirement.ofReceived analysis.Program analysis.Node record
    let isKept = (Retirement.negated analysis.Node).Contains record

    match lasting, cumulative analysis retires with
    | None, _ when not uses.IsEmpty ->
        Bounded(
            "the progress of "
            + listed (Set.unionMany [ for _, pace in uses -> pace.Variables ])
        )
    | _, Some p when not isKept -> Bounded $"the RETIRE at {line analysis p.Span}, as long as it runs"
    | Some(used, _), _ when isKept ->
        MayGrow(
            $"the pattern at {line analysis used.Span} can match old statements, and RETIRE frees none of a type whose absence is tested",
            "In every pattern of this type, compare a field with a variable that only rises."
        )
    | _ ->
        let reading =
            lasting
            |> Option.map (fun (used, _) -> $"the pattern at {line analysis used.Span} can match old statements, and ")

        let retired =
            match retires with
            | [] -> "no RETIRE covers them"
            | p :: _ -> $"the RETIRE at {line analysis p.Span} can miss some"

        MayGrow(defaultArg reading "" + retired, retireFix analysis "_" record)

/// Whether the node may send the record to one that restarts, and so needs it again after it has acknowledged it.
let private reachesRestarting (analysis: Analysis) (record: string) : bool =
    let program = analysis.Program

    Publications.ofProgram program
    |> List.filter (fun p -> p.Role = analysis.Node.Role && p.Publish.RecordType = record)
    |> List.exists (fun p ->
        match p.Publish.Verifiers.Type with
        | TSet(TRole role) -> Restarts.mayRestart program role
        | TSet TBottom -> false
        | _ -> not program.Restarts.IsEmpty)

let private ofPublished (analysis: Analysis) (record: string) : Verdict =
    let retires = Retirement.ofOwn analysis.Program analysis.Node record

    match Retirement.reachingOwn analysis.Program analysis.Node record, cumulative analysis retires with
    | _, Some p -> Bounded $"the RETIRE at {line analysis p.Span}, as long as it runs"
    | [], None when reachesRestarting analysis record ->
        MayGrow("a verifier may restart, so its own are kept until they are retired", retireFix analysis "ME" record)
    | [], None -> Bounded "acknowledgements, as long as every verifier is up"
    | p :: _, None ->
        MayGrow($"the RETIRE at {line analysis p.Span} can miss some of its own", retireFix analysis "ME" record)

let private ofMessages (analysis: Analysis) (record: string) : Verdict =
    let takesAny (t: Transition) : bool =
        match t.When with
        | [ p ] when p.Record = record ->
            t.On.IsNone && t.Picks.IsEmpty && t.Where.IsNone && t.Unless.IsNone && p.Where.IsEmpty && p.Is.IsEmpty && p.Fields |> List.forall _.IsUnivalent
        | _ -> false

    if List.exists takesAny analysis.Node.Transitions then
        Bounded "a transition that takes every message"
    else
        MayGrow(
            "a message that no guard takes stays, with those behind it",
            "Take every message and decide in the body, or let the sender wait for an answer."
        )

let private ofRecord (analysis: Analysis) (isRead: bool) (isPublished: bool) (record: string) : Verdict =
    let size = ofSize analysis (Sizes.Origin.Record record) |> Option.filter _.IsMayGrow

    let isMessage = Links.isLinked analysis.Program record

    if Sizes.isFinite analysis.Program (TRecord record) && not isMessage then
        Bounded "its finitely many values"
    else
        let received =
            if not isRead then
                None
            elif isMessage then
                Some(ofMessages analysis record)
            else
                Some(ofReceived analysis record)

        let own =
            if isPublished then
                Some(ofPublished analysis record)
            else
                None

        match List.choose id [ received; own; size ] |> List.distinct with
        | [ Bounded theirs; Bounded mine ] -> Bounded $"{theirs}; its own by {mine}"
        | all -> all |> List.tryFind _.IsMayGrow |> Option.defaultValue all.Head

let private ofNode (analysis: Analysis) : Finding list =
    let node = analysis.Node
    let read = Retirement.awaited node + set analysis.Uses.Value.Keys

    let published =
        set
            [
                for p in Publications.ofProgram analysis.Program do
                    if p.Role = node.Role then
                        p.Publish.RecordType
            ]

    let finding (kind: Kind) (name: string) (span: Span) (verdict: Verdict) : Finding =
        {
            Role = node.Role
            Kind = kind
            Name = name
            Span = span
            Verdict = verdict
        }

    [
        for r in analysis.Program.Records do
            if read.Contains r.Name || published.Contains r.Name then
                ofRecord analysis (read.Contains r.Name) (published.Contains r.Name) r.Name
                |> finding Kind.Record r.Name r.Span
        for v in node.Variables do
            if not v.Ghost then
                finding Kind.Variable v.Name v.Span (ofVariable analysis v)
        for t in node.Transitions do
            finding Kind.Transition t.Name t.Span (ofTransition analysis t)
    ]

/// The fields, and the same ones of the records that are derived from theirs, or that theirs is derived from. A field that numbers epochs
/// in one does so in all.
let rec private withDerived (program: Program) (paths: Set<string list>) : Set<string list> =
    let related: (string * string) list =
        [
            for r in program.Records do
                match r.Origin with
                | Origin.Declared -> ()
                | Origin.Union members
                | Origin.Companion members -> yield! [ for one in members -> one, r.Name ]
                | Origin.Carrier(relayed, _) -> yield relayed, r.Name
        ]

    let more =
        set
            [
                for path in paths do
                    for a, b in related do
                        if List.contains path.Head [ a; b ] then
                            yield! [ a :: path.Tail; b :: path.Tail ]
            ]

    if more.IsSubsetOf paths then
        paths
    else
        withDerived program (paths + more)

let private analyse (program: Program) (all: Firings list) : Finding list =
    let accumulators = Sizes.accumulators program

    let usesOf (firings: Firings) =
        lazy
            (Uses.ofNode firings.Inliner
             |> List.map (fun used -> used, ofUse firings used (Deadness.ofUse firings used))
             |> List.groupBy (fst >> _.Record)
             |> Map.ofList)

    let uses = List.map usesOf all

    let pinned =
        lazy
            (epochs
                [
                    for byRecord in uses do
                        for _, pace in Seq.concat byRecord.Value.Values -> pace
                ]
             |> withDerived program)

    [
        for firings, used in List.zip all uses do
            yield!
                ofNode
                    {
                        Firings = firings
                        All = all
                        Accumulators = accumulators
                        Epochs = pinned
                        Uses = used
                    }
    ]

/// The findings of every node, in the order of the program.
let internal findings (program: Program) (nodes: Firings list) : Finding list =
    let byHand =
        [
            for n in nodes do
                for t in List.filter n.IsByHand n.Inliner.Node.Transitions -> n.Inliner.Node.Role, t.Name
        ]

    let blame (actual: Finding) (specified: Finding) =
        let names =
            listed
                [
                    for role, name in byHand do
                        if role = actual.Role then
                            name
                ]

        if actual.Verdict.IsMayGrow && specified.Verdict.IsBounded && names <> "" then
            { actual with
                Verdict =
                    MayGrow(
                        $"the hand-written body of {names} could reset a variable on which this memory bound depends",
                        "Let the body be generated, and move the hand-written part into an EXTERN."
                    )
            }
        else
            actual

    let actual = analyse program nodes

    if byHand.IsEmpty then
        actual
    else
        List.map2 blame actual (analyse program [ for n in nodes -> Firings(n.Inliner, fun _ -> false) ])
