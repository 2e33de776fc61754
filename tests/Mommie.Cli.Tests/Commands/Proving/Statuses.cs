using Mommie.Api;

namespace Mommie.Cli.Tests.Commands.Proving;

/// <summary>Reports on the prover's own thread, unlike <see cref="Progress{T}"/>.</summary>
internal sealed class Statuses(Action<string> onStatus) : IProgress<Progress>
{
    public void Report(Progress value) => onStatus(value.What);
}
