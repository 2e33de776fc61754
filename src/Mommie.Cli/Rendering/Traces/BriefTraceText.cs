using System.Text.RegularExpressions;
using Mommie.Api;

namespace Mommie.Cli.Rendering;

/// <summary>A run as text, with one line for each step. Only lies and changes of what the claim reads get lines of their own.</summary>
internal static partial class BriefTraceText
{
    // Long values are left out of a step's line until it is this narrow.
    private const int Width = 120;

    // A value of at most this length is always shown.
    private const int ShortValue = 32;

    // A part of a step's line, and what is left of it without its value.
    private readonly record struct Effect(string Whole, string Elided);

    /// <summary>The lines of the steps.</summary>
    internal static IEnumerable<string> Lines(Story story, Style style)
    {
        var steps = story.Steps.ToDictionary<StoryStep, StoryStep, List<string>>(
            told => told,
            told => [.. LinesOf(told, story, style)],
            ReferenceEqualityComparer.Instance
        );
        var shown = DigestsIn(
            story,
            [.. steps.Values.SelectMany(lines => lines), .. story.Cause.Concat(story.State).Select(x => x.Value)]
        );
        return TraceText.WithCycle(story.Steps, story.Cycle, style, told =>
            steps[told]
                .Concat(
                    told.Digests.Where(digest => shown.Contains(digest.Name))
                        .Select(digest => TraceText.Detail("where", $"{digest.Name} = {digest.Value}", style))
                )
        );
    }

    /// <summary>What the claim reads in the last state, or its history of calls.</summary>
    internal static IEnumerable<string> State(Story story, Style style) =>
        story.Calls.Count > 0 || story.State.Count == 0
            ? TraceText.State(story, style)
            : TraceText
                .Filled(story.State.Select(value => Words.Printable($"{value.Name} {value.Value}")), Width - 20)
                .Select((line, i) => $"  {style.Strong((i == 0 ? "at the end:" : "").PadRight(11))} {line}");

    private static IEnumerable<string> LinesOf(StoryStep told, Story story, Style style)
    {
        var step = told.Step;
        List<StepStatement> received = [.. step.Used, .. told.Known];
        var bindings = step.Bindings.Where(b => told.Chosen.Contains(b.Name) || !Repeats(b.Value, step.Used)).ToList();
        var title = Words.Title(step, bindings);
        var uses = Received(step.Used.Where(s => !s.Lie));
        var trigger = uses.Length == 0 ? "" : $"{(step.Transition == "receives" ? "" : " on")} {uses}";

        var changes = told.Changes.Where(change => step.Number > 0).ToLookup(change => IsRead(change, story));
        var effects = Effects(told, changes[false]).ToList();
        if (step.Number == 0 && bindings.Count + effects.Count == 0)
            yield break;

        var isFiring = step.Used.Count > 0 && step.Transition != "receives";
        if (isFiring && told.Changes.Count + step.Published.Count + step.Emitted.Count == 0)
            effects.Add(new("has no effect", "has no effect"));

        var rest = Fitted(effects, Width - $"  {step.Number, 3}. {title}{trigger}".Length);
        yield return $"  {step.Number, 3}. {style.Strong(Words.Printable(title))}{Words.Printable(trigger + rest)}";
        if (received.Exists(s => s.Lie))
            yield return TraceText.Detail("lie", Received(received.Where(s => s.Lie)), style);
        if (changes.Contains(true))
            yield return TraceText.Detail(
                "changes",
                string.Join("; ", changes[true].Select(change => $"{change.Name}: {change.Value}")),
                style
            );
    }

    private static bool IsRead(NamedValue change, Story story) =>
        change.Name.Split('.', 2) is [_, var variable] && story.Reads.Contains(variable);

    private static IEnumerable<Effect> Effects(StoryStep told, IEnumerable<NamedValue> changes)
    {
        var step = told.Step;
        if (Received(told.Known.Where(s => !s.Lie)) is { Length: > 0 } known)
            yield return new($"knows {known}", $"knows {known}");
        foreach (var answer in step.Answers)
            yield return new($"{answer.Name} = {answer.Value}", $"{answer.Name} = {Elided(answer.Value)}");
        foreach (var change in changes)
        {
            var name = change.Name.StartsWith($"{step.Node}.", StringComparison.Ordinal)
                ? change.Name[(step.Node.Length + 1)..]
                : change.Name;
            name = LinkName.Replace(name, "");
            var elided = change.Value.Split(" -> ") is [var before, var after]
                ? $"{Elided(before)} -> {Elided(after)}"
                : Elided(change.Value);
            yield return new($"{name}: {change.Value}", $"{name}: {(elided == "... -> ..." ? "..." : elided)}");
        }

        foreach (var same in step.Published.GroupBy(s => (s.Value, s.Lie)))
        {
            var verifiers = string.Join(", ", same.SelectMany(s => s.Verifiers));
            var (verb, to) = (same.Key.Lie ? "lies" : "publishes", verifiers.Length == 0 ? "" : $" to {verifiers}");
            var record = same.Key.Value.Split('(', 2);
            var elided = record is [var type, { Length: > ShortValue }] ? $"{type}(...)" : same.Key.Value;
            yield return new($"{verb} {same.Key.Value}{to}", $"{verb} {elided}{to}");
        }

        foreach (var output in step.Emitted)
            yield return new($"emits {output.Name}({output.Value})", $"emits {output.Name}({Elided(output.Value)})");
    }

    private static string Elided(string value) => value.Length > ShortValue ? "..." : value;

    // The longest values go first, so that the most effects keep theirs.
    private static string Fitted(List<Effect> effects, int width)
    {
        var texts = effects.ConvertAll(effect => effect.Whole);
        foreach (var (i, effect) in effects.Index().OrderBy(x => x.Item.Elided.Length - x.Item.Whole.Length))
            if (texts.Sum(text => text.Length + "; ".Length) > width)
                texts[i] = effect.Elided;
        return string.Concat(texts.Select(text => $"; {text}"));
    }

    private static string Received(IEnumerable<StepStatement> statements) =>
        string.Join(
            " and ",
            statements
                .GroupBy(s => s.Value, s => s.Audited ? $"{s.Issuer} (audited)" : s.Issuer)
                .Select(issuers => $"{issuers.Key} from {string.Join(", ", issuers.Distinct())}")
        );

    // Whether a binding only repeats the statements: it is a record, a part of one, an issuer, a quorum, or a field by issuer.
    private static bool Repeats(string binding, IReadOnlyList<StepStatement> used) =>
        used.Any(s =>
            binding == s.Value
            || binding == s.Issuer
            || binding.StartsWith($"{s.Value.Split('(')[0]} {{", StringComparison.Ordinal)
            || binding.StartsWith($"MAP{{{s.Issuer}: ", StringComparison.Ordinal)
        )
        || (
            binding is ['{', .. var members, '}']
            && members.Split(", ").All(member => used.Any(s => s.Issuer == member))
        );

    // The digests that the lines name, and those inside them. A digest is defined after those that it contains.
    private static HashSet<string> DigestsIn(Story story, IEnumerable<string> lines)
    {
        var named = lines.Concat(story.Calls.Select(call => call.Call + call.Outcome)).SelectMany(NamesIn).ToHashSet();
        foreach (var digest in story.Steps.SelectMany(told => told.Digests).Reverse())
            if (named.Contains(digest.Name))
                named.UnionWith(NamesIn(digest.Value));
        return named;

        static IEnumerable<string> NamesIn(string text) => DigestName.Matches(text).Select(match => match.Value);
    }

    // A LINK is named after its first record, which would read as the type of the messages.
    [GeneratedRegex(@"\w+ (?=queue from )")]
    private static partial Regex LinkName { get; }

    [GeneratedRegex("#[0-9]+")]
    private static partial Regex DigestName { get; }
}
