using Mommie.Replication.Clients;
using Mommie.Replication.Codecs;
using Mommie.Replication.Epochs;
using Mommie.Replication.Network;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Operating;

/// <summary>What the operator's commands need to know of the members' stored types.</summary>
internal static class MemberTypes
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    /// <summary>The description of a backup. Null unless an honest member vouches for it.</summary>
    public static async Task<TypeDescription?> AgreedAsync(
        SessionClient sessions,
        int version,
        CancellationToken cancellation
    )
    {
        var all = (await AskAsync(sessions, cancellation).NoContext()).ConvertAll(one => one.Types);
        var agreed = all.Find(types =>
            types.LatestVersion >= version
            && all.Count(other => TypeDifferences.UpTo(version, types, other).Count == 0)
                >= sessions.Chain.Head.Witnesses
        );
        return agreed is null ? null : agreed with { Version = version };
    }

    /// <summary>Each start compares only the versions that the service has reached, so two builds may still disagree on the next.</summary>
    /// <exception cref="ChangeRefusedException">They do.</exception>
    public static async Task RequireEqualAsync(SessionClient sessions, int version, CancellationToken cancellation)
    {
        var members = await AskAsync(sessions, cancellation).NoContext();
        List<string> causes =
        [
            .. from other in members.Skip(1)
            let found = TypeDifferences.UpTo(version, members[0].Types, other.Types)
            where found.Count > 0
            select $"the types of {other.Member} differ from those of {members[0].Member} in version {version}: {TypeDifferences.List([.. found.Select(one => one.Split(": ")[0])])}",
        ];
        if (causes.Count > 0)
        {
            throw new ChangeRefusedException(
                "MOM6044",
                "",
                $"version {version} would make the replicas diverge, so the service is unchanged",
                "Install the same build on every replica, and run this command again."
            )
            {
                Causes = causes,
            };
        }
    }

    private static Task<List<(string Member, TypeDescription Types)>> AskAsync(
        SessionClient sessions,
        CancellationToken cancellation
    )
    {
        var (caller, epoch) = (sessions.Directory, sessions.Chain.Head);
        return new TypeSurvey(
            epoch,
            member => caller.AddressOf(epoch, member),
            member => Hello.Sign(caller.ReadCredential(), epoch, member.Name)
        ).TakeAsync(except: null, Patience, cancellation);
    }
}
