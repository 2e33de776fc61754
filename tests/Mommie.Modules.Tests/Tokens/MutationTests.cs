using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Xunit;
using static Mommie.Modules.Tests.Tokens.Deployments;

namespace Mommie.Modules.Tests.Tokens;

/// <summary>
/// Messages with seeded changes: none makes a node throw, and none makes it believe what was not said to it.
/// </summary>
public sealed class MutationTests
{
    private static readonly string[] Receivers = ["c", "r1", "r2", "r3", "d"];
    private static readonly string[] Mechanisms = ["Plain", "HMAC-SHA256", "ED25519", "GROUP-HMAC-SHA256"];

    [Fact]
    [Campaign(Campaigns.Fuzz)]
    public void A_changed_message_says_nothing_new() =>
        Seeded.Each(Mechanisms.Length, seed => ChangeMessages(Mechanisms[seed % Mechanisms.Length], seed));

    private static void ChangeMessages(string mechanism, int seed)
    {
        var count = TestTier.Size(1_250, 5_000);
        var random = new Random(seed);
        var deployment = Of([Line(Everybody, Everybody, mechanism)], [Line("c r1 r2 r3", "c r1 r2 r3", "ED25519")]);
        var (messages, said) = Conversation(deployment, mechanism == "Plain");
        var accepted = 0;
        for (var i = 0; i < count; i++)
        {
            var message = Change(random, messages);
            var receiver = Receivers[random.Next(Receivers.Length)];
            var channel = random.Next(3) == 0 ? Receivers[random.Next(Receivers.Length)] : null;
            var (_, opened) = deployment.Open(receiver, message, channel);
            accepted += opened.Count;
            foreach (var (statement, _) in opened)
            {
                // The other end of a channel may say what it likes, in its own name.
                Assert.True(
                    said.Contains(statement) || (mechanism == "Plain" && statement.Issuer.Name == channel),
                    $"change {i} of seed {seed} makes {receiver} believe what nobody said"
                );
                Assert.True(
                    statement.Verifiers.Contains(new(receiver)) || statement.Auditors.Contains(new(receiver)),
                    $"change {i} of seed {seed} makes {receiver} believe what is not for it"
                );
            }
        }

        // Some changes exchange whole messages: the loop does reach what is accepted.
        Assert.True(accepted > 0 || !Seeds.AreFixed);
    }

    // Messages of all kinds: with and without evidence, citing and not.
    private static (List<byte[]> Messages, HashSet<WireStatement> Said) Conversation(
        Deployments deployment,
        bool byChannel
    )
    {
        var messages = new List<byte[]>();
        var said = new HashSet<WireStatement>();
        foreach (var auditors in new[] { Auditors.NoOne, Auditors.Of(Set("r2 r3")), Auditors.Of(Set("r1 r2 r3")) })
        {
            var request = Said("c", "r1 r2", auditors, new string('q', 10 + messages.Count));
            var order = Said("r1", "r2 r3", auditors, "order " + messages.Count);
            said.UnionWith([request, order]);
            var first = deployment.Sealed(request, "r1");
            Assert.Null(deployment.Open("r1", first, byChannel ? "c" : null).Refusal);
            messages.AddRange([first, deployment.Sealed(request, "r2")]);
            messages.AddRange([deployment.Sealed(order, "r2", request), deployment.Sealed(order, "r3", request)]);

            WireStatement[] batch =
            [
                request,
                Said("c", "r1 r2", auditors, "more"),
                Said("c", "r1 r2", Set("r3"), "most"),
            ];
            WireStatement[] orders = [order, Said("r1", "r2 r3", auditors, "another " + messages.Count)];
            said.UnionWith([.. batch, .. orders]);
            messages.AddRange([deployment.SealedTogether(batch, "r1"), deployment.SealedTogether(batch, "r2")]);
            messages.Add(deployment.SealedTogether(orders, "r2", request));
        }

        return (messages, said);
    }

    private static byte[] Change(Random random, List<byte[]> messages)
    {
        var message = (byte[])messages[random.Next(messages.Count)].Clone();
        var other = messages[random.Next(messages.Count)];
        for (var times = random.Next(4); times > 0 && message.Length > 0; times--)
        {
            var at = random.Next(message.Length);
            var from = random.Next(other.Length);
            switch (random.Next(7))
            {
                case 0:
                    message[at] ^= (byte)(1 << random.Next(8));
                    break;
                case 1:
                    message[at] = (byte)(random.Next(2) * 255);
                    break;
                case 2:
                    message = message[..at];
                    break;
                case 3:
                    message = [.. message, .. other[from..]];
                    break;
                case 4:
                    message = [.. message[..at], .. other[from..]];
                    break;
                case 5:
                    message = [.. message[..at], .. message[random.Next(message.Length)..]];
                    break;
                default:
                    var length = Math.Min(Math.Min(64, message.Length - at), other.Length - from);
                    other.AsSpan(from, length).CopyTo(message.AsSpan(at));
                    break;
            }
        }

        return message;
    }
}
