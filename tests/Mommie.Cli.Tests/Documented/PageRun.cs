using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text;
using Xunit;

namespace Mommie.Cli.Tests.Documented;

/// <summary>Does what a page asks for, in a directory of its own that looks like a clone.</summary>
internal sealed class PageRun : IDisposable
{
    private static readonly string[] OfTheClone = ["specs", "samples", "tests"];

    // What several pages show is run once. Only what reads the clone alone, and writes nothing, is kept.
    private static readonly ConcurrentDictionary<string, Lazy<(int Code, string Output)>> Known = new();

    private readonly Scratch place = new();

    internal PageRun()
    {
        foreach (var shared in OfTheClone)
            Directory.CreateSymbolicLink(place.PathOf(shared), Repository.PathOf(shared));
        Directory.CreateDirectory(place.PathOf("docs"));
    }

    internal void Write(WrittenFile file) => place.Write(file.Name, file.Text);

    internal void Apply(Change change)
    {
        var text = File.ReadAllText(place.PathOf(change.Name));
        Assert.Contains(change.Before, text);
        place.Write(change.Name, text.Replace(change.Before, change.After, StringComparison.Ordinal));
    }

    /// <summary>Runs a command: its exit code, and what it prints on both streams.</summary>
    internal async Task<(int Code, string Output)> RunAsync(string command, CancellationToken ending)
    {
        var words = Words.Of(command);
        Assert.False(
            words.Contains("--update") && words[1] != "keys" && !NamesOwnDirectory(words),
            $"{command} writes files of the clone: say beside it that it is not run"
        );
        // `node` is ended by a signal, and `new` and `drive` make a folder where they are.
        if (
            words[0] is not ("mommie" or "./mommie")
            || words[1] is "node" or "new" or "drive"
            || Words.NeedsAShell(command)
        )
            return await InAShellAsync(command, ending);

        var placed = words
            .Select((word, i) => i > 1 && IsAPath(words[i - 1], word) ? place.PathOf(word) : word)
            .ToArray();
        var isOwn = words.Zip(placed).Any(w => w.First != w.Second && !OfTheClone.Contains(w.First.Split('/')[0]));
        return isOwn
            ? Run(placed)
            : Known.GetOrAdd(string.Join('\0', words.Skip(1)), _ => new(() => Run(placed))).Value;
    }

    public void Dispose() => place.Dispose();

    private bool NamesOwnDirectory(IReadOnlyList<string> words) =>
        words is [_, "gate", var directory, ..]
        && directory.All(char.IsAsciiLetter)
        && !OfTheClone.Contains(directory)
        && Directory.Exists(place.PathOf(directory));

    private bool IsAPath(string before, string word) =>
        !word.StartsWith('-')
        && (
            before is "-o" or "--html" or "--trace" or "--proofs" or "--plan" or "--emit"
            || Path.Exists(place.PathOf(word))
        );

    // In this process, where the tool is warm. It stays in the directory of the tests, so paths are whole.
    private (int Code, string Output) Run(string[] words)
    {
        using var output = new StringWriter { NewLine = "\n" };
        var code = CommandLine.Run(words[1..], new Terminal { Output = output, Error = output });
        return ((int)code, output.ToString().Replace(place.Root + "/", "", StringComparison.Ordinal));
    }

    // `dotnet run` takes what the build of the tests has made.
    private async Task<(int Code, string Output)> InAShellAsync(string command, CancellationToken ending)
    {
        var script = $$"""
            mommie() { command dotnet '{{ToolAssembly.Location}}' "$@"; }
            dotnet() {
                [ "$1 $2" = "run --project" ] || { command dotnet "$@"; return; }
                built=$3/bin/Release/net11.0/${3##*/}.dll
                shift 3
                [ "${1:-}" != -- ] || shift
                command dotnet "$built" "$@"
            }
            { {{command.Replace("./mommie ", "mommie ", StringComparison.Ordinal)}}
            } 2>&1
            """;
        var start = new ProcessStartInfo("/bin/sh", ["-c", script])
        {
            WorkingDirectory = place.Root,
            Environment = { ["MOMMIE_PROGRESS"] = "0" },
            RedirectStandardOutput = true,
            RedirectStandardInput = true,
            StandardOutputEncoding = Encoding.UTF8,
        };
        using var process = Process.Start(start)!;
        process.StandardInput.Close();
        var output = await process.StandardOutput.ReadToEndAsync(ending);
        await process.WaitForExitAsync(ending);
        return (process.ExitCode, output);
    }
}
