namespace Mommie.Cli.Tests.Commands.Running;

/// <summary>One run of a small replicated log as several loggers write it, with their maps.</summary>
internal static class LoggerForms
{
    internal const string Program = """
        PROGRAM Copies
        ROLE Peer P;
        CONST Int batch;
        FAULTS { P RESTART; }
        TYPE Command;
        ENUM Mode { Quiet, Busy }
        DURATION tick;
        RECORD Entry { Int index; OPTION<Command> command; }
        RECORD Ship { Int first; SEQ<Entry> entries; }
        RECORD Stored { Int count; }
        RECORD Gap { }
        NODE Peer IN P {
          STABLE VAR SEQ<Entry> log <- SEQ{};
          VAR OPTION<Peer> source <- NIL;
          VAR Mode mode <- Quiet;
          INPUT propose(Command c);
          OUTPUT stored(Int count);
          FUNCTION Int length() = LEN(log);
          FUNCTION Int lastIndex() = log[LEN(log) - 1].index;
          FUNCTION Int indexAt(Int i) = log[i].index;
          FUNCTION Bool isAcknowledged() = KNOWN [_, ME, NOONE] Stored;
          TRANSITION Propose ON propose(c) @@{ log <- APPEND(log, Entry(LEN(log), SOME(c))); mode <- Busy; @@}
          TRANSITION Send
          FOR Int first IN 0 .. LEN(log)
          FOR Int size IN 1 .. MIN({ batch, LEN(log) - first })
          EVERY tick
          @@{ PUBLISH [ME, P MINUS { ME }, NOONE] Ship(first, SLICE(log, first, first + size)); @@}
          TRANSITION Store WHEN [p P == 1, ME, NOONE] Ship s
          @@{
            IF (s.first == LEN(log)) {
              log <- CONCAT(log, s.entries);
              source <- SOME(p);
              EMIT stored(LEN(log));
              PUBLISH [ME, p, NOONE] Stored(LEN(log));
            } ELSE { PUBLISH [ME, p, NOONE] Gap(); }
          @@}
        }
        MODEL two { P = { p1, p2 }; Command = { x }; batch = 100; }
        MODEL three { P = { p1, p2, p3 }; Command = { x }; batch = 1; }
        """;

    internal const string ZapMap = """
        # A map for zap.
        [log]
        WHERE = 'logger == "copies"'
        node = "self"

        [nodes]
        "10.0.0.1:4321" = "p1"
        "10.0.0.2:4321" = "p2"

        [types]
        Entry = 'Entry(Index - 1, GET(it, "Data", NIL))'
        Mode = 'MAP{"StateQuiet": Quiet, "StateBusy": Busy}[it]'

        [records]
        ship = "Ship(prev - 1, entries)"
        reply = '''IF GET(it, "reject", FALSE)
                   THEN Gap() ELSE Stored(match)'''
        ping = "NIL"

        [restart]
        WHERE = 'msg == "starting" && recovered'

        [called]
        WHERE = 'msg == "proposal"'
        call = "propose(data)"

        [[sent]]
        WHERE = 'msg == "send"'
        to = "peer"
        message = "rpc"

        [received]
        WHERE = 'msg == "step"'
        from = "peer"
        message = "rpc"

        [outputs]
        WHERE = 'msg == "synced"'
        call = "stored(last)"  # the number of entries

        [state]
        length = "status.last"
        mode = "status.state"
        source = 'IF status.lead == "" THEN NIL ELSE SOME(status.lead)'
        """;

    internal const string Zap = """
        Starting copies 1.4, with Config{Port: 4321}
        {"level":"info","ts":1.1,"logger":"http","msg":"send","bytes":512}
        {"level":"info","ts":1.2,"logger":"copies","msg":"starting","self":"10.0.0.1:4321","recovered":false}
        {"level":"info","ts":1.3,"logger":"copies","msg":"proposal","self":"10.0.0.1:4321","data":"é=1"}
        {"level":"info","ts":1.4,"logger":"copies","msg":"send","self":"10.0.0.1:4321","peer":"10.0.0.2:4321","rpc":{"type":"ping"}}
        {"level":"info","ts":1.5,"logger":"copies","msg":"send","self":"10.0.0.1:4321","peer":"10.0.0.2:4321","rpc":{"type":"ship","prev":1,"entries":[{"Index":1,"Data":"é=1"}]},"status":{"last":1,"state":"StateBusy","lead":""}}
        {"level":"info","ts":1.6,"logger":"copies","msg":"step","self":"10.0.0.2:4321","peer":"10.0.0.1:4321","rpc":{"type":"ship","prev":1,"entries":[{"Index":1,"Data":"é=1"}]}}
        {"level":"info","ts":1.7,"logger":"copies","msg":"synced","self":"10.0.0.2:4321","last":1,"status":{"last":1,"state":"StateQuiet","lead":"10.0.0.1:4321"}}
        {"level":"info","ts":1.8,"logger":"copies","msg":"send","self":"10.0.0.2:4321","peer":"10.0.0.1:4321","rpc":{"type":"reply","match":1}}
        {"level":"info","ts":1.9,"logger":"copies","msg":"starting","self":"10.0.0.2:4321","recovered":true,"status":{"last":1,"state":"StateQuiet","lead":""}}

        """;

    /// <summary>zap's console encoder, with the message in a column before the fields.</summary>
    internal const string ConsoleMap = """
        [log]
        node = "id"
        [nodes]
        1 = "p1"
        2 = "p2"
        [called]
        WHERE = 'prefix[3] == "new proposal"'
        call = "propose(data)"
        [sent]
        WHERE = 'prefix[3] == "broadcast" || prefix[3] == "resend"'
        to = "P MINUS { ME }"
        record = "Ship(first, SEQ{Entry(first, SOME(data))})"
        """;

    internal const string Console =
        "2027-01-02T10:00:00Z\tINFO\tmain.go:7\tlistening\n"
        + "2027-01-02T10:00:01Z\tINFO\tnode.go:9\tnew proposal\t{\"id\": 1, \"data\": 7}\n"
        + "2027-01-02T10:00:02Z\tINFO\tnode.go:12\tbroadcast\t{\"id\": 1, \"first\": 0, \"data\": 7}\n";

    /// <summary>tracing's JSON, with the node in a span, and serde's messages in strings.</summary>
    internal const string TracingMap = """
        [log]
        envelope = "fields"
        node = "span.id"
        [types]
        Entry = "Entry(it[0], it[1])"
        [records]
        Ship = "Ship(first, entries)"
        Stored = "Stored(it)"
        [called]
        WHERE = "command != NIL"
        call = "propose(command)"
        [sent]
        WHERE = 'message == "tx"'
        to = "to"
        message = "body"
        [received]
        WHERE = 'message == "rx"'
        from = "from"
        message = "body"
        [outputs]
        WHERE = 'target == "copies::disk"'
        call = "stored(len)"
        """;

    internal const string Tracing = """
        {"timestamp":"2027-01-02T10:00:00Z","level":"INFO","fields":{"message":"listening"},"target":"copies"}
        {"timestamp":"2027-01-02T10:00:01Z","level":"INFO","fields":{"message":"new","command":"a"},"target":"copies","span":{"id":"p1","name":"peer"}}
        {"timestamp":"2027-01-02T10:00:02Z","level":"INFO","fields":{"message":"tx","to":"p2","body":"{\"Ship\":{\"first\":0,\"entries\":[[0,\"a\"]]}}"},"target":"copies","span":{"id":"p1","name":"peer"}}
        {"timestamp":"2027-01-02T10:00:03Z","level":"INFO","fields":{"message":"rx","from":"p1","body":"{\"Ship\":{\"first\":0,\"entries\":[[0,\"a\"]]}}"},"target":"copies","span":{"id":"p2","name":"peer"}}
        {"timestamp":"2027-01-02T10:00:04Z","level":"INFO","fields":{"message":"synced","len":1},"target":"copies::disk","span":{"id":"p2","name":"peer"}}
        {"timestamp":"2027-01-02T10:00:05Z","level":"INFO","fields":{"message":"tx","to":"p1","body":"{\"Stored\":1}"},"target":"copies","span":{"id":"p2","name":"peer"}}

        """;

    /// <summary>Plain events in Docker's json-file, which has divided one of them.</summary>
    internal const string DockerMap = """
        [log]
        envelope = "log"
        [nodes]
        "copies-1" = "p1"
        "copies-2" = "p2"
        """;

    internal const string Docker = """
        {"log":"listening on :4321\n","stream":"stderr","time":"2027-01-02T10:00:00Z"}
        {"log":"{\"node\":\"copies-1\",\"called\":{\"name\":\"propose\",\"arguments\":[\"a\"]}}\n","stream":"stdout","time":"2027-01-02T10:00:01Z"}
        {"log":"{\"node\":\"copies-1\",\"sent\":{\"to\":[\"copies-2\"],PADDING\"record\":\"Sh","stream":"stdout","time":"2027-01-02T10:00:02Z"}
        {"log":"a warning\n","stream":"stderr","time":"2027-01-02T10:00:02Z"}
        {"log":"ip\",\"value\":{\"first\":0,\"entries\":[{\"index\":0,\"command\":\"a\"}]}}}\n","stream":"stdout","time":"2027-01-02T10:00:02Z"}
        {"log":"{\"node\":\"copies-2\",\"received\":{\"from\":\"copies-1\",\"record\":\"Ship\",\"value\":{\"first\":0,\"entries\":[{\"index\":0,\"command\":\"a\"}]}}}\n","stream":"stdout","time":"2027-01-02T10:00:03Z"}
        {"log":"{\"node\":\"copies-2\",\"state\":{\"source\":\"copies-1\",\"length\":1}}\n","stream":"stdout","time":"2027-01-02T10:00:04Z"}

        """;

    /// <summary><c>docker compose logs</c>, where only the prefix names the node.</summary>
    internal const string ComposeMap = """
        [log]
        node = "prefix[0]"
        [nodes]
        copies-1 = "p1"
        """;

    internal const string Compose = """
        copies-1  | listening on :4321
        copies-1  | {"called":{"name":"propose","arguments":["a"]}}
        copies-1  | {"state":{"length":1}}

        """;

    internal static IReadOnlyDictionary<string, (string Map, string Log)> All { get; } =
        new Dictionary<string, (string, string)>
        {
            ["zap"] = (ZapMap, Zap),
            ["console"] = (ConsoleMap, Console),
            ["tracing"] = (TracingMap, Tracing),
            ["docker"] = (DockerMap, Docker.Replace("PADDING", new string(' ', 16_384))),
            ["compose"] = (ComposeMap, Compose),
        };
}
