/// The variables that hold citations, as `Semantics.Citations` defines them. A citation is `[to, via, stm]`: its receiver, the
/// published statement that carries it, and the cited statement as the receiver would hold it.
module Mommie.Core.Tla.Cited

open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Names
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Runs

/// The variables of the citations of one record type by another.
type Variables =
    {
        Carrier: string
        Record: string
        /// whether a receiver may retire the type; only then are there `attached` and `spent`
        IsRevocable: bool
    }

    /// The key of the variable "cited", "attached" or "spent".
    member this.Key(kind: string) : string = $"{kind} {this.Carrier} {this.Record}"

    /// The kinds of variables that are present, each with its meaning.
    member this.Kinds: (string * string) list =
        [
            "cited", $"the {this.Record} statements that are promised along with a {this.Carrier}"
            if this.IsRevocable then
                "attached", $"the {this.Record} statements that a {this.Carrier} has cited so far"
                "spent", "those of them that their receiver has retired"
        ]

    /// The keys of the variables that are present.
    member this.Keys: string list = this.Kinds |> List.map (fst >> this.Key)

/// The variables of all citations that are state.
let all (e: Emission) : Variables list =
    [
        for live in Option.toList e.Plan.Live do
            for carrier, record in live.Cite.Pairs do
                {
                    Carrier = carrier
                    Record = record
                    IsRevocable = live.Cite.Revocable.Contains record
                }
    ]

/// The variables of the citations that statements of a type carry.
let carriedBy (e: Emission) (carrier: string) : Variables list =
    all e |> List.filter (fun v -> v.Carrier = carrier)

/// The variables of the citations of a type.
let ofRecord (e: Emission) (record: string) : Variables list =
    all e |> List.filter (fun v -> v.Record = record)

/// The citations of a set whose carrier satisfies the condition.
let whereCarrier (e: Emission) (condition: Expr -> Expr) (citations: Expr) : Expr =
    let name = e.Names.Fresh "citation"
    Filter(bound name citations, condition (Field(Name name, "via")))

/// Changes a variable in the course of a body.
let change (key: string) (how: Expr -> Expr) (r: Run) : Run =
    { r with
        Pool = r.Pool.Add(key, how (pool r.Scope.Emission r key))
    }

/// A held statement in the form that it has at a verifier.
let asVerifier (held: Expr) : Expr =
    Except(held, [ PathField "mine", Bool true ])

/// The statements of a type that citations promise to the principal, as it would hold them.
let promisedTo (e: Emission) (record: string) (principal: Expr) : Expr =
    if (ofRecord e record).IsEmpty then
        Set []
    else
        Apply(e.Demand("cited " + record, "Cited" + legal record), [ principal ])

/// The forms in which those statements may arrive: the issuer of a lie may also have made the receiver a verifier.
let offeredTo (e: Emission) (record: string) (principal: Expr) : Expr =
    match promisedTo e record principal with
    | Apply _ as cited when e.Plan.Live.Value.Retire.Strict.ContainsKey record ->
        let name = e.Names.Fresh "lie"
        let lies = Filter(bound name cited, Selectors.isLie e (Name name))
        union cited (Image(asVerifier (Name name), [ bound name lies ]))
    | cited -> cited

/// Forgets the citations of the statements that the node retires, if it has published them.
let forget (carrier: string) (retiring: Expr) (r: Run) : Run =
    let em = r.Scope.Emission

    let stays (via: Expr) : Expr =
        disj [ negate (equal (Field(via, "by")) r.Scope.Self); negate (isIn via retiring) ]

    (r, carriedBy em carrier |> List.collect _.Keys)
    ||> List.fold (fun r key -> change key (whereCarrier em stays) r)

/// Ends the citations to the node whose statement it retires.
let spend (record: string) (isRetired: Expr -> Expr) (r: Run) : Run =
    let em = r.Scope.Emission

    (r, ofRecord em record)
    ||> List.fold (fun r v ->
        let lost, name = em.Names.Fresh "lost", em.Names.Fresh "citation"

        let isLost =
            conj
                [
                    equal (Field(Name name, "to")) r.Scope.Self
                    isRetired (Field(Name name, "stm"))
                ]

        r
        |> add (Defined(lost, Filter(bound name (pool em r (v.Key "attached")), isLost)))
        |> change (v.Key "spent") (fun spent -> union spent (Name lost))
        |> change (v.Key "cited") (fun cited -> Infix("\\", cited, Name lost)))
