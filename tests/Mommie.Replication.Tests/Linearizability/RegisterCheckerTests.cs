using Xunit;

namespace Mommie.Replication.Tests.Linearizability;

public sealed class RegisterCheckerTests
{
    [Theory]
    [InlineData(3_000)]
    [LongData(300_000)]
    public void It_agrees_with_a_search_of_all_orders(int histories)
    {
        var random = new Random(1);
        var verdicts = new List<bool>();
        for (var i = 0; i < histories; i++)
        {
            var history = RandomHistory(random);
            verdicts.Add(HasLinearization(history, null));
            Assert.True(verdicts[^1] == RegisterChecker.FindViolation(history) is null, string.Join('\n', history));
        }

        Assert.InRange(verdicts.Count(v => v), verdicts.Count / 10, verdicts.Count * 9 / 10);
    }

    [Fact]
    public void A_lost_write_is_a_violation_only_if_it_was_acknowledged()
    {
        var read = new Operation("k", IsWrite: false, null, 5, 6);
        Assert.NotNull(RegisterChecker.FindViolation([new("k", IsWrite: true, "a", 1, 2), read]));
        Assert.Null(RegisterChecker.FindViolation([new("k", IsWrite: true, "a", 1, Operation.Unknown), read]));
    }

    // Times are drawn from a small range, so that ties occur.
    private static List<Operation> RandomHistory(Random random)
    {
        var writes = random.Next(1, 4);
        var history = new List<Operation>();
        for (var count = writes + random.Next(1, 4); history.Count < count; )
        {
            var isWrite = history.Count < writes;
            var value = isWrite ? history.Count : random.Next(-1, writes);
            var start = random.Next(10);
            var end = isWrite && random.Next(5) == 0 ? Operation.Unknown : start + random.Next(5);
            history.Add(new("k", isWrite, value < 0 ? null : $"v{value}", start, end));
        }

        return history;
    }

    private static bool HasLinearization(List<Operation> rest, string? current) =>
        rest.Count == 0
        || Enumerable
            .Range(0, rest.Count)
            .Where(i => rest.TrueForAll(other => other.End >= rest[i].Start))
            .Where(i => rest[i].IsWrite || rest[i].Value == current)
            .Any(i => HasLinearization([.. rest[..i], .. rest[(i + 1)..]], rest[i].Value));
}
