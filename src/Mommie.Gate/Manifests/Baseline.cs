using Mommie.Api;
using Mommie.Tooling.Input;

namespace Mommie.Gate;

/// <summary>How much of a manifest's entry was recorded for the program as it is now.</summary>
/// <param name="disk">Reads the committed TLA+.</param>
/// <param name="manifest">The manifest on disk, if any.</param>
/// <param name="entry">The program's entry in it, if any.</param>
/// <param name="source">The program.</param>
/// <param name="cancel">Ends the generation of TLA+.</param>
internal sealed class Baseline(
    Files disk,
    Manifest? manifest,
    ProgramEntry? entry,
    SourceText source,
    CancellationToken cancel
)
{
    /// <summary>The program's entry, if any.</summary>
    internal ProgramEntry? Entry => entry;

    /// <summary>The program.</summary>
    internal SourceText Source => source;

    /// <summary>What the program declares now.</summary>
    internal Inventory Now { get; } = Inventory.Of(source);

    /// <summary>The TLA+ of the program without its comments and layout.</summary>
    internal EmitReport CanonicalTla => field ??= Work.Until(cancel, () => TlaEmitter.EmitCanonical(source));

    /// <summary>The TLA+ of the program as it is written.</summary>
    internal EmitReport Tla => field ??= Work.Until(cancel, () => TlaEmitter.Emit(source, []));

    /// <summary>Whether the program's gaps count as stated, because it was recorded before they had to be and has not changed.</summary>
    internal bool InheritsGaps =>
        entry is not null
        && (
            entry.IsBeforeVersion4
                ? entry.Models.Select(m => m.Name).ToHashSet().SetEquals(Now.Models.Select(m => m.Name))
                    && (HidesEdits || ChangedTla.Count == 0)
                : entry.Inherited == Now.Hash
        );

    /// <summary>Whether an edit cannot be told from a change of the tool, since an earlier release generated other TLA+.</summary>
    internal bool HidesEdits => entry is { IsBeforeVersion4: true } && manifest!.Semantics < Manifest.Present;

    // Before version 4, only the TLA+ says which text an entry was recorded for.
    private IReadOnlyList<string> ChangedTla =>
        field ??= entry!.Hashes.Count > 0 ? [.. WithOtherHashes(entry)] : [.. WithOtherText(entry)];

    /// <summary>The MODEL as it is now, or null if the program no longer declares it.</summary>
    internal ModelInventory? Model(string name) => Now.Models.FirstOrDefault(m => m.Name == name);

    /// <summary>Whether the verdict is known to be that of the present text. An entry for walks is written by hand, at first without a hash.</summary>
    internal bool IsCurrent(ModelEntry model) =>
        entry is { IsBeforeVersion4: true }
            ? entry.Modules.Any() && ChangedTla.All(file => IsOfAnotherModel(file, model.Name))
            : model is { Walks: not null, Hash: null } || (model.Hash is { } hash && hash == Model(model.Name)?.Hash);

    /// <summary>Whether a long MODEL's record can stand for a search: it is of the present text, and its gaps are known or excused.</summary>
    internal bool CanSkip(ModelEntry model) => IsCurrent(model) && (model.Gaps is not null || InheritsGaps);

    // Any module but MCProgram_model may be shared by several MODELs.
    private bool IsOfAnotherModel(string file, string model)
    {
        var prefix = $"MC{Verifier.ProgramName(source)}_";
        var module = Path.GetFileNameWithoutExtension(file);
        return module.StartsWith(prefix, StringComparison.Ordinal)
            && entry!.Models.Any(other => other.Name != model && module == prefix + other.Name);
    }

    private IEnumerable<string> WithOtherHashes(ProgramEntry recorded)
    {
        var found = CanonicalTla.Files.ToDictionary(file => file.Name, file => ProgramOutputs.Hash(file.Text));
        return recorded.Hashes.Keys.Where(name =>
            Path.GetExtension(name) is ".tla" or ".cfg" && recorded.Hashes[name] != found.GetValueOrDefault(name)
        );
    }

    private IEnumerable<string> WithOtherText(ProgramEntry recorded) =>
        recorded.Tla.Where(listed =>
            disk.TryRead(Path.Combine(manifest!.Directory, listed)) is not { } committed
            || Tla.Files.FirstOrDefault(file => file.Name == Path.GetFileName(listed)) is not { } generated
            || !KeptCopy.IsEquivalent(listed, committed.Text, generated.Text)
        );
}
