using System.Reflection;
using System.Runtime.CompilerServices;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Finds the application versions at which an attribute changes the encoding. Versions between two of them share their shapes.</summary>
internal static class ApplicationVersions
{
    private const BindingFlags Declared =
        BindingFlags.Public
        | BindingFlags.NonPublic
        | BindingFlags.Instance
        | BindingFlags.Static
        | BindingFlags.DeclaredOnly;

    private static readonly ConditionalWeakTable<Assembly, int[]> ByAssembly = [];

    /// <summary>Version 1, and then each at which something changes in one of these assemblies.</summary>
    public static int[] In(Func<Assembly, bool> isIncluded) =>
        [
            .. ApplicationTypes
                .AssembliesNear([])
                .Where(isIncluded)
                .SelectMany(assembly => ByAssembly.GetValue(assembly, Scan))
                .Append(1)
                .Distinct()
                .Order(),
        ];

    /// <summary>
    /// Whether any type may be encoded differently in two versions. It depends on the build alone, and not on the types that a replica
    /// happens to have used, because all replicas must decide alike whether to re-encode their state.
    /// </summary>
    public static bool Differ(int one, int other) =>
        one != other
        && Math.Max(one, other) is var later
        && In(_ => true)
            .Skip(1)
            .Any(change => later == VersionView.Any || (change > Math.Min(one, other) && change <= later));

    private static int[] Scan(Assembly assembly) =>
        [
            .. ApplicationTypes
                .TypesIn(assembly)
                .SelectMany(ChangesIn)
                .Concat(assembly.GetCustomAttributes<AllowInCommandsAttribute>().Select(allowed => allowed.AddedIn))
                .Where(version => version is > 1 and < VersionView.Any)
                .Distinct(),
        ];

    private static int[] ChangesIn(Type type)
    {
        try
        {
            MemberInfo[] members = [type, .. type.GetFields(Declared), .. type.GetProperties(Declared)];
            return
            [
                .. members
                    .SelectMany(member => member.GetCustomAttributes<VersionedAttribute>(inherit: false))
                    .SelectMany(one =>
                        (int[])[one.AddedIn, one.RemovedIn, one.ConverterAddedIn, one.ConverterRemovedIn]
                    ),
                .. members
                    .SelectMany(member => member.GetCustomAttributes<StoredByNameAttribute>(inherit: false))
                    .Select(one => one.AddedIn),
            ];
        }
        catch (Exception e) when (e is IOException or TypeLoadException)
        {
            // It needs an optional dependency that is not installed, so it cannot be stored either.
            return [];
        }
    }
}
