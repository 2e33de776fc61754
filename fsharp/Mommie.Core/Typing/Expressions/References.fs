/// What names and fields stand for.
module Mommie.Core.Typing.References

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Typing.Subtyping
open Mommie.Core.Typing.Symbols
open Mommie.Core.Typing.Names
open Mommie.Core.Typing.Expect

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree

/// Reports what may not stand here, and why.
let denied ctx code span what permission mend =
    match permission with
    | Allowed -> ()
    | Denied reason -> error ctx code span $"{what} is not allowed here: {reason}" mend

/// An expression of the typed tree.
let made (span: Span) t node : M.Expr = { Node = node; Type = t; Span = span }

/// The same record of the typed tree where only the hint decides: PRINCIPAL atoms.
let private atom (ctx: Context) hint span (name: string) (a: Atom) : M.Expr =
    match a with
    | OpaqueValue t -> made span (TOpaque t) (M.OpaqueAtom(t, name))
    | PrincipalName roles ->
        let t =
            match hint, roles with
            | Some(TRole wanted), roles when List.contains wanted roles -> TRole wanted
            | _, first :: _ -> TRole first
            // One that a deployment trusts is of no role.
            | _, [] -> TPrincipal

        ignore ctx
        made span t (M.PrincipalAtom name)

/// `Put(key, text)`, for messages.
let caseShape (case: Case) : string =
    if case.Payload.IsEmpty then
        case.Label
    else
        $"""{case.Label}({case.Payload |> List.map fst |> String.concat ", "})"""

/// What a name stands for.
let identifier (ctx: Context) (scope: Scope) (hint: Type option) (span: Span) (name: string) : M.Expr =
    let made = made span

    let inNode (n: NodeName) =
        match n with
        | VariableName(t, ghost) ->
            denied
                ctx
                "MOM2211"
                span
                $"the variable '{name}'"
                scope.Variables
                "Read it in a transition, or set it in INIT."

            if ghost then
                match scope.Variables with
                | Allowed ->
                    denied
                        ctx
                        "MOM2212"
                        span
                        $"the GHOST VAR '{name}'"
                        scope.Ghosts
                        "Drop GHOST from its declaration, or keep what the algorithm needs in a VAR."
                | Denied _ -> ()

            made t (M.Variable name)
        | DeadlineName
        | InputName _
        | OutputName _
        | NodeFunctionName _
        | ProcedureName _ ->
            error
                ctx
                "MOM2011"
                span
                $"'{name}' is {describeInNode n}, not a value"
                (match n with
                 | NodeFunctionName _ -> $"Call it: {name}(...)."
                 | DeadlineName -> $"Write PASSED({name})."
                 | _ -> "Use a value here.")

            wrong span

    let refer = refer ctx.Reporter name span

    match Map.tryFind name scope.Locals with
    | Some l ->
        refer l.At (OfScope l)

        match l.Forbidden with
        | Some reason ->
            error
                ctx
                "MOM2309"
                span
                $"'{name}' cannot be used here: {reason}"
                "Move the condition to the transition's WHERE."

            wrong span
        | None -> made (localType l) (M.Local name)
    | None ->
        match Map.tryFind name scope.Atoms with
        | Some(a, at) ->
            refer at (OfModel a)
            atom ctx hint span name a
        | None ->
            match scope.Node |> Option.bind (fun n -> Map.tryFind name n.Names) with
            | Some(n, at) ->
                refer at (OfNode(scope.Node |> Option.map _.Role |> Option.defaultValue "", n))
                inNode n
            | None ->
                referGlobal ctx.Reporter ctx.Symbols.Globals { Text = name; Span = span }

                match Map.tryFind name ctx.Symbols.Globals with
                | Some(RoleSetName role, _) -> made (TSet(TRole role)) (M.RoleSet role)
                | Some(ConstantName t, _) -> made t (M.Constant name)
                | Some(SharedGhost t, _) ->
                    denied ctx "MOM2212" span $"the GHOST VAR '{name}'" scope.Global "Use constants here."
                    made t (M.Variable name)
                | Some(EnumMemberName enum, _) ->
                    for case in Option.toList (caseWithFields ctx.Symbols enum name) do
                        error
                            ctx
                            "MOM2114"
                            span
                            $"the case {name} has fields, so its name alone is not a value"
                            $"Write {caseShape case} for a value, or `MATCH e {{ {name}: TRUE, ELSE: FALSE }}` to test for the case."

                    made (fst (casesOf ctx.Symbols enum)) (M.EnumMember(enum, name))
                | Some(g, _) ->
                    let mend =
                        match g with
                        | RoleType set -> $"The set of all {name} principals is {set}."
                        | RecordName _
                        | FunctionName _
                        | DefinitionName _
                        | ExternName _ -> $"Write {name}(...)."
                        | _ -> "Use a value here."

                    error ctx "MOM2011" span $"'{name}' is {describe g}, not a value" mend
                    wrong span
                | None ->
                    let elsewhere =
                        ctx.Symbols.Nodes
                        |> List.tryFind (fun n ->
                            match Map.tryFind name n.Names with
                            | Some((VariableName _ | DeadlineName), _) -> true
                            | _ -> false)

                    let otherwise =
                        match elsewhere, scope.Node, scope.Global with
                        | Some n, None, Allowed ->
                            $"It is a variable of NODE {n.Role}: write p.{name} to read it at node p."
                        | Some n, _, _ -> $"It is a variable of NODE {n.Role}, and only that NODE can read it."
                        | None, _, _ -> "Declare it, or bind it in a pattern."

                    misnamed
                        ctx
                        "MOM2003"
                        span
                        $"unknown name '{name}'"
                        (mendWord [ "TRUE"; "FALSE"; "NIL"; "ME"; "ISSUER"; "NOONE"; "ANYONE" ] name (fun () ->
                            mendName ctx.Reporter (visible ctx scope) name otherwise))

                    wrong span

/// The type of `p.x` in a property.
let private nodeVariable (ctx: Context) (scope: Scope) span (node: M.Expr) (role: string) (x: S.Name) : M.Expr =
    denied
        ctx
        "MOM2205"
        span
        $"reading a node's variable with '.{x.Text}'"
        scope.Global
        (if x.Text = "id" then
             "To break a tie by identity, compare principals of one role directly: p < q."
         else
             "A node learns about others only from their statements. Use a pattern instead.")

    match nodeOfRole ctx.Symbols role with
    | None ->
        error
            ctx
            "MOM2008"
            x.Span
            $"principals of type {role} run no NODE and have no variables"
            $"Declare NODE {role}."

        wrong span
    | Some n ->
        referNode ctx.Reporter n x

        match Map.tryFind x.Text n.Names with
        | Some(VariableName(t, _), _) -> made span t (M.NodeVariable(node, n.Role, x.Text))
        | Some(OutputName signature, _) ->
            let item = Mommie.Core.Model.Outputs.itemType (List.map snd signature)
            made span (TSet item) (M.NodeVariable(node, n.Role, x.Text))
        | Some(DeadlineName, _) ->
            error ctx "MOM2011" span $"'{x.Text}' is a DEADLINE, not a value" "Write PASSED(...) around it."
            wrong span
        // Dropping the prime, the nearest edit, would turn `p.x' >= p.x` into a tautology.
        | None when x.Text.EndsWith '\'' && n.Names.ContainsKey(x.Text.TrimEnd '\'') ->
            let name = x.Text.TrimEnd '\''

            error
                ctx
                "MOM2008"
                x.Span
                $"NODE {n.Role} has no variable '{x.Text}': a prime does not mean the next value"
                $"State a claim about steps as an INVARIANT with OLD: p.{name} is the value after a step, and OLD(p.{name}) the one before."

            wrong span
        | other ->
            let variables =
                n.Names
                |> Map.toSeq
                |> Seq.choose (fun (name, (n, _)) ->
                    match n with
                    | VariableName _
                    | OutputName _ -> Some name
                    | _ -> None)

            let found =
                match other with
                | Some(n, _) -> $"'{x.Text}' is {describeInNode n}, not a VAR"
                | None -> $"NODE {n.Role} has no variable '{x.Text}'"

            misnamed
                ctx
                "MOM2008"
                x.Span
                found
                (mendName ctx.Reporter variables x.Text $"Declare it: VAR T {x.Text} <- ...; (or GHOST VAR).")

            wrong span

/// The names of fields, for messages.
let fieldNames (fields: Signature) =
    fields |> List.map fst |> String.concat ", "

/// The fields of a record; none where it is not declared.
let recordFields (ctx: Context) (r: string) : Signature =
    match Map.tryFind r ctx.Symbols.Globals with
    | Some(RecordName fields, _) -> fields
    | _ ->
        [
            for derived in Option.toList (ctx.Derived.TryFind r) do
                for f in derived.Fields -> f.Name, f.Type
        ]

/// Tells a listener of a field, if the record has it.
let fieldUse (ctx: Context) (r: string) (fields: Signature) (x: S.Name) =
    if ctx.Reporter.Listener.IsSome && List.exists (fun (f, _) -> f = x.Text) fields then
        referField ctx.Reporter r x

/// `e.f`: a field of a record, or a variable of a node.
let fieldOf (ctx: Context) (scope: Scope) span (target: M.Expr) (x: S.Name) : M.Expr =
    let unknown what fields =
        misnamed
            ctx
            "MOM2007"
            x.Span
            $"{what} has no field '{x.Text}'"
            (mendName ctx.Reporter (List.map fst fields) x.Text $"Its fields are: {fieldNames fields}.")

        wrong span

    match target.Type with
    | t when isError t -> wrong span
    | TRecord r ->
        let fields = recordFields ctx r
        fieldUse ctx r fields x

        match fields |> List.tryFindIndex (fun (f, _) -> f = x.Text) with
        | Some i -> made span (snd fields[i]) (M.Field(target, x.Text, i))
        | None -> unknown $"RECORD {r}" fields
    | TPart(r, kept) ->
        let fields = recordFields ctx r
        fieldUse ctx r fields x

        match List.tryFindIndex ((=) x.Text) kept, fields |> List.tryFind (fun (f, _) -> f = x.Text) with
        | Some i, Some(_, t) -> made span t (M.Field(target, x.Text, i))
        | _, Some _ ->
            error
                ctx
                "MOM2110"
                x.Span
                $"'{x.Text}' has no single value: the pattern's '*' lets it differ between issuers"
                $"Bind the values, {x.Text} == *m, and read m[i] for an issuer i."

            wrong span
        | _, None -> unknown $"RECORD {r}" fields
    | TRole role -> nodeVariable ctx scope span target role x
    | TPrincipal ->
        match scope.Global with
        | Allowed ->
            error
                ctx
                "MOM2504"
                x.Span
                $"cannot read '.{x.Text}' of a PRINCIPAL, because its role is unknown"
                "Take the principal from the set of one ROLE."
        | Denied _ ->
            denied
                ctx
                "MOM2205"
                x.Span
                $"reading a node's variable with '.{x.Text}'"
                scope.Global
                "A node learns about others only from their statements. Use a pattern instead."

        wrong span
    | t ->
        let mend =
            match t with
            | TOption _ -> "Write VALUE(...) around it, if it is known not to be NIL."
            | TTuple _ -> "The members of a tuple are .1, .2, ..."
            | TSum(_, cases) ->
                let case =
                    cases
                    |> List.tryFind (_.Payload >> List.exists (fst >> (=) x.Text))
                    |> Option.defaultValue cases.Head

                $"Each case has its own fields. Name them with `MATCH e {{ {caseShape case}: ..., ELSE: ... }}`."
            | TMap _ -> "Write m[k] for the value of a key."
            | TSeq _ -> "Write s[0] for its first element, TAIL(s) for the others, and LEN(s) for its length."
            | TSet _ -> "Range over its members: { x.f | x IN S }."
            | _ -> "Only records have fields."

        error ctx "MOM2106" x.Span $"expected a record before '.{x.Text}', found {show t}" mend
        wrong span
