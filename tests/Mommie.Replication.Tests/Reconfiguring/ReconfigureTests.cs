using System.Text.Json.Nodes;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Operating;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Xunit;

namespace Mommie.Replication.Tests.Reconfiguring;

/// <summary><c>mommie reconfigure</c> and <c>mommie card</c> at a service in this process.</summary>
[Collection(nameof(RunsAlone))]
[Integration]
public sealed class ReconfigureTests : IDisposable
{
    private readonly Scratch scratch = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Keys => scratch["keys"];

    [Fact]
    [Long]
    public async Task No_limit_on_calls_stops_the_service_or_shuts_out_the_operator()
    {
        await using var service = LocalService.Create(Keys, ReplicationProtocol.Raft);
        await service.StartAsync<TestMachine>();
        await service.ReconfigureAsync([], "--limit", "CallBytes=4K");
        var options = new ReplicationOptions
        {
            Keys = Keys,
            Timeout = TimeSpan.FromSeconds(LocalService.PatienceSeconds),
            Limits = new() { CallBytes = 8 << 20 },
        };
        await using var client = new ReplicatedClient<TestCommand, string>(options, service.Log);
        Task<string> PutAsync(int bytes) => client.InvokeAsync(new("put", "a", new('x', bytes)), Cancel);
        await Task.WhenAll(Enumerable.Range(0, 300).Select(_ => PutAsync(2000)));

        await service.ReconfigureAsync([], "--limit", "CallBytes=8M");
        await Assert.ThrowsAsync<CallRefusedException>(() => PutAsync(5_000_000));
        await PutAsync((4 << 20) - 600);
    }

    [Fact]
    [Long]
    public async Task Status_shows_a_vacant_seat_and_tuned_timeouts_outlast_the_choice_of_a_protocol()
    {
        await using var service = LocalService.Create(Keys, ReplicationProtocol.Raft);
        await service.StartAsync<TestMachine>();
        await service.ReconfigureAsync([], "--timeout", "retryTimeout=777ms");
        await service.StopAsync("r3");
        await service.ReconfigureAsync([], "--protocol", "raft", "--absent", "r3");
        await service.RetiredAsync();
        Assert.Equal(777_000, ServiceDirectory.Read(Path.Combine(Keys, "r1")).Plan.Timeouts["retryTimeout"]);

        string[] arguments = [Tool.PathOf("mommie.dll"), "status", "--service", Keys, "--format", "json"];
        var status = JsonNode.Parse(await Tool.RunAsync(exitCode: 1, "dotnet", arguments))!["service"]!;
        Assert.Equal((2, 0), ((int)status["epoch"]!, (int)status["spare"]!));
        Assert.Equal(["up", "up", "vacant"], status["members"]!.AsArray().Select(member => (string?)member!["state"]));
    }

    [Fact]
    [Long]
    public async Task An_operator_that_was_added_by_card_operates_and_is_told_the_true_format()
    {
        await using var service = LocalService.Create(Keys, ReplicationProtocol.Raft);
        await service.StartAsync<TestMachine>();
        await Tool.MommieAsync(
            "card",
            "spare",
            "--service",
            Path.Combine(Keys, "c5", Chain.FileName),
            "--keys",
            scratch["far"]
        );
        await service.ReconfigureAsync(
            [],
            "--add-operator",
            Path.Combine(scratch["far"], "spare", IdentityCard.FileName)
        );
        string[] upgrade = ["upgrade", "--keys", scratch["far"], "--service-format", "3"];
        await service.StopAsync();
        Assert.Contains("unknown whether spare has become an operator", await Tool.RefusalAsync(upgrade));
        await service.StartAsync<TestMachine>();
        Assert.Contains("the service runs format 6", await Tool.MommieAsync(upgrade));
    }

    [Fact]
    [Long]
    public async Task A_service_gets_a_new_replica_and_becomes_encrypted_PBFT_without_a_stop()
    {
        ServiceKeys.CreateUnencrypted(Keys, ReplicationProtocol.Raft, Scratch.FreeAddress());
        await using var service = new LocalService(Keys);
        foreach (var name in (string[])["c1", "c2"])
        {
            Directory.Move(Path.Combine(Keys, name), scratch[name]);
        }

        await service.StartAsync<TestMachine>();
        await using var busy = Connect(scratch["c1"], "c1");
        await using var idle = Connect(scratch["c2"], "c2");
        await using var load = new CountingLoad(busy);
        await load.ProgressAsync();
        await service.StopAsync("r2");
        Directory.Delete(Path.Combine(Keys, "r2"), recursive: true);
        var r4 = $"r4={Scratch.FreeAddress()}";
        var said = await service.ReconfigureAsync(
            ["r2", "r4"],
            "--replace",
            "r2",
            "--add",
            r4,
            "--protocol",
            "pbft",
            "--encrypt"
        );

        Assert.Contains("epoch 1 runs PbftService2 on r1, r2, r3, r4", said);
        await load.VerifyAsync();
        Assert.Equal(await busy.InvokeAsync(new("get"), Cancel), await idle.InvokeAsync(new("get"), Cancel));
        await service.RetiredAsync();
        Assert.Contains(
            "\"TLS\"",
            await File.ReadAllTextAsync(Path.Combine(PlanFiles.Current(Path.Combine(Keys, "r1")), "plan.json"), Cancel)
        );
        Assert.Empty(Directory.GetFiles(Keys, "*.c5.*", SearchOption.AllDirectories));
        Assert.DoesNotContain("differ", $"{service.Log}");
    }

    [Theory]
    [Long]
    [InlineData(ReplicationProtocol.Raft)]
    [InlineData(ReplicationProtocol.Pbft)]
    public async Task Cards_come_from_other_machines_old_keys_are_refused_and_a_sleeper_goes_on(
        ReplicationProtocol protocol
    )
    {
        await using var service = LocalService.Create(Keys, protocol);
        await service.StartAsync<TestMachine>();
        Directory.Move(Path.Combine(Keys, "c2"), scratch["sleeper"]);
        await Tool.RunAsync("cp", "-r", Path.Combine(Keys, "c1"), scratch["stolen"]);
        await Tool.RunAsync("cp", "-r", Path.Combine(Keys, "c5"), scratch["former operator"]);
        await using var client = service.Connect();
        await using var load = new CountingLoad(client);

        string[] card = ["card", "--service", Path.Combine(Keys, "c5", "service.json"), "--keys", scratch["far"]];
        await Tool.MommieAsync([.. card, "r9", "--address", Scratch.FreeAddress()]);
        await Tool.MommieAsync([.. card, "web"]);
        await using var far = new LocalService(scratch["far"], ["r9"]);
        await far.StartAsync<TestMachine>();
        string[] change =
        [
            "--remove",
            "r1",
            "--add",
            scratch["far/r9/card.json"],
            "--add",
            scratch["far/web/card.json"],
        ];
        await service.ReconfigureAsync([], change);
        await service.StopAsync("r1");
        Assert.Contains("epoch 2", await service.ReconfigureAsync([], change));
        Assert.Contains("c2, web are not in", await service.ReconfigureAsync([], "--rotate-keys"));
        await load.VerifyAsync();

        var count = await client.InvokeAsync(new("get"), Cancel);
        Assert.Equal([count, count], [await GetAsync(scratch["sleeper"]), await GetAsync(scratch["far"])]);
        await Assert.ThrowsAsync<CallRefusedException>(() => GetAsync(scratch["stolen"]));
        Assert.Contains(
            "does not accept the credential",
            await Tool.RefusalAsync("reconfigure", "--keys", scratch["former operator"])
        );
        Assert.Contains(
            "no replica or caller r7",
            await Tool.RefusalAsync("reconfigure", "--keys", Keys, "--remove", "r7")
        );
        await service.ReconfigureAsync([], "--remove", "web");
        await Assert.ThrowsAsync<CallRefusedException>(() => GetAsync(scratch["far/web"]));

        await service.RetiredAsync();
        await Tool.MommieAsync("backup", "--keys", Keys, "-o", scratch["live.backup"]);
        await service.KillAsync("r2");
        await Tool.MommieAsync("backup", "--from", Path.Combine(Keys, "r2"), "-o", scratch["rescued.backup"]);
        await Tool.MommieAsync(
            "keys",
            "specs/Services/RaftService2.mommie",
            "--deployment",
            "specs/Services/raft2.deploy",
            "--old-service-lost",
            "--members",
            "C=3",
            "--restore",
            scratch["rescued.backup"],
            "--addresses",
            Scratch.FreeAddress(),
            "-o",
            scratch["restored"]
        );
        await using var restored = new LocalService(scratch["restored"]);
        await restored.StartAsync<TestMachine>();
        Assert.Equal(count, await GetAsync(scratch["restored"]));
    }

    [Theory]
    [Long]
    [InlineData(ReplicationProtocol.Raft)]
    [InlineData(ReplicationProtocol.Pbft)]
    public Task Callers_that_come_and_go_during_handovers_are_each_served_once(ReplicationProtocol protocol) =>
        ChurnAsync(protocol, rounds: 10, callersPerRound: 10, _ => { });

    public void Dispose() => scratch.Dispose();

    /// <summary>Runs a handover beside new callers in each round, and returns the sizes after every tenth.</summary>
    internal async Task<List<(long Heap, long Disk)>> ChurnAsync(
        ReplicationProtocol protocol,
        int rounds,
        int callersPerRound,
        Action<string> report
    )
    {
        await using var service = LocalService.Create(Keys, protocol);
        await service.StartAsync<TestMachine>();
        await service.ReconfigureAsync([]);
        var sizes = new List<(long Heap, long Disk)>();
        for (var round = 1; round <= rounds; round++)
        {
            var callers = Parallel.ForAsync(
                0,
                callersPerRound,
                new ParallelOptions { MaxDegreeOfParallelism = 8 },
                async (_, cancel) =>
                {
                    await using var caller = service.Connect();
                    await caller.InvokeAsync(new("count"), cancel);
                }
            );
            await using var client = new OperatorClient(new() { Keys = Keys });
            await new ServiceChange(client, Keys, new SamePlan()).RunAsync(new(), Cancel);
            await callers;
            if (round % 10 == 0)
            {
                await service.RetiredAsync();
                var disk = new DirectoryInfo(Keys)
                    .EnumerateFiles("*", SearchOption.AllDirectories)
                    .Sum(file => file.Length);
                sizes.Add((ManagedHeap.LiveBytes(), disk));
                report(
                    $"{round} handovers: heap {sizes[^1].Heap >> 10} KiB, disk {disk >> 10} KiB, resident {Environment.WorkingSet >> 20} MiB"
                );
            }
        }

        Assert.Equal($"{rounds * callersPerRound}", await GetAsync(Keys));
        return sizes;
    }

    private static ReplicatedClient<TestCommand, string> Connect(string keys, params string[] clients) =>
        new(
            new()
            {
                Keys = keys,
                Clients = clients,
                Timeout = TimeSpan.FromSeconds(90),
            }
        );

    private static async Task<string> GetAsync(string keys)
    {
        await using var client = Connect(keys);
        return await client.InvokeAsync(new("get"), Cancel);
    }

    private sealed class SamePlan : IChangeHost
    {
        public (Plan Plan, DeploymentSource Source)? Prove(
            Plan current,
            DeploymentSource? source,
            IReadOnlyList<Candidate> members
        ) => (current, source!);

        public void Say(string line) { }

        public void Wait(string text) { }
    }
}
