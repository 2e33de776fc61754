using System.Diagnostics;
using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Execution;
using Xunit;

namespace Mommie.Replication.Tests.Reconfiguring;

/// <summary>Handovers of the store as processes with default settings, under callers whose history must be linearizable.</summary>
[Long]
[Collection(nameof(RunsAlone))]
public sealed class HandoverProcessTests(ITestOutputHelper output)
{
    private static readonly string[] Victims = ["both", "all", "old", "new", "operator"];

    [Fact]
    public Task Lost_disks_other_sizes_new_keys_and_another_protocol_fail_no_call() =>
        ChangeEverythingAsync("raft", output.WriteLine);

    // Eighty consecutive seeds kill each victim at each step, under each protocol.
    [Fact]
    [Campaign(Campaigns.Soak)]
    public Task A_kill_at_any_step_loses_nothing_and_the_handover_finishes() =>
        Seeded.EachAsync(2, seed => KillAsync(seed, output.WriteLine));

    [Theory]
    [InlineData("raft")]
    [InlineData("pbft")]
    public async Task A_new_epoch_that_dies_costs_only_a_pause(string protocol)
    {
        await using var run = await LoadedStore.StartAsync(protocol, output.WriteLine, Tool.TestAssembly);
        var store = run.Store;
        string[] joining = [.. store.Replicas.Select(name => "n" + name)];
        var change = store.Replicas.SelectMany(name =>
            new[] { "--remove", name, "--add", $"n{name}={Scratch.FreeAddress()}" }
        );
        using var tool = Tool.Start("mommie.dll", ["reconfigure", "--keys", store.Keys, .. change]);
        await run.UntilAsync(() => File.Exists(Path.Combine(store.Keys, joining[^1], "host.json")), "directories");
        Array.ForEach(joining, store.Start);
        await File.WriteAllLinesAsync(
            KillSwitch.FileOf(store.Keys, HandoverStep.Frozen),
            joining.Select(name => $"{store.ProcessIdOf(name)}"),
            TestContext.Current.CancellationToken
        );
        await run.UntilAsync(() => !joining.Except(store.Exited).Any(), "the freeze");
        store.Kill(joining);
        await run.ProgressAsync("the new epoch died");

        Assert.Contains("epoch 0", await Tool.MommieAsync("reconfigure", "--keys", store.Keys, "--cancel"));
        await tool.WaitForExitAsync(TestContext.Current.CancellationToken);
        Assert.Equal(3, tool.ExitCode);
        store.Start(joining[0]);
        await run.UntilAsync(
            () => Directory.GetDirectories(Path.Combine(store.Keys, joining[0], "epochs")).Length == 0,
            "the abandoned epoch's erasure"
        );
        await run.VerifyAsync();
        Assert.Equal(0, run.Workload.Failed);
    }

    [Fact]
    public Task A_new_replica_gets_a_large_state_while_calls_go_on() =>
        ReplaceInLargeStoreAsync("raft", mebibytes: 16, valueBytes: 1000, output.WriteLine);

    /// <summary>Replaces lost disks, grows and shrinks the service, rotates its keys and changes its protocol.</summary>
    internal static async Task ChangeEverythingAsync(string protocol, Action<string> report)
    {
        await using var run = await LoadedStore.StartAsync(protocol, report);
        var store = run.Store;
        foreach (var name in (string[])["r1", "r2"])
        {
            store.Kill([name]);
            Directory.Delete(Path.Combine(store.Keys, name), recursive: true);
            await run.ReconfigureAsync([name], "--replace", name);
        }

        string[] extra = protocol == "raft" ? ["r4", "r5"] : ["r5", "r6", "r7"];
        await run.ReconfigureAsync(
            extra,
            [.. extra.SelectMany(name => new[] { "--add", $"{name}={Scratch.FreeAddress()}" })]
        );
        string[] leaving = [.. Enumerable.Range(1, extra.Length).Select(i => $"r{i}")];
        await run.ReconfigureAsync([], [.. leaving.SelectMany(name => new[] { "--remove", name })]);
        store.Kill(leaving);
        await run.ReconfigureAsync([], "--rotate-keys");
        await (
            protocol == "raft"
                ? run.ReconfigureAsync(["r8"], "--protocol", "pbft", "--add", $"r8={Scratch.FreeAddress()}")
                : run.ReconfigureAsync([], "--protocol", "raft", "--remove", "r7")
        );
        Assert.Equal(0, run.Workload.Failed);

        store.Signal(StoreProcesses.Gateway, "STOP");
        for (var i = 0; i < 3; i++)
        {
            await Tool.MommieAsync("reconfigure", "--keys", store.Keys);
        }

        store.Signal(StoreProcesses.Gateway, "CONT");
        await run.VerifyAsync();
    }

    /// <summary>Kills processes during a handover. The seed selects the protocol, the victims and the step.</summary>
    private static async Task KillAsync(int seed, Action<string> report)
    {
        var steps = Enum.GetValues<HandoverStep>();
        var protocol = (seed + (seed / (steps.Length * Victims.Length))) % 2 == 1 ? "raft" : "pbft";
        var victim = Victims[seed % Victims.Length];

        // A stride of three spreads a few consecutive seeds over the whole handover.
        var step = steps[seed % steps.Length * 3 % steps.Length];
        report($"{protocol}: killing {victim} at {step}");
        await using var run = await LoadedStore.StartAsync(protocol, report, Tool.TestAssembly);
        var (store, members) = (run.Store, run.Store.Replicas.ToList());
        var (leaving, joining, epoch) = (members[0], "n1", 1);

        // The first step is tried in a service's first handover, and the others in its second.
        if (step != HandoverStep.Proposed)
        {
            await run.ReconfigureAsync([]);
            await run.EpochAsync(members, epoch++);
        }

        using var tool = Tool.Start(
            "mommie.dll",
            "reconfigure",
            "--keys",
            store.Keys,
            "--remove",
            leaving,
            "--add",
            $"{joining}={Scratch.FreeAddress()}"
        );
        await run.UntilAsync(() => File.Exists(Path.Combine(store.Keys, joining, "host.json")), "a directory");
        store.Start(joining);
        members = [.. members.Skip(1), joining];
        string[] killed = victim switch
        {
            "old" => [leaving],
            "new" => [joining],
            "both" => [members[0]],
            "all" => [leaving, .. members],
            _ => [],
        };
        var file = KillSwitch.FileOf(store.Keys, step);
        int[] ids =
        [
            .. killed.Select(store.ProcessIdOf),
            .. victim is "operator" or "all" ? [tool.Id] : Array.Empty<int>(),
        ];
        await File.WriteAllLinesAsync(file + ".new", ids.Select(id => $"{id}"), TestContext.Current.CancellationToken);
        File.Move(file + ".new", file);
        await run.UntilAsync(() => !File.Exists(file) && !killed.Except(store.Exited).Any(), $"the step {step}");
        store.Kill(killed);

        // Until the seal, a handover waits for every member of the new epoch. Calls need only a quorum.
        if (victim != "all")
        {
            await (
                step < HandoverStep.Sealed && killed.Intersect(members).Any()
                    ? run.ProgressAsync($"{victim} down since {step}")
                    : run.EpochAsync([.. members.Except(killed)], epoch)
            );
        }

        Array.ForEach(killed, store.Start);
        await run.EpochAsync(members, epoch);
        await run.UntilAsync(
            () =>
                !Directory
                    .EnumerateFiles(Path.Combine(store.Keys, leaving), "member.key", SearchOption.AllDirectories)
                    .Any(),
            "erased keys"
        );
        await tool.WaitForExitAsync(TestContext.Current.CancellationToken);
        Assert.True(
            victim is "operator" or "all" || tool.ExitCode == 0,
            await tool.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken)
        );
        store.Kill([leaving]);
        await run.ProgressAsync($"{victim} killed at {step}");
        await run.VerifyAsync();
        Assert.True(victim == "all" || run.Workload.Failed == 0, $"{run.Workload.Failed} calls failed");
    }

    /// <summary>Replaces a replica, and returns the largest replica's resident size before and during the handover.</summary>
    internal static async Task<(long Usual, long Peak)> ReplaceInLargeStoreAsync(
        string protocol,
        int mebibytes,
        int valueBytes,
        Action<string> report
    )
    {
        var (count, cancel) = ((mebibytes << 20) / valueBytes, TestContext.Current.CancellationToken);
        string ValueOf(int key) => $"{key}".PadRight(valueBytes, 'x');
        using var scratch = new Scratch();
        await WriteBackupAsync(
            scratch["backup"],
            Enumerable.Range(0, count).Select(key => ($"large{key}", ValueOf(key)))
        );
        await using var run = await LoadedStore.StartAsync(protocol, report, backup: scratch["backup"]);
        using var http = new HttpClient { BaseAddress = run.Store.Url };
        await run.UntilAsync(() => run.Workload.Answered > 3000, "the usual load");
        var (usual, failed) = (run.Store.Replicas.Max(run.Store.ResidentBytes), run.Workload.Failed);
        run.Workload.TakeLongestWait();

        var change = Tool.MommieAsync(
            "reconfigure",
            "--keys",
            run.Store.Keys,
            "--remove",
            "r3",
            "--add",
            $"r9={Scratch.FreeAddress()}"
        );
        await run.UntilAsync(() => File.Exists(Path.Combine(run.Store.Keys, "r9", "host.json")), "a directory");
        run.Store.Start("r9");
        var (peak, clock) = (0L, Stopwatch.StartNew());
        for (
            var end = Task.WhenAll(change.ContinueWith(_ => Task.Delay(6000), TaskScheduler.Default).Unwrap(), change);
            !end.IsCompleted;
            await Task.Delay(50, cancel)
        )
        {
            peak = Math.Max(peak, run.Store.Replicas.Append("r9").Max(run.Store.ResidentBytes));
        }

        await change;
        var pause = run.Workload.TakeLongestWait();
        report(
            $"{protocol}, values of {valueBytes} B: {clock.Elapsed.TotalSeconds - 6:F1} s, longest call {pause.TotalMilliseconds:F0} ms, resident {usual >> 20} MiB, at most {peak >> 20} MiB"
        );
        Assert.Equal(ValueOf(count - 1), await http.ReadAsync($"large{count - 1}"));
        await run.VerifyAsync();
        Assert.Equal(failed, run.Workload.Failed);
        return (usual, peak);
    }

    private static Task<string> WriteBackupAsync(string path, IEnumerable<(string Key, string Value)> entries)
    {
        var values = new PagedDictionary<string, string>(Codec.Utf8, Codec.Utf8);
        foreach (var (key, value) in entries)
        {
            values[key] = value;
        }

        var content = new PinnedSnapshot(1, [new(StaticTable.Empty.Encode()), .. values.Snapshot()]);
        var parts = Enumerable.Range(0, (int)(content.Length >> 20) + 1).Select(part => content.Read((long)part << 20));
        return BackupFile.WriteAsync(
            path,
            new(1, 1, IsFinal: true, content.Length, ServiceFormat.Latest),
            parts.ToAsyncEnumerable()
        );
    }
}
