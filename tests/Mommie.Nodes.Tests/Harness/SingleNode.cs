using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Nodes.Tests;

/// <summary>One generated core that is run after each input, with its effects recorded.</summary>
internal sealed class SingleNode : INodeHost
{
    private readonly Generated program;

    /// <param name="program">The program.</param>
    /// <param name="me">The node.</param>
    /// <param name="application">Null for the stand-in.</param>
    /// <param name="snapshot">What it continues from; null to start anew.</param>
    internal SingleNode(Generated program, string me, object? application = null, byte[]? snapshot = null)
    {
        this.program = program;
        Core = (NodeCore)program.Program.Create(program.Setting, new Principal(me), application, this);
        if (snapshot is null)
            Core.Start(TimeSpan.Zero);
        else
            Core.LoadSnapshot(snapshot);
        Run();
    }

    internal NodeCore Core { get; }

    internal List<string> Outputs { get; } = [];

    internal List<WireStatement> Published { get; } = [];

    internal List<WireStatement> Retired { get; } = [];

    /// <summary>A new node that continues from a snapshot of this one.</summary>
    internal SingleNode Restarted(object? application = null) =>
        new(program, Core.Me.Name, application, Core.SaveSnapshot());

    internal SingleNode Call(string call)
    {
        Core.Call(Core.Parse(call, out var error) ?? throw new ArgumentException(error));
        return Run();
    }

    internal Intake Hear(string issuer, string record, string? citer = null)
    {
        var statement = program.Say(issuer, Core.Me.Name, record);
        var intake = citer is null ? Core.Deliver(statement, cited: false) : Core.DeliverCited(statement, new(citer));
        Run();
        return intake;
    }

    internal SingleNode At(double seconds)
    {
        Core.Advance(TimeSpan.FromSeconds(seconds));
        return Run();
    }

    void INodeHost.Publish(WireStatement statement, IReadOnlyList<WireStatement> citing) => Published.Add(statement);

    void INodeHost.Emit(NodeCall output) => Outputs.Add(output.ToString());

    void INodeHost.Retire(WireStatement statement) => Retired.Add(statement);

    private SingleNode Run()
    {
        while (Core.Run()) { }
        return this;
    }
}
