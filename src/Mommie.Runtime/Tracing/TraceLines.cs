using System.Security.Cryptography;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime;

/// <summary>The lines of a trace of real nodes, as docs/internals/trace-format.md has them.</summary>
/// <param name="text">A value as the language writes it.</param>
internal sealed class TraceLines(Func<object?, string> text)
{
    // The lines are read by programs and people, never put into a web page unescaped.
    private static readonly JsonWriterOptions Options = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>The first line.</summary>
    internal string Header(
        NodeRun run,
        IReadOnlyList<(Principal Node, string Name, object Value)> initial,
        IReadOnlyCollection<Principal>? nodes = null,
        TracedCluster? cluster = null,
        IReadOnlyList<ExternCall>? digests = null
    ) =>
        Line(json =>
        {
            json.WriteString("format", "mommie-trace");
            json.WriteNumber("version", 1);
            json.WriteString("program", run.Program);
            json.WriteString("file", run.File);
            json.WriteString(
                "sha256",
                run.Text.Length == 0
                    ? ""
                    : Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(run.Text))).ToLowerInvariant()
            );
            json.WriteString("model", run.Model);
            json.WriteBoolean("open", true);
            if (nodes is not null)
            {
                WriteList(json, "nodes", nodes, static (j, node) => j.WriteStringValue(node.Name));
            }

            if (cluster is not null)
            {
                WriteCluster(json, cluster);
            }

            if (run.Setting is { } setting)
            {
                json.WriteString("setting", setting);
            }

            if (run.Violated is var (kind, invariant, message))
            {
                json.WriteStartObject("violated");
                json.WriteString("kind", kind);
                json.WriteString("property", invariant);
                json.WriteString("conjunct", "");
                json.WriteString("message", message);
                json.WriteEndObject();
            }

            json.WriteStartObject("start");
            WriteList(json, "byzantine", run.Liars, static (j, liar) => j.WriteStringValue(liar.Name));
            if (cluster is not null)
            {
                WriteAnswers(json, cluster.Answers);
            }
            else if (digests is { Count: > 0 })
            {
                WriteAnswers(json, digests);
            }

            if (run.Stopping.Count > 0)
            {
                WriteList(json, "mayCrash", run.Stopping, static (j, node) => j.WriteStringValue(node.Name));
            }

            json.WriteEndObject();
            WriteList(json, "initial", initial, (j, variable) =>
            {
                j.WriteStartObject();
                j.WriteString("node", variable.Node.Name);
                j.WriteString("name", variable.Name);
                WriteValue(j, "value", variable.Value);
                j.WriteEndObject();
            });
        });

    /// <summary>The line of a step.</summary>
    internal static string Step(
        int number,
        string kind,
        Principal node,
        string transition,
        Action<Utf8JsonWriter> rest
    ) =>
        Line(json =>
        {
            json.WriteNumber("step", number);
            json.WriteString("kind", kind);
            json.WriteString("node", node.Name);
            json.WriteString("transition", transition);
            rest(json);
        });

    /// <summary>Where a transition stands in the program.</summary>
    internal static void WriteSpan(Utf8JsonWriter json, TransitionPlace place)
    {
        json.WriteStartObject("span");
        json.WriteString("file", place.File);
        json.WriteNumber("line", place.Line);
        json.WriteNumber("column", place.Column);
        json.WriteNumber("endLine", place.EndLine);
        json.WriteNumber("endColumn", place.EndColumn);
        json.WriteEndObject();
    }

    /// <summary>What a transition did; <paramref name="published"/> collects the statements that the trace has shown.</summary>
    internal void WriteFiring(Utf8JsonWriter json, NodeFiring firing, HashSet<Statement> published)
    {
        WriteList(json, "bindings", firing.Bindings, (j, binding) =>
        {
            j.WriteStartObject();
            j.WriteString("name", binding.Name);
            WriteValue(j, "value", binding.Value);
            j.WriteEndObject();
        });
        WriteList(
            json,
            "changed",
            firing.Before.Zip(firing.After).Where(v => !v.First.Value.Equals(v.Second.Value)),
            (j, variable) =>
            {
                j.WriteStartObject();
                j.WriteString("node", firing.Node.Name);
                j.WriteString("name", variable.First.Name);
                WriteValue(j, "before", variable.First.Value);
                WriteValue(j, "after", variable.Second.Value);
                j.WriteEndObject();
            }
        );

        // A statement published again is the one that is there. Each message is a new one.
        WriteStatements(json, "published", firing.Published.Where(s => s.Record is IMessage || published.Add(s)));
        WriteCalls(json, "outputs", firing.Outputs);
    }

    /// <summary>Statements, as they were published.</summary>
    internal void WriteStatements(Utf8JsonWriter json, string name, IEnumerable<Statement> statements) =>
        WriteList(json, name, statements, (j, statement) =>
        {
            j.WriteStartObject();
            j.WriteString("issuer", statement.Issuer.Name);
            WriteList(j, "verifiers", statement.Verifiers, static (names, p) => names.WriteStringValue(p.Name));
            var auditors = statement.Auditors.IsAnyone ? ["ANYONE"] : statement.Auditors.Members.Select(p => p.Name);
            WriteList(j, "auditors", auditors, static (names, auditor) => names.WriteStringValue(auditor));
            j.WriteString("record", statement.Record.RecordName);
            WriteValue(j, "value", statement.Record);
            j.WriteEndObject();
        });

    /// <summary>What the application answered.</summary>
    internal void WriteAnswers(Utf8JsonWriter json, IEnumerable<ExternCall> answers) =>
        WriteList(json, "answers", answers, (j, answer) =>
        {
            j.WriteStartObject();
            j.WriteString("call", answer.Name);
            WriteValues(j, "arguments", answer.Arguments);
            WriteValue(j, "value", answer.Result);
            j.WriteEndObject();
        });

    /// <summary>A list of values.</summary>
    internal void WriteValues(Utf8JsonWriter json, string name, IEnumerable<object?> values) =>
        WriteList(json, name, values, WriteText);

    private static void WriteCluster(Utf8JsonWriter json, TracedCluster cluster)
    {
        json.WriteString("programHash", cluster.ProgramHash);
        json.WriteString("epoch", cluster.Epoch);
        WriteList(json, "principals", cluster.Roles, static (j, role) =>
        {
            j.WriteStartObject();
            j.WriteString("role", role.Name);
            WriteList(j, "members", role.Members, static (names, p) => names.WriteStringValue(p.Name));
            j.WriteEndObject();
        });
    }

    private void WriteCalls(Utf8JsonWriter json, string name, IEnumerable<NodeCall> calls) =>
        WriteList(json, name, calls, (j, call) =>
        {
            j.WriteStartObject();
            j.WriteString("name", call.Port);
            WriteValues(j, "arguments", call.Arguments);
            j.WriteEndObject();
        });

    private void WriteValue(Utf8JsonWriter json, string name, object? value)
    {
        json.WritePropertyName(name);
        WriteText(json, value);
    }

    private void WriteText(Utf8JsonWriter json, object? value)
    {
        json.WriteStartObject();
        json.WriteString("text", text(value));
        json.WriteEndObject();
    }

    private static void WriteList<T>(
        Utf8JsonWriter json,
        string name,
        IEnumerable<T> items,
        Action<Utf8JsonWriter, T> write
    )
    {
        json.WriteStartArray(name);
        foreach (var item in items)
        {
            write(json, item);
        }

        json.WriteEndArray();
    }

    private static string Line(Action<Utf8JsonWriter> fields)
    {
        using var buffer = new MemoryStream();
        using (var json = new Utf8JsonWriter(buffer, Options))
        {
            json.WriteStartObject();
            fields(json);
            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(buffer.ToArray());
    }
}
