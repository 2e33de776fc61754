using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Tests;

/// <summary>Builds of one application, which differ in the type of its values.</summary>
internal static class Shop
{
    public static Action<IServiceCollection, ReplicationOptions> Of<TValue>(bool acceptsChanges = false) =>
        (services, options) =>
            services.AddReplica<Machine<TValue>, string, string>(options with { AcceptChangedTypes = acceptsChanges });

    public static IStateMachine<string, string> Create<TValue>() => new Machine<TValue>();

    /// <summary>Stores a command that is not empty as its one value, and answers with that value.</summary>
    private sealed class Machine<TValue> : IStateMachine<string, string>
    {
        private readonly PagedDictionary<int, TValue> values = new();

        public int LatestVersion =>
            typeof(TValue).GetProperties().Any(property => Attribute.IsDefined(property, typeof(VersionedAttribute)))
                ? 2
                : 1;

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
