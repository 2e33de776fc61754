using System.Globalization;
using System.Runtime;
using Mommie.Benchmarks;
using Mommie.Benchmarks.Loopback;

if (args is [Member.Word, ..])
{
    await Member.ServeAsync(args[1..]);
    return;
}

if (args is ["values", ..])
{
    ValueCosts.Print(size: args.Length > 1 ? int.Parse(args[1], CultureInfo.InvariantCulture) : 512);
    return;
}

if (args is ["codec", ..])
{
    await CodecCosts.PrintAsync(
        slices: args.Length > 1 ? int.Parse(args[1], CultureInfo.InvariantCulture) : 9,
        args.Contains("plain")
    );
    return;
}

if (args is ["mechanisms", ..])
{
    TokenCosts.Print(count: args.Length > 1 ? int.Parse(args[1], CultureInfo.InvariantCulture) : 10_000);
    return;
}

if (args is ["loopback", ..])
{
    var each = args.Length > 1 ? int.Parse(args[1], CultureInfo.InvariantCulture) : 20;
    if (!args.Contains("log"))
        Comparison.Print(each, hasLog: false);
    if (!args.Contains("none"))
        Comparison.Print(each, hasLog: true);
    return;
}

// PBFT's normal case, generated and written by hand, in slices that take turns. Arguments: how many slices each has; `tokens` or
// `none` for one of the two runs alone. `loopback`, and how many slices: in processes of their own; then `log` or `none` for
// one of its two runs alone.
var slices = args.Length > 0 ? int.Parse(args[0], CultureInfo.InvariantCulture) : 20;
var deployment = new Deployment();
Console.WriteLine($"4 replicas, 64 clients, one process; medians of {slices} slices");
var tokens = args.Contains("none") ? default : Measure(true);
var none = args.Contains("tokens") ? default : Measure(false);
if (args.Length < 2)
{
    Console.WriteLine(
        $"share of tokens: generated {1 - (none.Generated / tokens.Generated):P0}, direct {1 - (none.Direct / tokens.Direct):P0}"
    );
}

(double Generated, double Direct) Measure(bool hasTokens)
{
    var generated = new Pbft(deployment, isGenerated: true, hasTokens);
    var direct = new Pbft(deployment, isGenerated: false, hasTokens);

    // The JIT's time would be charged to both systems, and so bring their ratio closer to 1.
    for (var (i, compiled) = (0, 0L); i < 4 || (i < 100 && JitInfo.GetCompiledMethodCount() > compiled + 2); i++)
    {
        compiled = JitInfo.GetCompiledMethodCount();
        generated.Slice();
        direct.Slice();
    }

    var (ofGenerated, ofDirect) = (new List<double>(), new List<double>());
    for (var i = 0; i < slices; i++)
    {
        ofGenerated.Add(generated.Slice());
        ofDirect.Add(direct.Slice());
    }

    var (a, b) = (Statistics.Median(ofGenerated), Statistics.Median(ofDirect));
    var ratio = Statistics.Median(ofGenerated.Zip(ofDirect, (g, d) => d / g));
    Console.WriteLine(hasTokens ? "with tokens" : "without tokens");
    Print("generated", a, generated);
    Print("direct", b, direct);
    Console.WriteLine($"  generated / direct, requests by processor time: {ratio:0.00}");
    return (a, b);
}

static void Print(string name, double time, Pbft system) =>
    Console.WriteLine(
        $"  {name, -10}{time, 8:0} µs a request, {1e6 / time, 8:0} requests a second of processor time, "
            + $"{system.SignatureChecks:0.0} signatures checked a request, {system.Finish()} answered in all"
    );
