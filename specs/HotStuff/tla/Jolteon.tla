------------------------------- MODULE Jolteon -------------------------------
\* Generated from Jolteon.mommie. The state space is that of docs/semantics.md.
\* A published statement is a record by, to, aud, rec: issuer, verifiers, auditors, record.
\* Left out, since nothing that is checked depends on it:
\*   published Relay_Timeout
\*   published Relay_Vote
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
  R,             \* ROLE Replica, Jolteon.mommie:5
  f,             \* CONST Int, Jolteon.mommie:7
  Op,            \* TYPE Op
  OrderR,        \* the members of role Replica in the order of the MODEL
  Placements,    \* the sets of Byzantine principals that are tried
  AtMost_offer,  \* how often each Replica.offer may be called
  Ints,          \* the integers of inputs and Byzantine nodes
  ANYONE         \* the top of the auditor sets

VARIABLES
  byz,                     \* the Byzantine principals
  round,                   \* VAR Int, Jolteon.mommie:25
  voted,                   \* VAR Int, Jolteon.mommie:27
  gaveUp,                  \* VAR Int, Jolteon.mommie:28
  proposed,                \* VAR Int, Jolteon.mommie:29
  high,                    \* VAR Int, Jolteon.mommie:31
  tip,                     \* VAR OPTION<DIGEST<Block>>, Jolteon.mommie:32
  blocks,                  \* VAR SET<Block>, Jolteon.mommie:34
  log,                     \* VAR SET<Block>, Jolteon.mommie:36
  accepted_lies,           \* GHOST VAR Int, Jolteon.mommie:24
  returned_DIGEST_Block_,  \* GHOST VAR SET<DIGEST<Block>>, Jolteon.mommie:24
  calls_offer,             \* how often offer was called
  fired_Endorse,           \* the instances of Endorse that have fired
  fired_Commit,            \* the instances of Commit that have fired
  fired_Advance,           \* the instances of Advance that have fired
  publishedBlock,          \* the Block statements of honest issuers
  publishedVote,           \* the Vote statements of honest issuers
  publishedTimeout         \* the Timeout statements of honest issuers

vars ==
  <<byz, round, voted, gaveUp, proposed, high, tip, blocks, log, accepted_lies,
    returned_DIGEST_Block_, calls_offer, fired_Endorse, fired_Commit, fired_Advance, publishedBlock,
    publishedVote, publishedTimeout>>

------------------------------------------------------------------------------
\* Values.

RECURSIVE Closure(_, _)
\* The least superset of A that has, with each key x of B, the keys in B[x].
Closure(A, B) ==
  CHOOSE y2 \in {LET more == (DOMAIN m \ S) \cap UNION {m[x2] : x2 \in S \cap DOMAIN m}
                 IN  IF more = {} THEN S ELSE Closure(S \cup more, m)
                   : S \in {A}, m \in {B}} :
    TRUE

\* A statement with auditors A is auditable by all of B.
Covers(A, B) == B \subseteq A \/ ANYONE \in A

RECURSIVE BlockExtends(_, _)
\* The digest A is B, or names a Block with a parent that extends B.
BlockExtends(A, B) ==
  \/ A = B
  \/ /\ A # <<"junk digest">>
     /\ \E x2 \in (IF A[2].parent = <<>> THEN {} ELSE {A[2].parent[1]}) : BlockExtends(x2, B)

Max(S) == CHOOSE x2 \in S : \A y2 \in S : x2 >= y2

\* <<>> stands for NIL and SEQ{}, <<x>> for SOME(x) and SEQ{x}.
UpToOne(S) == {<<>>} \cup {<<x2>> : x2 \in S}

\* A quorum has at least one member.
IsPositive(n) == n > 0 \/ Assert(FALSE, <<"a quorum of this many issuers", n>>)

Remainder(m, n) ==
  IF n > 0 THEN m % n ELSE IF n < 0 THEN m % (-n) ELSE Assert(FALSE, "division by zero")

\* The keys of A, in the lexicographic order of their values. Equal values are an error.
Sorted(A) ==
  CHOOSE y2 \in {IF Cardinality({m[x2] : x2 \in DOMAIN m}) = Cardinality(DOMAIN m)
                 THEN [n \in 1..Cardinality(DOMAIN m) |->
                         CHOOSE x2 \in DOMAIN m :
                           Cardinality({other \in DOMAIN m :
                                          \E i \in DOMAIN m[other] :
                                            /\ m[other][i] < m[x2][i]
                                            /\ \A j \in 1..i - 1 : m[other][j] = m[x2][j]})
                           + 1
                           = n]
                      \o <<>>
                 ELSE Assert(FALSE, <<"SORT: two members have the same keys", m>>)
                   : m \in {A}} :
    TRUE

leader(r) == OrderR[Remainder(r, Cardinality(R)) + 1]  \* Jolteon.mommie:22

ASSUME Cardinality(R) = 3 * f + 1  \* Jolteon.mommie:8

------------------------------------------------------------------------------
\* Principals and faults.

\* The sets of Byzantine principals that FAULTS allows.
AllowedByz == {S \in SUBSET R : Cardinality(S \cap R) <= f}

\* Whose records a quorum of n out of S can agree on: if fewer than n of S are Byzantine, an honest one has said it.
Decisive(S, n) == IF Cardinality(S \cap byz) < n THEN S \ byz ELSE S

Principals == R

------------------------------------------------------------------------------
\* What inputs and Byzantine nodes range over.

\* Junk, and the digests of Block that honest nodes have made public.
RevealedBlock == {<<"junk digest">>} \cup UNION {returned_DIGEST_Block_[self] : self \in R \ byz}

\* What a Byzantine node can say about Block: the universe of the MODEL, and what it saw.
LiesBlock ==  \* Jolteon.mommie:17
  [r : Ints, parentRound : Ints, parent : UpToOne(RevealedBlock \cup ({"DIGEST"} \X {})), op : Op]
  \cup {stm.rec : stm \in publishedBlock}

\* What a Byzantine node can say about Timeout: the universe of the MODEL, and what it saw.
LiesTimeout ==  \* Jolteon.mommie:20
  [r : Ints, high : Ints] \cup {stm.rec : stm \in publishedTimeout}

\* What a Byzantine node can say about Vote: the universe of the MODEL, and what it saw.
LiesVote ==  \* Jolteon.mommie:18
  [r : Ints, id : RevealedBlock \cup ({"DIGEST"} \X LiesBlock)]
  \cup {stm.rec : stm \in publishedVote}

------------------------------------------------------------------------------
\* What is available, and what is held.

\* The Timeout records that i shows to n as a verifier or an auditor, auditable by all of B.
SeenTimeoutAudited(n, i, B) ==
  IF i \in byz
  THEN LiesTimeout
  ELSE {stm.rec
          : stm \in {stm \in publishedTimeout :
                       /\ stm.by = i
                       /\ n \in stm.to \/ n \in stm.aud \/ ANYONE \in stm.aud
                       /\ Covers(stm.aud, B)}}

\* The Vote records that i shows to n as a verifier or an auditor, auditable by all of B.
SeenVoteAudited(n, i, B) ==
  IF i \in byz
  THEN LiesVote
  ELSE {stm.rec
          : stm \in {stm \in publishedVote :
                       /\ stm.by = i
                       /\ n \in stm.to \/ n \in stm.aud \/ ANYONE \in stm.aud
                       /\ Covers(stm.aud, B)}}

\* The Block records that i shows to n as one of its verifiers.
SentBlock(n, i) ==
  IF i \in byz
  THEN LiesBlock
  ELSE {stm.rec : stm \in {stm \in publishedBlock : stm.by = i /\ n \in stm.to}}

\* The Block records that this pattern has to try; a Byzantine node's are built field by field.
Candidates1_Block(self) ==  \* Jolteon.mommie:59
  IF leader(round[self]) \notin byz
  THEN SentBlock(self, leader(round[self]))
  ELSE LET each_b_r == {round[self]} \cap Ints
           each_b_parent == UpToOne(RevealedBlock \cup ({"DIGEST"} \X {}))
       IN  UNION {UNION {UNION {{[r |-> b_r,
                                  parentRound |-> b_parentRound,
                                  parent |-> b_parent,
                                  op |-> b_op]
                                   : b_op \in Op}
                                  : b_parent \in each_b_parent}
                           : b_parentRound \in Ints}
                    : b_r \in each_b_r}
           \cup {stm.rec : stm \in publishedBlock}

------------------------------------------------------------------------------
\* The first state.

Init ==
  /\ byz \in Placements
  /\ round = [self \in R \ byz |-> 1]
  /\ voted = [self \in R \ byz |-> 0]
  /\ gaveUp = [self \in R \ byz |-> 0]
  /\ proposed = [self \in R \ byz |-> 0]
  /\ high = [self \in R \ byz |-> 0]
  /\ tip = [self \in R \ byz |-> <<>>]
  /\ blocks = [self \in R \ byz |-> {}]
  /\ log = [self \in R \ byz |-> {}]
  /\ accepted_lies = [self \in R \ byz |-> 0]
  /\ returned_DIGEST_Block_ = [self \in R \ byz |->
                                 IF 0 <= 2
                                 THEN (IF <<>> = <<>> THEN {} ELSE {<<>>[1]})
                                      \cup UNION {IF x_primepart0.parent = <<>>
                                                  THEN {}
                                                  ELSE {x_primepart0.parent[1]}
                                                    : x_primepart0 \in {}}
                                      \cup {<<"DIGEST", held_prime>> : held_prime \in {}}
                                      \cup UNION {IF x_primepart0.parent = <<>>
                                                  THEN {}
                                                  ELSE {x_primepart0.parent[1]}
                                                    : x_primepart0 \in {}}
                                      \cup {<<"DIGEST", held_prime>> : held_prime \in {}}
                                      \cup {<<"DIGEST", tested_prime1>> : tested_prime1 \in {}}
                                 ELSE {}]
  /\ calls_offer = [self \in R \ byz |-> 0]
  /\ fired_Endorse = [self \in R \ byz |-> {}]
  /\ fired_Commit = [self \in R \ byz |-> {}]
  /\ fired_Advance = [self \in R \ byz |-> {}]
  /\ publishedBlock = {}
  /\ publishedVote = {}
  /\ publishedTimeout = {}

------------------------------------------------------------------------------
\* NODE Replica

parents(self, b) == {p \in blocks[self] : <<<<"DIGEST", p>>>> = b.parent}  \* Jolteon.mommie:40

hasQc(self, b) ==  \* Jolteon.mommie:42
  \/ b.parent = <<>> /\ b.parentRound = 0
  \/ /\ b.parent # <<>>
     /\ b.parent[1] = b.parent[1]
     /\ IsPositive(2 * f + 1)
     /\ LET rec == [r |-> b.parentRound, id |-> b.parent[1]]
        IN  Cardinality({by \in R : rec \in SeenVoteAudited(self, by, R)}) >= 2 * f + 1

Propose(self) ==  \* Jolteon.mommie:46
  /\ self \notin byz
  /\ calls_offer[self] < AtMost_offer
  /\ proposed[self] < round[self]
  /\ \E op \in Op :
       /\ leader(round[self]) = self
       /\ calls_offer' = [calls_offer EXCEPT ![self] = @ + 1]
       /\ proposed' = [proposed EXCEPT ![self] = round[self]]
       /\ returned_DIGEST_Block_' = [returned_DIGEST_Block_ EXCEPT ![self] = @
                                                                             \cup (LET published_prime ==
                                                                                         [r |-> round[self],
                                                                                          parentRound |-> high[self],
                                                                                          parent |-> tip[self],
                                                                                          op |-> op]
                                                                                   IN  (IF published_prime.parent = <<>>
                                                                                        THEN {}
                                                                                        ELSE {published_prime.parent[1]})
                                                                                       \cup {<<"DIGEST",
                                                                                               held_prime>>
                                                                                               : held_prime \in {published_prime}})]
       /\ publishedBlock' = publishedBlock
                            \cup {[by |-> self,
                                   to |-> R,
                                   aud |-> {},
                                   rec |-> [r |-> round[self],
                                            parentRound |-> high[self],
                                            parent |-> tip[self],
                                            op |-> op]]}
       /\ UNCHANGED <<byz, round, voted, gaveUp, high, tip, blocks, log, accepted_lies,
                      fired_Endorse, fired_Commit, fired_Advance, publishedVote, publishedTimeout>>

\* The block's QC is from the previous round, or is at least as high as every QC in that round's TC.
\* `parentRound <= high` makes Lock run first.
Endorse(self) ==  \* Jolteon.mommie:58
  /\ self \notin byz
  /\ voted[self] < round[self]
  /\ leader(round[self]) = leader(round[self])
  /\ \E b \in Candidates1_Block(self) :
       /\ b.r = round[self]
       /\ <<b>> \notin fired_Endorse[self]
       /\ b.parentRound <= high[self]
       /\ hasQc(self, b) = TRUE
       /\ (\/ b.parentRound = round[self] - 1
           \/ /\ IsPositive(2 * f + 1)
              /\ Cardinality({by \in R :
                                {rec \in SeenTimeoutAudited(self, by, R) :
                                   rec.r = round[self] - 1 /\ rec.high <= b.parentRound}
                                # {}})
                 >= 2 * f + 1)
          = TRUE
       /\ fired_Endorse' = [fired_Endorse EXCEPT ![self] = @ \cup {<<b>>}]
       /\ voted' = [voted EXCEPT ![self] = round[self]]
       /\ returned_DIGEST_Block_' = [returned_DIGEST_Block_ EXCEPT ![self] = @
                                                                             \cup (LET published_prime ==
                                                                                         [r |-> round[self],
                                                                                          id |-> <<"DIGEST",
                                                                                                   b>>]
                                                                                   IN  {published_prime.id})]
       /\ publishedVote' = publishedVote
                           \cup {[by |-> self,
                                  to |-> {leader(round[self] + 1)},
                                  aud |-> R,
                                  rec |-> [r |-> round[self], id |-> <<"DIGEST", b>>]]}
       /\ UNCHANGED <<byz, round, gaveUp, proposed, high, tip, blocks, log, accepted_lies,
                      calls_offer, fired_Commit, fired_Advance, publishedBlock, publishedTimeout>>

Lock(self) ==  \* Jolteon.mommie:70
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E v \in UNION {SeenVoteAudited(self, by, R) : by \in Decisive(R, 2 * f + 1)} :
       /\ Cardinality({by \in R : v \in SeenVoteAudited(self, by, R)}) >= 2 * f + 1
       /\ v.r > high[self]
       /\ LET accepted_lies1 ==
                IF accepted_lies[self] <= 2 /\ Cardinality(R \ (R \ byz)) >= 2 * f + 1
                THEN accepted_lies[self] + 1
                ELSE accepted_lies[self]
              tip1 == <<v.id>>
          IN  /\ round' = [round EXCEPT ![self] = Max({@, v.r + 1})]
              /\ high' = [high EXCEPT ![self] = v.r]
              /\ tip' = [tip EXCEPT ![self] = tip1]
              /\ accepted_lies' = [accepted_lies EXCEPT ![self] = accepted_lies1]
              /\ returned_DIGEST_Block_' = [returned_DIGEST_Block_ EXCEPT ![self] = @
                                                                                    \cup (IF accepted_lies1
                                                                                             <= 2
                                                                                          THEN IF tip1 = <<>>
                                                                                               THEN {}
                                                                                               ELSE {tip1[1]}
                                                                                          ELSE {})]
              /\ UNCHANGED <<byz, voted, gaveUp, proposed, blocks, log, calls_offer, fired_Endorse,
                             fired_Commit, fired_Advance, publishedBlock, publishedVote,
                             publishedTimeout>>

\* A certified block commits its parent, with all ancestors, if their rounds are consecutive.
Commit(self) ==  \* Jolteon.mommie:80
  /\ self \notin byz
  /\ \E b \in UNION {SentBlock(self, by) : by \in Principals} :
       /\ b \in SentBlock(self, leader(b.r))
       /\ IsPositive(2 * f + 1) = TRUE
       /\ (LET rec == [r |-> b.r, id |-> <<"DIGEST", b>>]
           IN  /\ Cardinality({by2 \in R : rec \in SeenVoteAudited(self, by2, R)}) >= 2 * f + 1
               /\ <<b>> \notin fired_Commit[self]
               /\ b.parent = <<>> \/ parents(self, b) # {})
          = TRUE
       /\ LET heads == {p \in parents(self, b) : p.r + 1 = b.r}
              chain == Closure(heads, [x \in blocks[self] \cup heads |-> parents(self, x)])
              elements == Sorted([y \in chain \ log[self] |-> <<y.r>>])
              outcomes ==
                LET each[i \in 0..Len(elements)] ==
                      IF i = 0 THEN {<<>>} ELSE UNION {{<<>>} : before \in each[i - 1]}
                IN  each[Len(elements)]
          IN  /\ outcomes # {}
              /\ LET accepted_lies1 ==
                       IF /\ accepted_lies[self] <= 2
                          /\ \/ Cardinality({leader(b.r)} \ ({leader(b.r)} \ byz)) > 0
                             \/ Cardinality(R \ (R \ byz)) >= 2 * f + 1
                       THEN accepted_lies[self] + 1
                       ELSE accepted_lies[self]
                     blocks1 == blocks[self] \cup {b}
                     log1 == log[self] \cup chain
                 IN  /\ fired_Commit' = [fired_Commit EXCEPT ![self] = @ \cup {<<b>>}]
                     /\ blocks' = [blocks EXCEPT ![self] = blocks1]
                     /\ log' = [log EXCEPT ![self] = log1]
                     /\ accepted_lies' = [accepted_lies EXCEPT ![self] = accepted_lies1]
                     /\ returned_DIGEST_Block_' = [returned_DIGEST_Block_ EXCEPT ![self] = @
                                                                                           \cup (IF accepted_lies1
                                                                                                    <= 2
                                                                                                 THEN UNION {IF x_primepart0.parent = <<>>
                                                                                                             THEN {}
                                                                                                             ELSE {x_primepart0.parent[1]}
                                                                                                               : x_primepart0 \in blocks1}
                                                                                                      \cup {<<"DIGEST",
                                                                                                              held_prime>>
                                                                                                              : held_prime \in blocks1}
                                                                                                      \cup UNION {IF x_primepart0.parent = <<>>
                                                                                                                  THEN {}
                                                                                                                  ELSE {x_primepart0.parent[1]}
                                                                                                                    : x_primepart0 \in log1}
                                                                                                      \cup {<<"DIGEST",
                                                                                                              held_prime>>
                                                                                                              : held_prime \in log1}
                                                                                                      \cup {<<"DIGEST",
                                                                                                              tested_prime1>>
                                                                                                              : tested_prime1 \in blocks1}
                                                                                                 ELSE {})]
                     /\ UNCHANGED <<byz, round, voted, gaveUp, proposed, high, tip, calls_offer,
                                    fired_Endorse, fired_Advance, publishedBlock, publishedVote,
                                    publishedTimeout>>

GiveUp(self) ==  \* Jolteon.mommie:92
  /\ self \notin byz
  /\ \E r \in {round[self]} :
       /\ gaveUp[self] < r
       /\ voted' = [voted EXCEPT ![self] = r]
       /\ gaveUp' = [gaveUp EXCEPT ![self] = r]
       /\ publishedTimeout' = publishedTimeout
                              \cup {[by |-> self,
                                     to |-> R,
                                     aud |-> R,
                                     rec |-> [r |-> r, high |-> high[self]]]}
       /\ UNCHANGED <<byz, round, proposed, high, tip, blocks, log, accepted_lies,
                      returned_DIGEST_Block_, calls_offer, fired_Endorse, fired_Commit,
                      fired_Advance, publishedBlock, publishedVote>>

\* A Timeout counts once the replica has seen a QC as high as it claims. The next leader needs that QC too.
Advance(self) ==  \* Jolteon.mommie:103
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E t \in {[r |-> rec.r]
                 : rec \in UNION {{rec \in SeenTimeoutAudited(self, by, R) : rec.high <= high[self]}
                                    : by \in Decisive(R, 2 * f + 1)}} :
       /\ Cardinality({by \in R :
                         {rec \in SeenTimeoutAudited(self, by, R) :
                            rec.r = t.r /\ rec.high <= high[self]}
                         # {}})
          >= 2 * f + 1
       /\ <<t>> \notin fired_Advance[self]
       /\ t.r >= round[self]
       /\ LET round1 == t.r + 1
          IN  /\ ({leader(round1)} = {leader(round1)} /\ [r |-> t.r] = [r |-> t.r])
                 = ({leader(round1)} = {leader(round1)} /\ [r |-> t.r] = [r |-> t.r])
              /\ ({leader(round1)} = {leader(round1)} /\ [r |-> high[self]] = [r |-> high[self]])
                 = ({leader(round1)} = {leader(round1)} /\ [r |-> high[self]] = [r |-> high[self]])
              /\ fired_Advance' = [fired_Advance EXCEPT ![self] = @ \cup {<<t>>}]
              /\ round' = [round EXCEPT ![self] = round1]
              /\ UNCHANGED <<byz, voted, gaveUp, proposed, high, tip, blocks, log, accepted_lies,
                             returned_DIGEST_Block_, calls_offer, fired_Endorse, fired_Commit,
                             publishedBlock, publishedVote, publishedTimeout>>

------------------------------------------------------------------------------
\* The system.

Next ==
  \/ \E self \in R : Propose(self)
  \/ \E self \in R : Endorse(self)
  \/ \E self \in R : Lock(self)
  \/ \E self \in R : Commit(self)
  \/ \E self \in R : GiveUp(self)
  \/ \E self \in R : Advance(self)

Spec == Init /\ [][Next]_vars

------------------------------------------------------------------------------
\* Properties.

OneChain ==  \* Jolteon.mommie:113
  \A p \in R \ byz, q \in R \ byz :
    \A a \in log[p] :
      \A b \in log[q] :
        \/ BlockExtends(<<"DIGEST", a>>, <<"DIGEST", b>>)
        \/ BlockExtends(<<"DIGEST", b>>, <<"DIGEST", a>>)

==============================================================================
