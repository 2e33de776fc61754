; PrimaryBackupRepaired, deployment auditedGroup: every script that the solver was given.
; A script has two answers: its premises alone, then with the negated claim.
; obligations.json says whose they are.

; ==== COVER-524b1a0e: Request, Submit
; COVER: every pair of an issuer and a verifier of Request has a line under [Authentication]
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> line.authentication.1 (=> (authentication.1 i n t) covered)))
(assert (=> negated-claim (not covered)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers applies line.authentication.1))
(reset)
; COVER: every pair of an issuer and a verifier of Request has a line under [Authentication]
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> line.authentication.1 (=> (authentication.1 i n t) covered)))
(assert (=> negated-claim (not covered)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers applies line.authentication.1 negated-claim))

; ==== COVER-e31220af: Order, Assign
(reset)
; COVER: every pair of an issuer and a verifier of Order has a line under [Authentication]
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r1 () Principal)
(declare-fun const.PRIMARY () Principal)
(declare-fun type.Order () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun site-issuer () Bool) ; the transition Assign publishes Order only if its conditions on ME allow it
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r1)))
(assert (=> roles (role.Replica const.PRIMARY)))
(assert (=> roles (distinct type.Order type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Order) (= t type.other.1)))))
(assert (=> constant.PRIMARY (= const.PRIMARY p.r1)))
(assert (=> site (and (role.Replica i) (= t type.Order))))
(assert (=> site-issuer (= i const.PRIMARY)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> line.authentication.1 (=> (authentication.1 i n t) covered)))
(assert (=> negated-claim (not covered)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles constant.PRIMARY site site-issuer verifiers applies line.authentication.1))
(reset)
; COVER: every pair of an issuer and a verifier of Order has a line under [Authentication]
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r1 () Principal)
(declare-fun const.PRIMARY () Principal)
(declare-fun type.Order () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun site-issuer () Bool) ; the transition Assign publishes Order only if its conditions on ME allow it
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r1)))
(assert (=> roles (role.Replica const.PRIMARY)))
(assert (=> roles (distinct type.Order type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Order) (= t type.other.1)))))
(assert (=> constant.PRIMARY (= const.PRIMARY p.r1)))
(assert (=> site (and (role.Replica i) (= t type.Order))))
(assert (=> site-issuer (= i const.PRIMARY)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> line.authentication.1 (=> (authentication.1 i n t) covered)))
(assert (=> negated-claim (not covered)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles constant.PRIMARY site site-issuer verifiers applies line.authentication.1 negated-claim))

; ==== COVER-98ee3da6: Reply, Execute
(reset)
; COVER: every pair of an issuer and a verifier of Reply has a line under [Authentication]
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Reply () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Reply type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Reply) (= t type.other.1)))))
(assert (=> site (and (role.Replica i) (= t type.Reply))))
(assert (=> site (role.Client slot.c)))
(assert (=> verifiers (and (= n slot.c) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> line.authentication.1 (=> (authentication.1 i n t) covered)))
(assert (=> negated-claim (not covered)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers applies line.authentication.1))
(reset)
; COVER: every pair of an issuer and a verifier of Reply has a line under [Authentication]
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Reply () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Reply type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Reply) (= t type.other.1)))))
(assert (=> site (and (role.Replica i) (= t type.Reply))))
(assert (=> site (role.Client slot.c)))
(assert (=> verifiers (and (= n slot.c) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> line.authentication.1 (=> (authentication.1 i n t) covered)))
(assert (=> negated-claim (not covered)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers applies line.authentication.1 negated-claim))

; ==== BIND-c093ce93: Request, Submit
(reset)
; BIND: a token of GROUP-HMAC-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-sort Program 0)
(declare-sort Deployment 0)
(declare-sort Epoch 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; GROUP-HMAC-SHA256 is collision resistant without the key (hash SHA-256)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers applies given.token line.authentication.1 mac.SHA-256))
(reset)
; BIND: a token of GROUP-HMAC-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-sort Program 0)
(declare-sort Deployment 0)
(declare-sort Epoch 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; GROUP-HMAC-SHA256 is collision resistant without the key (hash SHA-256)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers applies given.token line.authentication.1 mac.SHA-256 negated-claim))

; ==== BIND-929d54b7: Request, Submit
(reset)
; BIND: a token of GROUP-HMAC-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-sort Program 0)
(declare-sort Deployment 0)
(declare-sort Epoch 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun a () Principal)
(declare-fun w () Principal)
(declare-fun u.1 () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; GROUP-HMAC-SHA256 is collision resistant without the key (hash SHA-256)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> given.intended (in a A)))
(assert (=> applies (and (authentication.1 i w t) (not (= w i)) (not (and (role.Replica w) (or (role.Client w) (role.Replica w)) (not (= w i)))) (not (= i w)))))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site auditors given.intended applies given.token line.authentication.1 mac.SHA-256))
(reset)
; BIND: a token of GROUP-HMAC-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-sort Program 0)
(declare-sort Deployment 0)
(declare-sort Epoch 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun a () Principal)
(declare-fun w () Principal)
(declare-fun u.1 () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; GROUP-HMAC-SHA256 is collision resistant without the key (hash SHA-256)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> given.intended (in a A)))
(assert (=> applies (and (authentication.1 i w t) (not (= w i)) (not (and (role.Replica w) (or (role.Client w) (role.Replica w)) (not (= w i)))) (not (= i w)))))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site auditors given.intended applies given.token line.authentication.1 mac.SHA-256 negated-claim))

; ==== BIND-aab52a5e: Order, Assign
(reset)
; BIND: a token of GROUP-HMAC-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-sort Program 0)
(declare-sort Deployment 0)
(declare-sort Epoch 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r1 () Principal)
(declare-fun const.PRIMARY () Principal)
(declare-fun type.Order () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun intake () Bool) ; a node believes Order of an issuer only if one PUBLISH can have both that issuer and this node among its verifiers or auditors (INTAKE)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; GROUP-HMAC-SHA256 is collision resistant without the key (hash SHA-256)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r1)))
(assert (=> roles (role.Replica const.PRIMARY)))
(assert (=> roles (distinct type.Order type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Order) (= t type.other.1) (= t type.other.2)))))
(assert (=> constant.PRIMARY (= const.PRIMARY p.r1)))
(assert (=> site (and (role.Replica i) (= t type.Order))))
(assert (=> intake (= i const.PRIMARY)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles constant.PRIMARY site intake verifiers applies given.token line.authentication.1 mac.SHA-256))
(reset)
; BIND: a token of GROUP-HMAC-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-sort Program 0)
(declare-sort Deployment 0)
(declare-sort Epoch 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r1 () Principal)
(declare-fun const.PRIMARY () Principal)
(declare-fun type.Order () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun intake () Bool) ; a node believes Order of an issuer only if one PUBLISH can have both that issuer and this node among its verifiers or auditors (INTAKE)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; GROUP-HMAC-SHA256 is collision resistant without the key (hash SHA-256)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r1)))
(assert (=> roles (role.Replica const.PRIMARY)))
(assert (=> roles (distinct type.Order type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Order) (= t type.other.1) (= t type.other.2)))))
(assert (=> constant.PRIMARY (= const.PRIMARY p.r1)))
(assert (=> site (and (role.Replica i) (= t type.Order))))
(assert (=> intake (= i const.PRIMARY)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles constant.PRIMARY site intake verifiers applies given.token line.authentication.1 mac.SHA-256 negated-claim))

; ==== BIND-93d7f23b: Reply, Execute
(reset)
; BIND: a token of GROUP-HMAC-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-sort Program 0)
(declare-sort Deployment 0)
(declare-sort Epoch 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Reply () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; GROUP-HMAC-SHA256 is collision resistant without the key (hash SHA-256)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Reply type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Reply) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Replica i) (= t type.Reply))))
(assert (=> site (role.Client slot.c)))
(assert (=> verifiers (and (= n slot.c) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers applies given.token line.authentication.1 mac.SHA-256))
(reset)
; BIND: a token of GROUP-HMAC-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-sort Program 0)
(declare-sort Deployment 0)
(declare-sort Epoch 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Reply () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; GROUP-HMAC-SHA256 is collision resistant without the key (hash SHA-256)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Reply type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Reply) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Replica i) (= t type.Reply))))
(assert (=> site (role.Client slot.c)))
(assert (=> verifiers (and (= n slot.c) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers applies given.token line.authentication.1 mac.SHA-256 negated-claim))

; ==== KEYS-dd4c2ba7: Request, Submit
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of GROUP-HMAC-SHA256 for Request, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun unforgeable.GROUP-HMAC-SHA256 () Bool) ; tokens of GROUP-HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun keys-apart () Bool) ; each KEY of each mechanism has a key of its own for every choice of its parameters, and it serves nothing else (KEYS)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.intended (in n V)))
(assert (=> honest.i (not (corrupt i))))
(assert (=> applies (and (authentication.1 i n t) (not (= i n)))))
(assert (=> unforgeable.GROUP-HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 true)))
(assert (=> line.authentication.1 (=> copied.1 (and (authentication.1 from.1 sent-to.1 type.1) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.1 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 (and copied.1 (not (= from.1 i))) elsewhere other-mechanism)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i applies line.authentication.1 unforgeable.GROUP-HMAC-SHA256 honest-tokens keys-apart))
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of GROUP-HMAC-SHA256 for Request, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun unforgeable.GROUP-HMAC-SHA256 () Bool) ; tokens of GROUP-HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun keys-apart () Bool) ; each KEY of each mechanism has a key of its own for every choice of its parameters, and it serves nothing else (KEYS)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.intended (in n V)))
(assert (=> honest.i (not (corrupt i))))
(assert (=> applies (and (authentication.1 i n t) (not (= i n)))))
(assert (=> unforgeable.GROUP-HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 true)))
(assert (=> line.authentication.1 (=> copied.1 (and (authentication.1 from.1 sent-to.1 type.1) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.1 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 (and copied.1 (not (= from.1 i))) elsewhere other-mechanism)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i applies line.authentication.1 unforgeable.GROUP-HMAC-SHA256 honest-tokens keys-apart negated-claim))

; ==== KEYS-68251a60: Request, Submit
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of GROUP-HMAC-SHA256 for Request, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun a () Principal)
(declare-fun w () Principal)
(declare-fun u.1 () RecordType)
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
(declare-fun content.1 () Content)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.a () Bool) ; a is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun unforgeable.GROUP-HMAC-SHA256 () Bool) ; tokens of GROUP-HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun keys-apart () Bool) ; each KEY of each mechanism has a key of its own for every choice of its parameters, and it serves nothing else (KEYS)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> given.intended (in a A)))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> applies (and (authentication.1 i w t) (not (= w i)) (not (and (role.Replica w) (or (role.Client w) (role.Replica w)) (not (= w i)))) (not (= i w)))))
(assert (=> unforgeable.GROUP-HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 true)))
(assert (=> line.authentication.1 (=> copied.1 (and (authentication.1 from.1 sent-to.1 type.1) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.1 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 (and copied.1 (not (= from.1 i))) elsewhere other-mechanism)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site auditors given.intended honest.i honest.a applies line.authentication.1 unforgeable.GROUP-HMAC-SHA256 honest-tokens keys-apart))
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of GROUP-HMAC-SHA256 for Request, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun a () Principal)
(declare-fun w () Principal)
(declare-fun u.1 () RecordType)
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
(declare-fun content.1 () Content)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.a () Bool) ; a is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun unforgeable.GROUP-HMAC-SHA256 () Bool) ; tokens of GROUP-HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun keys-apart () Bool) ; each KEY of each mechanism has a key of its own for every choice of its parameters, and it serves nothing else (KEYS)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> given.intended (in a A)))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> applies (and (authentication.1 i w t) (not (= w i)) (not (and (role.Replica w) (or (role.Client w) (role.Replica w)) (not (= w i)))) (not (= i w)))))
(assert (=> unforgeable.GROUP-HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 true)))
(assert (=> line.authentication.1 (=> copied.1 (and (authentication.1 from.1 sent-to.1 type.1) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.1 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 (and copied.1 (not (= from.1 i))) elsewhere other-mechanism)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site auditors given.intended honest.i honest.a applies line.authentication.1 unforgeable.GROUP-HMAC-SHA256 honest-tokens keys-apart negated-claim))

; ==== KEYS-6fb930cc: Order, Assign
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of GROUP-HMAC-SHA256 for Order, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Order () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun unforgeable.GROUP-HMAC-SHA256 () Bool) ; tokens of GROUP-HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun keys-apart () Bool) ; each KEY of each mechanism has a key of its own for every choice of its parameters, and it serves nothing else (KEYS)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Order type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Order) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Replica i) (= t type.Order))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.intended (in n V)))
(assert (=> honest.i (not (corrupt i))))
(assert (=> applies (and (authentication.1 i n t) (not (= i n)))))
(assert (=> unforgeable.GROUP-HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 true)))
(assert (=> line.authentication.1 (=> copied.1 (and (authentication.1 from.1 sent-to.1 type.1) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.1 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 (and copied.1 (not (= from.1 i))) elsewhere other-mechanism)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i applies line.authentication.1 unforgeable.GROUP-HMAC-SHA256 honest-tokens keys-apart))
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of GROUP-HMAC-SHA256 for Order, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Order () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun unforgeable.GROUP-HMAC-SHA256 () Bool) ; tokens of GROUP-HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun keys-apart () Bool) ; each KEY of each mechanism has a key of its own for every choice of its parameters, and it serves nothing else (KEYS)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Order type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Order) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Replica i) (= t type.Order))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.intended (in n V)))
(assert (=> honest.i (not (corrupt i))))
(assert (=> applies (and (authentication.1 i n t) (not (= i n)))))
(assert (=> unforgeable.GROUP-HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 true)))
(assert (=> line.authentication.1 (=> copied.1 (and (authentication.1 from.1 sent-to.1 type.1) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.1 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 (and copied.1 (not (= from.1 i))) elsewhere other-mechanism)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i applies line.authentication.1 unforgeable.GROUP-HMAC-SHA256 honest-tokens keys-apart negated-claim))

; ==== KEYS-286e6893: Reply, Execute
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of GROUP-HMAC-SHA256 for Reply, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Reply () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun unforgeable.GROUP-HMAC-SHA256 () Bool) ; tokens of GROUP-HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun keys-apart () Bool) ; each KEY of each mechanism has a key of its own for every choice of its parameters, and it serves nothing else (KEYS)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Reply type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Reply) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Replica i) (= t type.Reply))))
(assert (=> site (role.Client slot.c)))
(assert (=> verifiers (and (= n slot.c) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.intended (in n V)))
(assert (=> honest.i (not (corrupt i))))
(assert (=> applies (and (authentication.1 i n t) (not (= i n)))))
(assert (=> unforgeable.GROUP-HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 true)))
(assert (=> line.authentication.1 (=> copied.1 (and (authentication.1 from.1 sent-to.1 type.1) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.1 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 (and copied.1 (not (= from.1 i))) elsewhere other-mechanism)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i applies line.authentication.1 unforgeable.GROUP-HMAC-SHA256 honest-tokens keys-apart))
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of GROUP-HMAC-SHA256 for Reply, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Reply () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun unforgeable.GROUP-HMAC-SHA256 () Bool) ; tokens of GROUP-HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun keys-apart () Bool) ; each KEY of each mechanism has a key of its own for every choice of its parameters, and it serves nothing else (KEYS)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Reply type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Reply) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Replica i) (= t type.Reply))))
(assert (=> site (role.Client slot.c)))
(assert (=> verifiers (and (= n slot.c) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.intended (in n V)))
(assert (=> honest.i (not (corrupt i))))
(assert (=> applies (and (authentication.1 i n t) (not (= i n)))))
(assert (=> unforgeable.GROUP-HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 true)))
(assert (=> line.authentication.1 (=> copied.1 (and (authentication.1 from.1 sent-to.1 type.1) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.1 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 (and copied.1 (not (= from.1 i))) elsewhere other-mechanism)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i applies line.authentication.1 unforgeable.GROUP-HMAC-SHA256 honest-tokens keys-apart negated-claim))

; ==== VERIFY-4c22ae11: Request, Submit
(reset)
; VERIFY: Request of an honest issuer is accepted by every honest verifier by GROUP-HMAC-SHA256
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.published (and (published i V A t content) (in n V))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> line.authentication.1 (=> (published i V A t content) accepted)))
(assert (=> negated-claim (not accepted)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.i honest.n given.published applies line.authentication.1))
(reset)
; VERIFY: Request of an honest issuer is accepted by every honest verifier by GROUP-HMAC-SHA256
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.published (and (published i V A t content) (in n V))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> line.authentication.1 (=> (published i V A t content) accepted)))
(assert (=> negated-claim (not accepted)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.i honest.n given.published applies line.authentication.1 negated-claim))

; ==== VERIFY-b099fe14: Order, Assign
(reset)
; VERIFY: Order of an honest issuer is accepted by every honest verifier by GROUP-HMAC-SHA256
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r1 () Principal)
(declare-fun const.PRIMARY () Principal)
(declare-fun type.Order () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun site-issuer () Bool) ; the transition Assign publishes Order only if its conditions on ME allow it
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r1)))
(assert (=> roles (role.Replica const.PRIMARY)))
(assert (=> roles (distinct type.Order type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Order) (= t type.other.1)))))
(assert (=> constant.PRIMARY (= const.PRIMARY p.r1)))
(assert (=> site (and (role.Replica i) (= t type.Order))))
(assert (=> site-issuer (= i const.PRIMARY)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.published (and (published i V A t content) (in n V))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> line.authentication.1 (=> (published i V A t content) accepted)))
(assert (=> negated-claim (not accepted)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles constant.PRIMARY site site-issuer verifiers honest.i honest.n given.published applies line.authentication.1))
(reset)
; VERIFY: Order of an honest issuer is accepted by every honest verifier by GROUP-HMAC-SHA256
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r1 () Principal)
(declare-fun const.PRIMARY () Principal)
(declare-fun type.Order () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun site-issuer () Bool) ; the transition Assign publishes Order only if its conditions on ME allow it
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r1)))
(assert (=> roles (role.Replica const.PRIMARY)))
(assert (=> roles (distinct type.Order type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Order) (= t type.other.1)))))
(assert (=> constant.PRIMARY (= const.PRIMARY p.r1)))
(assert (=> site (and (role.Replica i) (= t type.Order))))
(assert (=> site-issuer (= i const.PRIMARY)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.published (and (published i V A t content) (in n V))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> line.authentication.1 (=> (published i V A t content) accepted)))
(assert (=> negated-claim (not accepted)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles constant.PRIMARY site site-issuer verifiers honest.i honest.n given.published applies line.authentication.1 negated-claim))

; ==== VERIFY-e2adcb41: Reply, Execute
(reset)
; VERIFY: Reply of an honest issuer is accepted by every honest verifier by GROUP-HMAC-SHA256
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Reply () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Reply type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Reply) (= t type.other.1)))))
(assert (=> site (and (role.Replica i) (= t type.Reply))))
(assert (=> site (role.Client slot.c)))
(assert (=> verifiers (and (= n slot.c) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.published (and (published i V A t content) (in n V))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> line.authentication.1 (=> (published i V A t content) accepted)))
(assert (=> negated-claim (not accepted)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.i honest.n given.published applies line.authentication.1))
(reset)
; VERIFY: Reply of an honest issuer is accepted by every honest verifier by GROUP-HMAC-SHA256
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Reply () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Reply type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Reply) (= t type.other.1)))))
(assert (=> site (and (role.Replica i) (= t type.Reply))))
(assert (=> site (role.Client slot.c)))
(assert (=> verifiers (and (= n slot.c) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.published (and (published i V A t content) (in n V))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> line.authentication.1 (=> (published i V A t content) accepted)))
(assert (=> negated-claim (not accepted)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.i honest.n given.published applies line.authentication.1 negated-claim))

; ==== AUTHENTIC-6435016b: Request, Submit
(reset)
; AUTHENTIC: an honest receiver accepts Request as from an honest member of C by GROUP-HMAC-SHA256 only if that one published exactly it, for that receiver
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun unforgeable.GROUP-HMAC-SHA256 () Bool) ; tokens of GROUP-HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> given.intended (in n V)))
(assert (=> unforgeable.GROUP-HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 true)))
(assert (=> line.authentication.1 (=> copied.1 (and (authentication.1 from.1 sent-to.1 type.1) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> negated-claim (and accepts.1 (not (published i V A t content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.i honest.n applies given.intended line.authentication.1 unforgeable.GROUP-HMAC-SHA256 honest-tokens))
(reset)
; AUTHENTIC: an honest receiver accepts Request as from an honest member of C by GROUP-HMAC-SHA256 only if that one published exactly it, for that receiver
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun unforgeable.GROUP-HMAC-SHA256 () Bool) ; tokens of GROUP-HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> given.intended (in n V)))
(assert (=> unforgeable.GROUP-HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 true)))
(assert (=> line.authentication.1 (=> copied.1 (and (authentication.1 from.1 sent-to.1 type.1) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> negated-claim (and accepts.1 (not (published i V A t content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.i honest.n applies given.intended line.authentication.1 unforgeable.GROUP-HMAC-SHA256 honest-tokens negated-claim))

; ==== AUTHENTIC-a05d35d6: Order, Assign
(reset)
; AUTHENTIC: an honest receiver accepts Order as from an honest member of R by GROUP-HMAC-SHA256 only if that one published exactly it, for that receiver
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r1 () Principal)
(declare-fun const.PRIMARY () Principal)
(declare-fun type.Order () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun intake () Bool) ; a node believes Order of an issuer only if one PUBLISH can have both that issuer and this node among its verifiers or auditors (INTAKE)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun unforgeable.GROUP-HMAC-SHA256 () Bool) ; tokens of GROUP-HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r1)))
(assert (=> roles (role.Replica const.PRIMARY)))
(assert (=> roles (distinct type.Order type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Order) (= t type.other.1) (= t type.other.2)))))
(assert (=> constant.PRIMARY (= const.PRIMARY p.r1)))
(assert (=> site (and (role.Replica i) (= t type.Order))))
(assert (=> intake (= i const.PRIMARY)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> given.intended (in n V)))
(assert (=> unforgeable.GROUP-HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 true)))
(assert (=> line.authentication.1 (=> copied.1 (and (authentication.1 from.1 sent-to.1 type.1) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> negated-claim (and accepts.1 (not (published i V A t content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles constant.PRIMARY site intake verifiers honest.i honest.n applies given.intended line.authentication.1 unforgeable.GROUP-HMAC-SHA256 honest-tokens))
(reset)
; AUTHENTIC: an honest receiver accepts Order as from an honest member of R by GROUP-HMAC-SHA256 only if that one published exactly it, for that receiver
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r1 () Principal)
(declare-fun const.PRIMARY () Principal)
(declare-fun type.Order () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun intake () Bool) ; a node believes Order of an issuer only if one PUBLISH can have both that issuer and this node among its verifiers or auditors (INTAKE)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun unforgeable.GROUP-HMAC-SHA256 () Bool) ; tokens of GROUP-HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r1)))
(assert (=> roles (role.Replica const.PRIMARY)))
(assert (=> roles (distinct type.Order type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Order) (= t type.other.1) (= t type.other.2)))))
(assert (=> constant.PRIMARY (= const.PRIMARY p.r1)))
(assert (=> site (and (role.Replica i) (= t type.Order))))
(assert (=> intake (= i const.PRIMARY)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> given.intended (in n V)))
(assert (=> unforgeable.GROUP-HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 true)))
(assert (=> line.authentication.1 (=> copied.1 (and (authentication.1 from.1 sent-to.1 type.1) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> negated-claim (and accepts.1 (not (published i V A t content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles constant.PRIMARY site intake verifiers honest.i honest.n applies given.intended line.authentication.1 unforgeable.GROUP-HMAC-SHA256 honest-tokens negated-claim))

; ==== AUTHENTIC-0164c5d3: Reply, Execute
(reset)
; AUTHENTIC: an honest receiver accepts Reply as from an honest member of R by GROUP-HMAC-SHA256 only if that one published exactly it, for that receiver
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Reply () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun unforgeable.GROUP-HMAC-SHA256 () Bool) ; tokens of GROUP-HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Reply type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Reply) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Replica i) (= t type.Reply))))
(assert (=> site (role.Client slot.c)))
(assert (=> verifiers (and (= n slot.c) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> given.intended (in n V)))
(assert (=> unforgeable.GROUP-HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 true)))
(assert (=> line.authentication.1 (=> copied.1 (and (authentication.1 from.1 sent-to.1 type.1) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> negated-claim (and accepts.1 (not (published i V A t content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.i honest.n applies given.intended line.authentication.1 unforgeable.GROUP-HMAC-SHA256 honest-tokens))
(reset)
; AUTHENTIC: an honest receiver accepts Reply as from an honest member of R by GROUP-HMAC-SHA256 only if that one published exactly it, for that receiver
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Reply () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun unforgeable.GROUP-HMAC-SHA256 () Bool) ; tokens of GROUP-HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Reply type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Reply) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Replica i) (= t type.Reply))))
(assert (=> site (role.Client slot.c)))
(assert (=> verifiers (and (= n slot.c) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> applies (authentication.1 i n t)))
(assert (=> given.intended (in n V)))
(assert (=> unforgeable.GROUP-HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 true)))
(assert (=> line.authentication.1 (=> copied.1 (and (authentication.1 from.1 sent-to.1 type.1) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> negated-claim (and accepts.1 (not (published i V A t content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.i honest.n applies given.intended line.authentication.1 unforgeable.GROUP-HMAC-SHA256 honest-tokens negated-claim))

; ==== AUDIT-SOUND-6af895e9: Request, Submit
(reset)
; AUDIT-SOUND: an honest auditor is convinced that an honest member of C published Request, auditable by it, only if that is so, whoever shows the evidence
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun a () Principal)
(declare-fun w () Principal)
(declare-fun convinced () Bool)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.a () Bool) ; a is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.shown () Bool) ; the statement names a verifier other than the issuer
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun unforgeable.GROUP-HMAC-SHA256 () Bool) ; tokens of GROUP-HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> applies (authentication.1 i w t)))
(assert (=> given.shown (not (= w i))))
(assert (=> given.intended (in a A)))
(assert (=> unforgeable.GROUP-HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 true)))
(assert (=> line.authentication.1 (=> copied.1 (and (authentication.1 from.1 sent-to.1 type.1) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.1 (=> convinced accepts.1)))
(assert (=> negated-claim (and convinced (not (published i V A t content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site auditors honest.i honest.a applies given.shown given.intended line.authentication.1 unforgeable.GROUP-HMAC-SHA256 honest-tokens))
(reset)
; AUDIT-SOUND: an honest auditor is convinced that an honest member of C published Request, auditable by it, only if that is so, whoever shows the evidence
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun a () Principal)
(declare-fun w () Principal)
(declare-fun convinced () Bool)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.a () Bool) ; a is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.shown () Bool) ; the statement names a verifier other than the issuer
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun unforgeable.GROUP-HMAC-SHA256 () Bool) ; tokens of GROUP-HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> applies (authentication.1 i w t)))
(assert (=> given.shown (not (= w i))))
(assert (=> given.intended (in a A)))
(assert (=> unforgeable.GROUP-HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 true)))
(assert (=> line.authentication.1 (=> copied.1 (and (authentication.1 from.1 sent-to.1 type.1) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.1 (=> convinced accepts.1)))
(assert (=> negated-claim (and convinced (not (published i V A t content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site auditors honest.i honest.a applies given.shown given.intended line.authentication.1 unforgeable.GROUP-HMAC-SHA256 honest-tokens negated-claim))

; ==== AUDIT-TRANSFER-5b0fafc1: Request, Submit
(reset)
; AUDIT-TRANSFER: what an honest verifier has accepted as auditable Request convinces every honest auditor that is shown it, even when the issuer is corrupt
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun v () Principal)
(declare-fun a () Principal)
(declare-fun accepted () Bool)
(declare-fun convinced () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.v () Bool) ; v is honest
(declare-fun honest.a () Bool) ; a is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; the statement names the verifier and the auditor; the auditor is another than the verifier
(declare-fun given.auditable () Bool) ; the verifier has accepted the statement as auditable
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica v) (or (role.Client v) (role.Replica v)) (not (= v i)))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.v (not (corrupt v))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> applies (authentication.1 i v t)))
(assert (=> given.intended (and (in v V) (in a A) (not (= a v)))))
(assert (=> given.auditable accepted))
(assert (=> line.authentication.1 (=> accepted convinced)))
(assert (=> negated-claim (not convinced)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers auditors honest.v honest.a applies given.intended given.auditable line.authentication.1))
(reset)
; AUDIT-TRANSFER: what an honest verifier has accepted as auditable Request convinces every honest auditor that is shown it, even when the issuer is corrupt
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun v () Principal)
(declare-fun a () Principal)
(declare-fun accepted () Bool)
(declare-fun convinced () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.v () Bool) ; v is honest
(declare-fun honest.a () Bool) ; a is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; the statement names the verifier and the auditor; the auditor is another than the verifier
(declare-fun given.auditable () Bool) ; the verifier has accepted the statement as auditable
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica v) (or (role.Client v) (role.Replica v)) (not (= v i)))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.v (not (corrupt v))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> applies (authentication.1 i v t)))
(assert (=> given.intended (and (in v V) (in a A) (not (= a v)))))
(assert (=> given.auditable accepted))
(assert (=> line.authentication.1 (=> accepted convinced)))
(assert (=> negated-claim (not convinced)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers auditors honest.v honest.a applies given.intended given.auditable line.authentication.1 negated-claim))

; ==== AUDIT-TRANSFER-c6d46f35: Request, Submit
(reset)
; AUDIT-TRANSFER: evidence of Request that an honest auditor has accepted convinces every other honest auditor to whom it is cited
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r1 () Principal)
(declare-fun const.PRIMARY () Principal)
(declare-fun type.Request () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun a () Principal)
(declare-fun v () Principal)
(declare-fun w () Principal)
(declare-fun spoiler () Principal)
(declare-fun u.1 () RecordType)
(declare-fun convinced () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun given.another () Bool) ; the holder and the auditor differ
(declare-fun honest.v () Bool) ; v is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r1)))
(assert (=> roles (role.Replica const.PRIMARY)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> constant.PRIMARY (= const.PRIMARY p.r1)))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> auditors (and (role.Replica v) (or (role.Client v) (role.Replica v)) (not (= v i)))))
(assert (=> given.another (not (= v a))))
(assert (=> honest.v (not (corrupt v))))
(assert (=> applies (and (role.Replica v) (= v const.PRIMARY) (authentication.1 i w t) (not (= w i)) (not (= w v)) (not (and (role.Replica w) (or (role.Client w) (role.Replica w)) (not (= w i)))) (corrupt i))))
(assert (=> line.authentication.1 (=> true convinced)))
(assert (=> negated-claim (not convinced)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles constant.PRIMARY site auditors given.another honest.v applies line.authentication.1))
(reset)
; AUDIT-TRANSFER: evidence of Request that an honest auditor has accepted convinces every other honest auditor to whom it is cited
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r1 () Principal)
(declare-fun const.PRIMARY () Principal)
(declare-fun type.Request () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun a () Principal)
(declare-fun v () Principal)
(declare-fun w () Principal)
(declare-fun spoiler () Principal)
(declare-fun u.1 () RecordType)
(declare-fun convinced () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun given.another () Bool) ; the holder and the auditor differ
(declare-fun honest.v () Bool) ; v is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r1)))
(assert (=> roles (role.Replica const.PRIMARY)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> constant.PRIMARY (= const.PRIMARY p.r1)))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> auditors (and (role.Replica v) (or (role.Client v) (role.Replica v)) (not (= v i)))))
(assert (=> given.another (not (= v a))))
(assert (=> honest.v (not (corrupt v))))
(assert (=> applies (and (role.Replica v) (= v const.PRIMARY) (authentication.1 i w t) (not (= w i)) (not (= w v)) (not (and (role.Replica w) (or (role.Client w) (role.Replica w)) (not (= w i)))) (corrupt i))))
(assert (=> line.authentication.1 (=> true convinced)))
(assert (=> negated-claim (not convinced)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles constant.PRIMARY site auditors given.another honest.v applies line.authentication.1 negated-claim))

; ==== CITE-f66ed808: Order, Assign
(reset)
; CITE: every verifier of Order is an auditor of the Request that is cited to it
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r1 () Principal)
(declare-fun const.PRIMARY () Principal)
(declare-fun type.Order () RecordType)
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
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun site-issuer () Bool) ; the transition Assign publishes Order only if its conditions on ME allow it
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r1)))
(assert (=> roles (role.Replica const.PRIMARY)))
(assert (=> roles (distinct type.Order type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Order) (= t type.other.1)))))
(assert (=> constant.PRIMARY (= const.PRIMARY p.r1)))
(assert (=> site (and (role.Replica i) (= t type.Order))))
(assert (=> site-issuer (= i const.PRIMARY)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> negated-claim (not (role.Replica n))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles constant.PRIMARY site site-issuer verifiers applies))
(reset)
; CITE: every verifier of Order is an auditor of the Request that is cited to it
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r1 () Principal)
(declare-fun const.PRIMARY () Principal)
(declare-fun type.Order () RecordType)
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
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun site-issuer () Bool) ; the transition Assign publishes Order only if its conditions on ME allow it
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r1)))
(assert (=> roles (role.Replica const.PRIMARY)))
(assert (=> roles (distinct type.Order type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Order) (= t type.other.1)))))
(assert (=> constant.PRIMARY (= const.PRIMARY p.r1)))
(assert (=> site (and (role.Replica i) (= t type.Order))))
(assert (=> site-issuer (= i const.PRIMARY)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> negated-claim (not (role.Replica n))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles constant.PRIMARY site site-issuer verifiers applies negated-claim))

; ==== MERGE-2f85281f: Request, Submit
(reset)
; MERGE: who counts issuers of Request counts each once: no token of GROUP-HMAC-SHA256 is the word of two
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun given.another () Bool) ; another principal that publishes Request
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun counting () Bool) ; a receiver counts issuers: one that reaches it twice, by two alternatives or in two batches counts once (MERGE)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.intended (in n V)))
(assert (=> honest.i (not (corrupt i))))
(assert (=> given.another (and (role.Client j) (not (= j i)) (not (= j n)))))
(assert (=> applies (and (authentication.1 i n t) (not (= i n)))))
(assert (=> line.authentication.1 (=> one-token false)))
(assert (=> counting (not twice)))
(assert (=> negated-claim (or one-token twice)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i given.another applies line.authentication.1 counting))
(reset)
; MERGE: who counts issuers of Request counts each once: no token of GROUP-HMAC-SHA256 is the word of two
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun given.another () Bool) ; another principal that publishes Request
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun counting () Bool) ; a receiver counts issuers: one that reaches it twice, by two alternatives or in two batches counts once (MERGE)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.intended (in n V)))
(assert (=> honest.i (not (corrupt i))))
(assert (=> given.another (and (role.Client j) (not (= j i)) (not (= j n)))))
(assert (=> applies (and (authentication.1 i n t) (not (= i n)))))
(assert (=> line.authentication.1 (=> one-token false)))
(assert (=> counting (not twice)))
(assert (=> negated-claim (or one-token twice)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i given.another applies line.authentication.1 counting negated-claim))

; ==== MERGE-db9f176b: Reply, Execute
(reset)
; MERGE: who counts issuers of Reply counts each once: no token of GROUP-HMAC-SHA256 is the word of two
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Reply () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun given.another () Bool) ; another principal that publishes Reply
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun counting () Bool) ; a receiver counts issuers: one that reaches it twice, by two alternatives or in two batches counts once (MERGE)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Reply type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Reply) (= t type.other.1)))))
(assert (=> site (and (role.Replica i) (= t type.Reply))))
(assert (=> site (role.Client slot.c)))
(assert (=> verifiers (and (= n slot.c) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.intended (in n V)))
(assert (=> honest.i (not (corrupt i))))
(assert (=> given.another (and (role.Replica j) (not (= j i)) (not (= j n)))))
(assert (=> applies (and (authentication.1 i n t) (not (= i n)))))
(assert (=> line.authentication.1 (=> one-token false)))
(assert (=> counting (not twice)))
(assert (=> negated-claim (or one-token twice)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i given.another applies line.authentication.1 counting))
(reset)
; MERGE: who counts issuers of Reply counts each once: no token of GROUP-HMAC-SHA256 is the word of two
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Reply () RecordType)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool true)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun given.another () Bool) ; another principal that publishes Reply
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun counting () Bool) ; a receiver counts issuers: one that reaches it twice, by two alternatives or in two batches counts once (MERGE)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Reply type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Reply) (= t type.other.1)))))
(assert (=> site (and (role.Replica i) (= t type.Reply))))
(assert (=> site (role.Client slot.c)))
(assert (=> verifiers (and (= n slot.c) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.intended (in n V)))
(assert (=> honest.i (not (corrupt i))))
(assert (=> given.another (and (role.Replica j) (not (= j i)) (not (= j n)))))
(assert (=> applies (and (authentication.1 i n t) (not (= i n)))))
(assert (=> line.authentication.1 (=> one-token false)))
(assert (=> counting (not twice)))
(assert (=> negated-claim (or one-token twice)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i given.another applies line.authentication.1 counting negated-claim))

; ==== HANDSHAKE-62a549a8: Request, Submit
(reset)
; HANDSHAKE: no possibly Byzantine principal holds the key of GROUP-HMAC-SHA256 with which honest nodes connect for Request
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun n () Principal)
(declare-fun prover () Principal)
(declare-fun checker () Principal)
(declare-fun impostor () Principal)
(declare-fun u.1 () RecordType)
(declare-fun impersonates () Bool)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.prover () Bool) ; prover is honest
(declare-fun honest.checker () Bool) ; checker is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.prover (not (corrupt prover))))
(assert (=> honest.checker (not (corrupt checker))))
(assert (=> applies (and (not (= prover checker)) (or (and (= prover i) (= checker n)) (and (= prover n) (= checker i))))))
(assert (=> line.authentication.1 (=> impersonates (corrupt impostor))))
(assert (=> negated-claim impersonates))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.prover honest.checker applies line.authentication.1))
(reset)
; HANDSHAKE: no possibly Byzantine principal holds the key of GROUP-HMAC-SHA256 with which honest nodes connect for Request
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Request () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun n () Principal)
(declare-fun prover () Principal)
(declare-fun checker () Principal)
(declare-fun impostor () Principal)
(declare-fun u.1 () RecordType)
(declare-fun impersonates () Bool)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.prover () Bool) ; prover is honest
(declare-fun honest.checker () Bool) ; checker is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.prover (not (corrupt prover))))
(assert (=> honest.checker (not (corrupt checker))))
(assert (=> applies (and (not (= prover checker)) (or (and (= prover i) (= checker n)) (and (= prover n) (= checker i))))))
(assert (=> line.authentication.1 (=> impersonates (corrupt impostor))))
(assert (=> negated-claim impersonates))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.prover honest.checker applies line.authentication.1 negated-claim))

; ==== HANDSHAKE-b5ea74c3: Order, Assign
(reset)
; HANDSHAKE: no possibly Byzantine principal holds the key of GROUP-HMAC-SHA256 with which honest nodes connect for Order
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r1 () Principal)
(declare-fun const.PRIMARY () Principal)
(declare-fun type.Order () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun n () Principal)
(declare-fun prover () Principal)
(declare-fun checker () Principal)
(declare-fun impostor () Principal)
(declare-fun u.1 () RecordType)
(declare-fun impersonates () Bool)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun site-issuer () Bool) ; the transition Assign publishes Order only if its conditions on ME allow it
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.prover () Bool) ; prover is honest
(declare-fun honest.checker () Bool) ; checker is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r1)))
(assert (=> roles (role.Replica const.PRIMARY)))
(assert (=> roles (distinct type.Order type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Order) (= t type.other.1) (= t type.other.2)))))
(assert (=> constant.PRIMARY (= const.PRIMARY p.r1)))
(assert (=> site (and (role.Replica i) (= t type.Order))))
(assert (=> site-issuer (= i const.PRIMARY)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.prover (not (corrupt prover))))
(assert (=> honest.checker (not (corrupt checker))))
(assert (=> applies (and (not (= prover checker)) (or (and (= prover i) (= checker n)) (and (= prover n) (= checker i))))))
(assert (=> line.authentication.1 (=> impersonates (corrupt impostor))))
(assert (=> negated-claim impersonates))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles constant.PRIMARY site site-issuer verifiers honest.prover honest.checker applies line.authentication.1))
(reset)
; HANDSHAKE: no possibly Byzantine principal holds the key of GROUP-HMAC-SHA256 with which honest nodes connect for Order
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r1 () Principal)
(declare-fun const.PRIMARY () Principal)
(declare-fun type.Order () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
(declare-fun published (Principal Group Group RecordType Content) Bool)
(declare-fun attested (Principal Group Group RecordType Content) Bool)
(declare-fun in (Principal Group) Bool)
(declare-fun i () Principal)
(declare-fun V () Group)
(declare-fun A () Group)
(declare-fun t () RecordType)
(declare-fun content () Content)
(declare-fun n () Principal)
(declare-fun prover () Principal)
(declare-fun checker () Principal)
(declare-fun impostor () Principal)
(declare-fun u.1 () RecordType)
(declare-fun impersonates () Bool)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun site-issuer () Bool) ; the transition Assign publishes Order only if its conditions on ME allow it
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.prover () Bool) ; prover is honest
(declare-fun honest.checker () Bool) ; checker is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r1)))
(assert (=> roles (role.Replica const.PRIMARY)))
(assert (=> roles (distinct type.Order type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Order) (= t type.other.1) (= t type.other.2)))))
(assert (=> constant.PRIMARY (= const.PRIMARY p.r1)))
(assert (=> site (and (role.Replica i) (= t type.Order))))
(assert (=> site-issuer (= i const.PRIMARY)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.prover (not (corrupt prover))))
(assert (=> honest.checker (not (corrupt checker))))
(assert (=> applies (and (not (= prover checker)) (or (and (= prover i) (= checker n)) (and (= prover n) (= checker i))))))
(assert (=> line.authentication.1 (=> impersonates (corrupt impostor))))
(assert (=> negated-claim impersonates))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles constant.PRIMARY site site-issuer verifiers honest.prover honest.checker applies line.authentication.1 negated-claim))

; ==== HANDSHAKE-a88d56c8: Reply, Execute
(reset)
; HANDSHAKE: no possibly Byzantine principal holds the key of GROUP-HMAC-SHA256 with which honest nodes connect for Reply
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Reply () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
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
(declare-fun prover () Principal)
(declare-fun checker () Principal)
(declare-fun impostor () Principal)
(declare-fun u.1 () RecordType)
(declare-fun impersonates () Bool)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.prover () Bool) ; prover is honest
(declare-fun honest.checker () Bool) ; checker is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Reply type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Reply) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Replica i) (= t type.Reply))))
(assert (=> site (role.Client slot.c)))
(assert (=> verifiers (and (= n slot.c) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.prover (not (corrupt prover))))
(assert (=> honest.checker (not (corrupt checker))))
(assert (=> applies (and (not (= prover checker)) (or (and (= prover i) (= checker n)) (and (= prover n) (= checker i))))))
(assert (=> line.authentication.1 (=> impersonates (corrupt impostor))))
(assert (=> negated-claim impersonates))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.prover honest.checker applies line.authentication.1))
(reset)
; HANDSHAKE: no possibly Byzantine principal holds the key of GROUP-HMAC-SHA256 with which honest nodes connect for Reply
; * <-> * : GROUP-HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun type.Reply () RecordType)
(declare-fun type.other.1 () RecordType)
(declare-fun type.other.2 () RecordType)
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
(declare-fun prover () Principal)
(declare-fun checker () Principal)
(declare-fun impostor () Principal)
(declare-fun u.1 () RecordType)
(declare-fun impersonates () Bool)
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.prover () Bool) ; prover is honest
(declare-fun honest.checker () Bool) ; checker is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; * <-> * : GROUP-HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Reply type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Reply) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Replica i) (= t type.Reply))))
(assert (=> site (role.Client slot.c)))
(assert (=> verifiers (and (= n slot.c) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.prover (not (corrupt prover))))
(assert (=> honest.checker (not (corrupt checker))))
(assert (=> applies (and (not (= prover checker)) (or (and (= prover i) (= checker n)) (and (= prover n) (= checker i))))))
(assert (=> line.authentication.1 (=> impersonates (corrupt impostor))))
(assert (=> negated-claim impersonates))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.prover honest.checker applies line.authentication.1 negated-claim))
