using System.Text;

namespace Mommie.Cluster.Service;

/// <summary>Reads lines asynchronously, in bounded memory. CR and LF each end a line.</summary>
/// <param name="input">The text.</param>
/// <param name="limit">A longer line is cut to one character more than this.</param>
internal sealed class LineReader(TextReader input, int limit)
{
    // Asked for more than it has, a reader may wait for further input while it holds a complete line.
    private readonly char[] next = new char[1];

    /// <summary>The next line; null at the end.</summary>
    internal async Task<string?> ReadAsync(CancellationToken over)
    {
        var line = new StringBuilder();
        // A read of standard input cannot be cancelled, and is left behind.
        while (await input.ReadAsync(next, over).AsTask().WaitAsync(over) > 0)
        {
            if (next[0] is '\r' or '\n')
                return line.ToString();
            if (line.Length <= limit)
                line.Append(next[0]);
        }

        return line.Length > 0 ? line.ToString() : null;
    }
}
