using System.Globalization;
using Mommie.Peers;
using Mommie.Replication;

switch (args)
{
    case ["keys", var directory, var port]:
        ServiceKeys.CreateUnencrypted(directory, ReplicationProtocol.Raft, $"127.0.0.1:{port}");
        return 0;
    case ["mommie", var directory, var replica]:
        await Driver.ServeAsync(await MommieNode.StartAsync(directory, replica));
        return 0;
    case ["dotnext", var directory, var index, var port, var log]:
        await Driver.ServeAsync(await DotNextNode.StartAsync(directory, Number(index), Number(port), Number(log)));
        return 0;
    default:
        await Console.Error.WriteLineAsync("scripts/benchmarks/bench-dotnext.py starts this program");
        return 2;
}

static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
