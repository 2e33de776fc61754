; Raft, deployment lan: every script that the solver was given.
; A script has two answers: its premises alone, then with the negated claim.
; obligations.json says whose they are.

; ==== COVER-5877eeb1: RequestVote, Stand
; COVER: every pair of an issuer and a verifier of RequestVote has a line under [Authentication]
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.RequestVote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun n () Principal)
(declare-fun covered () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; RequestVote is published by members of S (transition Stand)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.RequestVote type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.RequestVote) (= t type.other.1)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.RequestVote))))
(assert (=> verifiers (and (role.Server n) (not (= n i)) (role.Server n) (not (= n i)))))
(assert (=> line.authentication.1 (=> (authentication.1 i n t) covered)))
(assert (=> negated-claim (not covered)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles faults.lie.Server site verifiers applies line.authentication.1))
(reset)
; COVER: every pair of an issuer and a verifier of RequestVote has a line under [Authentication]
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.RequestVote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun n () Principal)
(declare-fun covered () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; RequestVote is published by members of S (transition Stand)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.RequestVote type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.RequestVote) (= t type.other.1)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.RequestVote))))
(assert (=> verifiers (and (role.Server n) (not (= n i)) (role.Server n) (not (= n i)))))
(assert (=> line.authentication.1 (=> (authentication.1 i n t) covered)))
(assert (=> negated-claim (not covered)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles faults.lie.Server site verifiers applies line.authentication.1 negated-claim))

; ==== COVER-9a5a6ff5: Vote, Hear
(reset)
; COVER: every pair of an issuer and a verifier of Vote has a line under [Authentication]
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Vote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun slot.c () Principal)
(declare-fun n () Principal)
(declare-fun covered () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; Vote is published by members of S (transition Hear)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.Vote type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Vote) (= t type.other.1)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.Vote))))
(assert (=> site (role.Server slot.c)))
(assert (=> verifiers (and (= n slot.c) (role.Server n) (not (= n i)))))
(assert (=> line.authentication.1 (=> (authentication.1 i n t) covered)))
(assert (=> negated-claim (not covered)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles faults.lie.Server site verifiers applies line.authentication.1))
(reset)
; COVER: every pair of an issuer and a verifier of Vote has a line under [Authentication]
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Vote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun slot.c () Principal)
(declare-fun n () Principal)
(declare-fun covered () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; Vote is published by members of S (transition Hear)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.Vote type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Vote) (= t type.other.1)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.Vote))))
(assert (=> site (role.Server slot.c)))
(assert (=> verifiers (and (= n slot.c) (role.Server n) (not (= n i)))))
(assert (=> line.authentication.1 (=> (authentication.1 i n t) covered)))
(assert (=> negated-claim (not covered)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles faults.lie.Server site verifiers applies line.authentication.1 negated-claim))

; ==== BIND-9bd3ff7c: RequestVote, Stand
(reset)
; BIND: a token of HMAC-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; S <-> S : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-sort Program 0)
(declare-sort Deployment 0)
(declare-sort Epoch 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.RequestVote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun type.other.3 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun n () Principal)
(declare-fun a () Principal)
(declare-fun s () Principal)
(declare-fun one-token () Bool)
(declare-fun one.program () Program)
(declare-fun other.program () Program)
(declare-fun one.deployment () Deployment)
(declare-fun other.deployment () Deployment)
(declare-fun one.epoch () Epoch)
(declare-fun other.epoch () Epoch)
(declare-fun one.issuer () Principal)
(declare-fun other.issuer () Principal)
(declare-fun one.V () Group)
(declare-fun other.V () Group)
(declare-fun one.A () Group)
(declare-fun other.A () Group)
(declare-fun one.type () RecordType)
(declare-fun other.type () RecordType)
(declare-fun one.content () Content)
(declare-fun other.content () Content)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; RequestVote is published by members of S (transition Stand)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; HMAC-SHA256 is collision resistant without the key (hash SHA-256)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.RequestVote type.other.1 type.other.2 type.other.3)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.RequestVote) (= t type.other.1) (= t type.other.2) (= t type.other.3)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.RequestVote))))
(assert (=> verifiers (and (role.Server n) (not (= n i)) (role.Server n) (not (= n i)))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles faults.lie.Server site verifiers applies given.token line.authentication.1 mac.SHA-256))
(reset)
; BIND: a token of HMAC-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; S <-> S : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-sort Program 0)
(declare-sort Deployment 0)
(declare-sort Epoch 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.RequestVote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun type.other.3 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun n () Principal)
(declare-fun a () Principal)
(declare-fun s () Principal)
(declare-fun one-token () Bool)
(declare-fun one.program () Program)
(declare-fun other.program () Program)
(declare-fun one.deployment () Deployment)
(declare-fun other.deployment () Deployment)
(declare-fun one.epoch () Epoch)
(declare-fun other.epoch () Epoch)
(declare-fun one.issuer () Principal)
(declare-fun other.issuer () Principal)
(declare-fun one.V () Group)
(declare-fun other.V () Group)
(declare-fun one.A () Group)
(declare-fun other.A () Group)
(declare-fun one.type () RecordType)
(declare-fun other.type () RecordType)
(declare-fun one.content () Content)
(declare-fun other.content () Content)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; RequestVote is published by members of S (transition Stand)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; HMAC-SHA256 is collision resistant without the key (hash SHA-256)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.RequestVote type.other.1 type.other.2 type.other.3)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.RequestVote) (= t type.other.1) (= t type.other.2) (= t type.other.3)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.RequestVote))))
(assert (=> verifiers (and (role.Server n) (not (= n i)) (role.Server n) (not (= n i)))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles faults.lie.Server site verifiers applies given.token line.authentication.1 mac.SHA-256 negated-claim))

; ==== BIND-2bf2723c: Vote, Hear
(reset)
; BIND: a token of HMAC-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; S <-> S : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-sort Program 0)
(declare-sort Deployment 0)
(declare-sort Epoch 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Vote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun type.other.3 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun slot.c () Principal)
(declare-fun n () Principal)
(declare-fun a () Principal)
(declare-fun s () Principal)
(declare-fun one-token () Bool)
(declare-fun one.program () Program)
(declare-fun other.program () Program)
(declare-fun one.deployment () Deployment)
(declare-fun other.deployment () Deployment)
(declare-fun one.epoch () Epoch)
(declare-fun other.epoch () Epoch)
(declare-fun one.issuer () Principal)
(declare-fun other.issuer () Principal)
(declare-fun one.V () Group)
(declare-fun other.V () Group)
(declare-fun one.A () Group)
(declare-fun other.A () Group)
(declare-fun one.type () RecordType)
(declare-fun other.type () RecordType)
(declare-fun one.content () Content)
(declare-fun other.content () Content)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; Vote is published by members of S (transition Hear)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; HMAC-SHA256 is collision resistant without the key (hash SHA-256)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.Vote type.other.1 type.other.2 type.other.3)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Vote) (= t type.other.1) (= t type.other.2) (= t type.other.3)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.Vote))))
(assert (=> site (role.Server slot.c)))
(assert (=> verifiers (and (= n slot.c) (role.Server n) (not (= n i)))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles faults.lie.Server site verifiers applies given.token line.authentication.1 mac.SHA-256))
(reset)
; BIND: a token of HMAC-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; S <-> S : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-sort Program 0)
(declare-sort Deployment 0)
(declare-sort Epoch 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Vote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun type.other.3 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun slot.c () Principal)
(declare-fun n () Principal)
(declare-fun a () Principal)
(declare-fun s () Principal)
(declare-fun one-token () Bool)
(declare-fun one.program () Program)
(declare-fun other.program () Program)
(declare-fun one.deployment () Deployment)
(declare-fun other.deployment () Deployment)
(declare-fun one.epoch () Epoch)
(declare-fun other.epoch () Epoch)
(declare-fun one.issuer () Principal)
(declare-fun other.issuer () Principal)
(declare-fun one.V () Group)
(declare-fun other.V () Group)
(declare-fun one.A () Group)
(declare-fun other.A () Group)
(declare-fun one.type () RecordType)
(declare-fun other.type () RecordType)
(declare-fun one.content () Content)
(declare-fun other.content () Content)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; Vote is published by members of S (transition Hear)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; HMAC-SHA256 is collision resistant without the key (hash SHA-256)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.Vote type.other.1 type.other.2 type.other.3)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Vote) (= t type.other.1) (= t type.other.2) (= t type.other.3)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.Vote))))
(assert (=> site (role.Server slot.c)))
(assert (=> verifiers (and (= n slot.c) (role.Server n) (not (= n i)))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles faults.lie.Server site verifiers applies given.token line.authentication.1 mac.SHA-256 negated-claim))

; ==== KEYS-598f15f2: RequestVote, Stand
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of HMAC-SHA256 for RequestVote, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; S <-> S : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.RequestVote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun type.other.3 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun n () Principal)
(declare-fun elsewhere () Bool)
(declare-fun other-mechanism () Bool)
(declare-fun accepts.1 () Bool)
(declare-fun copied.1 () Bool)
(declare-fun forged.1 () Bool)
(declare-fun network.1 () Bool)
(declare-fun maker.1 () Principal)
(declare-fun sent-to.1 () Principal)
(declare-fun from.1 () Principal)
(declare-fun V.1 () Group)
(declare-fun A.1 () Group)
(declare-fun type.1 () RecordType)
(declare-fun u.1 () RecordType)
(declare-fun content.1 () Content)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; RequestVote is published by members of S (transition Stand)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun keys-apart () Bool) ; each KEY of each mechanism has a key of its own for every choice of its parameters, and it serves nothing else (KEYS)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.RequestVote type.other.1 type.other.2 type.other.3)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.RequestVote) (= t type.other.1) (= t type.other.2) (= t type.other.3)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.RequestVote))))
(assert (=> verifiers (and (role.Server n) (not (= n i)) (role.Server n) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.intended (in n V)))
(assert (=> honest.i (not (corrupt i))))
(assert (=> applies (and (authentication.1 i n t) (not (= i n)))))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 (or (= maker.1 i) (= maker.1 n)))))
(assert (=> line.authentication.1 (=> copied.1 (and (or (and (= from.1 i) (= sent-to.1 n)) (and (= from.1 n) (= sent-to.1 i))) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.1 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 (and copied.1 (not (= from.1 i))) elsewhere other-mechanism)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles faults.lie.Server site verifiers honest.n given.intended honest.i applies line.authentication.1 unforgeable.HMAC-SHA256 honest-tokens keys-apart))
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of HMAC-SHA256 for RequestVote, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; S <-> S : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.RequestVote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun type.other.3 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun n () Principal)
(declare-fun elsewhere () Bool)
(declare-fun other-mechanism () Bool)
(declare-fun accepts.1 () Bool)
(declare-fun copied.1 () Bool)
(declare-fun forged.1 () Bool)
(declare-fun network.1 () Bool)
(declare-fun maker.1 () Principal)
(declare-fun sent-to.1 () Principal)
(declare-fun from.1 () Principal)
(declare-fun V.1 () Group)
(declare-fun A.1 () Group)
(declare-fun type.1 () RecordType)
(declare-fun u.1 () RecordType)
(declare-fun content.1 () Content)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; RequestVote is published by members of S (transition Stand)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun keys-apart () Bool) ; each KEY of each mechanism has a key of its own for every choice of its parameters, and it serves nothing else (KEYS)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.RequestVote type.other.1 type.other.2 type.other.3)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.RequestVote) (= t type.other.1) (= t type.other.2) (= t type.other.3)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.RequestVote))))
(assert (=> verifiers (and (role.Server n) (not (= n i)) (role.Server n) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.intended (in n V)))
(assert (=> honest.i (not (corrupt i))))
(assert (=> applies (and (authentication.1 i n t) (not (= i n)))))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 (or (= maker.1 i) (= maker.1 n)))))
(assert (=> line.authentication.1 (=> copied.1 (and (or (and (= from.1 i) (= sent-to.1 n)) (and (= from.1 n) (= sent-to.1 i))) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.1 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 (and copied.1 (not (= from.1 i))) elsewhere other-mechanism)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles faults.lie.Server site verifiers honest.n given.intended honest.i applies line.authentication.1 unforgeable.HMAC-SHA256 honest-tokens keys-apart negated-claim))

; ==== KEYS-1bc07014: Vote, Hear
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of HMAC-SHA256 for Vote, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; S <-> S : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Vote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun type.other.3 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun slot.c () Principal)
(declare-fun n () Principal)
(declare-fun elsewhere () Bool)
(declare-fun other-mechanism () Bool)
(declare-fun accepts.1 () Bool)
(declare-fun copied.1 () Bool)
(declare-fun forged.1 () Bool)
(declare-fun network.1 () Bool)
(declare-fun maker.1 () Principal)
(declare-fun sent-to.1 () Principal)
(declare-fun from.1 () Principal)
(declare-fun V.1 () Group)
(declare-fun A.1 () Group)
(declare-fun type.1 () RecordType)
(declare-fun u.1 () RecordType)
(declare-fun content.1 () Content)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; Vote is published by members of S (transition Hear)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun keys-apart () Bool) ; each KEY of each mechanism has a key of its own for every choice of its parameters, and it serves nothing else (KEYS)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.Vote type.other.1 type.other.2 type.other.3)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Vote) (= t type.other.1) (= t type.other.2) (= t type.other.3)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.Vote))))
(assert (=> site (role.Server slot.c)))
(assert (=> verifiers (and (= n slot.c) (role.Server n) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.intended (in n V)))
(assert (=> honest.i (not (corrupt i))))
(assert (=> applies (and (authentication.1 i n t) (not (= i n)))))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 (or (= maker.1 i) (= maker.1 n)))))
(assert (=> line.authentication.1 (=> copied.1 (and (or (and (= from.1 i) (= sent-to.1 n)) (and (= from.1 n) (= sent-to.1 i))) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.1 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 (and copied.1 (not (= from.1 i))) elsewhere other-mechanism)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles faults.lie.Server site verifiers honest.n given.intended honest.i applies line.authentication.1 unforgeable.HMAC-SHA256 honest-tokens keys-apart))
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of HMAC-SHA256 for Vote, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; S <-> S : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Vote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun type.other.3 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun slot.c () Principal)
(declare-fun n () Principal)
(declare-fun elsewhere () Bool)
(declare-fun other-mechanism () Bool)
(declare-fun accepts.1 () Bool)
(declare-fun copied.1 () Bool)
(declare-fun forged.1 () Bool)
(declare-fun network.1 () Bool)
(declare-fun maker.1 () Principal)
(declare-fun sent-to.1 () Principal)
(declare-fun from.1 () Principal)
(declare-fun V.1 () Group)
(declare-fun A.1 () Group)
(declare-fun type.1 () RecordType)
(declare-fun u.1 () RecordType)
(declare-fun content.1 () Content)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; Vote is published by members of S (transition Hear)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun keys-apart () Bool) ; each KEY of each mechanism has a key of its own for every choice of its parameters, and it serves nothing else (KEYS)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.Vote type.other.1 type.other.2 type.other.3)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Vote) (= t type.other.1) (= t type.other.2) (= t type.other.3)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.Vote))))
(assert (=> site (role.Server slot.c)))
(assert (=> verifiers (and (= n slot.c) (role.Server n) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.intended (in n V)))
(assert (=> honest.i (not (corrupt i))))
(assert (=> applies (and (authentication.1 i n t) (not (= i n)))))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 (or (= maker.1 i) (= maker.1 n)))))
(assert (=> line.authentication.1 (=> copied.1 (and (or (and (= from.1 i) (= sent-to.1 n)) (and (= from.1 n) (= sent-to.1 i))) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.1 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 (and copied.1 (not (= from.1 i))) elsewhere other-mechanism)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles faults.lie.Server site verifiers honest.n given.intended honest.i applies line.authentication.1 unforgeable.HMAC-SHA256 honest-tokens keys-apart negated-claim))

; ==== VERIFY-3544aa42: RequestVote, Stand
(reset)
; VERIFY: RequestVote of an honest issuer is accepted by every honest verifier by HMAC-SHA256
; S <-> S : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.RequestVote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun n () Principal)
(declare-fun accepted () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; RequestVote is published by members of S (transition Stand)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.RequestVote type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.RequestVote) (= t type.other.1)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.RequestVote))))
(assert (=> verifiers (and (role.Server n) (not (= n i)) (role.Server n) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.published (and (published i V A t content) (in n V))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> line.authentication.1 (=> (published i V A t content) accepted)))
(assert (=> negated-claim (not accepted)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles faults.lie.Server site verifiers honest.i honest.n given.published applies line.authentication.1))
(reset)
; VERIFY: RequestVote of an honest issuer is accepted by every honest verifier by HMAC-SHA256
; S <-> S : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.RequestVote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun n () Principal)
(declare-fun accepted () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; RequestVote is published by members of S (transition Stand)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.RequestVote type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.RequestVote) (= t type.other.1)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.RequestVote))))
(assert (=> verifiers (and (role.Server n) (not (= n i)) (role.Server n) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.published (and (published i V A t content) (in n V))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> line.authentication.1 (=> (published i V A t content) accepted)))
(assert (=> negated-claim (not accepted)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles faults.lie.Server site verifiers honest.i honest.n given.published applies line.authentication.1 negated-claim))

; ==== VERIFY-8ad7688e: Vote, Hear
(reset)
; VERIFY: Vote of an honest issuer is accepted by every honest verifier by HMAC-SHA256
; S <-> S : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Vote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun slot.c () Principal)
(declare-fun n () Principal)
(declare-fun accepted () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; Vote is published by members of S (transition Hear)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.Vote type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Vote) (= t type.other.1)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.Vote))))
(assert (=> site (role.Server slot.c)))
(assert (=> verifiers (and (= n slot.c) (role.Server n) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.published (and (published i V A t content) (in n V))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> line.authentication.1 (=> (published i V A t content) accepted)))
(assert (=> negated-claim (not accepted)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles faults.lie.Server site verifiers honest.i honest.n given.published applies line.authentication.1))
(reset)
; VERIFY: Vote of an honest issuer is accepted by every honest verifier by HMAC-SHA256
; S <-> S : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Vote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun slot.c () Principal)
(declare-fun n () Principal)
(declare-fun accepted () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; Vote is published by members of S (transition Hear)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.Vote type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Vote) (= t type.other.1)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.Vote))))
(assert (=> site (role.Server slot.c)))
(assert (=> verifiers (and (= n slot.c) (role.Server n) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.published (and (published i V A t content) (in n V))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> line.authentication.1 (=> (published i V A t content) accepted)))
(assert (=> negated-claim (not accepted)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles faults.lie.Server site verifiers honest.i honest.n given.published applies line.authentication.1 negated-claim))

; ==== AUTHENTIC-cc00ff52: RequestVote, Stand
(reset)
; AUTHENTIC: an honest receiver accepts RequestVote as from an honest member of S by HMAC-SHA256 only if that one published exactly it, for that receiver
; S <-> S : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.RequestVote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun type.other.3 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun n () Principal)
(declare-fun accepts.1 () Bool)
(declare-fun copied.1 () Bool)
(declare-fun forged.1 () Bool)
(declare-fun network.1 () Bool)
(declare-fun maker.1 () Principal)
(declare-fun sent-to.1 () Principal)
(declare-fun from.1 () Principal)
(declare-fun V.1 () Group)
(declare-fun A.1 () Group)
(declare-fun type.1 () RecordType)
(declare-fun u.1 () RecordType)
(declare-fun content.1 () Content)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; RequestVote is published by members of S (transition Stand)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.RequestVote type.other.1 type.other.2 type.other.3)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.RequestVote) (= t type.other.1) (= t type.other.2) (= t type.other.3)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.RequestVote))))
(assert (=> verifiers (and (role.Server n) (not (= n i)) (role.Server n) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> given.intended (in n V)))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 (or (= maker.1 i) (= maker.1 n)))))
(assert (=> line.authentication.1 (=> copied.1 (and (or (and (= from.1 i) (= sent-to.1 n)) (and (= from.1 n) (= sent-to.1 i))) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> negated-claim (and accepts.1 (not (published i V A t content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles faults.lie.Server site verifiers honest.i honest.n applies given.intended line.authentication.1 unforgeable.HMAC-SHA256 honest-tokens))
(reset)
; AUTHENTIC: an honest receiver accepts RequestVote as from an honest member of S by HMAC-SHA256 only if that one published exactly it, for that receiver
; S <-> S : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.RequestVote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun type.other.3 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun n () Principal)
(declare-fun accepts.1 () Bool)
(declare-fun copied.1 () Bool)
(declare-fun forged.1 () Bool)
(declare-fun network.1 () Bool)
(declare-fun maker.1 () Principal)
(declare-fun sent-to.1 () Principal)
(declare-fun from.1 () Principal)
(declare-fun V.1 () Group)
(declare-fun A.1 () Group)
(declare-fun type.1 () RecordType)
(declare-fun u.1 () RecordType)
(declare-fun content.1 () Content)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; RequestVote is published by members of S (transition Stand)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.RequestVote type.other.1 type.other.2 type.other.3)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.RequestVote) (= t type.other.1) (= t type.other.2) (= t type.other.3)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.RequestVote))))
(assert (=> verifiers (and (role.Server n) (not (= n i)) (role.Server n) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> given.intended (in n V)))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 (or (= maker.1 i) (= maker.1 n)))))
(assert (=> line.authentication.1 (=> copied.1 (and (or (and (= from.1 i) (= sent-to.1 n)) (and (= from.1 n) (= sent-to.1 i))) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> negated-claim (and accepts.1 (not (published i V A t content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles faults.lie.Server site verifiers honest.i honest.n applies given.intended line.authentication.1 unforgeable.HMAC-SHA256 honest-tokens negated-claim))

; ==== AUTHENTIC-52578d1e: Vote, Hear
(reset)
; AUTHENTIC: an honest receiver accepts Vote as from an honest member of S by HMAC-SHA256 only if that one published exactly it, for that receiver
; S <-> S : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Vote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun type.other.3 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun slot.c () Principal)
(declare-fun n () Principal)
(declare-fun accepts.1 () Bool)
(declare-fun copied.1 () Bool)
(declare-fun forged.1 () Bool)
(declare-fun network.1 () Bool)
(declare-fun maker.1 () Principal)
(declare-fun sent-to.1 () Principal)
(declare-fun from.1 () Principal)
(declare-fun V.1 () Group)
(declare-fun A.1 () Group)
(declare-fun type.1 () RecordType)
(declare-fun u.1 () RecordType)
(declare-fun content.1 () Content)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; Vote is published by members of S (transition Hear)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.Vote type.other.1 type.other.2 type.other.3)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Vote) (= t type.other.1) (= t type.other.2) (= t type.other.3)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.Vote))))
(assert (=> site (role.Server slot.c)))
(assert (=> verifiers (and (= n slot.c) (role.Server n) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> given.intended (in n V)))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 (or (= maker.1 i) (= maker.1 n)))))
(assert (=> line.authentication.1 (=> copied.1 (and (or (and (= from.1 i) (= sent-to.1 n)) (and (= from.1 n) (= sent-to.1 i))) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> negated-claim (and accepts.1 (not (published i V A t content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles faults.lie.Server site verifiers honest.i honest.n applies given.intended line.authentication.1 unforgeable.HMAC-SHA256 honest-tokens))
(reset)
; AUTHENTIC: an honest receiver accepts Vote as from an honest member of S by HMAC-SHA256 only if that one published exactly it, for that receiver
; S <-> S : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Vote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun type.other.3 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun slot.c () Principal)
(declare-fun n () Principal)
(declare-fun accepts.1 () Bool)
(declare-fun copied.1 () Bool)
(declare-fun forged.1 () Bool)
(declare-fun network.1 () Bool)
(declare-fun maker.1 () Principal)
(declare-fun sent-to.1 () Principal)
(declare-fun from.1 () Principal)
(declare-fun V.1 () Group)
(declare-fun A.1 () Group)
(declare-fun type.1 () RecordType)
(declare-fun u.1 () RecordType)
(declare-fun content.1 () Content)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; Vote is published by members of S (transition Hear)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.Vote type.other.1 type.other.2 type.other.3)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Vote) (= t type.other.1) (= t type.other.2) (= t type.other.3)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.Vote))))
(assert (=> site (role.Server slot.c)))
(assert (=> verifiers (and (= n slot.c) (role.Server n) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> given.intended (in n V)))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 (or (= maker.1 i) (= maker.1 n)))))
(assert (=> line.authentication.1 (=> copied.1 (and (or (and (= from.1 i) (= sent-to.1 n)) (and (= from.1 n) (= sent-to.1 i))) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> negated-claim (and accepts.1 (not (published i V A t content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles faults.lie.Server site verifiers honest.i honest.n applies given.intended line.authentication.1 unforgeable.HMAC-SHA256 honest-tokens negated-claim))

; ==== MERGE-9e48c2f8: RequestVote, Stand
(reset)
; MERGE: who counts issuers of RequestVote counts each once: no token of HMAC-SHA256 is the word of two
; S <-> S : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.RequestVote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun n () Principal)
(declare-fun j () Principal)
(declare-fun one-token () Bool)
(declare-fun twice () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; RequestVote is published by members of S (transition Stand)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun given.another () Bool) ; another principal that publishes RequestVote
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun counting () Bool) ; a receiver counts issuers: one that reaches it twice, by two alternatives or in two batches counts once (MERGE)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.RequestVote type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.RequestVote) (= t type.other.1)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.RequestVote))))
(assert (=> verifiers (and (role.Server n) (not (= n i)) (role.Server n) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.intended (in n V)))
(assert (=> honest.i (not (corrupt i))))
(assert (=> given.another (and (role.Server j) (not (= j i)) (not (= j n)))))
(assert (=> applies (and (authentication.1 i n t) (not (= i n)))))
(assert (=> line.authentication.1 (=> one-token false)))
(assert (=> counting (not twice)))
(assert (=> negated-claim (or one-token twice)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles faults.lie.Server site verifiers honest.n given.intended honest.i given.another applies line.authentication.1 counting))
(reset)
; MERGE: who counts issuers of RequestVote counts each once: no token of HMAC-SHA256 is the word of two
; S <-> S : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.RequestVote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun n () Principal)
(declare-fun j () Principal)
(declare-fun one-token () Bool)
(declare-fun twice () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; RequestVote is published by members of S (transition Stand)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun given.another () Bool) ; another principal that publishes RequestVote
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun counting () Bool) ; a receiver counts issuers: one that reaches it twice, by two alternatives or in two batches counts once (MERGE)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.RequestVote type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.RequestVote) (= t type.other.1)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.RequestVote))))
(assert (=> verifiers (and (role.Server n) (not (= n i)) (role.Server n) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.intended (in n V)))
(assert (=> honest.i (not (corrupt i))))
(assert (=> given.another (and (role.Server j) (not (= j i)) (not (= j n)))))
(assert (=> applies (and (authentication.1 i n t) (not (= i n)))))
(assert (=> line.authentication.1 (=> one-token false)))
(assert (=> counting (not twice)))
(assert (=> negated-claim (or one-token twice)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles faults.lie.Server site verifiers honest.n given.intended honest.i given.another applies line.authentication.1 counting negated-claim))

; ==== MERGE-27339b6e: Vote, Hear
(reset)
; MERGE: who counts issuers of Vote counts each once: no token of HMAC-SHA256 is the word of two
; S <-> S : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Vote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun slot.c () Principal)
(declare-fun n () Principal)
(declare-fun j () Principal)
(declare-fun one-token () Bool)
(declare-fun twice () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; Vote is published by members of S (transition Hear)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun given.another () Bool) ; another principal that publishes Vote
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun counting () Bool) ; a receiver counts issuers: one that reaches it twice, by two alternatives or in two batches counts once (MERGE)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.Vote type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Vote) (= t type.other.1)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.Vote))))
(assert (=> site (role.Server slot.c)))
(assert (=> verifiers (and (= n slot.c) (role.Server n) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.intended (in n V)))
(assert (=> honest.i (not (corrupt i))))
(assert (=> given.another (and (role.Server j) (not (= j i)) (not (= j n)))))
(assert (=> applies (and (authentication.1 i n t) (not (= i n)))))
(assert (=> line.authentication.1 (=> one-token false)))
(assert (=> counting (not twice)))
(assert (=> negated-claim (or one-token twice)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles faults.lie.Server site verifiers honest.n given.intended honest.i given.another applies line.authentication.1 counting))
(reset)
; MERGE: who counts issuers of Vote counts each once: no token of HMAC-SHA256 is the word of two
; S <-> S : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Server (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Vote () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun slot.c () Principal)
(declare-fun n () Principal)
(declare-fun j () Principal)
(declare-fun one-token () Bool)
(declare-fun twice () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Server a) (role.Server b)) (and (role.Server b) (role.Server a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun faults.lie.Server () Bool) ; no member of S lies (FAULTS)
(declare-fun site () Bool) ; Vote is published by members of S (transition Hear)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun given.another () Bool) ; another principal that publishes Vote
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; S <-> S : HMAC-SHA256
(declare-fun counting () Bool) ; a receiver counts issuers: one that reaches it twice, by two alternatives or in two batches counts once (MERGE)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (role.Server p))))
(assert (=> roles (distinct type.Vote type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Vote) (= t type.other.1)))))
(assert (=> faults.lie.Server (forall ((p Principal)) (=> (and (role.Server p) (corrupt p)) false))))
(assert (=> site (and (role.Server i) (= t type.Vote))))
(assert (=> site (role.Server slot.c)))
(assert (=> verifiers (and (= n slot.c) (role.Server n) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.intended (in n V)))
(assert (=> honest.i (not (corrupt i))))
(assert (=> given.another (and (role.Server j) (not (= j i)) (not (= j n)))))
(assert (=> applies (and (authentication.1 i n t) (not (= i n)))))
(assert (=> line.authentication.1 (=> one-token false)))
(assert (=> counting (not twice)))
(assert (=> negated-claim (or one-token twice)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles faults.lie.Server site verifiers honest.n given.intended honest.i given.another applies line.authentication.1 counting negated-claim))
