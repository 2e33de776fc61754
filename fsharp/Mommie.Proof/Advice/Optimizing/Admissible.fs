/// The mechanisms and hashes that the optimizer may write: none that adds trust, and no weaker hash.
module internal Mommie.Proof.Optimizing.Admissible

open Mommie.Core.Syntax.Tree
open Mommie.Core.Syntax.DeploymentTree
open Mommie.Proof

/// What may be written into one deployment, each list in order of preference.
type Palette =
    {
        Macs: string list
        Signatures: string list
        /// the mechanisms without a token; none unless the file declares a channel
        OnChannel: string list
        /// for digests
        Hash: string
    }

/// The output size of a hash as mechanisms use it; 0 if it has known collisions.
let private bitsOf (hash: string) : int =
    match Map.tryFind hash Mechanisms.hashes with
    | Some true ->
        match System.Int32.TryParse(hash[hash.LastIndexOf '-' + 1 ..]) with
        | true, bits -> bits
        | _ -> 256
    | _ -> 0

/// The hashes that a use names, itself or through an instance.
let private hashesOf (catalogue: Mechanisms.Catalogue) (written: MechanismUse) : string list =
    let nameOf (argument: MechanismArgument) : string option =
        match argument with
        | Hash name -> Some name.Text
        | Argument { Node = Identifier name } -> Some name
        | Argument _ -> None

    match written with
    | Open _ -> []
    | Chosen(name, arguments, _) ->
        match Map.tryFind name.Text catalogue with
        | Some(Mechanisms.InstanceOf(_, _, given, _)) -> given |> List.map _.Text
        | _ -> List.choose nameOf arguments
    |> List.filter Mechanisms.hashes.ContainsKey

/// No added hash is shorter than 256 bits, or than the shortest that the file uses.
let private leastBits (builtIn: Mechanisms.Catalogue) (tree: Deployment) : int =
    let catalogue = fst (Mechanisms.extend builtIn tree.Mechanisms)

    let used (entry: Entry) : string list =
        match entry with
        | Authentication(_, uses, _)
        | NonRepudiation(_, uses, _) -> uses |> List.collect (hashesOf catalogue)
        | Reference(_, _, ReferenceKind.Digest hash, _)
        | Chunked(_, hash, _) -> [ hash.Text ]
        | _ -> []

    match Edits.entries tree |> List.collect used with
    | [] -> 256
    | hashes -> hashes |> List.map bitsOf |> List.min |> max 256

/// The palette of a deployment, derived from the descriptions of the built-in mechanisms.
let palette (tree: Deployment) : Palette =
    let builtIn =
        Mommie.Core.Syntax.Parser.parseDeployment "" Mechanisms.catalogueText.Value
        |> fst
        |> Option.fold (fun none file -> fst (Mechanisms.extend none file.Mechanisms)) Map.empty

    let least = leastBits builtIn tree

    let instances (kind: Remedies.TokenKind) (preferred: string) : string list =
        [
            for known in builtIn.Values do
                match known with
                | Mechanisms.InstanceOf(name, definition, hashes, _) ->
                    match builtIn[definition] with
                    | Mechanisms.Definition m when
                        Remedies.tokenKind m = Some kind
                        && hashes |> List.forall (fun hash -> bitsOf hash.Text >= least)
                        ->
                        name
                    | _ -> ()
                | Mechanisms.Definition _ -> ()
        ]
        |> List.sortBy (fun name -> name <> preferred)

    let hasChannels =
        tree.Sections
        |> List.exists (fun s -> s.Kind = SectionKind.Channels && not s.Entries.IsEmpty)

    {
        Macs = instances Remedies.PairwiseMac "HMAC-SHA256"
        Signatures = instances Remedies.Signature "ED25519"
        OnChannel =
            [
                for known in builtIn.Values do
                    match known with
                    | Mechanisms.Definition m when hasChannels && m.Evidence = Mechanisms.OnChannel -> m.Name
                    | _ -> ()
            ]
        Hash = if least <= 256 then "SHA-256" else "SHA-512"
    }
