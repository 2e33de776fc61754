namespace Mommie.Api

open System.Collections.Generic

/// Everything that `verify` or `prove` found out about one program.
type VerifyReport =
    {
        Program: string
        /// The name after PROGRAM; empty when it could not be read.
        ProgramName: string
        Verdict: Verdict
        /// Errors, warnings and remarks about the input.
        Diagnostics: IReadOnlyList<Diagnostic>
        Models: IReadOnlyList<ModelReport>
        Deployments: IReadOnlyList<DeploymentReport>
        /// The verdicts for every size; null unless proofs were attempted.
        Induction: InductionReport | null
        /// What came up in none of the MODELs checked: transitions that never fired, left sides of `=>` and LEADSTO that were never true, members that
        /// there never were. Also each LIES that admits no record.
        Vacuous: IReadOnlyList<string>
        Interrupted: bool
    }
