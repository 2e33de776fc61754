using System.Numerics;
using System.Text;
using Mommie.Runtime;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Modules.Tokens.Texts;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>
/// One run: the seed decides who fails and how, the network, the calls, and when everything happens. A step is a turn of a node.
/// </summary>
internal sealed class SimulatedRun
{
    private const int LengthDoublings = 6;
    private const int MostShown = 100;

    // With tiny quotas, a run needs calls and steps to fill them, and may then retransmit for ever.
    private const int CallsToFillQuotas = 24;
    private const int StepsToFillQuotas = 400;
    private const int MostStepsOfFullQuotas = 3_000;

    // Most runs settle sooner. One that does not may be spending its steps on a heartbeat, so its timers are stretched.
    private const int StepsBeforeStretching = 200;
    private const int TicksInARest = 4;
    private static readonly TimeSpan ShortestRest = TimeSpan.FromSeconds(20);

    private readonly SimulatedSystem system;
    private readonly Scheduler scheduler = new();
    private readonly Judge judge;
    private readonly Watch watch;
    private readonly StatementWatch statements;
    private readonly Overheard overheard;
    private readonly Intruder? intruder;
    private readonly Meddler? meddler;
    private readonly HostLimits limits;
    private readonly HostLimits byzantineLimits;
    private readonly Plan plan;
    private readonly StatementCodec codec;
    private readonly Dictionary<Principal, WatchedNotary> notaries = [];
    private readonly bool isPatient;
    private readonly bool meddles;
    private readonly bool hasTinyQuotas;
    private readonly CallNotes notes = new();
    private readonly List<Seat> seats = [];
    private readonly List<INodeCore> honest = [];
    private readonly List<Lies> liars = [];
    private readonly List<Machine> machines = [];
    private readonly Caller caller;
    private readonly Troubles troubles;
    private readonly Outages outages;
    private readonly Pauses? pauses;
    private readonly Partitions partitions;
    private readonly TimeSpan patience;
    private readonly TimeSpan rest;
    private TimeSpan lastTurn;
    private int? settlesFrom;

    /// <summary>Prepares a run.</summary>
    /// <param name="system">The program and its deployment.</param>
    /// <param name="seed">Decides everything.</param>
    /// <param name="rehearsed">Takes what is said in a run in which nobody fails; null for any other run.</param>
    /// <param name="timersOff">The timers of at most this many microseconds never fire.</param>
    /// <param name="isWeighted">Whether it has <see cref="SwarmWeights"/>.</param>
    internal SimulatedRun(
        SimulatedSystem system,
        ulong seed,
        Action<Statement>? rehearsed = null,
        long timersOff = 0,
        bool isWeighted = false
    )
    {
        this.system = system;
        var dice = new Dice(seed);
        Program = VariedChoices.Of(system.Program, dice.Other(-2));
        Content = system.NewContent();
        judge = system.NewJudge(Content);
        judge.Share(notes.Preimages);
        Clocks = new(system.Plan, dice.Other(-3));
        watch = new(system, judge, Clocks);
        var hasFaults = rehearsed is null && !system.IsFaultless;
        var weights = new SwarmWeights(system, isWeighted ? dice.Other(-5) : null);
        var punctual = FastTimers.Without(system, timersOff);
        TimedPlan = weights.Delay(punctual);
        var weather = Weather.Of(punctual, system.Scale, dice.Other(1));
        weather = system.IsFaultless ? weather.Healthy(system.Plan) : weather;
        Faults = Faults.Of(hasFaults ? judge.Faults : [], dice.Other(2));
        judge.Begin(Faults.Lying, Faults.Stopping);
        codec = new(judge.Principals, system.Program.RecordTypes.Count);
        var intrudes = hasFaults && (system.AttacksEveryRun || dice.Other(6).Next(3) == 0);
        var isAlwaysPatient = system.AlwaysShrinksQuotas || system.AlwaysMeddles;
        isPatient = hasFaults && system.LooksAtDeployment && (isAlwaysPatient || dice.Other(7).Next(3) == 0);
        meddles = isPatient && (system.AlwaysMeddles || dice.Other(7).Other(1).Next(3) > 0);
        var pressure = dice.Other(7).Other(4);
        hasTinyQuotas = isPatient && (pressure.Next(4) == 0 || system.AlwaysShrinksQuotas);
        byzantineLimits = hasFaults ? ShrunkLimits.Draw(dice.Other(7).Other(2), meddles) : ShrunkLimits.None;
        limits = hasTinyQuotas ? byzantineLimits.WithTinyQuotas(pressure) : byzantineLimits;
        statements = new(system, judge, Faults, limits);
        overheard = new() { IsListening = intrudes || rehearsed is not null };
        plan = rehearsed is null ? system.Plan : system.Elsewhere;
        // What is on its way still takes as long as it did.
        rest = (weather.LongestDelay * 2) + ShortestRest;
        patience = ((system.IsFaultless ? weather.Longest : weather.LongestDelay) * 3) + TimeSpan.FromSeconds(1);
        var hasDeadlines = system.Program.DeadlineDurations.Count > 0;
        if (hasDeadlines)
        {
            // A node may be silent for a pause, and then while it waits for a DEADLINE on a slow clock.
            var silence = Pauses.Longest(weather) + Clocks.LongestFor(weather.Longest);
            (rest, patience) = (rest + silence, patience + silence);
        }

        Length = system.IsFaultless ? int.MaxValue : DrawLength(system, dice);
        Length = hasTinyQuotas ? Math.Max(Length, StepsToFillQuotas * system.Scale.Steps) : Length;
        var hasLogs = hasFaults && (system.LogMode is { } mode ? mode == LogMode.Group : dice.Other(0).Next(4) == 0);
        var number = 10;
        foreach (var principal in system.Everybody)
        {
            var own = dice.Other(number++);
            if (Faults.Lying.Contains(principal))
            {
                PlaceLiar(principal, own);
            }
            else if (hasLogs)
            {
                PlaceWithLog(principal, weather, own);
            }
            else
            {
                var program = WatchedProgram(principal, statements.Quotas);
                Place(_ => SetupOf(principal, program, NotaryOf(principal)), 0, own).Failed += watch.Stopped;
            }
        }

        foreach (var seat in seats)
        {
            seat.Node.Start();
        }

        foreach (var core in honest)
        {
            watch.Add(core);
        }

        watch.Published = rehearsed ?? (statement => liars.ForEach(liar => liar.Hear(statement)));
        watch.LookAtAll();
        var lines = Lines(weather, dice.Other(4));
        troubles = new(scheduler, weather, system.Scale, dice.Other(3), seats, lines, Faults.Stopping)
        {
            FailuresHang = hasTinyQuotas && pressure.Next(3) > 0,
        };
        outages = new(scheduler, weather, system.Scale, dice.Other(0).Other(1), machines, Faults);
        pauses = hasFaults && hasDeadlines ? new(scheduler, weather, system.Scale, dice.Other(-4), seats) : null;
        partitions = new(scheduler, weather, system.Scale, dice.Other(9), seats, lines);
        watch.Other = hasFaults ? partitions : null;
        Calls = new(system, Faults);
        watch.Emitted = Calls.Answer;
        caller = new(
            system,
            scheduler,
            dice.Other(5),
            weights,
            weather,
            seats,
            Calls,
            hasTinyQuotas ? CallsToFillQuotas : 0,
            judge.Cases.Count
        );
        intruder = intrudes ? new(system, judge, statements, overheard, Faults, scheduler, dice.Other(8), seats) : null;
        if (meddles && Faults.Lying.Count > 0)
        {
            meddler = new(system, statements, Faults, scheduler, dice.Other(7).Other(3), seats);
            overheard.Sealed = meddler.Overhear;
        }

        if (hasTinyQuotas && Faults.Lying.Count > 0)
        {
            overheard.Sealed += new Replayer(scheduler, pressure.Other(1), seats, Faults, statements).Overhear;
        }
    }

    /// <summary>The program, with the choices that FOR makes in this run.</summary>
    internal NodeProgram Program { get; }

    /// <summary>The plan, with the DURATIONs of this run.</summary>
    internal Plan TimedPlan { get; }

    /// <summary>What the DEADLINEs go by.</summary>
    internal NodeClocks Clocks { get; }

    /// <summary>Who fails.</summary>
    internal Faults Faults { get; }

    /// <summary>How many steps it may have.</summary>
    internal int Length { get; }

    /// <summary>How many there were.</summary>
    internal int Steps { get; private set; }

    /// <summary>Whether it was still busy at the end of its <see cref="Length"/>.</summary>
    internal bool IsCutOff { get; private set; }

    /// <summary>The transitions of honest nodes, as <c>Role.Name</c>.</summary>
    internal IEnumerable<string> Transitions =>
        from core in honest
        from part in ((NodeCore)core).DeclaredState.Transitions
        select $"{core.Role}.{part.Transition.Name}";

    /// <summary>Those that have fired.</summary>
    internal IEnumerable<string> Fired => watch.Transitions.Select(fired => $"{fired.Role}.{fired.Name}");

    /// <summary>How it has settled, in the last of those steps; null if it is not a run that does.</summary>
    internal Settling? Settling { get; private set; }

    /// <summary>What went wrong first; null where nothing did.</summary>
    internal Violation? Violation =>
        watch.Violation ?? (system.LooksAtDeployment ? statements.Violation ?? statements.Quotas.Violation : null);

    /// <inheritdoc cref="QuotaOracle.Refusals"/>
    internal int Refusals => statements.Quotas.Refusals;

    /// <summary>Whether somebody forged.</summary>
    internal bool IsAttacked => intruder?.HasAttacked == true;

    /// <summary>How many transitions of honest nodes have fired.</summary>
    internal long Firings => watch.Firings;

    /// <summary>How often a node has gone on from its log.</summary>
    internal int Restarts => machines.Sum(m => m.Restarts);

    /// <summary>How often a snapshot has replaced a log.</summary>
    internal int Snapshots => machines.Sum(m => m.Snapshots);

    /// <summary>All that honest nodes were given.</summary>
    internal List<Happening> Tape { get; } = [];

    /// <summary>The newest messages between honest nodes, where somebody listens.</summary>
    internal IReadOnlyList<Heard> Overheard => overheard.Messages;

    /// <summary>Every chunked value of the run; null if the deployment chunks no TYPE.</summary>
    internal NodeContent? Content { get; }

    /// <summary>Which calls led to results.</summary>
    internal CallNotes Notes => notes;

    /// <summary>The calls and their answers.</summary>
    internal CallTally Calls { get; }

    /// <summary>Whether the run was fault-free, and came to rest with calls open.</summary>
    internal bool IsStalled { get; private set; }

    /// <summary>The first undefined trigger of each transition of honest nodes.</summary>
    internal IEnumerable<(Principal Node, UndoneFiring Error)> FailedTriggers => watch.FailedTriggers.Values;

    /// <summary>The transitions whose candidates honest nodes have skipped. Under tiny quotas, a dropped join is an injected fault.</summary>
    internal IEnumerable<(Principal Node, Cut Cut)> Cuts =>
        from core in honest
        from cut in ((NodeCore)core).CutTransitions
        where cut.Kind == CutKind.Quorums || !hasTinyQuotas
        select (core.Me, cut);

    private bool IsIdle => scheduler.Now - (partitions.End > lastTurn ? partitions.End : lastTurn) >= patience;

    // A program with a heartbeat is never idle, so this is what ends its faultless runs.
    private bool IsServed => system.IsFaultless && caller.IsDone && Calls.Made > 0 && Calls.Answered == Calls.Made;

    private bool IsFaultFree =>
        Faults.Lying.Count == 0 && Restarts == 0 && !hasTinyQuotas && !seats.Exists(s => s.Loop.IsStopped);

    // An idle run may still wait for a slow link, a slow node or a long timer.
    private bool IsAtRest =>
        IsIdle
        && honest.TrueForAll(core => core.NextDeadline is null && core.DeadlineClock?.NextExpiry is null)
        && seats.TrueForAll(s => !s.Node.IsReady && s.Node.Status().Owed == 0);

    /// <summary>Runs until something is wrong, nothing happens any more, or it is long enough.</summary>
    /// <param name="most">The most steps before it settles.</param>
    /// <param name="mostToSettle">The most further steps.</param>
    /// <param name="cancel">Ends it between two steps.</param>
    internal void Run(int most, int mostToSettle, CancellationToken cancel)
    {
        while (
            Violation is null
            && Steps < Length
            && Steps < most
            && !IsIdle
            && !IsServed
            && !cancel.IsCancellationRequested
            && scheduler.Next()
        ) { }

        IsCutOff = Steps >= (system.IsFaultless ? most : Length);
        if (isPatient && Violation is null && !cancel.IsCancellationRequested)
        {
            Settling = Settle(mostToSettle, cancel);
        }

        IsStalled = Violation is null && IsFaultFree && Calls.Awaited.Any() && IsAtRest;
        if (intruder is not null && Violation is null && system.LooksAtDeployment && !cancel.IsCancellationRequested)
        {
            intruder.Forge();
            // Attestations would need further steps to arrive.
            if (notaries.Values.All(notary => notary.Attestations is null))
            {
                ShowAround(Living(), intruder.Issue());
            }

            intruder.Tamper();
        }

        intruder?.Dispose();
        meddler?.Dispose();
        foreach (var seat in seats.Where(s => !s.Loop.IsStopped))
        {
            seat.Stop();
        }
    }

    // As many steps in short runs as in long ones.
    private static int DrawLength(SimulatedSystem system, Dice dice)
    {
        var longest = Math.Min(system.Amounts[Budgets.Length], int.MaxValue) * system.Scale.Steps;
        var halvings = LengthDoublings - BitOperations.TrailingZeroCount(dice.Next() | (1UL << LengthDoublings));
        return (int)Math.Clamp(longest >> halvings, 1, int.MaxValue);
    }

    private HashSet<Principal> Living() =>
        [.. seats.Where(s => s.IsAlive && !Faults.Lying.Contains(s.Me)).Select(s => s.Me)];

    // The network is whole from now on, and nobody stops any more: what was published has to arrive.
    private Settling Settle(int most, CancellationToken cancel)
    {
        var first = Steps;
        settlesFrom = first;
        troubles.End();
        outages.End();
        pauses?.End();
        liars.ForEach(liar => liar.LimitInventions());
        var living = Living();
        statements.StopPublishing();

        // Byzantine nodes may keep the others busy for ever, and one run must not use up the steps of all.
        var usual = Math.Min(system.Amounts[Budgets.Settling], int.MaxValue);
        var own =
            (hasTinyQuotas ? usual * MostStepsOfFullQuotas / Budgets.Usual[Budgets.Settling] : usual)
            * system.Scale.Steps;
        var last = first + Math.Min(own, most);
        var standsStill = AwaitDelivery(living, last, cancel);
        var isDelivered = !statements.IsOwing(living);
        var isComplete = standsStill;
        if (standsStill)
        {
            JudgeStandstill(living);
        }
        else if (Violation is null && isDelivered)
        {
            // What is accepted meanwhile may not have been attested to all.
            var accepted = statements.Auditable.Where(a => living.Contains(a.Holder)).TakeLast(MostShown).ToList();
            isComplete = HasRested(last, cancel);
            if (isComplete)
            {
                ShowAround(living, accepted.Where(a => statements.HasBelieved(a.Statement, a.Holder)));
            }
        }

        var cut =
            isComplete || Violation is not null || cancel.IsCancellationRequested ? SettlingCut.None
            : own <= most ? SettlingCut.OwnBudget
            : SettlingCut.SharedSteps;
        return new(Steps - first, standsStill || isDelivered, cut);
    }

    // Returns whether delivery stands still. Tiny caches make it slow, so only then has it failed.
    private bool AwaitDelivery(HashSet<Principal> living, long last, CancellationToken cancel)
    {
        var (end, kept) = (scheduler.Now + (rest * 3), statements.KeptPromises);
        while (
            Violation is null
            && (statements.IsOwing(living) || Blocked(living).Any())
            && Steps < last
            && !cancel.IsCancellationRequested
        )
        {
            if (!scheduler.Next())
            {
                return true;
            }

            if (statements.KeptPromises > kept)
            {
                (end, kept) = (scheduler.Now + (rest * 3), statements.KeptPromises);
            }

            if (scheduler.Now >= end)
            {
                return true;
            }
        }

        return false;
    }

    private void JudgeStandstill(HashSet<Principal> living)
    {
        statements.LookAtDelivery(living, CoreOf);
        foreach (var (seat, call) in Blocked(living).Where(blocked => scheduler.Now - blocked.Call.Since > rest * 2))
        {
            // A verifier may have a statement from a replay, while its issuer holds it back behind a deferred one.
            var verifiers = seats.Where(s => living.Contains(s.Me) && s.Node.Core is TapedCore);
            if (!verifiers.Any(verifier => statements.Quotas.DeferredAt(CoreOf(verifier.Me), seat.Me, seat.Me).Any()))
            {
                statements.Quotas.Blocked(seat.Node.Core, call.Input, statements.BacklogOf(seat.Me, living));
            }
        }
    }

    private NodeCore CoreOf(Principal node) => ((TapedCore)seats.Find(s => s.Me == node)!.Node.Core).Generated;

    private IEnumerable<(Seat Seat, WaitingCall Call)> Blocked(HashSet<Principal> living) =>
        from seat in seats
        where living.Contains(seat.Me)
        from call in seat.Gate?.Waiting ?? []
        select (seat, call);

    // Those who attest have time to do so. A run that ends before has shown nothing.
    private bool HasRested(long last, CancellationToken cancel)
    {
        var end = scheduler.Now + rest;
        while (Violation is null && Steps < last && !cancel.IsCancellationRequested)
        {
            if (!scheduler.Next() || scheduler.Now >= end)
            {
                return Violation is null;
            }
        }

        return false;
    }

    // Whoever has accepted a statement as auditable can convince its auditors.
    private void ShowAround(
        HashSet<Principal> living,
        IEnumerable<(WireStatement Statement, Principal Holder)> accepted
    )
    {
        foreach (var (statement, holder) in accepted)
        {
            foreach (
                var auditor in living.Where(a => a != holder && a != statement.Issuer && system.IsAuditor(statement, a))
            )
            {
                var own = system.SayingOf(holder, auditor) ?? system.CarrierOf(holder, auditor);
                if (own is not null && seats.Find(s => s.Me == auditor) is { } seat)
                {
                    notaries[holder].Show(own, statement, notaries[auditor], seat.Believes(holder));
                }
            }
        }
    }

    private void Turned()
    {
        Steps++;
        lastTurn = scheduler.Now;
        if (settlesFrom is null)
        {
            partitions.Step();
        }
        else if (Steps - settlesFrom >= StepsBeforeStretching * system.Scale.Steps)
        {
            // On every step, since a node that was down comes back with a new core.
            seats.ForEach(seat => (seat.Node.Core as CoreAround)?.TimerGap = rest / TicksInARest);
        }

        troubles.Step();
        outages.Step();
        pauses?.Step();
    }

    private SimulatedProgram WatchedProgram(Principal me, QuotaOracle? quotas = null) =>
        new(Program, (create, host) => Watched(create(new WatchedHost(me, host, statements)), quotas));

    // A core that the INVARIANTs are about.
    private TapedCore Watched(INodeCore core, QuotaOracle? quotas)
    {
        ((NodeCore)core).Witness = watch;
        honest.Add(core);
        return new(core, Record) { Quotas = quotas };
    }

    private void Record(Happening happening)
    {
        Tape.Add(happening);
        watch.Before(happening);
        if (happening.Statement is { } statement)
        {
            statements.Deliver(happening.Node, statement);
        }
    }

    private WatchedNotary NotaryOf(Principal me)
    {
        var (types, keys) = (system.Program.RecordTypes, system.Keys.Of(me.Name));
        // The node has to lift this quota.
        var evidenceBytes = hasTinyQuotas ? limits.IssuerBytes : Notary.DefaultEvidenceBytes;
        var notary = new Notary(plan, types, me.Name, keys, evidenceBytes, limits.CacheEntries);

        // A real node takes this secret from its directory.
        notary.Attestations?.TicketKey = new(Encoding.UTF8.GetBytes(me.Name));
        return notaries[me] = new(notary, me, statements, overheard, codec);
    }

    private void PlaceWithLog(Principal me, Weather weather, Dice dice)
    {
        var watched = SetupOf(me, WatchedProgram(me), null!, knowsAllContent: true);
        var shadow = new Shadow(watched.CreateCore, watch, statements, watched.DeadlineClock);
        var program = new SimulatedProgram(Program, shadow.Follow);
        var machine = new Machine(me.Name, shadow, scheduler, weather, dice.Other(1));
        machine.Seat = Place(
            loop =>
                SetupOf(me, program, NotaryOf(me)) with
                {
                    Log = machine.OpenLog(loop),
                    Packs = machine.OpenPacks(loop),
                    Limits = limits with { LogBytes = machine.LogBytes },
                },
            0,
            dice
        );
        machine.Seat.Output += shadow.Told;
        machine.Seat.Failed += cause =>
        {
            if (!machine.Stopped(cause))
            {
                watch.Stopped(cause);
            }
        };
        machines.Add(machine);
    }

    private void PlaceLiar(Principal me, Dice dice)
    {
        var lies = new Lies(me, judge, system, dice.Other(100));
        liars.Add(lies);
        var faces = lies.IsSteady ? 1 : 1 + dice.Next(2);
        for (var face = 0; face < faces; face++)
        {
            var own = dice.Other(face);
            var program = new SimulatedProgram(Program, (create, host) =>
            {
                host = meddles ? new WideningHost(host, [.. system.Everybody], own.Other(300)) : host;
                host = hasTinyQuotas ? new FloodingHost(host, lies, [.. system.Everybody], own.Other(301)) : host;
                return new LyingCore(create(host), host, lies, own);
            });
            var notary = new Notary(system.Plan, system.Program.RecordTypes, me.Name, system.Keys.Of(me.Name));
            var seat = Place(
                _ => SetupOf(me, program, new LyingNotary(notary, lies), knowsAllContent: true),
                face,
                own
            );
            seat.ReceiptFaults = hasTinyQuotas ? ReceiptFaults.Draw(own.Other(302)) : null;
            seat.ChunkFaults = Content is null ? null : new(dice.Other(200 + face));
        }
    }

    private NodeSetup SetupOf(Principal me, NodeProgram program, INotary notary, bool knowsAllContent = false) =>
        new()
        {
            Plan = TimedPlan,
            Program = program,
            Self = me,
            Notary = notary,
            Application = judge.NewApplication(notes),
            AllowUnproved = true,
            Limits = Faults.Lying.Contains(me) ? byzantineLimits : limits,
            DeadlineClock = () => Clocks.Read(me, scheduler.Now),
            Content = ContentOf(knowsAllContent),
        };

    // Honest nodes have to fetch. Shadows have no network, and Byzantine nodes need the content of what they invent.
    private NodeContent? ContentOf(bool knowsAll)
    {
        var own = system.NewContent(knowsAll ? null : limits);
        own?.Store.Written += value => Content!.Store.Add(value.Root);
        own?.Store.Fallback = knowsAll ? Content!.Store : null;
        own?.ServesAnyone = knowsAll;
        return own;
    }

    private Seat Place(Func<NodeLoop, NodeSetup> setup, int face, Dice dice)
    {
        var incarnation = new byte[16];
        BitConverter.TryWriteBytes(incarnation, dice.Next());
        var seat = new Seat(
            system.Plan,
            setup,
            () => new(scheduler, dice, Turned),
            face,
            new(incarnation),
            hasTinyQuotas
        )
        {
            Hears = sender => statements.Sender = sender,
        };
        seats.Add(seat);
        return seat;
    }

    // A Plain line without a channel has no key, and is connected so that the attacks on it can run.
    private bool CanConnect(Seat one, Seat other) =>
        other.Knows(one.Me)
        && (
            one.NeedsChannel(other.Me)
            || one.Believes(other.Me)
            || other.Believes(one.Me)
            || (
                system.Handshakes.Succeeds(one.Me, one.Me, other.Me)
                && system.Handshakes.Succeeds(other.Me, other.Me, one.Me)
            )
        );

    // Every node talks with one node of each other principal.
    private List<Line> Lines(Weather weather, Dice dice)
    {
        var lines = new List<Line>();
        foreach (var one in seats)
        {
            foreach (var other in seats.SkipWhile(s => s != one).Where(s => s.Me != one.Me && CanConnect(one, s)))
            {
                if (FaceFor(one, other) == other.Face && FaceFor(other, one) == one.Face)
                {
                    lines.Add(new(scheduler, weather, dice.Other(lines.Count), one, other));
                }
            }
        }

        return lines;

        // Which node of the other's principal it talks with.
        int FaceFor(Seat seat, Seat other)
        {
            var faces = seats.Count(s => s.Me == other.Me);
            return faces == 1 ? 0
                : Faults.Lying.Contains(seat.Me) && seats.Count(s => s.Me == seat.Me) > 1 ? seat.Face
                : dice.Other(1000 + (seats.IndexOf(seat) * 100) + seats.FindIndex(s => s.Me == other.Me)).Next(faces);
        }
    }
}
