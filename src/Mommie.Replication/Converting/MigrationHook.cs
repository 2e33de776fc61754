using System.Diagnostics.CodeAnalysis;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Mommie.Replication.Codecs.Shapes;
using Mommie.Replication.Execution;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Converting;

/// <summary>
/// Lets <c>mommie migrate</c> borrow the application's state machine, with its dependencies and codecs. The process does one job and
/// exits, before it constructs a replica, a client or any hosted service.
/// </summary>
[RequiresUnreferencedCode(ReflectionSupport.Requirement)]
internal sealed class MigrationHook(JobDirectory files)
{
    private bool isRunning;

    /// <summary>Offers a state machine, if the tool has started this process.</summary>
    public static bool TryAdd(
        IServiceCollection services,
        ReplicationOptions options,
        Type machine,
        Func<IServiceProvider, ILogger, ICommandExecutor> create
    )
    {
        if (Environment.GetEnvironmentVariable(JobDirectory.Variable) is not { Length: > 0 } location)
        {
            return false;
        }

        services.AddSingleton(new MigrationHook(new(location))).AddSingleton(new Offer(options, machine, create));
        services.Insert(
            0,
            ServiceDescriptor.Singleton<IHostedService>(provider =>
            {
                Divert(provider);
                throw new InvalidOperationException("the state machine depends on a hosted service");
            })
        );
        return true;
    }

    /// <summary>Does the job and exits, if there is one. It returns if the job itself is constructing the state machine.</summary>
    public static IServiceProvider Divert(IServiceProvider provider)
    {
        if (provider.GetService<MigrationHook>() is { isRunning: false } hook)
        {
            hook.Run(provider);
        }

        return provider;
    }

    private static Offer Choose(List<Offer> offers, string target)
    {
        static string Folder(string path) =>
            Path.TrimEndingDirectorySeparator(Path.GetFullPath(path)) + Path.DirectorySeparatorChar;
        var named = offers.FindAll(offer =>
            Folder(offer.Options.Keys).StartsWith(Folder(target), StringComparison.Ordinal)
        );
        return (named.Count > 0 ? named : offers).DistinctBy(offer => offer.Machine).ToList() is [var only]
            ? only
            : throw new SettingException(
                $"the application hosts {string.Join(" and ", offers.Select(offer => offer.Machine.Name).Distinct())}: "
                    + $"give the Keys {target} to the one that has stored it"
            );
    }

    private void Run(IServiceProvider provider)
    {
        isRunning = true;
        File.WriteAllBytes(files.Started, []);
        try
        {
            var job = files.Job;
            var offer =
                job.Release == ConversionJob.OwnRelease
                    ? Choose([.. provider.GetServices<Offer>()], job.Target)
                    : throw new SettingException(
                        $"the application uses Mommie.Replication {ConversionJob.OwnRelease}: build it with {job.Release}"
                    );
            files.Outcome = new Conversion(files, job, offer.Options, logger => offer.Create(provider, logger)).Run();
        }
        catch (Exception e)
        {
            files.Outcome = new(Cautions.Corrected(e.Message));
        }

        Environment.Exit(0);
    }

    private sealed record Offer(
        ReplicationOptions Options,
        Type Machine,
        Func<IServiceProvider, ILogger, ICommandExecutor> Create
    );
}
