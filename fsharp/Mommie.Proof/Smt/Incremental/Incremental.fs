/// Opens a solver for incremental use.
module Mommie.Proof.Incremental

open Mommie.Proof.Solver
open Mommie.Proof.Ground

// The linter cannot see that types of other files are disposable.
// fsharplint:disable RedundantNewKeyword

/// The limit applies to each check, in the solver's resource units. Memory grows until the session is disposed.
let start (solver: ISolver) (signature: Signature) (limit: uint32) (seed: uint32) : IIncremental =
    match solver.Launch limit with
    | Some launched -> new ProcessBackend.Backend(launched, signature, seed)
    | None -> new NativeBackend.Backend(signature, limit, seed)
