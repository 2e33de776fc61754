namespace Mommie.Replication.Codecs;

/// <summary>
/// The service format in which the JSON codec works on this thread. It is ambient because applications create their own
/// codecs and dictionaries, which have no link to the replica that runs them.
/// </summary>
internal sealed class CodecContext(int format, Action<string>? warn = null)
{
    /// <summary>System.Text.Json's default contract, which omits whatever is not public and settable.</summary>
    public const int LegacyFormat = 1;

    /// <summary>The format of new services, which preserves every field.</summary>
    public const int LatestFormat = 2;

    [ThreadStatic]
    private static CodecContext? current;

    /// <summary>The context outside any service.</summary>
    public static CodecContext Latest { get; } = new(LatestFormat);

    /// <summary>Format 1 for a client of a format 2 service, whose replicas must agree in any time zone.</summary>
    public static CodecContext OfOldClient { get; } = new(LegacyFormat) { Legacy = LegacyJson.Portable };

    /// <summary>Null unless a replica, a client or a dictionary has entered one.</summary>
    public static CodecContext? Current => current;

    public int Format => format;

    public bool IsLegacy => format == LegacyFormat;

    /// <summary>The serializer for the legacy format.</summary>
    public LegacyJson Legacy { get; private init; } = LegacyJson.Format1;

    /// <summary>Takes the description of a value that the legacy format does not preserve.</summary>
    public Action<string>? Warn => warn;

    /// <summary>Whether a snapshot is being read, so that an unknown member means lost data.</summary>
    public bool IsRestoring { get; init; }

    /// <summary>Whether the bytes to decode still have the legacy format.</summary>
    public bool IsMigrating { get; init; }

    /// <summary>Counts the values that were decoded while migrating.</summary>
    public int Migrated { get; set; }

    /// <summary>This context once the restore or migration is over.</summary>
    public CodecContext Settled => IsRestoring || IsMigrating ? new(format, warn) : this;

    public Scope Enter()
    {
        var scope = new Scope(current);
        current = this;
        return scope;
    }

    /// <summary>Returns to the enclosing context.</summary>
    internal readonly struct Scope(CodecContext? outer) : IDisposable
    {
        public void Dispose() => current = outer;
    }
}
