/// The entry of the room: from the program as written to the program resolved and typed.
module Mommie.Core.Typing.Check

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Model
open Mommie.Core.Typing.Subtyping
open Mommie.Core.Typing.Symbols
open Mommie.Core.Typing.Names
open Mommie.Core.Typing.Expect

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree

let private infer = Expressions.infer

/// Whether the declaration of a name is the first one of that name.
let private isFirst (ctx: Context) (name: S.Name) =
    match Map.tryFind name.Text ctx.Symbols.Globals with
    | Some(_, at) -> Span.same at name.Span
    | None -> false

/// The FUNCTIONs that nodes may call. The others are left in `ctx.Conditions`.
let internal functions (ctx: Context) (p: S.Program) : M.Function list =
    let scope =
        { closedScope "a FUNCTION outside the NODEs" with
            Global = Allowed
        }

    let typed =
        p.Declarations
        |> List.choose (fun d ->
            match d with
            | S.FunctionDeclaration f when isFirst ctx f.Name ->
                match Map.tryFind f.Name.Text ctx.Symbols.Globals with
                | Some(FunctionName(result, signature), _) -> Some(f.Name, Nodes.func ctx scope f result signature)
                | _ -> None
            | _ -> None)

    let calls = typed |> List.map (fun (n, f) -> n, Nodes.callsOf f.Body)

    let recursive =
        calls
        |> Nodes.circles
            ctx
            "MOM2012"
            "FUNCTION"
            "FUNCTIONs cannot be recursive. Use FORALL, CHOOSE or a comprehension over a set."

    let isPure name =
        match Map.tryFind name ctx.Symbols.Globals with
        | Some(ExternName _, _) -> true
        | _ -> false

    // Every function that calls an EXTERN is listed under the empty name.
    let callers =
        System.Linq.Enumerable.ToLookup(
            [
                for n, callees in calls do
                    for callee in callees -> (if isPure callee then "" else callee), n.Text
            ],
            fst,
            snd
        )

    ctx.CallPure <- Reach.from (fun callee -> callers[callee]) ""

    ctx.Conditions <-
        NamedConditions.among (List.map snd typed)
        |> List.filter (fun f -> not (recursive.Contains f.Name))
        |> List.map (fun f -> f.Name, f)
        |> Map.ofList

    typed
    |> List.map snd
    |> List.filter (fun f -> not (ctx.Conditions.ContainsKey f.Name))

let private weightBound (ctx: Context) (role: string) (f: S.Fault) (most: M.Expr option) : M.WeightBound option =
    match f.Weights, most with
    | Some name, _ when f.Kind.IsRestart || f.Kind.IsAmnesia ->
        error
            ctx
            "MOM2315"
            name.Span
            "only BYZANTINE and CRASH can be bounded by weight"
            "Remove BY, and count the members."

        None
    | Some name, Some most ->
        Some
            {
                Most = most
                Weights = Patterns.weights ctx (infer ctx) (constantScope "FAULTS") (TRole role) name
            }
    | _ -> None

let private faults (ctx: Context) (p: S.Program) : M.Fault list =
    let found =
        p.Declarations
        |> List.collect (fun d ->
            match d with
            | S.Faults(fs, _) -> fs
            | _ -> [])
        |> List.choose (fun f ->
            let atMost =
                f.AtMost
                |> Option.map (expectAs ctx (infer ctx) (constantScope "FAULTS") TInt " after AT MOST")

            match Declarations.roleOfSet ctx.Reporter ctx.Symbols.Globals f.Set with
            | Some role ->
                let byWeight = weightBound ctx role f atMost

                let fault: M.Fault =
                    {
                        Role = role
                        Kind = f.Kind
                        AtMost = if byWeight.IsSome then None else atMost
                        ByWeight = byWeight
                        Span = f.Span
                    }

                Some(f.Set, fault)
            | None -> None)

    found
    |> List.iteri (fun i (n, f) ->
        match
            found
            |> List.take i
            |> List.tryFind (fun (_, o) -> o.Role = f.Role && o.Kind = f.Kind)
        with
        | Some(first, _) ->
            Diagnostic.error "MOM2613" n.Span $"FAULTS has two clauses of the same kind for {n.Text}"
            |> Diagnostic.withMend "Keep one clause of each kind for a role."
            |> Diagnostic.withRelated first.Span "the other clause"
            |> report ctx
        | None -> ())

    List.map snd found

/// Warns of patterns over records that no PUBLISH of the program makes: only liars could say them.
let private unheard (ctx: Context) (nodes: M.Node list) =
    let published = System.Collections.Generic.HashSet<string>()
    let asked = ResizeArray<M.Pattern>()

    let statement (s: M.Statement) =
        match s.Node with
        | M.PublishStatement p -> published.Add p.RecordType |> ignore
        | _ -> ()

    let look =
        { Walk.nothing with
            Statement = statement
        }

    for n in nodes do
        Option.iter (List.iter (Walk.statement look)) n.Init

        for t in n.Transitions do
            Walk.transition look t
            asked.AddRange t.When

    for p in asked do
        if not (List.exists published.Contains (Views.typesOf p)) then
            let record = String.concat " or " (Declaring.typesOf ctx p.Record)

            warning
                ctx
                "MOM2904"
                p.Span
                $"no NODE publishes a {record}, so only a Byzantine node could satisfy this trigger"
                $"Publish it somewhere: PUBLISH [ME, V, A] {(Declaring.typesOf ctx p.Record).Head}(...);"

/// Types a MODEL. An error in an item that it inherits points to the variant too, since the original may be right.
let private blaming (ctx: Context) (p: S.Program) (name: S.Name, own: Span) (typeModel: unit -> 'a) : 'a =
    let isInherited (d: Diagnostic) : bool =
        p.Declarations
        |> List.exists (function
            | S.Model(_, _, _, other) -> not (Span.same other own) && Span.isWithin other d.Span
            | _ -> false)

    let before = ctx.Diagnostics.Count
    let typed = typeModel ()

    for i in before .. ctx.Diagnostics.Count - 1 do
        if isInherited ctx.Diagnostics[i] then
            ctx.Diagnostics[i] <-
                Diagnostic.withRelated name.Span $"MODEL {name.Text} inherits this item" ctx.Diagnostics[i]

    typed

/// The program typed as far as it can be, whatever is wrong with it.
let private program (ctx: Context) (p: S.Program) (nodes: (S.NodeDeclaration * NodeSymbols) list) : M.Program =
    let globals = ctx.Symbols.Globals
    let each choose = p.Declarations |> List.choose choose

    let roles: M.Role list =
        each (fun d ->
            match d with
            | S.Role(t, set, _, doc, span) when isFirst ctx t && isFirst ctx set ->
                Some
                    {
                        Name = t.Text
                        Set = set.Text
                        Parent = Map.tryFind t.Text ctx.Symbols.Parents |> Option.flatten
                        Doc = doc
                        Span = span
                    }
            | _ -> None)

    let constants: M.Constant list =
        each (fun d ->
            match d with
            | S.Const(_, name, doc, span) when isFirst ctx name ->
                match Map.tryFind name.Text globals with
                | Some(ConstantName t, _) ->
                    Some
                        {
                            Name = name.Text
                            Type = t
                            Doc = doc
                            Span = span
                        }
                | _ -> None
            | _ -> None)

    let externs: M.Extern list =
        each (fun d ->
            match d with
            | S.Extern(kind, _, name, ps, doc, span) when isFirst ctx name ->
                match Map.tryFind name.Text globals with
                | Some(ExternName(_, result, signature), _) ->
                    Some
                        {
                            Name = name.Text
                            Kind = kind
                            Result = result
                            Parameters = parameterBinders ps signature
                            Doc = doc
                            Span = span
                        }
                | _ -> None
            | _ -> None)

    let records: M.Record list =
        each (fun d ->
            match d with
            | S.Record(name, ps, doc, span) when isFirst ctx name ->
                match Map.tryFind name.Text globals with
                | Some(RecordName signature, _) ->
                    Some
                        {
                            Name = name.Text
                            Fields = parameterBinders ps signature
                            Origin = M.Origin.Declared
                            Doc = doc
                            Span = span
                        }
                | _ -> None
            | _ -> None)

    let enums: M.Enum list =
        each (fun d ->
            match d with
            | S.Enum(name, members, doc, span) when isFirst ctx name ->
                Some
                    {
                        Name = name.Text
                        Members = [ for label, _ in members -> label.Text ]
                        Cases = Cases.all (fst (casesOf ctx.Symbols name.Text))
                        Doc = doc
                        Span = span
                    }
            | _ -> None)

    let opaque =
        each (fun d ->
            match d with
            | S.OpaqueType(name, _, _) when isFirst ctx name -> Some name.Text
            | _ -> None)

    let functions = functions ctx p

    let durationOrders, conditions =
        each (fun d ->
            match d with
            | S.Assume(e, _) -> Some(Timing.assumption ctx e)
            | _ -> None)
        |> List.unzip

    Timing.refuseCycle ctx (List.concat durationOrders)

    let assumptions =
        List.concat conditions
        |> List.map (expectAs ctx (infer ctx) (constantScope "an ASSUME") TBool " for ASSUME")

    let restarts, faults =
        faults ctx p |> List.partition (fun f -> f.Kind.IsRestart || f.Kind.IsAmnesia)

    let byzantine =
        faults
        |> List.filter (fun f -> f.Kind = S.FaultKind.Byzantine)
        |> List.map _.Role

    let links = Linking.declared ctx p

    let nodes =
        nodes
        |> List.map (fun (n, symbols) -> Nodes.node ctx n symbols)
        |> Expansion.nodes ctx
        |> List.map (Linking.mark links)

    ctx.Proving.Nodes <- nodes
    let properties = each (Properties.property ctx byzantine)
    let reachables = each (Properties.reachable ctx)

    let declared: Models.Declared =
        {
            Roles = roles
            Opaque = opaque
            Constants = constants
            Faults = faults
            Functions = functions |> List.map (fun f -> f.Name, f) |> Map.ofList
            Nodes = nodes
            Links = links
            Properties = properties
            Reachables = reachables
        }

    let models, atoms =
        each (fun d ->
            match d with
            | S.Model(name, items, doc, span) ->
                Some(blaming ctx p (name, span) (fun () -> Models.model ctx declared name items doc span))
            | _ -> None)
        |> List.unzip

    // Of a program with errors nobody knows what its PUBLISH statements would be.
    if ctx.Diagnostics |> Seq.forall (Diagnostic.isError >> not) then
        unheard ctx nodes

    let typed: M.Program =
        {
            Name = p.Name.Text
            Heading = p.Name.Span
            Roles = roles
            Constants = constants
            Assumptions = assumptions
            Faults = faults
            Restarts = restarts
            OpaqueTypes = opaque
            Enums = enums @ Option.toList ctx.Derived.DeadlineStates
            Externs = externs
            Records = records
            Links = links
            Durations =
                each (fun d ->
                    match d with
                    | S.Duration(name, _, _) when isFirst ctx name -> Some name.Text
                    | _ -> None)
            Clock =
                { M.noClock with
                    Deadlines = List.collect (Passing.deadlines ctx) nodes
                    Assumed = List.concat durationOrders
                    States = ctx.Derived.DeadlineStates
                }
            Functions = functions
            Nodes = nodes
            Properties = properties
            Reachables = reachables
            Scenarios = []
            Models = models
            Proof = None
            Pursued = []
        }

    let whole = Scenarios.attach ctx p atoms typed |> Expansion.declarations ctx

    if not (Seq.exists Diagnostic.isError ctx.Diagnostics) then
        let walk (v: Walk.Visitor) : unit =
            Walk.declarations v whole
            List.iter (Walk.model v) whole.Models

        Expansion.checkClaims ctx whole walk
        Linking.check ctx whole
        let invariants, temporal = whole.Properties |> List.partition _.IsInvariant
        invariants |> List.iter (StepForms.check ctx whole)

        StepForms.refuse ctx (fun v ->
            Walk.declarations v { whole with Properties = temporal }
            List.iter (Walk.model v) whole.Models
            invariants |> List.choose _.Monitor |> List.iter (_.Initial >> Walk.expr v))

        if whole.Clock.States.IsSome then
            Timing.checkOutlasts ctx whole walk

    whole

/// Diagnostics in the order of their places, each once.
let internal tidy (ds: Diagnostic seq) : Diagnostic list =
    ds
    |> List.ofSeq
    |> List.distinctBy (fun d ->
        d.Code, d.Message, d.Span.File, d.Span.StartLine, d.Span.StartColumn, d.Span.EndLine, d.Span.EndColumn)
    |> Diagnostic.sort

/// Reports each `ORDER(p.output)` whose value would depend on the order in which a FOREACH visits a set.
let internal refuseUnordered (ctx: Context) (typed: M.Program) : unit =
    for read, loop in Outputs.unordered typed do
        Diagnostic.error
            "MOM2111"
            read.Span
            "this OUTPUT has no defined order, because it is emitted in a FOREACH over a set"
        |> Diagnostic.withRelated loop.Span "nodes may run this loop in any order"
        |> Diagnostic.withMend "Drop ORDER to get the set of what was emitted, or loop over a SEQ."
        |> report ctx

/// Makes an error of the warning that only plans and traces of release 0.5.0 excuse.
let internal refusePositions (d: Diagnostic) : Diagnostic =
    if d.Code = Declaring.AmbiguousPositions then
        { d with Severity = Severity.Error }
    else
        d

/// Gives one of a program's files, by the path in its spans, combined with only the files that it imports itself.
type Parts = string -> S.Program option

let private typeWith (reporter: Reporter) (written: S.Program) : Context * M.Program =
    let p, variants = Mommie.Core.Syntax.Variants.expand written
    reporter.Found.AddRange variants
    let symbols, nodes = Declarations.symbols reporter p
    let ctx = context symbols reporter
    ctx, program ctx p nodes

let private checkWith (judge: Diagnostic -> Diagnostic) (reporter: Reporter) (parts: Parts) (p: S.Program) =
    let ctx, typed = typeWith reporter p
    refuseUnordered ctx typed

    let alone (part: S.Program) : Reporter =
        (fst (typeWith (Reporter(Suggestions = 0)) part)).Reporter

    Captures.warnings p.Name.Span.File reporter (parts >> Option.map alone)
    |> List.iter (report ctx)

    if not (Seq.exists Diagnostic.isError ctx.Diagnostics) then
        List.iter (report ctx) (Durability.warnings typed)

    let diagnostics = tidy (Seq.map judge ctx.Diagnostics)

    (if List.exists Diagnostic.isError diagnostics then
         None
     else
         Some typed),
    diagnostics,
    ctx.Symbols

/// Resolves names, infers and checks types. The program is there exactly if no diagnostic is an error; all that is wrong
/// is reported at once, in the order of the text. Codes: MOM2xxx.
let program' (parts: Parts) (p: S.Program) : M.Program option * Diagnostic list =
    let typed, diagnostics, _ = checkWith refusePositions (Reporter()) parts p
    typed, diagnostics

/// The same for a plan or a trace of release 0.5.0, which accepted ambiguous positional patterns.
let asReleased (parts: Parts) (p: S.Program) : M.Program option * Diagnostic list =
    let typed, diagnostics, _ = checkWith id (Reporter()) parts p
    typed, diagnostics

/// The same while a listener hears what every name stands for.
let heard (listener: Listener) (parts: Parts) (p: S.Program) : M.Program option * Diagnostic list * Symbols =
    checkWith refusePositions (Reporter(Listener = Some listener)) parts p

/// The names of the FUNCTIONs that only properties may call.
let conditions (p: S.Program) : Set<string> =
    let reporter = Reporter()
    let ctx = context (fst (Declarations.symbols reporter p)) reporter
    functions ctx p |> ignore
    set ctx.Conditions.Keys

/// The names of the FUNCTIONs that only LINEARIZABLE claims use.
let specifications (p: S.Program) : Set<string> =
    let isMonitored (d: S.Declaration) : bool =
        match d with
        | S.Invariant(_, formula, _, _) -> formula.Node.IsLinearizable
        | _ -> false

    match
        (if List.exists isMonitored p.Declarations then
             fst (asReleased (fun _ -> None) p)
         else
             None)
    with
    | Some typed -> Monitors.functionsOnlyOf (typed.Properties |> List.choose _.Monitor) typed
    | None -> Set.empty

/// Types an expression over a state of the MODEL.
let inModel (p: S.Program) (model: M.Model) (e: S.Expr) : Result<M.Expr, Diagnostic list> =
    let reporter = Reporter()
    let ctx = context (fst (Declarations.symbols reporter p)) reporter
    functions ctx p |> ignore
    ctx.Diagnostics.Clear()
    let typed = infer ctx (Scenarios.scopeOf model []) None e
    Timing.refuseOutlasts ctx typed
    StepForms.refuse ctx (fun v -> Walk.expr v typed)

    Walk.expr
        { Walk.nothing with
            Pattern = Declaring.refuseUnion ctx "a pattern here"
        }
        typed

    match tidy ctx.Diagnostics |> List.filter Diagnostic.isError with
    | [] -> Ok typed
    | errors -> Error errors
