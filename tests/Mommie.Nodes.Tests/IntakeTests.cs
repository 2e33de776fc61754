using Xunit;

namespace Mommie.Nodes.Tests;

/// <summary>
/// What a generated node takes in. Deployments are proved for the pairs of principals that a PUBLISH has, so that a node must
/// believe nothing that no PUBLISH can have said to it: there a line may let anybody speak for anybody.
/// </summary>
public sealed class IntakeTests
{
    private static Generated Of(string publishes, string trigger) =>
        Generated.Of(
            $$"""
            PROGRAM Intake
            ROLE Replica R;
            ROLE Client C;
            CONST Replica PRIMARY;
            CONST Replica BACKUP;
            CONST Int limit;
            RECORD Order { Int n; }
            FUNCTION Bool leads(Replica r, Int view) = r == PRIMARY && view < limit;
            NODE Client IN C {
              VAR SET<Int> seen <- {};
              TRANSITION See WHEN [_, ME, NOONE] Order o @@{ seen <- seen UNION { o.n }; @@}
            }
            NODE Replica IN R {
              VAR SET<Int> seen <- {};
              VAR Int view <- 0;
              INPUT go(Int n);
              INPUT tell(Int n);
              TRANSITION Take WHEN {{trigger}} Order o @@{ seen <- seen UNION { o.n }; @@}
              {{publishes}}
            }
            """,
            "R=r1 r2 r3;C=c1",
            "PRIMARY=r1;BACKUP=r2;limit=1"
        );

    private static string Seen(
        string publishes,
        string issuer,
        string verifiers,
        string auditors = "",
        string node = "r3",
        string trigger = "[_, ME, NOONE]"
    )
    {
        var program = Of(publishes, trigger);
        var cluster = new Cluster(program, liars: issuer);
        return cluster.Deliver(node, program.Say(issuer, verifiers, "Order(1)", auditors))[node, "seen"];
    }

    private const string PrimaryToReplicas =
        "TRANSITION Go ON go(n) WHERE ME == PRIMARY @@{ PUBLISH [ME, R, NOONE] Order(n); @@}";

    private const string BackupToClients =
        "TRANSITION Tell ON tell(n) WHERE ME == BACKUP @@{ PUBLISH [ME, C, NOONE] Order(n); @@}";

    [Theory]
    [InlineData("r1", "r1 r2 r3", "{1}")]
    [InlineData("r1", "r3", "{1}")]
    [InlineData("r2", "r1 r2 r3", "{}")]
    [InlineData("c1", "r1 r2 r3", "{}")]
    public void Only_those_who_can_have_published_it_are_believed(string issuer, string verifiers, string seen) =>
        Assert.Equal(seen, Seen(PrimaryToReplicas, issuer, verifiers));

    [Theory]
    [InlineData("r1", "r3", "{1}")]
    [InlineData("r2", "r3", "{}")]
    [InlineData("r2", "c1", "{1}")]
    [InlineData("r1", "c1", "{}")]
    public void One_publish_must_have_both_the_issuer_and_the_node(string issuer, string node, string seen) =>
        Assert.Equal(seen, Seen(PrimaryToReplicas + BackupToClients, issuer, "r1 r2 r3 c1", node: node));

    [Theory]
    [InlineData("WHERE view == 0 && ME == PRIMARY", "r2", "{}")]
    [InlineData("WHERE view == 0 || ME == PRIMARY", "r2", "{1}")]
    [InlineData("WHERE ME == BACKUP || ME == PRIMARY", "r2", "{1}")]
    [InlineData("WHERE ME == BACKUP || ME == PRIMARY", "r3", "{}")]
    [InlineData("WHERE leads(ME, 0)", "r2", "{}")]
    [InlineData("WHERE leads(ME, 0)", "r1", "{1}")]
    [InlineData("WHERE leads(ME, view)", "r2", "{1}")]
    [InlineData("WHERE !(ME != PRIMARY || view > 0)", "r2", "{}")]
    public void Conditions_on_variables_exclude_nobody(string condition, string issuer, string seen) =>
        Assert.Equal(
            seen,
            Seen(
                $"TRANSITION Go ON go(n) {condition} @@{{ PUBLISH [ME, R, NOONE] Order(n); @@}}",
                issuer,
                "r1 r2 r3",
                node: issuer == "r3" ? "r1" : "r3"
            )
        );

    [Fact]
    public void Branches_are_conditions_too()
    {
        const string Branches = """
            TRANSITION Go ON go(n) @@{
              IF (ME == PRIMARY) { PUBLISH [ME, R, NOONE] Order(n); } ELSE { PUBLISH [ME, C, NOONE] Order(n); }
            @@}
            """;
        Assert.Equal("{1}", Seen(Branches, "r1", "r3"));
        Assert.Equal("{}", Seen(Branches, "r2", "r3"));
        Assert.Equal("{1}", Seen(Branches, "r2", "c1", node: "c1"));
    }

    [Theory]
    [InlineData("r2", "{}")]
    [InlineData("r1", "{1}")]
    [InlineData("r1 r2", "{}")]
    [InlineData("", "{1}")]
    public void What_could_convince_others_than_a_publish_names_is_not_believed(string auditors, string seen) =>
        Assert.Equal(
            seen,
            Seen("TRANSITION Go ON go(n) @@{ PUBLISH [ME, R, { PRIMARY }] Order(n); @@}", "r2", "r3", auditors)
        );

    [Fact]
    public void A_set_that_depends_on_the_issuer_is_that_of_the_issuer()
    {
        const string Others = "TRANSITION Go ON go(n) @@{ PUBLISH [ME, R MINUS { ME, BACKUP }, NOONE] Order(n); @@}";
        Assert.Equal("{1}", Seen(Others, "r1", "r3"));
        Assert.Equal("{}", Seen(Others, "r1", "r2", node: "r2"));
    }

    [Theory]
    [InlineData("FOREACH (c IN C) { PUBLISH [ME, c, NOONE] Order(n); }", "", "{}")]
    [InlineData("FOREACH (r IN R) { PUBLISH [ME, r, NOONE] Order(n); }", "", "{1}")]
    [InlineData("FOREACH (r IN R) { PUBLISH [ME, { r } INTERSECT { BACKUP }, NOONE] Order(n); }", "", "{}")]
    [InlineData("FOREACH (c IN C) { PUBLISH [ME, R, c] Order(n); }", "r2", "{}")]
    [InlineData("FOREACH (c IN C) { PUBLISH [ME, R, c] Order(n); }", "c1", "{1}")]
    public void A_slot_that_depends_on_the_state_is_bounded_by_its_type(string body, string auditors, string seen) =>
        Assert.Equal(seen, Seen($"TRANSITION Go ON go(n) @@{{ {body} @@}}", "r1", "r3", auditors));

    [Theory]
    [InlineData(
        "IF (view > 0) { PUBLISH [ME, MAP{ PRIMARY: R }[ME], NOONE] Order(n); } PUBLISH [ME, R, NOONE] Order(n);"
    )]
    [InlineData("IF (view > 0 && MAP{ PRIMARY: TRUE }[ME] || ME == BACKUP) { PUBLISH [ME, R, NOONE] Order(n); }")]
    public void What_is_undefined_for_an_issuer_does_not_hide_its_statements(string body) =>
        Assert.Equal("{1}", Seen($"TRANSITION Go ON go(n) @@{{ {body} @@}}", "r2", "r3"));
}
