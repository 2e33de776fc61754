/// The configuration of property tests.
module Mommie.Core.Tests.Seeded

open Expecto
open Mommie.Testing
open Mommie.Seeding

/// A fixed seed.
let config: FsCheckConfig =
    { FsCheckConfig.defaultConfig with
        replay = Some(1UL, 3UL, None)
    }

/// A property that is also an oracle of the fuzzing campaign. Each seed is one run of FsCheck, which shrinks a failure.
let property (settings: FsCheckConfig) (name: string) (claim: 'testable) : Test =
    oracleTest Campaigns.Fuzz Tier.quick name {
        for seed in Seeds.Draw 1 do
            let seeded: FsCheck.Config =
                FsCheck.Config.QuickThrowOnFailure
                    .WithQuietOnSuccess(true)
                    .WithMaxTest(settings.maxTest)
                    .WithEndSize(settings.endSize)
                    .WithArbitrary(settings.arbitrary)
                    .WithReplay(
                        Some
                            {
                                Rnd = FsCheck.Rnd(uint64 seed, 3UL)
                                Size = None
                            }
                    )

            FsCheck.Check.One($"seed {seed}", seeded, claim)
            Seeds.Judged settings.maxTest
    }
