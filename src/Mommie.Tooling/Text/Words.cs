using System.Globalization;
using Mommie.Api;

namespace Mommie.Tooling;

/// <summary>Words and numbers that renderers share. JSON and text use the same words for verdicts.</summary>
internal static class Words
{
    /// <summary><c>ok</c>, <c>refuted</c>, <c>undecided</c>, <c>error</c>.</summary>
    internal static string Of(Verdict verdict) =>
        verdict switch
        {
            Verdict.Ok => "ok",
            Verdict.Refuted => "refuted",
            Verdict.Undecided => "undecided",
            _ => "error",
        };

    /// <summary><c>holds</c>, <c>violated</c>, <c>undecided</c>.</summary>
    internal static string Of(ModelVerdict verdict) =>
        verdict switch
        {
            ModelVerdict.Holds => "holds",
            ModelVerdict.Violated => "violated",
            _ => "undecided",
        };

    /// <summary>The verdict of a REACHABLE or a SCENARIO.</summary>
    internal static string Of(ReachReport report) =>
        report.Verdict switch
        {
            ReachVerdict.Reached => report.IsScenario ? "matched" : "reached",
            ReachVerdict.Unreachable => report.IsScenario ? "unmatched" : "unreachable",
            _ => "undecided",
        };

    /// <summary>What a recorded run shows of its property.</summary>
    internal static string Shown(Violation run) =>
        run.Code switch
        {
            "MOM4025" => "reached",
            "MOM4029" => "stuck",
            "MOM4102" => "where replay stops",
            _ => "violated",
        };

    /// <summary><c>proved</c>, <c>refuted</c>, <c>undecided</c>.</summary>
    internal static string Of(ProofVerdict verdict) =>
        verdict switch
        {
            ProofVerdict.Proved => "proved",
            ProofVerdict.Refuted => "refuted",
            _ => "undecided",
        };

    /// <summary><c>error</c>, <c>warning</c>, <c>info</c>.</summary>
    internal static string Of(Severity severity) =>
        severity switch
        {
            Severity.Error => "error",
            Severity.Warning => "warning",
            _ => "info",
        };

    /// <summary>Thousands are set apart: <c>62,469</c>.</summary>
    internal static string Number(long n) => n.ToString("N0", CultureInfo.InvariantCulture);

    /// <summary>Seconds with one digit; two below a second.</summary>
    internal static string Seconds(double s) => s.ToString(s < 1 ? "0.00" : "0.0", CultureInfo.InvariantCulture);

    /// <summary>A size in the largest binary unit that fits: <c>512 B</c>, <c>1.5 MiB</c>.</summary>
    internal static string Bytes(long bytes) =>
        bytes switch
        {
            < 1 << 10 => $"{bytes} B",
            < 1 << 20 => FormattableString.Invariant($"{bytes / 1024.0:0.#} KiB"),
            < 1 << 30 => FormattableString.Invariant($"{bytes / 1048576.0:0.#} MiB"),
            _ => FormattableString.Invariant($"{bytes / 1073741824.0:0.#} GiB"),
        };

    /// <summary>A duration as a deployment writes it, exactly: <c>250ms</c>, <c>2s</c>.</summary>
    internal static string Duration(long microseconds) =>
        microseconds % 1_000_000 == 0 ? $"{microseconds / 1_000_000}s"
        : microseconds % 1_000 == 0 ? $"{microseconds / 1_000}ms"
        : $"{microseconds}us";

    /// <summary>The beginning of a text that may be of any length.</summary>
    internal static string Short(string text) => text.Length <= 60 ? text : $"{text.AsSpan(0, 57)}...";

    /// <summary><c>1 step</c>, <c>2 steps</c>.</summary>
    internal static string Count(long n, string noun) => n == 1 ? $"1 {noun}" : $"{Number(n)} {noun}s";

    /// <summary><c>1, 2 and 5</c>.</summary>
    internal static string List(IReadOnlyList<string> items) =>
        items.Count switch
        {
            0 => "",
            1 => items[0],
            _ => string.Join(", ", items.Take(items.Count - 1)) + " and " + items[^1],
        };

    /// <summary>What is wrong and how to mend it, as sentences.</summary>
    internal static string WithMend(Diagnostic d) =>
        d.Mend is null ? d.Message
        : d.Message.EndsWith('.') ? $"{d.Message} {d.Mend}"
        : $"{d.Message}. {d.Mend}";

    /// <summary><c>file(l,c,l2,c2)</c>; the file alone where there is no place, the tool where there is no file.</summary>
    internal static string Place(SourceSpan span) =>
        span.File.Length == 0 ? "mommie"
        : span.StartLine < 1 ? Printable(span.File)
        : $"{Printable(span.File)}({span.StartLine},{span.StartColumn},{span.EndLine},{span.EndColumn})";

    /// <summary><c>MODEL m</c>, or <c>changed MODEL m</c> if <c>--set</c> has put items into it.</summary>
    internal static string Model(string name, string changes) =>
        $"{(changes.Length > 0 ? "changed " : "")}MODEL {name}";

    /// <summary><c>r1: Execute(m = ..., c = c1)</c>; of the start, what was chosen before the first step.</summary>
    internal static string Title(TraceStep step, IEnumerable<NamedValue>? shown = null)
    {
        var bindings = string.Join(", ", (shown ?? step.Bindings).Select(b => $"{b.Name} = {b.Value}"));
        if (step.Number == 0)
            return bindings.Length == 0 ? "the start" : $"the start, {bindings}";
        return bindings.Length == 0 ? $"{step.Node}: {step.Transition}" : $"{step.Node}: {step.Transition}({bindings})";
    }

    /// <summary>Control characters of a hostile file must not reach the terminal.</summary>
    internal static string Printable(string text) =>
        text.Any(IsControl) ? new string(text.Select(c => IsControl(c) ? '\uFFFD' : c).ToArray()) : text;

    // Marks that turn the order of reading around make a line look like another.
    private static bool IsControl(char c) =>
        (char.IsControl(c) && c != '\t')
        || c is '\u2028' or '\u2029' or (>= '\u202A' and <= '\u202E') or (>= '\u2066' and <= '\u2069');
}
