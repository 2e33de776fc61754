/// An imported name means what it does in its own file, or a warning says otherwise.
module Mommie.Core.Tests.CaptureTests

open Expecto
open Mommie.Core.Text
open Mommie.Core.Syntax
open Mommie.Core.Syntax.Importing
open Mommie.Core.Typing

let private parse (path: string) (text: string) : Tree.Program =
    match Parser.parseProgram path text with
    | Some tree, _ -> tree
    | None, diagnostics -> failtest $"{path}: {List.map Cases.line diagnostics}"

/// The typed program of the file "main", and the files of each warning and of its related place.
let private check (files: (string * string) list) : Mommie.Core.Model.Tree.Program option * (string * string) list =
    let trees = Map [ for path, text in files -> path, parse path text ]

    let resolve: Imports.Resolver =
        fun _ path ->
            Ok
                {
                    Path = path
                    Tree = Some trees[path]
                    Problems = []
                }

    let part (path: string) : Tree.Program option =
        Some (Imports.combine resolve path trees[path]).Whole

    let typed, found = Typing.checkCombined part (part "main").Value

    typed,
    [
        for d in found do
            if d.Code = "MOM2909" then
                d.Span.File, d.Related.Head.Span.File
    ]

let private gives (name: string) (files: (string * string) list) (expected: (string * string) list) : Test =
    test name { Expect.equal (snd (check files)) expected "the warnings" }

let private voting: string =
    "ROLE Peer P; RECORD Vote { Int n; } NODE Peer IN P { INIT @@{ PUBLISH [ME, P, NOONE] Vote(1); @@} }\n"

let private issuer: string = "INVARIANT I : FORALL [x, _, _] Vote v : v.n > 0\n"

let private lib (text: string) : string * string = "lib", $"PROGRAM Lib\n{voting}{text}"

let private main (text: string) : string * string =
    "main", $"PROGRAM Main\nIMPORT \"lib\"{text}"

let private byMain: (string * string) list = [ "main", "lib" ]

let private collecting: string =
    "NODE Peer IN P { TRANSITION T WHEN [q P >= 1, ME, NOONE] Vote(*x) @@{ @@} }"

let private declarations: Test list =
    [
        for declaration in
            [
                "CONST Peer x;"
                "ROLE x X;"
                "ROLE Other x;"
                "TYPE x;"
                "DURATION x;"
                "ENUM E { x }"
                "RECORD x { }"
                "EXTERN Int x();"
                "FUNCTION Int x() = 1;"
            ] do
            gives declaration [ lib issuer; main $"; {declaration}" ] byMain

        for declaration in [ "VAR MAP<Peer, Int> x <- MAP{};"; "INPUT x();"; "OUTPUT x();"; "DEADLINE x;" ] do
            gives declaration [ lib collecting; main $"; NODE Peer IN P {{ {declaration} }}" ] byMain
    ]

let private places: Test list =
    [
        gives "a verifier" [ lib "REACHABLE R : EXISTS [_, x, _] Vote v : TRUE"; main "; CONST Peer x;" ] byMain
        gives "a map" [ lib collecting; main "; CONST MAP<Peer, Int> x;" ] byMain
        gives
            "a built-in function"
            [
                lib "ASSUME GET(MAP{1: 2}, 1, 0) > 0;"
                main "; FUNCTION Int GET(MAP<Int, Int> m, Int k, Int d) = d;"
            ]
            byMain
        gives
            "a principal of an overriding MODEL"
            [
                lib "MODEL m { P = { a }; } SCENARIO s IN m { EXPECT EXISTS [x, _, _] Vote v : TRUE; }"
                main "; OVERRIDE MODEL m { P = { a, x }; }"
            ]
            byMain
    ]

let private files: Test list =
    let middle (text: string) : string * string = "middle", $"MODULE Middle\n{text}"

    let top (text: string) : string * string =
        "main", $"PROGRAM Main\nIMPORT \"middle\";{text}"

    let declaring = lib $"CONST Peer x; {issuer}"

    let expecting (text: string) : (string * string) list =
        [ "lib", $"MODULE Lib\n{issuer}{text}"; main $"; {voting} CONST Peer x;" ]

    [
        gives "through a chain" [ lib issuer; middle "IMPORT \"lib\";"; top "CONST Peer x;" ] byMain
        gives "in a chain" [ lib issuer; middle "IMPORT \"lib\"; CONST Peer x;"; top "" ] [ "middle", "lib" ]
        gives "by another import" [ lib issuer; middle "CONST Peer x;"; top "IMPORT \"lib\";" ] [ "middle", "lib" ]
        gives "by an overriding ENUM" [ lib $"ENUM E {{ y }} {issuer}"; main "; OVERRIDE ENUM E { y, x }" ] byMain
        gives "by leaving a declaration out" [ declaring; main " EXCEPT x;" ] [ "lib", "lib" ]
        gives "in a MODULE" (expecting "") byMain
        gives
            "in a MODULE that takes the record from its importer"
            [
                "lib", "MODULE Lib\n" + collecting.Replace("@@{", "WHERE DOMAIN(x) == q @@{")
                main $"; {voting} CONST MAP<Peer, Int> x;"
            ]
            byMain
        gives "not if the MODULE needs the name" (expecting "ASSUME x IN P;") []
        gives "not by an OVERRIDE" [ declaring; main "; OVERRIDE CONST Peer x;" ] []
        gives "not by a replacement" [ declaring; main " EXCEPT x; CONST Peer x;" ] []
        gives "not in text that is left out" [ lib issuer; main " EXCEPT I; CONST Peer x;" ] []
        gives "not by what a file imports" [ lib "CONST Peer x;"; middle $"IMPORT \"lib\"; {issuer}"; top "" ] []
    ]

/// A MODULE declares the map, and takes the record type from its importer.
let private unknownRecords: Test list =
    [
        for pattern in [ "Vote(*x)"; "Vote {{ n == *x; }}" ] do
            let declaring: string * string =
                "lib",
                "MODULE Lib\nCONST MAP<Peer, Int> x;\n"
                + collecting.Replace("Vote(*x)", pattern)

            gives $"{pattern} is released by an EXCEPT" [ declaring; main $" EXCEPT x; {voting}" ] [ "lib", "lib" ]

            gives
                $"{pattern} is not captured by an OVERRIDE"
                [ declaring; main $"; {voting} OVERRIDE CONST MAP<Peer, Int> x;" ]
                []
    ]

let private proofs: Test =
    test "a proof file's names do not reach the program's text" {
        let text =
            $"PROGRAM Lib\n{voting}{issuer}"
                .Replace("@@} }", "@@} TRANSITION T WHEN [q P >= 1, ME, NOONE] Vote(*x) @@{ @@} }")

        let written = parse "lib" text
        let program = (fst (Typing.check written)).Value

        for ghost in
            [
                "GHOST VAR MAP<Peer, Int> x <- MAP{};"
                "NODE Peer { GHOST VAR MAP<Peer, Int> x <- MAP{}; }"
                "DEFINE x() = TRUE;"
            ] do
            let proof = (fst (Parser.parseProof "proof" $"PROOF OF Lib\n{ghost}")).Value
            let combined = (fst (ProofFiles.check written program proof)).Value
            Expect.equal combined.Properties.Head.Formula program.Properties.Head.Formula ghost
            Expect.equal combined.Nodes.Head.Transitions.Head.When program.Nodes.Head.Transitions.Head.When ghost
    }

[<Tests>]
let tests: Test =
    testList
        "captured names"
        [
            testList "declarations" declarations
            testList "places" places
            testList "files" files
            testList "unknown records" unknownRecords
            proofs
        ]
