using System.Text;
using System.Text.Json.Nodes;
using Mommie.Api;
using Mommie.Cluster.Driving;
using Xunit;

namespace Mommie.Cli.Tests.Driving;

/// <summary>A node in this process: a function from a line of input to the lines of its step.</summary>
internal sealed class FakeNode(Func<JsonNode, IEnumerable<byte[]>> step) : INodeChannel
{
    private Queue<byte[]> output = [];

    internal static string Terms { get; } = File.ReadAllText(Repository.PathOf("samples/Election/Terms.mommie"));

    public IReadOnlyList<string> LastErrors => [];

    /// <summary>A line of output, written with single quotes.</summary>
    internal static byte[] Line(string json) => Encoding.UTF8.GetBytes(json.Replace('\'', '"'));

    internal static byte[] Done(string fields = "") => Line($"{{'dest':'mommie','body':{{'type':'done'{fields}}}}}");

    internal static string? TypeOf(JsonNode line) => (line["body"] as JsonObject)?["type"]?.ToString();

    /// <summary>A peer of Terms.mommie. It can be given the bug of voting twice in a term.</summary>
    internal static Func<JsonNode, IEnumerable<byte[]>> Peer(bool votesTwice = false)
    {
        var (term, led) = (0L, 0L);
        return Step;

        IEnumerable<byte[]> Step(JsonNode line)
        {
            var theirs = long.TryParse((line["body"] as JsonObject)?["term"]?.ToString(), out var given) ? given : -1;
            switch (TypeOf(line))
            {
                case "timeout":
                    term++;
                    foreach (var peer in Enumerable.Range(1, 3).Select(i => $"p{i}").Except([$"{line["dest"]}"]))
                        yield return Line($"{{'dest':'{peer}','body':{{'type':'Ask','term':{term}}}}}");
                    break;
                case "Ask" when theirs > term || (votesTwice && theirs == term):
                    term = theirs;
                    yield return Line(
                        $"{{'dest':'{line["src"]}','body':{{'type':'yes','term':{term}}},'statement':{{'record':'Vote','value':{{'term':{term}}}}}}}"
                    );
                    break;
                case "yes" when theirs == term:
                    led = term;
                    break;
            }

            yield return Done($",'state':{{'term':{term},'led':{led}}},'timers':['patience']");
        }
    }

    /// <summary>Drives nodes that <paramref name="start"/> makes, one for each process.</summary>
    internal static DriveReport Drive(
        string program,
        Func<Func<JsonNode, IEnumerable<byte[]>>> start,
        DriveOptions options,
        Func<Message, bool>? keepsOrder = null,
        LogMap? map = null
    )
    {
        var source = new SourceText("P.mommie", program);
        var model = Model(program);
        var subject = new Subject(model, null, new(model, map), keepsOrder ?? (_ => false), () =>
            new FakeNode(start())
        );
        return new Driver(source, subject, options, _ => { }, TestContext.Current.CancellationToken).Run();
    }

    internal static DrivenModel Model(string program)
    {
        var (model, problems) = DrivenModel.Read(new("P.mommie", program), null, null);
        Assert.True(model is not null, string.Join('\n', problems.Select(d => d.Message)));
        return model;
    }

    public void Send(ReadOnlySpan<byte> line) =>
        output = new(step(JsonNode.Parse(line, documentOptions: new() { MaxDepth = 128 })!));

    public byte[] ReadLine() =>
        output.TryDequeue(out var line) ? line : throw new NodeException(Misbehaviour.Exit, "exited", "");

    public void ExpectIdle() { }

    public void Dispose() { }
}
