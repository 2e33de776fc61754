using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.Codecs;

/// <summary>Encodes the state of one machine, which lives on afterwards and may share objects with fields outside it.</summary>
internal sealed class StateCodec<T>(object machine)
{
    private readonly JsonCodec<T> codec = new(Usage.State);
    private InitialContents? initial;

    /// <summary>Whether some states of this type are refused, or have to be verified.</summary>
    public static bool NeedsCheck => IsVerifying ? !VerifyingJson<T>.Shape.IsTotal : JsonCodec<T>.MayRefuse;

    private static bool IsVerifying => (CodecContext.Current ?? CodecContext.Latest).IsVerifying;

    private HeldObjects Held
    {
        get
        {
            field ??= VerifyingJson<T>.Shapes.Statics.ForState(VerifyingJson<T>.Shape, machine);
            initial ??= new(VerifyingJson<T>.Shapes, field);
            return field;
        }
    }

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
        if (typeof(T).IsValueType || state is null || statics.Find(state) is null || !IsTemplate(state.GetType()))
        {
            return state;
        }

        try
        {
            var named = new HeldObjects(
                statics.All.Where(held => held.IsDirect && !ReferenceEquals(held.Value, state))
            );
            return VerifyingJson<T>.Decode(VerifyingJson<T>.Encode(state, Usage.State, named), Usage.State, named);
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
        if (CodecContext.Current is { IsMigrating: true })
        {
            return Detached(codec.Decode(bytes));
        }

        var held = IsVerifying ? Held : null;
        if (held is not null)
        {
            initial!.Reset(present);
        }

        return codec.Decode(bytes, held);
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
