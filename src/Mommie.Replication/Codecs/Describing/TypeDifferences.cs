namespace Mommie.Replication.Codecs;

/// <summary>Compares the types of two builds by their structure. Swapping the builds finds the same differences, so a build that fits can be rolled back.</summary>
internal sealed class TypeDifferences
{
    private const int MaxListed = 5;

    private readonly HashSet<Pair> seen = [];
    private readonly Queue<(Pair Types, string Holder)> pending = new();
    private readonly List<string> found = [];
    private readonly TypeView stored;
    private readonly TypeView built;
    private readonly int next;

    private TypeDifferences(TypeView stored, TypeView built, int next) =>
        (this.stored, this.built, this.next) = (stored, built, next);

    /// <summary>One sentence for each difference up to a version, with the attribute that bridges it.</summary>
    /// <remarks>Earlier versions count too: logs, backups and older callers' commands are still read by them.</remarks>
    public static List<string> UpTo(int version, TypeDescription stored, TypeDescription built)
    {
        var last = Math.Min(version, Math.Min(stored.LatestVersion, built.LatestVersion));
        return
        [
            .. stored
                .Views.Concat(built.Views)
                .Select(view => view.From)
                .Where(from => from <= Math.Max(1, last))
                .Distinct()
                .OrderDescending()
                .SelectMany(from => new TypeDifferences(stored.In(from), built.In(from), version + 1).Find())
                .Distinct(),
            .. OfDictionaries(stored, built, version + 1),
            .. from old in Surplus(stored.Tuples, built.Tuples)
            from now in Surplus(built.Tuples, stored.Tuples)
            where old.Split(", ").ToHashSet().SetEquals(now.Split(", "))
            select $"the elements of the state machine's tuple ({now}) are in another order: keep {old}",
        ];
    }

    /// <summary>The first few of some sentences.</summary>
    public static string List(IReadOnlyList<string> sentences) =>
        string.Join("; ", sentences.Take(MaxListed))
        + (sentences.Count > MaxListed ? $"; and {sentences.Count - MaxListed} more" : "");

    // Two builds with the same versions have no version from which their snapshots could differ.
    private static string[] OfDictionaries(TypeDescription stored, TypeDescription built, int next)
    {
        var (before, after) =
            stored.InitialDictionaries == built.InitialDictionaries && stored.LatestVersion == built.LatestVersion
                ? (stored.Dictionaries, built.Dictionaries)
                : (stored.InitialDictionaries, built.InitialDictionaries);
        return before == after
            ? []
            :
            [
                $"the number of PagedDictionaries has changed from {before} to {after}: keep the Snapshot of each existing version as it is, and add or drop one only in a new version, such as {next}",
            ];
    }

    // Two dictionaries may have tuples with the same names.
    private static IEnumerable<string> Surplus(IReadOnlyList<string>? own, IReadOnlyList<string>? other) =>
        (own ?? [])
            .CountBy(names => names)
            .Where(one => one.Value > (other ?? []).Count(one.Key.Equals))
            .Select(one => one.Key);

    // An element may be renamed, but not to the name of another.
    private static bool HasMoved(IReadOnlyList<string?> old, IReadOnlyList<string?> now) =>
        old.Zip(now).Any(names => names.First != names.Second && names.First is not null && now.Contains(names.First));

    private List<string> Find()
    {
        foreach (var usage in Enum.GetValues<Usage>())
        {
            PairRoots(usage);
        }

        CompareShared();
        return Drain();
    }

    private List<string> Drain()
    {
        while (pending.TryDequeue(out var one))
        {
            Compare(one.Types, one.Holder);
        }

        return found;
    }

    // Dictionaries have no names. Those whose type has kept its name belong together, and the others in their order, or else as they
    // fit. One that is left over is only counted.
    private void PairRoots(Usage usage)
    {
        List<string> TypesOf(TypeView view) =>
            [.. view.Roots.Where(root => root.Usage == usage).Select(root => root.Type)];
        Pair PairOf(string old, string now) => new(old, now, HasOrder: usage != Usage.Command);
        var (before, after, pairs) = (TypesOf(stored), TypesOf(built), new List<Pair>());
        foreach (var type in before.ToList().Where(after.Remove))
        {
            before.Remove(type);
            pairs.Add(PairOf(type, type));
        }

        pairs.AddRange(
            before.Count == after.Count ? before.Zip(after, PairOf)
            : before.Count < after.Count ? before.Select(old => Closest(after.Select(now => PairOf(old, now))))
            : after.Select(now => Closest(before.Select(old => PairOf(old, now))))
        );
        pairs.ForEach(pair => Add(pair, StoredRoot.TitleOf(usage)));
    }

    private Pair Closest(IEnumerable<Pair> candidates) =>
        candidates.MinBy(pair =>
        {
            var trial = new TypeDifferences(stored, built, next);
            trial.Add(pair, "");
            return trial.Drain().Count;
        })!;

    // Only Apply knows which of these objects reach the state. So the one difference is an equal object under another name.
    private void CompareShared()
    {
        Dictionary<string, string> SharedIn(TypeView view) =>
            view.Roots.SelectMany(root => root.Shared?.AsEnumerable() ?? []).DistinctBy(one => one.Key).ToDictionary();
        var (before, after) = (SharedIn(stored), SharedIn(built));
        found.AddRange(
            from old in before
            where !after.ContainsKey(old.Key)
            join now in after on old.Value equals now.Value
            where !before.ContainsKey(now.Key)
            let name = old.Key.Split('#')[0]
            select $"the field {name}, whose object the state may share, is now {now.Key.Split('#')[0]}: "
                + (
                    name.StartsWith("this.", StringComparison.Ordinal)
                        ? "keep its name"
                        : $"mark it [JsonPropertyName(\"{name}\")]"
                )
        );
    }

    private void Add(Pair types, string holder)
    {
        if (!stored.Types.ContainsKey(types.Stored) || !built.Types.ContainsKey(types.Built) || seen.Add(types))
        {
            pending.Enqueue((types, holder));
        }
    }

    private void Compare(Pair types, string holder)
    {
        var (old, now) = (stored.Types.GetValueOrDefault(types.Stored), built.Types.GetValueOrDefault(types.Built));
        if (old is null && now is null && types.Stored == types.Built)
        {
            return;
        }

        if (types.Stored == RootEntry.OwnCodec || types.Built == RootEntry.OwnCodec)
        {
            found.Add($"{holder} has gained or lost a codec of its own: keep the old codec");
            return;
        }

        var hasMembers = old?.Members is not null && now?.Members is not null;
        if (
            old is null
            || now is null
            || (old.Items?.Count, hasMembers ? null : old.Kind) != (now.Items?.Count, hasMembers ? null : now.Kind)
        )
        {
            var change =
                types.Stored == types.Built
                    ? $"another kind of {types.Built}"
                    : $"the type {types.Built} instead of {types.Stored}";
            found.Add(
                $"{holder} has {change}: keep the old type, and add a member with [Versioned(AddedIn = {next}, From = ...)]"
            );
            return;
        }

        var count = found.Count;
        foreach (var (before, after) in (old.Items ?? []).Zip(now.Items ?? []))
        {
            Add(new(before, after, types.HasOrder) { HasNames = types.HasNames }, holder);
        }

        CompareConverters(types.Built, old.Converter, now.Converter);
        CompareValues(types.Built, old.Values, now.Values, types.HasNames || now.Converter is not null);
        CompareMembers(types, old.Members ?? [], now.Members ?? []);
        CompareNames("static object", old.Statics, now.Statics, name => $"[JsonPropertyName(\"{name}\")]");
        found.AddRange(
            from name in (old.Statics ?? []).Intersect(now.Statics ?? [])
            where (old.Constants ?? []).Contains(name) != (now.Constants ?? []).Contains(name)
            select $"the static object {name} is stored by name in only one build: keep its class's Equals and constructors, and give [StoredByName] an AddedIn of {next}"
        );
        if (!types.IsExact)
        {
            CompareSubclasses(types, old, now);
        }

        if (old.Kind != now.Kind && found.Count == count)
        {
            found.Add(
                $"{types.Built} has changed from {old.Kind} to {now.Kind}, so its instances are shared differently: keep its declaration, and the mutability of it and its members"
            );
        }
    }

    private void CompareConverters(string owner, string? old, string? now)
    {
        if (old != now)
        {
            found.Add(
                old is null
                    ? $"{owner} has a new converter: add [Versioned(ConverterAddedIn = {next})]"
                    : $"{owner} no longer has the converter {old}: keep it, with [Versioned(ConverterRemovedIn = {next})]"
            );
        }
    }

    // Without a converter only numbers are stored, so a value may be renamed. One that keeps its name must keep its number.
    private void CompareValues(
        string type,
        IReadOnlyDictionary<string, string>? old,
        IReadOnlyDictionary<string, string>? now,
        bool hasNames
    )
    {
        if (old is null || now is null)
        {
            return;
        }

        var renumbered = old.Where(value => now.GetValueOrDefault(value.Key, value.Value) != value.Value).ToList();
        found.AddRange(
            renumbered.Select(value =>
                $"{type}.{value.Key} was {value.Value} and is now {now[value.Key]}: give it its old number, and put new values last"
            )
        );
        if (renumbered.Count == 0)
        {
            IEnumerable<string> Unmatched(
                IReadOnlyDictionary<string, string> own,
                IReadOnlyDictionary<string, string> other
            ) =>
                own.Where(value => hasNames ? !other.ContainsKey(value.Key) : !other.Values.Contains(value.Value))
                    .Select(value => value.Key);
            Report(
                Unmatched(old, now)
                    .Select(name => ($"the enum value {type}.{name}", $"[JsonStringEnumMemberName(\"{name}\")]")),
                Unmatched(now, old).Select(name => $"the enum value {type}.{name}")
            );
        }
    }

    private void CompareMembers(Pair types, IReadOnlyList<MemberEntry> old, IReadOnlyList<MemberEntry> now)
    {
        var (before, after) = (old.Select(one => one.Name).ToList(), now.Select(one => one.Name).ToList());
        Report(
            before
                .Except(after)
                .Select(name => ($"the member {types.Built}.{name}", $"[JsonPropertyName(\"{name}\")]")),
            after.Except(before).Select(name => $"the member {types.Built}.{name}")
        );
        if (types.HasOrder && !before.Intersect(after).SequenceEqual(after.Intersect(before)))
        {
            found.Add(
                $"the members of {types.Built} are in another order: keep {string.Join(", ", before)}, if need be with [JsonPropertyOrder]"
            );
        }

        foreach (var (first, second) in old.Join(now, one => one.Name, one => one.Name, (a, b) => (a, b)))
        {
            var name = $"{types.Built}.{second.Name}";
            CompareConverters(name, first.Converter, second.Converter);
            if (first.Converter == second.Converter)
            {
                Add(new(first.Type, second.Type, types.HasOrder) { HasNames = second.Converter is not null }, name);
            }

            if (HasMoved(first.Elements ?? [], second.Elements ?? []))
            {
                found.Add(
                    $"the elements of the tuple {name} are in another order: keep {string.Join(", ", first.Elements!)}"
                );
            }

            if ((first.IsOptional, first.IsComputedAtFirst) != (second.IsOptional, second.IsComputedAtFirst))
            {
                found.Add($"{name} has gained or lost a JsonIgnoreCondition, or From: keep its attributes");
            }
        }
    }

    private void CompareSubclasses(Pair types, TypeEntry old, TypeEntry now)
    {
        var (before, after) = (
            old.Subclasses ?? new Dictionary<string, string>(),
            now.Subclasses ?? new Dictionary<string, string>()
        );
        Report(
            before
                .Keys.Except(after.Keys)
                .Select(name =>
                    ($"the subclass '{name}' of {types.Built}", $"[JsonDerivedType(typeof(...), \"{name}\")]")
                ),
            after.Keys.Except(before.Keys).Select(name => $"the subclass '{name}' of {types.Built}")
        );
        foreach (var name in before.Keys.Intersect(after.Keys))
        {
            Add(
                new(before[name], after[name], types.HasOrder) { IsExact = true },
                $"the subclass '{name}' of {types.Built}"
            );
        }

        if (before.Count > 0 && after.Count > 0 && old.Discriminator != now.Discriminator)
        {
            found.Add(
                $"{types.Built} has another discriminator: keep TypeDiscriminatorPropertyName = \"{old.Discriminator}\""
            );
        }
    }

    private void CompareNames(
        string kind,
        IReadOnlyList<string>? old,
        IReadOnlyList<string>? now,
        Func<string, string> rename
    ) =>
        Report(
            (old ?? []).Except(now ?? []).Select(name => ($"the {kind} {name}", rename(name))),
            (now ?? []).Except(old ?? []).Select(name => $"the {kind} {name}")
        );

    private void Report(IEnumerable<(string What, string Rename)> missing, IEnumerable<string> added)
    {
        found.AddRange(
            missing.Select(one =>
                $"{one.What} is missing: keep it, with [Versioned(RemovedIn = {next})], or mark its new name with {one.Rename}"
            )
        );
        found.AddRange(added.Select(what => $"{what} is new: mark it [Versioned(AddedIn = {next})]"));
    }

    /// <param name="Stored">The type in the earlier build.</param>
    /// <param name="Built">The type in the later one.</param>
    /// <param name="HasOrder">Whether replicas write it, so that the order of members counts.</param>
    private sealed record Pair(string Stored, string Built, bool HasOrder)
    {
        /// <summary>Whether a discriminator has selected it, so that its own subclasses do not count.</summary>
        public bool IsExact { get; init; }

        /// <summary>Whether a member's converter may write an enum's names.</summary>
        public bool HasNames { get; init; }
    }
}
