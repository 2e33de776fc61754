; PrimaryBackupByzantine, deployment oneKeyForAll: every script that the solver was given.
; A script has two answers: its premises alone, then with the negated claim.
; obligations.json says whose they are.

; ==== COVER-16f00db4: Request, Submit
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Client a) (role.Replica b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C -> R : INBOX-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Client a) (role.Replica b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C -> R : INBOX-SHA256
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

; ==== COVER-dd2eda1d: Order, Assign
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Replica a) (role.Client b)))
(define-fun authentication.3 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun site-issuer () Bool) ; the transition Assign publishes Order only if its conditions on ME allow it
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R -> C : HMAC-SHA256
(declare-fun line.authentication.3 () Bool) ; R <-> R : HMAC-SHA256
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
(assert (=> line.authentication.2 (=> (authentication.2 i n t) covered)))
(assert (=> line.authentication.3 (=> (authentication.3 i n t) covered)))
(assert (=> negated-claim (not covered)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles constant.PRIMARY site site-issuer verifiers applies line.authentication.2 line.authentication.3))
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Replica a) (role.Client b)))
(define-fun authentication.3 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun site-issuer () Bool) ; the transition Assign publishes Order only if its conditions on ME allow it
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R -> C : HMAC-SHA256
(declare-fun line.authentication.3 () Bool) ; R <-> R : HMAC-SHA256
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
(assert (=> line.authentication.2 (=> (authentication.2 i n t) covered)))
(assert (=> line.authentication.3 (=> (authentication.3 i n t) covered)))
(assert (=> negated-claim (not covered)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles constant.PRIMARY site site-issuer verifiers applies line.authentication.2 line.authentication.3 negated-claim))

; ==== COVER-3dd384a4: Reply, Execute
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Replica a) (role.Client b)))
(define-fun authentication.3 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R -> C : HMAC-SHA256
(declare-fun line.authentication.3 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Reply type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Reply) (= t type.other.1)))))
(assert (=> site (and (role.Replica i) (= t type.Reply))))
(assert (=> site (role.Client slot.c)))
(assert (=> verifiers (and (= n slot.c) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> line.authentication.2 (=> (authentication.2 i n t) covered)))
(assert (=> line.authentication.3 (=> (authentication.3 i n t) covered)))
(assert (=> negated-claim (not covered)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers applies line.authentication.2 line.authentication.3))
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Replica a) (role.Client b)))
(define-fun authentication.3 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R -> C : HMAC-SHA256
(declare-fun line.authentication.3 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Reply type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Reply) (= t type.other.1)))))
(assert (=> site (and (role.Replica i) (= t type.Reply))))
(assert (=> site (role.Client slot.c)))
(assert (=> verifiers (and (= n slot.c) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> line.authentication.2 (=> (authentication.2 i n t) covered)))
(assert (=> line.authentication.3 (=> (authentication.3 i n t) covered)))
(assert (=> negated-claim (not covered)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers applies line.authentication.2 line.authentication.3 negated-claim))

; ==== BIND-03ca0426: Request, Submit
(reset)
; BIND: a token of INBOX-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; C -> R : INBOX-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Client a) (role.Replica b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.1 () Bool) ; C -> R : INBOX-SHA256
(declare-fun mac.SHA-256 () Bool) ; INBOX-SHA256 is collision resistant without the key (hash SHA-256)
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
; BIND: a token of INBOX-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; C -> R : INBOX-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Client a) (role.Replica b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.1 () Bool) ; C -> R : INBOX-SHA256
(declare-fun mac.SHA-256 () Bool) ; INBOX-SHA256 is collision resistant without the key (hash SHA-256)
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

; ==== BIND-c720f380: Order, Assign
(reset)
; BIND: a token of HMAC-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; R <-> R : HMAC-SHA256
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
(define-fun authentication.3 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun intake () Bool) ; a node believes Order of an issuer only if one PUBLISH can have both that issuer and this node among its verifiers or auditors (INTAKE)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.3 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; HMAC-SHA256 is collision resistant without the key (hash SHA-256)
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
(assert (=> applies (authentication.3 i n t)))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles constant.PRIMARY site intake verifiers applies given.token line.authentication.3 mac.SHA-256))
(reset)
; BIND: a token of HMAC-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; R <-> R : HMAC-SHA256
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
(define-fun authentication.3 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun intake () Bool) ; a node believes Order of an issuer only if one PUBLISH can have both that issuer and this node among its verifiers or auditors (INTAKE)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.3 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; HMAC-SHA256 is collision resistant without the key (hash SHA-256)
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
(assert (=> applies (authentication.3 i n t)))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles constant.PRIMARY site intake verifiers applies given.token line.authentication.3 mac.SHA-256 negated-claim))

; ==== BIND-810ec24e: Reply, Execute
(reset)
; BIND: a token of HMAC-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; R -> C : HMAC-SHA256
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Replica a) (role.Client b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.2 () Bool) ; R -> C : HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; HMAC-SHA256 is collision resistant without the key (hash SHA-256)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Reply type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Reply) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Replica i) (= t type.Reply))))
(assert (=> site (role.Client slot.c)))
(assert (=> verifiers (and (= n slot.c) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> applies (authentication.2 i n t)))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers applies given.token line.authentication.2 mac.SHA-256))
(reset)
; BIND: a token of HMAC-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; R -> C : HMAC-SHA256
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Replica a) (role.Client b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.2 () Bool) ; R -> C : HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; HMAC-SHA256 is collision resistant without the key (hash SHA-256)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Reply type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Reply) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Replica i) (= t type.Reply))))
(assert (=> site (role.Client slot.c)))
(assert (=> verifiers (and (= n slot.c) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> applies (authentication.2 i n t)))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers applies given.token line.authentication.2 mac.SHA-256 negated-claim))

; ==== KEYS-e2d85808: Request, Submit
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of INBOX-SHA256 for Request, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; C -> R : INBOX-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Client a) (role.Replica b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C -> R : INBOX-SHA256
(declare-fun unforgeable.INBOX-SHA256 () Bool) ; tokens of INBOX-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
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
(assert (=> unforgeable.INBOX-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 true)))
(assert (=> line.authentication.1 (=> copied.1 (and (= sent-to.1 n) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.1 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 (and copied.1 (not (= from.1 i))) elsewhere other-mechanism)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i applies line.authentication.1 unforgeable.INBOX-SHA256 honest-tokens keys-apart))
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of INBOX-SHA256 for Request, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; C -> R : INBOX-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Client a) (role.Replica b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C -> R : INBOX-SHA256
(declare-fun unforgeable.INBOX-SHA256 () Bool) ; tokens of INBOX-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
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
(assert (=> unforgeable.INBOX-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 true)))
(assert (=> line.authentication.1 (=> copied.1 (and (= sent-to.1 n) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.1 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 (and copied.1 (not (= from.1 i))) elsewhere other-mechanism)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i applies line.authentication.1 unforgeable.INBOX-SHA256 honest-tokens keys-apart negated-claim))

; ==== KEYS-d21580fe: Order, Assign
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of HMAC-SHA256 for Order, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; R <-> R : HMAC-SHA256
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
(define-fun authentication.3 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.3 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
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
(assert (=> applies (and (authentication.3 i n t) (not (= i n)))))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.3 (not network.1)))
(assert (=> line.authentication.3 (=> forged.1 (or (= maker.1 i) (= maker.1 n)))))
(assert (=> line.authentication.3 (=> copied.1 (and (or (and (= from.1 i) (= sent-to.1 n)) (and (= from.1 n) (= sent-to.1 i))) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.3 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 (and copied.1 (not (= from.1 i))) elsewhere other-mechanism)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i applies line.authentication.3 unforgeable.HMAC-SHA256 honest-tokens keys-apart))
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of HMAC-SHA256 for Order, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; R <-> R : HMAC-SHA256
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
(define-fun authentication.3 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.3 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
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
(assert (=> applies (and (authentication.3 i n t) (not (= i n)))))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.3 (not network.1)))
(assert (=> line.authentication.3 (=> forged.1 (or (= maker.1 i) (= maker.1 n)))))
(assert (=> line.authentication.3 (=> copied.1 (and (or (and (= from.1 i) (= sent-to.1 n)) (and (= from.1 n) (= sent-to.1 i))) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.3 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 (and copied.1 (not (= from.1 i))) elsewhere other-mechanism)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i applies line.authentication.3 unforgeable.HMAC-SHA256 honest-tokens keys-apart negated-claim))

; ==== KEYS-f99c82de: Reply, Execute
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of HMAC-SHA256 for Reply, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; R -> C : HMAC-SHA256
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Replica a) (role.Client b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R -> C : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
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
(assert (=> applies (and (authentication.2 i n t) (not (= i n)))))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.2 (not network.1)))
(assert (=> line.authentication.2 (=> forged.1 (or (= maker.1 i) (= maker.1 n)))))
(assert (=> line.authentication.2 (=> copied.1 (and (or (and (= from.1 i) (= sent-to.1 n)) (and (= from.1 n) (= sent-to.1 i))) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.2 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 (and copied.1 (not (= from.1 i))) elsewhere other-mechanism)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i applies line.authentication.2 unforgeable.HMAC-SHA256 honest-tokens keys-apart))
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of HMAC-SHA256 for Reply, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; R -> C : HMAC-SHA256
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Replica a) (role.Client b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R -> C : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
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
(assert (=> applies (and (authentication.2 i n t) (not (= i n)))))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.2 (not network.1)))
(assert (=> line.authentication.2 (=> forged.1 (or (= maker.1 i) (= maker.1 n)))))
(assert (=> line.authentication.2 (=> copied.1 (and (or (and (= from.1 i) (= sent-to.1 n)) (and (= from.1 n) (= sent-to.1 i))) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.2 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 (and copied.1 (not (= from.1 i))) elsewhere other-mechanism)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i applies line.authentication.2 unforgeable.HMAC-SHA256 honest-tokens keys-apart negated-claim))

; ==== VERIFY-17b6d9b0: Request, Submit
(reset)
; VERIFY: Request of an honest issuer is accepted by every honest verifier by INBOX-SHA256
; C -> R : INBOX-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Client a) (role.Replica b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C -> R : INBOX-SHA256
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
; VERIFY: Request of an honest issuer is accepted by every honest verifier by INBOX-SHA256
; C -> R : INBOX-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Client a) (role.Replica b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C -> R : INBOX-SHA256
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

; ==== VERIFY-4c859d5a: Order, Assign
(reset)
; VERIFY: Order of an honest issuer is accepted by every honest verifier by HMAC-SHA256
; R <-> R : HMAC-SHA256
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
(define-fun authentication.3 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun site-issuer () Bool) ; the transition Assign publishes Order only if its conditions on ME allow it
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.3 () Bool) ; R <-> R : HMAC-SHA256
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
(assert (=> applies (authentication.3 i n t)))
(assert (=> line.authentication.3 (=> (published i V A t content) accepted)))
(assert (=> negated-claim (not accepted)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles constant.PRIMARY site site-issuer verifiers honest.i honest.n given.published applies line.authentication.3))
(reset)
; VERIFY: Order of an honest issuer is accepted by every honest verifier by HMAC-SHA256
; R <-> R : HMAC-SHA256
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
(define-fun authentication.3 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun site-issuer () Bool) ; the transition Assign publishes Order only if its conditions on ME allow it
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.3 () Bool) ; R <-> R : HMAC-SHA256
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
(assert (=> applies (authentication.3 i n t)))
(assert (=> line.authentication.3 (=> (published i V A t content) accepted)))
(assert (=> negated-claim (not accepted)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles constant.PRIMARY site site-issuer verifiers honest.i honest.n given.published applies line.authentication.3 negated-claim))

; ==== VERIFY-1d100e28: Reply, Execute
(reset)
; VERIFY: Reply of an honest issuer is accepted by every honest verifier by HMAC-SHA256
; R -> C : HMAC-SHA256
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Replica a) (role.Client b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R -> C : HMAC-SHA256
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
(assert (=> applies (authentication.2 i n t)))
(assert (=> line.authentication.2 (=> (published i V A t content) accepted)))
(assert (=> negated-claim (not accepted)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.i honest.n given.published applies line.authentication.2))
(reset)
; VERIFY: Reply of an honest issuer is accepted by every honest verifier by HMAC-SHA256
; R -> C : HMAC-SHA256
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Replica a) (role.Client b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R -> C : HMAC-SHA256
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
(assert (=> applies (authentication.2 i n t)))
(assert (=> line.authentication.2 (=> (published i V A t content) accepted)))
(assert (=> negated-claim (not accepted)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.i honest.n given.published applies line.authentication.2 negated-claim))

; ==== AUTHENTIC-d4aaa05a: Request, Submit
(reset)
; AUTHENTIC: an honest receiver accepts Request as from an honest member of C by INBOX-SHA256 only if that one published exactly it, for that receiver
; C -> R : INBOX-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Client a) (role.Replica b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.1 () Bool) ; C -> R : INBOX-SHA256
(declare-fun unforgeable.INBOX-SHA256 () Bool) ; tokens of INBOX-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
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
(assert (=> unforgeable.INBOX-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 true)))
(assert (=> line.authentication.1 (=> copied.1 (and (= sent-to.1 n) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> negated-claim (and accepts.1 (not (published i V A t content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.i honest.n applies given.intended line.authentication.1 unforgeable.INBOX-SHA256 honest-tokens))
(reset)
; AUTHENTIC: an honest receiver accepts Request as from an honest member of C by INBOX-SHA256 only if that one published exactly it, for that receiver
; C -> R : INBOX-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Client a) (role.Replica b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.1 () Bool) ; C -> R : INBOX-SHA256
(declare-fun unforgeable.INBOX-SHA256 () Bool) ; tokens of INBOX-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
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
(assert (=> unforgeable.INBOX-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 true)))
(assert (=> line.authentication.1 (=> copied.1 (and (= sent-to.1 n) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> negated-claim (and accepts.1 (not (published i V A t content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.i honest.n applies given.intended line.authentication.1 unforgeable.INBOX-SHA256 honest-tokens negated-claim))

; ==== AUTHENTIC-a1a9ba24: Order, Assign
(reset)
; AUTHENTIC: an honest receiver accepts Order as from an honest member of R by HMAC-SHA256 only if that one published exactly it, for that receiver
; R <-> R : HMAC-SHA256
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
(define-fun authentication.3 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun intake () Bool) ; a node believes Order of an issuer only if one PUBLISH can have both that issuer and this node among its verifiers or auditors (INTAKE)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.3 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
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
(assert (=> applies (authentication.3 i n t)))
(assert (=> given.intended (in n V)))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.3 (not network.1)))
(assert (=> line.authentication.3 (=> forged.1 (or (= maker.1 i) (= maker.1 n)))))
(assert (=> line.authentication.3 (=> copied.1 (and (or (and (= from.1 i) (= sent-to.1 n)) (and (= from.1 n) (= sent-to.1 i))) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> negated-claim (and accepts.1 (not (published i V A t content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles constant.PRIMARY site intake verifiers honest.i honest.n applies given.intended line.authentication.3 unforgeable.HMAC-SHA256 honest-tokens))
(reset)
; AUTHENTIC: an honest receiver accepts Order as from an honest member of R by HMAC-SHA256 only if that one published exactly it, for that receiver
; R <-> R : HMAC-SHA256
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
(define-fun authentication.3 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun intake () Bool) ; a node believes Order of an issuer only if one PUBLISH can have both that issuer and this node among its verifiers or auditors (INTAKE)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.3 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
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
(assert (=> applies (authentication.3 i n t)))
(assert (=> given.intended (in n V)))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.3 (not network.1)))
(assert (=> line.authentication.3 (=> forged.1 (or (= maker.1 i) (= maker.1 n)))))
(assert (=> line.authentication.3 (=> copied.1 (and (or (and (= from.1 i) (= sent-to.1 n)) (and (= from.1 n) (= sent-to.1 i))) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> negated-claim (and accepts.1 (not (published i V A t content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles constant.PRIMARY site intake verifiers honest.i honest.n applies given.intended line.authentication.3 unforgeable.HMAC-SHA256 honest-tokens negated-claim))

; ==== AUTHENTIC-164961e2: Reply, Execute
(reset)
; AUTHENTIC: an honest receiver accepts Reply as from an honest member of R by HMAC-SHA256 only if that one published exactly it, for that receiver
; R -> C : HMAC-SHA256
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Replica a) (role.Client b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.2 () Bool) ; R -> C : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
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
(assert (=> applies (authentication.2 i n t)))
(assert (=> given.intended (in n V)))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.2 (not network.1)))
(assert (=> line.authentication.2 (=> forged.1 (or (= maker.1 i) (= maker.1 n)))))
(assert (=> line.authentication.2 (=> copied.1 (and (or (and (= from.1 i) (= sent-to.1 n)) (and (= from.1 n) (= sent-to.1 i))) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> negated-claim (and accepts.1 (not (published i V A t content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.i honest.n applies given.intended line.authentication.2 unforgeable.HMAC-SHA256 honest-tokens))
(reset)
; AUTHENTIC: an honest receiver accepts Reply as from an honest member of R by HMAC-SHA256 only if that one published exactly it, for that receiver
; R -> C : HMAC-SHA256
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Replica a) (role.Client b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.2 () Bool) ; R -> C : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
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
(assert (=> applies (authentication.2 i n t)))
(assert (=> given.intended (in n V)))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.2 (not network.1)))
(assert (=> line.authentication.2 (=> forged.1 (or (= maker.1 i) (= maker.1 n)))))
(assert (=> line.authentication.2 (=> copied.1 (and (or (and (= from.1 i) (= sent-to.1 n)) (and (= from.1 n) (= sent-to.1 i))) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> negated-claim (and accepts.1 (not (published i V A t content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.i honest.n applies given.intended line.authentication.2 unforgeable.HMAC-SHA256 honest-tokens negated-claim))

; ==== MERGE-e0973454: Request, Submit
(reset)
; MERGE: who counts issuers of Request counts each once: no token of INBOX-SHA256 is the word of two
; C -> R : INBOX-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Client a) (role.Replica b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun given.another () Bool) ; another principal that publishes Request
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C -> R : INBOX-SHA256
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
; MERGE: who counts issuers of Request counts each once: no token of INBOX-SHA256 is the word of two
; C -> R : INBOX-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Client a) (role.Replica b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun given.another () Bool) ; another principal that publishes Request
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C -> R : INBOX-SHA256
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

; ==== MERGE-8b90407a: Reply, Execute
(reset)
; MERGE: who counts issuers of Reply counts each once: no token of HMAC-SHA256 is the word of two
; R -> C : HMAC-SHA256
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Replica a) (role.Client b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun given.another () Bool) ; another principal that publishes Reply
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R -> C : HMAC-SHA256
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
(assert (=> applies (and (authentication.2 i n t) (not (= i n)))))
(assert (=> line.authentication.2 (=> one-token false)))
(assert (=> counting (not twice)))
(assert (=> negated-claim (or one-token twice)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i given.another applies line.authentication.2 counting))
(reset)
; MERGE: who counts issuers of Reply counts each once: no token of HMAC-SHA256 is the word of two
; R -> C : HMAC-SHA256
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (and (role.Replica a) (role.Client b)))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun given.another () Bool) ; another principal that publishes Reply
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R -> C : HMAC-SHA256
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
(assert (=> applies (and (authentication.2 i n t) (not (= i n)))))
(assert (=> line.authentication.2 (=> one-token false)))
(assert (=> counting (not twice)))
(assert (=> negated-claim (or one-token twice)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i given.another applies line.authentication.2 counting negated-claim))

; ==== HANDSHAKE-184ca913: Request, Submit
(reset)
; HANDSHAKE: no possibly Byzantine principal holds the key of INBOX-SHA256 with which honest nodes connect for Request
; C -> R : INBOX-SHA256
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
(declare-fun line.authentication.1 () Bool) ; C -> R : INBOX-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.prover (not (corrupt prover))))
(assert (=> honest.checker (not (corrupt checker))))
(assert (=> applies (and (not (= prover checker)) (or (and (= prover i) (= checker n)) (and (= prover n) (= checker i))) (role.Client prover) (role.Replica checker))))
(assert (=> line.authentication.1 (=> impersonates (corrupt impostor))))
(assert (=> negated-claim impersonates))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.prover honest.checker applies line.authentication.1))
(reset)
; HANDSHAKE: no possibly Byzantine principal holds the key of INBOX-SHA256 with which honest nodes connect for Request
; C -> R : INBOX-SHA256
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
(declare-fun line.authentication.1 () Bool) ; C -> R : INBOX-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.prover (not (corrupt prover))))
(assert (=> honest.checker (not (corrupt checker))))
(assert (=> applies (and (not (= prover checker)) (or (and (= prover i) (= checker n)) (and (= prover n) (= checker i))) (role.Client prover) (role.Replica checker))))
(assert (=> line.authentication.1 (=> impersonates (corrupt impostor))))
(assert (=> negated-claim impersonates))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.prover honest.checker applies line.authentication.1 negated-claim))

; ==== HANDSHAKE-60da415b: Reply, Execute
(reset)
; HANDSHAKE: no possibly Byzantine principal holds the key of INBOX-SHA256 with which honest nodes connect for Reply
; C -> R : INBOX-SHA256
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
(declare-fun line.authentication.1 () Bool) ; C -> R : INBOX-SHA256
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
(assert (=> applies (and (not (= prover checker)) (or (and (= prover i) (= checker n)) (and (= prover n) (= checker i))) (role.Client prover) (role.Replica checker))))
(assert (=> line.authentication.1 (=> impersonates (corrupt impostor))))
(assert (=> negated-claim impersonates))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.prover honest.checker applies line.authentication.1))
(reset)
; HANDSHAKE: no possibly Byzantine principal holds the key of INBOX-SHA256 with which honest nodes connect for Reply
; C -> R : INBOX-SHA256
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
(declare-fun line.authentication.1 () Bool) ; C -> R : INBOX-SHA256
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
(assert (=> applies (and (not (= prover checker)) (or (and (= prover i) (= checker n)) (and (= prover n) (= checker i))) (role.Client prover) (role.Replica checker))))
(assert (=> line.authentication.1 (=> impersonates (corrupt impostor))))
(assert (=> negated-claim impersonates))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.prover honest.checker applies line.authentication.1 negated-claim))
