/// Reduction *bags* and the queues that a state leaves out, against the reference semantics, which keeps every queue.
module Mommie.Checking.Tests.BagSearch

open System
open System.Collections.Generic
open Expecto
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Tests.Programs
open Mommie.Testing
open Mommie.Seeding

/// A program, and the linked types whose issuers nothing in it can tell apart.
let private generate (seed: int) : string * Set<string> =
    let random = Random seed
    let pick (options: 'a list) : 'a = Choices.pick random options

    let links, unordered =
        pick
            [
                "LINK A, B UNORDERED;", [ [ "A"; "B" ] ]
                "LINK A UNORDERED; LINK B UNORDERED;", [ [ "A" ]; [ "B" ] ]
                "LINK A UNORDERED; LINK B;", [ [ "A" ] ]
                "LINK A; LINK B UNORDERED;", [ [ "B" ] ]
            ]

    let named = [ "A"; "B" ] |> List.filter (fun _ -> random.Next 4 = 0)

    let take (record: string) : string =
        if List.contains record named then
            let issuer, condition =
                pick
                    [
                        "p R == 1", ""
                        "ME", ""
                        "ORDER(R)[0]", ""
                        "_", "{{ WHERE ISSUER != ME; }}"
                        "_", "{{ WHERE EXISTS r IN R : r == ISSUER && r > ME; }}"
                    ]

            $"WHEN [{issuer}, ME, NOONE] {record} m {condition}"
        else
            $"WHEN [_, ME, NOONE] {record} m"

    let verifiers () : string =
        pick
            [
                "R"
                "R MINUS { ME }"
                "ME"
                "ORDER(R)[0]"
                "ORDER(R)[n]"
                "{ r | r IN R, r > ME }"
            ]

    let others () : string = pick [ "q"; "q"; "q"; verifiers () ]
    let message () : string = pick [ "A(n)"; "A(0)"; "B()" ]

    let faults, item, allowsBags =
        pick
            [
                yield! List.replicate 4 ("", "", true)
                yield! List.replicate 3 ("", $"LINK AT MOST {1 + random.Next 2} PER VERIFIER;", true)
                "FAULTS { R BYZANTINE AT MOST 1; }", "INT 0 .. 1;", true
                "", "LINK AT MOST 1;", false
                "", "LOSSES AT MOST 1;", false
                "FAULTS { R RESTART; }", "RESTARTS AT MOST 1;", false
            ]

    let claim =
        pick
            [
                $"FORALL r IN HONEST(R) : r.got < {2 + random.Next 3}"
                "FORALL r IN HONEST(R) : r.got < 2 || r.n == 0"
                "FORALL r IN HONEST(R) : r.got < 2 || r.said || PUBLISHED [r, _, NOONE] B"
            ]

    program
        faults
        $"RECORD A {{ Int v; }} RECORD B {{ }} {links}"
        $"""
  VAR Int n <- 0;
  VAR Int got <- 0;
  VAR Bool said <- FALSE;
  TRANSITION Say FOR Replica q IN R WHERE !said
  @@{{ said <- TRUE; PUBLISH [ME, {others ()}, NOONE] A({pick [ "1"; "1 - n" ]}); {pick [ ""; $"PUBLISH [ME, q, NOONE] {message ()};" ]} @@}}
  TRANSITION Hear {take "A"} {pick [ ""; "WHERE m.v > n || said" ]}
  @@{{ IF (got < {1 + random.Next 2}) {{ PUBLISH [ME, {verifiers ()}, NOONE] B(); }} got <- MIN({{ 3, got + 1 }}); n <- m.v; @@}}
  TRANSITION Echo {take "B"} @@{{ {pick [ "n <- 0;"; "got <- MIN({ 3, got + 1 });"; "ASSERT got < 3;" ]} @@}}"""
        claim
        $"""R = {{ {pick [ "r1, r2"; "r1, r2"; "r1, r2, r3" ]} }}; {item}""",
    set
        [
            for types in unordered do
                if allowsBags && not (List.exists (fun t -> List.contains t named) types) then
                    yield! types
        ]

/// A state as text, with the messages of the anonymous types sorted by verifier alone.
let private withoutIssuers (world: World.World) (anonymous: Set<string>) (state: World.State) : string =
    let merged =
        world.LinkQueues
        |> Array.filter (fun queue -> anonymous.Contains queue.Link.Carries.Head)

    let rest =
        state
        |> Array.mapi (fun place v ->
            if merged |> Array.exists (fun q -> q.Contents = place) then
                Value.nil
            else
                v)

    let messages =
        [
            for queue in merged do
                for copy in state[queue.Contents].Items -> $"{queue.To.Text} {copy.Items[0].Hash}"
        ]

    String.Join(",", string (Value.fingerprint rest) :: List.sort messages)

/// The states that bags saved, or None if the MODEL is too large.
let private compare (seed: int) : int64 option =
    let text, anonymous = generate seed
    let program = typed text

    let starting =
        (Reference.starting id Plan.stateReductions program program.Models.Head).Value

    let classes = HashSet<string>()

    let note (isWithin: bool) (_: int) (state: World.State) : unit =
        if isWithin then
            classes.Add(withoutIssuers (fst starting).World anonymous state) |> ignore

    let space = Reference.exploreEach 4_000 note starting
    let what = $"seed {seed}:\n{text}"

    if space.Limited then
        None
    else
        let counted =
            text
            |> checkWith
                { defaults with
                    Reductions = Plan.stateReductions.Add Plan.Bags
                    ContinueAfterViolation = true
                }

        Expect.equal counted.DistinctStates (int64 classes.Count) what

        // With every reduction, the counterexample is a shortest run, and has been replayed with its issuers.
        let result = check text
        Expect.equal (result.Violation |> Option.map _.Trace.Steps.Length) space.Fault what
        Expect.equal (word result) (if space.Fault.IsSome then "violated" else "holds") what
        Some(space.Distinct - counted.DistinctStates)

let private ring (verifier: string) : string =
    program
        ""
        "RECORD A { } LINK A;"
        $"""
  VAR Int n <- 0;
  FUNCTION Replica first() = ORDER(R)[0];
  FUNCTION Replica varying() = ORDER(R)[n];
  TRANSITION Say FOR Replica q IN R WHERE n == 0 @@{{ n <- 1; PUBLISH [ME, {verifier}, NOONE] A(); @@}}
  TRANSITION Hear WHEN [_, ME, NOONE] A @@{{ n <- 2; @@}}"""
        "FORALL r IN R : r.n < 3"
        "R = { r1, r2, r3 };"

[<Tests>]
let tests: Test =
    testList
        "bags and idle queues"
        [
            oracleTest
                Campaigns.Engine
                Tier.integration
                "keep the states but for issuers, the verdict and the shortest run" {
                let saved = Draw.texts 150 1 (generate >> fst) (fun seed _ -> compare seed)

                if Seeds.AreFixed then
                    Expect.isGreaterThan saved.Length 60 "programs are compared"
                    Expect.isGreaterThan (saved |> List.filter ((<) 0L)).Length 20 "states are merged"
            }

            test "a queue is left out only if no state could send on it" {
                let idle (verifier: string) : int =
                    let program = typed (ring verifier)

                    let started, _ =
                        (Reference.starting id Plan.stateReductions program program.Models.Head).Value

                    (Encoding.IdleQueues.find started).Length

                Expect.equal
                    (List.map idle [ "R MINUS { ME }"; "first()"; "varying()"; "q"; "ORDER(R)[3]" ])
                    [ 3; 6; 0; 0; 0 ]
                    "of nine queues"
            }

            test "LINK AT MOST counts all of a verifier's messages only PER VERIFIER" {
                let states (item: string) (reductions: Set<Plan.Reduction>) : int64 =
                    let text =
                        $"PROGRAM Flood ROLE Sender S; ROLE Receiver R; RECORD Item {{ }} LINK Item UNORDERED;
NODE Sender IN S {{ TRANSITION Send REPEATS @@{{ PUBLISH [ME, R, NOONE] Item(); @@}} }}
NODE Receiver IN R {{ VAR Bool got <- FALSE; TRANSITION Take WHEN [_, ME, NOONE] Item @@{{ got <- TRUE; @@}} }}
INVARIANT I : FORALL r IN R : r.got || !r.got
MODEL m {{ S = {{ a, b }}; R = {{ r }}; LINK AT MOST 3{item}; }}"

                    (checkWith
                        { defaults with
                            Reductions = reductions
                        }
                        text)
                        .DistinctStates

                Expect.equal (states "" (without "symmetry")) (2L * 16L) "two queues of 0 to 3"
                Expect.equal (states " PER VERIFIER" Plan.stateReductions) (2L * 10L) "two queues of 3 in all"
                Expect.equal (states " PER VERIFIER" Plan.allReductions) (2L * 4L) "one bag"
            }
        ]
