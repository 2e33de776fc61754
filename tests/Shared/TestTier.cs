using Xunit;

namespace Mommie.Tests;

/// <summary>The options of <c>./test.sh</c> that a test can observe.</summary>
internal static class TestTier
{
    /// <summary><c>./test.sh --update</c>: tests rewrite their expected files.</summary>
    internal static bool UpdatesExpected { get; } = Environment.GetEnvironmentVariable("MOMMIE_UPDATE") == "1";

    /// <summary>The size of one case, such as its steps or bytes. A campaign has time for larger ones than a test.</summary>
    internal static T Size<T>(T test, T campaign) => Seeds.AreFixed ? test : campaign;

    /// <summary>A row of a theory that only the long tier runs.</summary>
    internal static TheoryDataRow LongRow(params object?[] data) => new TheoryDataRow(data).WithTrait("Tier", "long");

    /// <summary>A row for each case of a corpus. Those outside the sample are in the long tier.</summary>
    internal static IEnumerable<TheoryDataRow> Rows<T>(IEnumerable<T> corpus, params T[] sample) =>
        corpus.Select(one => sample.Contains(one) ? new TheoryDataRow([one]) : LongRow([one]));
}
