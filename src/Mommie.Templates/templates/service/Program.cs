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
var app = builder.Build().RequireToken(config["token"]);
var client = app.Services.GetRequiredService<ReplicatedClient<Command, Answer>>();
app.MapMethods("/{**key}", ["GET", "PUT"], ServeAsync);
app.Run();

async Task<IResult> ServeAsync(HttpRequest request, CancellationToken aborted)
{
    try
    {
        var (key, value) = await KeyValueRequest.ReadAsync(request, aborted);
        var answer = value is null
            ? await client.QueryAsync(new Get(key), aborted)
            : await client.InvokeAsync(new Put(key, value), aborted);
        return Results.Ok(answer);
    }
    catch (Exception e) when (e is BadHttpRequestException or CallRefusedException or CommandRejectedException)
    {
        return Results.Problem(e.Message, statusCode: StatusCodes.Status400BadRequest);
    }
    catch (Exception e) when (e is CommandFailedException or OutcomeUnknownException or ServiceClosedException)
    {
        return Results.Problem(e.Message, statusCode: e is CommandFailedException ? 500 : 503);
    }
}
