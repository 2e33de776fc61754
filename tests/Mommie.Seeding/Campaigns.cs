namespace Mommie.Seeding;

/// <summary>The campaigns of <c>./test.sh --campaign</c>, which reads their names and summaries from this file.</summary>
public enum Campaigns
{
    /// <summary>Mutated programs, deployments, arguments, edits, frames, logs and tokens</summary>
    Fuzz,

    /// <summary>The search engine, its reductions and liveness, against the reference semantics</summary>
    Engine,

    /// <summary>Generated programs through reductions, rewrites, Byzantine nodes, claims and plain logs</summary>
    Soundness,

    /// <summary>Verdicts and state counts against TLC</summary>
    Tlc,

    /// <summary>The invariant prover and its kernel, against the model checker and brute force</summary>
    Invariants,

    /// <summary>Deployment proofs against enumeration, mutants and simulated attacks</summary>
    Deployments,

    /// <summary>Generated nodes and assertions against the reference semantics, with restarts and quotas</summary>
    Nodes,

    /// <summary>The simulator on the programs and deployments of specs/</summary>
    Simulate,

    /// <summary>The command line: shards, imports, traces, signals, the optimizer, the gate and driven nodes</summary>
    Commands,

    /// <summary>Generated state machines through snapshots, restarts and upgrades</summary>
    Codec,

    /// <summary>Mommie.Replication in its simulator, with every kind of fault</summary>
    Services,

    /// <summary>Clusters of real processes under kill -9, pauses, partitions and handovers</summary>
    Soak,
}
