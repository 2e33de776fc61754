using Mommie.Api;

namespace Mommie.Cli.Rendering;

/// <summary>
/// The status of long work, on standard error. A terminal gets one line that is redrawn and finally erased; a log gets
/// an occasional plain line. A timer prints it, so short work prints nothing and work that seldom reports looks alive.
/// </summary>
internal sealed class ProgressLine : IProgressDisplay, IDisposable
{
    private const string EraseLine = "\r\e[K";
    private const string WrapOff = "\e[?7l";
    private const string WrapOn = "\e[?7h";
    private static readonly TimeSpan RedrawInterval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan LogInterval = TimeSpan.FromSeconds(30);

    private readonly Terminal terminal;
    private readonly TimeProvider time;
    private readonly long started;
    private readonly ITimer? timer;
    private readonly Lock gate = new();
    private Func<string>? status;
    private string prefix = "";
    private (Progress Value, long At)? baseline;
    private bool shown;

    /// <summary>Starts the timer, if the terminal wants progress.</summary>
    internal ProgressLine(Terminal terminal, TimeProvider? time = null)
    {
        this.terminal = terminal;
        this.time = time ?? TimeProvider.System;
        started = this.time.GetTimestamp();
        var interval = terminal.ShowsProgress ? RedrawInterval : LogInterval;
        if (terminal.ShowsProgress || terminal.LogsProgress)
            timer = this.time.CreateTimer(_ => Print(), null, interval, interval);
    }

    /// <summary>Names the item that the following reports belong to.</summary>
    public void Begin(string item)
    {
        lock (gate)
        {
            (prefix, baseline) = ($"{item}: ", null);
            status = () => item;
        }
    }

    /// <inheritdoc/>
    public void Report(Progress value)
    {
        lock (gate)
        {
            if (baseline is not { } first || first.Value.What != value.What || value.Done <= first.Value.Done)
                baseline = first = (value, time.GetTimestamp());
            var seconds = time.GetElapsedTime(first.At).TotalSeconds;
            long? rate = seconds > 0.5 ? (long)((value.Done - first.Value.Done) / seconds) : null;
            status = () => prefix + Text(value, rate);
        }
    }

    /// <summary>Sets the status; an empty one hides the line.</summary>
    public void Show(string text)
    {
        lock (gate)
        {
            if (text.Length == 0)
                Hide();
            else
                status = () => text;
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        timer?.Dispose();
        Hide();
    }

    /// <summary>Erases the line until the next status, so that something else can be printed.</summary>
    internal void Hide()
    {
        lock (gate)
        {
            if (shown)
                terminal.Error.Write(EraseLine);
            (shown, status) = (false, null);
        }
    }

    private void Print()
    {
        lock (gate)
        {
            if (status is null)
                return;
            var elapsed = time.GetElapsedTime(started);
            var text = $"[{(long)elapsed.TotalMinutes}:{elapsed.Seconds:00}] {Words.Printable(status())}";
            shown = terminal.ShowsProgress;
            // A line that wrapped could not be erased.
            terminal.Error.Write(shown ? $"{EraseLine}{WrapOff}{text}{WrapOn}" : $"progress: {text}\n");
        }
    }

    private static string Text(Progress p, long? statesPerSecond)
    {
        if (p.Done < 0)
            return p.What;
        // Before anything is counted there is no number to show.
        if (p.Obligations && p.Left < 0)
            return $"{p.What}: proving its obligations";
        if (p.Obligations)
            return $"{p.What}: {Words.Number(p.Done)} of {Words.Number(p.Done + p.Left)} obligations";
        var rate = statesPerSecond is { } n ? $", {Words.Number(n)} states/s" : "";
        // The searches of PROPERTYs and SCENARIOs have no depth.
        var depth = p.Depth == 0 ? "" : $", depth {p.Depth}";
        var queue = p.Left < 0 ? "" : $", {Words.Number(p.Left)} queued";
        var memory = Environment.WorkingSet / (1024 * 1024);
        return $"{p.What}: {Words.Number(p.Done)} states{rate}{depth}{queue}, {Words.Number(memory)} MiB";
    }
}
