/// What names mean in a deployment, and the values of its constants.
module internal Mommie.Proof.Scope

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Syntax
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Syntax.DeploymentTree
open Mommie.Proof.Mechanisms
open Mommie.Proof.Deployment

type internal Program = Mommie.Core.Model.Tree.Program

let internal quoted (names: string seq) =
    names |> Seq.map (fun n -> "`" + n + "`") |> String.concat ", "

// ---- text of lines, for cores and attacks

let internal exprText (e: Expr) =
    (Printer.printExpression e).Split([| ' '; '\n'; '\r' |], System.StringSplitOptions.RemoveEmptyEntries)
    |> String.concat " "

let internal useText (u: MechanismUse) =
    match u with
    | Open _ -> "?"
    | Chosen(n, [], _) -> n.Text
    | Chosen(n, args, _) ->
        let arg a =
            match a with
            | Hash h -> h.Text
            | Argument e -> exprText e

        n.Text + "(" + String.concat ", " (List.map arg args) + ")"

// ---- names

/// What names mean in this deployment; collects the problems.
type internal Scope(program: Program, problems: List<Diagnostic>) =
    let atoms = Dictionary<string, Atom>()
    let order = List<string>()
    let told = HashSet<struct (string * string * int * int * string)>()

    member _.Problems = problems

    /// Tells a problem once, however many lines it is met from.
    member _.Report(d: Diagnostic) =
        if told.Add(struct (d.Code, d.Span.File, d.Span.StartLine, d.Span.StartColumn, d.Message)) then
            problems.Add d

    member this.Error(code, span: Span, message, mend) =
        Diagnostic.error code span message |> Diagnostic.withMend mend |> this.Report

    member this.Warning(code, span: Span, message, mend) =
        Diagnostic.warning code span message |> Diagnostic.withMend mend |> this.Report

    member _.Atoms = [ for n in order -> atoms[n] ]

    member _.TryAtom(name: string) =
        match atoms.TryGetValue name with
        | true, a -> Some a
        | _ -> None

    /// A principal is of one role. Naming it twice with one role is no error: a constant may name it too.
    member this.Declare(name: Name, role: string option, explicitly: bool) =
        let taken =
            program.Roles |> List.exists (fun r -> r.Set = name.Text || r.Name = name.Text)
            || program.Constants |> List.exists (fun c -> c.Name = name.Text)

        if taken then
            this.Error(
                "MOM3008",
                name.Span,
                "`"
                + name.Text
                + "` is already a role or a constant of the program, so it cannot name a principal",
                "Give the principal another name."
            )
        else
            match atoms.TryGetValue name.Text with
            | true, a when explicitly || (a.Role <> role && not (this.IsSubRole(a.Role, role))) ->
                problems.Add(
                    Diagnostic.error "MOM3008" name.Span ("the principal `" + name.Text + "` is declared twice")
                    |> Diagnostic.withRelated a.Span "first declared here"
                    |> Diagnostic.withMend "Declare each principal once, with one role."
                )
            | true, _ -> ()
            | _ ->
                atoms[name.Text] <-
                    {
                        Name = name.Text
                        Role = role
                        Span = name.Span
                    }

                order.Add name.Text

    /// Whether the first role is the second or below it.
    member this.IsSubRole(sub: string option, role: string option) =
        match sub, role with
        | Some s, Some r when s <> r ->
            match program.TryFindRole s with
            | Some { Parent = Some p } -> this.IsSubRole(Some p, role)
            | _ -> false
        | a, b -> a = b

    /// The constants of the deployment, once they are bound.
    member val Constants: (Binding list * Evaluator) option = None with get, set

    /// Whether one of these principals may restart, within the bounds that the constants give.
    member this.MayRestart(who: Who) : bool =
        let bindings = this.Constants |> Option.map fst |> Option.defaultValue []

        let number (bound: Mommie.Core.Model.Tree.Expr) : int64 option =
            match
                this.Constants
                |> Option.map (fun (_, values) -> values.Worth Set.empty None bound)
            with
            | Some(Worth.Integer n) -> Some n
            | _ -> None

        let ofPrincipal (name: string) : string list =
            this.TryAtom name |> Option.bind _.Role |> Option.toList

        let ofConstant (name: string) : string list =
            let declared = program.Constants |> List.find (fun c -> c.Name = name)

            match bindings |> List.tryFind (fun b -> b.Constant = name), declared.Type with
            | Some { Value = OnePrincipal p }, _ -> ofPrincipal p
            | Some { Value = Principals ps }, _ -> List.collect ofPrincipal ps
            | _, (TRole role | TSet(TRole role)) -> [ role ]
            | _ -> program.Roles |> List.map _.Name

        match who with
        | OfRole role -> [ role ]
        | Principal name -> ofPrincipal name
        | ConstantPrincipal name
        | ConstantSet name -> ofConstant name
        | Everybody -> program.Roles |> List.map _.Name
        |> List.exists (Mommie.Core.Model.Restarts.canRestart program number)

    member this.Who(n: Name) : Who option =
        let roleBySet = program.Roles |> List.tryFind (fun r -> r.Set = n.Text)
        let roleByType = program.TryFindRole n.Text
        let constant = program.Constants |> List.tryFind (fun c -> c.Name = n.Text)

        match roleBySet, constant, this.TryAtom n.Text with
        | Some r, _, _ -> Some(OfRole r.Name)
        | _, Some c, _ ->
            match c.Type with
            | TRole _
            | TPrincipal -> Some(ConstantPrincipal c.Name)
            | TSet(TRole _)
            | TSet TPrincipal -> Some(ConstantSet c.Name)
            | t ->
                this.Error(
                    "MOM3002",
                    n.Span,
                    "`"
                    + n.Text
                    + "` is a constant of type "
                    + show t
                    + ", not a principal or a set of principals",
                    "Name a principal, a role set, or a constant that is one."
                )

                None
        | _, _, Some a -> Some(Principal a.Name)
        | None, None, None ->
            match roleByType with
            | Some r ->
                this.Error(
                    "MOM3002",
                    n.Span,
                    "`" + n.Text + "` is a role's type, but a selector needs the role's set",
                    "Write `" + r.Set + "`."
                )
            | None ->
                this.Error(
                    "MOM3002",
                    n.Span,
                    "unknown name `" + n.Text + "`: it is not a role set, constant or principal",
                    "Declare it under [Principals] (`"
                    + n.Text
                    + " : "
                    + (program.Roles
                       |> List.tryHead
                       |> Option.map _.Name
                       |> Option.defaultValue "TRUSTED")
                    + ";`), or name one of "
                    + quoted (
                        (program.Roles |> List.map _.Set)
                        @ (program.Constants
                           |> List.filter (fun c ->
                               match c.Type with
                               | TRole _
                               | TPrincipal -> true
                               | _ -> false)
                           |> List.map _.Name)
                    )
                    + "."
                )

            None

    member this.Selector(s: Selector) : Who list =
        s.Items
        |> List.choose (fun i ->
            match i with
            | Everyone _ -> Some Everybody
            | Named n -> this.Who n)

    member this.Record(n: Name) =
        if program.Records |> List.exists (fun r -> r.Name = n.Text) then
            Some n.Text
        else
            this.Error(
                "MOM3003",
                n.Span,
                "the program has no record `" + n.Text + "`",
                "Name one of " + quoted (program.Records |> List.map _.Name) + "."
            )

            None
