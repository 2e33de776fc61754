/// REFERENCE for the program's own DIGESTs. The semantics treats a digest as a term, and nodes compute a hash.
module internal Mommie.Proof.Hashes

open System.Runtime.CompilerServices
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Proof.Smt
open Mommie.Proof.Deployment
open Mommie.Proof.Sites
open Mommie.Proof.Vocabulary
open Mommie.Proof.Obligation
open Mommie.Proof.ObligationParts
open Mommie.Proof.ObligationScripts

/// The types whose digests values of these types can hold.
let private digested (program: Program) (types: Type list) : Type list =
    [
        for t in Digests.held (Digests.fieldsIn program) types do
            match t with
            | TDigest named -> named
            | _ -> ()
    ]

/// Whether a value of the type can hold a digest of its own type, directly or through other digests.
let private formsChains (program: Program) (t: Type) : bool =
    let rec reach (found: Type list) : Type list =
        match digested program (t :: found) with
        | more when more.Length = found.Length -> found
        | more -> reach more

    List.contains t (reach [])

/// Each type that has digests, with the first site that sends one. Digests that stay inside a node go with the first site of all.
let private assign (program: Program) : (Type * Site) list =
    let computed =
        Walk.visited (fun v ->
            List.iter (Walk.node v) program.Nodes
            program.Functions |> List.iter (fun f -> Walk.expr v f.Body))

    let sites = Sites.ofProgram program

    let types =
        [ for r in program.Records -> TRecord r.Name ] @ [ for e in computed -> e.Type ]

    [
        for t in digested program types do
            let sending =
                sites
                |> List.filter (fun s -> List.contains t (digested program [ TRecord s.Record ]))

            for site in List.truncate 1 (sending @ sites) -> t, site
    ]

let private assigned: ConditionalWeakTable<Program, (Type * Site) list> =
    ConditionalWeakTable()

let private canonical: Guard =
    assumption "digest-input" "a DIGEST hashes a value's type and its one canonical encoding (TYPED)"

// Collision resistance does not exclude a cycle, but EXTENDS is proved to be a partial order.
let private acyclic: Guard =
    assumption
        ("cycles." + digestHash)
        $"nobody can make a value that holds its own {digestHash} hash, directly or through other values"

let private obligation (ctx: Context) (site: Site) (t: Type) : Obligation =
    let about = Types.show (TDigest t)
    let isChain = formsChains ctx.Program t

    let claim =
        $"values of {Types.show t} are equal exactly if their digests are"
        + (if isChain then ", and none is its own ancestor" else "")

    let sameValue = Same("one.content", "other.content")
    let sameBytes, sameDigest, cycle = flag "one-input", flag "one-digest", flag "cycle"

    let exactlyIf (a: Formula) (b: Formula) : Formula = conj [ Implies(a, b); Implies(b, a) ]

    let parts =
        [
            sitePart ctx site
            constant "one.content" Content
            constant "other.content" Content
            for name in [ "one-input"; "one-digest"; "cycle" ] do
                constant name "Bool"
            under canonical (exactlyIf sameValue sameBytes)
            under (collisionFree digestHash) (exactlyIf sameBytes sameDigest)
            if isChain then
                under acyclic (neg cycle)
            negated (disj [ neg (exactlyIf sameValue sameDigest); (if isChain then cycle else False) ])
        ]

    {
        Id = identify ctx Code.Reference site None about
        Code = Code.Reference
        Site = site
        Line = None
        Place = None
        About = about
        Claim = claim
        Script = script ctx false [ "REFERENCE: " + claim ] parts []
        Applies = Always
        Unsupported = None
        // A deployment that names another hash is refused when it is resolved.
        Explain = fun _ -> { Steps = []; Mend = None }
    }

/// REFERENCE for the types of digests that go with this site.
let obligations (ctx: Context) (site: Site) : Obligation list =
    [
        for t, first in assigned.GetValue(ctx.Program, assign) do
            if obj.ReferenceEquals(first, site) then
                obligation ctx site t
    ]
