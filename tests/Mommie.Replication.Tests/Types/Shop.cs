using System.Reflection;
using System.Reflection.Emit;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Tests;

/// <summary>Builds of one application, which differ in the type of its values.</summary>
internal static class Shop
{
    // The test assembly cannot declare plain data, so the key's assembly does.
    private static readonly Lazy<Type> PlainKey = new(() =>
        AssemblyBuilder
            .DefineDynamicAssembly(
                new("PlainShop"),
                AssemblyBuilderAccess.Run,
                [new(typeof(PlainDataAttribute).GetConstructor([])!, [])]
            )
            .DefineDynamicModule("PlainShop")
            .DefineEnum("PlainKey", TypeAttributes.Public, typeof(int))
            .CreateType()
    );

    public static Action<IServiceCollection, ReplicationOptions> Of<TValue>(
        bool isPlain,
        bool acceptsChanges = false
    ) =>
        (services, options) =>
            typeof(ReplicationServices)
                .GetMethod(nameof(ReplicationServices.AddReplica))!
                .MakeGenericMethod(MachineOf<TValue>(isPlain), typeof(string), typeof(string))
                .Invoke(null, [services, options with { AcceptChangedTypes = acceptsChanges }]);

    public static IStateMachine<string, string> Create<TValue>(bool isPlain) =>
        (IStateMachine<string, string>)Activator.CreateInstance(MachineOf<TValue>(isPlain))!;

    private static Type MachineOf<TValue>(bool isPlain) =>
        typeof(Machine<,>).MakeGenericType(isPlain ? PlainKey.Value : typeof(int), typeof(TValue));

    /// <summary>Stores a command that is not empty as its one value, and answers with that value.</summary>
    private sealed class Machine<TKey, TValue> : IStateMachine<string, string>
        where TKey : struct
    {
        private readonly PagedDictionary<TKey, TValue> values = new();

        public int LatestVersion =>
            typeof(TValue).GetProperties().Any(property => property.IsDefined(typeof(VersionedAttribute))) ? 2 : 1;

        public string Apply(string command)
        {
            if (command.Length > 0)
            {
                values[default] = JsonSerializer.Deserialize<TValue>(command)!;
            }

            return JsonSerializer.Serialize(values[default]);
        }

        public IReadOnlyList<Page> Snapshot() => values.Snapshot();

        public void Restore(IReadOnlyList<Page> pages) => values.Restore(pages);
    }
}
