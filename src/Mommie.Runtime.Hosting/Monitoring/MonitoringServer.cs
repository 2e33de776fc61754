using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Diagnostics.HealthChecks;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace Mommie.Runtime.Hosting.Monitoring;

/// <summary>Kestrel on a port of its own, without a web host: the process keeps its signals, configuration and routes.</summary>
internal sealed class MonitoringServer : IHostedService, IHttpApplication<HttpContext>, IDisposable
{
    public const string LivePath = "/health/live";
    public const string ReadyPath = "/health/ready";

    // Scrapers must not use up the file descriptors of the node.
    private const int MostConnections = 64;

    // Idle connections must not keep probes out for as long as it takes an orchestrator to restart the node.
    private static readonly TimeSpan IdleTime = TimeSpan.FromSeconds(2);

    private readonly IServiceProvider services;
    private readonly KestrelServer kestrel;
    private readonly RequestDelegate pipeline;

    public MonitoringServer(IServiceProvider services, IPEndPoint address, Action<IApplicationBuilder>? configure)
    {
        this.services = services;
        var app = new ApplicationBuilder(services);
        app.UseHealthChecks(LivePath, ChecksTagged(MommieMonitoring.LiveTag));
        app.UseHealthChecks(ReadyPath, ChecksTagged(MommieMonitoring.ReadyTag));
        configure?.Invoke(app);
        pipeline = app.Build();
        var options = new KestrelServerOptions { AddServerHeader = false, ApplicationServices = services };
        options.Limits.MaxConcurrentConnections = MostConnections;
        options.Limits.KeepAliveTimeout = IdleTime;
        options.Limits.RequestHeadersTimeout = IdleTime;
        options.Listen(address);
        var transport = new SocketTransportFactory(
            Options.Create(new SocketTransportOptions()),
            NullLoggerFactory.Instance
        );
        kestrel = new(Options.Create(options), transport, NullLoggerFactory.Instance);
    }

    /// <inheritdoc/>
    public Task StartAsync(CancellationToken cancellationToken) => kestrel.StartAsync(this, cancellationToken);

    /// <summary>Aborts open requests: a scraper must not delay the shutdown.</summary>
    public Task StopAsync(CancellationToken cancellationToken) => kestrel.StopAsync(new(canceled: true));

    /// <inheritdoc/>
    public HttpContext CreateContext(IFeatureCollection contextFeatures) =>
        new DefaultHttpContext(contextFeatures) { RequestServices = services };

    /// <inheritdoc/>
    public Task ProcessRequestAsync(HttpContext context) => pipeline(context);

    /// <inheritdoc/>
    public void DisposeContext(HttpContext context, Exception? exception) { }

    /// <inheritdoc/>
    public void Dispose() => kestrel.Dispose();

    private static HealthCheckOptions ChecksTagged(string tag) =>
        new() { Predicate = check => check.Tags.Contains(tag), ResponseWriter = WriteAsync };

    // Only this library's descriptions are shown: those of other checks may hold exception messages.
    private static Task WriteAsync(HttpContext context, HealthReport report)
    {
        var reasons = report
            .Entries.Where(entry => entry.Key.StartsWith(MommieMonitoring.CheckPrefix, StringComparison.Ordinal))
            .Select(entry => entry.Value.Description)
            .OfType<string>();
        context.Response.ContentType = "text/plain; charset=utf-8";
        return context.Response.WriteAsync(string.Join('\n', reasons.Prepend(report.Status.ToString())) + "\n");
    }
}
