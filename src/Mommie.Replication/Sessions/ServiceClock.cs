using System.Buffers;
using Mommie.Replication.Codecs;
using Mommie.Replication.Epochs;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Sessions;

/// <summary>
/// The replicated time, in Unix milliseconds, by which deadlines pass and sessions expire. It is the highest that t + 1 hosts
/// have reported, so Byzantine ones cannot advance it. At-most-once execution does not depend on it.
/// </summary>
/// <remarks>
/// In format 4 a report that was delayed cannot take the time back, or a deadline that a read has seen pass could come to life
/// again. Only a quorum of hosts can, and they ask for that only when a clock has been wrong.
/// </remarks>
internal sealed class ServiceClock
{
    /// <summary>In format 4, a read sees a time that is at most this far behind the clock when the read began.</summary>
    public const long MaxReadLag = 200;

    /// <summary>A host objects to a time that is further ahead of its clock. This is part of the format.</summary>
    public const long MaxSkew = 2000;

    private const long Latest = 1L << 48;

    private readonly Dictionary<string, long> ticks = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, long> objections = new(StringComparer.Ordinal);

    public static long Local => Clock.Provider.GetUtcNow().ToUnixTimeMilliseconds();

    public long Now { get; private set; }

    /// <summary>Measures how long a session has been idle. In format 4 a jump of the time adds little to it, and so evicts nobody.</summary>
    public long Elapsed { get; private set; }

    public SessionRules Rules { get; set; }

    public static ServiceClock Read(ref ByteCursor cursor, SessionRules rules)
    {
        var clock = new ServiceClock { Now = cursor.ReadInt64(), Rules = rules };
        cursor.ReadNumbers(clock.ticks);
        clock.Elapsed = rules.HasMarkedSnapshot ? cursor.ReadInt64() : clock.Now;
        if (rules.HasMarkedSnapshot)
        {
            cursor.ReadNumbers(clock.objections);
        }

        return clock;
    }

    /// <summary>Whether the time only rises. Where the lanes belong to callers, each one's latest report replaces its last.</summary>
    public bool IsMonotonic(Configuration configuration) => Rules.GuardsTime && !configuration.HasClientLanes;

    public void Tick(string lane, long time, Configuration configuration)
    {
        var isMonotonic = IsMonotonic(configuration);
        ticks[lane] = Math.Clamp(time, isMonotonic ? ticks.GetValueOrDefault(lane) : 0, Latest);
        var now = Math.Max(Agreed(configuration), isMonotonic ? Now : 0);
        Elapsed = Rules.GuardsTime ? Elapsed + Math.Clamp(now - Now, 0, SessionTable.IdleMilliseconds / 10) : now;
        Now = now;
        if (objections.Count > 0 && time >= Now - MaxSkew && HostOf(lane, configuration) is { } host)
        {
            objections.Remove(host);
        }
    }

    /// <summary>Notes a host's objection. With those of a quorum, the time goes back to what t + 1 of them have at least.</summary>
    /// <returns>Whether it went back.</returns>
    public bool Rewind(string lane, long time, Configuration configuration)
    {
        if (time >= Now - MaxSkew || HostOf(lane, configuration) is not { } host)
        {
            return false;
        }

        objections[host] = Math.Max(time, 0);
        if (objections.Count < Configuration.QuorumOf(configuration.Members.Count, configuration.MaxByzantine))
        {
            return false;
        }

        Now = objections.Values.OrderDescending().ElementAt(configuration.MaxByzantine);
        HandOver(configuration);
        return true;
    }

    /// <summary>Keeps the time, and forgets all reports but that.</summary>
    public void HandOver(Configuration configuration)
    {
        ticks.Clear();
        objections.Clear();
        foreach (var lane in configuration.Members.SelectMany(member => member.Lanes))
        {
            ticks[lane] = Now;
        }
    }

    public void WriteTo(ArrayBufferWriter<byte> buffer)
    {
        buffer.WriteInt64(Now);
        buffer.WriteNumbers(new(ticks, StringComparer.Ordinal));
        if (Rules.HasMarkedSnapshot)
        {
            buffer.WriteInt64(Elapsed);
            buffer.WriteNumbers(objections);
        }
    }

    // The highest time that t + 1 hosts have reported. This runs for every envelope.
    private long Agreed(Configuration configuration)
    {
        var reports = configuration.HasClientLanes ? [.. ticks.Values] : LatestOfEach(configuration.Members);
        Array.Sort(reports);
        return reports.Length > configuration.MaxByzantine ? reports[^(configuration.MaxByzantine + 1)] : 0;
    }

    private long[] LatestOfEach(IReadOnlyList<Member> members)
    {
        var reports = new long[members.Count];
        for (var host = 0; host < reports.Length; host++)
        {
            var lanes = members[host].Lanes;
            for (var lane = 0; lane < lanes.Count; lane++)
            {
                reports[host] = Math.Max(reports[host], ticks.GetValueOrDefault(lanes[lane]));
            }
        }

        return reports;
    }

    private static string? HostOf(string lane, Configuration configuration) =>
        configuration.Members.FirstOrDefault(member => member.Lanes.Contains(lane))?.Name;
}
