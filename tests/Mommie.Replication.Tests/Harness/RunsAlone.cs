using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>For tests whose real clusters would miss their timeouts beside one that compiles applications.</summary>
[CollectionDefinition(nameof(RunsAlone), DisableParallelization = true)]
public sealed class RunsAlone;
