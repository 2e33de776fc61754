using System.Reflection;
using Mommie.Simulation;
using Xunit;

namespace Mommie.Cli.Tests.Simulating;

/// <summary>Generated code derives from <see cref="Judge"/>, so its protected members are public API.</summary>
public sealed class JudgeCompatibilityTests
{
    [Fact]
    public void A_judge_generated_without_INTAKE_tests_can_declare_its_records() =>
        Assert.Contains(typeof(Judge).GetMethods(BindingFlags.Instance | BindingFlags.NonPublic), m =>
            m is { Name: "Says", IsFamily: true } && m.GetParameters().Length == 1
        );
}
