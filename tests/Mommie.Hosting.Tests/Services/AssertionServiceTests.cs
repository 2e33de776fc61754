using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Mommie.Hosting.Tests.Echo;
using Mommie.Runtime;
using Mommie.Runtime.Hosting;
using Xunit;

namespace Mommie.Hosting.Tests.Services;

public sealed class AssertionServiceTests
{
    private static readonly TransitionPlace Place = new("Clerk", "Enter", "Ledger.mommie", 12, 1, 14, 2);

    [Fact]
    public void On_request_differences_go_to_the_log_and_the_service_goes_on()
    {
        var logger = new RecordingLogger();
        using var services = Services(logger, new() { ["Throw"] = "false" });
        var assertions = services.GetRequiredService<Assertions>();
        Differ(assertions);
        Differ(assertions);
        Assert.Equal(2, assertions.Differing);

        // One a second of each transition.
        var (level, text) = Assert.Single(logger.Messages);
        Assert.Equal(LogLevel.Error, level);
        Assert.StartsWith("Clerk.Enter at s1 does not do what its body spec says (Ledger.mommie:12).\n", text);
        Assert.EndsWith("(1 so far)", text);
    }

    [Fact]
    public void The_configuration_decides()
    {
        var logger = new RecordingLogger();
        using var throwing = Services(logger, []);
        Assert.Throws<BodyAssertionException>(() => Differ(throwing.GetRequiredService<Assertions>()));
        Assert.Empty(logger.Messages);
        using var off = Services(logger, new() { ["Rate"] = "0" });
        Assert.Equal(AssertionMode.Off, off.GetRequiredService<Assertions>().Mode);
        using var sampled = Services(logger, new() { ["Rate"] = "0.25" });
        Assert.Equal(0.25, sampled.GetRequiredService<Assertions>().Rate);
        using var wrong = Services(logger, new() { ["Rate"] = "25" });
        var error = Assert.Throws<OptionsValidationException>(() => wrong.GetRequiredService<Assertions>());
        Assert.Contains("Rate must be between 0 and 1", error.Message);
    }

    [Fact]
    public void All_citations_are_required_by_default()
    {
        var logger = new RecordingLogger();
        using var usual = Services(logger, []);
        Assert.True(usual.GetRequiredService<Assertions>().RequiresAllCitations);

        using var lenient = Services(logger, new() { ["AllCitations"] = "false", ["Throw"] = "false" });
        var assertions = lenient.GetRequiredService<Assertions>();
        Assert.False(assertions.RequiresAllCitations);
        Differ(assertions);
        Assert.Single(logger.Messages);
    }

    [Fact]
    public async Task Nodes_use_the_assertions_of_their_host()
    {
        await using var cluster = new Cluster(replicas: 1);
        var program = new EchoProgram();
        var builder = Host.CreateApplicationBuilder();
        builder.Services.AddMommieAssertions(options => options.Rate = 0.5);
        builder.Services.AddMommieNode("r1", _ => cluster.Setup(cluster.Replicas[0]) with { Program = program });
        using var host = builder.Build();
        await host.StartAsync(TestContext.Current.CancellationToken);
        Assert.Same(host.Services.GetRequiredService<Assertions>(), program.Setting!.Assertions);
        await host.StopAsync(TestContext.Current.CancellationToken);
    }

    private static ServiceProvider Services(ILogger logger, Dictionary<string, string?> settings)
    {
        var configuration = new ConfigurationBuilder().AddInMemoryCollection(settings).Build();
        var services = new ServiceCollection();
        services.AddLogging(logging => logging.AddProvider(new Provider(logger)));
        services.Configure<AssertionOptions>(configuration);
        return services.AddMommieAssertions().BuildServiceProvider();
    }

    // The body emits what its body spec does not.
    private static void Differ(Assertions assertions)
    {
        var body = new Recorder(new("s1"));
        body.Tell();
        assertions.Check(Place, body, _ => { });
    }

    private sealed class Provider(ILogger logger) : ILoggerProvider
    {
        public ILogger CreateLogger(string categoryName) => logger;

        public void Dispose() { }
    }

    private sealed class Recorder : NodeRecorder
    {
        internal Recorder(Principal me)
            : base(me, null) { }

        private Recorder(Recorder body, Choices choices)
            : base(body, choices) { }

        public override NodeRecorder Replay(Choices choices) => new Recorder(this, choices);

        public override IReadOnlyList<VariableChange> Variables() => [];

        internal void Tell() => Emit("done", _ => { });
    }
}
