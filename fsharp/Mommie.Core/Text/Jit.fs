/// The native executable has no JIT, and little metadata (docs/adr/0028-start-up.md).
module Mommie.Core.Text.Jit

/// Guards work that needs reflection, which the native compiler then leaves out. The command line must have handed such work over.
let inline only ([<InlineIfLambda>] work: unit -> 'a) : 'a =
    if System.Runtime.CompilerServices.RuntimeFeature.IsDynamicCodeSupported then
        work ()
    else
        invalidOp "this needs reflection, which the native executable lacks"
