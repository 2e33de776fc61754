using System.Buffers;
using System.Text;
using Mommie.Replication.Codecs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Replication.State;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Testing.Judging;

/// <summary>A command or result of the state machine under test, with what the judge needs to know of it.</summary>
/// <param name="Call">The id of the call.</param>
/// <param name="Number">In a command, how many milliseconds it takes. In a result, the <see cref="History"/> after it.</param>
/// <param name="Payload">The encoded command or result.</param>
internal sealed record Tagged(long Call, int Number, ReadOnlyMemory<byte> Payload)
{
    public static ICodec<Tagged> Codec { get; } = new TaggedCodec();

    /// <summary>In a result, the stage in which it was computed.</summary>
    public Stage Stage { get; init; }

    private sealed class TaggedCodec : ICodec<Tagged>
    {
        public byte[] Encode(Tagged value)
        {
            var buffer = new ArrayBufferWriter<byte>();
            buffer.WriteInt64(value.Call);
            buffer.WriteInt32(value.Number);
            buffer.WriteBlock(value.Payload.Span);
            buffer.WriteInt32(value.Stage.Format);
            buffer.WriteInt32(value.Stage.Version);
            return buffer.WrittenSpan.ToArray();
        }

        public Tagged Decode(ReadOnlySpan<byte> bytes)
        {
            var cursor = new ByteCursor(bytes.ToArray());
            return new(cursor.ReadInt64(), cursor.ReadInt32(), cursor.ReadBlock())
            {
                Stage = new(cursor.ReadInt32(), cursor.ReadInt32()),
            };
        }
    }
}

/// <summary>Wraps the state machine under test, and adds to its state the calls that it has executed.</summary>
/// <param name="inner">That state machine.</param>
/// <param name="lineage">The histories of the run.</param>
/// <param name="isOldBuild">Whether it has only application version 1.</param>
/// <param name="observe">Is told of each call, the history after it (null for a query), and its answer.</param>
internal sealed class Witness(
    ICommandExecutor inner,
    Lineage lineage,
    bool isOldBuild,
    Action<Tagged, History?, Answer> observe
) : IStateMachine<Tagged, Tagged>, ICheckedState
{
    private History history = lineage.Empty;
    private int version = 1;

    public int LatestVersion => isOldBuild ? 1 : inner.LatestVersion;

    public bool NeedsCheck => inner.Checked is not null;

    private Stage Stage => new(CodecContext.Current!.Rules.Number, version);

    /// <summary>The state machine's own part of what <see cref="MachineRunner.Snapshot"/> returns.</summary>
    public static IReadOnlyList<Page> OwnPages(IReadOnlyList<Page> snapshot) => [.. snapshot.Skip(1)];

    public static (History History, IReadOnlyList<Page> Pages) Split(IReadOnlyList<Page> snapshot, Lineage lineage)
    {
        var parts = Pages.Split(snapshot);
        return (lineage.Find(BitConverter.ToInt32(parts[0][0].Bytes.Span))!, parts[1]);
    }

    public static Call CallOf(ReadOnlyMemory<byte> payload) => new(CallKind.PortableCommand, payload);

    public Tagged Apply(Tagged command)
    {
        history = lineage.Extend(history, command.Call, Stage);
        return Result(command, history, inner.Apply(CallOf(command.Payload)));
    }

    public Tagged Query(Tagged query) => Result(query, null, inner.Query(CallOf(query.Payload)));

    public IReadOnlyList<Page> Snapshot() => Combine(inner.Snapshot());

    public IReadOnlyList<Page>? Check() => inner.Checked!.Check() is { } pages ? Combine(pages) : null;

    public void Restore(IReadOnlyList<Page> pages)
    {
        (history, pages) = Split(pages, lineage);
        inner.Restore(pages);
    }

    public void UseVersion(int version) => inner.UseVersion(this.version = version);

    private IReadOnlyList<Page> Combine(IReadOnlyList<Page> pages) =>
        Pages.Combine([new(BitConverter.GetBytes(history.Number))], pages);

    private Tagged Result(Tagged call, History? after, Answer answer)
    {
        observe(call, after, answer);
        return answer.Status switch
        {
            AnswerStatus.Ok => new(call.Call, history.Number, answer.Payload) { Stage = Stage },
            AnswerStatus.Rejected => throw new CommandRejectedException(Encoding.UTF8.GetString(answer.Payload.Span)),
            _ => throw new InvalidOperationException(Encoding.UTF8.GetString(answer.Payload.Span)),
        };
    }
}
