/// Which patterns Byzantine nodes can satisfy without an honest issuer.
module internal Mommie.Induction.Forgery

open System.Collections.Generic
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Sessions
open Mommie.Induction.Instantiation

/// Whether an expression, with the FUNCTIONs that it calls, depends on constants and role sets alone.
let private isConstant (program: Program) (e: Expr) : bool =
    let varies (part: Expr) : bool =
        part.Node.IsVariable
        || part.Node.IsNodeVariable
        || part.Node.IsIssuer
        || part.Node.IsKnown
        || part.Node.IsPublished
        || part.Node.IsSetComprehension
        || part.Node.IsMapComprehension
        || part.Node.IsCallReads

    (Walk.localNames e).IsEmpty
    && not (List.exists varies (IntegerLimits.evaluatedBy program (fun visitor -> Walk.expr visitor e)))

/// Answers from ASSUME and FAULTS, for every size. If the solver cannot tell, the answer is yes.
[<Sealed>]
type Forger(session: Session) =
    let program = session.Problem.System.Program
    let answers = Dictionary<Term, bool>()
    // The translation numbers its arbitrary values from 1.
    let unknowns = ref 0

    let nextUnknown () : int =
        unknowns.Value <- unknowns.Value - 1
        unknowns.Value

    let isSatisfiable (formula: Term) : bool =
        if not (answers.ContainsKey formula) then
            let query: Question<Candidates.Candidate> = about formula (deepening [])
            answers[formula] <- not (ask session query).IsRefuted

        answers[formula]

    let haveAtLeast (measure: Measure) (issuers: Type) (size: Term) : bool =
        let p = Var("p", Sort.Principal)

        let isFaulty =
            conj
                [
                    Context.memberRoles program issuers (variable p)
                    Vocabulary.isByzantine program TPrincipal (variable p)
                ]

        isSatisfiable (conj [ atMost (number 1L) size; atLeast measure p isFaulty size ])

    /// Whether one of the statements that the slot matches can have a Byzantine issuer.
    member _.CanContribute(slot: IssuerSlot) : bool =
        match slot with
        | AnyIssuer -> haveAtLeast Measure.Heads (TSet TPrincipal) (number 1L)
        | ThePrincipal issuer -> not issuer.Node.IsMe && haveAtLeast Measure.Heads (TSet issuer.Type) (number 1L)
        | OneOf(_, set)
        | AllOf set
        | AtLeast(_, set, _)
        | ExactlyMany(_, set, _) -> haveAtLeast Measure.Heads set.Type (number 1L)

    /// Whether all of them can.
    member this.CanForge(slot: IssuerSlot) : bool =
        let reach (set: Expr) (size: Expr) (weights: Expr option) : bool =
            Expressions.termAt (Context.topLevel program (Context.Log nextUnknown)) Sort.Int size
            |> haveAtLeast (Measures.ofClause program weights) set.Type

        match slot with
        | AtLeast(_, set, Threshold.Weight(total, weights)) when isConstant program total ->
            reach set total (Some weights)
        | AtLeast(_, set, Threshold.Members size)
        | ExactlyMany(_, set, size) when isConstant program size -> reach set size None
        | AtLeast _
        | ExactlyMany _
        | AnyIssuer
        | ThePrincipal _
        | OneOf _
        | AllOf _ -> this.CanContribute slot
