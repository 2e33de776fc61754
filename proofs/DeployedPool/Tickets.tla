------------------------------- MODULE Tickets -------------------------------
(***************************************************************************)
(* Does a citation arrive, although its attestation can be forgotten?      *)
(*                                                                         *)
(* A sender publishes a carrier that cites its "own" statement, or one     *)
(* that it holds from an "other" issuer.  The receiver accepts the carrier *)
(* once a trusted party has attested the cited statement to it.  Until     *)
(* then the carrier waits in a buffer.                                     *)
(*                                                                         *)
(* The party and the receiver may forget attestations, and the buffer may  *)
(* evict the carrier.  With each attestation the party issues a ticket: a  *)
(* MAC of the statement under a secret of its own.  A holder keeps the     *)
(* ticket as long as the statement.                                        *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
    MaxLosses,       \* of attestations and buffered carriers: caches eventually last long enough
    KeepsTickets,    \* whether a holder keeps the ticket
    TicketKey,       \* who holds the key of the tickets
    ResendsRetired,  \* whether an issuer resends a cited statement that it has retired
    AcksWaiting      \* whether a carrier is acknowledged as soon as it is buffered

VARIABLES
    published,   \* the statements of honest issuers
    retired,     \* those that their issuers have retired
    toParty,     \* those that their issuers retransmit to the party
    remembered,  \* the statements that the party remembers attesting
    toReceiver,  \* the attestations that it retransmits to the receiver
    known,       \* the attestations that the receiver remembers
    cited,       \* what the carrier cites; "nothing" before it is published
    pending,     \* whether the sender retransmits the carrier
    buffered,    \* whether the carrier waits at the receiver
    reported,    \* whether the sender has an unanswered report of a missing attestation
    accepted,    \* whether the carrier and its citation have arrived
    attested,    \* history: all that the party has attested
    losses

issuers == <<published, retired>>
party == <<remembered, toReceiver, attested>>
carrier == <<cited, pending, buffered, accepted>>
vars == <<issuers, toParty, party, known, carrier, reported, losses>>

Statement == {"own", "other"}

(* The sender holds the other issuer's statement once that is attested. *)
SendersTickets == IF KeepsTickets THEN attested \cap {"other"} ELSE {}

Init ==
    /\ published = {} /\ retired = {} /\ toParty = {}
    /\ remembered = {} /\ toReceiver = {} /\ known = {} /\ attested = {}
    /\ cited = "nothing" /\ pending = FALSE /\ buffered = FALSE
    /\ reported = FALSE /\ accepted = FALSE /\ losses = 0

-----------------------------------------------------------------------------
(* Issuers and the party *)

Publish(s) ==
    /\ s \notin published
    /\ published' = published \cup {s} /\ toParty' = toParty \cup {s}
    /\ UNCHANGED <<retired, party, known, carrier, reported, losses>>

Retire(s) ==
    /\ s \in published \ retired
    /\ retired' = retired \cup {s} /\ toParty' = toParty \ {s}
    /\ UNCHANGED <<published, party, known, carrier, reported, losses>>

Attest(s) ==
    /\ remembered' = remembered \cup {s}
    /\ toReceiver' = toReceiver \cup {s}
    /\ attested' = attested \cup {s}

PartyReceives(s) ==
    /\ s \in toParty /\ toParty' = toParty \ {s} /\ Attest(s)
    /\ UNCHANGED <<issuers, known, carrier, reported, losses>>

ReceiverLearns(s) ==
    /\ s \in toReceiver /\ toReceiver' = toReceiver \ {s} /\ known' = known \cup {s}
    /\ UNCHANGED <<issuers, toParty, remembered, attested, carrier, reported, losses>>

-----------------------------------------------------------------------------
(* The carrier *)

Cite(s) ==
    /\ cited = "nothing"
    /\ IF s = "own" THEN s \in published \ retired ELSE s \in attested
    /\ cited' = s /\ pending' = TRUE
    /\ UNCHANGED <<issuers, toParty, party, known, buffered, accepted, reported, losses>>

Retransmit ==
    /\ pending /\ cited \notin known
    /\ buffered' = TRUE /\ pending' = ~AcksWaiting
    /\ UNCHANGED <<issuers, toParty, party, known, cited, accepted, reported, losses>>

(* From the buffer or from a retransmission; the receiver acknowledges it. *)
Accept ==
    /\ pending \/ buffered
    /\ cited \in known
    /\ accepted' = TRUE /\ pending' = FALSE /\ buffered' = FALSE
    /\ UNCHANGED <<issuers, toParty, party, known, cited, reported, losses>>

Report ==
    /\ buffered /\ cited \notin known /\ reported' = TRUE
    /\ UNCHANGED <<issuers, toParty, party, known, carrier, losses>>

(* The sender asks the party to attest again. *)
Answer ==
    /\ reported /\ reported' = FALSE
    /\ CASE cited \in remembered \cup SendersTickets ->
                Attest(cited) /\ UNCHANGED toParty
         [] cited = "own" /\ cited \notin remembered /\ (ResendsRetired \/ cited \notin retired) ->
                toParty' = toParty \cup {cited} /\ UNCHANGED party
         [] OTHER -> UNCHANGED <<toParty, party>>
    /\ UNCHANGED <<issuers, known, carrier, losses>>

-----------------------------------------------------------------------------
(* Faults *)

Lose ==
    /\ losses < MaxLosses /\ losses' = losses + 1
    /\ \/ \E s \in remembered : remembered' = remembered \ {s} /\ UNCHANGED <<known, buffered>>
       \/ \E s \in known : known' = known \ {s} /\ UNCHANGED <<remembered, buffered>>
       \/ buffered /\ buffered' = FALSE /\ UNCHANGED <<remembered, known>>
    /\ UNCHANGED <<issuers, toParty, toReceiver, attested, cited, pending, accepted, reported>>

(* A Byzantine node replays any ticket, and forges one if it has the key. *)
PresentTicket(s) ==
    /\ s \in attested \/ "byzantine" \in TicketKey
    /\ Attest(s)
    /\ UNCHANGED <<issuers, toParty, known, carrier, reported, losses>>

-----------------------------------------------------------------------------
Next ==
    \/ \E s \in Statement :
          Publish(s) \/ Retire(s) \/ Cite(s) \/ PartyReceives(s) \/ ReceiverLearns(s) \/ PresentTicket(s)
    \/ Retransmit \/ Accept \/ Report \/ Answer \/ Lose

Spec == Init /\ [][Next]_vars

FairSpec ==
    /\ Spec
    /\ \A s \in Statement : WF_vars(PartyReceives(s)) /\ WF_vars(ReceiverLearns(s))
    /\ WF_vars(Retransmit) /\ WF_vars(Accept) /\ WF_vars(Report) /\ WF_vars(Answer)

AttestedIsPublished == attested \subseteq published
AcceptedIsAttested == accepted => cited \in attested
CitedArrives == cited # "nothing" ~> accepted

(* Witnesses: each of these is violated. *)
IsForgotten == cited \notin remembered \cup toReceiver \cup known \cup toParty
NeverNeedsTicket == ~(reported /\ ~accepted /\ cited = "other" /\ IsForgotten)
NeverNeedsRetired == ~(reported /\ ~accepted /\ cited = "own" /\ cited \in retired /\ IsForgotten)
NeverEvicted == ~(reported /\ pending /\ ~buffered)
=============================================================================
