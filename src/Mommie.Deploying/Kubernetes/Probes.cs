using System.Globalization;

namespace Mommie.Deploying.Kubernetes;

/// <summary>The HTTP probes and scrape annotations of a pod.</summary>
/// <param name="port">The port of <c>mommie node --monitor</c>; null if monitoring is off.</param>
internal sealed class Probes(int? port)
{
    private const string PortName = "monitor";

    internal bool IsOn => port is not null;

    internal string[] Words => Monitoring.Words("::", port);

    internal YamlMap[] Ports => IsOn ? [Yaml.Map(("name", PortName), ("containerPort", port))] : [];

    internal YamlMap? Annotations =>
        IsOn
            ? Yaml.Map(
                ("prometheus.io/scrape", "true"),
                ("prometheus.io/port", port?.ToString(CultureInfo.InvariantCulture)),
                ("prometheus.io/path", Monitoring.Metrics)
            )
            : null;

    /// <summary>Liveness passes during recovery, however long that takes, so no startup probe is needed.</summary>
    internal static (string, object?)[] OfContainer =>
        [
            ("livenessProbe", Probe(Monitoring.Live, period: 10, failures: 6)),
            ("readinessProbe", Probe(Monitoring.Ready, period: 5, failures: 2)),
        ];

    // The timeout is longer than a check waits for the event loop.
    private static YamlMap Probe(string path, int period, int failures) =>
        Yaml.Map(
            ("httpGet", Yaml.Map(("path", path), ("port", PortName))),
            ("periodSeconds", period),
            ("timeoutSeconds", 5),
            ("failureThreshold", failures)
        );
}
