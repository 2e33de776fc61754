using System.Diagnostics;
using Xunit;

namespace KeyValueStore.Tests;

/// <summary>The tool and the store as processes, in the build that the tests came with.</summary>
internal static class Tool
{
    /// <summary>Also runs a replica; see <see cref="EntryPoint"/>.</summary>
    public const string TestAssembly = "Mommie.Replication.Tests.dll";

    public static string PathOf(string assembly) =>
        assembly == "mommie.dll" ? ToolAssembly.Location : Path.Combine(AppContext.BaseDirectory, assembly);

    public static Process Start(string assembly, params string[] arguments) =>
        Launch("dotnet", [PathOf(assembly), .. arguments]);

    /// <summary>Starts it with the environment variable TOKEN, or without.</summary>
    public static Process StartWithToken(string? token, string assembly, params string[] arguments) =>
        Launch("dotnet", [PathOf(assembly), .. arguments], token: token);

    /// <summary>Runs <c>mommie</c>, which must succeed, and returns its output.</summary>
    public static Task<string> MommieAsync(params string[] arguments) =>
        RunAsync("dotnet", [PathOf("mommie.dll"), .. arguments]);

    /// <summary>Runs <c>mommie</c>, which must exit with code 2, and returns its output.</summary>
    public static Task<string> RefusalAsync(params string[] arguments) =>
        RunAsync(2, "dotnet", [PathOf("mommie.dll"), .. arguments]);

    /// <summary>Runs a command, which must succeed, and returns its output.</summary>
    public static Task<string> RunAsync(string command, params string[] arguments) => RunAsync(0, command, arguments);

    public static async Task<string> RunAsync(int exitCode, string command, string[] arguments)
    {
        using var process = Launch(command, arguments);
        var output = await process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        await process.WaitForExitAsync(TestContext.Current.CancellationToken);
        Assert.True(process.ExitCode == exitCode, output);
        return output;
    }

    /// <summary>Runs <c>mommie</c>, and returns its exit code and both of its streams.</summary>
    public static async Task<(int Code, string Output, string Errors)> OutcomeAsync(params string[] arguments)
    {
        var cancel = TestContext.Current.CancellationToken;
        using var process = Launch("dotnet", [PathOf("mommie.dll"), .. arguments], capturesErrors: true);
        var errors = process.StandardError.ReadToEndAsync(cancel);
        var output = await process.StandardOutput.ReadToEndAsync(cancel);
        await process.WaitForExitAsync(cancel);
        return (process.ExitCode, output, await errors);
    }

    private static Process Launch(
        string command,
        string[] arguments,
        bool capturesErrors = false,
        string? token = null
    ) =>
        Process.Start(
            new ProcessStartInfo(command, arguments)
            {
                RedirectStandardOutput = true,
                RedirectStandardError = capturesErrors,
                WorkingDirectory = Repository.Root,
                Environment = { ["TOKEN"] = token },
            }
        )!;
}
