using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Mommie.Runtime.Hosting.Loops;

/// <summary>What is told that its socket can be read or written again.</summary>
internal interface IPolled
{
    /// <summary>Reads and writes as far as it can; called on the loop.</summary>
    /// <param name="hasEnded">Whether the other end has closed, or the connection has failed. No further edge tells of that.</param>
    void Changed(bool hasEnded);
}

/// <summary>
/// Waits for sockets and for other threads at once: epoll(7), edge-triggered. With it, one thread reads, works and writes; what
/// .NET has for sockets takes two more for each message.
/// </summary>
internal sealed class Poller : IDisposable
{
    /// <summary>The AppContext switch that leaves sockets to .NET, as on systems without epoll.</summary>
    public const string PortableSwitch = "Mommie.PortableSockets";

    private const int MostEvents = 256;
    private const int Add = 1;
    private const int Remove = 2;
    private const uint In = 0x1;
    private const uint Out = 0x4;
    private const uint Broken = 0x8 | 0x10;
    private const uint HungUp = 0x2000;
    private const uint EdgeTriggered = 1u << 31;
    private const int CloseOnExec = 0x80000;
    private const int NonBlocking = 0x800;

    // The kernel packs the structure on x86 alone.
    private static readonly int EventSize = RuntimeInformation.ProcessArchitecture
        is Architecture.X64
            or Architecture.X86
        ? 12
        : 16;

    private readonly byte[] events = new byte[MostEvents * EventSize];
    private readonly ConcurrentDictionary<int, IPolled> polled = [];
    private readonly int handle;
    private readonly int alarm;
    private int happened;
    private volatile bool isDisposed;

    private Poller(int handle, int alarm) => (this.handle, this.alarm) = (handle, alarm);

    /// <summary>A receive buffer for the duration of one <see cref="IPolled.Changed"/>.</summary>
    public byte[] Buffer { get; } = new byte[1 << 16];

    /// <summary>Makes one.</summary>
    /// <returns>Null where the system has none.</returns>
    public static Poller? Create()
    {
        if (!OperatingSystem.IsLinux() || AppContext.TryGetSwitch(PortableSwitch, out var portable) && portable)
        {
            return null;
        }

        var handle = CreateEpoll(CloseOnExec);
        var alarm = handle < 0 ? -1 : CreateEvent(0, CloseOnExec | NonBlocking);
        if (alarm < 0 || Control(handle, Add, alarm, Event(In | EdgeTriggered, alarm)) < 0)
        {
            _ = alarm < 0 || Close(alarm) < 0;
            _ = handle < 0 || Close(handle) < 0;
            return null;
        }

        return new(handle, alarm);
    }

    /// <summary>Watches a socket.</summary>
    /// <returns>What it is known by.</returns>
    /// <exception cref="SocketException">It cannot be watched.</exception>
    public int Watch(Socket socket, IPolled owner)
    {
        var descriptor = (int)socket.Handle;
        if (Control(handle, Add, descriptor, Event(In | Out | HungUp | EdgeTriggered, descriptor)) < 0)
        {
            throw new SocketException((int)SocketError.TooManyOpenSockets);
        }

        polled[descriptor] = owner;
        return descriptor;
    }

    /// <summary>Watches a socket no more; called before it is closed.</summary>
    public void Forget(int descriptor, IPolled owner)
    {
        // What was closed otherwise has left its number to another.
        if (!isDisposed && polled.TryRemove(new(descriptor, owner)))
        {
            _ = Control(handle, Remove, descriptor, Event(0, descriptor));
        }
    }

    /// <summary>Ends the waiting; any thread may call it.</summary>
    public void Wake() => _ = Write(alarm, 1, sizeof(long));

    /// <summary>Waits until something has happened.</summary>
    /// <param name="milliseconds">How long at most; -1: without end.</param>
    public void Wait(int milliseconds) => happened = Wait(handle, events, MostEvents, milliseconds);

    /// <summary>Tells those whom it concerns what has happened while this waited.</summary>
    public void Tell()
    {
        for (var i = 0; i < happened; i++)
        {
            var descriptor = BinaryPrimitives.ReadInt32LittleEndian(events.AsSpan(((i + 1) * EventSize) - 8));

            // The alarm is never read: each write is an edge, and its counter has 64 bits.
            if (polled.TryGetValue(descriptor, out var owner))
            {
                owner.Changed(
                    (BinaryPrimitives.ReadUInt32LittleEndian(events.AsSpan(i * EventSize)) & (HungUp | Broken)) != 0
                );
            }
        }

        happened = 0;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        isDisposed = true;
        _ = Close(alarm);
        _ = Close(handle);
    }

    private static byte[] Event(uint interest, int descriptor)
    {
        var bytes = new byte[EventSize];
        BinaryPrimitives.WriteUInt32LittleEndian(bytes, interest);
        BinaryPrimitives.WriteInt32LittleEndian(bytes.AsSpan(EventSize - 8), descriptor);
        return bytes;
    }

    [DllImport("libc", EntryPoint = "epoll_create1", SetLastError = true)]
    private static extern int CreateEpoll(int flags);

    [DllImport("libc", EntryPoint = "eventfd", SetLastError = true)]
    private static extern int CreateEvent(uint value, int flags);

    [DllImport("libc", EntryPoint = "epoll_ctl", SetLastError = true)]
    private static extern int Control(int epoll, int operation, int descriptor, byte[] watched);

    [DllImport("libc", EntryPoint = "epoll_wait", SetLastError = true)]
    private static extern int Wait(int epoll, byte[] events, int most, int milliseconds);

    [DllImport("libc", EntryPoint = "write", SetLastError = true)]
    private static extern nint Write(int descriptor, in long value, nint size);

    [DllImport("libc", EntryPoint = "close", SetLastError = true)]
    private static extern int Close(int descriptor);
}
