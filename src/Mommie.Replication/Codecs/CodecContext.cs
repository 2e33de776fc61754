namespace Mommie.Replication.Codecs;

/// <summary>
/// The service format in which the JSON codec works on this thread. It is ambient because applications create their own
/// codecs and dictionaries, which have no link to the replica that runs them.
/// </summary>
internal sealed class CodecContext(int format, Action<string>? warn = null)
{
    [ThreadStatic]
    private static CodecContext? current;

    /// <summary>The context outside any service.</summary>
    public static CodecContext Latest { get; } = new(ServiceFormat.Latest);

    /// <summary>Format 2 for a client that does not know a later one, or whose service does not.</summary>
    public static CodecContext Exact { get; } = new(ServiceFormat.Exact);

    /// <summary>For decoding a command in a service of format 4.</summary>
    public static CodecContext Input { get; } = new(ServiceFormat.Verified) { IsInput = true };

    /// <summary>The same for the command of a client that writes format 2.</summary>
    public static CodecContext ExactInput { get; } = new(ServiceFormat.Exact) { IsInput = true };

    /// <summary>The same for format 1.</summary>
    public static CodecContext LegacyInput { get; } =
        new(ServiceFormat.Legacy) { Legacy = LegacyJson.Portable, IsInput = true };

    /// <summary>Format 1 for a client of a later service, whose replicas must agree in any time zone.</summary>
    public static CodecContext OfOldClient { get; } = new(ServiceFormat.Legacy) { Legacy = LegacyJson.Portable };

    /// <summary>Null unless a replica, a client or a dictionary has entered one.</summary>
    public static CodecContext? Current => current;

    public int Format => format;

    public bool IsLegacy => format == ServiceFormat.Legacy;

    public bool IsVerifying => ServiceFormat.Of(format).IsVerifying;

    /// <summary>Whether the bytes to decode come from a caller, even if the application's own codec passes them on.</summary>
    public bool IsInput { get; private init; }

    /// <summary>Whether it only applies to one call's command or result.</summary>
    public bool IsForCall => IsInput || this == Exact || this == OfOldClient;

    /// <summary>The serializer for the legacy format.</summary>
    public LegacyJson Legacy { get; private init; } = LegacyJson.Format1;

    /// <summary>Takes the description of a value that an old format does not preserve.</summary>
    public Action<string>? Warn => warn;

    /// <summary>Takes the description of a member that is not plain, perhaps many times.</summary>
    public Action<string>? Verified { get; init; }

    /// <summary>Whether a snapshot is being read, so that an unknown member means lost data.</summary>
    public bool IsRestoring { get; private init; }

    /// <summary>The format that the bytes to decode still have; null if it is the present one.</summary>
    public int? OldFormat { get; private init; }

    public bool IsMigrating => OldFormat is not null;

    /// <summary>Counts the values that were decoded while migrating.</summary>
    public int Migrated { get; set; }

    /// <summary>This context once the restore or migration is over.</summary>
    public CodecContext Settled => IsRestoring || IsMigrating ? new(format, warn) { Verified = Verified } : this;

    public CodecContext Restoring() => new(format, warn) { Verified = Verified, IsRestoring = true };

    public CodecContext MigratingFrom(int old) => new(format) { Verified = Verified, OldFormat = old };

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
