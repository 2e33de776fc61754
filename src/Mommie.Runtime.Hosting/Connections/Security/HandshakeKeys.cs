using Mommie.Runtime.Modules.Plans;

namespace Mommie.Runtime.Hosting.Connections.Security;

/// <summary>
/// Finds connections that cannot be authenticated: those of a Plain line without a channel and, in a plan of an earlier release,
/// of a signature in one direction.
/// </summary>
internal static class HandshakeKeys
{
    /// <summary>The first such connection with a principal that listens, and the fix; null if there is none.</summary>
    public static string? FindMissing(Plan plan)
    {
        var names = plan.Principals.Select(p => new Principal(p.Name)).ToList();
        var rules = new HandshakeRules(plan);
        foreach (var server in Enumerable.Range(0, names.Count).Where(i => plan.Principals[i].Address is not null))
        {
            var identity = new Identity(plan, names[server]);
            var missing = Enumerable
                .Range(0, names.Count)
                .Where(peer => identity.Knows(names[peer]) && !identity.NeedsChannel(names[peer]))
                .SelectMany(peer => new[] { (From: server, To: peer), (From: peer, To: server) })
                .Where(pair => rules.Find(pair.From, pair.To) is null)
                .Select(pair => Describe(names[pair.From], names[pair.To]));
            if (missing.FirstOrDefault() is { } reason)
            {
                return reason;
            }
        }

        return null;
    }

    /// <summary>What is wrong, and the fix.</summary>
    public static string Describe(Principal sender, Principal receiver) =>
        $"{sender} has no key to authenticate its connection with {receiver}: add an [Authentication] line for {sender} -> {receiver}";
}
