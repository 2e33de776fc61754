using Mommie.Replication.Codecs;
using Mommie.Replication.Tests.Applications;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>A type is refused at the start, or a value before its answer, or it survives a restore elsewhere.</summary>
[Integration]
public sealed class PlainDataCampaignTests
{
    private const string Attribute = "[assembly: PlainData]\n";

    /// <summary>Types whose fields mean something else in another process or build. Each loses data or diverges if it is admitted.</summary>
    private static readonly TypeTemplate[] Hazards =
    [
        CachedHash(
            "cached hash",
            "private int? hash; public override int GetHashCode() => hash ??= Text.GetHashCode();"
        ),
        CachedHash(
            "hash behind field",
            "public int? Hash => field ??= Text.GetHashCode(); public override int GetHashCode() => Hash.Value;"
        ),
        new(
            "ignored member",
            "User#",
            "new() { Secret = n }",
            "v.Secret.ToString()",
            Declarations: "sealed class User# { [JsonIgnore] public int Secret { get; set; } }"
        ),
        new(
            "added getter",
            "Till#",
            "new Till#().Take(n)",
            "v.ToString()",
            Declarations: """
            sealed class Till#
            {
                private int _takings; $Next public int Takings => _takings; $Else $End
                public Till# Take(int n) { _takings += n; return this; }
                public override string ToString() => $"{_takings}";
            }
            """
        ),
        new(
            "changed list class",
            "IReadOnlyList<int>",
            "$Next new[] { n } $Else new List<int> { n } $End",
            "v[0].ToString()"
        ),
    ];

    [Fact]
    [Campaign(Campaigns.Codec)]
    public void What_is_admitted_survives_and_the_attribute_changes_no_byte() => Seeded.Each(1, Judge);

    private static TypeTemplate CachedHash(string feature, string members) =>
        new(
            feature,
            "HashSet<Mail#>",
            "new() { new() { Text = \"a\" + n } }",
            "v.All(one => v.Contains(new() { Text = one.Text })).ToString()",
            Declarations: $$"""
            sealed class Mail# { public string Text { get; init; } public override bool Equals(object o) => o is Mail# m && m.Text == Text; {{members}} }
            """
        );

    private static void Judge(int seed)
    {
        var random = new RandomMachines(seed);
        var hazards = random.Each(Hazards);
        var admitted = Admitted([.. hazards, .. random.Generate(TestTier.Size(100, 400)).Where(AppliesAlike)]);
        Assert.Empty(admitted.Intersect(hazards));
        Assert.NotEmpty(admitted);

        using var plain = new MachineCampaign(seed, Declared(admitted));
        using var undeclared = new MachineCampaign(seed, admitted);
        var trials = plain.Run(ServiceFormat.Portable);
        MachineTrial.AssertNone(trials.Where(trial => trial.IsFault));
        MachineTrial.AssertNone(
            trials
                .Zip(undeclared.Run(ServiceFormat.Portable), (one, other) => one.DifferenceFrom(other))
                .OfType<string>()
        );
        TestContext.Current.TestOutputHelper?.WriteLine(
            $"seed {seed}: {admitted.Count} machines admitted, {trials.Count(trial => trial.IsRight)} right"
        );
    }

    // Two builds whose Apply stores different constants diverge, whatever their types. The codec's own campaign covers that.
    private static bool AppliesAlike(GeneratedMachine machine) =>
        machine.Form.HasFlag(MachineForm.Sent)
        || !machine.Templates.Any(template =>
            template.Fix is not null && template.Declarations.Contains("World.Build", StringComparison.Ordinal)
        );

    private static List<GeneratedMachine> Declared(List<GeneratedMachine> machines) =>
        [machines[0] with { AssemblyAttributes = Attribute + machines[0].AssemblyAttributes }, .. machines.Skip(1)];

    private static List<GeneratedMachine> Admitted(List<GeneratedMachine> machines)
    {
        using var scratch = new Scratch();
        using var builds = new ApplicationBuilds();
        var application = builds.Compile(RandomMachines.SourceOf(Declared(machines)), Library.Current);
        using var process = builds.Start("ann", application, Library.Current);
        return machines.FindAll(machine =>
        {
            process.Select(machine.Name);
            process.Start(ServiceFormat.Portable);
            return process.Admit(scratch["none"]) is null;
        });
    }
}
