using System.Globalization;
using Mommie.Api;
using Mommie.Cli.Rendering;

namespace Mommie.Cli.Exploring;

/// <summary>Carries out the page's requests, one at a time. All tabs share one run.</summary>
internal sealed class PageSession(Session session, WatchedRun run)
{
    private readonly Lock turn = new();
    private (int Revision, StepMenu Steps)? menu;

    private StepMenu Menu
    {
        get
        {
            if (menu is not { } listed || listed.Revision != run.Revision)
                menu = listed = (run.Revision, new StepMenu(run.Current));
            return listed.Steps;
        }
    }

    /// <summary>Serves the page until Ctrl-C.</summary>
    internal ExitCode Serve(IRenderer renderer)
    {
        var terminal = session.Terminal;
        using (var server = new PageServer(Answer, session.ReportFailure))
        {
            var output = renderer.ForPeople ? terminal.Output : terminal.Error;
            output.WriteLine($"Exploring MODEL {run.Current.Model} at {server.Start()}");
            output.WriteLine("Press Ctrl-C to stop.");
            output.Flush();
            terminal.Interrupted.WaitHandle.WaitOne();
        }

        // The interrupt ends every computation, but a SCENARIO that is being written must be finished.
        lock (turn)
            return ExitCode.Ok;
    }

    private PageUpdate Answer(PageRequest request)
    {
        lock (turn)
        {
            Refresh();
            var reply = Act(request);
            return new(run.Revision, session.Compute(() => Parts(request, reply)));
        }
    }

    private void Refresh() =>
        session.Compute(() =>
        {
            run.Refresh();
            return run.Revision;
        });

    // Null if the page only asks what has changed.
    private ExplorationReply? Act(PageRequest request)
    {
        var argument = request.Argument.Trim();
        switch (request.Action)
        {
            case "poll" or "filter":
                return null;
            case "why":
                return session.Compute(() => run.Current.Why(argument));
            case "eval":
                return session.Compute(() => Evaluate(argument, request.Revision == run.Revision ? request.Step : -1));
            // After a reload or a click in another tab, the same id means another step.
            case var _ when request.Revision != run.Revision:
                return Replies.Refused("the run changed before this click arrived", "Choose again.");
            case "save":
                var saved = ScenarioSaving.Save(session, run, argument);
                Refresh();
                return saved;
            case "counterexample":
                return session.Compute(() => Counterexamples.Load(run, session.Terminal.Interrupted));
            default:
                return session.Compute(() => Move(request.Action, argument));
        }
    }

    private ExplorationReply Evaluate(string expression, int chosen)
    {
        var last = run.Current.Length;
        var step = chosen < 0 || chosen > last ? last : chosen;
        var reply = run.Current.EvaluateAfter(step, expression);
        var when =
            step == last ? ""
            : step == 0 ? " at the start"
            : $" after step {step}";
        return reply.Lines is [var value] ? Replies.Done($"{expression} = {value}{when}") : reply;
    }

    private ExplorationReply Move(string action, string argument)
    {
        switch (action)
        {
            case "take" when Menu.Find(argument) is { } step:
                return Apply(run.Current, run.Adopt, current => current.Take(step));
            case "back":
                return Apply(run.Current, run.Adopt, current => GoBack(current, current.Length - 1));
            case "return" when int.TryParse(argument, CultureInfo.InvariantCulture, out var step):
                return Apply(run.Current.Copy(), run.Replace, copy => GoBack(copy, step));
            case "start" when argument.Length > 0:
                return Apply(run.Current.Copy(), run.Replace, copy => copy.Start(argument));
            case "restore" when run.HasReplaced:
                return run.Restore() is [_, ..] problems ? Replies.Refused(problems) : Replies.Done();
            default:
                return Replies.Refused($"the page does not offer '{action} {argument}'", "Reload the page.");
        }
    }

    private static ExplorationReply GoBack(Exploration exploration, int step) =>
        exploration.GoBackTo(step)
            ? Replies.Done()
            : Replies.Refused("the run has no such earlier step", "Choose one in the diagram.");

    private static ExplorationReply Apply(
        Exploration exploration,
        Action<Exploration> accept,
        Func<Exploration, ExplorationReply> change
    )
    {
        var reply = change(exploration);
        if (reply.Diagnostics.Count > 0)
            return reply;
        accept(exploration);
        return Replies.Done();
    }

    private Dictionary<string, string> Parts(PageRequest request, ExplorationReply? reply)
    {
        var isStale = request.Revision != run.Revision;
        var parts = isStale ? ExploreParts.Of(run) : [];
        if (isStale || request.Action == "filter")
            parts["offers"] = StepButtons.Of(Menu.Matching(request.Filter), request.Filter, Menu.Problems);
        // An answer about an earlier state would mislead, so a change of the run clears it.
        if (isStale || reply is not null)
            parts["reply"] = ExploreParts.Reply(reply ?? Replies.Done(), request.Action == "why" ? "reason" : "answer");
        return parts;
    }
}
