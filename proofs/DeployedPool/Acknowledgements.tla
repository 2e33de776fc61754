-------------------------- MODULE Acknowledgements --------------------------
(***************************************************************************)
(* When may an issuer stop retransmitting?                                 *)
(*                                                                         *)
(* An honest issuer publishes one statement, the carrier, several times.   *)
(* Each publication has its own citations and id, and is retransmitted     *)
(* until an honest verifier acknowledges it or the issuer retires it.      *)
(*                                                                         *)
(* A Byzantine relay sees every publication.  It can strip citations,      *)
(* replay old messages, put any id that it knows into the envelope, and    *)
(* delay acknowledgements.  Tokens are sound here (see DeployedPool), so   *)
(* it cannot invent a statement or a citation.                             *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    Citations,        \* the sets of statements that a publication may cite
    MaxPublications,
    AckNames,         \* "message": a hash of the exact message; or only the "statement"
    Ids,              \* of publications: "random", a predictable "counter", or "none"
    Announcements,    \* are answered for the exact "message", or from a cache of "names"
    HandshakeKey,     \* who holds the key that authenticates the verifier's connection
    ChecksConnection  \* whether acknowledgements count only on that connection

VARIABLES
    cites,     \* cites[k]: the citations of publication k
    pending,   \* the publications that the issuer retransmits
    held,      \* the statements that the verifier holds
    seen,      \* whether the verifier has ever accepted the carrier
    acks,      \* every acknowledgement so far: each may arrive late, or twice
    promised,  \* history: what the semantics promises, and has not arrived yet
    direct     \* history: whether the issuer has ever sent a publication itself

vars == <<cites, pending, held, seen, acks, promised, direct>>

Carrier == "carrier"
Statement == {Carrier} \cup UNION Citations
Publication == 1 .. MaxPublications

Message(k) == [cites |-> cites[k], id |-> k]
Contents(m) == {Carrier} \cup m.cites

(* Hashes are injective, so a name is the fields that it covers. *)
Name(m) ==
    [cites |-> IF AckNames = "message" THEN m.cites ELSE {},
     id |-> IF Ids = "none" THEN 0 ELSE m.id]

Init ==
    /\ cites = <<>> /\ pending = {} /\ held = {} /\ seen = FALSE
    /\ acks = {} /\ promised = {} /\ direct = FALSE

-----------------------------------------------------------------------------
(* The issuer *)

Publish(cited) ==
    /\ Len(cites) < MaxPublications
    /\ cites' = Append(cites, cited)
    /\ pending' = pending \cup {Len(cites) + 1}
    /\ promised' = promised \cup (({Carrier} \cup cited) \ held)
    /\ UNCHANGED <<held, seen, acks, direct>>

Retire ==
    /\ pending' = {} /\ promised' = {}
    /\ UNCHANGED <<cites, held, seen, acks, direct>>

Stop(k) ==
    /\ k \in pending /\ Name(Message(k)) \in acks
    /\ pending' = pending \ {k}
    /\ UNCHANGED <<cites, held, seen, acks, promised, direct>>

-----------------------------------------------------------------------------
(* The verifier *)

Accept(m) ==
    /\ held' = held \cup Contents(m)
    /\ promised' = promised \ Contents(m)
    /\ seen' = TRUE
    /\ acks' = acks \cup {Name(m)}
    /\ UNCHANGED <<cites, pending>>

Retransmit(k) == k \in pending /\ Accept(Message(k)) /\ direct' = TRUE

RetireCopy(s) ==
    /\ held' = held \ {s}
    /\ UNCHANGED <<cites, pending, seen, acks, promised, direct>>

Acknowledge(k) ==
    /\ acks' = acks \cup {Name(Message(k))}
    /\ UNCHANGED <<cites, pending, held, seen, promised, direct>>

(* The issuer asks whether a relay has delivered publication k.  A sound   *)
(* answer only repeats an acknowledgement, so it leaves the state as it is.*)
Announce(k) ==
    /\ k \in pending
    /\ IF Announcements = "names" THEN seen ELSE Name(Message(k)) \in acks
    /\ Acknowledge(k)

-----------------------------------------------------------------------------
(* The Byzantine relay *)

KnownIds == IF Ids = "counter" THEN Publication ELSE DOMAIN cites

Relay ==
    \E k \in DOMAIN cites, id \in KnownIds :
        \E kept \in SUBSET cites[k] :
            Accept([cites |-> kept, id |-> id]) /\ UNCHANGED direct

Impersonate(k) ==
    /\ k \in pending
    /\ "relay" \in HandshakeKey \/ ~ChecksConnection
    /\ Acknowledge(k)

-----------------------------------------------------------------------------
Next ==
    \/ \E cited \in Citations : Publish(cited)
    \/ \E k \in Publication : Retransmit(k) \/ Stop(k) \/ Announce(k) \/ Impersonate(k)
    \/ \E s \in held : RetireCopy(s)
    \/ Retire \/ Relay

Spec == Init /\ [][Next]_vars

(* The connection between the honest nodes works.  The relay need not. *)
FairSpec == Spec /\ \A k \in Publication : WF_vars(Retransmit(k)) /\ WF_vars(Stop(k))

PromisedIsPending == promised \subseteq UNION {Contents(Message(k)) : k \in pending}
PromisedArrives == \A s \in Statement : s \in promised ~> s \notin promised
SendingEnds == <>[](pending = {})

(* Witnesses: each of these is violated. *)
NeverStripped == ~(Len(cites) = 1 /\ Carrier \in held /\ promised # {})
NeverRenewed == ~(seen /\ Carrier \in promised)
NeverSpared == ~direct => \A k \in Publication : ~ENABLED Stop(k)
=============================================================================
