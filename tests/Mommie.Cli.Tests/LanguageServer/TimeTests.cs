using System.Diagnostics;
using Xunit;

namespace Mommie.Cli.Tests.LanguageServer;

/// <summary>Tests that nothing else may run beside.</summary>
[CollectionDefinition("alone", DisableParallelization = true)]
public sealed class Alone;

/// <summary>Every keystroke in a long program is answered. The times are a benchmark: <c>--show-live-output on</c> shows them.</summary>
[Long]
[Collection("alone")]
public sealed class TimeTests
{
    private const string Uri = "untitled:1";

    [Theory]
    [InlineData(300)]
    [InlineData(5000)]
    public async Task Diagnostics_follow_a_keystroke(int lines)
    {
        var text = LongProgram.Of(lines, seed: 1);
        await using var editor = await Editor.StartAsync();
        await editor.OpenAsync(Uri, text);
        Assert.DoesNotContain(await editor.DiagnosticsAsync(Uri, 1), d => (int)d!["severity"]! == 1);
        var middle = text.IndexOf("<- 0;", text.Length / 2, StringComparison.Ordinal) + 4;
        // Until the code is compiled as it stays.
        for (var i = 0; i < 10; i++)
            await TypeAsync(editor, middle, i % 2 == 0 ? "2" : "");
        foreach (
            var (place, letter, means) in new[]
            {
                (middle, "2", "another number"),
                (middle - 1, "x", "an unknown name"),
                (middle, "(", "a syntax error"),
                (text.IndexOf('\n') + 1, "\n", "a new line at the top"),
            }
        )
        {
            var times = new List<double>();
            for (var i = 0; i < 5; i++)
            {
                times.Add(await TypeAsync(editor, place, letter));
                await TypeAsync(editor, place, "");
            }

            var median = times.Order().ElementAt(times.Count / 2);
            TestContext.Current.TestOutputHelper?.WriteLine($"{lines} lines, {means}: {median:0} ms");
        }
    }

    /// <summary>Fixes are tried in a pause, which takes seconds where there are many. Whoever writes on does not wait for them.</summary>
    [Fact]
    public async Task They_follow_it_while_fixes_are_tried()
    {
        var text = LongProgram.Of(5000, seed: 1).Replace("TYPE Item;", "TYPE Itm;");
        await using var editor = await Editor.StartAsync();
        await editor.OpenAsync(Uri, text);
        Assert.True((await editor.DiagnosticsAsync(Uri, 1)).Count > 200);
        var middle = text.IndexOf("<- 0;", text.Length / 2, StringComparison.Ordinal) + 4;
        var times = new List<double>();
        for (var i = 0; i < 8; i++)
        {
            await Task.Delay(350, TestContext.Current.CancellationToken);
            times.Add(await TypeAsync(editor, middle, "1"));
        }

        var later = times.Skip(4).Order().ToList();
        TestContext.Current.TestOutputHelper?.WriteLine($"after pauses: {later[1]:0} ms");
    }

    // Returns the milliseconds until the diagnostics. An empty text takes the letter back.
    private static async Task<double> TypeAsync(Editor editor, int place, string letter)
    {
        var clock = Stopwatch.StartNew();
        var version = await editor.EditAsync(Uri, (place, letter.Length == 0 ? place + 1 : place, letter));
        await editor.DiagnosticsAsync(Uri, version);
        return clock.Elapsed.TotalMilliseconds;
    }
}
