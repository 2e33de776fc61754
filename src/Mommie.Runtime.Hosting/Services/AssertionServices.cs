using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Mommie.Runtime.Hosting;

/// <summary>Assertions as a service of a .NET host.</summary>
public static class AssertionServices
{
    /// <summary>
    /// Adds <see cref="Assertions"/>: what hand-written bodies run with, those of generated nodes included. A difference is
    /// thrown, so the body has no effect. Where there is an <see cref="ITraceSink"/> among the services, checked runs go there.
    /// </summary>
    /// <param name="services">The services.</param>
    /// <param name="configure">Changes the options; they can come from the configuration as well.</param>
    /// <returns>The services.</returns>
    public static IServiceCollection AddMommieAssertions(
        this IServiceCollection services,
        Action<AssertionOptions>? configure = null
    )
    {
        services
            .AddOptions<AssertionOptions>()
            .Validate(o => o.Rate is >= 0 and <= 1, $"{nameof(AssertionOptions.Rate)} must be between 0 and 1");
        if (configure is not null)
        {
            services.Configure(configure);
        }

        services.TryAddSingleton(Create);
        return services;
    }

    private static Assertions Create(IServiceProvider provider)
    {
        var options = provider.GetRequiredService<IOptions<AssertionOptions>>().Value;
        var assertions = InMode(options, provider);
        return options.AllCitations ? assertions : assertions.WithSufficientCitations();
    }

    private static Assertions InMode(AssertionOptions options, IServiceProvider provider)
    {
        var trace = provider.GetService<ITraceSink>();
        if (options.Rate == 0)
        {
            return Assertions.Off;
        }

        if (options.Throw)
        {
            return options.Rate < 1 ? Assertions.Sampled(options.Rate, options.Seed, trace) : Assertions.On(trace);
        }

        var log = new DifferenceLog(
            provider.GetRequiredService<ILogger<Assertions>>(),
            provider.GetService<TimeProvider>() ?? TimeProvider.System
        );
        return Assertions.Report(log.Write, options.Rate, options.Seed, trace);
    }
}
