/// The fields of JSON that an expression of a map reads.
module internal Mommie.Checking.Logs.Fields

open System.Text.Json
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Checking.Logs.PlainValues

/// What an expression is evaluated on.
[<NoEquality; NoComparison>]
type Subject =
    {
        /// `it`, and then the objects in which a name is sought if `it` lacks that field
        Layers: JsonElement seq
        /// the principal that ME stands for, if the line names one
        Me: Lazy<string option>
    }

[<RequireQualifiedAccess>]
type Step =
    | Key of string
    | Position of int64

[<RequireQualifiedAccess>]
type Origin =
    | Me
    /// from `it`
    | Path of Step list

/// One occurrence of a field in an expression.
type Field =
    {
        Origin: Origin
        At: Span
        /// what the expression has for the field if that is missing
        Default: Expr option
        /// whether the expression only compares it with NIL
        IsProbed: bool
    }

let describe (steps: Step list) : string =
    let spelled (step: Step) : string =
        match step with
        | Step.Key name -> "." + name
        | Step.Position i -> $"[{i}]"

    match steps with
    | Step.Key _ :: _ -> (String.concat "" (List.map spelled steps)).Substring 1
    | _ -> "it" + String.concat "" (List.map spelled steps)

let private follow (step: Step) (e: JsonElement) : JsonElement option =
    match step, Envelopes.unquoted e with
    | Step.Key name, inner -> Envelopes.fieldOf name inner
    | Step.Position i, inner when isKind JsonValueKind.Array inner && i < int64 (inner.GetArrayLength()) ->
        Some(inner[int i])
    | Step.Position _, _ -> None

let find (subject: Subject) (steps: Step list) : JsonElement option =
    let first, rest =
        match steps with
        | Step.Key _ as step :: rest -> Seq.tryPick (follow step) subject.Layers, rest
        | _ -> Seq.tryHead subject.Layers, steps

    List.fold (fun found step -> Option.bind (follow step) found) first rest

/// The path that the expression is, if it is one. `isField` tells the names of fields from those of the program.
let rec pathOf (isField: string -> bool) (e: Expr) : Step list option =
    let inside (inner: Expr) (step: Step) : Step list option =
        pathOf isField inner |> Option.map (fun steps -> steps @ [ step ])

    match e.Node with
    | Identifier name when not (isField name) -> None
    | Identifier "it" -> Some []
    | Identifier name -> Some [ Step.Key name ]
    | ExprNode.Field(inner, name) -> inside inner (Step.Key name.Text)
    | Index(inner, { Node = StringLiteral name }) -> inside inner (Step.Key name)
    | Index(inner, { Node = IntLiteral i }) when i >= 0L -> inside inner (Step.Position i)
    | _ -> None

/// Replaces each field in the expression, and ME, by what `replace` gives for it.
let rec substitute (isField: string -> bool) (replace: Field -> Expr) (e: Expr) : Expr =
    let go: Expr -> Expr = substitute isField replace

    let under (bound: Name list) : Expr -> Expr =
        substitute (fun name -> isField name && bound |> List.forall (fun b -> b.Text <> name)) replace

    let generators (all: Generator list) : Generator list =
        let bound = List.map (fun (g: Generator) -> g.Variable) all

        all
        |> List.mapi (fun i g ->
            { g with
                Source = under (List.take i bound) g.Source
            })

    let qualifiers (all: Qualifier list) : Qualifier list * Name list =
        all
        |> List.mapFold
            (fun bound q ->
                match q with
                | Generate g -> Generate { g with Source = under bound g.Source }, g.Variable :: bound
                | Condition c -> Condition(under bound c), bound
                | FromKnown _
                | FromPublished _ -> q, bound)
            []

    let occurrence (isProbed: bool) (origin: Origin) (fallback: Expr option) : Expr =
        replace
            {
                Origin = origin
                At = e.Span
                Default = fallback
                IsProbed = isProbed
            }

    let field: Origin -> Expr option -> Expr = occurrence false

    let isPath (part: Expr) : bool = (pathOf isField part).IsSome
    let node (made: ExprNode) : Expr = { e with Node = made }

    match pathOf isField e, e.Node with
    | Some steps, _ -> field (Origin.Path steps) None
    | _, Me -> field Origin.Me None
    | _, Call({ Text = "GET" }, [ whole; key; fallback ]) when isPath (node (Index(whole, key))) ->
        field (Origin.Path (pathOf isField (node (Index(whole, key)))).Value) (Some(go fallback))
    // The right operand takes its type from the left one, so a field goes to the right.
    | _, Binary((BinaryOp.Equal | BinaryOp.NotEqual as op), a, b) when isPath a && not (isPath b) ->
        go (node (Binary(op, b, a)))
    | _, Binary((BinaryOp.Equal | BinaryOp.NotEqual as op), ({ Node = Nil } as a), b) when isPath b ->
        node (Binary(op, a, occurrence true (Origin.Path (pathOf isField b).Value) (Some a)))
    | _, Binary(op, a, b) -> node (Binary(op, go a, go b))
    | _, Call(name, arguments) -> node (Call(name, List.map go arguments))
    | _, BuiltinCall(builtin, arguments) -> node (BuiltinCall(builtin, List.map go arguments))
    | _, Unary(op, a) -> node (Unary(op, go a))
    | _, Quantified(q, all, body) -> node (Quantified(q, generators all, under (List.map _.Variable all) body))
    | _, Choose(g, body) -> node (Choose((generators [ g ]).Head, under [ g.Variable ] body))
    | _, ExprNode.Closure(g, start, step) ->
        node (ExprNode.Closure((generators [ g ]).Head, go start, under [ g.Variable ] step))
    | _, ExprNode.Sort(g, keys) -> node (ExprNode.Sort((generators [ g ]).Head, List.map (under [ g.Variable ]) keys))
    | _, ChooseBy(extreme, g, keys) -> node (ChooseBy(extreme, (generators [ g ]).Head, List.map (under [ g.Variable ]) keys))
    | _, Match(subject, arms) ->
        let names (arm: Arm) : Name list =
            match arm with
            | Arm.Case(_, Some fields) -> List.choose id fields
            | _ -> []

        node (Match(go subject, [ for arm, value in arms -> arm, under (names arm) value ]))
    | _, Let(name, value, body) -> node (Let(name, go value, under [ name ] body))
    | _, IfThenElse(c, a, b) -> node (IfThenElse(go c, go a, go b))
    | _, ExprNode.Field(inner, name) -> node (ExprNode.Field(go inner, name))
    | _, TupleItem(inner, i) -> node (TupleItem(go inner, i))
    | _, Index(inner, key) -> node (Index(go inner, go key))
    | _, With(inner, changes) -> node (With(go inner, [ for name, v in changes -> name, go v ]))
    | _, Tuple items -> node (Tuple(List.map go items))
    | _, RecordLiteral(name, fields) -> node (RecordLiteral(name, [ for f, v in fields -> f, go v ]))
    | _, SetLiteral items -> node (SetLiteral(List.map go items))
    | _, SeqLiteral items -> node (SeqLiteral(List.map go items))
    | _, MapLiteral pairs -> node (MapLiteral [ for k, v in pairs -> go k, go v ])
    | _, SetComprehension(item, all) ->
        let made, bound = qualifiers all
        node (SetComprehension(under bound item, made))
    | _, MapComprehension(key, value, all) ->
        let made, bound = qualifiers all
        node (MapComprehension(under bound key, under bound value, made))
    // The rest has no parts, or is refused by the type checker.
    | _ -> e

let private pathsWhere (isWanted: Field -> bool) (isField: string -> bool) (e: Expr) : Step list list =
    let found = ResizeArray<Step list>()

    let note (field: Field) : Expr =
        match field.Origin with
        | Origin.Path steps when isWanted field -> found.Add steps
        | _ -> ()

        e

    substitute isField note e |> ignore
    List.ofSeq found

/// The paths of the fields in an expression.
let pathsIn (isField: string -> bool) (e: Expr) : Step list list = pathsWhere (fun _ -> true) isField e

/// Those whose values it uses.
let valuesIn (isField: string -> bool) (e: Expr) : Step list list =
    pathsWhere (_.IsProbed >> not) isField e

/// Whether one of the paths leads to the other, or to the same place.
let overlap (a: Step list) (b: Step list) : bool = Seq.forall2 (=) a b

/// The outermost parts of a value that none of the paths reads, each with its own path.
let rec unreadParts (paths: Step list list) (whole: JsonElement) : (Step list * JsonElement) list =
    let e = Envelopes.unquoted whole

    let inside (step: Step) (part: JsonElement) : (Step list * JsonElement) list =
        match paths |> List.filter (List.head >> (=) step) with
        | [] -> [ [ step ], part ]
        | _ when isKind JsonValueKind.Null part -> []
        | own ->
            unreadParts (List.map List.tail own) part
            |> List.map (fun (steps, found) -> step :: steps, found)

    match e.ValueKind with
    | _ when List.contains [] paths -> []
    | JsonValueKind.Object ->
        e.EnumerateObject()
        |> Seq.collect (fun p -> inside (Step.Key p.Name) p.Value)
        |> List.ofSeq
    | JsonValueKind.Array ->
        e.EnumerateArray()
        |> Seq.mapi (fun i item -> inside (Step.Position(int64 i)) item)
        |> List.concat
    | _ -> [ [], whole ]

/// Whether the part holds no value, and one of the paths leads through it.
let isEmptyParent (paths: Step list list) (steps: Step list, part: JsonElement) : bool =
    let inside =
        [
            for path in paths do
                if path.Length > steps.Length && List.take steps.Length path = steps then
                    List.skip steps.Length path
        ]

    let rec isEmpty (e: JsonElement) : bool =
        match e.ValueKind with
        | JsonValueKind.Object -> e.EnumerateObject() |> Seq.forall (_.Value >> isEmpty)
        | JsonValueKind.Array -> e.GetArrayLength() = 0
        | kind -> kind = JsonValueKind.Null

    not inside.IsEmpty
    && isEmpty part
    && (isKind JsonValueKind.Null part || (unreadParts inside part).IsEmpty)
