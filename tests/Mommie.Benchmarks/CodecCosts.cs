using System.Collections.ObjectModel;
using System.Diagnostics;
using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Mommie.Replication;
using Mommie.Runtime.Wire;

namespace Mommie.Benchmarks;

/// <summary>
/// The throughput of a service with the default codec, for plain and for verified values: three Raft replicas and their caller in this
/// process, in alternating slices.
/// </summary>
internal static class CodecCosts
{
    private const int Accounts = 1_000;
    private const int OpenCalls = 256;
    private const int FirstPort = 24_100;

    private static readonly TimeSpan SliceTime = TimeSpan.FromSeconds(1);

    internal static async Task PrintAsync(int slices, bool isPlainOnly)
    {
        var root = Directory.CreateTempSubdirectory("mommie-codec-");
        List<(string Name, IHost Host, List<double> Rates)> services = [];
        async Task StartAsync<TMachine>(string name)
            where TMachine : IStateMachine<Deposit, long>
        {
            var options = new ReplicationOptions { Keys = Path.Combine(root.FullName, name) };
            ServiceKeys.Create(
                options.Keys,
                ReplicationProtocol.Raft,
                $"127.0.0.1:{FirstPort + (20 * services.Count)}"
            );
            var builder = Host.CreateEmptyApplicationBuilder(null);
            builder.Services.AddReplica<TMachine, Deposit, long>(options).AddReplicatedClient<Deposit, long>(options);
            services.Add((name, builder.Build(), []));
            await services[^1].Host.StartAsync();
        }

        await StartAsync<Small<List<int>>>("small, plain");
        await StartAsync<Paged<List<int>>>("paged, plain");
        if (!isPlainOnly)
        {
            await StartAsync<Small<Collection<int>>>("small, verified");
            await StartAsync<Paged<Collection<int>>>("paged, verified");
        }

        // The first slices warm up.
        for (var slice = -4; slice < slices; slice++)
        {
            foreach (var (_, host, rates) in services)
            {
                var rate = await MeasureAsync(host.Services.GetRequiredService<ReplicatedClient<Deposit, long>>());
                rates.AddRange(slice < 0 ? [] : [rate]);
            }
        }

        foreach (var (name, host, rates) in services)
        {
            Console.WriteLine(
                string.Create(CultureInfo.InvariantCulture, $"{name, -16}{Statistics.Median(rates), 10:N0} calls/s")
            );
            await host.StopAsync();
            await ((IAsyncDisposable)host).DisposeAsync();
        }

        root.Delete(recursive: true);
    }

    private static async Task<double> MeasureAsync(ReplicatedClient<Deposit, long> client)
    {
        var (clock, calls) = (Stopwatch.StartNew(), 0);
        await Task.WhenAll(
            Enumerable
                .Range(0, OpenCalls)
                .Select(async _ =>
                {
                    while (clock.Elapsed < SliceTime)
                    {
                        await client.InvokeAsync(new($"account{Interlocked.Increment(ref calls) % Accounts}", 1));
                    }
                })
        );
        return calls / clock.Elapsed.TotalSeconds;
    }

    private sealed record Deposit(string Account, int Amount);

    private sealed record Account<TList>(long Balance, TList Recent)
        where TList : IList<int>, new()
    {
        public static Account<TList> After(Account<TList>? before, Deposit deposit) =>
            new((before?.Balance ?? 0) + deposit.Amount, [deposit.Amount]);
    }

    private sealed class Small<TList>() : StateMachine<Dictionary<string, Account<TList>>, Deposit, long>([])
        where TList : IList<int>, new()
    {
        public override long Apply(Deposit command) =>
            (State[command.Account] = Account<TList>.After(State.GetValueOrDefault(command.Account), command)).Balance;
    }

    private sealed class Paged<TList> : IStateMachine<Deposit, long>
        where TList : IList<int>, new()
    {
        private readonly PagedDictionary<string, Account<TList>> accounts = new();

        public long Apply(Deposit command) =>
            (
                accounts[command.Account] = Account<TList>.After(accounts.GetValueOrDefault(command.Account), command)
            ).Balance;

        public IReadOnlyList<Page> Snapshot() => accounts.Snapshot();

        public void Restore(IReadOnlyList<Page> pages) => accounts.Restore(pages);
    }
}
