using System.Text;

namespace Mommie.Replication.Epochs;

/// <summary>A member's signed word on what its build can run. With enough of them, a host may switch the service (ADR 0115).</summary>
/// <param name="Member">The signer.</param>
/// <param name="Format">The highest service format.</param>
/// <param name="FirstVersion">The application version in which it would start a new service; 1 if its service began from a backup.</param>
/// <param name="Signature">It covers the epoch too.</param>
internal sealed record BuildReport(string Member, int Format, int FirstVersion, byte[] Signature)
{
    public static BuildReport Sign(string member, SigningKey key, Epoch epoch, int format, int firstVersion) =>
        new(member, format, firstVersion, key.Sign(Purpose.Build, TextOf(epoch, member, format, firstVersion)));

    /// <summary>
    /// The format that all members have, and the first version that a quorum has; 0 if too few have reported. A Byzantine member can
    /// withhold a switch, but it cannot cause one that the others have not signed for in this epoch.
    /// </summary>
    public static (int Format, int FirstVersion) Agreed(IReadOnlyList<BuildReport?> reports, Epoch epoch)
    {
        var valid = reports
            .Take(epoch.Members.Count)
            .OfType<BuildReport>()
            .Where(report => report.IsValid(epoch))
            .DistinctBy(report => report.Member)
            .ToList();
        return (
            valid.Count == epoch.Configuration.Seated.Count() ? valid.Min(report => report.Format) : 0,
            valid
                .Select(report => Math.Max(1, report.FirstVersion))
                .OrderDescending()
                .ElementAtOrDefault(epoch.Quorum - 1)
        );
    }

    private static byte[] TextOf(Epoch epoch, string member, int format, int firstVersion) =>
        Encoding.UTF8.GetBytes(FormattableString.Invariant($"{epoch.Id}\n{member}\n{format}\n{firstVersion}"));

    private bool IsValid(Epoch epoch) =>
        SigningKey.Verify(
            epoch.Configuration.Find(Member)?.SigningKey,
            Purpose.Build,
            TextOf(epoch, Member, Format, FirstVersion),
            Signature
        );
}
