using System.Text;
using System.Text.Json;
using Mommie.Api;
using Mommie.Tooling.Input;

namespace Mommie.Cluster.Driving;

/// <summary>All that decides a run of a deterministic implementation. Its file has a header, and a line of JSON for each move.</summary>
/// <param name="Seed">The seed that the nodes get.</param>
/// <param name="Moves">The moves, which are numbered from 1.</param>
internal sealed record Schedule(int Seed, IReadOnlyList<Move> Moves)
{
    private const string Format = "mommie-schedule";
    private const int Version = 1;

    /// <summary>Reads a file.</summary>
    /// <exception cref="InputException">It is not a schedule for these nodes.</exception>
    internal static Schedule Read(SourceText file, DrivenModel model)
    {
        var lines = file
            .Text.Split('\n')
            .Select((text, i) => (Number: i + 1, Text: text))
            .Where(line => !string.IsNullOrWhiteSpace(line.Text))
            .Select(line => (line.Number, Json: Protocol.Parse(Encoding.UTF8.GetBytes(line.Text)) ?? default))
            .ToList();
        var header = lines.FirstOrDefault().Json;
        if (Protocol.Text(header, "format") != Format || Number(header, "seed") is not { } seed)
            throw Unusable(1, "the file does not begin with the header of a schedule");
        if (Number(header, "version") != Version)
            throw Unusable(1, $"the schedule is not of version {Version}");
        return new(seed, [.. lines.Skip(1).Select(line => ReadMove(line.Number, line.Json))]);

        Move ReadMove(int line, JsonElement json)
        {
            var name = Protocol.Text(json, "name");
            if (Protocol.Text(json, "node") is not { } node)
                throw Unusable(line, "expected a move, as a JSON object with a `node`");
            if (model.Nodes.All(known => known.NodeName != node))
                throw Unusable(line, $"MODEL {model.Name} has no node {Words.Short(node)}");
            return Protocol.Text(json, "move") switch
            {
                "tick" => new(MoveKind.Tick, node),
                "restart" => new(MoveKind.Restart, node),
                "timeout" when name is not null => new(MoveKind.Timeout, node, name),
                "call"
                    when name is not null
                        && Protocol.Field(json, "arguments") is { ValueKind: JsonValueKind.Object } arguments => new(
                    MoveKind.Call,
                    node,
                    name,
                    arguments.GetRawText()
                ),
                "deliver"
                    when name is not null
                        && Protocol.Text(json, "from") is { } from
                        && Number(json, "sentIn") is { } sentIn
                        && Number(json, "index") is { } index => new(
                    MoveKind.Deliver,
                    node,
                    name,
                    Message: new(from, node, sentIn, index)
                ),
                _ => throw Unusable(line, "expected a tick, restart, timeout, call or deliver, with all its fields"),
            };
        }

        InputException Unusable(int line, string message) =>
            new([
                Diagnostic.Create(
                    "MOM8204",
                    Severity.Error,
                    new(file.Path, line, 1, line, 1),
                    message,
                    "Give the run.schedule that `mommie drive` wrote, and the MODEL that it had."
                ),
            ]);
    }

    /// <summary>A move as its line in the file has it.</summary>
    internal static JsonElement JsonOf(Move move) => JsonElement.Parse(Protocol.Line(json => Write(json, move)));

    private static void Write(Utf8JsonWriter json, Move move)
    {
        json.WriteString("node", move.Node);
        json.WriteString("move", JsonNamingPolicy.CamelCase.ConvertName(move.Kind.ToString()));
        if (move.Kind is not (MoveKind.Tick or MoveKind.Restart))
            json.WriteString("name", move.Name);
        if (move.Kind == MoveKind.Call)
        {
            json.WritePropertyName("arguments");
            json.WriteRawValue(move.Arguments);
        }

        if (move.Kind == MoveKind.Deliver)
        {
            json.WriteString("from", move.Message.From);
            json.WriteNumber("sentIn", move.Message.Move);
            json.WriteNumber("index", move.Message.Index);
        }
    }

    /// <summary>The text of the file.</summary>
    internal string ToText()
    {
        var header = Protocol.Line(json =>
        {
            json.WriteString("format", Format);
            json.WriteNumber("version", Version);
            json.WriteNumber("seed", Seed);
        });
        var moves = Moves.Select(move => Protocol.Line(json => Write(json, move)));
        return string.Concat(moves.Prepend(header).Select(line => Encoding.UTF8.GetString(line)));
    }

    private static int? Number(JsonElement json, string name) =>
        Protocol.Field(json, name) is { ValueKind: JsonValueKind.Number } field && field.TryGetInt32(out var number)
            ? number
            : null;
}
