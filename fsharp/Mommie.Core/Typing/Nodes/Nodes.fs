/// NODEs: variables, inputs and outputs, functions, procedures, transitions.
module Mommie.Core.Typing.Nodes

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Model
open Mommie.Core.Typing.Subtyping
open Mommie.Core.Typing.Symbols
open Mommie.Core.Typing.Names
open Mommie.Core.Typing.Expect

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree

/// Reports the members of circles in a graph of calls.
let circles
    (ctx: Context)
    (code: string)
    (what: string)
    (mend: string)
    (calls: (S.Name * Set<string>) list)
    : Set<string> =
    let recursive =
        Cycles.members
            [
                for n, callees in calls do
                    for callee in callees -> n.Text, callee
            ]

    for n, _ in calls do
        if recursive.Contains n.Text then
            error ctx code n.Span $"the {what} '{n.Text}' calls itself, directly or through others" mend

    recursive

/// The names of FUNCTIONs and EXTERNs that an expression calls.
let callsOf (e: M.Expr) : Set<string> =
    let found = ResizeArray()

    Walk.expr
        { Walk.nothing with
            Expr =
                fun e ->
                    match e.Node with
                    | M.CallFunction(f, _)
                    | M.CallNodeFunction(_, f, _)
                    | M.CallPure(f, _)
                    | M.CallReads(f, _) -> found.Add f
                    | _ -> ()
        }
        e

    Set.ofSeq found

/// Types a FUNCTION in a scope that does not know its parameters yet.
let func (ctx: Context) (scope: Scope) (f: S.Function) (result: Type) (signature: Signature) : M.Function =
    let inner = introduceParameters ctx f.Parameters signature scope

    {
        Name = f.Name.Text
        Result = result
        Parameters = parameterBinders f.Parameters signature
        Body = expectAs ctx (Expressions.infer ctx) inner result $" for FUNCTION {f.Name.Text}" f.Body
        Doc = f.Doc
        Span = f.Span
    }

let private ports (members: S.Member list) (node: NodeSymbols) =
    let port (name: S.Name) (ps: S.Parameter list) doc span : M.Port option =
        match Map.tryFind name.Text node.Names with
        | Some((InputName s | OutputName s), at) when Span.same at name.Span ->
            Some
                {
                    Name = name.Text
                    Parameters = parameterBinders ps s
                    Doc = doc
                    Span = span
                }
        | _ -> None

    members
    |> List.choose (fun m ->
        match m with
        | S.Input(name, ps, doc, span) -> port name ps doc span
        | _ -> None),
    members
    |> List.choose (fun m ->
        match m with
        | S.Output(name, ps, doc, span) -> port name ps doc span
        | _ -> None)

/// Every name that a transition binds.
let private namesOf (t: M.Transition) : Set<string> =
    set (Walk.boundNames (fun v -> Walk.transition v t))

/// Types a NODE.
let node (ctx: Context) (n: S.NodeDeclaration) (symbols: NodeSymbols) : M.Node =
    let declaredAt (name: S.Name) =
        match Map.tryFind name.Text symbols.Names with
        | Some(what, at) when Span.same at name.Span -> Some what
        | _ -> None

    let names =
        n.Members
        |> List.choose (fun m ->
            match m with
            | S.TransitionMember t -> Some t
            | _ -> None)
        |> Transitions.names ctx

    let mutable names = names
    let variables = ResizeArray()
    let functions = ResizeArray()
    let procedures = ResizeArray()
    let transitions = ResizeArray()
    let gossip = ResizeArray<Gossip.Rule>()
    let mutable init = None
    let mutable initAt = None

    for m in n.Members do
        match m with
        | S.Variable(kind, t, name, initial, doc, span) ->
            let t =
                match declaredAt name with
                | Some(VariableName(t, _)) -> t
                | _ -> silently ctx (fun () -> typeOf ctx t)

            let typed: M.Variable =
                {
                    Name = name.Text
                    Type = t
                    Initial =
                        expectAs ctx (Expressions.infer ctx) (initialScope symbols) t $" for '{name.Text}'" initial
                    Ghost = kind.IsGhost
                    Stable = kind.IsStable
                    Doc = doc
                    Span = span
                }

            variables.Add typed
        | S.Input(_, ps, _, _)
        | S.Output(_, ps, _, _) ->
            // Names of parameters are no names of the NODE, but they hide none either.
            for p in ps do
                match Map.tryFind p.Name.Text ctx.Symbols.Globals with
                | Some(g, at) ->
                    Diagnostic.error
                        "MOM2002"
                        p.Name.Span
                        $"'{p.Name.Text}' is already {describe g}, and names cannot be shadowed"
                    |> Diagnostic.withMend "Choose another name."
                    |> Diagnostic.withRelated at $"'{p.Name.Text}' is introduced here"
                    |> report ctx
                | None -> ()
        | S.NodeFunction f ->
            match declaredAt f.Name with
            | Some(NodeFunctionName(result, signature)) ->
                functions.Add(f.Name, func ctx (nodeScope symbols "a FUNCTION of a NODE") f result signature)
            | _ -> ()
        | S.Procedure(name, ps, body, _, _) ->
            match declaredAt name with
            | Some(ProcedureName signature) ->
                let scope = introduceParameters ctx ps signature (bodyScope symbols)

                let typed: Bodies.Procedure =
                    {
                        Parameters = parameterBinders ps signature
                        Body = Bodies.bodyOf ctx name.Text scope body
                    }

                procedures.Add(name, typed)
            | _ -> ()
        | S.Init(body, span) ->
            let typed = Bodies.bodyOf ctx "INIT" (bodyScope symbols) body

            match initAt with
            | None ->
                init <- Some typed
                initAt <- Some span
            | Some at ->
                Diagnostic.error "MOM2406" span "a NODE can have only one INIT"
                |> Diagnostic.withMend "Merge the two bodies."
                |> Diagnostic.withRelated at "the first INIT"
                |> report ctx
        | S.Deadline(isStable, name, doc, span) -> variables.Add(Passing.variable ctx isStable name.Text doc span)
        | S.OverrideMember _ -> ()
        | S.Gossip(records, targets, _) -> gossip.AddRange(Gossip.rules ctx symbols records targets)
        | S.TransitionMember t ->
            transitions.Add(Transitions.transition ctx symbols names.Head t)
            names <- names.Tail

    functions
    |> Seq.map (fun (name, f) -> name, callsOf f.Body)
    |> List.ofSeq
    |> circles
        ctx
        "MOM2012"
        "FUNCTION"
        "FUNCTIONs cannot be recursive. Use FORALL, CHOOSE or a comprehension over a set."
    |> ignore

    let procedureCalls (p: Bodies.Procedure) =
        let found = ResizeArray()

        for s in p.Body do
            Walk.statement
                { Walk.nothing with
                    Statement =
                        fun s ->
                            match s.Node with
                            | M.CallExtern(f, _) -> found.Add f
                            | _ -> ()
                }
                s

        Set.ofSeq found

    let recursive =
        procedures
        |> Seq.map (fun (name, p) -> name, procedureCalls p)
        |> List.ofSeq
        |> circles ctx "MOM2013" "PROCEDURE" "PROCEDUREs are inlined, so they cannot be recursive. Use FOREACH."

    // Wrong programs are not expanded: a call may lack arguments, and a circle would never end.
    let sound =
        recursive.IsEmpty && ctx.Diagnostics |> Seq.forall (Diagnostic.isError >> not)

    let table = procedures |> Seq.map (fun (n, p) -> n.Text, p) |> Map.ofSeq

    // `own` gives the names of the transition or INIT. A set of all names would be made for each NODE, and long programs have many.
    let expand own body =
        if sound && not table.IsEmpty then
            let own: Set<string> = own ()

            let isTaken name =
                own.Contains name
                || Map.containsKey name symbols.Names
                || Map.containsKey name ctx.Symbols.Globals

            Bodies.expand table isTaken body
        else
            body

    let inputs, outputs = ports n.Members symbols

    Gossip.apply
        ctx
        (List.ofSeq gossip)
        {
            Role = symbols.Role
            Variables = List.ofSeq variables
            Inputs = inputs
            Outputs = outputs
            Init =
                init
                |> Option.map (fun body ->
                    let names () =
                        set (Walk.boundNames (fun v -> List.iter (Walk.statement v) body))

                    expand names body)
            Functions = functions |> Seq.map snd |> List.ofSeq
            Transitions =
                transitions
                |> Seq.map (fun t ->
                    { t with
                        Body = expand (fun () -> namesOf t) t.Body
                    })
                |> List.ofSeq
            Doc = n.Doc
            Span = n.Span
        }
    |> Passing.apply ctx
