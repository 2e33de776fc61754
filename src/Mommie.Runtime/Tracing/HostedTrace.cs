namespace Mommie.Runtime.Nodes;

/// <summary>
/// The trace of one generated node of a cluster, told as it happens: the line of a firing comes before its effects. <c>mommie replay</c>
/// merges it with those of the other nodes.
/// </summary>
/// <param name="program">The program.</param>
/// <param name="setting">The principals and constants.</param>
/// <param name="me">The node.</param>
/// <param name="epoch">Names the run: the same at all its nodes.</param>
/// <param name="write">Takes each line, without its end.</param>
public sealed class HostedTrace(
    NodeProgram program,
    NodeSetting setting,
    Principal me,
    string epoch,
    Action<string> write
) : TraceWitness(new(TraceNames.Text))
{
    private readonly List<ExternCall> answers = [];

    // What comes before INIT has to wait for the first line.
    private List<string>? early = [];

    /// <summary>Takes an answer of the application: for <see cref="NodeSetting.Answered"/>.</summary>
    /// <param name="call">The call with its answer.</param>
    public void Answered(ExternCall call) => answers.Add(call);

    private protected override void Begin(IReadOnlyList<(Principal Node, string Name, object Value)> variables)
    {
        // No program has a MODEL of this name: its hash would be another.
        var model = "run_" + string.Concat(program.Hash.Take(6));
        var run = new NodeRun(program.Name, "", "", model, []) { Setting = program.Model(model, setting) };
        var cluster = new TracedCluster(
            program.Hash,
            epoch,
            [.. program.Roles.Select(r => (r.Name, setting.Members[r.Set]))],
            Distinct()
        );
        write(Lines.Header(run, variables, [me], cluster));
        early?.ForEach(write);
        early = null;
    }

    private protected override IReadOnlyList<ExternCall> TakeAnswers()
    {
        var taken = Distinct();
        answers.Clear();
        return taken;
    }

    private protected override void Write(string step)
    {
        if (early is null)
        {
            write(step);
        }
        else
        {
            early.Add(step);
        }
    }

    private List<ExternCall> Distinct() => [.. answers.DistinctBy(a => (a.ToString(), a.Result))];
}

/// <summary>What the first line of a trace says of the cluster that its node belongs to.</summary>
/// <param name="ProgramHash">As <see cref="NodeProgram.Hash"/>.</param>
/// <param name="Epoch">Names the run.</param>
/// <param name="Roles">Who runs a NODE.</param>
/// <param name="Answers">What the application answered for the initial values.</param>
internal sealed record TracedCluster(
    string ProgramHash,
    string Epoch,
    IReadOnlyList<(string Name, IReadOnlyList<Principal> Members)> Roles,
    IReadOnlyList<ExternCall> Answers
);
