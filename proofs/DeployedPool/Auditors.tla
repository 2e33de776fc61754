------------------------------ MODULE Auditors ------------------------------
(***************************************************************************)
(* Can an auditor cite what it has accepted?                               *)
(*                                                                         *)
(* One statement has several honest auditors.  Its evidence is a set of    *)
(* valid tokens: a MAC for each auditor, which only that auditor can       *)
(* check, and a signature, which all can.  A Byzantine node cites the      *)
(* statement with any part of the evidence.  An auditor that holds the     *)
(* statement may cite it to another, and retransmits until it is accepted. *)
(***************************************************************************)
CONSTANTS
    Auditor,
    AcceptsFor  \* evidence must convince "all" auditors, or only the auditor "itself"

VARIABLES
    evidence,  \* evidence[a]: the tokens that a has checked and kept; empty until it holds the statement
    pending,   \* pairs <<a, b>>: a retransmits its citation to b
    promised   \* history: the auditors to which an honest one has cited the statement

vars == <<evidence, pending, promised>>

Token == Auditor \cup {"signature"}
Checks(a) == {a, "signature"}
Holds(a) == evidence[a] # {}

(* A token that an auditor cannot check may be invalid, so it does not count. *)
Accepts(a, tokens) ==
    \A b \in IF AcceptsFor = "all" THEN Auditor ELSE {a} :
        tokens \cap Checks(a) \cap Checks(b) # {}

Receive(a, tokens) ==
    /\ Accepts(a, tokens)
    /\ evidence' = [evidence EXCEPT ![a] = @ \cup (tokens \cap Checks(a))]

Init == evidence = [a \in Auditor |-> {}] /\ pending = {} /\ promised = {}

Strip(a) == \E tokens \in SUBSET Token : Receive(a, tokens) /\ UNCHANGED <<pending, promised>>

Cite(a, b) ==
    /\ Holds(a) /\ b \notin promised \cup {a}
    /\ pending' = pending \cup {<<a, b>>} /\ promised' = promised \cup {b}
    /\ UNCHANGED evidence

Retransmit(a, b) ==
    /\ <<a, b>> \in pending /\ Receive(b, evidence[a])
    /\ pending' = pending \ {<<a, b>>}
    /\ UNCHANGED promised

Next == \E a, b \in Auditor : Strip(a) \/ Cite(a, b) \/ Retransmit(a, b)

Spec == Init /\ [][Next]_vars
FairSpec == Spec /\ \A a, b \in Auditor : WF_vars(Retransmit(a, b))

Transfer == \A a, b \in Auditor : Holds(a) => Accepts(b, evidence[a])
CitedArrives == \A b \in Auditor : b \in promised ~> Holds(b)

(* A witness: it is violated. *)
NeverPassedOn == ~\E b \in promised : evidence[b] = {"signature"} /\ pending = {}
=============================================================================
