using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Nodes;
using OpenTelemetry;
using OpenTelemetry.Metrics;

namespace Mommie.Cluster.Service;

/// <summary>
/// <c>mommie node --monitor</c>: health checks and Prometheus metrics, set up as any .NET host would. Only this class refers to
/// Kestrel and OpenTelemetry, so other runs never load them.
/// </summary>
internal sealed class NodeEndpoints : IAsyncDisposable
{
    private const string RuntimeMeter = "System.Runtime";

    private readonly ServiceProvider services;

    private NodeEndpoints(IPEndPoint address, string directory) =>
        services = new ServiceCollection()
            .AddSingleton(_ =>
                Sdk.CreateMeterProviderBuilder()
                    .AddMeter(MommieMonitoring.MeterName, RuntimeMeter)
                    .AddPrometheusExporter()
                    .Build()
            )
            .AddMommieMonitoring(address, app => app.UseOpenTelemetryPrometheusScrapingEndpoint(), directory)
            .BuildServiceProvider();

    /// <summary>Starts to listen.</summary>
    /// <param name="address">Where.</param>
    /// <param name="directory">The node's own directory.</param>
    /// <exception cref="SettingException">The address is in use, or not one of this machine.</exception>
    internal static async Task<IAsyncDisposable> StartAsync(IPEndPoint address, string directory)
    {
        var endpoints = new NodeEndpoints(address, directory);
        try
        {
            foreach (var service in endpoints.services.GetServices<IHostedService>())
                await service.StartAsync(CancellationToken.None);
            return endpoints;
        }
        catch (Exception e) when (e is IOException or SocketException)
        {
            await endpoints.DisposeAsync();
            throw new SettingException($"--monitor cannot listen at {address}: {e.GetBaseException().Message}");
        }
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => services.DisposeAsync();
}
