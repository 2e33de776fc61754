using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Replicas;
using Mommie.Replication.State;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Hosting;

/// <summary>A host's one state machine. A second might share the state, through dependency injection or a static field.</summary>
/// <param name="directory">The host's directory.</param>
/// <param name="application">Constructs the machine.</param>
/// <param name="record">Stores a link in the host's chain.</param>
internal sealed class HostedMachine(HostDirectory directory, HostedApplication application, Action<ChainLink> record)
    : IDisposable
{
    private readonly string name = directory.Name;
    private readonly DictionaryClaim claim = new(directory.Name);
    private MachineRunner? runner;

    public MachineOwnership Ownership { get; } = new(record);

    public TypeGuard Types { get; } =
        new(
            directory.Name,
            TypeFile.In(directory.Location),
            application.Options.AcceptChangedTypes,
            application.Logger
        );

    /// <summary>Only a service's first epoch uses the initial state, and a host opens that before any other.</summary>
    /// <param name="format">The format of the initial state.</param>
    /// <exception cref="SettingException">It shares a dictionary with another replica of this process.</exception>
    public MachineRunner GetOrCreate(int format) => runner ??= new(Create, format, name, application.Logger);

    public void Dispose() => claim.Dispose();

    private ICommandExecutor Create()
    {
        var machine = application.Create();
        return claim.Take(() => machine.Snapshot()) is var (dictionary, other)
            ? throw new SettingException(
                $"{name} refuses its state machine: it shares {MemberSearch.NameOf(dictionary, machine) ?? "its state"}, a PagedDictionary, "
                    + $"with {other} in this process, so each would apply every command to it. Create it in the state machine, "
                    + "register its holder as transient instead of as a singleton, or run one replica in each process"
            )
            : machine;
    }
}
