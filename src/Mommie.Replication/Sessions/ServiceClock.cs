using System.Buffers;
using System.Text;
using Mommie.Replication.Codecs;
using Mommie.Replication.Epochs;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Sessions;

/// <summary>
/// The replicated time, in Unix milliseconds, by which deadlines pass and sessions expire. It is the highest that t + 1 hosts
/// have reported, so Byzantine ones cannot advance it. At-most-once execution does not depend on it.
/// </summary>
internal sealed class ServiceClock
{
    private const long Latest = 1L << 48;

    private readonly SortedDictionary<string, long> ticks = new(StringComparer.Ordinal);

    public static long Local => Clock.Provider.GetUtcNow().ToUnixTimeMilliseconds();

    public long Now { get; private set; }

    public static ServiceClock Read(ref ByteCursor cursor)
    {
        var clock = new ServiceClock { Now = cursor.ReadInt64() };
        for (var count = cursor.ReadInt32(); count > 0; count--)
        {
            clock.ticks[cursor.ReadText()] = cursor.ReadInt64();
        }

        return clock;
    }

    /// <summary>A lane's latest tick replaces its earlier one, so a clock that was once wrong does no lasting harm.</summary>
    public void Tick(string lane, long time, Configuration configuration)
    {
        ticks[lane] = Math.Clamp(time, 0, Latest);
        var hosts = configuration.HasClientLanes
            ? ticks.Values
            : configuration.Members.Select(m => m.Lanes.Select(l => ticks.GetValueOrDefault(l)).DefaultIfEmpty().Max());
        Now = hosts.OrderDescending().ElementAtOrDefault(configuration.MaxByzantine);
    }

    /// <summary>Keeps the time, and replaces the lanes with those of a new epoch.</summary>
    public void HandOver(Configuration configuration)
    {
        ticks.Clear();
        foreach (var lane in configuration.Members.SelectMany(member => member.Lanes))
        {
            ticks[lane] = Now;
        }
    }

    public void WriteTo(ArrayBufferWriter<byte> buffer)
    {
        buffer.WriteInt64(Now);
        buffer.WriteInt32(ticks.Count);
        foreach (var (lane, time) in ticks)
        {
            buffer.WriteBlock(Encoding.UTF8.GetBytes(lane));
            buffer.WriteInt64(time);
        }
    }
}
