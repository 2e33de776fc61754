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

type private BinaryOp = Mommie.Core.Syntax.Tree.BinaryOp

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
        /// variables whose writes are collected, and applied when their loop ends
        Deferred: Map<string, ResizeArray<Effect<Write>>>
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

let private withVariable (name: string) (value: Value) (at: Position) : Position =
    { at with
        Env =
            { at.Env with
                Variables = at.Env.Variables.Add(name, value)
            }
    }

/// `e` of `x <- x UNION e`.
let private addedTo (name: string) (value: Expr) : Expr option =
    match value.Node with
    | Binary(BinaryOp.Union, { Node = Variable target }, added) when target = name -> Some added
    | _ -> None

let private writtenBy (statement: Statement) : string option =
    match statement.Node with
    | Assign(name, _)
    | AssignAt(name, _, _) -> Some name
    | _ -> None

let private reads (node: Node) (name: string) (e: Expr) : bool =
    (Reads.atNode node [ e ]).Contains(Reads.Source.Variable name)

/// A loop's only write to the variable, and it reads the variable nowhere but in `x <- x UNION e`.
let private isAccumulator (node: Node) (body: Statement list) (name: string) : bool =
    let statements = List.ofSeq (Walk.statements body)
    let expressions = ResizeArray<Expr>()

    for statement in body do
        Walk.statement
            { Walk.nothing with
                Expr = expressions.Add
            }
            statement

    let direct =
        expressions |> Seq.filter (fun e -> e.Node = Variable name) |> Seq.length

    let isReadByCall =
        expressions
        |> Seq.exists (fun e -> e.Node.IsCallNodeFunction && reads node name e)

    match statements |> List.filter (writtenBy >> (=) (Some name)) with
    | [ { Node = Assign(_, value) } ] when (addedTo name value).IsSome -> direct = 1 && not isReadByCall
    | [ _ ] -> direct = 0 && not isReadByCall
    | _ -> false

/// One of the values written. If they differ, it stands for the last.
let private chosenWrite (env: Env) (written: Lambda) : Term =
    match choose written.Parameter written.Body with
    | any when any.Op.IsChoice ->
        let last = arbitrary env any.Sort
        ite (written.At last) last any
    | only -> only

/// The value of an accumulator after its loop.
let private accumulated (env: Env) (loop: Statement) (isOrdered: bool) (before: Value) (write: Effect<Write>) : Value =
    let vars = List.except env.Scope write.Vars

    let requireAgreement (key: Term) (item: Term) : unit =
        if not isOrdered then
            Expressions.requireFunctional env loop.Span "the order of FOREACH matters" vars write.Condition key item

    match write.What with
    | Added added ->
        let members = domainOf before

        let isAdded (x: Term) : Term =
            exists vars (conj [ write.Condition; (domainOf added).At x ])

        Members(lambda "x" members.Parameter.Sort (fun x -> disj [ members.At x; isAdded x ]))
    | Keyed(key, item) ->
        requireAgreement key item
        let k = Var("k", key.Sort)
        let written = image vars (conj [ write.Condition; equal (variable k) key ]) item

        let values =
            {
                Parameter = k
                Body = chosenWrite (under [ k ] env) written
            }

        overlay before (Entries(image vars write.Condition key, values))
    | Overwritten item ->
        requireAgreement yes item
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

    statement.Until |> Option.iter (evaluatePattern env)
    statement.Citing |> List.iter (evaluateCitation env)

    let publication =
        {
            Record = statement.RecordType
            Fields = components env.Program record
            Verifiers = domainOf verifiers
        }

    at.Publications.Add(effectAt at publication)

/// The checker reports a trigger's use of a retired statement as an error. What is retired is not part of the state
/// here, so that is excluded only if no trigger of the node asks for the record, or the RETIRE never runs.
let private retire (at: Position) (span: Span) (pattern: Pattern) : unit =
    let isUsed =
        at.Node.Transitions
        |> List.collect _.When
        |> List.exists (fun used -> used.Record = pattern.Record)

    evaluatePattern at.Env pattern

    if isUsed then
        let isHarmless =
            approximate at.Env span "whether a trigger needs what this retires" Sort.Bool

        require at.Env span "a later trigger may use a retired statement" isHarmless

let private assign (at: Position) (name: string) (value: Expr) : Position =
    let translated (e: Expr) : Value =
        coerce (sortOfValue at.Env.Variables[name]) (Expressions.translate at.Env e)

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
    let item = Expressions.termAt at.Env (valuesOf map).Body.Sort value

    match at.Deferred.TryFind name with
    | Some writes ->
        writes.Add(effectAt at (Keyed(k, item)))
        at
    | None -> withVariable name (overlay map (graph [] yes k item)) at

let private callsExtern (body: Statement list) : bool =
    Walk.statements body
    |> Seq.exists (fun statement -> statement.Node.IsLocalExtern || statement.Node.IsCallExtern)

let rec private run (at: Position) (body: Statement list) : Position = List.fold execute at body

and private execute (at: Position) (statement: Statement) : Position =
    let env = at.Env

    let evaluate (expressions: Expr list) : Position =
        expressions |> List.iter (Expressions.translate env >> ignore)
        at

    let declare (binder: Binder) (value: Value) : Position =
        { at with
            Env = binding [ (binder.Name, coerce (sortOf env.Program binder.Type) value) ] env
        }

    match statement.Node with
    | LocalValue(binder, value) -> declare binder (Expressions.translate env value)
    | LocalExtern(binder, name, arguments) ->
        evaluate arguments |> ignore
        declare binder (Scalar(approximate env statement.Span $"the result of {name}" (sortOf env.Program binder.Type)))
    | CallExtern(_, arguments)
    | Emit(_, arguments) -> evaluate arguments
    | Assign(name, value) -> assign at name value
    | AssignAt(name, key, value) -> assignAt at name key value
    | If(condition, whenTrue, whenFalse) ->
        let test = Expressions.formula env condition
        let first = (run (entering test at) whenTrue).Env.Variables
        let second = (run (entering (neg test) at) whenFalse).Env.Variables
        let merged = first |> Map.map (fun name value -> either test value second[name])

        { at with
            Env = { env with Variables = merged }
        }
    | ForEach(binder, source, body) -> loop at statement binder source body
    | PublishStatement published ->
        publish at published
        at
    | Assert condition ->
        require env condition.Span "the ASSERT fails" (Expressions.formula env condition)
        at
    | Retire pattern ->
        retire at statement.Span pattern
        at

/// Runs the body once, for an arbitrary iteration. Variables that carry values between iterations become arbitrary.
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
    let var = Var(binder.Name, keys.Parameter.Sort)

    let item =
        if isOrdered then
            (valuesOf collection).At(variable var)
        else
            variable var

    let accumulators, carried =
        Walk.statements body
        |> Seq.choose writtenBy
        |> Seq.filter (at.Deferred.ContainsKey >> not)
        |> Seq.distinct
        |> List.ofSeq
        |> List.partition (isAccumulator at.Node body)

    let forget (position: Position) (name: string) : Position =
        let construct = $"{name}, which this FOREACH reads or writes more than once"

        withVariable
            name
            (Scalar(approximate position.Env statement.Span construct (sortOfValue at.Env.Variables[name])))
            position

    if not isOrdered && (not carried.IsEmpty || callsExtern body) then
        require at.Env statement.Span "the order of FOREACH may matter" (Operators.hasAtMostOne keys)

    let deferred =
        accumulators
        |> List.fold (fun known name -> Map.add name (ResizeArray()) known) at.Deferred

    let inner =
        { at with
            Env = at.Env |> under [ var ] |> binding [ (binder.Name, Scalar item) ]
            Deferred = deferred
        }

    run (List.fold forget (entering (keys.At(variable var)) inner) carried) body
    |> ignore

    let finish (position: Position) (name: string) : Position =
        let apply = accumulated at.Env statement isOrdered
        withVariable name (Seq.fold apply at.Env.Variables[name] deferred[name]) position

    List.fold finish (List.fold forget at carried) accumulators

/// The variables of ME after the body, and what it publishes.
let effectsOf (env: Env) (node: Node) (body: Statement list) : Map<string, Value> * Effect<Publication> list =
    let start =
        {
            Env = env
            Node = node
            Branch = []
            Deferred = Map.empty
            Publications = ResizeArray()
        }

    (run start body).Env.Variables, List.ofSeq start.Publications
