/// Programs that rely on hashes: PURE and READS EXTERNs with opaque results, over arguments of many types.
module internal Mommie.Testing.Random.Hashes

open Mommie.Core.Model.Types
open Mommie.Testing.Random.Scope

/// The schema with further EXTERNs that return a Digest.
let declare (choices: Choices) (schema: Schema) : Schema =
    let hash (prefix: string) (number: int) : Signature =
        let argument =
            choices.Weighted
                [
                    4, TInt
                    2, TSeq(choices.Pick [ TBool; TInt ])
                    2, (choices.Pick schema.Records).Result
                    2, digest
                ]

        {
            Name = $"{prefix}{number}"
            Parameters = [ "it", argument ]
            Result = digest
        }

    { schema with
        Pure = schema.Pure @ List.init (choices.Weighted [ 4, 1; 1, 2 ]) (hash "hash")
        Reads = schema.Reads @ List.init (choices.Weighted [ 3, 0; 2, 1 ]) (hash "save")
    }

/// The program with an interpretation of its hashes. Most get the free one, since the others multiply the initial states.
let interpret (choices: Choices) (text: string) : string =
    if choices.Chance 12 then
        Disruptions.withItem "Digest = { dig1, dig2 };" text
    elif not (text.Contains "EXTERN FREE;") && choices.Chance 85 then
        Disruptions.withItem "EXTERN FREE;" text
    else
        text
