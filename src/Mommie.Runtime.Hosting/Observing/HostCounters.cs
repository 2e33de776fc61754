using System.Diagnostics.Metrics;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Modules.Tokens;

namespace Mommie.Runtime.Hosting.Observing;

/// <summary>
/// What a node counts. The event loop adds with plain additions; the meter reads the sums when somebody listens.
/// </summary>
internal sealed class HostCounters : IDisposable
{
    /// <summary>The name of the meter, as documented.</summary>
    public const string MeterName = "Mommie.Runtime.Hosting";

    private readonly Meter meter;
    private readonly INotary notary;

    public HostCounters(
        Principal me,
        string epoch,
        INotary notary,
        Func<long> firings,
        Func<long> owed,
        Func<long> held
    )
    {
        this.notary = notary;
        meter = new Meter(
            new MeterOptions(MeterName) { Tags = [new("mommie.principal", me.Name), new("mommie.epoch", epoch)] }
        ).UnlessSimulated();
        meter.CreateObservableCounter(
            "mommie.statements.sent",
            () => Sent,
            "{statement}",
            "Statements sent, counted for each verifier"
        );
        meter.CreateObservableCounter(
            "mommie.statements.resent",
            () => Resent,
            "{statement}",
            "Statements retransmitted"
        );
        meter.CreateObservableCounter(
            "mommie.statements.received",
            () => Received,
            "{statement}",
            "Statements received"
        );
        meter.CreateObservableCounter(
            "mommie.statements.refused",
            Refusals,
            "{statement}",
            "Statements refused, by reason"
        );
        meter.CreateObservableCounter("mommie.messages.sent", () => Traffic.MessagesSent, "{message}", "Messages sent");
        meter.CreateObservableCounter(
            "mommie.messages.received",
            () => Traffic.MessagesReceived,
            "{message}",
            "Messages received"
        );
        meter.CreateObservableCounter("mommie.bytes.sent", () => Traffic.BytesSent, "By", "Bytes sent");
        meter.CreateObservableCounter("mommie.bytes.received", () => Traffic.BytesReceived, "By", "Bytes received");
        meter.CreateObservableCounter(
            "mommie.tokens.made",
            () => Tokens(t => t.Made),
            "{token}",
            "Signatures and MACs created"
        );
        meter.CreateObservableCounter(
            "mommie.tokens.checked",
            () => Tokens(t => t.Checked),
            "{token}",
            "Signatures and MACs verified"
        );
        meter.CreateObservableCounter(
            "mommie.verifiers.given_up",
            () => GivenUp,
            "{verifier}",
            "Times that the node stopped queueing for a peer"
        );
        meter.CreateObservableCounter(
            "mommie.connections.refused",
            () => ConnectionsRefused,
            "{connection}",
            "Connections that failed to authenticate"
        );
        meter.CreateObservableCounter("mommie.calls", () => Calls, "{call}", "Calls by the application");
        meter.CreateObservableCounter("mommie.outputs", () => Outputs, "{output}", "Outputs to the application");
        meter.CreateObservableCounter("mommie.log.flushes", () => Flushes, "{flush}", "Flushes of the write-ahead log");
        meter.CreateObservableCounter(
            "mommie.log.flush.time",
            () => FlushSeconds,
            "s",
            "Time spent in finished flushes"
        );
        meter.CreateObservableGauge("mommie.log.size", () => LogBytes, "By", "Size of the write-ahead log");
        meter.CreateObservableCounter("mommie.firings", firings, "{firing}", "Transitions fired");
        meter.CreateObservableGauge("mommie.queue.owed", owed, "{statement}", "Statements that await acknowledgement");
        meter.CreateObservableGauge("mommie.queue.held", held, "{statement}", "Statements that the node holds");
    }

    /// <summary>Messages and bytes.</summary>
    public Traffic Traffic { get; } = new();

    /// <summary>Statements sent, each time and to each verifier.</summary>
    public long Sent { get; set; }

    /// <summary>Statements that were sent before and are owed again.</summary>
    public long Resent { get; set; }

    /// <summary>Statements that came.</summary>
    public long Received { get; set; }

    /// <summary>Those that did not convince the notary.</summary>
    public long RefusedByNotary { get; set; }

    /// <summary>Those whose record is no value of its type.</summary>
    public long RefusedAsMalformed { get; set; }

    /// <summary>Those whose issuer had no room left.</summary>
    public long RefusedForRoom { get; set; }

    /// <summary>How often a verifier was given up.</summary>
    public long GivenUp { get; set; }

    /// <summary>Connections that did not become one with a principal.</summary>
    public long ConnectionsRefused { get; set; }

    /// <summary>Calls that the application made.</summary>
    public long Calls { get; set; }

    /// <summary>Notifications of the application.</summary>
    public long Outputs { get; set; }

    /// <summary>How often the log was flushed to disk.</summary>
    public long Flushes { get; set; }

    /// <summary>How long those flushes took.</summary>
    public double FlushSeconds { get; set; }

    /// <summary>How many bytes the log takes.</summary>
    public long LogBytes { get; set; }

    /// <summary>The meter of the node's instruments.</summary>
    public Meter Meter => meter;

    /// <summary>How many snapshots have replaced the log since the start.</summary>
    public long Snapshots { get; set; }

    /// <summary>How many bytes of the log are its snapshot.</summary>
    public long SnapshotBytes { get; set; }

    /// <inheritdoc/>
    public void Dispose() => meter.Dispose();

    private IEnumerable<Measurement<long>> Tokens(Func<TokenCount, long> count) =>
        notary.TokenCounts.Select(t => new Measurement<long>(
            count(t),
            new KeyValuePair<string, object?>("mechanism", t.Mechanism)
        ));

    private IEnumerable<Measurement<long>> Refusals() =>
        [
            new(RefusedByNotary, new KeyValuePair<string, object?>("reason", "token")),
            new(RefusedAsMalformed, new KeyValuePair<string, object?>("reason", "malformed")),
            new(RefusedForRoom, new KeyValuePair<string, object?>("reason", "room")),
        ];
}
