/// Quorums and fault bounds by weight. A weight never stands for a number of members.
module Mommie.Proof.Tests.WeightTests

open Expecto
open Mommie.Proof
open Mommie.Proof.Results
open Mommie.Proof.Tests.Support
open Mommie.Proof.Tests.TrustTests
open Mommie.Testing

/// Clients send auditable requests to validators, and wait for a quorum by weight.
let private staking (assumed: string) : string =
    $"""PROGRAM Staking
ROLE Client C;
ROLE Validator V;
CONST Int f;
CONST MAP<Validator, Int> stake;
{assumed}
FAULTS {{ V BYZANTINE AT MOST f BY stake; }}
RECORD Request {{ }}
RECORD Reply {{ }}
NODE Client IN C {{
  INPUT ask();
  TRANSITION Ask ON ask()
  @@{{ PUBLISH [ME, V, V] Request() UNTIL [V >= 2 * f + 1 BY stake, ME, NOONE] Reply; @@}}
}}
NODE Validator IN V {{
  TRANSITION Answer WHEN [c C == 1, ME, V] Request @@{{ PUBLISH [ME, c, NOONE] Reply(); @@}}
}}
"""

let private exact: string = "ASSUME SUM(stake) == 3 * f + 1;"

/// The constants, with validators v1, v2, ... of these weights.
let private given (f: int64) (weights: int64 list) : string =
    let entries =
        weights |> List.mapi (fun k w -> $"v{k + 1}: {w}") |> String.concat ", "

    $"[Constants] f = {f}; stake = MAP{{ {entries} }}; "

let private signed: string = "[Authentication] * -> * : ED25519;"
let private grouped: string = "[Authentication] * -> * : GROUP-HMAC-SHA256;"

let private attested (mechanism: string) : string =
    $"[Authentication] * -> * : HMAC-SHA256; [Non-repudiation] C -> * : {mechanism};"

let private trust (programText: string) (deployText: string) : string list =
    prover.Judge(program programText, "test.deploy", deployment deployText).Obligations
    |> List.filter (fun o -> o.Code = "TRUST")
    |> List.map (fun o -> verdictText o.Verdict)
    |> List.distinct

let private proofs: Test list =
    [
        for assumed in [ ""; exact; "ASSUME WEIGHT(V, stake) > 3 * f && DOMAIN(stake) == V;" ] do
            for constants in [ ""; "[Constants] f = 33; "; given 2L [ 3L; 2L; 1L; 1L ] ] do
                testIn (Tier.onlyIf (assumed <> exact) Tier.long) $"signatures are proved: {assumed} {constants}" {
                    let r = verify (staking assumed) (constants + signed)
                    Expect.equal r.Verdict DeploymentVerdict.Proved (describe r)
                }

        expects
            "signatures are proved for every map and schedule"
            (staking "CONST SEQ<Validator> turns; ASSUME f >= 0 && SUM(stake) > 3 * f && LEN(turns) >= 1;")
            signed
            []

        for constants in [ ""; given 1L [ 2L; 1L; 1L ]; given 0L [ 1L ] ] do
            test $"a light or weightless member holds the group's key: {constants}" {
                let r = verify (staking exact) (constants + grouped)
                Expect.contains (refuted r) "KEYS" (describe r)
            }

        expects
            "nobody is light enough if the role has no other members"
            (staking "ASSUME COUNT(V) == 2;")
            (given 1L [ 2L; 2L ] + grouped)
            []

        test "only a member that outweighs the bound can be a trusted party" {
            let constants = given 2L [ 3L; 2L; 1L; 1L ]
            Expect.equal (trust (staking exact) (constants + attested "TTP(v1)")) [ "proved" ] "3 > 2"
            Expect.equal (trust (staking exact) (constants + attested "TTP(v2)")) [ "refuted" ] "2 <= 2"
        }
    ]

let private thresholds: Test list =
    let four = "ASSUME COUNT(V) == 4;"

    [
        for name, assumed, constants, threshold, verdict in
            [
                "equal weights", four, given 1L [ 1L; 1L; 1L; 1L ], "f", "proved"
                "the bound is not the threshold", four, given 10L [ 10L; 10L; 10L; 10L ], "1", "proved"
                "two light members", four, given 2L [ 3L; 2L; 1L; 1L ], "1", "refuted"
                "a member of no weight", four, given 1L [ 2L; 1L; 1L; 0L ], "f", "refuted"
                "a member that the map omits", four, given 1L [ 2L; 1L; 1L ], "f", "refuted"
                "members can be added", "", given 1L [ 1L; 1L; 1L; 1L ], "f", "refuted"
                "no map", four + exact, "[Constants] f = 1; ", "f", "undecided"
            ] do
            test $"MATRIX: {name}" {
                let text = constants + attested $"MATRIX(V, {threshold})"
                Expect.equal (trust (staking assumed) text) [ verdict ] "TRUST"
            }

        testIn Tier.long "a weight does not justify an echo" {
            let lines =
                "[Principals] m : Client; [Authentication] C -> m : MATRIX(V, f); * -> * : HMAC-SHA256; [Non-repudiation] C -> * : TTP(v1);"

            let verdicts (weights: int64 list) : string list =
                trust (staking four) (given 1L weights + lines)

            Expect.equal (verdicts [ 2L; 1L; 1L; 1L ]) [ "proved" ] "one member can lie"
            Expect.contains (verdicts [ 2L; 1L; 0L; 0L ]) "refuted" "three can"
        }
    ]

let private refusals: Test list =
    [
        for constants, code, message in
            [
                given 1L [ 5L; -1L ], "MOM3020", "`stake` has a negative weight"
                given 1L [ 1L; -5L ], "MOM3020", "`stake` has a negative weight"
                given 1L [ System.Int64.MaxValue; 1L ], "MOM3020", "`stake` has weights whose total overflows"
                given -1L [ 1L ],
                "MOM3028",
                "with this deployment's constants, a FAULTS bound is negative: at most a faulty weight of -1"
                given -1L [ 1L ], "MOM3022", "with the deployment's constants, this quorum requires a weight of -1"
            ] do
            test $"{code}: {constants}" {
                let r = verify (staking "") (constants + signed)
                let found = r.Diagnostics |> List.filter (fun d -> d.Code = code)
                Expect.equal (found |> List.map _.Message) [ message ] (describe r)
            }
    ]

let private plans: Test list =
    [
        for f, weights, away, served in
            [
                1L, [ 1L; 1L; 1L; 1L ], 1L, 3L
                2L, [ 3L; 2L; 1L; 1L ], 0L, 4L
                33L, [ 25L; 25L; 25L; 25L ], 1L, 3L
                2L, [ 1L; 1L; 1L; 1L; 1L; 1L; 1L; 0L ], 2L, 6L
            ] do
            test $"plans count members: {given f weights}" {
                let p = program (staking exact)

                let d =
                    fst (fst (Proof.resolve p ("test.deploy", deployment (given f weights)))).Value

                match Cluster.find p d Map.empty with
                | Error problems -> failtestf "%A" problems
                | Ok cluster ->
                    Expect.equal
                        (Faults.limits p d cluster |> List.map _.AtMost)
                        [ Some away ]
                        "any so many may be away"

                    let sizes = Computations.quorums p cluster (Cluster.number p d cluster)
                    Expect.equal sizes [ "Request", served ] "any so many are a quorum"
            }
    ]

[<Tests>]
let tests: Test =
    testList
        "weights"
        [
            testList "proofs" proofs
            testList "thresholds" thresholds
            testList "refusals" refusals
            testList "plans" plans
        ]
