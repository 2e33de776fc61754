using System.Runtime.InteropServices;
using Mommie.Replication.Codecs;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>Whether an <see cref="OutOfMemoryException"/> is the replica's own fault, in a process with a heap of 128 MiB.</summary>
public sealed class HeapVerdictTests
{
    private const int ArrayBytes = 1 << 10;

    [Theory]
    [InlineData(80, 0, "full")]
    [InlineData(8, 0, "not full")]
    [InlineData(8, 72, "not full")]
    public async Task Only_live_objects_fill_the_heap(int liveMiB, int garbageMiB, string verdict)
    {
        string[] command =
        [
            "DOTNET_GCHeapHardLimit=0x8000000",
            "dotnet",
            Tool.PathOf(Tool.TestAssembly),
            "heap",
            $"{liveMiB}",
            $"{garbageMiB}",
        ];
        Assert.Equal(verdict, (await Tool.RunAsync("env", command)).Trim());
    }

    /// <summary>The body of that process. It pins some of the objects, as sockets do with their buffers.</summary>
    internal static int PrintVerdict(int liveMiB, int garbageMiB)
    {
        var (live, garbage) = (Allocate(liveMiB), Allocate(garbageMiB));
        var pins = live.Chunk(64).Select(some => GCHandle.Alloc(some[0], GCHandleType.Pinned)).ToList();
        GC.Collect();
        garbage.Clear();
        Console.WriteLine(LocalFaults.IsHeapFull() ? "full" : "not full");
        pins.ForEach(pin => pin.Free());
        GC.KeepAlive(live);
        return 0;
    }

    private static List<byte[]> Allocate(int mebibytes) =>
        [.. Enumerable.Range(0, (mebibytes << 20) / ArrayBytes).Select(_ => new byte[ArrayBytes])];
}
