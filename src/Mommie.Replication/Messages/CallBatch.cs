using System.Buffers;
using Mommie.Replication.Codecs;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Messages;

/// <summary>What a call asks for. Backups, upgrades and proposals are reserved for the operator.</summary>
internal enum CallKind : byte
{
    /// <summary>A command whose payload and result have format 1.</summary>
    Command,

    /// <summary>Payload: the version.</summary>
    Upgrade,

    /// <summary>Payload: whether the service closes. Answer: a <c>BackupHeader</c>.</summary>
    BeginBackup,

    /// <summary>Payload: the backup's position, and an offset. Answer: the next part of its content.</summary>
    ReadBackup,

    /// <summary>Payload: the backup's position.</summary>
    EndBackup,

    /// <summary>Has no effect.</summary>
    Ping,

    /// <summary>Payload: the service format, and for format 5 a <see cref="StaticTable"/>.</summary>
    RaiseFormat,

    /// <summary>A command whose payload and result have format 2. Unknown in format 1.</summary>
    ExactCommand,

    /// <summary>Has no effect. Unknown in format 1, and so rejected there. Answer: from format 4 on, the format as a byte.</summary>
    AskFormat,

    /// <summary>Raises the format to 3. Payload and answer: the first <c>Epoch</c>.</summary>
    Adopt,

    /// <summary>Payload: the key of the credential of an upgraded service's client. Answer: the first epoch.</summary>
    Enrol,

    /// <summary>Payload: an <c>Envelope</c>. Answer: a <c>Receipt</c>.</summary>
    Session,

    /// <summary>Payload: the clock of the lane's host.</summary>
    Tick,

    /// <summary>Payload: an <c>Certificate</c>.</summary>
    Certificate,

    /// <summary>The op's further pages are chunks of a state. Payload: how many of them are branches.</summary>
    Import,

    /// <summary>Payload: an <c>Proposal</c>.</summary>
    Propose,

    /// <summary>Drops the proposal. Answer: as for <see cref="Describe"/>.</summary>
    Abandon,

    /// <summary>Answer: a <c>HandoverProgress</c>.</summary>
    Describe,

    /// <summary>Has no effect. Answer: its position, which follows every call that was answered before it was sent.</summary>
    Barrier,

    /// <summary>As <see cref="Session"/>, but the envelope only names its caller's key, and the lane's host has checked that.</summary>
    Attested,

    /// <summary>A command whose payload and result have format 4. Unknown before, and so rejected there.</summary>
    VerifiedCommand,

    /// <summary>Payload: a <c>CallerChange</c>. Unknown before format 4.</summary>
    Admit,

    /// <summary>Payload: the clock of the lane's host, which has seen the service's time far ahead of it. Unknown before format 4.</summary>
    Rewind,

    /// <summary>A command whose payload and result have format 5. Unknown before, and so rejected there.</summary>
    PortableCommand,

    /// <summary>Payload: members' <c>BuildReport</c>s. It raises format 5 to 6, or a new service to its first application version.</summary>
    Switch,
}

/// <summary>One call of a batch.</summary>
internal readonly record struct Call(CallKind Kind, ReadOnlyMemory<byte> Payload)
{
    /// <summary>In a session: after this time, in milliseconds, it is no longer executed.</summary>
    public long Deadline { get; init; } = long.MaxValue;

    public int Size => 1 + sizeof(int) + Payload.Length;

    /// <summary>The format of a command's payload and result.</summary>
    public int CommandFormat =>
        Kind switch
        {
            CallKind.Command => ServiceFormat.Legacy,
            CallKind.ExactCommand => ServiceFormat.Exact,
            CallKind.VerifiedCommand => ServiceFormat.Verified,
            _ => ServiceFormat.Portable,
        };

    /// <summary>Whether it is the step from format 3 or 4 to format 5, whose payload has a <see cref="StaticTable"/>.</summary>
    public bool RaisesToPortable =>
        Kind == CallKind.RaiseFormat
        && Payload.Length > sizeof(long)
        && new ByteCursor(Payload).ReadInt64() == ServiceFormat.Portable;

    public static int SizeOf(List<Call> calls)
    {
        var size = 0;
        foreach (var call in calls)
        {
            size += call.Size;
        }

        return size;
    }

    /// <summary>A command in the encoding of a service format.</summary>
    public static Call Command(int format, ReadOnlyMemory<byte> payload) =>
        new(
            ServiceFormat.Of(format) switch
            {
                { IsPortable: true } => CallKind.PortableCommand,
                { IsVerifying: true } => CallKind.VerifiedCommand,
                { Number: ServiceFormat.Legacy } => CallKind.Command,
                _ => CallKind.ExactCommand,
            },
            payload
        );

    public static Call Of(CallKind kind, params ReadOnlySpan<long> arguments)
    {
        var payload = new ArrayBufferWriter<byte>();
        foreach (var argument in arguments)
        {
            payload.WriteInt64(argument);
        }

        return new(kind, payload.WrittenMemory);
    }
}

/// <summary>The protocol's <c>Op</c>: calls that are executed at one position.</summary>
/// <param name="Nonce">Distinguishes it from every other batch, also from those of the client's earlier starts.</param>
/// <param name="Seen">The client's previous answer, for replicas to compare with their own.</param>
/// <param name="Calls">The calls.</param>
internal sealed record CallBatch(long Nonce, Outcome Seen, List<Call> Calls)
{
    public const int HeaderBytes = sizeof(long) + Outcome.Size;

    /// <summary>Whether its client knows format 2. Such a client says so with a negative nonce, which older replicas ignore.</summary>
    public bool KnowsFormat2 => Nonce < 0;

    public static long NewNonce() => ~Entropy.Number();

    /// <summary>Decodes a batch; null if it is malformed, which only a Byzantine client's is.</summary>
    public static CallBatch? Decode(IReadOnlyList<Page> pages)
    {
        try
        {
            var cursor = new ByteCursor(Pages.Concatenate(pages));
            var (nonce, seen) = (cursor.ReadInt64(), Outcome.Read(ref cursor));
            var calls = new List<Call>(cursor.CountItems());
            while (!cursor.IsAtEnd)
            {
                calls.Add(new((CallKind)cursor.ReadByte(), cursor.ReadBlock()));
            }

            return new(nonce, seen, calls);
        }
        catch (InvalidDataException)
        {
            return null;
        }
    }

    public PagedValue Encode()
    {
        var buffer = new ArrayBufferWriter<byte>(HeaderBytes + Call.SizeOf(Calls));
        buffer.WriteInt64(Nonce);
        Seen.WriteTo(buffer);
        foreach (var call in Calls)
        {
            buffer.WriteByte((byte)call.Kind);
            buffer.WriteBlock(call.Payload.Span);
        }

        return new([new(buffer.WrittenMemory)]);
    }
}
