using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using Mommie.Api;

namespace Mommie.Tooling.Health;

/// <summary>Looks for what the tool uses.</summary>
internal static partial class Probe
{
    /// <summary>Everything, needed or not.</summary>
    internal static HealthReport Run(Func<string, string?> variable)
    {
        var tlc = TlcRunner.Needs();
        var java = tlc.Java == "" ? null : Said(tlc.Java, "-version");
        return Report(
            Platform.Current(variable),
            new(Solvers.InProcess(), Said("z3", "--version"), Said("cvc5", "--version"), java, tlc)
        );
    }

    /// <summary>The report for a machine of this kind, on which this was found.</summary>
    internal static HealthReport Report(Platform platform, Installed found) =>
        new([
            new(".NET runtime", true, true, $"{Environment.Version} ({RuntimeInformation.RuntimeIdentifier})", null),
            Library(found.Library, found.Z3 is not null, platform),
            Optional("z3", found.Z3, "runs proofs if libz3 cannot be loaded, or with --solver z3", platform.Z3),
            Optional("cvc5", found.Cvc5, "second opinion on proofs (--solver cvc5, prove, gate)", platform.Cvc5),
            Java(found.Tlc, found.Java, platform.Java),
            Jar(found.Tlc, platform.Tlc),
        ]);

    private static HealthItem Library(SolverInfo library, bool hasProcess, Platform platform)
    {
        if (library.Found)
            return new("libz3", true, true, $"{library.Version}, {library.Path}", null);
        var reason = platform.CanLoadZ3
            ? library.Missing
            : $"Z3 runs in process only on x64, so {platform.Processor} needs the z3 executable";
        var detail = hasProcess ? $"{reason}; proofs fall back to a z3 process, which is slower" : reason;
        return new("libz3", false, !hasProcess, detail, platform.Z3Library(hasProcess));
    }

    private static HealthItem Optional(string name, string? found, string use, string mend) =>
        new(name, found is not null, false, found ?? use, found is null ? mend : null);

    private static HealthItem Java(TlcNeeds tlc, string? version, string install)
    {
        const string use = "runs TLC (mommie tlc); version 11 or later";
        // Java 8 calls itself 1.8.
        return version is null ? Optional("java", null, use, install)
            : int.TryParse(version.Split('.')[0], out var major) && major < 11
                ? Optional("java", null, $"{use}, but {tlc.Java} is {version}", install)
            : Optional("java", $"{version}, {tlc.Java}", use, install);
    }

    private static HealthItem Jar(TlcNeeds tlc, string mend)
    {
        const string name = "tla2tools.jar";
        const string use = "TLC itself (mommie tlc); version 2.19 or later";
        return tlc switch
        {
            { Jar: "" } => Optional(name, null, use, mend),
            { Version: "" } => Optional(name, $"{tlc.Jar}, version unknown; TLC works from 2.19 on", use, mend),
            { Works: false } => Optional(name, null, $"{use}, but {tlc.Jar} has {tlc.Version}", mend),
            _ => Optional(name, $"TLC {tlc.Version}, {tlc.Jar}; works from 2.19 on", use, mend),
        };
    }

    // The first version number that the program prints; null where it is not there.
    private static string? Said(string program, string argument)
    {
        try
        {
            var said = Process.RunAndCaptureText(program, [argument], TimeSpan.FromSeconds(10));
            return said.ExitStatus.ExitCode != 0 ? null
                : Number().Match(said.StandardOutput + said.StandardError) is { Success: true } version ? version.Value
                : "found";
        }
        catch (Exception e) when (e is Win32Exception or TimeoutException)
        {
            return null;
        }
    }

    [GeneratedRegex(@"\d+(\.\d+)+")]
    private static partial Regex Number();

    /// <summary>What a machine has. Each string is the version of an executable, or null if that is missing.</summary>
    internal sealed record Installed(SolverInfo Library, string? Z3, string? Cvc5, string? Java, TlcNeeds Tlc);
}
