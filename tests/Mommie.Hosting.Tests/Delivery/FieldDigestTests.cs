using Mommie.Hosting.Tests.Echo;
using Mommie.Runtime;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Delivery.Digests;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Hosting.Tests.Delivery;

/// <summary>Replacing fields by their hashes loses nothing, whatever bytes the fields hold.</summary>
public sealed class FieldDigestTests : IAsyncDisposable
{
    private const int Statements = 46;
    private const int FieldBytes = 80;
    private static readonly PlanDigest Line = new("Reply", 0, null, "SHA-256");
    private static readonly byte[] Batch = [Statements, 0, .. Enumerable.Range(0, 200).Select(i => (byte)i)];

    private readonly Cluster cluster = new(replicas: 1);

    public ValueTask DisposeAsync() => cluster.DisposeAsync();

    [Fact]
    public void A_field_that_repeats_any_part_of_its_batch_leaves_the_count_readable()
    {
        for (var offset = 0; offset + FieldBytes <= Batch.Length; offset++)
        {
            var statement = StatementWith(Batch[offset..(offset + FieldBytes)]);
            byte[] content = [.. Batch, .. statement.Record.Span];
            var shortened = Shorten(Digests(Line), content, statement);
            Assert.Equal(FrameKind.Digests, (FrameKind)shortened[0]);

            var receiver = Digests(Line);
            Assert.True(receiver.TryRestore(shortened.AsSpan(1), out var frame, out var count));
            Assert.Null(frame);
            Assert.Equal(Statements, count);

            receiver.Learn(statement);
            Assert.True(receiver.TryRestore(shortened.AsSpan(1), out frame, out _));
            Assert.Equal(content, frame?[1..]);
        }
    }

    [Theory]
    [InlineData(255, true)]
    [InlineData(256, false)]
    public void A_field_travels_whole_if_no_frame_can_name_its_line(int earlierLines, bool isHashed)
    {
        var earlier = Enumerable.Range(0, earlierLines).Select(i => new PlanDigest("Request", i, null, "SHA-512"));
        var sent = Shorten(Digests([.. earlier, Line]), Batch, StatementWith(Batch[^FieldBytes..]));
        Assert.Equal(isHashed ? FrameKind.Digests : FrameKind.Batch, (FrameKind)sent[0]);
    }

    private static WireStatement StatementWith(byte[] field) =>
        new(new("r1"), [new Principal("c1")], Auditors.NoOne, EchoProgram.Reply, field);

    private static byte[] Shorten(FieldDigests digests, byte[] content, WireStatement statement)
    {
        var output = new FrameBuffer();
        output.Write(FrameKind.Batch, content, []);
        digests.Shorten(output, 0, [statement]);
        return output.Since(0).ToArray();
    }

    private FieldDigests Digests(params PlanDigest[] lines)
    {
        var plan = cluster.Plan with { Digests = lines };
        return new(plan, new EchoProgram().RecordTypes, new ReplicaCore(new("r1"), null, null!), new());
    }
}
