using System.CommandLine;
using Mommie.Api;
using Mommie.Cli.Options;
using Mommie.Cli.Rendering;
using Mommie.Cluster;
using Mommie.Cluster.Programs;
using Mommie.Deploying;
using Mommie.Replication.Protocols;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie emit-deploy PROGRAM --deployment FILE --target TARGET -o DIR</c>: what runs the nodes elsewhere.</summary>
internal static class EmitDeployCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var program = Arguments.Program();
        var output = Arguments.Output();
        var plan = new PlanArguments();
        var targets = Target.All.Select(t => t.Name).ToArray();
        var target = new Option<string>("--target")
        {
            Description = "Platform to generate files for",
            HelpName = string.Join('|', targets),
            Required = true,
        };
        target.AcceptOnlyFromAmong(targets);
        var name = Text("--name", "Prefix for unit and object names (default: the program's name)", "NAME");
        name.Validators.Add(result =>
        {
            if (result.Tokens is [var token] && !Labels.IsLabel(token.Value))
                result.AddError(
                    $"--name expects at most {Labels.Longest} lower-case letters, digits and -, found '{token.Value}'"
                );
        });
        var keys = Text("--keys", "Key directory from `mommie keys` (kubernetes: emitted as Secrets)", "DIR");
        var image = Text("--image", "Container image whose entry point is mommie (default: mommie)", "IMAGE");
        var tool = Text(
            "--tool",
            "Path of mommie on the target hosts (default: /usr/bin/mommie; for aspire, mommie)",
            "PATH"
        );
        var application = Text("--application", "Path of the application assembly on the target hosts", "DLL");
        var serviceHost = Text(
            "--service-host",
            "Executable of an application built on Mommie.Replication, to run instead of mommie",
            "PATH"
        );
        var httpPort = new Option<ushort?>("--http-port")
        {
            Description = "With --service-host: the port at which the application serves HTTP (default: 8080)",
            HelpName = "PORT",
        };
        var mechanismsAt = Text(
            "--mechanisms-at",
            "Path of the --mechanisms assembly on the target hosts (default: its full local path)",
            "DLL"
        );
        var storage = Arguments.Size("--storage", "Volume size per pod (kubernetes; default: 1Gi)");
        var monitorPort = new Option<int?>("--monitor-port")
        {
            Description =
                "Port for health checks and metrics; 0 for none (default: 9464 in containers, otherwise none)",
            HelpName = "PORT",
        };
        monitorPort.Validators.Add(result =>
        {
            if (result.Tokens is [var token] && !ushort.TryParse(token.Value, out _))
                result.AddError($"--monitor-port expects a port from 0 to 65535, found '{token.Value}'");
        });
        var command = new Command(
            "emit-deploy",
            "Generate systemd, Kubernetes, Compose or Aspire files for a proved deployment"
        )
        {
            program,
            target,
            output,
        };
        plan.AddTo(command);
        foreach (var option in new[] { name, keys, image, tool, application, serviceHost, mechanismsAt, storage })
            command.Add(option);
        command.Add(monitorPort);
        command.Add(httpPort);
        command.Validators.Add(result =>
        {
            if (result.GetResult(serviceHost) is null)
                return;
            if (result.GetResult(application) is not null)
                result.AddError(
                    "--service-host runs the application itself, so it cannot be combined with --application"
                );
            else if (
                result.GetResult(monitorPort)?.Tokens is [{ Value: "0" }]
                && result.GetResult(target)?.Tokens is [{ Value: "compose" or "kubernetes" }]
            )
                result.AddError("--service-host needs a monitor port in containers, for their health checks");
        });
        command.SetAction(parse => session.Run(parse, renderer => Write(
                    session,
                    renderer,
                    session.Files.ReadProgram(parse.GetRequiredValue(program)),
                    session.Files.Read(parse.GetRequiredValue(plan.Deployment)),
                    plan.Read(parse),
                    Target.All.Single(t => t.Name == parse.GetRequiredValue(target)),
                    parse.GetValue(name),
                    new()
                    {
                        Keys = parse.GetValue(keys),
                        Image = parse.GetValue(image) ?? "mommie",
                        Tool = parse.GetValue(tool),
                        Application = parse.GetValue(application),
                        ServiceHost = parse.GetValue(serviceHost),
                        HttpPort = parse.GetValue(httpPort) ?? 8080,
                        Mechanisms = parse.GetValue(plan.Mechanisms),
                        MechanismsAt = parse.GetValue(mechanismsAt)
                            ?? (parse.GetValue(plan.Mechanisms) is { Length: > 0 } dll ? Path.GetFullPath(dll) : null),
                        Storage = Arguments.Bytes(parse.GetValue(storage) ?? "1Gi"),
                        MonitorPort = parse.GetValue(monitorPort),
                        Output = parse.GetRequiredValue(output),
                    }
                )));
        return command;
    }

    private static ExitCode Write(
        Session session,
        IRenderer renderer,
        SourceText program,
        SourceText deployment,
        PreparationOptions preparation,
        Target target,
        string? name,
        EmissionOptions options
    )
    {
        Files.ExpectWritableDirectory(options.Output);
        Prepared prepared;
        using (var progress = new ProgressLine(session.Terminal))
            prepared = Preparation.Prepare(program, deployment, preparation, progress, session.Terminal.Interrupted);
        if (prepared.Plan is { } plan)
        {
            if (options.ServiceHost is not null && !ServiceProtocol.Runs(plan))
                throw new InputException(
                    "MOM8001",
                    program.Path,
                    "--service-host works only with the built-in service programs of Mommie.Replication",
                    "Run `mommie new DIR --services` to get those programs."
                );
            using var scratch = new ScratchDirectory("emit");
            // What does not compile would not run there.
            var code = session.Compute(() =>
                ProgramLoader.Load(program, null, session.Terminal.Variable, scratch.Path).Program
            );
            var estate = Survey.Of(plan, code.Program, program, deployment, name, options);
            foreach (var file in target.Emit(estate))
                Write(session, renderer, Path.Combine(options.Output, file.Name), file);
            prepared = prepared with
            {
                Diagnostics = [.. prepared.Diagnostics, .. target.Warnings?.Invoke(estate) ?? []],
            };
        }

        renderer.Diagnostics(prepared.Diagnostics, prepared.Code);
        return prepared.Code;
    }

    private static void Write(Session session, IRenderer renderer, string path, TargetFile file)
    {
        if (file.IsSecret)
        {
            HideFromGit(session, path);
            Files.Protect(path);
        }

        renderer.Line(session.Files.Write(path, file.Text) ? $"wrote {path}" : $"unchanged {path}");
    }

    // The other files of the directory are meant to be committed, and the user may have rules of their own there.
    private static void HideFromGit(Session session, string path)
    {
        var (list, rule) = (Path.Combine(Path.GetDirectoryName(path)!, ".gitignore"), $"/{Path.GetFileName(path)}");
        var rules = File.Exists(list) ? session.Files.Read(list).Text.TrimEnd().Split('\n') : [];
        if (!rules.Any(line => line.TrimEnd() == rule))
            session.Files.Write(list, string.Join('\n', [.. rules, rule, ""]));
    }

    private static Option<string?> Text(string name, string description, string help) =>
        new(name) { Description = description, HelpName = help };
}
