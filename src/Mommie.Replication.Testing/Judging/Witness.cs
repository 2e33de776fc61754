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

    private sealed class TaggedCodec : ICodec<Tagged>
    {
        public byte[] Encode(Tagged value)
        {
            var buffer = new ArrayBufferWriter<byte>();
            buffer.WriteInt64(value.Call);
            buffer.WriteInt32(value.Number);
            buffer.WriteBlock(value.Payload.Span);
            return buffer.WrittenSpan.ToArray();
        }

        public Tagged Decode(ReadOnlySpan<byte> bytes)
        {
            var cursor = new ByteCursor(bytes.ToArray());
            return new(cursor.ReadInt64(), cursor.ReadInt32(), cursor.ReadBlock());
        }
    }
}

/// <summary>Wraps the state machine under test, and adds to its state the calls that it has executed.</summary>
/// <param name="inner">That state machine.</param>
/// <param name="lineage">The histories of the run.</param>
/// <param name="isOldBuild">Whether it lacks the version that the service runs, which is one above the state machine's latest.</param>
/// <param name="observe">Is told of each command, with the history after it, and of each query, with null.</param>
internal sealed class Witness(
    ICommandExecutor inner,
    Lineage lineage,
    bool isOldBuild,
    Action<Tagged, History?> observe
) : IStateMachine<Tagged, Tagged>, ICheckedState
{
    private History history = lineage.Empty;

    public int LatestVersion => inner.LatestVersion + (isOldBuild ? 0 : 1);

    public bool NeedsCheck => inner.Checked is not null;

    public static (History History, IReadOnlyList<Page> Pages) Split(IReadOnlyList<Page> snapshot, Lineage lineage)
    {
        var parts = Pages.Split(snapshot);
        return (lineage.Find(BitConverter.ToInt32(parts[0][0].Bytes.Span))!, parts[1]);
    }

    public static Call CallOf(ReadOnlyMemory<byte> payload) => Call.Command(CodecContext.Current!.Format, payload);

    public Tagged Apply(Tagged command)
    {
        history = lineage.Extend(history, command.Call);
        observe(command, history);
        return Result(command, inner.Apply(CallOf(command.Payload)));
    }

    public Tagged Query(Tagged query)
    {
        observe(query, null);
        return Result(query, inner.Query(CallOf(query.Payload)));
    }

    public IReadOnlyList<Page> Snapshot() => Combine(inner.Snapshot());

    public IReadOnlyList<Page>? Check() => inner.Checked!.Check() is { } pages ? Combine(pages) : null;

    public void Restore(IReadOnlyList<Page> pages)
    {
        (history, pages) = Split(pages, lineage);
        inner.Restore(pages);
    }

    public void UseVersion(int version) => inner.UseVersion(Math.Min(version, inner.LatestVersion));

    private IReadOnlyList<Page> Combine(IReadOnlyList<Page> pages) =>
        Pages.Combine([new(BitConverter.GetBytes(history.Number))], pages);

    private Tagged Result(Tagged call, Answer answer) =>
        answer.Status switch
        {
            AnswerStatus.Ok => new(call.Call, history.Number, answer.Payload),
            AnswerStatus.Rejected => throw new CommandRejectedException(Encoding.UTF8.GetString(answer.Payload.Span)),
            _ => throw new InvalidOperationException(Encoding.UTF8.GetString(answer.Payload.Span)),
        };
}
