using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Protocols;
using Mommie.Replication.Replicas;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Migrating;

/// <summary>
/// Finds the final state of an epoch without trusting any one directory. The logs of a quorum give the history. Each directory is then
/// brought to its end and converted by itself, and the results are compared.
/// </summary>
internal sealed class Agreement(
    Converter converter,
    Workspace workspace,
    StoredService service,
    ServiceDirectory keys,
    CancellationToken cancellation
)
{
    private const string FailureFix =
        "Correct that, and run this command again. If only this directory is damaged, move it away.";

    private const string RescueFix =
        "If they are lost for good, save the best one with `mommie backup --from`, and migrate and restore that backup.";

    private readonly ServiceProtocol protocol = converter.Host.Bind(keys.Plan, workspace.Location);
    private readonly Dictionary<string, string> problems = keys.Replicas.ToDictionary(
        name => name,
        name =>
            service.Problems.GetValueOrDefault(
                name,
                service.Chain is { Links.Count: > 0 } && service.Chain.Head.Configuration.Find(name)?.SigningKey is null
                    ? "its seat is vacant"
                    : "its directory is missing"
            )
    );

    private int Count => keys.Replicas.Count;

    private IEnumerable<string> Causes =>
        problems.Select(problem => $"{problem.Key} is left out: {problem.Value.TrimEnd('.')}");

    /// <exception cref="Operating.ChangeRefusedException">Too few directories can be read, or they do not agree.</exception>
    public Converted Reach()
    {
        var logs = ReadLogs();
        var history = HistoryOf(logs);
        var results = new Dictionary<string, Converted>();
        foreach (var member in service.Members.Where(member => logs.ContainsKey(member.Name)))
        {
            if (Convert(member, history, logs[member.Name]) is { } result)
            {
                results[member.Name] = result;
            }
        }

        var agreeing = Choose(results, logs);
        results
            .Keys.Except(agreeing)
            .ToList()
            .ForEach(name => problems[name] = results[name].Outcome.Failure ?? "its state differs from the others'");
        Causes.ToList().ForEach(cause => converter.Host.Warn($"{cause}. The others are enough"));
        var state = agreeing.Select(name => results[name]).MinBy(result => result.Outcome.Unchecked)!;
        converter.Host.Say(
            (
                agreeing.Count > 1
                    ? $"{string.Join(", ", agreeing)} agree on the state"
                    : $"only {agreeing[0]} has the state"
            ) + $" at position {state.Outcome.Position}"
        );
        return state;
    }

    private Dictionary<string, ReplicaLog> ReadLogs()
    {
        var logs = new Dictionary<string, ReplicaLog>();
        foreach (var member in service.Members.Where(member => keys.Replicas.Contains(member.Name)))
        {
            try
            {
                converter.Host.Wait($"reading the log of {member.Name}");
                logs[member.Name] = ReadLog(member);
                problems.Remove(member.Name);
            }
            catch (Exception e) when (e is SettingException or LogException or InvalidDataException)
            {
                problems[member.Name] = e.Message;
            }
        }

        // Such a directory may be the dealer's copy of one that has taken writes.
        var unused = logs.Keys.Where(name => ReferenceEquals(logs[name], ReplicaLog.Empty)).ToList();
        if (unused.Count < logs.Count)
        {
            unused.ForEach(name => LeaveOut(logs, name, "it has never been started"));
        }
        else if (unused.Count > 0 && !converter.IsNeverStarted)
        {
            throw converter.Refusal(
                $"{string.Join(", ", unused)} have never been started here, so they hold none of the service's writes",
                "Copy the directories from the replicas' machines in their place. If the service has never run, pass --never-started."
            );
        }

        return logs;
    }

    private ReplicaLog ReadLog(StoredMember member)
    {
        using var replica = StoppedReplica.Open(member.Keys with { Protocol = protocol }, member.Host.Location);
        var recorder = new BatchRecorder(keys.Operator);
        return new ReplicaFiles(member.Keys.Root).Fault is { } reason ? throw new InvalidDataException(reason)
            : replica.Name != member.Name ? throw new InvalidDataException($"it holds the keys of {replica.Name}")
            : replica.HasStarted
                ? replica.Recover(
                    recorder,
                    recorder.CaptureReset,
                    workspace.NewJob().Scratch,
                    protocol.LogOf,
                    cancellation
                )
            : ReplicaLog.Empty;
    }

    private History HistoryOf(Dictionary<string, ReplicaLog> logs)
    {
        RequireQuorum(logs);
        if (protocol.Family == ReplicationProtocol.Raft)
        {
            try
            {
                return History.OfRaft(logs, Count);
            }
            catch (InvalidDataException e)
            {
                throw converter.Refusal(
                    $"{e.Message}, so one of these directories is not what its replica left",
                    "Copy each again from its stopped replica. If you know which one is wrong, move it away.",
                    Causes
                );
            }
        }

        var history = History.OfPbft(logs.Values, protocol.Witnesses(Count));
        foreach (var name in logs.Keys.Where(name => logs[name].Applied > history.End).ToList())
        {
            LeaveOut(logs, name, "it has executed batches that too few others have prepared");
        }

        RequireQuorum(logs);
        return history;
    }

    private void RequireQuorum(Dictionary<string, ReplicaLog> logs)
    {
        if (Configuration.QuorumOf(Count, protocol.MaxByzantine(Count)) is var quorum && logs.Count < quorum)
        {
            throw converter.Refusal(
                $"it takes {quorum} of the {Count} replicas' directories to find every acknowledged write, and {logs.Count} can be used",
                $"Copy the others into {converter.Target}. {RescueFix}",
                Causes
            );
        }
    }

    private Converted? Convert(StoredMember member, History history, ReplicaLog log)
    {
        if (history.After(log) is not { } tail)
        {
            problems[member.Name] = "it is too far behind";
            return null;
        }

        converter.Host.Wait($"converting the state of {member.Name}");
        var (files, batches) = (
            workspace.NewJob(),
            tail.ConvertAll(batch => new LoggedBatch(batch.Client, false, false, batch.Op))
        );
        BackupFile.Write(
            files.Tail,
            new(0, 1, IsFinal: false, 0),
            new Rescue(null, null, batches, null).ToPages(),
            cancellation
        );
        var result = converter.Convert(
            files,
            member.Host.Location,
            service.Chain,
            converter.Host.CompileBinding(keys.Plan, workspace.Location)
        );

        // Raft's followers may have logged nothing that would show a wrong application, so they must not outvote the one that has.
        return result.Outcome.Failure is { } failure && protocol.Family == ReplicationProtocol.Raft
            ? throw converter.Refusal($"{member.Name} cannot be converted: {failure}", FailureFix)
            : result;
    }

    // A stored state was acknowledged, and one that is computed here may differ from it. So a directory is outvoted only by others
    // that have stored as much, and its failure is its own fault only if they have executed as much.
    private List<string> Choose(Dictionary<string, Converted> results, Dictionary<string, ReplicaLog> logs)
    {
        var failed = results.Keys.Where(name => results[name].Outcome.Failure is not null).ToList();
        var agreeing = StoredService.Commonest([.. results.Keys.Except(failed)], name =>
            (results[name].Outcome.Hash, System.Convert.ToBase64String(results[name].Outcome.Record ?? []))
        );
        var isEnough =
            agreeing.Count >= protocol.Witnesses(Count)
            || (protocol.Family == ReplicationProtocol.Raft && agreeing.Count == results.Count);
        if (
            failed.Find(name => !isEnough || agreeing.TrueForAll(other => logs[other].Applied < logs[name].Applied)) is
            { } first
        )
        {
            throw converter.Refusal(
                $"{first} cannot be converted: {results[first].Outcome.Failure}",
                FailureFix,
                Causes
            );
        }

        var latest = results
            .Keys.Except(failed)
            .OrderBy(name => results[name].Outcome.Unchecked)
            .ThenByDescending(agreeing.Contains)
            .First();
        var sides = results
            .GroupBy(result => result.Value.Outcome.Hash, result => result.Key)
            .Select(side => string.Join(", ", side));
        return isEnough && agreeing.Contains(latest)
            ? agreeing
            : throw converter.Refusal(
                $"the replicas reach different states, {string.Join(" against ", sides)}, and {latest} has stored the latest one",
                $"The application may compute differently here. {Converter.CleanStop} Static objects must be the same "
                    + "in every run. Move away a directory that you know to be wrong, or trust one alone by migrating its `mommie backup --from`.",
                Causes
            );
    }

    private void LeaveOut(Dictionary<string, ReplicaLog> logs, string name, string reason)
    {
        logs.Remove(name);
        problems[name] = reason;
    }
}
