using Microsoft.CodeAnalysis;
using Mommie.Analyzers;
using Xunit;

namespace Mommie.Cli.Tests.Packaging;

/// <summary>What the compiler says of stored values that are not plain.</summary>
[Integration]
public sealed class VerifiedValuesTests
{
    private const string Source = """
        using System; using System.Collections.Generic; using System.Collections.Immutable; using System.Collections.ObjectModel;
        using System.Text.Json; using System.Text.Json.Serialization; using Mommie.Replication;
        [assembly: PlainData(typeof(Shop))]
        abstract record Entry;
        record Note(string Text, IReadOnlyList<(int, DateTime?)> Marks, ImmutableDictionary<Guid, decimal[]> Sums, DayOfWeek Day) : Entry;
        record Callback(Action Run) : Entry; // Callback.Run holds a delegate
        record Counter { public int N { get; set; } }
        class Tags : List<string>;
        class Shelf
        {
            public List<Entry> Entries { get; } = [];
            public ObservableCollection<int> Prices { get; } = []; // Shelf.Prices holds a value of type ObservableCollection
            public Dictionary<string, Tags> Tags { get; } = []; // subclass of List
            public HashSet<Counter> Counters { get; } = []; // keys that can change
            public HashSet<Shelf> Neighbours { get; } = []; // compared by reference
            public JsonElement Extra { get; set; } // the whole state after each batch
            [JsonIgnore] public Random Cache { get; } = new(1);
            [JsonConverter(typeof(JsonStringEnumConverter))] public DayOfWeek Day { get; set; }
        }
        record Unreached(Action Run);
        class Shop() : StateMachine<Shelf, int, int>(new())
        {
            readonly PagedDictionary<string, JsonElement> plain = new();
            readonly PagedDictionary<string, Memory<int>> verified = new(); // This dictionary's value holds a value of type Memory
            readonly PagedDictionary<string, Random> encoded = new(valueCodec: Codec.Json<Random>());
            public override int Apply(int command) => command;
        }
        """;

    [Fact]
    [Long]
    public Task Members_that_are_verified_are_warnings_even_if_warnings_are_errors() =>
        AnalyzedSource.ExpectFindingsAsync(
            Source,
            new VerifiedValues(),
            VerifiedValues.Code,
            DiagnosticSeverity.Warning
        );
}
