using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Mommie.Replication.Codecs;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>What <see cref="VersionedAttribute.From"/> sees, and when it runs.</summary>
public sealed class ConversionTests
{
    [Fact]
    public void A_successor_that_has_its_initial_items_is_unset() =>
        Assert.Equal(["banned"], Decode<User>("""{"Role":"banned","Roles":["user"]}""", Usage.Command).Roles);

    [Fact]
    public void An_old_member_of_another_subclass_is_set() =>
        Assert.True(Decode<Door>("""{"Position":{"$type":"open"},"IsOpen":false}""", Usage.Command).IsOpen);

    [Fact]
    public void A_command_that_sets_only_a_parts_old_member_is_converted() =>
        Assert.Equal("777", Decode<Order>("""{"Contact":{"Fax":"777"},"Fax":null}""", Usage.Command).Fax);

    [Fact]
    public void A_command_whose_old_and_new_members_disagree_is_rejected() =>
        Assert.Contains(
            "Amount.Total contradicts",
            Assert
                .ThrowsAny<Exception>(() =>
                    Decode<Amount>("""{"Code":"EUR","Units":700,"Scale":100,"Total":5}""", Usage.Command)
                )
                .Message
        );

    [Fact]
    public void A_caller_reads_a_result_that_cannot_be_converted_yet()
    {
        using var scope = new CodecContext(ServiceFormat.Portable).Enter();
        Assert.Equal(0, Codec.Json<Quantity>().Decode("""{"Text":"a dozen"}"""u8).Number);
    }

    [Fact]
    public void A_conversion_sees_the_initial_values_of_other_new_members()
    {
        Assert.Equal(2.5m, Decode<Amount>("""{"Code":"EUR","Units":250}""", Usage.Value).Total);
        Assert.Equal(250m, Decode<Amount>("""{"Code":"JPY","Units":250}""", Usage.Value).Total);
    }

    [Fact]
    public void A_failing_conversion_is_not_retried_as_an_older_format() =>
        Assert.Contains(
            "the conversion to Quantity.Number failed",
            Assert.Throws<ArgumentException>(() => Decode<Quantity>("""{"Text":"a dozen"}""", Usage.Value)).Message
        );

    [Fact]
    public void A_converter_does_not_make_a_cached_hash_plain() =>
        Assert.Contains(
            "hidden field hash can change",
            Assert.Single(PlainData.ObjectionsTo([new(typeof(Sku), Usage.Value)], Exemptions.None)).Text
        );

    private static T Decode<T>(string json, Usage usage)
    {
        var coding = new CodecContext(ServiceFormat.Portable) { Version = 2 };
        using var scope = (
            usage == Usage.Command ? coding.ForCall(ServiceFormat.Portable, isInput: true) : coding
        ).Enter();
        return new JsonCodec<T>(usage).Decode(Encoding.UTF8.GetBytes(json));
    }

    internal sealed record User([property: Versioned(RemovedIn = 2)] string Role = "user")
    {
        [Versioned(AddedIn = 2, From = nameof(OnlyRole))]
        public ImmutableList<string> Roles { get; init; } = ["user"];

        private ImmutableList<string> OnlyRole() => [Role];
    }

    [JsonDerivedType(typeof(Opened), "open")]
    [JsonDerivedType(typeof(Shut), "shut")]
    internal abstract record Position;

    internal sealed record Opened : Position;

    internal sealed record Shut : Position;

    internal sealed record Door
    {
        [Versioned(RemovedIn = 2)]
        public Position Position { get; init; } = new Shut();

        [Versioned(AddedIn = 2, From = nameof(WasOpened))]
        public bool IsOpen { get; init; }

        private bool WasOpened() => Position is Opened;
    }

    internal sealed record Contact([property: Versioned(RemovedIn = 2)] string? Fax = null);

    internal sealed record Order(Contact Contact)
    {
        [Versioned(AddedIn = 2, From = nameof(FaxOfContact))]
        public string? Fax { get; init; }

        private string? FaxOfContact() => Contact.Fax;
    }

    internal sealed record Amount(string Code, [property: Versioned(RemovedIn = 2)] int Units = 0)
    {
        [Versioned(AddedIn = 2)]
        public int Scale { get; init; } = Code == "JPY" ? 1 : 100;

        [Versioned(AddedIn = 2, From = nameof(Scaled))]
        public decimal Total { get; init; }

        private decimal Scaled() => (decimal)Units / Scale;
    }

    internal sealed record Quantity([property: Versioned(RemovedIn = 2)] string Text = "0")
    {
        [Versioned(AddedIn = 2, From = nameof(Parsed))]
        public int Number { get; init; }

        private int Parsed() => int.Parse(Text, System.Globalization.CultureInfo.InvariantCulture);
    }

    [JsonConverter(typeof(SkuConverter))]
    internal sealed class Sku(string code)
    {
        private int hash;

        public string Code { get; } = code;

        public override bool Equals(object? obj) => obj is Sku other && other.Code == Code;

        public override int GetHashCode() => hash != 0 ? hash : hash = Code.GetHashCode(StringComparison.Ordinal);
    }

    private sealed class SkuConverter : JsonConverter<Sku>
    {
        public override Sku Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            new(reader.GetString()!);

        public override void Write(Utf8JsonWriter writer, Sku value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value.Code);
    }
}
