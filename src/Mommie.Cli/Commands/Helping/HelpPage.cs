namespace Mommie.Cli.Commands;

/// <summary>What a long help page adds to the standard one.</summary>
/// <param name="Example">A typical command line, without <c>mommie</c>.</param>
/// <param name="Groups">The headings of its options. An option in no group is listed last.</param>
internal sealed record HelpPage(string Example, params HelpPage.Group[] Groups)
{
    private const string Lan = "Counter.mommie --deployment lan.deploy";

    /// <summary>The page of a command; null if its options are few enough for one list.</summary>
    internal static HelpPage? Of(string command) => Checking(command) ?? Deploying(command) ?? Running(command);

    private static HelpPage? Checking(string command) =>
        command switch
        {
            "verify" => new(
                "verify Counter.mommie --model small --html reports",
                new("What to check", "--model --set --deployment --no-models --lemmas --strict --prove --time-limit"),
                new("Search", "--continue --simulate --seed --depth --depth-first --max-depth --no-reduce"),
                new("Cross-checking the reductions", "--cross-check --cross-check-states"),
                new("Resources", "--workers --memory --max-states --checkpoint --resume --solver"),
                new("Several machines", "--shard --results --merge"),
                new("Reports and files", "--verbose --all --no-advice --trace --html --proofs --list-imports"),
                new("Writing a plan", "--plan --members --timeout --addresses --allow-unproved")
            ),
            "prove" => new(
                "prove Counter.mommie --invariant Survives --explain",
                new("What to prove", "--invariant --assume --lemma --step --no-infer"),
                new("Solver", "--solver --time-limit --workers --seed --no-cache"),
                new("Reports and files", "--explain --verbose --proofs --html")
            ),
            "mutate" => new(
                "mutate Counter.mommie --only Replica --prove",
                new("What to try", "--model --only --prove"),
                new("Resources", "--max-states --time-limit --proof-time --workers"),
                new("Several machines", "--shard --results --merge"),
                new("Reports", "--all --write")
            ),
            "gate" => new(
                "gate protocols --update --hashes",
                new("What to check", "--long --strict --solver"),
                new("Reports", "--verbose"),
                new("Recording", "--update --accept --hashes --emit"),
                new("Several machines", "--shard --results --merge")
            ),
            "tlc" => new(
                "tlc Counter.mommie --model small --workers 4",
                new("Search", "--model --workers --continue --simulate --depth --seed"),
                new("Distributed mode", "--distributed --host --port"),
                new("Checkpoints", "--checkpoint --states --recover"),
                new("Reports and files", "--verbose --tla2tools --trace --export")
            ),
            "simulate" => new(
                $"simulate {Lan} --steps 2000",
                Deployment(),
                new("Runs", "--seed --steps --runs --calls --no-faults --log-mode"),
                new("Checks and results", "--check --no-invariants --verbose --trace")
            ),
            _ => null,
        };

    private static HelpPage? Deploying(string command) =>
        command switch
        {
            "keys" => new(
                $"keys {Lan} -o keys",
                new("Key directory", "--output --update --limit"),
                Deployment(),
                new("Replicated services", "--hosted --encrypt --restore --old-service-lost")
            ),
            "emit-deploy" => new(
                $"emit-deploy {Lan} --target systemd -o units",
                new("What to generate", "--target --output --name --keys"),
                Deployment(),
                new("On the target hosts", "--image --tool --application --mechanisms-at --storage --monitor-port"),
                new("Replicated services", "--service-host --http-port")
            ),
            "optimize" => new(
                $"optimize {Lan} -o fast.deploy",
                new("Optimization", "--output --for --measure --seconds"),
                Deployment(),
                new("Load", "--clients --call --calls --application")
            ),
            _ => null,
        };

    private static HelpPage? Running(string command) =>
        command switch
        {
            "run" => new(
                $"run {Lan} --seconds 10 --kill r1@5s",
                Deployment(),
                new("Load", "--clients --requests --seconds --call --calls --shell"),
                new("Faults", "--kill --restart --stop --partition --netns --delay --loss"),
                new("Nodes", "--application --log-mode --limit --room"),
                new("Checks and reports", "--compare --log --html --trace")
            ),
            "replay" => new(
                "replay Counter.mommie run.ndjson --html run.html",
                new("Logs", "--model --map --translated --parts"),
                new("Checks and reports", "--invariants --no-invariants --allow --max-states --budget --html")
            ),
            "drive" => new(
                "drive Counter.mommie --model small -- python3 node.py",
                new("Nodes", "--model --setting --map --fifo --step-timeout"),
                new("Runs", "--seed --runs --moves --time-limit --without --shrink-runs --schedule"),
                new("Checks and reports", "--allow --max-states --output --html")
            ),
            "node" => new(
                "node Counter.mommie --keys keys --self c1 --shell",
                new("What to run", "--keys --self --application --mechanisms --volatile --allow-unproved"),
                new("Network", "--address --listen"),
                new("Calls", "--shell --socket"),
                new("Monitoring", "--monitor --ready --trace")
            ),
            "migrate" => new(
                "migrate keys -- dotnet Shop.dll",
                new("Conversion", "--repair --force --accept-replay --never-started"),
                new("Deployment", "--deployment --encrypt --timeout --mechanisms --solver")
            ),
            "reconfigure" => new(
                "reconfigure --keys keys --add r4/card.json --remove r1",
                new("Service", "--keys --cancel"),
                new("Members and keys", "--add --replace --remove --add-operator --absent --rotate-keys"),
                new("Deployment", "--protocol --deployment --encrypt --timeout --limit --mechanisms --solver")
            ),
            _ => null,
        };

    private static Group Deployment() =>
        new("Deployment", "--deployment --members --timeout --addresses --allow-unproved --mechanisms --solver");

    /// <summary>Options under one heading.</summary>
    /// <param name="Heading">What they are about.</param>
    /// <param name="Options">Their names, separated by spaces. Those that the command lacks are skipped.</param>
    internal sealed record Group(string Heading, string Options);
}
