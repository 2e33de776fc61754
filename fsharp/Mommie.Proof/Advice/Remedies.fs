/// What would close a hole, and what is stronger than anything needs: both found by trying. A change is made to the text of the
/// deployment, the changed text is read and proved like any other, and only what that shows is said.
module Mommie.Proof.Remedies

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Syntax
open Mommie.Core.Syntax.DeploymentTree
open Mommie.Core.Model.Tree
open Mommie.Proof.Scope
open Mommie.Proof.Obligation
open Mommie.Proof.ObligationParts
open Mommie.Proof.Results
open Mommie.Proof.Edits
open Mommie.Proof.Proof

/// What trying a change has shown.
type Established =
    /// these are no longer refuted, each by its code and record, and no other is that was not
    | Closes of (string * string) list
    /// the whole deployment is proved
    | ProvesAll

/// A change that closes a refuted obligation.
type Remedy =
    { Edit: Edit; Established: Established }

// How much may be tried, in obligations that are put together: a measure of work that no machine's load changes. Large
// deployments are given fewer tries, never a different answer on another day.
let private budget = 12_000

// The obligations that are not proved, counted by what they are about.
let private open' (r: DeploymentResult) : Map<string * string * string, int> =
    r.Obligations
    |> List.filter (fun o -> o.Verdict <> Discharge.Proved)
    |> List.countBy (fun o -> o.Code, o.Record, o.Transition)
    |> Map.ofList

/// Tries changes of one deployment's text, each once.
type private Trials(prover: Prover, program: Program, file: string, text: string) =
    let tried = Dictionary<string, DeploymentResult option>()
    let mutable spent = 0

    /// What becomes of the deployment; None where the changed text has errors, or where too much was tried already.
    member _.Try(e: Edit) : DeploymentResult option =
        let changed = apply text e

        match tried.TryGetValue changed with
        | true, r -> r
        | _ when spent >= budget -> None
        | _ ->
            let result =
                match Parser.parseDeployment file changed with
                | Some tree, ds when not (List.exists Diagnostic.isError ds) ->
                    let r = prover.Judge(program, file, tree)
                    spent <- spent + 1 + List.length r.Obligations

                    if List.exists Diagnostic.isError r.Diagnostics then
                        None
                    else
                        Some r
                | _ -> None

            tried[changed] <- result
            result

/// The tokens whose security depends on the keys of the issuer and the receiver alone.
type TokenKind =
    | PairwiseMac
    | Signature

/// None for channels, group keys, attestations and anything else.
let tokenKind (mechanism: Mechanisms.Mechanism) : TokenKind option =
    let isIssuers (key: Mechanisms.KeyDescription) =
        key.Parameters = [ Mechanisms.Party.Issuer ]
        && key.HeldBy = [ Mechanisms.Party.Issuer ]

    let isPairs (key: Mechanisms.KeyDescription) =
        Set.ofList key.Parameters = set [ Mechanisms.Party.Issuer; Mechanisms.Party.Verifier ]
        && Set.ofList key.HeldBy = Set.ofList key.Parameters

    match mechanism.Evidence with
    | Mechanisms.Token(made, check) when made = check && isPairs made -> Some PairwiseMac
    | Mechanisms.Token(made, check) when isIssuers made && check.HeldBy = [ Mechanisms.Party.Anyone ] -> Some Signature
    | _ -> None

/// A code for each receiver, and a signature, as the file uses them already.
type private Kinds = { Code: string; Signature: string }

/// The mechanisms that the file's lines name; none if it has errors.
let private usesOf (program: Program) (file: string) (tree: Deployment) : Mommie.Proof.Deployment.Use list =
    match fst (resolve program (file, tree)) with
    | Some(d, _) -> d.Authentication @ d.NonRepudiation |> List.collect snd
    | None -> []

let private kinds (program: Program) (file: string) (tree: Deployment) : Kinds =
    let uses =
        usesOf program file tree
        |> List.filter (fun u -> u.Mechanism.Covers.Count = List.length Mechanisms.allCovers)

    let first (kind: TokenKind) otherwise =
        uses
        |> List.tryFind (fun u -> tokenKind u.Mechanism = Some kind)
        |> Option.map _.Text
        |> Option.defaultValue otherwise

    {
        Code = first PairwiseMac "HMAC-SHA256"
        Signature = first Signature "ED25519"
    }

/// For a refuted CLOCK: a longer second DURATION, or else a shorter first one.
let private margins (program: Program) (file: string) (tree: Deployment) (o: ObligationResult) : Edit list =
    let set (name: string) (length: bigint) : Edit list =
        [
            for e in entries tree do
                match e with
                | Timeout(written, time, _) when written.Text = name ->
                    {
                        Title = $"write `{name} = {Clocks.lengthText length};`"
                        Span = time.Span
                        Text = Clocks.lengthText length
                    }
                | _ -> ()
        ]

    [
        for d, _ in Option.toList (fst (resolve program (file, tree))) do
            for order in Clocks.orders program |> List.filter (ClockOrders.subject >> (=) o.Record) do
                for drift in Option.toList d.Timing.MostDrift do
                    let length (name: string) : int64 = d.Timing.Lengths[name].Amount

                    let most, least =
                        Clocks.sufficient drift.Amount (length order.Shorter) (length order.Longer)

                    yield! set order.Longer least
                    yield! Option.toList most |> List.collect (set order.Shorter)
    ]

/// The changes that may close a refuted obligation, the cheapest first: nothing more to compute, then a code for each
/// receiver, then a channel, then a signature.
let private candidates
    (program: Program)
    (file: string)
    (text: string)
    (tree: Deployment)
    (kinds: Kinds)
    (o: ObligationResult)
    : Edit list =
    let code = kinds.Code
    let signature = kinds.Signature
    let insert kind place line = insert file text tree kind place line

    let setOf role =
        program.TryFindRole role |> Option.map _.Set

    let site =
        Sites.ofProgram program |> List.tryFind (fun s -> Span.same s.Span o.Site)

    let issuers = site |> Option.bind (fun s -> setOf s.Role) |> Option.defaultValue "*"

    // A companion has the place of its original, and inherits that one's lines.
    let record = site |> Option.fold (fun _ (s: Sites.Site) -> s.Record) o.Record

    let sets = program.Roles |> List.map _.Set

    let trusted =
        entries tree
        |> List.choose (fun e ->
            match e with
            | Principal(n, None, _, _) -> Some n.Text
            | _ -> None)

    let entry =
        o.Line
        |> Option.bind (fun place -> entries tree |> List.tryFind (fun e -> contains (entrySpan e) place))

    let evidence =
        insert SectionKind.NonRepudiation First (record + ": " + issuers + " -> * : " + signature + ";")

    // For a line of mechanisms: which of them is guilty.
    let guilty (uses: MechanismUse list) =
        uses
        |> List.tryFind (fun u -> o.Line |> Option.exists (fun place -> contains (useSpan u) place))

    let stronger (arrow: Arrow) (uses: MechanismUse list) (forEvidence: bool) =
        match guilty uses with
        | None -> []
        | Some u ->
            [
                yield! Option.toList (without uses u)
                yield! Option.toList (covering tree u)

                if not forEvidence then
                    exchange u code

                    insert
                        SectionKind.Channels
                        Last
                        (Printer.printSelector arrow.From
                         + " <-> "
                         + Printer.printSelector arrow.To
                         + " : TLS;")

                match u with
                | Chosen(n, _, _) when n.Text = "TTP" ->
                    for z in trusted do
                        exchange u ("TTP(" + z + ")")
                | Chosen(n, [ Argument set; _ ], _) when n.Text = "MATRIX" ->
                    for c in program.Constants do
                        if c.Type = Mommie.Core.Model.Types.TInt then
                            exchange u ("MATRIX(" + exprText set + ", " + c.Name + ")")
                | _ -> ()

                exchange u signature
            ]

    let ofLine =
        match entry with
        | Some(Authentication(arrow, uses, _)) -> stronger arrow uses false
        | Some(NonRepudiation(arrow, uses, _)) -> stronger arrow uses true
        | Some(Reference(_, _, ReferenceKind.Digest hash, _))
        | Some(Chunked(_, hash, _)) ->
            [
                {
                    Title = "write `SHA-256` instead of `" + hash.Text + "`"
                    Span = hash.Span
                    Text = "SHA-256"
                }
            ]
        | Some(Batching(arrow, count, delay, span)) ->
            let count = if count > 0L then count else 64L

            let delay =
                match delay with
                | Some t when microseconds t > 0I -> timeText t
                | Some _
                | None -> "1ms"

            let line = Printer.printArrow arrow + " : " + string count + " / " + delay

            [
                {
                    Title = "write `" + line + "`"
                    Span = span
                    Text = line
                }
            ]
        | Some(Dissemination(arrow, stages, span)) ->
            [
                for s in stages do
                    match s.Timeout with
                    | Some t when microseconds t <= 0I ->
                        {
                            Title = "write `50ms` instead of `" + timeText t + "`"
                            Span = t.Span
                            Text = "50ms"
                        }
                    | Some _
                    | None -> ()

                // What is relayed needs tokens of its own; without the relay everybody is still sent to.
                for e in entries tree do
                    match e with
                    | Authentication(_, uses, _) when
                        o.LineText.StartsWith(arrowTextOf e, System.StringComparison.Ordinal)
                        ->
                        for u in uses do
                            if useText u = o.About then
                                exchange u code
                    | _ -> ()

                {
                    Title = "leave out the line `" + Printer.printArrow arrow + "` under [Dissemination]"
                    Span = span
                    Text = ""
                }
            ]
        | Some _
        | None -> []

    match o.Code with
    | "CLOCK" -> margins program file tree o
    | "COVER" ->
        [
            for s in sets do
                insert SectionKind.Authentication Last (issuers + " -> " + s + " : " + code + ";")

            for z in trusted do
                insert SectionKind.Authentication Last (z + " <-> * : " + code + ";")

            evidence
            insert SectionKind.Authentication Last ("* <-> * : " + code + ";")
        ]
    | "AUDIT-SOUND"
    | "AUDIT-TRANSFER" ->
        match entry with
        | Some(Authentication _) -> evidence :: ofLine
        | Some _
        | None -> ofLine @ [ evidence ]
    | _ -> ofLine

/// For each refuted obligation that some cheap change closes: the cheapest such change. An obligation for which none was found
/// is not in the map.
let remedies
    (prover: Prover)
    (program: Program)
    (text: string)
    (tree: Deployment)
    (r: DeploymentResult)
    : Map<string, Remedy> =
    let trials = Trials(prover, program, r.File, text)
    let before = open' r
    let kinds = kinds program r.File tree

    let closed (after: DeploymentResult) =
        let now = open' after

        before
        |> Map.toList
        |> List.filter (fun (k, n) -> (Map.tryFind k now |> Option.defaultValue 0) < n)
        |> List.map (fun ((code, record, _), _) -> code, record)
        |> List.distinct

    let closes (o: ObligationResult) (after: DeploymentResult) =
        let key = o.Code, o.Record, o.Transition
        let now = open' after

        let count m k =
            Map.tryFind k m |> Option.defaultValue 0

        // A deployment of which nothing is left to prove has lost its lines, and is not mended.
        not (List.isEmpty after.Obligations)
        && count now key < count before key
        && now |> Map.forall (fun k n -> n <= count before k)

    let found = Dictionary<string * int * int * string * string, Remedy option>()

    let remedy (o: ObligationResult) =
        let place = o.Line |> Option.defaultValue Span.none

        let key = o.Code, place.StartLine, place.StartColumn, o.Record, o.Transition

        match found.TryGetValue key with
        | true, known -> known
        | _ ->
            let first =
                candidates program r.File text tree kinds o
                |> List.tryPick (fun e ->
                    match trials.Try e with
                    | Some after when closes o after ->
                        Some
                            {
                                Edit = e
                                Established =
                                    (if after.Verdict = DeploymentVerdict.Proved then
                                         ProvesAll
                                     else
                                         Closes(closed after))
                            }
                    | Some _
                    | None -> None)

            found[key] <- first
            first

    r.Obligations
    |> List.filter (fun o -> o.Verdict = Discharge.Refuted)
    |> List.choose (fun o -> remedy o |> Option.map (fun m -> o.Id, m))
    |> Map.ofList

/// A remedy as a sentence.
let sentence (m: Remedy) : string =
    let capital (s: string) =
        string (System.Char.ToUpperInvariant s[0]) + s.Substring 1

    capital m.Edit.Title
    + (match m.Established with
       | Closes closed ->
           let ofRecord (record, codes: (string * string) list) =
               (codes |> List.map fst |> String.concat ", ") + " of " + record

           " (tried: "
           + (closed |> List.groupBy snd |> List.map ofRecord |> String.concat ", ")
           + (if closed.Length = 1 then " is" else " are")
           + " then proved)."
       | ProvesAll -> " (tried: the whole deployment is then proved).")

/// What a mechanism costs per statement, the cheapest first.
[<RequireQualifiedAccess>]
type private Cost =
    | NoToken
    | Mac
    | SignatureOrAttestation

let private costOf (mechanism: Mechanisms.Mechanism) : Cost =
    match mechanism.Evidence with
    | Mechanisms.OnChannel -> Cost.NoToken
    | Mechanisms.Token(made, check) when made = check -> Cost.Mac
    | Mechanisms.Token _
    | Mechanisms.Attested _
    | Mechanisms.AttestedBySet _ -> Cost.SignatureOrAttestation

/// Of a deployment that is proved: the mechanisms for which a cheaper one would do, each by itself, and the lines without which
/// everything is proved just as well. Remarks, for nothing is wrong.
let excess
    (prover: Prover)
    (program: Program)
    (text: string)
    (tree: Deployment)
    (r: DeploymentResult)
    : Diagnostic list =
    let trials = Trials(prover, program, r.File, text)

    let proved (e: Edit) =
        match trials.Try e with
        | Some after -> after.Verdict = DeploymentVerdict.Proved
        | None -> false

    let resolved = lazy (usesOf program r.File tree)

    let isCheaperThan (written: MechanismUse) (cost: Cost) : bool =
        resolved.Value
        |> List.exists (fun u -> Span.same u.Span (useSpan written) && cost < costOf u.Mechanism)

    let leaveOut what (span: Span) =
        {
            Title = "leave out " + what
            Span = span
            Text = ""
        }

    if r.Verdict <> DeploymentVerdict.Proved then
        []
    else
        [
            for e in entries tree do
                match e with
                | Authentication(_, uses, _)
                | NonRepudiation(_, uses, _) ->
                    let whole = entrySpan e

                    let dropped =
                        match e with
                        | NonRepudiation _ -> proved (leaveOut "the line" whole)
                        | _ -> false

                    if dropped then
                        Diagnostic.info
                            "MOM3124"
                            whole
                            ("everything is proved without `" + arrowTextOf e + "` under [Non-repudiation]")
                        |> Diagnostic.withMend "Remove the line, unless you will need it later."
                        |> Diagnostic.withFix "leave out the line" whole ""
                    else
                        for u in uses do
                            let cheaper =
                                [ "Plain", Cost.NoToken; "HMAC-SHA256", Cost.Mac ]
                                |> List.filter (snd >> isCheaperThan u)

                            match cheaper |> List.tryFind (fun (m, _) -> proved (exchange u m)) with
                            | Some(m, _) ->
                                Diagnostic.info
                                    "MOM3124"
                                    (useSpan u)
                                    ("`"
                                     + useText u
                                     + "` is stronger than necessary here: everything is proved with `"
                                     + m
                                     + "`, too")
                                |> Diagnostic.withMend ("Write `" + m + "` if the saving matters.")
                                |> Diagnostic.withFix ("write " + m) (useSpan u) m
                            | None -> ()
                | _ -> ()
        ]
