using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Network;
using Mommie.Runtime.Modules.Plans;

namespace Mommie.Replication.Operating;

/// <summary>Applies a request to the members and credentials of the current epoch. Repeating one changes nothing more.</summary>
/// <param name="root">The key directory.</param>
/// <param name="self">The operator who asks.</param>
/// <param name="chain">The service's chain.</param>
/// <param name="members">The current members.</param>
/// <param name="known">The current credentials.</param>
internal sealed class MembershipChange(
    string root,
    string self,
    Chain chain,
    List<Candidate> members,
    HandoverProgress known
)
{
    private readonly List<Caller> changed = [];
    private readonly List<Caller> operators = [.. chain.Head.Configuration.Operators];

    // The plain callers among them that were named in the request.
    private readonly HashSet<string> named = [];

    private readonly HashSet<string> removed = [];

    // Directories are made only after the proof, so that a refused command leaves none behind.
    private readonly List<Action> deferred = [];

    public IReadOnlyList<Candidate> Members => members;

    public IReadOnlyList<Caller> Operators => operators;

    public List<string> Notes { get; } = [];

    /// <summary>Whether the request concerns a replica or an operator.</summary>
    public bool NeedsHandover { get; private set; }

    /// <summary>The changes that an ordered command can make. Revocations are known at once, and new keys after <see cref="Prepare"/>.</summary>
    public IReadOnlyList<Caller> Named => changed.FindAll(caller => named.Contains(caller.Name));

    /// <summary>The other changes to credentials, but for the operators'.</summary>
    public IReadOnlyList<Caller> Unnamed => changed.FindAll(caller => !named.Contains(caller.Name));

    private IEnumerable<Configuration> Configurations =>
        chain.Links.Select(link => link.Epoch).Prepend(chain.First).Select(epoch => epoch.Configuration);

    /// <exception cref="ChangeRefusedException">The request is wrong.</exception>
    public void Apply(ChangeRequest request)
    {
        request.Remove.ToList().ForEach(Remove);
        request.Replace.ToList().ForEach(word => Add(word, replaces: true, isOperator: false));
        request.Add.ToList().ForEach(word => Add(word, replaces: false, isOperator: false));
        request.AddOperators.ToList().ForEach(word => Add(word, replaces: false, isOperator: true));
        request.Absent.ToList().ForEach(MarkAbsent);
        if (request.RotatesCredentials)
        {
            deferred.Add(RotateCredentials);
        }

        NeedsHandover |=
            request.RotatesCredentials
            || request.ChangesDeployment
            || request.Add.Count + request.Replace.Count + request.Remove.Count == 0;
    }

    /// <summary>Makes the local directories and keys.</summary>
    public void Prepare() => deferred.ForEach(action => action());

    /// <summary>After the change: brings the local callers' directories up to date, and erases their old keys.</summary>
    public void Complete(Chain longer)
    {
        foreach (var caller in CallerDirectory.All(root).Where(caller => !caller.IsHost))
        {
            caller.Remember(longer);
            if (
                removed.Contains(caller.Name)
                && !IsOperator(caller.Name)
                && changed.LastOrDefault(c => c.Name == caller.Name)?.IsRevocation != false
            )
            {
                caller.MarkRevoked();
            }

            // An ordered command may have overtaken a rotation. Only the key that it replaces is invalid either way.
            var entry = changed.Concat(operators).LastOrDefault(c => c.Name == caller.Name);
            Credential.DropOlder(
                caller.Location,
                entry?.Replaces ?? entry?.Key,
                dropsItToo: entry?.Replaces is not null
            );
        }
    }

    private static ChangeRefusedException Refused(string reason, string? fix) => new("MOM8001", "", reason, fix);

    private bool IsOperator(string name) => operators.Exists(other => other.Name == name);

    private bool IsCaller(string name) => known.Callers.Any(caller => caller.Name == name);

    private bool WasKnown(string name) =>
        known.Revoked?.Contains(name) == true
        || Configurations.Any(c =>
            c.Find(name) is not null || c.Callers.Concat(c.Operators).Any(caller => caller.Name == name)
        );

    private void Remove(string name)
    {
        if (name == self)
        {
            throw Refused(
                $"{name} is the operator",
                "Give it a new key with --rotate-keys instead, or run this command as another operator."
            );
        }

        var needsHandover =
            members.RemoveAll(member => member.Name == name) + operators.RemoveAll(other => other.Name == name) > 0;
        NeedsHandover |= needsHandover;
        removed.Add(name);
        if (IsCaller(name))
        {
            changed.Add(new(name, null));
            named.UnionWith(needsHandover ? [] : [name]);
        }
        else if (!needsHandover && !WasKnown(name))
        {
            throw Refused(
                $"there is no replica or caller {name}",
                $"The replicas are {string.Join(", ", members.Select(m => m.Name))}."
            );
        }
    }

    private void MarkAbsent(string name)
    {
        var index = members.FindIndex(member => member.Name == name && !member.IsRequired);
        members[
            index >= 0
                ? index
                : throw Refused(
                    $"{name} cannot be marked --absent: only a current replica that is not being removed or replaced can be",
                    null
                )
        ] = members[index] with
        {
            IsAbsent = true,
        };
    }

    // Takes a card's file, or NAME or NAME=HOST:PORT for a directory on this machine.
    private void Add(string word, bool replaces, bool isOperator)
    {
        if (File.Exists(word))
        {
            Admit(Cards.Read(word), replaces, isOperator);
            return;
        }

        var (name, given) = word.Split('=', 2) is [var left, var right] ? (left, right) : (word, null);
        if (name.IndexOfAny(['.', '/', '\\']) >= 0)
        {
            throw new ChangeRefusedException(
                "MOM8002",
                word,
                "there is no such file",
                "Name the card.json that `mommie card` wrote."
            );
        }

        Cards.Check(name, given);
        var (old, directory) = (members.Find(member => member.Name == name), Path.Combine(root, name));
        var address = given is null ? (replaces ? old?.Address : null) : NodeAddress.Parse(given)!.ToString();
        if (CallerDirectory.All(root) is [{ Location: var only }] && only == root)
        {
            throw Refused(
                $"{root} is the operator's own directory, so {name} cannot get its directory inside it",
                $"Run `mommie card {name}` on its machine, and pass the card."
            );
        }

        // An interrupted command may have finished, and have left the new member's directory.
        var isInstalled = new HostDirectory(directory, name)
            .Slots()
            .Exists(slot => chain.Contains(slot.Proposal?.Epoch ?? chain.First));
        if (isInstalled && old is { IsAbsent: false } && address == old.Address)
        {
            (NeedsHandover, members[members.IndexOf(old)]) = (true, old with { IsRequired = true });
            Notes.Add(
                $"{directory} holds a current member, so only its keys are rotated; to replace it, stop its host and delete that directory"
            );
            return;
        }

        // A repetition keeps the key, of which there may be copies by now.
        var card = new IdentityCard(name, null, address, null);
        var isRepeat = !replaces && address is null && IsRepeat(card) && !changed.Contains(new(name, null));
        Admit(card, replaces, isOperator);
        if (isRepeat)
        {
            Notes.Add($"{name} exists already, and keeps its key");
            return;
        }

        deferred.Add(() => Enter(Cards.Join(root, name, address, chain), isOperator));
        if (address is null && !replaces && !isOperator)
        {
            Notes.Add(
                $"{name} is a caller, with its credential in {directory}; a replica needs an address, as in --add NAME=HOST:PORT"
            );
        }
    }

    // Gives a new key to every credential in the key directory. Hosts renew their own.
    private void RotateCredentials()
    {
        var valid = known
            .Callers.Concat(operators)
            .Select(caller => caller.Name)
            .Except(changed.Select(c => c.Name))
            .Except(members.Select(m => m.Name))
            .ToList();
        var local = CallerDirectory.All(root).FindAll(caller => valid.Contains(caller.Name));
        foreach (var caller in local)
        {
            var old = known.Callers.FirstOrDefault(c => c.Name == caller.Name)?.Key;
            SetKey(
                new(caller.Name, Credential.Renew(caller.Location).Keys[^1].Public) { Replaces = old },
                isOperator: false
            );
        }

        if (valid.Except(local.Select(caller => caller.Name)).ToList() is { Count: > 0 } remote)
        {
            Notes.Add(
                $"the credentials of {string.Join(", ", remote)} are not in {root}, and keep their keys: run `mommie card` where they are, and pass the cards"
            );
        }
    }

    private void Admit(IdentityCard card, bool replaces, bool isOperator)
    {
        var isMember = members.Exists(member => member.Name == card.Name);
        var isCaller = IsOperator(card.Name) || IsCaller(card.Name);
        NeedsHandover |= isMember || isOperator || card.Address is not null || IsOperator(card.Name);

        // A card's credential is registered with its replica, so a known one means that this card has been added.
        if (
            members.Exists(member => member.Name == card.Name && !member.IsAbsent)
            && card.CallerKey is { } key
            && Configurations.SelectMany(c => c.Callers).Any(c => key.AsSpan().SequenceEqual(c.Key))
        )
        {
            Notes.Add(
                $"this card of {card.Name} has already been used; to replace that replica, run `mommie card` in an empty directory"
            );
            return;
        }

        if (isOperator && (card.Address is not null || IsCaller(card.Name)))
        {
            throw Refused(
                $"{card.Name} is a replica or a caller, and cannot be an operator",
                "Choose a new name, without an address."
            );
        }

        if (replaces && !isMember && !isCaller)
        {
            throw Refused($"there is no replica or caller {card.Name} to replace", "Use --add for a new one.");
        }

        if (!replaces && (card.Address is null ? isCaller && !IsRepeat(card) : isMember))
        {
            throw Refused($"{card.Name} exists already", "Use --replace to give it new keys, or choose another name.");
        }

        var isTaken = card.Address is null
            ? isMember
            : (isCaller && !isMember && !changed.Contains(new(card.Name, null)))
                || members.Exists(m => m.Address == card.Address && m.Name != card.Name);
        Enter(isTaken ? throw Refused($"the name or the address of {card.Name} is taken", null) : card, isOperator);
    }

    private void Enter(IdentityCard card, bool isOperator)
    {
        if (card.CallerKey is not null)
        {
            SetKey(new(card.Name, card.CallerKey), isOperator);
        }

        if (card.Address is null)
        {
            named.Add(card.Name);
            return;
        }

        var (candidate, index) = (
            new Candidate(card.Name, card.Address, FrontDoor.Standby, card.TlsPin),
            members.FindIndex(member => member.Name == card.Name)
        );
        if (index >= 0)
        {
            members[index] = candidate;
        }
        else
        {
            members.Add(candidate);
        }
    }

    private void SetKey(Caller caller, bool isOperator)
    {
        if (operators.FindIndex(other => other.Name == caller.Name) is >= 0 and var index)
        {
            operators[index] = caller;
        }
        else
        {
            (isOperator ? operators : changed).Add(caller);
        }
    }

    private bool IsRepeat(IdentityCard card) =>
        known.Callers.Concat(operators).FirstOrDefault(caller => caller.Name == card.Name)?.Key is { } key
        && (
            card.CallerKey?.SequenceEqual(key)
            ?? Credential.Load(Path.Combine(root, card.Name))?.KeyFor(key) is not null
        );
}
