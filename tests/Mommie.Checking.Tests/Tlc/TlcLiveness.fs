/// TLC on the emitted modules of temporal properties against the embedded checker: the same verdict, exactly the same number of distinct states of
/// the property's machine, and a run of TLC's that the definition of fairness confirms.
module Mommie.Checking.Tests.TlcLiveness

open System
open Expecto
open Mommie.Core.Tla
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Tlc
open Mommie.Checking.Tests.Liveness
open Mommie.Testing
open Mommie.Seeding

let private emissions text =
    let program = Programs.typed text

    match Mommie.Checking.Tlc.Starts.emit Threading.CancellationToken.None program [] "t.mommie" with
    | Ok e -> program, e.Models |> List.filter _.Plan.Live.IsSome
    | Error ds -> failtestf "%A" ds

let private runTlc name (m: Emit.ModelEmission) =
    let options =
        { Invocation.defaults with
            Workers = Some 1
        }

    (if Seeds.AreFixed then
         None
     else
         TlcAnswers.checkSmall options m)
    |> Option.defaultWith (fun () ->
        fst (TlcAnswers.check "liveness" $"{name}, {m.Plan.Live.Value.Property.Name}" None options m))

let private codes (r: ModelResult) = r.Diagnostics |> List.map _.Code

/// The states of the exact machine, which TLC searches. Without Lazy, the coarse machine does not answer in its place.
let private exactStates (m: Emit.ModelEmission) : int64 =
    let options =
        { defaults with
            Reductions = defaults.Reductions.Remove Mommie.Core.Semantics.Plan.Lazy
        }

    (Liveness.Stages.check options m.Resolved m.Plan.Live.Value.Property).States

/// What both say of each temporal property of the program, in words: the verdicts are compared here.
let agree limit name text =
    let _, all = emissions text

    [
        for m in all do
            let live = m.Plan.Live.Value

            let ours =
                Liveness.Stages.check { defaults with MaxStates = Some limit } m.Resolved live.Property

            match ours.Verdict with
            | Verdict.Undecided why -> yield "undecided: " + why
            | _ ->
                // An answer is kept under its name: two MODELs of one property need two.
                let isAlone =
                    all
                    |> List.forall (fun o ->
                        o.Plan.Model.Name = m.Plan.Model.Name
                        || o.Plan.Live.Value.Property.Name <> live.Property.Name)

                let theirs = runTlc (if isAlone then name else $"{name} in {m.Plan.Model.Name}") m
                let told = sprintf "%s\n%A\n%s" live.Property.Name theirs.Diagnostics text

                match ours.Verdict with
                | Verdict.Violated ->
                    Expect.equal (Programs.word theirs) "violated" told
                    let v = theirs.Violation.Value
                    Expect.equal v.Kind ViolationKind.Temporal told
                    Expect.isSome v.Trace.Cycle told
                    yield "violated"
                | _ ->
                    Expect.equal (Programs.word theirs) "holds" told
                    Expect.equal theirs.DistinctStates (exactStates m) told
                    yield "holds"
    ]

let private known name text words =
    test name { Expect.equal (agree 200_000L name text) words name }

let private holds name text = known name text [ "holds" ]
let private violated name text = known name text [ "violated" ]
let private crashing = "FAULTS { S CRASH AT MOST 1; }"
let private lying = "FAULTS { S BYZANTINE AT MOST 1; }"

let private programs =
    [
        holds "an answer" (asking "" answered serves)
        violated "an input that is not FAIR" (asking "" ": FORALL c IN C : EVENTUALLY c.asked" serves)
        holds "a FAIR input" (asking "" "FAIR ask : FORALL c IN C : EVENTUALLY c.answered" serves)
        violated "a server that may crash" (asking crashing answered serves)
        holds
            "a correct server"
            (asking crashing ": FORALL c IN C, s IN S : CORRECT(s) => (c.asked LEADSTO c.answered)" serves)
        violated "a server that may lie" (asking lying answered serves)
        violated "a duration that is not FAIR" (asking "" ": FORALL c IN C : c.asked LEADSTO c.suspects" serves)
        holds "a FAIR duration" (asking "" "FAIR d : FORALL c IN C : c.asked LEADSTO c.suspects" "")
        violated "what arrives first" (asking "" "FAIR d : FORALL c IN C : c.asked LEADSTO c.suspects" serves)
        violated "a lie that arrives first" (asking lying "FAIR d : FORALL c IN C : c.asked LEADSTO c.suspects" "")
        holds "EVENTUALLY ALWAYS" (asking "" ": FORALL c IN C : EVENTUALLY ALWAYS (c.asked => c.answered)" serves)
        violated "ALWAYS alone is no invariant" (asking "" ": FORALL c IN C : ALWAYS (c.asked => c.answered)" serves)
        holds "ALWAYS EVENTUALLY" (asking "" ": FORALL c IN C : ALWAYS EVENTUALLY (c.asked => c.answered)" serves)
        holds
            "ALWAYS EVENTUALLY of the honest"
            (asking
                "FAULTS { C BYZANTINE AT MOST 1; }"
                ": FORALL c IN HONEST(C) : ALWAYS EVENTUALLY (c.asked => c.answered)"
                serves)
        violated
            "ALWAYS EVENTUALLY of the honest, where a server may lie"
            (asking
                "FAULTS { S BYZANTINE AT MOST 1; C BYZANTINE AT MOST 1; }"
                ": FORALL c IN HONEST(C) : ALWAYS EVENTUALLY (c.asked => c.answered)"
                serves)
        holds
            "ALWAYS EVENTUALLY beside what happens on the way"
            (asking "" ": FORALL c IN C : (EVENTUALLY c.asked) => (ALWAYS EVENTUALLY (c.asked => c.answered))" serves)
        violated "EXISTS" (asking "" ": EXISTS c IN C : ALWAYS EVENTUALLY c.asked" serves)
        holds "negations" (asking "" ": FORALL c IN C : (ALWAYS !c.answered) => (ALWAYS !c.asked)" serves)
        holds
            "a condition on the first state"
            (asking "" ": FORALL c IN C : !c.asked && (c.asked LEADSTO c.answered)" serves)
        violated
            "a false condition on the first state"
            (asking "" ": FORALL c IN C : c.asked && (EVENTUALLY !c.asked)" serves)
        holds "toggling starves nobody" (asking "" answered toggling)
        holds "a promise without UNTIL" (promising "")
        violated "a promise that ends early" (promising " UNTIL [R >= 1, ME, NOONE] Y")
        holds "a promise that ends when all have answered" (promising " UNTIL [R >= 3, ME, NOONE] Y")
        holds "EVENTUALLY TIMELY" (repeated "EVENTUALLY TIMELY d : FORALL c IN C : c.asked LEADSTO c.answered")
        known "two-phase commit where the coordinator may crash" (written "TwoPhase" []) [ "violated" ]
        test "BOUND that cuts leaves a property undecided" {
            let text property =
                Programs.program
                    ""
                    ""
                    "  VAR Int n <- 0;\n  TRANSITION Up FOR Int k IN { 0, 1, 2 } WHERE n == k @@{ n <- n + 1; @@}"
                    $"TRUE\nPROPERTY P : FORALL r IN R : {property}"
                    "R = {a}; BOUND n <= 2; CHECK P;"

            let verdict property =
                Programs.word (runTlc $"BOUND, {property}" (List.exactlyOne (snd (emissions (text property)))))

            Expect.equal
                (verdict "EVENTUALLY r.n == 2")
                "undecided: P: BOUND cut off some runs, so how they continue is not known"
                "it holds inside"

            Expect.equal
                (verdict "EVENTUALLY r.n == 5")
                "undecided: P: BOUND cut off some runs, so how they continue is not known"
                "it is false outside"
        }
    ]

/// Reliable broadcast has machines of tens of thousands of states.
let private large =
    [
        known
            "two-phase commit where it does not"
            (written
                "TwoPhase"
                [
                    "FAULTS { TM CRASH AT MOST 1; }", ""
                    "PROPERTY Terminates :", "PROPERTY Terminates FAIR voteTimeout :"
                ])
            [ "holds" ]
        known "reliable broadcast" (written "Bracha" []) [ "holds"; "holds" ]
    ]
    |> List.map (Tier.apply Tier.long)

/// An oracle on a generator's programs. TLC's answers for the test's own seeds are recorded under these names.
let private onRandom (name: string) (count: int) (generate: int -> string) : Test =
    oracleTest Campaigns.Tlc Tier.quick name {
        let compared =
            Draw.texts count 1 generate (fun seed text ->
                agree 2_000L $"{name} {seed}" text
                |> List.tryFind (fun word -> not (word.StartsWith "undecided")))

        if Seeds.AreFixed then
            Expect.isNonEmpty compared "programs that the embedded checker decides"
    }

/// On a cycle TLC may starve one instance of a transition: that leaves the property undecided, and never decides it wrongly.
let private periodic: Test list =
    let verdict (name: string) (text: string) : ModelResult =
        runTlc name (List.exactlyOne (snd (emissions text)))

    [
        for name, text, expected in Periodic.cases do
            known name text [ expected ]
        test "a cycle that starves an instance violates nothing" {
            Expect.equal (codes (verdict "a starved instance" Periodic.competing)) [ "MOM5205" ] "not fair"
        }
        oracleTest Campaigns.Tlc Tier.quick "random program with EVERY" {
            let compared =
                Draw.texts 4 1 Periodic.generate (fun seed text ->
                    let program, all = emissions text

                    let ours =
                        Liveness.Stages.check
                            { defaults with
                                MaxStates = Some 2_000L
                            }
                            (Mommie.Core.Semantics.ResolvedModel.ResolvedModel(program, program.Models.Head))
                            all.Head.Plan.Live.Value.Property

                    if ours.Verdict.IsUndecided then
                        None
                    else
                        let theirs = verdict $"random program with EVERY {seed}" text

                        if codes theirs <> [ "MOM5205" ] then
                            Expect.equal theirs.Verdict ours.Verdict text

                        if theirs.Verdict.IsHolds then
                            Expect.equal theirs.DistinctStates (exactStates all.Head) text

                        Some seed)

            if Seeds.AreFixed then
                Expect.isNonEmpty compared "programs that the embedded checker decides"
        }
    ]

let private retiring: Test list =
    [
        for name, text, expected in RetireLiveness.cases do
            known name text [ expected ]
        onRandom "random program with RETIRE" 4 RetireLiveness.generate
    ]

let private citing: Test list =
    [
        for name, text, expected in CiteCases.all do
            known name text [ expected ]
        onRandom "random program with CITING" 4 CiteGenerator.generate
    ]

let private timeouts: Test list =
    [
        for name, text, expected in Timeouts.cases do
            known name text [ expected ]
    ]

let private losses: Test list =
    [
        for name, words in
            [
                "LostReply", [ "holds"; "violated" ]
                "LostReplyRepaired", [ "holds" ]
                "ViewGossiped", [ "holds" ]
                "ViewLost", [ "violated" ]
                "ViewRetired", [ "violated" ]
                "WipedFollower", [ "holds"; "violated" ]
                "WipedFollowerRepaired", [ "holds" ]
            ] do
            let path =
                IO.Path.Combine(TlaEmission.root, "tests", "cases", "meaning", name + ".mommie")

            known name (IO.File.ReadAllText path) words
    ]

/// What TLC would print of a run that is not fair: the client asks, and then nothing happens, though the server owes an answer.
let private starving =
    let state n action asked calls published =
        $"@!@!@STARTMSG 2217:4 @!@!@\n{n}: <{action}>\n/\\ asked = (c1 :> {asked})\n/\\ answered = (c1 :> FALSE)\n"
        + $"/\\ suspects = (c1 :> FALSE)\n/\\ calls_ask = (c1 :> {calls})\n/\\ fired_Hear = (c1 :> {{}})\n"
        + "/\\ fired_Suspect = (c1 :> {})\n/\\ knownAnswer = (c1 :> {})\n/\\ up = (s1 :> TRUE)\n/\\ fired_Serve = (s1 :> {})\n"
        + $"/\\ knownAsk = (s1 :> {{}})\n/\\ publishedAsk = {{{published}}}\n/\\ publishedAnswer = {{}}\n@!@!@ENDMSG 2217 @!@!@\n"

    "@!@!@STARTMSG 2116:1 @!@!@\nTemporal properties were violated.\n@!@!@ENDMSG 2116 @!@!@\n"
    + state 1 "Initial predicate" "FALSE" 0 ""
    + state
        2
        "Send(c1) line 1, col 1 to line 2, col 2 of module T"
        "TRUE"
        1
        "[by |-> c1, to |-> {s1}, aud |-> {}, rec |-> [c |-> c1]]"
    + "@!@!@STARTMSG 2218:4 @!@!@\n3: Stuttering\n@!@!@ENDMSG 2218 @!@!@\n"

let private read text =
    let r = Output.empty ()
    let reader = Output.Reader(Output.receive r, r.Loose.Add)

    for line in (text: string).Split '\n' do
        reader.Line line

    r

[<Tests>]
let tests =
    testList
        "TLC agrees on liveness"
        (programs
         @ periodic
         @ retiring
         @ timeouts
         @ citing
         @ losses
         @ large
         @ [
             for name, words in
                 [
                     "PrimaryBackup", [ "holds" ]
                     "PrimaryBackupUntil", [ "violated"; "violated" ]
                 ] do
                 known
                     $"specs {name}"
                     (ProgramFile.text (IO.Path.Combine(TlaEmission.root, "specs", "PrimaryBackup", name + ".mommie")))
                     words
                 |> Tier.apply Tier.integration
         ]
         @ [
             test "a run that is not fair violates nothing" {
                 let _, all = emissions (asking "" answered serves)
                 let r = Tlc.conclude all.Head (read starving) (Some 13)
                 Expect.equal (codes r) [ "MOM5205" ] (sprintf "%A" r)
                 Expect.stringContains (Programs.word r) "not fair" "why"
             }
             test "a run that is fair violates the property" {
                 // Nobody serves: then nobody owes an answer.
                 let _, all = emissions (asking "" answered "")

                 let text =
                     starving.Replace("/\\ fired_Serve = (s1 :> {})\n", "").Replace("/\\ knownAsk = (s1 :> {})\n", "")

                 let r = Tlc.conclude all.Head (read text) (Some 13)
                 Expect.equal (Programs.word r) "violated" (sprintf "%A" r)
                 Expect.equal (r.Violation.Value.Trace.Steps |> List.map _.Transition) [ "Send" ] "the way"
                 Expect.equal r.Violation.Value.Trace.Cycle (Some 1) "then nothing"
             }
             test "a run that cannot be read violates nothing" {
                 let _, all = emissions (asking "" answered serves)

                 let r =
                     Tlc.conclude all.Head (read (starving.Replace("up = ", "down = "))) (Some 13)

                 Expect.equal (codes r) [ "MOM5204" ] (sprintf "%A" r)
                 Expect.stringStarts (Programs.word r) "undecided" "verdict"
             }
             test "a run that the program does not have violates nothing" {
                 let _, all = emissions (asking "" answered serves)

                 let text =
                     starving.Replace(
                         "asked = (c1 :> TRUE)\n/\\ answered = (c1 :> FALSE)",
                         "asked = (c1 :> TRUE)\n/\\ answered = (c1 :> TRUE)"
                     )

                 let r = Tlc.conclude all.Head (read text) (Some 13)
                 Expect.equal (codes r) [ "MOM5205" ] (sprintf "%A" r)
                 Expect.stringContains (Programs.word r) "does not reach" "why"
             }
             onRandom "random program" 6 generate
         ])
