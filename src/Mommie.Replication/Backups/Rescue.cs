using Mommie.Runtime.Wire;

namespace Mommie.Replication.Backups;

/// <summary>A batch that a replica has logged.</summary>
/// <param name="IsOperators">Whether the operator's client sent it.</param>
/// <param name="Op">The encoded batch; empty if it was skipped.</param>
internal sealed record LoggedBatch(bool IsOperators, PagedValue Op);

/// <summary>
/// A state as one replica's directory holds it. The tool lacks the state machine, so the restored service executes the batches.
/// </summary>
/// <param name="Origin">The backup from which the service started, unless a snapshot replaces it.</param>
/// <param name="Snapshot">The replica's last snapshot. Without either, the batches follow the initial state.</param>
/// <param name="Batches">The later batches, in order.</param>
internal sealed record Rescue(
    (BackupHeader Header, IReadOnlyList<Page> Pages)? Origin,
    PagedValue? Snapshot,
    List<LoggedBatch> Batches
)
{
    public static Rescue Of(IReadOnlyList<Page> pages) =>
        Pages.Split(pages) is [var origin, var snapshot, ..] parts
            ? new(
                origin.Count == 0 ? null : (BackupHeader.Decode(origin[0].Bytes), [.. origin.Skip(1)]),
                snapshot.Count == 0 ? null : new(snapshot),
                [.. parts.Skip(2).Select(part => new LoggedBatch(part[0].Bytes.Span is [1], new([.. part.Skip(1)])))]
            )
            : throw new InvalidDataException("the backup lacks its snapshot");

    public IReadOnlyList<Page> ToPages() =>
        Pages.Combine([
            Origin is var (header, pages) ? [new(header.Encode()), .. pages] : [],
            Snapshot?.Pages ?? [],
            .. Batches.Select(
                IReadOnlyList<Page> (batch) => [new(new[] { batch.IsOperators ? (byte)1 : (byte)0 }), .. batch.Op.Pages]
            ),
        ]);
}
