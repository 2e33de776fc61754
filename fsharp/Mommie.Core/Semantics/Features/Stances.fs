/// How a reduction or a back end answers for a feature, and what follows from its answers.
module Mommie.Core.Semantics.Stances

open Mommie.Core.Text
open Mommie.Core.Semantics.Features

/// The answer for one feature. Each reason is a clause in lower case, which the manual and messages quote.
type Stance =
    /// it is right for programs with the feature; the reason is the argument
    | Supported of because: string
    /// A reduction is not applied. A back end works as if the feature were absent, so its result says nothing about it.
    | Off of because: string
    /// the check or the generation fails with MOM4040
    | Refused of because: string

/// A reduction or a back end, with its answers.
type Respondent = { Name: string; On: Feature -> Stance }

// In what follows, `isUsed` is asked only about features that the respondent does not support.

/// Whether it supports every feature that is used.
let supports (respondent: Respondent) (isUsed: Feature -> bool) : bool =
    all
    |> List.forall (fun feature -> (respondent.On feature).IsSupported || not (isUsed feature))

/// The features in use for which it is off.
let ignored (respondent: Respondent) (isUsed: Feature -> bool) : Feature list =
    all
    |> List.filter (fun feature -> (respondent.On feature).IsOff && isUsed feature)

/// The code of `refusals`.
[<Literal>]
let RefusalCode = "MOM4040"

/// An error for each feature in use that it refuses.
let refusals (respondent: Respondent) (isUsed: Feature -> bool) (span: Span) : Diagnostic list =
    [
        for feature in all do
            match respondent.On feature with
            | Refused because when isUsed feature ->
                Diagnostic.error RefusalCode span $"{name feature} cannot be used with {respondent.Name}: {because}"
                |> Diagnostic.withMend $"Leave the feature out. It is used if {snd (describe feature)}."
            | Refused _
            | Supported _
            | Off _ -> ()
    ]
