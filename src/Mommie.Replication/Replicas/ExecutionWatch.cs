using System.Text;
using Microsoft.Extensions.Logging;
using Microsoft.Win32.SafeHandles;
using Mommie.Replication.Directories;
using Mommie.Runtime.Hosting.Observing;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Replicas;

/// <summary>Times each batch, and tells the operator which one is slow, hangs, or ends the process.</summary>
internal sealed class ExecutionWatch : IDisposable
{
    private static readonly TimeSpan SlowTime = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan HangTime = TimeSpan.FromSeconds(5);

    // A stack overflow leaves no chance to log. It recurs soon after a restart, so positions are recorded only that long.
    private static readonly TimeSpan RecordingTime = TimeSpan.FromMinutes(1);

    private readonly ReplicaFiles files;
    private readonly string node;
    private readonly ILogger logger;
    private readonly LogLimiter limiter = new();
    private readonly SafeFileHandle record;
    private readonly ITimer timer;
    private TimeSpan? recordsUntil;
    private bool isRecording;
    private bool hasFailed;

    // That of the current batch. Batches of queries count downwards from 0.
    private long position;
    private long queries;
    private long began;
    private long reportedHang;

    public ExecutionWatch(ReplicaFiles files, string node, ILogger logger)
    {
        (this.files, this.node, this.logger) = (files, node, logger);
        DiedAt = files.Executing;
        if (DiedAt is { } fatal)
        {
            ReplicationLog.DiedExecuting(logger, node, fatal);
        }

        // The file is absent after an orderly stop.
        isRecording = File.Exists(files.ExecutingPath);
        record = File.OpenHandle(files.ExecutingPath, FileMode.OpenOrCreate, FileAccess.Write, FileShare.Read);
        Simulated.Process?.Own(record);
        timer = Clock.Provider.CreateTimer(_ => ReportHang(), null, HangTime, HangTime / 5);
    }

    /// <summary>The batch that the replica was executing when it last ended, if it recorded one.</summary>
    public long? DiedAt { get; }

    /// <summary>The time that all finished batches took.</summary>
    public TimeSpan Total { get; private set; }

    /// <summary>How long the current batch has taken; any thread may ask.</summary>
    public TimeSpan Age => Volatile.Read(ref began) is not 0 and var start ? Clock.Since(start) : TimeSpan.Zero;

    public void Begin(long batch)
    {
        position = batch;
        Record(batch);
        Volatile.Write(ref began, Clock.Timestamp);
    }

    public void BeginQueries()
    {
        position = --queries;
        Volatile.Write(ref began, Clock.Timestamp);
    }

    /// <param name="isSkipped">Whether the operator has skipped the batch, so that finishing it shows nothing.</param>
    public void End(bool isSkipped = false)
    {
        var time = Age;
        Volatile.Write(ref began, 0);
        var isReported = time >= SlowTime && limiter.Allows(TimeSpan.FromMilliseconds(Clock.Milliseconds));
        if (position > 0)
        {
            Record(0);
            Total += time;
        }

        if (position > 0 && !isSkipped && (position == DiedAt || position == Volatile.Read(ref reportedHang)))
        {
            ReplicationLog.Completed(logger, node, position);
        }

        if (isReported && position > 0)
        {
            ReplicationLog.Slow(logger, node, position, (long)time.TotalMilliseconds);
        }
        else if (isReported)
        {
            ReplicationLog.SlowQuery(logger, node, (long)time.TotalMilliseconds);
        }
    }

    /// <summary>The current batch stops the replica.</summary>
    /// <param name="isLocal">Whether the other replicas are expected to go on.</param>
    public void Fail(bool isLocal)
    {
        hasFailed = isRecording = true;
        Volatile.Write(ref began, 0);
        Record(position);
        if (!isLocal)
        {
            ReplicationLog.DiedExecuting(logger, node, position);
        }
    }

    public void Beat(TimeSpan now)
    {
        if (recordsUntil is null)
        {
            recordsUntil = now + RecordingTime;
            Record(0);
        }

        isRecording &= now < recordsUntil;
    }

    public void Dispose()
    {
        timer.Dispose();
        record.Dispose();
        try
        {
            if (!hasFailed)
            {
                File.Delete(files.ExecutingPath);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException) { }
    }

    private void Record(long batch)
    {
        try
        {
            if (isRecording)
            {
                RandomAccess.Write(record, Encoding.ASCII.GetBytes(FormattableString.Invariant($"{batch, -19}\n")), 0);
            }
        }
        catch (IOException)
        {
            // The record is only a hint, and the write-ahead log reports a bad disk.
        }
    }

    private void ReportHang()
    {
        if (
            Age < HangTime
            || Volatile.Read(ref position) is var batch && Interlocked.Exchange(ref reportedHang, batch) == batch
        )
        {
            return;
        }

        if (reportedHang > 0)
        {
            ReplicationLog.Hangs(logger, node, reportedHang, (long)Age.TotalSeconds);
        }
        else
        {
            ReplicationLog.QueryHangs(logger, node, (long)Age.TotalSeconds);
        }
    }
}
