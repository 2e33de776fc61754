/// A proof file as written.
module Mommie.Core.Syntax.ProofTree

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree

/// A transition, a PROCEDURE or INIT, and perhaps the name of a FOREACH in it: `Lead`, `applyUpTo.e`. Or `EMIT done`.
type Site =
    {
        Owner: Name
        Loop: Name option
        /// the owner is an OUTPUT, and the site is each EMIT of it
        IsEmit: bool
    }

/// The name of the site that stands for each EMIT of an OUTPUT.
let emitSite (output: string) : string = "EMIT " + output

/// The site as it is written.
let siteName (site: Site) : string =
    if site.IsEmit then
        emitSite site.Owner.Text
    else
        site.Owner.Text + (site.Loop |> Option.fold (fun _ loop -> "." + loop.Text) "")

/// `GHOST VAR T x <- e;`
type Ghost =
    {
        GhostType: TypeExpr
        GhostName: Name
        Start: Expr
        GhostDoc: string list
        GhostSpan: Span
    }

/// `USING A, B AT Step`
type Hint =
    { Used: Name list; AtStep: Name option }

/// What a proof adds to a NODE.
[<RequireQualifiedAccess>]
type Addition =
    | Ghost of Ghost
    /// `BEFORE sites @@{ ... @@}`, `AFTER sites @@{ ... @@}`
    | Code of isBefore: bool * Site list * Statement list * doc: string list * Span
    /// `LOOP site AT j : e`
    | Loop of Site * index: Name * Expr * Hint list * doc: string list * Span

/// `{ WAITING e; RANK e BY T, U; AT REST e; }`
[<RequireQualifiedAccess>]
type Argument =
    {
        Waiting: Expr option
        Rank: (Expr * Name list) option
        AtRest: Expr list
    }

/// A declaration of a proof file.
[<RequireQualifiedAccess>]
type Item =
    /// a shared ghost
    | Ghost of Ghost
    /// `NODE Role { ... }`
    | Node of role: Name * Addition list * doc: string list * Span
    /// `DEFINE f(a, b) = e;`
    | Define of Name * parameters: Name list * Expr * doc: string list * Span
    /// `LEMMA n : e`, `COROLLARY n : e`; without a formula, it is the program's INVARIANT
    | Lemma of isCorollary: bool * Name * Expr option * Hint list * doc: string list * Span
    /// `PROPERTY n { ... }`, about a PROPERTY of the program
    | Property of Name * Argument * Hint list * doc: string list * Span

/// `PROOF OF p` and its items in the order written.
type ProofFile = { Subject: Name; Items: Item list }
