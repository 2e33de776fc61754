namespace Mommie.Runtime;

/// <summary>A record whose type is on a LINK. Each publication of it counts, and on an ordered link so does their order.</summary>
public interface IMessage : IRecord
{
    /// <summary>The name of its link, which is the first type that the LINK lists.</summary>
    string LinkName { get; }

    /// <summary>False if the LINK is UNORDERED.</summary>
    bool IsLinkOrdered { get; }
}
