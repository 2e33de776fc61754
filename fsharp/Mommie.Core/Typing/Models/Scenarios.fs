/// SCENARIOs, typed with the names of the MODEL that they run in or that STARTs at them.
module internal Mommie.Core.Typing.Scenarios

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Typing.Symbols
open Mommie.Core.Typing.Expect

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree

/// The scope of a condition on a state of the MODEL. A trigger's names hide the MODEL's.
let scopeOf (model: M.Model) (binders: M.Binder list) : Scope =
    let roles (name: string) : string list =
        [
            for role, members in model.Principals do
                if List.contains name members then
                    role
        ]

    let local (b: M.Binder) : string * LocalName =
        b.Name,
        {
            What = "a name bound by the trigger"
            At = b.Span
            Type = Now b.Type
            Forbidden = None
        }

    { closedScope "a SCENARIO" with
        Global = Allowed
        Locals = Map(List.map local binders)
        Atoms =
            Map
                [
                    for name in List.collect snd model.Principals -> name, (PrincipalName(roles name), model.Span)
                    for t, values in model.Carriers do
                        for name in values -> name, (OpaqueValue t, model.Span)
                ]
    }

let private bool (span: Span) (op: S.BinaryOp) (a: M.Expr) (b: M.Expr) : M.Expr =
    Build.at span TBool (M.Binary(op, a, b))

/// Renames the binders of a closed expression that would hide a name of the trigger. Later stages rely on no name hiding another.
let private avoiding (trigger: M.Binder list) (e: M.Expr) : M.Expr =
    let clashing = set [ for b in trigger -> b.Name ]
    Rename.expr (fun name -> if clashing.Contains name then name + "'argument" else name) e

/// Types the steps of scenarios for one MODEL, whose own names are `atoms`.
[<Sealed>]
type private Typer(ctx: Context, program: M.Program, model: M.Model, atoms: Map<string, Atom * Span>) =
    let expect (binders: M.Binder list) (t: Type) (suffix: string) (e: S.Expr) : M.Expr =
        expectAs
            ctx
            (Expressions.infer ctx)
            { scopeOf model binders with
                Atoms = atoms
            }
            t
            suffix
            e

    let rolesOf (p: S.Name) : string list option =
        match atoms.TryFind p.Text with
        | Some(PrincipalName roles as atom, at) ->
            refer ctx.Reporter p.Text p.Span at (OfModel atom)
            Some roles
        | _ ->
            mendName ctx.Reporter (List.collect snd model.Principals) p.Text "Name one of its principals."
            |> misnamed ctx "MOM2615" p.Span $"MODEL {model.Name} has no principal '{p.Text}'"

            None

    let nodesOf (roles: string list) : M.Node list =
        program.Nodes |> List.filter (fun n -> List.contains n.Role roles)

    let guard
        (t: M.Transition)
        (action: S.Name)
        (arguments: S.Expr list option)
        (where: S.Expr option)
        : M.Expr option =
        let parameters = t.On |> Option.fold (fun _ -> snd) []

        let names = M.instanceBinders t @ List.collect M.patternBinders t.When

        let equal (b: M.Binder) (e: S.Expr) : M.Expr =
            bool
                e.Span
                S.BinaryOp.Equal
                (Build.at e.Span b.Type (M.Local b.Name))
                (expect [] b.Type $" for {b.Name}" e |> avoiding names)

        [
            match arguments with
            | Some given when given.Length = parameters.Length -> yield! List.map2 equal parameters given
            | Some given ->
                error
                    ctx
                    "MOM2104"
                    action.Span
                    $"expected {parameters.Length} arguments for '{action.Text}', found {given.Length}"
                    "Give all the arguments, or leave out the parentheses."
            | None -> ()
            for e in Option.toList where -> expect names TBool " after WHERE" e
        ]
        |> List.fold (fun all e -> Some(all |> Option.fold (fun _ a -> bool e.Span S.BinaryOp.And a e) e)) None

    let firings
        (p: S.Name)
        (action: S.Name)
        (arguments: S.Expr list option)
        (where: S.Expr option)
        (roles: string list)
        : M.Cue list =
        let all =
            [
                for n in nodesOf roles do
                    for t in n.Transitions -> n.Role, t
            ]

        let inputOf (t: M.Transition) : string option = Option.map fst t.On

        for node in
            ctx.Symbols.Nodes
            |> List.filter (fun n -> List.contains n.Role roles && arguments.IsSome) do
            referNode ctx.Reporter node action

        let found =
            match all |> List.filter (fun (_, t) -> t.Name = action.Text && arguments.IsNone) with
            | [] -> all |> List.filter (fun (_, t) -> inputOf t = Some action.Text)
            | named -> named

        if found.IsEmpty then
            mendName
                ctx.Reporter
                (all |> List.collect (fun (_, t) -> t.Name :: Option.toList (inputOf t)))
                action.Text
                "Name a TRANSITION, or an INPUT with its arguments."
            |> misnamed ctx "MOM2615" action.Span $"{p.Text} has no transition or input '{action.Text}'"

        [
            for role, t in found ->
                {
                    Actor = p.Text
                    Deed = M.Deed.Fire(role, t.Name)
                    Guard = guard t action arguments where
                }
        ]

    let plain (p: S.Name) (lack: string, fix: string) (deeds: string list -> M.Deed list) : M.Cue list =
        match rolesOf p |> Option.map deeds with
        | Some [] ->
            error ctx "MOM2615" p.Span lack fix
            []
        | found ->
            [
                for deed in defaultArg found [] ->
                    {
                        Actor = p.Text
                        Deed = deed
                        Guard = None
                    }
            ]

    member _.Step(item: S.ScenarioItem) : M.ScenarioStep =
        match item with
        | S.ScenarioItem.Gap -> M.ScenarioStep.Gap
        | S.ScenarioItem.Expect e -> M.ScenarioStep.Expect(expect [] TBool " after EXPECT" e)
        | S.ScenarioItem.Fire(p, action, arguments, where) ->
            M.ScenarioStep.Take(rolesOf p |> Option.fold (fun _ -> firings p action arguments where) [])
        | S.ScenarioItem.Init p ->
            plain p ($"{p.Text} has no INIT", "Remove this step.") (fun roles ->
                [
                    for n in nodesOf roles do
                        if n.Init.IsSome then
                            M.Deed.Init n.Role
                ])
            |> M.ScenarioStep.Take
        | S.ScenarioItem.Fail(kind, p) ->
            let word = Mommie.Core.Syntax.Spelling.faultName kind

            plain p ($"FAULTS has no {word} clause for {p.Text}", "Add one, or remove this step.") (fun roles ->
                [
                    if
                        program.Faults @ program.Restarts
                        |> List.exists (fun f -> f.Kind = kind && List.contains f.Role roles)
                    then
                        M.Deed.Fail kind
                ])
            |> M.ScenarioStep.Take

/// Adds the SCENARIOs and STARTs. `atoms`: the names of each MODEL, in the order of `program.Models`.
let attach (ctx: Context) (written: S.Program) (atoms: Map<string, Atom * Span> list) (program: M.Program) : M.Program =
    let declared =
        [
            for d in written.Declarations do
                match d with
                | S.Scenario(n, within, steps, _, span) -> n, within, steps, span
                | _ -> ()
        ]

    let items =
        [
            for d in written.Declarations do
                match d with
                | S.Model(_, items, _, _) -> items
                | _ -> ()
        ]

    let models = List.zip program.Models atoms

    let typed
        (model: M.Model, names: Map<string, Atom * Span>)
        (n: S.Name, _: S.Name, steps: (S.ScenarioItem * Span) list, span: Span)
        : M.Scenario =
        let typer = Typer(ctx, program, model, names)

        {
            Title = n.Text
            RunsIn = model.Name
            Outline = [ for item, at in steps -> typer.Step item, at ]
            DeclaredAt = span
        }

    let find (what: string) (nameOf: 'a -> string) (all: 'a list) (n: S.Name) : 'a option =
        let found = all |> List.tryFind (nameOf >> (=) n.Text)

        if found.IsNone then
            mendName ctx.Reporter (List.map nameOf all) n.Text $"Name a {what}."
            |> misnamed ctx "MOM2010" n.Span $"there is no {what} '{n.Text}'"

        found

    let opened (model: M.Model, names: Map<string, Atom * Span>) (own: S.ModelItem list) : M.Model =
        let starts =
            own
            |> List.choose (function
                | S.StartAt(n, _) -> Some n
                | _ -> None)

        for n in List.skip (min 1 starts.Length) starts do
            error ctx "MOM2611" n.Span "START appears twice in this MODEL" "Keep one of them."

        { model with
            Opening =
                List.tryHead starts
                |> Option.bind (find "SCENARIO" (fun (n: S.Name, _, _, _) -> n.Text) declared)
                |> Option.map (fun found ->
                    {
                        Scenario = typed (model, names) found
                        Resolved = None
                    })
        }

    { program with
        Models = List.map2 opened models items
        Scenarios =
            [
                for _, within, _, _ as scenario in declared do
                    for model in Option.toList (find "MODEL" (fun (m: M.Model, _) -> m.Name) models within) ->
                        typed model scenario
            ]
    }
