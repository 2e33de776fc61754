using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Mommie.Cli.Rendering;
using Mommie.Cluster.Driving;
using Mommie.Simulation;
using Xunit;
using static Mommie.Cli.Tests.Driving.FakeNode;

namespace Mommie.Cli.Tests.Driving;

/// <summary>What <c>drive</c> does to nodes, and what it concludes.</summary>
public sealed class DriverTests
{
    // Nodes may send any numbers in any order, so the tests below can watch the network.
    private const string Counting = """
        PROGRAM Counting
        ROLE Node N;
        FAULTS { N RESTART AT MOST 1; }
        NODE Node IN N { VAR Int idle <- 0; }
        MODEL two { N = { a, b, c }; }
        """;

    private static readonly DriveOptions Short = new() { Runs = 5, Moves = 100 };

    [Fact]
    public void A_correct_implementation_passes_and_exercises_every_transition()
    {
        var report = Drive(Terms, () => Peer(), Short);
        Assert.Equal((ExitCode.Ok, 5, 515), (report.Code, report.Runs, report.Events));
        Assert.Equal(["Stand", "Grant", "Win"], report.Coverage.Where(c => c.Runs > 0).Select(c => c.Transition));
        Assert.Equal(["OneLeader"], report.Holding);
    }

    [Fact]
    public void A_seed_decides_the_runs()
    {
        byte[] LastLog(int seed) => Drive(Terms, () => Peer(), Short with { Seed = seed }).Shown!.Run.Log;
        Assert.Equal(LastLog(7), LastLog(7));
        Assert.NotEqual(LastLog(7), LastLog(8));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void A_refusal_is_shrunk_to_a_schedule_that_repeats_it(int seed)
    {
        var found = Drive(Terms, () => Peer(votesTwice: true), Short with { Seed = seed });
        Assert.Equal((ExitCode.Refuted, "MOM4102"), (found.Code, Assert.Single(found.Diagnostics).Code));
        Assert.InRange(found.Shown!.Run.Schedule.Moves.Count, 3, 6);
        Assert.Matches("""receives Ask {"term":[0-9]+} from""", found.Shown.Run.Schedule.Moves[^1].Text);

        var schedule = Schedule.Read(new("s", found.Shown.Run.Schedule.ToText()), Model(Terms));
        var repeated = Drive(Terms, () => Peer(votesTwice: true), new() { Schedule = schedule });
        Assert.Equal(ExitCode.Refuted, repeated.Code);
        Assert.Equal(found.Shown.Run.Log, repeated.Shown!.Run.Log);
        Assert.Equal(ExitCode.Ok, Drive(Terms, () => Peer(), new() { Schedule = schedule }).Code);
    }

    [Fact]
    public void A_schedule_that_cannot_be_followed_is_undecided()
    {
        Move[] moves = [new(MoveKind.Timeout, "p1", "patience"), new(MoveKind.Timeout, "p1", "other")];
        var report = Drive(Terms, () => Peer(), new() { Schedule = new(1, moves) });
        Assert.Equal(ExitCode.Undecided, report.Code);
        Assert.Contains("stopped before move 2 of 2", Assert.Single(report.Diagnostics).Message);
    }

    [Fact]
    public void A_violation_of_an_INVARIANT_is_shrunk_too()
    {
        var report = Drive(Terms + "INVARIANT Early : FORALL p IN P : p.term < 3", () => Peer(), Short);
        Assert.Equal((ExitCode.Refuted, "MOM4108"), (report.Code, report.Shown!.Failure));
        Assert.InRange(report.Shown.Run.Schedule.Moves.Count, 3, 7);
    }

    [Fact]
    public void Shrinking_says_when_it_stops_early()
    {
        var report = Drive(Terms, () => Peer(votesTwice: true), Short with { ShrinkRuns = 1 });
        Assert.Equal("--shrink-runs 4", Assert.Single(report.LeftOut).Option);
    }

    [Fact]
    public void A_crash_is_shrunk()
    {
        var report = Drive(
            Terms,
            () =>
            {
                var peer = Peer();
                return line => TypeOf(line) == "yes" ? [] : peer(line);
            },
            Short
        );
        Assert.Equal(ExitCode.Refuted, report.Code);
        Assert.StartsWith("in move 3 (", Assert.Single(report.Diagnostics, d => d.Code == "MOM8202").Message);
    }

    [Fact]
    public void A_failure_is_shrunk_although_later_moves_do_not_repeat()
    {
        var started = 0;
        var report = Drive(
            Terms,
            () =>
            {
                var (peer, id, steps) = (Peer(votesTwice: true), ++started, 0);
                return line => ++steps < 80 ? peer(line) : [Done($",'state':{{'term':{id}000}},'timers':['patience']")];
            },
            Short with
            {
                Moves = 300,
            }
        );
        Assert.Equal("MOM4102", Assert.Single(report.Diagnostics).Code);
        Assert.InRange(report.Shown!.Run.Schedule.Moves.Count, 3, 6);
    }

    [Fact]
    public void A_known_deviation_is_counted_over_the_runs()
    {
        var options = Short with { Allowed = ["Grant.a.term > term", "Stand.led"] };
        var report = Drive(Terms.Replace("=> a == b", "=> TRUE"), () => Peer(votesTwice: true), options);
        Assert.Equal(ExitCode.Ok, report.Code);
        Assert.Equal([true, false], report.Deviations.Select(d => d.Count > Short.Runs));
        Assert.Contains(new DriveSummary(report, null, null, null).Lines, line =>
            line.StartsWith("allowed Stand.led: never occurred", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void A_failure_that_does_not_repeat_is_kept_as_it_was_found()
    {
        var started = 0;
        var report = Drive(Terms, () => Peer(votesTwice: ++started <= 3), Short with { Moves = 300 });
        Assert.Equal(["MOM4102", "MOM8203"], report.Diagnostics.Select(d => d.Code));
        Assert.Contains("`dir`", report.Diagnostics[1].Mend);
        Assert.Equal((ExitCode.Refuted, 300), (report.Code, report.Shown!.Run.Schedule.Moves.Count));
        Assert.Matches("""in move [0-9]+, first '.*"sent".*' and then '.*"state".*'""", report.Diagnostics[1].Message);

        // The header and the starts of three nodes come before the first move.
        var refused = report.Diagnostics[0].Span.StartLine - 4;
        Assert.Contains(new DriveSummary(report, null, null, null).Lines, line =>
            line.StartsWith($"{refused, 4}. ", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void The_order_of_keys_does_not_keep_a_run_from_being_shrunk()
    {
        var started = 0;
        Func<JsonNode, IEnumerable<byte[]>> Start()
        {
            var (peer, swaps) = (Peer(votesTwice: true), ++started % 2 == 0);
            byte[] Swapped(byte[] line) =>
                Line(Regex.Replace(Encoding.UTF8.GetString(line), """("term":[0-9]+),("led":[0-9]+)""", "$2,$1"));
            return line => swaps ? peer(line).Select(Swapped) : peer(line);
        }

        var report = Drive(Terms, Start, Short);
        Assert.Equal("MOM4102", Assert.Single(report.Diagnostics).Code);
        Assert.InRange(report.Shown!.Run.Schedule.Moves.Count, 3, 6);
    }

    [Fact]
    public void Runs_that_check_nothing_are_undecided()
    {
        var report = Drive(Terms, () => _ => [Done()], Short);
        Assert.Equal((ExitCode.Undecided, 5), (report.Code, report.UndecidedRuns));
        Assert.Equal(["Stand", "Grant", "Win"], report.Unexercised);
    }

    [Fact]
    public void Messages_are_reordered_lost_and_duplicated()
    {
        var links = Received(DriveFaults.All & ~DriveFaults.Restarts, keepsOrder: false);
        Assert.Contains(links, numbers => !numbers.SequenceEqual(numbers.Order()));
        Assert.Contains(links, numbers => numbers.Distinct().Count() < numbers.Count);
        Assert.Contains(links, numbers => numbers.Max() > 10 && Enumerable.Range(1, 3).Except(numbers).Any());
    }

    [Fact]
    public void A_fault_that_is_left_out_does_not_happen() =>
        Assert.All(Received(DriveFaults.Losses, keepsOrder: false), numbers => Assert.Distinct(numbers));

    [Fact]
    public void Messages_that_keep_their_order_arrive_once_and_without_gaps() =>
        Assert.All(Received(DriveFaults.All & ~DriveFaults.Restarts, keepsOrder: true), numbers =>
            Assert.Equal(Enumerable.Range(1, numbers.Count), numbers)
        );

    [Fact]
    public void A_restart_breaks_only_the_ordered_links_of_its_node()
    {
        static Message Sent(string from, string to, int move) => new(new(from, to, move, 0), default, []);
        Message[] messages = [Sent("a", "b", 1), Sent("b", "c", 2), Sent("a", "c", 3), Sent("a", "b", 4)];
        var network = new Network(message => message.Id.Move < 4 ? Carriage.Fifo : null);
        Array.ForEach(messages, network.Add);
        network.Disconnect("b");
        Assert.Equal(messages[2..], network.Ready());
    }

    [Theory]
    [InlineData("N RESTART AT MOST 1;", 1)]
    [InlineData("N RESTART;", 3)]
    [InlineData("N CRASH;", 0)]
    public void Nodes_restart_with_their_directories_as_far_as_FAULTS_allows(string faults, int most)
    {
        var restarted = new List<(int Seed, string Node)>();
        IEnumerable<byte[]> Step(JsonNode line)
        {
            if (line["body"] is { } body && TypeOf(line) == "init")
            {
                var file = Path.Combine($"{body["dir"]}", "disk");
                Assert.Equal((bool)body["restart"]!, File.Exists(file));
                File.WriteAllText(file, "");
                if ((bool)body["restart"]!)
                    restarted.Add(((int)body["seed"]!, $"{body["node_id"]}"));
            }

            return [Done(",'state':{'idle':0}")];
        }

        var program = Counting.Replace("N RESTART AT MOST 1;", faults, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Ok, Drive(program, () => Step, Short).Code);
        Assert.Equal(most, restarted.Distinct().CountBy(r => r.Seed).Select(run => run.Value).DefaultIfEmpty().Max());
    }

    [Fact]
    public void Calls_have_arguments_of_their_types_and_rejected_ones_are_not_logged()
    {
        const string Program = """
            PROGRAM Calls
            ROLE Node N;
            TYPE Op;
            ENUM Colour { Red, Green }
            RECORD Tree { Op op; SEQ<Tree> below; }
            NODE Node IN N {
              VAR Int taken <- 0;
              INPUT put(Bool b, Int i, String s, Node n, Colour c, Tree t, SET<Op> ops, MAP<Int, OPTION<OPTION<Bool>>> m, (Int, Op) pair);
              INPUT refused();
              TRANSITION Put ON put(b, i, s, n, c, t, ops, m, pair) @@{ taken <- taken + 1; @@}
            }
            MODEL one { N = { a }; Op = { x, y }; }
            """;
        static Func<JsonNode, IEnumerable<byte[]>> Start()
        {
            var taken = 0;
            return line =>
                $"{line["body"]!["name"]}" switch
                {
                    "put" => [Done($",'state':{{'taken':{++taken}}}")],
                    "refused" => [Done(",'rejected':true")],
                    _ => [Done()],
                };
        }

        var report = Drive(Program, Start, Short with { Runs = 1, Moves = 300 });
        Assert.Equal((ExitCode.Ok, 0), (report.Code, report.Unexercised.Count));
        Assert.Contains(report.Shown!.Run.Schedule.Moves, move => move.Name == "refused");
        Assert.DoesNotContain("refused", Encoding.UTF8.GetString(report.Shown.Run.Log));
    }

    [Fact]
    public void Later_runs_favour_the_weights_that_reached_a_rare_transition()
    {
        var coverage = new Coverage(["Common", "Rare", "Never"]);
        var lucky = new Dice(0);
        coverage.Add(lucky, ["Never"]);
        Assert.DoesNotContain(lucky, Swarms());
        coverage.Add(new(1), ["Rare", "Never"]);
        Assert.InRange(Swarms().Count(swarm => swarm == lucky), 70, 130);

        List<Dice> Swarms() => [.. Enumerable.Range(0, 300).Select(seed => coverage.NextSwarm(new((ulong)seed)))];
    }

    /// <summary>For each run and link, the numbers that arrive. Each tick sends the next number to both other nodes.</summary>
    private static List<List<int>> Received(DriveFaults faults, bool keepsOrder)
    {
        var links = new List<List<int>>();
        Func<JsonNode, IEnumerable<byte[]>> Start()
        {
            var next = 0;
            var bySender = new Dictionary<string, List<int>>();
            return line =>
            {
                var (sender, me) = ($"{line["src"]}", $"{line["dest"]}");
                if (sender != "mommie")
                {
                    if (bySender.TryAdd(sender, []))
                        links.Add(bySender[sender]);
                    bySender[sender].Add((int)line["body"]!);
                }

                var peers = TypeOf(line) == "tick" && ++next > 0 ? "abc".Where(peer => peer != me[0]) : [];
                return
                [
                    .. peers.Select(peer => Line($"{{'dest':'{peer}','body':{next}}}")),
                    Done(",'state':{'idle':0}"),
                ];
            };
        }

        var report = Drive(Counting, Start, new() { Runs = 10, Faults = faults }, _ => keepsOrder);
        Assert.Equal(["message"], report.Unrecorded);
        Assert.NotEmpty(links);
        return links;
    }
}
