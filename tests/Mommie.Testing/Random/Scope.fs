/// The state of the generator: its random choices, the declarations, and the names in scope.
module internal Mommie.Testing.Random.Scope

open System
open System.Collections.Generic
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Testing.Random.Constructs

/// A name with its type.
type Named = string * Type

/// A function, procedure, port or record.
type Signature =
    {
        Name: string
        Parameters: Named list
        Result: Type
    }

/// A role and its members in the MODEL.
type Role =
    {
        Name: string
        Set: string
        Members: string list
        Parent: string option
    }

/// A DEADLINE.
type Timed =
    {
        /// the role of its NODE
        Holder: string
        Handle: string
        /// the DURATION that most bodies set it to
        Usual: string
    }

/// A request from the nodes of one role to those of another, or of the same.
type Exchange =
    {
        Sender: string
        Receiver: string
        IsAnswered: bool
    }

/// The features of a program, and what it declares for them.
type Provisions =
    {
        Features: Set<Feature>
        /// a record type whose values name their parents, so that EXTENDS applies
        Chain: Type option
        /// the MODEL's value of STAKE
        Stakes: (string * int) list
        /// the record types of the program's `(A | B)`
        Union: string list
        /// the record types that RELAY and GOSSIP forward
        Relayed: string list
        /// the auditors of all statements of those types
        Audience: Role list
        Gossips: bool
        Deadlines: Timed list
        /// the DURATIONs of those, shortest first if the ASSUMEs order them
        Ladder: string list
        Exchange: Exchange option
        /// whether the MODEL has LOSSES
        Loses: bool
        /// the types of each LINK, and whether it is ordered
        Links: (Signature list * bool) list
        /// the ENUMs with fields. The first is the one that nodes pass around, and may hold the others.
        Sums: Type list
    }

/// Those of a program without features.
let noExtras: Provisions =
    {
        Features = Set.empty
        Chain = None
        Stakes = []
        Union = []
        Relayed = []
        Audience = []
        Gossips = false
        Deadlines = []
        Ladder = []
        Exchange = None
        Loses = false
        Links = []
        Sums = []
    }

/// What the program declares.
type Schema =
    {
        Roles: Role list
        Records: Signature list
        /// the scalar types that this program uses, repeated by weight
        Scalars: Type list
        /// types that this program passes around on purpose: nodes receive and store their values
        Favoured: Type list
        Constants: Named list
        Pure: Signature list
        Reads: Signature list
        Stateful: Signature list
        /// the variables of each NODE, by role
        Nodes: (string * Named list) list
        Extras: Provisions
    }

    /// Whether the program has the feature.
    member this.Has(feature: Feature) : bool = this.Extras.Features.Contains feature

    /// Whether the program has deadlines or losses.
    member this.IsTimed: bool = not this.Extras.Deadlines.IsEmpty || this.Extras.Loses

    /// Whether the program has what the construct needs.
    member this.Allows(construct: Construct) : bool =
        featureOf construct |> Option.forall this.Has

/// The constant that weighs principals.
let stake: string = "STAKE"

/// The program's only enum without fields.
let colour: Type = TEnum "Colour"

/// An opaque type whose values the MODEL lists.
let token: Type = TOpaque "Token"

/// An opaque type that only EXTERNs return.
let digest: Type = TOpaque "Digest"

/// A construct that must be generated in a position: directly, or in a pattern that stands there.
type Focus =
    {
        Construct: Construct
        Position: Position
        /// the part of that pattern
        Part: Position option
    }

/// The seeded choices for one program. Each program favours some constructs and omits others (swarm testing), so that
/// rare combinations occur together.
[<Sealed>]
type Choices(seed: int) =
    let random = Random seed
    let tastes = Dictionary<obj, int>()
    let mutable names = 0

    let risks: HashSet<ErrorKind> =
        let isReckless = random.Next 4 = 0

        // The error of a feature takes no draw, which would change the programs without it.
        every<ErrorKind>()
        |> List.filter (fun kind ->
            if kind.IsEqualSortKeys then seed % 7 = 0
            elif kind.IsNoSoleExtreme then seed % 17 < 4
            else not kind.IsOtherCase && isReckless && random.Next 3 = 0)
        |> HashSet

    /// Goals that are still to be generated.
    member val Pending: List<Focus> = List()

    /// Whether to leave an operation unguarded that can fail in this way.
    member _.Risks(kind: ErrorKind) : bool =
        risks.Contains kind && random.Next 100 < 60

    /// Whether `Risks` is ever true for this kind.
    member _.MayRisk(kind: ErrorKind) : bool = risks.Contains kind

    /// Whether claims read the OUTPUT.
    member val ReadsOutputs: bool = seed % 4 = 3

    /// Whether they read its order too. Nothing is then emitted in a loop, or in a PROCEDURE that one may call.
    member val OrdersOutputs: bool = seed % 8 = 7

    /// Whether an ASSERT may fail.
    member val Asserts: bool = random.Next 10 = 0

    /// A number from 0 to `bound - 1`.
    member _.Below(bound: int) : int = random.Next bound

    /// True with this probability.
    member _.Chance(percent: int) : bool = random.Next 100 < percent

    /// One of the items.
    member _.Pick(items: 'a list) : 'a = items[random.Next items.Length]

    /// One of the items, if there is any.
    member this.TryPick(items: 'a list) : 'a option =
        if items.IsEmpty then None else Some(this.Pick items)

    /// One of the items, in proportion to its weight.
    member _.Weighted(items: (int * 'a) list) : 'a =
        let rec find (left: int) (rest: (int * 'a) list) : 'a =
            match rest with
            | (weight, _) :: more when left >= weight -> find (left - weight) more
            | _ -> snd rest.Head

        find (random.Next(List.sumBy fst items)) items

    /// This program's multiplier for the weight of a construct.
    member this.Taste(construct: obj) : int =
        if not (tastes.ContainsKey construct) then
            tastes[construct] <- this.Pick [ 0; 1; 1; 2; 6 ]

        tastes[construct]

    /// True with this probability, times the taste. The order of the two draws is spelled out, because the optimizer swaps them in
    /// `Chance(percent * Taste construct)`, and a seed's program would depend on the build.
    member this.Fancies(percent: int, construct: obj) : bool =
        let roll = random.Next 100
        roll < percent * this.Taste construct

    /// A name that is used nowhere else.
    member _.Fresh(prefix: string) : string =
        names <- names + 1
        prefix + string names

    /// Whether a pending goal is in one of the positions.
    member this.Awaits(positions: Position list) : bool =
        this.Pending.Exists(fun focus -> List.contains focus.Position positions)

    /// Takes the first pending goal that fits.
    member this.Take(fits: Focus -> bool) : Focus option =
        let found = Seq.tryFind fits this.Pending
        found |> Option.iter (this.Pending.Remove >> ignore)
        found

/// What an expression or statement may use.
type Scope =
    {
        Choices: Choices
        Schema: Schema
        Rights: Set<Right>
        /// the enclosing positions, innermost first
        Within: Position list
        /// innermost first
        Locals: Named list
        /// repeated by weight
        Variables: Named list
        Role: string
        Issuer: Type option
        Functions: Signature list
        NodeFunctions: Signature list
        /// FUNCTIONs that call no EXTERN, for where that is forbidden
        Closed: Signature list
    }

    /// Whether the scope has the right.
    member this.May(right: Right) : bool = this.Rights.Contains right

    /// The DEADLINEs of its NODE.
    member this.Deadlines: Timed list =
        this.Schema.Extras.Deadlines |> List.filter (fun d -> d.Holder = this.Role)

/// `PASSED(node.d)` for each DEADLINE of the node's type.
let passedAt (schema: Schema) (node: string, t: Type) : string list =
    [
        for d in schema.Extras.Deadlines do
            if t = TRole d.Holder then
                $"PASSED({node}.{d.Handle})"
    ]

/// The scope of a position, with the names of the given one.
let enter (position: Position) (scope: Scope) : Scope =
    { scope with
        Rights = rights position
        Within = position :: scope.Within
    }

/// The scope with more local names.
let bind (names: Named list) (scope: Scope) : Scope =
    { scope with
        Locals = names @ scope.Locals
    }

/// The fields of a record or of its univalent part; none for other types.
let fieldsOf (schema: Schema) (t: Type) : Named list =
    let declared (name: string) : Named list =
        (schema.Records |> List.find (fun r -> r.Name = name)).Parameters

    match t with
    | TRecord name -> declared name
    | TPart(name, kept) -> declared name |> List.filter (fun (field, _) -> List.contains field kept)
    | _ -> []

/// The role of this name.
let roleOf (schema: Schema) (name: string) : Role =
    schema.Roles |> List.find (fun r -> r.Name = name)

/// Whether a field of this type holds digests of its own record.
let isLink (owner: Type) (field: Type) : bool =
    field = TOption(TDigest owner) || field = TSet(TDigest owner)

/// The auditors of the relayed types, as an expression.
let audienceOf (schema: Schema) : string =
    schema.Extras.Audience |> List.map _.Set |> String.concat " UNION "

/// Whether the scope can build a value of the type.
let rec canBuild (scope: Scope) (t: Type) : bool =
    match t with
    | TPart _
    | TBottom -> false
    | TRecord _ ->
        fieldsOf scope.Schema t
        |> List.forall (fun (_, field) -> field = TOption t || isLink t field || canBuild scope field)
    | TSet inner
    | TSeq inner
    | TDigest inner
    | TOption inner -> canBuild scope inner
    | TMap(key, value) -> canBuild scope key && canBuild scope value
    | TTuple items -> List.forall (canBuild scope) items
    | TSum(_, cases) -> cases |> List.exists (_.Types >> List.forall (canBuild scope))
    | TOpaque _ -> t = token || scope.May Right.Pure
    | TBool
    | TInt
    | TString
    | TPrincipal
    | TRole _
    | TEnum _ -> true

/// The cases of an ENUM, with or without fields.
let casesOf (t: Type) : Case list =
    if t = colour then
        [ for label in [ "Red"; "Blue" ] -> { Label = label; Payload = [] } ]
    else
        Cases.all t

/// A random type over these scalars.
let typeOver (choices: Choices) (scalars: Type list) (compoundPercent: int) : Type =
    let scalar () : Type = choices.Pick scalars

    if choices.Chance compoundPercent then
        choices.Weighted
            [
                4, TSet(scalar ())
                2, TOption(scalar ())
                1, TSeq(scalar ())
                1, TMap(scalar (), scalar ())
                1, TTuple [ scalar (); scalar () ]
            ]
    else
        scalar ()

/// Applies a name to arguments.
let call (name: string) (arguments: string list) : string =
    $"""{name}({String.concat ", " arguments})"""

/// A parameter list.
let parameters (names: Named list) : string list =
    names |> List.map (fun (name, t) -> $"{show t} {name}")
