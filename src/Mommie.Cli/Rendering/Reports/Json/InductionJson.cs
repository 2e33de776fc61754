using System.Text.Json;
using Mommie.Api;
using static Mommie.Cli.Rendering.JsonRenderer;

namespace Mommie.Cli.Rendering;

/// <summary>The members that <c>prove</c> and <c>verify --prove</c> add to a JSON report.</summary>
internal static class InductionJson
{
    /// <summary>Writes the members into the open object.</summary>
    internal static void Write(Utf8JsonWriter json, InductionReport report)
    {
        WriteClaims(json, "invariants", [.. report.Invariants.Where(c => !c.IsProperty)]);
        if (report.Invariants.Any(c => c.IsProperty))
            WriteClaims(json, "properties", [.. report.Invariants.Where(c => c.IsProperty)]);
        if (report.NoErrors is { } noErrors)
        {
            json.WriteStartObject("noErrors");
            WriteClaim(json, noErrors);
            json.WriteEndObject();
        }
        else
        {
            json.WriteNull("noErrors");
        }

        if (report.Retire is { } retire)
        {
            json.WriteStartObject("retire");
            WriteClaim(json, retire);
            json.WriteEndObject();
        }

        WriteClaims(json, "openLemmas", report.OpenLemmas);
        List(json, "lemmaObligations", report.Obligations, o => WriteObligation(json, o));
        json.WriteString("solver", report.Solver);
    }

    private static void WriteClaims(Utf8JsonWriter json, string name, IReadOnlyList<ClaimReport> claims) =>
        List(json, name, claims, claim =>
        {
            json.WriteString("name", claim.Invariant);
            WriteClaim(json, claim);
        });

    private static void WriteClaim(Utf8JsonWriter json, ClaimReport claim)
    {
        json.WriteString("verdict", Words.Of(claim.Verdict));
        json.WriteNumber("seconds", Math.Round(claim.Seconds, 3));
        List(json, "lemmas", claim.Lemmas, lemma => WriteLemma(json, lemma));
        Strings(json, "restsOn", claim.RestsOn);
        Strings(json, "needs", claim.Needs);
        Strings(json, "confirmedBy", claim.ConfirmedBy);
        json.WriteString("code", claim.Obstacle?.Code ?? claim.Run?.Violation.Code);
        json.WriteString("reason", claim.Obstacle?.Message ?? claim.Run?.Violation.Message);
        List(json, "approximations", claim.Approximations, d => WriteDiagnostic(json, d));
        Strings(json, "waitsFor", claim.WaitsFor);
        List(json, "inductive", claim.Inductive, lemma => WriteLemma(json, lemma));
        List(json, "conjectures", claim.Conjectures, lemma => WriteLemma(json, lemma));
        List(json, "open", claim.Open, o => WriteObligation(json, o));
        if (claim.Run is { } run)
            WriteRun(json, run);
        else if (claim.Counterexample is { } step)
            WriteStep(json, step);
        else
            json.WriteNull("counterexample");
    }

    private static void WriteObligation(Utf8JsonWriter json, LemmaObligation obligation)
    {
        json.WriteString("lemma", obligation.Lemma);
        json.WriteString("step", obligation.Step);
        json.WriteString("status", obligation.Status);
        json.WriteString("detail", obligation.Detail);
        Strings(json, "lemmas", obligation.Lemmas);
        if (obligation.Counterexample is { } step)
            WriteStep(json, step);
    }

    private static void WriteLemma(Utf8JsonWriter json, LemmaReport lemma)
    {
        json.WriteString("name", lemma.Name);
        json.WriteString("text", lemma.Text);
        json.WriteString("origin", lemma.IsWritten ? "written" : "derived");
        json.WriteString("template", lemma.Template);
        json.WriteString("from", lemma.From);
        Strings(json, "restsOn", lemma.RestsOn);
    }

    private static void WriteRun(Utf8JsonWriter json, RefutingRun run)
    {
        json.WriteStartObject("counterexample");
        json.WriteString("kind", "run");
        json.WriteString("model", run.Model);
        json.WriteString("modelText", run.ModelText);
        WriteViolation(json, run.Violation);
        json.WriteEndObject();
    }

    private static void WriteStep(Utf8JsonWriter json, InductionCounterexample step)
    {
        json.WriteStartObject("counterexample");
        json.WriteString("kind", "induction");
        Strings(json, "instance", step.Instance);
        Strings(json, "before", step.Before);
        json.WriteString("node", step.Node);
        json.WriteString("transition", step.Transition);
        JsonRenderer.WriteLine(json, step.Span, step.ProgramFile);
        Named(json, "bindings", step.Bindings);
        Strings(json, "lies", step.Lies);
        Strings(json, "changes", step.Changes);
        json.WriteString("violated", step.Violated);
        Strings(json, "suggestions", step.Suggestions);
        json.WriteEndObject();
    }
}
