using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Modules.Logs;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>A host whose process runs out of file descriptors.</summary>
public sealed class DescriptorTests
{
    [Theory]
    [InlineData(null)]
    [InlineData(7L)]
    public void Http_connections_get_half_of_them_unless_the_application_has_a_limit(long? own)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no limit on descriptors");
        using var scratch = new Scratch();
        ServiceKeys.Create(scratch["keys"], ReplicationProtocol.Raft);
        using var services = new ServiceCollection()
            .AddReplica<TestMachine, TestCommand, string>(new() { Keys = scratch["keys"] })
            .Configure<KestrelServerOptions>(kestrel => kestrel.Limits.MaxConcurrentConnections = own)
            .BuildServiceProvider();
        Assert.Equal(
            own ?? (long)(Descriptors.Limit!.Value / 2),
            services.GetRequiredService<IOptions<KestrelServerOptions>>().Value.Limits.MaxConcurrentConnections
        );
    }

    [Theory]
    [InlineData(24, 75)]
    [InlineData(28, 1)]
    public void Only_their_lack_gives_an_exit_code_that_a_unit_restarts(int errno, int code) =>
        Assert.Equal(
            code,
            NodeService.ExitCodeAfter(new LogException("no log", new IOException("open failed", errno)))
        );
}
