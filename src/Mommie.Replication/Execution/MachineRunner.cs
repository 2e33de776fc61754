using System.Collections.Concurrent;
using System.Globalization;
using System.Reflection;
using System.Security.Cryptography;
using Microsoft.Extensions.Logging;
using Mommie.Replication.Codecs;
using Mommie.Replication.Codecs.Shapes;
using Mommie.Replication.Messages;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Execution;

/// <summary>Runs the user's state machine in its service's format and version.</summary>
internal sealed class MachineRunner
{
    private readonly ICommandExecutor machine;
    private readonly string node;
    private readonly ILogger logger;
    private readonly CodecObserver observer;
    private readonly ConcurrentDictionary<StoredRoot, bool> lateRoots = new();
    private CodecContext context;
    private bool? isPlain;
    private CommandJournal? journal;

    /// <param name="create">Constructs the state machine, which may fill dictionaries.</param>
    /// <param name="format">The format in which the service starts.</param>
    /// <param name="node">The name of this replica.</param>
    /// <param name="logger">The log.</param>
    public MachineRunner(Func<ICommandExecutor> create, int format, string node, ILogger logger)
    {
        (this.node, this.logger) = (node, logger);
        observer = new(
            cost => ReplicationLog.Verifying(logger, node, cost),
            caution => ReplicationLog.Caution(logger, node, caution)
        );
        context = ContextOf(format, 1, ServiceFormat.Of(format).IsPortable ? StaticTable.Empty : null);
        using var scope = Enter();
        UnsupportedValueException? lost = null;
        context.Lost = Rules.IsAtomic ? refusal => lost ??= refusal : null;
        var seeded = observer.Seeded = [];
        machine = create();
        (context.Lost, observer.Seeded) = (null, null);
        Roots = observer.EndDeclarations(WarnOfLateRoot);
        journal = NewJournal();
        lost = DropLaterMembers() ?? lost;
        InitialLoss =
            lost is not null ? $"a value for {lost.LaterMember}"
            : Rules.IsAtomic && LatestVersion > 1 && DropsEntries([.. seeded.Values])
                ? "the entries of a PagedDictionary"
            : null;
    }

    /// <summary>Describes a part of the initial state that version 1 has not stored; null if there is none.</summary>
    public string? InitialLoss { get; }

    /// <summary>The types of the codecs that the state machine had once it was constructed.</summary>
    public IReadOnlyList<StoredRoot> Roots { get; }

    /// <summary>Whether the stored types are plain data without any exemption.</summary>
    public bool IsPlain =>
        isPlain ??= !Exempt.Contains(machine.Instance.GetType()) && ObjectionsBeyond(Exemptions.None) is [];

    /// <summary>Differs between any two builds of the application's stored types and state machine.</summary>
    public string Build =>
        Convert.ToHexStringLower(
            SHA256.HashData([
                .. Assemblies
                    .Select(one => one.ManifestModule.ModuleVersionId)
                    .Order()
                    .SelectMany(id => id.ToByteArray()),
            ])
        )[..16];

    private Exemptions Exempt => field ??= new(Assemblies);

    private IEnumerable<Assembly> Assemblies =>
        Roots
            .SelectMany(root => ApplicationTypes.Mentioned(root.Type))
            .Concat(ApplicationTypes.Bases(machine.Instance.GetType()))
            .Select(type => type.Assembly)
            .Append(Assembly.GetEntryAssembly())
            .OfType<Assembly>()
            .Distinct();

    /// <inheritdoc cref="ICommandExecutor.Instance"/>
    public object Instance => machine.Instance;

    public int Format => Rules.Number;

    public ServiceFormat Rules => context.Rules;

    public bool IsLegacy => context.IsLegacy;

    public int Version => context.Version;

    public int LatestVersion => machine.LatestVersion;

    /// <inheritdoc cref="CodecObserver.DivergenceAdvice"/>
    public string? DivergenceAdvice => observer.DivergenceAdvice;

    /// <summary>If it is set, it is told of a restore that has dropped data, in the cases in which that is not refused.</summary>
    public Action<string>? Shrunk { private get; set; }

    /// <summary>How many commands this process has applied.</summary>
    public long Applied { get; private set; }

    /// <inheritdoc cref="CommandJournal.Restored"/>
    public IReadOnlyList<Answer> JournalAnswers => journal?.Restored ?? [];

    /// <summary>Must enclose <see cref="Apply"/>, <see cref="Query"/> and <see cref="Commit"/>.</summary>
    public Scope Enter() => new(context);

    public Answer Apply(Call command)
    {
        Applied++;

        // An earlier call of the batch may have raised the version.
        using var scope = context.Enter();
        return journal is null ? machine.Apply(command) : journal.Apply(command);
    }

    public Answer Query(Call query) => machine.Query(query);

    /// <inheritdoc cref="CommandJournal.Commit"/>
    public string? Commit()
    {
        using var scope = context.Enter();
        return journal?.Commit();
    }

    /// <summary>The state machine's pages. In format 5, the table of static objects precedes them.</summary>
    public IReadOnlyList<Page> Snapshot() => WithTable(OwnSnapshot());

    /// <summary>
    /// A snapshot, or from format 4 on the journal if there is none. The protocols discard their logs after a snapshot, so one that cannot be
    /// taken would stop the service for good.
    /// </summary>
    public MachinePages Capture()
    {
        try
        {
            return new(Snapshot(), IsJournal: false);
        }
        catch (Exception e) when (context.IsVerifying)
        {
            using var scope = Enter();
            var isNew = !journal!.IsStandingIn;
            if (MachineFaults.Includes(e) || journal.Encode() is not { } pages)
            {
                throw;
            }

            if (isNew)
            {
                ReplicationLog.Journaling(logger, node, e.Message.TrimEnd('.'), e);
            }

            return new(WithTable(pages), IsJournal: true);
        }
    }

    public void Restore(MachinePages snapshot, int format, int version)
    {
        var table = ServiceFormat.Of(format).IsPortable
            ? StaticTable.Decode(snapshot.Pages.Count > 0 ? snapshot.Pages[0].Bytes : default)
            : null;
        Load(
            table is null ? snapshot : snapshot with { Pages = [.. snapshot.Pages.Skip(1)] },
            ContextOf(format, version, table)
        );
    }

    /// <summary>Switches to the next application version. If an attribute changes an encoding there, it re-encodes the state.</summary>
    /// <remarks>If it throws, the version stays.</remarks>
    public void RaiseVersion(int target)
    {
        RequireVersion(target);
        var next = ContextOf(Format, target, context.Table);
        if (Reencodes(target))
        {
            Migrate(next);
        }
        else
        {
            context = next;
            UseVersion();
        }
    }

    /// <summary>Whether the switch to an application version re-encodes the state, and so may be refused.</summary>
    public bool Reencodes(int version) => !IsLegacy && ApplicationVersions.Differ(Version, version);

    /// <exception cref="NotSupportedException">This build lacks the version.</exception>
    public void RequireVersion(int version)
    {
        if (version > machine.LatestVersion)
        {
            throw new NotSupportedException(
                $"the service runs version {version} of the state machine, and this replica implements only up to "
                    + $"{machine.LatestVersion}: install an application whose LatestVersion is at least {version}"
            );
        }
    }

    /// <summary>Re-encodes the state in a later format. If it throws, the format stays.</summary>
    /// <param name="target">The format.</param>
    /// <param name="table">For format 5, the static objects on which the members agree.</param>
    public void RaiseFormat(int target, StaticTable? table = null) =>
        Migrate(
            ContextOf(
                target,
                Version,
                ServiceFormat.Of(target).IsPortable ? context.Table ?? table ?? StaticTable.Empty : null
            )
        );

    /// <summary>Predicts what a step to a service format or application version would break or change.</summary>
    public Inspection Inspect(int format, int version)
    {
        using var scope = Enter();
        var inspector = new Inspector(context, ServiceFormat.Of(format), version);
        try
        {
            // This also makes the types of the state known.
            _ = inspector.To.Encoding > Format || Reencodes(version) ? machine.Snapshot() : null;
        }
        catch (Exception e) when (!MachineFaults.Includes(e))
        {
            inspector.Obstacles.Add($"the state has no snapshot to re-encode ({e.Message}): repair it first");
        }

        return inspector.Run();
    }

    /// <summary>Says which stored members are neither plain data nor exempt, and how to go on; null if there are none.</summary>
    public string? ObjectionsToTypes() =>
        IsPlain || Exempt.Contains(machine.Instance.GetType()) || ObjectionsBeyond(Exempt) is not [_, ..] objections
            ? null
            : $"{TypeDifferences.List([.. objections.Select(one => one.Text).Distinct()])}. {AdviceToExempt(objections.Select(one => one.Owner))}";

    /// <summary>The step by which a service that has stored some types opens. Null stands for the state machine.</summary>
    public string AdviceToExempt(IEnumerable<Type?> owners)
    {
        var self = Exemptions.NameFor(machine.Instance.GetType()) ?? machine.Instance.GetType();
        return $"If a service has already stored such values, leave the types as they are, and add {Exemptions.AttributeFor(owners.Select(owner => owner ?? self))}";
    }

    /// <summary>Describes the stored types. The first call must come before any command.</summary>
    public TypeDescription Describe() =>
        Describer.Describe(Roots, machine.Instance, IsPlain, LatestVersion) with
        {
            InitialDictionaries = observer.InitialDictionaries,
        };

    /// <inheritdoc cref="Inspector.ConstantsOf"/>
    public IReadOnlyDictionary<string, string> Constants()
    {
        using var scope = Enter();
        return Inspector.ConstantsOf(context);
    }

    /// <inheritdoc cref="Inspector.ConstantsInKeys"/>
    public List<string> ConstantsInKeys()
    {
        using var scope = Enter();
        return [.. Inspector.ConstantsInKeys(context).Distinct().Order(StringComparer.Ordinal)];
    }

    /// <inheritdoc cref="ICommandExecutor.TakeOutOfMemory"/>
    public OutOfMemoryException? TakeOutOfMemory() => machine.TakeOutOfMemory();

    /// <summary>Decodes every value of the dictionaries in a snapshot, and says why some cannot be. A restore decodes all else.</summary>
    public List<string> FindUnreadable()
    {
        var failures = new List<string>();
        try
        {
            using var scope = new Scope(context.ReadingAll(failures));
            machine.Snapshot();
        }
        catch (Exception e) when (!MachineFaults.Includes(e))
        {
            // A state without a snapshot is reported when the replica needs one.
        }

        return failures;
    }

    // A value that no snapshot has must not fail the next command. A replica that has restarted lacks it anyway.
    private UnsupportedValueException? DropLaterMembers()
    {
        using var scope = Enter();
        var lost = journal?.FindLostMember();
        if (lost is not null)
        {
            Restore(machine.Snapshot(), context.Restoring());
        }

        // The state may yet change without a command, by UseVersion or Restore.
        journal?.DropCheckpoint();
        return lost;
    }

    // Whether a dictionary is outside the snapshot, and Restore empties it, as it does one that a later version adds.
    private bool DropsEntries(List<Func<IReadOnlyList<Page>>> dictionaries)
    {
        if (dictionaries.Count == 0 || HeldObjects.ValueOf(machine.Snapshot) is not IReadOnlyList<Page> pages)
        {
            return false;
        }

        var outside = dictionaries.FindAll(snapshot => snapshot().Except(pages).Any());
        if (outside.Count > 0)
        {
            Restore(pages, context.Restoring());
        }

        return outside.Exists(snapshot => snapshot().Count == 0);
    }

    private List<PlainData.Objection> ObjectionsBeyond(Exemptions exempt)
    {
        try
        {
            return PlainData.ObjectionsTo(Roots, exempt);
        }
        catch (Exception e) when (!LocalFaults.Includes(e))
        {
            return [new(e.Message, null)];
        }
    }

    // It must not fail the command, since a replica of an earlier release would execute it.
    private void WarnOfLateRoot(StoredRoot root)
    {
        if (
            lateRoots.TryAdd(root, true)
            && ApplicationTypes.Mentioned(root.Type).Any(type => !ApplicationTypes.IsFramework(type))
        )
        {
            observer.Caution(
                $"{root.Title} has the type {TypeNames.Short(root.Type)}, which was not checked at the start: create one such dictionary in the state machine's constructor"
            );
        }
    }

    private IReadOnlyList<Page> OwnSnapshot()
    {
        using var scope = Enter();
        var pages = machine.Snapshot();
        journal?.Rebase(pages);
        return pages;
    }

    private IReadOnlyList<Page> WithTable(IReadOnlyList<Page> pages) =>
        context.Table is { } table ? [new(table.Encode()), .. pages] : pages;

    private void Load(MachinePages snapshot, CodecContext target, bool isSwitch = false)
    {
        RequireVersion(target.Version);
        Begin(target);
        using var scope = Enter();
        if (snapshot.IsJournal)
        {
            journal!.Restore(snapshot.Pages, pages => Restore(pages, context.Restoring()));
            return;
        }

        Restore(snapshot.Pages, context.Restoring());

        // The outcome of a switch is in the log, and format 5 checks it only under the attribute.
        if (!isSwitch || Rules.IsAtomic || Assemblies.Any(assembly => assembly.IsDefined(typeof(PlainDataAttribute))))
        {
            RequireRestored(snapshot.Pages);
        }

        if (context.IsVerifying)
        {
            journal!.Rebase(snapshot.Pages);
        }
    }

    // Otherwise the next snapshot would replace the only copy of what Restore has dropped. If all replicas restore, none diverges.
    private void RequireRestored(IReadOnlyList<Page> pages)
    {
        static long SizeOf(IReadOnlyList<Page> all) => all.Sum(page => (long)page.Bytes.Length);

        // A rescue's stand-in for the application has no types, and keeps no state.
        var isRequired = Rules.IsPortable && Roots.Count > 0 && IsPlain;
        if ((isRequired || Shrunk is not null) && SizeOf(machine.Snapshot()) is var kept && kept < SizeOf(pages))
        {
            var loss =
                $"Restore has kept {kept} of the snapshot's {SizeOf(pages)} bytes in application version {Version}: "
                + "let it restore every part that Snapshot has in that version";
            (isRequired ? throw new NotSupportedException(loss) : Shrunk!)(loss);
        }
    }

    // It goes through a snapshot, since replicas differ in what the old encoding does not store, depending on when they last restarted.
    private void Migrate(CodecContext target)
    {
        var (pages, old) = (OwnSnapshot(), context);

        // Nobody has asked for the step to format 6, so it trusts Restore no more than it must. The journal now holds no failed command.
        if ((target.Format, target.Version) == (old.Format, old.Version))
        {
            context = target;
            DropLaterMembers();
            return;
        }

        try
        {
            Restore(pages, target.MigratingFrom(old));
            Begin(target);
            var raised = OwnSnapshot();
            if (target.IsVerifying || target.Version != old.Version)
            {
                // Also shows that the new pages can be read, while the old ones are still at hand.
                Load(new(raised, IsJournal: false), target, isSwitch: true);
            }
        }
        catch
        {
            Load(new(pages, IsJournal: false), old, isSwitch: true);
            throw;
        }
    }

    // A journal is replayed in one context, so it never spans two encodings.
    private void Begin(CodecContext target)
    {
        context = target;
        using var scope = Enter();
        journal = NewJournal();
        UseVersion();
    }

    private void UseVersion()
    {
        using var scope = Enter();
        (journal is null ? (Action<int>)machine.UseVersion : journal.UseVersion)(Version);
    }

    private CodecContext ContextOf(int format, int version, StaticTable? table) =>
        new(format, member => ReplicationLog.Lossy(logger, node, format, member))
        {
            Version = version,
            Table = table,
            Observer = observer,
        };

    private CommandJournal? NewJournal() =>
        IsLegacy ? null
        : machine.Checked is { } state ? new(machine, state)
        : context.IsVerifying ? new(machine, null)
        : null;

    private void Restore(IReadOnlyList<Page> pages, CodecContext restoring)
    {
        using var scope = new Scope(restoring);
        machine.Restore(pages);
    }

    /// <summary>A codec context and, from format 2 on, the invariant culture: replicas must sort and format alike.</summary>
    internal readonly struct Scope : IDisposable
    {
        private readonly CodecContext.Scope codec;
        private readonly CultureInfo? culture;

        public Scope(CodecContext context)
        {
            codec = context.Enter();
            if (!context.IsLegacy && CultureInfo.CurrentCulture is { Name.Length: > 0 } current)
            {
                (culture, CultureInfo.CurrentCulture) = (current, CultureInfo.InvariantCulture);
            }
        }

        public void Dispose()
        {
            codec.Dispose();
            if (culture is not null)
            {
                CultureInfo.CurrentCulture = culture;
            }
        }
    }
}

/// <summary>The state machine's part of a service's snapshot.</summary>
/// <param name="Pages">Its own snapshot, or a <see cref="CommandJournal"/>.</param>
/// <param name="IsJournal">Which of the two.</param>
internal readonly record struct MachinePages(IReadOnlyList<Page> Pages, bool IsJournal);
