/// Statements, members and declarations as canonical text.
module internal Mommie.Core.Syntax.Printing.Programs

open Mommie.Core.Syntax
open Mommie.Core.Syntax.Tree
open Mommie.Core.Syntax.Printing.Layout
open Mommie.Core.Syntax.Printing.Expressions

let names (ns: Name list) =
    ns |> List.map _.Text |> String.concat ", "

let documented (doc: string list) (rest: Doc) =
    match doc with
    | [] -> rest
    | _ ->
        let line (text: string) =
            Concat [ Text((if text = "" then "///" else "/// " + text).TrimEnd()); HardLine ]

        Concat(List.map line doc @ [ rest ])

/// OVERRIDE stands between the doc comment and what it documents.
let private overriding (doc: string list) (undocumented: Doc) : Doc =
    documented doc (Concat [ Text "OVERRIDE "; undocumented ])

let private parameters (ps: Parameter list) =
    match ps with
    | [] -> Text "()"
    | _ ->
        let items = ps |> List.map (fun p -> Text(typeDoc p.Type + " " + p.Name.Text))
        Group(Concat [ Text "("; nest (Concat [ SoftLine; commas items ]); SoftLine; Text ")" ])

let private arguments (args: Expr list) =
    match args with
    | [] -> Text "()"
    | _ ->
        Group(
            Concat
                [
                    Text "("
                    nest (Concat [ SoftLine; commas (listed args) ])
                    SoftLine
                    Text ")"
                ]
        )

// ---- statements ----

let rec private citation (c: Citation) : Doc =
    match c with
    | CitePattern p -> pattern p
    | CiteForall(generators, c, _) ->
        Concat
            [
                Text "FORALL "
                commas (List.map generator generators)
                Text " : "
                citation c
            ]

let private publish (p: Publish) : Doc =
    let until =
        match p.Until with
        | Some pattern' -> [ Concat [ Line; Text "UNTIL "; pattern pattern' ] ]
        | None -> []

    let citing =
        match p.Citing with
        | [] -> []
        | cites -> [ Concat [ Line; Text "CITING "; nest (commas (List.map citation cites)) ] ]

    let clauses = if p.CitingFirst then citing @ until else until @ citing

    Group(
        Concat
            [
                Text "PUBLISH [ME, "
                setExpr p.Verifiers
                auditorComma p.CommaMissing p.Auditors
                setExpr p.Auditors
                Text "] "
                expr p.Record
                nest (Concat clauses)
                Text ";"
            ]
    )

/// One simple statement may stand on the line of its braces; others have a line each.
let rec private block (opening: string) (closing: string) (statements: Statement list) : Doc =
    let isSimple (s: Statement) =
        match s.Node with
        | If _
        | MatchStatement _
        | ForEach _ -> false
        | _ -> true

    match statements with
    | [] -> Text(opening + " " + closing)
    | [ one ] when isSimple one ->
        Group(Concat [ Text opening; nest (Concat [ Line; statement one ]); Line; Text closing ])
    | _ ->
        Concat
            [
                Text opening
                nest (Concat(statements |> List.collect (fun s -> [ HardLine; statement s ])))
                HardLine
                Text closing
            ]

and private statement (s: Statement) : Doc =
    let assigned (target: Doc) (e: Expr) =
        Group(Concat [ target; Text " <- "; nest (closed e); Text ";" ])

    match s.Node with
    | LocalDeclaration(t, n, e) -> assigned (Text(typeDoc t + " " + n.Text)) e
    | Assign(n, e) -> assigned (Text n.Text) e
    | AssignAt(n, k, e) -> assigned (Concat [ Text(n.Text + "["); expr k; Text "]" ]) e
    | If(condition, yes, no) ->
        let otherwise =
            match no with
            | None -> Empty
            | Some [ { Node = If _ } as nested ] -> Concat [ Text " ELSE "; statement nested ]
            | Some statements -> Concat [ Text " ELSE "; block "{" "}" statements ]

        Concat [ Text "IF ("; nest (expr condition); Text ") "; block "{" "}" yes; otherwise ]
    | ForEach(x, set, body) ->
        Concat
            [
                Text("FOREACH (" + x.Text + " IN ")
                (if set.Node.IsSort then closed set else setExpr set)
                Text ") "
                block "{" "}" body
            ]
    | MatchStatement(subject, arms) ->
        Concat
            [
                matched subject
                Text "{"
                for head, body in arms do
                    nest (Concat [ HardLine; Text(armText head + " "); block "{" "}" body ])
                HardLine
                Text "}"
            ]
    | PublishStatement p -> publish p
    | Emit(n, args) -> Concat [ Text("EMIT " + n.Text); arguments args; Text ";" ]
    | Assert e -> Concat [ Text "ASSERT "; nest (expr e); Text ";" ]
    | Retire p -> Concat [ Text "RETIRE "; pattern p; Text ";" ]
    | Relay(relayed, targets) -> Concat [ Text "RELAY "; citation relayed; Text " TO "; setExpr targets; Text ";" ]
    | CallStatement(n, args) -> Concat [ Text n.Text; arguments args; Text ";" ]

let body = block "@@{" "@@}"

// ---- members ----

let private func (f: Function) : Doc =
    Concat
        [
            Text("FUNCTION " + typeDoc f.Result + " " + f.Name.Text)
            parameters f.Parameters
            Text " ="
            Group(nest (Concat [ Line; closed f.Body; Text ";" ]))
        ]
    |> documented f.Doc

let private delay (d: Delay) : Doc =
    match d.Times with
    | None -> Text d.Duration.Text
    | Some times -> Concat [ Text(d.Duration.Text + " * "); unaryExpr times ]

let private transition (t: Transition) : Doc =
    let first =
        [
            match t.Name with
            | Some n -> Text("TRANSITION " + n.Text)
            | None -> ()
            match t.Trigger with
            | NoTrigger -> ()
            | On(input, args) -> Text("ON " + input.Text + "(" + names args + ")")
            | When p -> Concat [ Text "WHEN "; pattern p ]
            for p in t.AndWhen do
                Concat [ Text "ANDWHEN "; pattern p ]
            for pick in t.Picks do
                Concat
                    [
                        Text("FOR " + typeDoc pick.Type + " " + pick.Name.Text + " IN ")
                        nest (setExpr pick.Source)
                    ]
            match t.Where with
            | Some e -> Concat [ Text "WHERE "; expr e ]
            | None -> ()
            match t.Timing with
            | Immediate -> ()
            | Unless(p, d) -> Concat [ Text "UNLESS "; pattern p; Text " WITHIN "; delay d ]
            | After d -> Concat [ Text "AFTER "; delay d ]
            | Every d -> Concat [ Text "EVERY "; delay d ]
            | Repeats -> Text "REPEATS"
            match t.Body with
            | Some statements -> body statements
            | None -> ()
            match t.BodyProgram with
            | Some name -> Text("BODY \"" + name + "\"")
            | None -> ()
        ]

    separated HardLine first |> documented t.Doc

let rec private member' (m: Member) : Doc =
    match m with
    | OverrideMember(inner, _) ->
        let doc, bare = Documentation.ofMember inner
        overriding doc (member' bare)
    | Deadline(isStable, n, doc, _) ->
        Text((if isStable then "STABLE " else "") + "DEADLINE " + n.Text + ";")
        |> documented doc
    | Variable(kind, t, n, e, doc, _) ->
        Group(
            Concat
                [
                    Text(Spelling.variableName kind + " " + typeDoc t + " " + n.Text + " <- ")
                    nest (expr e)
                    Text ";"
                ]
        )
        |> documented doc
    | Input(n, ps, doc, _) -> Concat [ Text("INPUT " + n.Text); parameters ps; Text ";" ] |> documented doc
    | Output(n, ps, doc, _) -> Concat [ Text("OUTPUT " + n.Text); parameters ps; Text ";" ] |> documented doc
    | Init(statements, _) -> Concat [ Text "INIT "; body statements ]
    | NodeFunction f -> func f
    | Procedure(n, ps, statements, doc, _) ->
        Concat [ Text("PROCEDURE " + n.Text); parameters ps; Text " "; body statements ]
        |> documented doc
    | TransitionMember t -> transition t
    | Gossip(records, targets, _) -> Concat [ Text("GOSSIP " + names records + " TO "); setExpr targets; Text ";" ]

/// Whether a blank line stands between two members.
let private apart (earlier: Member) (later: Member) =
    let rec tall m =
        match m with
        | OverrideMember(inner, _) -> tall inner
        | Init _
        | Procedure _
        | TransitionMember _ -> true
        | _ -> false

    let rec isFunction m =
        match m with
        | OverrideMember(inner, _) -> isFunction inner
        | NodeFunction _ -> true
        | _ -> false

    tall earlier || tall later || isFunction earlier <> isFunction later

/// The documents, each on its own line, with a blank line between two where `gap` says so.
let spaced (gap: 'a -> 'a -> bool) (show: 'a -> Doc) (items: 'a list) : Doc =
    match items with
    | [] -> Empty
    | first :: _ ->
        items
        |> List.pairwise
        |> List.collect (fun (a, b) -> [ HardLine; (if gap a b then HardLine else Empty); show b ])
        |> fun rest -> Concat(show first :: rest)

/// A transition that is only a name would take the trigger of an unnamed one after it, so it gets its empty body written out. Such
/// neighbours arise only when NODEs are merged.
let private delimited (members: Member list) : Member list =
    let close (m: Member) (later: Member list) : Member list =
        match m, later with
        | TransitionMember({
                               Trigger = NoTrigger
                               AndWhen = []
                               Picks = []
                               Where = None
                               Timing = Immediate
                           } as t),
          TransitionMember { Name = None } :: _ when t.Body.IsNone && t.BodyProgram.IsNone ->
            TransitionMember { t with Body = Some [] } :: later
        | _ -> m :: later

    List.foldBack close members []

let private node (n: NodeDeclaration) : Doc =
    let head = "NODE " + n.Role.Text + " IN " + n.Set.Text + " {"

    match n.Members with
    | [] -> Text(head + " }")
    | members ->
        Concat
            [
                Text head
                nest (Concat [ HardLine; spaced apart member' (delimited members) ])
                HardLine
                Text "}"
            ]
    |> documented n.Doc

// ---- declarations ----

/// One item of a MODEL.
let modelItem (item: ModelItem) : Doc =
    match item with
    | Bind(n, e) -> Concat [ Text(n.Text + " = "); nest (expr e); Text ";" ]
    | DefineExtern(f, ns, e) -> Concat [ Text(f.Text + "(" + names ns + ") = "); nest (expr e); Text ";" ]
    | Faulty(e, _) -> Concat [ Text "FAULTY = "; nest (expr e); Text ";" ]
    | InputAtMost(n, e, only) ->
        Concat
            [
                Text("INPUT " + n.Text + " AT MOST ")
                expr e
                match only with
                | Some principals -> Concat [ Text " FOR "; expr principals ]
                | None -> Empty
                Text ";"
            ]
    | SeqAtMost(e, _) -> Concat [ Text "SEQ AT MOST "; expr e; Text ";" ]
    | LinkAtMost(scope, e, _) ->
        Concat
            [
                Text "LINK AT MOST "
                expr e
                Text(if scope.IsPerVerifier then " PER VERIFIER;" else ";")
            ]
    | BudgetAtMost(budget, e, _) ->
        Concat
            [
                Text((Mommie.Core.Syntax.RunBudgets.row budget).Keyword + " AT MOST ")
                expr e
                Text ";"
            ]
    | StartAt(n, _) -> Text("START " + n.Text + ";")
    | Depth(e, _) -> Concat [ Text "DEPTH "; expr e; Text ";" ]
    | IntRange(e, _) -> Concat [ Text "INT "; setExpr e; Text ";" ]
    | ExternFree _ -> Text "EXTERN FREE;"
    | Timely(ns, None, _) -> Text("TIMELY " + names ns + ";")
    | Timely(ns, Some e, _) -> Concat [ Text("TIMELY " + names ns + " EXCEPT "); expr e; Text ";" ]
    | Bound(es, _) -> Concat [ Text "BOUND "; nest (Group(commas (List.map expr es))); Text ";" ]
    | Check(ns, _) -> Text("CHECK " + names ns + ";")
    | Lies(record, binder, cs, _) -> Concat [ Text("LIES " + record.Text + " " + binder.Text + " "); constraints cs ]

let private enclosed (head: string) (items: Doc list) : Doc =
    match items with
    | [] -> Text(head + " { }")
    | _ ->
        Group(
            Concat
                [
                    Text(head + " {")
                    nest (Concat [ Line; separated Line items ])
                    Line
                    Text "}"
                ]
        )

let private fault (f: Fault) : Doc =
    Concat
        [
            Text(f.Set.Text + " " + Spelling.faultName f.Kind)
            match f.AtMost with
            | Some most -> Concat [ Text " AT MOST "; weighted expr most f.Weights ]
            | None -> Empty
            Text ";"
        ]

let private extern' kind (result: TypeExpr option) (n: Name) ps : Doc =
    let word =
        match kind with
        | ExternKind.Stateful -> ""
        | ExternKind.Pure -> "PURE "
        | ExternKind.Reads -> "READS "
        | ExternKind.Restores -> "RESTORES "

    let result =
        match result with
        | Some t -> typeDoc t + " "
        | None -> ""

    Concat [ Text("EXTERN " + word + result + n.Text); parameters ps; Text ";" ]

let claim (head: string) (e: Expr) : Doc =
    Group(Concat [ Text(head + " :"); nest (Concat [ Line; formula e ]) ])

let private scenarioItem (item: ScenarioItem) : Doc =
    match item with
    | ScenarioItem.Gap -> Text "...;"
    | ScenarioItem.Expect e -> Concat [ Text "EXPECT "; nest (expr e); Text ";" ]
    | ScenarioItem.Init p -> Text(p.Text + ".INIT;")
    | ScenarioItem.Fail(kind, p) -> Text(Spelling.faultName kind + " " + p.Text + ";")
    | ScenarioItem.Fire(p, action, given, where) ->
        Concat
            [
                Text(p.Text + "." + action.Text)
                yield! Option.toList given |> List.map arguments
                for e in Option.toList where do
                    Concat [ Text " WHERE "; nest (expr e) ]
                Text ";"
            ]

let private scenario (head: string) (items: ScenarioItem list) : Doc =
    // A gap shares the line of the step that it leads to.
    let separators =
        items |> List.map (fun item -> if item.IsGap then Text " " else HardLine)

    let steps =
        List.zip (List.truncate items.Length (HardLine :: separators)) items
        |> List.collect (fun (before, item) -> [ before; scenarioItem item ])

    if items.IsEmpty then
        Text(head + " { }")
    else
        Concat [ Text(head + " {"); nest (Concat steps); HardLine; Text "}" ]

let private omission (omitted: Omission) : Doc =
    match omitted with
    | Omission.Models -> Text "MODELS"
    | Omission.Declaration n -> Text n.Text
    | Omission.Member(role, n) -> Text(role.Text + "." + n.Text)

let rec private declaration (d: Declaration) : Doc =
    match d with
    | Import(path, [], _) -> Text("IMPORT \"" + path.Text + "\";")
    | Import(path, omitted, _) ->
        Group(
            Concat
                [
                    Text("IMPORT \"" + path.Text + "\" EXCEPT")
                    nest (Concat [ Line; commas (List.map omission omitted) ])
                    Text ";"
                ]
        )
    | Override(inner, _) ->
        let doc, bare = Documentation.ofDeclaration inner
        overriding doc (declaration bare)
    | Role(t, set, parent, doc, _) ->
        let subset =
            match parent with
            | Some p -> " SUBSET OF " + p.Text
            | None -> ""

        Text("ROLE " + t.Text + " " + set.Text + subset + ";") |> documented doc
    | Const(t, n, doc, _) -> Text("CONST " + typeDoc t + " " + n.Text + ";") |> documented doc
    | Assume(e, _) -> Concat [ Text "ASSUME "; nest (expr e); Text ";" ]
    | OpaqueType(n, doc, _) -> Text("TYPE " + n.Text + ";") |> documented doc
    | Duration(n, doc, _) -> Text("DURATION " + n.Text + ";") |> documented doc
    | Link(records, isOrdered, doc, _) ->
        Text("LINK " + names records + (if isOrdered then ";" else " UNORDERED;"))
        |> documented doc
    | Faults(items, _) -> enclosed "FAULTS" (List.map fault items)
    | Enum(n, cases, doc, _) ->
        let case (label: Name, fields: Parameter list) : Doc =
            Concat [ Text label.Text; (if fields.IsEmpty then Empty else parameters fields) ]

        Group(
            Concat
                [
                    Text("ENUM " + n.Text + " {")
                    nest (Concat [ Line; commas (List.map case cases) ])
                    Line
                    Text "}"
                ]
        )
        |> documented doc
    | Extern(kind, result, n, ps, doc, _) -> extern' kind result n ps |> documented doc
    | Record(n, fields, doc, _) ->
        fields
        |> List.map (fun f -> Text(typeDoc f.Type + " " + f.Name.Text + ";"))
        |> enclosed ("RECORD " + n.Text)
        |> documented doc
    | FunctionDeclaration f -> func f
    | Node n -> node n
    | Invariant(n, e, doc, _) -> claim ("INVARIANT " + n.Text) e |> documented doc
    | Reachable(n, e, doc, _) -> claim ("REACHABLE " + n.Text) e |> documented doc
    | Property(n, fair, timely, e, doc, _) ->
        let fair = if List.isEmpty fair then "" else " FAIR " + names fair

        let timely =
            if List.isEmpty timely then
                ""
            else
                " EVENTUALLY TIMELY " + names timely

        claim ("PROPERTY " + n.Text + fair + timely) e |> documented doc
    | Scenario(n, within, steps, doc, _) ->
        scenario $"SCENARIO {n.Text} IN {within.Text}" (List.map fst steps)
        |> documented doc
    | Expectation(expected, subjects, doc, _) ->
        let ending: string =
            match expected with
            | Expected.Violated model -> $" IN {model.Text};"
            | _ -> ";"

        Group(
            Concat
                [
                    Text("EXPECT " + Expectations.word expected)
                    nest (Concat [ Line; commas (List.map (Expectations.subject >> Text) subjects) ])
                    Text ending
                ]
        )
        |> documented doc
    | Variant(n, original, items, doc, _) ->
        enclosed $"MODEL {n.Text} = {original.Text} WITH" (List.map modelItem items)
        |> documented doc
    | Model(n, items, doc, _) ->
        let head = "MODEL " + n.Text + " {"

        match items with
        | [] -> Text(head + " }")
        | _ ->
            Concat
                [
                    Text head
                    nest (Concat(items |> List.collect (fun item -> [ HardLine; modelItem item ])))
                    HardLine
                    Text "}"
                ]
        |> documented doc

/// Declarations of one group stand together; a blank line separates groups.
let rec private groupOf (d: Declaration) =
    match d with
    | Import _ -> 0
    | Override(inner, _) -> groupOf inner
    | Role _ -> 1
    | Const _
    | Assume _ -> 2
    | Faults _ -> 3
    | OpaqueType _
    | Enum _ -> 4
    | Extern _ -> 5
    | Record _
    | Link _ -> 6
    | Duration _ -> 7
    | FunctionDeclaration _ -> 8
    | Invariant _
    | Reachable _
    | Property _ -> 9
    | Expectation _ -> -1
    | Node _ -> 10
    | Scenario _
    | Variant _
    | Model _ -> 11

let private gap a b =
    groupOf a <> groupOf b || groupOf b >= 10

/// The whole program.
let program (p: Program) : Doc =
    Concat
        [
            Text((if p.IsModule then "MODULE " else "PROGRAM ") + p.Name.Text)
            HardLine
            (match p.Declarations with
             | [] -> Empty
             | ds -> Concat [ HardLine; spaced gap declaration ds; HardLine ])
        ]
