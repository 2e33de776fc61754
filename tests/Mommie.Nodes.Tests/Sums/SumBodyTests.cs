using Mommie.Nodes.Tests.BodyTests;
using Xunit;

namespace Mommie.Nodes.Tests.Sums;

/// <summary>Assertions and generated tests for a hand-written body that takes an ENUM with fields apart.</summary>
[Integration]
public sealed class SumBodyTests
{
    private const string Body = """
        using System.Linq;
        using Mommie.Runtime;

        namespace Store;

        public partial class ReplicaApply
        {
            partial void Body(IReplica node, Principal c, Request r)
            {
                (long, int) Key(Stamp s) => (s.Round, node.Constants.R.ToList().IndexOf(s.Node));

                node.Last = r.Op;
                switch (r.Op)
                {
                    case Op.Put(var key, var text):
                        node.Data = node.Data.Set(key, text);
                        break;
                    case Op.Delete(var key):
                        node.Data = node.Data.Remove(key);
                        break;
                    case Op.Grant(var to, var stamp):
                        node.Stamps = node.Stamps.Add(stamp);
                        if (Key(node.Best).CompareTo(Key(stamp)) < 0 && to.Contains(node.Me))
                            node.Best = node.Stamps.MaxBy(Key)!;
                        break;
                    case Op.Noop:
                        node.Verdict = node.Externs.Review(Op.Noop.Instance);
                        break;
                }

                node.Load = node.Weight(r.Op);
                node.Publish(c, Auditors.NoOne, new Answer(c, new Reply.Done(r.Op)));
            }
        }
        """;

    private static readonly Lazy<Suite> Store = new(() =>
        Suite.Of(File.ReadAllText(Repository.PathOf("tests", "cases", "sums", "Store.mommie")))
    );

    [Fact]
    public void The_right_body_passes() => Assert.Null(Failure(Body));

    [Theory]
    [InlineData("new Reply.Done(r.Op)", "Reply.Busy.Instance", @"Answer\.reply: expected Done\(.*\), actual Busy")]
    [InlineData(
        "Done(r.Op)",
        "Done(r.Op is Op.Delete(var k) ? new Op.Delete(k + 1) : r.Op)",
        @"Answer\.reply\.op\.key: expected"
    )]
    [InlineData("Key(stamp)) < 0", "Key(stamp)) > 0", "best")]
    public void A_wrong_body_is_caught(string right, string wrong, string report) =>
        Assert.Matches(report, Failure(Body.Replace(right, wrong)));

    private static string? Failure(string body) =>
        Assert
            .Single(Store.Value.Run(Suite.Parse(body)), outcome => outcome is { Name: "Replica_Apply", Skip: null })
            .Failure;
}
