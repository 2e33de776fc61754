using System.Globalization;
using System.Text;
using System.Threading.Channels;

namespace Mommie.Cluster.Service;

/// <summary>Writes lines in the background: a reader that is slow, or gone, keeps no node waiting.</summary>
internal sealed class LineWriter : IAsyncDisposable
{
    private const int Most = 20_000;
    private const int BatchLength = 16_384;

    private readonly Channel<(string Text, Action? Written)> lines = Channel.CreateUnbounded<(string, Action?)>();
    private readonly Func<string, ValueTask> write;
    private readonly CancellationToken over;
    private readonly Task writing;
    private long lost;

    /// <summary>Begins to write.</summary>
    /// <param name="write">Writes and flushes text.</param>
    /// <param name="over">Ends the wait for a slow reader.</param>
    internal LineWriter(Func<string, ValueTask> write, CancellationToken over)
    {
        (this.write, this.over) = (write, over);
        writing = Task.Run(WriteAsync, CancellationToken.None);
    }

    /// <summary>Takes a line. Where too many wait, it is lost, and the reader will be told.</summary>
    /// <param name="line">The line.</param>
    /// <param name="written">Called once it is flushed.</param>
    /// <param name="unread">OUTPUTs that no caller has had. They do not count, so only a caller that lags behind another loses one.</param>
    internal void Say(string line, Action? written = null, int unread = 0)
    {
        if (lines.Reader.Count - unread >= Most || !lines.Writer.TryWrite((line, written)))
            Interlocked.Increment(ref lost);
    }

    /// <summary>Writes what waits, if somebody reads it.</summary>
    public async ValueTask DisposeAsync()
    {
        lines.Writer.TryComplete();
        await writing.WaitAsync(over).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await writing.WaitAsync(TimeSpan.FromSeconds(1)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task WriteAsync()
    {
        try
        {
            while (await lines.Reader.WaitToReadAsync())
            {
                var batch = new StringBuilder();
                Action? written = null;
                while (batch.Length < BatchLength && lines.Reader.TryRead(out var line))
                {
                    batch.Append(line.Text).Append('\n');
                    written += line.Written;
                }

                if (Interlocked.Exchange(ref lost, 0) is > 0 and var count)
                    batch.Append(
                        CultureInfo.InvariantCulture,
                        $"{count} lines were lost: the output was not read in time\n"
                    );
                await write(batch.ToString());
                written?.Invoke();
            }
        }
        catch (Exception e) when (e is IOException or ObjectDisposedException or OutputException)
        {
            // Nobody reads any more.
        }
    }
}
