using System.Diagnostics;
using System.Net;
using Mommie.Cluster.Faults;
using Mommie.Runtime.Modules.Plans;
using Mommie.Tooling.Input;

namespace Mommie.Cluster.Processes;

/// <summary>How links between processes are that have network namespaces of their own.</summary>
/// <param name="Delay">What is sent leaves so much later.</param>
/// <param name="Loss">How many packets of a hundred are lost.</param>
internal sealed record LinkQuality(TimeSpan? Delay, double? Loss);

/// <summary>
/// A network namespace for each process, and one with the bridge that joins them. They are named after this process, and are gone
/// when it has ended, however that comes.
/// </summary>
internal sealed class Namespaces : IDisposable
{
    private const int Port = 7101;

    private readonly string hub = $"mommie-{Environment.ProcessId}";
    private readonly IReadOnlyList<IReadOnlyList<string>> processes;
    private readonly Keeper keeper;

    /// <summary>Makes the namespaces.</summary>
    /// <param name="processes">Whose nodes share one.</param>
    /// <param name="quality">How the links are.</param>
    /// <exception cref="InputException">They cannot be made here.</exception>
    internal Namespaces(IReadOnlyList<IReadOnlyList<string>> processes, LinkQuality quality)
    {
        this.processes = processes;
        if (!OperatingSystem.IsLinux() || !Environment.IsPrivilegedProcess)
            throw Refusal("that requires root on Linux", "Leave --netns out, or run this as root.");
        var names = Enumerable.Range(0, processes.Count).Select(NameOf).Append(hub);
        keeper = new(null, string.Join('\n', names.Select(n => $"ip netns delete {n} 2>/dev/null")));
        try
        {
            Run(Script(quality));
        }
        catch
        {
            keeper.Dispose();
            throw;
        }
    }

    /// <summary>Gives the principals that serve an address in their namespace, and the others none.</summary>
    internal Plan Assign(Plan plan, Predicate<PlanPrincipal> serves) =>
        plan with
        {
            Principals =
            [
                .. plan.Principals.Select(
                    (p, i) => p with { Address = serves(p) ? $"{AddressOf(ProcessOf(p.Name))}:{Port + i}" : null }
                ),
            ],
        };

    /// <summary>The words before a command that runs in the namespace of a principal.</summary>
    internal IReadOnlyList<string> Enter(string principal) => ["ip", "netns", "exec", NameOf(ProcessOf(principal))];

    /// <inheritdoc/>
    public void Dispose() => keeper.Dispose();

    private static IPAddress AddressOf(int process) => new([10, 0, (byte)((process + 1) >> 8), (byte)(process + 1)]);

    private static void Run(string script)
    {
        var shell = Process.RunAndCaptureText("sh", ["-ec", script]);
        if (shell.ExitStatus.ExitCode != 0)
            throw Refusal(
                shell.StandardError.Trim().ReplaceLineEndings(" "),
                "--netns needs the programs ip and tc (iproute2); --delay and --loss need the kernel's module sch_netem."
            );
    }

    private static InputException Refusal(string reason, string mend) =>
        new("MOM8001", "", $"network namespaces cannot be made here: {reason}", mend);

    private int ProcessOf(string principal) => processes.TakeWhile(p => !p.Contains(principal)).Count();

    private string NameOf(int process) => $"{hub}-{processes[process][0]}";

    private string Script(LinkQuality quality)
    {
        var lines = new List<string>
        {
            $"ip netns add {hub}",
            $"ip -n {hub} link add hub type bridge",
            $"ip -n {hub} link set hub up",
        };
        var netem = string.Concat(
            quality.Delay is { } delay ? FormattableString.Invariant($" delay {delay.TotalMicroseconds:0}us") : "",
            quality.Loss is { } loss ? FormattableString.Invariant($" loss {loss}%") : ""
        );
        for (var i = 0; i < processes.Count; i++)
        {
            var name = NameOf(i);
            lines.AddRange([
                $"ip netns add {name}",
                $"ip -n {hub} link add port{i} type veth peer name lan netns {name}",
                $"ip -n {hub} link set port{i} master hub up",
                $"ip -n {name} address add {AddressOf(i)}/16 dev lan",
                $"ip -n {name} link set lan up",
                $"ip -n {name} link set lo up",
            ]);
            if (netem.Length > 0)
                lines.Add($"tc -n {name} qdisc add dev lan root netem{netem}");
        }

        return string.Join('\n', lines);
    }
}
