using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>What the keys of a new service are like, unless the operator asks for something else.</summary>
[Integration]
public sealed class HostedKeysTests : IDisposable
{
    private readonly Scratch scratch = new();

    private string Keys => scratch["keys"];

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData("c5")]
    [LongData("c7", "--members", "R=7")]
    public async Task A_service_starts_in_the_latest_format_and_callers_get_only_credentials(
        string last,
        params string[] options
    )
    {
        Assert.DoesNotContain("MOM6043", await Tool.MommieAsync(Command("Raft", options)));
        var keys = ServiceDirectory.Read(Keys);
        Assert.Equal((ServiceFormat.Latest, last), (keys.Format, keys.Operator));
        Assert.Equal(["caller.key"], Directory.GetFiles(Path.Combine(Keys, "c1", "secret")).Select(Path.GetFileName));
    }

    [Fact]
    public async Task Too_few_credentials_are_refused()
    {
        Assert.Contains("error MOM6043", await Tool.RefusalAsync(Command("Raft", "--members", "C=2")));
        Assert.False(Directory.Exists(Keys));
    }

    [Theory]
    [InlineData(ReplicationProtocol.Raft)]
    [LongData(ReplicationProtocol.Pbft)]
    public async Task The_library_makes_the_encrypted_plan_that_the_tool_proves_and_an_update_keeps_it(
        ReplicationProtocol protocol
    )
    {
        ServiceKeys.Create(Keys, protocol);
        var channels = ServiceDirectory.Read(Keys).Plan.Channels;
        Assert.Contains(channels, one => one.Kind == "TLS" && one.From.Contains("r1") && one.To.Contains("r2"));
        Assert.StartsWith("unchanged", await Tool.MommieAsync(Command($"{protocol}", "--update")));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false, "--encrypt", "false")]
    public async Task The_tool_encrypts_unless_told_otherwise(bool isEncrypted, params string[] options)
    {
        await Tool.MommieAsync(Command("Raft", ["--members", "C=3", .. options]));
        Assert.Equal(isEncrypted, ServiceDirectory.Read(Keys).Plan.Channels.Count > 0);
    }

    [Fact]
    public async Task Git_takes_nothing_of_a_dealers_keys_or_of_a_card()
    {
        ServiceKeys.Create(Keys, ReplicationProtocol.Raft);
        string[] card = ["card", "--service", Path.Combine(Keys, "c5", "service.json"), "--keys", scratch["far"]];
        await Tool.MommieAsync([.. card, "r9", "--address", "127.0.0.1:7109"]);
        await Tool.MommieAsync([.. card, "web"]);
        await File.WriteAllTextAsync(scratch["notes"], "", TestContext.Current.CancellationToken);
        await Tool.RunAsync("git", "-C", scratch[""], "init", "--quiet");
        Assert.Equal("notes\n", await Tool.RunAsync("git", "-C", scratch[""], "ls-files", "-o", "--exclude-standard"));
    }

    private string[] Command(string protocol, params string[] options) =>
        [
            "keys",
            $"specs/Services/{protocol}Service2.mommie",
            "--deployment",
            $"specs/Services/{protocol.ToLowerInvariant()}2.deploy",
            "-o",
            Keys,
            .. options,
        ];
}
