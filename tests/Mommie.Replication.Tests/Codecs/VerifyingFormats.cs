using Mommie.Replication.Codecs;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>The service formats in which a value is plain or verified.</summary>
internal sealed class VerifyingFormats() : TheoryData<int>(ServiceFormat.Verified, ServiceFormat.Portable)
{
    /// <summary>Runs a test in the codec context of each.</summary>
    public static void InEach(Action test) => Assert.All(new VerifyingFormats(), (TheoryDataRow<int> format) =>
        {
            using var scope = new CodecContext(format.Data).Enter();
            test();
        });
}
