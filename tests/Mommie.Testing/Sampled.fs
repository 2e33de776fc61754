/// Corpora that are too large for the tests, such as a test for each program of specs/. A few cases are tests, the long
/// tier takes a seeded sample of the others, and a campaign walks them all.
module Mommie.Testing.Sampled

open Expecto
open Mommie.Seeding

let private anyCase: string = "Corpus=case"

/// The trait of a case that is not a test by itself.
let internal otherCase: string = "Corpus=other"

/// The trait of everything that `corpus` has wrapped.
let internal walked: string = "Corpus=walked"

/// The trait of a walk through cases that all are tests, and so need no sample.
let internal campaignOnly: string = "Corpus=whole"

/// The label of a case, which is a test of this tier only if it is picked.
let caseIf (isPicked: bool) (Tier.Label traits: Tier.Label) : Tier.Label =
    Tier.Label(anyCase :: (if isPicked then traits else [ otherCase ]))

/// The label of a case that is never a test by itself.
let case: Tier.Label = caseIf false Tier.quick

/// Whether the case applied.
let private judge (flat: FlatTest) : bool =
    try
        match flat.test with
        | Sync run -> run ()
        | _ -> failtest "a case must be synchronous"

        true
    with
    | :? IgnoreException as reason when reason.Message.StartsWith("not applicable", System.StringComparison.Ordinal) ->
        false
    | error when not (error :? IgnoreException) -> failtest $"{Tier.nameOf flat}: {error}"

/// Adds the oracle that walks the cases among these tests. In the long tier it takes `count` of those that were not picked.
let corpus (campaign: Campaigns) (count: int) (tests: Test) : Test =
    let all: FlatTest list = Test.toTestCodeList tests

    let having (wanted: string) : FlatTest list =
        all |> List.filter (Tier.traitsOf >> List.contains wanted)

    let heading: string = (Tier.nameOf all.Head).Split('.')[0]

    let walk: Test =
        oracleTest
            campaign
            (if count = 0 then
                 Tier.Label [ "Tier=long"; campaignOnly ]
             else
                 Tier.long)
            $"{heading}: a sample of its cases" {
            for flat in Seeds.Sample(having (Tier.size otherCase anyCase), count) do
                if judge flat then
                    Seeds.Judged()
        }

    let isSequenced: bool =
        having anyCase |> List.exists (fun flat -> flat.sequenced <> InParallel)

    TestList(
        [
            Tier.apply (Tier.Label [ walked ]) tests
            if isSequenced then testSequenced walk else walk
        ],
        Normal
    )
