namespace Mommie.Api

open System
open System.Collections.Generic
open System.Threading

/// A short search of a program's own MODELs, for commands that must not pass a program whose fault is easy to find.
/// It can refute, but shows nothing to hold.
[<AbstractClass; Sealed>]
type ShortSearch =

    static let mostStates: int64 = 20_000L

    // The limit on states ends most searches, on any machine alike. This one is for states with very many successors.
    static let longest: TimeSpan = TimeSpan.FromSeconds 4.0

    static let isRefuted (model: ModelReport) : bool =
        model.Verdict = ModelVerdict.Violated && not model.IsViolationExpected
        || model.Reachable |> Seq.exists (fun r -> r.Verdict = ReachVerdict.Unreachable)

    static let searches
        (source: SourceText, models: IReadOnlyList<string>, goesOn: bool)
        (progress: IProgress<Progress>, cancel: CancellationToken)
        : ModelReport seq =
        let search (name: string) : IReadOnlyList<ModelReport> =
            use limited = Mommie.Induction.Outcome.limited cancel longest

            let options =
                VerifyOptions(Models = [| name |], MaxStates = mostStates, ContinueAfterViolation = goesOn)

            Verifier.Verify(source, [||], options, progress, limited.Token).Models

        models
        |> Seq.takeWhile (fun _ -> not cancel.IsCancellationRequested)
        |> Seq.collect search

    /// Transitions that fire in one of the MODELs, as `Role.Name`. Each MODEL is searched when the sequence gets to it.
    static member internal Fired
        (source: SourceText, models: IReadOnlyList<string>, progress: IProgress<Progress>, cancel: CancellationToken)
        : string seq =
        searches (source, models, true) (progress, cancel)
        |> Seq.collect _.Coverage
        |> Seq.filter (fun coverage -> coverage.Fired > 0L)
        |> Seq.map _.Transition

    /// Those of the MODELs that are refuted, other than as the program expects. Each is searched when the sequence gets to it.
    static member Refuted
        (source: SourceText, models: IReadOnlyList<string>, progress: IProgress<Progress>, cancel: CancellationToken)
        : IEnumerable<ModelReport> =
        searches (source, models, false) (progress, cancel) |> Seq.filter isRefuted
