using System.Buffers;
using Microsoft.Extensions.Logging;
using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Replication.Protocols;
using Mommie.Replication.Sessions;
using Mommie.Runtime;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Hosting.Observing;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Replicas;

/// <summary>
/// Stands between a replica's node and its state. It compares what the state does with the replica's own
/// write-ahead log and with its peers, and stops the replica if it differs. It shows the host only what is durable.
/// </summary>
internal sealed class ReplicaSupervisor(
    ServiceDirectory keys,
    string name,
    ReplicatedState state,
    ReplicaView view,
    TypeGuard types,
    ILogger logger
) : IReplicatedState, INodeExtension
{
    private const int MaxReportedOutcomes = 1024;

    // Extra digests of the state take at most this share of the time.
    private const int DigestCostFactor = 100;

    // The program's log is truncated early once its executed entries take this much, or an eighth of the state.
    private const long MinCheckpointBytes = 4 << 20;

    private static readonly TimeSpan BusyDigestPeriod = TimeSpan.FromSeconds(5);

    // Replicas send each other a report in every beat.
    private static readonly TimeSpan SilenceTime = TimeSpan.FromMilliseconds(1500);

    private readonly ReplicaFiles files = new(keys.DirectoryOf(name));
    private readonly DigestQuorum digests = new(
        name,
        keys.Replicas,
        keys.Protocol.Witnesses(keys.Replicas.Count),
        keys.Protocol.MaxByzantine(keys.Replicas.Count)
    );
    private readonly HashSet<Principal> peers = [.. keys.Replicas.Where(r => r != name).Select(r => new Principal(r))];
    private readonly IReadOnlyList<string> replicas = keys.Replicas;
    private readonly LogLimiter limiter = new();
    private readonly LogLimiter disputeLimiter = new();
    private readonly HeapLimits heaps = new(name, logger);
    private ExtensionHost? host;
    private ExecutionWatch? watch;
    private ReadQueue? reads;
    private BusySignal? busy;
    private EpochView? shown;
    private Dissent? outvoted;
    private long? reported;
    private long executedBytes;
    private long digested;
    private int highestFormat;
    private bool hasNewLink;
    private bool isRecovered;
    private TimeSpan digestedAt;
    private TimeSpan digestPause;

    public string? Leader => keys.Protocol.LeaderOf(Host.Core, replicas);

    private ExtensionHost Host => host ?? throw new InvalidOperationException("the replica has no node");

    private EpochRecord Record => state.Epoch!.Record;

    public void Attach(ExtensionHost host)
    {
        var timing = new ExecutionWatch(files, name, logger);
        (this.host, watch, reads) = (host, timing, new(host, keys.Protocol, state, WatchedQuery));
        busy = keys.Protocol.Family == ReplicationProtocol.Raft ? new(host, peers) : null;
        state.Observer = Vouch;
        state.Explained = (envelope, answers) =>
            view.Prose.Add(
                Prose.KeyOf(envelope.Caller, Prose.RequestFor(envelope.Session, envelope.Sequence)),
                Prose.Encode(answers)
            );
        state.Lease.Stop = () =>
        {
            busy?.End();
            host.Stop();
        };
        host.Meter.CreateObservableCounter(
            "mommie.apply.time",
            () => timing.Total.TotalSeconds,
            "s",
            "Time spent executing batches"
        );
        host.Meter.CreateObservableGauge(
            "mommie.apply.age",
            () => timing.Age.TotalSeconds,
            "s",
            "Age of the batch that is being executed"
        );
        host.Meter.CreateObservableGauge(
            "mommie.service.format",
            () => (long)state.Format,
            null,
            "Format of the service"
        );
        host.Meter.CreateObservableGauge(
            "mommie.service.epoch",
            () => (long)view.Current.Record.Own.Number,
            null,
            "Number of the replica's epoch"
        );
        host.Meter.CreateObservableGauge(
            "mommie.service.sessions",
            () => (long)state.Sessions.Count,
            null,
            "Sessions in the replicated table"
        );
    }

    public void Replayed()
    {
        if (!state.IsStaging)
        {
            state.LoadOrigin();
            ServedFormats.Confirm(keys, Math.Max(highestFormat, state.Format));
            state.Inspect(Confirm);
        }

        (isRecovered, state.Rehearsed) = (true, types.Confirm);
    }

    public PagedValue Execute(string client, PagedValue op)
    {
        state.LoadOrigin();
        var result = Watched(client, op);
        if (AnswerBatch.OutcomeOf(result) is { } outcome)
        {
            RequireRepeated(outcome);
            Host.Witness(outcome.Answers ^ outcome.State);
            Note(name, outcome);
            view.ShowDisputed(digests.Disputed);
        }

        (executedBytes, highestFormat) = (executedBytes + op.Length, Math.Max(highestFormat, state.Format));
        FollowTypes();
        Show();
        return result;
    }

    public PagedValue Snapshot() => state.Snapshot();

    public Action CaptureReset() => state.CaptureReset() + Show;

    /// <inheritdoc cref="ReadQueue"/>
    public void Read(PendingRead read) => reads!.Add(read);

    /// <inheritdoc cref="ReplicatedState.Inspect"/>
    public T Inspect<T>(Func<MachineRunner, T> work)
    {
        busy?.Begin();
        try
        {
            return state.Inspect(work);
        }
        finally
        {
            busy?.End();
        }
    }

    /// <summary>Whether a leader has somebody to yield to. Yielding to a replica that is down would cost a further view change.</summary>
    public bool HasSuccessor() =>
        keys.Protocol.SuccessorOf(name, replicas) is not { } next || view.Peers.Contains(next);

    /// <summary>Asks a leader to hand over.</summary>
    public void Transfer()
    {
        ShowPeers();
        if (HasSuccessor())
        {
            Host.Call(keys.Protocol.Transfer);
        }
    }

    public void Emitted(NodeCall output) => reads!.Confirm(output);

    public void Turned()
    {
        reads!.Turned();
        view.ShowLeader(Leader);
        if (hasNewLink)
        {
            ShowPeers();
        }

        if (executedBytes > Math.Max(MinCheckpointBytes, state.Bytes / 8) && keys.Protocol.Checkpoint is { } checkpoint)
        {
            executedBytes = 0;
            Host.Call(checkpoint);
        }
    }

    public void Restore(PagedValue snapshot)
    {
        state.Restore(snapshot);
        FollowTypes();
        Show();
    }

    // A lane is absent only with its host, whose replica is reported.
    public bool MayBeAbsent(Principal peer) => !peers.Contains(peer);

    public long? SizeLimitOf(string type) =>
        keys.Protocol.HasByzantineClients && type == ServiceProtocol.OpType ? keys.MaxOpBytes(Host.Setup.Limits) : null;

    public byte[]? GreetingFor(Principal peer)
    {
        hasNewLink = true;
        return peers.Contains(peer) ? Report(state.Position) : null;
    }

    public void Receive(Principal peer, ReadOnlySpan<byte> report)
    {
        if (peers.Contains(peer) && report.SequenceEqual(BusySignal.Report))
        {
            busy?.Receive(peer, Leader);
        }
        else if (
            peers.Contains(peer)
            && report.Length <= MaxReportedOutcomes * Outcome.Size
            && report.Length % Outcome.Size == 0
        )
        {
            for (var cursor = new ByteCursor(report.ToArray()); !cursor.IsAtEnd; )
            {
                var outcome = Outcome.Read(ref cursor);
                if (outcome is { Position: 0, Answers: > 0 })
                {
                    view.HostClock.Note(outcome.Answers);
                    heaps.Note(peer.Name, outcome.State);
                }

                Note(peer.Name, outcome);
            }

            view.ShowDisputed(digests.Disputed);
            WithdrawIfOutvoted();
        }
    }

    public void Beat(TimeSpan now)
    {
        watch!.Beat(now);
        if (!isRecovered)
        {
            // It has no write-ahead log.
            Replayed();
        }

        view.Digested = digested;
        DigestIfDue(now, isIdle: reported == state.Position);
        view.ShowDisputed(digests.Disputed);
        if (digests.Disputed is > 0 and var disputed && disputeLimiter.Allows(now))
        {
            ReplicationLog.Disputed(logger, name, disputed);
        }

        Host.Send(peers.Contains, Report(Math.Min(state.Position, (reported ?? state.Position) + 1)));
        WithdrawIfOutvoted();
        reported = state.Position;
        view.ShowFigures(state);
        ShowPeers();
    }

    public void Replay(ReadOnlySpan<byte> entry)
    {
        var cursor = new ByteCursor(entry.ToArray());
        var logged = Outcome.Read(ref cursor);
        state.LoadOrigin();
        if (logged != new Outcome(state.Position, 0, state.StateDigest()))
        {
            throw new LogException(
                $"{name} recovers another state at position {logged.Position} than its write-ahead log recorded, and does not start: "
                    + "the application has changed without a new version, is not deterministic, or ran out of memory in only one of the two runs. "
                    + "Start the build that wrote the log, with the same heap limit"
            );
        }
    }

    public void Dispose()
    {
        watch?.Dispose();
        busy?.Dispose();
    }

    // A restart replays the log, returns to an earlier snapshot, and executes those batches again. A command that fails only the second
    // time would now be undone at every replica alike, and its acknowledged write lost.
    private void RequireRepeated(Outcome outcome)
    {
        if (
            state.Format >= ServiceFormat.Atomic
            && digests.OwnAt(outcome.Position).Answers is not 0 and var first
            && first != outcome.Answers
        )
        {
            throw new LogException(
                $"{name} has executed the batch at position {outcome.Position} again after a Restore, and its answers have changed: "
                    + "let Restore replace the whole state of a running instance, indexes included. No data is lost, and a build that does so can start"
            );
        }
    }

    private bool Confirm(MachineRunner machine)
    {
        types.Confirm(machine);

        // A peer's checkpoint may come before this replica's first. It must find the restored pages, or they are fetched and kept twice.
        if (!isRecovered && Host.Setup is { Plan.Backup: not null, Content: { } content })
        {
            content.Intern(machine.Capture().Pages);
        }

        return true;
    }

    private void FollowTypes()
    {
        if (!isRecovered || state.IsStaging)
        {
            return;
        }

        if (types.IsPending)
        {
            state.Inspect(Confirm);
        }

        types.Follow(state.Machine.Version);
    }

    private void Vouch(byte[] envelope, Answer answer)
    {
        if (Record.Own.Witnesses > 1)
        {
            var digest = answer.Digest();
            Host.AfterFlush(() => view.Answers.Add(envelope, digest));
        }
    }

    private void ShowPeers()
    {
        hasNewLink = false;
        view.ShowPeers([.. Host.HeardWithin(SilenceTime).Where(peers.Contains).Select(peer => peer.Name)]);
    }

    private void Show()
    {
        view.ShowFigures(state);
        if (EpochView.Of(state) is var current && !current.IsSameAs(shown))
        {
            shown = current;
            Host.AfterFlush(() => view.Show(current));
        }
    }

    private PagedValue Watched(string client, PagedValue op)
    {
        watch!.Begin(state.Position + 1);
        busy?.Begin();
        try
        {
            var result = state.Execute(client, op);
            CheckMemory();
            watch.End(state.Skipped.Contains(state.Position));
            return result;
        }
        catch (MachineTakenException)
        {
            watch.End();
            throw;
        }
        catch (InsufficientMemoryException)
        {
            watch.Fail(isLocal: true);
            throw;
        }
        catch
        {
            watch.Fail(isLocal: false);
            throw;
        }
        finally
        {
            busy?.End();
        }
    }

    // If the command is too large for every replica, stopping at it a second time would keep this one down for good.
    private void CheckMemory()
    {
        if (!state.IsStaging && state.Machine.TakeOutOfMemory() is { } cause)
        {
            IEnumerable<string> members = watch!.DiedAt == state.Position ? [] : replicas;
            heaps.RanOut(state.Position, cause, members, Record.Own.Quorum);
        }
    }

    private List<Answer> WatchedQuery(List<Call> queries)
    {
        watch!.BeginQueries();
        busy?.Begin();
        try
        {
            return state.Query(queries);
        }
        finally
        {
            busy?.End();
            watch.End();
        }
    }

    // The digests in answers cover the state only now and then. These also catch a recent write that changed no answer.
    private void DigestIfDue(TimeSpan now, bool isIdle)
    {
        var pause = isIdle || digestPause > BusyDigestPeriod ? digestPause : BusyDigestPeriod;
        if (
            state.Position == digested
            || Record.Phase != Phase.Serving
            || (now - digestedAt < pause && !(isIdle && digests.Disputed > 0))
        )
        {
            return;
        }

        var start = Clock.Timestamp;
        var outcome = new Outcome(state.Position, 0, state.StateDigest());
        (digested, digestedAt, digestPause) = (state.Position, now, Clock.Since(start) * DigestCostFactor);
        var entry = new ArrayBufferWriter<byte>(Outcome.Size);
        outcome.WriteTo(entry);
        Host.Log(entry.WrittenSpan);
        Note(name, outcome);
    }

    // The host's clock and heap limit travel as the outcome of position 0.
    private byte[] Report(long from)
    {
        var report = new ArrayBufferWriter<byte>();
        new Outcome(0, ServiceClock.Local, HeapLimits.Own).WriteTo(report);
        for (var at = Math.Max(from, state.Position - MaxReportedOutcomes + 2); at <= state.Position; at++)
        {
            digests.OwnAt(at).WriteTo(report);
        }

        return report.WrittenSpan.ToArray();
    }

    private void Note(string replica, Outcome outcome)
    {
        if (digests.Add(replica, outcome) is not { } dissent)
        {
            return;
        }

        outvoted ??= dissent.IsOutvoted ? dissent : null;
        if (limiter.Allows(TimeSpan.FromMilliseconds(Clock.Milliseconds)))
        {
            ReplicationLog.Diverged(
                logger,
                name,
                dissent.What,
                dissent.Position,
                $" ({string.Join(", ", dissent.Peers)} against {name})"
            );
        }
    }

    private void WithdrawIfOutvoted()
    {
        if (outvoted is not var (what, position, others, _))
        {
            return;
        }

        outvoted = null;
        var reason =
            $"{name} has diverged: its {what} differ from those of {string.Join(" and ", others)} at position {position}";
        try
        {
            files.MarkDiverged(reason);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            reason += $", and {files.DivergedPath} cannot be written: {e.Message}";
        }

        var advice = string.Concat(
            new[] { heaps.DivergenceAdvice, state.Machine.DivergenceAdvice }
                .OfType<string>()
                .Select(text => $". {text}")
        );
        Host.Withdraw(new InvalidDataException($"{reason}. {ReplicaSetup.FixFor(files)}{advice}"));
    }
}
