/// What nodes read: a deployment in which every name is replaced by the principals it stands for.
module Mommie.Proof.Plans

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Syntax.DeploymentTree
open Mommie.Proof.Mechanisms
open Mommie.Proof.Deployment
open Mommie.Proof.Scope
open Mommie.Proof.Cluster
open Mommie.Proof.Computations

/// Whose keys a mechanism uses.
[<RequireQualifiedAccess>]
type Keys =
    /// none: the channel convinces
    | Channel
    /// one secret for each pair of principals
    | Pair
    /// one secret for these principals
    | Group of string list
    /// one secret for each verifier, which everybody holds who says something to it
    | Verifier
    /// a private one of the issuer, and a public one that everybody has
    | Issuer
    /// none: these principals say that the issuer said it, and at most so many of them lie
    | Attested of string list * int64

/// A mechanism of a line.
type PlanMechanism =
    {
        Name: string
        Keys: Keys
        /// the parts of the payload that tokens fix, for a mechanism that the deployment describes itself; None for one of the
        /// catalogue
        Covers: string list option
        /// the class that makes its tokens
        Class: string option
    }

/// A line of a section whose first matching line counts.
type PlanLine =
    {
        Record: string option
        From: string list
        To: string list
        /// `*` names the auditors
        Anyone: bool
        Mechanisms: PlanMechanism list
        Text: string
    }

/// Who relays, is served first, or is asked in a stage of dissemination.
[<RequireQualifiedAccess>]
type Stage =
    /// whoever this is relays; by the role of the publisher
    | Relay of (string * Computation) list
    /// so many verifiers are served first, by record type
    | Quorum of (string * int64) list
    | Flood
    /// who misses it asks the issuer, or whoever this is
    | Pull of (string * Computation) list

/// Stages of dissemination, each with its time in microseconds.
type PlanStages =
    {
        Record: string option
        From: string list
        To: string list
        Stages: (Stage * int64) list
        /// whether delivery stops when the publisher's UNTIL holds
        Until: bool
    }

/// When a batch is sealed: with so many statements, or so many microseconds after the first.
type PlanBatches =
    {
        Record: string option
        From: string list
        To: string list
        Count: int64
        Delay: int64 option
    }

/// A field of a record that is sent as its hash.
type PlanDigest =
    {
        Record: string
        /// its place among the fields, from 0
        Field: int
        /// the record type of the field; None for another type
        Content: string option
        Hash: string
    }

/// An entry of the trust table, for one direction of its line.
type PlanTrust =
    {
        Purpose: Trust.Purpose
        IsNonRepudiation: bool
        /// an index among the plan's lines of that section
        Line: int
        /// an index among that line's mechanisms; None for a connection key
        Mechanism: int option
        Direction: Trust.Direction
    }

/// What a plan says about clocks.
type PlanClocks =
    {
        /// in parts per billion; 0 if the program has no order and the deployment gives none
        DriftPerBillion: int64
        /// the DURATIONs that no revision may change
        Agreed: string list
        /// the shorter and the longer DURATION of each order
        OrderedPairs: (string * string) list
    }

/// A deployment as nodes read it.
type Plan =
    {
        /// every principal with the role whose NODE it runs or whose member it is, and its address
        Principals: (string * string option * string option) list
        /// type name, name of the set, members in the order of ORDER
        Roles: (string * string * string list) list
        Constants: (string * string) list
        /// in microseconds
        Timeouts: (string * int64) list
        /// None if the program has neither DEADLINEs nor orders
        Clocks: PlanClocks option
        Channels: (ChannelKind * string list * string list) list
        Authentication: PlanLine list
        NonRepudiation: PlanLine list
        Dissemination: PlanStages list
        Batching: PlanBatches list
        Digests: PlanDigest list
        Chunking: ChunkedType list
        Trust: PlanTrust list
    }

/// How long a stage lasts that says nothing of it, in microseconds.
let internal stageTime = 100_000L

/// Whose keys make and check the tokens of a mechanism, from its description; None where nodes have no such keys.
let private keysOf (group: string list) (m: Mechanism) : Keys option =
    match Trust.keying m with
    | Some Trust.Keying.Pair -> Some Keys.Pair
    | Some Trust.Keying.Group -> Some(Keys.Group group)
    | Some Trust.Keying.Verifier -> Some Keys.Verifier
    | Some Trust.Keying.Signature -> Some Keys.Issuer
    | None -> if m.Evidence.IsOnChannel then Some Keys.Channel else None

/// The number that a threshold is.
let private threshold (constants: (string * string) list) : Mommie.Core.Syntax.Tree.Expr -> int64 option =
    thresholdValue (fun c ->
        constants
        |> List.tryFind (fun (name, _) -> name = c)
        |> Option.bind (fun (_, text) ->
            match System.Int64.TryParse text with
            | true, n -> Some n
            | _ -> None))

/// Who attests by a mechanism, and how many of them may lie; None for a mechanism of another kind.
let private attesters (named: Who list -> string list) constants (u: Use) : Keys option =
    let party name =
        match Map.tryFind name u.Arguments with
        | Some(Party who) -> named [ who ]
        | _ -> []

    match u.Mechanism.Evidence with
    | Attested z -> Some(Keys.Attested(party z, 0L))
    | AttestedBySet(set, t) ->
        match Map.tryFind t u.Arguments with
        | Some(Integer e) -> threshold constants e |> Option.map (fun t -> Keys.Attested(party set, t))
        | _ -> None
    | OnChannel
    | Token _ -> None

/// The hash functions with which nodes refer to fields.
let private hashes = set [ "SHA-1"; "SHA-256"; "SHA-384"; "SHA-512"; "MD5" ]

/// What of a deployment nodes cannot do, at its lines. `builtIn` is the catalogue that every deployment may use. In a simulation
/// a token is what its description says.
let unsupported (isSimulated: bool) (program: Program) (builtIn: Catalogue) (d: Deployment) : Diagnostic list =
    let refuse (span: Span) what mend =
        Diagnostic.error "MOM6001" span (what + ", which this version's runtime does not support")
        |> Diagnostic.withMend mend

    let mechanism (u: Use) =
        let isKnown =
            (isSimulated || Map.containsKey u.Text builtIn || u.Mechanism.Class.IsSome)
            && (keysOf [] u.Mechanism).IsSome
            || (match u.Mechanism.Evidence with
                | Attested _
                | AttestedBySet _ -> true
                | OnChannel
                | Token _ -> false)

        if isKnown then
            None
        elif (keysOf [] u.Mechanism).IsNone then
            Some(
                refuse
                    u.Span
                    $"`{u.Text}` uses keys that are not pairwise, group, per-verifier or signature keys"
                    "Declare its keys like those of HMAC, GROUP or SIGNATURE, which `mommie mechanisms` shows."
            )
        else
            Some(
                refuse
                    u.Span
                    ("`"
                     + u.Text
                     + "` is a custom MECHANISM without a CLASS that implements its tokens")
                    "Use a built-in mechanism, such as HMAC-SHA256 or ED25519, or write the class and name it with CLASS."
            )

    let nobody =
        {
            Members = program.Roles |> List.map (fun r -> r.Name, [])
            Trusted = []
            Constants = []
        }

    let stage (s: Deployment.Stage) =
        match s.Kind with
        | Relay(Computed roles)
        | Pull(Some(Computed roles)) when roles |> List.exists (fun (_, e) -> (compute program d nobody e).IsNone) ->
            Some(
                refuse
                    s.Span
                    ("`"
                     + s.Text
                     + "` uses more than numbers, principals, and lookups in sequences or maps")
                    "Store the principal in a variable of the NODE, and use that variable in the stage."
            )
        | _ -> None

    [
        for _, uses in d.Authentication @ d.NonRepudiation do
            yield! List.choose mechanism uses
        for _, stages in d.Dissemination do
            yield! List.choose stage stages
        for r in d.Digests do
            if not (hashes.Contains r.Hash) then
                refuse r.Span ("`" + r.Record + "." + r.Field + "` is sent as a " + r.Hash + " digest") "Name SHA-256."
        for t in d.ChunkedTypes do
            if t.TreeHash <> "SHA-256" then
                refuse t.Place $"`{t.TypeName}` is chunked with {t.TreeHash}" "Name SHA-256."
    ]

/// A value of a type, to show what a line looks like. `inside` are the records that it is part of.
let rec private example (program: Program) (inside: string list) (t: Type) : string =
    let again = example program inside

    let lower (name: string) =
        name.Substring(0, 1).ToLowerInvariant() + "1"

    match t with
    | TOption(TRecord r | TDigest(TRecord r)) when List.contains r inside -> "NIL"
    | TSet(TRecord r | TDigest(TRecord r)) when List.contains r inside -> "{}"
    | TSeq(TRecord r | TDigest(TRecord r)) when List.contains r inside -> "SEQ{}"
    | TRecord r when List.contains r inside -> r + "(...)"
    | TBool -> "TRUE"
    | TInt -> "1"
    | TString -> "\"text\""
    | TRole r -> program.TryFindRole r |> Option.map _.Set |> Option.defaultValue r |> lower
    | TOpaque name -> lower name
    | TPrincipal -> "p1"
    | TEnum e ->
        program.TryFindEnum e
        |> Option.bind (fun x -> List.tryHead x.Members)
        |> Option.defaultValue e
    | TSum(_, cases) ->
        match cases.Head.Types with
        | [] -> cases.Head.Label
        | fields -> cases.Head.Label + again (TTuple fields)
    | TRecord r
    | TPart(r, _) ->
        program.TryFindRecord r
        |> Option.map (fun x ->
            x.Fields
            |> List.map (fun f -> example program (r :: inside) f.Type)
            |> String.concat ", ")
        |> Option.defaultValue ""
        |> fun fields -> r + "(" + fields + ")"
    | TSet t -> "{" + again t + "}"
    | TSeq t -> "SEQ{" + again t + "}"
    | TOption t -> "SOME(" + again t + ")"
    | TMap(k, v) -> "MAP{" + again k + ": " + again v + "}"
    | TTuple ts -> "(" + (ts |> List.map again |> String.concat ", ") + ")"
    | TDigest t -> "DIGEST(" + again t + ")"
    | TBottom -> "NIL"

let private beginning (file: string) =
    { Span.none with
        File = file
        StartLine = 1
        StartColumn = 1
        EndLine = 1
        EndColumn = 1
    }

/// The constants without a value.
let missing (program: Program) (d: Deployment) : Diagnostic list =
    program.Constants
    |> List.filter (fun c -> d.Bindings |> List.forall (fun b -> b.Constant <> c.Name))
    |> List.map (fun c ->
        Diagnostic.error
            "MOM6002"
            (beginning d.File)
            ("the deployment does not set the constant `"
             + c.Name
             + "`, which nodes need in order to run")
        |> Diagnostic.withRelated c.Span "the constant"
        |> Diagnostic.withMend (
            "Write a line such as `"
            + c.Name
            + " = "
            + example program [] c.Type
            + ";` under [Constants]; its type is "
            + show c.Type
            + "."
        ))

/// What each DURATION is worth in microseconds; `given` counts before [Timeouts]. One that a transition waits for and that has
/// no value is an error.
let timeouts
    (program: Program)
    (tree: Mommie.Core.Syntax.DeploymentTree.Deployment)
    (given: Map<string, int64>)
    : (string * int64) list * Diagnostic list =
    let written =
        tree.Sections
        |> List.collect _.Entries
        |> List.choose (fun e ->
            match e with
            | Timeout(name, time, _) -> Some(name.Text, Deployment.microseconds time)
            | _ -> None)
        |> Map.ofList

    let value d =
        Map.tryFind d given |> Option.orElse (Map.tryFind d written)

    let waiting =
        program.Nodes
        |> List.collect _.Transitions
        |> List.choose (fun t -> t.Delay |> Option.map (fun d -> d.Duration, t))
        |> List.distinctBy fst

    program.Durations
    |> List.choose (fun d -> value d |> Option.map (fun v -> d, v)),
    waiting
    |> List.filter (fun (d, _) -> (value d).IsNone)
    |> List.map (fun (d, t) ->
        Diagnostic.error "MOM6004" t.Span ("`" + t.Name + "` waits for `" + d + "`, a DURATION that is not set")
        |> Diagnostic.withMend (
            "Write `"
            + d
            + " = 250ms;` under [Timeouts], or pass --timeout "
            + d
            + "=250ms."
        ))

/// What the program's orders need and the deployment does not give.
let missingForClocks (program: Program) (d: Deployment) : Diagnostic list =
    Clocks.orders program
    |> List.collect (fun order -> Clocks.lacking d.Timing order |> List.map (fun lacks -> lacks, order))
    |> List.distinctBy fst
    |> List.map (fun ((what, line), order) ->
        $"the deployment does not give {what}, on which `{order.Shorter} < {order.Longer}` depends"
        |> Diagnostic.error "MOM3033" (beginning d.File)
        |> Diagnostic.withRelated order.AssumedAt "the ASSUME"
        |> Diagnostic.withMend $"Write a line such as {line}.")

/// The role whose NODE a member of a role runs, or the role itself where it runs none.
let rec private running (program: Program) (own: string) (role: string) =
    if program.Nodes |> List.exists (fun n -> n.Role = role) then
        role
    else
        match program.TryFindRole role with
        | Some { Parent = Some p } -> running program own p
        | _ -> own

/// The trust table in the plan's indexes. A `<->` line is two lines there, and `isPlanned` says which alternatives it lists.
let private trust (d: Deployment) (isPlanned: Use -> bool) : PlanTrust list =
    let byLine (entries: Trust.Entry list) : PlanTrust list =
        let line = entries.Head.Line
        let isNonRepudiation = line.Kind = LineKind.NonRepudiation

        let section =
            if isNonRepudiation then
                d.NonRepudiation
            else
                d.Authentication

        let width (l: Line) : int = if l.Both then 2 else 1
        let before = section |> List.takeWhile (fun (l, _) -> l.Ordinal <> line.Ordinal)
        let first = before |> List.sumBy (fst >> width)

        let position (index: int, _: Use) : int =
            snd section[before.Length]
            |> List.take index
            |> List.filter isPlanned
            |> List.length

        [
            for index in first .. first + width line - 1 do
                for e in entries do
                    if e.Alternative |> Option.forall (snd >> isPlanned) then
                        {
                            Purpose = e.Purpose
                            IsNonRepudiation = isNonRepudiation
                            Line = index
                            Mechanism = Option.map position e.Alternative
                            Direction = e.Direction
                        }
        ]

    Trust.table d
    |> List.groupBy (fun e -> e.Purpose, e.Direction, e.Alternative.IsSome, e.Line.Kind, e.Line.Ordinal)
    |> List.collect (snd >> byLine)

/// The plan of a deployment that nodes can run, with who is there. `builtIn` is as for `unsupported`. `address` gives one to a principal by its name, and `number`
/// is what an expression of constants is worth.
let plan
    (program: Program)
    (builtIn: Catalogue)
    (d: Deployment)
    (cluster: Cluster)
    (timeouts: (string * int64) list)
    (address: string -> string option)
    (number: Expr -> int64 option)
    : Plan =
    let members = Map.ofList cluster.Members

    let principals =
        (cluster.Members |> List.collect snd |> List.distinct) @ cluster.Trusted

    // A principal has one role, and is a member of those above it too.
    let sets = members |> Map.map (fun _ names -> Set.ofList names)

    let roleOf name =
        let all = program.Roles |> List.filter (fun r -> sets[r.Name].Contains name)

        all
        |> List.tryFind (fun r -> all |> List.forall (fun other -> Given.isBelow program r.Name other.Name))
        |> Option.map (fun r -> running program r.Name r.Name)

    let named (who: Who list) =
        let chosen =
            who
            |> List.collect (fun w ->
                let bound c =
                    match d.Bindings |> List.tryFind (fun b -> b.Constant = c) with
                    | Some { Value = OnePrincipal p } -> [ p ]
                    | Some { Value = Principals ps } -> ps
                    | _ -> []

                match w with
                | Everybody -> principals
                | OfRole r -> members[r]
                | Who.Principal p -> [ p ]
                | ConstantPrincipal c
                | ConstantSet c -> bound c)
            |> Set.ofList

        principals |> List.filter chosen.Contains

    // `a <-> b` is a line for each direction; no other line stands between the two.
    let ways (l: Line) =
        if l.Both then
            [ l.From, l.To; l.To, l.From ]
        else
            [ l.From, l.To ]

    let covers (u: Use) keys =
        match keys with
        | Keys.Attested _ -> None
        | _ when Map.containsKey u.Text builtIn -> None
        | _ ->
            allCovers
            |> List.filter (fun (_, part) -> u.Mechanism.Covers.Contains part)
            |> List.map fst
            |> Some

    let keys (group: string list) (u: Use) : Keys option =
        keysOf group u.Mechanism |> Option.orElse (attesters named cluster.Constants u)

    let lines auditors (section: (Line * Use list) list) =
        [
            for l, uses in section do
                for from, to' in ways l do
                    {
                        Record = l.Record
                        From = named from
                        To = named to'
                        Anyone = auditors && List.contains Everybody to'
                        Mechanisms =
                            uses
                            |> List.choose (fun u ->
                                keys (named (l.From @ l.To)) u
                                |> Option.map (fun k ->
                                    {
                                        Name = u.Text
                                        Keys = k
                                        Covers = covers u k
                                        Class = u.Mechanism.Class
                                    }))
                        Text = l.Text
                    }
        ]

    let holder (relay: Relay) =
        match relay with
        | Fixed who ->
            principalOf d who
            |> Option.map (fun p ->
                "",
                {
                    Operation = "principal"
                    Name = Some p
                    Arguments = []
                })
            |> Option.toList
        | Computed roles ->
            roles
            |> List.choose (fun (role, e) -> compute program d cluster e |> Option.map (fun c -> role, c))

    let stage (s: Deployment.Stage) =
        (match s.Kind with
         | Relay r -> Some(Stage.Relay(holder r))
         | Quorum -> Some(Stage.Quorum(quorums program cluster number))
         | Flood -> Some Stage.Flood
         | Pull r -> Some(Stage.Pull(r |> Option.map holder |> Option.defaultValue []))
         | Until -> None)
        |> Option.map (fun kind -> kind, Option.defaultValue stageTime s.Timeout)

    {
        Principals = principals |> List.map (fun p -> p, roleOf p, address p)
        Roles = program.Roles |> List.map (fun r -> r.Name, r.Set, members[r.Name])
        Constants = cluster.Constants
        Timeouts = timeouts
        Clocks =
            match Clocks.agreed program with
            | [] -> None
            | agreed ->
                Some
                    {
                        DriftPerBillion = d.Timing.MostDrift |> Option.fold (fun _ drift -> drift.Amount) 0L
                        Agreed = agreed
                        OrderedPairs = Clocks.orders program |> List.map (fun o -> o.Shorter, o.Longer)
                    }
        Channels =
            [
                for l, kind in d.Channels do
                    for from, to' in ways l do
                        kind, named from, named to'
            ]
        Authentication = lines false d.Authentication
        NonRepudiation = lines true d.NonRepudiation
        Trust = trust d (keys [] >> Option.isSome)
        Dissemination =
            [
                for l, stages in d.Dissemination do
                    for from, to' in ways l do
                        {
                            Record = l.Record
                            From = named from
                            To = named to'
                            Stages = stages |> List.choose stage
                            Until =
                                stages |> List.exists _.Kind.IsUntil
                                && Mommie.Core.Semantics.Untils.existsIn program
                        }
            ]
        Batching =
            [
                for l, batch in d.Batching do
                    for from, to' in ways l do
                        {
                            Record = l.Record
                            From = named from
                            To = named to'
                            Count = batch.Count
                            Delay = batch.Delay
                        }
            ]
        Chunking = d.ChunkedTypes |> List.distinctBy _.TypeName |> List.sortBy _.TypeName
        Digests =
            [
                for r in d.Digests do
                    let record = program.FindRecord r.Record
                    let field = record.Fields |> List.findIndex (fun f -> f.Name = r.Field)

                    {
                        Record = r.Record
                        Field = field
                        Content =
                            match record.Fields[field].Type with
                            | TRecord content -> Some content
                            | _ -> None
                        Hash = r.Hash
                    }
            ]
    }
