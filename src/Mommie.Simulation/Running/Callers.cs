using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>What is called in a run.</summary>
/// <param name="Clients">
/// The role whose members have one call open each, and call again when they are answered; null where any node may be called.
/// </param>
/// <param name="Calls">Calls as the language writes them, each at its principal: some runs begin with them.</param>
public sealed record Callers(string? Clients, IReadOnlyList<(string Principal, string Call)> Calls)
{
    /// <summary>The roles whose members expect an OUTPUT for every call.</summary>
    internal IReadOnlyList<string> Awaiting { get; init; } = [];
}

/// <summary>Makes the calls of one run.</summary>
internal sealed class Caller
{
    // The stream of random numbers that decides whether clients call all their INPUTs.
    private const int OtherInputs = 101;

    private readonly Scheduler scheduler;
    private readonly Dice dice;
    private readonly SwarmWeights weights;
    private readonly TimeSpan pause;
    private readonly CallTally tally;
    private readonly int distinctCalls;
    private int left;

    internal Caller(
        SimulatedSystem system,
        Scheduler scheduler,
        Dice dice,
        SwarmWeights weights,
        Weather weather,
        IReadOnlyList<Seat> seats,
        CallTally tally,
        int extraCalls,
        int cases
    )
    {
        // Few, so that some calls are alike, but as many for each case of the program's ENUMs with fields.
        distinctCalls = 8 * Math.Max(1, cases);
        this.tally = tally;
        this.scheduler = scheduler;
        this.dice = dice;
        this.weights = weights;
        pause = dice.Between(weather.Latency / 10, weather.LongestDelay);
        // What goes wrong between two calls is often put right by the next.
        left = extraCalls + 1 + (dice.Next(2) == 0 ? dice.Next(3) : dice.Next(4 << dice.Next(4)));
        if (system.Callers.Clients is { } role)
        {
            foreach (
                var seat in seats.Where(s => system.Plan.Principals.Any(p => p.Name == s.Me.Name && p.Role == role))
            )
            {
                // Another INPUT may get no answer, which ends its client's calls. So half of the runs leave those out.
                var inputs = dice.Other(OtherInputs).Chance(0.5) ? system.InputsOf(role) : system.CallsOf(role);
                void CallAgain() => Later(() => Call(seat, inputs.Count == 1 ? inputs[0] : weights.Pick(dice, inputs)));
                seat.Output += _ => CallAgain();
                seat.Restarted += CallAgain;
                CallAgain();
            }

            return;
        }

        if (system.Callers.Calls.Count > 0 && dice.Next(2) == 0)
        {
            Play(system.Callers.Calls, seats);
        }
        else
        {
            var open = system
                .Nodes.Where(n => n.Role.Inputs.Count > 0)
                .SelectMany(n => seats.Where(s => s.Me == n.Principal).Select(s => (s, n.Role)))
                .ToList();
            if (open.Count > 0)
            {
                Later(() => Any(open));
            }
        }
    }

    /// <summary>Whether it has made as many calls as it drew. Never true if it follows a calls file.</summary>
    internal bool IsDone => left == 0;

    private void Later(Action call) => scheduler.After(pause * (0.1 + dice.Share()), call);

    private void Call(Seat seat, string input)
    {
        if (left > 0 && !seat.Loop.IsStopped)
        {
            left--;
            Submit(seat, seat.Node.Example(input, dice.Next(distinctCalls)));
        }
    }

    private void Submit(Seat seat, NodeCall call)
    {
        if (seat.Gate is { } gate)
        {
            gate.Offer(call.Port, Pass);
        }
        else
        {
            Pass();
        }

        void Pass()
        {
            tally.Call(seat.Me, call);
            seat.Node.Call(call);
        }
    }

    private void Any(List<(Seat Seat, NodeRole Role)> open)
    {
        var (seat, role) = dice.Of(open);
        Call(seat, weights.Pick(dice, [.. role.Inputs.Select(input => input.Name)]));
        if (left > 0)
        {
            Later(() => Any(open));
        }
    }

    private void Play(IReadOnlyList<(string Principal, string Call)> calls, IReadOnlyList<Seat> seats)
    {
        var due = scheduler.Now;
        foreach (var (principal, text) in calls)
        {
            due += pause * dice.Share();
            foreach (var seat in seats.Where(s => s.Me.Name == principal))
            {
                scheduler.At(due, () =>
                {
                    if (!seat.Loop.IsStopped && seat.Node.Parse(text, out _) is { } call)
                    {
                        Submit(seat, call);
                    }
                });
            }
        }
    }
}
