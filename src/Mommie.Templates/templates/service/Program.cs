using Service1;

NodeService.ExitOnFailedStart();
var builder = WebApplication.CreateBuilder(args);
var config = builder.Configuration;
var options = new ReplicationOptions { Keys = config["keys"] ?? "keys", Replica = config["replica"] };
options = options with { Listen = config["listen"] };
if (args is ["keys", var protocol, .. var addresses])
{
    ServiceKeys.Create(options.Keys, Enum.Parse<ReplicationProtocol>(protocol, ignoreCase: true), addresses);
    return;
}
if (options.Replica is null && !Directory.Exists(options.Keys))
    ServiceKeys.Create(options.Keys, ReplicationProtocol.Raft);

builder.Logging.AddFilter("Microsoft.AspNetCore", LogLevel.Warning).AddFilter("Mommie", LogLevel.Warning);
builder.Services.AddReplica<KeyValueStore, Command, Answer>(options).AddReplicatedClient<Command, Answer>(options);
if (config["monitor"] is { } monitor)
    builder
        .Services.AddMommieMonitoring(IPEndPoint.Parse(monitor), m => m.UseOpenTelemetryPrometheusScrapingEndpoint())
        .AddSingleton(Sdk.CreateMeterProviderBuilder().AddMeter("Mommie.*").AddPrometheusExporter().Build());
var app = builder.Build();
var client = app.Services.GetRequiredService<ReplicatedClient<Command, Answer>>();
app.MapGet("/{key}", (HttpRequest request) => InvokeAsync(request, path => new Get(path[^1])));
app.MapPut("/{key}/{value}", (HttpRequest request) => InvokeAsync(request, path => new Put(path[^2], path[^1])));
app.Run();

async Task<IResult> InvokeAsync(HttpRequest request, Func<string[], Command> commandOf)
{
    // Route values are decoded except for %2F, so the keys a/b and a%2Fb would be one.
    var target = request.HttpContext.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
    var path = Array.ConvertAll(target.Split('?')[0].TrimEnd('/').Split('/'), Uri.UnescapeDataString);
    try
    {
        var (command, aborted) = (commandOf(path), request.HttpContext.RequestAborted);
        var call = command is Get ? client.QueryAsync(command, aborted) : client.InvokeAsync(command, aborted);
        return Results.Ok(await call);
    }
    catch (Exception e) when (e is CallRefusedException or CommandRejectedException)
    {
        return Results.Problem(e.Message, statusCode: StatusCodes.Status400BadRequest);
    }
    catch (Exception e) when (e is CommandFailedException or OutcomeUnknownException or ServiceClosedException)
    {
        return Results.Problem(e.Message, statusCode: e is CommandFailedException ? 500 : 503);
    }
}
