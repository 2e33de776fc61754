using System.Net;
using System.Text;
using System.Text.Unicode;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Mommie.Replication;
using Mommie.Runtime.Hosting;
using Service1;

namespace KeyValueStore;

/// <summary>Translates HTTP requests into commands.</summary>
internal sealed class Gateway(ReplicatedClient<Command, Lookup> client, string? token)
{
    private const int MaxKeyBytes = 4 << 10;
    private const int MaxValueBytes = 1 << 20;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);
    private static readonly Response NotText = Say(
        StatusCodes.Status400BadRequest,
        "keys and values must be UTF-8 text"
    );
    private static readonly Response TooLarge = Say(
        StatusCodes.Status413PayloadTooLarge,
        $"a key may have at most {MaxKeyBytes} bytes, and a value at most {MaxValueBytes}"
    );

    private static readonly Response Unauthorized = Say(
        StatusCodes.Status401Unauthorized,
        "send the header 'Authorization: Bearer TOKEN', with the gateway's environment variable TOKEN"
    );

    private static readonly Response Stored = Say(StatusCodes.Status200OK, "stored");

    public static async Task<int> RunAsync(Line line)
    {
        StoreKeys.Check(line);
        var builder = WebApplication.CreateSlimBuilder();
        builder.UseStoreDefaults(line);

        // No handler blocks, so none needs a hand-over to another thread.
        builder.WebHost.UseSockets(sockets => sockets.UnsafePreferInlineScheduling = true);

        // Each byte of a key may be escaped as three.
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Limits.MaxRequestLineSize = 4 * MaxKeyBytes);

        // While this category is on at any level, every request starts an Activity.
        builder.Logging.AddFilter("Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.None);
        builder.Services.AddReplicatedClient<Command, Lookup>(
            new ReplicationOptions
            {
                Keys = line.Keys,
                Clients = line.Clients,
                Timeout = Timeout,
            }
        );
        await using var app = builder.Build();
        var client = app.Services.GetRequiredService<ReplicatedClient<Command, Lookup>>();
        var gateway = new Gateway(client, line.Token);

        app.Urls.Add(line.Http);
        app.Run(gateway.ServeAsync);
        await app.StartAsync();
        if (await gateway.AwaitServiceAsync(app.Lifetime.ApplicationStopping))
        {
            Console.WriteLine(
                $"{app.Urls.Single()} answers, by calling the replicas as {string.Join(", ", client.Clients)}"
            );
        }

        await app.WaitForShutdownAsync();
        return Environment.ExitCode;
    }

    // Route values are decoded except for %2F, so the keys a/b and a%2Fb would be one. The raw target is decoded once instead.
    private static byte[] KeyOf(HttpRequest request)
    {
        var target = request.HttpContext.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        var path = target.StartsWith('/') ? target.Split('?')[0] : new Uri(target).AbsolutePath;
        var escaped = Encoding.UTF8.GetBytes(path[1..].Replace("+", "%2B", StringComparison.Ordinal));
        return WebUtility.UrlDecodeToBytes(escaped, 0, escaped.Length);
    }

    private static Response? Validate(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value) =>
        key.Length > MaxKeyBytes || value.Length > MaxValueBytes ? TooLarge
        : !Utf8.IsValid(key) || !Utf8.IsValid(value) ? NotText
        : key.IsEmpty ? Say(StatusCodes.Status400BadRequest, "put the key in the URL's path, as in /colour")
        : key.Contains((byte)0) || value.Contains((byte)0)
            ? Say(StatusCodes.Status400BadRequest, "keys and values must not contain a NUL character")
        : null;

    // Ignoring these headers would overwrite a value that the caller meant to keep (RFC 9110, 13.1 and 14.5).
    private static Response? Unsupported(IHeaderDictionary headers) =>
        headers.ContentRange.Count > 0 ? Say(StatusCodes.Status400BadRequest, "a PUT stores a whole value, not a range")
        : headers.IfMatch.Count + headers.IfNoneMatch.Count + headers.IfUnmodifiedSince.Count > 0
            ? Say(StatusCodes.Status501NotImplemented, "conditional writes are not supported; nothing was stored")
        : null;

    private static Response Say(int status, string sentence) => new(status, Encoding.UTF8.GetBytes(sentence + "\n"));

    // False if the host stops first, or the service will never answer.
    private async Task<bool> AwaitServiceAsync(CancellationToken stopping)
    {
        while (!stopping.IsCancellationRequested)
        {
            try
            {
                await client.QueryAsync(new(""), stopping);
                return true;
            }
            catch (Exception e) when (e is OutcomeUnknownException or OperationCanceledException)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(100), CancellationToken.None);
            }
            catch (Exception e) when (e is ServiceClosedException or CallRefusedException)
            {
                Console.WriteLine(e.Message);
                break;
            }
        }

        return false;
    }

    private async Task ServeAsync(HttpContext context)
    {
        var (request, response) = (context.Request, context.Response);
        var isPut = HttpMethods.IsPut(request.Method);
        if (!isPut && !HttpMethods.IsGet(request.Method))
        {
            response.StatusCode = StatusCodes.Status405MethodNotAllowed;
            response.Headers.Allow = "GET, PUT";
            return;
        }

        var (status, body) = (Access.Allows(context, token) ? null : Unauthorized)
            ?? (isPut ? Unsupported(request.Headers) : null)
            ?? await AnswerAsync(KeyOf(request), isPut ? await BodyOfAsync(request) : null);
        response.StatusCode = status;
        response.ContentType = "text/plain; charset=utf-8";
        response.ContentLength = body.Length;
        await response.BodyWriter.WriteAsync(body);
    }

    private static async ValueTask<byte[]> BodyOfAsync(HttpRequest request)
    {
        var body = new byte[Math.Min(request.ContentLength ?? long.MaxValue, MaxValueBytes + 1)];
        var length = await request.Body.ReadAtLeastAsync(body, body.Length, throwOnEndOfStream: false);
        return length == body.Length ? body : body[..length];
    }

    private async Task<Response> AnswerAsync(byte[] key, byte[]? value)
    {
        if (Validate(key, value) is { } refusal)
        {
            return refusal;
        }

        try
        {
            var command = new Command(Encoding.UTF8.GetString(key), value);
            var found = await (value is null ? client.QueryAsync(command) : client.InvokeAsync(command));
            return value is not null ? Stored
                : found.Value is null ? Say(StatusCodes.Status404NotFound, "there is nothing under this key")
                : new(StatusCodes.Status200OK, found.Value);
        }
        catch (CommandRejectedException e)
        {
            return Say(StatusCodes.Status413PayloadTooLarge, e.Message);
        }
        catch (ServiceClosedException e)
        {
            return Say(StatusCodes.Status410Gone, e.Message);
        }
        catch (CallRefusedException e)
        {
            return Say(StatusCodes.Status503ServiceUnavailable, e.Message);
        }
        catch (OutcomeUnknownException)
        {
            return Say(
                StatusCodes.Status503ServiceUnavailable,
                $"too few replicas answered within {Timeout.TotalSeconds:0} s: {await client.CountConnectedAsync()} of {client.ReplicaCount} are "
                    + $"connected{(value is null ? "" : ". The value may still be stored")}"
            );
        }
    }

    private sealed record Response(int Status, byte[] Body);
}
