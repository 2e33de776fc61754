using System.Runtime.ExceptionServices;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>The limits on how deeply values nest. A stack overflow would end the process, so deep values get a stack of their own.</summary>
internal static class Nesting
{
    /// <summary>The depth that is safe on any thread, and the limit for commands and keys.</summary>
    public const int Shallow = 128;

    /// <summary>The limit for other values.</summary>
    public const int Deep = 1_000_000;

    /// <summary>The limit on a command's JSON, which bounds the parts that System.Text.Json reads.</summary>
    public const int CommandJson = 3 * Shallow;

    private const int BytesPerLevel = 2_140;
    private const int SpareBytes = 4 << 20;

    // The kernel may refuse a mapping that exceeds the machine's memory, so a value gets at most four times the stack that it needs.
    private static readonly int[] Depths = [Deep / 256, Deep / 64, Deep / 16, Deep / 4, Deep];

    /// <summary>Whether a value that is deeper than the present limit gets another attempt.</summary>
    public static bool MayGoDeeper(Usage usage, int limit) => limit < Deep && usage is not (Usage.Command or Usage.Key);

    /// <summary>Runs work with ever higher limits, until it no longer throws <see cref="NeedsLargeStackException"/>.</summary>
    public static TResult OnLargeStack<TResult>(Func<int, TResult> work)
    {
        foreach (var depth in Depths[..^1])
        {
            try
            {
                return OnThread(work, depth);
            }
            catch (NeedsLargeStackException) { }
        }

        return OnThread(work, Deep);
    }

    private static TResult OnThread<TResult>(Func<int, TResult> work, int depth)
    {
        var (result, failure, context) = (default(TResult), default(ExceptionDispatchInfo), CodecContext.Current);
        var thread = new Thread(
            () =>
            {
                try
                {
                    using var scope = context?.Enter();
                    result = work(depth);
                }
                catch (Exception e)
                {
                    failure = ExceptionDispatchInfo.Capture(e);
                }
            },
            (depth * BytesPerLevel) + SpareBytes
        );
        try
        {
            thread.Start();
        }
        catch (OutOfMemoryException e)
        {
            throw new NoStackException(depth, e);
        }

        thread.Join();
        failure?.Throw();
        return result!;
    }

    /// <summary>The value has to be processed again with <see cref="OnLargeStack"/>.</summary>
    internal sealed class NeedsLargeStackException : Exception;

    /// <summary>This machine lacks the memory for a stack. Others may have it, so this is no verdict on the value.</summary>
    internal sealed class NoStackException(int depth, Exception cause)
        : IOException($"this machine has no memory for the stack of a value that is nested up to {depth} deep", cause);
}
