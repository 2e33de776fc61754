using Mommie.Runtime.Wire;

// A replica refuses to start if a command, result or stored type has hidden fields, or has changed without a new version.
[assembly: PlainData]

namespace Service1;

[JsonDerivedType(typeof(Put), "put")]
[JsonDerivedType(typeof(Get), "get")]
public abstract record Command;

public sealed record Put(string Key, string Value) : Command;

public sealed record Get(string Key) : Command;

public sealed record Answer(string? Value);

// Every replica applies the same commands in the same order: use no clock, random numbers or other services.
public sealed class KeyValueStore : IStateMachine<Command, Answer>
{
    private readonly PagedDictionary<string, string> values = new();

    public Answer Apply(Command command) => command is Put put ? new(values[put.Key] = put.Value) : Query(command);

    // A query changes nothing, so one replica can answer it without writing to its disk.
    public Answer Query(Command query) =>
        query is Get get
            ? new(values.GetValueOrDefault(get.Key))
            : throw new CommandRejectedException("unknown command");

    public IReadOnlyList<Page> Snapshot() => values.Snapshot();

    public void Restore(IReadOnlyList<Page> pages) => values.Restore(pages);
}
