using System.Diagnostics.CodeAnalysis;
using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Nodes;

/// <summary>The values of opaque types that constants name at any depth, such as <c>blank</c> in <c>Put(0, blank)</c>.</summary>
internal sealed class NamedValues
{
    private readonly List<(string Type, string Name)> found = [];

    /// <summary>Their names, by the name of their TYPE.</summary>
    internal static ILookup<string, string> In(NodeProgram program, NodeSetting setting)
    {
        var values = new NamedValues();
        if (program.OpaqueTypes.Count > 0 && setting.Constants.Count > 0)
        {
            var reading = new NodeSetting
            {
                Principals = setting.Principals,
                Members = setting.Members,
                Constants = setting.Constants,
                Durations = setting.Durations,
                NamedValues = values,
            };
            try
            {
                // Only generated code knows the types of the constants. It parses them before it looks for the principal's NODE.
                program.Create(reading, new Principal("no principal"), application: null, host: null!);
            }
            catch (SettingException)
            {
                // No NODE runs at that principal.
            }
        }

        return values.found.ToLookup(value => value.Type, value => value.Name);
    }

    /// <summary>The format of a TYPE, which now notes each value that it parses.</summary>
    internal Format<T> Watch<T>(string type, Format<T> format)
        where T : class => new Watched<T>(format, name => found.Add((type, name)));

    private sealed class Watched<T>(Format<T> format, Action<string> note) : Format<T>
        where T : class
    {
        public override void Write(WireWriter writer, T value) => format.Write(writer, value);

        public override bool TryRead(ref WireReader reader, [MaybeNullWhen(false)] out T value) =>
            format.TryRead(ref reader, out value);

        public override bool TryParse(ref ValueText text, [MaybeNullWhen(false)] out T value)
        {
            var start = text.Rest;
            if (!format.TryParse(ref text, out value))
            {
                return false;
            }

            note(start[..^text.Rest.Length].Trim().ToString());
            return true;
        }
    }
}
