using Mommie.Runtime.Modules.Plans;

namespace Mommie.Cli.Tests.Service;

/// <summary>The servers s1 and s2 of Alarm.mommie.</summary>
internal sealed class AlarmCluster() : NodeCluster(Source, Proved.Value)
{
    internal static readonly string Source = Repository.PathOf("tests", "cases", "node", "Alarm.mommie");
    internal static readonly string Deployment = Repository.PathOf("tests", "cases", "node", "alarm.deploy");

    private static readonly Lazy<Plan> Proved = new(() => Prove(Source, Deployment));
}
