/// Record types of which Byzantine nodes can invent nothing, because of LIES or because a field has no values.
///
/// Only conditions on fields whose universe is the same in every state are tested, so a finding is certain.
module internal Mommie.Checking.Search.EmptyLies

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Evaluate
open Mommie.Core.Semantics.Start
open Mommie.Checking
open Mommie.Checking.Result

/// With more combinations of field values than this, nothing is claimed.
let private maxCandidates: int64 = 200_000L

/// Whether the lies of a type are the same in every state: publications and EXTERN results add none.
let rec private isFixed (world: World) (enclosing: Set<string>) (t: Type) : bool =
    match t with
    | TBool
    | TInt
    | TString
    | TPrincipal
    | TRole _
    | TEnum _
    | TBottom -> true
    | TOpaque name -> (Mommie.Core.Semantics.Universe.fixedValues world name).IsSome
    | TDigest _ when world.ReturnedAt.ContainsKey(show t) -> false
    | TDigest item
    | TSet item
    | TSeq item
    | TOption item -> isFixed world enclosing item
    | TMap(key, value) -> isFixed world enclosing key && isFixed world enclosing value
    | TTuple items -> List.forall (isFixed world enclosing) items
    | TSum(_, cases) -> cases |> List.forall (_.Types >> List.forall (isFixed world enclosing))
    | TRecord name
    | TPart(name, _) ->
        enclosing.Contains name
        || (not (List.contains name world.Plan.Published)
            && world.Records[name].Fields
               |> List.forall (fun f -> isFixed world (enclosing.Add name) f.Type))

let private conjuncts (lies: LieRestriction) : Expr list =
    List.collect Walk.conjuncts lies.Conditions

let private reads (lies: LieRestriction) (field: int) (condition: Expr) : bool =
    Walk.fieldsRead lies.Binder.Name condition &&& (1L <<< field) <> 0L

/// Whether a record may satisfy the conditions. An undefined one may be protected by a condition that is not among them.
let private mayAdmit (started: Started) (state: State) (lies: LieRestriction) (conditions: Expr list) : Value -> bool =
    let scope = Scope None
    let slot = scope.Slot lies.Binder.Name
    let codes = List.map (started.Compiler.Expr scope) conditions
    let ctx = context started
    ctx.State <- Plain state
    ctx.Frame <- Array.zeroCreate scope.Size

    fun candidate ->
        ctx.Frame[slot] <- candidate

        try
            codes |> List.forall (fun code -> isTrue (code ctx))
        with NoValue _ ->
            true

let rec private combinations (choices: Value[] list) : Value list seq =
    match choices with
    | [] -> Seq.singleton []
    | first :: rest ->
        combinations rest
        |> Seq.collect (fun tail -> first |> Seq.map (fun head -> head :: tail))

let private admitsNothing
    (allowance: Budgets.Allowance)
    (started: Started)
    (state: State)
    (lies: LieRestriction)
    : bool =
    let fields = List.indexed started.World.Records[lies.Record].Fields

    let varying =
        fields
        |> List.filter (fun (_, f) -> not (isFixed started.World Set.empty f.Type))

    let conditions =
        conjuncts lies
        |> List.filter (fun c -> not (varying |> List.exists (fun (i, _) -> reads lies i c)))

    let values (field: int) : Value[] =
        if List.exists (reads lies field) conditions then
            started.Liar.Field(Plain state, lies.Record, field)
        else
            [| nil |]

    let isAdmitted = mayAdmit started state lies conditions

    let giveUp () : bool =
        allowance.RanOut "MOM4021"
        false

    try
        combinations (List.map (fst >> values) fields)
        |> Seq.indexed
        |> Seq.forall (fun (n, items) ->
            if int64 n >= allowance.Of maxCandidates then
                giveUp ()
            else
                not (isAdmitted (record lies.Record (Array.ofList items))))
    with
    | TooLarge _ -> giveUp ()
    | NoValue _ -> false

let private initialState (started: Started) (placement: Value * Value) : State option =
    let found: State option ref = ref None

    initial started [ placement ] (fun state ->
        found.Value <- Some(Array.copy state)
        raise Enough)

    found.Value

let private finding (lies: LieRestriction) : Unmet =
    {
        Property = "LIES"
        Kind = UnmetKind.Lies
        Text = lies.Record
        Span = lies.Binder.Span
        Scope = lies.Binder.Span
    }

/// A type without any value in this MODEL that a lie of the given type needs. None is certain for a record that may be repeated.
let rec private missingType (world: World) (enclosing: string list) (t: Type) : Type option =
    match t with
    | TString when world.Strings.Length = 0 -> Some t
    | TInt when world.Ints.Length = 0 -> Some t
    | TRole role when world.Roles[role].Items.Length = 0 -> Some t
    | TOpaque name when Mommie.Core.Semantics.Universe.fixedValues world name = Some [||] -> Some t
    | TTuple items -> List.tryPick (missingType world enclosing) items
    | TSum(_, cases) ->
        let missing =
            cases |> List.choose (_.Types >> List.tryPick (missingType world enclosing))

        if missing.Length = cases.Length then
            Some missing.Head
        else
            None
    | TRecord name when not enclosing.IsEmpty && List.contains name world.Plan.Published -> None
    | TRecord name when List.contains name enclosing -> Some t
    | TRecord name ->
        world.Records[name].Fields
        |> List.tryPick (_.Type >> missingType world (name :: enclosing))
    | _ -> None

let private uninhabited (world: World) (record: string) : Unmet option =
    missingType world [] (TRecord record)
    |> Option.map (fun t ->
        {
            Property = "LIES"
            Kind = UnmetKind.NoValues(show t)
            Text = record
            Span = world.Records[record].Span
            Scope = world.Records[record].Span
        })

/// The cases inside these records that no lie can have, although the records have other lies.
let private uninhabitedCases (world: World) (records: string list) : Unmet list =
    [
        for t in
            records
            |> List.collect (TRecord >> Mommie.Core.Semantics.Restrictions.typesIn world.Program)
            |> List.distinct do
            for case in Cases.all t do
                for missing in Option.toList (List.tryPick (missingType world [ show t ]) case.Types) do
                    let declared = (world.Program.FindEnum(show t)).Span

                    {
                        Property = "LIES"
                        Kind = UnmetKind.NoValues(show missing)
                        Text = case.Label
                        Span = declared
                        Scope = declared
                    }
    ]

/// The findings for a MODEL with these placements of faults. `WHERE FALSE` is taken as intended while another record type can still be invented.
let find (allowance: Budgets.Allowance) (started: Started) (placements: (Value * Value) list) : Unmet list =
    let world = started.World

    let empty: LieRestriction list =
        placements
        |> List.tryFind (fun (byzantine, _) -> byzantine.Items.Length > 0 && not world.Model.Lies.IsEmpty)
        |> Option.bind (initialState started)
        |> Option.map (fun state -> List.filter (admitsNothing allowance started state) world.Model.Lies)
        |> Option.defaultValue []

    let others = world.Plan.Looked |> List.except [ for lies in empty -> lies.Record ]

    let invented =
        if placements |> List.exists (fun (byzantine, _) -> byzantine.Items.Length > 0) then
            others
        else
            []

    let impossible = List.choose (uninhabited world) invented

    let canInventOthers = others.Length > impossible.Length

    let isIntended (lies: LieRestriction) : bool =
        canInventOthers
        && conjuncts lies |> List.exists (fun c -> c.Node = BoolLiteral false)

    (empty |> List.filter (isIntended >> not) |> List.map finding)
    @ impossible
    @ uninhabitedCases world (invented |> List.except [ for u in impossible -> u.Text ])
