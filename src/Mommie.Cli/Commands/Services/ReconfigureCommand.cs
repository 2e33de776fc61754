using System.CommandLine;
using Mommie.Cli.Options;
using Mommie.Cli.Rendering;
using Mommie.Replication;
using Mommie.Replication.Clients;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Network;
using Mommie.Replication.Operating;
using Mommie.Tooling;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie reconfigure</c>: hands a running service over to an epoch with new keys, and perhaps other members or mechanisms.</summary>
internal sealed class ReconfigureCommand
{
    private static readonly TimeSpan EnrolmentTime = TimeSpan.FromSeconds(12);

    private readonly Session session;
    private readonly OperatorArguments service = new();
    private readonly PlanArguments plan = new();
    private readonly LimitArguments limits = new();
    private readonly Option<string[]> add = Words(
        "--add",
        "Add a replica or caller: its card, or NAME=HOST:PORT or a caller's NAME to make it in DIR",
        "CARD"
    );
    private readonly Option<string[]> replace = Words(
        "--replace",
        "Replace a replica or credential: its new card, or NAME or NAME=HOST:PORT to make it in DIR",
        "CARD"
    );
    private readonly Option<string[]> remove = Words(
        "--remove",
        "Remove a replica, and revoke the credential of that name",
        "NAME"
    );
    private readonly Option<bool> rotate = new("--rotate-keys")
    {
        Description = "Also rotate the credentials in DIR, the operator's included",
    };
    private readonly Option<bool?> encrypt = new("--encrypt")
    {
        Description = "Use TLS between nodes; `--encrypt false` ends that",
    };
    private readonly Option<bool> cancel = new("--cancel")
    {
        Description = "Instead: abandon a handover that has not been sealed",
    };
    private readonly Option<string?> deployment = new("--deployment")
    {
        Description = "The .deploy file; its [Principals] are replaced (default: the current deployment)",
        HelpName = "FILE",
    };
    private readonly Option<ReplicationProtocol?> protocol = new("--protocol")
    {
        Description = "Instead of --deployment: this protocol's default deployment",
        HelpName = "raft|pbft",
    };

    private ReconfigureCommand(Session session) => this.session = session;

    /// <summary>The command.</summary>
    internal static Command Build(Session session) => new ReconfigureCommand(session).Build();

    private static Option<string[]> Words(string name, string description, string help) =>
        new(name)
        {
            Description = $"{description} (repeatable)",
            HelpName = help,
            DefaultValueFactory = _ => [],
        };

    private Command Build()
    {
        var command = new Command(
            "reconfigure",
            "Change the replicas, keys, deployment or protocol of a running service"
        )
        {
            service.Keys,
            add,
            replace,
            remove,
            rotate,
            protocol,
            deployment,
            encrypt,
            plan.Timeouts,
            limits.Option,
            plan.Mechanisms,
            plan.Solver,
            cancel,
        };
        command.Validators.Add(result =>
        {
            bool IsGiven(Option option) => result.GetResult(option) is { Implicit: false };
            if (IsGiven(protocol) && IsGiven(deployment))
                result.AddError("give either --protocol or --deployment, which names its program");
            else if (IsGiven(cancel) && command.Options.Except([cancel, service.Keys]).Any(IsGiven))
                result.AddError("--cancel takes no other option than --keys");
        });
        command.SetAction(parse =>
            service.Run(session, parse, _ => { }, (client, renderer, stop) => RunAsync(parse, client, renderer, stop))
        );
        return command;
    }

    private async Task<ExitCode> RunAsync(
        ParseResult parse,
        OperatorClient client,
        IRenderer renderer,
        CancellationToken stop
    )
    {
        var root = parse.GetRequiredValue(service.Keys);
        await client.PingAsync(stop);
        var sessions =
            client.Connection.Sessions
            ?? throw new InputException(
                "MOM8001",
                root,
                "the service has a format before 3, which cannot be reconfigured",
                "Upgrade every replica, then run `mommie upgrade --service-format 3`."
            );
        ProgressLine? progress = null;
        var handover = new Reconfiguration(client.Connection, text => progress?.Begin(text));
        if (parse.GetValue(cancel))
        {
            await handover.AbandonAsync(stop);
            return OperatorArguments.Done(renderer, $"no handover is in progress: {Describe(handover.Head)}");
        }

        var change = await ChangeAsync(parse, root, handover, sessions, stop);
        var blueprint = await handover.BlueprintAsync(stop);
        var current = blueprint is null
            ? ServiceDirectory.Read(sessions.Directory.Location).Plan
            : Blueprint.PlanOf(blueprint.Plan);
        var (prepared, source) = Next(parse).Prove(session, current, blueprint?.Source, change.Members);
        if (prepared.Plan is { } proved)
        {
            var callers = change.Prepare();
            foreach (var member in change.Members.Where(member => member.ServerName == FrontDoor.Standby))
                renderer.Line($"start the host of {member.Name} at {member.Address}, unless it is running");
            using (progress = new(session.Terminal))
                await handover.FinishAsync(
                    await handover.ProposeAsync(new(proved, source, change.Members, callers), stop),
                    stop
                );
            await client.DisposeAsync();
            change.Complete(sessions.Chain);
            renderer.Line(Describe(handover.Head));
            change.Notes.ForEach(renderer.Line);
        }

        renderer.Diagnostics(prepared.Diagnostics, prepared.Code);
        return prepared.Code;
    }

    private static string Describe(Epoch epoch) =>
        $"epoch {epoch.Number} runs {epoch.Configuration.Program} on {string.Join(", ", epoch.Members.Select(member => member.Name))}";

    private NextDeployment Next(ParseResult parse) =>
        new(
            parse.GetValue(deployment) is { } file ? session.Files.Read(file) : null,
            parse.GetValue(protocol),
            parse.GetValue(encrypt),
            plan.ReadSettings(parse),
            limits.Read(parse)
        );

    private async Task<MembershipChange> ChangeAsync(
        ParseResult parse,
        string root,
        Reconfiguration handover,
        SessionClient sessions,
        CancellationToken stop
    )
    {
        var (callers, unenrolled) = await CallersAsync(handover, sessions, stop);
        var change = new MembershipChange(root, sessions.Chain, handover.Members(), callers);
        Array.ForEach(parse.GetRequiredValue(remove), change.Remove);
        Array.ForEach(parse.GetRequiredValue(replace), word => change.Add(word, replaces: true));
        Array.ForEach(parse.GetRequiredValue(add), word => change.Add(word, replaces: false));
        if (parse.GetValue(rotate))
            change.RotateCredentials();
        if (unenrolled.Count > 0)
            change.Notes.Add(
                $"{string.Join(", ", unenrolled)} did not run since the upgrade; to call again, each needs `mommie card` and --add"
            );
        return change;
    }

    // The running clients of a service that has just been upgraded enrol within seconds.
    private static async Task<(IReadOnlyList<Caller> Callers, List<string> Unenrolled)> CallersAsync(
        Reconfiguration handover,
        SessionClient sessions,
        CancellationToken stop
    )
    {
        for (var clock = System.Diagnostics.Stopwatch.StartNew(); ; await Task.Delay(500, stop))
        {
            var callers = (await handover.DescribeAsync(stop)).Callers;
            var clients = sessions.UsesLanes
                ? ServiceDirectory.Read(sessions.Directory.Location).AllClients.SkipLast(1)
                : [];
            var unenrolled = clients.Except(callers.Select(caller => caller.Name)).ToList();
            if (unenrolled.Count == 0 || clock.Elapsed > EnrolmentTime)
                return (callers, unenrolled);
        }
    }
}
