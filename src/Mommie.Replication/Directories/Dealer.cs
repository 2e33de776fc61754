using System.Text;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Protocols;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;

namespace Mommie.Replication.Directories;

/// <summary>
/// Makes the directories of a new service on one machine. The protocol's clients become lanes of the replicas' hosts, and each
/// directory gets a credential to call with.
/// </summary>
internal static class Dealer
{
    /// <summary>If some host would get no lane, one failure could cut all callers off, so such a plan gets only node keys.</summary>
    public static bool HasTooFewClients(Plan plan) =>
        ServiceProtocol.Clients(plan).Count < ServiceProtocol.Replicas(plan).Count;

    /// <param name="plan">The plan.</param>
    /// <param name="directory">Where the directories go.</param>
    /// <param name="isHosted">
    /// Whether the lanes' keys are only in the hosts' directories. Otherwise <c>mommie node</c> can run as those clients, and a holder
    /// of their credentials can act as a host.
    /// </param>
    /// <returns>Null, or why nothing was made.</returns>
    public static string? Create(Plan plan, string directory, bool isHosted) =>
        plan.ServiceFormat is null || HasTooFewClients(plan)
            ? KeyDirectories.Create(plan, directory)
            : KeyDirectories.CreateWith(plan, directory, overwrite: false, (named, root) =>
                Complete(named, root, isHosted)
            );

    private static void Complete(Plan plan, string root, bool isHosted)
    {
        var (replicas, clients) = (ServiceProtocol.Replicas(plan), ServiceProtocol.Clients(plan));
        var members = replicas
            .Select((name, i) => DealReplica(plan, root, name, [.. clients.Where((_, k) => k % replicas.Count == i)]))
            .ToList();
        foreach (var lane in isHosted ? clients : [])
        {
            Directory.Delete(Path.Combine(root, lane, KeyFiles.Secrets), recursive: true);
        }

        var keys = replicas.Concat(clients).Select(name => DealCredential(root, name)).ToList();
        var callers = replicas.Concat(clients).Zip(keys, (name, key) => new Caller(name, key.Public)).ToList();
        var configuration = Configuration.First(
            plan,
            ServiceProtocol.Of(plan).MaxByzantine(members.Count),
            members,
            callers[^1],
            callers[..^1]
        );
        var chain = Text(new Chain(Epoch.Sign(configuration, keys[^1]), []));
        foreach (var name in replicas.Concat(clients))
        {
            KeyDirectories.WriteFile(Path.Combine(root, name, Chain.FileName), chain, isSecret: false);
            KeyDirectories.WriteFile(Path.Combine(root, name, KeyFiles.Public, Chain.FileName), chain, isSecret: false);
        }
    }

    private static Member DealReplica(Plan plan, string root, string name, List<string> lanes)
    {
        var secrets = MemberSecrets.Create();
        KeyDirectories.WriteFile(
            Path.Combine(root, name, KeyFiles.Secrets, MemberKeys.FileName),
            Text(secrets),
            isSecret: true
        );
        foreach (var lane in lanes)
        {
            CopyKeys(root, lane, name, KeyFiles.Secrets);
            CopyKeys(root, lane, name, KeyFiles.Public);
        }

        var keys = new MemberKeys(secrets);
        return new(
            name,
            plan.Principals.Single(p => p.Name == name).Address ?? "",
            keys.Signing.Public,
            keys.TlsPin,
            lanes
        );
    }

    private static SigningKey DealCredential(string root, string name)
    {
        var seed = SigningKey.NewSeed();
        var path = Path.Combine(root, name, KeyFiles.Secrets, Credential.FileName);
        KeyDirectories.WriteFile(path, Text(new CredentialFile(name, [seed])), isSecret: true);
        return new(seed);
    }

    private static void CopyKeys(string root, string lane, string host, string folder)
    {
        var source = Path.Combine(root, lane, folder);
        foreach (var file in Directory.Exists(source) ? Directory.GetFiles(source) : [])
        {
            var name = Path.GetFileName(file);
            var target = Path.Combine(
                root,
                host,
                folder,
                name is KeyFiles.Certificate or KeyFiles.CertificateKey ? KeyFiles.OfGuest(lane, name) : name
            );
            if (!File.Exists(target))
            {
                KeyDirectories.WriteFile(target, File.ReadAllText(file), folder == KeyFiles.Secrets);
            }
        }
    }

    private static string Text<T>(T value) => Encoding.UTF8.GetString(ServiceJson.Write(value)) + "\n";
}
