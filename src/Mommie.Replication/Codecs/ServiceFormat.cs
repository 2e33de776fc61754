namespace Mommie.Replication.Codecs;

/// <summary>
/// How a service encodes its state and orders its calls. Ask for a capability, and never compare with <see cref="Latest"/>: a stored
/// service must behave the same when a later format is added.
/// </summary>
/// <param name="Number">The number in keys, snapshots and backups.</param>
internal readonly record struct ServiceFormat(int Number)
{
    /// <summary>System.Text.Json's default contract, which omits whatever is not public and settable.</summary>
    public const int Legacy = 1;

    /// <summary>Stores every field, and guesses which objects are immutable.</summary>
    public const int Exact = 2;

    /// <summary>The encoding of format 2, with sessions and handovers.</summary>
    public const int Sessions = 3;

    /// <summary>A value is plain or verified, and commands are hostile input.</summary>
    public const int Verified = 4;

    /// <summary>Only constants travel by name, so a value means the same in every process.</summary>
    public const int Portable = 5;

    /// <summary>The encoding of format 5. A command that fails changes nothing, and replicas do not compare its message.</summary>
    public const int Atomic = 6;

    /// <summary>The format of new services, and the highest that this build can run.</summary>
    public const int Latest = Atomic;

    public bool IsKnown => Number is >= Legacy and <= Latest;

    public bool IsLegacy => Number == Legacy;

    public bool HasSessions => Number >= Sessions;

    public SessionRules SessionRules => Number >= Verified ? SessionRules.Strict : default;

    public bool IsVerifying => Number >= Verified;

    public bool IsPortable => Number >= Portable;

    public bool IsAtomic => Number >= Atomic;

    /// <summary>The format as the state machine sees it, which knows nothing of sessions.</summary>
    public int Encoding => Number == Sessions ? Exact : Number;

    public static ServiceFormat Of(int number) => new(number);
}
