using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Operating;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;

namespace Mommie.Replication.Migrating;

/// <summary>The keys that may appoint an epoch's successor: an operator's, and those of members.</summary>
internal sealed record Authority(Chain Chain, SigningKey Operator, IReadOnlyDictionary<string, SigningKey> Members)
{
    /// <summary>Founds a chain for a service that has none. No caller knows it yet, so its keys are needed only for the next link.</summary>
    public static Authority Found(ServiceDirectory keys, int maxByzantine)
    {
        var (own, signers) = (
            new SigningKey(SigningKey.NewSeed()),
            keys.Replicas.ToDictionary(name => name, _ => new SigningKey(SigningKey.NewSeed()))
        );
        Member[] members =
        [
            .. keys.Replicas.Select(name => new Member(
                name,
                keys.Addresses.GetValueOrDefault(name, ""),
                signers[name].Public,
                null,
                []
            )),
        ];
        var first = Configuration.First(keys.Plan, maxByzantine, members, new(keys.Operator, own.Public), []);
        return new(new(Epoch.Sign(first, own), []), own, signers);
    }

    /// <summary>The chain with one more epoch; null if too few members' keys are at hand.</summary>
    public Chain? Seal(Epoch successor, long step, string root)
    {
        var fact = new Fact(FactKind.Sealed, Chain.Head.Id, successor.Id, step, root);
        var votes = Members.Select(member => new Vote(member.Key, member.Value.Sign(Purpose.Fact, fact.Encode())));
        var links = Certificate
            .Collect([new(fact, [.. votes])], Chain.Head, _ => true)
            .Select(seal => new ChainLink(successor, seal));
        return Chain.Extend(links) is var longer && longer != Chain ? longer : null;
    }
}

/// <summary>
/// Writes the directories of the epoch that starts from a converted state. It is the next link of the service's chain, as after a
/// handover, so credentials and cards on other machines stay valid.
/// </summary>
/// <param name="root">The key directory.</param>
/// <param name="target">Where the new directories go.</param>
/// <param name="state">The converted state.</param>
internal sealed class Successor(string root, string target, Converted state)
{
    /// <param name="authority">Signs the epoch.</param>
    /// <param name="next">The epoch. It lists every credential, since a host admits callers before it has loaded the state.</param>
    /// <param name="serial">Its serial number.</param>
    /// <param name="newCallers">The callers that need their first credential. An operator among them gets that key.</param>
    /// <returns>The chain; null if the old epoch cannot be sealed.</returns>
    public Chain? Write(Authority authority, NextEpoch next, long serial, IReadOnlyList<string> newCallers)
    {
        var plan = next.Plan with
        {
            Epoch = "",
            ServiceFormat = state.Outcome.NewFormat,
            Backup = state.Outcome.Hash,
            Revision = null,
        };
        plan = plan with { DeploymentHash = PlanText.HashOf(plan) };
        var cards = next.Members.Select(member => member.IsAbsent ? null : PrepareHost(plan, member)).ToArray();
        var dealt = newCallers.Select(name => new Caller(name, NewCredential(name))).ToList();
        next = next with
        {
            Callers = [.. next.Callers, .. dealt.Where(caller => next.Operators.All(one => one.Name != caller.Name))],
            Operators = [.. next.Operators.Select(one => dealt.Find(caller => caller.Name == one.Name) ?? one)],
        };
        var proposal = next.Propose(
            authority.Chain.Head,
            plan,
            cards,
            serial,
            new Dictionary<string, string>(),
            authority.Operator
        );
        if (authority.Seal(proposal.Epoch, 1, state.Outcome.Hash) is not { } chain)
        {
            return null;
        }

        CopyCallers(chain);
        Array.ForEach(Directory.GetDirectories(target), chain.Save);
        foreach (var member in next.Members.Where(member => !member.IsAbsent))
        {
            var host = new HostDirectory(Path.Combine(target, member.Name), member.Name);
            BackupFile.Copy(state.Files.Backup, Path.Combine(host.Install(proposal)!.Location, BackupFile.Name));
            TypeFile.In(host.Location).Write(TypeFile.Beside(state.Files.Backup).Read());
            host.MakeCurrent(proposal.Epoch);
        }

        return chain;
    }

    private Card PrepareHost(Plan plan, Candidate member)
    {
        var host = new HostDirectory(Path.Combine(target, member.Name), member.Name);
        var card = host.SaveCard(CardSecrets.Create(plan, member.Name, member.Lanes));
        host.SaveAddress(member.Address);
        return card with { CallerKey = NewCredential(member.Name) };
    }

    private byte[] NewCredential(string name)
    {
        KeyDirectories.CreateDurably(Path.GetFullPath(Path.Combine(target, name)));
        return Credential.LoadOrCreate(Path.Combine(target, name), name).Keys[^1].Public;
    }

    // A caller keeps its credential, and loses the keys and the log of the protocol's client that it once was.
    private void CopyCallers(Chain chain)
    {
        var hosts = HostDirectory.All(root).ConvertAll(host => host.Location);
        foreach (var old in Directory.GetDirectories(root).Except(hosts))
        {
            var copy = Path.Combine(target, Path.GetFileName(old));
            if (
                !Directory.Exists(copy)
                && Credential.NameIn(old) is not null
                && (Chain.Load(old) ?? chain).First.Id == chain.First.Id
            )
            {
                KeyDirectories.CreateDurably(Path.GetFullPath(copy));
                Credential.Copy(old, copy);
                foreach (
                    var file in Array.FindAll([IdentityCard.FileName, CallerDirectory.RevokedFile], file =>
                        File.Exists(Path.Combine(old, file))
                    )
                )
                {
                    File.Copy(Path.Combine(old, file), Path.Combine(copy, file));
                }
            }
        }
    }
}
