/// LOSSES AT MOST: which promises can be lost, and what renews them.
module Mommie.Checking.Tests.Losses

open Expecto
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Tests.Programs
open Mommie.Testing
open Mommie.Seeding

/// A source, a relay and a destination, with a property of the destination.
let private system (faults: string) (source: string) (relay: string) (formula: string) (items: string) : string =
    $"PROGRAM T
ROLE Source S;
ROLE Relay R;
ROLE Destination D;
{faults}
DURATION tick;
RECORD News {{ }}
RECORD Cover {{ }}
RECORD Ack {{ }}
NODE Source IN S {{ {source} }}
NODE Relay IN R {{ {relay} }}
NODE Destination IN D {{
  VAR Int got <- 0;
  TRANSITION First WHEN [_, _, NOONE] News WHERE got == 0 @@{{ got <- 1; PUBLISH [ME, S, NOONE] Ack(); @@}}
  TRANSITION Second WHEN [_, _, NOONE] News WHERE got == 1 @@{{ got <- 2; @@}}
}}
PROPERTY P FAIR tick : FORALL n IN D : {formula}
MODEL m {{ S = {{s}}; R = {{r}}; D = {{d}}; {items} }}
"

let private arrives: string = "EVENTUALLY n.got > 0"
let private one: string = "LOSSES AT MOST 1;"
let private send: string = "PUBLISH [ME, D, NOONE] News()"
let private once: string = $"INIT @@{{ {send}; @@}}"
let private forever: string = $"TRANSITION Send EVERY tick @@{{ {send}; @@}}"

/// The source keeps sending to the relay, so only the relay's citation can be lost for good.
let private relayed (delay: string) (items: string) : string =
    system
        ""
        "TRANSITION Send EVERY tick @@{ PUBLISH [ME, R, ANYONE] News(); @@}"
        $"TRANSITION Pass WHEN [p S == 1, ME, ANYONE] News {delay} @@{{ PUBLISH [ME, D, NOONE] Cover() CITING [p, _, ANYONE] News; @@}}"
        arrives
        items

/// The relay cites what the source has sent to the destination too.
let private twoWays (items: string) : string =
    system
        ""
        "INIT @@{ PUBLISH [ME, R UNION D, ANYONE] News(); @@}"
        "VAR Bool passed <- FALSE;
TRANSITION Pass WHEN [p S == 1, ME, ANYONE] News @@{ passed <- TRUE; PUBLISH [ME, D, NOONE] Cover() CITING [p, _, ANYONE] News; @@}"
        "(EXISTS x IN R : x.passed) LEADSTO n.got > 0"
        items

/// Programs with LOSSES, each with its name and verdict.
let cases: (string * string * string) list =
    [
        "a statement that is sent once may be lost", system "" once "" arrives one, "violated"
        "a bound of 0 loses nothing", system "" once "" arrives "LOSSES AT MOST 0;", "holds"
        "nor does a computed one", system "" once "" arrives "LOSSES AT MOST 1 - 1;", "holds"
        "publishing again renews the promise", system "" forever "" arrives "LOSSES AT MOST 2;", "holds"
        "what has been used cannot be lost", system "" once "" "n.got == 1 LEADSTO n.got == 2" one, "holds"
        "unless the node restarts",
        system "FAULTS { D RESTART; }" once "" "n.got == 1 LEADSTO n.got == 2" one,
        "violated"
        "UNTIL does not retransmit what is lost",
        system "" $"INIT @@{{ {send} UNTIL [_, ME, NOONE] Ack; @@}}" "" arrives one,
        "violated"
        "a node loses nothing of its own",
        program
            ""
            "RECORD X { }"
            "VAR Bool got <- FALSE;\nINIT @@{ PUBLISH [ME, R, NOONE] X(); @@}\nTRANSITION Get WHEN [ME, ME, NOONE] X @@{ got <- TRUE; @@}"
            "TRUE\nPROPERTY P : FORALL r IN R : EVENTUALLY r.got"
            $"R = {{u, v}}; {one}",
        "holds"
        "a citation arrives", relayed "" "", "holds"
        "but may be lost", relayed "" one, "violated"
        "citing again renews it", relayed "EVERY tick" one, "holds"
        "one loss ends all promises of a statement", twoWays one, "violated"
    ]

let private generators: (int -> string) list =
    [
        Liveness.generate
        Periodic.generate
        RetireLiveness.generate
        CiteGenerator.generate
    ]

let private lossy (text: string) : string =
    text.Replace("MODEL m { ", $"MODEL m {{ {one} ")

/// The coarse machine's verdict on the last property.
let private coarsely (text: string) : Verdict =
    let program = typed text

    let options =
        { defaults with
            MaxStates = Some 1_500L
        }

    Plans.live options.Reductions program program.Models.Head (List.last program.Properties)
    |> Liveness.Stages.coarsely options
    |> _.Verdict

/// Compares the machines on a random program; returns its verdicts without and with LOSSES.
let private compareOne (seed: int) (text: string) : Verdict * Verdict =
    let decide = RetireLiveness.decide 1_500L

    let reliable, verdict =
        decide (without "lazy") text, decide (without "lazy") (lossy text)

    Expect.isFalse (reliable.IsViolated && verdict.IsHolds) $"seed {seed}, LOSSES only adds runs:\n{text}"

    if not verdict.IsUndecided then
        for name, other in
            [
                "arrival steps", decide (without "deliver") (lossy text)
                "coarse", coarsely (lossy text)
            ] do
            Expect.isTrue (other.IsUndecided || other = verdict) $"seed {seed}, {name}:\n{lossy text}"

    reliable, verdict

[<Tests>]
let tests: Test =
    testList
        "LOSSES"
        [
            for name, text, expected in cases do
                test name { RetireLiveness.checkCase text expected }

            test "the search for invariants has the same states" {
                let states (items: string) : int64 =
                    (check (system "" forever "" arrives items)).DistinctStates

                Expect.equal (states one) (states "") "states"
            }

            test "replay refuses a loss that the MODEL does not allow" {
                let text = system "" once "" arrives one

                let recording =
                    (Runs.Recording.violation "test.mommie" "" (typed text) (check text)).Value

                match Replay.replay (typed (system "" once "" arrives "")) recording with
                | Ok(Replay.Outcome.Refused refusal) ->
                    Expect.equal recording.Trace.Steps[refusal.Step - 1].Kind Trace.StepKind.Loss "the step"
                | other -> failtestf "%A" other
            }

            test "random walks and the coarse machine lose statements too" {
                let text = system "" once "" arrives one
                let program = typed text
                let resolved = ResolvedModel.ResolvedModel(program, program.Models.Head)

                let walks =
                    Liveness.Walking.PropertyWalks.Of(defaults, resolved, program.Properties.Head)

                Expect.isSome (walks.Value.Take(walksOf 100L 1L 10, 10_000L)) "a walk"
                Expect.equal (coarsely text) Verdict.Violated "the coarse machine"
            }

            oracleTest
                Campaigns.Engine
                Tier.quick
                "random programs agree with arrival steps and the coarse machine, and only gain runs" {
                let generate (seed: int) : string =
                    generators[seed % generators.Length] seed

                let verdicts =
                    Draw.texts 12 1 generate (fun seed -> compareOne seed >> RetireLiveness.ifDecided)

                if Seeds.AreFixed then
                    Expect.exists verdicts (snd >> _.IsHolds) "some hold"
                    Expect.exists verdicts (snd >> _.IsViolated) "some do not"

                if verdicts.Length > 100 then
                    Expect.contains verdicts (Verdict.Holds, Verdict.Violated) "some fail only with LOSSES"
            }
        ]
