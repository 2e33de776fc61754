using Mommie.Api;
using Mommie.Cli.Rendering;
using Mommie.Cluster.Programs;
using Mommie.Replication.Converting;
using Mommie.Replication.Protocols;
using Mommie.Runtime.Modules.Plans;

namespace Mommie.Cli.Commands;

/// <summary>Generates and compiles the C# of the service programs that hosts no longer run, to read their logs.</summary>
internal sealed class SupersededPrograms(Terminal terminal)
{
    private readonly Dictionary<string, string> compiled = [];

    /// <summary>The assembly that binds a plan's program; null if Mommie.Replication has that itself.</summary>
    /// <param name="plan">The plan.</param>
    /// <param name="scratch">Where the assembly goes if the user's cache cannot be written.</param>
    internal string? Compile(Plan plan, string scratch)
    {
        if (!ServiceProtocol.Superseded.TryGetValue(plan.ProgramHash, out var family))
            return null;
        if (compiled.TryGetValue(plan.ProgramHash, out var known))
            return known;
        var (program, binding) = ($"{family}Service.mommie", $"{family}Protocol.cs");
        var generated = NodeGenerator.Generate(
            new(program, Page.Resource($"services/{program}")),
            typeof(ServiceProtocol).Namespace,
            []
        );
        return compiled[plan.ProgramHash] = ProgramCompiler.Compile(
            $"Mommie.Superseded.{family}",
            [.. generated.Files, new(binding, Page.Resource($"services/{binding}"))],
            terminal.Variable,
            scratch,
            typeof(ServiceProtocol).Assembly
        );
    }

    /// <summary>The binding of any service program, current or superseded.</summary>
    internal ServiceProtocol Bind(Plan plan, string scratch) =>
        Compile(plan, scratch) is { } assembly ? Conversion.LoadBinding(assembly) : ServiceProtocol.Of(plan);
}
