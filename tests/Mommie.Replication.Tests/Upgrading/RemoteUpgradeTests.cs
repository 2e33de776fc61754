using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Replication.Operating;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary><c>mommie upgrade</c> with only the operator's credential, on replicas whose statics differ.</summary>
public sealed class RemoteUpgradeTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    [Long]
    public async Task A_step_needs_every_member_unless_it_is_forced()
    {
        using var service = new LoanService(ServiceFormat.Portable);
        await Task.WhenAll(service.StartAsync("r1"), service.StartAsync("r2"));
        await using var client = service.Connect();
        await client.InvokeAsync(new(new("5%")), Cancel);
        var raise = service.Upgrade("--service-format", "6");
        Assert.Contains("installed on r3 (it does not answer", await Tool.RefusalAsync(raise));
        Assert.Contains("the service runs format 5", await Tool.MommieAsync(service.Upgrade("--service-format", "4")));
        Assert.Contains("the service runs format 6", await Tool.MommieAsync([.. raise, "--force"]));

        await service.StartAsync("r3");
        Assert.Contains(
            "version 3 is not installed on r1, r2, r3",
            await Tool.RefusalAsync(service.Upgrade("--to", "3"))
        );
        Assert.Contains("the service runs version 2", await Tool.MommieAsync(service.Upgrade("--to", "2")));
        await service.StopAsync("r1");
        Assert.Equal("5%", await client.InvokeAsync(new(), Cancel));
    }

    [Fact]
    [Long]
    public async Task A_constant_that_differs_after_a_restart_is_logged_once_by_each_host()
    {
        using var service = new LoanService(ServiceFormat.Portable);
        await service.StartAllAsync();
        await service.StopAsync("r3");
        await service.StartAsync("r3", branch: "south");
        foreach (var sides in (string[])["r1 and r3", "r2 and r3", "r3 and r"])
        {
            await service.LoggedAsync(sides, "Branch.Own", "[StoredByName(false)]");
        }

        Assert.Equal(3, service.Log.Count(line => line.Contains("different contents")));
    }

    [Fact]
    [Long]
    public async Task A_replica_that_diverges_over_a_new_static_field_names_it_and_the_fix()
    {
        using var service = new LoanService(ServiceFormat.Portable);
        await Task.WhenAll(service.StartAsync("r1"), service.StartAsync("r2"), service.StartAsync("r3", branch: "new"));
        await using var client = service.Connect();
        Assert.Equal("1%", await client.InvokeAsync(new(IsPromoted: true), Cancel));
        await service.LoggedAsync("r3 has diverged", "Defaults.Promoted", "[Versioned(AddedIn = N)]");
    }

    [Fact]
    public async Task An_ordinary_caller_sees_neither_statics_nor_constants()
    {
        using var scratch = new Scratch();
        await using var service = LocalService.Create(scratch["keys"], Mommie.Replication.ReplicationProtocol.Raft);
        await service.StartAsync<NewerTestMachine>("r1");
        var (caller, owner) = (CallerDirectory.All(scratch["keys"])[0], CallerDirectory.OfOperator(scratch["keys"])!);
        var (epoch, step) = (caller.ReadChain().Head, UpgradeStep.ToVersion(2));
        Assert.NotNull((await MemberInspection.CollectAsync(owner, epoch, step, Cancel))[0].Result);
        Assert.Equal(
            "it does not accept the credential",
            (await MemberInspection.CollectAsync(caller, epoch, step, Cancel))[0].Problem
        );

        using var host = await HostConnection.OpenAsync(epoch.Members[0].Address, epoch.Tag, Cancel);
        var hello = Hello.Sign(caller.ReadCredential(), epoch, "r1") with { Name = "r2", IsMember = true };
        Assert.Equal(
            AnswerStatus.Denied,
            (await host.AskAsync(Request.Constants, ServiceJson.Write(hello), Cancel)).Status
        );
    }
}
