/// Known deviations: the parts of transitions in which the user allows an implementation to differ (docs/implementations.md).
module Mommie.Checking.Logs.Allowances

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics

[<RequireQualifiedAccess>]
type internal Subject =
    | Field of record: string * index: int
    /// an OUTPUT's argument, or a field of one
    | Argument of output: string * index: int * field: int option
    | Variable of string
    | Conjunct of Expr

/// One thing that a name stands for.
type internal Allowance =
    {
        /// `Transition.part`
        Name: string
        Role: string
        Transition: string
        Subject: Subject
    }

/// How often a known deviation has occurred, and what allowing it leaves unchecked.
type Deviation =
    {
        Name: string
        Count: int
        Unchecked: string
    }

let internal hasThreshold (p: Pattern) : bool =
    p.Issuer.IsAtLeast || p.Issuer.IsExactlyMany || p.Issuer.IsAllOf

let private conjunctsOf (t: Transition) : Expr list =
    List.collect Walk.conjuncts (Option.toList t.Where)

let private fieldsOf (program: Program) (node: Node) (t: Transition) : (string * Subject) list =
    List.distinct
        [
            for p in Walk.publishesIn t.Body do
                let record = program.FindRecord p.RecordType

                if record.Origin.IsDeclared && not (Links.isLinked program record.Name) then
                    for i, f in List.indexed record.Fields -> f.Name, Subject.Field(record.Name, i)
            for port in node.Outputs do
                let emits (s: Statement) : bool =
                    match s.Node with
                    | Emit(name, _) -> name = port.Name
                    | _ -> false

                if Seq.exists emits (Walk.statements t.Body) then
                    for i, parameter in List.indexed port.Parameters do
                        yield parameter.Name, Subject.Argument(port.Name, i, None)

                        match parameter.Type with
                        | TRecord record ->
                            for k, f in List.indexed (program.FieldsOf record) ->
                                f.Name, Subject.Argument(port.Name, i, Some k)
                        | _ -> ()
        ]

/// The name of a field or a conjunct also stands for the variable only if the transition assigns that. Otherwise, to allow the `commit` in a heartbeat would
/// let the heartbeat commit anything.
let private partsOf (program: Program) (node: Node) (t: Transition) : (string * Subject) list =
    let fields, assigned = fieldsOf program node t, Walk.assignedIn t.Body

    let taken = List.map fst fields @ List.map (Show.expr program) (conjunctsOf t)

    [
        yield! fields
        for v in node.Variables do
            if not v.Ghost && (assigned.Contains v.Name || not (List.contains v.Name taken)) then
                v.Name, Subject.Variable v.Name
        for conjunct in conjunctsOf t do
            match conjunct.Node with
            | CallFunction(name, _)
            | CallNodeFunction(_, name, _) -> name, Subject.Conjunct conjunct
            | _ -> ()

            Show.expr program conjunct, Subject.Conjunct conjunct
    ]

let private all (program: Program) : Allowance list =
    [
        for node in program.Nodes do
            for t in node.Transitions |> List.filter _.Passes.IsNone do
                for part, subject in partsOf program node t ->
                    {
                        Name = $"{t.Name}.{part}"
                        Role = node.Role
                        Transition = t.Name
                        Subject = subject
                    }
    ]

/// Every name that may be allowed.
let names (program: Program) : string list =
    all program |> List.map _.Name |> List.distinct

/// What the names stand for, or the error for the first that the program lacks. Spaces do not matter.
let internal resolve (program: Program) (given: string list) : Result<Allowance list, Diagnostic> =
    let known = if given.IsEmpty then [] else all program

    let meant (name: string) : Allowance list =
        known |> List.filter (fun a -> a.Name.Replace(" ", "") = name.Replace(" ", ""))

    match given |> List.tryFind (meant >> List.isEmpty) with
    | None -> Ok(List.distinct (List.collect meant given))
    | Some name ->
        let choices =
            match known |> List.filter (fun a -> a.Transition = name.Split('.')[0]) with
            | [] ->
                let transitions = known |> List.map _.Transition |> List.distinct
                $"""Write TRANSITION.PART, with one of the transitions {String.concat ", " transitions}."""
            | own -> $"""Write one of: {own |> List.map _.Name |> List.distinct |> String.concat "; "}."""

        Diagnostic.error
            "MOM8001"
            Span.none
            $"--allow '{name}' names no field, variable or conjunct of a transition of {program.Name}"
        |> Diagnostic.withMend choices
        |> Error

/// The error for the first name that the program lacks, if any.
let problem (program: Program) (given: string list) : Diagnostic option =
    match resolve program given with
    | Ok _ -> None
    | Error unknown -> Some unknown

/// The OUTPUT by which a firing tells that an allowed conjunct is false. No program can have this name.
let internal falseConjunct: string = " allowed"

/// The program without the allowed conjuncts. Its analyses must not rely on them, so they leave the guard, and the body tests them.
let internal relax (allowed: Allowance list) (program: Program) : Program =
    let relaxed (node: Node) (t: Transition) : Transition =
        let dropped =
            [
                for a in allowed do
                    match a.Subject with
                    | Subject.Conjunct e when a.Role = node.Role && a.Transition = t.Name -> e, a.Name
                    | _ -> ()
            ]

        // A conjunct may be undefined where an earlier one is false.
        let test (e: Expr, name: string) (later: Statement list) : Statement list =
            let told: Statement =
                {
                    Node = Emit(falseConjunct, [ Build.make TString (StringLiteral name) ])
                    Span = e.Span
                }

            if dropped |> List.forall (fst >> Totality.total) then
                { told with Node = If(e, [], [ told ]) } :: later
            else
                [
                    { told with
                        Node = If(e, later, [ told ])
                    }
                ]

        if dropped.IsEmpty then
            t
        else
            { t with
                Where =
                    match List.except (List.map fst dropped) (conjunctsOf t) with
                    | [] -> None
                    | kept -> Some(List.reduce (Build.test Mommie.Core.Syntax.Tree.BinaryOp.And) kept)
                Body = List.foldBack test dropped [] @ t.Body
            }

    { program with
        Nodes =
            [
                for node in program.Nodes ->
                    { node with
                        Transitions = List.map (relaxed node) node.Transitions
                    }
            ]
    }

let private unchecked (program: Program) (a: Allowance) : string =
    let node = program.FindNode a.Role

    match a.Subject with
    | Subject.Field(record, i) -> $"the field {(program.FieldsOf record)[i] |> _.Name} of {record}"
    | Subject.Argument(output, _, _) -> $"{a.Name.Substring(a.Transition.Length + 1)} in the OUTPUT {output}"
    | Subject.Conjunct e -> $"WHERE {Show.expr program e}"
    | Subject.Variable name ->
        let bypassed =
            [
                for t in node.Transitions do
                    if
                        t.Name <> a.Transition
                        && List.exists hasThreshold t.When
                        && (Walk.assignedIn t.Body).Contains name
                        && not (
                            node.Variables
                            |> List.exists (fun v -> v.Name = name && (v.Type.IsTBool || v.Type.IsTEnum || v.Type.IsTSum))
                        )
                    then
                        $", even one that needs the quorum of {t.Name}"
            ]

        $"""the value of {name} after {a.Transition}{String.concat "" bypassed}"""

/// The report's entries, in the order of the names.
let internal report (program: Program) (allowed: Allowance list) (countOf: string -> int) : Deviation list =
    [
        for name, parts in allowed |> List.groupBy _.Name ->
            {
                Name = name
                Count = countOf name
                Unchecked = parts |> List.map (unchecked program) |> List.distinct |> String.concat ", and "
            }
    ]
