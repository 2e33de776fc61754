using System.Reflection;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>
/// Finds the members that a constructor takes from a clock, a random number or the environment, as in <c>Id = Guid.NewGuid()</c>. If a
/// document lacks one, each replica would give it another value.
/// </summary>
internal static class VaryingMembers
{
    /// <summary>The names of their fields.</summary>
    public static HashSet<string> Of(Type type, ConstructorInfo? constructor)
    {
        var varying = new List<FieldInfo>();
        if (constructor is not null)
        {
            Collect(type, constructor, [], varying, isPending: false);
        }

        return [.. varying.Select(field => field.Name)];
    }

    // A varying value goes to the next member that the code assigns, and through a local variable perhaps to others of its type.
    private static void Collect(
        Type type,
        MethodBase method,
        HashSet<MethodBase> seen,
        List<FieldInfo> varying,
        bool isPending
    )
    {
        foreach (var (used, isAssigned) in seen.Add(method) ? MethodBodies.DirectlyUsedBy(method) : [])
        {
            var isOwn =
                used.DeclaringType?.IsAssignableFrom(type) == true && ApplicationTypes.IsOwned(used.DeclaringType);
            switch (used)
            {
                case FieldInfo { DeclaringType: { } holder } field when !isAssigned:
                    isPending |=
                        field.IsStatic
                        && !method.IsStatic
                        && ApplicationTypes.IsOwned(holder)
                        && Of(holder, holder.TypeInitializer).Contains(field.Name);
                    break;
                case FieldInfo { IsStatic: true, DeclaringType: { } holder } when !method.IsStatic:
                    // A counter, unless the compiler caches a delegate there.
                    isPending |= !TypeNames.IsGenerated(holder);
                    break;
                case FieldInfo field when isOwn:
                    var isRepeated =
                        varying.Exists(other => other.FieldType == field.FieldType)
                        && method
                            .GetMethodBody()!
                            .LocalVariables.Any(local =>
                                local.LocalType == field.FieldType && !field.FieldType.IsPrimitive
                            );
                    varying.AddRange(isPending || isRepeated ? [field] : []);
                    isPending = false;
                    break;
                case MethodBase { IsStatic: false } inner
                    when isOwn
                        && !method.IsStatic
                        && (inner as MethodInfo)?.ReturnType is var result
                        && (result is null || result == typeof(void)):
                    Collect(type, inner, seen, varying, isPending);
                    isPending = false;
                    break;
                case MethodBase { DeclaringType: { } owner } called:
                    isPending |=
                        Varies(called) || (ApplicationTypes.IsOwned(owner) && MethodBodies.UsedBy(called).Any(Varies));
                    break;
            }
        }
    }

    private static bool Varies(MemberInfo member) =>
        (member.DeclaringType?.FullName, member.Name) switch
        {
            ("System.Guid", "NewGuid" or "CreateVersion7") => true,
            ("System.Object" or "System.String", nameof(GetHashCode)) or ("System.HashCode", _) => true,
            ("System.DateTime" or "System.DateTimeOffset", "get_Now" or "get_UtcNow" or "get_Today") => true,
            ("System.Random", var name) => name == "get_Shared"
                || (member is ConstructorInfo seedless && seedless.GetParameters().Length == 0),
            ("System.Environment", var name) => name is not ("get_NewLine" or "get_CurrentManagedThreadId"),
            (
                "System.TimeProvider"
                    or "System.Diagnostics.Stopwatch"
                    or "System.Security.Cryptography.RandomNumberGenerator"
                    or "NodaTime.SystemClock",
                _
            ) => true,
            _ => false,
        };
}
