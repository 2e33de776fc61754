using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Mommie.Cli;

/// <summary>
/// The native executable has no JIT, so it leaves to <c>mommie-jit</c> whatever loads code or serializes by reflection
/// (docs/adr/0028-start-up.md). Write <c>Jit.IsPresent ? work : throw Jit.TakeOver()</c>, which also keeps the work out of that executable.
/// </summary>
internal static class Jit
{
    [FeatureGuard(typeof(RequiresDynamicCodeAttribute))]
    internal static bool IsPresent => RuntimeFeature.IsDynamicCodeSupported;

    /// <summary>Replaces this process, and so starts the command again. It must not have read its input or written anything yet.</summary>
    /// <returns>Only if that fails.</returns>
    internal static Exception TakeOver()
    {
        var path = Path.Combine(AppContext.BaseDirectory, "mommie-jit");
        _ = Execute(path, [path, .. Environment.GetCommandLineArgs()[1..], null]);
        return new Win32Exception($"{path} cannot be started: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    [DllImport("libc", EntryPoint = "execv", SetLastError = true, CharSet = CharSet.Ansi, BestFitMapping = false)]
    private static extern int Execute(string path, string?[] arguments);
}
