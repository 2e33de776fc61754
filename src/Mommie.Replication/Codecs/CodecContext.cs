using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.Codecs;

/// <summary>
/// The service format and application version in which the JSON codec works on this thread. It is ambient because applications create
/// their own codecs and dictionaries, which have no link to the replica that runs them.
/// </summary>
internal sealed class CodecContext(int format, Action<string>? warn = null)
{
    [ThreadStatic]
    private static CodecContext? current;

    private CodecContext?[]? forCalls;
    private CodecContext? settled;

    /// <summary>The context outside any service.</summary>
    public static CodecContext Latest { get; } = new(ServiceFormat.Latest);

    /// <summary>Null unless a replica, a client or a dictionary has entered one.</summary>
    public static CodecContext? Current => current;

    public static CodecContext CurrentOrLatest => current ?? Latest;

    /// <summary>The format whose encoding applies.</summary>
    public int Format => Math.Min(Rules.Number, ServiceFormat.Portable);

    public ServiceFormat Rules { get; private set; } = ServiceFormat.Of(format);

    /// <summary>The application version. Only a replica knows it.</summary>
    public int Version { get; init; } = VersionView.Any;

    /// <summary>While a switch reads the state, the version in which it will be written.</summary>
    public int? NextVersion { get; private init; }

    /// <summary>What the names of earlier formats stand for. Null except at a replica whose service has format 5.</summary>
    public StaticTable? Table { get; init; }

    /// <summary>Null outside replicas and clients.</summary>
    public CodecObserver? Observer { get; init; }

    public bool IsLegacy => Rules.IsLegacy;

    public bool IsVerifying => Rules.IsVerifying;

    public bool IsPortable => Rules.IsPortable;

    /// <summary>Whether the bytes to decode are hostile, even if the application's own codec passes them on.</summary>
    public bool IsInput { get; private set; }

    /// <summary>Whether it only applies to one call's command or result.</summary>
    public bool IsForCall { get; private set; }

    /// <summary>The serializer for the legacy format.</summary>
    public LegacyJson Legacy { get; private set; } = LegacyJson.Format1;

    /// <summary>Takes the description of a value that an old format does not preserve.</summary>
    public Action<string>? Warn { get; private set; } = warn;

    /// <summary>Whether a snapshot is being read, so that an unknown member means lost data.</summary>
    public bool IsRestoring { get; private set; }

    /// <summary>The context that reads the bytes to decode, if they were written in another format or version.</summary>
    public CodecContext? Source { get; private set; }

    public bool IsMigrating => Source is not null;

    /// <summary>Counts the values that were decoded while migrating.</summary>
    public int Migrated { get; set; }

    /// <summary>If it is set, each dictionary that takes a snapshot decodes its values, and adds the first failure.</summary>
    public List<string>? Unreadable { get; private set; }

    /// <summary>Whether a snapshot is only a checkpoint for undoing a command, so that its pages may be deferred.</summary>
    public bool IsCheckpoint { get; set; }

    /// <summary>Is told of the copies that dictionaries hand out. Null except while a command of format 6 runs.</summary>
    public CopyWatch? Copies { get; set; }

    /// <summary>If it is set, it takes the refusal of each value that the application version would not store whole.</summary>
    public Action<UnsupportedValueException>? Lost { get; set; }

    /// <summary>If it is set, it collects the mutable objects that are encoded.</summary>
    public HashSet<object>? Encoded { get; set; }

    /// <summary>This context once the call, restore or migration is over.</summary>
    public CodecContext Settled => settled ?? this;

    /// <summary>Logs a warning once, if a replica or client is listening.</summary>
    public static void Caution(string message) => current?.Observer?.Caution(message);

    /// <summary>The context of a command or result in a caller's format, which may be older than the service's.</summary>
    public CodecContext ForCall(int callerFormat, bool isInput)
    {
        forCalls ??= new CodecContext?[2 * (ServiceFormat.Latest + 1)];
        return forCalls[(2 * callerFormat) + (isInput ? 1 : 0)] ??= NewForCall(callerFormat, isInput);
    }

    public CodecContext Restoring()
    {
        var restoring = Derive();
        restoring.IsRestoring = true;
        return restoring;
    }

    /// <inheritdoc cref="Unreadable"/>
    public CodecContext ReadingAll(List<string> failures)
    {
        var reading = Derive();
        reading.Unreadable = failures;
        return reading;
    }

    /// <summary>The context that decodes what another has written, and encodes as this one does.</summary>
    public CodecContext MigratingFrom(CodecContext old)
    {
        var migrating = Derive();
        migrating.Warn = null;
        migrating.Source = new(old.Format)
        {
            Version = old.Version,
            NextVersion = Version > old.Version ? Version : null,
            Table = Table,
            Observer = Observer,
        };
        return migrating;
    }

    /// <summary>Whether a value has the same stored bytes in both contexts.</summary>
    public bool StoresLike(CodecContext other) =>
        Format == other.Format && !ApplicationVersions.Differ(Version, other.Version);

    public Scope Enter()
    {
        var scope = new Scope(current);
        current = this;
        return scope;
    }

    private CodecContext NewForCall(int callerFormat, bool isInput)
    {
        var call = Derive();
        (call.Rules, call.IsForCall, call.IsInput) = (ServiceFormat.Of(callerFormat), true, isInput && IsVerifying);
        if (call.Format != Format)
        {
            // The replicas of a later service must agree in any time zone.
            (call.Legacy, call.Warn) = (LegacyJson.Portable, null);
        }

        return call;
    }

    private CodecContext Derive() =>
        new(Rules.Number, Warn)
        {
            Version = Version,
            Table = Table,
            Observer = Observer,
            settled = Settled,
        };

    /// <summary>Returns to the enclosing context.</summary>
    internal readonly struct Scope(CodecContext? outer) : IDisposable
    {
        public void Dispose() => current = outer;
    }
}
