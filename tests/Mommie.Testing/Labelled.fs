/// Expecto's `test` and `testList`, with a tier or a campaign.
[<AutoOpen>]
module Mommie.Testing.Labelled

open Expecto
open Mommie.Seeding

/// A `test` that is given a label.
type LabelledBuilder(label: Tier.Label, name: string) =
    inherit TestCaseBuilder(name, Normal)

    /// The test.
    member _.Run(body: unit -> unit) : Test = Tier.apply label (testCase name body)

/// A test of a tier.
let testIn (tier: Tier.Label) (name: string) : LabelledBuilder = LabelledBuilder(tier, name)

/// A list whose tests are all in a tier, or in a slower one.
let listIn (tier: Tier.Label) (name: string) (tests: Test list) : Test = Tier.apply tier (testList name tests)

/// A test that is also an oracle of a campaign. It takes its cases from `Draw` or `Seeds`, and counts those it judges.
let oracleTest (campaign: Campaigns) (Tier.Label traits: Tier.Label) (name: string) : LabelledBuilder =
    LabelledBuilder(Tier.Label($"Campaign={campaign}" :: traits), name)
