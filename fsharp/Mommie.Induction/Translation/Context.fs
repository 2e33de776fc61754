/// The environment of an expression, and what its translation finds besides a value.
module internal Mommie.Induction.Context

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Induction.Claims
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Vocabulary
open Mommie.Induction.Values

/// A condition without which evaluation fails.
type Obligation =
    {
        Span: Span
        /// what goes wrong otherwise
        Failure: string
        /// quantified universally
        Variables: Var list
        Path: Term
        Condition: Term
    }

/// A quorum that a pattern asks for, with the pattern's WHERE left out.
type QuorumUse =
    {
        /// whether the pattern binds a map `*m`
        HasMap: bool
        /// the terms in the record's fields; None where issuers may differ
        Fields: Term option list
        /// an `AtLeast`
        Formula: Term
    }

/// That a loop invariant holds on entry, or that an iteration preserves it.
type LoopCheck =
    {
        Label: string
        Check: Obligation
        /// the formulas whose conjunction is the condition, each with the conjunct of the invariant that it comes from
        Sources: (Term * Expr) list
        /// how many of the step's `LoopFacts` precede it, and may be assumed
        Preceding: int
        /// the invariants that its path assumes
        Assumed: string list
    }

/// The findings of one step or invariant.
[<Sealed>]
type Log(nextUnknown: unit -> int) =
    member val Obligations: ResizeArray<Obligation> = ResizeArray()
    member val Approximations: ResizeArray<Approximation> = ResizeArray()
    member val Quorums: ResizeArray<QuorumUse> = ResizeArray()
    member val LoopChecks: ResizeArray<LoopCheck> = ResizeArray()
    /// by label, what holds of a loop's iterations and result if its checks do
    member val LoopFacts: ResizeArray<string * Term> = ResizeArray()
    /// names for intermediate values, each in terms of the step's parameters and earlier names
    member val Definitions: ResizeArray<Term * Term> = ResizeArray()
    /// the parameters of the step, once its body is being translated
    member val Parameters: Var list option = None with get, set
    /// whether the step has outgrown `largestValue` once, and is now translated without copies
    member val IsCompact: bool = false with get, set
    member _.NextUnknown() : int = nextUnknown ()

type Env =
    {
        Program: Program
        Log: Log
        Me: Term
        Issuer: Term
        Locals: Map<string, Value>
        /// the role of ME
        Role: string option
        /// in ghost code, whose errors are not the program's
        IsQuiet: bool
        /// whether the expression is evaluated in later states too, as in an UNTIL
        IsLater: bool
        /// in place of what is available: whether the issuer and the fields are sure at ME, for a pattern (see `Promises`)
        Sure: (Env -> Pattern -> Term -> Term list -> Term) option
        /// the variables of ME, and the shared ghosts, at this point of the body
        Variables: Map<string, Value>
        /// the value of a state symbol that a claim reads; in a claim about steps, after the step
        Read: Symbol -> Term list -> Term
        /// whether that step is a restart
        IsRestarting: bool
        /// the enclosing bound variables, outermost first; the parameters of a step are not among them
        Scope: Var list
        /// holds whenever the expression is evaluated
        Path: Term list
    }

/// The value of a variable, where `apply` reads a state symbol. A shared ghost ignores the node.
let stateBy
    (apply: Symbol -> Term list -> Term)
    (program: Program)
    (role: string)
    (declared: Variable)
    (node: Term)
    : Value =
    let symbol, owner = variableSymbol program role declared, ownerOf role node

    let keyed (name: string) (relation: Symbol) : Lambda =
        lambda name (List.last relation.Parameters) (fun key -> apply relation (owner @ [ key ]))

    match declared.Type with
    | TSet item when Mommie.Core.Model.Proofs.isFirings program role declared ->
        let runner = program.FindNode role
        let transition = runner.Transitions |> List.find (fun t -> t.Name = declared.Name)
        let fired = apply (firedSymbol program runner transition).Value

        Members(
            lambda "x" (sortOf program item) (fun x ->
                match instanceBinders transition with
                | [] -> conj [ x; fired [ node ] ]
                | [ _ ] -> fired [ node; x ]
                | binders ->
                    let vars = [ for binder in binders -> Var(binder.Name, sortOf program binder.Type) ]
                    let parts = List.map variable vars

                    exists
                        vars
                        (conj
                            [
                                fired (node :: parts)
                                equal x (construct (tupleOf (List.map (fun (v: Var) -> v.Sort) vars)) parts)
                            ]))
        )
    | TSet item when symbol.Meaning.IsOutlasts ->
        Members(lambda "pair" (sortOf program item) (components program >> apply symbol))
    | TSet _ -> Members(keyed "x" symbol)
    | TMap(key, _) -> Entries(keyed "k" (keysSymbol program role declared.Name key), keyed "k" symbol)
    | TSeq _ when isFlat program -> Elements(apply (countSymbol program role declared.Name) owner, keyed "k" symbol)
    | _ -> Scalar(apply symbol owner)

/// The value of a variable before the step.
let stateOf: Program -> string -> Variable -> Term -> Value = stateBy apply

/// The environment outside any node.
let topLevel (program: Program) (log: Log) : Env =
    {
        Program = program
        Log = log
        Me = undefined Sort.Principal
        Issuer = undefined Sort.Principal
        Locals = Map.empty
        Role = None
        IsQuiet = false
        IsLater = false
        Sure = None
        Variables =
            Map
                [
                    for ghost in variablesOf program SharedRole -> ghost.Name, stateOf program SharedRole ghost no
                ]
        Read = apply
        IsRestarting = false
        Scope = []
        Path = []
    }

let assuming (condition: Term) (env: Env) : Env =
    { env with
        Path = env.Path @ [ condition ]
    }

let under (vars: Var list) (env: Env) : Env = { env with Scope = env.Scope @ vars }

let binding (locals: (string * Value) list) (env: Env) : Env =
    { env with
        Locals = List.fold (fun known (name, value) -> Map.add name value known) env.Locals locals
    }

let require (env: Env) (span: Span) (failure: string) (condition: Term) : unit =
    if not env.IsQuiet && implies (conj env.Path) condition <> yes then
        env.Log.Obligations.Add
            {
                Span = span
                Failure = failure
                Variables = env.Scope
                Path = conj env.Path
                Condition = condition
            }

/// A value that may depend on the state, the step and every enclosing bound variable.
let arbitrary (env: Env) (sort: Sort) : Term =
    unknown (env.Log.NextUnknown()) sort (List.map variable env.Scope)

/// The same, as the translation of a construct that the report should name.
let approximate (env: Env) (span: Span) (construct: string) (sort: Sort) : Term =
    env.Log.Approximations.Add { Construct = construct; Span = span }
    arbitrary env sort

/// Whether the state and the free variables determine the term, whatever the application does.
let isExact (term: Term) : bool =
    symbolsOf term
    |> List.forall (fun symbol -> not (symbol.Meaning.IsUnknown || symbol.Meaning.IsResultOf))

/// An environment in which whatever reads a statement is not exact.
let blind (env: Env) : Env =
    { env with
        IsQuiet = true
        Sure = Some(fun inner _ _ _ -> arbitrary inner Sort.Bool)
    }

/// A value of a body that grows beyond this size gets a name, so that the next statement does not copy it.
let largestValue: int = 4_000

/// The step has to be translated again, with `Log.IsCompact`. Inference does better without the names that this brings.
exception OutgrownException

/// A name for a value with case distinctions. Substituting such values into each other would multiply their cases.
///
/// The name is a further parameter of the step. If the value depends on a loop's variable, it is a new function of the enclosing
/// bound variables. Its definition then needs a quantifier, so only a compact step has those.
let named (env: Env) (hint: string) (term: Term) : Term =
    let log = env.Log

    let isParameter (var: Var) : bool =
        List.contains var log.Parameters.Value
        || log.Definitions.Exists(fun (name, _) -> name.Op = Op.Variable var)

    let hasCases () : bool =
        subterms term |> List.exists (fun part -> part.Op.IsIte || part.Op.IsChoice)

    let define (fresh: unit -> Term) : Term =
        if not (log.Definitions.Exists(fun (_, value) -> value = term)) then
            log.Definitions.Add((fresh (), term))

        fst (log.Definitions.Find(fun (_, value) -> value = term))

    if
        log.Parameters.IsSome
        && (log.IsCompact && term.Size > 12 || isFlat env.Program && hasCases ())
    then
        match List.filter (isParameter >> not) term.Free with
        | [] -> define (fun () -> variable (Var(hint, term.Sort)))
        | bound when log.IsCompact -> define (fun () -> unknown (log.NextUnknown()) term.Sort (List.map variable bound))
        | _ -> term
    else
        term

/// The node's history, if the proof speaks of it. Initial values are computed with the empty one.
let historyOf (env: Env) : Term option =
    match env.Variables.TryFind Mommie.Core.Model.Proofs.History with
    | _ when not (hasHistories env.Program) -> None
    | found -> Some(found |> Option.fold (fun _ -> termOf) emptyHistory)

/// The roles that every member of a set of this type has.
let memberRoles (program: Program) (setType: Type) (principal: Term) : Term =
    match setType with
    | TSet(TRole role)
    | TMap(TRole role, _) -> inRole program role principal
    | _ -> yes
