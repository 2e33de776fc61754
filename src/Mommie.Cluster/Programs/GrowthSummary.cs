using Mommie.Runtime.Nodes;

namespace Mommie.Cluster.Programs;

/// <summary>The line in which <c>run</c> and <c>node</c> say what may grow.</summary>
internal static class GrowthSummary
{
    private const int MaxNames = 3;

    /// <summary>The line for a program.</summary>
    /// <param name="program">The generated code.</param>
    /// <param name="file">The file that it was generated from, if that is known.</param>
    internal static string Of(NodeProgram program, string file = "PROGRAM") =>
        program.MayGrow switch
        {
            [] => $"memory is bounded; `mommie generate {file} --explain` shows the bounds",
            var names => $"memory may grow: {Listed(names)}; `mommie generate {file} --explain` says why",
        };

    private static string Listed(IReadOnlyList<string> names) =>
        string.Join(", ", names.Take(MaxNames)) + (names.Count > MaxNames ? $" and {names.Count - MaxNames} more" : "");
}
