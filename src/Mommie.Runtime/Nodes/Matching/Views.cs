using System.ComponentModel;
using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>What generated code needs for patterns over several types, besides their tables.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Views
{
    /// <inheritdoc cref="NodeSetting.SendsCompanions"/>
    /// <param name="core">The node.</param>
    /// <returns>Whether it does.</returns>
    public static bool SendsCompanions(NodeCore core)
    {
        ArgumentNullException.ThrowIfNull(core);
        return core.Setting.SendsCompanions;
    }

    /// <summary>Lets the statements of one type count for an UNTIL over several, unless the plan has companions.</summary>
    /// <typeparam name="TOriginal">The type.</typeparam>
    /// <typeparam name="TView">The type that stands for the pattern.</typeparam>
    /// <param name="core">The node.</param>
    /// <param name="originalType">The number of <typeparamref name="TOriginal"/>.</param>
    /// <param name="originalFormat">How its records are written.</param>
    /// <param name="viewType">The number of <typeparamref name="TView"/>.</param>
    /// <param name="viewFormat">How its records are written.</param>
    /// <param name="project">What the pattern sees of a record.</param>
    public static void Await<TOriginal, TView>(
        NodeCore core,
        int originalType,
        Format<TOriginal> originalFormat,
        int viewType,
        Format<TView> viewFormat,
        Func<TOriginal, TView> project
    )
        where TOriginal : class, IRecord
        where TView : class, IRecord
    {
        if (!SendsCompanions(core))
        {
            core.Promises?.AddView(originalType, viewType, ViewOf);
        }

        WireStatement? ViewOf(WireStatement s)
        {
            var reader = new WireReader(s.Record.Span, core.Principals) { IsStored = s.Issuer == core.Me };
            return
                originalFormat.TryRead(ref reader, out var record)
                && reader.Rest.IsEmpty
                && (s.Issuer == core.Me || core.Outsiders?.Objection(record) is null)
                ? new(s.Issuer, s.Verifiers, s.Auditors, viewType, core.Encode(viewFormat, project(record)))
                : null;
        }
    }
}
