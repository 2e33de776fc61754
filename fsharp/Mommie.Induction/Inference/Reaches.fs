/// The parts of the language of lemmas to which a search can keep.
module internal Mommie.Induction.Reaches

open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Frames

[<RequireQualifiedAccess>]
type Shape =
    | Any
    /// a clause about two facts reads no variables
    | Local
    /// Its instances bring no new principal into a model, so that models stay small however many clauses are tried.
    /// Quorums of these statements are the exception.
    | Flat of votes: Symbol list

type Reach =
    {
        /// what alone a clause may read
        Slice: Slices.Slice option
        Shape: Shape
    }

/// Whether each quorum in the formula counts one of the statements, or only the members of a variable.
let countsOnly (votes: Symbol list) (formula: Term) : bool =
    subterms formula
    |> List.filter (fun term -> term.Op.IsAtLeast && not (Reactions.readsOnlyVariables term))
    |> List.forall (symbolsOf >> List.exists (fun symbol -> List.contains symbol votes))

let private isInside (reach: Reach) (formula: Term) : bool =
    reach.Slice |> Option.forall (Slices.sliceOf formula).IsSubsetOf

/// A flat clause is about one fact, or compares two statements that have the same issuer or the same type.
let admitsPremises (reach: Reach) (premises: Premises) : bool =
    let isFlat =
        match premises.Facts |> List.map (fun fact -> fact.Body.Op, fact.Holes.Head) with
        | [ _ ] -> true
        | [ Op.Apply a, issuer; Op.Apply b, other ] ->
            a.Meaning.IsPublished && b.Meaning.IsPublished && (a = b || issuer = other)
        | _ -> false

    (isFlat || not reach.Shape.IsFlat) && isInside reach premises.Formula

/// It reads the variables of one node: the owner of a set, the issuer of a statement, or its verifier if it names one.
let private isFlatAbout (fact: Templates.Template) (atom: Term) : bool =
    let isAddressed = symbolsOf fact.Body |> List.exists _.Meaning.IsAddressed
    let owner = variable fact.Holes[if isAddressed then 1 else 0]

    let bringsAnother (term: Term) : bool =
        match term.Op with
        | Op.Apply symbol when symbol.Meaning.IsVariable || symbol.Meaning.IsKeys -> term.Arguments[0] <> owner
        | Op.Apply _ -> term.Sort.IsPrincipal
        | _ -> false

    not (List.exists bringsAnother (subterms atom))

let admitsAtom (reach: Reach) (premises: Premises) (atom: Term) : bool =
    isInside reach atom
    && match reach.Shape, premises.Facts with
       | Shape.Any, _
       | Shape.Local, [ _ ] -> true
       | Shape.Local, _ -> not (symbolsOf atom |> List.exists _.Meaning.IsVariable)
       | Shape.Flat votes, [ _ ] when atom.HasBinder -> Reactions.hasQuorum atom && countsOnly votes atom
       | Shape.Flat _, [ fact ] -> isFlatAbout fact atom
       | Shape.Flat _, facts -> not atom.ReadsState && isFlatAbout facts.Head atom
