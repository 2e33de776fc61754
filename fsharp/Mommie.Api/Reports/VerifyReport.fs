namespace Mommie.Api

open System.Collections.Generic

/// Something that a check knows it has not covered.
type Gap =
    {
        /// What states it: an EXPECT line of the program, or items of its MODEL.
        Line: string
        /// Empty if it is a gap of the whole program.
        Model: string
        What: string
        Span: SourceSpan
        IsStated: bool
    }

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
        /// One that is not stated leaves the program undecided.
        Gaps: IReadOnlyList<Gap>
        Interrupted: bool
    }
