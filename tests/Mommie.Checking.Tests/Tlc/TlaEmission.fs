/// Emitted TLA+: what is committed, what is refused, what is covered.
module Mommie.Checking.Tests.TlaEmission

open System
open System.IO
open Expecto
open Microsoft.FSharp.Reflection
open Mommie.Core
open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Tla
open Mommie.Testing

/// The directory of the repository.
let root =
    let rec up (directory: DirectoryInfo | null) =
        match directory with
        | null -> failwith "Mommie.sln is in no directory above the tests"
        | directory when File.Exists(Path.Combine(directory.FullName, "Mommie.sln")) -> directory.FullName
        | directory -> up directory.Parent

    up (DirectoryInfo AppContext.BaseDirectory)

/// The programs below a directory of the repository, by path.
let programsIn: string -> (string * Program) list =
    Fixture.memoize (fun (directory: string) ->
        Directory.GetFiles(Path.Combine(root, directory), "*.mommie", SearchOption.AllDirectories)
        |> Array.sortWith (fun a b -> String.CompareOrdinal(a, b))
        |> Array.map (fun path -> path, Programs.typed (ProgramFile.text path))
        |> List.ofArray)

/// Whether the quick tier compares search strategies on a program: all test cases, and the small protocols.
let isSampled (path: string) : bool =
    not (path.StartsWith(Path.Combine(root, "specs"), StringComparison.Ordinal))
    || List.contains (string (Path.GetFileNameWithoutExtension path)) [ "PrimaryBackupByzantine"; "TwoPhase" ]

let private emitted (path: string) program =
    match Mommie.Checking.Tlc.Starts.emit Threading.CancellationToken.None program [] path with
    | Ok e -> e
    | Error ds -> failtestf "%s: %A" path ds

/// Every MODEL of a file, emitted once for all tests.
let private emittedFile: string -> Emit.Emitted =
    Fixture.memoize (fun (path: string) -> emitted path (Programs.typed (ProgramFile.text path)))

let private codes (ds: Diagnostic list) = ds |> List.map _.Code |> List.distinct

let private counting (declarations: string) (where: string) (model: string) =
    Programs.program
        ""
        declarations
        ("  VAR Int n <- 0;\n  TRANSITION Up WHERE n == 0"
         + where
         + " @@{ n <- n + 1; @@}")
        "FORALL r IN R : r.n <= 1"
        model

/// Every case of every union that a program is made of and that can stand in an emitted module.
let rec private casesOf (t: Type) : (string * string) list =
    FSharpType.GetUnionCases t
    |> Array.map (fun c -> t.Name, c.Name)
    |> List.ofArray

let private caseReader: Type -> obj -> string =
    Fixture.memoize (fun (t: Type) ->
        let tag = FSharpValue.PreComputeUnionTagReader t
        let names = FSharpType.GetUnionCases t |> Array.map _.Name
        fun (value: obj) -> names[tag value])

let private caseOf (t: Type) (value: obj) = t.Name, caseReader t value

/// Reflecting on a type costs far more than reading its fields, so it is done once.
let private fieldReader: Type -> obj -> objnull array =
    Fixture.memoize (fun (t: Type) ->
        let read (fields: System.Reflection.PropertyInfo array) (value: obj) : objnull array =
            fields |> Array.map (fun field -> field.GetValue value)

        if FSharpType.IsUnion t then
            let cases = FSharpType.GetUnionCases t
            let tag = FSharpValue.PreComputeUnionTagReader cases[0].DeclaringType
            let fields = cases |> Array.map _.GetFields()
            fun (value: obj) -> read fields[tag value] value
        elif FSharpType.IsRecord t then
            read (FSharpType.GetRecordFields t)
        elif FSharpType.IsTuple t then
            fun value -> FSharpValue.GetTupleFields value
        else
            fun _ -> [||])

/// The parts of a program, found by reflection, so that no walk of ours can forget one.
let rec private parts (value: obj | null) : obj seq =
    seq {
        match value with
        | null -> ()
        | :? string -> ()
        | value ->
            yield value

            for field in fieldReader (value.GetType()) value do
                yield! parts field
    }

[<Tests>]
let tests =
    testList
        "emission of TLA+"
        [
            testIn Tier.long "every construct of the language is in an emitted program" {
                let unions =
                    [
                        typeof<ExprNode>
                        typeof<StatementNode>
                        typeof<IssuerSlot>
                        typeof<VerifierSlot>
                        typeof<AuditorSlot>
                        typeof<FieldConstraint>
                        typeof<Qualifier>
                        typeof<Model.Types.Type>
                        typeof<Syntax.Tree.BinaryOp>
                        typeof<Syntax.Tree.Builtin>
                        typeof<Syntax.Tree.ExternKind>
                    ]

                let found =
                    List.collect programsIn [ "tests/cases/semantics"; "tests/cases/tlc/constructs"; "specs" ]
                    |> Seq.collect (fun (path, program) ->
                        emittedFile path |> ignore

                        parts (box program)
                        |> Seq.collect (fun part ->
                            let t = part.GetType()

                            unions
                            |> Seq.filter (fun u -> u.IsAssignableFrom t)
                            |> Seq.map (fun u -> caseOf u part)))
                    |> Set.ofSeq

                // Temporal formulas are tried in TlcLiveness. TPart is the type of binders, TBottom of `{}`.
                // Only a proof file adds annotations, and only a plan adds Parts and Universe.
                let refused =
                    set
                        [
                            "ExprNode", "Always"
                            "ExprNode", "Eventually"
                            "ExprNode", "LeadsTo"
                            "BinaryOp", "LeadsTo"
                            "StatementNode", "Annotation"
                            "Builtin", "Parts"
                            "Builtin", "Universe"
                        ]

                let missing =
                    unions
                    |> List.collect casesOf
                    |> List.filter (fun c -> not (found.Contains c) && not (refused.Contains c))

                Expect.equal missing [] "constructs that no emitted program has"
            }

            test "a temporal property has a module of its own" {
                let text =
                    (counting "" "" "R = {a};")
                        .Replace("MODEL m", "PROPERTY Done : FORALL r IN R : EVENTUALLY r.n == 1\nMODEL m")

                let e = emitted "t.mommie" (Programs.typed text)
                Expect.equal (codes e.Remarks) [] "nothing is left out"

                Expect.equal
                    (e.Files |> List.map fst)
                    [
                        "T.tla"
                        "MCT_m.tla"
                        "MCT_m.cfg"
                        "T_Done.tla"
                        "MCT_m_Done.tla"
                        "MCT_m_Done.cfg"
                    ]
                    "the invariant, then the property"

                let text name =
                    e.Files |> List.find (fun (n, _) -> n = name) |> snd

                Expect.isFalse ((text "T.tla").Contains "Done") "the module for invariants knows nothing of it"
                Expect.stringContains (text "T_Done.tla") "Done == \\A r \\in R : <>(n[r] = 1)" "the formula"
                Expect.stringContains (text "T_Done.tla") "Spec == Init /\\ [][Next]_vars /\\ Fair_Up" "fairness"
                Expect.stringContains (text "MCT_m_Done.cfg") "PROPERTY MC_Done\n" "what TLC checks"
                Expect.isFalse ((text "MCT_m_Done.cfg").Contains "INVARIANT") "and nothing else"
            }

            test "a MODEL of temporal properties alone gives a module for its ASSERTs too" {
                let text =
                    (counting "" "" "R = {a}; CHECK Done;")
                        .Replace("MODEL m", "PROPERTY Done : FORALL r IN R : EVENTUALLY r.n == 1\nMODEL m")

                let e = emitted "t.mommie" (Programs.typed text)

                Expect.equal
                    (e.Files |> List.map fst)
                    [
                        "T.tla"
                        "MCT_m.tla"
                        "MCT_m.cfg"
                        "T_Done.tla"
                        "MCT_m_Done.tla"
                        "MCT_m_Done.cfg"
                    ]
                    "the safety machine, then the property"
            }

            test "a temporal formula over a set that depends on who is faulty is left out, and said to be" {
                let text set =
                    (counting "" "" "R = {a, b}; CHECK Done;")
                        .Replace("ROLE Replica R;", "ROLE Replica R; FAULTS { R BYZANTINE AT MOST 1; }")
                        .Replace(
                            "MODEL m",
                            $"PROPERTY Done : FORALL k IN {set}, r IN HONEST(R) : EVENTUALLY r.n == k\nMODEL m"
                        )

                let e = emitted "t.mommie" (Programs.typed (text "{ COUNT(HONEST(R)) }"))
                Expect.equal (codes e.Remarks) [ "MOM5001" ] "the warning"
                Expect.isEmpty (e.Models |> List.filter _.Plan.Live.IsSome) "no module claims the property"
                let e = emitted "t.mommie" (Programs.typed (text "{ COUNT(R) }"))

                Expect.stringContains
                    (Map.ofList e.Files |> Map.find "T_Done.tla")
                    "\\A k \\in {Cardinality(R)} : \\A r \\in R : r \\notin byz => (<>(r \\notin byz => n[r] = k))"
                    "HONEST is a condition on each principal"
            }

            test "READS with a chosen result inside an expression is refused" {
                let text model =
                    Programs.program
                        ""
                        "EXTERN READS Int size();"
                        "  VAR Int n <- 0;\n  TRANSITION Up WHERE n == 0 @@{ n <- size() + 1; @@}"
                        "FORALL r IN R : r.n <= 2"
                        model

                match Emit.emit (Programs.typed (text "R = {a};")) [] "t.mommie" with
                | Ok _ -> failtest "emitted"
                | Error ds -> Expect.equal (codes ds) [ "MOM5002" ] "refused"

                Expect.isOk
                    (Emit.emit (Programs.typed (text "R = {a}; size() = 1;")) [] "t.mommie")
                    "defined by the MODEL it has one value"
            }

            test "a PURE EXTERN that nobody calls has neither answers nor an operator that would need them" {
                let text declared model =
                    emitted "t.mommie" (Programs.typed (counting declared "" model))

                for declared, model in
                    [
                        "EXTERN PURE Bool g(Int i);", "R = {a};"
                        "TYPE V;\nEXTERN PURE V g(Int i);", "R = {a}; V = {v};"
                    ] do
                    let e = text declared model
                    Expect.isFalse (e.Files |> List.exists (fun (_, t) -> t.Contains "oracle_g")) declared
            }

            test "a MODEL that is not there is refused" {
                match Emit.emit (Programs.typed (counting "" "" "R = {a};")) [ "large" ] "t.mommie" with
                | Ok _ -> failtest "emitted"
                | Error ds ->
                    Expect.equal (codes ds) [ "MOM5003" ] "refused"
                    Expect.equal ds.Head.Mend (Some "It has m.") "says which there are"
            }

            testIn Tier.long "the module of a program does not depend on the MODELs asked for" {
                for path, program in programsIn "specs" do
                    let all = emittedFile path

                    for m in program.Models do
                        match
                            Mommie.Checking.Tlc.Starts.emit Threading.CancellationToken.None program [ m.Name ] path
                        with
                        | Ok one ->
                            for file in one.Files do
                                Expect.contains all.Files file (fst file)
                        | Error ds -> failtestf "%A" ds
            }

            test "an operator that only an ASSUME uses is defined before it" {
                let program = Programs.typed (counting "ASSUME MIN({1, 2}) == 1;" "" "R = {a};")
                let files = Map (emitted "t.mommie" program).Files
                Expect.isMatch files["T.tla"] @"(?s)\nMin\(\w+\) ==.*\nASSUME[^\n]*Min\(" "Min"
            }

            test "definitions say where they come from" {
                let e = emitted "dir/t.mommie" (Programs.typed (counting "" "" "R = {a};"))
                let text = e.Files |> List.find (fun (n, _) -> n = "T.tla") |> snd

                Expect.stringContains
                    text
                    "Up(self) == n[self] = 0 /\\ n' = [n EXCEPT ![self] = @ + 1]  \\* t.mommie:8"
                    "a transition"

                Expect.isFalse (text.Contains '\r') "line ends"
            }

            testIn Tier.long "the plan that a module is made of is that of docs/internals/semantics.md" {
                for path, program in programsIn "specs" do
                    for m in (emittedFile path).Models |> List.filter _.Plan.Live.IsNone do
                        let plan =
                            Plans.safety
                                Plan.allReductions
                                program
                                (program.Models |> List.find (fun x -> x.Name = m.Model))

                        Expect.equal plan.Published m.Plan.Published "published"
                        Expect.equal plan.Crashes m.Plan.Crashes "crashes"
                        Expect.equal (plan.Nodes |> List.map _.Tracked) (m.Plan.Nodes |> List.map _.Tracked) "tracked"
            }
        ]
