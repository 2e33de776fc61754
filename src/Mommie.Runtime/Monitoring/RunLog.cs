namespace Mommie.Runtime.Monitoring;

/// <summary>
/// The concurrent plain log of a run (docs/implementations.md). One lock orders the events of all nodes, so each prefix has the send of
/// every receipt in it. Callers hold <see cref="Gate"/>, and never call the implementation meanwhile.
/// </summary>
internal sealed class RunLog
{
    private readonly List<Line> lines = [];
    private readonly string header;

    internal RunLog(MonitoredProgram program)
    {
        Values = new(program);

        // Every member counts as logged, even without a watch. Otherwise its votes would be trusted.
        var nodes = program.Roles.Where(role => role.HasNode).SelectMany(role => role.Members).Distinct();
        header = PlainValues.Object([
            ("format", "\"mommie-trace\""),
            ("version", "1"),
            ("plain", "true"),
            ("concurrent", "true"),
            ("setting", PlainValues.Quoted(Values.Model)),
            ("nodes", PlainValues.Array(nodes.Select(node => Values.Json(node)))),
        ]);
    }

    internal Lock Gate { get; } = new();

    internal PlainValues Values { get; }

    /// <summary>Why the log lacks an event or a snapshot. To throw that into the implementation could hide it.</summary>
    internal Exception? Fault { get; set; }

    internal int Length => lines.Count;

    internal Line Add(Line line)
    {
        lines.Add(line);
        return line;
    }

    internal List<string> Text() => [header, .. lines.Select(line => line.Text()).OfType<string>()];

    /// <summary>One event.</summary>
    /// <param name="node">The node, as JSON.</param>
    /// <param name="history">That node's snapshots.</param>
    /// <param name="state">The latest of those, if the event has one.</param>
    internal sealed class Line(string node, StateHistory history, Reading[] state)
    {
        private readonly int stage = history.Stage;

        /// <summary>What has happened, as a field of the event; null if it only has a state, or is withdrawn.</summary>
        internal (string Name, string Json)? Field { get; set; }

        internal string? Text()
        {
            List<(string, string)> fields = Field is { } field ? [field] : [];
            var certain = state.Where(v => !history.MayLag(stage, v.Name)).Select(v => (v.Name, v.Json)).ToList();
            if (certain.Count > 0)
                fields.Add(("state", PlainValues.Object(certain)));
            return fields.Count == 0 ? null : PlainValues.Object([("node", node), .. fields]);
        }
    }
}
