using System.Diagnostics;
using Mommie.Replication.Directories;
using Mommie.Replication.Execution;
using Mommie.Replication.Tests.Linearizability;
using Xunit;

namespace Mommie.Replication.Tests.Reconfiguring;

/// <summary>Handovers of the store as processes with default settings, under callers whose history must be linearizable.</summary>
public sealed class HandoverProcessTests(ITestOutputHelper output)
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    [Theory]
    [InlineData("raft")]
    [InlineData("pbft")]
    public async Task Lost_disks_other_sizes_new_keys_and_another_protocol_fail_no_call(string protocol)
    {
        TestTier.SkipUnlessLong("runs seven handovers");
        await using var run = await LoadedStore.StartAsync(protocol, output);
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

    [Theory]
    [InlineData("raft", "operator")]
    [InlineData("raft", "old")]
    [InlineData("raft", "new")]
    [InlineData("raft", "both")]
    [InlineData("raft", "all")]
    [InlineData("pbft", "operator")]
    [InlineData("pbft", "old")]
    [InlineData("pbft", "new")]
    [InlineData("pbft", "both")]
    [InlineData("pbft", "all")]
    public async Task A_kill_at_any_step_loses_nothing_and_the_handover_finishes(string protocol, string victim)
    {
        TestTier.SkipUnlessLong("runs eight handovers");
        await using var run = await LoadedStore.StartAsync(protocol, output, Tool.TestAssembly);
        var (store, members) = (run.Store, run.Store.Replicas.ToList());
        foreach (var step in Enum.GetValues<HandoverStep>())
        {
            var (leaving, joining, epoch) = (members[0], $"n{(int)step}", (int)step + 1);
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
            await File.WriteAllLinesAsync(
                file + ".new",
                ids.Select(id => $"{id}"),
                TestContext.Current.CancellationToken
            );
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
        }

        await run.VerifyAsync();
        Assert.True(victim == "all" || run.Workload.Failed == 0, $"{run.Workload.Failed} calls failed");
    }

    [Theory]
    [InlineData("raft")]
    [InlineData("pbft")]
    public async Task A_new_epoch_that_dies_costs_only_a_pause(string protocol)
    {
        TestTier.SkipUnlessLong("starts up to nine processes");
        await using var run = await LoadedStore.StartAsync(protocol, output, Tool.TestAssembly);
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

    [Theory]
    [InlineData("raft", 1 << 20)]
    [InlineData("raft", 1000)]
    [InlineData("pbft", 1 << 20)]
    [InlineData("pbft", 1000)]
    public async Task A_store_of_256_MiB_pauses_for_less_than_a_second_and_needs_little_more_memory(
        string protocol,
        int valueBytes
    )
    {
        TestTier.SkipUnlessLong("fills a large store, and measures time");
        var (count, cancel) = ((256 << 20) / valueBytes, TestContext.Current.CancellationToken);
        string ValueOf(int key) => $"{key}".PadRight(valueBytes, 'x');
        using var scratch = new Scratch();
        await WriteBackupAsync(
            scratch["backup"],
            Enumerable.Range(0, count).Select(key => ($"large{key}", ValueOf(key)))
        );
        await using var run = await LoadedStore.StartAsync(protocol, output, backup: scratch["backup"]);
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
        output.WriteLine(
            $"{protocol}, values of {valueBytes} B: {clock.Elapsed.TotalSeconds - 6:F1} s, longest call {pause.TotalMilliseconds:F0} ms, resident {usual >> 20} MiB, at most {peak >> 20} MiB"
        );
        Assert.Equal(ValueOf(count - 1), (await http.GetStringAsync($"large{count - 1}", cancel)).TrimEnd('\n'));
        await run.VerifyAsync();
        Assert.Equal(failed, run.Workload.Failed);
        Assert.InRange(pause, TimeSpan.Zero, TimeSpan.FromSeconds(1));
        Assert.InRange(peak, 0, usual * 1.5);
    }

    private static Task<string> WriteBackupAsync(string path, IEnumerable<(string Key, string Value)> entries)
    {
        var values = new PagedDictionary<string, string>(Codec.Utf8, Codec.Utf8);
        foreach (var (key, value) in entries)
        {
            values[key] = value;
        }

        var content = new PinnedSnapshot(1, values.Snapshot());
        var parts = Enumerable.Range(0, (int)(content.Length >> 20) + 1).Select(part => content.Read((long)part << 20));
        return BackupFile.WriteAsync(
            path,
            new(1, 1, IsFinal: true, content.Length, Format: 2),
            parts.ToAsyncEnumerable()
        );
    }

    private sealed class LoadedStore : IAsyncDisposable
    {
        private readonly CancellationTokenSource stop = new();
        private readonly ITestOutputHelper output;
        private Task clients = Task.CompletedTask;

        private LoadedStore(StoreProcesses store, ITestOutputHelper output) =>
            (Store, Workload, this.output) = (store, new(store.Url), output);

        public StoreProcesses Store { get; }

        public Workload Workload { get; }

        public static async Task<LoadedStore> StartAsync(
            string protocol,
            ITestOutputHelper output,
            string? assembly = null,
            string? backup = null
        )
        {
            var run = new LoadedStore(new(protocol, canPartition: false, assembly, backup), output);
            await run.Store.WaitForGatewayAsync();
            run.clients = Task.WhenAll(
                Enumerable.Range(0, 4).Select(i => run.Workload.RunClientAsync(i, run.stop.Token))
            );
            await run.ProgressAsync("start");
            return run;
        }

        public async Task UntilAsync(Func<bool> condition, string what)
        {
            for (var clock = Stopwatch.StartNew(); !Holds(condition); await Task.Delay(20))
            {
                Assert.True(clock.Elapsed < Patience, $"waited in vain for {what}\n{Store.Log}");
            }
        }

        public async Task ProgressAsync(string context)
        {
            var target = Workload.Answered + 50;
            await UntilAsync(() => Workload.Answered >= target, $"answers after {context}");
            Assert.False(Store.Exited.Any(), $"{string.Join(", ", Store.Exited)} ended after {context}\n{Store.Log}");
            output.WriteLine(
                $"{context}: longest call {Workload.TakeLongestWait().TotalMilliseconds:F0} ms, {Workload.Failed} failed so far"
            );
        }

        /// <summary>Waits until some replicas have an epoch as their current and only one.</summary>
        public Task EpochAsync(IReadOnlyList<string> names, int number) =>
            Task.WhenAll(
                from name in names
                let host = new HostDirectory(Path.Combine(Store.Keys, name), name)
                select UntilAsync(
                    () =>
                        host.Slots() is [{ Proposal.Epoch: var epoch }]
                        && epoch.Number == number
                        && Mommie.Replication.Epochs.Chain.Load(host.Location)!.Contains(epoch),
                    $"epoch {number} at {name}"
                )
            );

        public async Task ReconfigureAsync(string[] joining, params string[] options)
        {
            var change = Tool.MommieAsync(["reconfigure", "--keys", Store.Keys, .. options]);
            foreach (var name in joining)
            {
                await UntilAsync(
                    () => change.IsCompleted || File.Exists(Path.Combine(Store.Keys, name, "host.json")),
                    "a directory"
                );
                Store.Start(name);
            }

            await change;
            await ProgressAsync(string.Join(' ', options));
        }

        public async Task VerifyAsync()
        {
            await ProgressAsync("the end");
            await stop.CancelAsync();
            await clients;
            using var deadline = new CancellationTokenSource(Patience);
            await Workload.ReadEveryKeyAsync(deadline.Token);
            Assert.Null(RegisterChecker.FindViolation(Workload.History));
            Assert.False(Store.HasLogged("differ"), Store.Log);
        }

        public async ValueTask DisposeAsync()
        {
            await stop.CancelAsync();
            await clients;
            output.WriteLine(
                string.Join(
                    '\n',
                    Store.Log.Split('\n').Where(line => !line.Contains("cannot talk") && line.Contains("] "))
                )
            );
            Workload.Dispose();
            Store.Dispose();
            stop.Dispose();
        }

        // Hosts erase directories while they are being read.
        private static bool Holds(Func<bool> condition)
        {
            try
            {
                return condition();
            }
            catch (Exception e) when (e is IOException or Mommie.Runtime.Nodes.SettingException)
            {
                return false;
            }
        }
    }
}
