using System.Net.Sockets;
using KeyValueStore;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Nodes;

try
{
    var line = Line.Read(args);
    return line.Words switch
    {
        ["start"] => await Cluster.RunAsync(line),
        ["keys"] => StoreKeys.Create(line),
        ["replica", var name] => await Replica.RunAsync(line, name),
        ["gateway"] => await Gateway.RunAsync(line),
        ["put", var key, var value] => await Caller.PutAsync(line, key, value),
        ["get", var key] => await Caller.GetAsync(line, key),
        _ => throw new SettingException(Line.Usage),
    };
}
catch (Exception e)
    when (e is SettingException or SocketException or IOException or LogException or HttpRequestException)
{
    Console.Error.WriteLine(e.Message);
    return 2;
}
