using Microsoft.FSharp.Collections;
using Xunit;
using Deployments = Mommie.Testing.Random.Deployments;

namespace Mommie.Nodes.Tests.Campaign;

/// <summary>One small deployment for each kind of disagreement that the prover and the nodes once had.</summary>
public sealed class DeploymentRegressionTests
{
    private const string Byzantine = "FAULTS { A BYZANTINE AT MOST 1; }";

    private static readonly Dictionary<string, Example> Examples = new()
    {
        ["a trusted party is among the auditors"] = new(
            "",
            "PUBLISH [ME, B, ANYONE] X(1);",
            "[Authentication] * <-> * : ED25519; [Non-repudiation] A, B -> * : TTP(z);",
            "proved"
        ),
        ["no issuer uses the evidence line of a trusted party"] = new(
            "",
            "PUBLISH [ME, B, ANYONE] X(1);",
            """
            [Authentication] A -> B : TTP(z); * <-> * : HMAC-SHA256;
            [Non-repudiation] A -> A, B : ED25519; A -> * : ECDSA-P256;
            """,
            "proved"
        ),
        ["a trusted verifier is sent a citation for anyone"] = new(
            """
            ROLE Gamma G; ASSUME COUNT(G) == 1; CONST PRINCIPAL Z; RECORD Y { }
            NODE Gamma IN G {
              TRANSITION Pass WHEN [a A == 1, ME, ANYONE] X x @@{ PUBLISH [ME, Z, ANYONE] Y() CITING [a, _, ANYONE] X; @@}
            }
            """,
            "PUBLISH [ME, G, ANYONE] X(1);",
            "[Constants] Z = z; [Authentication] * <-> * : HMAC-SHA256; [Non-repudiation] * -> * : ED25519;",
            "proved"
        ),
        ["the role of a party has no NODE"] = new(
            "ROLE Witness W; ASSUME COUNT(W) == 1;",
            "PUBLISH [ME, B, NOONE] X(1);",
            "w_1 : Witness; [Authentication] A -> B : TTP(w_1); * <-> * : HMAC-SHA256;",
            "proved"
        ),
        ["a Byzantine node adds another issuer's statement to its batch for a party"] = new(
            Byzantine,
            "PUBLISH [ME, B, B] X(1);",
            "[Authentication] * <-> * : HMAC-SHA256; [Non-repudiation] A -> * : TTP(z);",
            "proved"
        ),
        ["a forgery is relayed by its supposed issuer"] = new(
            """
            ROLE Gamma G; ASSUME COUNT(G) == 1; FAULTS { G BYZANTINE AT MOST 1; } RECORD Y { }
            NODE Gamma IN G { TRANSITION Ask @@{ PUBLISH [ME, A, NOONE] Y(); @@} }
            ROLE Delta D; ASSUME COUNT(D) == 2;
            NODE Delta IN D { INPUT say(Int n); TRANSITION Say ON say(k) @@{ PUBLISH [ME, B, NOONE] X(k); @@} }
            """,
            "",
            """
            [Channels] D <-> B : TLS; [Authentication] D -> B : Plain; * <-> * : HMAC-SHA256;
            [Dissemination] G -> A : PULL;
            """,
            "proved"
        ),
        ["an attesting set audits what it does not verify"] = new(
            Byzantine,
            "PUBLISH [ME, B, A] X(1);",
            "[Authentication] * <-> * : HMAC-SHA256; [Non-repudiation] A -> * : MATRIX(A, 1);",
            "proved"
        ),
        ["an honest issuer makes its verifier the only auditor"] = new(
            "",
            "FOREACH (b IN B) { PUBLISH [ME, b, b] X(1); }",
            "[Authentication] * <-> * : HMAC-SHA256;",
            "proved"
        ),
        ["a Byzantine issuer may name another auditor"] = new(
            Byzantine,
            "FOREACH (b IN B) { PUBLISH [ME, b, b] X(1); }",
            "[Authentication] * <-> * : HMAC-SHA256;",
            "refuted"
        ),
        ["a forgery of what every run has already published"] = new(
            "",
            "PUBLISH [ME, B, NOONE] X(1);",
            "[Authentication] * <-> * : Plain;",
            "refuted"
        ),
        ["a MAC as evidence for an auditor that also verifies"] = new(
            "",
            "PUBLISH [ME, B, B] X(1);",
            "[Authentication] * <-> * : HMAC-SHA256;",
            "refuted"
        ),
        ["the only issuer in an open role sends to itself"] = new(
            "",
            "IF (ME == ORDER(A)[0]) { PUBLISH [ME, ORDER(A)[0], NOONE] X(1); }",
            "[Authentication] * <-> * : Plain;",
            "undecided",
            Sizes: "COUNT(B) == 2"
        ),
        ["a group key of a principal that never publishes"] = new(
            Byzantine,
            "IF (ME == ORDER(A)[1]) { PUBLISH [ME, B, NOONE] X(1); }",
            "a_1 : Alpha; a_2 : Alpha; [Authentication] a_1 -> * : GROUP-HMAC-SHA256; * <-> * : ED25519;",
            "undecided"
        ),
        ["only another member cites a self-verified statement"] = new(
            "",
            """
            IF (ME == ORDER(A)[0]) { PUBLISH [ME, ME, A] X(1); }
            ELSE { PUBLISH [ME, B, NOONE] X(2) CITING [_, _, B] X; }
            """,
            "[Authentication] * <-> * : HMAC-SHA256;",
            "undecided"
        ),
        ["the verifier's signature is also an alternative for evidence"] = new(
            Byzantine,
            "PUBLISH [ME, B, A] X(1);",
            "[Authentication] * <-> * : ED25519; [Non-repudiation] * -> * : ED25519, HMAC-SHA256;",
            "undecided"
        ),
        ["the verifier requires that signature as an auditor"] = new(
            "",
            "PUBLISH [ME, B, B] X(1);",
            """
            b_1 : Beta; b_2 : Beta; [Authentication] * <-> * : HMAC-SHA256;
            [Non-repudiation] A -> b_1 : ED25519, HMAC-SHA256; * -> * : ED25519;
            """,
            "undecided"
        ),
        ["the issuer signs its own copy, and cites it"] = new(
            "",
            "PUBLISH [ME, ME, B] X(1); PUBLISH [ME, B, NOONE] X(2) CITING [_, _, B] X;",
            "[Authentication] * <-> * : ED25519;",
            "proved"
        ),
        ["a MAC is an alternative for evidence, and the verifier has no signature"] = new(
            Byzantine,
            "PUBLISH [ME, B, A] X(1);",
            "[Authentication] B -> * : ED25519; * <-> * : HMAC-SHA256; [Non-repudiation] * -> * : ED25519, HMAC-SHA256;",
            "refuted"
        ),
    };

    private static readonly Lazy<Dictionary<string, (Deployments.Case Case, Built Built)>> Programs = new(() =>
    {
        var cases = Examples.Values.Select((example, i) => CaseOf($"D{i}", example)).ToList();
        return Examples
            .Keys.Zip(cases.Zip(Batch.BuildSimulated(cases.Select(c => (c.Name, c.Program)))))
            .ToDictionary();
    });

    public static TheoryData<string> Names => [.. Examples.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_prover_and_the_attacks_agree(string name)
    {
        using var prover = DeploymentOracle.NewProver();
        var (one, built) = Programs.Value[name];
        var tally = new Tally();
        Assert.Null(new DeploymentOracle(one, built.Program!, prover, tally).Compare(one.Deployments.Head));
        Assert.Equal(1, tally[Examples[name].Verdict]);
    }

    private static Deployments.Case CaseOf(string name, Example example) =>
        new(
            0,
            name,
            $$"""
            PROGRAM {{name}}
            ROLE Alpha A;
            ROLE Beta B;
            ASSUME {{example.Sizes}};
            RECORD X { Int n; }
            {{example.Declarations}}
            NODE Alpha IN A { TRANSITION Send @@{ {{example.Body}} @@} }
            NODE Beta IN B { TRANSITION Hear WHEN [_, _, NOONE] X heard @@{ @@} }
            """,
            [$"[Principals] z : TRUSTED; {example.Deployment}"],
            FSharpList<Deployments.RoleSize>.Empty,
            Deployments.Family.Publishers,
            undefinedLine: new(() => null)
        );

    private sealed record Example(
        string Declarations,
        string Body,
        string Deployment,
        string Verdict,
        string Sizes = "COUNT(A) == 4 && COUNT(B) == 2"
    );
}
