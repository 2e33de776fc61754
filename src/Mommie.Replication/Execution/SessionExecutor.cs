using System.Buffers.Binary;
using Mommie.Replication.Codecs;
using Mommie.Replication.Epochs;
using Mommie.Replication.Handovers;
using Mommie.Replication.Messages;
using Mommie.Replication.Sessions;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Execution;

/// <summary>The application below a <see cref="SessionExecutor"/>.</summary>
internal interface ISessionApplication : IPortableState
{
    SessionTable Sessions { get; }

    int Format { get; }

    /// <summary>How many batches have been executed, the present one included.</summary>
    long Position { get; }

    /// <summary>Executes calls until their answers fill a message. <paramref name="intercept"/> may answer a call instead.</summary>
    List<Answer> Run(bool isOperator, Envelope envelope, Func<Call, Answer?> intercept);

    /// <summary>Takes the step that the result of <see cref="BuildReport.Agreed"/> allows. Returns false if it has changed nothing.</summary>
    bool Switch(int format, int firstVersion);
}

/// <summary>
/// Executes a batch of service format 3. Its lane has no authority: envelopes are signed by their callers, and the steps of a
/// handover by replicas. Only where no replica may be Byzantine can a host attest an ordinary caller's envelope instead.
/// </summary>
/// <param name="application">The application.</param>
/// <param name="epoch">The state of its epoch.</param>
/// <param name="lane">The protocol's client that submitted the batch.</param>
/// <param name="isSkipped">Whether the operator has skipped it.</param>
/// <param name="observe">Is given the digest and the final answer of each envelope with a valid signature.</param>
internal sealed class SessionExecutor(
    ISessionApplication application,
    EpochState epoch,
    string lane,
    bool isSkipped,
    Action<byte[], Answer>? observe
)
{
    private Configuration Configuration => epoch.Record.Own.Configuration;

    private SessionTable Sessions => application.Sessions;

    /// <summary>Why the epoch executes no calls; null if it does.</summary>
    private Answer? Deferral =>
        epoch.Record.Phase switch
        {
            Phase.Serving => null,
            Phase.Sealed => new Answer(AnswerStatus.Moved, default),
            _ => new Answer(AnswerStatus.Retry, default),
        };

    /// <param name="call">A call of the batch.</param>
    /// <param name="attached">The pages that follow the batch in its op.</param>
    public Answer Execute(Call call, IEnumerable<Page> attached) =>
        (call.Kind, call.Payload.Length) switch
        {
            (CallKind.Session or CallKind.Attested, _) => Deferral ?? Open(call),
            (CallKind.Tick, sizeof(long)) => Tick(call.Payload.Span),
            (CallKind.Rewind, sizeof(long)) when Sessions.Clock.IsMonotonic(Configuration) => Deferral
                ?? Rewind(call.Payload.Span),
            (CallKind.Barrier, 0) => Answer.Ok(Call.Of(default, application.Position).Payload),
            (CallKind.Certificate, _) => With<Certificate>(call, Present),
            (CallKind.Import, sizeof(long)) => Import(
                BinaryPrimitives.ReadInt64LittleEndian(call.Payload.Span),
                attached
            ),
            (CallKind.Enrol or CallKind.Adopt, _) when Configuration.HasClientLanes => Enrol(call),

            // One that has no effect is answered like an unknown kind, so that no forged report parts this release from 0.7.0.
            (CallKind.Switch, _)
                when With<IReadOnlyList<BuildReport?>>(call, Switch) is { Status: AnswerStatus.Ok } done => done,
            _ => new(AnswerStatus.Outdated, default),
        };

    private static Answer With<T>(Call call, Func<T, Answer> execute)
    {
        T argument;
        try
        {
            argument = ServiceJson.Read<T>(call.Payload.Span);
        }
        catch (InvalidDataException)
        {
            return Answer.Reject("the replicas cannot decode the call");
        }

        return execute(argument);
    }

    private Answer Open(Call call)
    {
        var encoded = call.Payload;
        if (Envelope.Decode(encoded) is not { } envelope)
        {
            return new(AnswerStatus.Denied, default);
        }

        var digest = call.Kind == CallKind.Session ? Envelope.DigestOf(encoded.Span) : null;
        var isOperator = Configuration.FindOperator(envelope.Caller) is not null;
        var key = Sessions.Callers.KeyOf(envelope.Caller, Configuration);
        var isAuthentic = digest is null
            ? Configuration.TrustsHostsFor(envelope.Caller)
                && Configuration.Members.Any(member => member.Lanes.Contains(lane))
                && Envelope.NamesKey(encoded.Span, key)
            : IsSigned(encoded.Span, digest, envelope.Caller, key);
        if (!isAuthentic)
        {
            return new(AnswerStatus.Denied, default);
        }

        Tick(encoded.Span);
        var answer = Sessions.Execute(envelope, () =>
            application.Run(isOperator, envelope, inner => Intercept(isOperator, envelope, inner))
        );
        if (digest is not null)
        {
            observe?.Invoke(digest, answer);
        }

        return answer;
    }

    private bool IsSigned(ReadOnlySpan<byte> encoded, byte[] digest, string caller, byte[]? key) =>
        (Sessions.Rules.SignsEpoch && Envelope.IsSignedBy(encoded, digest, key, epoch.Record.Own))
        || (
            (!Sessions.Rules.SignsEpoch || Sessions.Callers.IsOld(caller, key))
            && Envelope.IsSignedBy(encoded, digest, key, null)
        );

    private Answer? Intercept(bool isOperator, Envelope envelope, Call call) =>
        call.Kind switch
        {
            _ when isSkipped => Answer.Skipped,
            _ when Sessions.IsLate(call, envelope) => new Answer(AnswerStatus.Late, default),
            CallKind.Propose when isOperator => With<Proposal>(call, epoch.Propose),
            CallKind.Abandon when isOperator => Abandon(),
            CallKind.Describe when isOperator => Describe(),
            CallKind.Admit when isOperator && Sessions.Rules.OrdersCredentials => With<CallerChange>(call, Admit),
            _ => null,
        };

    // A frozen state must stay as it was pinned.
    private Answer Tick(ReadOnlySpan<byte> clock)
    {
        epoch.Tick();
        if (Deferral is null)
        {
            Sessions.Clock.Tick(lane, BinaryPrimitives.ReadInt64LittleEndian(clock), Configuration);
        }

        return Answer.Ok();
    }

    private Answer Rewind(ReadOnlySpan<byte> clock)
    {
        if (
            Sessions.Clock.Rewind(lane, BinaryPrimitives.ReadInt64LittleEndian(clock), Configuration)
            && ServiceFormat.Of(application.Format).IsPortable
        )
        {
            Sessions.ExpireDeadlines();
        }

        return Answer.Ok();
    }

    // The members of a proposed successor have not reported, so a handover defers it.
    private Answer Switch(IReadOnlyList<BuildReport?> reports) =>
        !isSkipped
        && epoch.Record is { Phase: Phase.Serving, Departure: null, Own: var own }
        && BuildReport.Agreed(reports, own) is var (format, firstVersion)
        && application.Switch(format, firstVersion)
            ? Answer.Ok()
            : new(AnswerStatus.Outdated, default);

    private Answer Admit(CallerChange change)
    {
        if (change.Callers.Any(caller => caller is null || Configuration.FindOperator(caller.Name) is not null))
        {
            return Answer.Reject("an operator changes only by a handover");
        }

        Sessions.Callers = Sessions.Callers.Ordered(change.Callers);
        return Answer.Ok();
    }

    private Answer Present(Certificate certificate)
    {
        if (!isSkipped)
        {
            epoch.Present(certificate, application);
        }

        return Answer.Ok();
    }

    private Answer Import(long branches, IEnumerable<Page> attached)
    {
        var chunks = attached.Select((page, i) => i < branches ? StateChunk.Branch(page) : StateChunk.Leaf(page));
        epoch.Import(chunks.OfType<StateChunk>(), application);
        return Answer.Ok();
    }

    // In an upgraded service the protocol still authenticates each client, which can therefore register a credential.
    private Answer Enrol(Call call)
    {
        if (call is { Kind: CallKind.Enrol, Payload.Length: 32 } && lane != Configuration.Operator.Name)
        {
            if (epoch.Record.Phase == Phase.Frozen)
            {
                return new(AnswerStatus.Retry, default);
            }

            Caller[] enrolled = Deferral is null ? [new(lane, call.Payload.ToArray())] : [];
            Sessions.Callers = Sessions.Callers.With(enrolled).WithOld(Sessions.Rules.SignsEpoch ? enrolled : []);
        }

        return Answer.Ok(ServiceJson.Write(epoch.Record.Own));
    }

    private Answer Abandon()
    {
        epoch.Abandon();
        return Describe();
    }

    private Answer Describe()
    {
        var (record, departure) = (epoch.Record, epoch.Record.Departure);
        var progress = new HandoverProgress(
            record.Own.Id,
            record.Serial,
            departure?.Proposal.Epoch.Id,
            departure?.Step ?? 0,
            departure?.Thaws ?? 0,
            epoch.Pinned?.Length ?? 0,
            [.. Sessions.Callers.All],
            Sessions.Rules.OrdersCredentials ? [.. Sessions.Callers.Revoked] : null
        );
        return Answer.Ok(ServiceJson.Write(progress));
    }
}
