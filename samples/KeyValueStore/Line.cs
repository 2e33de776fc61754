using System.Net;
using Mommie.Replication;
using Mommie.Runtime.Nodes;

namespace KeyValueStore;

/// <summary>A command line; <see cref="Usage"/> explains the options.</summary>
/// <param name="Words">The command and its arguments.</param>
internal sealed record Line(string[] Words)
{
    public const string Usage = """
        store start          all replicas and a gateway on this machine; makes keys if there are none
        store keys           makes keys
        store replica NAME   one replica
        store gateway        the gateway: HTTP for callers, a session client for the replicas
        store put KEY VALUE  stores a value
        store get KEY        shows it

        --keys DIR                 the keys, and the data beside them [keys]
        --http URL                 where the gateway listens [http://127.0.0.1:8080]
        --protocol raft|pbft       the protocol of new keys [raft]
        --addresses HOST:PORT,..   the replicas' addresses in new keys, or only the first [127.0.0.1:7101]
        --clients NAME,..          the gateway's credential [c1]
        --monitor IP:PORT          serves /health/live, /health/ready and /metrics; `start` uses a port per process [off]

        On any address but loopback, the gateway and its callers need the same environment variable TOKEN.
        """;

    /// <summary>The option by which <c>start</c> tells its processes to stop when their standard input ends.</summary>
    public const string SupervisedOption = "--supervised";

    public string Keys { get; init; } = "keys";

    public string Http { get; init; } = "http://127.0.0.1:8080";

    // It is not an option, since other users can read a process's arguments.
    public string? Token { get; } = Environment.GetEnvironmentVariable("TOKEN");

    public ReplicationProtocol? Protocol { get; init; }

    public string[] Addresses { get; init; } = [];

    public string[] Clients { get; init; } = [];

    public IPEndPoint? Monitor { get; init; }

    public bool IsSupervised { get; init; }

    public static Line Read(string[] args) => Read(new([]), args);

    private static Line Read(Line line, string[] args) =>
        args switch
        {
            [] => line,
            ["--keys", var keys, .. var rest] => Read(line with { Keys = keys }, rest),
            ["--http", var http, .. var rest] => Read(line with { Http = http.TrimEnd('/') }, rest),
            ["--protocol", "raft", .. var rest] => Read(line with { Protocol = ReplicationProtocol.Raft }, rest),
            ["--protocol", "pbft", .. var rest] => Read(line with { Protocol = ReplicationProtocol.Pbft }, rest),
            ["--addresses", var list, .. var rest] => Read(line with { Addresses = list.Split(',') }, rest),
            ["--clients", var list, .. var rest] => Read(line with { Clients = list.Split(',') }, rest),
            ["--monitor", var text, .. var rest] when IPEndPoint.TryParse(text, out var address) && address.Port > 0 =>
                Read(line with { Monitor = address }, rest),
            [SupervisedOption, .. var rest] => Read(line with { IsSupervised = true }, rest),
            // Everything after it is a word, so that a value may begin with it.
            ["--", .. var rest] => line with { Words = [.. line.Words, .. rest] },
            [['-', '-', ..], ..] => throw new SettingException(Usage),
            [var word, .. var rest] => Read(line with { Words = [.. line.Words, word] }, rest),
        };
}
