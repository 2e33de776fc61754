using System.Collections.Concurrent;
using System.Reflection;
using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.Codecs;

/// <summary>What a replica or client learns from its codecs: the types that they encode, and messages to log once each.</summary>
/// <param name="logCost">Takes the description of a member that is not plain.</param>
/// <param name="logCaution">Takes a warning, with its fix.</param>
internal sealed class CodecObserver(Action<string> logCost, Action<string> logCaution)
{
    // Some messages quote a caller, who must fill neither the log nor the heap.
    private const int MaxMessages = 1_000;

    private const int MaxAdvisedFields = 5;

    private readonly HashSet<string> logged = [];
    private readonly ConcurrentDictionary<FieldInfo, int> writtenFields = new();
    private readonly ConcurrentDictionary<(Type Type, Usage Usage), bool> roots = new();
    private readonly List<StoredRoot> declared = [];
    private readonly HashSet<object> initialDictionaries = new(ReferenceEqualityComparer.Instance);
    private Action<StoredRoot>? noteLate;

    /// <summary>How many dictionaries the snapshot of the new state machine had.</summary>
    public int InitialDictionaries => initialDictionaries.Count;

    /// <summary>While a state machine is constructed, the dictionaries that it fills, and how to get their pages.</summary>
    public Dictionary<object, Func<IReadOnlyList<Runtime.Wire.Page>>>? Seeded { get; set; }

    /// <summary>The types of the commands, results, states, keys and values seen so far.</summary>
    public IEnumerable<(Type Type, Usage Usage)> Roots => roots.Keys;

    /// <summary>What a diverged replica says about the static fields whose names it has written; null if there are none.</summary>
    /// <remarks>Only two builds side by side show which field is new. The one that was first written last is the likeliest.</remarks>
    public string? DivergenceAdvice =>
        writtenFields.IsEmpty
            ? null
            : Cautions.NewField([
                .. writtenFields
                    .OrderByDescending(written => written.Value)
                    .Take(MaxAdvisedFields)
                    .Select(written => StaticObjects.NameOf(StoredMember.OfStatic(written.Key))),
            ]);

    /// <summary>Notes that the bytes of a value now depend on the name of the field that holds an object.</summary>
    public void WroteNameOf(HeldObject? held)
    {
        if (held?.Field is { IsStatic: true } field && !writtenFields.ContainsKey(field))
        {
            writtenFields.TryAdd(field, writtenFields.Count);
        }
    }

    /// <summary>Notes the type of a codec, in any format. Each dictionary counts, even if another has the same types.</summary>
    public void Declare(StoredRoot root)
    {
        var isDictionary = root.Usage is Usage.Key or Usage.Value;
        if (noteLate is null && (isDictionary || !declared.Contains(root)))
        {
            declared.Add(root);
        }
        else if (isDictionary && !root.HasOwnCodec && !declared.Contains(root))
        {
            noteLate?.Invoke(root);
        }
    }

    /// <summary>Notes that a dictionary is part of a snapshot.</summary>
    public void NoteSnapshot(object dictionary)
    {
        if (noteLate is null)
        {
            initialDictionaries.Add(dictionary);
        }
    }

    /// <summary>Ends the state machine's construction, and returns what it has declared.</summary>
    /// <param name="late">Takes the types of later dictionaries, if they are not among those.</param>
    public IReadOnlyList<StoredRoot> EndDeclarations(Action<StoredRoot> late)
    {
        noteLate = late;
        return declared;
    }

    /// <summary>Returns whether the root is new.</summary>
    public bool AddRoot(Type type, Usage usage) => roots.TryAdd((type, usage), true);

    public void Cost(string message) => LogOnce(logCost, message);

    public void Caution(string message) => LogOnce(logCaution, message);

    private void LogOnce(Action<string> log, string message)
    {
        lock (logged)
        {
            if (logged.Count < MaxMessages && logged.Add(message))
            {
                log(Cautions.Corrected(message));
            }
        }
    }
}
