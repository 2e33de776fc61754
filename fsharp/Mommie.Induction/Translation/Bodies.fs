/// Symbolic execution of a body.
module internal Mommie.Induction.Bodies

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Vocabulary
open Mommie.Induction.Values
open Mommie.Induction.Context
open Mommie.Induction.Loops

/// Something that happens for each assignment to `Vars` that satisfies `Condition`.
type Effect<'a> =
    {
        Vars: Var list
        Condition: Term
        What: 'a
    }

type Publication =
    {
        Record: string
        Fields: Term list
        Verifiers: Lambda
    }

/// A write to a variable that the enclosing FOREACH does not otherwise read.
type private Write =
    | Added of Value
    | Keyed of key: Term * Term
    | Overwritten of Term

/// The position in a body. `Branch` holds exactly when it is reached, given that the step is taken.
type private Position =
    {
        Env: Env
        Node: Node
        Branch: Term list
        /// the invariants of the enclosing loops at their current iterations, by label
        Maintained: (string * Term) list
        /// variables whose writes are collected, and applied when their loop ends
        Deferred: Map<string, ResizeArray<Effect<Write>>>
        /// for each enclosing loop, the sets that it reads but only adds to, with what it adds
        Growing: (string * ResizeArray<Effect<Value>>) list
        Publications: ResizeArray<Effect<Publication>>
    }

let private effectAt (at: Position) (what: 'a) : Effect<'a> =
    {
        Vars = at.Env.Scope
        Condition = conj at.Branch
        What = what
    }

let private entering (condition: Term) (at: Position) : Position =
    { at with
        Env = assuming condition at.Env
        Branch = at.Branch @ [ condition ]
    }

/// Keeps values small, so that the translation of a body is linear in its length.
let private compact (env: Env) (hint: string) (value: Value) : Value =
    match value with
    | _ when sizeOfValue value > largestValue && not env.Log.IsCompact -> raise OutgrownException
    | _ when sizeOfValue value > largestValue -> Scalar(named env hint (termOf value))
    | Scalar term -> Scalar(named env hint term)
    | Elements(count, items) -> Elements(named env hint count, items)
    | Members _
    | Entries _ -> value

let private withVariable (name: string) (value: Value) (at: Position) : Position =
    { at with
        Env =
            { at.Env with
                Variables = at.Env.Variables.Add(name, compact at.Env name value)
            }
    }

/// One of the values written. If they differ, it stands for the last.
let private chosenWrite (env: Env) (written: Lambda) : Term =
    match choose written.Parameter written.Body with
    | any when any.Op.IsChoice ->
        let last = arbitrary env any.Sort
        ite (written.At last) last any
    | only -> only

/// The iterations of a loop over a set that write to the same place write the same value. `env` is that around the loop.
let private requireAgreement (env: Env) (loop: Statement) (write: Effect<Write>) : unit =
    let agree: Term -> Term -> unit =
        Expressions.requireFunctional
            env
            loop.Span
            "the order of FOREACH matters"
            (List.except env.Scope write.Vars)
            write.Condition

    match write.What with
    | Added _ -> ()
    | Keyed(key, item) -> agree key item
    | Overwritten item -> agree yes item

/// The value of an accumulator after its loop.
let private accumulated (env: Env) (before: Value) (write: Effect<Write>) : Value =
    let vars = List.except env.Scope write.Vars

    match write.What with
    | Added added ->
        let members = domainOf before

        let isAdded (x: Term) : Term =
            exists vars (conj [ write.Condition; (domainOf added).At x ])

        Members(lambda "x" members.Parameter.Sort (fun x -> disj [ members.At x; isAdded x ]))
    | Keyed(key, item) ->
        let k = Var("k", key.Sort)
        let written = image vars (conj [ write.Condition; equal (variable k) key ]) item

        let values =
            {
                Parameter = k
                Body = chosenWrite (under [ k ] env) written
            }

        overlay before (Entries(image vars write.Condition key, values))
    | Overwritten item ->
        either (exists vars write.Condition) (Scalar(chosenWrite env (image vars write.Condition item))) before

/// UNTIL, CITING and RETIRE change nothing, but their expressions are evaluated.
let private evaluatePattern (env: Env) (pattern: Pattern) : unit =
    let quiet = Log env.Log.NextUnknown

    Expressions.rangeOf { env with Log = quiet } [ FromKnown { pattern with Verifier = AnyVerifier } ]
    |> ignore

    env.Log.Obligations.AddRange quiet.Obligations

let rec private evaluateCitation (env: Env) (citation: Citation) : unit =
    match citation with
    | CitePattern pattern -> evaluatePattern env pattern
    | CiteForall(generators, inner) ->
        evaluateCitation (Expressions.rangeOf env (List.map Generate generators)).Inner inner

let private publish (at: Position) (statement: Publish) : unit =
    let env = at.Env

    let verifiers =
        coerce (Sort.Set Sort.Principal) (Expressions.translate env statement.Verifiers)

    Expressions.translate env statement.Auditors |> ignore

    let record =
        Expressions.termAt env (Sort.Record statement.RecordType) statement.Record

    statement.Until |> Option.iter (evaluatePattern { env with IsLater = true })
    statement.Citing |> List.iter (evaluateCitation env)

    let publication =
        {
            Record = statement.RecordType
            Fields = components env.Program record
            Verifiers = domainOf verifiers
        }

    if not (isCarrier env.Program statement.RecordType) then
        at.Publications.Add(effectAt at publication)

let private assign (at: Position) (name: string) (value: Expr) : Position =
    let translated (e: Expr) : Value =
        coerce (sortOfValue at.Env.Variables[name]) (Expressions.translate at.Env e)

    for grown, additions in at.Growing do
        if grown = name then
            additions.AddRange
                [
                    for added in Option.toList (addedTo name value) -> effectAt at (translated added)
                ]

    match at.Deferred.TryFind name, addedTo name value with
    | None, _ -> withVariable name (translated value) at
    | Some writes, Some added ->
        writes.Add(effectAt at (Added(translated added)))
        at
    | Some writes, None ->
        writes.Add(effectAt at (Overwritten(termOf (translated value))))
        at

let private assignAt (at: Position) (name: string) (key: Expr) (value: Expr) : Position =
    let map = at.Env.Variables[name]
    let k = Expressions.termAt at.Env (domainOf map).Parameter.Sort key

    let item =
        named at.Env name (Expressions.termAt at.Env (valuesOf map).Body.Sort value)

    match at.Deferred.TryFind name with
    | Some writes ->
        writes.Add(effectAt at (Keyed(k, item)))
        at
    | None -> withVariable name (overlay map (graph [] yes k item)) at

let private callsExtern (body: Statement list) : bool =
    Walk.statements body
    |> Seq.exists (fun statement -> statement.Node.IsLocalExtern || statement.Node.IsCallExtern)

/// The result of a call, and the position after it.
let private call (at: Position) (span: Span) (name: string) (arguments: Expr list) : (Sort -> Value) * Position =
    let env = at.Env
    let declared = env.Program.FindExtern name

    match historyOf env with
    | None ->
        arguments |> List.iter (Expressions.translate env >> ignore)
        (fun sort -> Scalar(approximate env span $"the result of {name}" sort)), at
    | Some history ->
        let given = Expressions.argumentsOf env declared arguments

        let next =
            historyAfter name (if declared.Kind.IsRestores then given else history :: given)

        (fun _ -> Scalar(resultOf env.Program declared (history :: given))),
        withVariable Proofs.History (Scalar next) at

/// The types of ghosts rest on no written invariant, since every proof rests on them.
let private assumedBy (at: Position) (invariant: Maintenance) : (string * Term) list =
    at.Maintained
    |> List.filter (fun (label, _) -> invariant.Name <> Claims.LoopGhostTypes || label = invariant.Name)

let private check (at: Position) (failure: string) (visited: Value) (invariant: Maintenance) : unit =
    let condition, sources = invariant.Holds at.Env visited

    at.Env.Log.LoopChecks.Add
        {
            Label = invariant.Name
            Check =
                {
                    Span = invariant.At
                    Failure = failure
                    Variables = at.Env.Scope
                    Path = conj (at.Env.Path @ List.map snd (assumedBy at invariant))
                    Condition = condition
                }
            Sources = sources
            Preceding = at.Env.Log.LoopFacts.Count
            Assumed = List.map fst (assumedBy at invariant)
        }

/// Records what holds wherever the position is reached.
let private conclude (at: Position) (invariant: Maintenance) (fact: Term) : unit =
    let reached = conj (at.Env.Path @ List.map snd (assumedBy at invariant))
    at.Env.Log.LoopFacts.Add((invariant.Name, forall at.Env.Scope (implies reached fact)))

/// A set that a loop only adds to ends with all that any iteration has added. Nothing else relates the values inside an iteration,
/// such as the fields that it publishes, to those after the loop.
let private retained (env: Env) (final: Value) (additions: Effect<Value> seq) : Term =
    conj
        [
            for added in additions ->
                everyMember (domainOf added.What) (domainOf final).At
                |> implies added.Condition
                |> forall (List.except env.Scope added.Vars)
        ]

/// What a loop has visited at each point, and what is known of that before an arbitrary iteration.
type private Progress =
    {
        AtEntry: Value
        Before: Value
        Constraint: Term
        After: Value
        AtExit: Value
    }

/// A set is visited in any order. `env` is that of the iteration with this key.
let private progressOf (env: Env) (isOrdered: bool) (collection: Value) (key: Term) : Progress =
    if isOrdered then
        {
            AtEntry = Scalar(number 0L)
            Before = Scalar key
            Constraint = yes
            After = Scalar(plus 1L key)
            AtExit = Scalar(lengthOf collection)
        }
    else
        let members = domainOf collection
        let visited = domainOf (Scalar(arbitrary env (Sort.Set key.Sort)))

        {
            AtEntry = emptyOf (Sort.Set key.Sort)
            Before = Members visited
            Constraint = conj [ everyMember visited members.At; neg (visited.At key) ]
            After = Members(lambda "x" key.Sort (fun x -> disj [ visited.At x; equal x key ]))
            AtExit = Members members
        }

let rec private run (at: Position) (body: Statement list) : Position = List.fold execute at body

and private execute (at: Position) (statement: Statement) : Position =
    let env = at.Env

    let declare (binder: Binder) (value: Sort -> Value) (position: Position) : Position =
        let sort = sortOf env.Program binder.Type

        { position with
            Env = binding [ (binder.Name, compact env binder.Name (coerce sort (value sort))) ] position.Env
        }

    match statement.Node with
    | LocalValue(binder, value) -> declare binder (fun _ -> Expressions.translate env value) at
    | LocalExtern(binder, name, arguments) -> call at statement.Span name arguments ||> declare binder
    | CallExtern(name, arguments) -> snd (call at statement.Span name arguments)
    | Emit(_, arguments) ->
        arguments |> List.iter (Expressions.translate env >> ignore)
        at
    | Assign(name, value) -> assign at name value
    | AssignAt(name, key, value) -> assignAt at name key value
    | If(condition, whenTrue, whenFalse) ->
        let test = named env "test" (Expressions.formula env condition)
        let first = (run (entering test at) whenTrue).Env.Variables
        let second = (run (entering (neg test) at) whenFalse).Env.Variables

        (at, first)
        ||> Map.fold (fun position name value ->
            if obj.ReferenceEquals(value, second[name]) then
                position
            else
                withVariable name ((if env.Log.IsCompact then merged else either) test value second[name]) position)
    | ForEach(binder, source, body) -> loop at statement binder source body
    | PublishStatement published ->
        publish at published
        at
    | Assert condition ->
        require env condition.Span "the ASSERT fails" (Expressions.formula env condition)
        at
    // Whether a later trigger needs what it retires is a claim of its own, which only `verify` checks.
    | Retire pattern ->
        // It tests each statement on its own, so there is no issuer set, and running it is an evaluation error.
        if Mommie.Core.Semantics.IssuerSets.isUsedIn pattern then
            require env pattern.Span "the RETIRE's pattern uses its issuer set" no

        evaluatePattern env pattern
        at
    | Annotation(GhostCode code) ->
        let after =
            run
                { at with
                    Env = { env with IsQuiet = true }
                }
                code

        { at with
            Env =
                { env with
                    Variables = after.Env.Variables
                }
        }
    | Annotation(Maintains _) -> at

/// Runs the body once, for an arbitrary iteration. Its invariants are assumed only while proving that it preserves them.
and private loop
    (at: Position)
    (statement: Statement)
    (binder: Binder)
    (source: Expr)
    (body: Statement list)
    : Position =
    let isOrdered = source.Type.IsTSeq
    let collection = Expressions.translate at.Env source
    let keys = domainOf collection
    // Counterexamples print this name. Over a sequence, the variable is a position, not the item.
    let var =
        Var((if isOrdered then binder.Name + ".index" else binder.Name), keys.Parameter.Sort)

    let item =
        if isOrdered then
            (valuesOf collection).At(variable var)
        else
            variable var

    let accumulators, others =
        statementsOf body
        |> List.choose (writtenBy at.Env)
        |> List.filter (at.Deferred.ContainsKey >> not)
        |> List.distinct
        |> List.partition (isAccumulator at.Env at.Node body)

    let isReal (name: string) : bool =
        at.Node.Variables |> List.exists (fun v -> v.Name = name)
        && not (Proofs.adds at.Env.Program at.Node.Role name || Outputs.isRecord at.Node name)

    let after (count: Term) (position: Position) : Position =
        (position, others)
        ||> List.fold (fun next name ->
            withVariable
                name
                (carried
                    next.Env
                    (statement, body)
                    (Some count |> Option.filter (fun _ -> isOrdered))
                    (name, at.Env.Variables[name]))
                next)

    if not isOrdered && (List.exists isReal others || callsExtern body) then
        require at.Env statement.Span "the order of FOREACH may matter" (Operators.hasAtMostOne keys)

    let deferred =
        accumulators
        |> List.fold (fun known name -> Map.add name (ResizeArray()) known) at.Deferred

    let invariants = maintenanceOf at.Env at.Node (statement, body) others

    let growing =
        [
            for name in List.filter (onlyGrows at.Env body) others do
                for invariant in invariants |> List.filter _.Reads.Contains(name) |> List.truncate 1 ->
                    name, invariant, ResizeArray()
        ]

    let inner =
        { at with
            Env = at.Env |> under [ var ] |> binding [ (binder.Name, Scalar item) ]
            Deferred = deferred
            Growing = at.Growing @ [ for name, _, additions in growing -> name, additions ]
        }

    let before = after (variable var) (entering (keys.At(variable var)) inner)
    let exit = after (lengthOf collection) at

    if invariants.IsEmpty then
        run before body |> ignore
    else
        maintain (at, before, exit) (progressOf before.Env isOrdered collection (variable var)) invariants body

    for name, invariant, additions in growing do
        conclude at invariant (retained at.Env exit.Env.Variables[name] additions)

    let around (name: string) : Env =
        { at.Env with
            IsQuiet = not (isReal name)
        }

    // An enclosing loop over a sequence applies its writes without this test, so it is made here for those too.
    if not isOrdered then
        for KeyValue(name, writes) in at.Deferred do
            for write in writes |> Seq.filter (fun write -> List.contains var write.Vars) do
                requireAgreement (around name) statement write

    (exit, accumulators)
    ||> List.fold (fun position name ->
        if not isOrdered then
            Seq.iter (requireAgreement (around name) statement) deferred[name]

        withVariable name (Seq.fold (accumulated (around name)) at.Env.Variables[name] deferred[name]) position)

and private maintain
    (entry: Position, before: Position, exit: Position)
    (progress: Progress)
    (invariants: Maintenance list)
    (body: Statement list)
    : unit =
    let holdsAt (position: Position) (visited: Value) (invariant: Maintenance) : Term =
        fst (invariant.Holds position.Env visited)

    List.iter (check entry Claims.OnEntry progress.AtEntry) invariants

    let current =
        [
            for invariant in invariants ->
                invariant.Name, conj [ progress.Constraint; holdsAt before progress.Before invariant ]
        ]

    let after =
        run
            { before with
                Maintained = before.Maintained @ current
            }
            body

    List.iter (check after "after an iteration" progress.After) invariants

    for invariant, (_, formula) in List.zip invariants current do
        conclude before invariant formula
        conclude entry invariant (holdsAt exit progress.AtExit invariant)

/// The variables of ME after the body, and what it publishes.
let effectsOf (env: Env) (node: Node) (body: Statement list) : Map<string, Value> * Effect<Publication> list =
    let start =
        {
            Env = env
            Node = node
            Branch = []
            Maintained = []
            Deferred = Map.empty
            Growing = []
            Publications = ResizeArray()
        }

    (run start body).Env.Variables, List.ofSeq start.Publications
