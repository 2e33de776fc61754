using System.Reflection;
using System.Text.RegularExpressions;
using Mommie.Replication.Codecs;
using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.Execution;

/// <summary>
/// Guesses whether other replicas get the same exception. If they do, the command fails. If not, answering would make this
/// replica diverge, so it stops instead.
/// </summary>
internal static class MachineFaults
{
    public static bool Includes(Exception e) =>
        e switch
        {
            UnsupportedValueException => false,

            // BinaryReader's response to a truncated command, and a pattern's to hostile input.
            EndOfStreamException or RegexMatchTimeoutException => false,
            OutOfMemoryException => LocalFaults.IsHeapFull(),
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
