using Mommie.Runtime.Modules.Plans;

namespace Mommie.Cli.Tests.Service;

/// <summary>The servers s1 and s2 of Relay.mommie.</summary>
internal sealed class RelayCluster() : NodeCluster(Source, Proved.Value)
{
    internal static readonly string Source = Repository.PathOf("tests", "cases", "node", "Relay.mommie");
    internal static readonly string Deployment = Repository.PathOf("tests", "cases", "node", "relay.deploy");

    private static readonly Lazy<Plan> Proved = new(() => Prove(Source, Deployment, "--members", "S=2"));
}
