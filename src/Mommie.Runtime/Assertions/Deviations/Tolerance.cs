namespace Mommie.Runtime;

/// <summary>How far a run of a body spec follows the body. They are tried in this order, so a deviation counts only if it is needed.</summary>
internal enum Leniency
{
    /// <summary>Only allowed conjuncts may be false.</summary>
    Conjuncts,

    /// <summary>Allowed fields and variables may differ too.</summary>
    Values,

    /// <summary>An assignment also gives an allowed variable its observed value, which the rest of the body spec then reads.</summary>
    Assignments,
}

/// <summary>Applies the known deviations of a transition to one run of its body spec, and notes those that occur.</summary>
/// <param name="allowed">Their names.</param>
/// <param name="unassigned">The variables that those names do not mean.</param>
/// <param name="leniency">Which of them apply.</param>
internal sealed class Tolerance(
    IReadOnlyCollection<string> allowed,
    IReadOnlyList<string> unassigned,
    Leniency leniency
)
{
    private readonly HashSet<int> paired = [];

    internal HashSet<string> Occurred { get; } = [];

    internal bool ExcusesConjunct(string name) => allowed.Contains(name) && Note([name]);

    internal bool ExcusesVariable(string name) =>
        leniency >= Leniency.Values && !unassigned.Contains(name) && ExcusesConjunct(name);

    /// <summary>The value that an assignment of the body spec gives a variable.</summary>
    internal T Assigned<T>(string variable, T value, NodeRecorder body) =>
        leniency == Leniency.Assignments
        && allowed.Contains(variable)
        && body.Variables().First(v => v.Name == variable).After is T observed
        && !Equals(observed, value)
        && Note([variable])
            ? observed
            : value;

    /// <summary>Whether the arguments of an output differ only in allowed names.</summary>
    internal bool ExcusesArguments(
        IReadOnlyList<string> parameters,
        IReadOnlyList<object?> expected,
        IReadOnlyList<object?> actual
    ) => leniency >= Leniency.Values && Deviating(parameters, expected, actual) is { } names && Note(names);

    /// <summary>What a PUBLISH of the body spec publishes: the body's record, if that differs only in allowed fields.</summary>
    internal IRecord Published(Publication wanted, NodeRecorder body)
    {
        if (leniency < Leniency.Values)
        {
            return wanted.Record;
        }

        // Messages are paired in their order. Other statements are paired with an equal one if they can be.
        var isOrdered = wanted.Record is IMessage { IsLinkOrdered: true };
        var candidates =
            from sent in body.Publications.Select(p => p.What).Index()
            where sent.Item.Verifiers == wanted.Verifiers && sent.Item.Auditors == wanted.Auditors
            let names = Deviating(wanted.Record, sent.Item.Record)
            where names is not null
            orderby paired.Contains(sent.Index), isOrdered ? 0 : names.Count
            select (sent.Index, sent.Item.Record, names);
        if (candidates.FirstOrDefault() is not (var index, { } record, var deviating))
        {
            return wanted.Record;
        }

        paired.Add(index);
        Note(deviating);
        return record;
    }

    // The allowed fields in which two values differ; null if they also differ elsewhere.
    private List<string>? Deviating(object? expected, object? actual) =>
        Equals(expected, actual) ? []
        : expected is IRecord wanted && actual is IRecord sent && wanted.GetType() == sent.GetType()
            ? Deviating(wanted.FieldNames, wanted.FieldValues, sent.FieldValues)
        : null;

    private List<string>? Deviating(
        IReadOnlyList<string> fields,
        IReadOnlyList<object?> expected,
        IReadOnlyList<object?> actual
    )
    {
        var names = new List<string>();
        foreach (var i in Enumerable.Range(0, expected.Count).Where(i => !Equals(expected[i], actual[i])))
        {
            var inside =
                i < fields.Count && allowed.Contains(fields[i]) ? [fields[i]] : Deviating(expected[i], actual[i]);
            if (inside is null)
            {
                return null;
            }

            names.AddRange(inside);
        }

        return names;
    }

    private bool Note(IEnumerable<string> names)
    {
        Occurred.UnionWith(names);
        return true;
    }
}
