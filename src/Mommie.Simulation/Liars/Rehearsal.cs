using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>A few runs in which nobody fails, for what is said in them.</summary>
internal static class Rehearsal
{
    private const int Runs = 12;
    private const int Steps = 400;
    private const int MostOfAKind = 12;
    private const int MaxSimplestLength = 256;

    /// <summary>Some statements of each kind: of each record type and role.</summary>
    internal static IReadOnlyList<Statement> Of(SimulatedSystem system)
    {
        var said = new List<Statement>();
        // A heartbeat may take all the steps of a run, so that nothing else is said.
        foreach (var timersOff in FastTimers.Thresholds(system).Reverse())
        {
            for (var seed = 0; seed < Math.Max(Runs / system.Scale.Nodes, 1); seed++)
            {
                var run = new SimulatedRun(system, (ulong)seed, said.Add, timersOff);
                run.Run(Steps * system.Scale.Steps, mostToSettle: 0, default);
                system.Recorded.AddRange(run.Overheard);
            }
        }

        return [.. said.Distinct().GroupBy(s => s.Record.RecordName).SelectMany(s => s.Take(MostOfAKind))];
    }

    /// <summary>The statements of a rehearsal as they travel.</summary>
    internal static IReadOnlyList<WireStatement> Sayings(SimulatedSystem system)
    {
        var records = system.NewJudge(system.NewContent()).Records;
        var types = system.Program.RecordTypes.ToList();
        return
        [
            .. from statement in system.Rehearsed
            let type = types.IndexOf(statement.Record.RecordName)
            let bytes = records[type].TryParse(Show.Text(statement.Record))
            where bytes is not null
            select new WireStatement(statement.Issuer, statement.Verifiers, statement.Auditors, type, bytes),
        ];
    }

    /// <summary>Encoded records by type: the simplest one, and those of the rehearsals.</summary>
    internal static IReadOnlyList<IReadOnlyList<byte[]>> Records(SimulatedSystem system) =>
        [
            .. system
                .NewJudge(system.NewContent())
                .Records.Select(
                    IReadOnlyList<byte[]> (text, type) =>
                        [
                            .. Simplest(text),
                            .. system.Sayings.Where(s => s.RecordType == type).Select(s => s.Record.ToArray()),
                        ]
                ),
        ];

    // Zero bytes encode 0, FALSE, NIL, an empty collection and the first principal.
    private static IEnumerable<byte[]> Simplest(RecordText text) =>
        Enumerable
            .Range(0, MaxSimplestLength)
            .Select(n => new byte[n])
            .Where(bytes => text.Show(bytes) is not null)
            .Take(1);
}
