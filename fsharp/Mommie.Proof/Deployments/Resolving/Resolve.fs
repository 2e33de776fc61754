/// From a deployment as written to a resolved one, with every error it has.
module Mommie.Proof.Resolve

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Syntax
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Syntax.DeploymentTree
open Mommie.Proof.Mechanisms
open Mommie.Proof.Deployment
open Mommie.Proof.Scope
open Mommie.Proof.Uses
open Mommie.Proof.Stages

let private line (scope: Scope) kind ordinal (arrow: Arrow) (right: string) span =
    let record = arrow.Record |> Option.bind scope.Record
    let from = scope.Selector arrow.From
    let to' = scope.Selector arrow.To

    if
        List.length from = List.length arrow.From.Items
        && List.length to' = List.length arrow.To.Items
        && Option.isSome record = Option.isSome arrow.Record
    then
        Some
            {
                Kind = kind
                Ordinal = ordinal
                From = from
                To = to'
                Both = arrow.Both
                Record = record
                Before = []
                HiddenBy = None
                IsInherited = false
                Text = Printer.printArrow arrow + " : " + right
                Span = span
            }
    else
        None

let private usedDurations (program: Program) =
    program.Nodes
    |> List.collect _.Transitions
    |> List.choose (fun t -> t.Delay |> Option.map _.Duration)
    |> List.distinct

let private timeouts (scope: Scope) (program: Program) (entries: Entry list) (file: string) =
    let bound = HashSet<string>()
    let used = usedDurations program

    for e in entries do
        match e with
        | Timeout(name, time, span) ->
            if not (List.contains name.Text program.Durations) then
                scope.Error(
                    "MOM3011",
                    name.Span,
                    "the program has no DURATION `" + name.Text + "`",
                    (if program.Durations = [] then
                         "Remove the line."
                     else
                         "The program's DURATIONs are " + quoted program.Durations + ".")
                )
            elif not (bound.Add name.Text) then
                scope.Error("MOM3011", name.Span, "`" + name.Text + "` is bound twice", "Remove one of them.")
            elif microseconds time <= 0L then
                scope.Error("MOM3018", time.Span, "a timeout must be greater than 0", "Use a positive duration.")
            elif not (List.contains name.Text (used @ Clocks.ordered program)) then
                scope.Warning("MOM3011", span, "no transition waits for `" + name.Text + "`", "Remove the line.")
        | _ -> ()

    for d in used do
        if not (bound.Contains d) then
            let place =
                { Span.none with
                    File = file
                    StartLine = 1
                    StartColumn = 1
                    EndLine = 1
                    EndColumn = 1
                }

            scope.Warning(
                "MOM3010",
                place,
                "the deployment does not set the DURATION `" + d + "`, so nodes cannot run yet",
                "Add `" + d + " = 100ms;` under [Timeouts]."
            )

let private durationsOf (e: Entry) : TimeSpan list =
    match e with
    | Timeout(_, time, _) -> [ time ]
    | Dissemination(_, stages, _) -> stages |> List.choose _.Timeout
    | Batching(_, _, delay, _) -> Option.toList delay
    | _ -> []

let private checkRange (scope: Scope) (time: TimeSpan) : unit =
    if microseconds time > maxMicroseconds then
        scope.Error(
            "MOM3018",
            time.Span,
            $"expected a duration of at most about 29,000 years, found {timeText time}",
            "Write a shorter one. For a timer that should never fire, 1000000h is more than a century."
        )

/// The alternatives of a line, each once: what stands twice is the same mechanism with the same keys.
let private alternatives (scope: Scope) (uses: Use list) : Use list =
    let seen = HashSet<string>()

    uses
    |> List.filter (fun u ->
        seen.Add u.Text
        || (scope.Warning(
                "MOM3009",
                u.Span,
                "the alternative `" + u.Text + "` already appears on this line",
                "Remove it."
            )

            false))

/// The principals that lines, mechanisms, stages and constants name, by their names.
let private mentioned
    (bindings: Binding list)
    (mechanismLines: (Line * Use list) list)
    (otherLines: Line list)
    (dissemination: (Line * Deployment.Stage list) list)
    : Set<string> =
    let names = HashSet<string>()

    let who (w: Who) =
        match w with
        | Who.Principal p -> names.Add p |> ignore
        | Everybody
        | OfRole _
        | ConstantPrincipal _
        | ConstantSet _ -> ()

    let line (l: Line) =
        List.iter who l.From
        List.iter who l.To

    for l, uses in mechanismLines do
        line l

        for u in uses do
            for KeyValue(_, a) in u.Arguments do
                match a with
                | Party w -> who w
                | Integer _
                | HashFunction _
                | KeySize _ -> ()

    List.iter line otherLines

    for l, stages in dissemination do
        line l

        for s in stages do
            match s.Kind with
            | Relay(Fixed w)
            | Pull(Some(Fixed w)) -> who w
            | Relay(Computed at)
            | Pull(Some(Computed at)) ->
                for _, e in at do
                    Mommie.Core.Model.Walk.expr
                        { Mommie.Core.Model.Walk.nothing with
                            Expr =
                                fun e ->
                                    match e.Node with
                                    | Mommie.Core.Model.Tree.PrincipalAtom p -> names.Add p |> ignore
                                    | _ -> ()
                        }
                        e
            | Pull None
            | Quorum
            | Flood
            | Until -> ()

    for b in bindings do
        match b.Value with
        | OnePrincipal p -> names.Add p |> ignore
        | Principals ps -> ps |> List.iter (names.Add >> ignore)
        | Number _
        | Opaque -> ()

    Set.ofSeq names

/// The lines of one section that may differ in what they match.
let mostLines = 4000

let private checkOutline
    (scope: Scope)
    (problems: List<Diagnostic>)
    (program: Mommie.Core.Model.Tree.Program)
    (tree: DeploymentTree.Deployment)
    : unit =
    match tree.Header with
    | Some(_, p) when p.Text <> program.Name ->
        scope.Error(
            "MOM3001",
            p.Span,
            "this deployment is for the program `"
            + p.Text
            + "`, but it was used with `"
            + program.Name
            + "`",
            "Use it with that program, or change its DEPLOYMENT header."
        )
    | _ -> ()

    for kind, sections in tree.Sections |> List.groupBy _.Kind do
        match sections with
        | first :: again ->
            for s in again do
                problems.Add(
                    Diagnostic.error "MOM3006" s.Span ("the section [" + sectionName kind + "] appears twice")
                    |> Diagnostic.withRelated first.Span "first here"
                    |> Diagnostic.withMend
                        "Merge the two sections. Order matters, because the first matching line is used."
                )
        | [] -> ()

let private declarePrincipal (scope: Scope) (program: Mommie.Core.Model.Tree.Program) (e: Entry) : unit =
    match e with
    | Entry.Principal(name, role, _, _) ->
        match role with
        | None -> scope.Declare(name, None, true)
        | Some r ->
            match program.TryFindRole r.Text with
            | Some x -> scope.Declare(name, Some x.Name, true)
            | None ->
                scope.Error(
                    "MOM3008",
                    r.Span,
                    "the program has no role `" + r.Text + "`",
                    "Name one of " + quoted (program.Roles |> List.map _.Name) + ", or TRUSTED."
                )
    | _ -> ()

/// A line for a DIGEST field names the field's hash, and changes nothing about how it is sent.
let private checkDigestField (scope: Scope) (field: string) (kind: ReferenceKind) (span: Span) : unit =
    let refuse (at: Span) (reason: string) : unit =
        scope.Error("MOM3017", at, $"`{field}` is a DIGEST{reason}", $"Write Digest({digestHash}), or remove the line.")

    match kind with
    | ReferenceKind.Nested -> refuse span ", so it cannot be Nested: the value behind a digest is never sent with it"
    | ReferenceKind.Digest hash when Map.tryFind hash.Text hashes = Some false ->
        refuse hash.Span $", and {hash.Text} is not collision resistant: two values could have the same digest"
    | ReferenceKind.Digest hash when hash.Text <> digestHash ->
        refuse hash.Span $", which nodes compute with {digestHash} and not with {hash.Text}"
    | ReferenceKind.Digest _ -> ()

let private digestOf (scope: Scope) (program: Mommie.Core.Model.Tree.Program) (e: Entry) =
    match e with
    | Reference(record, field, kind, span) ->
        let known = scope.Record record |> Option.bind program.TryFindRecord

        match
            known
            |> Option.map (fun r -> r.Fields |> List.tryFind (fun f -> f.Name = field.Text))
        with
        | Some None ->
            scope.Error(
                "MOM3017",
                field.Span,
                "the record `" + record.Text + "` has no field `" + field.Text + "`",
                (match known |> Option.map _.Fields with
                 | Some(_ :: _ as fields) -> "Its fields are " + quoted (fields |> List.map _.Name) + "."
                 | Some []
                 | None -> "It has no fields: remove the line.")
            )

            None
        | Some(Some {
                        Type = TBool | TInt | TEnum _ | TRole _ | TPrincipal
                    }) ->
            scope.Error(
                "MOM3017",
                field.Span,
                "`"
                + record.Text
                + "."
                + field.Text
                + "` has a scalar type, so it cannot be sent as a digest",
                "Remove the line."
            )

            None
        | Some(Some declared) when Chunking.isDigest declared.Type ->
            checkDigestField scope $"{record.Text}.{field.Text}" kind span
            None
        | Some(Some _) ->
            match kind with
            | ReferenceKind.Nested -> None
            | ReferenceKind.Digest h when Chunking.isHash scope h ->
                Some
                    {
                        Record = record.Text
                        Field = field.Text
                        Form = "Digest"
                        Hash = h.Text
                        Span = span
                    }
            | ReferenceKind.Digest _ -> None
        | None -> None
    | _ -> None

/// The types of `(A | B)`, if the entry is for the record that stands for them. Nothing of that type is sent, so the entry is left out:
/// applied to those types instead, it could take the place of a stronger line of theirs.
let private viewOf (program: Mommie.Core.Model.Tree.Program) (e: Entry) : (Name * string list) option =
    let named =
        match e with
        | Channel(arrow, _, _)
        | Authentication(arrow, _, _)
        | NonRepudiation(arrow, _, _)
        | Dissemination(arrow, _, _)
        | Batching(arrow, _, _, _) -> arrow.Record
        | Reference(record, _, _, _) -> Some record
        | _ -> None

    named
    |> Option.bind (fun name ->
        program.Records
        |> List.tryPick (fun r ->
            match r.Origin with
            | Mommie.Core.Model.Tree.Origin.Union members when r.Name = name.Text -> Some(name, members)
            | _ -> None))

/// The deployment resolved against its program. With an error among the diagnostics there is no deployment.
let resolve
    (lowered: Mommie.Core.Semantics.Lowering.Lowered<Mommie.Core.Semantics.Lowering.ForDeployment>)
    (file: string)
    (tree: DeploymentTree.Deployment)
    (builtIn: DeploymentTree.Mechanism list)
    =
    let program = lowered.Program
    let problems = List<Diagnostic>(lowered.Refusals)
    let scope = Scope(program, problems)

    let entriesOf kind =
        tree.Sections
        |> List.filter (fun s -> s.Kind = kind)
        |> List.collect _.Entries
        |> List.filter (viewOf program >> Option.isNone)

    for name, members in tree.Sections |> List.collect _.Entries |> List.choose (viewOf program) do
        let types = String.concat " and " members

        Diagnostic.info
            "MOM3041"
            name.Span
            $"this line has no effect: no {name.Text} is sent, and the lines for {types} apply"
        |> Diagnostic.withMend "Remove it, unless you have keys under which nodes send companions."
        |> problems.Add

    checkOutline scope problems program tree
    let catalogue, catalogueProblems = extend Map.empty builtIn
    let catalogue, ownProblems = extend catalogue tree.Mechanisms
    problems.AddRange(catalogueProblems @ ownProblems)

    List.iter (declarePrincipal scope program) (entriesOf SectionKind.Principals)
    let bound = Constants.constants scope program (entriesOf SectionKind.Constants)
    let bindings = bound.Bindings
    scope.Constants <- Some(bindings, bound.Evaluator)

    problems.AddRange(
        Quorums.empty program bindings (Assumptions.withFixedSizes program bound.Evaluator >> bound.Number)
    )

    problems.AddRange(FaultBounds.negative program bindings bound.Number)
    problems.AddRange(Assumptions.broken program bindings bound.Evaluator)
    problems.AddRange(Assumptions.sizes program scope.Atoms bindings bound.Evaluator)

    let mechanismLines kind section =
        entriesOf section
        |> List.mapi (fun k e ->
            match e with
            | Authentication(arrow, uses, span)
            | NonRepudiation(arrow, uses, span) ->
                let resolved = uses |> List.map (useOf scope catalogue)
                let text = uses |> List.map useText |> String.concat ", "

                line scope kind (k + 1) arrow text span
                |> Option.map (fun l -> l, resolved |> List.choose id |> alternatives scope)
            | _ -> None)
        |> List.choose id

    let authentication =
        mechanismLines LineKind.Authentication SectionKind.Authentication

    let nonRepudiation =
        mechanismLines LineKind.NonRepudiation SectionKind.NonRepudiation

    let channels =
        entriesOf SectionKind.Channels
        |> List.mapi (fun k e ->
            match e with
            | Channel(arrow, kind, span) ->
                let text =
                    match kind with
                    | ChannelKind.Tls -> "TLS"
                    | ChannelKind.Vpn -> "VPN"

                line scope LineKind.Channel (k + 1) arrow text span
                |> Option.map (fun l -> l, kind)
            | _ -> None)
        |> List.choose id

    let sites = lazy (Sites.ofProgram program)

    let dissemination =
        entriesOf SectionKind.Dissemination
        |> List.mapi (fun k e ->
            match e with
            | Dissemination(arrow, stages, span) ->
                let text = stages |> List.map (fun s -> useText s.Mechanism) |> String.concat "; "

                line scope LineKind.Dissemination (k + 1) arrow text span
                |> Option.filter (avoidsLinks scope program)
                |> Option.bind (fun l ->
                    let resolved =
                        let last = stages.Length - 1
                        stages |> List.mapi (fun i -> stage scope program sites.Value l (i = last))

                    if List.forall Option.isSome resolved then
                        Some(l, List.choose id resolved)
                    else
                        None)
            | _ -> None)
        |> List.choose id

    let batching =
        entriesOf SectionKind.Batching
        |> List.mapi (fun k e ->
            match e with
            | Batching(arrow, count, delay, span) ->
                let text =
                    match delay with
                    | Some d -> string count + " / " + timeText d
                    | None -> string count

                line scope LineKind.Batching (k + 1) arrow text span
                |> Option.map (fun l ->
                    l,
                    {
                        Count = count
                        Delay = delay |> Option.map microseconds
                    })
            | _ -> None)
        |> List.choose id

    let digests =
        let named =
            entriesOf SectionKind.References
            |> List.choose (function
                | Reference(record, field, _, _) -> Some(record.Text, field.Text)
                | _ -> None)

        entriesOf SectionKind.References
        |> List.choose (digestOf scope program)
        |> Inheritance.forFields program named

    let chunkedTypes =
        entriesOf SectionKind.References
        |> List.choose (function
            | Chunked(name, hash, span) -> Chunking.resolve scope program name hash span
            | _ -> None)

    timeouts scope program (entriesOf SectionKind.Timeouts) file

    tree.Sections
    |> List.collect _.Entries
    |> List.collect durationsOf
    |> List.iter (checkRange scope)

    let timing =
        Clocks.resolve scope program (entriesOf SectionKind.Timeouts @ entriesOf SectionKind.Clocks)

    // One of a role may be listed for its address alone; a party that is trusted is there to be named.
    let named =
        mentioned
            bindings
            (authentication @ nonRepudiation)
            (List.map fst channels @ List.map fst batching)
            dissemination

    for a in scope.Atoms do
        if a.Role.IsNone && not (Set.contains a.Name named) then
            scope.Warning(
                "MOM3021",
                a.Span,
                "`" + a.Name + "` is declared TRUSTED, but no line uses it",
                "Use it, as in `TTP(" + a.Name + ")` under [Non-repudiation], or remove it."
            )

    let regions = Regions.Regions(program, scope.Atoms, bindings)

    // A section of which too much differs is refused before its lines are compared with one another.
    let arrange name (lines: (Line * 'a) list) =
        let only = List.map fst lines

        if Regions.distinctLines only > mostLines then
            problems.Add(
                Diagnostic.error
                    "MOM3122"
                    (fst (List.last lines)).Span
                    ($"not yet supported: more than {mostLines} lines of [{name}] that match different principals or records")
                |> Diagnostic.withMend "Combine lines by using role sets and `*` instead of single principals."
            )

            lines
        else
            List.map2 (fun l (_, x) -> l, x) (regions.Arrange only) lines

    let deployment =
        {
            Name = tree.Header |> Option.map (fst >> _.Text) |> Option.defaultValue ""
            Atoms = scope.Atoms
            Bindings = bindings
            Evaluator = bound.Evaluator
            Values = bound.Values
            Authentication = arrange "Authentication" (Inheritance.forAll program authentication)
            NonRepudiation = arrange "Non-repudiation" (Inheritance.forCompanions program nonRepudiation)
            Channels = Inheritance.forAll program channels
            Dissemination = arrange "Dissemination" (Inheritance.forRoutes program dissemination)
            Batching = arrange "Batching" (Inheritance.forCompanions program batching)
            Digests = digests
            ChunkedTypes = chunkedTypes
            Timing = timing
            Headers =
                tree.Sections
                |> List.rev
                |> List.map (fun s -> sectionName s.Kind, s.Span)
                |> Map.ofList
            File = file
        }

    problems.AddRange(UntilLines.warnings program deployment)
    let all = problems |> List.ofSeq |> Diagnostic.sort

    (if List.exists Diagnostic.isError all then
         None
     else
         Some deployment),
    all
