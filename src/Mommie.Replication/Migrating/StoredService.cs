using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Migrating;

/// <summary>A member's directory, and its part for the latest epoch.</summary>
internal sealed record StoredMember(HostDirectory Host, ServiceDirectory Keys, Proposal? Proposal)
{
    public string Name => Host.Name;
}

/// <summary>The latest epoch of the service in a key directory. Where the replicas' directories differ, the most common version counts.</summary>
/// <param name="Chain">Null if the service has none yet.</param>
/// <param name="Members">The directories that belong to that epoch.</param>
/// <param name="Problems">Why other directories do not, by name.</param>
internal sealed record StoredService(Chain? Chain, List<StoredMember> Members, Dictionary<string, string> Problems)
{
    /// <summary>The epoch's keys; null if no directory has them.</summary>
    public ServiceDirectory? Keys =>
        Commonest(Members, member => Blueprint.TextOf(member.Keys.Plan)).FirstOrDefault()?.Keys;

    /// <summary>The longest chain that the directories prove. Each link is verified, so only the first epoch needs a vote.</summary>
    public static Chain? ChainOf(string root)
    {
        var chains = HostDirectory.All(root).ConvertAll(host => TryLoad(host.Location));
        var first = Commonest([.. chains.OrderBy(chain => chain is null)], chain => chain?.First.Id).FirstOrDefault();
        return chains
            .Concat(CallerDirectory.All(root).Select(caller => TryLoad(caller.Location)))
            .Aggregate(first, (longest, chain) => longest?.Extend(chain?.Links ?? []));
    }

    public static StoredService Read(string root, Chain? chain)
    {
        var (members, problems) = (new List<StoredMember>(), new Dictionary<string, string>());
        foreach (var host in HostDirectory.All(root))
        {
            try
            {
                if (host.Chosen(chain) is { } slot && (slot.Proposal?.Epoch.Number ?? 0) == (chain?.Links.Count ?? 0))
                {
                    members.Add(new(host, ServiceDirectory.Read(slot.Location), slot.Proposal));
                }
                else
                {
                    problems[host.Name] = "it has not joined the latest epoch";
                }
            }
            catch (SettingException e)
            {
                problems[host.Name] = e.Message;
            }
        }

        var own = Commonest(members, member => member.Keys.Plan.Epoch);
        members.Except(own).ToList().ForEach(other => problems[other.Name] = "its directory is another service's");
        return new(chain, own, problems);
    }

    public static List<T> Commonest<T, TKey>(List<T> items, Func<T, TKey> key) =>
        [.. items.GroupBy(key).MaxBy(group => group.Count()) ?? Enumerable.Empty<T>()];

    private static Chain? TryLoad(string directory)
    {
        try
        {
            return Chain.Load(directory);
        }
        catch (SettingException)
        {
            return null;
        }
    }
}
