/// Lets claims read OUTPUTs: `p.done` is the set of what p has emitted, and `ORDER(p.done)` the sequence.
///
/// Both are typed as `NodeVariable`s that the NODE does not have. Whoever evaluates such a formula first calls `record`, which adds
/// them as GHOST variables. So a claim costs nothing in a MODEL that does not check it, and nothing in generated nodes.
module Mommie.Core.Model.Outputs

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// Other hidden variables are named by a word, a space and a name of the program. With a space here, the order of an OUTPUT that is
/// called by such a word would pass for one of them.
let private suffix: string = ".order"

/// The variable behind `ORDER(p.output)`. No program can spell its name. The set has the name of the OUTPUT.
let orderOf (output: string) : string = output + suffix

let private isOrder (variable: string) : bool =
    variable.EndsWith(suffix, System.StringComparison.Ordinal)

let private outputOf (variable: string) : string =
    if isOrder variable then
        variable.Substring(0, variable.Length - suffix.Length)
    else
        variable

/// A variable's name in stored lemmas and in SMT, where the order of an OUTPUT keeps the spelling that was released.
let storedName (variable: string) : string =
    if isOrder variable then
        outputOf variable + " order"
    else
        variable

/// A read of a node's variable, as a formula spells it.
let spell (node: string) (variable: string) : string =
    if isOrder variable then
        $"ORDER({node}.{outputOf variable})"
    else
        $"{node}.{variable}"

/// The type of one emission: the only argument, a tuple of several, or TRUE for none.
let itemType (parameters: Type list) : Type =
    match parameters with
    | [] -> TBool
    | [ only ] -> only
    | several -> TTuple several

/// Whether the variable records an OUTPUT. Traces leave these out, since their steps show each EMIT.
let isRecord (node: Node) (variable: string) : bool =
    node.Outputs |> List.exists (fun port -> port.Name = outputOf variable)

/// The variables that `record` has added, by role and name.
let recorded (program: Program) : (string * string) list =
    [
        for node in program.Nodes do
            for variable in node.Variables do
                if isRecord node variable.Name then
                    node.Role, variable.Name
    ]

/// Puts statements after each EMIT of the OUTPUT. `after` gets a number that is unique to the EMIT, and locals that hold the
/// arguments. Those are evaluated only once, so that the statements see what was emitted even if evaluation makes a choice.
let observe (port: Port) (after: int -> Expr list -> Statement list) (node: Node) : Node =
    let count = ref 0

    let bind (at: Span) (parameter: Binder) (argument: Expr) : Statement list * Expr =
        if argument.Node.IsLocal && argument.Type = parameter.Type then
            [], argument
        else
            let local =
                { parameter with
                    Name = $"{port.Name} {parameter.Name} {count.Value}"
                }

            [
                {
                    Node = LocalValue(local, argument)
                    Span = at
                }
            ],
            Build.at argument.Span local.Type (Local local.Name)

    let edit (statement: Statement) : Statement list =
        match statement.Node with
        | Emit(output, arguments) when output = port.Name ->
            count.Value <- count.Value + 1

            let declarations, locals =
                List.unzip (List.map2 (bind statement.Span) port.Parameters arguments)

            let emit =
                { statement with
                    Node = Emit(output, locals)
                }

            List.concat declarations @ [ emit ] @ after count.Value locals
        | _ -> [ statement ]

    Editing.node { Editing.keep with Statement = edit } node

let private withVariable (node: Node) (name: string) : Node =
    let port = node.Outputs |> List.find (fun p -> p.Name = outputOf name)
    let item = itemType (List.map (fun (p: Binder) -> p.Type) port.Parameters)
    let whole = if isOrder name then TSeq item else TSet item
    let make: Type -> ExprNode -> Expr = Build.at port.Span

    let note (_: int) (arguments: Expr list) : Statement list =
        let emitted =
            match arguments with
            | [] -> make TBool (BoolLiteral true)
            | [ only ] -> only
            | several -> make item (Tuple several)

        let before = make whole (Variable name)

        let extended =
            if isOrder name then
                BuiltinCall(Builtin.Append, [ before; emitted ])
            else
                Binary(BinaryOp.Union, before, make whole (SetLiteral [ emitted ]))

        [
            {
                Node = Assign(name, make whole extended)
                Span = port.Span
            }
        ]

    let variable: Variable =
        {
            Name = name
            Type = whole
            Initial = make whole (if isOrder name then SeqLiteral [] else SetLiteral [])
            Ghost = true
            Stable = false
            Doc = []
            Span = port.Span
        }

    { observe port note node with
        Variables = node.Variables @ [ variable ]
    }

/// The OUTPUTs that the formulas read and the program does not record, as its variables by role and name.
let unrecorded (formulas: Expr list) (program: Program) : (string * string) list =
    let isMissing (role: string) (name: string) (node: Node) : bool =
        node.Role = role
        && isRecord node name
        && not (node.Variables |> List.exists (fun v -> v.Name = name))

    [
        for e in Seq.collect Walk.all formulas do
            match e.Node with
            | NodeVariable(_, role, name) when List.exists (isMissing role name) program.Nodes -> role, name
            | _ -> ()
    ]
    |> List.distinct
    |> List.sort

/// The program whose nodes record the OUTPUTs that the formulas read. It is the same object if they read none.
let record (formulas: Expr list) (program: Program) : Program =
    match unrecorded formulas program with
    | [] -> program
    | missing ->
        let extend (node: Node) : Node =
            missing
            |> List.filter (fst >> (=) node.Role)
            |> List.map snd
            |> List.fold withVariable node

        { program with
            Nodes = List.map extend program.Nodes
        }

let private reads (program: Program) : Expr list =
    Walk.visited (fun visitor ->
        Walk.declarations visitor program
        List.iter (Walk.model visitor) program.Models)
    |> List.filter _.Node.IsNodeVariable

/// The same for every formula of the program.
let recordAll (program: Program) : Program = record (reads program) program

/// Each `ORDER(p.output)` that has no single value, with the FOREACH over a set that emits in an unspecified order.
let unordered (program: Program) : (Expr * Statement) list =
    let loops (role: string) (output: string) : Statement list =
        let emits (s: Statement) : bool =
            match s.Node with
            | Emit(name, _) -> name = output
            | _ -> false

        [
            for node in program.Nodes |> List.filter (fun n -> n.Role = role) do
                for s in Walk.nodeStatements node do
                    match s.Node with
                    | ForEach(_, source, body) when source.Type.IsTSet && Seq.exists emits (Walk.statements body) -> s
                    | _ -> ()
        ]

    [
        for e in reads program do
            match e.Node with
            | NodeVariable(_, role, name) when isOrder name ->
                for loop in List.truncate 1 (loops role (outputOf name)) -> e, loop
            | _ -> ()
    ]
