using System.CommandLine;
using Mommie.Api;
using Mommie.Cli.Rendering;
using Mommie.Replication;
using Mommie.Replication.Operating;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Nodes;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary>What <c>backup</c>, <c>upgrade</c> and <c>reconfigure</c> share: the operator's keys, and the reporting of a failed call.</summary>
/// <param name="isRequired">Whether the command always needs the keys.</param>
internal sealed class OperatorArguments(bool isRequired = true)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    /// <summary><c>--keys</c>.</summary>
    internal Option<string> Keys { get; } =
        new("--keys")
        {
            Description =
                "The service's key directory, or an operator's directory (in a new service, the last client is the operator)",
            HelpName = "DIR",
            Required = isRequired,
        };

    /// <summary>Validates the request, connects as the operator, runs <paramref name="work"/>, and prints the line that it returns.</summary>
    internal int Run(
        Session session,
        ParseResult parse,
        Action<string> validate,
        Func<OperatorClient, CancellationToken, Task<string>> work
    ) => Run(session, parse, validate, async (client, renderer, cancel) => Done(renderer, await work(client, cancel)));

    /// <summary>Reports success in one line.</summary>
    internal static ExitCode Done(IRenderer renderer, string line)
    {
        renderer.Line(line);
        renderer.Diagnostics([], ExitCode.Ok);
        return ExitCode.Ok;
    }

    /// <summary>The same for work that reports by itself.</summary>
    internal int Run(
        Session session,
        ParseResult parse,
        Action<string> validate,
        Func<OperatorClient, IRenderer, CancellationToken, Task<ExitCode>> work
    ) =>
        session.Run(parse, renderer =>
            Checked(
                RunAsync(renderer, parse.GetValue(Keys)!, validate, work, session.Terminal.Interrupted)
                    .GetAwaiter()
                    .GetResult
            )
        );

    /// <summary>Reports a refusal of the library as an input error.</summary>
    internal static T Checked<T>(Func<T> work)
    {
        try
        {
            return work();
        }
        catch (ChangeRefusedException e)
        {
            Diagnostic Error(string message, string? fix) =>
                Diagnostic.Create(e.Code, Severity.Error, SourceSpan.WholeFile(e.Place), message, fix);
            throw new InputException([.. e.Causes.Select(cause => Error(cause, null)), Error(e.Message, e.Fix)]);
        }
    }

    private static async Task<ExitCode> RunAsync(
        IRenderer renderer,
        string keys,
        Action<string> validate,
        Func<OperatorClient, IRenderer, CancellationToken, Task<ExitCode>> work,
        CancellationToken cancel
    )
    {
        try
        {
            validate(keys);
            await Survey.LearnOperatorsAsync(keys, Timeout, cancel);
            await using var client = new OperatorClient(new() { Keys = keys, Timeout = Timeout });
            return await work(client, renderer, cancel);
        }
        catch (SettingException e)
        {
            throw new InputException("MOM6006", keys, $"the operator's client failed to start: {e.Message}", null);
        }
        catch (Exception e) when (e is CommandRejectedException or ServiceClosedException or CallRefusedException)
        {
            throw new InputException("MOM8001", "", $"the service refuses the request: {e.Message}", null);
        }
        catch (Exception e) when (e is TimeoutException or ReconfigurationException)
        {
            var fix = "Check the replicas with `mommie status`, then run this command again.";
            renderer.Diagnostics(
                [Diagnostic.Create("MOM6008", Severity.Error, SourceSpan.WholeFile(keys), e.Message, fix)],
                ExitCode.Undecided
            );
            return ExitCode.Undecided;
        }
    }
}
