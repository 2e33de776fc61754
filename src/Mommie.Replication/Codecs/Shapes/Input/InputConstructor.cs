using System.Reflection;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Makes sure that an object in a command is one that its constructor could have made.</summary>
internal sealed class InputConstructor<T>
{
    private const byte LoadArgument0 = 0x02;
    private const byte LoadArgumentByIndex = 0x0E;
    private const byte StoreField = 0x7D;

    private readonly ShapeSet shapes;
    private readonly MemberAccess<T>[] members;
    private readonly bool isLibrary;
    private readonly List<Binding> bindings;

    public InputConstructor(ShapeSet shapes, ObjectLayout<T> layout)
    {
        this.shapes = shapes;
        members = Array.FindAll(layout.Members, one => one.Member.Field is not null);

        // The fields of FSharp.Core's collections in format 2 are checked by casts.
        isLibrary =
            Array.Exists(members, one => TypeTraits.IsLibraryInternal(one.Member))
            && !FSharpCollections.IsPart(typeof(T));
        ConstructorInfo[] constructors =
            isLibrary ? [.. typeof(T).GetConstructors().OrderBy(one => one.MetadataToken)]
            : layout.Constructor is { IsPublic: true } chosen && chosen.GetParameters().Length > 0 ? [chosen]
            : [];
        bindings = [.. constructors.Select(Bind).OfType<Binding>()];
    }

    /// <summary>The value to use. A library's private fields are never filled from input, so that is one which a public constructor has made.</summary>
    /// <exception cref="UnsupportedValueException">No constructor makes such a value. Its own exceptions reject the input too.</exception>
    public T Accept(T value)
    {
        if (typeof(T) is { IsExplicitLayout: true } && Array.Exists(members, one => !one.Member.Type.IsPrimitive))
        {
            throw Refusal("has overlapping fields", "give each a place of its own");
        }

        if (isLibrary)
        {
            return Rebuild(value!);
        }

        if (
            bindings is [var binding]
            && Construct(binding, value!) is var made
            && Array.Find(binding.Fixed, one => !AreEqual(one, value!, made)) is { } changed
        )
        {
            // A constructor that converts its argument, such as from euros to cents, says nothing about the stored value.
            if (AreEqual(changed, made, Construct(binding, made)))
            {
                throw Refusal(
                    $"has a {changed.Member.SourceName} that its constructor would change",
                    "make it with that constructor"
                );
            }
        }

        return value;
    }

    private static UnsupportedValueException Refusal(string reason, string fix) =>
        new($"a command's {TypeNames.Short(typeof(T))} {reason}: {fix}");

    private static object Construct(Binding binding, object source) =>
        binding.Constructor.Invoke(
            BindingFlags.DoNotWrapExceptions,
            null,
            Array.ConvertAll(
                binding.Sources,
                one => one.Member is { } member ? member.Member.Field!.GetValue(source) : one.Default
            ),
            null
        );

    private static bool StoresDirectly(ParameterInfo parameter, FieldInfo field)
    {
        var index = parameter.Position + 1;
        byte[] load = index < 4 ? [(byte)(LoadArgument0 + index)] : [LoadArgumentByIndex, (byte)index];
        var code = ((ConstructorInfo)parameter.Member).GetMethodBody()?.GetILAsByteArray();
        return code.AsSpan().IndexOf([.. load, StoreField, .. BitConverter.GetBytes(field.MetadataToken)]) >= 0;
    }

    private T Rebuild(object read)
    {
        if (typeof(T).IsValueType && Array.TrueForAll(members, one => AreEqual(one, read, default(T)!)))
        {
            return default!;
        }

        foreach (var binding in bindings.Where(one => Fits(one, read)))
        {
            if (Construct(binding, read) is var made && Array.TrueForAll(members, one => AreEqual(one, read, made)))
            {
                return (T)made;
            }
        }

        throw Refusal("has private fields that no public constructor sets", "give the member a [JsonConverter]");
    }

    private static bool Fits(Binding binding, object read) =>
        binding
            .Sources.Zip(binding.Constructor.GetParameters())
            .All(pair =>
                pair.First.Member?.Member.Field!.GetValue(read) is not { } argument
                || pair.Second.ParameterType.IsInstanceOfType(argument)
            );

    private bool AreEqual(MemberAccess<T> member, object one, object other)
    {
        var (a, b) = (member.Member.Field!.GetValue(one), member.Member.Field.GetValue(other));
        return Equals(a, b)
            || (
                a is not null
                && b is not null
                && ValueWriter
                    .Survey(shapes, member.Shape, a)
                    .Bytes.AsSpan()
                    .SequenceEqual(ValueWriter.Survey(shapes, member.Shape, b).Bytes)
            );
    }

    private Binding? Bind(ConstructorInfo constructor)
    {
        var parameters = constructor.GetParameters();
        var named = Array.ConvertAll(
            parameters,
            p => Array.Find(members, one => StoredMember.AreAlike(p.Name ?? "", one.Member.SourceName) && Takes(p, one))
        );
        var sources = new (MemberAccess<T>? Member, object? Default)[parameters.Length];
        foreach (var (i, parameter) in parameters.Index())
        {
            var member =
                named[i]
                ?? Unnamed(
                    parameter,
                    [.. members.Except(named.Concat(sources.Select(s => s.Member))).OfType<MemberAccess<T>>()]
                );
            if (member is null && !(isLibrary && parameter.HasDefaultValue))
            {
                return null;
            }

            sources[i] = (member, member is null ? parameter.DefaultValue : null);
        }

        var fixedMembers = sources
            .Select(s => s.Member)
            .OfType<MemberAccess<T>>()
            .Where(one =>
                one.Member
                    is { Field.IsInitOnly: true, Property.CanWrite: not true }
                        or { Field.IsInitOnly: true, Property: null }
            );
        return new(constructor, sources, [.. fixedMembers]);
    }

    // A number that is not stored as it is may have another unit, and then its range would refuse honest input.
    private MemberAccess<T>? Unnamed(ParameterInfo parameter, List<MemberAccess<T>> free)
    {
        var candidates = free.FindAll(one => Takes(parameter, one));
        return candidates.Find(one => StoresDirectly(parameter, one.Member.Field!))
            ?? (
                isLibrary || (candidates.Count == 1 && !parameter.ParameterType.IsValueType)
                    ? candidates.FirstOrDefault()
                    : null
            );
    }

    private bool Takes(ParameterInfo parameter, MemberAccess<T> member) =>
        parameter.ParameterType.IsAssignableFrom(member.Member.Type)
        || (
            isLibrary
            && member.Member.Type.IsAssignableFrom(parameter.ParameterType)
            && !parameter.ParameterType.IsByRefLike
        );

    /// <param name="Constructor">The constructor.</param>
    /// <param name="Sources">For each parameter, its member or else its default.</param>
    /// <param name="Fixed">The members that only a constructor can set.</param>
    private sealed record Binding(
        ConstructorInfo Constructor,
        (MemberAccess<T>? Member, object? Default)[] Sources,
        MemberAccess<T>[] Fixed
    );
}
