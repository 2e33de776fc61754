using System.Diagnostics.Metrics;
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

    public HostCounters(Principal me, INotary notary, Func<long> firings, Func<long> owed, Func<long> held)
    {
        this.notary = notary;
        meter = new(new MeterOptions(MeterName) { Tags = [new("mommie.principal", me.Name)] });
        meter.CreateObservableCounter("mommie.statements.sent", () => Sent, "{statement}");
        meter.CreateObservableCounter("mommie.statements.resent", () => Resent, "{statement}");
        meter.CreateObservableCounter("mommie.statements.received", () => Received, "{statement}");
        meter.CreateObservableCounter("mommie.statements.refused", Refusals, "{statement}");
        meter.CreateObservableCounter("mommie.messages.sent", () => Traffic.MessagesSent, "{message}");
        meter.CreateObservableCounter("mommie.messages.received", () => Traffic.MessagesReceived, "{message}");
        meter.CreateObservableCounter("mommie.bytes.sent", () => Traffic.BytesSent, "By");
        meter.CreateObservableCounter("mommie.bytes.received", () => Traffic.BytesReceived, "By");
        meter.CreateObservableCounter("mommie.tokens.made", () => Tokens(t => t.Made), "{token}");
        meter.CreateObservableCounter("mommie.tokens.checked", () => Tokens(t => t.Checked), "{token}");
        meter.CreateObservableCounter("mommie.verifiers.given_up", () => GivenUp, "{verifier}");
        meter.CreateObservableCounter("mommie.connections.refused", () => ConnectionsRefused, "{connection}");
        meter.CreateObservableCounter("mommie.calls", () => Calls, "{call}");
        meter.CreateObservableCounter("mommie.outputs", () => Outputs, "{output}");
        meter.CreateObservableCounter("mommie.log.flushes", () => Flushes, "{flush}");
        meter.CreateObservableGauge("mommie.log.size", () => LogBytes, "By");
        meter.CreateObservableCounter("mommie.firings", firings, "{firing}");
        meter.CreateObservableGauge("mommie.queue.owed", owed, "{statement}");
        meter.CreateObservableGauge("mommie.queue.held", held, "{statement}");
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
