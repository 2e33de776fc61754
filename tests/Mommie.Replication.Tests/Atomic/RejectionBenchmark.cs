using System.Collections.Immutable;
using System.Diagnostics;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Tests.Atomic;

/// <summary>Deposits into 1,000 accounts, of which none or half are rejected after they have changed the state.</summary>
internal static class RejectionBenchmark
{
    private const int Accounts = 1000;
    private const int OpenCalls = 256;
    private const int Rounds = 5;

    private static readonly TimeSpan Slice = TimeSpan.FromSeconds(1.5);

    public static async Task RunAsync(string protocol)
    {
        await MeasureAsync<Paged>(protocol);
        await MeasureAsync<Immutable>(protocol);
        await MeasureAsync<Mutable>(protocol);
    }

    private static async Task MeasureAsync<TMachine>(string protocol)
        where TMachine : class, IStateMachine<Deposit, long>
    {
        using var scratch = new Scratch();
        await using var service = LocalService.Create(
            scratch["keys"],
            Enum.Parse<ReplicationProtocol>(protocol, ignoreCase: true)
        );
        await service.StartAsync((services, options) => services.AddReplica<TMachine, Deposit, long>(options));
        await using var client = new ReplicatedClient<Deposit, long>(
            new() { Keys = scratch["keys"], Timeout = TimeSpan.FromMinutes(1) }
        );
        await Task.WhenAll(Enumerable.Range(0, Accounts).Select(account => client.InvokeAsync(new(account, false))));
        var rates = new List<(double None, double Half)>();
        for (var round = 0; round <= Rounds; round++)
        {
            rates.Add((await RateAsync(client, rejects: false), await RateAsync(client, rejects: true)));
        }

        double Median(Func<(double None, double Half), double> figure) =>
            rates.Skip(1).Select(figure).Order().ElementAt(Rounds / 2);
        Console.WriteLine(
            $"{protocol}, {typeof(TMachine).Name}: {Median(rate => rate.None):N0} calls/s, and {Median(rate => rate.Half):N0} with half rejected ({Median(rate => rate.Half / rate.None):F2})"
        );
    }

    // It looks at a task's status, since rethrowing each rejection would measure the caller's own exception handling.
    private static async Task<double> RateAsync(ReplicatedClient<Deposit, long> client, bool rejects)
    {
        var clock = Stopwatch.StartNew();
        var counts = await Task.WhenAll(
            Enumerable
                .Range(0, OpenCalls)
                .Select(async caller =>
                {
                    var calls = 0;
                    for (; clock.Elapsed < Slice; calls++)
                    {
                        var isBad = rejects && (caller + calls) % 2 == 0;
                        Task call = client.InvokeAsync(new((caller + (calls * OpenCalls)) % Accounts, isBad));
                        await call.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                        if (
                            isBad
                                ? call.Exception?.InnerException is not CommandRejectedException { Message: "declined" }
                                : call.IsFaulted
                        )
                        {
                            throw new InvalidOperationException("a call has the wrong outcome", call.Exception);
                        }
                    }

                    return calls;
                })
        );
        return counts.Sum() / clock.Elapsed.TotalSeconds;
    }

    private sealed record Deposit(int Account, bool IsBad)
    {
        public long Finish(long balance) => IsBad ? throw new CommandRejectedException("declined") : balance;
    }

    private sealed class Paged : IStateMachine<Deposit, long>
    {
        private readonly PagedDictionary<int, long> balances = new();

        public long Apply(Deposit command) =>
            command.Finish(balances[command.Account] = balances.GetValueOrDefault(command.Account) + 1);

        public IReadOnlyList<Page> Snapshot() => balances.Snapshot();

        public void Restore(IReadOnlyList<Page> pages) => balances.Restore(pages);
    }

    private sealed class Immutable() : StateMachine<ImmutableDictionary<int, long>, Deposit, long>([])
    {
        public override long Apply(Deposit command) =>
            command.Finish(
                (State = State.SetItem(command.Account, State.GetValueOrDefault(command.Account) + 1))[command.Account]
            );
    }

    private sealed class Mutable() : StateMachine<Dictionary<int, long>, Deposit, long>([])
    {
        public override long Apply(Deposit command) =>
            command.Finish(State[command.Account] = State.GetValueOrDefault(command.Account) + 1);
    }
}
