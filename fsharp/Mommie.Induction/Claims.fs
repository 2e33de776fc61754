/// What a proof is about, what it assumes, and its final check.
module Mommie.Induction.Claims

open Mommie.Core.Text

/// The name of the lemma that the prover adds to a proof with ghosts.
[<Literal>]
let GhostTypes = "(ghost types)"

/// The same, as an invariant of the loops that write ghosts.
[<Literal>]
let LoopGhostTypes = "(ghost types in loops)"

/// The name of `Claim.NoErrors` among obligations.
[<Literal>]
let NoErrorsName = "(no errors)"

/// The step of a PROPERTY's duties about states in which nothing is due.
[<Literal>]
let RestStep = "REST"

/// How the failure of a PROPERTY's duty begins if the PROPERTY may stop waiting.
[<Literal>]
let WaitFailure = "WAIT: "

/// The same if a step breaks its ranking.
[<Literal>]
let RankFailure = "RANK: "

/// The same if it may wait while nothing is due.
[<Literal>]
let RestFailure = "REST: "

/// Something to prove of every run.
[<RequireQualifiedAccess>]
type Claim =
    /// the INVARIANT, lemma or loop invariant is defined and true; or every fair run satisfies the PROPERTY, and has no error
    | Invariant of name: string
    /// no step has an evaluation error or a failed ASSERT; overflow is assumed not to occur, and RETIRE is not checked
    | NoErrors

    /// Its name among obligations.
    member this.Title: string =
        match this with
        | Claim.Invariant name -> name
        | Claim.NoErrors -> NoErrorsName

    /// Its name in messages.
    member this.Description: string =
        match this with
        | Claim.Invariant name -> name
        | Claim.NoErrors -> "the absence of errors"

/// An ASSUME, a FAULTS clause or a standing assumption that a proof uses.
type Premise = { Text: string; Span: Span option }

/// How the premise begins that a RESTORES undoes a READS.
[<Literal>]
let RestorationPrefix = "after restoring with"

/// One query of a script, with declarations and assertions of its own.
type Question =
    {
        Title: string
        Text: string
        IsSatisfiable: bool
    }

/// The final check of one proof, in quantifier-free SMT-LIB 2.
type Script =
    {
        /// the sorts, for `ISolver.Open`
        Body: string
        Questions: Question list
    }

/// A construct that the translation replaced by an arbitrary value.
type Approximation = { Construct: string; Span: Span }

/// How `ObligationResult.Detail` ends if a loop invariant is open before the first iteration.
[<Literal>]
let OnEntry = "on entry to the loop"
