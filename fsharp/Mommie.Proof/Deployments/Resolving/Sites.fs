/// Every PUBLISH of a program, with the principals that it can concern as formulas over an issuer.
///
/// A slot's expression is translated exactly where that is possible; what it reads from the node's state becomes a constant or
/// a predicate of which only the type is known. The same expression becomes the same symbol, so that "every verifier is an
/// auditor of what is cited" can be seen to hold where both slots name one set.
module Mommie.Proof.Sites

open System.Runtime.CompilerServices
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Proof.Smt

/// A set of principals as an obligation sees it.
type SetShape =
    | NoPrincipal
    | EveryPrincipal
    | RoleMembers of string
    | Single of Term
    /// a predicate symbol
    | Unknown of string
    | UnionOf of SetShape * SetShape
    | IntersectionOf of SetShape * SetShape
    | DifferenceOf of SetShape * SetShape

/// A symbol that a slot needs, with the role that its values are known to have.
type SlotSymbol =
    {
        Symbol: string
        Role: string option
        /// whether its values are certainly members of roles: nobody TRUSTED is among them
        IsOfRoles: bool
        IsPredicate: bool
        /// its expression, if the issuer and the constants decide its value
        Fixed: Expr option
        /// how the program writes it, for comments
        Text: string
        /// how an attack shows it
        Shown: string
    }

/// What a citation asks of the auditors of what is cited.
type CitedAuditors =
    | CitedBy of SetShape
    | CitedUniversally
    | CitedByNobody

/// A pattern after CITING.
type Citing =
    {
        Record: string
        Auditors: CitedAuditors
        Span: Span
    }

/// One PUBLISH.
type Site =
    {
        Number: int
        /// the role of the issuer, by its type name
        Role: string
        Transition: string
        Record: string
        Verifiers: SetShape
        Auditors: SetShape
        /// what holds whenever this PUBLISH runs, and depends on ME and constants alone
        Conditions: Expr list
        Symbols: SlotSymbol list
        Citing: Citing list
        /// whose statements the UNTIL asks for; None without an UNTIL
        Until: SetShape option
        /// the symbols of `Until` that no slot needs
        UntilSymbols: SlotSymbol list
        /// whether only the case is meant in which the issuer is the sole verifier
        IsSelfVerified: bool
        /// the site as receivers can test it (INTAKE), if that admits more principals than its slots do
        AtIntake: Site option
        Span: Span
    }

/// The symbol of a constant of the program.
let constantSymbol (name: string) = symbol ("const." + name)

/// The symbol of a principal that the deployment names.
let atomSymbol (name: string) = symbol ("p." + name)

/// The predicate of a role.
let roleSymbol (name: string) = symbol ("role." + name)

/// The issuer's symbol.
let issuerSymbol = "i"

/// Whether a set has a member at all as far as its form tells.
let rec isEmpty (s: SetShape) =
    match s with
    | NoPrincipal -> true
    | UnionOf(a, b) -> isEmpty a && isEmpty b
    | IntersectionOf(a, b) -> isEmpty a || isEmpty b
    | DifferenceOf(a, _) -> isEmpty a
    | EveryPrincipal
    | RoleMembers _
    | Single _
    | Unknown _ -> false

/// That a principal is in the set.
let rec memberOf (s: SetShape) (p: Term) : Formula =
    match s with
    | NoPrincipal -> False
    | EveryPrincipal -> True
    | RoleMembers r -> Atom(roleSymbol r, [ p ])
    | Single t -> Same(p, t)
    | Unknown predicate -> Atom(predicate, [ p ])
    | UnionOf(a, b) -> disj [ memberOf a p; memberOf b p ]
    | IntersectionOf(a, b) -> conj [ memberOf a p; memberOf b p ]
    | DifferenceOf(a, b) -> conj [ memberOf a p; neg (memberOf b p) ]

let private roleOf (t: Type) =
    match t with
    | TRole r
    | TSet(TRole r) -> Some r
    | _ -> None

/// The names of slots that INTAKE does not bound at all.
[<Literal>]
let private AnyVerifiers: string = "any-verifiers"

[<Literal>]
let private AnyAuditors: string = "any-auditors"

/// Translates the slots of one PUBLISH. Symbols are handed out in the order of first use.
type private Slots(program: Program, names: Map<string, bool>) =
    let known = ResizeArray<Expr * SlotSymbol>()

    let symbolFor (e: Expr) isPredicate =
        match known |> Seq.tryFind (fun (x, _) -> x = e) with
        | Some(_, s) -> s.Symbol
        | None ->
            let text =
                match e.Node with
                | Local n
                | Variable n -> n
                | Constant n -> n
                | Field({ Node = Local n }, f, _) -> n + "." + f
                | _ -> (if isPredicate then "set" else "principal") + string (known.Count + 1)

            let taken = known |> Seq.exists (fun (_, s) -> s.Text = text)

            let text =
                if taken then
                    text + "." + string (known.Count + 1)
                else
                    text

            let s =
                {
                    Symbol = symbol ("slot." + text)
                    Role = roleOf e.Type
                    IsOfRoles = Publications.isOfRoles names e
                    IsPredicate = isPredicate
                    Fixed = Some e |> Option.filter (Publications.isFixed program)
                    Text = text
                    Shown =
                        match e.Node with
                        | Local(AnyVerifiers | AnyAuditors) -> "_"
                        | _ -> Show.expr program e
                }

            known.Add(e, s)
            s.Symbol

    member _.Symbols = known |> Seq.map snd |> List.ofSeq

    member _.Principal(e: Expr) : Term =
        match e.Node with
        | Me -> issuerSymbol
        | Constant c -> constantSymbol c
        | _ -> symbolFor e false

    member this.Set(e: Expr) : SetShape =
        match e.Type, e.Node with
        | _, NoOneSet -> NoPrincipal
        | _ when Intake.mayBeAnyone e -> EveryPrincipal
        | _, RoleSet r -> RoleMembers r
        | _, SetLiteral es ->
            es
            |> List.map (fun x -> Single(this.Principal x))
            |> List.fold (fun a b -> if a = NoPrincipal then b else UnionOf(a, b)) NoPrincipal
        | _, Binary(BinaryOp.Union, a, b) -> UnionOf(this.Set a, this.Set b)
        | _, Binary(BinaryOp.Intersect, a, b) -> IntersectionOf(this.Set a, this.Set b)
        | _, Binary(BinaryOp.Minus, a, b) -> DifferenceOf(this.Set a, this.Set b)
        | (TRole _ | TPrincipal), _ -> Single(this.Principal e)
        // A constant set has the symbol by which selectors name it too.
        | _, Constant c -> Unknown(constantSymbol c)
        | _ -> Unknown(symbolFor e true)

    member this.Citations(c: Citation) : Citing list =
        match c with
        | CiteForall(_, c) -> this.Citations c
        | CitePattern p ->
            let auditors =
                match p.Auditor with
                | NoAuditor -> CitedByNobody
                | AllAuditors e -> CitedBy(this.Set e)
                | UniversallyAuditable -> CitedUniversally

            [
                {
                    Record = p.Record
                    Auditors = auditors
                    Span = p.Span
                }
            ]

let private withSlots (program: Program) (publication: Publications.Publication) : Site =
    let p = publication.Publish
    let slots = Slots(program, publication.Names)
    let verifiers = slots.Set p.Verifiers
    let auditors = slots.Set p.Auditors
    let citing = p.Citing |> List.collect slots.Citations
    let symbols = slots.Symbols

    let until =
        p.Until
        |> Option.map (fun u ->
            match u.Issuer with
            | AnyIssuer -> EveryPrincipal
            | ThePrincipal e
            | OneOf(_, e)
            | AtLeast(_, e, _)
            | ExactlyMany(_, e, _)
            | AllOf e -> slots.Set e)

    {
        Number = p.Site
        Role = publication.Role
        Transition = publication.Transition
        Record = p.RecordType
        Verifiers = verifiers
        Auditors = auditors
        Conditions = Publications.fixedConditions program publication
        Symbols = symbols
        Citing = citing
        Until = until
        UntilSymbols = List.skip (List.length symbols) slots.Symbols
        IsSelfVerified = false
        AtIntake = None
        Span = p.Span
    }

let private site (program: Program) (publication: Publications.Publication) : Site =
    let widened (name: string) (slot: Expr) : Expr =
        Intake.bound program publication slot
        |> Option.defaultValue (Mommie.Core.Model.Build.make (TSet TPrincipal) (Local name))

    let p = publication.Publish

    let atIntake () : Site =
        withSlots
            program
            { publication with
                Names = Map.empty
                Publish =
                    { p with
                        Verifiers = widened AnyVerifiers p.Verifiers
                        Auditors = widened AnyAuditors p.Auditors
                    }
            }

    { withSlots program publication with
        AtIntake =
            if Intake.isTight program publication then
                None
            else
                Some(atIntake ())
    }

/// The site for claims about what receivers can be made to accept.
let atIntake (site: Site) : Site = defaultArg site.AtIntake site

let private known = ConditionalWeakTable<Program, Site list>()

/// All sites, by node, then in the order of the source. A PUBLISH in a procedure has one site for each place that calls it.
let ofProgram (program: Program) : Site list =
    known.GetValue(program, fun p -> Publications.ofProgram p |> List.map (site p))

/// The declaration of the record that a site publishes.
let recordOf (program: Program) (site: Site) : Record = program.FindRecord site.Record

/// The sites whose CITING names a record type.
let citing (program: Program) (record: string) : Site list =
    ofProgram program
    |> List.filter (fun site -> site.Citing |> List.exists (fun c -> c.Record = record))
