using Mommie.Replication;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;

namespace KeyValueStore;

/// <summary>The store's key directory.</summary>
internal static class StoreKeys
{
    private const string Chain = "service.json";

    public static int Create(Line line)
    {
        var protocol = line.Protocol ?? ReplicationProtocol.Raft;
        ServiceKeys.Create(line.Keys, protocol, line.Addresses);
        Console.WriteLine($"made keys for {protocol} in {line.Keys}");
        return 0;
    }

    public static bool Exist(string root) => Find(root, "plan.json") is not null || Find(root, Chain) is not null;

    /// <summary>Throws unless the keys exist, and fit the command line.</summary>
    public static void Check(Line line)
    {
        if (!Exist(line.Keys))
        {
            throw new SettingException($"there are no keys in {line.Keys}: `store keys` makes them");
        }

        // The first plan is gone once the store has been reconfigured.
        if (Find(line.Keys, "plan.json") is not { } file)
        {
            return;
        }

        if (!PlanText.TryRead(File.ReadAllBytes(file), out var plan, out var error))
        {
            throw new SettingException($"{file} is not a plan: {error}");
        }

        if (plan.Program == "Pbft")
        {
            throw new SettingException(
                $"the keys in {line.Keys} are for the textbook PBFT: samples/KeyValueStore.Textbook/README.md shows how to run them"
            );
        }

        var protocol = plan.Program.StartsWith("Raft", StringComparison.Ordinal)
            ? ReplicationProtocol.Raft
            : ReplicationProtocol.Pbft;
        if (line.Protocol is { } wanted && wanted != protocol)
        {
            throw new SettingException(
                $"the keys in {line.Keys} are for {protocol}. For a new store on {wanted}, name another directory with "
                    + "--keys; to move this one's data, use `mommie reconfigure --protocol`"
            );
        }
    }

    private static string? Find(string root, string file) =>
        Directory.Exists(root)
            ? Directory
                .GetDirectories(root)
                .Prepend(root)
                .Select(d => Path.Combine(d, file))
                .FirstOrDefault(File.Exists)
            : null;
}
