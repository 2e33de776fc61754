/// What the translation of one module shares, and what stands for ME, the variables and the local names at one place of it.
module Mommie.Core.Tla.Scope

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Names

/// One module under translation.
type Emission =
    {
        /// the plan of one of the MODELs for which the module stands; all of them agree on what the module reads
        Plan: Plan.Plan
        /// the name of the program's file, for the comments that say where a definition comes from
        File: string
        Names: Names
        /// record types that LIES of some MODEL restricts
        Restricted: Set<string>
        /// some MODEL says FAULTY
        FaultyChosen: bool
        /// how long sequences are, and how many records of a type stand inside one of that type, in what liars and inputs say
        Longest: int
        Deepest: int
        /// generated operators asked for so far, by key; those that are asked for are defined
        Demands: HashSet<string>
        /// the operators for the records that patterns try, by the number in their key
        Candidates: List<Definition>
        /// the names of the module that depend on the state, once it is laid out
        Changing: HashSet<string>
    }

    member e.Program = e.Plan.Program

    /// Whether some MODEL says of certain nodes alone how often an input is called.
    member e.IsCalledApart(input: string) =
        e.Program.Models
        |> List.exists (fun m -> m.InputsOf |> List.exists (fun (i, _, _) -> i = input))

    /// The name of a generated operator, which is now asked for.
    member e.Demand(key: string, preferred: string) =
        e.Demands.Add key |> ignore
        e.Names.Global("operator " + key, preferred)

/// One place.
type Scope =
    {
        Emission: Emission
        /// the role type of the NODE; None in properties and constants
        Role: string option
        /// ME
        Self: Expr
        /// variables of this node that were assigned before this place; the others are `x[self]`
        Assigned: Map<string, Expr>
        /// local names that stand for something else than themselves
        Locals: Map<string, Expr>
        /// names that the body binds in more than one block
        Reused: Set<string>
        /// ISSUER
        Issuer: Expr option
        /// for tracked record types, the set of held statements that KNOWN reads here
        Held: Map<string, Expr>
        /// in a trigger under `LIES AT MOST`: the pairs of a Byzantine node and a record type whose lies are available
        Heard: Expr option
        /// the node's history of stateful calls at this place
        History: Expr
        /// some stateful EXTERN was called before this place
        Called: bool
    }

/// The key of a program's thing in the table of names.
module Key =
    let roleSet (role: string) = "role " + role
    let constant (name: string) = "constant " + name
    let opaque (name: string) = "opaque " + name
    let func (name: string) = "function " + name
    let nodeFunction (role: string) (name: string) = "function " + role + "." + name
    let variable (role: string) (name: string) = "variable " + role + "." + name
    let transition (role: string) (name: string) = "transition " + role + "." + name
    let externName (name: string) = "extern " + name
    let property (name: string) = "property " + name
    let state (name: string) = "component " + name
    let atom (name: string) = "atom " + name

/// `x[self]` for the name of a variable or component
let at name self = At(Name name, self)

/// The TLA+ variable of a component of the state (`published Order`, `calls Client.submit`, ...); its name is decided when
/// the module is laid out.
let stateName (e: Emission) (key: string) = e.Names.Global(Key.state key, key)

/// The set of statements of a record type that honest issuers published; None where nobody publishes the type.
let published (e: Emission) (record: string) =
    if List.contains record e.Plan.Published then
        Some(Name(stateName e ("published " + record)))
    else
        None

/// Whether calls of the input wait in the state: those of an input that a temporal property names after FAIR.
let isWaitedFor (e: Emission) (input: string) =
    match e.Plan.Live with
    | Some live -> List.contains input live.Property.Fair
    | None -> false

/// The record with no fields, which TLA+ does not have.
let emptyRecord (name: string) = Record [ "empty", String name ]

/// `[f |-> a, ...]` of a record type
let makeRecord (program: Program) (name: string) (values: Expr list) =
    let record = program.FindRecord name

    if record.Fields.IsEmpty then
        emptyRecord name
    else
        Record(List.map2 (fun (f: Binder) v -> field f.Name, v) record.Fields values)

/// The role that a NODE runs in, as the TLA+ set of its principals.
let roleSet (e: Emission) (role: string) =
    let declared = e.Program.FindRole role
    Name(e.Names.Global(Key.roleSet role, declared.Set))

/// The set of all principals: the roles that are not part of another.
let principals (e: Emission) =
    Name(e.Demand("principals", "Principals"))

/// `byz`; the empty set where nobody lies.
let byz (e: Emission) =
    if e.Plan.Byzantine then Name(stateName e "byz") else Set []

/// `S \ byz`
let honestOf (e: Emission) set =
    if e.Plan.Byzantine then Infix("\\", set, byz e) else set

/// The principals of the role that are not Byzantine.
let honest (e: Emission) role = honestOf e (roleSet e role)

/// A place with nothing around it.
let outside (e: Emission) : Scope =
    {
        Emission = e
        Role = None
        Self = Name "self"
        Assigned = Map.empty
        Locals = Map.empty
        Reused = Set.empty
        Issuer = None
        Held = Map.empty
        Heard = None
        History = Tuple []
        Called = false
    }

/// Whether the issuer is a Byzantine node whose statements of the record type are not heard here. None if all are heard.
let isUnheard (s: Scope) (record: string) (issuer: Expr) : Expr option =
    s.Heard
    |> Option.map (fun heard ->
        conj
            [
                isIn issuer (byz s.Emission)
                negate (isIn (Tuple [ issuer; String record ]) heard)
            ])

/// The TLA+ of a local name.
let local (s: Scope) (name: string) =
    match Map.tryFind name s.Locals with
    | Some e -> e
    | None -> Name(s.Emission.Names.Local name)

/// Whether the variable belongs to no node. Such a ghost orders deadlines, or is a monitor's.
let isShared (e: Emission) (name: string) : bool =
    Mommie.Core.Model.Proofs.shared e.Program
    |> List.exists (fun ghost -> ghost.Name = name)

/// The current value of a variable of the local node, or of a shared ghost.
let variable (s: Scope) (name: string) =
    match Map.tryFind name s.Assigned, s.Role with
    | Some e, _ -> e
    | None, _ when name = Mommie.Core.Model.Links.longest Mommie.Core.Syntax.Tree.LinkScope.PerQueue ->
        Name(s.Emission.Demand("queue longest", "LongestQueue"))
    | None, _ when name = Mommie.Core.Model.Links.longest Mommie.Core.Syntax.Tree.LinkScope.PerVerifier ->
        Name(s.Emission.Demand("queue fullest", "MostForVerifier"))
    | None, _ when isShared s.Emission name -> Name(stateName s.Emission name)
    | None, Some role -> at (s.Emission.Names.Global(Key.variable role name, name)) s.Self
    | None, None -> invalidArg (nameof name) $"{name} is a variable of no node"

/// The current value of a principal's variable. In a body, the principal may be the node itself, which may have assigned it.
let nodeVariable (s: Scope) (role: string) (name: string) (principal: Expr) : Expr =
    let before = at (s.Emission.Names.Global(Key.variable role name, name)) principal

    match Map.tryFind name s.Assigned with
    | Some value when s.Role = Some role -> If(equal principal s.Self, value, before)
    | _ -> before

/// A step of matching: what a pattern, a generator or a condition contributes, in order.
type Clause =
    /// `\E name \in set`
    | Bind of string * Expr
    /// `LET name == e`
    | Define of string * Expr
    | Guard of Expr

/// Whether the set cannot fail. TLC evaluates all sets of one quantifier, even if the first is empty.
let private isPlain (b: Bound) : bool =
    not (contains (fun part -> part.IsApply || part.IsAt || part.IsChoose) b.Set)

/// `\E ... : ...` of the clauses: true when they can be satisfied.
let rec existsClauses (clauses: Clause list) : Expr =
    match clauses with
    | [] -> Bool true
    | Guard g :: rest -> conj [ g; existsClauses rest ]
    | Define(name, e) :: rest ->
        let inner = existsClauses rest

        if uses name inner then
            Let([ define name [] e ], inner)
        else
            inner
    | Bind(name, set) :: rest ->
        match existsClauses rest with
        | Bool true -> Infix("#", set, Set [])
        | Exists(bounds, body) when
            not (List.exists (fun (b: Bound) -> uses name b.Set) bounds)
            && not (List.exists (fun (b: Bound) -> b.Name = name) bounds)
            && List.forall isPlain bounds
            ->
            Exists(bound name set :: bounds, body)
        | inner -> Exists([ bound name set ], inner)

/// `{head : clauses}`
let rec setOfClauses (head: Expr) (clauses: Clause list) : Expr =
    match clauses with
    | [] -> Set [ head ]
    | Guard g :: rest -> If(g, setOfClauses head rest, Set [])
    | Define(name, e) :: rest ->
        let inner = setOfClauses head rest

        if uses name inner then
            Let([ define name [] e ], inner)
        else
            inner
    | Bind(name, set) :: rest ->
        // Conditions that follow directly restrict the set itself.
        let guards =
            rest
            |> List.takeWhile (fun c ->
                match c with
                | Guard _ -> true
                | Bind _
                | Define _ -> false)

        let rest = List.skip guards.Length rest

        let conditions =
            guards
            |> List.choose (fun c ->
                match c with
                | Guard g -> Some g
                | Bind _
                | Define _ -> None)

        let set =
            if conditions.IsEmpty then
                set
            else
                Filter(bound name set, conj conditions)

        match rest with
        | [] when head = Name name -> set
        | [] -> Image(head, [ bound name set ])
        | _ ->
            match setOfClauses head rest with
            | Set [ e ] -> Image(e, [ bound name set ])
            | inner -> Prefix("UNION", Image(inner, [ bound name set ]))

/// Whether a name is used by a later clause or by what follows.
let rec usedLater (name: string) (rest: Clause list) (after: Set<string>) =
    match rest with
    | [] -> after.Contains name
    | Guard g :: more -> uses name g || usedLater name more after
    | Define(n, e) :: more
    | Bind(n, e) :: more -> uses name e || (n <> name && usedLater name more after)

/// The declaration of a FUNCTION of a node.
let nodeFunction (em: Emission) (role: string) (name: string) : Mommie.Core.Model.Tree.Function =
    (Plan.nodeOf em.Plan role).Node.FindFunction name

/// The tracked record types among what is read at a node.
let trackedIn (em: Emission) (role: string) (reads: Mommie.Core.Model.Reads.Reads) : string list =
    (Plan.nodeOf em.Plan role).Tracked
    |> List.filter (Mommie.Core.Model.Reads.known reads).Contains

/// A place in the source, as comments give it.
let where (e: Emission) (span: Span) : string =
    $"{defaultArg (Span.otherFile e.Program.Heading span.File) e.File}:{span.StartLine}"
