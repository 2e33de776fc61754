using System.Globalization;
using Mommie.Runtime.Modules.Plans;

namespace Mommie.Deploying;

/// <summary>An Aspire AppHost: all services as processes of a developer's machine, with new keys at each start.</summary>
internal static class AspireHost
{
    // From version 17 on, an AppHost builds only where the Aspire CLI is installed.
    private const string Sdk = "13.6.5";
    private const string Loopback = "127.0.0.1";
    private const int FirstPort = 7101;

    // Stands in a command line for the AppHost's variable `keys`. No real argument can contain NUL.
    private const string Keys = "\0keys";

    /// <summary>Writes the project, and the texts that the keys are made of.</summary>
    internal static IReadOnlyList<TargetFile> Emit(Estate estate) =>
        [
            new("AppHost.csproj", Project),
            new("AppHost.cs", Code(estate)),
            new(estate.ProgramFile, estate.ProgramText),
            new(DeploymentFile(estate), estate.Deployment.Text),
        ];

    private static string Project =>
        $"""
            <Project Sdk="Aspire.AppHost.Sdk/{Sdk}">
              <PropertyGroup>
                <OutputType>Exe</OutputType>
                <TargetFramework>net11.0</TargetFramework>
                <ImplicitUsings>enable</ImplicitUsings>
                <Nullable>enable</Nullable>
                <!-- The command line of Aspire is not needed here. -->
                <NoWarn>$(NoWarn);ASPIRE010</NoWarn>
              </PropertyGroup>
            </Project>

            """;

    private static string Code(Estate estate)
    {
        var tool = estate.Options.Tool ?? "mommie";
        var services = estate.Services.ToList();
        NodeAddress AddressOf(Member s) => new(Loopback, FirstPort + services.IndexOf(s));
        string PlaceOf(Member s) => AddressOf(s).ToString();
        var nodes = services.Select(s =>
            Node(
                s,
                estate.IsHosted
                    ? estate.HostWords(s, Keys, new(Loopback, Monitoring.HttpPort(estate, s, _ => AddressOf(s))))
                    : estate.Words(s, estate.ProgramFile, Keys, PlaceOf),
                Monitoring.HostPort(estate, s, AddressOf)
            )
        );
        var clients = estate.Clients.Select(c =>
            $"// {string.Join(' ', estate.Words(c, estate.ProgramFile, "KEYS", PlaceOf).Prepend(tool).Select(Quoting.Shell))} --shell\n"
        );
        return $$"""
            // {{estate.Origin}}.
            var builder = DistributedApplication.CreateBuilder(args);

            // Each start has new keys and logs, in a temporary directory of its own.
            var scratch = Directory.CreateTempSubdirectory("mommie-aspire-");
            var keys = Path.Combine(scratch.FullName, "keys");
            Console.WriteLine($"KEYS is {keys}");
            var made = Tool("make-keys", {{Strings(KeyWords(estate))}});

            {{string.Join('\n', nodes)}}

            // To call, in this directory, with KEYS as printed above:
            {{string.Concat(clients)}}builder.Build().Run();

            IResourceBuilder<ExecutableResource> Node(string name, params string[] words) =>
                {{(
                estate.Options.ServiceHost is { } host
                    ? $"builder.AddExecutable(name, {Quoting.Quoted(host)}, builder.AppHostDirectory, words)"
                    : "Tool(name, words)"
            )}}.WaitForCompletion(made);

            IResourceBuilder<ExecutableResource> Tool(string name, params string[] words) =>
                builder.AddExecutable(name, {{Quoting.Quoted(tool)}}, builder.AppHostDirectory, words);

            """;
    }

    private static string Node(Member service, IEnumerable<string> words, int? monitor)
    {
        var check = monitor is null
            ? ""
            : $"\n    .WithHttpEndpoint(targetPort: {monitor}, isProxied: false)\n    .WithHttpHealthCheck(\"{Monitoring.Ready}\")";
        var all = words.Concat(Monitoring.Words(Loopback, monitor)).Concat(Calls(service));
        return $"Node({Quoting.Quoted(service.Label)}, {Strings(all)}){check};";
    }

    // Standard input is nobody's there.
    private static string[] Calls(Member service) => service.IsCalled ? ["--socket", $"{service.Label}.calls"] : [];

    private static string DeploymentFile(Estate estate) => estate.Plan.Deployment + ".deploy";

    private static IEnumerable<string> KeyWords(Estate estate)
    {
        var plan = estate.Plan;
        string[] words = ["keys", estate.ProgramFile, "--deployment", DeploymentFile(estate), "-o", Keys];

        // Each host needs a client as its lane, and the last one is the operator's.
        int SizeOf(PlanRole role) =>
            estate.IsHosted && role.Set == "C"
                ? Math.Max(role.Members.Count, estate.Services.Count + 1)
                : role.Members.Count;
        var members = plan.Roles.Select(r => $"{r.Set}={SizeOf(r).ToString(CultureInfo.InvariantCulture)}");
        var times = plan
            .Timeouts.OrderBy(t => t.Key, StringComparer.Ordinal)
            .Select(t => $"{t.Key}={t.Value.ToString(CultureInfo.InvariantCulture)}us")
            .ToList();
        return
        [
            .. words,
            .. estate.IsHosted ? (string[])["--hosted"] : ["--hosted", "false"],
            "--members",
            string.Join(',', members),
            .. times.Count == 0 ? Array.Empty<string>() : ["--timeout", string.Join(',', times)],
            .. estate.PlanWords,
        ];
    }

    private static string Strings(IEnumerable<string> words) =>
        string.Join(", ", words.Select(w => w == Keys ? "keys" : Quoting.Quoted(w)));
}
