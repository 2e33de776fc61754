using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>For tests whose real clusters would miss their timeouts beside another cluster, or a test that compiles applications.</summary>
[CollectionDefinition(nameof(RunsAlone), DisableParallelization = true)]
public sealed class RunsAlone;
