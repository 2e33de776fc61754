using System.Text.Json.Serialization;

namespace Mommie.Cli.Exploring;

/// <summary>What the page asks for.</summary>
/// <param name="Revision">The version of the run that the page showed when the user acted.</param>
/// <param name="Action">One of the cases of <see cref="PageSession"/>.</param>
/// <param name="Argument">The step, number, name or expression that the action takes.</param>
/// <param name="Filter">The words that the listed steps must contain.</param>
/// <param name="Step">The step that is chosen in the diagram; -1 for the last.</param>
internal sealed record PageRequest(
    int Revision,
    string Action,
    string Argument = "",
    string Filter = "",
    int Step = -1
);

/// <summary>The answer to a <see cref="PageRequest"/>.</summary>
/// <param name="Revision">The present version of the run.</param>
/// <param name="Parts">The new HTML of the parts that have changed, by the id of their element.</param>
internal sealed record PageUpdate(int Revision, IReadOnlyDictionary<string, string> Parts);

/// <summary>The JSON of both. A request with a missing or null field does not parse.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(PageRequest))]
[JsonSerializable(typeof(PageUpdate))]
internal sealed partial class PageJson : JsonSerializerContext;
