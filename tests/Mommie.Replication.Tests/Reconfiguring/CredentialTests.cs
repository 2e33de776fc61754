using Mommie.Replication.Epochs;
using Mommie.Replication.Hosting;
using Xunit;

namespace Mommie.Replication.Tests.Reconfiguring;

/// <summary>What the processes of one credential share.</summary>
public sealed class CredentialTests
{
    [Fact]
    public async Task Those_that_make_a_credential_at_once_get_the_same_key()
    {
        using var scratch = new Scratch();
        for (var round = 0; round < 10; round++)
        {
            var directory = Directory.CreateDirectory(scratch[$"c{round}"]).FullName;
            using var start = new Barrier(4);
            string Make()
            {
                start.SignalAndWait(TestContext.Current.CancellationToken);
                return Convert.ToHexString(Credential.LoadOrCreate(directory, "c").Keys[0].Public);
            }

            var keys = await Task.WhenAll(
                Enumerable.Range(0, 4).Select(_ => Task.Factory.StartNew(Make, TaskCreationOptions.LongRunning))
            );
            Assert.Single(keys.Distinct());
        }
    }

    [Fact]
    public async Task A_credential_that_has_used_its_share_of_a_host_delays_only_itself()
    {
        const int Request = 2 << 20;
        var (accounts, cancel) = (new CallerAccounts(new()), TestContext.Current.CancellationToken);
        var greedy = accounts.Of("greedy");
        var requests = Enumerable.Range(0, 16).Select(_ => greedy.ReserveAsync(Request, cancel)).ToList();

        Assert.Equal(15, requests.Count(request => request.IsCompleted));
        Assert.True(accounts.Of("modest").ReserveAsync(Request, cancel).IsCompleted);
        Assert.True(greedy.TryReserveAnswer(1));
        greedy.Release(Request);
        await requests[^1];
    }
}
