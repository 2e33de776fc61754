using System.Globalization;
using System.Text.RegularExpressions;
using Mommie.Replication.Epochs;
using Mommie.Replication.Operating;
using Mommie.Runtime.Modules.Plans;

namespace Mommie.Replication.Testing.Scenarios;

/// <summary>Plans that were proved when this package was built. A proof holds under any names, so they are given the members'.</summary>
internal static partial class ProvedPlans
{
    public const int MostReplicas = 5;

    /// <param name="protocol">The protocol.</param>
    /// <param name="members">Three to five for Raft, and four for PBFT.</param>
    /// <param name="hasShortLog">Prefers a deployment that truncates its log after a few entries.</param>
    public static Plan For(ReplicationProtocol protocol, IReadOnlyList<Candidate> members, bool hasShortLog)
    {
        var (assembly, name) = (typeof(ProvedPlans).Assembly, $"{protocol}{members.Count}");
        using var text = new StreamReader(
            (hasShortLog ? assembly.GetManifestResourceStream(name + "Short") : null)
                ?? assembly.GetManifestResourceStream(name)!
        );
        var names = new Dictionary<string, List<string>>
        {
            ["r"] = [.. members.Select(member => member.Name)],
            ["c"] = [.. members.SelectMany(member => member.Lanes)],
        };
        string Rename(Match principal) =>
            $"\"{names[principal.Groups[1].Value][int.Parse(principal.Groups[2].Value, CultureInfo.InvariantCulture) - 1]}\"";
        var plan = Blueprint.PlanOf(Principal().Replace(text.ReadToEnd(), Rename));
        return plan with
        {
            Principals =
            [
                .. plan.Principals.Select(p =>
                    p with
                    {
                        Address = members.FirstOrDefault(m => m.Name == p.Name)?.Address,
                    }
                ),
            ],
        };
    }

    [GeneratedRegex("\"([rc])([0-9]+)\"")]
    private static partial Regex Principal();
}
