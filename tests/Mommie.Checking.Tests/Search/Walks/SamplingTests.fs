/// The states that `Sampling` collects for lemma inference.
module Mommie.Checking.Tests.SamplingTests

open System.Threading
open Expecto
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Sample
open Mommie.Checking.Tests.Programs
open Mommie.Testing

/// An echo broadcast with a threshold of choice, and no MODEL.
let broadcast (threshold: string) : string =
    $$"""PROGRAM Broadcast
ROLE Node N;
CONST Int f;
CONST Node SENDER;
ASSUME COUNT(N) > 3 * f;
FAULTS { N BYZANTINE AT MOST f; }
TYPE Value;
RECORD Offer { Value v; }
RECORD Echo { Value v; }
NODE Node IN N {
  VAR Bool offered <- FALSE;
  VAR Bool echoed <- FALSE;
  GHOST VAR SET<Value> got <- {};
  INPUT send(Value v);
  TRANSITION Send ON send(v) WHERE ME == SENDER && !offered @@{ offered <- TRUE; PUBLISH [ME, N, NOONE] Offer(v); @@}
  TRANSITION Repeat WHEN [SENDER, ME, NOONE] Offer o WHERE !echoed @@{ echoed <- TRUE; PUBLISH [ME, N, NOONE] Echo(o.v); @@}
  TRANSITION Deliver WHEN [N >= {{threshold}}, ME, NOONE] Echo e @@{ got <- got UNION { e.v }; @@}
}
INVARIANT Agreement : FORALL p IN HONEST(N), q IN HONEST(N) : FORALL a IN p.got, b IN q.got : a == b
INVARIANT Echoed : FORALL p IN HONEST(N) : PUBLISHED [p, _, _] Echo => p.echoed
"""

let private few (text: string) : Sample list =
    Sampling.observed (fun _ -> ignore) 5 CancellationToken.None (typed text)

let private samples =
    lazy (Sampling.collect CancellationToken.None (typed (broadcast "COUNT(N) - f")))

let private size (sample: Sample) : int * int =
    sample.Configuration.Roles["Node"].Items.Length, int sample.Configuration.Constants["f"].Number

let private counter (declarations: string) : string =
    $$"""PROGRAM Counter
ROLE Node N;
{{declarations}}
NODE Node IN N {
  VAR Int last <- 0;
  TRANSITION Count FOR Int next IN { last + 1, last + 2 } WHERE next < 6 @@{ last <- next; @@}
}
"""

[<Tests>]
let tests: Test =
    testList
        "sampling"
        [
            testIn Tier.integration "instances satisfy ASSUME and FAULTS, with and without slack" {
                for sample in samples.Value do
                    let n, f = size sample
                    Expect.isGreaterThan n (3 * f) "ASSUME"
                    Expect.isLessThanOrEqual sample.Configuration.Byzantine.Items.Length f "FAULTS"
                    Expect.equal sample.Nodes.Length (n - sample.Configuration.Byzantine.Items.Length) "honest nodes"

                Expect.containsAll (samples.Value |> List.map size |> List.distinct) [ 1, 0; 4, 1; 5, 1; 7, 2 ] "sizes"
            }

            testIn
                Tier.integration
                "a body with too many combinations of EXTERN results to list does not stop the sampling" {
                let text =
                    "PROGRAM Coins ROLE Node N; EXTERN Bool toss();
                     NODE Node IN N {
                       VAR Bool done <- FALSE;
                       TRANSITION Toss WHERE !done
                       @@{ done <- TRUE; FOREACH (i IN SORT k IN 1 .. 50 BY k) { Bool heads <- toss(); } @@}
                     }"

                let sampling = Tasks.Task.Run(fun () -> few text)
                Expect.isTrue (sampling.Wait(System.TimeSpan.FromSeconds 30.0)) "it ends"
                Expect.isNonEmpty sampling.Result "samples"
            }

            testIn Tier.integration "the first samples already falsify plausible lemmas" {
                let first = List.truncate 300 samples.Value

                let echoes (sample: Sample) =
                    sample.Published
                    |> List.map _.Record
                    |> List.filter (fun r -> r.Text = "Echo")
                    |> List.distinct

                let hasDelivered (node: NodeState) = node.Variables["got"].Items.Length > 0

                Expect.exists first (fun s -> (echoes s).Length > 1) "conflicting echoes"
                Expect.exists first (fun s -> List.forall hasDelivered s.Nodes && size s = (7, 2)) "a finished run"
                Expect.exists first (fun s -> s.Configuration.Byzantine.Items.Length = 2) "two faults"

                Expect.exists
                    first
                    (_.Nodes
                     >> List.exists (fun n -> hasDelivered n && n.Variables["echoed"] = Value.no))
                    "a node that delivers before it echoes"
            }

            test "samples repeat, and record the instances that fired" {
                let run () =
                    few (counter "") |> List.map (fun s -> s.Nodes)

                let nodes = run ()
                Expect.isTrue (nodes = run ()) "the same samples in the same order"
                Expect.isGreaterThan nodes.Length 100 "samples"

                for node in List.concat nodes do
                    let last = node.Variables["last"]
                    Expect.equal (List.contains ("Count", [ last ]) node.Fired) (last.Number > 0L) "the last instance"
            }

            test "constants of compound types satisfy ASSUME" {
                let found =
                    counter
                        """ROLE Voter S SUBSET OF N; CONST Int limit; CONST SET<Node> core; CONST MAP<Node, Bool> up; CONST Node A; CONST Node B;
                           ASSUME limit > 100 && A != B && A IN core && DOMAIN(up) == N && COUNT(S) == 2;"""
                    |> few

                Expect.isNonEmpty found "samples"

                for configuration in found |> List.map _.Configuration |> List.distinct do
                    let constant (name: string) = configuration.Constants[name]
                    Expect.isGreaterThan (constant "limit").Number 100L "limit"
                    Expect.notEqual (constant "A") (constant "B") "A and B"
                    Expect.isTrue (Value.contains (constant "core") (constant "A")) "core"
                    Expect.equal (Value.domain (constant "up")) configuration.Roles["Node"] "up"
                    Expect.equal configuration.Roles["Voter"].Items.Length 2 "S"
            }

            test "there are no samples without an instance, or after cancellation" {
                Expect.isEmpty (few (counter "ASSUME COUNT(N) < 0;")) "contradictory ASSUME"
                Expect.isEmpty (Sampling.collect (CancellationToken true) (typed (counter ""))) "cancelled"
            }
        ]
