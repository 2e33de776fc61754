/// Records the opaque values that EXTERNs return to honest nodes, so that Byzantine nodes can use them (docs/internals/semantics.md, Lies).
///
/// A stateful call leaves its trace in the node's history. A PURE or READS call leaves none, so the program is given a GHOST variable
/// for each opaque type, to which its bodies add. The machines, the reductions and the TLA+ treat it as an ordinary variable,
/// except that a restart adds its initial value again. It only grows, so lies only grow along a run.
module Mommie.Core.Semantics.Returned

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

let private prefix: string = "returned "

/// The variable for an opaque type. No program can spell its name.
let variableFor (opaque: string) : string = prefix + opaque

/// Whether a variable is one of these. Traces and reports leave them out.
let isRecord (variable: Variable) : bool =
    variable.Name.StartsWith(prefix, System.StringComparison.Ordinal)

let private isBound (model: Model) (opaque: string) : bool =
    model.Carriers |> List.exists (fst >> (=) opaque)

/// The opaque type of an EXTERN whose result can be a term, and so is defined for all arguments.
let private termType (model: Model) (e: Extern) : string option =
    match e.Result with
    | _ when model.Externs |> List.exists (fun d -> d.Name = e.Name) -> None
    | Some(TOpaque opaque) when e.Kind.IsReads || not (isBound model opaque) -> Some opaque
    | _ -> None

/// Whether the EXTERN returns a value for all arguments, without a choice in an expression.
let isTotal (program: Program) (model: Model) (name: string) : bool =
    program.Externs
    |> List.exists (fun e -> e.Name = name && (termType model e).IsSome)

/// Whether an opaque type has values besides those that the MODEL lists.
let hasOtherValues (program: Program) (model: Model) (opaque: string) : bool =
    not (isBound model opaque)
    || program.Externs |> List.exists (termType model >> (=) (Some opaque))

/// Whether nodes can compute arguments of the EXTERN that are outside the universe of inputs.
let hasOpenArguments (program: Program) (model: Model) (e: Extern) : bool =
    let isOpen (t: Type) : bool =
        match t with
        | TInt
        | TString
        | TDigest _
        | TSeq _ -> true
        | TOpaque opaque -> hasOtherValues program model opaque
        | TRecord name -> Restrictions.isRecursive program name
        | _ -> false

    e.Parameters
    |> List.collect (_.Type >> Restrictions.typesIn program)
    |> List.exists isOpen

/// The types in the records that some pattern of a NODE reads.
let typesInLies (program: Program) : Type list =
    let read = ResizeArray<string>()

    List.iter
        (Walk.node
            { Walk.nothing with
                Pattern = _.Record >> read.Add
            })
        program.Nodes

    Seq.distinct read
    |> Seq.collect (TRecord >> Restrictions.typesIn program)
    |> Seq.distinct
    |> List.ofSeq

/// The PURE and READS EXTERNs whose results can be part of a lie, each with its type.
let inLies (program: Program) (model: Model) : (Extern * string) list =
    let returning =
        [
            for e in program.Externs do
                if e.Kind.IsPure || e.Kind.IsReads then
                    for opaque in Option.toList (termType model e) -> e, opaque
        ]

    if returning.IsEmpty || not (program.Faults |> List.exists _.Kind.IsByzantine) then
        []
    else
        let types = typesInLies program

        returning
        |> List.filter (fun (_, opaque) -> List.contains (TOpaque opaque) types)

/// Those whose results cannot all be listed from the universe of inputs and the histories.
let private tracked (program: Program) (model: Model) : (Extern * string) list =
    inLies program model
    |> List.filter (fun (e, opaque) -> isBound model opaque || hasOpenArguments program model e)

/// The statement, if any is needed, that adds the sets to one of these variables.
let addTo (name: string) (span: Span) (sets: Expr list) : Statement list =
    [
        for added in Option.toList (CallResults.unionOf sets) do
            let current = { added with Node = Variable name }

            {
                Node =
                    Assign(
                        name,
                        { added with
                            Node = Binary(BinaryOp.Union, current, added)
                        }
                    )
                Span = span
            }
    ]

let private triggerNames (t: Transition) : Set<string> =
    instanceBinders t
    @ List.collect patternBinders (t.When @ Option.toList t.Unless)
    |> List.map _.Name
    |> set

/// The results that a pattern computes without the names that it binds, or the `missing` ones.
let private inPattern (results: CallResults.Builder) (missing: string list) (p: Pattern) : Expr list =
    let names = set (missing @ List.map (fun (b: Binder) -> b.Name) (patternBinders p))
    Walk.patternExprs p |> List.collect (fun e -> results.Possible(names, e))

/// The results of a statement's UNTIL, CITING or RETIRE.
let private inSelectors (results: CallResults.Builder) (s: Statement) : Expr list =
    match s.Node with
    | PublishStatement p ->
        [
            yield! Option.toList p.Until |> List.collect (inPattern results [])
            for generators, cited in List.map Walk.flatten p.Citing do
                yield! inPattern results [ for g in generators -> g.Binder.Name ] cited
        ]
    | Retire p -> inPattern results [] p
    | _ -> []

/// The results that triggers compute from a record alone, such as `hash(proposal.block)`. Its receiver does that without taking a step,
/// so the publisher records them.
let private onReceipt (program: Program) (resultsAt: Node -> CallResults.Builder) (record: Expr) : Expr list =
    let readsNode: Expr -> bool =
        Walk.exists (fun e -> e.Node.IsVariable || e.Node.IsMe || e.Node.IsCallNodeFunction)

    let apart (name: string) : string = name + "'received"

    // The binder of a pattern with `*` has only some of the record's fields, and numbers them differently.
    let widened (b: Binder) (e: Expr) : Expr option =
        match e.Node with
        | Field({ Type = TPart(name, _) } as part, field, _) when part.Node = Local b.Name ->
            let index = Digests.fieldsIn program name |> List.findIndex (fst >> (=) field)

            Some
                { e with
                    Node = Field({ part with Type = record.Type }, field, index)
                }
        | _ -> None

    let isPartOf (b: Binder) (e: Expr) : bool = e.Node = Local b.Name && e.Type.IsTPart

    let from (results: CallResults.Builder) (t: Transition) (b: Binder) : Expr option =
        Walk.triggerExprs t
        |> List.collect (fun e -> results.Possible((triggerNames t).Remove b.Name, e))
        |> List.map (Rewrite.expr (Rewrite.replacing (widened b)))
        |> List.filter (fun s ->
            (Walk.localNames s).Contains b.Name
            && not (readsNode s || Walk.exists (isPartOf b) s))
        |> CallResults.unionOf
        |> Option.map (fun s ->
            { s with
                Node =
                    Let(
                        { b with
                            Name = apart b.Name
                            Type = record.Type
                        },
                        record,
                        Rename.expr apart s
                    )
            })

    [
        for node in program.Nodes do
            for t in node.Transitions do
                for p in t.When @ Option.toList t.Unless do
                    for b in Option.toList p.Binder |> List.filter (fun _ -> TRecord p.Record = record.Type) do
                        yield! Option.toList (from (resultsAt node) t b)
    ]

/// Precedes each statement with one that records its results.
let private recording
    (program: Program)
    (results: CallResults.Builder)
    (received: Expr -> Expr list)
    (opaque: string)
    (s: Statement)
    : Statement list =
    let exprs =
        match s.Node with
        | LocalExtern(_, name, arguments)
        | CallExtern(name, arguments) ->
            match program.Externs |> List.find (fun e -> e.Name = name) with
            | { Kind = kind; Result = Some t } when kind.IsPure || kind.IsReads ->
                let call = if kind.IsPure then CallPure else CallReads

                [
                    {
                        Node = call (name, arguments)
                        Type = t
                        Span = s.Span
                    }
                ]
            | _ -> arguments
        | Assign(name, _) when name.StartsWith(prefix, System.StringComparison.Ordinal) -> []
        | _ -> Walk.statementExprs s

    let ofReceivers =
        match s.Node with
        | PublishStatement p -> received p.Record
        | _ -> []

    addTo (variableFor opaque) s.Span (List.collect results.Evaluated exprs @ inSelectors results s @ ofReceivers)
    @ [ s ]

/// The results that the triggers compute from the node's variables alone. A node that waits for `hash(expected)` has computed that
/// before any firing, so these are recorded whenever the variables change.
let private awaited (node: Node) (results: CallResults.Builder) : Expr list =
    [
        for t in node.Transitions do
            for e in Walk.triggerExprs t do
                yield! results.Possible(triggerNames t, e)
    ]

let private changes (node: Node) (body: Statement list) (e: Expr) : bool =
    let read = Reads.variables (Reads.atNode node [ e ])

    Walk.statements body
    |> Seq.exists (fun s ->
        match s.Node with
        | Assign(name, _)
        | AssignAt(name, _, _) -> read.Contains name
        | _ -> false)

let private inNode (program: Program) (model: Model) (node: Node) (opaque: string, externs: Extern list) : Node =
    let isTracked (name: string) : bool =
        externs |> List.exists (fun e -> e.Name = name)

    let resultsAt (at: Node) : CallResults.Builder =
        CallResults.Builder(program, at, TOpaque opaque, isTracked, isTotal program model)

    let results = resultsAt node
    let standing = awaited node results

    let closing (span: Span) (body: Statement list) : Statement list =
        body
        @ addTo (variableFor opaque) span (List.filter (changes node body) standing)

    let transition (t: Transition) : Transition list =
        let ofTrigger =
            List.collect (inPattern results []) t.When
            @ List.collect (_.Source >> results.Evaluated) t.Picks
            @ List.collect (fun e -> results.Possible(Set.empty, e)) (Option.toList t.Where)

        [
            { t with
                Body =
                    addTo (variableFor opaque) t.Span (List.except standing ofTrigger)
                    @ closing t.Span t.Body
            }
        ]

    let edited =
        Editing.node
            { Editing.keep with
                Statement = recording program results (onReceipt program resultsAt) opaque
                Transition = transition
            }
            node

    let initially =
        List.collect results.Evaluated [ for v in node.Variables |> List.filter (isRecord >> not) -> v.Initial ]
        @ standing

    let variable: Variable =
        {
            Name = variableFor opaque
            Type = TSet(TOpaque opaque)
            Initial =
                CallResults.unionOf initially
                |> Option.defaultValue (Editing.make (TSet(TOpaque opaque)) (SetLiteral []))
            Ghost = true
            Stable = false
            Doc = []
            Span = node.Span
        }

    if initially.IsEmpty && edited = node then
        node
    else
        { edited with
            Variables = edited.Variables @ [ variable ]
            Init = Option.map (closing node.Span) edited.Init
        }

/// The program whose nodes record these values. It is unchanged if no lie needs that.
let record (program: Program) (model: Model) : Program =
    match tracked program model |> List.groupBy snd with
    | [] -> program
    | types ->
        let externs = [ for opaque, own in types -> opaque, List.map fst own ]

        { program with
            Nodes = [ for node in program.Nodes -> List.fold (inNode program model) node externs ]
        }
