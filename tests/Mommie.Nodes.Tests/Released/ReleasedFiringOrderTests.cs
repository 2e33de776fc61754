using System.Security.Cryptography;
using System.Text;
using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests.Released;

/// <summary>
/// A format 1 log holds fingerprints of effects in their order, so its replay must fire exactly as the release did. The hashes
/// come from this schedule on the released generator and runtime: PBFT with reordering, duplicates and view changes.
/// </summary>
[Integration]
public sealed class ReleasedFiringOrderTests : IDisposable
{
    private const int Steps = 20_000;
    private const int Clients = 24;

    private readonly IncrementalHash effects = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
    private readonly Router router;

    public ReleasedFiringOrderTests() =>
        router = new(new(AttachesCitations: true))
        {
            Published = (me, statement, citing) =>
            {
                Hash("p", me, statement);
                foreach (var cited in citing)
                    Hash("c", me, cited);
            },
            Emitted = (_, output) => effects.AppendData(Encoding.UTF8.GetBytes(output.ToString())),
            Retired = (me, statement) => Hash("r", me, statement),
        };

    [Theory]
    [InlineData(0, "A9530A82E0EB7DFA")]
    [LongData(1, "A45137FD09CF1CBD")]
    [LongData(2, "1FBA9CBCE179DF3D")]
    [LongData(4, "7EDCD11422FBF3C9")]
    public void A_replay_has_the_effects_of_the_release(int seed, string hash)
    {
        Assert.Equal(hash, HashOfEffects(seed, format: 1));
    }

    // These hashes come from the first matcher that wrote format 3.
    [Theory]
    [InlineData(0, 3, "BBEC9614D2963C76")]
    [LongData(1, 2, "C5BD967634BFBFEE")]
    [LongData(1, 3, "6656931C0B652E4D")]
    [LongData(2, 3, "218B567F397BB25F")]
    public void Later_formats_keep_their_firing_order(int seed, int format, string hash)
    {
        Assert.Equal(hash, HashOfEffects(seed, format));
    }

    public void Dispose() => effects.Dispose();

    private string HashOfEffects(int seed, int format)
    {
        var nodes = StartNodes(format);
        var random = new Random(seed);
        var now = TimeSpan.Zero;
        for (var step = 0; step < Steps; step++)
        {
            INodeCore node;
            if (random.Next(60) == 0)
            {
                node = nodes[new($"c{random.Next(Clients) + 1}")];
                node.Call(node.Example("submit", step));
            }
            else if (step % 5000 == 4999 || router.InFlight.Count == 0)
            {
                now += TimeSpan.FromSeconds(router.InFlight.Count == 0 ? 0.01 : 1.1);
                AdvanceReplicas(nodes.Values, now);
                continue;
            }
            else
            {
                node = DeliverOne(nodes, random);
            }

            if (random.Next(3) > 0)
                while (node.Run()) { }
        }

        return Convert.ToHexString(effects.GetHashAndReset())[..16];
    }

    private static void AdvanceReplicas(IEnumerable<INodeCore> nodes, TimeSpan now)
    {
        foreach (var replica in nodes.Where(node => node.Role == "Replica"))
        {
            replica.Advance(now);
            while (replica.Run()) { }
        }
    }

    private Dictionary<Principal, INodeCore> StartNodes(int format)
    {
        var program = Generated.Of(
            File.ReadAllText(Repository.PathOf("specs", "Pbft", "Pbft.mommie")),
            "R=r1 r2 r3 r4;C=" + string.Join(' ', Enumerable.Range(1, Clients).Select(i => $"c{i}")),
            "f=1;period=8;window=16"
        );
        var timeouts = new Dictionary<string, TimeSpan>
        {
            ["requestTimeout"] = TimeSpan.FromSeconds(1),
            ["newViewTimeout"] = TimeSpan.FromSeconds(2),
        };
        return program.Setting.Principals.ToDictionary(
            me => me,
            INodeCore (me) =>
            {
                var core = (NodeCore)program.Program.Create(program.Setting, me, null, router.HostOf(me));
                core.Revise(timeouts, program.Setting.BudgetPerIssuer);
                core.Rules = new(format);
                core.Start(TimeSpan.Zero);
                while (core.Run()) { }
                return core;
            }
        );
    }

    private INodeCore DeliverOne(Dictionary<Principal, INodeCore> nodes, Random random)
    {
        var next = random.Next(Math.Min(router.InFlight.Count, 60));
        var message = router.InFlight[next];
        if (random.Next(10) > 0)
            router.InFlight.RemoveAt(next);
        message.DeliverTo(nodes[message.To]);
        return nodes[message.To];
    }

    private void Hash(string kind, Principal me, WireStatement statement)
    {
        effects.AppendData(Encoding.UTF8.GetBytes($"{kind}{me}{statement.Issuer}{statement.RecordType}"));
        effects.AppendData(statement.Record.Span);
    }
}
