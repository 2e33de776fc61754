using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Nodes.Promises;

namespace Mommie.Nodes.Tests.Until;

/// <summary>A core that evaluates every UNTIL, and what it has told its host.</summary>
internal sealed class PromiseRecorder : INodeHost
{
    private readonly Generated program;
    private readonly NodeSetting setting;

    internal PromiseRecorder(Generated program, string me, long quota = 64 << 20)
    {
        this.program = program;
        setting = new()
        {
            Principals = program.Setting.Principals,
            Members = program.Setting.Members,
            Constants = program.Setting.Constants,
            Durations = program.Setting.Durations,
            BudgetPerIssuer = quota,
            UntilTypes = Enumerable.Range(0, program.Program.RecordTypes.Count).ToHashSet(),
        };
        Core = (NodeCore)program.Program.Create(setting, new(me), null, this);
        Core.Start(TimeSpan.Zero);
        Core.Run();
    }

    internal NodeCore Core { get; private set; }

    internal List<WireStatement> Published { get; } = [];

    /// <summary>The statements whose promise is watched, and has not ended.</summary>
    internal HashSet<WireStatement> Open { get; } = [];

    internal List<WireStatement> Abandoned { get; } = [];

    internal void Call(string call)
    {
        Core.Call(Core.Parse(call, out var error) ?? throw new ArgumentException(error));
        Core.Run();
    }

    internal Intake Deliver(WireStatement statement)
    {
        var intake = Core.Deliver(statement, cited: false);
        Core.Run();
        return intake;
    }

    /// <summary>Continues with a new core that has loaded a snapshot.</summary>
    internal void Restart()
    {
        var snapshot = Core.SaveSnapshot();
        Core = (NodeCore)program.Program.Create(setting, Core.Me, null, this);
        Core.LoadSnapshot(snapshot);
    }

    void INodeHost.Publish(WireStatement statement, IReadOnlyList<WireStatement> citing) => Published.Add(statement);

    void INodeHost.Emit(NodeCall output) { }

    void INodeHost.Retire(WireStatement statement) { }

    void INodeHost.ChangePromise(WireStatement statement, PromiseChange change)
    {
        if (change == PromiseChange.Watched)
            Open.Add(statement);
        else if (change == PromiseChange.Ended)
            Open.Remove(statement);
        else
            Abandoned.Add(statement);
    }
}
