using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Tests;

internal sealed record TestCommand(string Verb, string Key = "", string Value = "", Type? Unserialisable = null);

/// <summary>A key-value store that can also misbehave.</summary>
internal class TestMachine : IStateMachine<TestCommand, string>
{
    private readonly PagedDictionary<string, string> values = new(Codec.Utf8, Codec.Utf8);
    private int version = 1;

    public virtual int LatestVersion => 1;

    // An array, since the library resets the other fields before a restore.
    private readonly int[] restores = [0];

    public int Restores => restores[0];

    public string Apply(TestCommand command) =>
        command.Verb switch
        {
            "put" => (values[command.Key] = command.Value)[..0],
            "get" => values.GetValueOrDefault(command.Key, "none"),
            "count" => values[command.Key] = $"{int.Parse(values.GetValueOrDefault(command.Key, "0"), null) + 1}",
            "version" => $"{version}",
            "random answer" => $"{Guid.NewGuid()}",
            "random state" => (values[command.Key] = $"{Guid.NewGuid()}")[..0],
            "huge" => new('x', 3 << 20),
            "label" => values[command.Key] = Label(command.Value),
            "note" => (values[command.Key] = Label(command.Value))[..0],
            "pad" => command.Value.PadRight(int.MaxValue),
            "forbid" => throw new UnauthorizedAccessException(),
            "slow" => Task.Delay(600).ContinueWith(_ => "done", TaskScheduler.Default).Result,
            "bug" => throw new InvalidOperationException($"{Guid.NewGuid()}"),
            "disk" => throw new InvalidOperationException("wrapped", new IOException("no space left")),
            _ => throw new CommandRejectedException($"no verb {command.Verb}"),
        };

    public string Query(TestCommand query) =>
        query.Verb is "get" or "bug" or "disk" or "huge"
            ? Apply(query)
            : throw new CommandRejectedException($"{query.Verb} is no query");

    public IReadOnlyList<Page> Snapshot() => values.Snapshot();

    public void Restore(IReadOnlyList<Page> pages)
    {
        restores[0]++;
        values.Restore(pages);
    }

    public void UseVersion(int version) => this.version = version;

    protected virtual string Label(string text) => text;
}

/// <summary>A release that changes a command without a new version.</summary>
internal sealed class TrimmingTestMachine : TestMachine
{
    protected override string Label(string text) => text.Trim();
}

internal sealed class NewerTestMachine : TestMachine
{
    public override int LatestVersion => 2;
}

/// <summary>Collects warnings and errors.</summary>
internal sealed class TestLog : ILogger
{
    public ConcurrentQueue<string> Lines { get; } = [];

    public ConcurrentQueue<string> Errors { get; } = [];

    public LogLevel Level { get; set; } = LogLevel.Warning;

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => logLevel >= Level;

    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter
    )
    {
        if (IsEnabled(logLevel))
        {
            Lines.Enqueue(formatter(state, exception));
        }

        if (logLevel >= LogLevel.Error)
        {
            Errors.Enqueue(formatter(state, exception));
        }
    }

    public override string ToString() => string.Join('\n', Lines);
}
