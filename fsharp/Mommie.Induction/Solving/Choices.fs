/// Chooses the assumptions and terms that go into the duties of a PROPERTY. Any choice is sound, for the reason given with each.
module internal Mommie.Induction.Choices

open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Vocabulary
open Mommie.Induction.Values
open Mommie.Induction.Context
open Mommie.Induction.Finiteness

/// The inputs whose calls must end for the transitions to stop, and whether lies must. The verdict lists them under `needs`, so the
/// rules that assume nothing go first.
let bounds (top: Env) (fair: string list) (actions: Action list) : string list * bool =
    let despiteCalls = endless top ([], false) actions

    let inputs =
        despiteCalls |> List.choose _.Transition.On |> List.map fst |> List.except fair

    let despiteLies = endless top (inputs, false) despiteCalls
    inputs, (endless top (inputs, true) despiteLies).Length < despiteLies.Length

/// Terms that may leave a ranking: the ends of a range, which no solver would try. The duty checks that one does leave.
let leaving (rank: Lambda) : Term list =
    conjuncts rank.Body
    |> List.filter _.Op.IsLessOrEqual
    |> List.collect (_.Arguments >> List.ofArray)
    |> List.filter (fun term -> rank.Parameter.Sort.IsInt && not (mentions [ rank.Parameter ] term))

let rec private integersIn (program: Program) (depth: int) (value: Term) : Term list =
    match value.Sort with
    | Sort.Int -> [ value ]
    | Sort.Record _
    | Sort.Tuple _ when depth > 0 -> List.collect (integersIn program (depth - 1)) (components program value)
    | _ -> []

/// The integers in the maps of a quorum, as functions of the issuer. Every such function has extremes on a quorum.
let measures (program: Program) (m: Patterns.Match) : Lambda list =
    [
        for map in Map.values m.Maps do
            for integer in integersIn program 2 (lookup (variable map) (variable m.Issuer)) ->
                lambda "i" Sort.Principal (fun issuer -> substitute [ (m.Issuer, issuer) ] integer)
    ]
