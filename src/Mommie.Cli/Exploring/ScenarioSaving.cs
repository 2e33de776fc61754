using System.Text;
using System.Text.RegularExpressions;
using Mommie.Api;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Exploring;

/// <summary>Adds a run to the end of its program as a SCENARIO, if <c>verify</c> would pass it.</summary>
internal static partial class ScenarioSaving
{
    private const string ViolationWarning =
        "A SCENARIO claims that its run is possible, so delete it once the bug is fixed. "
        + "The MODEL and its invariant remain as the test.";

    /// <summary>Saves the run, or leaves the file as it is and says why.</summary>
    internal static ExplorationReply Save(Session session, WatchedRun run, string name)
    {
        if (!Identifier().IsMatch(name))
            return Replies.Refused($"expected a name for the SCENARIO, found '{name}'", "Use letters, digits and _.");
        if (run.Problems.Count > 0)
            return Replies.Refused("the program has errors", "Fix them, and save the run again.");
        if (run.Current.Taken.Count == 0)
            return Replies.Refused("the run has no steps", "Take a step first.");

        var source = run.Source;
        var (printed, addition) = session.Compute(() => Print(run, name));
        var problems =
            printed.Diagnostics.Count > 0
                ? printed.Diagnostics
                : session.Compute(() =>
                    Exploration.CheckScenario(
                        source.WithText(source.Text + addition),
                        name,
                        session.Terminal.Interrupted
                    )
                );
        if (problems.Count > 0)
            return new([$"Nothing was saved, since SCENARIO {name} would not verify:"], [], problems);
        // The run is within BOUND, so any remark is about a violation.
        string[] warning = session.Compute(run.Current.Remarks).Lines.Count > 0 ? [ViolationWarning] : [];
        return Append(source, addition)
            ?? Replies.Done([.. warning, $"Added to the end of {source.Path}:", .. printed.Lines]);
    }

    private static (ExplorationReply Printed, string Addition) Print(WatchedRun run, string name)
    {
        var printed = run.Current.Scenario(name);
        var before = run.Source.Text.ReplaceLineEndings("\n");
        var addition = $"{(before.EndsWith('\n') ? "" : "\n")}\n{string.Join('\n', printed.Lines)}\n";
        // A program that passes `fmt --check` must still pass it.
        var formatted = Formatter.Format(new SourceText(run.Source.Path, before + addition)).Files;
        return formatted is [{ Text: var whole }] && whole.StartsWith(before, StringComparison.Ordinal)
            ? (printed, whole[before.Length..])
            : (printed, addition);
    }

    /// <summary>
    /// Appends to the file if it still holds the text that was checked. Null on success. No existing byte is written, whereas replacing
    /// the file could lose an edit that is saved at the same moment, and would even out mixed line ends.
    /// </summary>
    internal static ExplorationReply? Append(SourceText source, string addition)
    {
        var changed = Replies.Refused($"{source.Path} has just changed", "Save the run again.");
        try
        {
            using var file = new FileStream(source.Path, FileMode.Open, FileAccess.ReadWrite, FileShare.Read, 0);
            var bytes = new byte[file.Length];
            file.ReadExactly(bytes);
            var (text, form) = TextForm.Read(bytes);
            if (text != source.Text)
                return changed;
            WriteWhole(file, (form with { HasMark = false }).Bytes(addition));
            return null;
        }
        catch (DecoderFallbackException)
        {
            return changed;
        }
        catch (Exception e) when (Files.IsSystem(e))
        {
            var reason = $"the file cannot be written: {Files.Reason(e)}";
            const string Fix = "Make the file writable, and save the run again.";
            return Replies.Refused([
                Diagnostic.Create("MOM8004", Severity.Error, SourceSpan.WholeFile(source.Path), reason, Fix),
            ]);
        }
    }

    // On a full disk, half a SCENARIO would leave the program with a syntax error.
    private static void WriteWhole(FileStream file, byte[] addition)
    {
        var end = file.Seek(0, SeekOrigin.End);
        try
        {
            file.Write(addition);
            file.Flush(flushToDisk: true);
        }
        catch (IOException)
        {
            file.SetLength(end);
            throw;
        }
    }

    [GeneratedRegex(@"\A[A-Za-z_][A-Za-z0-9_]*\z")]
    private static partial Regex Identifier();
}
