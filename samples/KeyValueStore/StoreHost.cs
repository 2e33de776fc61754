using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Mommie.Runtime.Hosting;
using OpenTelemetry;
using OpenTelemetry.Metrics;

namespace KeyValueStore;

/// <summary>What the hosts of a replica and of the gateway have in common.</summary>
internal static class StoreHost
{
    public static void UseStoreDefaults(this IHostApplicationBuilder builder, Line line)
    {
        builder
            .Logging.ClearProviders()
            .AddSimpleConsole(console => console.SingleLine = true)
            .SetMinimumLevel(LogLevel.Warning)
            // What keeps a host from starting is also thrown, and Program.cs prints it.
            .AddFilter("Microsoft.Extensions.Hosting", LogLevel.None);
        StoreCodec.AddTo(builder.Services);
        if (line.Monitor is { } address)
        {
            builder
                .Services.AddSingleton(_ =>
                    Sdk.CreateMeterProviderBuilder()
                        .AddMeter(MommieMonitoring.MeterName, "System.Runtime")
                        .AddPrometheusExporter()
                        .Build()
                )
                .AddMommieMonitoring(address, app => app.UseOpenTelemetryPrometheusScrapingEndpoint());
        }

        if (line.IsSupervised)
        {
            builder.Services.AddHostedService<StopAtEndOfInput>();
        }
    }

    // Windows has no SIGTERM, so `start` requests an orderly stop by closing a pipe.
    private sealed class StopAtEndOfInput(IHostApplicationLifetime lifetime) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken)
        {
            new Thread(Watch) { IsBackground = true }.Start();
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        private void Watch()
        {
            Console.In.ReadToEnd();
            lifetime.StopApplication();
        }
    }
}
