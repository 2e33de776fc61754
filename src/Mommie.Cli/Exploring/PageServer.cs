using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Mommie.Cli.Rendering;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Exploring;

/// <summary>
/// The HTTP side of <c>explore --serve</c>: one address, where GET gives the page and POST takes its requests. Kestrel runs without a
/// web host, so no environment variable or settings file can add an endpoint, and the process keeps its signals.
/// </summary>
internal sealed class PageServer : IHttpApplication<HttpContext>, IDisposable
{
    private const int MostRequestBytes = 64 * 1024;

    private readonly PageAccess access = new();
    private readonly KestrelServer kestrel;
    private readonly Func<PageRequest, PageUpdate> answer;
    private readonly Action<Exception> reportFailure;

    internal PageServer(Func<PageRequest, PageUpdate> answer, Action<Exception> reportFailure)
    {
        this.answer = answer;
        this.reportFailure = reportFailure;
        var options = new KestrelServerOptions { AddServerHeader = false };
        options.Limits.MaxRequestBodySize = MostRequestBytes;
        options.Listen(IPAddress.Loopback, 0);
        var transport = new SocketTransportFactory(
            new OptionsWrapper<SocketTransportOptions>(new()),
            NullLoggerFactory.Instance
        );
        kestrel = new(new OptionsWrapper<KestrelServerOptions>(options), transport, NullLoggerFactory.Instance);
    }

    /// <summary>Listens on a free port, and returns the address with its token.</summary>
    internal string Start()
    {
        try
        {
            kestrel.StartAsync(this, CancellationToken.None).GetAwaiter().GetResult();
        }
        catch (Exception e) when (e is IOException or SocketException)
        {
            throw new InputException(
                "MOM4031",
                "",
                $"cannot listen on 127.0.0.1: {Files.Reason(e)}",
                "Leave out --serve to explore in the terminal."
            );
        }

        var bound = kestrel.Features.GetRequiredFeature<IServerAddressesFeature>().Addresses.Single();
        return access.AddressAt(new Uri(bound).Port);
    }

    /// <inheritdoc/>
    public HttpContext CreateContext(IFeatureCollection contextFeatures) => new DefaultHttpContext(contextFeatures);

    /// <inheritdoc/>
    public Task ProcessRequestAsync(HttpContext context)
    {
        var (request, response) = (context.Request, context.Response);
        response.Headers.CacheControl = "no-store";
        response.Headers.XContentTypeOptions = "nosniff";
        response.Headers.ContentSecurityPolicy = ExplorePage.Policy;
        response.Headers["Referrer-Policy"] = "same-origin";
        if (access.Refusal(context) is { } reason)
            return Refuse(response, StatusCodes.Status403Forbidden, reason);
        switch (request.Method, request.Path.Value)
        {
            case ("GET", "/"):
                response.ContentType = "text/html; charset=utf-8";
                return response.WriteAsync(ExplorePage.Html);
            case ("POST", "/"):
                return Answer(request, response);
            default:
                return Refuse(response, StatusCodes.Status404NotFound, "there is only the page");
        }
    }

    /// <inheritdoc/>
    public void DisposeContext(HttpContext context, Exception? exception) { }

    /// <summary>Stops listening, and aborts open requests.</summary>
    public void Dispose() => kestrel.Dispose();

    private async Task Answer(HttpRequest request, HttpResponse response)
    {
        if (await Read(request).ConfigureAwait(false) is not { } asked)
        {
            await Refuse(response, StatusCodes.Status400BadRequest, "the request is malformed or too long")
                .ConfigureAwait(false);
            return;
        }

        PageUpdate update;
        try
        {
            update = answer(asked);
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            reportFailure(failure);
            await Write(response, StatusCodes.Status500InternalServerError, "MOM9001: internal error; see the terminal")
                .ConfigureAwait(false);
            return;
        }

        await response.WriteAsJsonAsync(update, PageJson.Default.PageUpdate).ConfigureAwait(false);
    }

    private static async Task<PageRequest?> Read(HttpRequest request)
    {
        try
        {
            return await JsonSerializer
                .DeserializeAsync(request.Body, PageJson.Default.PageRequest)
                .ConfigureAwait(false);
        }
        catch (Exception e) when (e is JsonException or IOException)
        {
            return null;
        }
    }

    private static Task Refuse(HttpResponse response, int status, string reason) =>
        Write(response, status, $"MOM4031: {reason}\n  fix: Open the address that `mommie explore --serve` printed.");

    private static Task Write(HttpResponse response, int status, string error)
    {
        response.StatusCode = status;
        response.ContentType = "text/plain; charset=utf-8";
        return response.WriteAsync($"error {error}\n");
    }
}
