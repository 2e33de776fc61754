using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Microsoft.Extensions.Logging.Abstractions;
using Mommie.Replication.Codecs;
using Mommie.Replication.Execution;
using Mommie.Replication.Testing;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>Unions, closed hierarchies and generic subclasses are plain data.</summary>
public sealed class ClosedTypeTests
{
    [Fact]
    [Integration]
    public void They_survive_a_simulated_service_as_commands_results_and_state()
    {
        Sale[] sales =
        [
            new(new Card(5), new On(3), new Success<int>(7)),
            new("voucher", new Off(), new Failure<int>("late")),
            new(new Change(2m), new Dimmed(), new Success<int>(0)),
            new(new On(9), new Off(), new Failure<int>("")),
            new(default, new Off(), new Success<int>(1)),
        ];
        ServiceSimulation.Run(
            () => new Keeper<Sale>(),
            random => sales[random.Next(sales.Length)],
            options: new() { Runs = 1, Calls = 40 }
        );
    }

    [Fact]
    public void Each_case_comes_back_as_it_was()
    {
        var codec = Codec.Json<Payment[]>();
        Payment[] payments = [new Card(5), "voucher", new Change(2m), new Change(Guid.Empty), new Dimmed(), default];
        Assert.Equal(payments, codec.Decode(codec.Encode(payments)));
        Assert.Null(RunnerOf<Sale>().ObjectionsToTypes());
    }

    [Fact]
    public void Their_cases_must_be_plain_and_known()
    {
        Assert.Contains("Loose.Anything has the type Object", RunnerOf<Doubtful>().ObjectionsToTypes());
        Assert.Contains("Reopened, which does not list", RunnerOf<Reopened>().ObjectionsToTypes());
    }

    [Fact]
    public void A_new_case_needs_a_new_version()
    {
        static List<string> Differences<T>() =>
            TypeDifferences.UpTo(1, RunnerOf<First>().Describe(), RunnerOf<T>().Describe());

        Assert.Contains("Cheque", Assert.Single(Differences<Unannounced>()));
        Assert.Empty(Differences<Announced>());
    }

    private static MachineRunner RunnerOf<T>() =>
        new(
            () => new CommandExecutor<T, T>(new Keeper<T>(), null, null, "", NullLogger.Instance),
            ServiceFormat.Latest,
            "",
            NullLogger.Instance
        );

    // It answers with the command before.
    private sealed class Keeper<T>() : StateMachine<ImmutableList<T>, T, T>([])
    {
        public override T Apply(T command) => (State = [.. State.TakeLast(1), command])[0];
    }

    internal sealed record Sale(Payment Payment, Switch Switch, Outcome<int> Outcome);

    internal sealed record Card(int Amount);

    internal sealed record Cheque(int Amount);

    [Versioned(AddedIn = 2)]
    internal sealed record Transfer(int Amount);

    internal sealed record Loose(object Anything);

    internal union Change(decimal, Guid);

    internal union Payment(Card, string, Change, Switch);

    internal union Doubtful(Card, Loose);

    internal union First(Card, string);

    internal union Unannounced(Card, string, Cheque);

    internal union Announced(Card, string, Transfer);

    internal closed record Switch;

    internal sealed record Off : Switch;

    internal sealed record On(int Percent) : Switch;

    internal closed record Partly : Switch;

    internal sealed record Dimmed : Partly;

    internal closed record Reopened;

    internal record Open : Reopened;

    internal sealed record Stranger : Open;

    [JsonDerivedType(typeof(Success<>), "success")]
    [JsonDerivedType(typeof(Failure<>), "failure")]
    internal abstract record Outcome<T>;

    internal sealed record Success<T>(T Value) : Outcome<T>;

    internal sealed record Failure<T>(string Reason) : Outcome<T>;
}
