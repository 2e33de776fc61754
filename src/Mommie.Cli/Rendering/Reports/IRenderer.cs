using Mommie.Api;
using Mommie.Cli.Commands;
using Mommie.Cluster;
using Mommie.Cluster.Optimizing;
using Mommie.Cluster.Simulating;
using Mommie.Cluster.Status;
using Mommie.Gate;
using Mommie.Tooling.Health;

namespace Mommie.Cli.Rendering;

/// <summary>Prints what commands found out; decides nothing.</summary>
internal interface IRenderer
{
    /// <summary>Whether lines for people (a list of files written, say) are wanted between results.</summary>
    bool ForPeople { get; }

    /// <summary>Whether a document was printed that is complete, so that nothing can follow it.</summary>
    bool IsComplete { get; }

    /// <summary>Diagnostics that are all there is to say.</summary>
    /// <param name="diagnostics">In the order of their places.</param>
    /// <param name="code">How the command is going to end.</param>
    void Diagnostics(IReadOnlyList<Diagnostic> diagnostics, ExitCode code);

    /// <summary>Everything that <c>verify</c> (or <c>prove</c> or <c>tlc</c>) found out.</summary>
    /// <param name="report">What it found out.</param>
    /// <param name="whole">Whether people are told every hole, and not one for each line of a deployment.</param>
    /// <param name="verbose">Whether text has a section per MODEL and deployment instead of a summary, and the lemmas.</param>
    void Verification(VerifyReport report, bool whole = false, bool verbose = false);

    /// <summary>The run in a trace file.</summary>
    /// <param name="trace">A trace without errors.</param>
    void Trace(TraceReport trace);

    /// <summary>What <c>mutate</c> found. <paramref name="listsAll"/>: whether text also lists the mutants that were caught.</summary>
    void Mutation(MutationReport report, bool listsAll) =>
        Diagnostics(
            [.. report.Diagnostics, .. report.Findings, .. LeftOut.Remarks(report.LeftOut)],
            ExitCodes.Of(report.Verdict)
        );

    /// <summary>What <c>replay</c> found.</summary>
    void Replay(ReplaySummary summary) =>
        Diagnostics([.. summary.Diagnostics, .. LeftOut.Remarks(summary.Report.LeftOut)], summary.Code);

    /// <summary>What <c>drive</c> found.</summary>
    void Drive(DriveSummary summary) =>
        Diagnostics([.. summary.Report.Diagnostics, .. LeftOut.Remarks(summary.Report.LeftOut)], summary.Report.Code);

    /// <summary>The result file that a shard has written.</summary>
    void Shard(string file, string summary) =>
        Diagnostics(
            [
                Diagnostic.Create(
                    "MOM8018",
                    Severity.Info,
                    SourceSpan.WholeFile(file),
                    summary,
                    "When all shards are done, repeat the command with --merge DIR in place of --shard."
                ),
            ],
            ExitCode.Undecided
        );

    /// <summary>What came of a run.</summary>
    void Run(RunReport report);

    /// <summary>What simulated runs have shown.</summary>
    void Simulation(SimulationReport report) =>
        Diagnostics([.. report.Diagnostics, .. LeftOut.Remarks(report.LeftOut)], report.Code);

    /// <summary>What <c>optimize</c> chose and wrote to a file.</summary>
    void Optimization(OptimizationReport report, string file);

    /// <summary>Everything that <c>gate</c> found out.</summary>
    void Gate(GateReport report);

    /// <summary>Entries of the catalogue of diagnostics and of the glossary: in full what one word means, otherwise a list.</summary>
    void Explanations(IReadOnlyList<Explanation> explanations, IReadOnlyList<Concept> concepts);

    /// <summary>What mechanisms provide.</summary>
    /// <param name="table">A table without errors.</param>
    /// <param name="code">How the command is going to end.</param>
    void Mechanisms(MechanismTable table, ExitCode code);

    /// <summary>What <c>generate --explain</c> found, with the program's warnings.</summary>
    void Growth(
        string program,
        IReadOnlyList<GrowthFinding> findings,
        IReadOnlyList<MatchingPlan> plans,
        IReadOnlyList<Diagnostic> diagnostics
    );

    /// <summary>What <c>status</c> found.</summary>
    /// <param name="report">The nodes.</param>
    /// <param name="listsPeers">Whether text has a table of each node's peers.</param>
    void Status(StatusReport report, bool listsPeers);

    /// <summary>What the members of a service have said.</summary>
    void Service(ServiceStatus status) => Diagnostics(status.Diagnostics, status.Code);

    /// <summary>What <c>doctor</c> found.</summary>
    void Health(HealthReport report);

    /// <summary>A line for people; nothing in the formats that programs read.</summary>
    void Line(string text);
}
