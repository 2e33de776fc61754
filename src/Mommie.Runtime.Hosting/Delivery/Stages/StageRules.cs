using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Delivery.Stages;

/// <summary>By which stages the statements of a node travel: the first line that matches record type and verifier.</summary>
internal sealed class StageRules
{
    private readonly List<PlanDissemination> lines;
    private readonly IReadOnlyList<string> recordTypes;
    private readonly Dictionary<(int, Principal), PlanDissemination?> first = [];

    /// <summary>Reads the lines of a plan.</summary>
    public StageRules(Plan plan, IReadOnlyList<string> recordTypes, Principal me)
    {
        this.recordTypes = recordTypes;
        lines = [.. (plan.Dissemination ?? []).Where(l => l.From.Contains(me.Name))];
    }

    /// <summary>Whether every statement goes to each verifier at once.</summary>
    public bool IsEmpty => lines.TrueForAll(line => line.Stages.Count == 0);

    /// <summary>The numbers of the record types whose delivery to someone ends at UNTIL; null if there are none.</summary>
    public IReadOnlySet<int>? UntilTypes()
    {
        var verifiers = lines.Where(line => line.Until).SelectMany(line => line.To).Distinct().ToList();
        var types = Enumerable
            .Range(0, recordTypes.Count)
            .Where(type => verifiers.Exists(verifier => Of(type, new(verifier)) is { Until: true }))
            .ToHashSet();
        return types.Count == 0 ? null : types;
    }

    /// <summary>Whether the line for a statement and a receiver ends with UNTIL.</summary>
    public bool EndsAtUntil(WireStatement statement, Principal receiver) =>
        Of(statement.RecordType, receiver) is { Until: true };

    /// <summary>The line for a statement; null if none matches.</summary>
    public PlanDissemination? Of(int recordType, Principal verifier)
    {
        if (!first.TryGetValue((recordType, verifier), out var line))
        {
            var name = recordType < recordTypes.Count ? recordTypes[recordType] : null;
            line = lines.Find(l => (l.Record is null || l.Record == name) && l.To.Contains(verifier.Name));
            first.Add((recordType, verifier), line);
        }

        return line;
    }
}
