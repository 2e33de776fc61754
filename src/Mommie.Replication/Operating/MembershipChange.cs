using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Network;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Operating;

/// <summary>Applies <c>--add</c>, <c>--replace</c> and <c>--remove</c> to the current epoch. Repeating one changes nothing more.</summary>
/// <param name="root">The key directory.</param>
/// <param name="chain">The service's chain.</param>
/// <param name="members">The current members.</param>
/// <param name="callers">The current credentials, but for the operator's.</param>
internal sealed class MembershipChange(string root, Chain chain, List<Candidate> members, IReadOnlyList<Caller> callers)
{
    private readonly List<Caller> changed = [];

    // Directories are made only after the proof, so that a refused command leaves none behind.
    private readonly List<Action> deferred = [];

    public IReadOnlyList<Candidate> Members => members;

    public List<string> Notes { get; } = [];

    private IEnumerable<Configuration> Configurations =>
        chain.Links.Select(link => link.Epoch).Prepend(chain.First).Select(epoch => epoch.Configuration);

    private string Operator => chain.Head.Configuration.Operator.Name;

    public void Remove(string name)
    {
        if (name == Operator)
            throw Refused($"{name} is the operator", "Give it a new key with --rotate-keys instead.");
        var isReplica = members.RemoveAll(member => member.Name == name) > 0;
        var isCaller = callers.Any(caller => caller.Name == name);
        if (isCaller)
            changed.Add(new(name, null));
        else if (!isReplica && !WasKnown(name))
            throw Refused(
                $"there is no replica or caller {name}",
                $"The replicas are {string.Join(", ", members.Select(m => m.Name))}."
            );
    }

    /// <summary>Takes a card's file, or NAME or NAME=HOST:PORT for a directory on this machine.</summary>
    public void Add(string word, bool replaces)
    {
        if (File.Exists(word))
        {
            Admit(ReadCard(word), replaces);
            return;
        }

        var (name, given) = word.Split('=', 2) is [var left, var right] ? (left, right) : (word, null);
        if (name.IndexOfAny(['.', '/', '\\']) >= 0)
            throw new ChangeRefusedException(
                "MOM8002",
                word,
                "there is no such file",
                "Name the card.json that `mommie card` wrote."
            );
        Cards.Check(name, given);
        var old = members.Find(member => member.Name == name);
        var address = given is null ? (replaces ? old?.Address : null) : NodeAddress.Parse(given)!.ToString();
        if (CallerDirectory.All(root) is [{ Location: var only }] && only == root)
            throw Refused(
                $"{root} is the operator's own directory, so {name} cannot be made in it",
                $"Run `mommie card {name}` on its machine, and pass the card."
            );

        // An interrupted command may have finished, and have left the new member's directory.
        var isInstalled = new HostDirectory(Path.Combine(root, name), name)
            .Slots()
            .Exists(slot => chain.Contains(slot.Proposal?.Epoch ?? chain.First));
        if (isInstalled && old is not null && address == old.Address)
        {
            Notes.Add(
                $"{Path.Combine(root, name)} holds a member, which only gets new keys; to replace it, stop its host and delete that directory"
            );
            return;
        }

        Admit(new(name, null, address, null), replaces);
        deferred.Add(() => Admit(Cards.Join(root, name, address, chain), replaces: true, isNew: true));
    }

    /// <summary>Gives a new key to every credential in the key directory. Hosts renew their own.</summary>
    public void RotateCredentials() =>
        deferred.Add(() =>
        {
            var valid = callers
                .Select(caller => caller.Name)
                .Append(Operator)
                .Except(changed.Select(c => c.Name))
                .Except(members.Select(m => m.Name))
                .ToList();
            var local = CallerDirectory.All(root).FindAll(caller => valid.Contains(caller.Name));
            changed.AddRange(
                local.Select(caller => new Caller(caller.Name, Credential.Renew(caller.Location).Keys[^1].Public))
            );
            if (valid.Except(local.Select(caller => caller.Name)).ToList() is { Count: > 0 } remote)
                Notes.Add(
                    $"the credentials of {string.Join(", ", remote)} are not in {root}, and keep their keys: run `mommie card` where they are, and pass the cards"
                );
        });

    /// <summary>Makes the local directories and keys, and returns the credentials that change.</summary>
    public IReadOnlyList<Caller> Prepare()
    {
        deferred.ForEach(action => action());
        return changed;
    }

    /// <summary>After the handover: brings the local callers' directories up to date, and erases their old keys.</summary>
    public void Complete(Chain longer)
    {
        foreach (var caller in CallerDirectory.All(root).Where(caller => !caller.IsHost))
        {
            caller.Remember(longer);
            Credential.DropOlder(caller.Location, changed.FindLast(c => c.Name == caller.Name)?.Key);
        }
    }

    private static ChangeRefusedException Refused(string reason, string? fix) => new("MOM8001", "", reason, fix);

    private static IdentityCard ReadCard(string path)
    {
        try
        {
            var card = ServiceJson.Load<IdentityCard>(path)!;
            Cards.Check(card.Name, card.Address);
            return card is { CallerKey.Length: 32 } && card.Address is null == card.TlsPin is null
                ? card
                : throw new SettingException($"{path} lacks a key");
        }
        catch (SettingException e)
        {
            throw new ChangeRefusedException("MOM8002", "", e.Message, "Name the card.json that `mommie card` wrote.");
        }
    }

    private bool WasKnown(string name) =>
        Configurations.Any(c => c.Find(name) is not null || c.Callers.Any(caller => caller.Name == name));

    private void Admit(IdentityCard card, bool replaces, bool isNew = false)
    {
        var index = members.FindIndex(member => member.Name == card.Name);
        var isCaller = card.Name == Operator || callers.Any(caller => caller.Name == card.Name);

        // A card's credential is registered with its replica, so a known one means that this card has been added.
        if (
            index >= 0
            && !isNew
            && card.CallerKey is { } key
            && Configurations.SelectMany(c => c.Callers).Any(c => key.AsSpan().SequenceEqual(c.Key))
        )
            return;
        if (replaces && index < 0 && !isCaller && !isNew)
            throw Refused($"there is no replica or caller {card.Name} to replace", "Use --add for a new one.");
        if (!replaces && (card.Address is null ? isCaller && !IsRepeat(card) : index >= 0))
            throw Refused($"{card.Name} exists already", "Use --replace to give it new keys, or choose another name.");
        if (
            card.Address is null
                ? index >= 0
                : (
                    isCaller && index < 0 && !isNew && !changed.Contains(new(card.Name, null))
                    || members.Exists(m => m.Address == card.Address && m.Name != card.Name)
                )
        )
            throw Refused($"the name or the address of {card.Name} is taken", null);

        if (card.CallerKey is not null)
            changed.Add(new(card.Name, card.CallerKey));
        if (card.Address is null)
            return;
        var candidate = new Candidate(card.Name, card.Address, FrontDoor.Standby, card.TlsPin);
        if (index >= 0)
            members[index] = candidate;
        else
            members.Add(candidate);
    }

    private bool IsRepeat(IdentityCard card) =>
        callers.FirstOrDefault(caller => caller.Name == card.Name)?.Key is { } key
        && (
            card.CallerKey?.SequenceEqual(key)
            ?? Credential.Load(Path.Combine(root, card.Name))?.KeyFor(key) is not null
        );
}
