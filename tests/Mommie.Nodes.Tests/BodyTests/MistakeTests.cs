using Xunit;

namespace Mommie.Nodes.Tests.BodyTests;

/// <summary>The generated tests catch mistakes that the firings of a small MODEL do not show.</summary>
[Long]
public sealed class MistakeTests
{
    private const string Hooks = """
        namespace Council;

        public partial class CouncilTests
        {
            static partial void MapPaper(string name, ref Paper value) =>
                value = new Scan(System.Text.Encoding.UTF8.GetBytes(name));
        }
        """;

    private const string Levy = "Integers.Divide(checked((p.Amount + 39) * 4), 160)";
    private const string Reader = "constants.InOrder(node.Donors)[0]";

    private static readonly string Bodies = Read("Council.cs");
    private static readonly Lazy<Suite> Council = new(() => Suite.Of(Read("Council.mommie"), Hooks));

    [Fact]
    public void The_right_bodies_pass()
    {
        var outcomes = Council.Value.Run(Suite.Parse(Bodies)).Where(outcome => outcome.Skip is null).ToList();
        Assert.Equal(4, outcomes.Count);
        Assert.All(outcomes, outcome => Assert.Null(outcome.Failure));
    }

    [Fact]
    public void A_wrong_output_with_the_right_text_is_caught() =>
        Assert.Contains("print alike", Failure("(reader, paper,", "(reader, new Scan([]),"));

    [Theory]
    [InlineData("[.. own]", "[.. own.Take(1)]")]
    [InlineData("[.. own]", "[.. own.Where(s => s.Record.Equals(p))]")]
    [InlineData(".. votes,", ".. votes.Take(2),")]
    [InlineData(".. votes,", ".. votes.Where(s => q.Contains(s.Issuer)),")]
    [InlineData(".. opening,", "")]
    [InlineData(".. pledges]", ".. pledges.Take(1)]")]
    [InlineData(".. pledges]", ".. pledges.DistinctBy(s => s.Issuer)]")]
    [InlineData(".. pledges]", ".. pledges.DistinctBy(s => s.Record)]")]
    public void A_missing_citation_is_caught_and_shown(string right, string wrong) =>
        Assert.Matches(@"(?s)evidence cited with .*\] (Pledge|Vote|Opened)\(\S*\) \(missing\)", Failure(right, wrong));

    [Theory]
    [InlineData("constants.Limit", "100")]
    [InlineData("constants.Bonus", "1")]
    [InlineData("constants.IsOpen", "true")]
    [InlineData("constants.Rule", "Rule.SIMPLE")]
    [InlineData("constants.Motto", "\"welcome\"")]
    [InlineData("constants.FOUNDER", "constants.M.First()")]
    [InlineData("constants.Exempt.Contains(m)", "false")]
    [InlineData("constants.Weight[reader]", "1")]
    [InlineData("constants.M.Count", "3")]
    [InlineData("constants.E.Single()", "constants.M.First()")]
    public void A_fixed_value_for_a_constant_is_caught(string right, string wrong) =>
        Assert.Matches(@"output \w+ ", Failure(right, wrong));

    [Theory]
    [InlineData("node.Donors.First()")]
    [InlineData("node.Donors.MinBy(d => d.Name)")]
    [InlineData("constants.Weight.First(entry => node.Donors.Contains(entry.Key)).Key")]
    public void Another_order_than_ORDER_is_caught(string wrong) =>
        Assert.Contains("output assigned", Failure(Reader, wrong));

    [Theory]
    [InlineData(Levy, "Math.Sign(Math.Max(0, p.Amount))")]
    [InlineData(Levy, "(p.Amount + 39) / 40")]
    [InlineData(Levy, "Integers.Divide(p.Amount + 38 + (p.Amount < 9 ? 1 : 0), 40)")]
    [InlineData(Levy, "Integers.Divide((int)p.Amount + 39L, 40)")]
    [InlineData("p.Amount > node.Best", "(double)p.Amount > node.Best")]
    [InlineData("node.Best = p.Amount", "node.Best = (long)(double)p.Amount")]
    [InlineData("p.Amount > constants.Limit", "p.Amount >= constants.Limit")]
    [InlineData("p.Amount < 5000", "p.Amount <= 5000")]
    [InlineData("p.Amount < 5000", "p.Amount < 4999")]
    public void Arithmetic_that_is_right_only_for_small_values_is_caught(string right, string wrong) =>
        Assert.Contains("does not do what its body spec says", Failure(right, wrong));

    [Fact]
    public void A_failure_shows_the_constants() =>
        Assert.Matches(@"(?s)ORDER\(M\) = SEQ\{m\d, .*CONST bonus = -?\d", Failure("constants.Bonus", "1"));

    [Fact]
    public void A_body_that_throws_is_shown_with_its_bindings() =>
        Assert.Matches(
            @"(?s)The body throws: .*with m = m\d.*with p = Pledge\(0\).*CONST limit = ",
            Failure(Levy, $"(0 / p.Amount) + {Levy}")
        );

    private static string Read(string file) => File.ReadAllText(Repository.PathOf("tests", "cases", "bodies", file));

    private static string? Failure(string right, string wrong)
    {
        Assert.Contains(right, Bodies);
        var outcomes = Council.Value.Run(Suite.Parse(Bodies.Replace(right, wrong)));
        return Assert.Single(outcomes, outcome => outcome.Failure is not null).Failure;
    }
}
