/// The valid formulas that a search may add to a query. It proposes the terms; a schema whose side conditions fail gives `true`.
module internal Mommie.Induction.Schemas

open Mommie.Core.Model.Tree
open Mommie.Induction.Terms
open Mommie.Induction.Values

/// A formula that is true in every state of every instance, provided that the proposed terms have values there.
[<Sealed>]
type Valid =
    member Formula: Term
    member Proposed: Term list

/// Bounds on the sizes of sets of principals. Each is an `AtLeast`.
type Bounds =
    {
        /// true ones: the sets that the witness is in
        Inside: Term list
        /// false ones: the sets that it is not in
        Outside: Term list
        /// a false one whose set includes all those of `Inside`; needed if they are several
        Universe: Term option
    }

/// An existential formula follows from its body, with values for some or all of its variables.
val instance: existential: Term -> values: (Var * Term) list -> Valid

/// What makes two values equal, if they are or contain stored collections.
val sameContents: program: Program -> a: Term -> b: Term -> Term option

/// Values with the same contents are equal.
val extensionality: program: Program -> a: Term -> b: Term -> Valid

/// If the bounds leave less slack than the named principals take up, someone is in all of `Inside` and none of `Outside`.
val counting: bounds: Bounds -> named: Term list -> Valid

/// A set with at least so many principals has that many distinct members.
val members: quorum: Term -> count: int -> Valid

/// The value of a product, quotient or remainder, if its operands are these numbers.
val arithmetic: operation: Term -> x: int64 * y: int64 -> Valid

/// Whether the term is the set of a CLOSURE.
val isClosure: set: Term -> bool

/// A member of a closure has each property that its start has and its steps preserve.
val induction: closure: Term -> property: Lambda -> item: Term -> Valid
