using Mommie.Cli.Tests.Service;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Emitting;

/// <summary>What <c>keys --update</c> writes, and what it refuses.</summary>
public sealed class KeysUpdateTests : IDisposable
{
    private const string Deployment = """
        DEPLOYMENT alarm FOR Alarm
        [Principals] s1 : Server @ 127.0.0.1:7201; s2 : Server;
        [Timeouts] delay = 20ms;
        [Authentication] S <-> S : HMAC-SHA256;
        [Dissemination] S -> S : FLOOD 50ms;
        [Batching] S -> S : 16 / 5ms;

        """;

    private static readonly string Program = Repository.PathOf("tests", "cases", "node", "Alarm.mommie");

    private static readonly Lazy<Plan> First = new(() =>
    {
        using var scratch = new Scratch();
        var deployment = scratch.Write("alarm.deploy", Deployment);
        return NodeCluster.Prove(Program, deployment, "--members", "S=3", "--addresses", "127.0.0.1:7300");
    });

    private readonly Scratch scratch = new();

    public KeysUpdateTests() => Assert.Null(KeyDirectories.Create(First.Value, scratch.PathOf("keys")));

    public void Dispose() => scratch.Dispose();

    [Fact]
    public void A_revision_changes_the_plan_and_nothing_else()
    {
        var (before, files) = (Open("s1"), Contents());
        var changed = Deployment.Replace("20ms", "2s").Replace("16 / 5ms", "64 / 1ms").Replace("50ms", "80ms");
        var outcome = Update(
            "keys",
            changed.Replace("7201", "7202").Replace("S <-> S", "S  <->  S"),
            "--limit",
            "IssuerBytes=1G"
        );
        Assert.StartsWith(
            """
            revision 1
              timeout delay: 20ms -> 2s
              dissemination line 1: 50ms -> 80ms
              batching line 1: 16 / 5ms -> 64 / 1ms
              address s1: 127.0.0.1:7201 -> 127.0.0.1:7202
              limit IssuerBytes: default -> 1 GiB
            wrote
            """,
            outcome.Output
        );
        var after = Open("s3");
        Assert.Equal((before.Epoch, before.DeploymentHash), (after.Epoch, after.DeploymentHash));
        Assert.Equal((2_000_000, 64), (after.Timeouts["delay"], after.Batching![0].Count));
        Assert.Equal(["127.0.0.1:7202", "127.0.0.1:7300", "127.0.0.1:7301"], after.Principals.Select(p => p.Address));
        Assert.Equal(["plan.json"], Contents().Except(files).Select(f => Path.GetFileName(f.Path)).Distinct());

        // Limits stay until they are reset.
        Assert.DoesNotContain("limit", Update("keys", Deployment).Output);
        Assert.StartsWith(
            "revision 3\n  limit IssuerBytes: 1 GiB -> default\n",
            Update("keys", Deployment, "--limit", "issuerbytes=default").Output
        );
        Assert.StartsWith("unchanged: revision 3", Update("keys", Deployment).Output);
    }

    [Fact]
    [Long]
    public void UNTIL_is_a_setting_and_the_stages_before_it_are_not()
    {
        var program = Repository.PathOf("specs", "Register", "RegisterMasking.mommie");
        var preferred = File.ReadAllText(Repository.PathOf("specs", "Register", "preferred.deploy"));
        Outcome Keys(string deployment, params string[] options) =>
            Tool.Run([
                "keys",
                program,
                "--deployment",
                scratch.Write("r.deploy", deployment),
                "-o",
                scratch.PathOf("r"),
                .. options,
            ]);

        Assert.Equal(ExitCode.Ok, Keys(preferred.Replace(" UNTIL;", ""), "--addresses", "127.0.0.1:7300").Code);
        Assert.Contains(
            "revision 1\n  dissemination line 1: 500ms -> 500ms, UNTIL\n",
            Keys(preferred, "--update").Output
        );
        Assert.Contains(
            "[Dissemination] changed in something other than its timeouts and UNTIL",
            Keys(preferred.Replace("OPTIMISTIC(QUORUM) 500ms;", ""), "--update").Output
        );
    }

    [Fact]
    public void Directories_that_are_updated_one_by_one_get_the_same_plan()
    {
        Assert.StartsWith("revision 1", Update("keys/s2", Deployment, "--timeout", "delay=1s").Output);
        Assert.Equal(20_000, Open("s1").Timeouts["delay"]);
        var rest = Update("keys", Deployment, "--timeout", "delay=1s").Output;
        Assert.StartsWith("revision 1", rest);
        Assert.DoesNotContain("s2/plan.json", rest);
        Assert.Single(
            Contents().Where(f => f.Path.EndsWith("plan.json", StringComparison.Ordinal)).DistinctBy(f => f.Text)
        );
    }

    [Theory]
    [InlineData("HMAC-SHA256", "HMAC-SHA512", "MOM6042", "[Authentication] changed")]
    [InlineData("s2 : Server;", "s2 : Server; s3 : Server; s4 : Server;", "MOM6042", "Server: s1 s2 s3 -> s1 s2 s3 s4")]
    [InlineData("[Batching] S -> S : 16 / 5ms;", "", "MOM6042", "[Batching] changed in something other than")]
    [InlineData("FLOOD", "PULL", "MOM6042", "[Dissemination] changed in something other than")]
    [InlineData("16 / 5ms", "16", "MOM6005", "refuted")]
    public void Other_changes_are_refused(string old, string changed, string code, string reason)
    {
        var files = Contents();
        var outcome = Update("keys", Deployment.Replace(old, changed));
        Assert.Equal(code == "MOM6005" ? ExitCode.Refuted : ExitCode.Input, outcome.Code);
        Assert.Contains(code, outcome.Output);
        Assert.Contains(reason, outcome.Output);
        Assert.Equal(files, Contents());
    }

    [Fact]
    public void Another_program_is_refused()
    {
        var outcome = Tool.Run(
            "keys",
            RelayCluster.Source,
            "--deployment",
            RelayCluster.Deployment,
            "--update",
            "-o",
            scratch.PathOf("keys")
        );
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Contains("this program differs from the version of Alarm", outcome.Output);
        Assert.Contains("mommie reconfigure", outcome.Output);
    }

    [Fact]
    public void Hand_edits_of_a_revised_plan_are_refused()
    {
        Update("keys", Deployment, "--timeout", "delay=1s", "--limit", "WaitingCalls=77");
        var path = scratch.PathOf("keys", "s1", "plan.json");
        var text = File.ReadAllText(path);
        foreach (
            var value in (string[])["\"delay\": 1000000", "\"delay\": 20000", "\"number\": 1", "\"WaitingCalls\": 77"]
        )
        {
            Assert.Contains(value, text);
            File.WriteAllText(path, text.Replace(value, value + "0"));
            Assert.False(NodeDirectory.Open(scratch.PathOf("keys"), "s1", out _, out var error));
            Assert.Contains("was changed after its keys were made", error);
            Assert.Equal(ExitCode.Input, Update("keys", Deployment).Code);
        }

        File.WriteAllText(path, text.Replace("7201", "7209"));
        Assert.Equal("127.0.0.1:7209", Open("s1").Principals[0].Address);
    }

    [Theory]
    [InlineData("Quota=1", "one of FrameBytes")]
    [InlineData("IssuerBytes=0", "from 1 B")]
    [InlineData("CallBytes=4G", "to 1 GiB")]
    [InlineData("SilenceTime=5", "from 1us")]
    public void Bad_limits_are_usage_errors(string limit, string expected) =>
        Assert.Contains(expected, Update("keys", Deployment, "--limit", limit).Error);

    private Outcome Update(string directory, string deployment, params string[] options) =>
        Tool.Run([
            "keys",
            Program,
            "--deployment",
            scratch.Write("next.deploy", deployment),
            "--update",
            "-o",
            scratch.PathOf(directory),
            .. options,
        ]);

    private Plan Open(string name)
    {
        Assert.True(NodeDirectory.Open(scratch.PathOf("keys"), name, out var directory, out var error), error);
        using (directory)
            return directory.Plan;
    }

    private List<(string Path, string Text)> Contents() =>
        [
            .. Directory
                .GetFiles(scratch.PathOf("keys"), "*", SearchOption.AllDirectories)
                .Order()
                .Select(f => (f, File.ReadAllText(f))),
        ];
}
