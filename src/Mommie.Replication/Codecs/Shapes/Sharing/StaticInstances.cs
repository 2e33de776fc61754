using System.Reflection;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>
/// The static instances of a class that formats 2 to 4 store by name. A service of format 5 still meets those names, in its migration
/// and from old callers, and must not resolve them by its own static fields.
/// </summary>
internal sealed class StaticInstances<T>(ShapeSet shapes, Shape shape, ObjectLayout<T> layout)
{
    private bool? isConstant;

    public bool IsEmpty => layout.Singletons.Length == 0 && Held.IsEmpty;

    private bool IsConstant => isConstant ??= ((IMemberwiseShape)shape).IsConstant;

    private HeldObjects Held =>
        field ??=
            shapes.IsVerifying && shape.HasIdentity && !shape.IsMutable && (IsConstant || IsEnumeration)
                ? shapes.Statics.InstancesOf(typeof(T))
                : new([]);

    // Outside a state, a template such as `Ledger.Initial` must come back as a copy: its reader is about to change it.
    private bool IsEnumeration =>
        Array.TrueForAll(layout.Members, one =>
            one.Shape.IsImmutable
            || one.Member.Type.Name.StartsWith("IReadOnly", StringComparison.Ordinal)
            || (one.Member.Type.IsArray && typeof(T).GetConstructors().Length == 0)
        );

    private PortableStatics<T> Portable => field ??= PortableStatics<T>.In(shapes.Portable);

    public StaticMark MarkOf(object value, ValueWriter writer)
    {
        if (writer.Coding.Table is { } table)
        {
            return MarkForOldCaller(value, writer, table);
        }

        if (writer.Coding.IgnoresStatics || IsEmpty)
        {
            return default;
        }

        // Keys keep the rule of format 2: an upgrade re-encodes their copies, which lookups by a static instance must still find.
        if (!shapes.IsVerifying || writer.Usage == Usage.Key)
        {
            return new(SingletonOf(value)?.Name);
        }

        // A state has its own way to name objects that could change, which also restores their changes.
        StaticMark mark =
            Held.Find(value) is not { } one ? default
            : one.IsDirect && IsConstant ? new(one.Name)
            : writer.Usage != Usage.State ? new(one.Name, IsHint: true)
            : default;
        WarnIfWrong(value, mark, writer.Usage);
        return mark;
    }

    /// <summary>The object that a name alone stands for, in any format.</summary>
    public T Named(string name, ValueReader reader)
    {
        var found = (reader.Coding.IsPortable ? Portable.Constants.Named(name, reader) : null)
            ?? (reader.Coding.Table is { } table ? Agreed(name, table, reader) : Own(name, reader));
        return found is T value
            ? value
            : throw new UnsupportedValueException(
                $"{TypeNames.Short(typeof(T))} has no static instance '{name}': restore its old name"
            );
    }

    /// <summary>The named instance, if it still has the contents that were read.</summary>
    public bool TryFind(string name, ref T value)
    {
        if (Held.Named(name) is { Value: T found } && HeldObjects.HaveEqualContents(shapes, found, value!))
        {
            value = found;
            return true;
        }

        return false;
    }

    /// <inheritdoc cref="IMemberwiseShape.InspectStatics"/>
    public void Inspect(Inspector inspector, bool isDeclared)
    {
        var singletons = layout.Singletons.Select(field =>
            (Name: StaticObjects.NameOf(StoredMember.OfStatic(field)), Value: field.GetValue(null))
        );
        foreach (var (name, value) in Held.All.Select(held => (held.Name, (object?)held.Value)).Concat(singletons))
        {
            if (
                value?.GetType() == typeof(T)
                && Describe(inspector, name, value, isDeclared && !name.Contains('#')) is { } note
                && isDeclared
                && !name.Contains('#')
                && ApplicationTypes.IsOwned(typeof(T))
            )
            {
                inspector.Notes.Add(note);
            }
        }
    }

    // Adds an object to the table if it needs an entry, and returns what the step changes for it.
    private string? Describe(Inspector inspector, string name, object value, bool isDeclared)
    {
        var isCopiedInFormat4 = !Portable.IsFrozenClass && !IsEnumeration;
        if (!inspector.To.IsPortable)
        {
            return isCopiedInFormat4
                ? $"{name} travels by name in service format 3, and as a copy in 4: {inspector.FixFor(typeof(T))}"
                : null;
        }

        if (Portable.Constants.Contains(value))
        {
            if (
                Portable.Constants.HasCopies
                && ApplicationTypes.IsOwned(typeof(T))
                && HeldObjects.ValueOf(() => Portable.EntryOf((T)value)) is string entry
            )
            {
                inspector.Statics[name] = entry;
            }

            return Portable.IsFrozenClass || !inspector.From.IsVerifying
                ? null
                : $"{name} becomes a constant, as in service format 3, so commands must not change it, and stored copies stay copies: mark it [StoredByName(false)] if it is a template{Cautions.WithVersion}";
        }

        try
        {
            inspector.Statics[name] = Portable.EntryOf((T)value);
        }
        catch (UnsupportedValueException e)
        {
            inspector.Obstacles.UnionWith(
                isDeclared && ApplicationTypes.IsOwned(typeof(T))
                    ? [$"{name} cannot travel with its contents ({e.Message}): mark it [StoredByName]"]
                    : []
            );
            return null;
        }

        return Portable.HintOf(value) is null
            ? Cautions.Copied(name)
            : $"{name} travels with its contents, so stored values keep them if a build changes it: mark it [StoredByName] if it is a constant{Cautions.WithVersion}";
    }

    private FieldInfo? SingletonOf(object value) =>
        Array.Find(layout.Singletons, field => ReferenceEquals(field.GetValue(null), value));

    private object? Own(string name, ValueReader reader)
    {
        var held = Held.Named(name) is { IsDirect: true } one ? one : null;
        var field = held?.Field ?? Array.Find(layout.Singletons, field => field.Name == name);
        return
            field is null || (reader.Usage == Usage.Command && !shapes.View.Has(StoredMember.OfStatic(field).Versions))
            ? null
            : held?.Value ?? field.GetValue(null);
    }

    private object Agreed(string name, StaticTable table, ValueReader reader)
    {
        var declared = Portable.Constants.Declared(name);
        var fullName = declared?.FullName ?? name;
        var agreed = Portable.Agreed(fullName, table, reader)
            ?? throw new UnsupportedValueException(
                $"{Cautions.Quote(fullName)} is not a constant of {TypeNames.Short(typeof(T))}"
                    + (
                        shapes.IsPortable && reader.Usage == Usage.Command ? " in this build or application version"
                        : shapes.IsPortable
                            ? ": restore its old name, and give any new [StoredByName(false)] an AddedIn"
                        : reader.Usage == Usage.Command
                            ? ", and the members have not agreed on its contents: upgrade the caller"
                        : ", and the members differ in its contents or cannot store them: make them equal, mark it [StoredByName], or remove it from the state"
                    )
            );

        // Format 3 also named mutable objects. Commands may have changed one since the members compared it, at all of them alike.
        return !shapes.IsVerifying && !Portable.IsFrozenClass && reader.IsStrict ? declared?.Value ?? agreed : agreed;
    }

    // Answers are replicated state, so this too must not depend on which static objects this process has.
    private StaticMark MarkForOldCaller(object value, ValueWriter writer, StaticTable table)
    {
        var mark = Portable.MarkOf(value, writer);
        if (mark.Name is null)
        {
            return mark;
        }

        if (shapes.IsVerifying && (mark.IsHint || IsConstant))
        {
            return mark.IsHint ? mark with { Name = Portable.AgreedName(mark.Name, table) } : mark;
        }

        var field = Array.Find(layout.Singletons, one =>
            one.Name == mark.Name || StaticObjects.NameOf(StoredMember.OfStatic(one)) == mark.Name
        );

        // Format 4 needs a hint for a constant such as `Plans.Free`, which holds a list and is declared in another class.
        if (shapes.IsVerifying && field is null && table.Entries.ContainsKey(mark.Name) && Portable.IsAcyclic(value))
        {
            return mark with { IsHint = true };
        }

        return new(
            !mark.IsHint || ReferenceEquals(Portable.Agreed(mark.Name, table, null), value) ? field?.Name : null
        );
    }

    private void WarnIfWrong(object value, StaticMark mark, Usage usage)
    {
        if (CodecContext.Current?.Observer is not { } observer || mark.IsHint)
        {
            return;
        }

        if (mark.Name is not null && !Portable.Constants.Contains(value) && ApplicationTypes.IsOwned(typeof(T)))
        {
            observer.Caution(
                $"service format 4 writes only the name of {mark.Name}, which may stand for another value in another process or build: {Cautions.RaiseFormat}"
            );
        }
        else if (
            mark.Name is null
            && usage != Usage.State
            && SingletonOf(value) is { } field
            && Portable.Constants.Contains(value)
        )
        {
            observer.Caution(
                $"service format 4 copies {StaticObjects.NameOf(StoredMember.OfStatic(field))}, so the restored object is not == to the static field, and dictionary lookups miss it: {Cautions.RaiseFormat}"
            );
        }
    }
}
