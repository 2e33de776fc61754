using Mommie.Api;
using Mommie.Cli.Rendering;

namespace Mommie.Cli.Commands;

/// <summary>What <c>--proofs</c> writes for a program's claims. It replaces nothing that this run could not make again.</summary>
internal static class ProofOutput
{
    /// <summary>Writes the files to the program's directory below <paramref name="root"/>, or says why it does not.</summary>
    internal static void Write(Session session, IRenderer renderer, string root, VerifyReport report)
    {
        if (report.Induction is not { } induction)
            return;
        var directory = Path.Combine(root, report.ProgramName);
        if (induction.Certificate.Count == 0)
            renderer.Line($"wrote nothing to {directory}: {WhyEmpty(report, induction)}");

        var losesProofs = LosesProofs(directory, induction);
        foreach (var file in induction.Certificate)
        {
            var path = Path.Combine(directory, file.Name);
            if (Path.GetExtension(path) == ".proof")
                Save(session, renderer, FreePath(path, file.Text), file.Text);
            else if (losesProofs)
                renderer.Line($"kept {path}: it has proofs that this run did not finish");
            else
                Save(session, renderer, path, file.Text);
        }
    }

    private static void Save(Session session, IRenderer renderer, string path, string text) =>
        renderer.Line(session.Files.Write(path, text) ? $"wrote {path}" : $"{path} is up to date");

    private static string WhyEmpty(VerifyReport report, InductionReport induction) =>
        report.Interrupted ? "the run was interrupted, and no lemma was inferred"
        : induction.IsPartial ? "--lemma checks only a part of a proof"
        : "no INVARIANT or PROPERTY was proved, and no lemma was inferred";

    /// <summary>Whether the run is undecided, and the script that is there proves a claim that the new one does not.</summary>
    private static bool LosesProofs(string directory, InductionReport induction)
    {
        var path = Path.Combine(directory, InvariantCertificate.ScriptFile);
        return induction.Invariants.Append(induction.NoErrors).Any(claim => claim?.Verdict == ProofVerdict.Undecided)
            && induction.Certificate.FirstOrDefault(file => file.Name == InvariantCertificate.ScriptFile) is { } script
            && File.Exists(path)
            && Headings(File.ReadLines(path)).Except(Headings(script.Text.Split('\n'))).Any();
    }

    /// <summary>A script has one heading for each claim that it proves.</summary>
    private static IEnumerable<string> Headings(IEnumerable<string> lines) =>
        lines.Where(line => line.StartsWith("; ==== ", StringComparison.Ordinal));

    /// <summary>The user may have edited any proof file that is there, so the first name that is free or has this text is taken.</summary>
    private static string FreePath(string path, string text)
    {
        var free = path;
        for (var number = 1; File.Exists(free) && File.ReadAllText(free) != text; number++)
            free = number == 1 ? $"{path}.new" : $"{path}.new{number}";
        return free;
    }
}
