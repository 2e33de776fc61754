using System.Text.Json;
using Mommie.Api;
using Mommie.Cli.Commands;
using Mommie.Cluster;
using Mommie.Cluster.Optimizing;
using Mommie.Cluster.Simulating;
using Mommie.Cluster.Status;
using Mommie.Gate;
using Mommie.Tooling.Health;

namespace Mommie.Cli.Rendering;

/// <summary>One JSON object per command. Keys are only ever added; numbers are numbers; absent things are null or empty.</summary>
internal sealed class JsonRenderer(TextWriter output) : IRenderer
{
    /// <inheritdoc/>
    public bool ForPeople => false;

    /// <inheritdoc/>
    public bool IsComplete { get; private set; }

    /// <inheritdoc/>
    public void Line(string text) { }

    /// <inheritdoc/>
    public void Diagnostics(IReadOnlyList<Diagnostic> diagnostics, ExitCode code) =>
        Write(json =>
        {
            json.WriteString("verdict", VerdictOf(code));
            WriteDiagnostics(json, diagnostics);
        });

    /// <inheritdoc/>
    public void Mutation(MutationReport report, bool listsAll) =>
        Write(json =>
        {
            json.WriteString("verdict", VerdictOf(ExitCodes.Of(report.Verdict)));
            WriteDiagnostics(json, report.Diagnostics);
            MutationJson.Write(json, report);
        });

    /// <inheritdoc/>
    public void Replay(ReplaySummary summary) =>
        Write(json =>
        {
            json.WriteString("verdict", VerdictOf(summary.Code));
            WriteDiagnostics(json, summary.Diagnostics);
            summary.Write(json);
        });

    /// <inheritdoc/>
    public void Drive(DriveSummary summary) =>
        Write(json =>
        {
            json.WriteString("verdict", VerdictOf(summary.Report.Code));
            WriteDiagnostics(json, summary.Report.Diagnostics);
            summary.Write(json);
        });

    /// <inheritdoc/>
    public void Explanations(IReadOnlyList<Explanation> explanations, IReadOnlyList<Concept> concepts) =>
        Write(json =>
        {
            List(json, "explanations", explanations, e =>
            {
                json.WriteString("code", e.Code);
                json.WriteString("title", e.Title);
                json.WriteString("explanation", e.Text);
                json.WriteString("example", e.Example);
                json.WriteString("section", e.Section);
            });
            List(json, "concepts", concepts, c =>
            {
                json.WriteString("term", c.Term);
                json.WriteString("explanation", c.Text);
                json.WriteString("section", c.Section);
            });
        });

    /// <inheritdoc/>
    public void Mechanisms(MechanismTable table, ExitCode code) =>
        Write(json =>
        {
            json.WriteString("verdict", VerdictOf(code));
            WriteDiagnostics(json, table.Diagnostics);
            List(json, "mechanisms", table.Mechanisms, m =>
            {
                json.WriteString("name", m.Name);
                json.WriteBoolean("builtIn", m.BuiltIn);
                foreach (var property in m.Properties)
                {
                    json.WriteStartObject(property.Name);
                    json.WriteString("answer", property.Answer);
                    Strings(json, "because", property.Because);
                    json.WriteEndObject();
                }

                json.WriteString("cost", m.Cost);
            });
            json.WriteString("solver", table.Solver);
        });

    /// <summary>The list of what was asked about mechanisms, beside the files with the questions.</summary>
    internal static void Proofs(Utf8JsonWriter json, MechanismTable table)
    {
        json.WriteString("solver", table.Solver);
        List(
            json,
            "questions",
            table
                .Mechanisms.SelectMany(m =>
                    m.Properties.SelectMany(p => p.Proofs.Select(proof => (m.Name, Property: p.Name, p.Answer, proof)))
                )
                .ToList(),
            q =>
            {
                json.WriteString("mechanism", q.Name);
                json.WriteString("property", q.Property);
                json.WriteString("answer", q.Answer);
                json.WriteString("code", q.proof.Code);
                json.WriteString("claim", q.proof.Claim);
                json.WriteString("verdict", Words.Of(q.proof.Verdict));
                json.WriteString("file", q.proof.File.Name);
            }
        );
    }

    /// <inheritdoc/>
    public void Growth(
        string program,
        IReadOnlyList<GrowthFinding> findings,
        IReadOnlyList<MatchingPlan> plans,
        IReadOnlyList<Diagnostic> diagnostics
    ) =>
        Write(json =>
        {
            json.WriteString("verdict", VerdictOf(ExitCode.Ok));
            WriteDiagnostics(json, diagnostics);
            List(json, "growth", findings, finding =>
            {
                json.WriteString("node", finding.Node);
                json.WriteString("kind", finding.Kind);
                json.WriteString("name", finding.Name);
                WriteSpan(json, finding.Span);
                json.WriteBoolean("bounded", finding.IsBounded);
                json.WriteString("reason", finding.Reason);
                json.WriteString("mend", finding.Fix);
            });
            List(json, "matching", plans, plan => MatchingJson.Write(json, plan));
        });

    /// <inheritdoc/>
    public void Status(StatusReport report, bool listsPeers) =>
        Write(json =>
        {
            json.WriteString("verdict", VerdictOf(report.Code));
            StatusDocument.Write(json, report);
            WriteDiagnostics(json, report.Diagnostics);
        });

    /// <inheritdoc/>
    public void Service(ServiceStatus status) =>
        Write(json =>
        {
            json.WriteString("verdict", VerdictOf(status.Code));
            json.WriteStartArray("nodes");
            json.WriteEndArray();
            ServiceDocument.Write(json, status);
            WriteDiagnostics(json, status.Diagnostics);
        });

    /// <inheritdoc/>
    public void Health(HealthReport report) =>
        Write(json =>
        {
            json.WriteString("verdict", VerdictOf(report.Code));
            List(json, "items", report.Items, item =>
            {
                json.WriteString("name", item.Name);
                json.WriteBoolean("found", item.Found);
                json.WriteBoolean("needed", item.Needed);
                json.WriteString("detail", item.Detail);
                json.WriteString("mend", item.Mend);
            });
        });

    /// <inheritdoc/>
    public void Trace(TraceReport trace) =>
        Write(json =>
        {
            json.WriteString("program", trace.ProgramFile);
            json.WriteString("name", trace.ProgramName);
            json.WriteString("model", trace.Model);
            Changes(json, trace.ModelChanges);
            json.WriteStartObject("violated");
            WriteViolation(json, trace.Violation);
            json.WriteEndObject();
        });

    /// <inheritdoc/>
    public void Run(RunReport report) =>
        Write(json =>
        {
            json.WriteString("verdict", VerdictOf(report.Code));
            RunJson.Write(json, report);
            WriteDiagnostics(json, report.Diagnostics);
        });

    /// <inheritdoc/>
    public void Optimization(OptimizationReport report, string file) =>
        Write(json =>
        {
            json.WriteString("verdict", VerdictOf(report.Code));
            OptimizationJson.Write(json, report, file);
            WriteDiagnostics(json, report.Diagnostics);
        });

    /// <inheritdoc/>
    public void Simulation(SimulationReport report) =>
        Write(json =>
        {
            json.WriteString("verdict", VerdictOf(report.Code));
            SimulationJson.Write(json, report);
            if (report.Trace is { } trace)
            {
                json.WriteStartObject("violated");
                WriteViolation(json, trace.Violation);
                json.WriteEndObject();
            }

            WriteDiagnostics(json, report.Diagnostics);
        });

    /// <inheritdoc/>
    public void Gate(GateReport report) =>
        Write(json =>
        {
            json.WriteString("verdict", report.Verdict);
            json.WriteString("summary", report.Summary);
            WriteDiagnostics(json, report.Findings);
        });

    /// <inheritdoc/>
    public void Verification(VerifyReport report, bool whole = false, bool verbose = false) =>
        Write(json =>
        {
            json.WriteString("program", report.Program);
            json.WriteString("name", report.ProgramName);
            json.WriteString("verdict", Words.Of(report.Verdict));
            json.WriteBoolean("interrupted", report.Interrupted);
            WriteDiagnostics(json, report.Diagnostics);
            List(json, "models", report.Models, m => WriteModel(json, m, report.Program));
            List(json, "deployments", report.Deployments, d => WriteDeployment(json, d));
            Strings(json, "vacuous", report.Vacuous);
            List(json, "gaps", report.Gaps, gap =>
            {
                json.WriteString("what", gap.What);
                json.WriteString("model", gap.Model.Length > 0 ? gap.Model : null);
                json.WriteString("statement", gap.Line);
                json.WriteBoolean("stated", gap.IsStated);
                WriteLine(json, gap.Span, report.Program);
            });
            if (report.Induction is { } induction)
                InductionJson.Write(json, induction);
        });

    /// <summary>The items that <c>--set</c> has put into a MODEL, if there are any.</summary>
    internal static void Changes(Utf8JsonWriter json, string changes)
    {
        if (changes.Length > 0)
            json.WriteString("set", changes);
    }

    private static void WriteModel(Utf8JsonWriter json, ModelReport m, string program)
    {
        json.WriteString("name", m.Name);
        Changes(json, m.ModelChanges);
        if (m.ChangedText.Length > 0)
            json.WriteString("modelText", m.ChangedText);
        if (m.Widened.Length > 0)
            json.WriteString("widened", m.Widened);
        if (m.IsViolationExpected)
            json.WriteBoolean("expected", true);
        json.WriteString("verdict", Words.Of(m.Verdict));
        Strings(json, "checked", m.Checked);
        json.WriteString("search", m.Search);
        json.WriteNumber("maxDepth", m.MaxDepth);
        json.WriteString("foundBy", m.FoundBy);
        WriteSimulation(json, m.Simulation);
        json.WriteNumber("distinctStates", m.DistinctStates);
        json.WriteNumber("generatedStates", m.GeneratedStates);
        json.WriteNumber("depth", m.Depth);
        json.WriteNumber("seconds", Math.Round(m.Seconds, 3));
        Strings(json, "reductions", m.Reductions);
        Strings(json, "restrictions", m.Restrictions);
        LeftOut.Write(json, m.LeftOut);
        List(json, "limits", m.Limits, l =>
        {
            json.WriteString("text", l.Text);
            json.WriteString("widen", l.Widen);
        });
        List(json, "coverage", m.Coverage, c =>
        {
            json.WriteString("transition", c.Transition);
            json.WriteNumber("fired", c.Fired);
            WriteLine(json, c.Span, program);
        });
        json.WriteString("reason", m.Reason);
        if (m.Violated is null)
        {
            json.WriteNull("violated");
        }
        else
        {
            json.WriteStartObject("violated");
            WriteViolation(json, m.Violated);
            json.WriteEndObject();
        }

        json.WriteNumber("collisionProbability", m.CollisionProbability);
        WriteExplosion(json, m);
        Strings(json, "vacuous", m.Vacuous);
        if (m.CrossCheck is { } crossCheck)
            CrossCheckJson.Write(json, crossCheck);
        foreach (var kind in m.Reachable.GroupBy(r => r.IsScenario ? "scenarios" : "reachable"))
            List(json, kind.Key, [.. kind], r => WriteReachable(json, r));
    }

    private static void WriteReachable(Utf8JsonWriter json, ReachReport r)
    {
        json.WriteString("name", r.Name);
        json.WriteString("verdict", Words.Of(r));
        json.WriteString("message", r.Diagnostic.Message);
        if (r.Prefix is not null)
        {
            json.WriteStartObject("prefix");
            WriteViolation(json, r.Prefix);
            json.WriteEndObject();
        }

        if (r.Witness is null)
        {
            json.WriteNull("witness");
            return;
        }

        json.WriteStartObject("witness");
        WriteViolation(json, r.Witness);
        json.WriteEndObject();
    }

    private static void WriteExplosion(Utf8JsonWriter json, ModelReport m)
    {
        List(json, "largest", m.Largest, c =>
        {
            json.WriteString("kind", c.Kind);
            json.WriteString("name", c.Name);
            json.WriteNumber("values", c.Values);
        });
        List(json, "suggestions", m.Suggestions, s =>
        {
            json.WriteString("line", s.Line);
            json.WriteBoolean("replaces", s.Replaces);
        });
    }

    private static void WriteSimulation(Utf8JsonWriter json, Api.Simulation? s)
    {
        if (s is null)
        {
            json.WriteNull("simulation");
            return;
        }

        json.WriteStartObject("simulation");
        json.WriteNumber("walks", s.Walks);
        json.WriteNumber("made", s.Made);
        json.WriteNumber("seed", s.Seed);
        json.WriteNumber("depth", s.Depth);
        json.WriteNumber("ended", s.Ended);
        json.WriteNumber("undrawn", s.Undrawn);
        json.WriteNumber("outsideBound", s.OutsideBound);
        json.WriteNumber("cutShort", s.CutShort);
        json.WriteNumber("brief", s.Brief);
        json.WriteBoolean("uncounted", s.Uncounted);
        if (s.Found >= 0)
            json.WriteNumber("found", s.Found);
        else
            json.WriteNull("found");
        json.WriteStartArray("neverTaken");
        foreach (var untaken in s.Untaken)
        {
            json.WriteStartObject();
            json.WriteString("transition", untaken.Transition);
            json.WriteString("branch", untaken.Branch);
            WriteSpan(json, untaken.Span);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    /// <summary>Writes the members of a violation.</summary>
    internal static void WriteViolation(Utf8JsonWriter json, Violation v)
    {
        json.WriteString("property", v.Property);
        json.WriteString("code", v.Code);
        json.WriteString("conjunct", v.Conjunct);
        json.WriteString("message", v.Message);
        json.WriteString("mend", v.Diagnostic.Mend);
        WriteLine(json, v.Span, v.ProgramFile);
        Named(json, "values", v.Values);
        json.WriteNumber("traceLength", v.TraceLength);
        if (!v.IsRunKnown)
            json.WriteBoolean("runKnown", false);
        if (v.Cycle >= 0)
            json.WriteNumber("cycle", v.Cycle);
        List(json, "trace", v.Trace, step => WriteStep(json, step, v.ProgramFile));
    }

    private static void WriteStep(Utf8JsonWriter json, TraceStep step, string program)
    {
        json.WriteNumber("step", step.Number);
        json.WriteString("node", step.Node);
        json.WriteString("transition", step.Transition);
        WriteLine(json, step.Span, program);
        Named(json, "bindings", step.Bindings);
        List(json, "used", step.Used, s => WriteStatement(json, s));
        List(json, "changes", step.Changes, change =>
        {
            json.WriteString("node", change.Node);
            json.WriteString("variable", change.Variable);
            json.WriteString("before", change.Before);
            json.WriteString("after", change.After);
        });
        List(json, "published", step.Published, s => WriteStatement(json, s));
        Named(json, "answers", step.Answers);
        List(json, "emitted", step.Emitted, e =>
        {
            json.WriteString("output", e.Name);
            json.WriteString("arguments", e.Value);
        });
    }

    private static void WriteStatement(Utf8JsonWriter json, StepStatement statement)
    {
        json.WriteString("statement", statement.Text);
        json.WriteBoolean("lie", statement.Lie);
    }

    private static void WriteUntil(Utf8JsonWriter json, UntilReport line)
    {
        json.WriteNumber("line", line.Line.StartLine);
        json.WriteString("lineText", line.LineText);
        Strings(json, "records", line.Records);
        json.WriteBoolean("coversSecondCall", line.CoversSecondCall);
        List(json, "checks", line.Checks, check => WriteUntilCheck(json, check));
    }

    private static void WriteUntilCheck(Utf8JsonWriter json, UntilCheck check)
    {
        json.WriteString("property", check.Property);
        json.WriteString("model", check.Model);
        json.WriteString("verdict", check.Verdict is { } verdict ? Words.Of(verdict) : null);
        json.WriteStartObject("calls");
        foreach (var (input, calls) in check.Calls)
        {
            if (calls is { } most)
                json.WriteNumber(input, most);
            else
                json.WriteNull(input);
        }

        json.WriteEndObject();
    }

    private static void WriteDeployment(Utf8JsonWriter json, DeploymentReport d)
    {
        json.WriteString("file", d.File);
        json.WriteString("name", d.Name);
        json.WriteString("verdict", Words.Of(d.Verdict));
        json.WriteNumber("seconds", Math.Round(d.Seconds, 3));
        if (d.Until.Count > 0)
            List(json, "until", d.Until, line => WriteUntil(json, line));
        List(json, "obligations", d.Obligations, o =>
        {
            json.WriteString("id", o.Id);
            json.WriteString("code", o.Code);
            json.WriteString("site", o.Site);
            if (o.Line.StartLine > 0)
                json.WriteNumber("line", o.Line.StartLine);
            else
                json.WriteNull("line");
            json.WriteString("lineText", o.LineText);
            json.WriteString("verdict", Words.Of(o.Verdict));
            json.WriteString("claim", o.Claim);
            json.WriteString("reason", o.Reason);
            Strings(json, "core", o.Core);
            json.WriteStartArray("coreLines");
            foreach (var line in o.CoreLines)
                json.WriteNumberValue(line);
            json.WriteEndArray();
            Strings(json, "assumes", o.Assumes);
            Strings(json, "attack", o.Attack);
            json.WriteString("mend", o.Mend);
            Fixes(json, o.Fixes);
            json.WriteBoolean("vacuous", o.Vacuous);
            json.WriteString("solver", o.Solver);
        });
    }

    private static void WriteDiagnostics(Utf8JsonWriter json, IReadOnlyList<Diagnostic> diagnostics) =>
        List(json, "diagnostics", diagnostics, d => WriteDiagnostic(json, d));

    /// <summary>Writes the members of a diagnostic.</summary>
    internal static void WriteDiagnostic(Utf8JsonWriter json, Diagnostic d)
    {
        json.WriteString("code", d.Code);
        json.WriteString("severity", Words.Of(d.Severity));
        WriteSpan(json, d.Span);
        json.WriteString("message", d.Message);
        json.WriteString("mend", d.Mend);
        List(json, "related", d.Related, r =>
        {
            WriteSpan(json, r.Span);
            json.WriteString("message", r.Message);
        });
        Fixes(json, d.Fixes);
    }

    private static void Fixes(Utf8JsonWriter json, IReadOnlyList<TextFix> fixes) => List(json, "fixes", fixes, f =>
        {
            json.WriteString("title", f.Title);
            WriteSpan(json, f.Span);
            json.WriteString("text", f.Text);
        });

    /// <summary>Writes a line of the program, and its file unless that is the program's own.</summary>
    internal static void WriteLine(Utf8JsonWriter json, SourceSpan span, string program)
    {
        json.WriteNumber("line", span.StartLine);
        if (ProgramLines.IsElsewhere(span, program))
            json.WriteString("file", span.File);
    }

    internal static void WriteSpan(Utf8JsonWriter json, SourceSpan span)
    {
        json.WriteString("file", span.File);
        json.WriteNumber("line", span.StartLine);
        json.WriteNumber("column", span.StartColumn);
        json.WriteNumber("endLine", span.EndLine);
        json.WriteNumber("endColumn", span.EndColumn);
    }

    /// <summary>Writes names and values as an object.</summary>
    internal static void Named(Utf8JsonWriter json, string name, IReadOnlyList<NamedValue> values)
    {
        json.WriteStartObject(name);
        // A name twice would be two keys of one object: the last one counts, as it does to readers of JSON.
        foreach (var value in values.GroupBy(v => v.Name, StringComparer.Ordinal))
            json.WriteString(value.Key, value.Last().Value);
        json.WriteEndObject();
    }

    /// <summary>Writes a list of texts.</summary>
    internal static void Strings(Utf8JsonWriter json, string name, IReadOnlyList<string> values)
    {
        json.WriteStartArray(name);
        foreach (var value in values)
            json.WriteStringValue(value);
        json.WriteEndArray();
    }

    /// <summary>Writes a list of objects.</summary>
    internal static void List<T>(Utf8JsonWriter json, string name, IReadOnlyList<T> items, Action<T> write)
    {
        json.WriteStartArray(name);
        foreach (var item in items)
        {
            json.WriteStartObject();
            write(item);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    private void Write(Action<Utf8JsonWriter> body)
    {
        IsComplete = true;
        output.Write(JsonText.Object(body));
    }

    private static string VerdictOf(ExitCode code) =>
        code switch
        {
            ExitCode.Ok => "ok",
            ExitCode.Refuted => "refuted",
            ExitCode.Undecided => "undecided",
            _ => "error",
        };
}
