/// What the field `state` of an event may name: a node's variables, and its FUNCTIONs without parameters.
module Mommie.Checking.Logs.Observables

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.Runs

[<NoEquality; NoComparison>]
type internal Observable =
    {
        Name: string
        Type: Type
        Span: Span
        /// the variable that it is; None for a FUNCTION
        Variable: Variable option
        /// the variables that determine it
        Reads: Set<string>
        /// None where a FUNCTION is undefined
        ValueIn: State -> Value option
    }

    member this.Is(state: State, logged: Value) : bool =
        this.ValueIn state |> Option.exists (fun v -> Value.Same(v, logged))

/// The search postpones firings and hides old statements, which no function of the variables can notice. Any other function could.
let private readsOnlyVariables (node: Node) (f: Function) : bool =
    Reads.atNode node [ f.Body ] |> Set.forall _.IsVariable

let private functionsOf (node: Node) : Function list =
    node.Functions
    |> List.filter (fun f -> f.Parameters.IsEmpty && readsOnlyVariables node f)

/// Whether an implementation has this variable: ghosts and deadlines are only the program's.
let isReportable (program: Program) (node: Node) (name: string) : bool =
    node.Variables |> List.exists (fun v -> v.Name = name && not v.Ghost)
    && (Deadlines.tryFind program node.Role name).IsNone

let typesOf (node: Node) : (string * Type) list =
    [
        for v in node.Variables -> v.Name, v.Type
        for f in functionsOf node -> f.Name, f.Result
    ]

/// Why `state` may not name this FUNCTION of the node, if there is one.
let internal obstacle (node: Node) (name: string) : string option =
    node.TryFindFunction name
    |> Option.map (fun f ->
        if f.Parameters.IsEmpty then
            $"the FUNCTION {name} reads statements or an EXTERN; 'state' may name only one that reads variables"
        else
            $"the FUNCTION {name} has parameters; 'state' may name only one without")

let private ofFunction (started: Start.Started) (instance: Instance) (f: Function) : Observable =
    let evaluate: Lazy<State -> Value> =
        lazy
            (let scope = Evaluate.Scope(Some instance.Plan)
             let code = started.Compiler.Expr scope f.Body

             let ctx =
                 Context.Context(
                     started.World,
                     started.Liar,
                     Me = instance.Principal,
                     Instance = instance,
                     Base = instance.Base
                 )

             fun state ->
                 ctx.State <- View.Plain state
                 ctx.Frame <- Array.zeroCreate scope.Size
                 code ctx)

    {
        Name = f.Name
        Type = f.Result
        Span = f.Span
        Variable = None
        Reads = Reads.variables (Reads.atNode instance.Plan.Node [ f.Body ])
        ValueIn =
            fun state ->
                try
                    Some(evaluate.Value state)
                with NoValue _ ->
                    None
    }

let internal ofInstance (started: Start.Started) (instance: Instance) : Observable list =
    [
        for k, v in TraceBuilder.variablesOf instance ->
            {
                Name = v.Name
                Type = v.Type
                Span = v.Span
                Variable = Some v
                Reads = Set.singleton v.Name
                ValueIn = fun state -> Some state[instance.Base + k]
            }
        yield! functionsOf instance.Plan.Node |> List.map (ofFunction started instance)
    ]
