using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests.Snapshots;

/// <summary>How the state of the application gets into a snapshot.</summary>
public sealed class ApplicationSnapshotTests
{
    private const string Text = """
        PROGRAM Sum
        ROLE T N;
        ROLE U M;
        ROLE V W;
        TYPE Op;
        RECORD Do { Op op; }
        EXTERN Int add(Int n);
        /*pair*/
        NODE T IN N {
          VAR OPTION<Op> kept <- NIL;
          INPUT go(Int n);
          INPUT keep(Op op);
          INPUT tell();
          OUTPUT sum(Int n);
          TRANSITION Go ON go(n) @@{ Int s <- add(n); EMIT sum(s); @@}
          TRANSITION Keep ON keep(op) @@{ kept <- SOME(op); PUBLISH [ME, N, NOONE] Do(op); @@}
          TRANSITION Tell ON tell() ANDWHEN [_, ME, NOONE] Do x WHERE kept == SOME(x.op) @@{ PUBLISH [ME, N, NOONE] Do(VALUE(kept)); @@}
        }
        NODE U IN M { INPUT go(); TRANSITION Go ON go() @@{ @@} }
        NODE V IN W { INPUT go(); TRANSITION Go ON go() @@{ @@} }
        """;

    private const string Applications = """
        using System;
        using System.Text;
        using Mommie.Runtime.Nodes;
        using Mommie.Runtime.Wire;
        namespace Sum;
        public sealed record Word(string Text) : Op;
        public class Plain : ISumExterns, ISumFormats
        {
            protected long total;
            public Format<Op> Op => Formats.Opaque<Op>(
                op => Encoding.UTF8.GetBytes(((Word)op).Text + Suffix),
                bytes => new Word(Encoding.UTF8.GetString(bytes.Span).TrimEnd('!')),
                text => new Word(text));
            protected virtual string Suffix => "";
            public long Add(long n) => total += n;
            public long Total() => total;
            public virtual void Reset(long s) => total = s;
        }
        public sealed class Newer : Plain { protected override string Suffix => "!"; }
        public sealed class NeverRestored : Plain { public override void Reset(long s) => throw new InvalidOperationException("no reset"); }
        public sealed class Saving : Plain, ISnapshotable
        {
            public PagedValue Save() => new([new Page(BitConverter.GetBytes(total))]);
            public void Load(PagedValue state) => total = BitConverter.ToInt64(state.Pages[0].Bytes.Span);
        }
        """;

    private static readonly Generated Unpaired = Compile(Text);

    private static readonly Generated Paired = Compile(
        Text.Replace("/*pair*/", "EXTERN READS Int total(); EXTERN RESTORES reset(Int s);")
    );

    [Theory]
    [InlineData(true, "NeverRestored", "Plain")]
    [InlineData(true, "Plain", "Saving")]
    [InlineData(true, "Saving", "Saving")]
    [InlineData(false, "Saving", "Saving")]
    public void The_application_continues(bool hasPair, string before, string after)
    {
        var program = hasPair ? Paired : Unpaired;
        var node = new SingleNode(program, "n1", Application(program, before)).Call("go(2)");
        Assert.Equal(["sum(5)"], node.Restarted(Application(program, after)).Call("go(3)").Outputs);
    }

    [Fact]
    public void The_stand_in_needs_no_pair()
    {
        var node = new SingleNode(Unpaired, "n1").Call("go(2)");
        Assert.Equal(node.Restarted().Call("go(3)").Outputs[^1], node.Call("go(3)").Outputs[^1]);
    }

    [Theory]
    [InlineData("n1", "Plain", "EXTERN RESTORES")]
    [InlineData("m1", "Plain", null)]
    [InlineData("w1", "Plain", "hand-written bodies")]
    [InlineData("w1", "Saving", null)]
    public void A_node_that_cannot_save_says_why(string me, string application, string? obstacle)
    {
        var core = new SingleNode(Unpaired, me, Application(Unpaired, application)).Core;
        Assert.Equal(obstacle is null, core.CanSnapshot);
        if (obstacle is not null)
            Assert.Contains(obstacle, Assert.Throws<InvalidOperationException>(core.SaveSnapshot).Message);
    }

    [Theory]
    [InlineData("Saving", "Plain", "implements ISnapshotable")]
    [InlineData("Plain", "NeverRestored", "no reset")]
    public void An_application_that_cannot_load_is_reported(string before, string after, string reason)
    {
        var node = new SingleNode(Paired, "n1", Application(Paired, before));
        var error = Assert.Throws<SnapshotException>(() => node.Restarted(Application(Paired, after)));
        Assert.Contains(reason, error.Message);
    }

    [Fact]
    public void An_opaque_value_keeps_its_bytes_under_a_newer_application()
    {
        var node = new SingleNode(Paired, "n1", Application(Paired, "Plain")).Call("keep(a)");
        var upgraded = node.Restarted(Application(Paired, "Newer")).Restarted(Application(Paired, "Newer"));
        Assert.Equal(node.Published, upgraded.Call("tell()").Published);
        Assert.NotEqual(node.Published[0], upgraded.Call("keep(a)").Published[^1]);
    }

    private static Generated Compile(string text) =>
        Generated.Of(text, "N=n1;M=m1;W=w1", bodies: Applications, byHand: "V.Go");

    private static object Application(Generated program, string name) =>
        Activator.CreateInstance(program.Program.GetType().Assembly.GetType("Sum." + name, throwOnError: true)!)!;
}
