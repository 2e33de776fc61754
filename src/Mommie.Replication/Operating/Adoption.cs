using Mommie.Replication.Clients;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Operating;

/// <summary>Raises an older service to format 3, by giving its epoch a configuration.</summary>
internal static class Adoption
{
    /// <param name="connection">The operator's connection.</param>
    /// <param name="keys">The service's key directory.</param>
    /// <param name="isForced">Whether a replica that does not answer is left without keys, so that it can only be replaced.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <exception cref="ReconfigurationException">A replica does not answer, or runs an older library.</exception>
    public static async Task RunAsync(
        ServiceConnection connection,
        ServiceDirectory keys,
        bool isForced,
        CancellationToken cancellation
    )
    {
        var members = await Task.WhenAll(keys.Replicas.Select(name => EnlistAsync(keys, name, cancellation)))
            .NoContext();
        var missing = members.Where(member => member.SigningKey is null).Select(member => member.Name).ToList();
        if (
            missing.Count > 0
            && (!isForced || missing.Count > (members.Length - 1) / (keys.Protocol.HasByzantineClients ? 3 : 2))
        )
        {
            throw new ReconfigurationException(
                $"format 3 is not available on {string.Join(", ", missing)}: each replica must be running this version of Mommie.Replication"
            );
        }

        // The clients whose directories are here get their credentials now. Others enrol when they notice the new format.
        var local = keys.AllClients.Where(name =>
            name == keys.Operator || File.Exists(Path.Combine(keys.Root, name, KeyFiles.Plan))
        );
        var credentials = local.Select(name => Credential.LoadOrCreate(keys.DirectoryOf(name), name)).ToList();
        var callers = credentials.ConvertAll(credential => new Caller(credential.Name, credential.Keys[0].Public));
        var first = Epoch.Sign(
            Configuration.First(
                keys.Plan,
                keys.Protocol.MaxByzantine(members.Length),
                members,
                callers[^1],
                callers[..^1]
            ),
            credentials[^1].Keys[0]
        );
        await connection.CallAsync(new(CallKind.Adopt, ServiceJson.Write(first)), cancellation).NoContext();
        await connection.EnrolAsync(cancellation).NoContext();
        var chain = connection.Sessions!.Chain;
        foreach (
            var caller in callers.Where(own =>
                chain.First.Configuration.Callers.Any(c => c.Name == own.Name && own.Key!.SequenceEqual(c.Key!))
            )
        )
        {
            new CallerDirectory(keys.DirectoryOf(caller.Name), caller.Name).Remember(chain);
        }
    }

    private static async Task<Member> EnlistAsync(ServiceDirectory keys, string name, CancellationToken cancellation)
    {
        var member = new Member(name, keys.Addresses.GetValueOrDefault(name, ""), null, null, []);
        var request = new EnlistRequest(Entropy.Bytes(16));
        try
        {
            using var host = await HostConnection
                .OpenAsync(member.Address, FrontDoor.Standby, cancellation)
                .NoContext();
            var answer = await host.AskAsync(Request.Enlist, ServiceJson.Write(request), cancellation).NoContext();
            var enlistment = ServiceJson.Read<Enlistment>(answer.Payload.Span);
            return Enlistments.IsAuthentic(keys, name, request, enlistment)
                ? member with
                {
                    SigningKey = enlistment.SigningKey,
                    TlsPin = enlistment.TlsPin,
                }
                : member;
        }
        catch (Exception e) when (FrameStream.IsLoss(e) && !cancellation.IsCancellationRequested)
        {
            return member;
        }
    }
}
