using System.Net;
using System.Text.Json.Nodes;
using Mommie.Hosting.Tests.Connections;
using Mommie.Replication.Directories;
using Mommie.Runtime.Modules.Keys;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary><c>mommie status</c> at a service in this process.</summary>
[Integration]
public sealed class StatusTests : IDisposable
{
    private const string Notice = "mommie: found no quorum; asking once more, and waiting up to 15 s\n";

    private readonly Scratch scratch = new();

    private string Keys => scratch["keys"];

    [Fact]
    public async Task Credentials_are_not_counted_as_clients_that_do_not_run()
    {
        await using var service = LocalService.Create(Keys, ReplicationProtocol.Raft);
        await service.StartAsync<TestMachine>();
        await service.LeaderAsync();
        var (_, text, _) = await Tool.OutcomeAsync("status", Keys);
        Assert.DoesNotContain("not running", text, StringComparison.Ordinal);
        Assert.Contains("\n5 credentials for callers, not listed\n", text, StringComparison.Ordinal);

        // A directory from which a node has run is a client's.
        File.WriteAllText(Path.Combine(Keys, "c1", KeyFiles.Started), "");
        (_, text, _) = await Tool.OutcomeAsync("status", Keys);
        Assert.Contains("\n1 client not running\n4 credentials for callers", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_quorum_that_is_slow_to_answer_is_found_by_a_second_survey()
    {
        await using var service = LocalService.Create(Keys, ReplicationProtocol.Raft);
        await service.StartAsync<TestMachine>();
        await service.LeaderAsync();
        var caller = Path.Combine(Keys, "c1");
        using var second = SlowDown(caller, "r2");
        using var third = SlowDown(caller, "r3");

        var (_, output, errors) = await Tool.OutcomeAsync("status", "--service", caller, "--format", "json");
        var members = JsonNode.Parse(output)!["service"]!["members"]!.AsArray();
        Assert.Equal(["up", "up", "up"], members.Select(member => (string?)member!["state"]));
        Assert.Equal(Notice, errors);
    }

    [Fact]
    public async Task A_lack_of_quorum_is_reported_after_the_second_survey()
    {
        ServiceKeys.Create(Keys, ReplicationProtocol.Raft, Scratch.FreeAddress());
        var (code, output, errors) = await Tool.OutcomeAsync("status", "--service", Keys);
        Assert.Equal((1, Notice), (code, errors));
        Assert.Contains("no quorum answers", output, StringComparison.Ordinal);
    }

    public void Dispose() => scratch.Dispose();

    // Holds up each direction once, so that a handshake outlasts both the first survey and the usual time to connect.
    private static FaultyProxy SlowDown(string caller, string replica)
    {
        var address = ServiceDirectory.Read(caller).Addresses[replica];
        var proxy = new FaultyProxy(IPEndPoint.Parse(address).Port, (bytes, offset) =>
        {
            Thread.Sleep(offset == 0 ? 2600 : 0);
            return bytes;
        });
        var plan = Path.Combine(caller, KeyFiles.Plan);
        File.WriteAllText(plan, File.ReadAllText(plan).Replace(address, proxy.Address, StringComparison.Ordinal));
        return proxy;
    }
}
