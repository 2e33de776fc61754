namespace Mommie.Replication.Codecs;

/// <summary>What a JSON codec encodes, which decides what it refuses.</summary>
internal enum Usage
{
    /// <summary>Results, and whatever the application encodes itself. Unknown members are skipped.</summary>
    General,

    /// <summary>Untrusted input. Cycles and deep nesting are refused, since they could overflow the replicas' stacks.</summary>
    Command,

    /// <summary>A dictionary key. Object identity is not encoded, so equal keys have equal bytes.</summary>
    Key,

    /// <summary>A dictionary value.</summary>
    Value,

    /// <summary>A state that lives on after it is encoded, so its copy must also behave alike from then on.</summary>
    State,
}
