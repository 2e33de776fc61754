/// Diagnostics of MOM6xxx: what generated and hand-written code does when it runs.
module internal Mommie.Core.Text.RuntimeEntries

open Mommie.Core.Text
open Mommie.Core.Text.CatalogueEntry

/// In the order of their codes.
let entries: CatalogueEntry list =
    [
        entry
            "MOM6001"
            "not supported by the runtime"
            "Nodes cannot run the deployment as proved, so no keys are generated. It uses a custom mechanism without \
             a CLASS, an unavailable digest hash, or a stage expression beyond numbers, principals and sequence or \
             map lookups."
            "MECHANISM MINE(hash) { ... } and a line `C -> R : MINE(SHA-256)`"
            "commands.md, keys"
        entry
            "MOM6002"
            "unbound constant"
            "Proofs cover every value of an unbound constant, but nodes need one. Set it in [Constants]."
            "CONST Int f; and a deployment without [Constants]"
            "deployment.md, Constants and principals"
        entry
            "MOM6003"
            "no cluster satisfies the ASSUMEs"
            "Unnamed principals are added until every ASSUME holds, but this bounded search found no suitable role \
             sizes. Check the constants and --members. A cluster has at most 65,534 principals."
            "mommie keys PrimaryBackup.mommie --deployment lan.deploy --members R=3 -o keys"
            "commands.md, keys"
        entry
            "MOM6004"
            "missing timeout"
            "A transition waits for a DURATION that neither [Timeouts] nor --timeout sets."
            "UNLESS ... WITHIN orderTimeout and a deployment without [Timeouts]"
            "deployment.md, Timeouts"
        entry
            "MOM6005"
            "deployment is not proved"
            "The deployment is refuted or undecided; `mommie verify` shows why. --allow-unproved generates keys \
             anyway and records the verdict in the plan."
            "mommie keys PrimaryBackupByzantine.mommie --deployment refuted/plain.deploy -o keys"
            "commands.md, keys"
        entry
            "MOM6006"
            "node failed to start or stopped"
            "An initial value is undefined, an ASSERT failed, the application threw, or the process exited without \
             --kill. The other nodes continue, but the run fails."
            "EXTERN Result execute(Request m); and an application that throws"
            "commands.md, run"
        entry
            "MOM6007"
            "replicas diverged"
            "Replicas' application states differ with nothing left in flight. Either the application is \
             nondeterministic (clocks, random numbers, hash table order) or the program orders requests incorrectly. \
             Without --application, a replica that only lags is reported as MOM6008 instead."
            "mommie run Pbft.mommie --deployment mixed.deploy --application Bank.dll"
            "commands.md, run"
        entry
            "MOM6008"
            "call or service operation did not complete"
            "From `reconfigure`, `upgrade` or `backup`: a host refused or did not answer, or the handover was \
             abandoned. Fix the cause in the message, check `status --service`, and repeat the command. From `run` \
             or `optimize`: an expected OUTPUT never arrived. If nothing was in flight, the request is lost. If \
             nodes were still busy, the result is undecided. So it is if a replica lags at the end of a run: PBFT \
             allows that after a timeout, but the program may also have lost a statement."
            "mommie run PrimaryBackup.mommie --deployment lan.deploy --kill r1@1s"
            "commands.md, run"
        entry
            "MOM6009"
            "invalid workload"
            "Generated load needs exactly one role with both an INPUT and an OUTPUT. Otherwise, supply --calls or \
             PROGRAM.calls beside the program. Each line is a call (`p1 lead 0`) or an awaited OUTPUT (`expect l1 \
             chosen x`)."
            "p1 leed 0"
            "commands.md, run"
        entry
            "MOM6010"
            "application does not match the program"
            "The assembly must contain `mommie generate` output from the same source, and one class with a \
             parameterless constructor that implements the EXTERNs."
            "mommie run Pbft.mommie --deployment mixed.deploy --application Old.dll"
            "commands.md, run"
        entry
            "MOM6020"
            "INVARIANT skipped in simulation"
            "This INVARIANT cannot be compiled to C#. The others are still checked after every step, but the result is \
             undecided unless --check names only those."
            "INVARIANT Small : FORALL s IN SUBSETS(HONEST(R)) : COUNT(s) < 9"
            "simulation.md, When the result is undecided"
        entry
            "MOM6021"
            "violation in a simulated run"
            "An INVARIANT is false or undefined, an ASSERT failed, or a transition evaluated an undefined expression. The \
             seed reproduces the run; --trace writes a shrunk version for `mommie replay`."
            "mommie simulate PaxosSmallQuorum.mommie --deployment hmac.deploy"
            "simulation.md"
        entry
            "MOM6022"
            "obligation broken in a simulated run"
            "Honest nodes accepted a forged statement or never accepted a genuine one. The report shows the \
             obligation and the attack. `mommie verify` checks that obligation for all runs."
            "mommie simulate PrimaryBackupByzantine.mommie --deployment refuted/plain.deploy --allow-unproved"
            "simulation.md, What an attacker can do"
        entry
            "MOM6023"
            "runtime guarantee violated in a simulated run"
            "A node recovered the wrong state from its write-ahead log, rejected an intact log, or exposed unflushed \
             results to its application, which violates DURABLE. Or it refused a correct sender whose quota was not \
             full, or blocked calls for a faulty peer, which violates QUOTA. Either is a runtime bug."
            "mommie simulate Pbft.mommie --deployment mixed.deploy --log-mode group"
            "simulation.md"
        entry
            "MOM6024"
            "firing rolled back"
            "A transition body hit a missing key, VALUE(NIL), an overflow or a wire format limit. The node rolls \
             back, keeps serving, and retries when something the transition reads changes. Guard the expression with \
             WHERE or IF, unless only Byzantine statements cause this."
            "PUBLISH [ME, c, NOONE] Answer(last[c]); // c is not in DOMAIN(last)"
            "hosting.md"
        entry
            "MOM6025"
            "unanswered calls in a fault-free simulation"
            "Every statement was delivered and no timer is armed, but a call produced no OUTPUT. Often an instance \
             has already fired, or two calls publish equal statements. Write EVERY for AFTER, or add a counter to \
             the statement, or to the trigger with FOR."
            "TRANSITION Flush WHERE batch != {} AFTER linger @@{ batch <- {}; @@}"
            "simulation.md, Warnings"
        entry
            "MOM6026"
            "too many candidate quorums for a guard"
            "A part of the guard does not prune the search for a quorum, and this cluster has more than 10,000 of them. \
             A node tries that many and skips the rest, so the transition may be enabled and never fire. `keys` \
             refuses such a cluster unless you pass --allow-unproved. Move \
             conditions on single statements into the pattern's WHERE, or use a guard that prunes."
            "WHEN [q R == 67, ME, NOONE] Vote v {{ n == *ns; }} WHERE isPrime(SUM(ns))"
            "matching.md, Quorums"
        entry
            "MOM6027"
            "candidates skipped in a simulated run"
            "A node gave up the search for a quorum, or dropped a waiting join for lack of quota. The transition may be \
             enabled and never fire, although the model checker fires it. So the result is undecided. A real \
             node logs this as event 41."
            "WHEN [q R == 67, ME, NOONE] Vote v {{ n == *ns; }} WHERE isPrime(SUM(ns))"
            "matching.md, Quorums"
        entry
            "MOM6028"
            "no simulated run was judged for delivery"
            "One run in three goes on without faults until every statement has arrived or nothing moves. No run got that far, \
             so a deployment that never delivers a statement would have passed. The result is undecided."
            "mommie simulate Election.mommie --deployment macs.deploy --steps 10"
            "simulation.md, When the result is undecided"
        entry
            "MOM6040"
            "backup is not final"
            "The service kept accepting writes after the backup. A restored service lacks them, and repeats their \
             fencing tokens. To move a running service, use `mommie backup --final`. If it is lost for good, pass \
             `--old-service-lost`. A backup `--from` one replica also lacks writes that only other replicas logged."
            "mommie keys RaftService2.mommie --deployment raft2.deploy --restore monday.backup -o keys"
            "commands.md, keys"
        entry
            "MOM6041"
            "node down, not ready or degraded"
            "`mommie status` reports an error for a node that is not running, does not respond, has a stalled disk or \
             lacks a majority, and a warning for a missing peer, a nearly full quota or a revision that needs a restart."
            "mommie status keys"
            "monitoring.md, Status"
        entry
            "MOM6042"
            "change needs a new epoch"
            "`keys --update` changes timeouts, batch sizes and delays, addresses and limits. Tokens and write-ahead \
             logs depend on the rest of a plan, so other changes need a new epoch: use `mommie reconfigure`, or new keys."
            "mommie keys RaftService2.mommie --deployment raft2.deploy --members R=5 --update -o keys"
            "operating.md, Changing a cluster"
        entry
            "MOM6043"
            "keys do not suit a hosted service"
            "A service on Mommie.Replication needs a client for each replica, so `keys` refuses fewer. With `--hosted \
             false` it only warns, also because the clients' directories keep keys with which a caller can act as a \
             host. Neither matters for `mommie node`."
            "mommie keys RaftService2.mommie --deployment raft2.deploy --members C=2 -o keys"
            "replication.md, Keys and hosting"
        entry
            "MOM6044"
            "upgrade would break commands or state"
            "The replicas inspected their command type and state, and found something that the new application \
             version would refuse or change. The service is unchanged. Apply each fix in the message, install that \
             build on every replica, and repeat the command. `--force` accepts the consequences, and cannot be undone."
            "mommie upgrade --keys keys --to 2"
            "upgrading.md, What upgrade checks"
        entry
            "MOM6045"
            "service or backup is not migrated"
            "Hosts serve only service formats 5 and 6 on the current programs, so older data needs `mommie migrate`. \
             That refuses if a replica is running, too few directories can be read, they contradict each other, or \
             the application cannot reproduce or convert them. The old data is then unchanged."
            "mommie migrate keys -- dotnet Shop.dll"
            "upgrading.md, Migrate an older service"
        entry
            "MOM6140"
            "undefined trigger in a simulated run"
            "A WHERE or a pattern hit a missing key, VALUE(NIL) or an overflow, so the node took the transition as not enabled. \
             The result is undecided, since a node may evaluate a part of a trigger earlier than `verify` does."
            "WHEN [c C == 1, ME, NOONE] Ask a WHERE cells[a.key] > 0 // a.key is not in DOMAIN(cells)"
            "simulation.md, When the result is undecided"
    ]
