using System.Buffers;
using System.Security.Cryptography;
using System.Text;
using Mommie.Replication.Codecs;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Messages;

/// <summary>How a call ended. The payload of an error is a message.</summary>
internal enum AnswerStatus : byte
{
    Ok,
    Rejected,
    Failed,
    Closed,

    /// <summary>The call was not executed, and has to be sent again in the service's format.</summary>
    Outdated,

    /// <summary>A handover is in progress; the envelope has to be sent again.</summary>
    Retry,

    /// <summary>The epoch has ended; the envelope has to be sent to its successor.</summary>
    Moved,

    /// <summary>The envelope's session or answer is gone. It may have been executed earlier, and never will be later.</summary>
    Expired,

    /// <summary>The credential is unknown.</summary>
    Denied,

    /// <summary>The call was not executed, because its deadline had passed.</summary>
    Late,
}

/// <summary>The answer to one call. Replicas must agree on its status and payload, so a message there is part of the format.</summary>
internal readonly record struct Answer(AnswerStatus Status, ReadOnlyMemory<byte> Payload)
{
    /// <summary>How replicas begin to reject a call that is no command, and so also a kind of command that their format lacks.</summary>
    public const string OperatorOnly = "only the operator's client";

    /// <summary>The same for the operator.</summary>
    public const string UnknownKind = "the replicas do not know this kind of call";

    /// <summary>Precedes the name of the exception that has failed a command.</summary>
    public const string Threw = "the state machine threw";

    /// <summary>Precedes the reason why the library has refused the effect of a command.</summary>
    public const string Undone = "the command was undone";

    private const int MaxMessageLength = 4096;

    private static readonly byte[] Placeholder = "the replicas have not given a reason"u8.ToArray();

    /// <summary>At a replica, the message that <see cref="Withheld"/> has taken out of the payload.</summary>
    public ReadOnlyMemory<byte> Prose { get; private init; }

    /// <summary>Whether it is an error whose message the caller has to ask for.</summary>
    public bool IsWithheld =>
        Status is AnswerStatus.Rejected or AnswerStatus.Failed && Payload.Span.SequenceEqual(Placeholder);

    public int Size => 1 + sizeof(int) + Payload.Length;

    /// <summary>Whether this replica lacked the memory for the command. Others may have executed it.</summary>
    public bool IsOutOfMemory =>
        Status == AnswerStatus.Failed
        && Message.Split(';')[0]
            is $"{Threw} {nameof(OutOfMemoryException)}"
                or $"{Threw} {nameof(InsufficientMemoryException)}";

    private string Message => Codecs.Shapes.Cautions.Corrected(Encoding.UTF8.GetString(Payload.Span));

    public static Answer Skipped { get; } =
        Reject("the operator has skipped this call's batch, so it was not executed");

    public static int SizeOf(List<Answer> answers)
    {
        var size = 0;
        foreach (var answer in answers)
        {
            size += answer.Size;
        }

        return size;
    }

    public static List<Answer> ReadAll(ref ByteCursor cursor)
    {
        var answers = new List<Answer>(cursor.CountItems());
        while (!cursor.IsAtEnd)
        {
            answers.Add(new((AnswerStatus)cursor.ReadByte(), cursor.ReadBlock()));
        }

        return answers;
    }

    public static void WriteAll(ArrayBufferWriter<byte> buffer, List<Answer> answers)
    {
        foreach (var answer in answers)
        {
            buffer.WriteByte((byte)answer.Status);
            buffer.WriteBlock(answer.Payload.Span);
        }
    }

    public static Answer Ok(ReadOnlyMemory<byte> payload = default) => new(AnswerStatus.Ok, payload);

    public static Answer Reject(string reason) => Error(AnswerStatus.Rejected, reason);

    public static Answer Error(AnswerStatus status, string message) =>
        new(status, Encoding.UTF8.GetBytes(message[..Math.Min(message.Length, MaxMessageLength)]));

    /// <summary>The same answer with a fixed text for its message. A lack of memory stays, since it makes the outcome unknown.</summary>
    public Answer Withheld() =>
        Status is AnswerStatus.Rejected or AnswerStatus.Failed && !IsOutOfMemory
            ? new(Status, Placeholder) { Prose = Payload }
            : this;

    /// <summary>What a replica's host sends to vouch for this answer.</summary>
    public byte[] Digest() => [(byte)Status, .. SHA256.HashData(Payload.Span)];

    public ReadOnlyMemory<byte> PayloadOrThrow() =>
        Status switch
        {
            AnswerStatus.Ok => Payload,
            AnswerStatus.Rejected => throw new CommandRejectedException(Message),
            AnswerStatus.Closed => throw new ServiceClosedException(Message),
            _ => throw new CommandFailedException(Message),
        };
}

/// <summary>Digests of what executing a batch led to; equal at all correct replicas.</summary>
/// <param name="Position">How many batches had been executed, this one included; 0 for none.</param>
/// <param name="Answers">A digest of the answers.</param>
/// <param name="State">A digest of the state; 0 at most positions.</param>
internal readonly record struct Outcome(long Position, long Answers, long State)
{
    public const int Size = 3 * sizeof(long);

    public static Outcome Read(ref ByteCursor cursor) =>
        new(cursor.ReadInt64(), cursor.ReadInt64(), cursor.ReadInt64());

    public void WriteTo(ArrayBufferWriter<byte> buffer)
    {
        buffer.WriteInt64(Position);
        buffer.WriteInt64(Answers);
        buffer.WriteInt64(State);
    }
}

/// <summary>The protocol's <c>Result</c>. Calls beyond the last answer were not executed, and may be sent again.</summary>
internal sealed record AnswerBatch(Outcome Outcome, List<Answer> Answers)
{
    public static AnswerBatch Of(long position, long stateDigest, List<Answer> answers)
    {
        // Hashed in one piece: a call into the native library costs more than a typical answer's bytes.
        var text = new ArrayBufferWriter<byte>(1 + Answer.SizeOf(answers));
        foreach (var answer in answers)
        {
            text.WriteByte((byte)answer.Status);
            text.WriteBytes(answer.Payload.Span);
        }

        return new(new(position, (long)ShortHash.Prefix(text.WrittenSpan), stateDigest), answers);
    }

    /// <summary>Reads only the outcome; null if the result is malformed.</summary>
    public static Outcome? OutcomeOf(PagedValue result)
    {
        if (result.Pages is not [{ Bytes.Length: >= Outcome.Size } first, ..])
        {
            return null;
        }

        var cursor = new ByteCursor(first.Bytes);
        return Outcome.Read(ref cursor);
    }

    public static AnswerBatch Decode(PagedValue result)
    {
        var cursor = new ByteCursor(Pages.Concatenate(result.Pages));
        return new(Outcome.Read(ref cursor), Answer.ReadAll(ref cursor));
    }

    public PagedValue Encode()
    {
        var buffer = new ArrayBufferWriter<byte>(Outcome.Size + Answer.SizeOf(Answers));
        Outcome.WriteTo(buffer);
        Answer.WriteAll(buffer, Answers);
        return new([new(buffer.WrittenMemory)]);
    }
}
