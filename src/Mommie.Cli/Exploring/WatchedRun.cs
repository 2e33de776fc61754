using Mommie.Api;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Exploring;

/// <summary>An exploration that follows the edits of its program and of the files that it imports.</summary>
internal sealed class WatchedRun(SourceText source, Exploration opened)
{
    private const int MostReplaced = 20;

    // The run as the user last left it. Every reload replays this one, so the steps that an edit drops come back when it is undone.
    private Exploration intended = opened;

    // Runs that one click has replaced, the latest last, each with the text that it is a run of.
    private readonly List<(Exploration Run, SourceText Source)> replaced = [];

    // The texts that were last read, whether they had errors or not, or why they could not be read.
    private string seen = source.WholeText;

    /// <summary>The run, in the last version of the program that had no errors.</summary>
    internal Exploration Current { get; private set; } = opened;

    /// <summary>That version.</summary>
    internal SourceText Source { get; private set; } = source;

    /// <summary>The files as they were last read, for the snippets of <see cref="Problems"/>.</summary>
    internal Files Files { get; private set; } = new(Stream.Null);

    /// <summary>What is wrong with the program on disk.</summary>
    internal IReadOnlyList<Diagnostic> Problems { get; private set; } = [];

    /// <summary>What the last reload did to the run; empty once the user has moved on.</summary>
    internal IReadOnlyList<string> Notice { get; private set; } = [];

    /// <summary>Rises whenever the run or the program changes.</summary>
    internal int Revision { get; private set; }

    /// <summary>Whether there is a run to <see cref="Restore"/>.</summary>
    internal bool HasReplaced => replaced.Count > 0;

    /// <summary>Continues with another run, and keeps the present one if it has steps.</summary>
    internal void Replace(Exploration run)
    {
        Keep(replaced.Count);
        Adopt(run);
    }

    /// <summary>Returns to the latest replaced run. The present one becomes the oldest, so that repeating this visits them all.</summary>
    internal IReadOnlyList<Diagnostic> Restore()
    {
        var (run, text) = replaced[^1];
        var (restored, problems) = text == Source ? (run, []) : run.Reopen(Source);
        if (restored is null)
            return problems;
        replaced.RemoveAt(replaced.Count - 1);
        Keep(0);
        Adopt(restored);
        if (restored != run)
            Notice = Describe(run.Taken, restored);
        return [];
    }

    /// <summary>Records that the user has changed the run.</summary>
    internal void Adopt(Exploration run)
    {
        intended = Current = run;
        Notice = [];
        Revision++;
    }

    /// <summary>Reloads the program if its text has changed. Texts are compared, since timestamps miss quick edits.</summary>
    internal void Refresh()
    {
        // Files remembers what it has read.
        var files = new Files(Stream.Null);
        try
        {
            var read = files.ReadProgram(Source.Path);
            if (IsNew(read.WholeText))
                Reload(read, files);
        }
        catch (InputException unreadable)
        {
            if (IsNew($"\0{unreadable.Diagnostics[0].Message}"))
                Problems = unreadable.Diagnostics;
        }
    }

    private void Keep(int place)
    {
        if (Current.Length > 0)
            replaced.Insert(place, (Current, Source));
        if (replaced.Count > MostReplaced)
            replaced.RemoveAt(0);
    }

    private bool IsNew(string found)
    {
        if (found == seen)
            return false;
        seen = found;
        Notice = [];
        Revision++;
        return true;
    }

    private void Reload(SourceText read, Files files)
    {
        var (reopened, problems) = intended.Reopen(read);
        Files = files;
        Problems = problems;
        if (reopened is null)
            return;
        Current = reopened;
        Source = read;
        Notice = Describe(intended.Taken, reopened);
    }

    private static string[] Describe(IReadOnlyList<string> wanted, Exploration reopened)
    {
        var kept = reopened.Taken.Count;
        if (kept == wanted.Count)
            return ["Reloaded the program. The whole run still fits."];
        var label = wanted[kept];
        return
        [
            $"Reloaded the program. The run stops before step {kept + 1} of {wanted.Count}, {label}, which no longer fits.",
            .. reopened.Disabled().Lines.Contains(label) ? reopened.Why(label).Lines : [],
        ];
    }
}
