using System.Collections.ObjectModel;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>What a collection expression of a read-only interface type comes back as in a state. Like the compiler's class, it has no identity.</summary>
internal sealed class FixedList<T>(T[] items) : ReadOnlyCollection<T>(items);
