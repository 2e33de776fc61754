namespace Mommie.Api

/// The warnings that put a *holds* in doubt, since the search may not have been of the program that its author means.
[<AbstractClass; Sealed>]
type Doubts =

    static let codes: Set<string> =
        set
            [
                // An importer's declaration captures a binder.
                "MOM2909"
                // No size of the MODEL adds some behaviour; no lie passes a trigger.
                "MOM4033"
                "MOM4034"
                // A message blocks its link.
                "MOM4060"
            ]

    /// Whether a warning with this code leaves `verify --strict` undecided, and fails `gate --strict`.
    static member Includes(code: string) : bool = codes.Contains code
