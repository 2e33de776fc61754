using System.Collections;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.State;

/// <summary>
/// A snapshot whose pages are computed only if somebody reads them. Its owner recognises it in <c>Restore</c>, and returns to it
/// without them, so a checkpoint before every command costs nothing that grows with the state.
/// </summary>
/// <remarks>It is a true snapshot for as long as it is kept, so an application may also slice, copy or cache it.</remarks>
internal abstract class DeferredPages : IReadOnlyList<Page>
{
    private IReadOnlyList<Page>? computed;

    public int Count => Computed.Count;

    private IReadOnlyList<Page> Computed => computed ??= Compute();

    public Page this[int index] => Computed[index];

    /// <summary>The size of the pages that were not deferred, as a measure of what a snapshot has cost.</summary>
    public static long EagerBytes(IReadOnlyList<Page> pages) =>
        pages switch
        {
            CombinedPages all => all.Parts.Sum(EagerBytes),
            DeferredPages => 0,
            _ => pages.Sum(page => (long)page.Bytes.Length),
        };

    /// <summary>Whether two snapshots have the same bytes. It computes only the parts that are not one object.</summary>
    public static bool AreEqual(IReadOnlyList<Page> one, IReadOnlyList<Page> other) =>
        ReferenceEquals(one, other)
        || (
            (one, other) is (CombinedPages { Parts: var left }, CombinedPages { Parts: var right })
                ? left.Length == right.Length && left.Zip(right, AreEqual).All(same => same)
                : one.Count == other.Count
                    && one.Zip(other, (a, b) => ReferenceEquals(a, b) || a.Bytes.Span.SequenceEqual(b.Bytes.Span))
                        .All(same => same)
        );

    public IEnumerator<Page> GetEnumerator() => Computed.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    protected abstract IReadOnlyList<Page> Compute();
}

/// <summary>The result of <see cref="Pages.Combine"/> if a part is deferred.</summary>
internal sealed class CombinedPages(IReadOnlyList<Page>[] parts) : DeferredPages
{
    public IReadOnlyList<Page>[] Parts => parts;

    protected override IReadOnlyList<Page> Compute() => Pages.Flatten(parts);
}

/// <summary>The snapshot of an immutable state, which is just its reference.</summary>
internal sealed class ImmutablePages<T>(T state, Func<T, IReadOnlyList<Page>> encode) : DeferredPages
{
    private readonly Codecs.CodecContext context = Codecs.CodecContext.CurrentOrLatest.Settled;

    public T State => state;

    protected override IReadOnlyList<Page> Compute()
    {
        using var scope = context.Enter();
        return encode(state);
    }
}
