using System.Buffers;
using Mommie.Replication.Codecs;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Execution;

/// <summary>The parts of a service's snapshot.</summary>
/// <param name="Header">Its header.</param>
/// <param name="Machine">The state machine's pages.</param>
/// <param name="Backup">Those of the backup in progress.</param>
/// <param name="Sessions">The session table; null before format 3.</param>
/// <param name="Epoch">The state of the epoch; empty before format 3, and in a state that is handed over.</param>
internal sealed record ServiceSnapshot(
    ServiceHeader Header,
    IReadOnlyList<Page> Machine,
    IReadOnlyList<Page> Backup,
    IReadOnlyList<Page>? Sessions,
    IReadOnlyList<Page> Epoch
)
{
    public static ServiceSnapshot Split(PagedValue snapshot) =>
        Pages.Split(snapshot.Pages) switch
        {
            [[{ Bytes.Span: [var format, ..] } first], var machine, var backup]
                when ServiceFormat.Of(format) is { IsKnown: true, Number: not ServiceFormat.Sessions } => new(
                ServiceHeader.Read(first),
                machine,
                backup,
                null,
                []
            ),
            [[{ Bytes.Span: [var format, ..] } first], var machine, var backup, var sessions, var epoch]
                when ServiceFormat.Of(format) is { IsKnown: true, HasSessions: true } => new(
                ServiceHeader.Read(first),
                machine,
                backup,
                sessions,
                epoch
            ),
            _ => throw new InvalidDataException("the snapshot was not written by this version of Mommie.Replication"),
        };

    public PagedValue Combine() =>
        new(
            Sessions is null
                ? Pages.Combine([Header.Encode()], Machine, Backup)
                : Pages.Combine([Header.Encode()], Machine, Backup, Sessions, Epoch)
        );
}

/// <summary>The first page of a service's snapshot.</summary>
/// <param name="Format">The service format.</param>
/// <param name="Position">How many batches have been executed.</param>
/// <param name="Version">The version of the state machine.</param>
/// <param name="IsClosed">Whether a final backup has closed the service.</param>
/// <param name="PinnedAt">The position of the backup in progress; 0 if there is none.</param>
internal sealed record ServiceHeader(int Format, long Position, int Version, bool IsClosed, long PinnedAt)
{
    /// <summary>The format in which the state machine's pages are encoded.</summary>
    public int CodecFormat => ServiceFormat.Of(Format).Encoding;

    /// <summary>Whether a <see cref="CommandJournal"/> stands in for the state machine's pages; only in format 4.</summary>
    public bool IsJournal { get; init; }

    public static ServiceHeader Read(Page page)
    {
        var cursor = new ByteCursor(page.Bytes);
        return new(
            cursor.ReadByte(),
            cursor.ReadInt64(),
            cursor.ReadInt32(),
            cursor.ReadByte() != 0,
            cursor.ReadInt64()
        )
        {
            IsJournal = !cursor.IsAtEnd && cursor.ReadByte() != 0,
        };
    }

    public Page Encode()
    {
        var header = new ArrayBufferWriter<byte>();
        header.WriteByte((byte)Format);
        header.WriteInt64(Position);
        header.WriteInt32(Version);
        header.WriteByte(IsClosed ? (byte)1 : (byte)0);
        header.WriteInt64(PinnedAt);
        if (IsJournal)
        {
            header.WriteByte(1);
        }

        return new(header.WrittenSpan.ToArray());
    }
}
