namespace Mommie.Runtime;

/// <summary>A field, variable or conjunct of one transition, in which the implementation may differ from the program.</summary>
/// <param name="Program">The program.</param>
/// <param name="Transition">The transition, in each NODE that has one of this name.</param>
/// <param name="Name">The name in it, as the outline spells it.</param>
/// <param name="Unchecked">What is therefore not checked.</param>
internal sealed record KnownDeviation(ProgramOutline Program, string Transition, string Name, string Unchecked)
{
    /// <summary>Reads <c>Transition.name</c>. Spaces do not matter.</summary>
    internal static KnownDeviation Resolve(ProgramOutline program, string deviation)
    {
        ArgumentNullException.ThrowIfNull(deviation);
        var all = program.Nodes.SelectMany(node => node.Transitions.Select(t => (Node: node, Transition: t))).ToList();
        var parts = WithoutSpaces(deviation).Split('.', 2);
        var named = all.FindAll(t => t.Transition.Name == parts[0]);
        if (parts.Length < 2 || named.Count == 0)
        {
            var transitions = string.Join(", ", all.Select(t => t.Transition.Name).Distinct());
            throw new ArgumentException(
                $"expected a deviation as Transition.name, found '{deviation}'. The transitions are {transitions}."
            );
        }

        var names = named.SelectMany(t => NamesOf(t.Node, t.Transition)).Distinct().ToList();
        var meant = names.FindAll(n => WithoutSpaces(n.Name) == parts[1]);
        if (meant.Count == 0)
        {
            var known = string.Join(", ", names.Select(n => $"'{n.Name}'").Distinct().DefaultIfEmpty("none"));
            throw new ArgumentException(
                $"cannot allow '{deviation}': {parts[0]} has no such field, variable or conjunct. It has {known}."
            );
        }

        return new(program, parts[0], meant[0].Name, string.Join(", and ", meant.Select(n => n.Unchecked)));
    }

    public override string ToString() => $"{Transition}.{Name}";

    internal bool Concerns(TransitionPlace place) => place.Program == Program && place.Transition == Transition;

    private static IEnumerable<(string Name, string Unchecked)> NamesOf(NodeOutline node, TransitionOutline t) =>
        [
            .. t
                .Fields.GroupBy(f => f.Field, f => f.Record)
                .Select(f => (f.Key, $"the field {f.Key} of {string.Join(" and ", f)} in {t.Name}")),
            .. node
                .Variables.Except(t.Unassigned)
                .Select(variable => (variable, $"the value of {variable} after {t.Name}")),
            .. t.Conjuncts.Select(conjunct => (conjunct, $"whether {conjunct} holds when {t.Name} fires")),
        ];

    private static string WithoutSpaces(string text) => string.Concat(text.Where(c => !char.IsWhiteSpace(c)));
}
