/// Expressions to functions: each expression is compiled once into a closure over slots of a frame.
module Mommie.Core.Semantics.Evaluate

open System
open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Context

/// A compiled pattern: calls the continuation for each match, names bound; the continuation says whether to stop, and so
/// does the result.
type Matcher = Context -> (unit -> bool) -> bool

/// Which statements a pattern is matched against.
[<RequireQualifiedAccess>]
type Source =
    /// what is available to the local node
    | Available
    /// what is available, and through the verifier slot `_` what the local node has published to others alone
    | Retirable
    /// what the local node holds (`Context.Held`)
    | Held
    /// what honest issuers have published
    | Published

/// The names of one unit of compilation (a transition, a property, a function) and their slots.
[<Sealed>]
type Scope(node: NodePlan option) =
    let slots = Dictionary<string, int>()
    member _.Node = node

    /// The slot of a name; the name gets one at its first use. No name of the language hides another.
    member _.Slot(name: string) =
        match slots.TryGetValue name with
        | true, slot -> slot
        | _ ->
            slots[name] <- slots.Count
            slots.Count - 1

    member _.Has(name: string) = slots.ContainsKey name

    /// The size of a frame.
    member _.Size = slots.Count

/// A compiled function: the size of its frame (parameters first) and its body.
type private Compiled = { Size: int; Body: Code }

/// A call of a PURE function, under which its answer is kept.
let pureCall (name: string) (args: Value[]) : Value = tuple [| ofString name; tuple args |]

/// Compiles the expressions of one MODEL.
[<Sealed>]
type Compiler(world: World) =
    let functions = Dictionary<string, Lazy<Compiled>>()
    let program = world.Program

    let byNumber =
        program.Nodes
        |> List.map (fun n ->
            let table: Instance[] = Array.zeroCreate world.Principals.Length

            for i in world.Instances do
                if i.Plan.Node.Role = n.Role then
                    table[int i.Principal.Number] <- i

            n.Role, table)
        |> Map.ofList

    member val Watcher: Watching.Watcher = Watching.Watcher world

    /// Patterns to matchers; set by `Matching` (the two need each other).
    member val Match: Scope -> Source -> Pattern -> Matcher =
        (fun _ _ _ -> invalidOp "Matching.install was not called") with get, set

    /// Whether of the lies that a firing does not tell apart one stands for all. A trace may tell of any of them.
    member val OneLieForAll = true with get, set

    /// What PURE functions answer, where a trace of a real run tells it, by `pureCall`; none where no such trace is looked at.
    member val Functions: Dictionary<Value, Value> voption = ValueNone with get, set

    /// Of the results that a PURE call may have before the first step, those that a replay has to try. It leaves at least one.
    member val Narrowed: Value -> Value[] -> Value[] = (fun _ results -> results) with get, set

    /// Who is told the values of an expression; asked when it is compiled.
    member val Observe: Expr -> (Value -> unit) option = (fun _ -> None) with get, set

    /// Who is told the statements of a PUBLISH, while the body runs; asked when it is compiled.
    member val ObservePublish: Scope -> Publish -> (Context -> Value -> unit) list = (fun _ _ -> []) with get, set

    member _.World = world

    /// The value of a constant; evaluated when the world is started.
    member private _.ConstantValue(name: string, span) =
        match world.Constants.TryGetValue name with
        | true, v -> v
        | _ -> noValue ErrorKind.InvalidModel span $"the MODEL binds no value to {name}"

    member private this.Function(key: string, parameters: Binder list, body: Expr, node: NodePlan option) =
        match functions.TryGetValue key with
        | true, f -> f
        | _ ->
            let f =
                lazy
                    (let scope = Scope node

                     for p in parameters do
                         scope.Slot p.Name |> ignore

                     let code = this.Expr scope body
                     { Size = scope.Size; Body = code })

            functions[key] <- f
            f

    member private _.Apply (f: Lazy<Compiled>) (args: Code[]) : Code =
        fun ctx ->
            let values = Array.map (fun (a: Code) -> a ctx) args
            let f = f.Value
            let frame: Value[] = Array.zeroCreate (max f.Size values.Length)
            Array.blit values 0 frame 0 values.Length
            let outer = ctx.Frame
            ctx.Frame <- frame

            try
                f.Body ctx
            finally
                ctx.Frame <- outer

    /// A generator or qualifier: binds and continues; stops when the continuation says so.
    member private this.Qualifier (scope: Scope) (q: Qualifier) : Matcher =
        match q with
        | Generate g ->
            let source = this.Expr scope g.Source
            let slot = scope.Slot g.Binder.Name

            fun ctx next ->
                let items = (source ctx).Items
                let since = ctx.Iterations
                let mutable i = 0
                let mutable stop = false

                while not stop && i < items.Length do
                    ctx.Iterate(since, slot, items[i])
                    stop <- next ()
                    i <- i + 1

                stop
        | Condition e ->
            let e = this.Expr scope e
            fun ctx next -> isTrue (e ctx) && next ()
        | FromKnown p -> this.Known scope p
        | FromPublished p -> this.Match scope Source.Published p

    member private this.Qualifiers (scope: Scope) (qs: Qualifier list) : Matcher =
        match qs with
        | [] -> fun _ next -> next ()
        | [ q ] -> this.Qualifier scope q
        | q :: rest ->
            let first = this.Qualifier scope q
            let others = this.Qualifiers scope rest
            fun ctx next -> first ctx (fun () -> others ctx next)

    /// KNOWN: what is held of tracked record types, what is available of the others.
    member this.Known (scope: Scope) (p: Pattern) : Matcher =
        let tracked =
            match scope.Node with
            | Some n -> List.contains p.Record n.Tracked
            | None -> false

        if not tracked then
            this.Match scope Source.Available p
        elif CoarsePlan.readsAvailable this.World.Plan scope.Node.Value p.Record then
            let held = this.Match scope Source.Held p
            let available = this.Match scope Source.Available p
            fun ctx next -> if ctx.AsksDue then held ctx next else available ctx next
        else
            this.Match scope Source.Held p

    /// The matches of a KNOWN or UNLESS, for a caller that stops at the first.
    member this.FirstKnown (scope: Scope) (p: Pattern) : Matcher =
        Witnesses.ofPattern world.Plan p (this.Known scope p)

    /// KNOWN as a condition. What is available depends on the state and the names in the pattern alone: the view may remember it.
    member this.Knows (scope: Scope) (p: Pattern) : Code =
        let run = this.FirstKnown scope p
        let own = patternBinders p |> List.map _.Name

        let binds (e: Expr) =
            Walk.exists
                (fun e ->
                    match e.Node with
                    | Issuer
                    | Quantified _
                    | Choose _
                    | Let _
                    | SetComprehension _
                    | MapComprehension _
                    | Known _
                    | Published _ -> true
                    | _ -> false)
                e

        // The outermost expressions that are a name, or fields of one.
        let rec names (e: Expr) : Expr list =
            let rec root (e: Expr) =
                match e.Node with
                | Local n -> Some n
                | Field(inner, _, _) -> root inner
                | _ -> None

            match root e with
            | Some n when List.contains n own -> []
            | Some _ -> [ e ]
            | None -> Walk.children e |> List.collect names

        let expressions = Walk.patternExprs p

        // What the node holds is not part of the view, and a result that is chosen would be lost.
        let isInView (n: NodePlan) (read: Reads.Source) : bool =
            match read with
            | Reads.Source.Known record -> not (List.contains record n.Tracked)
            | Reads.Source.History _ -> false
            | Reads.Source.Variable _
            | Reads.Source.Pure _
            | Reads.Source.NodeVariable _
            | Reads.Source.Published _
            | Reads.Source.Honest
            | Reads.Source.Correct -> true

        let isMemoisable (n: NodePlan) : bool =
            not (List.exists binds expressions)
            && (Reads.atNode n.Node expressions).Add(Reads.Source.Known p.Record)
               |> Set.forall (isInView n)

        match scope.Node with
        // Where lies are counted, the answer also depends on `Context.Hearing`.
        | Some n when isMemoisable n && not (countsLies world.Plan) ->
            let inquiry = Inquiry(n.Node.Role, p)

            let names =
                expressions |> List.collect names |> List.map (this.Expr scope) |> Array.ofList

            fun ctx ->
                let evaluate (view: View) =
                    let outer, isInBody = ctx.State, ctx.IsInBody
                    ctx.State <- view
                    // A memoised answer may read nothing but its own view.
                    ctx.IsInBody <- false

                    try
                        run ctx (fun () -> true)
                    finally
                        ctx.State <- outer
                        ctx.IsInBody <- isInBody

                ofBool (ctx.State.Known(inquiry, ctx.Me, names |> Array.map (fun name -> name ctx), evaluate))
        | _ -> fun ctx -> ofBool (run ctx (fun () -> true))

    /// The answer of an EXTERN; `history` is None for PURE ones.
    member this.Answer(e: Extern, span: Span) : Context -> Value option -> Value[] -> Value =
        let answer = this.Believed(e, span)

        fun ctx history args ->
            let result = answer ctx history args

            match ctx.OnCall with
            | ValueSome report -> report e.Name args result
            | ValueNone -> ()

            result

    /// What a trace tells of the application is believed. Where equal calls of one body had different answers, each is tried.
    member private this.Believed(e: Extern, span: Span) : Context -> Value option -> Value[] -> Value =
        let answer = this.Meant(e, span)

        let isSo args struct (name, given, _) =
            name = e.Name && Array.forall2 (fun a b -> Value.Same(a, b)) given args

        fun ctx history args ->
            match this.Functions with
            | ValueNone -> answer ctx history args
            | ValueSome functions ->
                match functions.TryGetValue(pureCall e.Name args) with
                | true, value -> value
                | _ ->
                    match Array.filter (isSo args) ctx.Told with
                    | [||] -> answer ctx history args
                    | [| struct (_, _, value) |] -> value
                    | told ->
                        let values = told |> Array.map (fun struct (_, _, value) -> value)

                        let candidates =
                            if ctx.ToldInOrder then
                                let earlier = ctx.Answers |> Seq.filter (isSo args) |> Seq.length
                                [| values[min earlier (values.Length - 1)] |]
                            else
                                (set values).Items

                        candidates[ctx.Choose candidates.Length]

    /// The answer of an EXTERN answered by a definition, a term or a kept choice.
    member private this.Meant(e: Extern, span: Span) : Context -> Value option -> Value[] -> Value =
        let plan = world.Plan

        let table: Lazy<Value[] option> =
            lazy
                (if isExtrapolated plan e then
                     Some(Array.map (pureCall e.Name) (Universe.tabulated world e))
                 else
                     None)

        let chosen (universe: unit -> Value[]) =
            fun (ctx: Context) (history: Value option) (args: Value[]) ->
                let key =
                    match history with
                    | Some h -> tuple [| ofString e.Name; h; tuple args |]
                    | None -> pureCall e.Name args

                match ctx.State.Answer key with
                // The adversarial interpretation is total: all arguments outside its table collide.
                | v when
                    isAbsent v
                    && e.Kind = ExternKind.Pure
                    && plan.Answers[e.Name].IsInterpreted
                    && this.Functions.IsNone
                    ->
                    Array.head (universe ())
                | v when isAbsent v && this.Functions.IsNone && table.Value.IsSome ->
                    ofBool (
                        table.Value.Value
                        |> Array.exists (fun call -> Value.Same(ctx.State.Answer call, ofBool true))
                    )
                | v when isAbsent v ->
                    if e.Kind = ExternKind.Pure then
                        let given = args |> Array.map (Show.value program) |> String.concat ", "

                        if this.Functions.IsNone then
                            noValue
                                ErrorKind.OutsideUniverse
                                span
                                $"{e.Name} is applied to ({given}), which is outside the universe of its arguments"
                        else
                            ctx.OnUnrecorded e.Name args

                            noValue
                                ErrorKind.UnrecordedResult
                                span
                                $"the trace does not record what {e.Name}({given}) is: write it into 'answers' of a step"
                    else
                        let universe = universe ()

                        if universe.Length = 0 then
                            noValue
                                ErrorKind.EmptyUniverse
                                span
                                $"the result type of {e.Name} has no values in this MODEL"

                        let v = universe[ctx.Choose universe.Length]
                        ctx.State.Answered(key, v)
                        ctx.Chosen.Add(struct (key, v))
                        v
                | v -> v

        let result = e.Result |> Option.defaultValue TBottom

        match plan.Answers[e.Name] with
        | Defined d ->
            let f = this.Function("extern " + d.Name, d.Parameters, d.Body, None)

            fun ctx _ args ->
                let f = f.Value
                let frame: Value[] = Array.zeroCreate (max f.Size args.Length)
                Array.blit args 0 frame 0 args.Length
                let outer = ctx.Frame
                ctx.Frame <- frame

                try
                    f.Body ctx
                finally
                    ctx.Frame <- outer
        | Reads
        | Restores -> fun _ history args -> term e.Name history args
        | Interpreted ->
            let name =
                match result with
                | TOpaque o -> o
                | other -> show other

            let choose = chosen (fun () -> Universe.twoValues name)

            fun ctx history args ->
                if isTrue ctx.State[Place.adversarial] then
                    choose ctx history args
                else
                    term e.Name history args
        | Choice -> chosen (fun () -> Universe.inputs world result)

    member private this.Extern(name: string) = program.FindExtern name

    /// A proof's call at a given history. It chooses no result, so one that no node has chosen is undefined.
    member private this.AtHistory(declared: Extern, call: Expr, history: Code, args: Code[]) : Code =
        let answer = this.Meant(declared, call.Span)
        let kind = world.Plan.Answers[declared.Name]

        fun ctx ->
            let before, values = history ctx, args |> Array.map (fun a -> a ctx)
            let name = ofString declared.Name

            if call.Type = Proofs.historyType then
                if kind.IsDefined then
                    before
                else
                    ofSeq [| yield! before.Items; tuple [| name; yield! values |] |]
            elif
                (kind.IsChoice || kind.IsInterpreted && isTrue ctx.State[Place.adversarial])
                && isAbsent (ctx.State.Answer(tuple [| name; before; tuple values |]))
            then
                noValue
                    ErrorKind.OutsideUniverse
                    call.Span
                    $"no node has called {declared.Name} after this history of stateful calls"
            else
                answer ctx (Some before) values

    /// The history of the local node's stateful calls.
    member _.History(ctx: Context) =
        if not (obj.ReferenceEquals(ctx.Instance, null)) && ctx.Instance.History >= 0 then
            ctx.State[ctx.Instance.History]
        else
            emptySeq

    /// Compiles an expression.
    member this.Expr (scope: Scope) (e: Expr) : Code =
        let code = this.Plain scope e

        match this.Observe e with
        | None -> code
        | Some see ->
            fun ctx ->
                let value = code ctx
                see value
                value

    member private this.Plain (scope: Scope) (e: Expr) : Code =
        let compile = this.Expr scope
        let span = e.Span
        let constant v : Code = fun _ -> v
        let all es = es |> List.map compile |> Array.ofList

        let operation (operands: Expr list) (build: Code[] -> Code) : Code =
            this.Watcher.Operation(e, all operands, build)

        match e.Node with
        | IntLiteral i -> constant (ofInt i)
        | StringLiteral s -> constant (ofString s)
        | BoolLiteral b -> constant (ofBool b)
        | Nil -> constant nil
        | EnumMember(enum, name) -> constant (world.Enums[enum] |> Array.find (fun v -> v.Text = name))
        | Me -> fun ctx -> ctx.Me
        | Issuer -> fun ctx -> ctx.Issuer
        | NoOneSet -> constant emptySet
        | AnyoneSet -> constant (set [ anyone ])
        | RoleSet role -> constant (Map.tryFind role world.Roles |> Option.defaultValue emptySet)
        | Constant name -> fun _ -> this.ConstantValue(name, span)
        | PrincipalAtom name ->
            match world.ByName.TryGetValue name with
            | true, v -> constant v
            | _ -> fun _ -> noValue ErrorKind.InvalidModel span $"no principal {name} in this MODEL"
        | OpaqueAtom(Proofs.History, Proofs.NoHistory) when program.Proof.IsSome -> constant emptySeq
        | OpaqueAtom(t, name) ->
            match
                Map.tryFind t world.Carriers
                |> Option.bind (Array.tryFind (fun v -> v.Text = name))
            with
            | Some v -> constant v
            | None -> constant (atom -2L name)
        | Local name ->
            let slot = scope.Slot name

            match e.Type with
            // While its own pattern is matched, the name of a univalent part has one issuer's whole record.
            | TPart(recordName, kept) ->
                let mask =
                    world.Records[recordName].Fields
                    |> List.mapi (fun i f -> if List.contains f.Name kept then 1L <<< i else 0L)
                    |> List.sum

                fun ctx ->
                    let v = ctx.Frame[slot]

                    if v.Kind = Kind.Record then
                        part recordName mask v.Items
                    else
                        v
            | _ -> fun ctx -> ctx.Frame[slot]
        | Variable(Links.Longest scope) ->
            let counted = Queues.counted world scope

            fun ctx ->
                ofInt (
                    int64 (
                        counted
                        |> Array.fold (fun most queues -> max most (Queues.length ctx.State queues)) 0
                    )
                )
        | Variable name when world.SharedAt.ContainsKey name ->
            let place = world.SharedAt[name]
            fun ctx -> ctx.State[place]
        | Variable name ->
            match scope.Node with
            | Some n ->
                let i = n.Node.Variables |> List.findIndex (fun v -> v.Name = name)
                fun ctx -> ctx.State[ctx.Base + i]
            | None -> fun _ -> noValue ErrorKind.Misplaced span $"{name} is undefined here"
        | NodeVariable(p, role, variable) ->
            let p = compile p
            let table = byNumber[role]

            let i =
                (program.FindNode role).Variables |> List.findIndex (fun v -> v.Name = variable)

            fun ctx ->
                let p = p ctx
                let instance = table[int p.Number]

                if obj.ReferenceEquals(instance, null) then
                    noValue ErrorKind.NoSuchVariable span $"{p.Text} runs no NODE with a variable {variable}"
                else
                    match ctx.State[instance.Base + i] with
                    | v when isAbsent v ->
                        noValue ErrorKind.NoSuchVariable span $"{p.Text} is Byzantine: it has no variable {variable}"
                    | v -> v
        | CallFunction(name, args) ->
            let f = program.FindFunction name
            this.Apply (this.Function(name, f.Parameters, f.Body, None)) (all args)
        | CallNodeFunction(role, name, args) ->
            let node = world.Plan.Nodes |> List.find (fun n -> n.Node.Role = role)
            let f = node.Node.FindFunction name
            this.Apply (this.Function(role + "." + name, f.Parameters, f.Body, Some node)) (all args)
        | CallPure(name, args) ->
            let answer = this.Answer(this.Extern name, span)
            let args = all args
            fun ctx -> answer ctx None (args |> Array.map (fun a -> a ctx))
        | CallReads(name, history :: args) when args.Length = (this.Extern name).Parameters.Length ->
            this.AtHistory(this.Extern name, e, compile history, all args)
        | CallReads(name, args) ->
            let answer = this.Answer(this.Extern name, span)
            let args = all args
            fun ctx -> answer ctx (Some(this.History ctx)) (args |> Array.map (fun a -> a ctx))
        | MakeRecord(name, fields) ->
            let fields = all fields
            fun ctx -> record name (fields |> Array.map (fun f -> f ctx))
        | BuiltinCall(Builtin.MakeCase label, fields) ->
            let place, fields = Cases.place e.Type label, all fields
            fun ctx -> ofCase place label (fields |> Array.map (fun f -> f ctx))
        | BuiltinCall(Builtin.Order, [ { Node = RoleSet role } ]) ->
            let listed = world.Model.Principals |> List.find (fst >> (=) role) |> snd
            let order = ofSeq [| for name in listed -> world.ByName[name] |]
            fun _ -> order
        | BuiltinCall(Builtin.Parts, [ whole ]) ->
            let target, value =
                List.head (Digests.components (fun _ -> []) e.Type), compile whole

            fun ctx -> Operators.parts world target whole.Type (value ctx)
        | BuiltinCall(Builtin.Universe, _) ->
            let values =
                lazy set (Universe.inputs world (List.head (Digests.components (fun _ -> []) e.Type)))

            fun _ -> values.Value
        | BuiltinCall(Builtin.Restarting, _) -> fun ctx -> ofBool ctx.IsRestarting
        | BuiltinCall(Builtin.Old, [ read ]) ->
            let value = compile read

            fun ctx ->
                let now = ctx.State
                ctx.State <- ctx.Earlier

                try
                    value ctx
                finally
                    ctx.State <- now
        | BuiltinCall(Builtin.Digest, [ named ]) ->
            let value = compile named
            fun ctx -> world.Hashes.Digest(named.Type, value ctx)
        | BuiltinCall(b, args) -> operation args (Operators.builtin span b)
        | Unary(UnaryOp.Not, a) ->
            let a = compile a
            fun ctx -> if isTrue (a ctx) then no else yes
        | Unary(UnaryOp.Negate, a) ->
            let a = compile a

            fun ctx ->
                let v = (a ctx).Number

                if v = Int64.MinValue then
                    noValue ErrorKind.Overflow span "the number is outside 64 bits"
                else
                    ofInt -v
        | Binary(BinaryOp.Extends, a, b) ->
            let named =
                match a.Type with
                | TDigest named -> named
                | other -> other

            operation [ a; b ] (fun operands ctx ->
                let first = operands[0] ctx
                ofBool (Operators.extends world named first (operands[1] ctx)))
        | Binary(op, a, b) -> operation [ a; b ] (fun operands -> Operators.binary span op operands[0] operands[1])
        | Quantified(q, generators, body) ->
            let run =
                this.Qualifiers scope (generators |> List.map Generate)
                |> Witnesses.over
                    world.Plan
                    (generators |> List.map _.Binder.Type)
                    (body :: List.map _.Source generators.Tail)

            let body = compile body

            match q with
            | Quantifier.Exists -> fun ctx -> ofBool (run ctx (fun () -> isTrue (body ctx)))
            | Quantifier.Forall -> fun ctx -> ofBool (not (run ctx (fun () -> not (isTrue (body ctx)))))
        | Choose(g, body) ->
            let run = this.Qualifier scope (Generate g)
            let slot = scope.Slot g.Binder.Name
            let body = compile body

            fun ctx ->
                let mutable found: Value = absent
                let mutable count = 0

                run ctx (fun () ->
                    if isTrue (body ctx) then
                        found <- ctx.Frame[slot]
                        count <- count + 1

                    false)
                |> ignore

                if count = 1 then
                    found
                elif count = 0 then
                    noValue ErrorKind.ChooseNotUnique span "CHOOSE: no member satisfies the condition"
                else
                    noValue
                        ErrorKind.ChooseNotUnique
                        span
                        $"CHOOSE: {count} members satisfy the condition; there must be one"
        | Let(b, v, body) ->
            let v = compile v
            let slot = scope.Slot b.Name
            let body = compile body

            fun ctx ->
                ctx.Frame[slot] <- v ctx
                body ctx
        | IfThenElse(c, a, b) ->
            let c = compile c
            let a = compile a
            let b = compile b
            fun ctx -> if isTrue (c ctx) then a ctx else b ctx
        | Always _
        | Eventually _
        | LeadsTo _ -> fun _ -> noValue ErrorKind.Misplaced span "a temporal formula is undefined in a single state"
        | Field(a, _, index) ->
            let a = compile a
            fun ctx -> (a ctx).Items[index]
        | TupleItem(a, i) ->
            let a = compile a
            fun ctx -> (a ctx).Items[i - 1]
        | MapAt(m, k) ->
            operation [ m; k ] (fun operands ctx ->
                let m = operands[0] ctx
                let k = operands[1] ctx

                match lookup m k with
                | v when isAbsent v -> noValue ErrorKind.MissingKey span $"the map has no key {Show.value program k}"
                | v -> v)
        | SeqAt(s, i) ->
            let s = compile s
            let i = compile i

            fun ctx ->
                let s = s ctx
                let i = (i ctx).Number

                if i >= 0L && i < int64 s.Items.Length then
                    s.Items[int i]
                else
                    noValue ErrorKind.IndexOutOfRange span $"the sequence of length {s.Items.Length} has no index {i}"
        | With(r, changes) ->
            let r = compile r
            let changes = changes |> List.map (fun (_, i, v) -> i, compile v)

            fun ctx ->
                let r = r ctx
                let items = Array.copy r.Items

                for i, v in changes do
                    items[i] <- v ctx

                record r.Text items
        | Tuple es ->
            let es = all es
            fun ctx -> tuple (es |> Array.map (fun e -> e ctx))
        | SetLiteral es ->
            let es = all es
            fun ctx -> set (es |> Array.map (fun e -> e ctx))
        | SeqLiteral es ->
            let es = all es
            fun ctx -> ofSeq (es |> Array.map (fun e -> e ctx))
        | SetComprehension(head, qs) ->
            let run = this.Qualifiers scope qs
            let head = compile head

            fun ctx ->
                let found = List<Value>()

                run ctx (fun () ->
                    found.Add(head ctx)
                    false)
                |> ignore

                set found
        | MapLiteral kvs ->
            let kvs = kvs |> List.map (fun (k, v) -> compile k, compile v)
            fun ctx -> Operators.makeMap (span, kvs |> List.map (fun (k, v) -> k ctx, v ctx))
        | MapComprehension(k, v, qs) ->
            let run = this.Qualifiers scope qs
            let k = compile k
            let v = compile v

            fun ctx ->
                let found = List<Value * Value>()

                run ctx (fun () ->
                    found.Add((k ctx, v ctx))
                    false)
                |> ignore

                Operators.makeMap (span, found)
        | Known p -> this.Knows scope p
        | Published p ->
            let run = Witnesses.ofPattern world.Plan p (this.Match scope Source.Published p)
            fun ctx -> ofBool (run ctx (fun () -> true))
