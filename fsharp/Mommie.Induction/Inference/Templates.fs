/// Terms with holes, of which lemmas are made.
module internal Mommie.Induction.Templates

open System.Collections.Generic
open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas

/// A term with holes.
type Template =
    {
        Holes: Var list
        Body: Term
    }

    member this.At(arguments: Term list) : Term =
        substitute (List.zip this.Holes arguments) this.Body

let isCollection (sort: Sort) : bool = sort.IsSet || sort.IsMap || sort.IsSeq

/// Whether the term has no part that a stored lemma could not name.
let isExpressible (term: Term) : bool =
    subterms term
    |> List.forall (fun inner ->
        match inner.Op with
        | Op.Choice _ -> false
        | Op.Apply symbol -> not (symbol.Meaning.IsUnknown || symbol.Meaning.IsAuxiliary)
        | _ -> true)

let isRigid (term: Term) : bool =
    term.Free.IsEmpty && not term.ReadsState

let rec isPath (term: Term) : bool =
    term.Op.IsVariable || term.Op.IsSelect && isPath term.Arguments[0]

let isValue (term: Term) : bool =
    match term.Op with
    | Op.Apply symbol -> symbol.IsState && not symbol.Result.IsBool
    | Op.Select _
    | Op.Ite
    | Op.Choice _
    | Op.Add -> not (isRigid term)
    | _ -> term.Op.IsVariable

/// Makes a hole of each outermost subterm that `isHole` accepts. Equal subterms share theirs.
let generalise (isHole: Term -> bool) (term: Term) : Template =
    let holes = Dictionary<Term, Var>()

    let holeFor (inner: Term) : Term =
        holes.TryAdd(inner, Var("x", inner.Sort)) |> ignore
        variable holes[inner]

    let body =
        abstractOver (fun inner -> if isHole inner then Some(holeFor inner) else None) term

    {
        Holes = List.ofSeq holes.Values
        Body = body
    }

/// The term with the given values for what it reads.
let given (values: (Term * Term) list) : Term -> Term =
    replace (fun term -> values |> List.tryFind (fst >> (=) term) |> Option.map snd)

/// The conditions without the variables that they define.
let rec resolve (vars: Var list) (conditions: Term list) : Term list =
    match conditions |> List.tryPick (definitionIn vars) with
    | Some binding -> resolve vars (conjuncts (substitute [ binding ] (conj conditions)))
    | None -> conditions

/// An implication for all values of its free variables.
let always (premises: Term list) (conclusion: Term) : Term =
    let body = implies (conj premises) conclusion
    forall body.Free body

let distinctTemplates (templates: Template list) : Template list =
    templates
    |> List.filter (_.Body >> isExpressible)
    |> List.distinctBy (fun template -> Term(Op.Exists template.Holes, [| template.Body |], Sort.Bool))

/// Without those that have a hole for a whole collection.
let distinctScalar (templates: Template list) : Template list =
    distinctTemplates templates
    |> List.filter (_.Holes >> List.forall (_.Sort >> isCollection >> not))

let private parameterNames (program: Program) (symbol: Symbol) : string list =
    match symbol.Meaning with
    | Meaning.Published record -> "i" :: List.map (fun (field: Binder) -> field.Name) (program.FieldsOf record)
    | Meaning.Addressed record ->
        "i"
        :: "to"
        :: List.map (fun (field: Binder) -> field.Name) (program.FieldsOf record)
    | Meaning.Outlasts _ -> [ "p"; "q" ]
    | _ -> symbol.Parameters |> List.mapi (fun index _ -> if index = 0 then "p" else "x")

/// A symbol with a hole for each argument.
let ofSymbol (program: Program) (symbol: Symbol) : Template =
    let holes =
        List.map2 (fun name sort -> Var(name, sort)) (parameterNames program symbol) symbol.Parameters

    {
        Holes = holes
        Body = apply symbol (List.map variable holes)
    }

/// Whether a state symbol holds of tuples, as opposed to giving each node or key a value.
let isRelation (program: Program) (symbol: Symbol) : bool =
    match symbol.Meaning with
    | Meaning.Variable(role, name) -> Background.isSetVariable program role name
    | Meaning.Started _ -> false
    | _ -> true

/// Whether the term says that a statement is published, to anyone or to one verifier.
let isStatement (term: Term) : bool =
    match term.Op with
    | Op.Apply symbol -> symbol.Meaning.IsPublished || symbol.Meaning.IsAddressed
    | _ -> false

let statementsOf (formula: Term) : Term list =
    List.filter isStatement (subterms formula)

/// The statement without its verifier.
let unaddressed (program: Program) (statement: Term) : Term =
    match (symbolsOf statement).Head.Meaning with
    | Meaning.Addressed record ->
        apply (Vocabulary.publishedSymbol program record) (List.removeAt 1 (List.ofArray statement.Arguments))
    | _ -> statement
