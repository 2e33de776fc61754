/// How many issuers patterns ask for, with the constants of a deployment.
module internal Mommie.Proof.Quorums

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Proof.Deployment

/// The expression with the values of locals in place of their names, and NODE functions inlined as LETs.
let rec private resolved (node: Node) (locals: Map<string, Expr>) (e: Expr) : Expr =
    let replace (part: Expr) : Expr =
        match part.Node with
        | Local name -> locals.TryFind name |> Option.defaultValue part
        | CallNodeFunction(_, name, arguments) ->
            let f = node.FindFunction name

            let inlined: Function =
                { f with
                    Body = resolved node Map.empty f.Body
                }

            let suffix: string = $"@{part.Span.StartLine}:{part.Span.StartColumn}"
            Inline.lets part (Inline.suffixed suffix inlined arguments)
        | _ -> part

    Editing.expr { Editing.keep with Expr = replace } e

let private isWeight (program: Program) (size: Expr) : bool =
    let weighted = ResizeArray<Expr>()

    let visit (p: Pattern) : unit =
        if (Weights.ofPattern p).IsSome then
            Failures.quorumSize p |> Option.iter weighted.Add

    List.iter (Walk.node { Walk.nothing with Pattern = visit }) program.Nodes
    weighted.Exists(fun e -> Span.same e.Span size.Span)

let private sizesIn (walk: Walk.Visitor -> unit) : Expr list =
    let found = ResizeArray<Expr>()

    walk
        { Walk.nothing with
            Pattern = Failures.quorumSize >> Option.iter found.Add
        }

    List.ofSeq found

/// The quorum sizes of a body, each as written and resolved. A PROCEDURE's parameters are locals of its caller.
let rec private sizesOfBody (node: Node) (locals: Map<string, Expr>) (body: Statement list) : (Expr * Expr) list =
    match body with
    | [] -> []
    | s :: rest ->
        let own (shallow: StatementNode) : (Expr * Expr) list =
            [
                for e in sizesIn (fun v -> Walk.statement v { s with Node = shallow }) -> e, resolved node locals e
            ]

        match s.Node with
        | LocalValue(b, value) ->
            own s.Node
            @ sizesOfBody node (locals.Add(b.Name, resolved node locals value)) rest
        | If(c, a, b) -> own (If(c, [], [])) @ List.collect (sizesOfBody node locals) [ a; b; rest ]
        | ForEach(b, source, inner) ->
            own (ForEach(b, source, []))
            @ List.collect (sizesOfBody node locals) [ inner; rest ]
        | _ -> own s.Node @ sizesOfBody node locals rest

let private sizesOfNode (node: Node) : (Expr * Expr) list =
    [
        for e in sizesIn (fun v -> Walk.node v node) -> e, resolved node Map.empty e
        yield! List.collect (sizesOfBody node Map.empty) (Walk.bodies node)
    ]

/// Patterns that ask for a number of issuers that is not positive, each with the constants that make it so. `number` is what
/// an expression is worth, as far as that is known.
let empty (program: Program) (bindings: Binding list) (number: Expr -> int64 option) : Diagnostic list =
    let found = ResizeArray<Diagnostic>()

    let complain (count: Expr) (value: Expr) (n: int64) =
        let constants = Constants.needs program value |> fst

        let size =
            if isWeight program count then
                $"a weight of {n}"
            else
                $"{n} issuers"

        (Diagnostic.error "MOM3022" count.Span $"with the deployment's constants, this quorum requires {size}"
         |> Diagnostic.withMend "Choose constants with which every quorum has at least one member.",
         bindings |> List.filter (fun b -> constants.Contains b.Constant))
        ||> List.fold (fun d b -> Diagnostic.withRelated b.Span ("`" + b.Text + "`") d)
        |> found.Add

    for count, value in List.collect sizesOfNode program.Nodes do
        match number value with
        | Some n when n <= 0L -> complain count value n
        | _ -> ()

    found
    |> Seq.distinctBy (fun d -> d.Span.File, d.Span.StartLine, d.Span.StartColumn)
    |> List.ofSeq
