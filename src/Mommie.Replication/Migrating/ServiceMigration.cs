using System.Net.Sockets;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Operating;
using Mommie.Replication.Protocols;
using Mommie.Replication.Replicas;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Migrating;

/// <summary>Hands a stopped service over to an epoch in the current format and program, within its key directory (ADR 0116).</summary>
internal sealed class ServiceMigration(Converter converter, CancellationToken cancellation)
{
    private static readonly TimeSpan ProbeTime = TimeSpan.FromSeconds(2);

    private readonly string root = converter.Target;
    private readonly DirectorySwap swap = new(converter.Target);

    /// <exception cref="ChangeRefusedException">The directories are as they were.</exception>
    public void Run()
    {
        using var workspace = new Workspace(Path.Combine(root, ".migration"));
        if (swap.Recover())
        {
            converter.Host.Say($"completed the interrupted migration of {root}");
            SayHowToGoOn();
            return;
        }

        var service = StoredService.Read(root, StoredService.ChainOf(root));
        RequireOneDirectoryEach();
        if (
            service.Members is [_, ..]
            && service.Members.TrueForAll(member => ServedFormats.IsKnownToBeServed(member.Keys))
        )
        {
            converter.Host.Say(
                $"{string.Join(", ", service.Members.Select(member => member.Name))} in {root}: no migration is needed"
            );
            if (service.Keys!.Replicas.Where(service.Problems.ContainsKey).ToList() is [_, ..] stale)
            {
                throw converter.Refusal(
                    $"the directories of {string.Join(", ", stale)} do not belong to that epoch",
                    "Install those that its migration wrote, or replace these replicas."
                );
            }

            return;
        }

        RequireOneSuccessor();
        try
        {
            if (Prepare(workspace, service) is { } summary)
            {
                cancellation.ThrowIfCancellationRequested();
                swap.Commit([.. Retired(service.Chain)]);
                converter.Host.Say(summary);
                SayHowToGoOn();
            }
        }
        finally
        {
            swap.Recover();
        }
    }

    private static Dictionary<string, SigningKey> SignersOf(StoredService service) =>
        service
            .Members.Select(member => (member.Name, Keys: TryLoad(member.Keys.Root)))
            .Where(member => member.Keys is not null)
            .ToDictionary(member => member.Name, member => member.Keys!.Signing);

    private static MemberKeys? TryLoad(string directory)
    {
        try
        {
            return MemberKeys.Load(directory);
        }
        catch (Runtime.Nodes.SettingException)
        {
            return null;
        }
    }

    private void SayHowToGoOn() =>
        converter.Host.Say(
            $"install each directory on its machine, and keep the old one until the service works. Those that were here are in {swap.Kept}"
        );

    // Nothing shows which is the old copy.
    private void RequireOneDirectoryEach()
    {
        if (
            HostDirectory
                .All(root)
                .GroupBy(host => host.Name, host => host.Location)
                .FirstOrDefault(same => same.Count() > 1) is
            { } copies
        )
        {
            throw converter.Refusal(
                $"{string.Join(" and ", copies)} are directories of the same replica, {copies.Key}",
                "Keep only the one that it last ran in."
            );
        }
    }

    private void RequireOneSuccessor()
    {
        if (swap.IsKept)
        {
            throw converter.Refusal(
                "these directories have been migrated already, and a second service from them would repeat the ids and fencing tokens of the first",
                $"To migrate them again, first delete the new directories everywhere, and then {Path.Combine(root, DirectorySwap.Notice)}."
            );
        }

        if (Directory.Exists(swap.Kept))
        {
            throw converter.Refusal($"{swap.Kept} is left from an earlier migration", "Move or delete that directory.");
        }
    }

    // A host must not be left with an old epoch, or a process that hosts the whole directory would refuse to start.
    private IEnumerable<string> Retired(Chain? chain) =>
        HostDirectory
            .All(root)
            .Where(host => host.Chosen(chain) is not null)
            .Select(host => Path.GetFileName(host.Location));

    // Returns what has been prepared, or null if the proof has failed. The locks keep a supervisor from restarting a replica meanwhile.
    private string? Prepare(Workspace workspace, StoredService service)
    {
        List<FileStream> locks = [];
        try
        {
            foreach (var file in Directory.GetFiles(root, $"{KeyFiles.Log}.lock", SearchOption.AllDirectories))
            {
                locks.Add(Lock(file));
            }

            return Convert(workspace, service);
        }
        finally
        {
            locks.ForEach(held => held.Dispose());
        }
    }

    private FileStream Lock(string file)
    {
        try
        {
            return File.OpenRead(file);
        }
        catch (IOException)
        {
            throw converter.Refusal(
                $"a process is using {Path.GetDirectoryName(file)}",
                "Stop every replica and caller first."
            );
        }
    }

    private string? Convert(Workspace workspace, StoredService service)
    {
        var keys = service.Keys
            ?? throw converter.Refusal(
                service.Chain is { Links.Count: > 0 } known
                    ? $"no directory of a member is here: {string.Join(", ", known.Head.Members.Select(member => member.Name))}"
                    : "it has no subdirectory that is a replica's",
                "Name the directory that holds those of the replicas and of the operator, each under its own name.",
                service.Problems.Select(problem => $"{problem.Key} is left out: {problem.Value}")
            );
        List<Candidate> members = service.Chain is { Links.Count: > 0, Head: var head }
            ?
            [
                .. head.Members.Select(member => new Candidate(member.Name, member.Address, "", null)
                {
                    IsAbsent = member.SigningKey is null,
                }),
            ]
            : [.. keys.Replicas.Select(name => new Candidate(name, keys.Addresses[name], "", null))];
        members.ForEach(RequireStopped);
        var state = new Agreement(converter, workspace, service, keys, cancellation).Reach();
        var record = state.Outcome.Record is { } text ? ServiceJson.Read<EpochRecord>(text) : null;
        var authority = record is null
            ? Authority.Found(keys, converter.Host.Bind(keys.Plan, workspace.Location).MaxByzantine(members.Count))
            : AuthorityOf(service, record.Own);

        // The successor may have opened and taken writes, although no directory here has stored its link.
        if (record is { Phase: Phase.Sealed, Departure: { } departure })
        {
            return Convert(
                workspace,
                StoredService.Read(
                    root,
                    authority.Seal(departure.Proposal.Epoch, departure.Step, departure.Root) ?? throw Unsigned()
                )
            );
        }

        converter.Approve(state.Outcome);
        var source = service
            .Members.Select(member => member.Proposal)
            .FirstOrDefault(own => own?.Epoch.Configuration.Blueprint == Epoch.HashOf(own?.Blueprint))
            ?.ReadBlueprint()
            .Source;
        if (converter.Host.Prove(keys.Plan, source, members) is not var (plan, deployment))
        {
            return null;
        }

        // The protocol's clients were callers before format 3, and after it until the first handover.
        var configuration = authority.Chain.Head.Configuration;
        var newCallers =
            record is null ? ServiceProtocol.Clients(keys.Plan)
            : configuration.HasClientLanes
                ?
                [
                    .. ServiceProtocol
                        .Clients(keys.Plan)
                        .SkipLast(1)
                        .Except(state.Outcome.Callers.Select(caller => caller.Name))
                        .Except(state.Outcome.Revoked),
                ]
            : [];
        var chain = new Successor(root, swap.Arriving, state).Write(
            authority,
            new(plan, deployment, members, state.Outcome.Callers, configuration.Operators),
            (record?.Serial ?? 0) + 1,
            newCallers
        ) ?? throw Unsigned();
        return $"migrated {root} from service format {state.Outcome.OldFormat} to {state.Outcome.NewFormat}: "
            + $"epoch {chain.Head.Number} runs {plan.Program} on {string.Join(", ", members.Select(member => member.Name))}"
            + (newCallers.Count > 0 ? $"\n{string.Join(", ", newCallers)} have new credentials" : "")
            + string.Concat(
                members
                    .Where(member => member.IsAbsent)
                    .Select(member =>
                        $"\nthe seat of {member.Name} stays vacant: fill it with `mommie reconfigure --replace {member.Name}`"
                    )
            );
    }

    // The agreed state names its epoch, even if the step to format 3 is only in the logs.
    private Authority AuthorityOf(StoredService service, Epoch own)
    {
        var key = own
            .Configuration.Operators.SelectMany(one =>
                Directory
                    .GetDirectories(root)
                    .Where(directory =>
                        Path.GetFileName(directory) == one.Name
                        || CallerDirectory.All(directory) is [{ Name: var name }] && name == one.Name
                    )
                    .Select(directory => Credential.Load(directory)?.KeyFor(one.Key))
            )
            .FirstOrDefault(found => found is not null);
        return new(
            own.Number == 0 ? new(own, []) : service.Chain!,
            key
                ?? throw converter.Refusal(
                    "no operator's credential is here to sign the next epoch",
                    $"Copy the directory of {string.Join(" or ", own.Configuration.Operators.Select(one => one.Name))} into {root}."
                ),
            SignersOf(service)
        );
    }

    private ChangeRefusedException Unsigned() =>
        converter.Refusal(
            $"too few replicas' directories have the {MemberKeys.FileName} of their epoch",
            "Copy each whole, with its secrets."
        );

    // Its directory may be a copy. A replica that runs elsewhere would go on acknowledging writes that the new epoch lacks.
    private void RequireStopped(Candidate member)
    {
        using var deadline = new Deadline(ProbeTime, cancellation);
        using var client = new TcpClient();
        try
        {
            var address = NodeAddress.Parse(member.Address)!;
            client.ConnectAsync(address.Host, address.Port, deadline.Token).AsTask().GetAwaiter().GetResult();
        }
        catch (Exception e)
            when (e is SocketException || (e is OperationCanceledException && !cancellation.IsCancellationRequested))
        {
            return;
        }

        throw converter.Refusal(
            $"something listens at {member.Address}, the address of {member.Name}",
            "Stop every replica, and only then copy their directories."
        );
    }
}
