; PrimaryBackupRepaired, deployment notaryReplica: every script that the solver was given.
; A script has two answers: its premises alone, then with the negated claim.
; obligations.json says whose they are.

; ==== COVER-b3e8d0b6: Request, Submit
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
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

; ==== COVER-01a5ac24: Request, Submit
(reset)
; COVER: every auditor of Request has a line under [Non-repudiation] or [Authentication]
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
(declare-fun a () Principal)
(declare-fun covered () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun line.non-repudiation.1 () Bool) ; C -> * : TTP(r2)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> line.authentication.1 (=> (authentication.1 i a t) covered)))
(assert (=> line.non-repudiation.1 (=> (non-repudiation.1 i a t) covered)))
(assert (=> negated-claim (not covered)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site auditors applies line.authentication.1 line.non-repudiation.1))
(reset)
; COVER: every auditor of Request has a line under [Non-repudiation] or [Authentication]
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
(declare-fun a () Principal)
(declare-fun covered () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun line.non-repudiation.1 () Bool) ; C -> * : TTP(r2)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> line.authentication.1 (=> (authentication.1 i a t) covered)))
(assert (=> line.non-repudiation.1 (=> (non-repudiation.1 i a t) covered)))
(assert (=> negated-claim (not covered)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site auditors applies line.authentication.1 line.non-repudiation.1 negated-claim))

; ==== COVER-ffad6e3f: Request, Submit
(reset)
; COVER: TTP(r2) has lines under [Authentication] from the issuer of Request and to those it is to convince
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun a () Principal)
(declare-fun covered.1 () Bool)
(declare-fun covered.2 () Bool)
(declare-fun covered.3 () Bool)
(declare-fun covered () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun itself () Bool) ; a principal needs no line to itself
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> applies (non-repudiation.1 i a t)))
(assert (=> itself (=> (= i p.r2) covered.1)))
(assert (=> itself (=> (= p.r2 n) covered.2)))
(assert (=> line.authentication.1 (=> (authentication.1 i p.r2 t) covered.1)))
(assert (=> line.authentication.1 (=> (authentication.1 p.r2 n t) covered.2)))
(assert (=> line.authentication.2 (=> (authentication.2 p.r2 n t) covered.2)))
(assert (=> line.authentication.1 (=> (authentication.1 p.r2 a t) covered.3)))
(assert (=> line.authentication.2 (=> (authentication.2 p.r2 a t) covered.3)))
(assert (=> itself (=> (= p.r2 a) covered.3)))
(assert (=> negated-claim (not (and covered.1 covered.2 covered.3))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers auditors applies itself line.authentication.1 line.authentication.2))
(reset)
; COVER: TTP(r2) has lines under [Authentication] from the issuer of Request and to those it is to convince
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun a () Principal)
(declare-fun covered.1 () Bool)
(declare-fun covered.2 () Bool)
(declare-fun covered.3 () Bool)
(declare-fun covered () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun itself () Bool) ; a principal needs no line to itself
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> applies (non-repudiation.1 i a t)))
(assert (=> itself (=> (= i p.r2) covered.1)))
(assert (=> itself (=> (= p.r2 n) covered.2)))
(assert (=> line.authentication.1 (=> (authentication.1 i p.r2 t) covered.1)))
(assert (=> line.authentication.1 (=> (authentication.1 p.r2 n t) covered.2)))
(assert (=> line.authentication.2 (=> (authentication.2 p.r2 n t) covered.2)))
(assert (=> line.authentication.1 (=> (authentication.1 p.r2 a t) covered.3)))
(assert (=> line.authentication.2 (=> (authentication.2 p.r2 a t) covered.3)))
(assert (=> itself (=> (= p.r2 a) covered.3)))
(assert (=> negated-claim (not (and covered.1 covered.2 covered.3))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers auditors applies itself line.authentication.1 line.authentication.2 negated-claim))

; ==== COVER-752363b7: Order, Assign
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun site-issuer () Bool) ; the transition Assign publishes Order only if its conditions on ME allow it
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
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
(assert (=> line.authentication.2 (=> (authentication.2 i n t) covered)))
(assert (=> negated-claim (not covered)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles constant.PRIMARY site site-issuer verifiers applies line.authentication.1 line.authentication.2))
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun site-issuer () Bool) ; the transition Assign publishes Order only if its conditions on ME allow it
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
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
(assert (=> line.authentication.2 (=> (authentication.2 i n t) covered)))
(assert (=> negated-claim (not covered)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles constant.PRIMARY site site-issuer verifiers applies line.authentication.1 line.authentication.2 negated-claim))

; ==== COVER-0aaa640e: Reply, Execute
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Reply type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Reply) (= t type.other.1)))))
(assert (=> site (and (role.Replica i) (= t type.Reply))))
(assert (=> site (role.Client slot.c)))
(assert (=> verifiers (and (= n slot.c) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> line.authentication.1 (=> (authentication.1 i n t) covered)))
(assert (=> line.authentication.2 (=> (authentication.2 i n t) covered)))
(assert (=> negated-claim (not covered)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers applies line.authentication.1 line.authentication.2))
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (distinct type.Reply type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Reply) (= t type.other.1)))))
(assert (=> site (and (role.Replica i) (= t type.Reply))))
(assert (=> site (role.Client slot.c)))
(assert (=> verifiers (and (= n slot.c) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> line.authentication.1 (=> (authentication.1 i n t) covered)))
(assert (=> line.authentication.2 (=> (authentication.2 i n t) covered)))
(assert (=> negated-claim (not covered)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers applies line.authentication.1 line.authentication.2 negated-claim))

; ==== BIND-385a8315: Request, Submit
(reset)
; BIND: a token of HMAC-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; C <-> R : HMAC-SHA256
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
(declare-fun p.r2 () Principal)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; HMAC-SHA256 is collision resistant without the key (hash SHA-256)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> applies (or (authentication.1 i n t) (and (non-repudiation.1 i a t) (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)) (authentication.1 i p.r2 t)) (and (non-repudiation.1 i a t) (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)) (authentication.1 p.r2 n t)) (and (non-repudiation.1 i a t) (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)) (authentication.1 p.r2 a t)))))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers applies given.token line.authentication.1 mac.SHA-256))
(reset)
; BIND: a token of HMAC-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; C <-> R : HMAC-SHA256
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
(declare-fun p.r2 () Principal)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; HMAC-SHA256 is collision resistant without the key (hash SHA-256)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> applies (or (authentication.1 i n t) (and (non-repudiation.1 i a t) (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)) (authentication.1 i p.r2 t)) (and (non-repudiation.1 i a t) (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)) (authentication.1 p.r2 n t)) (and (non-repudiation.1 i a t) (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)) (authentication.1 p.r2 a t)))))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers applies given.token line.authentication.1 mac.SHA-256 negated-claim))

; ==== BIND-471ba770: Request, Submit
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
(declare-fun p.r2 () Principal)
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; HMAC-SHA256 is collision resistant without the key (hash SHA-256)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> applies (or (and (non-repudiation.1 i a t) (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)) (authentication.2 i p.r2 t)) (and (non-repudiation.1 i a t) (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)) (authentication.2 p.r2 n t)) (and (non-repudiation.1 i a t) (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)) (authentication.2 p.r2 a t)))))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers applies given.token line.authentication.2 mac.SHA-256))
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
(declare-fun p.r2 () Principal)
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; HMAC-SHA256 is collision resistant without the key (hash SHA-256)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> applies (or (and (non-repudiation.1 i a t) (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)) (authentication.2 i p.r2 t)) (and (non-repudiation.1 i a t) (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)) (authentication.2 p.r2 n t)) (and (non-repudiation.1 i a t) (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)) (authentication.2 p.r2 a t)))))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers applies given.token line.authentication.2 mac.SHA-256 negated-claim))

; ==== BIND-ebc658ed: Order, Assign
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun intake () Bool) ; a node believes Order of an issuer only if one PUBLISH can have both that issuer and this node among its verifiers or auditors (INTAKE)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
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
(assert (=> applies (authentication.2 i n t)))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles constant.PRIMARY site intake verifiers applies given.token line.authentication.2 mac.SHA-256))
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun intake () Bool) ; a node believes Order of an issuer only if one PUBLISH can have both that issuer and this node among its verifiers or auditors (INTAKE)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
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
(assert (=> applies (authentication.2 i n t)))
(assert (=> given.token one-token))
(assert (=> mac.SHA-256 (=> one-token (and (= one.program other.program) (= one.deployment other.deployment) (= one.epoch other.epoch) (= one.issuer other.issuer) (= one.V other.V) (= one.A other.A) (= one.type other.type) (= one.content other.content)))))
(assert (=> negated-claim (or (not (= one.program other.program)) (not (= one.deployment other.deployment)) (not (= one.epoch other.epoch)) (not (= one.issuer other.issuer)) (not (= one.V other.V)) (not (= one.A other.A)) (not (= one.type other.type)) (not (= one.content other.content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles constant.PRIMARY site intake verifiers applies given.token line.authentication.2 mac.SHA-256 negated-claim))

; ==== BIND-d22e883d: Reply, Execute
(reset)
; BIND: a token of HMAC-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; C <-> R : HMAC-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; HMAC-SHA256 is collision resistant without the key (hash SHA-256)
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
; BIND: a token of HMAC-SHA256 fits one payload only: program, deployment, epoch, issuer, V, A, record type and content
; C <-> R : HMAC-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.token () Bool) ; one token verifies for two payloads
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun mac.SHA-256 () Bool) ; HMAC-SHA256 is collision resistant without the key (hash SHA-256)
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

; ==== KEYS-4dea98bd: Request, Submit
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of HMAC-SHA256 for Request, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; C <-> R : HMAC-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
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
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i applies line.authentication.1 unforgeable.HMAC-SHA256 honest-tokens keys-apart))
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of HMAC-SHA256 for Request, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; C <-> R : HMAC-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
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
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i applies line.authentication.1 unforgeable.HMAC-SHA256 honest-tokens keys-apart negated-claim))

; ==== KEYS-13d7a870: Request, Submit
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of HMAC-SHA256 for Request, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; C <-> R : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.a () Bool) ; a is honest
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.p.r2 () Bool) ; p.r2 is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun keys-apart () Bool) ; each KEY of each mechanism has a key of its own for every choice of its parameters, and it serves nothing else (KEYS)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> given.intended (in a A)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.p.r2 (not (corrupt p.r2))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.1 i p.r2 t) (not (= i p.r2)))))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (or (in sent-to.1 V.1) (= sent-to.1 p.r2))))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 (or (= maker.1 i) (= maker.1 p.r2)))))
(assert (=> line.authentication.1 (=> copied.1 (and (or (and (= from.1 i) (= sent-to.1 p.r2)) (and (= from.1 p.r2) (= sent-to.1 i))) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.1 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 (and copied.1 (not (= from.1 i))) elsewhere other-mechanism)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site auditors honest.a given.intended verifiers honest.n honest.i honest.p.r2 applies line.authentication.1 unforgeable.HMAC-SHA256 honest-tokens keys-apart))
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of HMAC-SHA256 for Request, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; C <-> R : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.a () Bool) ; a is honest
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.p.r2 () Bool) ; p.r2 is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun keys-apart () Bool) ; each KEY of each mechanism has a key of its own for every choice of its parameters, and it serves nothing else (KEYS)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> given.intended (in a A)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.p.r2 (not (corrupt p.r2))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.1 i p.r2 t) (not (= i p.r2)))))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (or (in sent-to.1 V.1) (= sent-to.1 p.r2))))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 (or (= maker.1 i) (= maker.1 p.r2)))))
(assert (=> line.authentication.1 (=> copied.1 (and (or (and (= from.1 i) (= sent-to.1 p.r2)) (and (= from.1 p.r2) (= sent-to.1 i))) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.1 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 (and copied.1 (not (= from.1 i))) elsewhere other-mechanism)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site auditors honest.a given.intended verifiers honest.n honest.i honest.p.r2 applies line.authentication.1 unforgeable.HMAC-SHA256 honest-tokens keys-apart negated-claim))

; ==== KEYS-03e117a1: Request, Submit
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of HMAC-SHA256 for Request, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; R <-> R : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.a () Bool) ; a is honest
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun honest.p.r2 () Bool) ; p.r2 is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun keys-apart () Bool) ; each KEY of each mechanism has a key of its own for every choice of its parameters, and it serves nothing else (KEYS)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> given.intended (in a A)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> honest.p.r2 (not (corrupt p.r2))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.2 p.r2 a t) (not (= p.r2 a)))))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt p.r2)) (attested from.1 V.1 A.1 type.1 content.1)))))
(assert (=> line.authentication.2 (not network.1)))
(assert (=> line.authentication.2 (=> forged.1 (or (= maker.1 p.r2) (= maker.1 a)))))
(assert (=> line.authentication.2 (=> copied.1 (and (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.2 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 elsewhere other-mechanism)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site auditors honest.a given.intended verifiers honest.n honest.p.r2 applies line.authentication.2 unforgeable.HMAC-SHA256 honest-tokens keys-apart))
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of HMAC-SHA256 for Request, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; R <-> R : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.a () Bool) ; a is honest
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun honest.p.r2 () Bool) ; p.r2 is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun keys-apart () Bool) ; each KEY of each mechanism has a key of its own for every choice of its parameters, and it serves nothing else (KEYS)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> given.intended (in a A)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> honest.p.r2 (not (corrupt p.r2))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.2 p.r2 a t) (not (= p.r2 a)))))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt p.r2)) (attested from.1 V.1 A.1 type.1 content.1)))))
(assert (=> line.authentication.2 (not network.1)))
(assert (=> line.authentication.2 (=> forged.1 (or (= maker.1 p.r2) (= maker.1 a)))))
(assert (=> line.authentication.2 (=> copied.1 (and (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.2 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 elsewhere other-mechanism)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site auditors honest.a given.intended verifiers honest.n honest.p.r2 applies line.authentication.2 unforgeable.HMAC-SHA256 honest-tokens keys-apart negated-claim))

; ==== KEYS-f16bdd3f: Request, Submit
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of HMAC-SHA256 for Request, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; R <-> R : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.a () Bool) ; a is honest
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun honest.p.r2 () Bool) ; p.r2 is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun keys-apart () Bool) ; each KEY of each mechanism has a key of its own for every choice of its parameters, and it serves nothing else (KEYS)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> given.intended (in a A)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> honest.p.r2 (not (corrupt p.r2))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.2 p.r2 n t) (not (= p.r2 n)))))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt p.r2)) (attested from.1 V.1 A.1 type.1 content.1)))))
(assert (=> line.authentication.2 (not network.1)))
(assert (=> line.authentication.2 (=> forged.1 (or (= maker.1 p.r2) (= maker.1 n)))))
(assert (=> line.authentication.2 (=> copied.1 (and (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.2 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 elsewhere other-mechanism)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site auditors honest.a given.intended verifiers honest.n honest.p.r2 applies line.authentication.2 unforgeable.HMAC-SHA256 honest-tokens keys-apart))
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of HMAC-SHA256 for Request, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; R <-> R : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.a () Bool) ; a is honest
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun honest.p.r2 () Bool) ; p.r2 is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun keys-apart () Bool) ; each KEY of each mechanism has a key of its own for every choice of its parameters, and it serves nothing else (KEYS)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> given.intended (in a A)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> honest.p.r2 (not (corrupt p.r2))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.2 p.r2 n t) (not (= p.r2 n)))))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt p.r2)) (attested from.1 V.1 A.1 type.1 content.1)))))
(assert (=> line.authentication.2 (not network.1)))
(assert (=> line.authentication.2 (=> forged.1 (or (= maker.1 p.r2) (= maker.1 n)))))
(assert (=> line.authentication.2 (=> copied.1 (and (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> line.authentication.2 (not elsewhere)))
(assert (=> keys-apart (not other-mechanism)))
(assert (=> negated-claim (or network.1 forged.1 elsewhere other-mechanism)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site auditors honest.a given.intended verifiers honest.n honest.p.r2 applies line.authentication.2 unforgeable.HMAC-SHA256 honest-tokens keys-apart negated-claim))

; ==== KEYS-3ea89e67: Order, Assign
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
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

; ==== KEYS-9045f569: Reply, Execute
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of HMAC-SHA256 for Reply, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; C <-> R : HMAC-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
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
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i applies line.authentication.1 unforgeable.HMAC-SHA256 honest-tokens keys-apart))
(reset)
; KEYS: nobody who may be Byzantine holds a key with which honest principals make tokens of HMAC-SHA256 for Reply, and no such key serves two principals, directions, mechanisms or deployments that the token does not distinguish
; C <-> R : HMAC-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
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
(check-sat-assuming (roles site verifiers honest.n given.intended honest.i applies line.authentication.1 unforgeable.HMAC-SHA256 honest-tokens keys-apart negated-claim))

; ==== VERIFY-a039ac0f: Request, Submit
(reset)
; VERIFY: Request of an honest issuer is accepted by every honest verifier by HMAC-SHA256
; C <-> R : HMAC-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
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
; VERIFY: Request of an honest issuer is accepted by every honest verifier by HMAC-SHA256
; C <-> R : HMAC-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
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

; ==== VERIFY-bb9ff8d5: Request, Submit
(reset)
; VERIFY: Request of an honest issuer is accepted as auditable by every honest verifier by TTP(r2)
; C -> * : TTP(r2) by authentication.1 HMAC-SHA256, authentication.2 HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun a () Principal)
(declare-fun told.1z () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun given.auditor () Bool) ; the statement names the auditor
(declare-fun given.honest-party () Bool) ; the party is honest (TRUST says whether that may be relied on)
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.published (and (published i V A t content) (in n V))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.2 p.r2 n t) (authentication.1 i p.r2 t))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> given.auditor (in a A)))
(assert (=> given.honest-party (not (corrupt p.r2))))
(assert (=> line.authentication.1 (=> (published i V A t content) told.1z)))
(assert (=> line.authentication.2 (=> told.1z accepted)))
(assert (=> negated-claim (not accepted)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.i honest.n given.published applies auditors given.auditor given.honest-party line.authentication.1 line.authentication.2))
(reset)
; VERIFY: Request of an honest issuer is accepted as auditable by every honest verifier by TTP(r2)
; C -> * : TTP(r2) by authentication.1 HMAC-SHA256, authentication.2 HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun a () Principal)
(declare-fun told.1z () Bool)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun given.auditor () Bool) ; the statement names the auditor
(declare-fun given.honest-party () Bool) ; the party is honest (TRUST says whether that may be relied on)
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> given.published (and (published i V A t content) (in n V))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.2 p.r2 n t) (authentication.1 i p.r2 t))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> given.auditor (in a A)))
(assert (=> given.honest-party (not (corrupt p.r2))))
(assert (=> line.authentication.1 (=> (published i V A t content) told.1z)))
(assert (=> line.authentication.2 (=> told.1z accepted)))
(assert (=> negated-claim (not accepted)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.i honest.n given.published applies auditors given.auditor given.honest-party line.authentication.1 line.authentication.2 negated-claim))

; ==== VERIFY-0119ae53: Order, Assign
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun site-issuer () Bool) ; the transition Assign publishes Order only if its conditions on ME allow it
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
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
(assert (=> applies (authentication.2 i n t)))
(assert (=> line.authentication.2 (=> (published i V A t content) accepted)))
(assert (=> negated-claim (not accepted)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles constant.PRIMARY site site-issuer verifiers honest.i honest.n given.published applies line.authentication.2))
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun site-issuer () Bool) ; the transition Assign publishes Order only if its conditions on ME allow it
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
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
(assert (=> applies (authentication.2 i n t)))
(assert (=> line.authentication.2 (=> (published i V A t content) accepted)))
(assert (=> negated-claim (not accepted)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles constant.PRIMARY site site-issuer verifiers honest.i honest.n given.published applies line.authentication.2 negated-claim))

; ==== VERIFY-34b16e3f: Reply, Execute
(reset)
; VERIFY: Reply of an honest issuer is accepted by every honest verifier by HMAC-SHA256
; C <-> R : HMAC-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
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
; VERIFY: Reply of an honest issuer is accepted by every honest verifier by HMAC-SHA256
; C <-> R : HMAC-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.published () Bool) ; the issuer published the statement for the receiver, and all of it arrives
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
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

; ==== AUTHENTIC-41f5b2ad: Request, Submit
(reset)
; AUTHENTIC: an honest receiver accepts Request as from an honest member of C by HMAC-SHA256 only if that one published exactly it, for that receiver
; C <-> R : HMAC-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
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
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 (or (= maker.1 i) (= maker.1 n)))))
(assert (=> line.authentication.1 (=> copied.1 (and (or (and (= from.1 i) (= sent-to.1 n)) (and (= from.1 n) (= sent-to.1 i))) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> negated-claim (and accepts.1 (not (published i V A t content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers honest.i honest.n applies given.intended line.authentication.1 unforgeable.HMAC-SHA256 honest-tokens))
(reset)
; AUTHENTIC: an honest receiver accepts Request as from an honest member of C by HMAC-SHA256 only if that one published exactly it, for that receiver
; C <-> R : HMAC-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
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
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (in sent-to.1 V.1)))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 (or (= maker.1 i) (= maker.1 n)))))
(assert (=> line.authentication.1 (=> copied.1 (and (or (and (= from.1 i) (= sent-to.1 n)) (and (= from.1 n) (= sent-to.1 i))) (= from.1 i) (= V.1 V) (= A.1 A) (= type.1 t) (= content.1 content)))))
(assert (=> negated-claim (and accepts.1 (not (published i V A t content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers honest.i honest.n applies given.intended line.authentication.1 unforgeable.HMAC-SHA256 honest-tokens negated-claim))

; ==== AUTHENTIC-3a237e85: Order, Assign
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun intake () Bool) ; a node believes Order of an issuer only if one PUBLISH can have both that issuer and this node among its verifiers or auditors (INTAKE)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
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
(check-sat-assuming (roles constant.PRIMARY site intake verifiers honest.i honest.n applies given.intended line.authentication.2 unforgeable.HMAC-SHA256 honest-tokens))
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun constant.PRIMARY () Bool) ; PRIMARY = r1
(declare-fun site () Bool) ; Order is published by members of R (transition Assign)
(declare-fun intake () Bool) ; a node believes Order of an issuer only if one PUBLISH can have both that issuer and this node among its verifiers or auditors (INTAKE)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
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
(check-sat-assuming (roles constant.PRIMARY site intake verifiers honest.i honest.n applies given.intended line.authentication.2 unforgeable.HMAC-SHA256 honest-tokens negated-claim))

; ==== AUTHENTIC-0ebba4d5: Reply, Execute
(reset)
; AUTHENTIC: an honest receiver accepts Reply as from an honest member of R by HMAC-SHA256 only if that one published exactly it, for that receiver
; C <-> R : HMAC-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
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
(check-sat-assuming (roles site verifiers honest.i honest.n applies given.intended line.authentication.1 unforgeable.HMAC-SHA256 honest-tokens))
(reset)
; AUTHENTIC: an honest receiver accepts Reply as from an honest member of R by HMAC-SHA256 only if that one published exactly it, for that receiver
; C <-> R : HMAC-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.n () Bool) ; n is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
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
(check-sat-assuming (roles site verifiers honest.i honest.n applies given.intended line.authentication.1 unforgeable.HMAC-SHA256 honest-tokens negated-claim))

; ==== AUDIT-SOUND-c96a7771: Request, Submit
(reset)
; AUDIT-SOUND: an honest auditor is convinced that an honest member of C published Request, auditable by it, only if that is so, whoever shows the evidence
; C -> * : TTP(r2) by authentication.2 HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun accepts.1z () Bool)
(declare-fun copied.1z () Bool)
(declare-fun forged.1z () Bool)
(declare-fun network.1z () Bool)
(declare-fun maker.1z () Principal)
(declare-fun sent-to.1z () Principal)
(declare-fun from.1z () Principal)
(declare-fun V.1z () Group)
(declare-fun A.1z () Group)
(declare-fun type.1z () RecordType)
(declare-fun u.1z () RecordType)
(declare-fun content.1z () Content)
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.a () Bool) ; a is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.shown () Bool) ; the evidence was made for an intended verifier other than the issuer
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun unattested () Bool) ; r2 attests nothing
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.2 p.r2 a t))))
(assert (=> given.shown (and (role.Replica w) (not (= w i)))))
(assert (=> given.intended (in a A)))
(assert (=> unattested (not copied.1z)))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1z (or copied.1z forged.1z network.1z))))
(assert (=> honest-tokens (=> forged.1z (corrupt maker.1z))))
(assert (=> honest-tokens (=> copied.1z (and (not (corrupt p.r2)) (attested from.1z V.1z A.1z type.1z content.1z)))))
(assert (=> line.authentication.2 (not network.1z)))
(assert (=> line.authentication.2 (=> forged.1z (or (= maker.1z p.r2) (= maker.1z a)))))
(assert (=> line.authentication.2 (=> copied.1z (and (= from.1z i) (= V.1z V) (= A.1z A) (= type.1z t) (= content.1z content)))))
(assert (=> line.authentication.2 (=> convinced accepts.1z)))
(assert (=> negated-claim (and convinced (not (published i V A t content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site auditors honest.i honest.a applies given.shown given.intended unattested line.authentication.2 unforgeable.HMAC-SHA256 honest-tokens))
(reset)
; AUDIT-SOUND: an honest auditor is convinced that an honest member of C published Request, auditable by it, only if that is so, whoever shows the evidence
; C -> * : TTP(r2) by authentication.2 HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun accepts.1z () Bool)
(declare-fun copied.1z () Bool)
(declare-fun forged.1z () Bool)
(declare-fun network.1z () Bool)
(declare-fun maker.1z () Principal)
(declare-fun sent-to.1z () Principal)
(declare-fun from.1z () Principal)
(declare-fun V.1z () Group)
(declare-fun A.1z () Group)
(declare-fun type.1z () RecordType)
(declare-fun u.1z () RecordType)
(declare-fun content.1z () Content)
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.a () Bool) ; a is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.shown () Bool) ; the evidence was made for an intended verifier other than the issuer
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun unattested () Bool) ; r2 attests nothing
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.2 p.r2 a t))))
(assert (=> given.shown (and (role.Replica w) (not (= w i)))))
(assert (=> given.intended (in a A)))
(assert (=> unattested (not copied.1z)))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1z (or copied.1z forged.1z network.1z))))
(assert (=> honest-tokens (=> forged.1z (corrupt maker.1z))))
(assert (=> honest-tokens (=> copied.1z (and (not (corrupt p.r2)) (attested from.1z V.1z A.1z type.1z content.1z)))))
(assert (=> line.authentication.2 (not network.1z)))
(assert (=> line.authentication.2 (=> forged.1z (or (= maker.1z p.r2) (= maker.1z a)))))
(assert (=> line.authentication.2 (=> copied.1z (and (= from.1z i) (= V.1z V) (= A.1z A) (= type.1z t) (= content.1z content)))))
(assert (=> line.authentication.2 (=> convinced accepts.1z)))
(assert (=> negated-claim (and convinced (not (published i V A t content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site auditors honest.i honest.a applies given.shown given.intended unattested line.authentication.2 unforgeable.HMAC-SHA256 honest-tokens negated-claim))

; ==== AUDIT-SOUND-70d14ebb: Request, Submit
(reset)
; AUDIT-SOUND: an honest auditor is convinced that an honest member of C published Request, auditable by it, only if that is so, whoever shows the evidence
; C -> * : TTP(r2) by authentication.2 HMAC-SHA256, its own word
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun accepts.1z () Bool)
(declare-fun copied.1z () Bool)
(declare-fun forged.1z () Bool)
(declare-fun network.1z () Bool)
(declare-fun maker.1z () Principal)
(declare-fun sent-to.1z () Principal)
(declare-fun from.1z () Principal)
(declare-fun V.1z () Group)
(declare-fun A.1z () Group)
(declare-fun type.1z () RecordType)
(declare-fun u.1z () RecordType)
(declare-fun content.1z () Content)
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.a () Bool) ; a is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.shown () Bool) ; the evidence was made for an intended verifier other than the issuer
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun own-word () Bool) ; r2, while honest, attests of its own only what it published
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.2 p.r2 a t) (= from.1z p.r2))))
(assert (=> given.shown (and (role.Replica w) (not (= w i)))))
(assert (=> given.intended (in a A)))
(assert (=> own-word (=> copied.1z (published from.1z V.1z A.1z type.1z content.1z))))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1z (or copied.1z forged.1z network.1z))))
(assert (=> honest-tokens (=> forged.1z (corrupt maker.1z))))
(assert (=> honest-tokens (=> copied.1z (and (not (corrupt p.r2)) (attested from.1z V.1z A.1z type.1z content.1z)))))
(assert (=> line.authentication.2 (not network.1z)))
(assert (=> line.authentication.2 (=> forged.1z (or (= maker.1z p.r2) (= maker.1z a)))))
(assert (=> line.authentication.2 (=> copied.1z (and (= from.1z i) (= V.1z V) (= A.1z A) (= type.1z t) (= content.1z content)))))
(assert (=> line.authentication.2 (=> convinced accepts.1z)))
(assert (=> negated-claim (and convinced (not (published i V A t content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site auditors honest.i honest.a applies given.shown given.intended own-word line.authentication.2 unforgeable.HMAC-SHA256 honest-tokens))
(reset)
; AUDIT-SOUND: an honest auditor is convinced that an honest member of C published Request, auditable by it, only if that is so, whoever shows the evidence
; C -> * : TTP(r2) by authentication.2 HMAC-SHA256, its own word
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun accepts.1z () Bool)
(declare-fun copied.1z () Bool)
(declare-fun forged.1z () Bool)
(declare-fun network.1z () Bool)
(declare-fun maker.1z () Principal)
(declare-fun sent-to.1z () Principal)
(declare-fun from.1z () Principal)
(declare-fun V.1z () Group)
(declare-fun A.1z () Group)
(declare-fun type.1z () RecordType)
(declare-fun u.1z () RecordType)
(declare-fun content.1z () Content)
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.a () Bool) ; a is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.shown () Bool) ; the evidence was made for an intended verifier other than the issuer
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun own-word () Bool) ; r2, while honest, attests of its own only what it published
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.2 p.r2 a t) (= from.1z p.r2))))
(assert (=> given.shown (and (role.Replica w) (not (= w i)))))
(assert (=> given.intended (in a A)))
(assert (=> own-word (=> copied.1z (published from.1z V.1z A.1z type.1z content.1z))))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1z (or copied.1z forged.1z network.1z))))
(assert (=> honest-tokens (=> forged.1z (corrupt maker.1z))))
(assert (=> honest-tokens (=> copied.1z (and (not (corrupt p.r2)) (attested from.1z V.1z A.1z type.1z content.1z)))))
(assert (=> line.authentication.2 (not network.1z)))
(assert (=> line.authentication.2 (=> forged.1z (or (= maker.1z p.r2) (= maker.1z a)))))
(assert (=> line.authentication.2 (=> copied.1z (and (= from.1z i) (= V.1z V) (= A.1z A) (= type.1z t) (= content.1z content)))))
(assert (=> line.authentication.2 (=> convinced accepts.1z)))
(assert (=> negated-claim (and convinced (not (published i V A t content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site auditors honest.i honest.a applies given.shown given.intended own-word line.authentication.2 unforgeable.HMAC-SHA256 honest-tokens negated-claim))

; ==== AUDIT-SOUND-386d734d: Request, Submit
(reset)
; AUDIT-SOUND: an honest auditor is convinced that an honest member of C published Request, auditable by it, only if that is so, whoever shows the evidence
; C -> * : TTP(r2) by authentication.1 HMAC-SHA256, authentication.2 HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun accepts.1z () Bool)
(declare-fun copied.1z () Bool)
(declare-fun forged.1z () Bool)
(declare-fun network.1z () Bool)
(declare-fun maker.1z () Principal)
(declare-fun sent-to.1z () Principal)
(declare-fun from.1z () Principal)
(declare-fun V.1z () Group)
(declare-fun A.1z () Group)
(declare-fun type.1z () RecordType)
(declare-fun u.1z () RecordType)
(declare-fun content.1z () Content)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.a () Bool) ; a is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.shown () Bool) ; the evidence was made for an intended verifier other than the issuer
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun attests () Bool) ; r2, while honest, attests only what it has accepted from the issuer itself
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.2 p.r2 a t) (authentication.1 from.1z p.r2 type.1z))))
(assert (=> given.shown (and (role.Replica w) (not (= w i)))))
(assert (=> given.intended (in a A)))
(assert (=> attests (=> copied.1z accepts.1)))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (or (in sent-to.1 V.1) (= sent-to.1 p.r2))))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 (or (= maker.1 from.1z) (= maker.1 p.r2)))))
(assert (=> line.authentication.1 (=> copied.1 (and (or (and (= from.1 from.1z) (= sent-to.1 p.r2)) (and (= from.1 p.r2) (= sent-to.1 from.1z))) (= from.1 from.1z) (= V.1 V.1z) (= A.1 A.1z) (= type.1 type.1z) (= content.1 content.1z)))))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1z (or copied.1z forged.1z network.1z))))
(assert (=> honest-tokens (=> forged.1z (corrupt maker.1z))))
(assert (=> honest-tokens (=> copied.1z (and (not (corrupt p.r2)) (attested from.1z V.1z A.1z type.1z content.1z)))))
(assert (=> line.authentication.2 (not network.1z)))
(assert (=> line.authentication.2 (=> forged.1z (or (= maker.1z p.r2) (= maker.1z a)))))
(assert (=> line.authentication.2 (=> copied.1z (and (= from.1z i) (= V.1z V) (= A.1z A) (= type.1z t) (= content.1z content)))))
(assert (=> line.authentication.2 (=> convinced accepts.1z)))
(assert (=> negated-claim (and convinced (not (published i V A t content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site auditors honest.i honest.a applies given.shown given.intended attests line.authentication.1 unforgeable.HMAC-SHA256 honest-tokens line.authentication.2))
(reset)
; AUDIT-SOUND: an honest auditor is convinced that an honest member of C published Request, auditable by it, only if that is so, whoever shows the evidence
; C -> * : TTP(r2) by authentication.1 HMAC-SHA256, authentication.2 HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun accepts.1z () Bool)
(declare-fun copied.1z () Bool)
(declare-fun forged.1z () Bool)
(declare-fun network.1z () Bool)
(declare-fun maker.1z () Principal)
(declare-fun sent-to.1z () Principal)
(declare-fun from.1z () Principal)
(declare-fun V.1z () Group)
(declare-fun A.1z () Group)
(declare-fun type.1z () RecordType)
(declare-fun u.1z () RecordType)
(declare-fun content.1z () Content)
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.a () Bool) ; a is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.shown () Bool) ; the evidence was made for an intended verifier other than the issuer
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun attests () Bool) ; r2, while honest, attests only what it has accepted from the issuer itself
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.2 p.r2 a t) (authentication.1 from.1z p.r2 type.1z))))
(assert (=> given.shown (and (role.Replica w) (not (= w i)))))
(assert (=> given.intended (in a A)))
(assert (=> attests (=> copied.1z accepts.1)))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (or (in sent-to.1 V.1) (= sent-to.1 p.r2))))))
(assert (=> line.authentication.1 (not network.1)))
(assert (=> line.authentication.1 (=> forged.1 (or (= maker.1 from.1z) (= maker.1 p.r2)))))
(assert (=> line.authentication.1 (=> copied.1 (and (or (and (= from.1 from.1z) (= sent-to.1 p.r2)) (and (= from.1 p.r2) (= sent-to.1 from.1z))) (= from.1 from.1z) (= V.1 V.1z) (= A.1 A.1z) (= type.1 type.1z) (= content.1 content.1z)))))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1z (or copied.1z forged.1z network.1z))))
(assert (=> honest-tokens (=> forged.1z (corrupt maker.1z))))
(assert (=> honest-tokens (=> copied.1z (and (not (corrupt p.r2)) (attested from.1z V.1z A.1z type.1z content.1z)))))
(assert (=> line.authentication.2 (not network.1z)))
(assert (=> line.authentication.2 (=> forged.1z (or (= maker.1z p.r2) (= maker.1z a)))))
(assert (=> line.authentication.2 (=> copied.1z (and (= from.1z i) (= V.1z V) (= A.1z A) (= type.1z t) (= content.1z content)))))
(assert (=> line.authentication.2 (=> convinced accepts.1z)))
(assert (=> negated-claim (and convinced (not (published i V A t content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site auditors honest.i honest.a applies given.shown given.intended attests line.authentication.1 unforgeable.HMAC-SHA256 honest-tokens line.authentication.2 negated-claim))

; ==== AUDIT-SOUND-fac9a8f8: Request, Submit
(reset)
; AUDIT-SOUND: an honest auditor is convinced that an honest member of C published Request, auditable by it, only if that is so, whoever shows the evidence
; C -> * : TTP(r2) by authentication.2 HMAC-SHA256, authentication.2 HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun accepts.1z () Bool)
(declare-fun copied.1z () Bool)
(declare-fun forged.1z () Bool)
(declare-fun network.1z () Bool)
(declare-fun maker.1z () Principal)
(declare-fun sent-to.1z () Principal)
(declare-fun from.1z () Principal)
(declare-fun V.1z () Group)
(declare-fun A.1z () Group)
(declare-fun type.1z () RecordType)
(declare-fun u.1z () RecordType)
(declare-fun content.1z () Content)
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.a () Bool) ; a is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.shown () Bool) ; the evidence was made for an intended verifier other than the issuer
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun attests () Bool) ; r2, while honest, attests only what it has accepted from the issuer itself
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.2 p.r2 a t) (authentication.2 from.1z p.r2 type.1z))))
(assert (=> given.shown (and (role.Replica w) (not (= w i)))))
(assert (=> given.intended (in a A)))
(assert (=> attests (=> copied.1z accepts.1)))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (or (in sent-to.1 V.1) (= sent-to.1 p.r2))))))
(assert (=> line.authentication.2 (not network.1)))
(assert (=> line.authentication.2 (=> forged.1 (or (= maker.1 from.1z) (= maker.1 p.r2)))))
(assert (=> line.authentication.2 (=> copied.1 (and (or (and (= from.1 from.1z) (= sent-to.1 p.r2)) (and (= from.1 p.r2) (= sent-to.1 from.1z))) (= from.1 from.1z) (= V.1 V.1z) (= A.1 A.1z) (= type.1 type.1z) (= content.1 content.1z)))))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1z (or copied.1z forged.1z network.1z))))
(assert (=> honest-tokens (=> forged.1z (corrupt maker.1z))))
(assert (=> honest-tokens (=> copied.1z (and (not (corrupt p.r2)) (attested from.1z V.1z A.1z type.1z content.1z)))))
(assert (=> line.authentication.2 (not network.1z)))
(assert (=> line.authentication.2 (=> forged.1z (or (= maker.1z p.r2) (= maker.1z a)))))
(assert (=> line.authentication.2 (=> copied.1z (and (= from.1z i) (= V.1z V) (= A.1z A) (= type.1z t) (= content.1z content)))))
(assert (=> line.authentication.2 (=> convinced accepts.1z)))
(assert (=> negated-claim (and convinced (not (published i V A t content)))))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site auditors honest.i honest.a applies given.shown given.intended attests line.authentication.2 unforgeable.HMAC-SHA256 honest-tokens))
(reset)
; AUDIT-SOUND: an honest auditor is convinced that an honest member of C published Request, auditable by it, only if that is so, whoever shows the evidence
; C -> * : TTP(r2) by authentication.2 HMAC-SHA256, authentication.2 HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun accepts.1z () Bool)
(declare-fun copied.1z () Bool)
(declare-fun forged.1z () Bool)
(declare-fun network.1z () Bool)
(declare-fun maker.1z () Principal)
(declare-fun sent-to.1z () Principal)
(declare-fun from.1z () Principal)
(declare-fun V.1z () Group)
(declare-fun A.1z () Group)
(declare-fun type.1z () RecordType)
(declare-fun u.1z () RecordType)
(declare-fun content.1z () Content)
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.i () Bool) ; i is honest
(declare-fun honest.a () Bool) ; a is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.shown () Bool) ; the evidence was made for an intended verifier other than the issuer
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun attests () Bool) ; r2, while honest, attests only what it has accepted from the issuer itself
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.i (not (corrupt i))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.2 p.r2 a t) (authentication.2 from.1z p.r2 type.1z))))
(assert (=> given.shown (and (role.Replica w) (not (= w i)))))
(assert (=> given.intended (in a A)))
(assert (=> attests (=> copied.1z accepts.1)))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1 (or copied.1 forged.1 network.1))))
(assert (=> honest-tokens (=> forged.1 (corrupt maker.1))))
(assert (=> honest-tokens (=> copied.1 (and (not (corrupt from.1)) (published from.1 V.1 A.1 type.1 content.1) (or (in sent-to.1 V.1) (= sent-to.1 p.r2))))))
(assert (=> line.authentication.2 (not network.1)))
(assert (=> line.authentication.2 (=> forged.1 (or (= maker.1 from.1z) (= maker.1 p.r2)))))
(assert (=> line.authentication.2 (=> copied.1 (and (or (and (= from.1 from.1z) (= sent-to.1 p.r2)) (and (= from.1 p.r2) (= sent-to.1 from.1z))) (= from.1 from.1z) (= V.1 V.1z) (= A.1 A.1z) (= type.1 type.1z) (= content.1 content.1z)))))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.1z (or copied.1z forged.1z network.1z))))
(assert (=> honest-tokens (=> forged.1z (corrupt maker.1z))))
(assert (=> honest-tokens (=> copied.1z (and (not (corrupt p.r2)) (attested from.1z V.1z A.1z type.1z content.1z)))))
(assert (=> line.authentication.2 (not network.1z)))
(assert (=> line.authentication.2 (=> forged.1z (or (= maker.1z p.r2) (= maker.1z a)))))
(assert (=> line.authentication.2 (=> copied.1z (and (= from.1z i) (= V.1z V) (= A.1z A) (= type.1z t) (= content.1z content)))))
(assert (=> line.authentication.2 (=> convinced accepts.1z)))
(assert (=> negated-claim (and convinced (not (published i V A t content)))))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site auditors honest.i honest.a applies given.shown given.intended attests line.authentication.2 unforgeable.HMAC-SHA256 honest-tokens negated-claim))

; ==== AUDIT-TRANSFER-9b5e0be0: Request, Submit
(reset)
; AUDIT-TRANSFER: what an honest verifier has accepted as auditable Request convinces every honest auditor that is shown it, even when the issuer is corrupt
; C -> * : TTP(r2) by authentication.2 HMAC-SHA256, authentication.2 HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun v () Principal)
(declare-fun a () Principal)
(declare-fun accepted () Bool)
(declare-fun convinced () Bool)
(declare-fun accepts.z () Bool)
(declare-fun copied.z () Bool)
(declare-fun forged.z () Bool)
(declare-fun network.z () Bool)
(declare-fun maker.z () Principal)
(declare-fun sent-to.z () Principal)
(declare-fun from.z () Principal)
(declare-fun V.z () Group)
(declare-fun A.z () Group)
(declare-fun type.z () RecordType)
(declare-fun u.z () RecordType)
(declare-fun content.z () Content)
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.v () Bool) ; v is honest
(declare-fun honest.a () Bool) ; a is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; the statement names the verifier and the auditor; the auditor is another than the verifier
(declare-fun given.auditable () Bool) ; the verifier has accepted the statement as auditable
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun given.accepted () Bool) ; the verifier accepted what the party attests
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica v) (or (role.Client v) (role.Replica v)) (not (= v i)))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.v (not (corrupt v))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.2 p.r2 v t) (authentication.2 p.r2 a t))))
(assert (=> given.intended (and (in v V) (in a A) (not (= a v)))))
(assert (=> given.auditable accepted))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.z (or copied.z forged.z network.z))))
(assert (=> honest-tokens (=> forged.z (corrupt maker.z))))
(assert (=> honest-tokens (=> copied.z (and (not (corrupt p.r2)) (attested from.z V.z A.z type.z content.z)))))
(assert (=> line.authentication.2 (not network.z)))
(assert (=> line.authentication.2 (=> forged.z (or (= maker.z p.r2) (= maker.z v)))))
(assert (=> line.authentication.2 (=> copied.z (and (= from.z i) (= V.z V) (= A.z A) (= type.z t) (= content.z content)))))
(assert (=> given.accepted (=> accepted accepts.z)))
(assert (=> line.authentication.2 (=> (and (attested i V A t content) (not (corrupt p.r2))) convinced)))
(assert (=> negated-claim (not convinced)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers auditors honest.v honest.a applies given.intended given.auditable line.authentication.2 unforgeable.HMAC-SHA256 honest-tokens given.accepted))
(reset)
; AUDIT-TRANSFER: what an honest verifier has accepted as auditable Request convinces every honest auditor that is shown it, even when the issuer is corrupt
; C -> * : TTP(r2) by authentication.2 HMAC-SHA256, authentication.2 HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun v () Principal)
(declare-fun a () Principal)
(declare-fun accepted () Bool)
(declare-fun convinced () Bool)
(declare-fun accepts.z () Bool)
(declare-fun copied.z () Bool)
(declare-fun forged.z () Bool)
(declare-fun network.z () Bool)
(declare-fun maker.z () Principal)
(declare-fun sent-to.z () Principal)
(declare-fun from.z () Principal)
(declare-fun V.z () Group)
(declare-fun A.z () Group)
(declare-fun type.z () RecordType)
(declare-fun u.z () RecordType)
(declare-fun content.z () Content)
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.v () Bool) ; v is honest
(declare-fun honest.a () Bool) ; a is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; the statement names the verifier and the auditor; the auditor is another than the verifier
(declare-fun given.auditable () Bool) ; the verifier has accepted the statement as auditable
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun unforgeable.HMAC-SHA256 () Bool) ; tokens of HMAC-SHA256 (hash SHA-256) cannot be made without the key, and the key serves nothing else
(declare-fun honest-tokens () Bool) ; an honest principal makes tokens only for what it publishes, and never shows its keys
(declare-fun given.accepted () Bool) ; the verifier accepted what the party attests
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1 type.other.2)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1) (= t type.other.2)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica v) (or (role.Client v) (role.Replica v)) (not (= v i)))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.v (not (corrupt v))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.2 p.r2 v t) (authentication.2 p.r2 a t))))
(assert (=> given.intended (and (in v V) (in a A) (not (= a v)))))
(assert (=> given.auditable accepted))
(assert (=> unforgeable.HMAC-SHA256 (=> accepts.z (or copied.z forged.z network.z))))
(assert (=> honest-tokens (=> forged.z (corrupt maker.z))))
(assert (=> honest-tokens (=> copied.z (and (not (corrupt p.r2)) (attested from.z V.z A.z type.z content.z)))))
(assert (=> line.authentication.2 (not network.z)))
(assert (=> line.authentication.2 (=> forged.z (or (= maker.z p.r2) (= maker.z v)))))
(assert (=> line.authentication.2 (=> copied.z (and (= from.z i) (= V.z V) (= A.z A) (= type.z t) (= content.z content)))))
(assert (=> given.accepted (=> accepted accepts.z)))
(assert (=> line.authentication.2 (=> (and (attested i V A t content) (not (corrupt p.r2))) convinced)))
(assert (=> negated-claim (not convinced)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers auditors honest.v honest.a applies given.intended given.auditable line.authentication.2 unforgeable.HMAC-SHA256 honest-tokens given.accepted negated-claim))

; ==== AUDIT-TRANSFER-2ac0a2bb: Request, Submit
(reset)
; AUDIT-TRANSFER: what an honest verifier has accepted as auditable Request convinces every honest auditor that is shown it, even when the issuer is corrupt
; C -> * : TTP(r2) by the party itself, authentication.2 HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.v () Bool) ; v is honest
(declare-fun honest.a () Bool) ; a is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; the statement names the verifier and the auditor; the auditor is another than the verifier
(declare-fun given.auditable () Bool) ; the verifier has accepted the statement as auditable
(declare-fun itself () Bool) ; r2 attests what it accepts
(declare-fun given.accepted () Bool) ; the verifier accepted what the party attests
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica v) (or (role.Client v) (role.Replica v)) (not (= v i)))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.v (not (corrupt v))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> applies (and (non-repudiation.1 i a t) (= v p.r2) (authentication.2 p.r2 a t))))
(assert (=> given.intended (and (in v V) (in a A) (not (= a v)))))
(assert (=> given.auditable accepted))
(assert (=> itself (=> accepted (attested i V A t content))))
(assert (=> given.accepted (=> accepted true)))
(assert (=> line.authentication.2 (=> (and (attested i V A t content) (not (corrupt p.r2))) convinced)))
(assert (=> negated-claim (not convinced)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers auditors honest.v honest.a applies given.intended given.auditable itself given.accepted line.authentication.2))
(reset)
; AUDIT-TRANSFER: what an honest verifier has accepted as auditable Request convinces every honest auditor that is shown it, even when the issuer is corrupt
; C -> * : TTP(r2) by the party itself, authentication.2 HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.v () Bool) ; v is honest
(declare-fun honest.a () Bool) ; a is honest
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun given.intended () Bool) ; the statement names the verifier and the auditor; the auditor is another than the verifier
(declare-fun given.auditable () Bool) ; the verifier has accepted the statement as auditable
(declare-fun itself () Bool) ; r2 attests what it accepts
(declare-fun given.accepted () Bool) ; the verifier accepted what the party attests
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica v) (or (role.Client v) (role.Replica v)) (not (= v i)))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.v (not (corrupt v))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> applies (and (non-repudiation.1 i a t) (= v p.r2) (authentication.2 p.r2 a t))))
(assert (=> given.intended (and (in v V) (in a A) (not (= a v)))))
(assert (=> given.auditable accepted))
(assert (=> itself (=> accepted (attested i V A t content))))
(assert (=> given.accepted (=> accepted true)))
(assert (=> line.authentication.2 (=> (and (attested i V A t content) (not (corrupt p.r2))) convinced)))
(assert (=> negated-claim (not convinced)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers auditors honest.v honest.a applies given.intended given.auditable itself given.accepted line.authentication.2 negated-claim))

; ==== CITE-9eb6e150: Order, Assign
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

; ==== MERGE-1563b0f5: Request, Submit
(reset)
; MERGE: who counts issuers of Request counts each once: no token of HMAC-SHA256 is the word of two
; C <-> R : HMAC-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun given.another () Bool) ; another principal that publishes Request
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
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
; MERGE: who counts issuers of Request counts each once: no token of HMAC-SHA256 is the word of two
; C <-> R : HMAC-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun given.another () Bool) ; another principal that publishes Request
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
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

; ==== MERGE-1eca7189: Request, Submit
(reset)
; MERGE: who counts issuers of Request counts each once: no token of HMAC-SHA256 is the word of two
; R <-> R : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun a () Principal)
(declare-fun n () Principal)
(declare-fun j () Principal)
(declare-fun one-token () Bool)
(declare-fun twice () Bool)
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.a () Bool) ; a is honest
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun honest.p.r2 () Bool) ; p.r2 is honest
(declare-fun given.another () Bool) ; another principal that publishes Request
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun counting () Bool) ; a receiver counts issuers: one that reaches it twice, by two alternatives or in two batches counts once (MERGE)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> given.intended (in a A)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> honest.p.r2 (not (corrupt p.r2))))
(assert (=> given.another (and (role.Client j) (not (= j i)) (not (= j a)))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.2 p.r2 a t) (not (= p.r2 a)))))
(assert (=> line.authentication.2 (=> one-token false)))
(assert (=> counting (not twice)))
(assert (=> negated-claim (or one-token twice)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site auditors honest.a given.intended verifiers honest.n honest.p.r2 given.another applies line.authentication.2 counting))
(reset)
; MERGE: who counts issuers of Request counts each once: no token of HMAC-SHA256 is the word of two
; R <-> R : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun a () Principal)
(declare-fun n () Principal)
(declare-fun j () Principal)
(declare-fun one-token () Bool)
(declare-fun twice () Bool)
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.a () Bool) ; a is honest
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun honest.p.r2 () Bool) ; p.r2 is honest
(declare-fun given.another () Bool) ; another principal that publishes Request
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun counting () Bool) ; a receiver counts issuers: one that reaches it twice, by two alternatives or in two batches counts once (MERGE)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> given.intended (in a A)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> honest.p.r2 (not (corrupt p.r2))))
(assert (=> given.another (and (role.Client j) (not (= j i)) (not (= j a)))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.2 p.r2 a t) (not (= p.r2 a)))))
(assert (=> line.authentication.2 (=> one-token false)))
(assert (=> counting (not twice)))
(assert (=> negated-claim (or one-token twice)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site auditors honest.a given.intended verifiers honest.n honest.p.r2 given.another applies line.authentication.2 counting negated-claim))

; ==== MERGE-274556e7: Request, Submit
(reset)
; MERGE: who counts issuers of Request counts each once: no token of HMAC-SHA256 is the word of two
; R <-> R : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun a () Principal)
(declare-fun n () Principal)
(declare-fun j () Principal)
(declare-fun one-token () Bool)
(declare-fun twice () Bool)
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.a () Bool) ; a is honest
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun honest.p.r2 () Bool) ; p.r2 is honest
(declare-fun given.another () Bool) ; another principal that publishes Request
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun counting () Bool) ; a receiver counts issuers: one that reaches it twice, by two alternatives or in two batches counts once (MERGE)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> given.intended (in a A)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> honest.p.r2 (not (corrupt p.r2))))
(assert (=> given.another (and (role.Client j) (not (= j i)) (not (= j n)))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.2 p.r2 n t) (not (= p.r2 n)))))
(assert (=> line.authentication.2 (=> one-token false)))
(assert (=> counting (not twice)))
(assert (=> negated-claim (or one-token twice)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site auditors honest.a given.intended verifiers honest.n honest.p.r2 given.another applies line.authentication.2 counting))
(reset)
; MERGE: who counts issuers of Request counts each once: no token of HMAC-SHA256 is the word of two
; R <-> R : HMAC-SHA256
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun a () Principal)
(declare-fun n () Principal)
(declare-fun j () Principal)
(declare-fun one-token () Bool)
(declare-fun twice () Bool)
(define-fun authentication.2 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Replica a) (role.Replica b)) (and (role.Replica b) (role.Replica a))))
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun honest.a () Bool) ; a is honest
(declare-fun given.intended () Bool) ; an auditor is convinced of nothing that it may not audit
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun honest.p.r2 () Bool) ; p.r2 is honest
(declare-fun given.another () Bool) ; another principal that publishes Request
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.2 () Bool) ; R <-> R : HMAC-SHA256
(declare-fun counting () Bool) ; a receiver counts issuers: one that reaches it twice, by two alternatives or in two batches counts once (MERGE)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> honest.a (not (corrupt a))))
(assert (=> given.intended (in a A)))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> honest.n (not (corrupt n))))
(assert (=> honest.p.r2 (not (corrupt p.r2))))
(assert (=> given.another (and (role.Client j) (not (= j i)) (not (= j n)))))
(assert (=> applies (and (non-repudiation.1 i a t) (authentication.2 p.r2 n t) (not (= p.r2 n)))))
(assert (=> line.authentication.2 (=> one-token false)))
(assert (=> counting (not twice)))
(assert (=> negated-claim (or one-token twice)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site auditors honest.a given.intended verifiers honest.n honest.p.r2 given.another applies line.authentication.2 counting negated-claim))

; ==== MERGE-7978c061: Reply, Execute
(reset)
; MERGE: who counts issuers of Reply counts each once: no token of HMAC-SHA256 is the word of two
; C <-> R : HMAC-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun given.another () Bool) ; another principal that publishes Reply
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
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
; MERGE: who counts issuers of Reply counts each once: no token of HMAC-SHA256 is the word of two
; C <-> R : HMAC-SHA256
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
(define-fun authentication.1 ((a Principal) (b Principal) (t RecordType)) Bool (or (and (role.Client a) (role.Replica b)) (and (role.Client b) (role.Replica a))))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Reply is published by members of R (transition Execute)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun honest.n () Bool) ; n is honest
(declare-fun given.intended () Bool) ; a receiver accepts nothing that is not for it
(declare-fun honest.i () Bool) ; i is honest
(declare-fun given.another () Bool) ; another principal that publishes Reply
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.authentication.1 () Bool) ; C <-> R : HMAC-SHA256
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

; ==== TRUST-ace2be9c: Request, Submit
(reset)
; TRUST: r2, on which TTP(r2) relies, is never Byzantine
; C -> * : TTP(r2)
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun a () Principal)
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.non-repudiation.1 () Bool) ; C -> * : TTP(r2)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> applies (non-repudiation.1 i a t)))
(assert (=> negated-claim (corrupt p.r2)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers auditors applies line.non-repudiation.1))
(reset)
; TRUST: r2, on which TTP(r2) relies, is never Byzantine
; C -> * : TTP(r2)
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun a () Principal)
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.non-repudiation.1 () Bool) ; C -> * : TTP(r2)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> applies (non-repudiation.1 i a t)))
(assert (=> negated-claim (corrupt p.r2)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers auditors applies line.non-repudiation.1 negated-claim))

; ==== LIVE-891cda24: Request, Submit
(reset)
; LIVE: r2, on which TTP(r2) relies, never stops
; C -> * : TTP(r2)
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun may-stop (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun a () Principal)
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.non-repudiation.1 () Bool) ; C -> * : TTP(r2)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> applies (non-repudiation.1 i a t)))
(assert (=> negated-claim (may-stop p.r2)))
; the premises alone: must be sat, or the proof is vacuous
(check-sat-assuming (roles site verifiers auditors applies line.non-repudiation.1))
(reset)
; LIVE: r2, on which TTP(r2) relies, never stops
; C -> * : TTP(r2)
(set-logic UF)
(declare-sort Principal 0)
(declare-sort Group 0)
(declare-sort RecordType 0)
(declare-sort Content 0)
(declare-fun role.Client (Principal) Bool)
(declare-fun role.Replica (Principal) Bool)
(declare-fun corrupt (Principal) Bool)
(declare-fun may-stop (Principal) Bool)
(declare-fun p.r2 () Principal)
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
(declare-fun a () Principal)
(define-fun non-repudiation.1 ((a Principal) (b Principal) (t RecordType)) Bool (role.Client a))
(declare-fun roles () Bool) ; the roles of the program
(declare-fun site () Bool) ; Request is published by members of C (transition Submit)
(declare-fun verifiers () Bool) ; only intended verifiers of the site are sent to, and accept
(declare-fun auditors () Bool) ; only auditors of the site are shown evidence
(declare-fun applies () Bool) ; the lines are the first of their sections to match
(declare-fun line.non-repudiation.1 () Bool) ; C -> * : TTP(r2)
(declare-fun negated-claim () Bool) ; the negated claim
(assert (=> roles (forall ((p Principal)) (not (and (role.Client p) (role.Replica p))))))
(assert (=> roles (forall ((p Principal)) (or (role.Client p) (role.Replica p)))))
(assert (=> roles (role.Replica p.r2)))
(assert (=> roles (distinct type.Request type.other.1)))
(assert (=> roles (forall ((t RecordType)) (or (= t type.Request) (= t type.other.1)))))
(assert (=> site (and (role.Client i) (= t type.Request))))
(assert (=> verifiers (and (role.Replica n) (or (role.Client n) (role.Replica n)) (not (= n i)))))
(assert (=> auditors (and (role.Replica a) (or (role.Client a) (role.Replica a)) (not (= a i)))))
(assert (=> applies (non-repudiation.1 i a t)))
(assert (=> negated-claim (may-stop p.r2)))
; with the negated claim: unsat is proved, sat is refuted
(check-sat-assuming (roles site verifiers auditors applies line.non-repudiation.1 negated-claim))
