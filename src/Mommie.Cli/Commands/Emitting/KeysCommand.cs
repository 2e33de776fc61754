using System.CommandLine;
using Mommie.Api;
using Mommie.Cli.Options;
using Mommie.Cli.Rendering;
using Mommie.Cluster;
using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Protocols;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie keys PROGRAM --deployment FILE -o DIR</c>: what each principal of a deployment starts with.</summary>
internal static class KeysCommand
{
    // As many as ServiceKeys.Create makes, so that the operator is c5 either way.
    private const int UsualClients = 5;

    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var program = Arguments.Program();
        var output = Arguments.Output();
        var options = new PlanArguments();
        var limits = new LimitArguments();
        var update = new Option<bool>("--update")
        {
            Description = "Change timeouts, batching, addresses and limits in DIR, keeping its keys and data",
        };
        var encrypt = new Option<bool?>("--encrypt")
        {
            Description =
                "Use TLS between the nodes of a service program (the default); `--encrypt false` turns it off",
        };
        var hosted = new Option<bool?>("--hosted")
        {
            Description =
                "Give a service's callers only a credential (the default); `--hosted false` gives them node keys, for `mommie node`",
        };
        var isOldLost = new Option<bool>(KeysRestore.Confirmation)
        {
            Description = "Confirm that the service which wrote a backup that is not final will never run again",
        };
        var restore = KeysRestore.Option();
        var command = new Command("keys", "Prove a deployment and generate each principal's plan and keys")
        {
            program,
            output,
            update,
            restore,
            isOldLost,
            encrypt,
            hosted,
            limits.Option,
        };
        options.AddTo(command);
        command.Validators.Add(result =>
        {
            if (result.GetResult(update) is { Implicit: false } && result.GetResult(restore) is not null)
                result.AddError("--restore makes new keys, so it cannot be combined with --update");
            else if (result.GetResult(isOldLost) is { Implicit: false } && result.GetResult(restore) is null)
                result.AddError($"{KeysRestore.Confirmation} needs --restore");
            else if (result.GetResult(update) is { Implicit: false } && result.GetResult(hosted) is { Implicit: false })
                result.AddError(
                    "--hosted applies only to new keys, so it cannot be combined with --update; for a running service, use `mommie reconfigure`"
                );
        });
        command.SetAction(parse => session.Run(parse, renderer =>
            {
                var request = new KeysRequest(
                    session.Files.ReadProgram(parse.GetRequiredValue(program)),
                    session.Files.Read(parse.GetRequiredValue(options.Deployment)),
                    options.Read(parse),
                    limits.Read(parse),
                    parse.GetRequiredValue(output)
                );
                var keepsAddresses = parse.GetResult(options.Addresses) is not { Implicit: false };
                if (parse.GetValue(update))
                    return KeysUpdate.Run(session, renderer, request, keepsAddresses, parse.GetValue(encrypt));
                return Write(
                    session,
                    renderer,
                    parse.GetValue(encrypt) ?? request.IsForService ? request.Encrypted() : request,
                    KeysRestore.Read(parse.GetValue(restore), parse.GetValue(isOldLost)),
                    parse.GetValue(hosted) ?? request.IsForService
                );
            }));
        return command;
    }

    private static ExitCode Write(
        Session session,
        IRenderer renderer,
        KeysRequest request,
        KeysRestore? restore,
        bool isHosted
    )
    {
        var directory = request.Directory;
        if (KeyDirectories.Problem(directory) is { } problem)
            throw Refused(directory, problem);
        Files.ExpectWritableDirectory(
            Directory.Exists(directory)
                ? directory
                : Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(Path.GetFullPath(directory)))
        );
        var prepared = isHosted ? PrepareHosted(session, request) : request.Prepare(session);
        // A restore must work in an emergency, whatever has become of the program's MODELs.
        prepared = restore is null ? KeysRefusal.Apply(session, request, prepared) : prepared;
        List<Diagnostic> warnings = [.. restore?.Warnings() ?? []];
        if (prepared.Plan is { } plan)
        {
            plan = restore?.Apply(plan)
                ?? (ServiceProtocol.Runs(plan) ? plan with { ServiceFormat = ServiceFormat.Latest } : plan);
            warnings.AddRange(HostingWarnings(plan, directory, isHosted));
            if (Dealer.Create(plan with { Limits = request.LimitsOver(null) }, directory, isHosted) is { } refusal)
                throw Refused(directory, refusal);
            foreach (var principal in plan.Principals)
                renderer.Line(
                    $"wrote {Path.Combine(directory, principal.Name)} ({principal.Role ?? "TRUSTED"} at {principal.Address})"
                );
            restore?.Distribute(renderer, plan, directory);
        }

        renderer.Diagnostics([.. prepared.Diagnostics, .. warnings], prepared.Code);
        return prepared.Code;
    }

    // Each host needs a client, and only a plan shows how many replicas the deployment has.
    private static Prepared PrepareHosted(Session session, KeysRequest request)
    {
        var smallest = request.Prepare(session);
        return
            smallest.Plan is { } plan
            && ServiceProtocol.Runs(plan)
            && !request.Options.Plan.Members.ContainsKey("C")
            && ServiceProtocol.Clients(plan).Count < ServiceProtocol.Replicas(plan).Count
            && request.WithDefaultSizes(new() { ["C"] = DefaultClients(plan) }).Prepare(session)
                is { Code: not ExitCode.Input } enough
            ? enough
            : smallest;
    }

    private static int DefaultClients(Plan plan) => Math.Max(ServiceProtocol.Replicas(plan).Count, UsualClients);

    private static Diagnostic[] HostingWarnings(Plan plan, string directory, bool isHosted)
    {
        if (!ServiceProtocol.Runs(plan))
            return isHosted
                ? throw new InputException(
                    "MOM8001",
                    "",
                    "--hosted works only with the built-in service programs of Mommie.Replication",
                    null
                )
                : [];
        var (clients, replicas) = (ServiceProtocol.Clients(plan).Count, ServiceProtocol.Replicas(plan).Count);
        var (message, fix) =
            Dealer.HasTooFewClients(plan)
                ? (
                    $"with {Words.Count(clients, "client")} for {replicas} replicas, Mommie.Replication cannot host these keys, because each host submits calls through a client of its own",
                    $"For a service on Mommie.Replication, pass --members C={DefaultClients(plan)}{(isHosted ? "" : ", and leave out `--hosted false`")}."
                )
            : isHosted ? default
            : (
                "the clients' directories contain the keys with which replica hosts submit calls, so a caller can impersonate a host",
                "Leave out `--hosted false`, unless you will run those clients with `mommie node`."
            );
        return message is null ? []
            : isHosted ? throw new InputException("MOM6043", directory, message, fix)
            : [Diagnostic.Create("MOM6043", Severity.Warning, SourceSpan.WholeFile(directory), message, fix)];
    }

    private static InputException Refused(string directory, string why) =>
        new(
            "MOM8004",
            directory,
            why,
            "Name a directory that does not exist yet, or pass --update to keep its keys and data."
        );
}
