using System.Reflection;
using System.Runtime.Loader;
using System.Text;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Mommie.Replication;
using Mommie.Replication.Codecs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Xunit;
using CallAnswer = Mommie.Replication.Messages.Answer;

namespace KeyValueStore.Tests;

/// <summary>
/// Restoring commutes with <c>Apply</c>: a replica that restarts has the pages and answers of one that never does. Each life of a
/// replica loads the generated assembly anew, and so has fresh statics.
/// </summary>
public sealed class RestoreCommutesTests
{
    private const int MachinesPerSeed = 50;
    private const int Commands = 14;
    private const int Restarts = 3;
    private const string Accepted = "accepted";
    private const string Refused = "refused";

    private static readonly Lazy<MetadataReference[]> References = new(() =>
        [
            .. Directory
                .GetFiles(Path.GetDirectoryName(typeof(object).Assembly.Location)!, "System.*.dll")
                .Concat([typeof(Codec).Assembly.Location, typeof(Mommie.Runtime.Wire.Page).Assembly.Location])
                .Select(path => MetadataReference.CreateFromFile(path)),
        ]
    );

    [Fact]
    public void A_restored_replica_behaves_as_one_that_never_stopped()
    {
        var (first, count) = TestTier.Seeds ?? (1, TestTier.Size(1, 40));
        var all = Enumerable.Range(first, count).SelectMany(seed => Run(seed, ServiceFormat.Latest)).ToList();
        var faults = all.Where(trial => trial.Outcome is not (Accepted or Refused)).ToList();
        Assert.True(faults.Count == 0, string.Join('\n', faults));
        var accepted = all.Count(trial => trial.Outcome == Accepted);
        TestContext.Current.TestOutputHelper?.WriteLine($"{accepted} of {all.Count} machines are accepted");
        Assert.InRange(accepted, all.Count * 9 / 10, all.Count);
        Assert.All(
            all.Where(trial => trial.Outcome == Refused),
            trial => Assert.Contains(TypeTemplate.Unstorable, template => trial.Features.Contains(template.Feature))
        );
    }

    [Fact]
    public void The_same_trials_find_the_losses_of_format_3()
    {
        TestTier.SkipUnlessLong("it compiles 300 machines");
        var faults = Enumerable
            .Range(1, 6)
            .SelectMany(seed => Run(seed, ServiceFormat.Exact))
            .Where(t => t.Outcome is not (Accepted or Refused))
            .ToList();
        TestContext.Current.TestOutputHelper?.WriteLine(string.Join('\n', faults));
        Assert.All(
            ["static initial state", "collection expression", "file type", "overriding collection"],
            feature => Assert.Contains(faults, trial => trial.Features.Contains(feature))
        );
    }

    private static IEnumerable<Trial> Run(int seed, int format)
    {
        var (source, features) = new RandomMachines(seed).Generate(MachinesPerSeed);
        var image = Compile($"RandomMachines{seed}", source);
        var lives = Enumerable
            .Range(0, Restarts + 3)
            .Select(_ => new AssemblyLoadContext(null).LoadFromStream(new MemoryStream(image)))
            .ToList();
        var random = new Random(seed);
        for (var i = 0; i < MachinesPerSeed; i++)
        {
            var machines = lives.ConvertAll(life => Constructor(life, $"M{i}.Machine"));
            string outcome;
            try
            {
                outcome = Compare(machines, format, new(random.Next()));
            }
            catch (Exception e)
            {
                outcome = $"{e.GetType().Name}: {e.Message}";
            }

            yield return new(seed, i, features[i], outcome);
        }
    }

    // The first machine also runs without the library, which shows values that both replicas lose alike.
    private static string Compare(List<Func<IStateMachine<int, string>>> lives, int format, Random random)
    {
        var (bare, log) = (lives[0](), new TestLog());
        var (steady, restarted) = (DirectReplica.Of(lives[1], log, format), DirectReplica.Of(lives[2], log, format));
        var restarts = Enumerable.Range(0, Restarts).Select(_ => random.Next(Commands)).ToHashSet();
        var (life, outcome) = (3, Accepted);
        for (var step = 0; step < Commands; step++)
        {
            if (restarts.Contains(step))
            {
                var snapshot = restarted.Snapshot();
                restarted = DirectReplica.Of(lives[life++], log, format);
                restarted.Restore(snapshot);
            }

            var command = random.Next(1000);
            var answer = Send(steady, command);
            outcome = answer.Status == AnswerStatus.Ok ? outcome : Refused;
            var fault =
                Text(answer) != Text(Send(restarted, command)) ? "the answers differ"
                : !steady.Snapshot().Equals(restarted.Snapshot()) ? "the pages differ"
                : outcome == Accepted && Codec.Json<string>().Decode(answer.Payload.Span) != bare.Apply(command)
                    ? "a value has changed"
                : null;
            if (fault is not null)
            {
                return $"{fault} at command {step}";
            }
        }

        return outcome;
    }

    private static CallAnswer Send(ReplicatedState replica, int command) =>
        DirectReplica.Execute(
            replica,
            "c1",
            new Call(DirectReplica.KindOfCommands(replica), Codec.Json<int>().Encode(command))
        )[0];

    private static string Text(CallAnswer answer) => Encoding.UTF8.GetString(answer.Payload.Span);

    private static Func<IStateMachine<int, string>> Constructor(Assembly assembly, string name) =>
        () => (IStateMachine<int, string>)Activator.CreateInstance(assembly.GetType(name)!)!;

    private static byte[] Compile(string name, string source)
    {
        var compilation = CSharpCompilation.Create(
            name,
            [CSharpSyntaxTree.ParseText(source, path: $"{name}.cs")],
            References.Value,
            new(OutputKind.DynamicallyLinkedLibrary)
        );
        using var image = new MemoryStream();
        Assert.Empty(compilation.Emit(image).Diagnostics.Where(d => d.Severity == DiagnosticSeverity.Error));
        return image.ToArray();
    }

    private sealed record Trial(int Seed, int Machine, string[] Features, string Outcome)
    {
        public override string ToString() => $"seed {Seed}, M{Machine} ({string.Join(", ", Features)}): {Outcome}";
    }
}
