using Mommie.Runtime.Wire;

namespace Mommie.Replication.Execution;

/// <summary>The EXTERN functions of the service programs.</summary>
internal interface IReplicatedState
{
    PagedValue Execute(string client, PagedValue op);

    PagedValue Snapshot();

    void Restore(PagedValue snapshot);
}
