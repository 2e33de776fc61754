using System.Buffers;
using Mommie.Replication.Codecs;
using Mommie.Replication.Messages;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Replicas;

/// <summary>The first page of a service's snapshot.</summary>
/// <param name="Format">The service format, in which the state machine's pages are encoded.</param>
/// <param name="Position">How many batches have been executed.</param>
/// <param name="Version">The version of the state machine.</param>
/// <param name="IsClosed">Whether a final backup has closed the service.</param>
/// <param name="PinnedAt">The position of the backup in progress; 0 if there is none.</param>
internal sealed record ServiceHeader(int Format, long Position, int Version, bool IsClosed, long PinnedAt)
{
    /// <summary>Splits a snapshot into its header, the state machine's pages, and those of the backup in progress.</summary>
    public static (ServiceHeader Header, IReadOnlyList<Page> Pages, IReadOnlyList<Page> Pinned) Split(
        PagedValue snapshot
    )
    {
        if (
            Pages.Split(snapshot.Pages)
            is not [
                [{ Bytes.Span: [>= CodecContext.LegacyFormat and <= CodecContext.LatestFormat, ..] } first],
                var pages,
                var pinned,
            ]
        )
        {
            throw new InvalidDataException("the snapshot was not written by this version of Mommie.Replication");
        }

        var cursor = new ByteCursor(first.Bytes);
        return (
            new(cursor.ReadByte(), cursor.ReadInt64(), cursor.ReadInt32(), cursor.ReadByte() != 0, cursor.ReadInt64()),
            pages,
            pinned
        );
    }

    public PagedValue Combine(IReadOnlyList<Page> pages, IReadOnlyList<Page> pinned)
    {
        var header = new ArrayBufferWriter<byte>();
        header.WriteByte((byte)Format);
        header.WriteInt64(Position);
        header.WriteInt32(Version);
        header.WriteByte(IsClosed ? (byte)1 : (byte)0);
        header.WriteInt64(PinnedAt);
        return new(Pages.Combine([new(header.WrittenSpan.ToArray())], pages, pinned));
    }
}
