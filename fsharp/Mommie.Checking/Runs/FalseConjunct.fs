/// Why an invariant is false: the conjunct that is, and the values that make it so.
module internal Mommie.Checking.Runs.FalseConjunct

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Evaluate
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Trace

/// Descends from a formula that is false in the state to the part that decides it. Gives that part, negated if it is true, and the
/// values: quantified names first, then what the part compares and reads. For a claim about steps, `earlier` is the state before the
/// step, and whether that is a restart.
let decide (started: Started) (earlier: (State * bool) option) (state: State) (formula: Expr) : Expr * NamedValue list =
    let world = started.World
    let ctx = context started
    ctx.State <- Plain state

    for before, isRestart in Option.toList earlier do
        ctx.Earlier <- Plain before
        ctx.IsRestarting <- isRestart

    let scope = Scope None
    let sizeOf = Walk.all formula |> Seq.length
    ctx.Frame <- Array.zeroCreate (sizeOf * 4 + 16)
    let value (e: Expr) = started.Compiler.Expr scope e ctx
    let holds e = isTrue (value e)
    let text v = Data.ofValue world.Program v

    // The values that a deciding part compares: both sides of a comparison, and each variable of a node that it reads. `named`: the names with values.
    let parts (named: NamedValue list) (e: Expr) =
        // What is written out has no value to be told.
        let literal (e: Expr) =
            match e.Node with
            | Local _ -> true
            | _ ->
                not (
                    Walk.exists
                        (fun e ->
                            match e.Node with
                            | IntLiteral _
                            | StringLiteral _
                            | BoolLiteral _
                            | Nil
                            | EnumMember _
                            | PrincipalAtom _
                            | OpaqueAtom _
                            | SetLiteral _
                            | SeqLiteral _
                            | MapLiteral _
                            | Tuple _
                            | MakeRecord _
                            | BuiltinCall(Builtin.MakeCase _, _)
                            | Unary _
                            | Binary _ -> false
                            | _ -> true)
                        e
                )

        // A name that is bound inside the part has no value here.
        let isHere (e: Expr) =
            Walk.localNames e
            |> Set.forall (fun name -> named |> List.exists (fun n -> n.Name = name))

        // A comparison of principals shows them, and not their positions.
        let written (side: Expr) : Expr =
            match side.Node with
            | BuiltinCall(Builtin.Position, [ _; principal ]) -> principal
            | _ -> side

        let sides =
            match e.Node with
            | Binary((BinaryOp.And | BinaryOp.Or | BinaryOp.Implies), _, _) -> []
            | BuiltinCall(Builtin.Compare _, a :: b :: _)
            | Binary(_, a, b) -> [ written a; written b ]
            | _ -> []

        let rec reads (e: Expr) : Expr list =
            if StepClaims.isStepOperator e then
                [ e ]
            else
                [
                    if e.Node.IsNodeVariable then
                        e
                ]
                @ List.collect reads (Walk.children e)

        sides @ reads e
        |> List.filter (fun e -> not (literal e) && isHere e)
        |> List.distinctBy (Show.expr world.Program)
        |> List.choose (fun e ->
            try
                Some
                    {
                        Name = Show.expr world.Program e
                        Value = text (value e)
                    }
            with
            | NoValue _
            | :? System.NullReferenceException -> None)

    // The first member of each generator for which the body has the truth value.
    let rec bind (generators: Generator list) (body: Expr) wanted (acc: NamedValue list) =
        match generators with
        | [] -> if holds body = wanted then Some(List.rev acc) else None
        | g :: rest ->
            (value g.Source).Items
            |> Seq.tryPick (fun v ->
                ctx.Frame[scope.Slot g.Binder.Name] <- v
                bind rest body wanted ({ Name = g.Binder.Name; Value = text v } :: acc))

    let rec go wanted (e: Expr) (values: NamedValue list) : Expr * NamedValue list =
        let stop () =
            (if wanted then
                 { e with Node = Unary(UnaryOp.Not, e) }
             else
                 e),
            values @ parts values e

        match e.Node, wanted with
        | Unary(UnaryOp.Not, a), _ -> go (not wanted) a values
        | Binary(BinaryOp.And, a, b), false -> if holds a then go false b values else go false a values
        | Binary(BinaryOp.Or, a, b), true -> if holds a then go true a values else go true b values
        | Binary(BinaryOp.Or,
                 {
                     Node = BuiltinCall(Builtin.Restarting, _)
                 },
                 b),
          false
        | Binary(BinaryOp.Or,
                 b,
                 {
                     Node = BuiltinCall(Builtin.Restarting, _)
                 }),
          false
        | Binary(BinaryOp.Implies, _, b), false -> go false b values
        // An arm that is a literal does not say which value has led to it.
        | Cases.Written(subject, arms), _ when arms |> List.exists (fun (_, _, arm) -> arm.Node = BoolLiteral wanted) ->
            fst (stop ()), values @ parts values (Build.test BinaryOp.Equal subject subject)
        | Let(b, bound, body), _ ->
            let v = value bound
            ctx.Frame[scope.Slot b.Name] <- v

            let name =
                if Cases.isSubject b then
                    Show.expr world.Program bound
                else
                    b.Name

            go wanted body (values @ [ { Name = name; Value = text v } ])
        | IfThenElse(c, a, b), _ -> if holds c then go wanted a values else go wanted b values
        | Quantified(Quantifier.Forall, gs, body), false
        | Quantified(Quantifier.Exists, gs, body), true ->
            match bind gs body wanted [] with
            | Some found -> go wanted body (values @ found)
            | None -> stop ()
        | _ -> stop ()

    go false formula []
