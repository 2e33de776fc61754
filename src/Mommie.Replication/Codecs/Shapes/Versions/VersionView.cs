using System.Reflection;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>The application versions by which a set of shapes reads <see cref="VersionedAttribute"/>.</summary>
/// <param name="Version">Decides which members, types and values exist.</param>
/// <param name="Converters">Decides which converters apply. A call uses the earliest that will do, so that any caller can read it.</param>
internal readonly record struct VersionView(int Version, int Converters)
{
    /// <summary>Outside a replica, where everything exists that any version has.</summary>
    public const int Any = int.MaxValue - 1;

    public bool IsBefore(VersionedAttribute? versions) => Version < versions?.AddedIn;

    public bool Has(VersionedAttribute? versions) =>
        versions is null || Version == Any || (Version >= versions.AddedIn && Version < versions.RemovedIn);

    public bool IsBefore(Type type) => VersionsOf(type).Any(IsBefore);

    public bool Has(Type type) => VersionsOf(type).All(Has);

    public bool HasConverter(VersionedAttribute? versions) =>
        versions is null || (Converters >= versions.ConverterAddedIn && Converters < versions.ConverterRemovedIn);

    private static IEnumerable<VersionedAttribute?> VersionsOf(Type type) =>
        ApplicationTypes
            .Mentioned(type)
            .SelectMany(ApplicationTypes.Bases)
            .Select(one => one.GetCustomAttribute<VersionedAttribute>());
}
