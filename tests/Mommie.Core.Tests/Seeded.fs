/// The configuration of property tests.
module Mommie.Core.Tests.Seeded

open Expecto
open Mommie.Testing

/// A fixed seed in the quick tier. The long tier takes a new one, which a failure prints.
let config: FsCheckConfig =
    { FsCheckConfig.defaultConfig with
        replay = Tier.pick (Some(1UL, 3UL, None)) None
    }
