using System.Text.Json.Serialization;

namespace Mommie.Runtime.Modules.Plans;

/// <summary>Marks a plan that <c>mommie keys --update</c> has changed since its keys were generated.</summary>
/// <param name="Number">From 1. A plan without a revision counts as revision 0.</param>
/// <param name="Checksum">Covers the whole plan except its addresses.</param>
/// <param name="First">The settings of revision 0, which the deployment hash covers.</param>
internal sealed record PlanRevision(int Number, string Checksum, PlanSettings First);

/// <summary>The properties of a <see cref="Plan"/> that both the deployment hash covers and a revision may change.</summary>
internal sealed record PlanSettings(
    string Verdict,
    IReadOnlyDictionary<string, long> Timeouts,
    IReadOnlyList<PlanDissemination>? Dissemination,
    IReadOnlyList<PlanBatching>? Batching,
    IReadOnlyDictionary<string, long>? Limits
)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<PlanTrust>? Trust { get; init; }

    public static PlanSettings Of(Plan plan) =>
        new(plan.Verdict, plan.Timeouts, plan.Dissemination, plan.Batching, plan.Limits) { Trust = plan.Trust };

    public Plan ApplyTo(Plan plan) =>
        plan with
        {
            Verdict = Verdict,
            Timeouts = Timeouts,
            Dissemination = Dissemination,
            Batching = Batching,
            Limits = Limits,
            Trust = Trust,
        };
}
