/// Types what speaks of time: PASSED, OUTLASTS, the setting of a deadline, and assumptions about durations.
module internal Mommie.Core.Typing.Timing

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Typing.Subtyping
open Mommie.Core.Typing.Symbols
open Mommie.Core.Typing.Expect
open Mommie.Core.Typing.References

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree

let private durations (ctx: Context) : string list =
    [
        for KeyValue(name, (declared, _)) in ctx.Symbols.Globals do
            if declared.IsDurationName then
                name
    ]

/// The ENUM of a deadline's states: passed, or running with one of the DURATIONs.
let states (ctx: Context) : M.Enum =
    if ctx.Derived.DeadlineStates.IsNone then
        let members = System.Collections.Generic.HashSet<string>()

        let fresh (name: string) : string =
            Declaring.numbered
                (fun candidate -> Declaring.fresh ctx candidate <> candidate || not (members.Add candidate))
                name

        ctx.Derived.DeadlineStates <-
            Some
                {
                    Name = fresh "DeadlineState"
                    Members = List.map fresh ("passed" :: List.map ((+) "running_") (durations ctx))
                    Cases = []
                    Doc = []
                    Span = Span.none
                }

    ctx.Derived.DeadlineStates.Value

/// Each DURATION of the program with the state of a deadline that has been set to it. `ctx` must not have a proof file's names.
let settings (ctx: Context) : (string * string) list =
    List.zip (durations ctx) (states ctx).Members.Tail

/// The DURATION that the expression names.
let duration (ctx: Context) (e: S.Expr) : S.Name option =
    match e.Node with
    | S.Identifier x when ctx.Symbols.Globals.TryFind x |> Option.exists (fst >> _.IsDurationName) ->
        let name: S.Name = { Text = x; Span = e.Span }
        referGlobal ctx.Reporter ctx.Symbols.Globals name
        Some name
    | _ -> None

/// `deadline <- value;`
let set (ctx: Context) (deadline: S.Name) (value: S.Expr) : M.StatementNode =
    match duration ctx value with
    | Some name ->
        let running = settings ctx |> List.find (fst >> (=) name.Text) |> snd

        M.Assign(
            deadline.Text,
            { Deadlines.state (states ctx) running with
                Span = value.Span
            }
        )
    | None ->
        let sentence =
            "Name a DURATION that the program declares. To choose between two, set the deadline in each branch of an IF."

        match value.Node with
        | S.Identifier x -> mendName ctx.Reporter (durations ctx) x sentence
        | _ -> advice sentence
        |> misnamed ctx "MOM2410" value.Span $"expected the name of a DURATION for the DEADLINE '{deadline.Text}'"

        M.Assign(deadline.Text, wrong value.Span)

/// The variable behind `d` or `p.d`, or a report and None.
let private deadline (ctx: Context) (infer: Infer) (scope: Scope) (callee: string) (e: S.Expr) : M.Expr option =
    let has (name: S.Name) (node: NodeSymbols) : bool =
        referNode ctx.Reporter node name
        node.Names.TryFind name.Text |> Option.exists (fst >> _.IsDeadlineName)

    let variable (form: M.ExprNode) : M.Expr option =
        Some(made e.Span (TEnum (states ctx).Name) form)

    let sentence =
        "Declare one in the NODE, as in `DEADLINE lease;`. Outside the NODE, write p.lease for node p's deadline."

    let refuse (at: Span) (mend: Misnamed) : M.Expr option =
        misnamed ctx "MOM2217" at $"expected a DEADLINE for {callee}" mend
        None

    let nearest (name: string) (node: NodeSymbols option) : Misnamed =
        let known =
            [
                for n in Option.toList node do
                    for KeyValue(other, (what, _)) in n.Names do
                        if what.IsDeadlineName then
                            other
            ]

        mendName ctx.Reporter known name sentence

    match e.Node with
    | S.Identifier x when scope.Node |> Option.exists (has { Text = x; Span = e.Span }) ->
        denied ctx "MOM2211" e.Span $"the DEADLINE '{x}'" scope.Variables "Read it in a transition."
        variable (M.Variable x)
    // By this code, a BOUND finds the NODEs that it is for.
    | S.Identifier x when (Names.declared ctx scope x).IsNone ->
        misnamed ctx "MOM2003" e.Span $"there is no DEADLINE called '{x}' here" (nearest x scope.Node)
        None
    | S.Identifier x -> refuse e.Span (nearest x scope.Node)
    | S.Field(target, x) ->
        let owner = infer scope None target

        match owner.Type with
        | t when isError t -> None
        | TRole role ->
            match nodeOfRole ctx.Symbols role |> Option.filter (has x) with
            | Some node ->
                denied
                    ctx
                    "MOM2205"
                    e.Span
                    $"reading a node's deadline with '.{x.Text}'"
                    scope.Global
                    "A node reads only its own deadlines."

                variable (M.NodeVariable(owner, node.Role, x.Text))
            | None -> refuse x.Span (nearest x.Text (nodeOfRole ctx.Symbols role))
        | _ -> refuse e.Span (advice sentence)
    | _ -> refuse e.Span (advice sentence)

/// `OUTLASTS(p.later, q.earlier)`: both are running, and the first cannot pass before the second.
let private outlasts (ctx: Context) (span: Span) (later: M.Expr) (earlier: M.Expr) : M.Expr =
    let truth: M.ExprNode -> M.Expr = made span TBool

    let running (d: M.Expr) : M.Expr =
        truth (M.Unary(S.UnaryOp.Not, Deadlines.passed (states ctx) d))

    match later.Node, earlier.Node with
    | M.NodeVariable(p, laterRole, laterName), M.NodeVariable(q, earlierRole, earlierName) ->
        let pair =
            made span (TTuple [ TRole laterRole; TRole earlierRole ]) (M.Tuple [ p; q ])

        let order =
            { Deadlines.ghostOf (laterRole, laterName) (earlierRole, earlierName) with
                Span = span
            }

        [ running later; running earlier; truth (M.Binary(S.BinaryOp.In, pair, order)) ]
        |> List.reduce (fun a b -> truth (M.Binary(S.BinaryOp.And, a, b)))
    | _ ->
        error ctx "MOM2217" span "OUTLASTS needs the node of each DEADLINE" "Write OUTLASTS(p.later, q.earlier)."
        wrong span

/// `RUNNING(deadline, duration)`: it was last set to that DURATION, and has not passed.
let private runningWith (ctx: Context) (infer: Infer) (scope: Scope) (span: Span) (args: S.Expr list) : M.Expr =
    match args with
    | [ first; second ] ->
        match deadline ctx infer scope "RUNNING" first, duration ctx second with
        | Some d, Some name ->
            let state = settings ctx |> List.find (fst >> (=) name.Text) |> snd

            made
                span
                TBool
                (M.Binary(
                    S.BinaryOp.Equal,
                    d,
                    { Deadlines.state (states ctx) state with
                        Span = second.Span
                    }
                ))
        | Some _, None ->
            error
                ctx
                "MOM2217"
                second.Span
                "expected the name of a DURATION for RUNNING"
                "Write RUNNING(p.deadline, duration)."

            wrong span
        | None, _ -> wrong span
    | _ ->
        error ctx "MOM2104" span "wrong number of arguments for RUNNING" "Write RUNNING(p.deadline, duration)."
        wrong span

/// Types a call of PASSED, OUTLASTS or RUNNING, unless the program has a function of that name.
let tryCall
    (ctx: Context)
    (infer: Infer)
    (scope: Scope)
    (span: Span)
    (name: S.Name)
    (args: S.Expr list)
    : M.Expr option =
    let misused (shape: string) : M.Expr =
        error ctx "MOM2104" span $"wrong number of arguments for {name.Text}" $"Write {shape}."
        wrong span

    let isOfTime =
        name.Text = "PASSED"
        || name.Text = "OUTLASTS"
        || name.Text = "RUNNING" && ctx.Proving.IsProofFile

    if not (isOfTime && Calls.meansBuiltin ctx scope name) then
        None
    elif name.Text = "RUNNING" then
        Some(runningWith ctx infer scope span args)
    else
        match name.Text, List.map (deadline ctx infer scope name.Text) args with
        | _, given when List.exists Option.isNone given -> wrong span
        | "PASSED", [ Some d ] ->
            { Deadlines.passed (states ctx) d with
                Span = span
            }
        | "PASSED", _ -> misused "PASSED(deadline)"
        | _, [ Some later; Some earlier ] -> outlasts ctx span later earlier
        | _ -> misused "OUTLASTS(p.later, q.earlier)"
        |> Some

let private misplacedOutlasts (ctx: Context) (at: Span) : unit =
    error
        ctx
        "MOM2217"
        at
        "OUTLASTS is allowed only in a proof file"
        "State the claim with PASSED, and put this in a LEMMA."

/// Reports each OUTLASTS in an expression that is no part of a proof file.
let refuseOutlasts (ctx: Context) (whole: M.Expr) : unit =
    for e in Walk.visited (fun v -> Walk.expr v whole) do
        match e.Node with
        | M.Variable name when Deadlines.isOrderGhost name -> misplacedOutlasts ctx e.Span
        | _ -> ()

/// Reports each OUTLASTS whose order the program lacks. Only a program that has been combined with its proof file has any.
let checkOutlasts (ctx: Context) (program: M.Program) (walk: Walk.Visitor -> unit) : unit =
    for e in Walk.visited walk do
        match e.Node with
        | M.Variable name when
            Deadlines.isOrderGhost name
            && program.Clock.Orders |> List.forall (fun v -> v.Name <> name)
            ->
            if program.Proof.IsSome then
                error
                    ctx
                    "MOM2217"
                    e.Span
                    "OUTLASTS needs an ASSUME that a duration of the second deadline is shorter than one of the first"
                    "Swap the arguments, or add ASSUME shorter < longer; to the program."
            else
                misplacedOutlasts ctx e.Span
        | _ -> ()

/// Splits an ASSUME into what it says about durations, and its other conjuncts.
let rec assumption (ctx: Context) (e: S.Expr) : M.DurationOrder list * S.Expr list =
    let order (shorter: S.Name) (longer: S.Name) : M.DurationOrder =
        {
            Shorter = shorter.Text
            Longer = longer.Text
            AssumedAt = e.Span
        }

    match e.Node with
    | S.Binary(S.BinaryOp.And, a, b) ->
        match assumption ctx a, assumption ctx b with
        | ([], [ left ]), ([], [ right ]) when left = a && right = b -> [], [ e ]
        | (these, rest), (those, others) -> these @ those, rest @ others
    | S.Binary(op, a, b) ->
        match op, duration ctx a, duration ctx b with
        | _, None, None -> [], [ e ]
        | S.BinaryOp.Less, Some shorter, Some longer
        | S.BinaryOp.Greater, Some longer, Some shorter -> [ order shorter longer ], []
        | _ ->
            error
                ctx
                "MOM2025"
                e.Span
                "an ASSUME can say only that one DURATION is shorter than another"
                "Write ASSUME shorter < longer;. Because clocks drift, equal durations do not guarantee an order."

            [], []
    | _ -> [], [ e ]

/// Reports an assumption that would make a DURATION shorter than itself. No deadline on that cycle could be said to pass first.
let refuseCycle (ctx: Context) (assumed: M.DurationOrder list) : unit =
    for o in
        assumed
        |> List.tryFindBack (fun o -> Deadlines.isShorter assumed o.Longer o.Shorter)
        |> Option.toList do
        error ctx "MOM2025" o.AssumedAt $"the assumptions make '{o.Shorter}' shorter than itself" "Remove one of them."
