using Mommie.Tooling.Input;

namespace Mommie.Cli.Rendering;

/// <summary>The renderers by the names of <c>--format</c>.</summary>
internal static class Renderers
{
    /// <summary>The renderer for a format's name.</summary>
    internal static IRenderer Of(string format, Terminal terminal, Files files, bool fullRuns = false) =>
        format switch
        {
            "json" => Jit.IsPresent ? new JsonRenderer(terminal.Output) : throw Jit.TakeOver(),
            "sarif" => Jit.IsPresent ? new SarifRenderer(terminal.Output) : throw Jit.TakeOver(),
            "msbuild" => new MSBuildRenderer(terminal.Output),
            _ => new TextRenderer(terminal, files, fullRuns),
        };
}
