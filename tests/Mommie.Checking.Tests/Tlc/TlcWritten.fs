/// TLC on small programs with strings, names and constants that it reads in a way of its own: the verdict is the embedded checker's, and a run is told.
module Mommie.Checking.Tests.TlcWritten

open System
open System.Diagnostics
open System.IO
open System.Threading
open Expecto
open Mommie.Core.Tla
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Tlc
open Mommie.Testing

let private quick =
    { Invocation.defaults with
        Workers = Some 1
        Java = [ "-XX:+UseSerialGC"; "-XX:TieredStopAtLevel=1" ]
    }

let private emitted text =
    let program = Programs.typed text

    match Emit.emit program [] "T.mommie" with
    | Ok e -> program, e.Models.Head
    | Error ds -> failtestf "%A" ds

let private agree tlc text =
    let program, m = emitted text
    let ours = Checker.check Result.defaults program m.Plan.Model
    let theirs: ModelResult = tlc m

    let said (r: ModelResult) =
        match r.Violation with
        | Some v -> $"{Programs.word r}: {v.Message} after {v.Trace.Steps.Length} steps"
        | None -> Programs.word r

    Expect.equal (said theirs) (said ours) (sprintf "%A" theirs.Diagnostics)
    Expect.isFalse (theirs.Diagnostics |> List.exists (fun d -> d.Code.StartsWith "MOM52")) "without a complaint"
    said theirs

let private like name verdict text =
    test name { Expect.stringStarts (agree (TlcAnswers.check "written" name None quick >> fst) text) verdict name }

/// A light that shows one text after the other.
let private light shown invariant =
    $"PROGRAM Light
ROLE Lamp L;
NODE Lamp IN L {{
  VAR String shows <- \"off\";
  INPUT press();
  TRANSITION Press ON press() FOR String next IN {{ {shown} }} @@{{ shows <- next; @@}}
}}
INVARIANT Dark : FORALL l IN L : {invariant}
MODEL m {{ L = {{l}}; INPUT press AT MOST 2; }}
"

/// Lamps that count how often they were switched, with declarations, invariants and the items of a MODEL.
let private counting name declarations invariants items =
    $"PROGRAM {name}
ROLE Lamp L;
{declarations}
NODE Lamp IN L {{
  VAR Int times <- 0;
  INPUT press();
  TRANSITION EmptyBag ON press() @@{{ times <- times + 1; @@}}
}}
{invariants}
MODEL m {{ {items} }}
"

let private never = "INVARIANT Never : FORALL l IN L : l.times < 1\n"

[<Tests>]
let tests =
    testList
        "TLC takes programs as they are written"
        [
            like
                "texts whose characters agree in their low bytes"
                "violated"
                (light "\"Łódź\", \"Aódz\", \"Aódź\"" "l.shows != \"Łódź\"")

            like "a text like the escape of another" "violated" (light @"""\u0142"", ""ł""" @"l.shows != ""\u0142""")
            like "a text beyond the first plane" "violated" (light "\"🌑\", \"🌕\"" "l.shows != \"🌕\"")

            like
                "texts that are told apart, or never shown"
                "holds"
                (light "\"é\", \"e\u0301\"" "l.shows != \"\u00e8\" && l.shows != \"\u0117\"")

            for word in [ "ALIAS"; "PROPERTIES"; "CONSTRAINT"; "POSTCONDITION" ] do
                like
                    $"an invariant called {word} before another"
                    "violated"
                    (counting
                        "Words"
                        ""
                        $"INVARIANT {word} : FORALL l IN L : l.times < 9\n{never}"
                        $"L = {{l}}; CHECK {word}, Never;")

            like
                "constants, a TYPE and values called like words of a configuration"
                "violated"
                (counting
                    "Words"
                    "CONST Int SPECIFICATION;\nTYPE SYMMETRY;\nCONST SYMMETRY NEXT;"
                    "INVARIANT Few : FORALL l IN L : l.times < SPECIFICATION"
                    "L = {VIEW, ALIAS}; SYMMETRY = {CONSTRAINTS, CHECK_DEADLOCK}; SPECIFICATION = 1; NEXT = CHECK_DEADLOCK;")

            like
                "names that would give model values types"
                "holds"
                (counting
                    "Typed"
                    "TYPE D_;\nCONST SET<D_> some;"
                    "INVARIANT All : COUNT(some) == 3 && COUNT(L) == 3 && FORALL l IN L : l.times < 2"
                    "L = {a_1, b_1, a1}; D_ = {x_1, y__2, z_}; some = {x_1, y__2, z_};")

            for name in [ "Bags"; "Json"; "TLCExt"; "Strings" ] do
                like $"a program called {name}" "violated" (counting name "" never "L = {l};")

            like
                "fields that TLA+ would take for one"
                "violated"
                "PROGRAM Fields
ROLE Lamp L;
RECORD State { Int Next; Int Next_; Int x'; Int x_prime; Int x_'; Int _n; Int n_n; Int WF_a; Int nWF_a; }
NODE Lamp IN L {
  VAR OPTION<State> last <- NIL;
  INPUT press();
  TRANSITION Press ON press() @@{ last <- SOME(State(1, 2, 3, 4, 5, 6, 7, 8, 9)); @@}
}
INVARIANT Not : FORALL l IN L : l.last == NIL || VALUE(l.last).Next_ != 2 || VALUE(l.last).x' != 3 || VALUE(l.last).n_n != 7
MODEL m { L = {l}; }
"

            like
                "an invariant over constants that is false"
                "violated: Many is false"
                (counting "Constant" "CONST Int n;" "INVARIANT Many : COUNT(L) > n" "L = {l}; n = 1;")

            like
                "an invariant over constants that has no value"
                "violated: division by zero"
                (counting "Constant" "CONST Int n;" "INVARIANT Many : 4 / n > COUNT(L)" "L = {l}; n = 0;")

            like
                "a BOUND over constants that leaves nothing"
                "undecided: no initial state is within BOUND"
                (counting "Constant" "CONST Int n;" never "L = {l}; n = 0; BOUND n > 0;")

            like
                "a program without a state"
                "violated"
                "PROGRAM Still\nROLE Lamp L;\nINVARIANT Two : COUNT(L) == 2\nMODEL m { L = {l}; }\n"

            testIn Tier.integration "in a directory with a name beyond ASCII" {
                let made = Directory.CreateTempSubdirectory "mommie-Größe-"

                try
                    agree
                        (Tlc.check
                            { quick with
                                Directory = Some made.FullName
                            }
                            (TlaChecker.find ()))
                        (light "\"grün\"" "l.shows == \"off\"")
                    |> ignore
                finally
                    made.Delete true
            }

            test "TLC ends when the search is cancelled" {
                if OperatingSystem.IsWindows() then
                    skiptest "a script stands for Java"

                let made = Directory.CreateTempSubdirectory "mommie-test-"

                try
                    let java = Path.Combine(made.FullName, "java")
                    let started = Path.Combine(made.FullName, "started")

                    File.WriteAllText(
                        java,
                        $"#!/bin/sh\necho $$ > {started}.new\nmv {started}.new {started}\nsleep 600\n"
                    )

                    File.SetUnixFileMode(java, UnixFileMode.UserRead ||| UnixFileMode.UserExecute)
                    use stop = new CancellationTokenSource()

                    let search =
                        Tasks.Task.Run(fun () ->
                            Tlc.check
                                { quick with Cancel = stop.Token }
                                { Jar = "none"; Java = java }
                                (snd (emitted (light "\"on\"" "TRUE"))))

                    Expect.isTrue (SpinWait.SpinUntil((fun () -> File.Exists started), 30_000)) "it runs"
                    let id = int (File.ReadAllText started)
                    stop.Cancel()
                    Expect.equal (Programs.word search.Result) "undecided: cancelled" "said"

                    Expect.throwsT<ArgumentException>
                        (fun () -> (Process.GetProcessById id).Dispose())
                        "no process is left"
                finally
                    made.Delete true
            }
        ]
