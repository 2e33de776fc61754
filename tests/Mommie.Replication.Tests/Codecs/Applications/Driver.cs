using System.Reflection;
using System.Text;
using Microsoft.Extensions.Logging;
using Mommie.Replication.Codecs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Tests.Applications;

/// <summary>
/// The program of an <see cref="ApplicationProcess"/>. <see cref="ApplicationBuilds"/> compiles this file against the previous release too. An application
/// has a namespace for each service, with a <c>Machine</c>, and a <c>Caller</c> that has the static methods <c>Make</c> and <c>Show</c>.
/// </summary>
internal static class Driver
{
    private interface IService
    {
        byte[][] Serve(DriverMessage request);
    }

    public static void Run(Assembly application)
    {
        using var input = new BinaryReader(new BufferedStream(Console.OpenStandardInput()));
        using var output = new BinaryWriter(new BufferedStream(Console.OpenStandardOutput()));
        var (log, service) = (new Log(), default(IService));
        while (DriverMessage.Read(input) is { } request)
        {
            try
            {
                service = request.Verb == "select" ? Select(application, request.Text, log) : service;
                var parts = service!.Serve(request);
                new DriverMessage("done", log.Take(), [], parts).Write(output);
            }
            catch (Exception e)
            {
                new DriverMessage("failed", $"{request.Verb}: {e.GetType().Name}: {e.Message}", [], []).Write(output);
            }
        }
    }

    private static IService Select(Assembly application, string name, Log log)
    {
        log.Take();
        var machine = application.GetType($"{name}.Machine", throwOnError: true)!;
        var service = typeof(Service<,>).MakeGenericType(machine.GetInterface("IStateMachine`2")!.GenericTypeArguments);
        return (IService)Activator.CreateInstance(service, machine, application.GetType($"{name}.Caller"), log)!;
    }

    private sealed class Service<TCommand, TResult>(Type machine, Type caller, Log log) : IService
    {
        private const string Operator = "operator";

        private ReplicatedState replica = null!;
        private IStateMachine<TCommand, TResult>? model;
#if !PREVIOUS
        private Replicas.TypeGuard? guard;
#endif

        public byte[][] Serve(DriverMessage request)
        {
            switch (request.Verb, request.Numbers)
            {
                case ("select", []):
                    return [];
                case ("start", [var format]):
                    replica = new(new(NewExecutor, format, "r1", log), "r1", Operator, log);

                    // As a host does before the first command.
                    replica.Snapshot();
                    return [];
                case ("encode", [var format, var n]):
                    return [AsCaller(format, () => new JsonCodec<TCommand>(Usage.Command).Encode(Make(n)))];
                case ("show", [var format]):
                    return [Show(AsCaller(format, () => Codec.Json<TResult>().Decode(request.Parts[0])))];
                case ("execute", var kinds):
                    return Execute([.. kinds.Zip(request.Parts, (kind, payload) => new Call((CallKind)kind, payload))]);
                case ("snapshot", []):
                    return [.. replica.Snapshot().Pages.Select(page => page.Bytes.ToArray())];
                case ("restore", []):
                    replica.Restore(new([.. request.Parts.Select(part => new Page(part))]));
                    return [];
                case ("model", [var n, var build]):
                    machine.Assembly.GetType("World")!.GetMethod("Model")!.Invoke(null, [request.Text, build]);
                    return [Show((model ??= NewMachine()).Apply(Make(n)))];
                case ("inspect", []):
                    var (obstacles, notes, statics) = replica.Machine.Inspect(
                        ServiceFormat.Portable,
                        replica.Machine.Version
                    );
                    log.Add(string.Join('\n', notes));
                    return obstacles is []
                        ? [StaticTable.AgreedBy([statics]).Encode()]
                        : throw new InvalidOperationException(string.Join('\n', obstacles));
                case ("diverged", []):
                    log.Add(replica.Machine.DivergenceAdvice ?? "");
                    return [];
                case ("raise", []):
                    replica.Machine.RaiseFormat(ServiceFormat.Portable, StaticTable.Decode(request.Parts[0]));
                    return [];
#if !PREVIOUS
                case ("admit", []):
                    guard = new("r1", Directories.TypeFile.In(request.Text), acceptsChanges: false, log);
                    guard.Admit(replica.Machine, hasData: true);
                    return [];
                case ("confirm", []):
                    guard!.Confirm(replica.Machine);
                    guard.Follow(replica.Machine.Version);
                    return [];
#endif
                default:
                    throw new ArgumentException($"unknown request {request.Verb}", nameof(request));
            }
        }

        private IStateMachine<TCommand, TResult> NewMachine() =>
            (IStateMachine<TCommand, TResult>)
                machine.GetConstructor([])!.Invoke(BindingFlags.DoNotWrapExceptions, null, [], null);

        // A host takes a snapshot of each new machine, to learn its dictionaries.
        private CommandExecutor<TCommand, TResult> NewExecutor()
        {
            var executor = new CommandExecutor<TCommand, TResult>(NewMachine(), null, null, "r1", log);
            using var claim = new State.DictionaryClaim("r1");
            claim.Take(() => executor.Snapshot());
            return executor;
        }

        private TCommand Make(int n) => caller.GetMethod("Make")!.CreateDelegate<Func<int, TCommand>>()(n);

        private byte[] Show(TResult result) =>
            Encoding.UTF8.GetBytes(caller.GetMethod("Show")!.CreateDelegate<Func<TResult, string>>()(result));

        private T AsCaller<T>(int format, Func<T> code)
        {
            var context = new CodecContext(format, log.Add) { Observer = new(_ => { }, log.Add) }.ForCall(
                format,
                isInput: false
            );
            using var scope = context.Enter();
            return code();
        }

        private byte[][] Execute(List<Call> calls)
        {
            var client = calls[0].Kind == CallKind.Upgrade ? Operator : "c1";
            var answers = AnswerBatch
                .Decode(replica.Execute(client, new CallBatch(0, default, calls).Encode()))
                .Answers;
            return [.. answers.Select(answer => (byte[])[(byte)answer.Status, .. answer.Payload.Span])];
        }
    }

    private sealed class Log : ILogger
    {
        private readonly StringBuilder lines = new();

        public void Add(string line) => lines.AppendLine(line);

        public string Take()
        {
            var text = lines.ToString();
            lines.Clear();
            return text;
        }

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Warning;

        void ILogger.Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        ) => Add($"{formatter(state, exception)} {exception?.Message}");
    }
}

/// <summary>A request to the driver, or its response, whose text is the log or the exception.</summary>
internal sealed record DriverMessage(string Verb, string Text, int[] Numbers, byte[][] Parts)
{
    /// <summary>Null if the other process has closed the pipe.</summary>
    public static DriverMessage? Read(BinaryReader reader)
    {
        T[] Many<T>(Func<T> read) => [.. Enumerable.Range(0, reader.ReadInt32()).Select(_ => read())];
        try
        {
            return new(
                reader.ReadString(),
                reader.ReadString(),
                Many(reader.ReadInt32),
                Many(() => reader.ReadBytes(reader.ReadInt32()))
            );
        }
        catch (EndOfStreamException)
        {
            return null;
        }
    }

    public void Write(BinaryWriter writer)
    {
        writer.Write(Verb);
        writer.Write(Text);
        writer.Write(Numbers.Length);
        Array.ForEach(Numbers, writer.Write);
        writer.Write(Parts.Length);
        foreach (var part in Parts)
        {
            writer.Write(part.Length);
            writer.Write(part);
        }

        writer.Flush();
    }
}
