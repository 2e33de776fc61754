using System.Text;
using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Execution;

/// <summary>A batch that a replica has logged.</summary>
/// <param name="Client">The protocol's client that sent it.</param>
/// <param name="IsOperators">Whether that is the operator's.</param>
/// <param name="IsSkipped">Whether the operator has skipped it.</param>
/// <param name="Op">The encoded batch.</param>
internal sealed record LoggedBatch(string Client, bool IsOperators, bool IsSkipped, PagedValue Op)
{
    private const byte OperatorFlag = 1;
    private const byte SkippedFlag = 2;

    /// <summary>The batch that opens a staging epoch of a chain, once that has loaded its predecessor's state.</summary>
    public static LoggedBatch Opening(Chain chain, Epoch epoch)
    {
        var seal = new Call(CallKind.Certificate, ServiceJson.Write(chain.Links[epoch.Number - 1].Sealed));
        return new("", IsOperators: false, IsSkipped: false, new CallBatch(-1, default, [seal]).Encode());
    }

    public static LoggedBatch Of(IReadOnlyList<Page> pages)
    {
        var (flags, client) = (pages[0].Bytes.Span[0], Encoding.UTF8.GetString(pages[0].Bytes.Span[1..]));
        return new(client, (flags & OperatorFlag) != 0, (flags & SkippedFlag) != 0, new([.. pages.Skip(1)]));
    }

    public IReadOnlyList<Page> ToPages()
    {
        var flags = (byte)((IsOperators ? OperatorFlag : 0) | (IsSkipped ? SkippedFlag : 0));
        return [new((byte[])[flags, .. Encoding.UTF8.GetBytes(Client)]), .. Op.Pages];
    }
}

/// <summary>
/// A state as one replica's directory holds it. The tool lacks the state machine, so the restored service executes the batches.
/// </summary>
/// <param name="Origin">The backup from which the service started, unless a snapshot replaces it.</param>
/// <param name="Snapshot">The replica's last snapshot. Without either, the batches follow the initial state.</param>
/// <param name="Batches">The later batches, in order.</param>
/// <param name="Epoch">The initial state of the replica's epoch; null if that began before format 3.</param>
internal sealed record Rescue(
    (BackupHeader Header, IReadOnlyList<Page> Pages)? Origin,
    PagedValue? Snapshot,
    List<LoggedBatch> Batches,
    EpochRecord? Epoch
)
{
    // The epoch is JSON, and no batch's flags are an opening brace.
    public static Rescue Of(IReadOnlyList<Page> pages) =>
        Pages.Split(pages) is [var origin, var snapshot, ..] parts
        && parts.Skip(2).ToLookup(part => part[0].Bytes.Span[0] == '{') is var isEpoch
            ? new(
                origin.Count == 0 ? null : (BackupHeader.Decode(origin[0].Bytes), [.. origin.Skip(1)]),
                snapshot.Count == 0 ? null : new(snapshot),
                [.. isEpoch[false].Select(LoggedBatch.Of)],
                isEpoch[true].Select(part => ServiceJson.Read<EpochRecord>(part[0].Bytes.Span)).FirstOrDefault()
            )
            : throw new InvalidDataException("the backup lacks its snapshot");

    public IReadOnlyList<Page> ToPages() =>
        Pages.Combine([
            Origin is var (header, pages) ? [new(header.Encode()), .. pages] : [],
            Snapshot?.Pages ?? [],
            .. Epoch is null
                ? Array.Empty<IReadOnlyList<Page>>()
                :
                [
                    [new(ServiceJson.Write(Epoch))],
                ],
            .. Batches.Select(batch => batch.ToPages()),
        ]);
}
