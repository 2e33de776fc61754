/// What a pattern asks of a candidate.
module internal Mommie.Core.Semantics.Conditions

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Evaluate
open Mommie.Core.Semantics.Candidate

/// An equality on a field.
[<Struct>]
type Equality =
    {
        Field: int
        Expression: Expr
        Value: Code
    }

/// The values that equalities ask for and that are the same for all candidates.
[<Struct>]
type Wanted =
    {
        Fields: struct (int * Value)[]
        Whole: Value list
    }

    /// What they say of a record's fields before any candidate is looked at.
    member this.Sought =
        match this.Whole with
        | v :: _ -> (exactly v).Fields
        | [] -> this.Fields

/// The conditions of a pattern, compiled.
[<Sealed>]
type Conditions(request: Request) =
    let p = request.Pattern
    let expr = request.Compiler.Expr request.Scope
    let own = patternBinders p |> List.map _.Name |> Set.ofList

    let dependsOnCandidate (e: Expr) =
        not (Set.isEmpty (Set.intersect own (Walk.localNames e)))
        || Walk.exists
            (fun e ->
                match e.Node with
                | Issuer -> true
                | _ -> false)
            e

    let binderSlot = request.SlotOf p.Binder

    let perCandidate, early =
        p.Fields
        |> List.indexed
        |> List.choose (fun (i, f) ->
            match f with
            | Equals e when not (request.IsLater i) ->
                Some
                    {
                        Field = i
                        Expression = e
                        Value = expr e
                    }
            | _ -> None)
        |> Array.ofList
        |> Array.partition (fun e -> dependsOnCandidate e.Expression)

    let same =
        p.Fields
        |> List.indexed
        |> List.choose (fun (i, f) ->
            match f with
            | MultivalentSame e -> Some(struct (i, expr e))
            | _ -> None)
        |> Array.ofList

    let wholePerCandidate, wholeEarly =
        p.Is
        |> List.indexed
        |> List.filter (fun (i, _) -> not (request.IsWholeLater i))
        |> List.map (fun (_, e) -> e, expr e)
        |> List.partition (fun (e, _) -> dependsOnCandidate e)

    let wholePerCandidate = List.map snd wholePerCandidate
    let wholeEarly = List.map snd wholeEarly
    let wheres = p.Where |> List.map expr |> Array.ofList

    let auditors: Code =
        match p.Auditor with
        | NoAuditor -> fun _ -> emptySet
        | UniversallyAuditable -> fun _ -> Pool.everyone
        | AllAuditors e -> expr e

    let auditorsPerCandidate =
        match p.Auditor with
        | NoAuditor
        | UniversallyAuditable -> false
        | AllAuditors e -> dependsOnCandidate e

    let isWatched: bool = request.Compiler.Watcher.Follows(Types.TRecord p.Record)

    let fieldTypes: Types.Type[] =
        [| for field in request.Compiler.World.Records[p.Record].Fields -> field.Type |]

    let isField (ctx: Context) (c: Candidate) (index: int) (value: Value) : bool =
        Watching.same ctx p.Span fieldTypes[index] c.Value.Items[index] value

    // Binds the record binder to the whole record, ISSUER to the issuer.
    let satisfies (ctx: Context) (wanted: Wanted) (c: Candidate) =
        let mutable ok = true
        let mutable k = 0

        while ok && k < wanted.Fields.Length do
            let struct (i, v) = wanted.Fields[k]
            ok <- Value.Same(c.Value.Items[i], v)
            k <- k + 1

        ok
        && wanted.Whole |> List.forall (fun v -> Value.Same(v, c.Value))
        && (if binderSlot >= 0 then
                ctx.Frame[binderSlot] <- c.Value

            perCandidate |> Array.forall (fun e -> isField ctx c e.Field (e.Value ctx)))
        && same
           |> Array.forall (fun (struct (i, m)) ->
               match lookup (m ctx) c.Issuer with
               | v when isAbsent v -> false
               | v -> isField ctx c i v)
        && wholePerCandidate
           |> List.forall (fun e -> Watching.same ctx p.Span (Types.TRecord p.Record) (e ctx) c.Value)
        && (wheres.Length = 0
            || (let outer = ctx.Issuer
                ctx.Issuer <- c.Issuer
                let result = wheres |> Array.forall (fun w -> isTrue (w ctx))
                ctx.Issuer <- outer
                result))

    /// Whether the value of an expression depends on the candidate: it reads a name of the pattern, or ISSUER.
    member _.DependsOnCandidate(e: Expr) = dependsOnCandidate e

    /// The equalities on fields that depend on the candidate.
    member _.PerCandidate = perCandidate

    /// The fields that must be what a map says of the issuer.
    member _.Same = same

    /// The equalities on the whole record that depend on the candidate.
    member _.WholePerCandidate = wholePerCandidate

    /// The auditors asked for, and whether they depend on the candidate.
    member _.Auditors(ctx: Context) = auditors ctx

    member _.AuditorsPerCandidate = auditorsPerCandidate

    /// Whether the node must be an intended verifier.
    member _.WantsMine = (p.Verifier = VerifierMe)

    /// The values that early equalities ask for, once per matching.
    member _.Wanted(ctx: Context) =
        {
            Fields = early |> Array.map (fun e -> struct (e.Field, e.Value ctx))
            Whole = wholeEarly |> List.map (fun e -> e ctx)
        }

    /// Tells the detector that statements are looked up by these fields. `isOpen`: Byzantine nodes alone could supply the match.
    member _.Seek(ctx: Context, fields: struct (int * Value)[], isOpen: unit -> bool) : unit =
        match ctx.Detector with
        | ValueSome detector when isWatched && fields.Length > 0 ->
            let receiver = Watching.receiverOf ctx

            for record in Views.typesOf p do
                for struct (index, value) in fields do
                    detector.Index(p.Span, receiver, record, fieldTypes[index], value)

            if receiver.IsSome && request.Source <> Source.Published && isOpen () then
                detector.Require(p, receiver.Value, fields)
        | _ -> ()

    /// Whether one candidate passes; the record binder then has the record as its value.
    member _.Passes(ctx: Context, wanted: Wanted, c: Candidate) =
        let passes =
            if c.Passed then
                if binderSlot >= 0 then
                    ctx.Frame[binderSlot] <- c.Value

                true
            else
                let outer = ctx.Issuer

                // A caller may catch an evaluation error and carry on.
                try
                    valueOr false ctx (fun () -> satisfies ctx wanted c)
                finally
                    ctx.Issuer <- outer

        match ctx.Detector with
        | ValueSome detector when passes && isWatched ->
            detector.Match(c.Stated, c.Lie && (request.Use = Use.Keep || request.Source = Source.Held))
        | _ -> ()

        passes

/// Whether what a trigger uses is to be remembered until its body has run.
let isNoted (request: Request) (ctx: Context) =
    request.Index >= 0
    && (request.Use = Use.Keep || ctx.Tracing || request.IsRetirable || request.IsLinked)
