/// CLOCK: real clocks keep each order of DURATIONs that the program assumes (docs/internals/obligations.md, CLOCK).
///
/// A clock's rate stays between 1 - drift and 1 + drift. So the shorter duration lasts at most `shorter / (1 - drift)` of real time,
/// and the longer at least `longer / (1 + drift)`, give or take a tick. It belongs to an ASSUME, not to a PUBLISH as all others do.
module internal Mommie.Proof.ClockOrders

open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Proof.Smt
open Mommie.Proof.Solver
open Mommie.Proof.Deployment
open Mommie.Proof.Legs
open Mommie.Proof.Obligation
open Mommie.Proof.ObligationParts
open Mommie.Proof.Discharge
open Mommie.Proof.Results

let private code: string = codeName Code.Clock

/// How results name the order.
let subject (order: DurationOrder) : string = $"{order.Shorter} < {order.Longer}"

let private claim (order: DurationOrder) : string =
    $"`{order.Shorter}` on the slowest clock passes before `{order.Longer}` on the fastest"

let private guard (symbol: string) (kind: GuardKind) (text: string) (place: Span) : Guard =
    {
        Symbol = symbol
        Kind = kind
        Text = text
        Place = Some place
    }

let private real (n: int64) : Term = $"{n}.0"

let private length (timing: Timing) (symbol: string) (name: string) : Part =
    match Map.tryFind name timing.Lengths with
    | Some given ->
        Same(symbol, real given.Amount)
        |> under (guard $"line.{symbol}" ConfigurationLine $"{name} = {given.Spelled}" given.SetAt)
    | None -> noPart

let private rates (drift: TimeSetting) : Part =
    let text =
        $"no node's clock runs more than {drift.Spelled} faster or slower than real time, even while the node is suspended"

    let whole, tick = real Clocks.whole, real Clocks.resolution

    let slow, fast =
        real (Clocks.whole - drift.Amount), real (Clocks.whole + drift.Amount)

    conj
        [
            Compare("<=", $"(* {slow} shorter.lasts)", $"(* {whole} (+ shorter {tick}))")
            Compare(">=", $"(* {fast} longer.lasts)", $"(* {whole} (- longer {tick}))")
        ]
    |> under (guard "drift" Assumption text drift.SetAt)

let private scriptOf (timing: Timing) (order: DurationOrder) : Script =
    let part =
        join
            [
                for symbol in [ "shorter"; "longer"; "shorter.lasts"; "longer.lasts" ] do
                    constant symbol "Real"

                length timing "shorter" order.Shorter
                length timing "longer" order.Longer
                yield! timing.MostDrift |> Option.map rates |> Option.toList
                negated (Compare(">=", "shorter.lasts", "longer.lasts"))
            ]

    {
        Comment = [ $"{code}: {claim order}"; "in microseconds; `.lasts` is in real time" ]
        Logic = "ALL"
        Sorts = []
        Functions = part.Functions
        Macros = []
        Guards = part.Guards
        Assertions = part.Assertions
        Dimensions = []
    }

/// The two clocks that break the order.
let private attack (order: DurationOrder) (drift: TimeSetting) (shorter: TimeSetting) (longer: TimeSetting) : Attack =
    let whole, tick = bigint Clocks.whole, bigint Clocks.resolution

    let late =
        Clocks.lengthText ((bigint shorter.Amount + tick) * whole / (whole - bigint drift.Amount))

    let early =
        Clocks.lengthText ((bigint longer.Amount - tick) * whole / (whole + bigint drift.Amount))

    let most, least = Clocks.sufficient drift.Amount shorter.Amount longer.Amount

    let orShorten =
        most
        |> Option.fold (fun _ n -> $", or `{order.Shorter}` at most {Clocks.lengthText n}") ""

    {
        Steps =
            notes
                [
                    $"A node whose clock is {drift.Spelled} slow starts `{order.Shorter}` = {shorter.Spelled}."
                    $"At the same moment, a node whose clock is {drift.Spelled} fast starts `{order.Longer}` = {longer.Spelled}."
                    $"`{order.Longer}` can pass after {early} of real time, while `{order.Shorter}` can last {late}."
                ]
        Mend = Some $"Make `{order.Longer}` at least {Clocks.lengthText least}{orShorten}."
    }

/// The obligation of one order. Without the drift or a length it is undecided: any default could make a false proof.
let discharge
    (solver: ISolver)
    (limit: uint32)
    (program: Program)
    (deployment: Deployment)
    (order: DurationOrder)
    : ObligationResult =
    let timing = deployment.Timing
    let script = scriptOf timing order
    let lacking = Clocks.lacking timing order

    let both (part: string * string -> string) : string =
        lacking |> List.map part |> String.concat " and "

    let verdict, core =
        if not lacking.IsEmpty then
            Undecided $"the deployment does not give {both fst}", []
        else
            match solve solver limit Whole None script with
            | Decided(verdict, core, _, _) -> verdict, core
            | NotApplicable -> invalidOp "CLOCK applies to every order"

    let told: Attack =
        match verdict, timing.MostDrift with
        | Refuted, Some drift -> attack order drift timing.Lengths[order.Shorter] timing.Lengths[order.Longer]
        | _ when lacking.IsEmpty -> { Steps = []; Mend = None }
        | _ ->
            {
                Steps = []
                Mend = Some $"Write a line such as {both snd}."
            }

    let id =
        code + "-" + shortHash $"{program.Name}\n{deployment.Name}\n{subject order}"

    let line = Map.tryFind order.Longer timing.Lengths

    {
        Id = id
        Code = code
        Record = subject order
        Transition = "ASSUME"
        Site = order.AssumedAt
        Line = line |> Option.map _.SetAt
        LineText = line |> Option.fold (fun _ given -> $"{order.Longer} = {given.Spelled}") ""
        About = ""
        Claim = claim order
        Verdict = verdict
        Core =
            core
            |> List.map (fun (g: Guard) -> ({ Text = g.Text; Place = g.Place }: CoreItem))
        Assumes = core |> List.filter (fun (g: Guard) -> g.Kind = Assumption) |> List.map _.Text
        Assumptions =
            core
            |> List.filter (fun (g: Guard) -> g.Kind = Assumption)
            |> List.map (Premises.ofGuard (fun _ -> false))
        Premises = script.Guards |> List.map _.Text
        Attack = told.Steps |> List.map _.Sentence
        Messages = []
        Mend = told.Mend
        Smt = Smt.text script
        File = id + ".smt2"
        PremisesSatisfiable = true
        Unsupported = not lacking.IsEmpty
    }
