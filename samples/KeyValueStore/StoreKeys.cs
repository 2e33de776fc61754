using Mommie.Replication;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;

namespace KeyValueStore;

/// <summary>The store's key directory, and its first plan, which is gone once the store has been reconfigured.</summary>
internal sealed record StoreKeys(string Root, Plan? Plan)
{
    private const string Chain = "service.json";

    /// <summary>Whether the keys are for specs/Pbft/Pbft.mommie, which runs without Mommie.Replication.</summary>
    public bool IsTextbook => Plan?.Program == "Pbft";

    public ReplicationProtocol Protocol =>
        Plan?.Program is "RaftService" or "RaftService2" ? ReplicationProtocol.Raft : ReplicationProtocol.Pbft;

    public static int Create(Line line)
    {
        var protocol = line.Protocol ?? ReplicationProtocol.Raft;
        ServiceKeys.Create(line.Keys, protocol, line.Addresses);
        Console.WriteLine($"made keys for {protocol} in {line.Keys}");
        return 0;
    }

    public static bool Exist(string root) => Find(root, "plan.json") is not null || Find(root, Chain) is not null;

    public static StoreKeys Read(Line line)
    {
        var file = Find(line.Keys, "plan.json");
        if (file is null)
        {
            return Exist(line.Keys)
                ? new(line.Keys, null)
                : throw new SettingException($"there are no keys in {line.Keys}: `store keys` makes them");
        }

        var keys = PlanText.TryRead(File.ReadAllBytes(file), out var plan, out var error)
            ? new StoreKeys(line.Keys, plan)
            : throw new SettingException($"{file} is not a plan: {error}");
        return line.Protocol is { } wanted && wanted != keys.Protocol
            ? throw new SettingException(
                $"the keys in {line.Keys} are for {keys.Protocol}. For a new store on {wanted}, name another directory with "
                    + "--keys; to move this one's data, use `mommie reconfigure --protocol`"
            )
            : keys;
    }

    public IReadOnlyList<string> Members(string set) =>
        Plan?.Roles.FirstOrDefault(role => role.Set == set)?.Members ?? [];

    /// <summary>The members of a role whose directories are on this machine.</summary>
    public IReadOnlyList<string> Present(string set) =>
        Members(set).Where(name => Directory.Exists(Path.Combine(Root, name))).ToList() is { Count: > 0 } names
            ? names
            : throw new SettingException($"{Root} holds none of the directories {string.Join(", ", Members(set))}");

    private static string? Find(string root, string file) =>
        Directory.Exists(root)
            ? Directory
                .GetDirectories(root)
                .Prepend(root)
                .Select(d => Path.Combine(d, file))
                .FirstOrDefault(File.Exists)
            : null;
}
