/// How large the values of variables and records can become. Opaque values and the arguments of calls are the application's.
module internal Mommie.Core.Semantics.Growth.Sizes

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Growth.Inlining

/// The fields of a record type or of its univalent part.
let fields (program: Program) (t: Type) : Binder list =
    match t with
    | TRecord record -> program.FieldsOf record
    | TPart(record, names) -> program.FieldsOf record |> List.filter (fun f -> List.contains f.Name names)
    | _ -> []

let private partsOf (program: Program) (t: Type) : Type list =
    match t with
    | TSet item
    | TSeq item
    | TOption item -> [ item ]
    | TMap(key, value) -> [ key; value ]
    | Holding items -> items
    | _ -> fields program t |> List.map _.Type

/// The types that occur inside a value of the type, each once.
let private inside (program: Program) (t: Type) : Type list =
    let rec visit (seen: Type list) (next: Type) =
        if List.contains next seen then
            seen
        else
            List.fold visit (next :: seen) (partsOf program next)

    List.fold visit [] (partsOf program t)

let private isRecursive (program: Program) (t: Type) : bool = List.contains t (inside program t)

let private everywhere (program: Program) (holds: Type -> bool) (t: Type) : bool =
    t :: inside program t
    |> List.forall (fun part -> holds part && not (part.IsTRecord && isRecursive program part))

/// Whether a deployment has finitely many values of the type.
let isFinite (program: Program) (t: Type) : bool =
    t
    |> everywhere program (fun part ->
        not (part.IsTInt || part.IsTString || part.IsTOpaque || part.IsTDigest || part.IsTSeq))

/// Whether the type itself limits the number of items in a value.
let isFixed (program: Program) (t: Type) : bool =
    t
    |> everywhere program (fun part ->
        match part with
        | TSet key
        | TMap(key, _) -> isFinite program key
        | TSeq _ -> false
        | _ -> true)

/// What the size of a value depends on.
[<RequireQualifiedAccess>]
type Origin =
    | Variable of role: string * name: string
    | Record of string
    /// a range of integers, or all known statements of a type
    | Unmeasured of fileAndLine: (string * int)

/// An assignment or a PUBLISH.
type private Flow =
    {
        Target: Origin
        Sources: Set<Origin>
        /// whether the value can be larger than all of its sources
        Extends: bool
        Span: Span
    }

/// The parts of an expression that can decide its size, those of the FUNCTIONs and local names that it uses included.
let rec private sized (program: Program) (node: Node) (names: Map<string, Expr>) (e: Expr) : Expr list =
    let body (functions: Function list) (name: string) =
        functions
        |> List.filter (fun f -> f.Name = name)
        |> List.collect (fun f -> sized program node Map.empty f.Body)

    if isFixed program e.Type then
        []
    else
        e :: List.collect (sized program node names) (Walk.children e)
        @ match e.Node with
          | Local name when names.ContainsKey name -> sized program node (names.Remove name) names[name]
          | CallFunction(name, _) -> body program.Functions name
          | CallNodeFunction(_, name, _) -> body node.Functions name
          | _ -> []

let private qualifiersOf (e: Expr) : Qualifier list =
    match e.Node with
    | SetComprehension(_, qualifiers)
    | MapComprehension(_, _, qualifiers) -> qualifiers
    | _ -> []

let private extends (program: Program) (e: Expr) : bool =
    match e.Node with
    | Binary(BinaryOp.Union, _, _)
    | BuiltinCall((Builtin.Append | Builtin.Concat), _)
    | CallPure _ -> true
    | MakeRecord _
    | With _ -> isRecursive program e.Type
    | _ -> (qualifiersOf e |> List.filter _.IsGenerate).Length > 1

/// `received`: the record type from which each name of the trigger's patterns comes.
let private originOf (node: Node) (received: Map<string, string>) (e: Expr) : Origin option =
    match e.Node with
    | Variable name -> Some(Origin.Variable(node.Role, name))
    | Local name -> received.TryFind name |> Option.map Origin.Record
    | Binary(BinaryOp.Range, low, high) when not (isConstant low && isConstant high) ->
        Some(Origin.Unmeasured((e.Span.File, e.Span.StartLine)))
    | _ when qualifiersOf e |> List.exists _.IsFromKnown -> Some(Origin.Unmeasured((e.Span.File, e.Span.StartLine)))
    | _ -> None

let private flowsOf (program: Program) (node: Node) (t: Transition) : Flow list =
    let received =
        Map
            [
                for p in t.When do
                    for b in patternBinders p -> b.Name, p.Record
            ]

    let flow (names: Map<string, Expr>) (s: Statement) (target: Origin) (values: Expr list) : Flow =
        let parts = List.collect (sized program node names) values

        {
            Target = target
            Sources = set (List.choose (originOf node received) parts)
            Extends = List.exists (extends program) parts
            Span = s.Span
        }

    let rec ofBody (names: Map<string, Expr>) (body: Statement list) : Flow list =
        List.mapFold ofStatement names body |> fst |> List.concat

    and ofStatement (names: Map<string, Expr>) (s: Statement) : Flow list * Map<string, Expr> =
        match s.Node with
        | LocalValue(b, e) -> [], names.Add(b.Name, e)
        | Assign(name, e) -> [ flow names s (Origin.Variable(node.Role, name)) [ e ] ], names
        | AssignAt(name, key, e) ->
            let stored = flow names s (Origin.Variable(node.Role, name)) [ key; e ]

            if isFinite program key.Type then
                [ stored ], names
            else
                [
                    { stored with
                        Sources = stored.Sources.Add stored.Target
                        Extends = true
                    }
                ],
                names
        | PublishStatement p -> [ flow names s (Origin.Record p.RecordType) [ p.Record ] ], names
        | If(_, yes, no) -> ofBody names yes @ ofBody names no, names
        | ForEach(b, source, body) -> ofBody (names.Add(b.Name, source)) body, names
        | _ -> [], names

    [
        for p in t.When do
            for original in p.Originals ->
                {
                    Target = Origin.Record p.Record
                    Sources = Set.singleton (Origin.Record original.Viewed)
                    Extends = false
                    Span = p.Span
                }
        yield! ofBody (Map [ for g in t.Picks -> g.Binder.Name, g.Source ]) t.Body
    ]

/// Whether the value drops the oldest part of the variable: a prefix, or what lies below a bound that can move.
let rec private truncates (variable: string) (e: Expr) : bool =
    let reads (source: Expr) = (variablesOf source).Contains variable

    let isLowerBound (item: string) (condition: Expr) =
        match condition.Node with
        | Binary((BinaryOp.Greater | BinaryOp.GreaterEqual), kept, bound)
        | Binary((BinaryOp.Less | BinaryOp.LessEqual), bound, kept) ->
            (Walk.localNames kept).Contains item && not (isConstant bound)
        | _ -> false

    match e, e.Node with
    | _, BuiltinCall(Builtin.Slice, [ source; from; _ ]) -> reads source && from.Node <> IntLiteral 0L
    | _, BuiltinCall(Builtin.Tail, [ source ]) -> reads source
    | _, IfThenElse(_, a, b) -> truncates variable a || truncates variable b
    | Filter(g, conditions, _), _ ->
        reads g.Source
        && conditions
           |> List.collect Walk.conjuncts
           |> List.exists (isLowerBound g.Binder.Name)
    | _ -> false

/// The transition and the statement that truncate a variable, or else reset it.
let private truncation (program: Program) (role: string) (variable: string) : (Transition * Span) option =
    let node = program.FindNode role

    let assignments =
        [
            for t in node.Transitions do
                for s in Walk.statements t.Body do
                    match s.Node with
                    | Assign(name, e) when name = variable -> e, (t, s.Span)
                    | AssignAt(name, key, e) when name = variable && isFinite program key.Type -> e, (t, s.Span)
                    | _ -> ()
        ]

    List.tryFind (fst >> truncates variable) assignments
    |> Option.orElse (List.tryFind (fst >> isConstant) assignments)
    |> Option.map snd

/// Something that can add to its own size.
type Accumulator =
    {
        Origin: Origin
        /// the file and line where it does
        Line: string * int
        Truncation: (Transition * Span) option
    }

/// For each variable and record type of the program, the accumulators whose values can reach it.
let accumulators (program: Program) : Origin -> Accumulator list =
    let flows =
        [
            for n in program.Nodes do
                for t in n.Transitions do
                    yield! flowsOf program n t
        ]

    let rec closure (origins: Set<Origin>) : Set<Origin> =
        let next =
            flows
            |> List.fold (fun all f -> if origins.Contains f.Target then all + f.Sources else all) origins

        if next = origins then origins else closure next

    let accumulator (origin: Origin) : Accumulator option =
        let line =
            match origin with
            | Origin.Unmeasured at -> Some at
            | _ ->
                flows
                |> List.tryFind (fun f -> f.Target = origin && f.Extends && (closure f.Sources).Contains origin)
                |> Option.map (fun f -> f.Span.File, f.Span.StartLine)

        let cut =
            match origin with
            | Origin.Variable(role, name) -> truncation program role name
            | _ -> None

        line
        |> Option.map (fun at ->
            {
                Origin = origin
                Line = at
                Truncation = cut
            })

    fun origin ->
        origin :: List.ofSeq (closure (Set.singleton origin))
        |> List.distinct
        |> List.choose accumulator
