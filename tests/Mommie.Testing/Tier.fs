/// The tiers, as labels on tests, and the options of `./test.sh` that a test can observe.
module Mommie.Testing.Tier

open System
open Expecto
open Mommie.Seeding

/// Traits as xunit has them, such as `Tier=long`. If a test has several tiers, the slowest wins.
type Label = Label of traits: string list

/// The tier of a test without a label.
let quick: Label = Label []

/// Larger samples, processes and clusters. CI runs them too.
let integration: Label = Label [ "Tier=integration" ]

/// The slow tests, which only `./test.sh --long` runs.
let long: Label = Label [ "Tier=long" ]

/// `slow` if the condition holds, and otherwise the quick tier.
let onlyIf (condition: bool) (slow: Label) : Label = if condition then slow else quick

/// Expecto has no traits, so each travels as a part of the test's name that starts with this.
let private prefix: string = "\000"

/// Puts the label on a test, or on every test of a list.
let apply (Label traits: Label) (test: Test) : Test =
    List.fold (fun inner (each: string) -> TestLabel(prefix + each, inner, Normal)) test traits

let private isTrait (part: string) : bool =
    part.StartsWith(prefix, StringComparison.Ordinal)

/// The traits of a test and of the lists around it.
let internal traitsOf (flat: FlatTest) : string list =
    flat.name |> List.filter isTrait |> List.map _.Substring(prefix.Length)

/// The dotted name of a test.
let internal nameOf (flat: FlatTest) : string =
    flat.name |> List.filter (isTrait >> not) |> String.concat "."

/// Whether tests rewrite their expected files instead of comparing with them.
let isUpdating: bool = Environment.GetEnvironmentVariable "MOMMIE_UPDATE" = "1"

/// The size of one case, such as its limit on states. A campaign has time for larger ones than a test.
let size (inTest: 'a) (inCampaign: 'a) : 'a =
    if Seeds.AreFixed then inTest else inCampaign

/// Ends a case of a corpus to which its test does not apply. ./test.sh lists the reason, and counts no skip.
let notApplicable (reason: string) : 'a = skiptest $"not applicable: {reason}"
