using Mommie.Api;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary>The files that <c>replay</c> reads, and their translations by a map.</summary>
internal sealed class OpenLogs(Session session) : IDisposable
{
    private readonly List<Stream> streams = [];

    /// <summary>The logs as they are now: after <see cref="Translate"/>, plain ones under the same paths.</summary>
    internal IReadOnlyList<LogStream> Logs { get; private set; } = [];

    internal void Open(LogPaths paths) =>
        Logs = [
            .. paths.Logs.Select(path => new LogStream(
                path,
                Own(session.Files.OpenUtf8(path, session.Terminal.Interrupted))
            )
            {
                Listed = paths.Listed.TryGetValue(path, out var log) ? log : null,
            }),
        ];

    /// <summary>Replaces each log by its translation, and returns the warnings and what the rules have missed.</summary>
    internal (IReadOnlyList<Diagnostic> Warnings, IReadOnlyList<RunGap> Gaps) Translate(
        SourceText program,
        SourceText mapText,
        ReplayOptions options
    )
    {
        var map = session.Compute(() => LogMap.ReadFor(program, mapText, options.Model, Logs));
        if (map.Diagnostics.Count > 0)
            throw new InputException(map.Diagnostics);
        try
        {
            var targets = Logs.Select(_ => Own(TemporaryFile.Create())).ToList();
            var found = session.Compute(() =>
                map.Translate(Logs, targets, (path, line) => options.Progress($"translating {path}", line, 0))
            );
            if (found.Any(problem => problem.Severity == Severity.Error))
                throw new InputException(found);
            Logs = [.. Logs.Zip(targets, (log, target) => new LogStream(log.LogPath, target) { Listed = log.Listed })];
            return (found, map.GapsInLogs);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new InputException(
                "MOM8004",
                Path.GetTempPath(),
                $"the translated logs cannot be written: {e.Message}",
                "Set TMPDIR to a writable directory with room for them."
            );
        }
    }

    /// <summary>The lines that are not the application's own, from each log's oldest part on.</summary>
    internal IEnumerable<string> Events()
    {
        foreach (var log in Traces.InOrder(Logs))
        {
            log.Content.Position = 0;
            using var reader = new StreamReader(log.Content, leaveOpen: true);
            while (reader.ReadLine() is { } line)
            {
                session.Terminal.Interrupted.ThrowIfCancellationRequested();
                if (line.StartsWith('{'))
                    yield return line;
            }
        }
    }

    public void Dispose() => streams.ForEach(stream => stream.Dispose());

    private Stream Own(Stream stream)
    {
        streams.Add(stream);
        return stream;
    }
}
