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
/// <param name="IsForced">Whether commands may break.</param>
internal sealed record Converter(string Target, IMigrationHost Host, IReadOnlyList<string> Repairs, bool IsForced)
{
    public const string Code = "MOM6045";

    public ChangeRefusedException Refusal(string reason, string? fix, IEnumerable<string>? causes = null) =>
        new(Code, Target, $"nothing was migrated: {reason}", fix) { Causes = [.. causes ?? []] };

    public Converted Convert(JobDirectory files, string source, Chain? chain, string? binding)
    {
        var chainText = chain is null ? null : ServiceJson.Write(chain);
        files.Job = new(ConversionJob.OwnRelease, Path.GetFullPath(Target), Path.GetFullPath(source), chainText, binding, Repairs);
        return new(files, Host.Run(files));
    }

    /// <exception cref="ChangeRefusedException">The new format would refuse some commands, and that is not accepted.</exception>
    public void Approve(ConversionOutcome outcome)
    {
        if (outcome.Obstacles.Count > 0 && !IsForced)
        {
            throw Refusal(
                $"service format {outcome.NewFormat} would break commands or state",
                "Apply each fix to the application, and run this command again. --force accepts the consequences.",
                outcome.Obstacles
            );
        }

        outcome.Obstacles.Concat(outcome.Notes).ToList().ForEach(note => Host.Say($"note: {note}"));
    }
}
