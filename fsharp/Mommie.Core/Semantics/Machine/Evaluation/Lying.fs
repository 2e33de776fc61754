/// The lies that a pattern asks for, built field by field.
///
/// What a liar can say is a finite universe that is seldom worth a list: a pattern fixes most fields by equalities, and its conditions
/// decide others before all of them are there. A record is built from what is fixed; conditions are evaluated in the order in which a whole
/// record would meet them, each as soon as the fields that it reads are there; and only a field that a condition needs, or that the match
/// shows, is tried with each of its values. Of fields that nobody looks at, one value that makes the record a lie is as good as another.
/// The records found are exactly those lies that pass, but for such fields.
module internal Mommie.Core.Semantics.Lying

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Thinning
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Evaluate

/// Where a condition is evaluated: in the pattern's own frame (index 0), or in that of a FUNCTION that the record is an argument of.
type Home =
    {
        Index: int
        Scope: Scope
        /// the slot of the record, -1 where it has no name
        Record: int
        /// the other arguments: slots here, and code for the home of the call
        Arguments: (int * Code) list
        Call: int
    }

/// A piece of a condition without further structure.
type Leaf =
    {
        Home: Home
        Code: Code
        /// the fields of the record that it reads, as bits
        Reads: int64
        /// for a KNOWN: by fields that are not there yet, the same without the equalities that need them; false makes the leaf false
        Relaxed: (int64 * Code) list
    }

/// `FORALL x IN record.field : condition`
type Members =
    {
        Home: Home
        Field: int
        Slot: int
        Condition: Code
        /// the fields of the record that the condition reads
        Reads: int64
        Whole: Code
        /// `S`, if the condition is `x IN S`
        Among: Code option
    }

/// A condition on a record that is not whole yet.
type Condition =
    | Leaf of Leaf
    /// a slot or an equality, given the liar, with the fields that it reads. ISSUER in it belongs to an enclosing pattern.
    | Slot of (Context -> Value -> bool) * reads: int64
    | Members of Members
    | And of Condition * Condition
    | Or of Condition * Condition
    | Not of Condition
    | If of Condition * Condition * Condition

/// The conditions of a pattern.
type Conditions = { All: Condition[]; Homes: Home[] }

/// Whether the search may leave the expression unevaluated for some lies. Only if it cannot fail: otherwise the MODEL could hold although
/// one of those lies causes an evaluation error.
let maySkip (plan: Plan.Plan) (e: Expr) : bool =
    let counts (inner: Expr) (_: ErrorKind) : bool =
        match inner.Node with
        | CallPure(name, _)
        | CallReads(name, _) -> not (Learnable.isTotal plan.Program plan.Model name)
        | _ -> true

    not (Failures.exists plan.Program counts e)

/// Compiles the conditions of a pattern: those given as code with the fields that it reads, and expressions, in the order of evaluation. `guard`: what is
/// asked beside the pattern.
let compile
    (compiler: Compiler)
    (scope: Scope)
    (binder: (string * int) option)
    (codes: ((Context -> Value -> bool) * int64) list)
    (expressions: Expr list)
    (last: ((Context -> Value -> bool) * int64) list)
    (guard: Expr list)
    : Conditions =
    let world = compiler.World

    let own =
        {
            Index = 0
            Scope = scope
            Record = binder |> Option.map snd |> Option.defaultValue -1
            Arguments = []
            Call = 0
        }

    let homes = ResizeArray [ own ]

    let bits (mask: int64) =
        [ 0 .. Walk.maxFields - 1 ] |> List.filter (fun i -> (mask >>> i) &&& 1L = 1L)

    // A KNOWN without the equalities that need the fields, where nothing else of it needs them. An equality that may fail must stay:
    // it is evaluated even if no statement matches, so skipping it would hide the error.
    let relax (home: Home) name (p: Pattern) (missing: int64) : Code option =
        let needs e =
            Walk.fieldsRead name e &&& missing <> 0L

        let fields =
            p.Fields
            |> List.map (fun f ->
                match f with
                | Equals e when needs e && maySkip world.Plan e -> Univalent
                | other -> other)

        let others =
            Walk.patternExprs { p with Fields = [] }
            @ (fields |> List.collect Walk.fieldExprs)

        if List.exists needs others then
            None
        else
            Some(compiler.Knows home.Scope { p with Fields = fields })

    let leaf (home: Home) name (e: Expr) =
        let reads = Walk.fieldsRead name e

        Leaf
            {
                Home = home
                Code = compiler.Expr home.Scope e
                Reads = reads
                Relaxed =
                    match e.Node with
                    | Known p when reads <> 0L && List.length (bits reads) <= 3 ->
                        bits reads
                        |> List.fold (fun sets b -> sets @ (sets |> List.map (fun s -> s ||| (1L <<< b)))) [ 0L ]
                        |> List.filter (fun missing -> missing <> 0L)
                        |> List.choose (fun missing -> relax home name p missing |> Option.map (fun c -> missing, c))
                    | _ -> []
            }

    let rec build (home: Home) (name: string) (e: Expr) : Condition =
        let inside = build home name

        let call (f: Function) node args =
            let isRecord (a: Expr) =
                match a.Node with
                | Local n -> n = name
                | _ -> false

            let others = args |> List.filter (isRecord >> not)

            if
                args.Length - others.Length = 1
                && others |> List.forall (fun a -> Walk.fieldsRead name a = 0L)
            then
                let scope = Scope node
                let slots = f.Parameters |> List.map (fun p -> scope.Slot p.Name)
                let at = args |> List.findIndex isRecord

                let inner =
                    {
                        Index = homes.Count
                        Scope = scope
                        Record = slots[at]
                        Arguments =
                            List.zip slots args
                            |> List.filter (fun (_, a) -> not (isRecord a))
                            |> List.map (fun (slot, a) -> slot, compiler.Expr home.Scope a)
                        Call = home.Index
                    }

                homes.Add inner
                build inner f.Parameters[at].Name f.Body
            else
                leaf home name e

        match e.Node with
        | Binary(BinaryOp.And, a, b) -> And(inside a, inside b)
        | Binary(BinaryOp.Or, a, b) -> Or(inside a, inside b)
        | Binary(BinaryOp.Implies, a, b) -> Or(Not(inside a), inside b)
        | Unary(UnaryOp.Not, a) -> Not(inside a)
        | IfThenElse(c, a, b) -> If(inside c, inside a, inside b)
        | CallFunction(f, args) -> call (world.Program.FindFunction f) None args
        | CallNodeFunction(role, f, args) ->
            let node = world.Plan.Nodes |> List.find (fun n -> n.Node.Role = role)
            call (node.Node.FindFunction f) (Some node) args
        | Quantified(Quantifier.Forall,
                     [ {
                           Binder = x
                           Source = {
                                        Node = Field({ Node = Local n }, _, field)
                                        Type = TSet _
                                    }
                       } ],
                     body) when n = name && Walk.fieldsRead name body &&& (1L <<< field) = 0L ->
            Members
                {
                    Home = home
                    Field = field
                    Slot = home.Scope.Slot x.Name
                    Condition = compiler.Expr home.Scope body
                    Reads = Walk.fieldsRead name body
                    Whole = compiler.Expr home.Scope e
                    Among =
                        match body.Node with
                        | Binary(BinaryOp.In, { Node = Local item }, set) when
                            item = x.Name && set.Type.IsTSet && not ((Walk.localNames set).Contains item)
                            ->
                            Some(compiler.Expr home.Scope set)
                        | _ -> None
                }
        | _ -> leaf home name e

    let name = binder |> Option.map fst |> Option.defaultValue ""

    let all =
        (codes |> List.map Slot)
        @ (expressions |> List.map (build own name))
        @ (last |> List.map Slot)
        @ (guard |> List.map (build own name))
        |> Array.ofList

    { All = all; Homes = homes.ToArray() }

/// A field that is not there yet: never compared, never shown.
let private hole = atom -3L "?"

/// One backtracking search over the fields of a record.
[<Sealed>]
type private Search
    (
        ctx: Context,
        extent: Extent,
        name: string,
        conditions: Conditions,
        issuer: Value,
        shown: int64,
        next: Value -> bool
    ) =
    let liar = ctx.Liar
    let state = ctx.State
    let fields = ctx.World.Records[name].Fields.Length

    let every =
        if fields = Walk.maxFields then
            -1L
        else
            (1L <<< fields) - 1L

    let items = Array.create fields hole
    let restriction = liar.Restriction name
    let mutable there = 0L
    let mutable current = absent
    let mutable need = -1
    let mutable members: Members option = None
    let own = ctx.Frame
    let outerIssuer = ctx.Issuer
    let frames: Value[][] = Array.zeroCreate conditions.Homes.Length
    do frames[0] <- own

    let admitsAlone i v =
        match restriction with
        | Some r ->
            match Map.tryFind i r.Alone with
            | Some admits -> admits v
            | None -> true
        | None -> true

    // The values to try for a field.
    let valuesOf (i: int) : Value[] =
        match extent with
        | Extent.Cheap when Universe.isRich ctx.World ctx.World.Records[name].Fields[i].Type -> raise TooManyException
        | Extent.Drawn dice when Universe.isRich ctx.World ctx.World.Records[name].Fields[i].Type ->
            liar.Sample(state, name, i, dice) |> Array.filter (admitsAlone i)
        | _ -> extent.Order(liar.Field(state, name, i))

    let partly () =
        if isAbsent current then
            current <- record name (Array.copy items)

        current

    let set i v =
        items[i] <- v
        there <- there ||| (1L <<< i)
        current <- absent

    let clear i =
        items[i] <- hole
        there <- there &&& ~~~(1L <<< i)
        current <- absent

    let rec frame (home: Home) : Value[] =
        if obj.ReferenceEquals(frames[home.Index], null) then
            let made: Value[] = Array.zeroCreate (max 1 home.Scope.Size)
            let calling = frame conditions.Homes[home.Call]

            for slot, code in home.Arguments do
                ctx.Frame <- calling
                ctx.Issuer <- issuer
                made[slot] <- code ctx

            // Only now: a caller may catch an argument's error, and the next use of the frame must raise it again.
            frames[home.Index] <- made

        frames[home.Index]

    // Evaluates in a home, with the record as far as it is there.
    let valueIn (home: Home) (code: Code) : Value =
        let frame = frame home

        if home.Record >= 0 then
            frame[home.Record] <- partly ()

        ctx.Frame <- frame
        ctx.Issuer <- issuer
        let result = code ctx
        ctx.Frame <- own
        ctx.Issuer <- outerIssuer
        result

    let run (home: Home) (code: Code) : bool = isTrue (valueIn home code)

    // For tests that only save work. None if the code is undefined, or needs too many values.
    let tryValueIn (home: Home) (code: Code) : Value option =
        try
            Some(valueIn home code)
        with
        | NoValue _
        | TooLarge _ ->
            ctx.Frame <- own
            ctx.Issuer <- outerIssuer
            None

    let lowest (mask: int64) =
        System.Numerics.BitOperations.TrailingZeroCount mask

    // 1 true, 0 false, -1 not yet: then `need` is a field to be tried, from `members` where that is a set of these.
    // `isRequired`: no record passes if the condition is false. Only then may sets that falsify a FORALL be skipped.
    let rec eval (isRequired: bool) (c: Condition) : int =
        match c with
        | And(a, b) ->
            match eval isRequired a with
            | 1 -> eval isRequired b
            | r -> r
        | Or(a, b) ->
            match eval false a with
            | 0 -> eval isRequired b
            | r -> r
        | Not a ->
            match eval false a with
            | -1 -> -1
            | r -> 1 - r
        | If(c, a, b) ->
            match eval false c with
            | 1 -> eval isRequired a
            | 0 -> eval isRequired b
            | r -> r
        | Leaf l ->
            let missing = l.Reads &&& every &&& ~~~there

            if missing = 0L then
                if run l.Home l.Code then 1 else 0
            else
                match l.Relaxed |> List.tryFind (fun (m, _) -> m = missing) with
                // The relaxed KNOWN examines statements that perhaps no lie selects, so its errors do not count.
                | Some(_, code) when tryValueIn l.Home code |> Option.exists (isTrue >> not) -> 0
                | _ ->
                    need <- lowest missing
                    members <- None
                    -1
        | Slot(test, reads) ->
            match reads &&& every &&& ~~~there with
            | 0L ->
                if conditions.Homes[0].Record >= 0 then
                    own[conditions.Homes[0].Record] <- partly ()

                if test ctx issuer then 1 else 0
            | missing ->
                need <- lowest missing
                members <- None
                -1
        | Members m ->
            let missing = m.Reads &&& every &&& ~~~there

            if missing <> 0L then
                need <- lowest missing
                members <- None
                -1
            elif (there >>> m.Field) &&& 1L = 1L then
                if run m.Home m.Whole then 1 else 0
            else
                need <- m.Field
                members <- if isRequired then Some m else None
                -1

    // The sets of these elements that LIES allows for a field.
    let setsOf (i: int) (elements: Value[]) : Value[] =
        let most =
            restriction
            |> Option.bind (fun r -> Map.tryFind i r.Most)
            |> Option.defaultValue elements.Length

        let sets =
            match restriction |> Option.bind (fun r -> Map.tryFind i r.Fixed), extent with
            | Some v, _ ->
                if subset v (Value.set elements) && liar.IsField(state, name, i, v) then
                    [| v |]
                else
                    [||]
            | None, Extent.Cheap when elements.Length > mostMembers -> raise TooManyException
            | None, Extent.Drawn dice ->
                Array.init samples (fun _ -> Value.set (dice.Some(elements, most)))
                |> Array.distinct
            | None, _ -> Universe.subsets ("what Byzantine nodes can say about " + name) elements most

        sets |> Array.filter (admitsAlone i)

    // Whether the element satisfies the body of the FORALL; None if that is undefined.
    let satisfies (m: Members) (element: Value) : bool option =
        try
            (frame m.Home)[m.Slot] <- element
            Some(run m.Home m.Condition)
        with NoValue _ ->
            ctx.Frame <- own
            ctx.Issuer <- outerIssuer
            None

    // The elements that may satisfy the body of the FORALL. Those of `x IN S` come from `S`, since the others may be too many to list.
    let elementsFor (m: Members) : Value[] =
        match m.Among |> Option.bind (tryValueIn m.Home) with
        | Some set ->
            set.Items
            |> Array.filter (fun x -> liar.IsField(state, name, m.Field, sortedSet [| x |]))
        | None ->
            match extent, ctx.World.Records[name].Fields[m.Field].Type with
            | Extent.Cheap, TSet t when Universe.isRich ctx.World t -> raise TooManyException
            | Extent.Drawn _, TSet t when Universe.isRich ctx.World t ->
                (Value.set (valuesOf m.Field |> Array.collect _.Items)).Items
            | _ -> liar.Elements(state, name, m.Field)

    let tryEach i (values: Value[]) (action: unit -> bool) : bool =
        let mutable stop = false
        let mutable k = 0

        while not stop && k < values.Length do
            goOn ctx.World
            ctx.Spend extent
            set i values[k]
            stop <- action ()
            k <- k + 1

        clear i
        stop

    // Tries the sets that a required FORALL does not reject. If its body is undefined for an element, only a whole set can show whether LIES
    // allows the error: singletons come first, since they nearly always do, and all sets may be too many to list.
    let trySets (m: Members) (action: unit -> bool) : bool =
        let i = m.Field

        let outcomes = elementsFor m |> Array.map (fun x -> x, satisfies m x)

        let having (outcome: bool option) : Value[] =
            outcomes |> Array.filter (fun (_, o) -> o = outcome) |> Array.map fst

        match having None with
        | [||] -> tryEach i (setsOf i (having (Some true))) action
        | undefined ->
            tryEach
                i
                (undefined
                 |> Array.map (fun x -> sortedSet [| x |])
                 |> Array.filter (admitsAlone i))
                action
            || tryEach i (valuesOf i) action

    let admitted () =
        match restriction with
        | Some r -> r.Admits(partly ())
        | None -> true

    // Calls `found` with one lie that has the fields that are set, and says whether there is one. A field is listed only if its simplest value fails.
    let rec complete (found: Value -> unit) : bool =
        match every &&& ~~~there with
        | 0L ->
            let isLie = admitted ()

            if isLie then
                found (partly ())

            isLie
        | missing ->
            let i = lowest missing
            let rest () = complete found

            tryEach i (Option.toArray (liar.SomeField(state, name, i))) rest
            || tryEach i (valuesOf i) rest

    // Some value for each field that is left: `next` is called once, if the record can be a lie at all.
    let finish () : bool =
        let stop = ref false
        complete (fun lie -> stop.Value <- next lie) && stop.Value

    let rec fill () : bool =
        match shown &&& every &&& ~~~there with
        | 0L -> finish ()
        | missing ->
            let i = lowest missing
            tryEach i (valuesOf i) fill

    // An undefined condition is an error only if some lie has the fields that are set.
    let decide (condition: Condition) : int =
        try
            eval true condition
        with NoValue _ ->
            ctx.Frame <- own
            ctx.Issuer <- outerIssuer
            if complete ignore then reraise () else 0

    let rec go k : bool =
        if k = conditions.All.Length then
            fill ()
        else
            match decide conditions.All[k] with
            | 1 -> go (k + 1)
            | 0 -> false
            | _ ->
                match members with
                | Some m -> trySets m (fun () -> go k)
                | None -> tryEach need (valuesOf need) (fun () -> go k)

    member _.Run(fixedFields: struct (int * Value) seq) : bool =
        let mutable possible = true

        for struct (i, v) in fixedFields do
            if (there >>> i) &&& 1L = 1L then
                possible <- possible && Value.Same(items[i], v)
            elif possible then
                possible <- admitsAlone i v && liar.IsField(state, name, i, v)
                set i v

        try
            possible && go 0
        finally
            ctx.Frame <- own
            ctx.Issuer <- outerIssuer

/// Calls `next` with each record of the type that `issuer` (a liar) can make up, has the fields fixed and satisfies the conditions; of
/// fields outside `shown` that no condition decided, with one value. `next` says whether to stop, and so does the result.
let search
    (ctx: Context)
    (extent: Extent)
    (name: string)
    (conditions: Conditions)
    (issuer: Value)
    (fixedFields: struct (int * Value) seq)
    (shown: int64)
    (next: Value -> bool)
    : bool =
    Search(ctx, extent, name, conditions, issuer, shown, next).Run fixedFields
