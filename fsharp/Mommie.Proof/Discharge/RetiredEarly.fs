/// Warns of stages that can outlast a statement. Each publication starts at the first stage, and RETIRE ends its delivery. So if
/// the issuer keeps retiring its statements before the stages end, a verifier that the stages miss never gets one.
///
/// This refutes no obligation, because the semantics promises nothing after a RETIRE.
module internal Mommie.Proof.RetiredEarly

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Proof.Smt
open Mommie.Proof.Solver
open Mommie.Proof.Deployment
open Mommie.Proof.Sites
open Mommie.Proof.Vocabulary
open Mommie.Proof.Legs
open Mommie.Proof.ObligationParts

let private verifier: Term = "n"
let private relay: Term = "relay"

/// How soon a transition can retire a statement.
[<RequireQualifiedAccess>]
type private Pace =
    /// after a timer or DEADLINE of this many microseconds
    | Timed of bigint
    /// after a DURATION that the deployment does not set
    | Unset
    /// once other nodes have answered, and without publishing a successor
    | Answered
    | Anytime

/// A RETIRE that may match the issuer's own statements.
type private Retirement =
    {
        Transition: Transition
        Pattern: Pattern
        Pace: Pace
    }

let private lengthOf (ctx: Context) (duration: string) : bigint option =
    ctx.Deployment.Timing.Lengths.TryFind duration
    |> Option.map (_.Amount >> bigint)

/// The DURATIONs of each DEADLINE that must have passed for the transition to fire.
let private awaitedDeadlines (program: Program) (role: string) (t: Transition) : string list =
    let passed = program.Clock.States |> Option.map _.Members.Head

    [
        for conjunct in List.collect Walk.conjuncts (Option.toList t.Where) do
            match conjunct.Node with
            | Binary(op, { Node = Variable name }, { Node = EnumMember(_, state) }) when
                op.IsEqual && passed = Some state
                ->
                for deadline in Option.toList (Deadlines.tryFind program role name) do
                    yield! List.map fst deadline.Settings
            | _ -> ()
    ]

let private publishes (record: string) (t: Transition) : bool = Walk.publishesType record t.Body

let private isOwn (p: Pattern) : bool =
    match p.Issuer with
    | ThePrincipal { Node = Me } -> true
    | _ -> false

/// A factor of a delay that depends on the node's state counts as 1.
let private paceOf (ctx: Context) (site: Site) (t: Transition) : Pace =
    let timed (factor: int64) (durations: string list) : Pace =
        match List.choose (lengthOf ctx) durations with
        | [] -> Pace.Unset
        | lengths -> Pace.Timed(List.min lengths * bigint (max 0L factor))

    match t.Delay, awaitedDeadlines ctx.Program site.Role t with
    | Some delay, _ -> timed (delay.Times |> Option.bind (numberIn ctx) |> Option.defaultValue 1L) [ delay.Duration ]
    | None, (_ :: _ as durations) -> timed 1L durations
    | None, [] when List.forall isOwn t.When || publishes site.Record t -> Pace.Anytime
    | None, [] -> Pace.Answered

/// Whether the type of the pattern's issuers admits a member of the role.
let private mayMatchIssuer (program: Program) (role: string) (p: Pattern) : bool =
    match List.tryHead (Walk.issuerExprs p.Issuer) |> Option.map _.Type with
    | Some(TRole other | TSet(TRole other)) -> root program other = root program role
    | _ -> true

let private retirements (ctx: Context) (site: Site) : Retirement list =
    [
        for node in ctx.Program.Nodes |> List.filter (fun n -> n.Role = site.Role) do
            for t in node.Transitions do
                for s in Walk.statements t.Body do
                    match s.Node with
                    | Retire p when p.Record = site.Record && mayMatchIssuer ctx.Program site.Role p ->
                        {
                            Transition = t
                            Pattern = p
                            Pace = paceOf ctx site t
                        }
                    | _ -> ()
    ]

/// That two principals have a connection. Any line between them gives one, whatever its direction and record type.
let private areLinked (ctx: Context) (a: Term) (b: Term) : Formula =
    disj
        [
            for line in
                List.map fst ctx.Deployment.Authentication
                @ List.map fst ctx.Deployment.Channels do
                conj [ selected line.From a; selected line.To b ]
                conj [ selected line.From b; selected line.To a ]
        ]

let private relayOf (stage: Stage) : Relay option =
    match stage.Kind with
    | Relay r
    | Pull(Some r) -> Some r
    | Pull None
    | Quorum
    | Flood
    | Until -> None

/// That the issuer waits for the stage to end without serving the verifier itself. It skips a relay that it cannot reach.
let private leavesWaiting (ctx: Context) (site: Site) (stage: Stage) : Formula =
    match relayOf stage with
    | Some r ->
        conj
            [
                Dissemination.named site r relay
                neg (Same(relay, claimed.Issuer))
                neg (Same(relay, verifier))
                areLinked ctx claimed.Issuer relay
            ]
    | None when stage.Kind.IsQuorum && site.Until.IsSome -> True
    | None -> False

/// The stages before the first in which the issuer itself serves every verifier.
let private indirect (stages: Stage list) : Stage list =
    stages |> List.takeWhile (fun s -> s.Kind.IsQuorum || (relayOf s).IsSome)

let private timeOf (stage: Stage) : bigint =
    bigint (defaultArg stage.Timeout Plans.stageTime)

let private warning (site: Site) (r: Retirement) (waits: Stage list) (isCutOff: bool) : Diagnostic =
    let first = waits.Head

    let retires =
        match r.Pace with
        | Pace.Timed length -> $"retires it after {Clocks.lengthText length}"
        | _ -> "can retire it sooner"

    let consequence =
        if isCutOff then
            $"the relay of {first.Text} has no line to some verifier, which may never get a {site.Record}"
        elif first.Kind.IsQuorum then
            $"a verifier outside the quorum may never get a {site.Record}"
        else
            $"if the relay of {first.Text} fails, the other verifiers may never get a {site.Record}"

    let otherwise =
        match r.Pace with
        | Pace.Answered -> ", or give the relay a line to every verifier under [Authentication]"
        | Pace.Timed length -> $", or keep the stages below {Clocks.lengthText length} in total"
        | _ -> ""

    $"the dissemination stages of {site.Record} can take {Clocks.lengthText (List.sumBy timeOf waits)}, but {r.Transition.Name} {retires}"
    |> Diagnostic.warning "MOM3035" first.Span
    |> Diagnostic.withConsequence consequence
    |> Diagnostic.withRelated r.Pattern.Span "the RETIRE"
    |> Diagnostic.withMend $"Narrow the line to other record types, so that {site.Record} goes directly{otherwise}."

/// The warning for one RETIRE. `isPossible` decides a condition on the issuer, a verifier and a relay.
let private check
    (ctx: Context)
    (site: Site)
    (isPossible: Formula -> bool)
    (stages: Stage list)
    (r: Retirement)
    : Diagnostic option =
    // With ME in the verifier slot, RETIRE matches only what the issuer has addressed to itself too.
    let isRetired =
        if r.Pattern.Verifier.IsVerifierMe then
            memberOf site.Verifiers claimed.Issuer
        else
            True

    let canWait (condition: Formula) (stage: Stage) : bool =
        isPossible (conj [ isRetired; leavesWaiting ctx site stage; condition ])

    match indirect stages |> List.filter (canWait True) with
    | [] -> None
    | first :: _ as waits ->
        let isCutOff =
            (relayOf first).IsSome && canWait (neg (areLinked ctx relay verifier)) first

        let isOutlasted =
            match r.Pace with
            | Pace.Timed length -> length <= List.sumBy timeOf waits
            | Pace.Unset -> false
            | Pace.Answered -> isCutOff
            | Pace.Anytime -> true

        if isOutlasted then
            Some(warning site r waits isCutOff)
        else
            None

/// MOM3035, once for each line under [Dissemination] and record type.
let warnings (ctx: Context) (solver: ISolver) (limit: uint32) : Diagnostic list =
    let ofSite (line: Line, stages: Stage list) (site: Site) : Diagnostic option =
        let parts = join [ verifierPart ctx site verifier; constant relay Principal ]

        let isPossible (condition: Formula) : bool =
            Trusted.isPossible ctx solver limit site (parts, conj [ Dissemination.between ctx line; condition ])

        retirements ctx site |> List.tryPick (check ctx site isPossible stages)

    [
        for line, stages in ctx.Deployment.Dissemination do
            let sites =
                Sites.ofProgram ctx.Program
                |> List.filter (fun site -> Ways.concerns ctx site line)

            for _, ofRecord in List.groupBy (fun (site: Site) -> site.Record) sites do
                yield! Option.toList (List.tryPick (ofSite (line, stages)) ofRecord)
    ]
