using System.Diagnostics.Metrics;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>A restored PBFT replica finds its own pages in its peers' checkpoints. It runs alone, since it counts the whole process's traffic.</summary>
[Long]
[Collection(nameof(RunsAlone))]
public sealed class RestoredPagesTests(ITestOutputHelper output)
{
    private const int ValueBytes = 64 << 10;
    private const int StateBytes = 57 << 20;

    // More than the requests between two checkpoints.
    private const int Calls = 150;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task No_restore_fetches_the_state_even_if_a_replica_starts_late()
    {
        using var scratch = new Scratch();
        await BackUpAsync(scratch["old"], scratch["backup"]);
        for (var restore = 0; restore < 5; restore++)
        {
            await Tool.MommieAsync([
                "keys",
                "specs/Services/PbftService2.mommie",
                "--deployment",
                "specs/Services/pbft2.deploy",
                "--old-service-lost",
                "--members",
                "C=5",
                "--addresses",
                Scratch.FreeAddress(),
                "--restore",
                scratch["backup"],
                "-o",
                scratch["new"],
            ]);
            var received = await ReceivedAsync(scratch["new"], isLate: restore % 2 == 0);
            output.WriteLine($"{received:N0} bytes received");
            Assert.InRange(received, 1, StateBytes / 8);
            Directory.Delete(scratch["new"], recursive: true);
        }
    }

    private static async Task BackUpAsync(string keys, string backup)
    {
        await using var service = LocalService.Create(keys, ReplicationProtocol.Raft);
        await service.StartAsync<TestMachine>();
        await using var client = service.Connect();
        for (var i = 0; i < StateBytes / ValueBytes; i++)
        {
            await client.InvokeAsync(new("put", $"key{i}", new Random(i).GetHexString(ValueBytes)), Cancel);
        }

        await Tool.MommieAsync("backup", "--keys", keys, "-o", backup);
    }

    private static async Task<long> ReceivedAsync(string keys, bool isLate)
    {
        await using var service = new LocalService(keys);
        await service.StartAsync<TestMachine>(isLate ? ["r1", "r2", "r3"] : []);
        await using var client = service.Connect();
        for (var i = 0; i < Calls; i++)
        {
            await client.InvokeAsync(new("version"), Cancel);
        }

        await (isLate ? service.StartAsync<TestMachine>("r4") : Task.CompletedTask);
        await client.InvokeAsync(new("version"), Cancel);
        await service.LoggedEverywhereAsync();

        var bytes = 0L;
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, self) =>
        {
            if (instrument.Name == "mommie.bytes.received")
            {
                self.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<long>((_, value, _, _) => bytes += value);
        listener.Start();
        listener.RecordObservableInstruments();
        return bytes;
    }
}
