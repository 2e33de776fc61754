/// The only source of what a solver is told.
module internal Mommie.Induction.Facts

open Mommie.Proof.Ground
open Mommie.Induction.Terms
open Mommie.Induction.Obligations

/// What a query asks to be satisfiable.
[<RequireQualifiedAccess; ReferenceEquality>]
type Subject =
    /// with the loop facts whose names it should define
    | Duty of Duty * Term list
    /// Such a query takes any terms and hypotheses on trust, and its answer is part of no proof.
    | Formula of Term

/// What a fact rests on, besides its query's subject.
[<RequireQualifiedAccess>]
type Basis =
    | Nothing
    /// the premise of the axiom with this index
    | Axiom of int
    /// how the program declares the symbol
    | Background of Symbols.Symbol
    | Hypothesis of Hypothesis

/// A quantifier-free formula. If a run satisfies a query's duty, one interpretation satisfies all its facts whose bases hold there.
[<Sealed>]
type Fact =
    member Node: Node
    member Basis: Basis

/// The duty that the facts are about, if they are all from one query for a duty of this theory.
val dutyOf: theory: Theory -> facts: Fact list -> Duty option

/// What a query knows of a closed term.
[<Sealed>]
type Entry =
    member Node: Node
    /// of a quorum or a choice
    member Shape: (Term * Term list) option
    /// told together with the term
    member Facts: Term
    /// the body of an existential formula at its Skolem constants
    member Witnessed: Term option

/// Grounds formulas: each binder becomes a symbol. A proposal that is not admitted is ignored.
[<Sealed>]
type Query =
    /// `prefix` begins the names of its own symbols. `tell` gets each fact but the switches, and `meet` each new term.
    new: theory: Theory * subject: Subject * prefix: string * tell: (Fact -> unit) * meet: (Term -> unit) -> Query
    /// the subject as a formula
    member Goal: Term
    member TryFind: term: Term -> Entry option
    /// Tells the axioms and the goal. Each axiom with a premise is behind one of the returned switches.
    member Start: unit -> Fact list
    /// The switch of a hypothesis, if the subject may assume it and it is this formula.
    member Assume: hypothesis: Hypothesis * formula: Term -> Fact option
    /// A switch for a formula that need not be true. It is no fact, so no final check has it.
    member Wish: formula: Term -> Node option
    /// Gives a term an entry, and says whether it was admitted.
    member Observe: term: Term -> bool
    /// Tells an instance of a schema, and says whether it was admitted.
    member Derive: valid: Schemas.Valid -> bool
    /// Tells that an existential formula with an entry has witnesses if it holds.
    member Skolemise: formula: Term -> unit
