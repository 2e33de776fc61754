using System.Reflection;
using System.Text.RegularExpressions;
using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.Replicas;

/// <summary>
/// Guesses whether other replicas get the same exception. If they do, the command fails. If not, answering would make this
/// replica diverge, so it stops instead.
/// </summary>
internal static class MachineFaults
{
    private const double FullHeap = 0.5;

    public static bool Includes(Exception e) =>
        e switch
        {
            // BinaryReader's response to a truncated command, and a pattern's to hostile input.
            EndOfStreamException or RegexMatchTimeoutException => false,
            OutOfMemoryException => IsHeapFull(),
            IOException or ThreadInterruptedException => true,
            TypeLoadException or MissingMemberException or BadImageFormatException or ReflectionTypeLoadException =>
                true,

            // Applications also throw these as their own verdicts.
            UnauthorizedAccessException or TimeoutException or OperationCanceledException => !IsFromApplication(e),
            AggregateException all => all.InnerExceptions.Any(Includes),
            _ => e.InnerException is { } cause && Includes(cause),
        };

    private static bool IsFromApplication(Exception e) =>
        e.TargetSite?.DeclaringType is { } thrower && !ApplicationTypes.IsFramework(thrower);

    // An array or string beyond the runtime's size limits fails on any heap. What the command allocated is garbage by now.
    private static bool IsHeapFull()
    {
        var limit = FullHeap * GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;
        return GC.GetTotalMemory(forceFullCollection: false) > limit
            && GC.GetTotalMemory(forceFullCollection: true) > limit;
    }
}
