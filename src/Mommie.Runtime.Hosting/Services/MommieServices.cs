using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting;

/// <summary>Nodes as services of a .NET host.</summary>
public static class MommieServices
{
    /// <summary>
    /// Runs a node as long as the host runs. <see cref="NodeHost"/> is its service, keyed by the name of the principal as
    /// well. A node that has to stop ends the host, with <see cref="NodeService.StoppedExitCode"/>.
    /// </summary>
    /// <typeparam name="TProgram">The generated program.</typeparam>
    /// <param name="services">The services.</param>
    /// <param name="options">The directory of the node, and whose it is.</param>
    /// <param name="application">
    /// Finds the EXTERN functions and formats of the application: <c>s => s.GetRequiredService&lt;IPbftExterns&gt;()</c>; null
    /// for the stand-in.
    /// </param>
    /// <returns>The services.</returns>
    public static IServiceCollection AddMommieNode<TProgram>(
        this IServiceCollection services,
        NodeHostOptions options,
        Func<IServiceProvider, object>? application = null
    )
        where TProgram : NodeProgram, new() =>
        services.AddMommieNode(options.Self, provider =>
            NodeSetup.Open(new TProgram(), options, application?.Invoke(provider))
        );

    /// <summary>Runs a node whose parts the application puts together itself.</summary>
    /// <param name="services">The services.</param>
    /// <param name="self">The name of the principal.</param>
    /// <param name="setup">Puts the parts together; log and clock come from the services where it leaves them out.</param>
    /// <returns>The services.</returns>
    public static IServiceCollection AddMommieNode(
        this IServiceCollection services,
        string self,
        Func<IServiceProvider, NodeSetup> setup
    )
    {
        // Two programs in one host may have principals of the same name.
        var key = new object();
        services.AddKeyedSingleton(key, (provider, _) => new NodeHost(Complete(setup(provider), provider)));
        services.AddKeyedSingleton(self, (provider, _) => provider.GetRequiredKeyedService<NodeHost>(key));
        services.AddSingleton(provider => provider.GetRequiredKeyedService<NodeHost>(key));
        return services.AddSingleton<IHostedService>(provider => new NodeService(
            provider.GetRequiredKeyedService<NodeHost>(key),
            provider.GetRequiredService<IHostApplicationLifetime>()
        ));
    }

    internal static NodeSetup Complete(NodeSetup setup, IServiceProvider provider) =>
        setup with
        {
            Logger =
                setup.Logger == Microsoft.Extensions.Logging.Abstractions.NullLogger.Instance
                    ? provider.GetRequiredService<ILogger<NodeHost>>()
                    : setup.Logger,
            Time = provider.GetService<TimeProvider>() ?? setup.Time,
            Assertions = provider.GetService<Assertions>() ?? setup.Assertions,
        };
}
