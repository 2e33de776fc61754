/// The values that a Byzantine node cannot simply list, and so learns along a run: digests of records, and opaque results of EXTERNs.
module Mommie.Core.Semantics.Learnable

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

let private prefix: string = "returned "

/// The GHOST variable in which a node keeps the values of a type that it has given away. No program can spell its name.
let variableFor (t: Type) : string = prefix + show t

/// Whether `variableFor` names the variable.
let isStore (variable: Variable) : bool =
    match variable.Type with
    | TSet item -> variable.Name = variableFor item
    | _ -> false

/// The GHOST variable that counts the lies which a node has built on.
let acceptedLies: string = "accepted lies"

/// Whether `Learning` has added the variable. Traces and reports leave it out.
let isAdded (variable: Variable) : bool =
    isStore variable || variable.Name = acceptedLies

/// The ways in which `Learning` gives values to Byzantine nodes.
[<RequireQualifiedAccess>]
type Source =
    | Published
    | Held
    | Constants
    /// what a node could test for in its present state
    | Tests
    /// what it tests for in a firing
    | Firings
    /// what a receiver tests for, given only a published statement
    | Receipts
    /// what EXTERNs return
    | Results

/// A source that is left out, so that tests can show that a gap in `Learning` costs a warning and not a verdict.
let disabled: System.Threading.AsyncLocal<Source option> =
    System.Threading.AsyncLocal()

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
                Pattern = Views.typesOf >> read.AddRange
            })
        program.Nodes

    Seq.distinct read
    |> Seq.collect (TRecord >> Restrictions.typesIn program)
    |> Seq.distinct
    |> List.ofSeq

/// The PURE and READS EXTERNs whose results can be part of a lie, each with its type.
let externsInLies (program: Program) (model: Model) : (Extern * string) list =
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
let internal unlisted (program: Program) (model: Model) : (Extern * string) list =
    externsInLies program model
    |> List.filter (fun (e, opaque) -> isBound model opaque || hasOpenArguments program model e)

/// The digest types in the records that some pattern of a NODE reads, if anyone can lie.
let digestsInLies (program: Program) : Type list =
    let isDigest (t: Type) : bool = t.IsTDigest

    if
        program.Faults |> List.exists _.Kind.IsByzantine
        && program.Records
           |> List.exists (fun r -> Digests.held (fun _ -> []) (r.Fields |> List.map _.Type) |> List.exists isDigest)
    then
        typesInLies program |> List.filter isDigest
    else
        []

/// The types whose values nodes must record. A digest of an opaque value needs no record: it is a lie whenever that value is.
let internal types (program: Program) (model: Model) : Type list =
    let ofRecord (t: Type) : bool =
        match t with
        | TDigest named -> named.IsTRecord
        | _ -> false

    List.distinct [ for _, opaque in unlisted program model -> TOpaque opaque ]
    @ List.filter ofRecord (digestsInLies program)

/// The call in a statement `T x <- f(arguments);`, as an expression. That of a stateful EXTERN must not be evaluated.
let internal callOf (program: Program) (name: string) (arguments: Expr list) : ExprNode =
    if (program.FindExtern name).Kind.IsPure then
        CallPure(name, arguments)
    else
        CallReads(name, arguments)

/// Whether `callOf` has made the expression for a stateful EXTERN.
let internal isStatefulCall (program: Program) (e: Expr) : bool =
    match e.Node with
    | CallReads(name, _) -> (program.FindExtern name).Kind.IsStateful
    | _ -> false

/// The code that a call runs: a FUNCTION, or the MODEL's definition of an EXTERN. A test in the one counts like a test in the other.
let internal callee (program: Program) (model: Model) (e: Expr) : Function option =
    match e.Node with
    | CallPure(name, _)
    | CallReads(name, _) ->
        model.Externs
        |> List.tryFind (fun d -> d.Name = name)
        |> Option.map (fun d ->
            {
                Name = name
                Parameters = d.Parameters
                Result = d.Body.Type
                Body = d.Body
                Doc = []
                Span = d.Body.Span
            })
    | _ -> Failures.callee program e
