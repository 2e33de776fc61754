using System.Collections;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Makes sure that an object in a command is one that its constructor could have made.</summary>
internal sealed class InputConstructor<T>
{
    private const byte LoadArgument0 = 0x02;
    private const byte LoadArgumentByIndex = 0x0E;
    private const byte Duplicate = 0x25;
    private const byte CallVirtual = 0x6F;
    private const byte Throw = 0x7A;
    private const byte StoreField = 0x7D;
    private const byte MemberReference = 0x0A;

    private readonly ShapeSet shapes;
    private readonly MemberAccess<T>[] members;
    private readonly bool isLibrary;
    private readonly List<Binding> bindings;
    private readonly ObjectLayout<T> layout;
    private bool? isAllowed;
    private bool? checksEveryInstance;

    public InputConstructor(ShapeSet shapes, ObjectLayout<T> layout)
    {
        (this.shapes, this.layout) = (shapes, layout);
        members = Array.FindAll(layout.Members, one => one.Member.Field is not null);

        // FSharp.Core's collections in format 2 are built again from their items, before the command is used.
        var constructors = FSharpCollections.IsPart(typeof(T))
            ? []
            : typeof(T).GetConstructors().OrderBy(one => one.MetadataToken).ToList();
        isLibrary =
            Array.Exists(members, one => TypeTraits.IsLibraryInternal(one.Member))
            && !FSharpCollections.IsPart(typeof(T));
        var bound = constructors.Select(Bind).OfType<Binding>();
        bindings =
            isLibrary ? [.. bound]
            : layout.Constructor is { IsPublic: true } chosen
                ? [.. bound.Where(one => one.Constructor == chosen && one.Sources.Length > 0)]
            : [.. bound.Where(one => one.Sources.Length > 0).OrderByDescending(one => one.Sources.Length).Take(1)];
    }

    private bool IsAllowed =>
        isAllowed ??=
            shapes.Allowed.Contains(typeof(T))
            || members
                .Where(one => TypeTraits.IsLibraryInternal(one.Member))
                .All(one => shapes.Allowed.Contains(one.Member.Field!.DeclaringType!));

    // If the only constructor stores its arguments where they cannot change, every valid object has passed it with its present members.
    private bool ChecksEveryInstance =>
        checksEveryInstance ??=
            bindings is [var only]
            && typeof(T)
                .GetConstructors(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
                .All(one =>
                    one == only.Constructor
                    || one.IsDefined(typeof(CompilerGeneratedAttribute))
                    || IsOnlyForReading(one)
                )
            && only.Sources.Zip(only.Constructor.GetParameters())
                .All(pair =>
                    pair.First.Member is not { } member
                    || (
                        only.Fixed.Contains(member)
                        && member.Shape.IsImmutable
                        && Stores(pair.Second, member.Member.Field!, isOnlyCandidate: true)
                    )
                );

    /// <summary>The value to use. A library's private fields are never filled from input, so that is one which a public constructor has made.</summary>
    /// <exception cref="UnsupportedValueException">No constructor makes such a value. Its own exceptions reject the input too.</exception>
    public T Accept(T value, bool isPortable)
    {
        if (typeof(T) is { IsExplicitLayout: true } && Array.Exists(members, one => !one.Member.Type.IsPrimitive))
        {
            throw Refusal("has overlapping fields", "give each a place of its own");
        }

        if (isLibrary)
        {
            return isPortable && IsAllowed ? value : Rebuild(value!, isPortable);
        }

        if (isPortable && (!ChecksEveryInstance || IsDefault(value!)))
        {
            return value;
        }

        if (bindings is [var binding] && Construct(binding, value!) is var made)
        {
            // A constructor that converts its argument, such as from euros to cents, says nothing about the stored value.
            foreach (
                var changed in binding.Fixed.Where(one =>
                    !AreEqual(one, value!, made) && AreEqual(one, made, Construct(binding, made))
                )
            )
            {
                throw Refusal(
                    $"has a {changed.Member.SourceName} that its constructor would change",
                    "make it with that constructor"
                );
            }
        }

        return value;
    }

    /// <inheritdoc cref="IMemberwiseShape.InspectInput"/>
    public void Inspect(Inspector inspector, string member, bool hasConstants)
    {
        var (name, isPortable) = (TypeNames.Short(typeof(T)), inspector.To.IsPortable);
        if (
            isLibrary
            && !(isPortable && IsAllowed)
            && !hasConstants
            && !bindings.Exists(one => members.All(one.Sources.Select(s => s.Member).Contains))
        )
        {
            // Format 4 refuses it too, so the step from there breaks nothing.
            (inspector.From.IsVerifying ? inspector.Notes : inspector.Obstacles).Add(
                $"{member} holds a {name}, whose private fields a command may not set: {inspector.FixFor(typeof(T))}"
            );
        }
        else if (
            isLibrary
            && isPortable
            && members.Any(one =>
                one.Shape.Reaches(part =>
                    part is IMemberwiseShape
                    && part.Audit is not null
                    && !ApplicationTypes.IsOwned(part.Type)
                    && !shapes.Allowed.Contains(part.Type)
                )
            )
        )
        {
            inspector.Notes.Add(
                $"{member} holds a {name}, some of whose values a command may not have: give it a [JsonConverter] if they are refused"
            );
        }
        else if (!isLibrary && bindings is [var binding] && !ChecksEveryInstance && MayThrow(binding.Constructor))
        {
            inspector.Notes.Add(
                isPortable
                    ? $"the constructor of {name} does not check commands in service format 5: validate {member} in Apply"
                    : $"a command is rejected if the constructor of {name} refuses the present members of {member}: {inspector.FixFor(typeof(T))}"
            );
        }
    }

    // A build may add such a constructor for a new member, and must then check commands as the old build does.
    private static bool IsOnlyForReading(ConstructorInfo constructor) =>
        constructor.IsPrivate
        && constructor.GetParameters().Length == 0
        && !typeof(T)
            .GetNestedTypes(BindingFlags.Public | BindingFlags.NonPublic)
            .Append(typeof(T))
            .SelectMany(type => type.GetTypeInfo().DeclaredMembers)
            .OfType<MethodBase>()
            .SelectMany(MethodBodies.DirectlyUsedBy)
            .Any(use => use.Member is ConstructorInfo used && used.HasSameMetadataDefinitionAs(constructor));

    private static bool MayThrow(ConstructorInfo constructor) =>
        MethodBodies.UsedBy(constructor).Any(used => used.DeclaringType?.IsAssignableTo(typeof(Exception)) == true);

    private static UnsupportedValueException Refusal(string reason, string fix) =>
        new($"a command's {TypeNames.Short(typeof(T))} {reason}: {fix}");

    private static object Construct(Binding binding, object source) =>
        binding.Constructor.Invoke(
            BindingFlags.DoNotWrapExceptions,
            null,
            Array.ConvertAll(binding.Sources, one =>
                one.Member is { } member ? Argument(member.Member.Field!.GetValue(source), one.Type) : one.Default
            ),
            null
        );

    // A list is copied even if it fits, since the constructor may change it.
    private static object? Argument(object? value, Type type) =>
        (value, ItemOf(type)) switch
        {
            (IEnumerable items, { } item)
                when new ArrayList(items.Cast<object?>().ToList()).ToArray(item) is var array => type.IsArray
                ? array
                : Activator.CreateInstance(type, [array]),
            (not null, _) when IsInteger(type) => Convert.ChangeType(value, type, CultureInfo.InvariantCulture),
            _ => value,
        };

    private static Type? ItemOf(Type list) =>
        list == typeof(byte[]) ? null
        : list.IsSZArray ? list.GetElementType()
        : TypeNames.DefinitionOf(list) == typeof(List<>) ? list.GenericTypeArguments[0]
        : null;

    private static bool IsInteger(Type type) =>
        !type.IsEnum && Type.GetTypeCode(type) is >= TypeCode.SByte and <= TypeCode.UInt64;

    private static Type TypeOf(ParameterInfo parameter) =>
        parameter.ParameterType is { IsByRef: true } reference ? reference.GetElementType()! : parameter.ParameterType;

    // Whether the field gets the argument itself, or a normal form of it, perhaps after a test that throws.
    private static bool Stores(ParameterInfo parameter, FieldInfo field, bool isOnlyCandidate)
    {
        var index = parameter.Position + 1;
        byte[] load = index < 4 ? [(byte)(LoadArgument0 + index)] : [LoadArgumentByIndex, (byte)index];
        ReadOnlySpan<byte> code = ((ConstructorInfo)parameter.Member).GetMethodBody()?.GetILAsByteArray();
        var before = code[..Math.Max(0, code.IndexOf([StoreField, .. BitConverter.GetBytes(field.MetadataToken)]))];
        while (
            before is [.., CallVirtual, _, _, _, MemberReference]
            && IsNormaliser(field.Module, BitConverter.ToInt32(before[^4..]))
        )
        {
            before = before[..^5];
        }

        return before.EndsWith(load)
            || (isOnlyCandidate && before is [.., Throw] && before.IndexOf([.. load, Duplicate]) >= 0);
    }

    private static bool IsNormaliser(Module module, int token)
    {
        try
        {
            return module.ResolveMethod(token)
                    is { Name: "Trim" or "ToLowerInvariant" or "ToUpperInvariant" or "Normalize" } method
                && method.DeclaringType == typeof(string);
        }
        catch (ArgumentException)
        {
            return false;
        }
    }

    private bool IsDefault(object read) =>
        typeof(T).IsValueType && Array.TrueForAll(members, one => AreEqual(one, read, default(T)!));

    private T Rebuild(object read, bool isPortable)
    {
        if (IsDefault(read))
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

        throw Refusal(
            "has private fields that no public constructor sets",
            isPortable ? AllowedTypes.FixFor(typeof(T)) : "give the member a [JsonConverter]"
        );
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
        var named = Array.ConvertAll(parameters, p =>
            Array.Find(members, one =>
                StoredMember.AreAlike(p.Name ?? "", one.Member.SourceName) && (Takes(p, one) || Converts(p, one))
            )
        );
        var sources = new (MemberAccess<T>? Member, object? Default, Type Type)[parameters.Length];
        foreach (var (i, parameter) in parameters.Index())
        {
            var member = named[i]
                ?? Unnamed(
                    parameter,
                    [.. members.Except(named.Concat(sources.Select(s => s.Member))).OfType<MemberAccess<T>>()]
                );
            if (member is null && !(isLibrary && parameter.HasDefaultValue) && !layout.IsAbsent(parameter))
            {
                return null;
            }

            sources[i] = (
                member,
                member is not null ? null
                : isLibrary ? parameter.DefaultValue
                : ObjectLayout<T>.DefaultOf(parameter),
                TypeOf(parameter)
            );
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

    // A member that is derived from the argument is no valid argument, so passing it would refuse honest input.
    private MemberAccess<T>? Unnamed(ParameterInfo parameter, List<MemberAccess<T>> free)
    {
        var candidates = free.FindAll(one => Takes(parameter, one));
        return candidates.Find(one => Stores(parameter, one.Member.Field!, candidates.Count == 1))
            ?? (isLibrary ? candidates.FirstOrDefault() : null);
    }

    private bool Converts(ParameterInfo parameter, MemberAccess<T> member) =>
        !isLibrary
        && (TypeOf(parameter), member.Member.Type) is var (wanted, stored)
        && (
            ItemOf(wanted) is { } item
                ? stored.IsAssignableTo(typeof(IEnumerable<>).MakeGenericType(item))
                : IsInteger(wanted) && IsInteger(stored)
        );

    private bool Takes(ParameterInfo parameter, MemberAccess<T> member) =>
        TypeOf(parameter).IsAssignableFrom(member.Member.Type)
        || (
            isLibrary
            && member.Member.Type.IsAssignableFrom(parameter.ParameterType)
            && !parameter.ParameterType.IsByRefLike
        );

    /// <param name="Constructor">The constructor.</param>
    /// <param name="Sources">For each parameter, its member or else its default, and its type.</param>
    /// <param name="Fixed">The members that only a constructor can set.</param>
    private sealed record Binding(
        ConstructorInfo Constructor,
        (MemberAccess<T>? Member, object? Default, Type Type)[] Sources,
        MemberAccess<T>[] Fixed
    );
}
