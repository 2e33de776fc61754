using System.Text.Json;
using Mommie.Cli.Commands;
using Mommie.Replication.Operating;

namespace Mommie.Cli.Rendering;

/// <summary>The JSON of <c>mommie status --service</c>. What no member has said is null.</summary>
internal static class ServiceDocument
{
    internal static void Write(Utf8JsonWriter json, ServiceStatus status)
    {
        var (epoch, latest) = (status.Survey.Chain.Head, status.Survey.Latest);
        json.WriteStartObject("service");
        json.WriteNumber("epoch", epoch.Number);
        json.WriteString("program", epoch.Configuration.Program);
        Number(json, "format", latest?.Format);
        json.WriteString("leader", status.Survey.Leader?.Member.Name);
        json.WriteNumber("spare", status.Spare);
        JsonRenderer.List(json, "members", status.Survey.Members, found => WriteMember(json, found));
        Names(json, "operators", epoch.Configuration.Operators.Select(known => known.Name));
        Names(json, "credentials", latest?.Callers);
        if (latest?.Handover is { } handover)
        {
            json.WriteStartObject("handover");
            json.WriteString("phase", ServiceText.StepOf(handover));
            json.WriteNumber("step", handover.Step);
            Names(json, "members", handover.Members);
            Names(json, "waiting", handover.Waiting);
            json.WriteEndObject();
        }
        else
            json.WriteNull("handover");
        json.WriteEndObject();
    }

    private static void WriteMember(Utf8JsonWriter json, MemberFinding found)
    {
        json.WriteString("name", found.Member.Name);
        json.WriteString("state", ServiceText.StateOf(found));
        json.WriteString("address", found.Address);
        json.WriteString("leader", found.Report?.Leader);
        Number(json, "position", found.Report?.Position);
        Names(json, "peers", found.Report?.Peers);
        Number(json, "skewMilliseconds", found.Report is null ? null : (long)found.Skew.TotalMilliseconds);
        Number(json, "stateBytes", found.Report?.StateBytes);
        Number(json, "freeBytes", found.Report?.FreeBytes is { } free and < long.MaxValue ? free : null);
    }

    private static void Number(Utf8JsonWriter json, string name, long? value)
    {
        if (value is { } number)
            json.WriteNumber(name, number);
        else
            json.WriteNull(name);
    }

    private static void Names(Utf8JsonWriter json, string name, IEnumerable<string>? names)
    {
        if (names is null)
        {
            json.WriteNull(name);
            return;
        }

        json.WriteStartArray(name);
        names.ToList().ForEach(json.WriteStringValue);
        json.WriteEndArray();
    }
}
