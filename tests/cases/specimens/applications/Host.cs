// `MACHINE KEYS` hosts the replicas in KEYS, and answers each line of its input with one line.
// Each folder beside this file supplies Command, Result and App.
global using System;
global using System.Collections.Generic;
global using System.IO;
global using System.Linq;
global using Microsoft.Extensions.DependencyInjection;
using System.Collections.Concurrent;
using System.Text;
using System.Threading.Tasks;
using Acme;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Mommie.Replication;
using Mommie.Runtime.Hosting;

NodeService.ExitOnFailedStart();
Console.InputEncoding = Console.OutputEncoding = new UTF8Encoding(false);
var options = new ReplicationOptions { Keys = args[1], Timeout = TimeSpan.FromMinutes(10) };
var builder = Host.CreateEmptyApplicationBuilder(null);
builder.Logging.AddConsole(c => c.LogToStandardErrorThreshold = LogLevel.Trace).SetMinimumLevel(LogLevel.Warning);
App.Add(builder.Services, args[0], options);
builder.Services.AddReplicatedClient<Command, Result>(options);
var host = builder.Build();
await host.StartAsync();
var client = host.Services.GetRequiredService<ReplicatedClient<Command, Result>>();
while (await Task.Run(Console.ReadLine) is { } line)
    Console.WriteLine(line == "sum" ? await SumOfAll() : await Call(line));

async Task<string> Call(string line)
{
    try
    {
        return App.Show(await client.InvokeAsync(App.Parse(line.Split(' '))));
    }
    catch (CommandRejectedException e)
    {
        return e.GetType().Name;
    }
}

// The answer to `sum`, once every replica has given it. One that catches up by a snapshot skips calls, so this asks again.
async Task<string> SumOfAll()
{
    var replicas = ServiceKeys.ReplicasIn(options.Keys).Count;
    while (true)
    {
        var answer = await Call("sum");
        for (var look = 0; look < 50; look++, await Task.Delay(20))
            if (Witness.Answers.Values.Count(other => other == answer) >= replicas)
                return answer;
    }
}

/// <summary>What each state machine of this process last answered to `sum`.</summary>
public static class Witness
{
    public static ConcurrentDictionary<object, string> Answers { get; } = new();

    public static string Saw(object machine, string answer) => Answers[machine] = answer;
}
