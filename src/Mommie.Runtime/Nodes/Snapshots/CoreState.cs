using System.ComponentModel;
using Mommie.Runtime.Nodes.Deadlines;
using Mommie.Runtime.Nodes.Matching;
using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Nodes.Snapshots;

/// <summary>The parts of a node's state that only generated code knows how to write. Its constructor declares them.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class CoreState
{
    private readonly NodeCore core;

    internal CoreState(NodeCore core) => (this.core, Outputs) = (core, new(core));

    internal CallReaders Outputs { get; }

    internal List<VariablePart> Variables { get; } = [];

    internal List<TransitionPart> Transitions { get; } = [];

    internal List<Func<Match>> Starters { get; } = [];

    internal ApplicationPart Application { get; private set; } = ApplicationPart.Stateless;

    /// <summary>Null unless the node's role may RESTART.</summary>
    internal RestartClause? Restarts { get; private set; }

    /// <summary>Whether a bound on restarts applies to the node, so that it must not take the step.</summary>
    internal bool IsExempt { get; private set; }

    /// <summary>Gives a node with hand-written bodies its application, if the program has no EXTERN to pass it by.</summary>
    /// <param name="core">The node, not started.</param>
    /// <param name="application">The application; it is used only if it implements <see cref="ISnapshotable"/>.</param>
    public static void Attach(NodeCore core, object? application)
    {
        ArgumentNullException.ThrowIfNull(core);
        core.DeclaredState.SetHandWritten(application as ISnapshotable);
    }

    /// <summary>Declares that the node may take the restart step.</summary>
    /// <param name="stable">The names of its STABLE variables.</param>
    /// <param name="ghosts">Those of the ghost variables that it keeps in a simulation.</param>
    public void AllowRestarts(IReadOnlyList<string> stable, IReadOnlyList<string> ghosts) =>
        Restarts = new(stable, ghosts);

    /// <summary>Declares that the members of a role are excepted from <see cref="AllowRestarts"/>.</summary>
    /// <param name="set">The name of the role's set.</param>
    public void ExemptFromRestarts(string set) => IsExempt |= core.Setting.SetOf(set).Contains(core.Me);

    /// <summary>Declares a variable.</summary>
    /// <typeparam name="T">Its type.</typeparam>
    /// <param name="name">Its name in the program.</param>
    /// <param name="format">How its values are written.</param>
    /// <param name="read">Reads it.</param>
    /// <param name="assign">Assigns it.</param>
    public void AddVariable<T>(string name, Format<T> format, Func<T> read, Action<T> assign)
        where T : notnull => Variables.Add(new VariablePart<T>(name, format, read, assign));

    /// <summary>Declares a DEADLINE.</summary>
    /// <param name="deadline">The deadline.</param>
    public void AddDeadline(DeadlineVariable deadline)
    {
        ArgumentNullException.ThrowIfNull(deadline);
        Variables.Add(new DeadlinePart(deadline));
    }

    /// <summary>Declares a transition.</summary>
    /// <typeparam name="TInstance">The type of its instances.</typeparam>
    /// <param name="transition">The transition.</param>
    /// <param name="format">How its instances are written.</param>
    public void AddTransition<TInstance>(Transition<TInstance> transition, Format<TInstance> format)
        where TInstance : notnull => Transitions.Add(new TransitionPart<TInstance>(transition, format));

    /// <summary>Declares an OUTPUT.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="arguments">How its arguments are written.</param>
    public void AddOutput(string name, params ArgumentReader[] arguments) => Outputs.Add(name, arguments);

    /// <summary>Declares the match of a transition that needs no statement and no call.</summary>
    /// <param name="create">Creates the match.</param>
    public void AddStarter(Func<Match> create) => Starters.Add(create);

    /// <summary>Declares that the node changes its application, which the program can read and restore.</summary>
    /// <typeparam name="TExterns">The EXTERN functions.</typeparam>
    /// <typeparam name="T">The type of the application's state.</typeparam>
    /// <param name="externs">The application.</param>
    /// <param name="format">How its state is written.</param>
    /// <param name="read">The READS function.</param>
    /// <param name="restore">The RESTORES function.</param>
    public void SetApplication<TExterns, T>(
        TExterns externs,
        Format<T> format,
        Func<TExterns, T> read,
        Action<TExterns, T> restore
    )
        where T : notnull
    {
        var application = Untraced(externs);
        var pair = new VariablePart<T>("", format, () => read(application), state => restore(application, state));
        Application = new(application, pair, Obstacle: null);
    }

    /// <summary>Declares that the node changes its application, and that the program has no READS and RESTORES pair.</summary>
    /// <typeparam name="TExterns">The EXTERN functions.</typeparam>
    /// <param name="externs">The application.</param>
    public void SetApplication<TExterns>(TExterns externs)
    {
        const string Obstacle =
            "the state of its application cannot be saved: give the program an EXTERN READS and an EXTERN RESTORES "
            + $"function for it, or let the application implement {nameof(ISnapshotable)}";
        var application = Untraced(externs);
        Application = new(application, Pair: null, application is ISnapshotable or StandIn ? null : Obstacle);
    }

    /// <summary>Declares that the node has hand-written bodies, whose state the program does not describe.</summary>
    /// <remarks>It follows <c>SetApplication</c>, so that a snapshot saved with generated bodies still loads.</remarks>
    /// <typeparam name="TExterns">The EXTERN functions.</typeparam>
    /// <param name="externs">The application; null if the program has no EXTERN.</param>
    public void SetHandWritten<TExterns>(TExterns externs)
    {
        const string Obstacle =
            "its hand-written bodies may have state that the program does not describe: give the node an "
            + $"application that implements {nameof(ISnapshotable)}, and save that state there";
        var application = Untraced(externs);
        Application = new(application, Application.Pair, application is ISnapshotable ? null : Obstacle)
        {
            IsUnchangedByProgram = Application.Application is null,
        };
    }

    // A snapshot is no step of the program, so its calls stay out of traces.
    private static TExterns Untraced<TExterns>(TExterns externs) =>
        externs is TracedExterns<TExterns> traced ? traced.Application : externs;
}
