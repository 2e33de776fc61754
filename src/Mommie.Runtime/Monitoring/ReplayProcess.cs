using System.ComponentModel;
using System.Diagnostics;

namespace Mommie.Runtime.Monitoring;

/// <summary>Has <c>mommie replay</c> judge a log.</summary>
internal static class ReplayProcess
{
    private const string LogName = "run.ndjson";
    private const string MapName = "gaps.toml";
    private const string PageName = "run.html";

    /// <summary>Returns the report on a run that conforms. Otherwise it throws, and keeps the files.</summary>
    internal static string Judge(
        string tool,
        MonitoredProgram program,
        IEnumerable<string> log,
        IEnumerable<string> allowed,
        IReadOnlyDictionary<string, string> gaps
    )
    {
        var directory = Directory.CreateTempSubdirectory("mommie-monitor-").FullName;
        Write(LogName, log);
        foreach (var (path, lines) in program.Files)
            Write(path, lines);
        List<string> arguments =
        [
            "replay",
            program.Files[0].Path,
            LogName,
            .. allowed.SelectMany(name => new[] { "--allow", name }),
        ];
        if (gaps.Count > 0)
        {
            Write(MapName, ["[unchecked]", .. gaps.Select(gap => $"{Toml(gap.Key)} = {Toml(gap.Value)}")]);
            arguments.AddRange("--map", MapName);
        }

        var (code, report) = Run(tool, directory, arguments);
        if (code == 0)
        {
            Directory.Delete(directory, recursive: true);
            return report;
        }

        // Only a run that fails is worth the time for a page.
        Run(tool, directory, [.. arguments, "--html", PageName]);
        var page = Path.Combine(directory, PageName);
        var headline = code switch
        {
            1 => "The run does not follow the program.",
            3 => "It is undecided whether the run follows the program. To accept a gap, pass its key to Unchecked.",
            _ => $"The run could not be judged: mommie ended with code {code}.",
        };
        throw new ConformanceException(
            string.Join(
                '\n',
                [
                    headline,
                    report,
                    .. File.Exists(page) ? new[] { $"page: {new Uri(page).AbsoluteUri}" } : [],
                    $"to judge it again, in {directory}: mommie {string.Join(' ', arguments.Select(Shell))}",
                ]
            ),
            directory
        );

        void Write(string path, IEnumerable<string> lines)
        {
            var file = new FileInfo(Path.Combine(directory, path));
            file.Directory!.Create();
            File.WriteAllLines(file.FullName, lines);
        }
    }

    private static string Toml(string text) =>
        $"\"{string.Concat(text.Select(c => char.IsControl(c) || c is '"' or '\\' ? $"\\u{(int)c:x4}" : $"{c}"))}\"";

    private static string Shell(string word) =>
        word.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '-' or '/' or '_')
            ? word
            : $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    private static (int Code, string Report) Run(string tool, string directory, List<string> arguments)
    {
        var start = tool.EndsWith(".dll", StringComparison.OrdinalIgnoreCase)
            ? new ProcessStartInfo(
                Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet",
                [Path.GetFullPath(tool), .. arguments]
            )
            : new ProcessStartInfo(File.Exists(tool) ? Path.GetFullPath(tool) : tool, arguments);
        (start.WorkingDirectory, start.RedirectStandardOutput, start.RedirectStandardError) = (directory, true, true);
        try
        {
            var ended = Process.RunAndCaptureText(start);
            return (
                ended.ExitStatus.ExitCode,
                (ended.StandardError + ended.StandardOutput).ReplaceLineEndings("\n").Trim()
            );
        }
        catch (Win32Exception e)
        {
            throw new ConformanceException(
                $"The run could not be judged, since {start.FileName} does not start. Reference the package Mommie.Build in the test project, or set the monitor's Tool.",
                directory,
                e
            );
        }
    }
}
