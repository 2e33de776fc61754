/// Diagnostics of MOM3xxx: deployments and obligations.
module internal Mommie.Core.Text.DeploymentsEntries

open Mommie.Core.Text
open Mommie.Core.Text.CatalogueEntry

/// In the order of their codes.
let entries: CatalogueEntry list =
    [
        entry
            "MOM3001"
            "deployment is for another program"
            "The header `DEPLOYMENT d FOR P` names a different program. Nothing is proved."
            "DEPLOYMENT lan FOR AnotherProgram"
            "deployment.md, The file"
        entry
            "MOM3002"
            "unknown name in a selector"
            "Selectors accept declared principals, role sets, constants that hold principals, and `*`. Use a role's \
             set (`R`), not its type (`Replica`)."
            "[Authentication]\nX -> R : HMAC-SHA256"
            "deployment.md, Selectors"
        entry
            "MOM3003"
            "unknown record"
            "The name before a selector's colon, or before the dot in [References], must be a declared RECORD."
            "[Authentication]\nOrdr: R -> R : HMAC-SHA256"
            "deployment.md, Selectors"
        entry
            "MOM3004"
            "unknown mechanism"
            "Use a built-in mechanism or declare one with MECHANISM. [Dissemination] takes stages instead: \
             OPTIMISTIC(principal), OPTIMISTIC(QUORUM), FLOOD, PULL and PULL(principal); a line may end with UNTIL."
            "[Authentication]\nC -> R : HMAC-SHA257"
            "deployment.md, Mechanisms"
        entry
            "MOM3005"
            "invalid arguments"
            "A mechanism takes one argument per parameter: a principal for a trusted party, a role set for servers, a \
             number for a threshold. A stage takes a principal's name, or an expression that every publishing NODE \
             can evaluate from its variables."
            "[Non-repudiation]\nC -> * : TTP(R)"
            "deployment.md, Mechanisms"
        entry
            "MOM3006"
            "duplicate section"
            "The first matching line wins, so keep all of a section's lines under one header."
            "[Authentication]\nC -> R : HMAC-SHA256\n[Authentication]\nR -> C : HMAC-SHA256"
            "deployment.md, The file"
        entry
            "MOM3007"
            "invalid constant binding"
            "Bind each declared constant at most once, to a value of its type. The value may use earlier constants \
             but not role membership, because proofs cover every cluster size."
            "[Constants]\nf = r1;"
            "deployment.md, Constants and principals"
        entry
            "MOM3008"
            "invalid principal declaration"
            "Declare each principal once, with one role or as TRUSTED, under a name that no role or constant uses. \
             Binding a role-typed constant also declares a principal."
            "[Principals]\nr1 : Server;"
            "deployment.md, Constants and principals"
        entry
            "MOM3009"
            "unreachable line"
            "The first matching line wins, as in a firewall, and earlier lines shadow this one completely. It \
             probably belongs above them."
            "[Authentication]\n* -> * : HMAC-SHA256\nC -> R : RSA"
            "deployment.md, Selectors"
        entry
            "MOM3010"
            "missing timeout"
            "A transition waits for a DURATION that [Timeouts] does not set. Proofs are unaffected, but the \
             deployment cannot run."
            "a program with UNLESS ... WITHIN orderTimeout and a deployment without [Timeouts]"
            "deployment.md, Timeouts"
        entry
            "MOM3011"
            "unknown, duplicate or unused timeout"
            "[Timeouts] sets each declared DURATION once. Setting one that no transition uses is a warning."
            "[Timeouts]\norderTimeot = 250ms;"
            "deployment.md, Timeouts"
        entry
            "MOM3012"
            "mechanism not chosen"
            "`?` is a placeholder. The line cannot be proved until you choose a mechanism, or `mommie optimize` does."
            "[Authentication]\nC -> R : ?"
            "deployment.md, Mechanisms"
        entry
            "MOM3014"
            "invalid MECHANISM declaration"
            "Declare exactly one of: TOKEN MADE WITH and CHECKED WITH keys that have the same parameters; TOKEN BOUND \
             TO CHANNEL; ATTESTED BY a parameter that it TRUSTS. Key parameters and holders are issuer, verifier, \
             auditor, group or ANYONE. COVERS lists payload parts."
            "MECHANISM M { TOKEN MADE WITH k CHECKED WITH k; }"
            "deployment.md, Mechanisms"
        entry
            "MOM3015"
            "duplicate mechanism"
            "A MECHANISM cannot redefine a built-in or previously declared name."
            "MECHANISM RSA { TOKEN BOUND TO CHANNEL; }"
            "deployment.md, Mechanisms"
        entry
            "MOM3016"
            "unknown or unkeyed hash function"
            "Only known hash functions are accepted, because proofs depend on collision resistance. KEYED needs a \
             native keyed mode: prefixing a key to MD5, SHA-1 or SHA-2 input allows length-extension attacks."
            "MECHANISM H = HMAC(SHA-257);"
            "deployment.md, Mechanisms"
        entry
            "MOM3017"
            "invalid reference field"
            "[References] lists fields that can be sent as digests. Bool, Int, enum and principal fields cannot. Only an \
             opaque TYPE can be Chunked. A line for a DIGEST field names its hash, which must be SHA-256."
            "[References]\nOrder.seqNo : Digest(SHA-256);"
            "deployment.md, References"
        entry
            "MOM3018"
            "duration out of range"
            "A zero timeout would expire before anything could happen. No timeout, stage or batch delay may exceed the \
             range of a node's clock, which is about 29,000 years."
            "[Timeouts]\norderTimeout = 0ms;"
            "deployment.md, Timeouts"
        entry
            "MOM3020"
            "contradictory premises"
            "No cluster satisfies the ASSUMEs together with the deployment's constants and principals. Any proof \
             would be vacuous."
            "ASSUME f > 1; with [Constants] f = 1;"
            "internals/obligations.md, Premises"
        entry
            "MOM3021"
            "unused trusted principal"
            "No line, mechanism, stage or constant uses this TRUSTED principal; a line is probably missing or names \
             someone else. Role members, by contrast, may be listed just for their addresses."
            "[Principals]\nz : TRUSTED;\n[Authentication]\n* -> * : ED25519"
            "deployment.md, Constants and principals"
        entry
            "MOM3022"
            "quorum size is not positive"
            "With these constants, a pattern requires zero or fewer issuers, which is undefined."
            "WHEN [R >= f, ME, NOONE] Vote with [Constants] f = 0;"
            "deployment.md, Constants and principals"
        entry
            "MOM3023"
            "some role members are unnamed"
            "The ASSUMEs and constants require more members than the deployment names. Proofs cover the others too, \
             but selectors that list principals by name do not match them."
            "ASSUME COUNT(S) == 2 * f + 1; with [Constants] f = 40; and three members under [Principals]"
            "deployment.md, Constants and principals"
        entry
            "MOM3024"
            "premises may be unsatisfiable"
            "No values satisfying an ASSUME were found for the unbound constants. A proof could be vacuous, so the \
             deployment is undecided."
            "ASSUME MAX({k, 1}) < k; with k not bound"
            "internals/obligations.md, Premises"
        entry
            "MOM3025"
            "unused line"
            "No published statement matches this [Authentication] or [Non-repudiation] line, and no handshake, \
             evidence or attestation relies on it. Remove it or correct its selectors."
            "C -> C : HMAC-SHA256; when clients publish to replicas alone"
            "deployment.md, Selectors"
        entry
            "MOM3026"
            "stage principal may be undefined"
            "The publisher evaluates this expression. If it is undefined (a missing map key, for example), the next \
             stage starts immediately. The final stage is always unicast to all."
            "R -> R : OPTIMISTIC(chosen[view]) 50ms;"
            "deployment.md, Dissemination"
        entry
            "MOM3027"
            "statement reaches only its issuer"
            "With these constants and conditions, the PUBLISH has no other verifier or auditor, so there is nothing \
             to prove. Check that this is intended."
            "PUBLISH [ME, PRIMARY, NOONE] when only PRIMARY publishes"
            "internals/obligations.md, Premises"
        entry
            "MOM3028"
            "negative fault bound"
            "With these constants, an `AT MOST` in FAULTS is negative. No cluster satisfies it, so any proof would be \
             vacuous."
            "FAULTS { R BYZANTINE AT MOST f - 1; } with [Constants] f = 0;"
            "deployment.md, Constants and principals"
        entry
            "MOM3029"
            "UNTIL has no effect"
            "No PUBLISH that this [Dissemination] line matches has an UNTIL, or nodes cannot evaluate it. Nodes test \
             each statement once, so the UNTIL must not call an EXTERN READS, or use a KNOWN that later statements \
             could make false. The published statement is then delivered to every verifier, as if the line had no \
             UNTIL."
            "Reply: R -> C : UNTIL; when the PUBLISH of Reply has no UNTIL"
            "deployment.md, Ending delivery at UNTIL"
        entry
            "MOM3030"
            "ending delivery at UNTIL relies on PROPERTYs"
            "With UNTIL on a [Dissemination] line, the publisher stops sending to the remaining verifiers once its \
             UNTIL holds. Invariants are unaffected. That calls are still answered is checked only by the PROPERTYs \
             that the message lists, and only for that many calls."
            "C -> R : OPTIMISTIC(QUORUM) 100ms; UNTIL;"
            "deployment.md, Ending delivery at UNTIL"
        entry
            "MOM3031"
            "no PROPERTY covers a second call"
            "With UNTIL on a [Dissemination] line, the publisher stops sending to the remaining verifiers once its \
             UNTIL holds. A verifier that has missed a statement may be unable to take part in later calls, which then \
             stall when another verifier fails. A MODEL with a single call cannot show that."
            "C -> R : UNTIL; when every MODEL that checks a PROPERTY has one client and INPUT submit AT MOST 1"
            "deployment.md, Ending delivery at UNTIL"
        entry
            "MOM3032"
            "an attesting party may restart"
            "A node that restarts forgets what it has attested, so it cannot be a trusted party or a member of an \
             attesting set."
            "C -> R : MATRIX(R, f); with FAULTS { R RESTART; }"
            "language.md, Restarts"
        entry
            "MOM3033"
            "missing drift or duration"
            "The program assumes that one DURATION is shorter than another. Whether real clocks keep that order depends \
             on both lengths and on the clocks' drift, and none of the three has a default. CLOCK stays undecided \
             until the deployment gives them."
            "a program with ASSUME term < guard; and a deployment without [Clocks]"
            "deployment.md, Clocks"
        entry
            "MOM3034"
            "invalid or unused drift"
            "[Clocks] must set the drift at most once, to less than 100%, with at most seven decimal places. Setting \
             it for a program that does not depend on clocks is a warning."
            "[Clocks]\ndrift = 100%;"
            "deployment.md, Clocks"
        entry
            "MOM3035"
            "a statement may be retired before its stages end"
            "Each publication starts at the first stage, and RETIRE ends its delivery. If the issuer retires a statement \
             before the stages end, a verifier that they did not reach never gets it. That happens if a relay fails or \
             has no line to the verifier, and to the verifiers outside an OPTIMISTIC(QUORUM)."
            "L -> F : OPTIMISTIC(f1) 5s; for a heartbeat that L replaces every 100ms"
            "deployment.md, Stages and RETIRE"
        entry
            "MOM3040"
            "the program can observe a TRUSTED party"
            "In MODELs and in `prove`, every principal has a role, but a TRUSTED party has none. If a constant names \
             such a party, and the program or a property uses it other than to add verifiers or auditors to a PUBLISH, \
             the results of MODELs and `prove` do not apply to the deployment, which is undecided. Bind the constant \
             to a member of a role, or use it only in those slots."
            "notary = z; with z : TRUSTED; and VAR PRINCIPAL last <- notary;"
            "deployment.md, Constants and principals"
        entry
            "MOM3041"
            "line for a pattern over several types"
            "`(A | B)` matches the statements of A and B, which follow their own lines. Release 0.5.0 also sent a record \
             `A_or_B`. A line for that record applies only under keys that have such companions."
            "[Authentication]\nR -> R : Ed25519 FOR Skip_or_Vote"
            "upgrading.md, Patterns over several types"
        entry
            "MOM3042"
            "nodes send companion statements"
            "With keys from release 0.5.0, each statement of a type in `(A | B)` is followed \
             by a second statement, its companion, and the pattern matches only companions. A node can then hold one \
             without the other, which no MODEL checks. Only new keys change this behaviour."
            "mommie keys P.mommie --deployment P.deploy --update -o keys"
            "upgrading.md, Patterns over several types"
        entry
            "MOM3043"
            "stages for a linked type"
            "Each message of a LINK is a statement with one verifier, and must arrive. So there is nobody to relay it, \
             and no stage may end its delivery. Name the other record types in the line."
            "[Dissemination]\nR -> R : OPTIMISTIC(leader) 50ms; FLOOD;"
            "links.md, Running"
        entry
            "MOM3101"
            "COVER is refuted"
            "No line covers a possible issuer-verifier pair or an auditor, or a trusted party is unreachable. The \
             message gives the pair and the missing line."
            "[Authentication]\nC -> R : HMAC-SHA256"
            "internals/obligations.md, COVER"
        entry
            "MOM3102"
            "BIND is refuted"
            "One token is valid for two payloads, which allows a replay attack. It omits part of the payload \
             (program, deployment, epoch, issuer, V, A, record type, content) or uses a hash with collisions."
            "MECHANISM M { KEY k(issuer, verifier) HELD BY issuer, verifier; TOKEN MADE WITH k CHECKED WITH k COVERS (content); }"
            "internals/obligations.md, BIND"
        entry
            "MOM3103"
            "KEYS is refuted"
            "A key used between honest principals allows impersonation. Either a possibly Byzantine node holds it, or \
             it is shared across issuers, directions or deployments that the token does not distinguish. The message \
             names the key and its holders."
            "MECHANISM M { KEY k(verifier) HELD BY issuer, verifier; TOKEN MADE WITH k CHECKED WITH k; }"
            "internals/obligations.md, KEYS"
        entry
            "MOM3104"
            "VERIFY is refuted"
            "An honest verifier rejects an honest issuer's statement. Either it lacks the key, or the mechanism \
             relies on a direct channel and the statement is relayed."
            "C -> R : Plain over a channel, with OPTIMISTIC(PRIMARY)"
            "internals/obligations.md, VERIFY"
        entry
            "MOM3105"
            "AUTHENTIC is refuted"
            "An honest receiver can accept a statement that its honest issuer never published for it. The attack \
             shows who is corrupt, which key is used and what is accepted."
            "[Authentication]\nC -> R : Plain"
            "internals/obligations.md, AUTHENTIC"
        entry
            "MOM3106"
            "AUDIT-SOUND is refuted"
            "Forged evidence can convince an honest auditor of a statement that its honest issuer never published for \
             that auditor."
            "[Non-repudiation]\nC -> R : GROUP-HMAC-SHA256"
            "internals/obligations.md, AUDIT-SOUND"
        entry
            "MOM3107"
            "AUDIT-TRANSFER is refuted"
            "An honest verifier accepts a statement as auditable but cannot convince an honest auditor: there is no \
             evidence, or the auditor lacks the key."
            "PUBLISH [ME, R, R] Request with MACs only"
            "internals/obligations.md, AUDIT-TRANSFER"
        entry
            "MOM3108"
            "REFERENCE is refuted"
            "Two records can have the same digest, or no honest node is required to keep the record behind a digest."
            "[References]\nOrder.m : Digest(SHA-1);"
            "internals/obligations.md, REFERENCE"
        entry
            "MOM3109"
            "CITE is refuted"
            "The CITING pattern does not make every verifier an auditor of the cited statement, so the evidence may \
             not convince them."
            "PUBLISH [ME, R, NOONE] Order(req, 0) CITING [c, _, NOONE] Request {{ req; }};"
            "internals/obligations.md, CITE"
        entry
            "MOM3110"
            "MERGE is refuted"
            "A quorum can be miscounted. Either one token counts for two issuers, because neither it nor its key \
             identifies one, or different records share a reference and count as agreeing."
            "[References]\nReply.m : Digest(SHA-1);"
            "internals/obligations.md, MERGE"
        entry
            "MOM3111"
            "TRUST is refuted"
            "A line trusts a possibly Byzantine principal, or too few servers for its threshold. Declare the \
             principal TRUSTED, choose another, or use a mechanism without trusted parties."
            "[Non-repudiation]\nC -> * : TTP(r1)"
            "internals/obligations.md, TRUST"
        entry
            "MOM3112"
            "LIVE is refuted"
            "Delivery depends on a principal that may stop, a stage that never ends, or a batch that is never sealed."
            "[Principals]\nz : Witness;  with FAULTS { W CRASH; } and [Non-repudiation] C -> * : TTP(z)"
            "internals/obligations.md, LIVE"
        entry
            "MOM3113"
            "HANDSHAKE is refuted"
            "A possibly Byzantine principal holds the key with which a node authenticates its connections. It can \
             connect in that node's name and acknowledge statements, which the node then never receives. The key comes \
             from the first line that matches the two nodes, even if no statement uses that line."
            "[Authentication]\nR -> S : GROUP-HMAC-SHA256;  // a member of R may be Byzantine\nS -> R : ED25519"
            "internals/obligations.md, HANDSHAKE"
        entry
            "MOM3114"
            "CLOCK is refuted"
            "The program assumes that one DURATION is shorter than another, but the difference does not cover the \
             drift. The longer one can pass on a fast clock while the shorter one still runs on a slow clock."
            "ASSUME term < guard; with [Timeouts] term = 1s; guard = 1.01s; [Clocks] drift = 1%;"
            "internals/obligations.md, CLOCK"
        entry
            "MOM3120"
            "undecided obligation"
            "The solver reached its resource limit or failed. The obligation is not proved."
            "a resource limit of 1"
            "internals/obligations.md, Verdicts"
        entry
            "MOM3121"
            "vacuous obligation"
            "The obligation's premises are contradictory, so it does not count as proved."
            "no known example"
            "internals/obligations.md, Premises"
        entry
            "MOM3122"
            "unsupported feature"
            "The prover does not support a feature that this deployment uses. The obligation is undecided."
            "[Dissemination]\nC -> R : OPTIMISTIC(primary(view)) 1ms"
            "internals/obligations.md"
        entry
            "MOM3123"
            "nothing to prove"
            "The program publishes nothing for the deployment to carry. The verdict is undecided."
            "PROGRAM Empty"
            "internals/obligations.md, Verdicts"
        entry
            "MOM3124"
            "stronger than necessary"
            "The proof also succeeds with a cheaper mechanism here, or without this line. This is only advice. Each \
             suggestion was proved separately, so verify again if you combine them."
            "R -> C : RSA, for a Reply that nobody audits"
            "internals/obligations.md"
        entry
            "MOM3130"
            "solver not found"
            "Neither the Z3 library nor `z3` on the PATH is available, or the `--solver` program cannot start. Run \
             `mommie doctor`."
            "mommie verify Program.mommie --solver /nowhere"
            "internals/obligations.md, Solvers"
        entry
            "MOM3140"
            "optimize cannot prove an obligation"
            "`mommie optimize` filled every open choice in the file with the strongest mechanism, and an obligation is \
             still not proved. It never changes your lines or adds trust or a channel, so change the line that is \
             reported."
            "[Authentication]\nC -> R : Plain;  // without a channel\n* -> * : ?"
            "deployment.md, Mechanisms"
        entry
            "MOM3141"
            "unused auditors"
            "A PUBLISH names auditors, but no CITING ever shows them the statement. Every deployment must still create \
             and verify evidence for them, usually a signature. Unless they audit outside the program, write NOONE in \
             the PUBLISH and in the patterns that match it."
            "PUBLISH [ME, R, R] Commit(v, n, m);  // no CITING mentions Commit"
            "deployment.md, Optimisations"
    ]
