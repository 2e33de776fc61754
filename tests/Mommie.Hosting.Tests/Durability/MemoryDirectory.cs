using Mommie.Runtime.Modules.Logs;

namespace Mommie.Hosting.Tests.Durability;

/// <summary>A log's directory in memory that knows which writes and names are durable.</summary>
internal sealed class MemoryDirectory : ILogDirectory
{
    private MemoryFile log = new([]);
    private MemoryFile? replacement;
    private MemoryFile? syncedLog;

    public bool HasReplacement => replacement is not null;

    public ILogStorage OpenLog() => log;

    public ILogStorage OpenReplacement() => replacement ??= new([]);

    public void DeleteReplacement() => replacement = null;

    public void Rename() => (log, replacement) = (replacement!, null);

    public void Sync() => syncedLog = log;

    public void Dispose() { }

    /// <summary>Drops unflushed data and, unless told otherwise, a rename that was not synced.</summary>
    public void LosePower(bool keepsRename)
    {
        log = syncedLog = new((keepsRename ? log : syncedLog)?.Flushed ?? []);
        replacement = replacement is null ? null : new(replacement.Flushed);
    }

    private sealed class MemoryFile(byte[] bytes) : ILogStorage
    {
        private readonly MemoryStorage cache = new() { Bytes = bytes };

        public byte[] Flushed { get; private set; } = bytes;

        public string Name => cache.Name;

        public long Length => cache.Length;

        public int Read(long at, Span<byte> bytes) => cache.Read(at, bytes);

        public void Write(long at, ReadOnlySpan<byte> bytes) => cache.Write(at, bytes);

        public void Flush() => Flushed = cache.Bytes;

        public void Cut(long length) => cache.Cut(length);

        public void Dispose() { }
    }
}
