using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Mommie.Runtime.Hosting.Monitoring;

namespace Mommie.Runtime.Hosting;

/// <summary>Health checks for every <see cref="NodeHost"/> and <see cref="ClientGateway"/> of a process.</summary>
public static class MommieMonitoring
{
    /// <summary>The tag of the check that fails if a node has stopped or its event loop hangs.</summary>
    public const string LiveTag = "live";

    /// <summary>The tag of the check that passes once every node has recovered and is connected to a majority.</summary>
    public const string ReadyTag = "ready";

    /// <summary>The name of the <see cref="System.Diagnostics.Metrics.Meter"/> of each node.</summary>
    public const string MeterName = Observing.HostCounters.MeterName;

    internal const string CheckPrefix = "mommie-";

    /// <summary>Adds the checks <c>mommie-live</c> and <c>mommie-ready</c>. A further call adds its nodes to the same checks.</summary>
    /// <param name="checks">The application's health checks.</param>
    /// <param name="directory">Checks only the nodes started from this key directory; null for all.</param>
    /// <returns>The health checks.</returns>
    public static IHealthChecksBuilder AddMommieNodes(this IHealthChecksBuilder checks, string? directory = null)
    {
        checks.Services.Configure<HealthCheckServiceOptions>(options =>
        {
            Add(options, LiveTag, new(NodeHealth.Liveness, HealthStatus.Healthy, [directory]));
            Add(options, ReadyTag, new(NodeHealth.Readiness, HealthStatus.Unhealthy, [directory]));
        });
        return checks;
    }

    /// <summary>
    /// Serves <c>/health/live</c> and <c>/health/ready</c> over HTTP, without authentication, on a port of their own. They run
    /// all checks with the respective tag. It starts before other hosted services, so it answers while nodes recover.
    /// </summary>
    /// <param name="services">The services.</param>
    /// <param name="address">Where to listen.</param>
    /// <param name="configure">Adds middleware to that port, such as a Prometheus scraping endpoint.</param>
    /// <param name="directory">As for <see cref="AddMommieNodes"/>, which this calls.</param>
    /// <returns>The services.</returns>
    public static IServiceCollection AddMommieMonitoring(
        this IServiceCollection services,
        IPEndPoint address,
        Action<IApplicationBuilder>? configure = null,
        string? directory = null
    )
    {
        services.AddLogging().AddHealthChecks().AddMommieNodes(directory);
        services.Insert(
            0,
            ServiceDescriptor.Singleton<IHostedService>(provider => new MonitoringServer(provider, address, configure))
        );
        return services;
    }

    // Two checks with one name keep the host from starting.
    private static void Add(HealthCheckServiceOptions options, string tag, NodeHealthCheck check)
    {
        if (
            options.Registrations.FirstOrDefault(r => r.Name == CheckPrefix + tag)?.Factory.Target
            is NodeHealthCheck earlier
        )
        {
            earlier.Include(check);
        }
        else
        {
            options.Registrations.Add(new(CheckPrefix + tag, check.Instance, failureStatus: null, [tag]));
        }
    }
}
