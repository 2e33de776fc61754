using System.Buffers;
using Mommie.Runtime;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation.Costing;

/// <summary>A real node in a virtual process, whose counters are converted to CPU time.</summary>
internal sealed class MeteredNode : INetwork, IDisposable
{
    private readonly Identity identity;
    private readonly MeteredNotary notary;
    private readonly Dictionary<string, TokenCount> chargedTokens = [];
    private (long Steps, long Messages, long Sent, long Received) charged;

    /// <summary>Makes the node of a principal.</summary>
    internal MeteredNode(CostedSystem system, KeySet keys, PlanPrincipal principal, VirtualProcess process)
    {
        var (plan, program) = (system.Plan, system.Program);
        Process = process;
        identity = new(plan, new(principal.Name));
        notary = new(new(plan, program.RecordTypes, principal.Name, keys.Of(principal.Name)), program.RecordTypes);
        var setup = new NodeSetup
        {
            Plan = plan,
            Program = program,
            Self = new(string.Intern(principal.Name)),
            Notary = notary,
            Application = system.NewApplication(),
            DeadlineClock = () => process.Now,
        };
        Node = new(setup, process, (_, _) => this)
        {
            Stopped = cause => Failure ??= $"{principal.Name} stopped: {cause?.Message}",
        };
        process.Nodes[Node] = this;
    }

    /// <inheritdoc/>
    public IEnumerable<Principal> Servers => [];

    /// <summary>The node.</summary>
    internal Node Node { get; }

    /// <summary>Where it runs.</summary>
    internal VirtualProcess Process { get; }

    /// <summary>The first thing that went wrong at the node; null if nothing did.</summary>
    internal string? Failure { get; set; }

    /// <summary>Links two nodes if the deployment lets them talk.</summary>
    /// <exception cref="WorkloadException">Their handshake would fail.</exception>
    internal static void Connect(MeteredNode one, MeteredNode other)
    {
        if (one.identity.Knows(other.Node.Me))
        {
            one.IdentifyTo(other);
            other.IdentifyTo(one);
            var (there, back) = (one.LinkTo(other), other.LinkTo(one));
            (there.Other, back.Other) = (back, there);
            one.Node.Connected(there);
            other.Node.Connected(back);
        }
    }

    /// <inheritdoc/>
    public bool Authenticates(Principal other) => identity.Authenticates(other);

    /// <inheritdoc/>
    public void Open() { }

    /// <inheritdoc/>
    public void Close() { }

    /// <inheritdoc/>
    public void Dispose()
    {
        Node.Stop();
        Node.Release();
    }

    /// <summary>Adds what the node has done since the last call to a usage.</summary>
    /// <returns>Its price in microseconds.</returns>
    internal double Charge(Prices prices, Usage usage)
    {
        var (counters, before) = (Node.Counters, charged);
        var traffic = counters.Traffic;
        charged = (
            counters.Received + traffic.MessagesReceived + Node.Core.Counters.Firings,
            traffic.MessagesSent,
            traffic.BytesSent,
            traffic.BytesReceived
        );
        var (steps, sent) = (charged.Steps - before.Steps, charged.Sent - before.Sent);
        var received = charged.Received - before.Received;
        // A field that came as a digest is covered by the token all the same, and both ends hash it once more.
        var hashed = sent + received + (3 * Math.Max(notary.Collect(usage) - received, 0));
        usage.Steps += steps;
        usage.Messages += charged.Messages - before.Messages;
        usage.Bytes += sent;
        usage.HashedBytes += hashed;
        return (steps * prices.Step)
            + ((sent + received) * prices.Byte / 2)
            + (hashed * prices.HashedByte)
            + ChargeTokens(prices, usage);
    }

    private double ChargeTokens(Prices prices, Usage usage)
    {
        var cost = 0.0;
        foreach (var count in notary.TokenCounts)
        {
            var before = chargedTokens.GetValueOrDefault(count.Mechanism);
            var (created, verified) = (count.Made - before.Made, count.Checked - before.Checked);
            if (created + verified > 0)
            {
                chargedTokens[count.Mechanism] = count;
                usage.Tokens.TryGetValue(count.Mechanism, out var total);
                usage.Tokens[count.Mechanism] = (total.Sealed + created, total.Opened + verified);
                var price = prices.Tokens[count.Mechanism];
                cost += (created * price.Seal) + (verified * price.Open);
            }
        }

        return cost;
    }

    // Proofs do not cover the handshake: a signature in one direction alone leaves the receiver without a key.
    private void IdentifyTo(MeteredNode other)
    {
        if (identity.NeedsChannel(other.Node.Me))
        {
            return;
        }

        var proof = new ArrayBufferWriter<byte>();
        notary.Identify("challenge"u8, other.Node.Me, proof);
        if (!other.notary.Recognise("challenge"u8, Node.Me, proof.WrittenSpan))
        {
            throw new WorkloadException($"{Node.Me} has no key to authenticate its connection with {other.Node.Me}");
        }
    }

    private MeteredLink LinkTo(MeteredNode other) =>
        new(this, new(other.Node.Me, other.identity.Incarnation, identity.NeedsChannel(other.Node.Me)));

    private sealed class MeteredNotary(Notary notary, IReadOnlyList<string> recordTypes) : NotaryAround(notary)
    {
        private readonly List<WireStatement> statements = [];
        private long bytes;

        public override string? Open(
            ReadOnlySpan<byte> message,
            Principal? channel,
            ICollection<OpenedStatement> opened
        )
        {
            var earlier = opened.Count;
            var refusal = base.Open(message, channel, opened);
            bytes += message.Length;
            foreach (var each in opened)
            {
                if (earlier-- <= 0)
                {
                    statements.Add(each.Statement);
                }
            }

            return refusal;
        }

        // Counts the records opened since the last call, and returns the bytes of their messages.
        internal long Collect(Usage usage)
        {
            // Attestations have types beyond the program's.
            foreach (var statement in statements.Where(s => (uint)s.RecordType < recordTypes.Count))
            {
                var type = recordTypes[statement.RecordType];
                var (count, size) = usage.Records.GetValueOrDefault(type);
                usage.Records[type] = (count + 1, size + statement.Record.Length);
            }

            statements.Clear();
            return Interlocked.Exchange(ref bytes, 0);
        }
    }
}
