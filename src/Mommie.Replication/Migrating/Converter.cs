using Mommie.Replication.Converting;
using Mommie.Replication.Epochs;
using Mommie.Replication.Operating;
using Mommie.Replication.Protocols;
using Mommie.Runtime.Modules.Plans;

namespace Mommie.Replication.Migrating;

/// <summary>What a migration needs from the command line.</summary>
internal interface IMigrationHost : IChangeHost
{
    /// <summary>Compiles the binding of a superseded program, and returns its assembly; null for a current program.</summary>
    string? CompileBinding(Plan plan, string scratch);

    ServiceProtocol Bind(Plan plan, string scratch);

    /// <summary>Notes something that does not stop the migration.</summary>
    void Warn(string message);

    /// <summary>Runs the application once, until it has done a job.</summary>
    /// <exception cref="ChangeRefusedException">It has not done the job.</exception>
    ConversionOutcome Run(JobDirectory job);
}

/// <summary>A converted state, in the directory of the job that wrote it.</summary>
internal sealed record Converted(JobDirectory Files, ConversionOutcome Outcome);

/// <summary>Has the application convert states. Each gets a process, since two state machines in one might share static or injected data.</summary>
/// <param name="Target">The key directory or backup.</param>
/// <param name="Host">Runs the application, and reports.</param>
/// <param name="Repairs">Commands to execute first, in the old format.</param>
internal sealed record Converter(string Target, IMigrationHost Host, IReadOnlyList<string> Repairs)
{
    public const string CleanStop =
        "Start the old build, stop its callers and background tasks, and then stop all replicas cleanly and at once.";
    public const string Code = "MOM6045";

    /// <summary>Whether commands may break.</summary>
    public bool IsForced { get; init; }

    /// <summary>Whether the operator says that the service has never run.</summary>
    public bool IsNeverStarted { get; init; }

    /// <summary>Whether the operator vouches for the commands whose effects cannot be checked.</summary>
    public bool AcceptsReplay { get; init; }

    public ChangeRefusedException Refusal(string reason, string? fix, IEnumerable<string>? causes = null) =>
        new(Code, Target, $"nothing was migrated: {reason}", fix) { Causes = [.. causes ?? []] };

    public Converted Convert(JobDirectory files, string source, Chain? chain, string? binding)
    {
        var chainText = chain is null ? null : ServiceJson.Write(chain);
        files.Job = new(
            ConversionJob.OwnRelease,
            Path.GetFullPath(Target),
            Path.GetFullPath(source),
            chainText,
            binding,
            Repairs
        );
        return new(files, Host.Run(files));
    }

    /// <exception cref="ChangeRefusedException">The state is unchecked, or some commands would break, and that is not accepted.</exception>
    public void Approve(ConversionOutcome outcome)
    {
        // Equal answers say little of the state, and every directory would share a fault of this machine's configuration.
        if (outcome.Unchecked > 0 && !AcceptsReplay)
        {
            throw Refusal(
                $"the last {outcome.Unchecked} commands have to be executed again, and no stored state or digest shows what they did",
                $"{CleanStop} If you cannot, give the application the replicas' configuration, working directory and rounding, and pass --accept-replay."
            );
        }

        if (outcome.Obstacles.Count > 0 && !IsForced)
        {
            throw Refusal(
                $"service format {outcome.NewFormat} would break commands or state",
                "Apply each fix to the application, and run this command again. --force accepts the consequences.",
                outcome.Obstacles
            );
        }

        outcome.Obstacles.Concat(outcome.Notes).ToList().ForEach(Host.Warn);
    }
}
