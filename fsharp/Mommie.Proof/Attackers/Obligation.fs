/// An obligation as a value.
module Mommie.Proof.Obligation

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Proof.Smt
open Mommie.Proof.Deployment
open Mommie.Proof.Sites
open Mommie.Proof.Vocabulary
open Mommie.Proof.Legs

/// What has to be proved.
[<RequireQualifiedAccess>]
type Code =
    | Cover
    | Bind
    | Keys
    | Verify
    | Authentic
    | AuditSound
    | AuditTransfer
    | Reference
    | Cite
    | Merge
    | Trust
    | Live
    | Handshake
    | Clock

/// Each code with its name, as the documentation of deployments writes it, and the diagnostic that says that it is refuted.
let codes: (Code * (string * string)) list =
    [
        Code.Cover, ("COVER", "MOM3101")
        Code.Bind, ("BIND", "MOM3102")
        Code.Keys, ("KEYS", "MOM3103")
        Code.Verify, ("VERIFY", "MOM3104")
        Code.Authentic, ("AUTHENTIC", "MOM3105")
        Code.AuditSound, ("AUDIT-SOUND", "MOM3106")
        Code.AuditTransfer, ("AUDIT-TRANSFER", "MOM3107")
        Code.Reference, ("REFERENCE", "MOM3108")
        Code.Cite, ("CITE", "MOM3109")
        Code.Merge, ("MERGE", "MOM3110")
        Code.Trust, ("TRUST", "MOM3111")
        Code.Live, ("LIVE", "MOM3112")
        Code.Handshake, ("HANDSHAKE", "MOM3113")
        Code.Clock, ("CLOCK", "MOM3114")
    ]

let private byCode = dict codes

/// The name of a code.
let codeName (c: Code) : string = fst byCode[c]

/// What the network is called where it sends something itself.
let theNetwork = "the network"

/// A message that is sent in an attack.
type Message =
    {
        Sender: string
        Hearer: string
        /// what it reads, or what is said of it
        Says: string
        /// of a forged one and of a lie: in whose name it is sent
        InNameOf: string option
    }

/// A step of an attack: a sentence, and the message that it tells of.
type AttackStep =
    {
        Sentence: string
        Message: Message option
    }

/// A step that tells of no message.
let note (sentence: string) : AttackStep = { Sentence = sentence; Message = None }

/// Steps that tell of no message.
let notes (sentences: string list) : AttackStep list = List.map note sentences

/// A step that tells of an honest message.
let sends (sender: string) (hearer: string) (says: string) (sentence: string) : AttackStep =
    {
        Sentence = sentence
        Message =
            Some
                {
                    Sender = sender
                    Hearer = hearer
                    Says = says
                    InNameOf = None
                }
    }

/// A step that tells of a forged one, or of a lie, in somebody's name.
let forges (sender: string) (victim: string) (hearer: string) (says: string) (sentence: string) : AttackStep =
    {
        Sentence = sentence
        Message =
            Some
                {
                    Sender = sender
                    Hearer = hearer
                    Says = says
                    InNameOf = Some victim
                }
    }

/// How an obligation is refuted, told to a person.
type Attack =
    {
        /// who is corrupt, which key, who ends up believing what; one step each
        Steps: AttackStep list
        /// the line or the change that would close it
        Mend: string option
    }

/// A cluster in which a claim fails, and who does what in it.
[<NoEquality; NoComparison>]
type Scene =
    {
        /// the answers to the script's dimensions, by dimension
        Answers: Map<string, string>
        /// who the script's constants are
        Names: Map<Term, string>
        /// by role: its members
        Members: (string * string list) list
        /// what an expression of constants is in it, where it is a number
        Number: Mommie.Core.Model.Tree.Expr -> int64 option
    }

/// When there is something to prove: where a line of the obligation matches a statement.
type Applicability =
    | Always
    /// this guard of the script says that its lines match
    | Under of guard: string
    /// the script speaks of numbers alone; this one says under `applies` that the line matches
    | Where of Script

/// One obligation.
type Obligation =
    {
        Id: string
        Code: Code
        Site: Site
        Line: Line option
        /// where the guilty line stands, should it be refuted
        Place: Span option
        /// the mechanism, stage or field that it is about; empty where there is none
        About: string
        /// the claim, as one sentence
        Claim: string
        Script: Script
        Applies: Applicability
        /// why it cannot be proved yet; such an obligation is undecided whatever a solver says
        Unsupported: string option
        Explain: Scene -> Attack
    }

/// The guard of an obligation's script that says that its lines match.
let guardOf (o: Obligation) : string option =
    match o.Applies with
    | Under guard -> Some guard
    | Always
    | Where _ -> None
