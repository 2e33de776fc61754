namespace Mommie.Cli.Tests.Verdicts;

/// <summary>Adds the subject of each progress report to a list.</summary>
internal sealed class ProgressCollector(List<string> lines) : IProgress<Api.Progress>
{
    public void Report(Api.Progress value) => lines.Add(value.What);
}
