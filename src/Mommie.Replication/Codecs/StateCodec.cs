using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.Codecs;

/// <summary>Encodes the state of one machine, which lives on afterwards and may share objects with fields outside it.</summary>
internal sealed class StateCodec<T>(object machine)
{
    private readonly JsonCodec<T> codec = new(Usage.State);
    private readonly Dictionary<ShapeSet, (HeldObjects Objects, InitialContents Initial)> held = [];

    /// <summary>Whether some states of this type are refused, or have to be verified.</summary>
    public static bool NeedsCheck => IsVerifying ? !VerifyingJson<T>.Shape.IsTotal : JsonCodec<T>.MayRefuse;

    /// <summary>Whether this snapshot can be just a reference: no command changes a state in place, and nobody has to inspect it.</summary>
    public static bool MayDefer =>
        CodecContext.Current is { IsCheckpoint: true } context
        && VerifyingJson<T>.Shape is { IsImmutable: true } shape
        && (context.Lost is null || !shape.ReachesLaterMembers);

    private static bool IsVerifying => CodecContext.CurrentOrLatest.IsVerifying;

    private HeldObjects Held => HeldIn(VerifyingJson<T>.Shapes).Objects;

    /// <summary>
    /// A copy of a state that is a static template, such as <c>Ledger.Initial</c>, since the replicas in one process would all change
    /// that object. What other static fields name stays shared.
    /// </summary>
    public static T Detached(T state)
    {
        if (!IsVerifying)
        {
            return state;
        }

        var statics = VerifyingJson<T>.Shapes.Statics.ForState(VerifyingJson<T>.Shape, null);
        try
        {
            if (state is null || statics.IsEmpty || SharedAfterCopying(state, statics) is not { } shared)
            {
                return state;
            }

            return VerifyingJson<T>.Decode(
                VerifyingJson<T>.Encode(state, Usage.State, shared, VerifyingJson<T>.Shapes.IsPortable ? state : null),
                Usage.State,
                shared
            );
        }
        catch (UnsupportedValueException)
        {
            // The first snapshot reports it.
            return state;
        }
    }

    public byte[] Encode(T state) =>
        IsVerifying ? VerifyingJson<T>.Encode(state, Usage.State, Held) : codec.Encode(state);

    /// <summary>Decodes the state that replaces the present one.</summary>
    public T Decode(ReadOnlySpan<byte> bytes, T present)
    {
        var context = CodecContext.CurrentOrLatest;
        var writer = context.Source ?? context;
        if (!writer.IsVerifying)
        {
            return context.IsMigrating ? Detached(codec.Decode(bytes)) : codec.Decode(bytes);
        }

        var (objects, initial) = HeldIn(RootShape<T>.In(writer.Format, writer).Shapes);
        initial.Reset(present);
        return codec.Decode(bytes, objects);
    }

    /// <inheritdoc cref="VerifyingJson{T}.Settle"/>
    public byte[]? Check(ref T state)
    {
        if (IsVerifying)
        {
            return VerifyingJson<T>.Settle(ref state, Held);
        }

        codec.Check(state);
        return null;
    }

    // The static objects that a copy of the initial state keeps; null if it needs no copy.
    private static HeldObjects? SharedAfterCopying(object state, HeldObjects statics)
    {
        var shapes = VerifyingJson<T>.Shapes;
        if (statics.Find(state) is { Field.IsInitOnly: true } && IsTemplate(state.GetType()))
        {
            return new(statics.All.Where(one => one.IsDirect && !ReferenceEquals(one.Value, state)));
        }

        // `Zone.Empty with { … }` is a new object of the template's type, which shares the template's parts.
        var objects = shapes.IsPortable ? ValueWriter.Survey(shapes, VerifyingJson<T>.Shape, state).Objects : [];
        var cloned = objects
            .Append(state)
            .Where(one => statics.Find(one) is null)
            .Select(one => one.GetType())
            .Where(TypeTraits.HasValueEquality)
            .ToHashSet();
        var used = objects.Select(statics.Find).OfType<HeldObject>().ToList();
        var copied = used.Where(one =>
                cloned.Contains(one.Field!.FieldType)
                && !used.Exists(whole => whole.IsDirect && whole.Field == one.Field)
                && IsTemplate(one.Value.GetType())
            )
            .Select(one => one.Value)
            .ToHashSet(ReferenceEqualityComparer.Instance);
        return copied.Count == 0 ? null : new(statics.All.Where(one => !copied.Contains(one.Value)), statics.Lazies);
    }

    // Objects are labelled by their initial contents, so the first call also covers the formats and versions that may follow.
    private (HeldObjects Objects, InitialContents Initial) HeldIn(ShapeSet wanted)
    {
        if (!held.ContainsKey(wanted))
        {
            int[] formats = wanted.IsPortable
                ? [ServiceFormat.Portable]
                : [ServiceFormat.Verified, ServiceFormat.Portable];
            var later =
                from format in formats
                from version in wanted.Versions
                where version >= wanted.View.Version
                select ShapeSet.For(typeof(T), format, version);
            foreach (var shapes in later.Prepend(wanted).Where(shapes => !held.ContainsKey(shapes)))
            {
                var objects = shapes.Statics.ForState(shapes.Of<T>(), machine);
                held[shapes] = (objects, new(shapes, objects));
            }
        }

        return held[wanted];
    }

    // As opposed to a constant such as `Phase.Idle`, which commands replace and compare by reference.
    private static bool IsTemplate(Type type) =>
        VerifyingJson<T>.Shapes.OfInstance(type).Reaches(part => part.HasIdentity && part is not IMemberwiseShape)
        || StoredMember
            .Of(type)
            .Any(member =>
                member
                    is { Field.IsInitOnly: false }
                        and ({ Field.IsPublic: true } or { Property.SetMethod.IsPublic: true })
            );
}
