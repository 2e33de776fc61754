using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Mommie.Replication.Codecs.Shapes;
using Mommie.Replication.Converting;
using Mommie.Replication.Directories;
using Mommie.Replication.Execution;
using Mommie.Replication.Hosting;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication;

/// <summary>
/// Runs replicas and clients in a .NET host. Commands and results are JSON unless an <see cref="ICodec{T}"/> is registered
/// for their type. If a node has to stop, the host exits with <see cref="NodeService.StoppedExitCode"/>.
/// </summary>
public static class ReplicationServices
{
    private const string LogCategory = "Mommie.Replication";

    /// <summary>Hosts a replica of a state machine.</summary>
    /// <remarks>A handover replaces the replica's <see cref="NodeHost"/>. Resolve <c>Func&lt;NodeHost&gt;</c> to get the current one.</remarks>
    /// <typeparam name="TMachine">The state machine. Each replica constructs one for as long as it runs, with its dependencies injected.</typeparam>
    /// <typeparam name="TCommand">What it executes.</typeparam>
    /// <typeparam name="TResult">What it returns.</typeparam>
    /// <param name="services">The services.</param>
    /// <param name="options">The keys, and which replica this process hosts.</param>
    /// <returns>The services.</returns>
    /// <exception cref="SettingException">There are no keys for that replica.</exception>
    [RequiresUnreferencedCode(ReflectionSupport.Requirement)]
    [RequiresDynamicCode(ReflectionSupport.Requirement)]
    public static IServiceCollection AddReplica<TMachine, TCommand, TResult>(
        this IServiceCollection services,
        ReplicationOptions options
    )
        where TMachine : IStateMachine<TCommand, TResult>
    {
        ArgumentNullException.ThrowIfNull(options);
        var isMigrating = MigrationHook.TryAdd(services, options, typeof(TMachine), (provider, logger) =>
            Executor<TMachine, TCommand, TResult>(provider, "", logger)
        );
        foreach (var directory in isMigrating ? [new(options.Keys, options.Replica ?? "")] : HostDirectory.For(options))
        {
            // Two services in one host may have replicas of the same name.
            var key = new object();
            ReplicaHost Host(IServiceProvider provider) => provider.GetRequiredKeyedService<ReplicaHost>(key);
            NodeHost Node(IServiceProvider provider) =>
                Host(provider).Current?.Node
                ?? throw new SettingException($"{directory.Name} is not a member of the service");
            services
                .AddKeyedSingleton(key, (provider, _) =>
                    new ReplicaHost(
                        directory,
                        Application<TMachine, TCommand, TResult>(
                            MigrationHook.Divert(provider),
                            directory.Name,
                            options
                        )
                    )
                )
                .AddKeyedSingleton(directory.Name, (provider, _) => Node(provider))
                .AddSingleton(Node)
                .AddKeyedSingleton<Func<NodeHost>>(directory.Name, (provider, _) => () => Node(provider))
                .AddSingleton<Func<NodeHost>>(provider => () => Node(provider))
                .AddSingleton(provider => new ReplicaOf<TMachine>(Host(provider)))
                .AddKeyedSingleton(directory.Name, (provider, _) => new Leadership(Host(provider)))
                .AddSingleton(provider => new Leadership(Host(provider)))
                .AddSingleton<IHostedService>(Host);
        }

        // Kestrel has no limit of its own, so idle connections would take the descriptors that the replica's log needs.
        services.PostConfigure<KestrelServerOptions>(kestrel =>
            kestrel.Limits.MaxConcurrentConnections ??= (long?)(Descriptors.Limit / 2)
        );

        // The last registration is the one that is injected.
        return services.Count(service => service.ServiceType == typeof(ReplicaOf<TMachine>)) > 1
            ? services.AddSingleton(LeadershipOfProcess<TMachine>)
            : services;
    }

    /// <summary>
    /// Registers a <see cref="ReplicatedClient{TCommand, TResult}"/>, which runs as long as the host. It is also keyed by
    /// <see cref="ReplicationOptions.Keys"/>, which tells the clients of several services apart.
    /// </summary>
    /// <typeparam name="TCommand">What the state machine executes.</typeparam>
    /// <typeparam name="TResult">What it returns.</typeparam>
    /// <param name="services">The services.</param>
    /// <param name="options">The keys, and which clients this process uses.</param>
    /// <returns>The services.</returns>
    [RequiresUnreferencedCode(ReflectionSupport.Requirement)]
    [RequiresDynamicCode(ReflectionSupport.Requirement)]
    public static IServiceCollection AddReplicatedClient<TCommand, TResult>(
        this IServiceCollection services,
        ReplicationOptions options
    )
    {
        ArgumentNullException.ThrowIfNull(options);
        var key = new object();
        ReplicatedClient<TCommand, TResult> Client(IServiceProvider provider) =>
            provider.GetRequiredKeyedService<ReplicatedClient<TCommand, TResult>>(key);
        return services
            .AddKeyedSingleton(key, (provider, _) =>
                new ReplicatedClient<TCommand, TResult>(
                    options,
                    MigrationHook.Divert(provider).Logger(),
                    provider.GetService<ICodec<TCommand>>(),
                    provider.GetService<ICodec<TResult>>()
                )
            )
            .AddKeyedSingleton(options.Keys, (provider, _) => Client(provider))
            .AddSingleton(Client)
            .AddSingleton<IHostedService>(provider =>
            {
                _ = Client(provider);
                return new ClientService();
            });
    }

    private static Leadership LeadershipOfProcess<TMachine>(IServiceProvider provider)
    {
        static string ServiceOf(ReplicaHost host) => host.Chain.First.Id;
        var hosts = provider.GetServices<ReplicaOf<TMachine>>().Select(replica => replica.Host).ToArray();
        return new(Array.FindAll(hosts, host => ServiceOf(host) == ServiceOf(hosts[^1])));
    }

    private static HostedApplication Application<TMachine, TCommand, TResult>(
        IServiceProvider provider,
        string name,
        ReplicationOptions options
    )
        where TMachine : IStateMachine<TCommand, TResult>
    {
        var logger = provider.Logger();
        return new(
            () => Executor<TMachine, TCommand, TResult>(provider, name, logger),
            options,
            logger,
            // Hosts, lanes and callers share one clock. A provider among the services is the application's, and may stand still.
            setup => MommieServices.Complete(setup, provider) with { Time = setup.Time },
            failure =>
            {
                Environment.ExitCode = NodeService.ExitCodeAfter(failure);
                provider.GetRequiredService<IHostApplicationLifetime>().StopApplication();
            }
        );
    }

    private static CommandExecutor<TCommand, TResult> Executor<TMachine, TCommand, TResult>(
        IServiceProvider provider,
        string name,
        ILogger logger
    )
        where TMachine : IStateMachine<TCommand, TResult> =>
        new(
            ActivatorUtilities.CreateInstance<TMachine>(provider),
            provider.GetService<ICodec<TCommand>>(),
            provider.GetService<ICodec<TResult>>(),
            name,
            logger
        );

    private static ILogger Logger(this IServiceProvider provider) =>
        provider.GetRequiredService<ILoggerFactory>().CreateLogger(LogCategory);

    private sealed record ReplicaOf<TMachine>(ReplicaHost Host);
}
