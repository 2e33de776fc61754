/// Tells the plan's `LieLog.Log` which integers a trigger's pattern asks of a lie, and how far invented lies get.
module internal Mommie.Core.Semantics.Wanting

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Candidate

/// The first integer in the value that is outside INT. A digest or a term hides what it was made from.
let rec private outside (world: World) (v: Value) : int64 option =
    match v.Kind with
    | Kind.Int when world.Ints |> Array.exists (fun i -> Value.Same(i, v)) -> None
    | Kind.Int -> Some v.Number
    | Kind.Term
    | Kind.Digest -> None
    | _ -> Array.tryPick (outside world) v.Items

/// Whether the candidate is a lie whose integers are all in INT, at a pattern for which it matters how far such lies get. One with
/// other integers only repeats an honest statement.
let isInvention (request: Request) (ctx: Context) (c: Candidate) : bool =
    c.Lie
    && ctx.Detector.IsSome
    && (request.IsTrigger
        || request.Index < 0 && request.Source = Evaluate.Source.Available)
    && (outside ctx.World c.Stated).IsNone

/// Goes on with a match that `isInvention`.
let withInvention (request: Request) (ctx: Context) (next: unit -> bool) : bool =
    ctx.Detector.Value.WithInvention(request.Pattern.Span, request.Index, next)

/// The integer nearest to 0 that satisfies the comparison with the value. If it is outside the default INT, so are all the others.
let private nearest (op: BinaryOp) (value: int64) : int64 =
    match op with
    | BinaryOp.Greater -> max 0L (max value (value + 1L))
    | BinaryOp.GreaterEqual -> max 0L value
    | BinaryOp.Less -> min 0L (min value (value - 1L))
    | BinaryOp.LessEqual -> min 0L value
    | _ -> value

/// Each comparison, and the same with its operands exchanged.
let private comparisons: (BinaryOp * BinaryOp) list =
    [
        BinaryOp.Equal, BinaryOp.Equal
        BinaryOp.Less, BinaryOp.Greater
        BinaryOp.Greater, BinaryOp.Less
        BinaryOp.LessEqual, BinaryOp.GreaterEqual
        BinaryOp.GreaterEqual, BinaryOp.LessEqual
    ]

/// Each level of calls may double the size of a condition.
let private deepestCall: int = 8

/// The conjuncts of a condition, and those of the FUNCTIONs that it calls. `depth` keeps the names of nested calls apart.
let rec private conjunctsOf (program: Program) (depth: int) (condition: Expr) : Expr list =
    let ofCall (f: Function) (arguments: Expr list) : Expr list =
        Inline.call (fun name -> $"{name} {depth}") (fun _ _ -> Inline.Passing.ByCopy) f arguments
        |> snd
        |> conjunctsOf program (depth + 1)

    [
        for e in Walk.conjuncts condition do
            match e.Node with
            | _ when depth = deepestCall -> e
            | CallFunction(name, arguments) -> yield! ofCall (program.FindFunction name) arguments
            | CallNodeFunction(role, name, arguments) ->
                yield! ofCall ((program.FindNode role).FindFunction name) arguments
            | _ -> e
    ]

/// The fields that conditions compare with a value which depends on no statement, and cannot choose a result.
let private compared (request: Request) (record: Binder) : (int * Code) list =
    let own = Set.ofList [ for b in patternBinders request.Pattern -> b.Name ]

    let isPlain (e: Expr) : bool =
        (Set.intersect own (Walk.localNames e)).IsEmpty
        && not (Order.mayReadStatements e)
        && not (Walk.exists (fun part -> part.Node.IsIssuer || part.Node.IsCallReads || part.Node.IsCallPure) e)

    let ofSides (field: Expr, op: BinaryOp, value: Expr) : (int * Code) option =
        match field.Node with
        | Field({ Node = Local name; Type = TRecord _ }, _, index) when
            name = record.Name && field.Type = TInt && isPlain value
            ->
            let code = request.Compiler.Expr request.Scope value
            Some(index, fun ctx -> ofInt (nearest op (code ctx).Number))
        | _ -> None

    [
        for condition in
            List.collect
                (conjunctsOf request.Compiler.World.Program 0)
                (request.Pattern.Where @ request.Demand.Conjuncts) do
            match condition.Node with
            | Binary(op, a, b) ->
                for _, mirrored in List.filter (fst >> (=) op) comparisons do
                    yield! List.choose ofSides [ a, op, b; b, mirrored, a ]
            | _ -> ()
    ]

/// Watches one pattern, for one thread.
[<Sealed>]
type Watch(request: Request) =
    let p = request.Pattern
    let world = request.Compiler.World
    let conditions = Option.toList p.Binder |> List.collect (compared request)
    let mutable hasPassed: bool = false

    /// A watch for a trigger's pattern with one issuer, unless the MODEL states its INT. In a quorum, honest members may supply the integer.
    static member For(request: Request) : Watch option =
        let model = request.Compiler.World.Model

        if
            request.IsTrigger
            && (Failures.quorumSize request.Pattern).IsNone
            && Span.same model.Ints.Span model.Span
        then
            Some(Watch request)
        else
            None

    /// A lie with the required integers exists.
    member _.Pass() : unit =
        if not hasPassed then
            hasPassed <- true
            world.Plan.LieLog.Add(p.Span, LieLog.Fact.Passed)

    /// A lie with these fields is sought. What this reads of the state does not depend on earlier calls, since moves are memoised by their reads.
    member this.Ask(ctx: Context, fields: struct (int * Value)[]) : unit =
        let required =
            [
                for struct (index, value) in fields -> index, value
                for index, code in conditions do
                    yield!
                        try
                            [ index, code ctx ]
                        with NoValue _ ->
                            []
            ]

        if not hasPassed then
            match
                required
                |> List.tryPick (fun (index, value) -> outside world value |> Option.map (fun n -> index, n))
            with
            | None -> this.Pass()
            | Some(index, integer) ->
                let field = world.Records[p.Record].Fields[index].Name
                world.Plan.LieLog.Add(p.Span, LieLog.Fact.NeedsInteger($"{p.Record}.{field}", integer))
