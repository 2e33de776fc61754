using System.Net;
using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Protocols;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication;

/// <summary>
/// Makes keys for the default deployments, which were proved when this library was built. Use <c>mommie keys</c> for any
/// other deployment.
/// </summary>
public static class ServiceKeys
{
    private const string DefaultAddress = "127.0.0.1:7101";

    /// <summary>Makes a directory for each replica, and for the credentials c1 to c5. The last is the operator's.</summary>
    /// <remarks>Every connection of the service uses TLS.</remarks>
    /// <param name="directory">Where they go; it must be missing or empty.</param>
    /// <param name="protocol">The protocol.</param>
    /// <param name="addresses">
    /// HOST:PORT of each replica, or only of the first, which the others follow on consecutive ports; 127.0.0.1:7101 by default.
    /// </param>
    /// <exception cref="SettingException">An address is invalid, or the directory is in use or cannot be written.</exception>
    public static void Create(string directory, ReplicationProtocol protocol, params IReadOnlyList<string> addresses) =>
        Create(directory, protocol, addresses, ServiceFormat.Latest, isEncrypted: true);

    /// <summary>The same without TLS between replicas. Their traffic is authenticated, but the network can read it.</summary>
    /// <inheritdoc cref="Create(string, ReplicationProtocol, IReadOnlyList{string})"/>
    public static void CreateUnencrypted(
        string directory,
        ReplicationProtocol protocol,
        params IReadOnlyList<string> addresses
    ) => Create(directory, protocol, addresses, ServiceFormat.Latest, isEncrypted: false);

    /// <summary>The same in a given service format.</summary>
    internal static void Create(
        string directory,
        ReplicationProtocol protocol,
        IReadOnlyList<string> addresses,
        int format,
        bool isEncrypted
    )
    {
        var plan = ServiceProtocol.Of(protocol).DefaultPlan();
        var replicas = ServiceProtocol.Replicas(plan);
        var assigned = replicas
            .Zip(Expand(addresses.Count > 0 ? addresses : [DefaultAddress], replicas.Count))
            .ToDictionary();
        var principals = plan.Principals.Select(p => p with { Address = assigned.GetValueOrDefault(p.Name) });
        if (
            Dealer.Create(
                plan with
                {
                    Principals = [.. principals],
                    ServiceFormat = format,
                    Channels = isEncrypted ? ChannelsOf(plan) : [],
                },
                directory,
                isHosted: true
            ) is
            { } problem
        )
        {
            throw new SettingException(problem);
        }
    }

    /// <summary>Lists the replicas that have a directory here, including those that wait to be added or have been removed.</summary>
    /// <param name="directory">The key directory.</param>
    /// <returns>Their names.</returns>
    /// <exception cref="SettingException">There is none.</exception>
    public static IReadOnlyList<string> ReplicasIn(string directory) =>
        [.. HostDirectory.For(new() { Keys = directory }).Select(host => host.Name)];

    // What `C <-> R : TLS; R <-> R : TLS;` adds to the plan that the tool proves. A test compares the two.
    private static PlanChannel[] ChannelsOf(Plan plan)
    {
        var (clients, replicas) = (ServiceProtocol.Clients(plan), ServiceProtocol.Replicas(plan));
        var between = new PlanChannel("TLS", replicas, replicas);
        return [new("TLS", clients, replicas), new("TLS", replicas, clients), between, between];
    }

    private static List<string> Expand(IReadOnlyList<string> addresses, int count)
    {
        var parsed = addresses.Select(Parse).ToList();
        if (parsed is [var first] && first.Port + count - 1 <= IPEndPoint.MaxPort)
        {
            parsed = [.. Enumerable.Range(first.Port, count).Select(port => first with { Port = port })];
        }

        return parsed.Count == count && parsed.Distinct().Count() == count
            ? parsed.ConvertAll(address => address.ToString())
            : throw new SettingException(
                $"expected {count} different addresses, or the first of {count} consecutive ports; found {string.Join(", ", addresses)}"
            );
    }

    private static NodeAddress Parse(string text) =>
        NodeAddress.Parse(text) is { Port: > 0 } address
            ? address
            : throw new SettingException($"expected a host and a port such as {DefaultAddress}, found '{text}'");
}
