using Microsoft.CodeAnalysis;
using Mommie.Analyzers;
using Xunit;

namespace Mommie.Cli.Tests.Packaging;

/// <summary>What the compiler says of members that are not plain data.</summary>
[Integration]
public sealed class PlainDataAnalyzerTests
{
    private const string Source = """
        using System; using System.Collections.Generic; using System.Collections.Immutable; using System.Text.Json.Serialization; using Mommie.Replication;
        ATTRIBUTE
        [JsonDerivedType(typeof(Card))] abstract record Payment;
        record Card(object Token) : Payment; // Card.Token can hold any object
        abstract record Note;
        record Remark : Note;
        record Total(IReadOnlyList<int> Parts); // Total.Parts is an IReadOnlyList
        record Raw(object Anything);
        class Rate(int percent) { public int Percent => percent; } // Rate.percent is a hidden field
        class Till
        {
            private int? hash = 0; // Till.hash is a hidden field
            public override int GetHashCode() => hash ??= 1;
            public string Label => field ??= "till"; // Till.Label is a hidden field
            public string Name { get; set => field = value.Trim(); } // Till.Name is a hidden field
            [JsonIgnore] public string Secret { get; set; } // a restart loses it
            [JsonIgnore] public int Computed => 1;
            [Versioned(RemovedIn = 2)] public object Old { get; set; }
            public Note Note { get; set; } // add [JsonDerivedType(typeof(Remark))] to Note
            public (Rate, DateOnly?) Pair = default;
            public ImmutableDictionary<Guid, Payment[]> Payments { get; private set; }
            public const int Limit = 3;
        }
        class RawCodec : ICodec<Raw> { public byte[] Encode(Raw value) => []; public Raw Decode(ReadOnlySpan<byte> bytes) => new(1); }
        class Shop() : StateMachine<Till, Raw, Total>(new()) { public override Total Apply(Raw command) => new([]); }
        """;

    [Theory]
    [InlineData("[assembly: PlainData]", DiagnosticSeverity.Error)]
    [LongData("", DiagnosticSeverity.Warning)]
    public Task Each_member_is_named_and_the_attribute_makes_that_an_error(
        string attribute,
        DiagnosticSeverity severity
    ) =>
        AnalyzedSource.ExpectWarningsAsync(
            Source.Replace("ATTRIBUTE", attribute),
            new VerifiedValues(),
            "MOM5111",
            severity
        );
}
