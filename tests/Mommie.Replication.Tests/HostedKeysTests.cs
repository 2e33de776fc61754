using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>The service format that <c>mommie keys --hosted</c> gives a new service.</summary>
[Integration]
public sealed class HostedKeysTests : IDisposable
{
    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData("c5")]
    [LongData("c7", "--members", "R=7")]
    public async Task By_default_there_are_enough_credentials_for_the_latest_format(
        string last,
        params string[] options
    )
    {
        Assert.DoesNotContain("MOM6043", await MakeAsync(options));
        var keys = ServiceDirectory.Read(scratch["keys"]);
        Assert.Equal(ServiceFormat.Latest, keys.Format);
        Assert.Equal(last, keys.Operator);
    }

    [Fact]
    public async Task Too_few_credentials_get_a_warning_of_data_loss() =>
        Assert.Contains("service format 2, which can lose data", await MakeAsync("--members", "C=2"));

    private Task<string> MakeAsync(params string[] options) =>
        Tool.MommieAsync([
            "keys",
            "specs/Services/RaftService2.mommie",
            "--deployment",
            "specs/Services/raft2.deploy",
            "--hosted",
            "-o",
            scratch["keys"],
            .. options,
        ]);
}
