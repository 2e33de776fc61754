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

    // Address space only: pages are committed as they are used.
    private const int StackBytes = int.MaxValue / 4096 * 4096;

    public static bool AllowsDeep(Usage usage) => usage is not (Usage.Command or Usage.Key);

    public static TResult OnLargeStack<TResult>(Func<TResult> work)
    {
        var (result, failure, context) = (default(TResult), default(ExceptionDispatchInfo), CodecContext.Current);
        var thread = new Thread(
            () =>
            {
                try
                {
                    using var scope = context?.Enter();
                    result = work();
                }
                catch (Exception e)
                {
                    failure = ExceptionDispatchInfo.Capture(e);
                }
            },
            StackBytes
        );
        thread.Start();
        thread.Join();
        failure?.Throw();
        return result!;
    }

    /// <summary>The value has to be processed again with <see cref="OnLargeStack"/>.</summary>
    internal sealed class NeedsLargeStackException : Exception;
}
