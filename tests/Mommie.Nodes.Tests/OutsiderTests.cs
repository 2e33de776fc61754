using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests;

/// <summary>A TRUSTED party is no value of PRINCIPAL, unless the program reads a constant that names it.</summary>
public sealed class OutsiderTests
{
    private const string Program = """
        PROGRAM Names
        ROLE Peer P;
        CONST PRINCIPAL deputy;
        CONST PRINCIPAL archive;
        EXTERN PURE OPTION<PRINCIPAL> find(String name);
        EXTERN PRINCIPAL elect(String name);
        RECORD Inner { PRINCIPAL who; }
        RECORD Outer { SEQ<Inner> items; SET<PRINCIPAL> set; MAP<PRINCIPAL, OPTION<(Int, PRINCIPAL)>> map; }
        NODE Peer IN P {
          VAR OPTION<PRINCIPAL> last <- SOME(deputy);
          VAR Int heard <- 0;
          INPUT say(Outer o);
          INPUT lookUp(String name);
          INPUT vote(String name);
          INPUT name();
          TRANSITION Say ON say(o) @@{ PUBLISH [ME, P UNION { archive }, NOONE] Outer(o.items, o.set, o.map); @@}
          TRANSITION Hear WHEN [p P == 1, ME, NOONE] Outer o @@{ heard <- heard + 1; @@}
          TRANSITION LookUp ON lookUp(n) @@{ last <- find(n); @@}
          TRANSITION Vote ON vote(n) @@{ PRINCIPAL w <- elect(n); last <- SOME(w); @@}
          TRANSITION Name ON name() @@{ PUBLISH [ME, P, NOONE] Inner(ME); @@}
        }
        """;

    private const string Bodies = """
        using Mommie.Runtime;
        namespace Names;
        public sealed class Directory : INamesExterns
        {
            public Option<Principal> Find(string name) => Option.Some(new Principal(name));
            public Principal Elect(string name) => new(name);
        }
        public sealed partial class PeerName
        {
            partial void Body(IPeer node) => node.Publish(node.Constants.P, Auditors.NoOne, new Inner(new("z")));
        }
        """;

    private static readonly Generated Code = Generated.Of(
        Program,
        "P=p1 p2;Parties=x y z",
        "deputy=x;archive=y",
        bodies: Bodies,
        byHand: "Peer.Name"
    );

    private readonly SingleNode node = new(
        new(
            Code.Program,
            new()
            {
                Principals = Code.Setting.Principals,
                Members = new Dictionary<string, IReadOnlyList<Principal>> { ["P"] = Code.Setting.Members["P"] },
                Constants = Code.Setting.Constants,
                Durations = Code.Setting.Durations,
                Assertions = Assertions.Off,
            }
        ),
        "p1",
        Activator.CreateInstance(Code.TypeNamed("Directory"))
    );

    [Theory]
    [InlineData("Outer(SEQ{Inner(p1), Inner(WHO)}, {}, MAP{})")]
    [InlineData("Outer(SEQ{}, {p1, WHO}, MAP{})")]
    [InlineData("Outer(SEQ{}, {}, MAP{WHO: NIL})")]
    [InlineData("Outer(SEQ{}, {}, MAP{p1: SOME((1, WHO))})")]
    public void Statements_and_calls_are_checked_at_any_depth(string record)
    {
        foreach (var (who, isValue) in new[] { ("p2", true), ("x", true), ("y", false), ("z", false) })
        {
            var text = record.Replace("WHO", who, StringComparison.Ordinal);
            Assert.Equal(isValue ? Intake.Held : Intake.Malformed, node.Hear("p2", text));
            Assert.Equal(isValue, node.Core.Parse($"say({text})", out _) is not null);
        }

        Assert.Equal(2L, node.Core.Value("heard"));
    }

    [Fact]
    public void A_call_that_was_built_in_code_is_refused()
    {
        var call = new SingleNode(Code, "p1").Core.Parse("say(Outer(SEQ{}, {z}, MAP{}))", out _)!;
        Assert.Contains("z is a TRUSTED party", Assert.Throws<ArgumentException>(() => node.Core.Call(call)).Message);
        Assert.Empty(node.Core.WaitingCalls);
    }

    [Fact]
    public void A_party_that_is_only_addressed_still_gets_its_statements()
    {
        node.Call("say(Outer(SEQ{}, {}, MAP{}))");
        Assert.Contains(new Principal("y"), Assert.Single(node.Published).Verifiers);
    }

    [Fact]
    public void A_pure_extern_that_returns_a_party_is_undefined()
    {
        node.Call("lookUp(\"p2\")").Call("lookUp(\"z\")");
        Assert.Equal("SOME(p2)", Show.Text(node.Core.Value("last")));
        Assert.Contains("z is a TRUSTED party", node.Core.Counters.LastUndone!.Cause);
    }

    [Theory]
    [InlineData("vote(\"z\")", "elect")]
    [InlineData("name()", "Inner")]
    public void A_firing_that_cannot_be_undone_stops_the_node(string call, string source)
    {
        var stopped = Assert.Throws<NodeStoppedException>(() => node.Call(call));
        Assert.Contains($"{source} has a value outside its type: z is a TRUSTED party", stopped.Message);
        Assert.Empty(node.Published);
    }
}
