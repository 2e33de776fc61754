using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Mommie.Api;
using Mommie.Testing;
using Mommie.Testing.Random;
using Xunit;

namespace Mommie.Nodes.Tests.BodyTests;

/// <summary>What <c>emit-asserts --tests</c> generates.</summary>
[Integration]
public sealed class GeneratedTestsTests
{
    private const string Ledger = """
        PROGRAM Ledger
        ROLE Client C;
        ROLE Server S;
        FAULTS { S RESTART; }
        TYPE Op;
        TYPE Receipt;
        EXTERN Receipt apply(Op op);
        RECORD Ask { Op op; Int stamp; }
        RECORD Done { Receipt receipt; }

        NODE Client IN C {
          VAR Int stamp <- 0;
          INPUT submit(Op op);
          TRANSITION Submit ON submit(op) @@{ stamp <- stamp + 1; PUBLISH [ME, S, NOONE] Ask(op, stamp); @@}
        }

        NODE Server IN S {
          STABLE VAR Int served <- 0;
          VAR Bool recovered <- FALSE;
          INIT @@{ IF (served > 0) { recovered <- TRUE; } @@}

          TRANSITION Serve WHEN [c C == 1, ME, NOONE] Ask ask
          @@{
            Receipt receipt <- apply(ask.op);
            IF (served < 0) { served <- 0; }
            served <- served + 1;
            PUBLISH [ME, c, NOONE] Done(receipt);
          @@}
        }
        """;

    private const string Server = """
        using Mommie.Runtime;
        namespace Ledger;

        public sealed record Put(string Key) : Op;

        public partial class ServerInit
        {
            partial void Body(IServer node) => node.Recovered = node.Served > 0;
        }

        public partial class ServerServe(int step)
        {
            partial void Body(IServer node, Principal c, Ask ask)
            {
                node.Served += step;
                node.Publish(c, Auditors.NoOne, new Done(node.Externs.Apply(new Put(((Put)ask.Op).Key))));
            }
        }
        """;

    private const string Hooks = """
        namespace Ledger;

        public partial class LedgerTests
        {
            static partial void MapOp(string name, ref Op value) => value = new Put(name);

            static partial void CreateServerServe(ref ServerServe? body) => body = new(1);
        }
        """;

    private static readonly string[] Protocols =
    [
        "Raft/Raft",
        "Pbft/Pbft",
        "ViewstampedReplication/ViewstampedReplication",
        "Services/RaftService",
        "Services/PbftService",
    ];

    private static readonly Lazy<Suite> Hooked = new(() => Suite.Of(Ledger, Hooks));

    [Fact]
    public void Hooks_supply_values_and_bodies_and_an_unwritten_node_is_skipped()
    {
        const string Unwritten = "no body of this NODE is written";
        Outcome[] expected =
        [
            new("Client_INIT", Unwritten, null),
            new("Client_Submit", Unwritten, null),
            new("Server_INIT", null, null),
            new("Server_Serve", null, null),
        ];
        Assert.Equal(expected, Hooked.Value.Run(Suite.Parse(Server)));
    }

    [Fact]
    [Long]
    public void A_missing_hook_is_named()
    {
        var suite = new Suite(AssertionEmitter.Emit(new("test.mommie", Ledger), null), Hooked.Value.Tests);
        Assert.Contains("implement CreateServerServe", suite.Run(Suite.Parse(Server))[^1].Failure);
    }

    [Fact]
    public void An_INIT_is_also_tested_after_a_restart_and_a_failure_shows_the_state()
    {
        var forgetful = Suite.Parse(Server.Replace("node.Served > 0", "false"));
        var failed = Assert.Single(Hooked.Value.Run(forgetful), outcome => outcome.Failure is not null);
        Assert.Equal("Server_INIT", failed.Name);
        Assert.Matches(@"(?s)variable recovered .*expected  TRUE.*from a run of .*served = [1-9]", failed.Failure);
    }

    [Fact]
    public void A_branch_that_no_run_takes_is_named()
    {
        var warning = Assert.Single(Hooked.Value.Tests.Diagnostics, d => d.Code == "MOM5108");
        Assert.Equal("no sampled run takes the branch for TRUE in Server.Serve, so no test covers it", warning.Message);
        Assert.Contains("// Not tested: the branch for TRUE (test.mommie:25).", Hooked.Value.Tests.Files[0].Text);
    }

    // The checker adds ghost code to the first body, and expands the KNOWN of the second.
    [Theory]
    [InlineData("EMIT told(count + 1);", "INVARIANT Positive : FORALL p IN P : FORALL n IN p.told : n > 0")]
    [InlineData("seen <- KNOWN [q P >= 1, ME, NOONE] Join {{ group == q; }};", "")]
    public void Branches_are_those_of_the_body_as_written(string statement, string claim)
    {
        var program = $$"""
            PROGRAM Lowered
            ROLE Peer P;
            RECORD Join { SET<Peer> group; }
            NODE Peer IN P {
              VAR Int count <- 0;
              VAR Bool seen <- FALSE;
              INPUT step();
              OUTPUT told(Int n);
              TRANSITION Step ON step() @@{
                {{statement}}
                IF (count < 0) { count <- 0; }
                IF (count == 0) { PUBLISH [ME, P, NOONE] Join({ ME }); }
                count <- count + 1;
              @@}
            }
            {{claim}}
            MODEL one { P = { p1 }; }
            """;
        Assert.Equal(["// Not tested: the branch for TRUE (test.mommie:11)."], Untested(program));
    }

    // To list the lies that may arrive, Step evaluates the auditors of INIT's pattern. They have the same number as its IF.
    [Fact]
    public void An_expression_of_another_body_covers_no_branch()
    {
        const string Program = """
            PROGRAM Foreign
            ROLE Peer P;
            FAULTS { P BYZANTINE AT MOST 1; }
            RECORD Note { }
            NODE Peer IN P {
              VAR Bool seen <- FALSE;
              VAR Int count <- 0;
              INPUT step();
              INIT @@{ seen <- KNOWN [_, _, P] Note; @@}
              TRANSITION Step ON step() @@{
                count <- 1;
                IF (count < 0) { count <- 0; }
                seen <- KNOWN [_, ME, NOONE] Note;
              @@}
            }
            MODEL two { P = { p1, p2 }; }
            """;
        Assert.Equal(["// Not tested: the branch for TRUE (test.mommie:12)."], Untested(Program));
    }

    [Fact]
    [Long]
    public void The_output_depends_on_the_program_alone() =>
        Assert.Equal(Hooked.Value.Tests.Files, Suite.Of(Ledger).Tests.Files);

    [Fact]
    [Long]
    public void The_body_specs_of_a_protocol_pass_its_tests() => CheckProtocol(Protocols[0]);

    // Every tenth seed stands for a protocol, whose walks take minutes.
    [Fact]
    [Long]
    [Campaign(Campaigns.Nodes)]
    public void The_body_specs_of_random_programs_pass_their_tests()
    {
        var judged = 0;
        foreach (var seed in Seeds.Draw(1))
        {
            if (seed % 10 != 0)
                Seeded.CheckProgram(seed, Programs.generate(seed), Check);
            else if (Seeded.HasMinutes(3))
                Seeded.Check(seed, () => CheckProtocol(Seeded.Pick(Protocols, seed / 10)));
        }

        Assert.True(judged > 0 || !Seeds.AreFixed, "no program has tests");

        void Check(string program)
        {
            if (Suite.Of(program) is not { Tests.Files.Count: > 0 } suite)
                return;
            if (Failures(suite).FirstOrDefault() is { } failure)
                Assert.Fail(failure);
            judged++;
            Seeds.Judged();
        }
    }

    private static void CheckProtocol(string program)
    {
        Assert.Empty(Failures(Suite.Of(ProgramFile.text(Repository.PathOf("specs", $"{program}.mommie")))));
        Seeds.Judged();
    }

    private static IEnumerable<string> Untested(string program) =>
        Suite
            .Of(program)
            .Tests.Files[0]
            .Text.Split('\n', StringSplitOptions.TrimEntries)
            .Where(line => line.Contains("Not tested"));

    // Each body runs its own body spec, which repeats the checker's firing unless the test lacks something that it reads.
    private static IEnumerable<string> Failures(Suite suite)
    {
        var bodies =
            from tree in suite.Assertions
            from spec in tree.GetRoot().DescendantNodes().OfType<MethodDeclarationSyntax>()
            where spec.Identifier.Text == "Spec"
            select Delegating((ClassDeclarationSyntax)spec.Parent!, spec);
        try
        {
            // A body spec checks citations, and makes none.
            return
            [
                .. suite
                    .Run(bodies)
                    .Select(o => o.Failure)
                    .OfType<string>()
                    .Where(f => !f.Contains("evidence cited with")),
            ];
        }
        catch (InvalidOperationException error)
        {
            return [error.Message];
        }
    }

    private static SyntaxTree Delegating(ClassDeclarationSyntax type, MethodDeclarationSyntax spec)
    {
        var body = type.Members.OfType<MethodDeclarationSyntax>().Single(m => m.Identifier.Text == "Body");
        var parameters = spec.ParameterList.Parameters;
        var rest = string.Concat(parameters.Skip(1).Select(p => $", {p.Identifier.Text}"));
        return Suite.Parse(
            $$"""
            using Mommie.Runtime;
            namespace {{((FileScopedNamespaceDeclarationSyntax)type.Parent!).Name}};
            public partial class {{type.Identifier.Text}}
            {
                partial void Body{{body.ParameterList}} => Spec(({{parameters[0].Type}})node{{rest}});
            }
            """
        );
    }
}
