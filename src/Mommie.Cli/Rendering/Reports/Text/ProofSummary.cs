using Mommie.Api;

namespace Mommie.Cli.Rendering;

/// <summary>The part of the last line of <c>prove</c> that says what is proved, and what is not.</summary>
internal static class ProofSummary
{
    private const int MostNames = 6;

    /// <summary>What follows the verdict. It is empty if every claim of the program is proved without a proviso.</summary>
    internal static string Of(VerifyReport report)
    {
        if (report is not { Induction: { } induction, Models: [], Deployments: [] })
            return "";
        var isOk = report.Verdict == Verdict.Ok;
        if (induction.IsPartial)
            return $"{(isOk ? $" for the selected obligations{ClaimFindings.Given(induction.Assumed)}" : "")}; no claim is proved";

        var proved = induction.Claims.Where(claim => claim.Verdict == ProofVerdict.Proved).ToList();
        // One clause for each set of provisos, so that none seems to qualify a claim that does not need it.
        var established = string.Join(
            "; ",
            proved.GroupBy(Provisos).OrderBy(same => same.Key.Length).Select(same => Names(same) + same.Key)
        );
        var rest =
            Clause("not proved", Names(induction.Claims.Except(proved)))
            + Clause("not attempted", Names([.. induction.Unattempted]));
        return !isOk ? Clause("proved", established) + rest
            : rest.Length == 0 && proved.TrueForAll(claim => claim.Provisos.Count == 0) ? ""
            : $" for {established}{rest}";
    }

    /// <summary>Such as <c>, given finitely many lies</c>; empty if the claim has no proviso.</summary>
    internal static string Provisos(ClaimReport claim) =>
        claim.Provisos.Count == 0 ? "" : $", given {string.Join(" and ", claim.Provisos)}";

    private static string Clause(string label, string text) => text.Length == 0 ? "" : $"; {label}: {text}";

    private static string Names(IEnumerable<ClaimReport> claims) => Names([.. claims.Select(ClaimFindings.Name)]);

    private static string Names(List<string> names) =>
        names.Count > MostNames
            ? $"{string.Join(", ", names.Take(MostNames - 1))} and {names.Count - MostNames + 1} more"
            : string.Join(", ", names);
}
