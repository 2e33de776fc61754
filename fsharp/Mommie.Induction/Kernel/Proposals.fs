/// Which terms a search may bring into a query.
///
/// A query asserts the specification of every choice in it, so a rewritten choice would be a new axiom. The translation makes only
/// choices that have a witness for all values of their free variables. A proposal may contain instances of those, and no other choice.
module internal Mommie.Induction.Proposals

open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Obligations

/// What a query has so far.
type Known =
    {
        Has: Term -> bool
        /// the choices in its formulas, under binders too
        Choices: unit -> Term seq
        /// Whether the term is a constant that has replaced a quantified variable. Nothing but substitution puts one into a choice,
        /// so that choice has a witness for any other value too.
        IsSkolem: Term -> bool
    }

/// Values for the pattern's free variables, from the same places in the term. They are only a guess.
let rec private aligned (holes: Var list) (pattern: Term) (term: Term) : (Var * Term) list =
    match pattern.Op with
    | _ when pattern.Sort <> term.Sort || not (mentions holes pattern) -> []
    | Op.Variable var -> [ var, term ]
    | _ -> Seq.map2 (aligned holes) pattern.Arguments term.Arguments |> List.concat

/// The values that make the term an instance of the choice, if any are found.
let private instantiating (known: Known) (choice: Term) (term: Term) : Term list option =
    let holes =
        dict
            [
                for part in List.filter known.IsSkolem (subterms choice) -> part, variable (Var("hole", part.Sort))
            ]

    let pattern =
        choice
        |> abstractOver (fun part -> if holes.ContainsKey part then Some holes[part] else None)

    let values = aligned pattern.Free pattern term

    if substitute values pattern = term then
        Some(List.map snd values)
    else
        None

/// Whether the term has a value, of which all that a query would assert is true, whatever its free variables are.
let rec admits (theory: Theory) (duty: Duty) (known: Known) (term: Term) : bool =
    known.Has term
    || match term.Op with
       | Op.Choice _ ->
           term.Arguments[0] = yes
           || known.Choices()
              |> Seq.filter (fun choice -> choice.Sort = term.Sort)
              |> Seq.choose (fun choice -> instantiating known choice term)
              |> Seq.exists (List.forall (admits theory duty known))
       // Any other auxiliary symbol could be one that the query has yet to choose as fresh.
       | Op.Apply symbol when symbol.Meaning.IsAuxiliary ->
           known.IsSkolem term || duty.Constants |> List.exists (snd >> (=) term)
       // The background facts about a variable presume a state, and none precedes the initial one.
       | Op.Apply symbol when duty.Step.Name.IsNone && symbol.IsState && not symbol.Meaning.IsUnknown -> false
       | op -> theory.Interprets op && Array.forall (admits theory duty known) term.Arguments
