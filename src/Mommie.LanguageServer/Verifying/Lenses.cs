using System.Text.Json;
using Mommie.Api;
using Mommie.Api.Editing;
using Mommie.LanguageServer.Diagnosing;
using Mommie.LanguageServer.Documents;
using Mommie.LanguageServer.Protocol;
using Mommie.LanguageServer.Talking;
using StreamJsonRpc;

namespace Mommie.LanguageServer.Verifying;

/// <summary>What stands above MODELs, INVARIANTs, PROPERTYs and deployments, and what happens when somebody clicks it.</summary>
internal sealed class Lenses(
    Workspace workspace,
    Client client,
    Diagnoser diagnoser,
    Proofs proofs,
    DeploymentRunner runner
)
{
    private const string Check = "mommie.check";
    private const string Prove = "mommie.prove";
    private const string Run = "mommie.run";

    /// <summary>The commands that the server does.</summary>
    internal static readonly string[] Commands = [Check, Prove, Run];

    [JsonRpcMethod("textDocument/codeLens", UseSingleObjectParameterDeserialization = true)]
    public async Task<IReadOnlyList<CodeLens>?> LensesAsync(DocumentParams asked, CancellationToken cancel)
    {
        if (workspace.Find(asked.TextDocument.Uri) is not { } document)
            return null;
        if (document.IsDeployment)
        {
            var top = new TextRange(new(0, 0), new(0, document.Lines.Length(0)));
            return [Lens(top, "prove", Prove, document.Uri), Lens(top, "run", Run, document.Uri)];
        }

        var program = document.Program;
        var (outline, imported) = await Server
            .ComputeAsync(() => (program.Outline, program.ImportedModels), cancel)
            .ConfigureAwait(false);
        return outline
            .Where(s => s.Kind == NameKind.Model)
            .Select(s => Lens(document.Lines.RangeOf(s.NameSpan), "check", Check, document.Uri, s.Name))
            .Concat(
                imported.Select(s =>
                    Lens(document.Lines.RangeOf(s.NameSpan), $"check {s.Name}", Check, document.Uri, s.Name)
                )
            )
            .Concat(
                outline
                    .Where(s =>
                        s
                            is {
                                Kind: NameKind.Property,
                                Detail: "INVARIANT" or "OVERRIDE INVARIANT" or "PROPERTY" or "OVERRIDE PROPERTY"
                            }
                    )
                    .Select(s => Lens(document.Lines.RangeOf(s.NameSpan), "prove", Prove, document.Uri, s.Name))
            )
            .ToList();
    }

    [JsonRpcMethod("workspace/executeCommand", UseSingleObjectParameterDeserialization = true)]
    public async Task<string?> ExecuteAsync(CommandParams asked, CancellationToken cancel)
    {
        if (asked is { Command: Answering.Writing.FixCommand, Arguments: [var edit] })
        {
            await client.AskAsync("workspace/applyEdit", ("edit", edit)).ConfigureAwait(false);
            return null;
        }

        var words = asked.Arguments?.Select(a => a.ToString()).ToList() ?? [];
        if (!Commands.Contains(asked.Command) || words.Count == 0 || workspace.Find(words[0]) is not { } document)
            throw new LocalRpcException($"'{asked.Command}' needs an open document") { ErrorCode = -32602 };
        return asked.Command switch
        {
            Check when words.Count > 1 => await CheckAsync(document, words[1], cancel).ConfigureAwait(false),
            Check => throw new LocalRpcException("the name of a MODEL is missing") { ErrorCode = -32602 },
            Prove when words.Count > 1 => await ProveAsync(document, words[1], cancel).ConfigureAwait(false),
            Prove => await ProveAsync(document, cancel).ConfigureAwait(false),
            _ => await RunAsync(document, cancel).ConfigureAwait(false),
        };
    }

    [JsonRpcMethod("window/workDoneProgress/cancel", UseSingleObjectParameterDeserialization = true)]
    public void Cancel(ProgressCancelParams cancelled) => ProgressReport.Stop(cancelled.Token.ToString());

    private async Task<string> CheckAsync(Document document, string model, CancellationToken cancel)
    {
        var program = document.Program;
        var report = await VerifyAsync(
                program,
                [],
                new VerifyOptions { Models = [model] },
                $"Checking MODEL {model}",
                cancel
            )
            .ConfigureAwait(false);
        var found = report.Models.SingleOrDefault();
        diagnoser.Add(document, program, Findings.Of(report));
        return await SayAsync(
                found?.Verdict switch
                {
                    ModelVerdict.Holds => 3,
                    ModelVerdict.Undecided when !report.Interrupted => 2,
                    ModelVerdict.Undecided => 3,
                    _ => 1,
                },
                found is null ? "The program has errors."
                    : report.Interrupted ? $"MODEL {model} is undecided: the check was stopped."
                    : $"MODEL {model} {(found.Verdict == ModelVerdict.Holds ? "" : "is ")}{Words.Of(found.Verdict)}: "
                        + $"{Words.Count(found.DistinctStates, "distinct state")}, {Words.Seconds(found.Seconds)} s."
            )
            .ConfigureAwait(false);
    }

    private async Task<string> ProveAsync(Document document, string invariant, CancellationToken cancel)
    {
        var program = document.Program;
        VerifyReport report;
        await using (
            var progress = await ProgressReport.BeginAsync(client, $"Proving {invariant}", cancel).ConfigureAwait(false)
        )
        {
            var isProperty = InvariantCertificate.PropertiesOf(program.Source).Contains(invariant);
            var options = new ProveOptions
            {
                Invariants = isProperty ? [] : [invariant],
                Properties = isProperty ? [invariant] : [],
                Proof = workspace.Beside(program.Source.Path, ".proof")?.Source,
                Uses = workspace.Beside(program.Source.Path, ".uses")?.Text ?? "",
            };
            report = await Server
                .ComputeAsync(
                    () => Verifier.Prove(program.Source, options, progress, progress.Cancel),
                    CancellationToken.None
                )
                .ConfigureAwait(false);
        }

        diagnoser.Add(document, program, Findings.Of(report));
        var (type, message) = report.Induction?.Invariants.SingleOrDefault() switch
        {
            null => (
                1,
                $"{invariant} was not attempted: {report.Diagnostics.First(d => d.Severity == Severity.Error).Message}."
            ),
            { Verdict: ProofVerdict.Proved } claim => (
                3,
                $"{invariant} is proved for every size: {Words.Count(claim.Lemmas.Count, "lemma")}, {Words.Seconds(claim.Seconds)} s."
                    + (claim.Needs.Count == 0 ? "" : $" It needs: {string.Join("; ", claim.Needs)}.")
            ),
            { Run: { } run } => (
                1,
                $"{invariant} is refuted by a run of {Words.Count(run.Violation.TraceLength, "step")} in MODEL {run.Model}."
            ),
            var claim => (report.Interrupted ? 3 : 2, $"{claim.Obstacle?.Message}."),
        };
        return await SayAsync(type, message).ConfigureAwait(false);
    }

    private async Task<string> ProveAsync(Document deployment, CancellationToken cancel)
    {
        if (workspace.ProgramOf(deployment)?.Own is not { } program)
            return await SayAsync(
                    1,
                    "The program that this deployment is FOR was not found in its directory or the one above."
                )
                .ConfigureAwait(false);
        var report = await VerifyAsync(
                program,
                [deployment.Source],
                new VerifyOptions { CheckModels = false },
                $"Proving {Path.GetFileName(deployment.Path)}",
                cancel
            )
            .ConfigureAwait(false);
        if (report.Deployments.SingleOrDefault() is not { } found)
            return await SayAsync(1, "The deployment or its program has errors.").ConfigureAwait(false);
        if (!report.Interrupted)
            proofs.Keep(deployment, program.Source, found);
        diagnoser.Add(deployment, program, Findings.Of(report));
        var proved = found.Obligations.Count(o => o.Verdict == ProofVerdict.Proved);
        return await SayAsync(
                found.Verdict switch
                {
                    ProofVerdict.Proved => 3,
                    ProofVerdict.Undecided => 2,
                    _ => 1,
                },
                $"DEPLOYMENT {found.Name} is {Words.Of(found.Verdict)}: "
                    + $"{proved} of {Words.Count(found.Obligations.Count, "obligation")} proved."
            )
            .ConfigureAwait(false);
    }

    // The verb does it, with the files as they are on the disk: its nodes are processes.
    private async Task<string> RunAsync(Document deployment, CancellationToken cancel)
    {
        if (workspace.ProgramOf(deployment) is not { } program)
            return await SayAsync(
                    1,
                    "The program that this deployment is FOR was not found in its directory or the one above."
                )
                .ConfigureAwait(false);
        await using var progress = await ProgressReport
            .BeginAsync(client, $"Running {Path.GetFileName(deployment.Path)}", cancel)
            .ConfigureAwait(false);
        using var output = new StringWriter { NewLine = "\n" };
        var code = await Server
            .ComputeAsync(() => runner(program.Path, deployment.Path, output, progress.Cancel), CancellationToken.None)
            .ConfigureAwait(false);
        await client.LogAsync(output.ToString()).ConfigureAwait(false);
        return await SayAsync(
                code == ExitCode.Ok ? 3 : 1,
                $"{Path.GetFileName(deployment.Path)}: {(code == ExitCode.Ok ? "the run succeeded" : "the run failed")}; see the log of the language server for the report."
            )
            .ConfigureAwait(false);
    }

    private async Task<VerifyReport> VerifyAsync(
        ProgramDraft program,
        IReadOnlyList<SourceText> deployments,
        VerifyOptions options,
        string title,
        CancellationToken cancel
    )
    {
        await using var progress = await ProgressReport.BeginAsync(client, title, cancel).ConfigureAwait(false);
        // Cancelled, it ends by itself with what was established.
        return await Server
            .ComputeAsync(
                () => Verifier.Verify(program.Source, deployments, options, progress, progress.Cancel),
                CancellationToken.None
            )
            .ConfigureAwait(false);
    }

    private async Task<string> SayAsync(int type, string message)
    {
        await client.ShowAsync(type, message).ConfigureAwait(false);
        return message;
    }

    private static CodeLens Lens(TextRange range, string title, string command, params object[] arguments) =>
        new(range, new(title, command, arguments));
}
