----------------------------- MODULE Tendermint ------------------------------
\* Generated from Tendermint.mommie. The state space is that of docs/semantics.md.
\* A published statement is a record by, to, aud, rec: issuer, verifiers, auditors, record.
\* Left out, since nothing that is checked depends on it:
\*   published Relay_Precommit
\*   published Relay_Precommit_2
\*   published Relay_Prevote
\*   published Relay_Prevote_2
\*   published Relay_Proposal
\*   published Relay_Proposal_2
\*   published Relay_Proposal_3
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
  V,                  \* ROLE Validator, Tendermint.mommie:5
  stake,              \* CONST MAP<Validator, Int>, Tendermint.mommie:7
  f,                  \* CONST Int, Tendermint.mommie:9
  schedule,           \* CONST SEQ<Validator>, Tendermint.mommie:11
  Value,              \* TYPE Value
  Placements,         \* the sets of Byzantine principals that are tried
  AtMost_offer(_),    \* how often each Validator.offer may be called
  Ints,               \* the integers of inputs and Byzantine nodes
  MayLieProposal(_),  \* LIES Proposal
  ANYONE              \* the top of the auditor sets

VARIABLES
  byz,                       \* the Byzantine principals
  validAnswers,              \* what valid answers
  round,                     \* VAR Int, Tendermint.mommie:37
  step,                      \* VAR Step, Tendermint.mommie:38
  decision,                  \* VAR OPTION<Value>, Tendermint.mommie:39
  lockedValue,               \* VAR OPTION<Value>, Tendermint.mommie:40
  lockedRound,               \* VAR Int, Tendermint.mommie:41
  validValue,                \* VAR OPTION<Value>, Tendermint.mommie:42
  validRound,                \* VAR Int, Tendermint.mommie:43
  needsValue,                \* VAR Bool, Tendermint.mommie:45
  calls_offer,               \* how often offer was called
  fired_OnFresh,             \* the instances of OnFresh that have fired
  fired_OnRepeated,          \* the instances of OnRepeated that have fired
  fired_OnPolka,             \* the instances of OnPolka that have fired
  fired_OnNilPolka,          \* the instances of OnNilPolka that have fired
  fired_Decide,              \* the instances of Decide that have fired
  fired_SkipRounds,          \* the instances of SkipRounds that have fired
  fired_OnTimeoutPropose,    \* the instances of OnTimeoutPropose that have fired
  fired_OnTimeoutPrevote,    \* the instances of OnTimeoutPrevote that have fired
  fired_OnTimeoutPrecommit,  \* the instances of OnTimeoutPrecommit that have fired
  publishedProposal,         \* the Proposal statements of honest issuers
  publishedPrevote,          \* the Prevote statements of honest issuers
  publishedPrecommit         \* the Precommit statements of honest issuers

vars ==
  <<byz, validAnswers, round, step, decision, lockedValue, lockedRound, validValue, validRound,
    needsValue, calls_offer, fired_OnFresh, fired_OnRepeated, fired_OnPolka, fired_OnNilPolka,
    fired_Decide, fired_SkipRounds, fired_OnTimeoutPropose, fired_OnTimeoutPrevote,
    fired_OnTimeoutPrecommit, publishedProposal, publishedPrevote, publishedPrecommit>>

------------------------------------------------------------------------------
\* Values.

\* A statement with auditors A is auditable by all of B.
Covers(A, B) == B \subseteq A \/ ANYONE \in A

\* <<>> stands for NIL and SEQ{}, <<x>> for SOME(x) and SEQ{x}.
UpToOne(S) == {<<>>} \cup {<<x2>> : x2 \in S}

\* A quorum has at least one member.
IsPositive(n) == n > 0 \/ Assert(FALSE, <<"a quorum of this many issuers", n>>)

Remainder(m2, n) ==
  IF n > 0 THEN m2 % n ELSE IF n < 0 THEN m2 % (-n) ELSE Assert(FALSE, "division by zero")

\* The sum of the values of a function or sequence.
Sum(m2) ==
  LET A[S \in SUBSET (DOMAIN m2)] ==
        IF S = {} THEN 0 ELSE LET x2 == CHOOSE y \in S : TRUE IN m2[x2] + A[S \ {x2}]
  IN  A[DOMAIN m2]

\* The total of B[x] over the members x of A. One that B omits weighs nothing.
Weight(A, B) ==
  CHOOSE y \in {Sum([x2 \in {x2 \in S : x2 \in DOMAIN m2} |-> m2[x2]]) : S \in {A}, m2 \in {B}} :
    TRUE

\* The paper's 2f + 1, for any total stake.
quorum == Sum(stake) - f  \* Tendermint.mommie:33

proposer(r) == schedule[Remainder(r, Len(schedule)) + 1]  \* Tendermint.mommie:34

ASSUME \A principal \in DOMAIN stake : stake[principal] >= 0  \* Tendermint.mommie:15

ASSUME Sum(stake) >= 0  \* Tendermint.mommie:15

ASSUME f >= 0 /\ Sum(stake) > 3 * f  \* Tendermint.mommie:12

ASSUME Len(schedule) >= 1  \* Tendermint.mommie:13

------------------------------------------------------------------------------
\* Principals and faults.

\* The sets of Byzantine principals that FAULTS allows.
AllowedByz == {S \in SUBSET V : Weight(S \cap V, stake) <= f}

\* Whose records a quorum of weight n out of S can agree on: if its Byzantine members weigh less, an honest one has said it.
DecisiveByWeight(S, n, m2) == IF Weight(S \cap byz, m2) < n THEN S \ byz ELSE S

Principals == V

------------------------------------------------------------------------------
\* What inputs and Byzantine nodes range over.

\* What a Byzantine node can say about Precommit: the universe of the MODEL, and what it saw.
LiesPrecommit ==  \* Tendermint.mommie:30
  [r : Ints, id : UpToOne({<<"junk digest">>} \cup ({"DIGEST"} \X Value))]
  \cup {stm.rec : stm \in publishedPrecommit}

\* What a Byzantine node can say about Prevote: the universe of the MODEL, and what it saw.
LiesPrevote ==  \* Tendermint.mommie:29
  [r : Ints, id : UpToOne({<<"junk digest">>} \cup ({"DIGEST"} \X Value))]
  \cup {stm.rec : stm \in publishedPrevote}

\* What a Byzantine node can say about Proposal: the universe of the MODEL, and what it saw.
LiesProposal ==  \* Tendermint.mommie:28
  {lie \in [r : Ints, x : Value, since : Ints] : MayLieProposal(lie)}
  \cup {stm.rec : stm \in publishedProposal}

------------------------------------------------------------------------------
\* What is available, and what is held.

\* The Precommit records that i shows to n as a verifier or an auditor, auditable by all of B.
SeenPrecommitAudited(n, i, B) ==
  IF i \in byz
  THEN LiesPrecommit
  ELSE {stm.rec
          : stm \in {stm \in publishedPrecommit :
                       /\ stm.by = i
                       /\ n \in stm.to \/ n \in stm.aud \/ ANYONE \in stm.aud
                       /\ Covers(stm.aud, B)}}

\* The Prevote records that i shows to n as a verifier or an auditor, auditable by all of B.
SeenPrevoteAudited(n, i, B) ==
  IF i \in byz
  THEN LiesPrevote
  ELSE {stm.rec
          : stm \in {stm \in publishedPrevote :
                       /\ stm.by = i
                       /\ n \in stm.to \/ n \in stm.aud \/ ANYONE \in stm.aud
                       /\ Covers(stm.aud, B)}}

\* The Proposal records that i shows to n as a verifier or an auditor.
SeenProposal(n, i) ==
  IF i \in byz
  THEN LiesProposal
  ELSE {stm.rec
          : stm \in {stm \in publishedProposal :
                       stm.by = i /\ (n \in stm.to \/ n \in stm.aud \/ ANYONE \in stm.aud)}}

\* The Proposal records that i shows to n as a verifier or an auditor, auditable by all of B.
SeenProposalAudited(n, i, B) ==
  IF i \in byz
  THEN LiesProposal
  ELSE {stm.rec
          : stm \in {stm \in publishedProposal :
                       /\ stm.by = i
                       /\ n \in stm.to \/ n \in stm.aud \/ ANYONE \in stm.aud
                       /\ Covers(stm.aud, B)}}

------------------------------------------------------------------------------
\* The application.

\* EXTERN PURE Bool valid
valid(x) == validAnswers[x]  \* Tendermint.mommie:19

------------------------------------------------------------------------------
\* The first state.

Init ==
  /\ byz \in Placements
  /\ validAnswers \in [Value -> BOOLEAN]
  /\ round = [self \in V \ byz |-> 0]
  /\ step = [self \in V \ byz |-> "Proposing"]
  /\ decision = [self \in V \ byz |-> <<>>]
  /\ lockedValue = [self \in V \ byz |-> <<>>]
  /\ lockedRound = [self \in V \ byz |-> -1]
  /\ validValue = [self \in V \ byz |-> <<>>]
  /\ validRound = [self \in V \ byz |-> -1]
  /\ needsValue = [self \in V \ byz |-> proposer(0) = self]
  /\ calls_offer = [self \in V \ byz |-> 0]
  /\ fired_OnFresh = [self \in V \ byz |-> {}]
  /\ fired_OnRepeated = [self \in V \ byz |-> {}]
  /\ fired_OnPolka = [self \in V \ byz |-> {}]
  /\ fired_OnNilPolka = [self \in V \ byz |-> {}]
  /\ fired_Decide = [self \in V \ byz |-> {}]
  /\ fired_SkipRounds = [self \in V \ byz |-> {}]
  /\ fired_OnTimeoutPropose = [self \in V \ byz |-> {}]
  /\ fired_OnTimeoutPrevote = [self \in V \ byz |-> {}]
  /\ fired_OnTimeoutPrecommit = [self \in V \ byz |-> {}]
  /\ publishedProposal = {}
  /\ publishedPrevote = {}
  /\ publishedPrecommit = {}

------------------------------------------------------------------------------
\* NODE Validator

GetValue(self) ==  \* Tendermint.mommie:68
  /\ self \notin byz
  /\ calls_offer[self] < AtMost_offer(self)
  /\ decision[self] = <<>>
  /\ needsValue[self]
  /\ \E x \in Value :
       /\ valid(x) = TRUE
       /\ calls_offer' = [calls_offer EXCEPT ![self] = @ + 1]
       /\ needsValue' = [needsValue EXCEPT ![self] = FALSE]
       /\ publishedProposal' = publishedProposal
                               \cup {[by |-> self,
                                      to |-> V,
                                      aud |-> V,
                                      rec |-> [r |-> round[self], x |-> x, since |-> -1]]}
       /\ UNCHANGED <<byz, validAnswers, round, step, decision, lockedValue, lockedRound,
                      validValue, validRound, fired_OnFresh, fired_OnRepeated, fired_OnPolka,
                      fired_OnNilPolka, fired_Decide, fired_SkipRounds, fired_OnTimeoutPropose,
                      fired_OnTimeoutPrevote, fired_OnTimeoutPrecommit, publishedPrevote,
                      publishedPrecommit>>

OnFresh(self) ==  \* Tendermint.mommie:76
  /\ self \notin byz
  /\ decision[self] = <<>>
  /\ step[self] = "Proposing"
  /\ proposer(round[self]) = proposer(round[self])
  /\ \E p \in SeenProposalAudited(self, proposer(round[self]), V) :
       /\ p.r = round[self]
       /\ p.since = -1
       /\ <<p>> \notin fired_OnFresh[self]
       /\ LET id ==
                IF valid(p.x) /\ (lockedRound[self] = -1 \/ lockedValue[self] = <<p.x>>)
                THEN <<<<"DIGEST", p.x>>>>
                ELSE <<>>
          IN  /\ fired_OnFresh' = [fired_OnFresh EXCEPT ![self] = @ \cup {<<p>>}]
              /\ step' = [step EXCEPT ![self] = "Prevoting"]
              /\ publishedPrevote' = publishedPrevote
                                     \cup {[by |-> self,
                                            to |-> V,
                                            aud |-> V,
                                            rec |-> [r |-> round[self], id |-> id]]}
              /\ UNCHANGED <<byz, validAnswers, round, decision, lockedValue, lockedRound,
                             validValue, validRound, needsValue, calls_offer, fired_OnRepeated,
                             fired_OnPolka, fired_OnNilPolka, fired_Decide, fired_SkipRounds,
                             fired_OnTimeoutPropose, fired_OnTimeoutPrevote,
                             fired_OnTimeoutPrecommit, publishedProposal, publishedPrecommit>>

OnRepeated(self) ==  \* Tendermint.mommie:81
  /\ self \notin byz
  /\ decision[self] = <<>>
  /\ step[self] = "Proposing"
  /\ proposer(round[self]) = proposer(round[self])
  /\ \E p \in SeenProposalAudited(self, proposer(round[self]), V) :
       /\ p.r = round[self]
       /\ IsPositive(quorum) = TRUE
       /\ LET rec == [r |-> p.since, id |-> <<<<"DIGEST", p.x>>>>]
          IN  /\ Weight({by \in V : rec \in SeenPrevoteAudited(self, by, V)}, stake) >= quorum
              /\ <<p>> \notin fired_OnRepeated[self]
              /\ p.since >= 0
              /\ p.since < round[self]
       /\ LET id ==
                IF valid(p.x) /\ (lockedRound[self] <= p.since \/ lockedValue[self] = <<p.x>>)
                THEN <<<<"DIGEST", p.x>>>>
                ELSE <<>>
          IN  /\ fired_OnRepeated' = [fired_OnRepeated EXCEPT ![self] = @ \cup {<<p>>}]
              /\ step' = [step EXCEPT ![self] = "Prevoting"]
              /\ publishedPrevote' = publishedPrevote
                                     \cup {[by |-> self,
                                            to |-> V,
                                            aud |-> V,
                                            rec |-> [r |-> round[self], id |-> id]]}
              /\ UNCHANGED <<byz, validAnswers, round, decision, lockedValue, lockedRound,
                             validValue, validRound, needsValue, calls_offer, fired_OnFresh,
                             fired_OnPolka, fired_OnNilPolka, fired_Decide, fired_SkipRounds,
                             fired_OnTimeoutPropose, fired_OnTimeoutPrevote,
                             fired_OnTimeoutPrecommit, publishedProposal, publishedPrecommit>>

OnPolka(self) ==  \* Tendermint.mommie:89
  /\ self \notin byz
  /\ decision[self] = <<>>
  /\ step[self] # "Proposing"
  /\ validRound[self] < round[self]
  /\ proposer(round[self]) = proposer(round[self])
  /\ \E p \in SeenProposalAudited(self, proposer(round[self]), V) :
       /\ p.r = round[self]
       /\ IsPositive(quorum) = TRUE
       /\ (LET rec == [r |-> round[self], id |-> <<<<"DIGEST", p.x>>>>]
           IN  /\ Weight({by \in V : rec \in SeenPrevoteAudited(self, by, V)}, stake) >= quorum
               /\ <<p>> \notin fired_OnPolka[self]
               /\ valid(p.x))
          = TRUE
       /\ LET taken == step[self] = "Prevoting"
              id == <<<<"DIGEST", p.x>>>>
          IN  /\ fired_OnPolka' = [fired_OnPolka EXCEPT ![self] = @ \cup {<<p>>}]
              /\ step' = [step EXCEPT ![self] = IF taken THEN "Precommitting" ELSE @]
              /\ lockedValue' = [lockedValue EXCEPT ![self] = IF taken THEN <<p.x>> ELSE @]
              /\ lockedRound' = [lockedRound EXCEPT ![self] = IF taken THEN round[self] ELSE @]
              /\ validValue' = [validValue EXCEPT ![self] = <<p.x>>]
              /\ validRound' = [validRound EXCEPT ![self] = round[self]]
              /\ publishedPrecommit' = (IF taken
                                        THEN publishedPrecommit
                                             \cup {[by |-> self,
                                                    to |-> V,
                                                    aud |-> V,
                                                    rec |-> [r |-> round[self], id |-> id]]}
                                        ELSE publishedPrecommit)
              /\ UNCHANGED <<byz, validAnswers, round, decision, needsValue, calls_offer,
                             fired_OnFresh, fired_OnRepeated, fired_OnNilPolka, fired_Decide,
                             fired_SkipRounds, fired_OnTimeoutPropose, fired_OnTimeoutPrevote,
                             fired_OnTimeoutPrecommit, publishedProposal, publishedPrevote>>

OnNilPolka(self) ==  \* Tendermint.mommie:103
  /\ self \notin byz
  /\ decision[self] = <<>>
  /\ step[self] = "Prevoting"
  /\ IsPositive(quorum) = TRUE
  /\ LET m == [r |-> round[self], id |-> <<>>]
     IN  /\ Weight({by \in V : m \in SeenPrevoteAudited(self, by, V)}, stake) >= quorum
         /\ <<m>> \notin fired_OnNilPolka[self]
         /\ LET id == <<>>
            IN  /\ fired_OnNilPolka' = [fired_OnNilPolka EXCEPT ![self] = @ \cup {<<m>>}]
                /\ step' = [step EXCEPT ![self] = "Precommitting"]
                /\ publishedPrecommit' = publishedPrecommit
                                         \cup {[by |-> self,
                                                to |-> V,
                                                aud |-> V,
                                                rec |-> [r |-> round[self], id |-> id]]}
                /\ UNCHANGED <<byz, validAnswers, round, decision, lockedValue, lockedRound,
                               validValue, validRound, needsValue, calls_offer, fired_OnFresh,
                               fired_OnRepeated, fired_OnPolka, fired_Decide, fired_SkipRounds,
                               fired_OnTimeoutPropose, fired_OnTimeoutPrevote,
                               fired_OnTimeoutPrecommit, publishedProposal, publishedPrevote>>

\* The paper's validator now begins the next height, and takes no further part in this one.
Decide(self) ==  \* Tendermint.mommie:109
  /\ self \notin byz
  /\ decision[self] = <<>>
  /\ \E p \in UNION {SeenProposal(self, by) : by \in Principals} :
       /\ p \in SeenProposalAudited(self, proposer(p.r), V)
       /\ IsPositive(quorum) = TRUE
       /\ (LET rec == [r |-> p.r, id |-> <<<<"DIGEST", p.x>>>>]
           IN  /\ Weight({by2 \in V : rec \in SeenPrecommitAudited(self, by2, V)}, stake) >= quorum
               /\ <<p>> \notin fired_Decide[self]
               /\ valid(p.x))
          = TRUE
       /\ fired_Decide' = [fired_Decide EXCEPT ![self] = @ \cup {<<p>>}]
       /\ decision' = [decision EXCEPT ![self] = <<p.x>>]
       /\ UNCHANGED <<byz, validAnswers, round, step, lockedValue, lockedRound, validValue,
                      validRound, needsValue, calls_offer, fired_OnFresh, fired_OnRepeated,
                      fired_OnPolka, fired_OnNilPolka, fired_SkipRounds, fired_OnTimeoutPropose,
                      fired_OnTimeoutPrevote, fired_OnTimeoutPrecommit, publishedProposal,
                      publishedPrevote, publishedPrecommit>>

SkipRounds(self) ==  \* Tendermint.mommie:118
  /\ self \notin byz
  /\ decision[self] = <<>>
  /\ IsPositive(f + 1) = TRUE
  /\ \E m \in {[r |-> rec.r]
                 : rec \in UNION {{[r |-> rec2.r, kind |-> "is_Precommit"]
                                     : rec2 \in SeenPrecommitAudited(self, by, V)}
                                  \cup {[r |-> rec3.r, kind |-> "is_Prevote"]
                                          : rec3 \in SeenPrevoteAudited(self, by, V)}
                                  \cup {[r |-> rec4.r, kind |-> "is_Proposal"]
                                          : rec4 \in SeenProposalAudited(self, by, V)}
                                    : by \in DecisiveByWeight(V, f + 1, stake)}} :
       /\ Weight({by \in V :
                    {rec \in {[r |-> rec5.r, kind |-> "is_Precommit"]
                                : rec5 \in SeenPrecommitAudited(self, by, V)}
                             \cup {[r |-> rec6.r, kind |-> "is_Prevote"]
                                     : rec6 \in SeenPrevoteAudited(self, by, V)}
                             \cup {[r |-> rec7.r, kind |-> "is_Proposal"]
                                     : rec7 \in SeenProposalAudited(self, by, V)} :
                       rec.r = m.r}
                    # {}},
                 stake)
          >= f + 1
       /\ <<m>> \notin fired_SkipRounds[self]
       /\ m.r > round[self]
       /\ LET r == m.r
              taken == proposer(r) = self /\ validValue[self] # <<>>
          IN  /\ fired_SkipRounds' = [fired_SkipRounds EXCEPT ![self] = @ \cup {<<m>>}]
              /\ round' = [round EXCEPT ![self] = r]
              /\ step' = [step EXCEPT ![self] = "Proposing"]
              /\ needsValue' = [needsValue EXCEPT ![self] = /\ proposer(r) = self
                                                            /\ validValue[self] = <<>>]
              /\ publishedProposal' = (IF taken
                                       THEN publishedProposal
                                            \cup {[by |-> self,
                                                   to |-> V,
                                                   aud |-> V,
                                                   rec |-> [r |-> r,
                                                            x |-> validValue[self][1],
                                                            since |-> validRound[self]]]}
                                       ELSE publishedProposal)
              /\ UNCHANGED <<byz, validAnswers, decision, lockedValue, lockedRound, validValue,
                             validRound, calls_offer, fired_OnFresh, fired_OnRepeated,
                             fired_OnPolka, fired_OnNilPolka, fired_Decide, fired_OnTimeoutPropose,
                             fired_OnTimeoutPrevote, fired_OnTimeoutPrecommit, publishedPrevote,
                             publishedPrecommit>>

OnTimeoutPropose(self) ==  \* Tendermint.mommie:123
  /\ self \notin byz
  /\ decision[self] = <<>>
  /\ step[self] = "Proposing"
  /\ \E r \in {round[self]} :
       /\ <<r>> \notin fired_OnTimeoutPropose[self]
       /\ proposer(r) # self
       /\ LET id == <<>>
          IN  /\ fired_OnTimeoutPropose' = [fired_OnTimeoutPropose EXCEPT ![self] = @ \cup {<<r>>}]
              /\ step' = [step EXCEPT ![self] = "Prevoting"]
              /\ publishedPrevote' = publishedPrevote
                                     \cup {[by |-> self,
                                            to |-> V,
                                            aud |-> V,
                                            rec |-> [r |-> round[self], id |-> id]]}
              /\ UNCHANGED <<byz, validAnswers, round, decision, lockedValue, lockedRound,
                             validValue, validRound, needsValue, calls_offer, fired_OnFresh,
                             fired_OnRepeated, fired_OnPolka, fired_OnNilPolka, fired_Decide,
                             fired_SkipRounds, fired_OnTimeoutPrevote, fired_OnTimeoutPrecommit,
                             publishedProposal, publishedPrecommit>>

OnTimeoutPrevote(self) ==  \* Tendermint.mommie:129
  /\ self \notin byz
  /\ decision[self] = <<>>
  /\ step[self] = "Prevoting"
  /\ IsPositive(quorum) = TRUE
  /\ LET m == [r |-> round[self]]
     IN  /\ Weight({by \in V : {rec \in SeenPrevoteAudited(self, by, V) : rec.r = round[self]} # {}},
                   stake)
            >= quorum
         /\ <<m>> \notin fired_OnTimeoutPrevote[self]
         /\ LET id == <<>>
            IN  /\ fired_OnTimeoutPrevote' = [fired_OnTimeoutPrevote EXCEPT ![self] = @ \cup {<<m>>}]
                /\ step' = [step EXCEPT ![self] = "Precommitting"]
                /\ publishedPrecommit' = publishedPrecommit
                                         \cup {[by |-> self,
                                                to |-> V,
                                                aud |-> V,
                                                rec |-> [r |-> round[self], id |-> id]]}
                /\ UNCHANGED <<byz, validAnswers, round, decision, lockedValue, lockedRound,
                               validValue, validRound, needsValue, calls_offer, fired_OnFresh,
                               fired_OnRepeated, fired_OnPolka, fired_OnNilPolka, fired_Decide,
                               fired_SkipRounds, fired_OnTimeoutPropose, fired_OnTimeoutPrecommit,
                               publishedProposal, publishedPrevote>>

OnTimeoutPrecommit(self) ==  \* Tendermint.mommie:135
  /\ self \notin byz
  /\ decision[self] = <<>>
  /\ IsPositive(quorum) = TRUE
  /\ LET m == [r |-> round[self]]
     IN  /\ Weight({by \in V :
                      {rec \in SeenPrecommitAudited(self, by, V) : rec.r = round[self]} # {}},
                   stake)
            >= quorum
         /\ <<m>> \notin fired_OnTimeoutPrecommit[self]
         /\ LET r == round[self] + 1
                taken == proposer(r) = self /\ validValue[self] # <<>>
            IN  /\ fired_OnTimeoutPrecommit' = [fired_OnTimeoutPrecommit EXCEPT ![self] = @
                                                                                          \cup {<<m>>}]
                /\ round' = [round EXCEPT ![self] = r]
                /\ step' = [step EXCEPT ![self] = "Proposing"]
                /\ needsValue' = [needsValue EXCEPT ![self] = /\ proposer(r) = self
                                                              /\ validValue[self] = <<>>]
                /\ publishedProposal' = (IF taken
                                         THEN publishedProposal
                                              \cup {[by |-> self,
                                                     to |-> V,
                                                     aud |-> V,
                                                     rec |-> [r |-> r,
                                                              x |-> validValue[self][1],
                                                              since |-> validRound[self]]]}
                                         ELSE publishedProposal)
                /\ UNCHANGED <<byz, validAnswers, decision, lockedValue, lockedRound, validValue,
                               validRound, calls_offer, fired_OnFresh, fired_OnRepeated,
                               fired_OnPolka, fired_OnNilPolka, fired_Decide, fired_SkipRounds,
                               fired_OnTimeoutPropose, fired_OnTimeoutPrevote, publishedPrevote,
                               publishedPrecommit>>

------------------------------------------------------------------------------
\* The system.

Next ==
  \/ \E self \in V : GetValue(self)
  \/ \E self \in V : OnFresh(self)
  \/ \E self \in V : OnRepeated(self)
  \/ \E self \in V : OnPolka(self)
  \/ \E self \in V : OnNilPolka(self)
  \/ \E self \in V : Decide(self)
  \/ \E self \in V : SkipRounds(self)
  \/ \E self \in V : OnTimeoutPropose(self)
  \/ \E self \in V : OnTimeoutPrevote(self)
  \/ \E self \in V : OnTimeoutPrecommit(self)

Spec == Init /\ [][Next]_vars

------------------------------------------------------------------------------
\* Properties.

Agreement ==  \* Tendermint.mommie:142
  \A p \in V \ byz, q \in V \ byz :
    (decision[p] # <<>> /\ decision[q] # <<>>) => decision[p] = decision[q]

Validity == \A p \in V \ byz : decision[p] # <<>> => valid(decision[p][1])  \* Tendermint.mommie:144

==============================================================================
