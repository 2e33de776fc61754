/// Attacks as numbered steps that a person can read: who is corrupt, which key is used, who ends up believing what.
module Mommie.Proof.Attacks

open Mommie.Proof.Smt
open Mommie.Proof.Mechanisms
open Mommie.Proof.Deployment
open Mommie.Proof.Sites
open Mommie.Proof.Vocabulary
open Mommie.Proof.Legs
open Mommie.Proof.Obligation
open Mommie.Proof.ObligationParts

/// A constant, principal or slot without the prefix of its symbol.
let plain (term: string) =
    let bare = term.Trim '|'

    match bare.IndexOf '.' with
    | -1 -> bare
    | k -> bare.Substring(k + 1)

/// A set as the program's slots write it.
let rec showSet (ctx: Context) (s: SetShape) =
    match s with
    | NoPrincipal -> "NOONE"
    | EveryPrincipal -> "ANYONE"
    | RoleMembers r -> setName ctx.Program r
    | Single t -> if t = issuerSymbol then "ME" else plain t
    | Unknown p -> plain p
    | UnionOf(a, b) -> showSet ctx a + " UNION " + showSet ctx b
    | IntersectionOf(a, b) -> showSet ctx a + " INTERSECT " + showSet ctx b
    | DifferenceOf(a, b) -> showSet ctx a + " MINUS " + showSet ctx b

/// Who a constant of an obligation is in an attack.
let nameOf (scene: Scene) (t: Term) : string =
    if t = Outsider then
        "an outsider"
    else
        Map.tryFind t scene.Names |> Option.defaultValue (plain t)

/// The issuer's name in an attack.
let issuerName (scene: Scene) = nameOf scene claimed.Issuer

/// A member of a role who is none of these.
let another (ctx: Context) (scene: Scene) (role: string) (others: string list) : string =
    scene.Members
    |> List.tryFind (fun (r, _) -> r = role)
    |> Option.bind (fun (_, members) -> members |> List.tryFind (fun m -> not (List.contains m others)))
    |> Option.defaultValue ("another member of " + setName ctx.Program role)

/// A set as an attack shows it: principals by their names.
let rec private sets (ctx: Context) (site: Site) (scene: Scene) (s: SetShape) : string =
    let operand (s: SetShape) : string =
        match s with
        | UnionOf _
        | IntersectionOf _
        | DifferenceOf _ -> $"({sets ctx site scene s})"
        | _ -> sets ctx site scene s

    match s with
    | Single t -> nameOf scene t
    | UnionOf(a, b) -> sets ctx site scene a + " UNION " + sets ctx site scene b
    | IntersectionOf(a, b) -> operand a + " INTERSECT " + operand b
    | DifferenceOf(a, b) -> operand a + " MINUS " + operand b
    | Unknown p ->
        site.Symbols
        |> List.tryFind (fun slot -> slot.Symbol = p)
        |> Option.fold (fun _ slot -> slot.Shown) (plain p)
    | NoPrincipal
    | EveryPrincipal
    | RoleMembers _ -> showSet ctx s

/// The statement of a site that an attack is about.
let statement (ctx: Context) (site: Site) (scene: Scene) =
    "["
    + issuerName scene
    + ", "
    + sets ctx site scene site.Verifiers
    + ", "
    + sets ctx site scene site.Auditors
    + "] "
    + site.Record

/// Why a member of a role may lie.
let faultClause (ctx: Context) (role: string) =
    ctx.Program.Faults
    |> List.tryFind (fun f -> f.Role = role)
    |> Option.map (fun _ -> "FAULTS lets members of " + setName ctx.Program role + " be BYZANTINE")
    |> Option.defaultValue "FAULTS allows it"

/// A key as its description gives it: `k(issuer)`, held by whom.
let keyText (k: KeyDescription) =
    let party p =
        match p with
        | Party.Issuer -> "issuer"
        | Party.Verifier -> "verifier"
        | Party.Auditor -> "auditor"
        | Party.Group -> "group"
        | Party.Anyone -> "ANYONE"

    "`"
    + k.Name
    + "("
    + String.concat ", " (List.map party k.Parameters)
    + ")`, held by "
    + String.concat ", " (List.map party k.HeldBy)

let private makingKey (u: Use) =
    match u.Mechanism.Evidence with
    | Token(made, _) -> keyText made
    | OnChannel -> "its end of the channel"
    | Attested p -> "the attestation of " + p
    | AttestedBySet(s, _) -> "the attestation of " + s

let private coverText (part: Cover) =
    match part with
    | CoversProgram -> "the program"
    | CoversDeployment -> "the deployment"
    | CoversEpoch -> "the epoch"
    | CoversIssuer -> "the issuer"
    | CoversVerifiers -> "the verifiers"
    | CoversAuditors -> "the auditors"
    | CoversType -> "its record type"
    | CoversContent -> "its content"
    |> fun what -> what + " (`" + coverName part + "`)"

/// What brings a leg's receiver to accept what it should not, without the conclusion.
/// `signer` and `receiver` are the names at the two ends, `claim` the statement.
let story
    (ctx: Context)
    (scene: Scene)
    (leg: Leg)
    (cause: Cause)
    (signer: string)
    (receiver: string)
    (claim: string)
    : AttackStep list =
    let u = leg.Use
    let liar = nameOf scene (name leg "maker")
    // Whose statement it is that an honest token was made for.
    let other = nameOf scene (name leg "from")
    let at = "`" + leg.Line.Text + "`"

    let accepts =
        match u.Mechanism.Evidence with
        | OnChannel -> receiver + " accepts it as " + signer + "'s, under the line " + at + "."
        | Token _
        | Attested _
        | AttestedBySet _ -> "The token verifies as " + signer + "'s, under the line " + at + "."

    let changes =
        "The network changes that part, so that the message reads " + claim + "."
        |> forges theNetwork signer receiver claim

    let uncovered part =
        note ("The token does not cover " + coverText part + ".")

    match cause with
    | Network ->
        match u.Mechanism.Evidence with
        | OnChannel ->
            [
                "No channel is declared from "
                + signer
                + " to "
                + receiver
                + ", so under "
                + u.Text
                + " anyone on the network can impersonate "
                + signer
                + "; no node has to be Byzantine."
                |> note
                "The network sends " + claim + " to " + receiver + " in " + signer + "'s name."
                |> forges theNetwork signer receiver claim
                note accepts
            ]
        | _ ->
            [
                "Anyone holds the key with which tokens of "
                + u.Text
                + " are made: "
                + makingKey u
                + "."
                |> note
                "The network makes a token for "
                + claim
                + " in "
                + signer
                + "'s name and sends it to "
                + receiver
                + "."
                |> forges theNetwork signer receiver claim
                note accepts
            ]
    | LyingParty ->
        [
            signer
            + " is Byzantine: FAULTS allows that, and [Principals] does not declare it TRUSTED."
            |> note
            signer + " says to " + receiver + " that " + claim + " was published."
            |> forges signer signer receiver claim
            note accepts
        ]
    | Holder role ->
        [
            note (liar + " is Byzantine (" + faultClause ctx role + ").")
            liar
            + " holds the key with which tokens of "
            + u.Text
            + " are made for "
            + signer
            + ": "
            + makingKey u
            + "."
            |> note
            liar
            + " makes a token for "
            + claim
            + " in "
            + signer
            + "'s name and sends it to "
            + receiver
            + "."
            |> forges liar signer receiver claim
            note accepts
        ]
    | Changed CoversIssuer when leg.Origin = Attests ->
        [
            signer
            + " attests the same record of "
            + other
            + " to "
            + receiver
            + ", with a token of "
            + u.Text
            + "."
            |> sends signer receiver ("the same record of " + other)
            uncovered CoversIssuer
            changes
            note accepts
        ]
    | Changed CoversIssuer when other = receiver ->
        [
            receiver
            + " itself publishes the same record to "
            + signer
            + ", with a token of "
            + u.Text
            + " made with their shared key: "
            + makingKey u
            + "."
            |> sends receiver signer "the same record"
            uncovered CoversIssuer
            "The network sends the message back to " + receiver + " (a reflection)."
            |> forges theNetwork signer receiver claim
            note accepts
        ]
    | Changed CoversIssuer ->
        [
            other
            + " publishes the same record to "
            + receiver
            + ", with a token of "
            + u.Text
            + " made with "
            + makingKey u
            + ", the key that "
            + signer
            + " uses too."
            |> sends other receiver "the same record"
            uncovered CoversIssuer
            changes
            note accepts
        ]
    | Changed part ->
        let other =
            match part with
            | CoversVerifiers -> "the same record for other verifiers"
            | CoversAuditors -> "the same record for other auditors"
            | CoversType -> "a record of another type with the same content"
            | _ -> "another record of the type"

        [
            signer + " publishes " + other + ", with a token of " + u.Text + "."
            |> sends signer theNetwork other
            uncovered part
            "The network changes that part, so that the message reads "
            + claim
            + ", and sends it with the token to "
            + receiver
            + "."
            |> forges theNetwork signer receiver claim
            note accepts
        ]

/// The answer to the question how a leg was abused, and which.
let blamed (ctx: Context) (legs: Leg list) (scene: Scene) : (Leg * Cause) option =
    Map.tryFind "cause" scene.Answers
    |> Option.bind (fun key ->
        List.allPairs legs (causesOf ctx)
        |> List.tryFind (fun (l, c) -> causeKey l c = key))

/// A mechanism of the catalogue that closes a hole on the same line.
let closing (leg: Leg) (cause: Cause) : string option =
    let stronger =
        if leg.Line.Kind = LineKind.NonRepudiation then
            "ED25519"
        else
            "HMAC-SHA256"

    let replace (withWhat: string) =
        Some(
            "Use "
            + withWhat
            + " instead of "
            + leg.Use.Text
            + " on the line `"
            + leg.Line.Text
            + "`."
        )

    match leg.Use.Mechanism.Evidence, cause with
    | OnChannel, Network ->
        Some(
            "Use "
            + stronger
            + " instead of "
            + leg.Use.Text
            + " on the line `"
            + leg.Line.Text
            + "`, or declare a channel between the two under [Channels]."
        )
    | _, LyingParty -> Some "Name a principal that [Principals] declares TRUSTED."
    | _, Changed _ -> Some("Let " + leg.Use.Text + " cover the whole payload: COVERS (ALL).")
    | _, (Network | Holder _) -> replace stronger
