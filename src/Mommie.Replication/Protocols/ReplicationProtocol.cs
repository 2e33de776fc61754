namespace Mommie.Replication;

/// <summary>The protocols that a service can run on.</summary>
public enum ReplicationProtocol
{
    /// <summary>Three replicas, of which one may crash.</summary>
    Raft,

    /// <summary>Four replicas, of which one may be Byzantine.</summary>
    Pbft,
}
