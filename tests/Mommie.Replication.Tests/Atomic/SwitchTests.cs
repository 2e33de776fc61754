using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Messages;
using Mommie.Replication.Testing.Scenarios;
using Mommie.Replication.Tests.Reconfiguring;
using Mommie.Replication.Tests.Simulating;
using Xunit;

namespace Mommie.Replication.Tests.Atomic;

/// <summary>The switches that hosts make by themselves: to format 6, and to the first version of a new service.</summary>
public sealed class SwitchTests : IDisposable
{
    private readonly Scratch scratch = new();

    [Fact]
    public void The_format_rises_only_on_the_signed_reports_of_all_members()
    {
        DirectEpoch service = new(1, ServiceFormat.Portable),
            other = new(1, ServiceFormat.Portable);
        var three = Enumerable.Range(0, 3).Select(member => service.Report(member, 6, 1)).ToArray();
        var before = service.State.Machine.Snapshot();
        Assert.All(
            [
                service.Switch(three),
                service.Switch([.. three, three[0]]),
                service.Switch([.. three, service.Report(3, 5, 1)]),
                service.Switch([.. three, service.Report(3, 5, 1) with { Format = 6 }]),
                service.Switch([.. three, service.Report(3, 6, 1, signer: 0)]),
                service.Switch([.. three, other.Report(3, 6, 1)]),
                service.Order(new(CallKind.Switch, "[null"u8.ToArray())),
                service.Order(new(CallKind.Switch, "[null]"u8.ToArray())),
            ],
            // A replica of 0.7.0 gives this answer to the unknown kind.
            answer => Assert.Equal((AnswerStatus.Outdated, 0), (answer.Status, answer.Payload.Length))
        );
        Assert.Equal(ServiceFormat.Portable, service.State.Format);
        Assert.Equal(AnswerStatus.Ok, service.Switch([.. three, service.Report(3, 99, 1)]).Status);
        Assert.Equal(ServiceFormat.Atomic, service.State.Format);
        Assert.Equal(new Runtime.Wire.PagedValue(before), new(service.State.Machine.Snapshot()));
    }

    [Fact]
    public void A_handover_defers_the_raise()
    {
        var service = new DirectEpoch(1, ServiceFormat.Portable);
        service.Propose(new(1, ServiceFormat.Portable, service));
        service.Switch([.. Enumerable.Range(0, 4).Select(member => service.Report(member, 6, 1))]);
        Assert.Equal(ServiceFormat.Portable, service.State.Format);
    }

    [Theory]
    [InlineData(new[] { 2, 2, 2 }, false, 2)]
    [InlineData(new[] { 99, 2, 2 }, false, 2)]
    [InlineData(new[] { 99, 2, 1, 1 }, false, 1)]
    [InlineData(new[] { 2, 2 }, false, 1)]
    [InlineData(new[] { 2, 2, 2, 2 }, true, 1)]
    public void A_new_service_starts_in_the_version_of_a_quorum(int[] versions, bool hasServed, int expected)
    {
        var service = new DirectEpoch(DirectReplica.Of(() => new NewerTestMachine(), new()), 1, null, 1)
        {
            ChecksRestarts = false,
        };
        _ = hasServed ? service.Call(DirectEpoch.Command("count")) : null;
        service.Switch([.. versions.Select((version, member) => service.Report(member, 6, version))]);
        Assert.Equal($"{expected}", service.Call(DirectEpoch.Command("version")));
    }

    [Theory]
    [InlineData(ReplicationProtocol.Raft)]
    [InlineData(ReplicationProtocol.Pbft)]
    public void The_first_call_finds_the_latest_version_although_a_member_is_down(ReplicationProtocol protocol)
    {
        var setting = SimulatedService.Setting with
        {
            Protocol = protocol,
            Possible = Troubles.None,
            StartsInLatestVersion = true,
        };
        SimulatedService.Judge(setting, 1, async cluster =>
        {
            await cluster.Members[^1].ShutDownAsync();
            Assert.Equal("3", await cluster.Callers.Probe().SendAsync("version"));
            cluster.Members[^1].Start();
        });
    }

    [Theory]
    [Integration]
    [InlineData(ReplicationProtocol.Raft)]
    [InlineData(ReplicationProtocol.Pbft)]
    public async Task Hosts_raise_format_5_once_the_last_member_runs(ReplicationProtocol protocol)
    {
        var keys = scratch["keys"];
        var addresses = Enumerable
            .Range(0, protocol == ReplicationProtocol.Raft ? 3 : 4)
            .Select(_ => Scratch.FreeAddress());
        ServiceKeys.Create(keys, protocol, [.. addresses], ServiceFormat.Portable, isEncrypted: false);
        await using var service = new LocalService(keys);
        await service.StartAsync<TestMachine>([.. service.Replicas.SkipLast(1)]);
        await using var client = service.Connect();
        var cancel = TestContext.Current.CancellationToken;
        Assert.Equal("1", await client.InvokeAsync(new("count"), cancel));
        Assert.Contains($"raise it to 6 once this release runs on {service.Replicas[^1]}", await StatusAsync(keys));

        await service.StartAsync<TestMachine>(service.Replicas[^1]);
        using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        while (service.Replicas.Any(name => service.HostOf(name).Current!.View.Current.Format != ServiceFormat.Atomic))
        {
            await Task.Delay(20, patience.Token);
        }

        Assert.Equal("2", await client.InvokeAsync(new("count"), cancel));
        Assert.DoesNotContain("format 5", await StatusAsync(keys));
    }

    public void Dispose() => scratch.Dispose();

    private static async Task<string> StatusAsync(string keys)
    {
        var (_, output, errors) = await Tool.OutcomeAsync("status", "--service", keys);
        return string.Join(' ', (output + errors).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
    }
}
