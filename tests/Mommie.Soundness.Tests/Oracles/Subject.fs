/// A generated program under comparison, and what an oracle reports about it.
module internal Mommie.Soundness.Tests.Oracles.Subject

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Checking.Result
open Mommie.Testing.Random
open Mommie.Soundness.Tests
open Mommie.Soundness.Tests.Exploration

/// A program whose state space is small enough to compare.
type Subject =
    {
        /// as it was generated
        Written: Program
        /// with its START resolved, and with SEQ and DEPTH stated
        Program: Program
        /// with the state reductions on; exhausted, or ended by an error
        Space: Space
        Claims: CloseCalls.Claim list
        Recorder: Coverage.Recorder
    }

    /// Its only MODEL.
    member this.Model: Model = this.Program.Models.Head

    /// Its temporal property, if it has one and no error precedes that.
    member this.Temporal: Property option =
        this.Program.Properties
        |> List.tryFind (fun p -> not p.IsInvariant && this.Space.Ending.IsExhausted)

/// The result of one comparison.
[<RequireQualifiedAccess>]
type Outcome =
    /// a side was undecided, or the comparison does not apply
    | Skipped
    | Agrees
    /// a difference that the manual documents, by its name
    | Excused of string
    | Differs of string

/// What a comparison can show to be wrong, among those that answer for features.
[<RequireQualifiedAccess>]
type Tested =
    /// in the search for invariants
    | Reduction of Plan.Reduction
    /// a back end, on the invariants
    | Safety of Stances.Respondent
    /// a reduction or a back end, on the temporal property
    | Temporal of Stances.Respondent

/// A named comparison.
type Oracle =
    {
        Name: string
        /// one program in so many goes through it
        Period: int
        Compare: Subject -> Outcome
        Tests: Tested list
    }

/// An oracle for one program in `period`.
let oracle (period: int) (name: string) (compare: Subject -> Outcome) : Oracle =
    {
        Name = name
        Period = period
        Compare = compare
        Tests = []
    }

/// The oracle, whose agreements count as exercising these.
let testing (tested: Tested list) (oracle: Oracle) : Oracle = { oracle with Tests = tested }

/// The first difference or excuse; otherwise whether anything was compared.
let combine (outcomes: Outcome seq) : Outcome =
    let rank (outcome: Outcome) : int =
        match outcome with
        | Outcome.Skipped -> 0
        | Outcome.Agrees -> 1
        | Outcome.Excused _ -> 2
        | Outcome.Differs _ -> 3

    outcomes
    |> Seq.fold (fun a b -> if rank b > rank a then b else a) Outcome.Skipped

/// Compares a verdict with the expected one.
let expect (what: string) (holds: bool) (verdict: Verdict) : Outcome =
    match verdict with
    | Verdict.Undecided _ -> Outcome.Skipped
    | _ when verdict.IsHolds = holds -> Outcome.Agrees
    | _ -> Outcome.Differs $"""{what}: expected {(if holds then "holds" else "violated")}, found {verdict}"""

/// Excuses a difference between two plans if the program's `bound` lines announce that lies are approximated.
let excusingLies (subject: Subject) (outcome: Outcome) : Outcome =
    match outcome with
    | Outcome.Differs _ when
        Mommie.Testing.Plans.bounds subject.Program subject.Model
        |> List.exists _.EndsWith("is auditable by ANYONE")
        ->
        Outcome.Excused "a lie that passes an open auditor slot is auditable by ANYONE"
    | _ -> outcome

/// The most states of a subject.
let subjectStates: int = 200

/// The most states of a search that is compared with a subject's.
let variantStates: int = 400

/// Runs the checker within a budget, beyond which its verdict is undecided.
let budgeted (check: Options -> 'a) : 'a =
    use deadline =
        new System.Threading.CancellationTokenSource(System.TimeSpan.FromSeconds 1.0)

    check
        { defaults with
            Cancel = deadline.Token
            MaxStates = Some(int64 variantStates)
            MaxEffort = 100L * int64 variantStates
            Memory = Some(1L <<< 30)
        }

/// The result, unless it has a counterexample that does not replay. That leaves it undecided, which the oracles would skip.
let replayed (result: ModelResult) : ModelResult =
    match result.Diagnostics |> List.tryFind (fun d -> d.Code = "MOM4032") with
    | Some warning -> invalidOp warning.Message
    | None -> result

/// What `verify` reports about the program's invariants and temporal property.
let verify (program: Program) : ModelResult =
    budgeted (fun options -> Mommie.Checking.Checker.check options program program.Models.Head)
    |> replayed

/// The program with the formula as the only temporal property that it checks. It has the fairness of the program's own,
/// which stays unchecked since its strings count. Without one, the durations are FAIR.
let withTemporal (formula: Expr) (program: Program) : Program =
    let own = program.Properties |> List.tryFind (fun p -> not p.IsInvariant)

    let property: Property =
        {
            Name = "Temporal"
            IsInvariant = false
            Formula = formula
            Monitor = None
            Fair = own |> Option.fold (fun _ p -> p.Fair) program.Durations
            Timely = own |> Option.fold (fun _ p -> p.Timely) []
            Doc = []
            Span = formula.Span
        }

    let model = program.Models.Head
    let invariants = program.Properties |> List.filter _.IsInvariant |> List.map _.Name

    { program with
        Properties = program.Properties @ [ property ]
        Models =
            [
                { model with
                    Check = invariants @ [ property.Name ]
                }
            ]
    }

/// The plan for the invariants of the program's MODEL.
let safetyPlan (reductions: Set<Plan.Reduction>) (program: Program) : Plan.Plan =
    Mommie.Testing.Plans.safety reductions program program.Models.Head

/// The machine of the program's MODEL with these reductions. None if the MODEL is ill-formed.
let startOf (reductions: Set<Plan.Reduction>) (program: Program) : Start.Started option =
    Some(safetyPlan reductions program)
    |> Option.filter _.Problems.IsEmpty
    |> Option.bind (Start.start >> Result.toOption)

/// The program with the narrowest defaults of SEQ and DEPTH written into its MODEL. A default depends on what is checked, so
/// most oracles would otherwise compare different MODELs.
let private withLimits (program: Program) : Program =
    let model = program.Models.Head

    let stating (sizes: Settings.Sizes) : Program =
        let limit (value: int) : Expr option =
            Some(Build.make Types.TInt (IntLiteral(int64 value)))

        let stated =
            { model with
                Longest = model.Longest |> Option.orElse (limit sizes.Longest.Most)
                Deepest = model.Deepest |> Option.orElse (limit sizes.Deepest.Most)
            }

        { program with Models = [ stated ] }

    if model.Longest.IsSome && model.Deepest.IsSome then
        program
    else
        stating (ResolvedModel.planOf ResolvedModel.Check.Runs Set.empty program model).Sizes

/// The program with its START resolved. None if that is undecided, or if even the search without it takes too much work.
let private resolved (program: Program) : Program option =
    let model = program.Models.Head

    let isFeasible () : bool =
        safetyPlan (Plan.stateReductions.Remove Plan.Sinks) program
        |> explore (fun _ -> None) subjectStates
        |> Option.exists (_.Ending.IsTooMuchWork >> not)

    if model.Opening.IsNone then
        Some program
    elif isFeasible () then
        use deadline =
            new System.Threading.CancellationTokenSource(System.TimeSpan.FromSeconds 2.0)

        let options =
            { defaults with
                MaxStates = Some(int64 subjectStates)
                Cancel = deadline.Token
            }

        let opened, _ = Mommie.Checking.Scenarios.Resolving.resolve options program model

        Some { program with Models = [ opened ] }
        |> Option.filter (fun _ -> (Mommie.Core.Model.Openings.resolution opened).Value.CutShort.IsNone)
    else
        None

let private subjectOf (written: Program) (program: Program) : Subject option =
    let recorder = Coverage.Recorder()

    safetyPlan Plan.stateReductions program
    |> explore recorder.Observe subjectStates
    |> Option.filter (fun space -> space.States > 0L && (space.Ending.IsExhausted || space.Ending.IsFailed))
    |> Option.map (fun space ->
        {
            Written = written
            Program = program
            Space = space
            Claims =
                if space.Ending.IsExhausted then
                    CloseCalls.derive program space
                else
                    []
            Recorder = recorder
        })

/// The program as a subject, unless it is ill-formed or too large.
let ofProgram (program: Program) : Subject option =
    withLimits program |> resolved |> Option.bind (subjectOf program)
