using System.Net.Sockets;
using System.Text;
using Mommie.Api;
using Mommie.Cli.Tests.Executable;
using Mommie.Cluster.Processes;
using Mommie.Cluster.Programs;
using Mommie.Runtime.Modules.Plans;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Running;

/// <summary><c>mommie node</c>: nodes of a directory of keys, each a command of its own.</summary>
[Integration]
public sealed class NodeTests
{
    private static readonly string Program = Repository.PathOf("specs", "PrimaryBackup", "PrimaryBackup.mommie");

    [Fact]
    [Long]
    public async Task Nodes_that_run_alone_answer_a_client_and_end_when_they_are_asked_to()
    {
        using var scratch = new Scratch();
        using var interrupt = new CancellationTokenSource();
        var addresses = MakeKeys(scratch);
        var throwing = Compile(scratch, "throw new System.InvalidOperationException(\"no disk\")");
        var replicas = new[] { "r1", "r2", "r3" }
            .Select(name =>
                Start(interrupt.Token, [Program, .. Keys(scratch, name), .. addresses, "--ready", scratch.PathOf(name)])
            )
            .ToList();
        // Its application is part of an assembly that needs no text beside it.
        var faulty = Start(interrupt.Token, ["--application", throwing, .. Keys(scratch, "r4"), .. addresses]);

        var calls = "c1 submit a\nexpect c1 done a _\nr1 submit a\nc1 leave\nc1 submit b\nexpect c1 done c _\n";
        string[] client = ["node", Program, .. Keys(scratch, "c1"), .. addresses, "--shell"];
        var called = Tool.RunWith(calls, client);
        Assert.Matches(@"\Ac1 done\(a, x\w+\)\n", called.Output);
        Assert.Contains(
            "this node is c1, so it cannot act as r1\nClient has no INPUT leave; it has submit\n",
            called.Output
        );
        Assert.Contains("expected done c _, found done(b, x", called.Output);
        Assert.Equal(ExitCode.Refuted, called.Code);
        Assert.Contains("information: c1 is connected to r2\n", called.Error);

        var stopped = await faulty;
        Assert.Equal(ExitCode.Refuted, stopped.Code);
        Assert.Matches("error MOM6006: r4 had to stop: Execute at .*no disk", stopped.Output);

        Assert.True(File.Exists(scratch.PathOf("r2")));
        interrupt.Cancel();
        Assert.All(await Task.WhenAll(replicas), r => Assert.Equal((ExitCode.Ok, ""), (r.Code, r.Output)));
        Assert.False(File.Exists(scratch.PathOf("r2")));

        // The log of a node lets it go on, whoever it is called by.
        using var calling = new CancellationTokenSource();
        var socket = scratch.PathOf("calls");
        var ready = scratch.PathOf("ready");
        var again = Start(
            calling.Token,
            [Program, .. Keys(scratch, "c1"), .. addresses, "--socket", socket, "--ready", ready]
        );
        while (!File.Exists(ready) && !again.IsCompleted)
            await Task.Delay(50, TestContext.Current.CancellationToken);
        using (var caller = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified))
        {
            await caller.ConnectAsync(new UnixDomainSocketEndPoint(socket), TestContext.Current.CancellationToken);
            caller.Send("c1 leave\n"u8);
            Assert.Equal("Client has no INPUT leave; it has submit\n", await ReceiveAsync(caller));
        }

        calling.Cancel();
        var ended = await again;
        Assert.Equal((ExitCode.Ok, ""), (ended.Code, ended.Output));
        Assert.Contains("c1 recovered from its write-ahead log", ended.Error);
        Assert.False(File.Exists(socket));
    }

    [Fact]
    [Long]
    public void Without_a_log_there_is_one_start()
    {
        using var scratch = new Scratch();
        string[] words = ["node", Program, .. Keys(scratch, "c1"), .. MakeKeys(scratch), "--volatile", "--shell"];
        Assert.Equal(ExitCode.Ok, Tool.RunWith("quit\n", words).Code);
        var again = Tool.RunWith("quit\n", words);
        Assert.Equal(ExitCode.Input, again.Code);
        Assert.Contains("MOM6006: the node cannot start: c1 was started with", again.Output);
    }

    [Fact]
    public async Task The_service_manager_is_told_and_the_journal_gets_levels()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no such sockets.");
        using var scratch = new Scratch();
        using var interrupt = new CancellationTokenSource();
        var addresses = MakeKeys(scratch);
        using var manager = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        var path = scratch.PathOf("notify");
        manager.Bind(new UnixDomainSocketEndPoint(path));
        string? Variable(string name) =>
            name switch
            {
                "NOTIFY_SOCKET" => path,
                "JOURNAL_STREAM" => "8:1",
                _ => Environment.GetEnvironmentVariable(name),
            };
        var node = Start(interrupt.Token, [Program, .. Keys(scratch, "r1"), .. addresses], Variable);
        Assert.Equal("READY=1", await ReceiveAsync(manager));
        Assert.Equal("STATUS=running, connecting to peers", await ReceiveAsync(manager));
        interrupt.Cancel();
        Assert.Equal("STOPPING=1", await ReceiveAsync(manager));
        var ended = await node;
        Assert.Equal(ExitCode.Ok, ended.Code);
        Assert.StartsWith("<6>r1: memory may grow: ", ended.Error);
        Assert.Equal("<6>r1 runs PrimaryBackup under lan", ended.Error.Split('\n')[1]);
    }

    [Fact]
    [Long]
    public async Task A_signal_ends_a_node_without_an_error()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no such signals.");
        using var scratch = new Scratch();
        string[] words = ["node", Program, .. Keys(scratch, "r1"), .. MakeKeys(scratch)];
        using var process = MomentTests.Start([.. words, "--ready", scratch.PathOf("ready")]);
        while (!File.Exists(scratch.PathOf("ready")) && !process.HasExited)
            await Task.Delay(50, TestContext.Current.CancellationToken);
        Assert.Equal(0, MomentTests.Send(process.Id, 15));
        await process.WaitForExitAsync(TestContext.Current.CancellationToken);
        Assert.Equal(0, process.ExitCode);
    }

    [Theory]
    [InlineData("PROGRAM is missing", "--self", "r1", "--keys", "k")]
    [InlineData("--address expects addresses such as r1=192.0.2.1:7101, found 'r2=host'", "--address", "r2=host")]
    [InlineData("--listen expects a host and a port such as [::]:7101, found '::1'", "--listen", "::1")]
    public void What_is_not_understood_is_told(string message, params string[] options)
    {
        string[] rest = options.Contains("--self") ? [] : ["A.mommie", "--keys", "k", "--self", "r1"];
        var outcome = Tool.Run(["node", .. options, .. rest]);
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Contains(message, outcome.Error);
    }

    [Fact]
    public void Only_principals_of_the_deployment_have_addresses()
    {
        using var scratch = new Scratch();
        MakeKeys(scratch);
        var outcome = Tool.Run(["node", Program, .. Keys(scratch, "r1"), "--address", "r9=none"]);
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Contains("--address names r9, but lan has no such principal", outcome.Output);

        var far = Tool.Run(["node", Program, .. Keys(scratch, "r1"), "--socket", scratch.PathOf(new string('s', 200))]);
        Assert.Equal(ExitCode.Input, far.Code);
        Assert.Contains("is too long for a Unix socket path", far.Output);
    }

    private static string[] Keys(Scratch scratch, string self) => ["--keys", scratch.PathOf("keys"), "--self", self];

    // The options that place the replicas at free ports.
    private static string[] MakeKeys(Scratch scratch)
    {
        var deployment = Repository.PathOf("specs", "PrimaryBackup", "lan.deploy");
        var made = Tool.Run("keys", Program, "--deployment", deployment, "-o", scratch.PathOf("keys"));
        Assert.Equal(ExitCode.Ok, made.Code);
        PlanText.TryRead(File.ReadAllBytes(scratch.PathOf("keys", "r1", "plan.json")), out var plan, out _);
        var placed = Ports.Assign(plan!, p => p.Role == "Replica").Principals;
        return ["--address", string.Join(',', placed.Select(p => $"{p.Name}={p.Address ?? "none"}"))];
    }

    private static Task<Outcome> Start(
        CancellationToken interrupt,
        string[] words,
        Func<string, string?>? variable = null
    )
    {
        var world = new Terminal { Interrupted = interrupt, Variable = variable ?? Environment.GetEnvironmentVariable };
        return Task.Factory.StartNew(() => Tool.RunIn(world, ["node", .. words]), TaskCreationOptions.LongRunning);
    }

    private static async Task<string> ReceiveAsync(Socket manager)
    {
        var bytes = new byte[256];
        var length = await manager.ReceiveAsync(bytes, TestContext.Current.CancellationToken);
        return Encoding.UTF8.GetString(bytes, 0, length);
    }

    // An application of which the one function is this expression.
    private static string Compile(Scratch scratch, string expression)
    {
        var generated = NodeGenerator.GenerateWhole(new SourceText(Program, File.ReadAllText(Program))).Files;
        var text = $$"""
            namespace PrimaryBackup;
            public sealed class Own : IPrimaryBackupExterns
            {
                public Result Execute(Request req) => {{expression}};
            }
            """;
        var world = new Terminal { Variable = name => name == "XDG_CACHE_HOME" ? scratch.Root : null };
        return ProgramCompiler.Compile("Own", [.. generated, new("Own.cs", text)], world.Variable, scratch.Root);
    }
}
