using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>A run in which something went wrong.</summary>
public sealed class FailingRun
{
    private const string ModelName = "simulated";

    private readonly SimulatedSystem system;
    private readonly SimulatedRun run;
    private readonly List<Happening> tape;

    internal FailingRun(SimulatedSystem system, SimulatedRun run, List<Happening> tape, long seed, Violation violation)
    {
        this.system = system;
        this.run = run;
        this.tape = tape;
        Seed = seed;
        Step = run.Steps;
        Violation = violation;
    }

    /// <summary>The seed that gives the run again.</summary>
    public long Seed { get; }

    /// <summary>The step in which it went wrong.</summary>
    public int Step { get; }

    /// <summary>What went wrong.</summary>
    public Violation Violation { get; }

    /// <summary>Who lied.</summary>
    public IReadOnlyList<Principal> Liars => run.Faults.Lying;

    /// <summary>Writes the shortest run that was found as a trace.</summary>
    /// <param name="file">The name of the program's file.</param>
    /// <param name="text">Its text.</param>
    /// <returns>
    /// The trace, as <c>mommie replay</c> accepts it; null where the deployment or a duty was broken: that is no step of the program.
    /// </returns>
    public string? Trace(string file, string text)
    {
        if (!Violation.IsOfProgram)
        {
            return null;
        }

        run.Notes.KeepAnswers();
        var trace = new NodeTrace(
            new(system.Program.Name, file, text, ModelName, Liars)
            {
                Stopping = run.Faults.Stopping,
                Setting = system.Program.Model(ModelName, system.Setting),
                Violated = Violation.Name.Length == 0 ? null : (Violation.Kind, Violation.Name, Violation.Message),
            }
        )
        {
            Answers = run.Notes.TakeAnswers,
            Notes = run.Notes,
        };
        new Rerun(system, run, trace).Run(tape);
        using var writer = new StringWriter();
        trace.WriteTo(writer);
        return run.Notes.TellInJson(writer.ToString());
    }
}
