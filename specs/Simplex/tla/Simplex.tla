------------------------------- MODULE Simplex -------------------------------
\* Generated from Simplex.mommie. The state space is that of docs/semantics.md.
\* A published statement is a record by, to, aud, rec: issuer, verifiers, auditors, record.
\* Left out, since nothing that is checked depends on it:
\*   published Relay_Block
\*   published Relay_Vote
\*   published Relay_Vote_2
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
  R,             \* ROLE Replica, Simplex.mommie:4
  f,             \* CONST Int, Simplex.mommie:6
  Op,            \* TYPE Op
  OrderR,        \* the members of role Replica in the order of the MODEL
  Placements,    \* the sets of Byzantine principals that are tried
  AtMost_offer,  \* how often each Replica.offer may be called
  Ints,          \* the integers of inputs and Byzantine nodes
  ANYONE         \* the top of the auditor sets

VARIABLES
  byz,                     \* the Byzantine principals
  iteration,               \* VAR Int, Simplex.mommie:24
  proposed,                \* VAR Int, Simplex.mommie:25
  voted,                   \* VAR Int, Simplex.mommie:26
  gaveUp,                  \* VAR Int, Simplex.mommie:28
  blocks,                  \* VAR SET<Block>, Simplex.mommie:30
  dummies,                 \* VAR SET<Int>, Simplex.mommie:31
  tip,                     \* VAR OPTION<DIGEST<Block>>, Simplex.mommie:33
  log,                     \* VAR SET<Block>, Simplex.mommie:35
  accepted_lies,           \* GHOST VAR Int, Simplex.mommie:23
  returned_DIGEST_Block_,  \* GHOST VAR SET<DIGEST<Block>>, Simplex.mommie:23
  calls_offer,             \* how often offer was called
  fired_GiveUp,            \* the instances of GiveUp that have fired
  fired_Endorse,           \* the instances of Endorse that have fired
  fired_NotariseBlock,     \* the instances of NotariseBlock that have fired
  fired_NotariseDummy,     \* the instances of NotariseDummy that have fired
  fired_Commit,            \* the instances of Commit that have fired
  publishedBlock,          \* the Block statements of honest issuers
  publishedVote,           \* the Vote statements of honest issuers
  publishedFinalize        \* the Finalize statements of honest issuers

vars ==
  <<byz, iteration, proposed, voted, gaveUp, blocks, dummies, tip, log, accepted_lies,
    returned_DIGEST_Block_, calls_offer, fired_GiveUp, fired_Endorse, fired_NotariseBlock,
    fired_NotariseDummy, fired_Commit, publishedBlock, publishedVote, publishedFinalize>>

------------------------------------------------------------------------------
\* Values.

RECURSIVE Closure(_, _)
\* The least superset of A that has, with each key x of B, the keys in B[x].
Closure(A, B) ==
  CHOOSE y2 \in {LET more == (DOMAIN m2 \ S) \cap UNION {m2[x2] : x2 \in S \cap DOMAIN m2}
                 IN  IF more = {} THEN S ELSE Closure(S \cup more, m2)
                   : S \in {A}, m2 \in {B}} :
    TRUE

\* A statement with auditors A is auditable by all of B.
Covers(A, B) == B \subseteq A \/ ANYONE \in A

RECURSIVE BlockExtends(_, _)
\* The digest A is B, or names a Block with a parent that extends B.
BlockExtends(A, B) ==
  \/ A = B
  \/ /\ A # <<"junk digest">>
     /\ \E x2 \in (IF A[2].parent = <<>> THEN {} ELSE {A[2].parent[1]}) : BlockExtends(x2, B)

\* <<>> stands for NIL and SEQ{}, <<x>> for SOME(x) and SEQ{x}.
UpToOne(S) == {<<>>} \cup {<<x2>> : x2 \in S}

\* A quorum has at least one member.
IsPositive(n) == n > 0 \/ Assert(FALSE, <<"a quorum of this many issuers", n>>)

Remainder(m2, n) ==
  IF n > 0 THEN m2 % n ELSE IF n < 0 THEN m2 % (-n) ELSE Assert(FALSE, "division by zero")

\* The keys of A, in the lexicographic order of their values. Equal values are an error.
Sorted(A) ==
  CHOOSE y2 \in {IF Cardinality({m2[x2] : x2 \in DOMAIN m2}) = Cardinality(DOMAIN m2)
                 THEN [n \in 1..Cardinality(DOMAIN m2) |->
                         CHOOSE x2 \in DOMAIN m2 :
                           Cardinality({other \in DOMAIN m2 :
                                          \E i \in DOMAIN m2[other] :
                                            /\ m2[other][i] < m2[x2][i]
                                            /\ \A j \in 1..i - 1 : m2[other][j] = m2[x2][j]})
                           + 1
                           = n]
                      \o <<>>
                 ELSE Assert(FALSE, <<"SORT: two members have the same keys", m2>>)
                   : m2 \in {A}} :
    TRUE

leader(h) == OrderR[Remainder(h, Cardinality(R)) + 1]  \* Simplex.mommie:21

ASSUME Cardinality(R) = 3 * f + 1  \* Simplex.mommie:7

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
LiesBlock ==  \* Simplex.mommie:16
  [h : Ints, parent : UpToOne(RevealedBlock \cup ({"DIGEST"} \X {})), op : Op]
  \cup {stm.rec : stm \in publishedBlock}

\* What a Byzantine node can say about Finalize: the universe of the MODEL, and what it saw.
LiesFinalize == [h : Ints] \cup {stm.rec : stm \in publishedFinalize}  \* Simplex.mommie:19

\* What a Byzantine node can say about Vote: the universe of the MODEL, and what it saw.
LiesVote ==  \* Simplex.mommie:18
  [h : Ints, id : UpToOne(RevealedBlock \cup ({"DIGEST"} \X LiesBlock))]
  \cup {stm.rec : stm \in publishedVote}

------------------------------------------------------------------------------
\* What is available, and what is held.

\* The Block records that i shows to n as a verifier or an auditor.
SeenBlock(n, i) ==
  IF i \in byz
  THEN LiesBlock
  ELSE {stm.rec
          : stm \in {stm \in publishedBlock :
                       stm.by = i /\ (n \in stm.to \/ n \in stm.aud \/ ANYONE \in stm.aud)}}

\* The Block records that i shows to n as a verifier or an auditor, auditable by all of B.
SeenBlockAudited(n, i, B) ==
  IF i \in byz
  THEN LiesBlock
  ELSE {stm.rec
          : stm \in {stm \in publishedBlock :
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

\* The Finalize records that i shows to n as one of its verifiers.
SentFinalize(n, i) ==
  IF i \in byz
  THEN LiesFinalize
  ELSE {stm.rec : stm \in {stm \in publishedFinalize : stm.by = i /\ n \in stm.to}}

\* The Block records that this pattern has to try; a Byzantine node's are built field by field.
Candidates1_Block(self) ==  \* Simplex.mommie:66
  IF leader(iteration[self]) \notin byz
  THEN SeenBlockAudited(self, leader(iteration[self]), R)
  ELSE LET each_b_h == {iteration[self]} \cap Ints
           each_b_parent == UpToOne(RevealedBlock \cup ({"DIGEST"} \X {}))
       IN  UNION {UNION {{[h |-> b_h, parent |-> b_parent, op |-> b_op] : b_op \in Op}
                           : b_parent \in each_b_parent}
                    : b_h \in each_b_h}
           \cup {stm.rec : stm \in publishedBlock}

\* The Vote records that this pattern has to try; a Byzantine node's are built field by field.
Candidates2_Vote(by, self) ==  \* Simplex.mommie:89
  IF by \notin byz
  THEN SeenVoteAudited(self, by, R)
  ELSE LET each_v_id == {<<>>} \cap UpToOne(RevealedBlock \cup ({"DIGEST"} \X LiesBlock))
       IN  UNION {{[h |-> v_h, id |-> v_id] : v_h \in Ints} : v_id \in each_v_id}
           \cup {stm.rec : stm \in publishedVote}

------------------------------------------------------------------------------
\* The first state.

Init ==
  /\ byz \in Placements
  /\ iteration = [self \in R \ byz |-> 1]
  /\ proposed = [self \in R \ byz |-> 0]
  /\ voted = [self \in R \ byz |-> 0]
  /\ gaveUp = [self \in R \ byz |-> 0]
  /\ blocks = [self \in R \ byz |-> {}]
  /\ dummies = [self \in R \ byz |-> {}]
  /\ tip = [self \in R \ byz |-> <<>>]
  /\ log = [self \in R \ byz |-> {}]
  /\ accepted_lies = [self \in R \ byz |-> 0]
  /\ returned_DIGEST_Block_ = [self \in R \ byz |->
                                 IF 0 <= 2
                                 THEN UNION {IF x_primepart0.parent = <<>>
                                             THEN {}
                                             ELSE {x_primepart0.parent[1]}
                                               : x_primepart0 \in {}}
                                      \cup {<<"DIGEST", held_prime>> : held_prime \in {}}
                                      \cup (IF <<>> = <<>> THEN {} ELSE {<<>>[1]})
                                      \cup UNION {IF x_primepart0.parent = <<>>
                                                  THEN {}
                                                  ELSE {x_primepart0.parent[1]}
                                                    : x_primepart0 \in {}}
                                      \cup {<<"DIGEST", held_prime>> : held_prime \in {}}
                                      \cup {<<"DIGEST", tested_prime1>> : tested_prime1 \in {}}
                                 ELSE {}]
  /\ calls_offer = [self \in R \ byz |-> 0]
  /\ fired_GiveUp = [self \in R \ byz |-> {}]
  /\ fired_Endorse = [self \in R \ byz |-> {}]
  /\ fired_NotariseBlock = [self \in R \ byz |-> {}]
  /\ fired_NotariseDummy = [self \in R \ byz |-> {}]
  /\ fired_Commit = [self \in R \ byz |-> {}]
  /\ publishedBlock = {}
  /\ publishedVote = {}
  /\ publishedFinalize = {}

------------------------------------------------------------------------------
\* NODE Replica

parents(self, b) == {p \in blocks[self] : <<<<"DIGEST", p>>>> = b.parent}  \* Simplex.mommie:39

isBridged(self, low, high) ==  \* Simplex.mommie:40
  low < high /\ (\A k \in low + 1..high - 1 : k \in dummies[self])

\* Whether the block extends a notarised chain of the height before its own.
isValid(self, b) ==  \* Simplex.mommie:42
  \/ b.parent = <<>> /\ isBridged(self, 0, b.h)
  \/ \E p \in parents(self, b) : isBridged(self, p.h, b.h)

Propose(self) ==  \* Simplex.mommie:49
  /\ self \notin byz
  /\ calls_offer[self] < AtMost_offer
  /\ proposed[self] < iteration[self]
  /\ \E op \in Op :
       /\ leader(iteration[self]) = self
       /\ calls_offer' = [calls_offer EXCEPT ![self] = @ + 1]
       /\ proposed' = [proposed EXCEPT ![self] = iteration[self]]
       /\ returned_DIGEST_Block_' = [returned_DIGEST_Block_ EXCEPT ![self] = @
                                                                             \cup (LET published_prime ==
                                                                                         [h |-> iteration[self],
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
                                   aud |-> R,
                                   rec |-> [h |-> iteration[self], parent |-> tip[self], op |-> op]]}
       /\ UNCHANGED <<byz, iteration, voted, gaveUp, blocks, dummies, tip, log, accepted_lies,
                      fired_GiveUp, fired_Endorse, fired_NotariseBlock, fired_NotariseDummy,
                      fired_Commit, publishedVote, publishedFinalize>>

GiveUp(self) ==  \* Simplex.mommie:57
  /\ self \notin byz
  /\ \E h \in {iteration[self]} :
       /\ <<h>> \notin fired_GiveUp[self]
       /\ fired_GiveUp' = [fired_GiveUp EXCEPT ![self] = @ \cup {<<h>>}]
       /\ gaveUp' = [gaveUp EXCEPT ![self] = h]
       /\ returned_DIGEST_Block_' = [returned_DIGEST_Block_ EXCEPT ![self] = @
                                                                             \cup (LET published_prime ==
                                                                                         [h |-> h,
                                                                                          id |-> <<>>]
                                                                                   IN  IF published_prime.id = <<>>
                                                                                       THEN {}
                                                                                       ELSE {published_prime.id[1]})]
       /\ publishedVote' = publishedVote
                           \cup {[by |-> self, to |-> R, aud |-> R, rec |-> [h |-> h, id |-> <<>>]]}
       /\ UNCHANGED <<byz, iteration, proposed, voted, blocks, dummies, tip, log, accepted_lies,
                      calls_offer, fired_Endorse, fired_NotariseBlock, fired_NotariseDummy,
                      fired_Commit, publishedBlock, publishedFinalize>>

Endorse(self) ==  \* Simplex.mommie:65
  /\ self \notin byz
  /\ voted[self] < iteration[self]
  /\ leader(iteration[self]) = leader(iteration[self])
  /\ \E b \in Candidates1_Block(self) :
       /\ b.h = iteration[self]
       /\ <<b>> \notin fired_Endorse[self]
       /\ isValid(self, b) = TRUE
       /\ fired_Endorse' = [fired_Endorse EXCEPT ![self] = @ \cup {<<b>>}]
       /\ voted' = [voted EXCEPT ![self] = iteration[self]]
       /\ returned_DIGEST_Block_' = [returned_DIGEST_Block_ EXCEPT ![self] = @
                                                                             \cup (LET published_prime ==
                                                                                         [h |-> iteration[self],
                                                                                          id |-> <<<<"DIGEST",
                                                                                                     b>>>>]
                                                                                   IN  IF published_prime.id = <<>>
                                                                                       THEN {}
                                                                                       ELSE {published_prime.id[1]})]
       /\ publishedVote' = publishedVote
                           \cup {[by |-> self,
                                  to |-> R,
                                  aud |-> R,
                                  rec |-> [h |-> iteration[self], id |-> <<<<"DIGEST", b>>>>]]}
       /\ UNCHANGED <<byz, iteration, proposed, gaveUp, blocks, dummies, tip, log, accepted_lies,
                      calls_offer, fired_GiveUp, fired_NotariseBlock, fired_NotariseDummy,
                      fired_Commit, publishedBlock, publishedFinalize>>

\* A notarisation of an earlier height matters too, since the next leader may build on it.
NotariseBlock(self) ==  \* Simplex.mommie:74
  /\ self \notin byz
  /\ \E b \in UNION {SeenBlock(self, by) : by \in Principals} :
       /\ b \in SeenBlockAudited(self, leader(b.h), R)
       /\ IsPositive(2 * f + 1) = TRUE
       /\ (LET rec == [h |-> b.h, id |-> <<<<"DIGEST", b>>>>]
           IN  /\ Cardinality({by2 \in R : rec \in SeenVoteAudited(self, by2, R)}) >= 2 * f + 1
               /\ <<b>> \notin fired_NotariseBlock[self]
               /\ b.h <= iteration[self]
               /\ isValid(self, b))
          = TRUE
       /\ LET returned_DIGEST_Block_1 ==
                returned_DIGEST_Block_[self]
                \cup (LET published_prime ==
                            [h |-> b.h, parent |-> b.parent, op |-> b.op, key1 |-> b.h]
                      IN  IF published_prime.parent = <<>> THEN {} ELSE {published_prime.parent[1]})
              taken == b.h = iteration[self]
              taken2 == gaveUp[self] < iteration[self]
              accepted_lies1 ==
                IF /\ accepted_lies[self] <= 2
                   /\ \/ Cardinality({leader(b.h)} \ ({leader(b.h)} \ byz)) > 0
                      \/ Cardinality(R \ (R \ byz)) >= 2 * f + 1
                THEN accepted_lies[self] + 1
                ELSE accepted_lies[self]
              blocks1 == blocks[self] \cup {b}
              returned_DIGEST_Block_12 ==
                returned_DIGEST_Block_1
                \cup (LET published_prime == [h |-> b.h, id |-> <<<<"DIGEST", b>>>>]
                      IN  IF published_prime.id = <<>> THEN {} ELSE {published_prime.id[1]})
              tip1 == IF taken THEN <<<<"DIGEST", b>>>> ELSE tip[self]
          IN  /\ fired_NotariseBlock' = [fired_NotariseBlock EXCEPT ![self] = @ \cup {<<b>>}]
              /\ iteration' = [iteration EXCEPT ![self] = IF taken THEN @ + 1 ELSE @]
              /\ blocks' = [blocks EXCEPT ![self] = blocks1]
              /\ tip' = [tip EXCEPT ![self] = tip1]
              /\ accepted_lies' = [accepted_lies EXCEPT ![self] = accepted_lies1]
              /\ returned_DIGEST_Block_' = [returned_DIGEST_Block_ EXCEPT ![self] = returned_DIGEST_Block_12
                                                                                    \cup (IF accepted_lies1
                                                                                             <= 2
                                                                                          THEN UNION {IF x_primepart0.parent = <<>>
                                                                                                      THEN {}
                                                                                                      ELSE {x_primepart0.parent[1]}
                                                                                                        : x_primepart0 \in blocks1}
                                                                                               \cup {<<"DIGEST",
                                                                                                       held_prime>>
                                                                                                       : held_prime \in blocks1}
                                                                                               \cup (IF tip1 = <<>>
                                                                                                     THEN {}
                                                                                                     ELSE {tip1[1]})
                                                                                               \cup {<<"DIGEST",
                                                                                                       tested_prime1>>
                                                                                                       : tested_prime1 \in blocks1}
                                                                                          ELSE {})]
              /\ publishedFinalize' = (IF taken
                                       THEN IF taken2
                                            THEN publishedFinalize
                                                 \cup {[by |-> self,
                                                        to |-> R,
                                                        aud |-> {},
                                                        rec |-> [h |-> iteration[self]]]}
                                            ELSE publishedFinalize
                                       ELSE publishedFinalize)
              /\ UNCHANGED <<byz, proposed, voted, gaveUp, dummies, log, calls_offer, fired_GiveUp,
                             fired_Endorse, fired_NotariseDummy, fired_Commit, publishedBlock,
                             publishedVote>>

NotariseDummy(self) ==  \* Simplex.mommie:88
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E v \in UNION {Candidates2_Vote(by, self) : by \in Decisive(R, 2 * f + 1)} :
       /\ v.id = <<>>
       /\ Cardinality({by \in R : v \in SeenVoteAudited(self, by, R)}) >= 2 * f + 1
       /\ <<v>> \notin fired_NotariseDummy[self]
       /\ v.h <= iteration[self]
       /\ LET taken == v.h = iteration[self]
              taken2 == gaveUp[self] < iteration[self]
          IN  /\ fired_NotariseDummy' = [fired_NotariseDummy EXCEPT ![self] = @ \cup {<<v>>}]
              /\ iteration' = [iteration EXCEPT ![self] = IF taken THEN @ + 1 ELSE @]
              /\ dummies' = [dummies EXCEPT ![self] = @ \cup {v.h}]
              /\ accepted_lies' = [accepted_lies EXCEPT ![self] = IF /\ @ <= 2
                                                                     /\ Cardinality(R \ (R \ byz))
                                                                        >= 2 * f + 1
                                                                  THEN @ + 1
                                                                  ELSE @]
              /\ returned_DIGEST_Block_' = [returned_DIGEST_Block_ EXCEPT ![self] = @
                                                                                    \cup (LET published_prime ==
                                                                                                [h |-> v.h,
                                                                                                 id |-> <<>>]
                                                                                          IN  IF published_prime.id = <<>>
                                                                                              THEN {}
                                                                                              ELSE {published_prime.id[1]})]
              /\ publishedFinalize' = (IF taken
                                       THEN IF taken2
                                            THEN publishedFinalize
                                                 \cup {[by |-> self,
                                                        to |-> R,
                                                        aud |-> {},
                                                        rec |-> [h |-> iteration[self]]]}
                                            ELSE publishedFinalize
                                       ELSE publishedFinalize)
              /\ UNCHANGED <<byz, proposed, voted, gaveUp, blocks, tip, log, calls_offer,
                             fired_GiveUp, fired_Endorse, fired_NotariseBlock, fired_Commit,
                             publishedBlock, publishedVote>>

Commit(self) ==  \* Simplex.mommie:97
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E m \in UNION {SentFinalize(self, by) : by \in Decisive(R, 2 * f + 1)} :
       /\ Cardinality({by \in R : m \in SentFinalize(self, by)}) >= 2 * f + 1
       /\ \E b \in blocks[self] :
            /\ <<m, b>> \notin fired_Commit[self]
            /\ b.h = m.h
            /\ b \notin log[self]
            /\ LET chain == Closure({b}, [x \in blocks[self] \cup {b} |-> parents(self, x)])
                   elements == Sorted([y \in chain \ log[self] |-> <<y.h>>])
                   outcomes ==
                     LET each[i \in 0..Len(elements)] ==
                           IF i = 0 THEN {<<>>} ELSE UNION {{<<>>} : before \in each[i - 1]}
                     IN  each[Len(elements)]
               IN  /\ outcomes # {}
                   /\ LET accepted_lies1 ==
                            IF accepted_lies[self] <= 2 /\ Cardinality(R \ (R \ byz)) > 0
                            THEN accepted_lies[self] + 1
                            ELSE accepted_lies[self]
                          log1 == log[self] \cup chain
                      IN  /\ fired_Commit' = [fired_Commit EXCEPT ![self] = @ \cup {<<m, b>>}]
                          /\ log' = [log EXCEPT ![self] = log1]
                          /\ accepted_lies' = [accepted_lies EXCEPT ![self] = accepted_lies1]
                          /\ returned_DIGEST_Block_' = [returned_DIGEST_Block_ EXCEPT ![self] = @
                                                                                                \cup (IF accepted_lies1
                                                                                                         <= 2
                                                                                                      THEN UNION {IF x_primepart0.parent = <<>>
                                                                                                                  THEN {}
                                                                                                                  ELSE {x_primepart0.parent[1]}
                                                                                                                    : x_primepart0 \in log1}
                                                                                                           \cup {<<"DIGEST",
                                                                                                                   held_prime>>
                                                                                                                   : held_prime \in log1}
                                                                                                      ELSE {})]
                          /\ UNCHANGED <<byz, iteration, proposed, voted, gaveUp, blocks, dummies,
                                         tip, calls_offer, fired_GiveUp, fired_Endorse,
                                         fired_NotariseBlock, fired_NotariseDummy, publishedBlock,
                                         publishedVote, publishedFinalize>>

------------------------------------------------------------------------------
\* The system.

Next ==
  \/ \E self \in R : Propose(self)
  \/ \E self \in R : GiveUp(self)
  \/ \E self \in R : Endorse(self)
  \/ \E self \in R : NotariseBlock(self)
  \/ \E self \in R : NotariseDummy(self)
  \/ \E self \in R : Commit(self)

Spec == Init /\ [][Next]_vars

------------------------------------------------------------------------------
\* Properties.

OneChain ==  \* Simplex.mommie:108
  \A p \in R \ byz, q \in R \ byz :
    \A a \in log[p] :
      \A b \in log[q] :
        \/ BlockExtends(<<"DIGEST", a>>, <<"DIGEST", b>>)
        \/ BlockExtends(<<"DIGEST", b>>, <<"DIGEST", a>>)

==============================================================================
