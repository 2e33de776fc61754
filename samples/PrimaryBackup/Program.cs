using Mommie.Runtime;
using PrimaryBackup;

// dotnet run --project samples/PrimaryBackup [-- --off-by-one] [-- --trace] [-- --record FILE [NODE...]]
var stride = args.Contains("--off-by-one") ? 2 : 1;
var record = Array.IndexOf(args, "--record") + 1;
using var file = record > 0 && record < args.Length ? File.CreateText(args[record]) : null;
using var trace = file is null
    ? null
    : Recording.Begin(file, [.. args[(record + 1)..].TakeWhile(a => !a.StartsWith('-'))]);
var assertions = Assertions.On(args.Contains("--trace") ? new JsonLinesTrace(Console.Error) : trace);
try
{
    var calls = Demo.Run(Console.Out, assertions, stride, trace);
    Console.WriteLine(
        $"{assertions.Checked} bodies validated against their body specs, no difference; {calls} calls of execute"
    );
    return 0;
}
catch (BodyAssertionException difference)
{
    Console.WriteLine(difference.Message);
    return 1;
}
