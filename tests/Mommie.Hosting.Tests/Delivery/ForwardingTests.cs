using System.Buffers;
using System.Collections.Concurrent;
using Mommie.Hosting.Tests.Echo;
using Mommie.Runtime;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Hosting.Tests.Delivery;

/// <summary>
/// A channel authenticates whatever a node forwards in its own name. In each test a client floods its requests to two replicas,
/// and r2 notes what it accepts.
/// </summary>
public sealed class ForwardingTests : IAsyncDisposable
{
    private static readonly Principal R1 = new("r1");
    private static readonly Principal R2 = new("r2");
    private static readonly Principal Client = new("c1");

    private readonly DirectoryInfo keys = Directory.CreateTempSubdirectory("mommie-forwarding-");
    private readonly Cluster cluster = new(replicas: 2);
    private readonly ConcurrentQueue<WireStatement> accepted = [];

    [Fact]
    public async Task A_node_with_a_custom_format_forwards_no_forgery_in_its_own_name_over_TLS()
    {
        Deploy("Plain", PlanKeys.Channel, secure: true, stageMicroseconds: 50_000);

        // A Plain line has no keys, so anybody can write r1's messages.
        var anyKeys = KeySet.Create(cluster.Plan).Of(R1.Name);
        using var plain = new Notary(cluster.Plan, new EchoProgram().RecordTypes, R1.Name, anyKeys);
        await StartAsync(R1, notary => new Wrapper(notary, isPrefixed: true));
        await StartAsync(R2, notary => new Wrapper(notary, isPrefixed: true) { Accepted = accepted });
        await StartAsync(Client, notary => new Wrapper(notary, isPrefixed: true) { Impersonated = plain });
        await Cluster.UntilAsync(async () => (await cluster.Hosts[R1].StatusAsync()).Connected.Contains(R2));

        // An unconnected client skips the flood, and then the forgery replaces the only request that r2 gets.
        await Cluster.UntilAsync(async () => (await cluster.Hosts[Client].StatusAsync()).Connected.Count == 2);

        for (var number = 1; number <= 10; number++)
        {
            var answer = Cluster.AskAsync(cluster.Hosts[Client], number);
            await Cluster.UntilAsync(() => Task.FromResult(answer.IsCompleted || accepted.Any(s => s.Issuer == R1)));
            Assert.DoesNotContain(accepted, statement => statement.Issuer == R1);
            Assert.Equal(2 * number, await answer);
        }
    }

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public async Task It_forwards_with_the_built_in_notary_or_without_a_channel(bool secure, bool isCustom)
    {
        Deploy("ED25519", PlanKeys.Issuer, secure, stageMicroseconds: 600_000_000);
        await StartAsync(R1, notary => isCustom ? new Wrapper(notary, isCustom) : notary);
        await StartAsync(R2, notary => new Wrapper(notary, isCustom) { Accepted = accepted });
        await StartAsync(Client, notary => new Wrapper(notary, isCustom));

        // A flood reaches only connected peers, and this one is never retried.
        await Cluster.UntilAsync(async () => (await cluster.Hosts[Client].StatusAsync()).Connected.Count == 2);

        // No stage times out, so a second copy of a request comes from r1.
        var number = 0;
        await Cluster.UntilAsync(async () =>
        {
            await Cluster.AskAsync(cluster.Hosts[Client], ++number);
            return accepted.CountBy(statement => statement).Any(copies => copies.Value > 1);
        });
    }

    public async ValueTask DisposeAsync()
    {
        await cluster.DisposeAsync();
        keys.Delete(recursive: true);
    }

    private void Deploy(string mechanism, PlanKeys kind, bool secure, long stageMicroseconds)
    {
        PlanStage flood = new(
            PlanStageKind.Flood,
            stageMicroseconds,
            new Dictionary<string, Computation>(),
            new Dictionary<string, long>()
        );
        cluster.Plan = cluster.Plan with { Dissemination = [new(null, [Client.Name], [R1.Name, R2.Name], [flood])] };
        cluster.MakeKeys(keys.FullName, mechanism, kind, secure);
    }

    private async Task StartAsync(Principal self, Func<INotary, INotary> wrap)
    {
        var setup = cluster.SetupFrom(keys.FullName, self);
        await cluster.StartAsync(setup with { Notary = wrap(setup.Notary) });
    }

    /// <summary>A custom notary. With a prefix, its messages are not in the built-in format.</summary>
    private sealed class Wrapper(INotary inner, bool isPrefixed) : INotary
    {
        private readonly HashSet<WireStatement> forged = [];

        public ConcurrentQueue<WireStatement>? Accepted { get; init; }

        /// <summary>If set, the first message of each statement for r2 names r1 as its issuer.</summary>
        public Notary? Impersonated { get; init; }

        public void Seal(
            WireStatement statement,
            IReadOnlyList<WireStatement> citing,
            Principal receiver,
            IBufferWriter<byte> message
        )
        {
            message.Write<byte>(isPrefixed ? [0xFF] : []);
            if (Impersonated is not null && receiver == R2 && forged.Add(statement))
                Impersonated.Seal(new(R1, [R2], Auditors.NoOne, 0, statement.Record), [], receiver, message);
            else
                inner.Seal(statement, citing, receiver, message);
        }

        public void Seal(IReadOnlyList<Sealing> batch, Principal receiver, IBufferWriter<byte> message) =>
            throw new NotSupportedException();

        public string? Open(ReadOnlySpan<byte> message, Principal? channel, ICollection<OpenedStatement> opened)
        {
            var refusal = inner.Open(message[(isPrefixed ? 1 : 0)..], channel, opened);
            foreach (var each in opened)
                Accepted?.Enqueue(each.Statement);
            return refusal;
        }

        public ReadOnlySpan<byte> TextOf(WireStatement statement) => inner.TextOf(statement);

        public void Forget(WireStatement statement) => inner.Forget(statement);

        public void Identify(ReadOnlySpan<byte> challenge, Principal receiver, IBufferWriter<byte> proof) =>
            inner.Identify(challenge, receiver, proof);

        public bool Recognise(ReadOnlySpan<byte> challenge, Principal sender, ReadOnlySpan<byte> proof) =>
            inner.Recognise(challenge, sender, proof);
    }
}
