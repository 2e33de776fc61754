using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Runtime.Nodes;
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

    [Fact]
    public async Task Too_few_clients_get_node_keys_that_the_library_cannot_host()
    {
        var said = await Tool.MommieAsync(Command("Raft", "--members", "C=2", "--hosted", "false"));
        Assert.Matches("warning MOM6043.*cannot host these keys", said);
        await using var service = new LocalService(Keys);
        var refusal = await Assert.ThrowsAsync<SettingException>(() => service.StartAsync<TestMachine>("r1"));
        Assert.Contains("cannot be hosted", refusal.Message);
    }

    [Fact]
    public async Task A_directory_with_a_plan_and_no_credential_is_sent_to_the_migration()
    {
        const string Advice = "run `mommie migrate` on the service's key directory";
        var service = LocalService.Create(Keys, ReplicationProtocol.Raft);
        string RefusalOf(params string[] clients) =>
            Assert.Throws<SettingException>(() => service.Connect(clients: clients)).Message;
        Assert.Contains("no credential 'c9', only c1, c2", RefusalOf("c9"));

        File.Delete(Path.Combine(Keys, "c2", "secret", "caller.key"));
        Assert.EndsWith(Advice, RefusalOf("c2"));
        Array.ForEach(Directory.GetFiles(Keys, "caller.key", SearchOption.AllDirectories), File.Delete);
        Assert.EndsWith(Advice, RefusalOf());
        Assert.Contains(Advice, await Tool.RefusalAsync("reconfigure", "--keys", Keys));
        Assert.Contains(Advice, await Tool.RefusalAsync("status", "--service", Keys));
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
