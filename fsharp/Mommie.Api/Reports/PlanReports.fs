namespace Mommie.Api

open System
open System.Collections.Generic

/// Whose keys a mechanism of a plan uses.
type PlannedKeys =
    /// None: the channel convinces.
    | Channel = 0
    /// One secret key for each pair of principals.
    | Pair = 1
    /// One secret key for a group.
    | Group = 2
    /// A private key of the issuer, and a public one that everybody has.
    | Issuer = 3
    /// None: a group says that the issuer said it.
    | Attested = 4
    /// One secret key for each verifier, which everybody holds who says something to it.
    | Verifier = 5

/// A mechanism of a line.
type PlannedMechanism =
    {
        /// As the deployment names it.
        Name: string
        Keys: PlannedKeys
        /// Who holds the key of a group, or who attests; null for other keys.
        Group: IReadOnlyList<string> | null
        /// How many of those who attest may lie.
        Liars: int64
        /// The parts of the payload that tokens fix, where the deployment describes the mechanism itself; null for one of the
        /// catalogue.
        Covers: IReadOnlyList<string> | null
        /// The class that makes the tokens of a mechanism that the deployment describes; null for others.
        Class: string | null
    }

/// A line of a section whose first matching line counts.
type PlannedLine =
    {
        /// The record type that it is about; null for all.
        Record: string | null
        From: IReadOnlyList<string>
        To: IReadOnlyList<string>
        /// `*` names the auditors.
        Anyone: bool
        /// Alternatives, the preferred one first.
        Mechanisms: IReadOnlyList<PlannedMechanism>
        Text: string
    }

/// An expression that a node computes over its variables.
type PlannedExpression =
    {
        /// `integer`, `truth`, `principal`, `variable`, or what is done with the arguments.
        Operation: string
        /// The number, the principal or the variable; null for an operation.
        Name: string | null
        Arguments: IReadOnlyList<PlannedExpression>
    }

/// A stage of dissemination.
type PlannedStage =
    {
        /// `Relay`, `Quorum`, `Flood` or `Pull`
        Kind: string
        /// In microseconds.
        Time: int64
        /// Who relays or is asked, by the role of the publisher; for all roles under the empty name.
        Holders: IReadOnlyDictionary<string, PlannedExpression>
        /// How many verifiers are enough, by record type.
        Sizes: IReadOnlyDictionary<string, int64>
    }

/// The stages of what some publish to others.
type PlannedDissemination =
    {
        /// The record type that it is about; null for all.
        Record: string | null
        From: IReadOnlyList<string>
        To: IReadOnlyList<string>
        Stages: IReadOnlyList<PlannedStage>
        /// Whether delivery stops when the publisher's UNTIL holds.
        Until: bool
    }

/// Batches of what some publish to others.
type PlannedBatching =
    {
        /// The record type that it is about; null for all.
        Record: string | null
        From: IReadOnlyList<string>
        To: IReadOnlyList<string>
        /// How many statements fill a batch.
        Count: int64
        /// In microseconds after the first; null where only a full batch is sealed.
        Delay: Nullable<int64>
    }

/// A field that is sent as its hash.
type PlannedDigest =
    {
        Record: string
        /// Its place among the fields of the record, from 0.
        Field: int
        /// The record type of the field; null for another type.
        Content: string | null
        Hash: string
    }

/// A TYPE whose large values are sent as Merkle roots and chunks.
type PlannedChunking =
    {
        TypeName: string
        TreeHash: string
        /// Whether an EXTERN returns its values.
        IsComputed: bool
    }

/// A channel that authenticates each of `From` to each of `To`.
type PlannedChannel =
    {
        /// `TLS` or `VPN`
        Kind: string
        From: IReadOnlyList<string>
        To: IReadOnlyList<string>
    }

/// Somebody who is there when the deployment runs.
type PlannedPrincipal =
    {
        Name: string
        /// The role whose NODE it runs or whose member it is; null for a trusted party.
        Role: string | null
        /// As the deployment gives it; null where it does not.
        Address: string | null
    }

/// A role with its members, in the order of ORDER.
type PlannedRole =
    {
        Name: string
        Set: string
        Members: IReadOnlyList<string>
    }

/// A mechanism that nodes trust beyond a verifier's own [Authentication] line and an auditor's own [Non-repudiation] line.
type PlannedTrust =
    {
        /// `Handshake`, `Evidence` or `Echo`
        Purpose: string
        /// Whether `Line` indexes the plan's `NonRepudiation` rather than its `Authentication`.
        IsNonRepudiation: bool
        Line: int
        /// An index in that line's `Mechanisms`, or -1 for a connection key.
        Mechanism: int
        /// `Forward`: the prover is in `From` and the checker in `To`. `Backward`: the reverse. `Anyone`: the prover is in `From`.
        Direction: string
    }

/// `ASSUME Shorter < Longer` of two DURATIONs.
type PlannedOrder = { Shorter: string; Longer: string }

/// What a plan says about clocks.
type PlannedClocks =
    {
        /// How much faster or slower than real time a clock may run, in parts per billion.
        DriftPerBillion: int64
        /// The DURATIONs on whose lengths all nodes must agree.
        Agreed: IReadOnlyList<string>
        OrderedPairs: IReadOnlyList<PlannedOrder>
    }

/// A deployment as nodes read it: every name replaced by the principals it stands for.
type ResolvedPlan =
    {
        /// The name of the program.
        Program: string
        /// What tells the program from another one.
        ProgramHash: string
        /// The name of the deployment.
        Deployment: string
        Verdict: ProofVerdict
        Principals: IReadOnlyList<PlannedPrincipal>
        Roles: IReadOnlyList<PlannedRole>
        /// By name, as the language writes values.
        Constants: IReadOnlyDictionary<string, string>
        /// By name, in microseconds.
        Timeouts: IReadOnlyDictionary<string, int64>
        /// Null if the program has neither DEADLINEs nor ordered DURATIONs.
        Clocks: PlannedClocks | null
        Channels: IReadOnlyList<PlannedChannel>
        Authentication: IReadOnlyList<PlannedLine>
        NonRepudiation: IReadOnlyList<PlannedLine>
        Dissemination: IReadOnlyList<PlannedDissemination>
        Batching: IReadOnlyList<PlannedBatching>
        Digests: IReadOnlyList<PlannedDigest>
        Chunking: IReadOnlyList<PlannedChunking>
        /// Whether the program has a pattern over several types, and nodes match it without companions.
        Views: bool
        /// The table that the proof covers. Of the handshake entries, the first that matches a prover and a checker counts.
        Trust: IReadOnlyList<PlannedTrust>
    }

/// What was found out about a deployment that is to run.
type PlanReport =
    {
        /// Errors, warnings and remarks; with an error there is no plan.
        Diagnostics: IReadOnlyList<Diagnostic>
        /// What was proved; null where the input has errors.
        Deployment: DeploymentReport | null
        Plan: ResolvedPlan | null
    }
