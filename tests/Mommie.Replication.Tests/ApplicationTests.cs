using System.Text;
using KeyValueStore.Protocol;
using Mommie.Runtime;
using Mommie.Runtime.Wire;
using Xunit;

namespace KeyValueStore.Tests;

/// <summary>The application, without a protocol.</summary>
public sealed class ApplicationTests
{
    private static readonly PrincipalTable Principals = new([new("c1")]);

    private readonly Store store = new();

    [Fact]
    public void What_was_put_is_found()
    {
        Assert.Equal(Outcome.Missing, Ask(new Get("colour")).Outcome);
        Assert.Equal(Outcome.Stored, Ask(new Put("colour", "red")).Outcome);
        Assert.Equal(Outcome.Stored, Ask(new Put("colour", "blue")).Outcome);
        Assert.Equal(new Answer(Outcome.Found, "blue"), Ask(new Get("colour")));
    }

    [Fact]
    public void A_full_store_says_so_and_goes_on()
    {
        var value = new string('x', 4000);
        var stored = Enumerable.Range(0, 1000).TakeWhile(i => Ask(new Put($"{i}", value)).Outcome == Outcome.Stored);
        Assert.Equal(261, stored.Count());

        var refused = Ask(new Put("another", value));
        Assert.Equal(Outcome.Full, refused.Outcome);
        Assert.Contains($"{Store.Room}", refused.Text, StringComparison.Ordinal);
        Assert.Equal(Outcome.Missing, Ask(new Get("another")).Outcome);

        // A shorter value makes room.
        Assert.Equal(Outcome.Stored, Ask(new Put("0", "")).Outcome);
        Assert.Equal(Outcome.Stored, Ask(new Put("another", new string('x', 3900))).Outcome);
    }

    [Fact]
    public void A_snapshot_does_not_depend_on_the_order_of_puts_and_restores_everything()
    {
        Ask(new Put("b", "2"));
        Ask(new Put("a", "old"));
        Ask(new Put("a", ""));
        var other = new Store();
        other.Execute(new(new("c1"), 1, new Put("a", "")));
        other.Execute(new(new("c1"), 2, new Put("b", "2")));
        Assert.Equal(store.Snapshot(), other.Snapshot());

        var third = new Store();
        third.Restore(ThroughBytes(store.AppState, store.Snapshot()));
        Assert.Equal(store.Snapshot(), third.Snapshot());
        Assert.Equal(new Answer(Outcome.Found, "2"), third.Execute(new(new("c1"), 1, new Get("b"))));
        third.Restore(ThroughBytes(store.AppState, new Store().Snapshot()));
        Assert.Equal(new Store().Snapshot(), third.Snapshot());
    }

    [Fact]
    public void Values_come_back_from_their_bytes()
    {
        foreach (Op op in new Op[] { new Put("Straße", "a b\nc"), new Put("", ""), new Get("x") })
        {
            Assert.Equal(op, ThroughBytes(store.Op, op));
        }

        Assert.Equal(new Answer(Outcome.Found, ""), ThroughBytes(store.Result, new Answer(Outcome.Found, "")));
    }

    [Theory]
    [InlineData("")]
    [InlineData("put")]
    [InlineData("put\0a")]
    [InlineData("put\0a\0b\0c")]
    [InlineData("get\0a\0b")]
    [InlineData("PUT\0a\0b")]
    public void What_a_liar_makes_up_is_no_operation(string text)
    {
        Assert.False(TryRead(store.Op, Encoding.UTF8.GetBytes(text), out _));
    }

    [Fact]
    public void Neither_is_what_is_too_long_or_no_text()
    {
        var longest = new string('x', Store.LongestEntry - 3);
        Assert.Equal(new Put("k", longest), ThroughBytes(store.Op, new Put("k", longest)));
        Assert.False(TryRead(store.Op, Encoding.UTF8.GetBytes($"put\0kk\0{longest}"), out _));
        Assert.False(TryRead(store.Op, [.. "get\0"u8, 0xFF], out _));
    }

    private Answer Ask(Op op) => (Answer)store.Execute(new Request(new Principal("c1"), 1, op));

    private static T ThroughBytes<T>(Format<T> format, T value)
        where T : class
    {
        var writer = new WireWriter(Principals);
        format.Write(writer, value);
        var reader = new WireReader(writer.Written, Principals);
        Assert.True(format.TryRead(ref reader, out var read));
        return read;
    }

    private static bool TryRead<T>(Format<T> format, byte[] content, out T? value)
        where T : class
    {
        var writer = new WireWriter(Principals);
        writer.WriteBlock(content);
        var reader = new WireReader(writer.Written, Principals);
        return format.TryRead(ref reader, out value);
    }
}
