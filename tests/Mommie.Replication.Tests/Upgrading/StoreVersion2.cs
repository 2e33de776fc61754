using System.Text;
using KeyValueStore;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Tests;

/// <summary>The next release of the store. Version 2 writes values in upper case, which changes both results and pages.</summary>
internal sealed class StoreVersion2 : IStateMachine<Command, Lookup>
{
    private readonly KeyValueMachine store = new();
    private int version = 1;

    public int LatestVersion => 2;

    public Lookup Apply(Command command) =>
        store.Apply(version >= 2 && command.Value is { } value ? command with { Value = ToUpper(value) } : command);

    public Lookup Query(Command query) => store.Query(query);

    public IReadOnlyList<Page> Snapshot() => store.Snapshot();

    public void Restore(IReadOnlyList<Page> pages) => store.Restore(pages);

    public void UseVersion(int version) => this.version = version;

    private static byte[] ToUpper(byte[] text) =>
        Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(text).ToUpperInvariant());
}
