using System.Text;
using Mommie.Replication.Testing.Judging;
using Mommie.Replication.Testing.Scenarios;
using Mommie.Runtime.Modules.Platform;
using Xunit;

namespace Mommie.Replication.Tests.Simulating;

/// <summary>Runs one situation at a simulated <see cref="TestMachine"/> service with default settings. The judge checks its calls too.</summary>
internal static class Script
{
    public static void Run(ReplicationProtocol protocol, Func<Cluster, Task> script, Troubles troubles = Troubles.None)
    {
        var setting = SimulatedService.Setting with
        {
            Protocol = protocol,
            Possible = Troubles.None,
            Certain = troubles,
        };
        var output = TestContext.Current.TestOutputHelper!;
        async Task LoggedAsync(Cluster cluster)
        {
            try
            {
                await script(cluster);
            }
            finally
            {
                output.WriteLine(string.Join('\n', cluster.World.Lines.TakeLast(80)));
            }
        }

        var run = Scenario.Run(setting, 1, LoggedAsync, TestContext.Current.CancellationToken);
        Assert.True(run.Violations.Count == 0, run.Describe());
    }

    public static Task SecondsAsync(double seconds) => Clock.DelayAsync(TimeSpan.FromSeconds(seconds));

    /// <summary>The result, or the name of the exception.</summary>
    public static async Task<string> SendAsync(
        this SimulatedCaller caller,
        string verb,
        string key = "",
        string value = "",
        int milliseconds = 0
    ) =>
        TextOf(
            await caller.CallAsync(
                (Codec.Json<TestCommand>().Encode(new(verb, key, value)), IsQuery: false),
                milliseconds
            )
        );

    public static Task<Operation> QueryAsync(this SimulatedCaller caller, string key, int milliseconds = 0) =>
        caller.CallAsync((Codec.Json<TestCommand>().Encode(new("get", key)), IsQuery: true), milliseconds);

    public static string TextOf(Operation call) =>
        call.Result is { } result ? Encoding.UTF8.GetString(result.Payload.Span).Trim('"') : call.Error!.GetType().Name;

    public static SimulatedHost Leader(this Cluster cluster) =>
        cluster.Members.Single(host => host.Host?.Leader == host.Name);

    public static bool HasLogged(this Cluster cluster, string text) =>
        cluster.World.Lines.Exists(line => line.Contains(text, StringComparison.Ordinal));

    /// <summary>A caller in a host's process, which prefers that host.</summary>
    public static SimulatedCaller CallerAt(this Cluster cluster, SimulatedHost host, double timeoutSeconds = 10) =>
        new(cluster, host.Process!, host.Name, TimeSpan.FromSeconds(timeoutSeconds));
}
