using Mommie.Runtime.Modules.Logs;

namespace Mommie.Modules.Tests.Logs;

/// <summary>A disk in memory that forgets what was not flushed, and fails when it is told to.</summary>
internal sealed class MemoryDisk : ILogStorage
{
    private byte[] flushed = [];
    private byte[] written = [];

    public MemoryDisk() { }

    /// <summary>A disk that holds these bytes.</summary>
    public MemoryDisk(ReadOnlySpan<byte> bytes) => written = flushed = bytes.ToArray();

    public string Name => "r1/log";

    public long Length => written.Length;

    /// <summary>What is left after a loss of power.</summary>
    public byte[] Flushed => [.. flushed];

    /// <summary>What is there while the machine runs.</summary>
    public byte[] Written => [.. written];

    /// <summary>How many bytes fit.</summary>
    public long Room { get; set; } = long.MaxValue;

    /// <summary>Whether the next flush fails.</summary>
    public bool IsBroken { get; set; }

    /// <summary>Opens it as the log of a client c1, which writes on the calling thread.</summary>
    /// <exception cref="LogException">The header is refused.</exception>
    public StatementLog Open(bool mayBegin = true) =>
        StatementLog.Open(this, new("p", "d", "e", "c1"), mayBegin, out var log, out var error, Now)
            ? log
            : throw new LogException(error);

    public int Read(long at, Span<byte> bytes)
    {
        var count = (int)Math.Clamp(written.Length - at, 0, bytes.Length);
        written.AsSpan((int)Math.Min(at, written.Length), count).CopyTo(bytes);
        return count;
    }

    public void Write(long at, ReadOnlySpan<byte> bytes)
    {
        var fitting = (int)Math.Clamp(Room - at, 0, bytes.Length);
        var grown = new byte[Math.Max(written.Length, at + fitting)];
        written.CopyTo(grown, 0);
        bytes[..fitting].CopyTo(grown.AsSpan((int)at));
        written = grown;
        if (fitting < bytes.Length)
        {
            throw new IOException("No space left on device");
        }
    }

    public void Flush()
    {
        if (IsBroken)
        {
            IsBroken = false;
            throw new IOException("Input/output error");
        }

        flushed = written;
    }

    public void Cut(long length) => written = written[..(int)length];

    public void Dispose() { }

    private static Task Now(Action write)
    {
        write();
        return Task.CompletedTask;
    }
}
