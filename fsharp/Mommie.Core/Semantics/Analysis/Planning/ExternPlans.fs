/// How a check answers the EXTERNs of its program, and which of their calls its state keeps.
module internal Mommie.Core.Semantics.ExternPlans

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Plan

let private expressionCalls (e: Expr) : Set<string> = Reads.externs (Reads.through [] [ e ])

/// Those that its statements and expressions call.
let externsOf (n: Node) : Set<string> =
    Set.unionMany (Walk.externsOf n :: List.map expressionCalls (Walk.nodeExprs n))

/// The expressions of a statement's patterns that the machine evaluates. Only a temporal property depends on UNTIL and CITING.
let private patternExprs (isLive: bool) (s: Statement) : Expr list =
    match s.Node with
    | PublishStatement p when isLive -> Walk.selectorExprs s @ List.collect Walk.patternExprs (Option.toList p.Until)
    | Retire p -> Walk.patternExprs p
    | _ -> []

/// The functions that the program, the checked properties and the MODEL call.
let private calledIn (isLive: bool) (program: Program) (model: Model) (properties: Property list) : Set<string> =
    let patterns =
        program.Nodes
        |> List.collect Walk.nodeStatements
        |> List.collect (patternExprs isLive)

    Set.unionMany (
        (program.Nodes |> List.map Walk.externsOf)
        @ (program.Nodes |> List.collect Walk.nodeExprs |> List.map expressionCalls)
        @ (patterns |> List.map expressionCalls)
        @ [ RetireCheck.pureExterns program ]
        @ (program.Functions |> List.map (fun f -> expressionCalls f.Body))
        @ (properties |> List.map (fun p -> expressionCalls p.Formula))
        @ (model.Bounds |> List.map (snd >> expressionCalls))
        @ (model.GlobalBounds @ Walk.openingExprs model |> List.map expressionCalls)
        @ (model.Lies |> List.collect _.Conditions |> List.map expressionCalls)
    )

/// Whether the MODEL defines the EXTERN.
let isDefined (model: Model) (name: string) : bool =
    model.Externs |> List.exists (fun d -> d.Name = name)

/// Whether the MODEL lists the values of the opaque type.
let isBound (model: Model) (opaque: string) : bool =
    model.Carriers |> List.exists (fst >> (=) opaque)

let private answer (model: Model) (e: Extern) : Answer =
    match model.Externs |> List.tryFind (fun d -> d.Name = e.Name), e.Kind, e.Result with
    | Some d, _, _ -> Defined d
    | None, ExternKind.Restores, _ -> Restores
    | None, ExternKind.Reads, Some(TOpaque _) -> Reads
    | None, _, Some(TOpaque o) when not (isBound model o) -> Interpreted
    | None, _, _ -> Choice

/// What is decided about the EXTERNs of one check.
type ExternPlan =
    {
        Answers: Map<string, Answer>
        /// those that the check can call, in the order of their declarations
        Called: Extern list
        /// the component `externs` is present
        IsAdversarial: bool
    }

    /// The called EXTERNs with this answer.
    member this.AnsweredBy(wanted: Answer) : Extern list =
        this.Called |> List.filter (fun e -> this.Answers[e.Name] = wanted)

    /// Those whose results the search chooses.
    member this.Chosen: Extern list =
        this.AnsweredBy Choice
        @ (if this.IsAdversarial then
               this.AnsweredBy Interpreted
           else
               [])

    /// Whether the EXTERN's result is chosen under some interpretation.
    member this.MayBeChosen(name: string) : bool =
        this.Answers[name].IsChoice || this.Answers[name].IsInterpreted

/// The plan for a program without what *sinks* leaves out. `claims` are the checked properties.
let make (isLive: bool) (program: Program) (model: Model) (claims: Property list) : ExternPlan =
    let answers = Map [ for e in program.Externs -> e.Name, answer model e ]
    let names = calledIn isLive program model claims
    let called = program.Externs |> List.filter (fun e -> names.Contains e.Name)

    {
        Answers = answers
        Called = called
        IsAdversarial =
            not model.ExternFree
            && called |> List.exists (fun e -> answers[e.Name].IsInterpreted)
    }

/// The EXTERNs whose calls Byzantine nodes go on naming after a history has lost them: those that return a type in `junk`, or every
/// call in a history if a READS does.
let nameable (plan: ExternPlan) (program: Program) (model: Model) (junk: string list) : Set<string> =
    let returningJunk (wanted: Answer) : Extern list =
        program.Externs
        |> List.filter (fun e ->
            plan.Answers[e.Name] = wanted
            && junk |> List.exists (fun opaque -> e.Result = Some(TOpaque opaque)))

    let named =
        if (returningJunk Reads).IsEmpty then
            returningJunk Interpreted |> List.filter _.Kind.IsStateful
        else
            program.Externs
            |> List.filter (fun e -> not (isDefined model e.Name) && (e.Kind.IsStateful || e.Kind.IsRestores))

    set [ for e in named -> e.Name ]
