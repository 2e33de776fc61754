using System.Text;
using System.Text.RegularExpressions;
using Mommie.Replication.Codecs;
using Mommie.Replication.Messages;
using Mommie.Replication.Tests.Applications;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>How a trial ended, from the best to the worst.</summary>
internal enum TrialOutcome
{
    Right,

    /// <summary>A caller, or all replicas alike, refused a value.</summary>
    Refused,

    /// <summary>The replicas agree on an answer that is not the model's.</summary>
    Wrong,

    /// <summary>The replicas' answers or pages differ.</summary>
    Diverged,

    /// <summary>A replica threw, or a caller could not read a result.</summary>
    Crashed,
}

/// <summary>One run of a script. After a refusal or a wrong answer, the model no longer applies, but the replicas must still agree.</summary>
internal sealed partial class MachineTrial(MachineScript script, ApplicationProcess[] processes, int firstFormat)
{
    private readonly List<ApplicationProcess> replicas = [];
    private readonly List<(string Subject, string Text)> transcript = [];
    private bool isUpgraded;
    private int step;
    private string detail = "";

    public GeneratedMachine Machine => script.Machine;

    public TrialOutcome Outcome { get; private set; }

    public bool IsRight => Outcome == TrialOutcome.Right;

    /// <summary>Every refusal and warning.</summary>
    public string Messages { get; private set; } = "";

    public bool RefusesUnstorable =>
        Outcome == TrialOutcome.Refused && Machine.Templates.Intersect(TypeTemplate.Unstorable).Any();

    public bool RefusesDelegate =>
        Outcome == TrialOutcome.Refused && detail.Contains("holds a delegate", StringComparison.Ordinal);

    /// <summary>Whether the machine has an exception of ADR 0074, and a message has named the attribute that fixes it.</summary>
    public bool NamesFix =>
        Outcome != TrialOutcome.Crashed
        && Machine.Templates.Any(template =>
            template.Fix is { } fix && Messages.Contains(AttributeName().Match(fix).Value, StringComparison.Ordinal)
        );

    /// <summary>Whether format 5 must do better. An older format that accepts an unstorable value is right only by luck of the script.</summary>
    public bool IsFault => !IsRight && !RefusesUnstorable && !NamesFix;

    private int Format => isUpgraded ? ServiceFormat.Portable : firstFormat;

    public static MachineTrial Run(MachineScript script, ApplicationProcess[] processes, int format, bool upgrades)
    {
        var trial = new MachineTrial(script, processes, format);
        Array.ForEach(processes, process => process.Select(script.Machine.Name));
        trial.Attempt(TrialOutcome.Crashed, () => trial.RunSteps(upgrades));
        trial.Messages += string.Concat(processes.Select(process => process.Log));
        return trial;
    }

    /// <summary>The trials that were right in another run, and now fail without naming their fix.</summary>
    public static IEnumerable<MachineTrial> Regressions(List<MachineTrial> before, List<MachineTrial> after) =>
        after.Where((trial, i) => before[i].IsRight && trial.IsFault);

    /// <summary>Fails with a line for each fault.</summary>
    public static void AssertNone(IEnumerable<object> faults)
    {
        var lines = string.Join('\n', faults);
        Assert.True(lines.Length == 0, lines);
    }

    /// <summary>The first command, answer or snapshot whose bytes differ in another run of the script; null if there is none.</summary>
    public string? DifferenceFrom(MachineTrial other) =>
        transcript
            .Zip(other.transcript)
            .Where(pair => pair.First != pair.Second)
            .Select(pair =>
                $"seed {script.Seed}, {Machine}: {pair.First.Subject}: {Contrast(pair.First.Text, pair.Second.Text)}"
            )
            .FirstOrDefault()
        ?? (
            Outcome == other.Outcome && transcript.Count == other.transcript.Count
                ? null
                : $"{this} against {other.Outcome} {other.detail}"
        );

    public override string ToString() => $"seed {script.Seed}, {Machine}: {Outcome} {detail}";

    [GeneratedRegex(@"[A-Z]\w+(\(false\))?")]
    private static partial Regex AttributeName();

    private static string Contrast(string one, string other)
    {
        var start = Math.Max(0, one.AsSpan().CommonPrefixLength(other) - 40);
        string Excerpt(string text) => string.Concat(text.Skip(start).Take(120).Where(c => c is >= ' ' and <= '~'));
        return $"'{Excerpt(one)}' against '{Excerpt(other)}'";
    }

    private void RunSteps(bool upgrades)
    {
        processes[0].Start(Format);
        replicas.Add(processes[0]);
        for (; step < script.Steps.Count && Outcome < TrialOutcome.Diverged; step++)
        {
            if (step == script.Restart || step == script.Rebuild)
            {
                Join(processes[replicas.Count]);
            }

            if (step == script.Rebuild && !Machine.CanMixBuilds)
            {
                replicas.RemoveRange(0, 2);
            }

            if (step == script.Reload)
            {
                replicas[^1].Restore(replicas[0].Snapshot());
            }

            if (step == script.Upgrade && upgrades)
            {
                Upgrade();
            }

            Send(script.Steps[step]);
        }
    }

    private void Join(ApplicationProcess process)
    {
        process.Start(firstFormat);
        process.Restore(replicas[^1].Snapshot());
        replicas.Add(process);
        ComparePages("pages after a restore");
    }

    private void Upgrade()
    {
        var table = StaticTable.Empty;
        isUpgraded =
            Attempt(TrialOutcome.Refused, () =>
                table = StaticTable.AgreedBy(replicas.Select(replica => replica.Inspect().Entries))
            ) && replicas.ConvertAll(replica => Attempt(TrialOutcome.Refused, () => replica.RaiseFormat(table)))[0];
        ComparePages("pages after the upgrade");
    }

    private void Send(ScriptStep command)
    {
        var (caller, format, call) = (
            processes[command.Caller],
            command.IsOldCaller ? firstFormat : Format,
            default(Call)
        );
        if (!Attempt(TrialOutcome.Refused, () => call = caller.Encode(format, command.N)))
        {
            return;
        }

        Record("command", Encoding.Latin1.GetString(call.Payload.Span));
        var answers = replicas.ConvertAll(replica => replica.Execute(call)[0]);
        Compare("answers", answers.ConvertAll(ApplicationProcess.TextOf));
        ComparePages("pages");
        if (answers[0].Status != AnswerStatus.Ok)
        {
            Note(TrialOutcome.Refused, ApplicationProcess.TextOf(answers[0]));
        }
        else if (caller.Show(format, answers[0]) is var shown && IsRight && shown != command.Expected)
        {
            Note(TrialOutcome.Wrong, Contrast(shown, command.Expected));
        }
    }

    private void ComparePages(string subject) =>
        Compare(subject, replicas.ConvertAll(replica => ApplicationProcess.TextOf(replica.Snapshot())));

    private void Compare(string subject, List<string> texts)
    {
        Record(subject, texts[0]);
        if (texts.FindIndex(text => text != texts[0]) is > 0 and var other)
        {
            Note(TrialOutcome.Diverged, $"{subject} of {replicas[other].Name}: {Contrast(texts[other], texts[0])}");
            if (Format == ServiceFormat.Portable)
            {
                replicas[other].ReportDivergence();
            }
        }
    }

    private void Record(string subject, string text) => transcript.Add(($"{subject} at step {step}", text));

    private bool Attempt(TrialOutcome failure, Action action)
    {
        try
        {
            action();
            return true;
        }
        catch (DriverException e)
        {
            Note(failure, e.Message);
            return false;
        }
    }

    private void Note(TrialOutcome outcome, string message)
    {
        Messages += $"{message}\n";
        if (outcome > Outcome)
        {
            (Outcome, detail) = (outcome, $"at step {step} in format {Format}: {message}");
        }
    }
}
