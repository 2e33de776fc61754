using System.Runtime.InteropServices;

namespace Mommie.Tooling.Health;

/// <summary>A kind of machine, and how to install each dependency on it. Linux gets the commands of Debian and Ubuntu.</summary>
/// <param name="System">The operating system.</param>
/// <param name="Processor">The architecture of the tool's process.</param>
/// <param name="IsRoot">Whether the user can install packages without sudo.</param>
internal sealed record Platform(OSPlatform System, Architecture Processor, bool IsRoot)
{
    /// <summary>Whether Z3 can run in process. Its managed wrapper is built for x64 only.</summary>
    internal bool CanLoadZ3 => Processor == Architecture.X64;

    /// <summary>How to install the z3 executable.</summary>
    internal string Z3 =>
        IsWindows ? Download("z3", "https://github.com/Z3Prover/z3/releases")
        : IsMac ? "brew install z3"
        : Apt("z3");

    /// <summary>How to install the cvc5 executable.</summary>
    internal string Cvc5 =>
        IsWindows ? Download("cvc5", "https://github.com/cvc5/cvc5/releases")
        : IsMac ? "brew install --cask cvc5/cvc5/cvc5"
        : Apt("cvc5");

    /// <summary>How to install Java.</summary>
    internal string Java =>
        IsWindows && Processor == Architecture.Arm64
            ? "install a build of Java for Arm64, and set JAVA_HOME to its directory"
        : IsWindows ? "winget install EclipseAdoptium.Temurin.25.JDK"
        : IsMac ? "brew install --cask temurin"
        : Apt("default-jre-headless");

    /// <summary>How to install TLC.</summary>
    internal string Tlc =>
        "download tla2tools.jar of release 1.7.4 (TLC 2.19) from https://github.com/tlaplus/tlaplus/releases to "
        + (IsWindows ? @"%USERPROFILE%\.mommie\tla2tools.jar" : "~/.mommie/tla2tools.jar")
        + ", or set MOMMIE_TLA2TOOLS to its path";

    private bool IsWindows => System == OSPlatform.Windows;

    private bool IsMac => System == OSPlatform.OSX;

    /// <summary>The machine that runs the tool.</summary>
    internal static Platform Current(Func<string, string?> variable) =>
        new(
            OperatingSystem.IsWindows() ? OSPlatform.Windows
                : OperatingSystem.IsMacOS() ? OSPlatform.OSX
                : OSPlatform.Linux,
            RuntimeInformation.ProcessArchitecture,
            variable("USER") == "root" || Environment.UserName == "root"
        );

    /// <summary>What to do if Z3's library did not load; null if nothing more can be done.</summary>
    /// <param name="hasProcess">Whether the z3 executable is there to fall back on.</param>
    internal string? Z3Library(bool hasProcess)
    {
        const string Variable = "set MOMMIE_LIBZ3 to the path of the library";
        if (!CanLoadZ3)
            return hasProcess ? null : Z3;
        // The tool's package has the library for these two, but not the C++ runtime that it imports on Windows.
        if (IsWindows)
            return $"add the Visual C++ Redistributable: winget install Microsoft.VCRedist.2015+.x64 (or {Variable})";
        if (IsMac)
            return hasProcess ? Variable : $"{Z3} (or {Variable})";
        return $"{Apt(hasProcess ? "libz3-4" : "libz3-4 z3")} (or {Variable})";
    }

    private static string Download(string program, string address) =>
        $"download {program} for Windows from {address}, and add the directory of {program}.exe to the PATH";

    private string Apt(string packages) => $"{(IsRoot ? "" : "sudo ")}apt-get install -y {packages}";
}
