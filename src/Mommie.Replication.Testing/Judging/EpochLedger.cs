using Mommie.Replication.Epochs;
using Mommie.Replication.Hosting;
using Mommie.Replication.Testing.Worlds;

namespace Mommie.Replication.Testing.Judging;

/// <summary>Follows what replicas have flushed about handovers, and checks the invariants of Handover.mommie on that.</summary>
internal sealed class EpochLedger(World world, Epoch first)
{
    private readonly List<Epoch> chosen = [first];
    private readonly Dictionary<string, (long Serial, long Step)> seals = [];
    private readonly Dictionary<(string Epoch, long Step), HashSet<string>> loaded = [];
    private readonly HashSet<Fact> facts = [];
    private readonly Dictionary<string, ReplicaHost> hosts = [];

    /// <summary>Is raised for each fact when it first becomes true at some replica.</summary>
    public event Action<Fact>? Stepped;

    /// <summary>The latest epoch for which its predecessor has been sealed.</summary>
    public Epoch Head => chosen[^1];

    public int Handovers => chosen.Count - 1;

    /// <summary>How many proposed epochs have loaded a state, and were not chosen.</summary>
    public int Abandoned =>
        loaded
            .Keys.Where(load => load.Step > 0)
            .Select(load => load.Epoch)
            .Except(chosen.Select(epoch => epoch.Id))
            .Count();

    /// <summary>The votes that hosts have published, from which a slow host could still make certificates.</summary>
    public List<Certificate> Votes { get; } = [];

    public bool IsChosen(string tag) => chosen.Exists(epoch => epoch.Tag == tag);

    public Epoch? Find(string id) =>
        hosts
            .Values.SelectMany(host => host.Replicas)
            .Select(replica => replica.Epoch)
            .FirstOrDefault(epoch => epoch.Id == id);

    public void Follow(ReplicaHost host) => hosts[host.Name] = host;

    public void Forget(ReplicaHost host)
    {
        Observe();
        hosts.Remove(host.Name);
    }

    /// <summary>Looks at all hosts at once, causes first: a replica shows a step before its host signs it.</summary>
    public void Observe()
    {
        var records = (
            from host in hosts.Values
            from replica in host.Replicas
            select (host.Name, replica.View.Current.Record)
        ).ToList();
        records.ForEach(seen => NoteLoad(seen.Name, seen.Record));
        records.ForEach(seen => NoteSeal(seen.Record));
        records.ForEach(seen => Check(seen.Name, seen.Record));
        foreach (var fact in records.SelectMany(seen => seen.Record.Facts(isStalled: false)).Where(facts.Add))
        {
            world.Log("epoch", $"{fact.Epoch[..6]} {fact.Kind} {fact.Step}");
            Stepped?.Invoke(fact);
        }
    }

    public void NoteVotes(ReplicaHost host) =>
        Votes.AddRange(
            host.Replicas.SelectMany(replica => replica.Facts())
                .Where(vote => !Votes.Contains(vote, ReferenceEqualityComparer.Instance))
                .ToList()
        );

    /// <summary>A caller moves only to the successor that was chosen.</summary>
    public void CheckCaller(string caller, Chain chain)
    {
        if (chosen.ElementAtOrDefault(chain.Head.Number)?.Id != chain.Head.Id)
        {
            Observe();
        }

        if (chosen.ElementAtOrDefault(chain.Head.Number)?.Id != chain.Head.Id)
        {
            world.Report("off-chain", $"{caller} follows the epoch {chain.Head.Tag}, which has not been chosen");
        }
    }

    private void NoteLoad(string host, EpochRecord record)
    {
        if (record.Arrival is { IsLoaded: true, Step: var step })
        {
            (loaded[(record.Own.Id, step)] = loaded.GetValueOrDefault((record.Own.Id, step), [])).Add(host);
        }
    }

    private void NoteSeal(EpochRecord record)
    {
        if (
            record is not { Phase: Phase.Sealed, Departure: { } departure }
            || !seals.TryAdd(record.Own.Id, (record.Serial, departure.Step))
        )
        {
            return;
        }

        var next = departure.Proposal.Epoch;
        chosen.Add(next);
        var holders = loaded.GetValueOrDefault((next.Id, departure.Step), []);
        if (next.Configuration.Seated.FirstOrDefault(member => !holders.Contains(member.Name)) is { } lacking)
        {
            world.Report(
                "continuity",
                $"epoch {record.Own.Number} was sealed before {lacking.Name} had loaded step {departure.Step}"
            );
        }
    }

    private void Check(string host, EpochRecord record)
    {
        if (record.Phase != Phase.Staging && chosen.TrueForAll(epoch => epoch.Id != record.Own.Id))
        {
            world.Report(
                "two-writers",
                $"{host} serves the epoch {record.Own.Tag}, although no earlier epoch was sealed in its favour"
            );
        }

        if (
            seals.TryGetValue(record.Own.Id, out var seal)
            && (record.Serial > seal.Serial || (record.Serial == seal.Serial && !(record.Departure?.Step <= seal.Step)))
        )
        {
            world.Report("two-writers", $"{host} has resumed epoch {record.Own.Number} after its seal");
        }
    }
}
