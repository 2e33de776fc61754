/// The values that a deployment gives to constants: typed as the program says, and computed.
module internal Mommie.Proof.Constants

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Syntax
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Syntax.DeploymentTree
open Mommie.Core.Typing
open Mommie.Proof.Deployment
open Mommie.Proof.Scope

module M = Mommie.Core.Model.Tree

/// The values of opaque types that constants name, in the order in which they come up.
type private Named() =
    let values = List<string * string * Span>()

    member _.All = List.ofSeq values

    member _.Add(name, typeName, at) =
        if not (values.Exists(fun (n, _, _) -> n = name)) then
            values.Add((name, typeName, at))

/// A new name introduces what is wanted where it stands: a member of a role, or a value of an opaque type.
let rec private introduce (scope: Scope) (program: Program) (taken: Set<string>) (named: Named) (t: Type) (e: Expr) =
    let inside t e = introduce scope program taken named t e

    let fields record =
        program.TryFindRecord record |> Option.map _.Fields |> Option.defaultValue []

    match t, e.Node with
    | TRole r, Identifier n when program.Constants |> List.forall (fun c -> c.Name <> n) ->
        scope.Declare({ Text = n; Span = e.Span }, Some r, false)
    | TOpaque o, Identifier n when (scope.TryAtom n).IsNone && not (taken.Contains n) -> named.Add(n, o, e.Span)
    | (TSet t | TSeq t), (SetLiteral items | SeqLiteral items) -> List.iter (inside t) items
    | TSet _, Binary((BinaryOp.Union | BinaryOp.Intersect | BinaryOp.Minus), a, b) ->
        inside t a
        inside t b
    | TOption t, BuiltinCall(Builtin.Some, [ e ]) -> inside t e
    | TDigest t, (BuiltinCall(Builtin.Digest, [ e ]) | Call({ Text = "DIGEST" }, [ e ])) -> inside t e
    | TTuple ts, Tuple items when ts.Length = items.Length -> List.iter2 inside ts items
    | TMap(k, v), MapLiteral pairs ->
        for key, value in pairs do
            inside k key
            inside v value
    | TRecord r, Call(_, items) when (fields r).Length = items.Length ->
        List.iter2 (fun (f: M.Binder) e -> inside f.Type e) (fields r) items
    | TRecord r, RecordLiteral(_, items) ->
        for name, e in items do
            fields r
            |> List.tryFind (fun f -> f.Name = name.Text)
            |> Option.iter (fun f -> inside f.Type e)
    | TSum(_, cases), Call(label, items) ->
        for case in cases do
            if case.Label = label.Text && case.Payload.Length = items.Length then
                List.iter2 inside case.Types items
    | _, IfThenElse(_, a, b) ->
        inside t a
        inside t b
    | _ -> ()

/// What an expression needs, through FUNCTIONs too: constants, and the members of roles.
let internal needs (program: Program) (e: M.Expr) : Set<string> * Set<string> =
    let constants = HashSet<string>()
    let roles = HashSet<string>()
    let seen = HashSet<string>()

    let rec visit (e: M.Expr) =
        for e in Mommie.Core.Model.Walk.all e do
            match e.Node with
            | M.Constant c -> constants.Add c |> ignore
            | M.RoleSet r -> roles.Add r |> ignore
            | M.CallFunction(f, _) when seen.Add f -> program.TryFindFunction f |> Option.iter (fun f -> visit f.Body)
            | _ -> ()

    visit e
    Set.ofSeq constants, Set.ofSeq roles

/// What obligations read of a value.
let private value (t: Type) (v: Mommie.Core.Semantics.Value.Value) : Value =
    match t with
    | TInt -> Number v.Number
    | TRole _
    | TPrincipal -> OnePrincipal v.Text
    | TSet(TRole _ | TPrincipal) -> v.Items |> Seq.map _.Text |> List.ofSeq |> Principals
    | _ -> Opaque

/// What [Constants] says.
type internal Bound =
    {
        Bindings: Binding list
        /// by opaque type: the values that constants name
        Values: (string * string list) list
        /// what an expression is worth that depends on these constants alone
        Number: M.Expr -> int64 option
        Evaluator: Evaluator
    }

/// Evaluates with bound constants, and with the principals that are named as the members of roles that have no others.
let private evaluator
    (program: Program)
    (bound: Set<string>)
    (started: Mommie.Core.Semantics.Start.Started)
    : Evaluator =
    {
        Worth =
            fun closed me e ->
                let constants, roles = needs program e

                if Set.isSubset constants bound && Set.isSubset roles closed then
                    Given.worth started me e
                else
                    Worth.Open
    }

/// Types and computes the values of constants.
let internal constants (scope: Scope) (program: Program) (entries: Entry list) : Bound =
    let named = Named()
    let taken = Typing.globalNames program
    let seen = HashSet<string>()
    let typed = List<string * M.Expr>()

    let wrong (span: Span) message mend =
        scope.Error("MOM3007", span, message, mend)
        None

    let given () : Given.Given =
        {
            Members = Given.members program scope.Atoms (fun _ -> [])
            Trusted = scope.Atoms |> List.filter _.Role.IsNone |> List.map _.Name
            Values =
                named.All
                |> List.groupBy (fun (_, t, _) -> t)
                |> List.map (fun (t, vs) -> t, vs |> List.map (fun (n, _, _) -> n))
            Constants = List.ofSeq typed
        }

    let bind (name: Name) (c: M.Constant) (e: Expr) span : (Binding * M.Constant) option =
        introduce scope program taken named c.Type e
        let principals = scope.Atoms |> List.map (fun a -> a.Name, a.Role, a.Span)

        match Typing.constantValue program principals named.All c e with
        | None, problems ->
            for d in problems do
                scope.Error(
                    "MOM3007",
                    d.Span,
                    d.Message,
                    d.Mend |> Option.defaultValue ("Write a " + show c.Type + ".")
                )

            None
        | Some value, _ ->
            let constants, roles = needs program value
            let isBound n = typed.Exists(fun (t, _) -> t = n)

            match constants |> Seq.tryFind (isBound >> not), Seq.tryHead roles with
            | Some missing, _ ->
                wrong
                    e.Span
                    ("the value of `"
                     + name.Text
                     + "` needs `"
                     + missing
                     + "`, which is not bound yet")
                    ("Bind `" + missing + "` on an earlier line.")
            | _, Some role ->
                wrong
                    e.Span
                    ("the value of `"
                     + name.Text
                     + "` depends on who the members of "
                     + role
                     + " are")
                    "Use a value that does not depend on role membership, because proofs cover every cluster size."
            | None, None ->
                typed.Add((name.Text, value))

                Some(
                    {
                        Constant = name.Text
                        Value = Opaque
                        Expression = value
                        Text = name.Text + " = " + exprText e
                        Span = span
                    },
                    c
                )

    let bindings =
        entries
        |> List.choose (fun entry ->
            match entry with
            | Constant(name, e, span) ->
                match program.Constants |> List.tryFind (fun c -> c.Name = name.Text) with
                | None ->
                    wrong
                        name.Span
                        ("the program has no constant `" + name.Text + "`")
                        (if List.isEmpty program.Constants then
                             "The program has no constants. Remove the line."
                         else
                             "The program's constants are "
                             + quoted (program.Constants |> List.map _.Name)
                             + ".")
                | Some _ when not (seen.Add name.Text) ->
                    wrong name.Span ("the constant `" + name.Text + "` is bound twice") "Remove one of them."
                | Some c -> bind name c e span
            | _ -> None)

    match Given.start program (given ()) with
    | Ok started ->
        {
            Bindings =
                bindings
                |> List.map (fun (b, c) ->
                    { b with
                        Value = value c.Type (Given.constant started b.Constant)
                    })
            Values = (given ()).Values
            Number =
                fun e ->
                    // Who the members are is not known here.
                    if (needs program e |> snd).IsEmpty then
                        Given.number started e
                    else
                        None
            Evaluator = evaluator program (bindings |> List.map (fun (b, _) -> b.Constant) |> Set.ofList) started
        }
    | Error problems ->
        for d in problems do
            scope.Error("MOM3007", d.Span, d.Message, "Use an expression that is defined.")

        {
            Bindings = List.map fst bindings
            Values = []
            Number = fun _ -> None
            Evaluator = { Worth = fun _ _ _ -> Worth.Open }
        }
