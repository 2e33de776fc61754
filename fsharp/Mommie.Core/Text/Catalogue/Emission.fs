/// Diagnostics of MOM5xxx: emitted TLA+ and C#.
module internal Mommie.Core.Text.EmissionEntries

open Mommie.Core.Text
open Mommie.Core.Text.CatalogueEntry

/// In the order of their codes.
let entries: CatalogueEntry list =
    [
        entry
            "MOM5001"
            "temporal property not emitted"
            "TLC expands temporal quantifiers before it knows who is faulty, so it cannot check this property or \
             decide the MODEL. Quantify over a role, its HONEST or CORRECT members, or a constant set."
            "PROPERTY Steady : FORALL n IN { COUNT(HONEST(R)) } : EVENTUALLY ALWAYS COUNT({ r | r IN HONEST(R), r.up }) == n"
            "tla.md, Differences from the embedded checker"
        entry
            "MOM5002"
            "nondeterministic READS in an expression"
            "An EXTERN READS of non-opaque type has several possible results, but a TLA+ expression has one value. \
             Define the EXTERN in the MODEL."
            "EXTERN READS Int size();\n... WHERE size() < 2"
            "language.md, Declarations"
        entry
            "MOM5003"
            "unknown MODEL"
            "The program declares no MODEL with this name."
            "mommie tlc Program.mommie --model large"
            "language.md, Declarations"
        entry
            "MOM5101"
            "not available in node code"
            "Running nodes cannot evaluate `PUBLISHED`, `HONEST`, `CORRECT`, other nodes' variables, temporal \
             operators or MODEL values. Keep these in `INVARIANT`, `PROPERTY` and `MODEL`, or use `KNOWN`."
            "ASSERT PUBLISHED [c, _, _] Request;"
            "assertions.md"
        entry
            "MOM5102"
            "invalid C# namespace"
            "Use dot-separated identifiers made of letters, digits and underscores. None may start with a digit or be \
             a C# keyword."
            "mommie emit-asserts PrimaryBackup.mommie -o Generated --namespace my-company"
            "assertions.md"
        entry
            "MOM5103"
            "unknown transition"
            "`--by-hand` takes transitions qualified by role type, such as `Replica.Execute`."
            "mommie generate Pbft.mommie --by-hand Execute -o Generated"
            "commands.md, generate"
        entry
            "MOM5104"
            "transition loops forever"
            "The transition waits for nothing, and each firing re-enables it by advancing a counter, which would \
             starve the node. Add EVERY, WHEN, ON, or a WHERE that bounds the counter or FOR variable."
            "TRANSITION Next FOR Int v IN { view } @@{ view <- v + 1; @@}"
            "commands.md, generate"
        entry
            "MOM5105"
            "possible evaluation error after an EXTERN call"
            "An undefined expression (missing key, VALUE(NIL), division by zero) normally rolls the firing back. An \
             EXTERN's effects cannot be undone, so the node must stop instead. Evaluate or guard the expression \
             before the call."
            "@@{ Result res <- execute(req); total <- total / req.share; @@}   // Int part <- total / req.share; before the call"
            "commands.md, generate"
        entry
            "MOM5106"
            "transition body not implemented"
            "C# silently skips unimplemented partial methods, so the Mommie.Runtime analyzer reports them. Add the \
             body shown, even if empty, to the named class. NODEs you do not implement and transitions whose `Check` \
             you call are exempt. To build without a body, set MommieUnwrittenBodies to warning or none."
            "<MommieUnwrittenBodies>warning</MommieUnwrittenBodies>"
            "assertions.md, Writing a body"
        entry
            "MOM5107"
            "state machine is not deterministic"
            "Code that `Apply` reaches reads a clock, a random number, a hash code or the machine, does I/O, uses the \
             order of a hash collection, or compares records that hold immutable collections. Replicas would diverge. \
             Put the value into the command, sort by a key without ties, or compare an id. Suppress a harmless line \
             with a pragma."
            "#pragma warning disable MOM5107"
            "replication.md, The state machine"
        entry
            "MOM5108"
            "generated tests miss a branch"
            "`emit-asserts --tests` samples runs of the MODELs, the SCENARIOs and instances of other sizes. None of \
             them took this branch or fired this transition, so no test covers it. It may be dead code. If it is only \
             rare, write a SCENARIO that takes it."
            "SCENARIO stale IN three { ...; r2.Extend WHERE a.prev == 1; }"
            "assertions.md, Generated tests"
        entry
            "MOM5109"
            "stored value needs a round-trip check"
            "The type is not plain data, so it may not survive serialization unchanged. Replicas therefore write each \
             such value, read it back and compare it before they answer its command. That is safe, but slower. This \
             stays a warning under warnings-as-errors; set MommieVerifiedValues to error or none."
            "<MommieVerifiedValues>none</MommieVerifiedValues>"
            "replication.md, Types"
        entry
            "MOM5110"
            "constant may differ between processes"
            "This static object is stored and sent by name, but its initialiser reads the environment, a clock or a \
             random number. A replica would see its own object in place of the caller's. Mark it \
             `[StoredByName(false)]` to send its contents, or `[StoredByName]` if they are the same everywhere."
            "public static readonly Owner Self = new(Environment.MachineName);"
            "replication.md, Static objects"
        entry
            "MOM5111"
            "stored member is not plain data"
            "A hidden field, an ignored member, an interface or an unlisted subclass may mean something else after a \
             restart, or in the next build. A replica refuses to start with one. If a service has already stored such \
             values, leave the type as it is, and exempt it with `[assembly: PlainData(typeof(T))]`."
            "private int? hash;"
            "stored-types.md, Plain data"
        entry
            "MOM5112"
            "change to a copy is lost"
            "A `PagedDictionary` holds encoded values, so each read gives a new object. A change to that object is \
             acknowledged, but not stored. Read the value into a variable, change it, and assign it to the \
             dictionary."
            "accounts[key].Balance += 100;"
            "replication.md, The state machine"
        entry
            "MOM5120"
            "project targets an older .NET"
            "Generated C# and the libraries that it runs on need .NET 11. Set the project's TargetFramework to net11.0."
            "<TargetFramework>net8.0</TargetFramework>"
            "installing.md, Packages"
        entry
            "MOM5201"
            "tla2tools.jar not found"
            "The tool tries --tla2tools, MOMMIE_TLA2TOOLS and ~/.mommie/tla2tools.jar. The TLA+ project publishes the \
             jar at <https://github.com/tlaplus/tlaplus/releases>. Take release 1.7.4, which contains TLC 2.19."
            "mommie tlc Program.mommie"
            "commands.md, tlc"
        entry
            "MOM5202"
            "Java not found"
            "TLC needs Java 11 or later, in JAVA_HOME or on the PATH. `mommie doctor` shows how to install it on \
             your system."
            "mommie tlc Program.mommie"
            "commands.md, tlc"
        entry
            "MOM5203"
            "TLC ended without a verdict"
            "TLC failed without finding a violation, perhaps from insufficient memory, an unknown option or an \
             oversized set. Its messages are included."
            "mommie tlc Program.mommie -- -maxSetSize 10"
            "commands.md, tlc"
        entry
            "MOM5204"
            "cannot translate TLC's counterexample"
            "TLC found a violation, but its run could not be parsed or replayed. The verdict stands, without a trace. \
             This indicates a bug: the emitted TLA+ and the reference semantics disagree."
            "mommie tlc Program.mommie"
            "commands.md, tlc"
        entry
            "MOM5205"
            "inconclusive liveness counterexample from TLC"
            "TLC's run is unfair under the full definition, is impossible, or may break a CITING or RETIRE guarantee, \
             so the property is undecided. TLC 2.20 reports such runs for ALWAYS EVENTUALLY over HONEST principals, \
             by ending them early. The embedded checker decides those."
            "mommie verify Program.mommie"
            "tla.md, Differences from the embedded checker"
        entry
            "MOM5206"
            "distributed mode is broken in this tla2tools.jar"
            "In TLC development builds since February 2026, workers cannot call the server's fingerprint set: they \
             throw NotSerializableException and the server hangs. Nothing was started. Use TLC 2.19 (release 1.7.4) \
             or a 2025 build of 2.20."
            "mommie tlc Program.mommie --distributed 4"
            "commands.md, tlc"
        entry
            "MOM5207"
            "no checkpoint to recover"
            "--recover needs a checkpoint from the same program, MODEL, TLC options and tla2tools.jar. Checkpoints \
             written after a violation or error are rejected, because the resumed search would miss it."
            "mommie tlc Program.mommie --model large --recover kept"
            "commands.md, tlc"
        entry
            "MOM5208"
            "cannot export for TLC"
            "An export records TLC's expected result. There is none if the MODEL is undecided, has no invariants, or \
             stops early on an evaluation error or failed ASSERT. Temporal properties are omitted with a warning."
            "mommie tlc Program.mommie --export ci"
            "commands.md, tlc"
        entry
            "MOM5209"
            "distributed TLC is open to the network"
            "TLC's server and workers use Java RMI without authentication, and with `--host` they listen on all \
             interfaces. Whoever reaches their ports can read the specification and falsify the result, so use them \
             behind a firewall. Without `--host` they listen only on loopback, and `--workers` opens no port."
            "mommie tlc Program.mommie --distributed 2 --host big.example"
            "commands.md, tlc"
    ]
