using System.Reflection;
using System.Security;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using System.Xml;
using Mommie.Replication.Codecs;
using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.Execution;

/// <summary>
/// Guesses whether other replicas get the same exception. If they do, the command fails. If not, answering would make this
/// replica diverge, so it stops instead.
/// </summary>
internal static class MachineFaults
{
    // Types and namespaces that do no I/O of their own. Most of them are internal.
    private static readonly string[] Parsers =
    [
        "System.IO.BinaryReader",
        "System.IO.MemoryStream",
        "System.Reflection.AssemblyNameParser",
        "System.Reflection.PortableExecutable.",
        "System.Reflection.Throw",
        "System.Reflection.TypeNameResolver",
        "System.Reflection.Metadata.",
        "Microsoft.AspNetCore.WebUtilities.MultipartReader",
    ];

    private static readonly string? BadSeek = MessageOf(() => new MemoryStream().Seek(-1, SeekOrigin.Begin));

    private static bool HasTimeZones => TimeZoneInfo.TryFindSystemTimeZoneById("Europe/London", out _);

    public static bool Includes(Exception e) =>
        e switch
        {
            UnsupportedValueException => false,

            // BinaryReader's response to a truncated command, and a pattern's to hostile input.
            EndOfStreamException or RegexMatchTimeoutException => false,
            OutOfMemoryException => LocalFaults.IsHeapFull(),
            _ when IsVerdictOnInput(e) => LocalFaults.Includes(e),
            IOException or ThreadInterruptedException => true,
            TypeLoadException or MissingMemberException or BadImageFormatException or ReflectionTypeLoadException =>
                true,

            // Applications also throw these as their own verdicts.
            UnauthorizedAccessException or TimeoutException or OperationCanceledException => CodecContext.Current
                is { IsVerifying: true }
                ? IsFromSystem(e)
                : !IsFromApplication(e),
            AggregateException all => all.InnerExceptions.Any(Includes),
            _ => e.InnerException is { } cause && Includes(cause),
        };

    public static OutOfMemoryException? OutOfMemoryIn(Exception? e) =>
        e switch
        {
            null => null,
            OutOfMemoryException lack => lack,
            AggregateException all => all
                .InnerExceptions.Select(OutOfMemoryIn)
                .FirstOrDefault(lack => lack is not null),
            _ => OutOfMemoryIn(e.InnerException),
        };

    // The framework's parsers and look-ups wrap I/O errors in these, or report bad bytes as an I/O error. Only a full heap or a
    // missing assembly inside one is still this replica's own fault.
    private static bool IsVerdictOnInput(Exception e) =>
        e switch
        {
            InvalidDataException or XmlException or CryptographicException => true,
            IOException when e.GetType() is { Name: "ZLibException" } or { Namespace: "Google.Protobuf" } => true,

            // The id is a path in the zone database. A host that has none must stop, since the others do find the zone.
            TimeZoneNotFoundException or InvalidTimeZoneException => HasTimeZones,
            SecurityException => IsThrownBy(e, "System.TimeZoneInfo") && HasTimeZones,

            // Hot code inlines MemoryStream.Seek on all replicas alike, and then no longer shows the thrower.
            IOException when e.Message == BadSeek => true,

            // If the JIT has inlined the thrower, this replica stops. That is safe, since it then gives no answer.
            IOException
            or BadImageFormatException
            or TypeLoadException when e.InnerException is null or ArgumentException => IsThrownBy(e, Parsers),
            _ => false,
        };

    private static string? MessageOf(Action failing)
    {
        try
        {
            failing();
            return null;
        }
        catch (IOException e)
        {
            return e.Message;
        }
    }

    private static bool IsThrownBy(Exception e, params string[] prefixes) =>
        e.TargetSite?.DeclaringType?.FullName is { } thrower
        && Array.Exists(prefixes, prefix => thrower.StartsWith(prefix, StringComparison.Ordinal));

    // The file system attaches the cause of a denial, and a real cancellation names its token.
    private static bool IsFromSystem(Exception e) =>
        e
            is TaskCanceledException
                or OperationCanceledException { CancellationToken.CanBeCanceled: true }
                or { InnerException: IOException or OperationCanceledException };

    // Before format 4. The JIT may inline the thrower, so replicas can differ on this.
    private static bool IsFromApplication(Exception e) =>
        e.TargetSite?.DeclaringType is { } thrower && !ApplicationTypes.IsFramework(thrower);
}
