using Mommie.Runtime.Nodes.Matching;
using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Nodes.Snapshots;

/// <summary>The bytes of a core's snapshot, as docs/internals/snapshot-format.md describes them.</summary>
/// <param name="core">The node.</param>
/// <param name="state">What its generated code has declared.</param>
internal sealed class SnapshotFormat(NodeCore core, CoreState state)
{
    private const ulong Version = 1;

    // The same, followed by open promises.
    private const ulong VersionWithPromises = 2;

    private readonly StatementFormat statements = new(core);

    private bool HasPromises => core.Promises is { Count: > 0 };

    internal static WireWriter Writer(PrincipalTable principals) => new(principals) { Limit = Array.MaxLength };

    internal static WireReader Reader(ReadOnlySpan<byte> bytes, PrincipalTable principals) =>
        new(bytes, principals) { IsStored = true };

    /// <summary>Writes the state. It changes nothing.</summary>
    internal byte[] Write(IReadOnlyList<IHeldStatement> held)
    {
        var writer = Writer(core.Principals);
        WriteHeader(writer);
        WriteList(writer, state.Variables, variable =>
        {
            writer.WriteText(variable.Name);
            variable.Write(writer);
        });
        WriteList(writer, core.WaitingCalls, call => core.Readers.Write(writer, call));
        WriteList(writer, held, statement => statements.Write(writer, statement));
        WriteList(writer, state.Transitions, part =>
        {
            writer.WriteText(part.Transition.Name);
            part.Write(writer);
        });
        state.Application.Write(writer, core.Chunks);
        core.Promises?.Write(writer);
        return writer.ToArray();
    }

    /// <summary>Loads everything but the statements, which it returns in arrival order.</summary>
    internal List<IHeldStatement> Load(ReadOnlySpan<byte> bytes)
    {
        var reader = Reader(bytes, core.Principals);
        var version = LoadHeader(ref reader);
        LoadVariables(ref reader);
        LoadCalls(ref reader);
        var held = ReadStatements(ref reader);
        LoadTransitions(ref reader);
        Require(
            state.Application.TryLoad(ref reader, core.Chunks)
                && (version == Version ? reader.TryEnd() : !reader.Rest.IsEmpty),
            ref reader,
            "the state of the application"
        );

        // A revision of the plan may have turned UNTIL off.
        Require(core.Promises?.TryLoad(ref reader) ?? true, ref reader, "a pending delivery");
        return held;
    }

    private static void WriteList<T>(WireWriter writer, IReadOnlyList<T> items, Action<T> write)
    {
        writer.WriteNumber((ulong)items.Count);
        foreach (var item in items)
        {
            write(item);
        }
    }

    private static void Require(bool isRead, ref WireReader reader, string what)
    {
        if (!isRead)
        {
            var detail = reader.Error is { } error ? $" ({error})" : "";
            throw new SnapshotException(
                $"{what} cannot be read{detail}: the snapshot is damaged, or the application refuses a value that it once wrote"
            );
        }
    }

    private static int ReadCount(ref WireReader reader, string what)
    {
        Require(reader.TryReadCount(out var count), ref reader, what);
        return count;
    }

    private static string ReadText(ref WireReader reader, string what)
    {
        Require(reader.TryReadText(out var text), ref reader, what);
        return text!;
    }

    private static long ReadInteger(ref WireReader reader)
    {
        Require(reader.TryReadInteger(out var value), ref reader, "the header");
        return value;
    }

    private static T Take<T>(Dictionary<string, T> left, string name, string kind) =>
        left.Remove(name, out var part) ? part : throw OtherProgram($"has a {kind} {name} that this node lacks");

    private static void RequireAll<T>(Dictionary<string, T> left, string kind)
    {
        if (left.Count > 0)
        {
            throw OtherProgram($"lacks the {kind} {left.Keys.First()}");
        }
    }

    private static SnapshotException OtherProgram(string difference) =>
        new($"it {difference}: run the program that saved it");

    private void WriteHeader(WireWriter writer)
    {
        writer.WriteNumber(HasPromises ? VersionWithPromises : Version);
        writer.WriteText(core.Role);
        writer.WriteText(core.Me.Name);
        var counters = core.Counters;
        foreach (
            var number in new[] { core.Now.Ticks, counters.Firings, counters.Undone, counters.Errors, counters.Cuts }
        )
        {
            writer.WriteInteger(number);
        }
    }

    private ulong LoadHeader(ref WireReader reader)
    {
        Require(reader.TryReadNumber(out var version), ref reader, "the header");
        if (version is not (Version or VersionWithPromises))
        {
            throw new SnapshotException(
                $"it has format {version}, and this runtime reads formats {Version} and {VersionWithPromises}: run the version of MOMMIE that wrote it"
            );
        }

        var (role, me) = (ReadText(ref reader, "the header"), ReadText(ref reader, "the header"));
        if (role != core.Role || me != core.Me.Name)
        {
            throw new SnapshotException($"it belongs to {role} {me}");
        }

        var now = new TimeSpan(ReadInteger(ref reader));
        var counters = new NodeCounters(ReadInteger(ref reader), ReadInteger(ref reader), ReadInteger(ref reader), 0)
        {
            Cuts = ReadInteger(ref reader),
        };
        core.Resume(now, counters);
        return version;
    }

    private void LoadVariables(ref WireReader reader)
    {
        var left = state.Variables.ToDictionary(variable => variable.Name);
        for (var count = ReadCount(ref reader, "the variables"); count > 0; count--)
        {
            var name = ReadText(ref reader, "the variables");
            Require(Take(left, name, "variable").TryLoad(ref reader), ref reader, $"the variable {name}");
        }

        RequireAll(left, "variable");
    }

    private void LoadCalls(ref WireReader reader)
    {
        for (var count = ReadCount(ref reader, "the waiting calls"); count > 0; count--)
        {
            var call = core.Readers.ReadNext(ref reader);
            Require(call is not null, ref reader, "a waiting call");
            core.LoadCall(call!);
        }
    }

    private List<IHeldStatement> ReadStatements(ref WireReader reader)
    {
        var held = new List<IHeldStatement>();
        for (var count = ReadCount(ref reader, "the statements"); count > 0; count--)
        {
            var statement = statements.Read(ref reader);
            Require(statement is not null, ref reader, "a statement");
            held.Add(statement!);
        }

        return held;
    }

    private void LoadTransitions(ref WireReader reader)
    {
        var left = state.Transitions.ToDictionary(part => part.Transition.Name);
        for (var count = ReadCount(ref reader, "the transitions"); count > 0; count--)
        {
            var name = ReadText(ref reader, "the transitions");
            Require(Take(left, name, "transition").TryLoad(ref reader), ref reader, $"an instance of {name}");
        }

        RequireAll(left, "transition");
    }
}
