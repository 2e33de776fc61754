using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Text;
using Microsoft.Extensions.Logging;
using Mommie.Replication.Codecs;
using Mommie.Replication.Codecs.Shapes;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Replication.Protocols;
using Mommie.Replication.Replicas;
using Mommie.Replication.State;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Converting;

/// <summary>Loads one replica's directory or a backup in its old format, and writes its state as a backup in the current one.</summary>
[RequiresUnreferencedCode(ReflectionSupport.Requirement)]
internal sealed class Conversion(
    JobDirectory files,
    ConversionJob job,
    ReplicationOptions options,
    Func<ILogger, ICommandExecutor> create
)
{
    private const string Node = "the service";

    private readonly Findings log = new();
    private readonly List<string> dropped = [];
    private long confirmed;

    /// <summary>Loads the binding of a superseded program from the assembly that the tool has compiled.</summary>
    public static ServiceProtocol LoadBinding(string assembly) =>
        (ServiceProtocol)
            Activator.CreateInstance(
                Assembly.LoadFrom(assembly).GetTypes().Single(type => type.IsSubclassOf(typeof(ServiceProtocol)))
            )!;

    public ConversionOutcome Run()
    {
        var backup = File.Exists(job.Source) ? BackupFile.Read(job.Source) : null;
        var described = backup is null ? TypeFile.In(job.Source) : TypeFile.Beside(job.Source);
        var types = new TypeGuard(Node, described, options.AcceptChangedTypes, log);
        var state = backup is null ? Recover(types) : Load(backup, types);
        var (machine, oldFormat, record) = (state.Machine, state.Format, state.Epoch?.Record);
        var (replayed, journaled) = (machine.Applied - confirmed, machine.JournalAnswers.Count);
        machine.Shrunk = null;
        job.Repairs.ToList().ForEach(command => Repair(machine, command));
        var inspection = Convert(machine);
        TypeFile.Beside(files.Backup).Write(options.AcceptChangedTypes ? null : described.Read());

        // The form of a rescue has room for sessions, a closure and a journal.
        var header = new BackupHeader(
            backup?.Header.Position ?? state.Position,
            machine.Version,
            backup?.Header.IsFinal ?? false,
            0,
            machine.Format,
            IsRescue: true
        );
        return new(null)
        {
            Hash = BackupFile.Write(files.Backup, header, new Rescue(null, state.Carry(), [], null).ToPages()).Hash,
            Position = state.Position,

            // A journal holds commands, and so confirms none of their effects.
            Unchecked = replayed + Math.Max(journaled, machine.JournalAnswers.Count),
            OldFormat = oldFormat,
            NewFormat = machine.Format,
            Record = record is null ? null : ServiceJson.Write(record),
            Callers = [.. state.Sessions.Callers.All],
            Revoked = [.. state.Sessions.Callers.Revoked],
            Obstacles = [.. dropped.Take(1), .. inspection.Obstacles],
            Notes = [.. log.Losses, .. inspection.Notes],
        };
    }

    private static Inspection Convert(MachineRunner machine)
    {
        try
        {
            var inspection = StateConversion.Run(machine);
            return machine.FindUnreadable() is [var failure, ..] ? throw new InvalidDataException(failure) : inspection;
        }
        catch (Exception e) when (!MachineFaults.Includes(e))
        {
            throw new InvalidDataException(
                $"the state cannot be converted: {e.Message.TrimEnd('.')}. If a command can remove the cause, pass it with --repair",
                e
            );
        }
    }

    private ReplicatedState Create(int format, string operatorName, TypeGuard types)
    {
        // As at a host, the claim's snapshot finds the dictionaries that the description counts.
        ICommandExecutor Claimed()
        {
            using var claim = new DictionaryClaim(Node);
            var executor = create(log);
            claim.Take(() => executor.Snapshot());
            return executor;
        }

        var machine = new MachineRunner(Claimed, format, Node, log) { Shrunk = dropped.Add };
        types.Admit(machine, hasData: true);
        return new(machine, Node, operatorName, log);
    }

    private ReplicatedState Load(Backup backup, TypeGuard types)
    {
        var state = Create(ServiceFormat.Of(backup.Header.Format).Encoding, "", types);
        state.Origin = () => backup;
        state.LoadOrigin();
        return state;
    }

    private ReplicatedState Recover(TypeGuard types)
    {
        var chain = job.Chain is null ? null : ServiceJson.Read<Chain>(job.Chain);
        var keys = ServiceDirectory.Read(new HostDirectory(job.Source, "").Chosen(chain)!.Location);
        keys = job.Binding is null ? keys : keys with { Protocol = LoadBinding(job.Binding) };
        var (state, initial) = (
            Create(keys.CodecFormat, keys.Operator, types),
            HostDirectory.InitialRecord(keys, chain)
        );
        state.Begin(initial);
        state.Skipped = new ReplicaFiles(keys.Root).Skipped;
        if (keys.Plan.Backup is { } hash)
        {
            state.Origin = () => ReplicaSetup.ReadBackup(Path.Combine(keys.Root, BackupFile.Name), hash);
        }

        Replay(keys, state);
        if (state.IsStaging)
        {
            state.Execute("", LoggedBatch.Opening(chain!, initial!.Own).Op);
        }

        return state.IsStaging ? throw new SettingException("it had not yet received the service's state") : state;
    }

    // The tool has read this log already, so it is not damaged.
    private void Replay(ServiceDirectory keys, ReplicatedState state)
    {
        using var replica = StoppedReplica.Open(keys, job.Source);
        using var check = new ReplayCheck(state, trustsClients: !keys.Protocol.HasByzantineClients);
        try
        {
            _ = replica.HasStarted && replica.Recover(check, state.CaptureReset, files.Scratch, _ => true, default);
            state.LoadOrigin();
            Rescue
                .Of(BackupFile.Read(files.Tail).Pages)
                .Batches.ForEach(batch => check.ExecuteUnlogged(batch.Client, batch.Op));
            confirmed = check.Confirmed;
        }
        catch (Exception e) when (e.GetBaseException() is var cause and not LogException && cause != e)
        {
            throw new InvalidDataException($"its stored state or log does not fit the application: {cause.Message}", e);
        }
        catch (Exception e) when (e.GetBaseException() is LogException)
        {
            throw new InvalidDataException(
                $"the application does not reproduce what the replica logged, by position {state.Position}. Its code, its configuration "
                    + "(such as the appsettings.json in its working directory) or the version of .NET differs from the replica's. "
                    + "A clean stop of the old build leaves nothing to replay",
                e
            );
        }
    }

    private void Repair(MachineRunner machine, string command)
    {
        using var scope = machine.Enter();
        log.Exception = null;
        var answer = machine.Apply(Call.Command(machine.Format, Encoding.UTF8.GetBytes(command)));
        if (
            (
                answer.Status == AnswerStatus.Ok
                    ? machine.Commit()
                    : log.Exception?.Message ?? Encoding.UTF8.GetString(answer.Payload.Span)
            ) is
            { } reason
        )
        {
            throw new InvalidDataException($"the repair command {command} has failed: {reason}");
        }
    }

    /// <summary>Keeps the last exception, whose message answers withhold, and the warnings of what an old format has not stored.</summary>
    private sealed class Findings : ILogger
    {
        private const int LossEvent = 98;

        public Exception? Exception { get; set; }

        public HashSet<string> Losses { get; } = [];

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        )
        {
            Exception = exception ?? Exception;
            if (eventId.Id == LossEvent)
            {
                Losses.Add(formatter(state, exception));
            }
        }
    }
}
