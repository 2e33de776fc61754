using System.Reflection;
using Xunit;
using Xunit.Sdk;
using Xunit.v3;

namespace Mommie.Tests;

/// <summary>Puts a test or a class in the integration tier. A test without a label is quick, and the slowest label wins.</summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
internal sealed class IntegrationAttribute : Attribute, ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("Tier", "integration")];
}

/// <summary>Puts a test or a class in the long tier.</summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
internal sealed class LongAttribute : Attribute, ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("Tier", "long")];
}

/// <summary>A row of a theory, like <see cref="InlineDataAttribute"/>, that only the long tier runs.</summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
internal sealed class LongDataAttribute(params object?[]? data) : DataAttribute
{
    public IReadOnlyList<object?> Data { get; } = data ?? [null];

    public override ValueTask<IReadOnlyCollection<ITheoryDataRow>> GetData(
        MethodInfo testMethod,
        DisposalTracker disposalTracker
    ) => new([TestTier.LongRow([.. Data])]);

    public override bool SupportsDiscoveryEnumeration() => true;
}

/// <summary>Makes a test an oracle of a campaign too. It takes its cases from <see cref="Seeds"/>, and counts those it judges.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class CampaignAttribute(Campaigns campaign) : BeforeAfterTestAttribute, ITraitAttribute
{
    public Campaigns Campaign { get; } = campaign;

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("Campaign", $"{Campaign}")];

    public override void Before(MethodInfo methodUnderTest, IXunitTest test) => Seeds.Campaign?.BeginOracle();

    public override void After(MethodInfo methodUnderTest, IXunitTest test) =>
        Seeds.Campaign?.EndOracle(test.TestDisplayName);
}
