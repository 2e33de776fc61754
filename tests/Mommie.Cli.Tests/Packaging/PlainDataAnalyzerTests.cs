using Mommie.Analyzers;
using Xunit;

namespace Mommie.Cli.Tests.Packaging;

/// <summary>What the compiler says of members that are not plain data.</summary>
[Integration]
public sealed class PlainDataAnalyzerTests
{
    private const string Source = """
        using System; using System.Collections.Generic; using System.Collections.Immutable; using System.Text.Json.Serialization; using Mommie.Replication;
        [assembly: PlainData(typeof(Legacy), typeof(Boxes<>))]
        class Legacy { public Raw Raw { get; set; } private int count = 0; public int Next() => count++; }
        class Boxes<T> { public object Anything { get; set; } }
        record Loose(object Anything); // add [assembly: PlainData(typeof(Loose))]
        record Coin(int Cents);
        union Tender(Coin, string, Loose);
        closed record Switch;
        record On(Action Run) : Switch; // On.Run holds a delegate
        record Off : Switch;
        [JsonDerivedType(typeof(Success<>))] abstract record Outcome<T>;
        record Success<T>(T Value) : Outcome<T>;
        class Tags : List<string>;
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
            public (Legacy, Boxes<int>, Tender, Switch, Outcome<Coin>, DayOfWeek) Accepted = default;
            public Outcome<object> Unknown { get; set; } // Till.Unknown can hold any object
            public System.Net.IPNetwork Network { get; set; } // another library's private fields
            public Tags Tags { get; set; } // subclass of List
        }
        class RawCodec : ICodec<Raw> { public byte[] Encode(Raw value) => []; public Raw Decode(ReadOnlySpan<byte> bytes) => new(1); }
        class Shop() : StateMachine<Till, Raw, Total>(new()) { public override Total Apply(Raw command) => new([]); }
        """;

    [Fact]
    public Task Each_member_that_is_not_exempt_is_an_error() =>
        AnalyzedSource.ExpectFindingsAsync(Source, new VerifiedValues(), "MOM5111");
}
