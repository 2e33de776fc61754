/// A typed program as source text, for the rewrites and the shrinker.
module Mommie.Testing.Random.Source

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics

let private commas (items: string list) : string = String.concat ", " items

/// Whether the type is that of a binder of `(A | B)`, or contains it. Such a type has no name in a program.
let private isView (program: Program) (t: Types.Type) : bool =
    program.Records
    |> List.exists (fun r -> r.Origin.IsUnion && (Types.show t).Contains r.Name)

let private declared (b: Binder) : string = $"{Types.show b.Type} {b.Name}"

let private signature (name: string) (parameters: Binder list) : string =
    $"{name}({commas (List.map declared parameters)})"

/// Parenthesised unless that is plainly needless.
let private operand (program: Program) (e: Expr) : string =
    if (Walk.children e).IsEmpty then
        Show.expr program e
    else
        $"({Show.expr program e})"

let rec private citation (program: Program) (c: Citation) : string =
    match c with
    | CitePattern p -> Show.pattern program p
    | CiteForall(generators, inner) ->
        let ranges =
            [ for g in generators -> $"{g.Binder.Name} IN {operand program g.Source}" ]

        $"FORALL {commas ranges} : {citation program inner}"

let private publish (program: Program) (p: Publish) : string =
    [
        $"PUBLISH [ME, {Show.expr program p.Verifiers}, {Show.expr program p.Auditors}] {Show.expr program p.Record}"
        for until in Option.toList p.Until do
            $"UNTIL {Show.pattern program until}"
        if not p.Citing.IsEmpty then
            $"CITING {commas (List.map (citation program) p.Citing)}"
    ]
    |> String.concat " "

/// An arm of a MATCH in a body: its case, or None for ELSE; the names of fields, by index; and its statements.
type private BodyArm = string option * Map<int, string> * Statement list

let rec private armOf (subject: Expr) ((label, names, body): BodyArm) : BodyArm =
    match body with
    | {
          Node = LocalValue(name,
                            {
                                Node = BuiltinCall(Builtin.CaseField(case, i), [ read ])
                            })
      } :: rest when read = subject -> armOf subject (Some case, names.Add(i, name.Name), rest)
    | _ -> label, names, body

/// The arms that a chain of IFs stands for. The IFs of one MATCH share its span, which tells them from those of a MATCH in its last arm.
let private armsOf (subject: Expr) (whole: Statement list) : BodyArm list =
    let rec from (body: Statement list) : BodyArm list =
        match body with
        | [ {
                Node = If(Cases.Test(tested, label), yes, no)
            } as s ] when tested = subject && Span.same s.Span whole.Head.Span ->
            armOf subject (Some label, Map.empty, yes) :: from no
        | _ -> [ armOf subject (None, Map.empty, body) ]

    from whole

/// Whether an IF can only have been written as a MATCH, since it tells a case with fields.
let private isMatch (program: Program) (subject: Expr) (s: Statement) : bool =
    armsOf subject [ s ]
    |> List.choose (fun (label, _, _) -> Option.bind program.TryFindCase label)
    |> List.exists (fun case -> not case.Payload.IsEmpty)

let rec private block (program: Program) (body: Statement list) : string =
    let rec texts (statements: Statement list) : string list =
        match statements with
        | { Node = LocalValue(name, value) } :: rest when Cases.isSubject name ->
            match rest with
            | {
                  Node = If({ Node = BoolLiteral true }, only, [])
              } :: later -> matching program value (Build.local name) only :: texts later
            | { Node = If _ } as chain :: later -> matching program value (Build.local name) [ chain ] :: texts later
            // The shrinker has removed the arms.
            | _ -> texts rest
        | s :: rest -> statement program s :: texts rest
        | [] -> []

    String.concat " " (texts body)

/// The MATCH on `written`, which its tests and fields call `subject`.
and private matching (program: Program) (written: Expr) (subject: Expr) (body: Statement list) : string =
    let arm ((label, names, statements): BodyArm) : string =
        let head =
            match label with
            | Some case when not names.IsEmpty ->
                let fields = (Cases.find subject.Type case).Payload
                $"""{case}({fields |> List.mapi (fun i _ -> defaultArg (names.TryFind i) "_") |> commas})"""
            | _ -> defaultArg label "ELSE"

        $"{head} {{ {block program statements} }}"

    let arms = armsOf subject body |> List.map arm
    $"""MATCH {operand program written} {{ {String.concat " " arms} }}"""

and private statement (program: Program) (s: Statement) : string =
    let show = Show.expr program

    let apply (name: string) (arguments: Expr list) : string =
        $"{name}({commas (List.map show arguments)})"

    match s.Node with
    | LocalValue(b, e) -> $"{declared b} <- {show e};"
    | LocalExtern(b, f, arguments) -> $"{declared b} <- {apply f arguments};"
    | CallExtern(f, arguments) -> $"{apply f arguments};"
    | Assign(x, e) -> $"{x} <- {show e};"
    | AssignAt(x, key, e) -> $"{x}[{show key}] <- {show e};"
    | If(Cases.Test(subject, _), _, _) when isMatch program subject s -> matching program subject subject [ s ]
    | If(c, a, []) -> $"IF ({show c}) {{ {block program a} }}"
    | If(c, a, b) -> $"IF ({show c}) {{ {block program a} }} ELSE {{ {block program b} }}"
    | ForEach(b, source, inner) -> $"FOREACH ({b.Name} IN {operand program source}) {{ {block program inner} }}"
    | PublishStatement p -> publish program p + ";"
    | Emit(output, arguments) -> $"EMIT {apply output arguments};"
    | Annotation _ -> invalidArg (nameof s) "only a proof file adds annotations"
    | Assert e -> $"ASSERT {show e};"
    | Retire p -> $"RETIRE {Show.pattern program p};"

let private clauses (program: Program) (t: Transition) : string list =
    let duration (d: Delay) : string =
        d.Duration + (d.Times |> Option.fold (fun _ e -> " * " + operand program e) "")

    [
        for input, arguments in Option.toList t.On do
            $"ON {input}({commas (List.map (fun (b: Binder) -> b.Name) arguments)})"
        for i, p in List.indexed t.When do
            (if i = 0 && t.On.IsNone then "WHEN " else "ANDWHEN ") + Show.pattern program p
        for g in t.Picks do
            $"FOR {declared g.Binder} IN {operand program g.Source}"
        for e in Option.toList t.Where do
            $"WHERE {Show.expr program e}"
        match t.Unless, t.Delay with
        | Some p, Some d -> $"UNLESS {Show.pattern program p} WITHIN {duration d}"
        | _, Some d -> (if d.IsPeriodic then "EVERY " else "AFTER ") + duration d
        | _, None when t.Recurrence.IsRepeats -> "REPEATS"
        | _, None -> ()
    ]

/// The transition, with its body moved to a PROCEDURE if asked and if the types of its names can be written.
let private transition (program: Program) (extracts: bool) (t: Transition) : string list =
    let head = String.concat " " ($"  TRANSITION {t.Name}" :: clauses program t)

    let names =
        instanceBinders t @ List.collect patternBinders t.When |> List.distinctBy _.Name

    if
        extracts
        && not (names |> List.exists (fun b -> b.Type.IsTPart || isView program b.Type))
    then
        [
            $"""  PROCEDURE {signature ("body" + t.Name) names} @@{{ {block program t.Body} @@}}"""
            $"{head} @@{{ body{t.Name}({commas (List.map (fun (b: Binder) -> b.Name) names)}); @@}}"
        ]
    else
        [ $"{head} @@{{ {block program t.Body} @@}}" ]

let private func (program: Program) (f: Function) : string =
    $"FUNCTION {Types.show f.Result} {signature f.Name f.Parameters} = {Show.expr program f.Body};"

let private setOf (program: Program) (role: string) : string =
    (program.Roles |> List.find (fun r -> r.Name = role)).Set

let private node (program: Program) (extracts: bool) (n: Node) : string list =
    [
        yield $"NODE {n.Role} IN {setOf program n.Role} {{"
        for v in n.Variables do
            let kind =
                if v.Ghost then "GHOST "
                elif v.Stable then "STABLE "
                else ""

            if (Deadlines.tryFind program n.Role v.Name).IsSome then
                yield $"  {kind}DEADLINE {v.Name};"
            else
                yield $"  {kind}VAR {Types.show v.Type} {v.Name} <- {Show.expr program v.Initial};"
        for port in n.Inputs -> $"  INPUT {signature port.Name port.Parameters};"
        for port in n.Outputs -> $"  OUTPUT {signature port.Name port.Parameters};"
        for f in n.Functions -> "  " + func program f
        for body in Option.toList n.Init -> $"  INIT @@{{ {block program body} @@}}"
        yield! List.collect (transition program extracts) n.Transitions
        yield "}"
    ]

let private property (program: Program) (p: Property) : string =
    [
        (if p.IsInvariant then "INVARIANT " else "PROPERTY ") + p.Name
        if not p.Fair.IsEmpty then
            "FAIR " + commas p.Fair
        if not p.Timely.IsEmpty then
            "EVENTUALLY TIMELY " + commas p.Timely
        ": " + Show.expr program p.Formula
    ]
    |> String.concat " "

let private model (program: Program) (m: Model) : string =
    let show = Show.expr program

    [
        for role, members in m.Principals -> $"{setOf program role} = {{ {commas members} }};"
        for name, values in m.Carriers -> $"{name} = {{ {commas values} }};"
        for name, e in m.Constants -> $"{name} = {show e};"
        for e in Option.toList m.Faulty -> $"FAULTY = {show e};"
        yield $"INT {show m.Ints};"
        for _, input, e in List.distinctBy (fun (_, input, _) -> input) m.Inputs -> $"INPUT {input} AT MOST {show e};"
        for input, only, e in m.InputsOf -> $"INPUT {input} AT MOST {show e} FOR {show only};"
        for e in Option.toList m.Longest -> $"SEQ AT MOST {show e};"
        for o in Option.toList m.Opening -> $"START {o.Scenario.Title};"
        for KeyValue(budget, e) in m.Budgets -> Mommie.Core.Syntax.RunBudgets.item budget (show e)
        for e in Option.toList m.Deepest -> $"DEPTH {show e};"
        for e in List.distinct (List.map snd m.Bounds) @ m.GlobalBounds do
            match Links.limitIn { m with GlobalBounds = [ e ] } with
            | Some(scope, most) ->
                yield $"""LINK AT MOST {show most}{(if scope.IsPerVerifier then " PER VERIFIER" else "")};"""
            | None -> yield $"BOUND {show e};"
        for l in m.Lies do
            let conditions =
                l.Conditions |> List.map (fun e -> $"WHERE {show e};") |> String.concat " "

            yield $"LIES {l.Record} {l.Binder.Name} {{{{ {conditions} }}}}"
        for d in m.Externs -> $"{d.Name}({commas (List.map (fun (b: Binder) -> b.Name) d.Parameters)}) = {show d.Body};"
        if m.ExternFree then
            yield "EXTERN FREE;"
        for t in Option.toList m.Timely do
            yield $"""TIMELY {commas t.Durations}{(if t.Except > 0L then $" EXCEPT {t.Except}" else "")};"""
    ]
    |> String.concat " "
    |> sprintf "MODEL %s { %s }" m.Name

let private externOf (e: Extern) : string =
    let kind =
        match e.Kind with
        | ExternKind.Stateful -> ""
        | ExternKind.Reads -> "READS "
        | ExternKind.Restores -> "RESTORES"
        | ExternKind.Pure -> "PURE "

    $"""EXTERN {kind}{e.Result |> Option.fold (fun _ t -> Types.show t) ""} {signature e.Name e.Parameters};"""

let private fault (program: Program) (f: Fault) : string =
    let most =
        match f.ByWeight, f.AtMost with
        | Some bound, _ -> $" AT MOST {Show.expr program bound.Most} BY {Show.expr program bound.Weights}"
        | None, Some e -> $" AT MOST {Show.expr program e}"
        | None, None -> ""

    $"""{setOf program f.Role} {Mommie.Core.Syntax.Spelling.faultName f.Kind}{most};"""

let private scenario (program: Program) (s: Scenario) : string =
    let step (s: ScenarioStep) : string =
        match s with
        | ScenarioStep.Gap -> "...;"
        | ScenarioStep.Expect e -> $"EXPECT {Show.expr program e};"
        | ScenarioStep.Take cues ->
            let where =
                cues.Head.Guard |> Option.fold (fun _ e -> " WHERE " + Show.expr program e) ""

            match cues.Head.Deed with
            | Deed.Fire(_, name) -> $"{cues.Head.Actor}.{name}{where};"
            | Deed.Init _ -> $"{cues.Head.Actor}.INIT;"
            | Deed.Fail kind -> $"{Mommie.Core.Syntax.Spelling.faultName kind} {cues.Head.Actor};"

    $"""SCENARIO {s.Title} IN {s.RunsIn} {{ {s.Outline |> List.map (fst >> step) |> String.concat " "} }}"""

/// Whether the type checker has added this assumption about weights. All its parts are then at the name after BY.
let private isImplicit (assumption: Expr) : bool =
    assumption
    |> Walk.exists (fun part -> part.Node.IsConstant && part.Type.IsTMap && Span.same part.Span assumption.Span)

/// The program without the enums of its views, and without the assumptions that the type checker adds.
let private withoutImplicit (program: Program) : Program =
    let kinds =
        [ for _, original in Views.ofProgram program -> original.ViewedKind.Type ]

    { program with
        Enums =
            program.Enums
            |> List.filter (fun e -> not (List.contains (Types.TEnum e.Name) kinds))
        Assumptions = program.Assumptions |> List.filter (isImplicit >> not)
    }

/// The program without what the type checker derives from its DEADLINEs. A test becomes a call of PASSED, and a setting names its
/// DURATION, so the result can only be printed.
let private withWrittenDeadlines (states: Enum) (program: Program) : Program =
    let test (e: Expr) : Expr =
        match e.Node with
        | Binary(BinaryOp.Equal, deadline, { Node = EnumMember(name, _) }) when name = states.Name ->
            { e with
                Node = CallFunction("PASSED", [ deadline ])
            }
        | _ -> e

    let durations =
        program.Clock.Deadlines
        |> List.collect _.Settings
        |> List.map (fun (d, state) -> state, d)
        |> Map

    let setting (s: Statement) : Statement list =
        match s.Node with
        | Assign(deadline, ({ Node = EnumMember(name, state) } as value)) when
            name = states.Name && durations.ContainsKey state
            ->
            [
                { s with
                    Node =
                        Assign(
                            deadline,
                            { value with
                                Node = Constant durations[state]
                            }
                        )
                }
            ]
        | _ -> [ s ]

    Editing.program
        { Editing.keep with
            Expr = test
            Statement = setting
            Transition = fun t -> if t.Passes.IsSome then [] else [ t ]
        }
        { program with
            Enums = program.Enums |> List.filter (fun e -> e.Name <> states.Name)
        }

/// Whether the printed program can be read again. The carrier of a relay may hold the state of a deadline or a view, whose types have
/// no name.
let isReadable (program: Program) : bool =
    let isUnnamed (t: Types.Type) : bool =
        isView program t
        || program.Clock.States
           |> Option.exists (fun states -> t = Types.TEnum states.Name)

    program.Records
    |> List.filter _.Origin.IsCarrier
    |> List.forall (_.Fields >> List.forall (fun field -> not (isUnnamed field.Type)))

/// The declaration of an ENUM.
let enumeration (name: string) (cases: Types.Case list) : string =
    let written (case: Types.Case) : string =
        match [ for field, t in case.Payload -> $"{Types.show t} {field}" ] with
        | [] -> case.Label
        | fields -> $"{case.Label}({commas fields})"

    $"ENUM {name} {{ {commas (List.map written cases)} }}"

let private write (extracts: bool) (typed: Program) : string =
    let program =
        Option.foldBack withWrittenDeadlines typed.Clock.States (withoutImplicit typed)

    [
        yield $"PROGRAM {program.Name}"
        for r in program.Roles do
            yield $"""ROLE {r.Name} {r.Set}{r.Parent |> Option.fold (fun _ p -> " SUBSET OF " + setOf program p) ""};"""
        for c in program.Constants -> $"CONST {Types.show c.Type} {c.Name};"
        for e in program.Assumptions -> $"ASSUME {Show.expr program e};"
        if not (program.Faults @ program.Restarts).IsEmpty then
            yield
                $"""FAULTS {{ {program.Faults @ program.Restarts
                               |> List.map (fault program)
                               |> String.concat " "} }}"""
        for name in program.OpaqueTypes -> $"TYPE {name};"
        for e in program.Enums ->
            if e.Cases.IsEmpty then
                $"ENUM {e.Name} {{ {commas e.Members} }}"
            else
                enumeration e.Name e.Cases
        for name in program.Durations -> $"DURATION {name};"
        for o in program.Clock.Assumed -> $"ASSUME {o.Shorter} < {o.Longer};"
        yield! List.map externOf program.Externs
        for r in program.Records |> List.filter (fun r -> not r.Origin.IsUnion) do
            yield $"""RECORD {r.Name} {{ {r.Fields |> List.map (fun f -> declared f + "; ") |> String.concat ""}}}"""
        for link in program.Links -> $"""LINK {commas link.Carries}{(if link.IsOrdered then "" else " UNORDERED")};"""
        yield! List.map (func program) program.Functions
        yield! List.collect (node program extracts) program.Nodes
        yield! List.map (property program) program.Properties
        for r in program.Reachables -> $"REACHABLE {r.Name} : {Show.expr program r.Condition}"
        yield! List.map (model program) program.Models
        for o in List.choose _.Opening program.Models -> scenario program o.Scenario
    ]
    |> String.concat "\n"

/// The text of a program. Its PROCEDUREs are inlined, and its MODELs check every property. RELAY and GOSSIP appear as
/// the records and statements that they stand for.
let print (program: Program) : string = write false program

/// The same with the bodies of transitions as PROCEDUREs.
let printWithProcedures (program: Program) : string = write true program
