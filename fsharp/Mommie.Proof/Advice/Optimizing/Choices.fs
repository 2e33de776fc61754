/// What a deployment leaves open: each `?`, and the lines that could follow its own.
module Mommie.Proof.Optimizing.Choices

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Syntax
open Mommie.Core.Syntax.DeploymentTree
open Mommie.Proof
open Mommie.Proof.Optimizing.Admissible
open Mommie.Proof.Optimizing.Flows

/// How a candidate authenticates.
type Token =
    | NoToken
    | Mac
    | Signature

/// One way to decide a choice.
type Candidate =
    {
        /// what follows the colon, or replaces the `?`; None for no line
        Value: string option
        Token: Token
        /// what the line does, in a few words
        Purpose: string
    }

/// Where a choice is written. First match wins, so an appended line never overrides one of the file.
type Position =
    /// in place of one `?` of an entry
    | InPlace of entry: Span * hole: Span
    /// as one of the lines that replace an entry such as `* -> * : ?`
    | Narrowed of entry: Span
    | Appended

/// One open decision. Its first candidate is where a search starts.
type Choice =
    {
        Section: SectionKind
        /// what precedes the colon
        Subject: string
        Position: Position
        /// the records that it affects; empty if it must be decided whatever is sent
        Records: string list
        Candidates: Candidate list
    }

/// What candidates are sized for.
type Load =
    {
        Clients: int
        /// the shortest DURATION in microseconds
        ShortestTimeout: int64 option
    }

let private candidate (token: Token) (purpose: string) (value: string) : Candidate =
    {
        Value = Some value
        Token = token
        Purpose = purpose
    }

let private noLine (purpose: string) : Candidate =
    {
        Value = None
        Token = NoToken
        Purpose = purpose
    }

let private choice (section: SectionKind) (position: Position) (subject: string) (candidates: Candidate list) : Choice =
    {
        Section = section
        Subject = subject
        Position = position
        Records = []
        Candidates = candidates
    }

let private authenticators (palette: Palette) : Candidate list =
    List.map (candidate Mac "pairwise MAC") palette.Macs
    @ List.map (candidate Signature "signature") palette.Signatures
    @ List.map (candidate NoToken "the channel authenticates") palette.OnChannel

let private evidence (palette: Palette) : Candidate list =
    List.map (candidate Signature "evidence for auditors") palette.Signatures

let private holesOf (uses: MechanismUse list) : Span list =
    uses
    |> List.choose (fun written ->
        match written with
        | Open span -> Some span
        | Chosen _ -> None)

let private isWildcard (item: SelectorItem) : bool =
    match item with
    | Everyone _ -> true
    | Named _ -> false

let private namesOf (everybody: string list) (selector: Selector) : string list =
    selector.Items
    |> List.collect (fun item ->
        match item with
        | Everyone _ -> everybody
        | Named name -> [ name.Text ])

/// The role sets and the TRUSTED principals: what `*` stands for.
let private everybodyIn (program: Program) (tree: Deployment) : string list =
    roleSets program
    @ [
        for entry in Edits.entries tree do
            match entry with
            | Principal(name, None, _, _) -> name.Text
            | _ -> ()
    ]

// A line for all pairs would give keys and connections to those who never talk, such as every two clients.
let private narrowed (everybody: string list) (arrow: Arrow) : string list =
    let prefix = arrow.Record |> Option.fold (fun _ record -> record.Text + ": ") ""

    let pairs =
        List.allPairs (namesOf everybody arrow.From) (namesOf everybody arrow.To)

    let mirrored =
        if arrow.Both then
            pairs |> List.map (fun (a, b) -> b, a)
        else
            []

    pairs @ mirrored
    |> List.distinct
    |> List.map (fun (a, b) -> $"{prefix}{a} -> {b}")

let private mechanismChoices (program: Program) (tree: Deployment) (palette: Palette) : Choice list =
    let everybody = everybodyIn program tree

    let authentication position subject =
        choice SectionKind.Authentication position subject (authenticators palette)

    let macs = List.map (candidate Mac "the auditor holds the key") palette.Macs

    let audited =
        Sites.ofProgram program
        |> List.filter (isAudited program)
        |> List.map (fun site -> setOf program site.Role)
        |> List.distinct

    [
        for entry in Edits.entries tree do
            match entry with
            | Authentication(arrow, [ Open _ ], span) when List.exists isWildcard (arrow.From.Items @ arrow.To.Items) ->
                yield! narrowed everybody arrow |> List.map (authentication (Narrowed span))
            | Authentication(arrow, uses, span) ->
                for hole in holesOf uses do
                    authentication (InPlace(span, hole)) (Printer.printArrow arrow)
            | NonRepudiation(arrow, uses, span) ->
                for hole in holesOf uses do
                    choice
                        SectionKind.NonRepudiation
                        (InPlace(span, hole))
                        (Printer.printArrow arrow)
                        (evidence palette @ macs)
            | _ -> ()
        for issuer, verifier in List.allPairs everybody everybody do
            authentication Appended $"{issuer} -> {verifier}"
        for issuer in audited do
            choice
                SectionKind.NonRepudiation
                Appended
                $"{issuer} -> *"
                (evidence palette @ [ noLine "no separate evidence" ])
    ]

let private recordsOf (flows: Flow list) : string list =
    flows |> List.map _.Site.Record |> List.distinct

// A delay stays far below the program's timeouts. The shortest never waits: it batches what one turn publishes.
let private batchingChoices (flows: Flow list) (load: Load) : Choice list =
    let size = load.Clients |> max 64 |> min 1024

    let waiting =
        [ 1L; 3L; 10L ]
        |> List.filter (fun ms ->
            load.ShortestTimeout
            |> Option.forall (fun timeout -> ms * 1000L * 20L <= timeout))
        |> List.map (fun ms -> candidate NoToken "one token per batch" $"{size} / {ms}ms")

    let immediate = candidate NoToken "batches without waiting" $"{size} / 1us"

    flows
    |> List.groupBy (fun flow -> $"{flow.Issuer} -> {flow.Verifier}")
    |> List.map (fun (subject, own) ->
        { choice SectionKind.Batching Appended subject (noLine "no batching" :: immediate :: waiting) with
            Records = recordsOf own
        })

/// The constants, and the variables of the issuer's NODE, that name one member of a role.
let private relaysOf (program: Program) (flow: Flow) : string list =
    let variables =
        program.Nodes
        |> List.filter (fun node -> node.Role = flow.Site.Role)
        |> List.collect _.Variables
        |> List.filter (fun v -> not v.Ghost)
        |> List.map (fun v -> v.Name, v.Type)

    (program.Constants |> List.map (fun c -> c.Name, c.Type)) @ variables
    |> List.choose (fun (name, t) ->
        match t with
        | TRole role when setOf program role = flow.Verifier -> Some name
        | _ -> None)

let private relayStage (relay: string) : Candidate =
    candidate NoToken $"{relay} relays" $"OPTIMISTIC({relay})"

let private quorumStage: Candidate =
    candidate NoToken "a preferred quorum first" "OPTIMISTIC(QUORUM)"

// A stage must outlast slow answers, or everybody is served anyway, but end before the program suspects a fault.
let private timed (load: Load) (stage: Candidate) : Candidate =
    let milliseconds =
        load.ShortestTimeout
        |> Option.fold (fun longest timeout -> min longest (timeout / 2000L)) 500L
        |> max 1L

    { stage with
        Value = stage.Value |> Option.map (fun value -> $"{value} {milliseconds}ms")
    }

let private stopping (load: Load) (stage: Candidate) : Candidate =
    { stage with
        Value = (timed load stage).Value |> Option.map (fun value -> value + "; UNTIL")
        Purpose = stage.Purpose + "; ending at UNTIL relies on the program's PROPERTYs"
    }

let private unicast: Candidate = noLine "unicast"

let private stageHoles (program: Program) (tree: Deployment) (flows: Flow list) (load: Load) : Choice list =
    let lines =
        Edits.entries tree
        |> List.choose (fun entry ->
            match entry with
            | Dissemination(arrow, stages, span) -> Some(arrow, stages, span)
            | _ -> None)

    let stages =
        [
            candidate NoToken "verifiers fetch what they lack" "PULL"
            candidate NoToken "verifiers forward" "FLOOD"
            quorumStage
            yield! flows |> List.collect (relaysOf program) |> List.distinct |> List.map relayStage
        ]

    [
        for index, (arrow, written, span) in List.indexed lines do
            let candidates =
                match written with
                // Without any line but the last, a later one would match in its place.
                | [ { Timeout = None } ] when index = lines.Length - 1 ->
                    unicast :: stages @ [ stopping load quorumStage ]
                | [ { Timeout = None } ] -> stages @ [ stopping load quorumStage ]
                | _ -> stages

            for hole in holesOf (written |> List.map _.Mechanism) do
                choice SectionKind.Dissemination (InPlace(span, hole)) (Printer.printArrow arrow) candidates
    ]

// Stages save nothing unless UNTIL spares some verifiers, or a relay spares the issuer.
let private disseminationChoices (program: Program) (flows: Flow list) (load: Load) : Choice list =
    flows
    |> List.filter (fun flow -> flow.Site.Until.IsSome && (Sites.recordOf program flow.Site).Origin.IsDeclared)
    |> List.groupBy (fun flow -> $"{flow.Site.Record}: {flow.Issuer} -> {flow.Verifier}")
    |> List.map (fun (subject, own) ->
        let relays =
            own |> List.collect (relaysOf program) |> List.distinct |> List.map relayStage

        { choice
              SectionKind.Dissemination
              Appended
              subject
              (unicast :: List.map (stopping load) (quorumStage :: relays)
               @ List.map (timed load) relays) with
            Records = recordsOf own
        })

let private referenceChoices (program: Program) (tree: Deployment) (palette: Palette) (flows: Flow list) : Choice list =
    let decided =
        Edits.entries tree
        |> List.choose (fun entry ->
            match entry with
            | Reference(record, field, _, _) -> Some $"{record.Text}.{field.Text}"
            | Chunked(opaque, _, _) -> Some opaque.Text
            | _ -> None)

    let reference (subject: string) (records: string list) (value: Candidate) : Choice =
        { choice SectionKind.References Appended subject [ noLine "inline"; value ] with
            Records = records
        }

    let sent =
        program.Records |> List.filter (fun r -> List.contains r.Name (recordsOf flows))

    let digest =
        candidate NoToken "receivers already hold the value" $"Digest({palette.Hash})"

    let chunked = candidate NoToken "only missing chunks travel" "Chunked(SHA-256)"

    [
        // Derived records inherit the lines of the fields that they repeat.
        for record in sent |> List.filter _.Origin.IsDeclared do
            for field in record.Fields |> List.filter (fun f -> not (Chunking.isDigest f.Type)) do
                match field.Type with
                | TBool
                | TInt
                | TEnum _
                | TRole _
                | TPrincipal -> ()
                | _ -> reference $"{record.Name}.{field.Name}" [ record.Name ] digest
        for opaque in program.OpaqueTypes do
            let holders =
                sent
                |> List.filter (fun r ->
                    Chunking.contained program [ TRecord r.Name ] |> List.contains (TOpaque opaque))

            // Nodes chunk with SHA-256 only.
            if palette.Hash = "SHA-256" && not holders.IsEmpty then
                reference opaque (holders |> List.map _.Name) chunked
    ]
    |> List.filter (fun c -> not (List.contains c.Subject decided))

/// Everything that a deployment leaves open, including lines that no statement would use.
let all (program: Program) (tree: Deployment) (load: Load) : Choice list =
    let palette = palette tree
    let flows = Flows.ofProgram program

    mechanismChoices program tree palette
    @ stageHoles program tree flows load
    @ batchingChoices flows load
    @ disseminationChoices program flows load
    @ referenceChoices program tree palette flows

/// The choices without the added mechanism lines that no statement uses, according to `isUsed` of their index.
let needed (program: Program) (tree: Deployment) (isUsed: int -> bool) (choices: Choice list) : Choice list =
    // Relays forward over the connections that [Authentication] gives them, though no obligation names those lines.
    let betweenRelays =
        [
            for entry in Edits.entries tree do
                match entry with
                | Dissemination(arrow, _, _) ->
                    for set in namesOf (roleSets program) arrow.To do
                        $"{set} -> {set}"
                | _ -> ()
        ]

    let isKept (index: int, c: Choice) : bool =
        match c.Section, c.Position with
        | SectionKind.Authentication, Narrowed _ -> isUsed index || List.contains c.Subject betweenRelays
        | (SectionKind.Authentication | SectionKind.NonRepudiation), Appended -> isUsed index
        | _ -> true

    let kept = choices |> List.indexed |> List.filter isKept |> List.map snd

    // A line of the file stays, even if nothing uses it.
    let orphans =
        [
            for entry in Edits.entries tree do
                match entry with
                | Authentication(arrow, [ Open hole ], span) ->
                    let isOwn (c: Choice) : bool =
                        match c.Position with
                        | Narrowed place -> Span.same place span
                        | _ -> false

                    match List.tryFind isOwn choices with
                    | Some first when not (List.exists isOwn kept) ->
                        choice first.Section (InPlace(span, hole)) (Printer.printArrow arrow) first.Candidates
                    | _ -> ()
                | _ -> ()
        ]

    orphans @ kept
