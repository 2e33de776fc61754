/// The candidates of a pattern, whether it has one type or several. Each type of `(A | B)` is read exactly as a pattern over it alone
/// would read it, and the pattern's conditions and quorum then apply to what it sees of those statements.
module internal Mommie.Core.Semantics.Viewing

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Evaluate
open Mommie.Core.Semantics.Candidate
open Mommie.Core.Semantics.Conditions
open Mommie.Core.Semantics.Statements
open Mommie.Core.Semantics.Lies

/// The request for each type of the pattern.
let parts (request: Request) : Request list =
    [
        for part, (source, useOf) in List.zip (Views.parts request.Pattern) request.Ways ->
            { request with
                Pattern = part
                Source = source
                Use = useOf
                Ways = [ source, useOf ]
                IsRetirable = request.Compiler.World.Retires.Contains part.Record
            }
    ]

/// Whether the pattern would read all that is available, lies included, but for the reductions that are off.
let isUnreduced (request: Request) : bool =
    let reductions = request.Compiler.World.Plan.Reductions

    let isReadPositively (node: Node) : bool =
        let ofInit, ofTransitions = Polarity.ofNode node

        ofInit @ List.collect snd ofTransitions
        |> List.forall (fun look -> look.Pattern.Record <> request.Pattern.Record || look.Sense.IsPositive)

    match request.Source with
    | Source.Available
    | Source.Retirable -> not (reductions.Contains Plan.Reduction.Lies)
    | Source.Held ->
        not (reductions.Contains Plan.Reduction.Deliver)
        && isReadPositively request.Scope.Node.Value.Node
    | Source.Published -> false

/// The fields of the view, by index, whose values in a lie can make a difference to a match.
let private isShown (request: Request) (field: int) : bool =
    let p = request.Pattern

    let isRead (b: Binder) : bool =
        Walk.patternExprs p
        |> List.exists (fun e -> (Walk.fieldsRead b.Name e >>> field) &&& 1L = 1L)

    match p.Fields[field] with
    | _ when not p.Is.IsEmpty -> true
    | Multivalent -> Option.exists isRead p.Binder
    | Univalent -> p.Binder.IsSome || p.Issuer.IsAtLeast || p.Issuer.IsExactlyMany
    | Equals _
    | MultivalentBind _
    | MultivalentSame _ -> true

/// One type of `(A | B)`.
[<Sealed>]
type private Lens(whole: Request, conditions: Conditions, original: Original, part: Request) =
    let world = whole.Compiler.World
    let shared = Array.ofList original.ViewedAt
    let kind = Viewed.kindOf world original
    let see = Viewed.through world whole.Pattern.Record original
    let statements = Statements(part, conditions)
    let lies = Lies(part, conditions)
    let isAwaitable = isUnreduced part
    let anything = lazy (Lying.compile whole.Compiler whole.Scope None [] [] [] [])

    // Of a lie that is kept, or that may have been retired, every field matters.
    let shown: int64 =
        if part.Use = Use.Keep || part.IsRetirable then
            -1L
        else
            Array.indexed shared
            |> Array.sumBy (fun (field, at) -> if isShown whole field then 1L <<< at else 0L)

    let seen (next: Candidate -> bool) (c: Candidate) : bool = next { c with Value = see c.Stated }

    /// Searches among the records of this type that the view sees with these fields.
    let having (fields: struct (int * Value)[]) (search: struct (int * Value)[] -> bool) : bool =
        let own, kinds =
            fields |> Array.partition (fun (struct (i, _)) -> i < shared.Length)

        kinds |> Array.forall (fun (struct (_, v)) -> Value.Same(v, kind))
        && search (own |> Array.map (fun (struct (i, v)) -> struct (shared[i], v)))

    member _.Record: string = original.Viewed
    member _.Lies: Lies = lies

    member _.EachStatement
        (ctx: Context, issuers: Value, auditors: Value, fields: struct (int * Value)[], next: Candidate -> bool)
        : bool =
        having fields (fun own -> statements.Each(ctx, issuers, auditors, own, seen next))

    /// The pattern's conditions are written for the view, so the caller tests them on each candidate.
    member _.EachLie
        (
            ctx: Context,
            liar: Value,
            auditors: Value,
            fields: struct (int * Value)[],
            watch: Wanting.Watch option,
            next: Candidate -> bool
        ) : bool =
        let tell (said: Value) : bool =
            lies.Told(ctx, liar, said, auditors, seen next)

        let repeats (said: Value) : bool =
            watch |> Option.iter _.Pass()
            tell said

        // Without the reductions lies are statements, and the caller asks which could yet arrive.
        (isAwaitable
         || Array.exists (fun l -> Value.Same(l, liar)) (lies.Liars(ctx, absent)))
        && having fields (fun own ->
            ctx.Liar.Published(ctx.State, original.Viewed, withFields own)
            |> Array.exists (fun said -> not (ctx.Liar.Invents(ctx.State, original.Viewed, said)) && repeats said)
            || Lying.search ctx (whole.ExtentIn ctx) original.Viewed anything.Value liar own shown tell)

let private lensesOf (request: Request) (conditions: Conditions) : Lens[] =
    Seq.zip request.Pattern.Originals (parts request)
    |> Seq.map (fun (original, part) -> Lens(request, conditions, original, part))
    |> Array.ofSeq

/// The `Statements` of all the types of a pattern.
[<Sealed>]
type AllStatements(request: Request, conditions: Conditions) =
    let lenses = lensesOf request conditions
    let first = Statements((parts request).Head, conditions)

    member _.Each
        (ctx: Context, issuers: Value, auditors: Value, fields: struct (int * Value)[], next: Candidate -> bool)
        : bool =
        if lenses.Length = 0 then
            first.Each(ctx, issuers, auditors, fields, next)
        else
            lenses
            |> Array.exists (fun lens -> lens.EachStatement(ctx, issuers, auditors, fields, next))

/// The `Lies` of all the types of a pattern.
[<Sealed>]
type AllLies(request: Request, conditions: Conditions) =
    let lenses = lensesOf request conditions

    // For several types, this only says who lies: it lists them if any of the types does.
    let whole = Lies(request, conditions)

    let watch =
        if lenses.Length = 0 then
            None
        else
            Wanting.Watch.For request

    let liesOf (c: Candidate) : Lies =
        if lenses.Length = 0 then
            whole
        else
            (lenses |> Array.find (fun lens -> lens.Record = c.Stated.Text)).Lies

    member _.Liars(ctx: Context, issuers: Value) : Value[] = whole.Liars(ctx, issuers)
    member _.IsBuilt(c: Candidate) : bool = (liesOf c).IsBuilt c
    member _.Forms(ctx: Context, c: Candidate, auditors: Value) : Candidate list = (liesOf c).Forms(ctx, c, auditors)

    /// The liar's candidate with an honest statement's record, for a quorum that agrees on every field. One over several types never does.
    member _.Told(ctx: Context, liar: Value, said: Value, auditors: Value, next: Candidate -> bool) : bool =
        whole.Told(ctx, liar, said, auditors, next)

    member _.Each
        (
            ctx: Context,
            liar: Value,
            auditors: Value,
            wanted: Wanted,
            agreed: struct (int * Value)[],
            next: Candidate -> bool
        ) : bool =
        if lenses.Length = 0 then
            whole.Each(ctx, liar, auditors, wanted, agreed, next)
        else
            let fields = Array.append wanted.Sought agreed
            watch |> Option.iter _.Ask(ctx, fields)

            lenses
            |> Array.exists (fun lens -> lens.EachLie(ctx, liar, auditors, fields, watch, next))
