namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Why a value is not plain, and so is written, read back and compared before it is accepted.</summary>
/// <param name="Reason">What follows the member's name in a message.</param>
/// <param name="Fix">How to make it plain.</param>
/// <param name="Agrees">Compares what the bytes leave out of a value and its copy; null if equal bytes are enough.</param>
internal sealed record Audit(string Reason, string Fix, Func<CopyComparer, object, object, bool>? Agrees = null)
{
    /// <summary>The documents in which the value needs it; null for all.</summary>
    public Usage[]? Usages { get; init; }

    /// <summary>Whether the copy is a plain value, so that <see cref="Agrees"/> gets the original twice.</summary>
    public bool HasPlainCopy { get; init; }

    public bool AppliesTo(Usage usage) => Usages?.Contains(usage) != false;
}

/// <summary>A value that has been written and needs an audit.</summary>
internal readonly record struct AuditedValue(object Value, Audit Audit, string Member)
{
    public UnsupportedValueException Refusal(Exception? cause = null) =>
        new($"{Member} {Audit.Reason}, and would not come back as it is: {Audit.Fix}", cause);
}

/// <summary>A document, with what its verification needs.</summary>
/// <param name="Bytes">Empty if it was only checked.</param>
/// <param name="Audited">Its values that are not plain, in order; null if there are none.</param>
/// <param name="Offsets">Where each object with an identity begins; null if no value is audited.</param>
/// <param name="HasReferences">Whether it refers to an earlier part of itself.</param>
internal readonly record struct Written(
    byte[] Bytes,
    List<AuditedValue>? Audited,
    Dictionary<object, long>? Offsets,
    bool HasReferences
)
{
    /// <summary>The first hint whose object has audited parts; null if there is none.</summary>
    public string? AuditedHint { get; init; }

    /// <summary>In a caller's command, the earliest application version that keeps all its members; 0 for any.</summary>
    public int NeededVersion { get; init; }
}
