using System.Text.Json;
using Microsoft.Extensions.Logging.Abstractions;
using Mommie.Replication.Codecs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Replication.Testing;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>A build whose types do not fit does not start, join, restore or switch.</summary>
[Integration]
public sealed class TypeGuardTests : IDisposable
{
    private const string Tea = """{"Name":"tea","Cents":250}""";

    private readonly Scratch scratch = new();

    private string Keys => scratch["keys"];

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData(ReplicationProtocol.Raft)]
    [LongData(ReplicationProtocol.Pbft)]
    public async Task An_unreadable_value_refuses_any_build_even_as_the_first_to_be_described(
        ReplicationProtocol protocol
    )
    {
        await using var service = await StockedAsync(protocol);
        await service.KillAsync("r3");
        await service.StartAsync(Shop.Of<Price>(), "r3");
        Assert.Equal(Tea, await CallAsync(""));
        await service.LoggedEverywhereAsync();
        await service.StopAsync();
        Assert.Contains("[JsonPropertyName(\"Name\")]", await RefusalAsync(service, Shop.Of<Renamed>()));
        File.Delete(Path.Combine(Keys, "r3", "types.json"));
        Assert.Contains("a stored Renamed cannot be read", await RefusalAsync(service, Shop.Of<Renamed>()));

        await service.StartAsync(Shop.Of<Reordered>(acceptsChanges: true));
        Assert.Contains("in another order", $"{service.Log}");
        Assert.Contains("tea", await CallAsync(""));
    }

    [Fact]
    public async Task A_build_that_would_diverge_needs_the_option()
    {
        await using var service = await StockedAsync();
        await service.StopAsync("r3");
        var before = FilesOf("r3");
        Assert.Contains("in another order", await RefusalAsync(service, Shop.Of<Reordered>()));
        var refusal = await RefusalAsync(service, Shop.Of<Hidden>(acceptsChanges: true));
        Assert.Contains("Hidden.cents is a hidden field", refusal);
        Assert.EndsWith($"add [assembly: PlainData(typeof({typeof(TypeGuardTests).FullName}.Hidden))]", refusal);
        Assert.Equal(before, FilesOf("r3"));
        await service.StartAsync(Shop.Of<Reordered>(acceptsChanges: true), "r3");
    }

    [Fact]
    public void A_Restore_that_drops_a_dictionary_is_refused()
    {
        var runner = new MachineRunner(
            () =>
                new CommandExecutor<string, string>(
                    new Forgetful(Shop.Create<Price>()),
                    null,
                    null,
                    "",
                    NullLogger.Instance
                ),
            ServiceFormat.Portable,
            "",
            NullLogger.Instance
        );
        var empty = runner.Capture();
        runner.Restore(empty, ServiceFormat.Portable, 1);
        runner.Apply(Call.Command(ServiceFormat.Portable, JsonSerializer.SerializeToUtf8Bytes(Tea)));
        Assert.Contains(
            "Restore has kept 0",
            Assert
                .Throws<NotSupportedException>(() => runner.Restore(runner.Capture(), ServiceFormat.Portable, 1))
                .Message
        );
    }

    [Fact]
    public async Task An_empty_replica_is_refused_only_by_enough_members()
    {
        await using var service = LocalService.Create(Keys, ReplicationProtocol.Raft);
        await service.StartAsync(Shop.Of<Price>(), "r1", "r2");
        Assert.Contains("those of r1, r2", await RefusalAsync(service, Shop.Of<Reordered>()));
        await service.StopAsync("r2");
        await service.StartAsync(Shop.Of<Reordered>(), "r3");
        Assert.Contains(
            "may diverge or misread stored values, because its types differ from those of r1",
            $"{service.Log}"
        );
    }

    [Fact]
    public async Task A_joining_replica_that_does_not_fit_ends_the_handover()
    {
        await using var service = await StockedAsync();
        var change = Tool.OutcomeAsync("reconfigure", "--keys", Keys, "--add", $"r4={Scratch.FreeAddress()}");
        while (!File.Exists(Path.Combine(Keys, "r4", "host.json")) && !change.IsCompleted)
        {
            await Task.Delay(20, TestContext.Current.CancellationToken);
        }

        await service.StartAsync(Shop.Of<Reordered>(), "r4");
        var (code, output, errors) = await change;
        Assert.NotEqual(0, code);
        Assert.Contains("r4 has a build whose types do not fit", output + errors);
        Assert.Equal(Tea, await CallAsync(""));
    }

    [Fact]
    public async Task A_switch_needs_equal_builds_converts_the_values_and_fixes_the_version()
    {
        await using var service = await StockedAsync();
        await service.StopAsync();
        await service.StartAsync(Shop.Of<InEuros>(), "r1", "r2");
        await service.StartAsync(Shop.Of<Tagged>(), "r3");
        Assert.Contains(
            "version 2 would make the replicas diverge",
            await Tool.RefusalAsync("upgrade", "--keys", Keys, "--to", "2")
        );

        await service.StopAsync("r3");
        await service.StartAsync(Shop.Of<InEuros>(), "r3");
        await Tool.MommieAsync("upgrade", "--keys", Keys, "--to", "2");
        Assert.Equal("""{"Name":"tea","Cents":0,"Euros":2.5}""", await CallAsync(""));
        await service.LoggedEverywhereAsync();
        await service.KillAsync("r3");
        Assert.Contains("Euros is missing", await RefusalAsync(service, Shop.Of<Tagged>()));
        await Assert.ThrowsAsync<NotSupportedException>(() => service.StartAsync(Shop.Of<Price>(), "r3"));
    }

    [Fact]
    [Long]
    public async Task A_backup_carries_its_description()
    {
        await using (var service = await StockedAsync())
        {
            await Tool.MommieAsync("backup", "--keys", Keys, "-o", scratch["backup"]);
        }

        await Tool.MommieAsync("backup", "--from", Path.Combine(Keys, "r1"), "-o", scratch["rescue"]);
        Assert.Equal(File.ReadAllText(scratch["backup.types.json"]), File.ReadAllText(scratch["rescue.types.json"]));
        Directory.Delete(Keys, recursive: true);
        await Tool.MommieAsync([
            "keys",
            "specs/Services/RaftService2.mommie",
            "--deployment",
            "specs/Services/raft2.deploy",
            "--old-service-lost",
            "--members",
            "C=5",
            "--addresses",
            Scratch.FreeAddress(),
            "--restore",
            scratch["backup"],
            "-o",
            Keys,
        ]);
        await using var restored = new LocalService(Keys);
        Assert.Contains("in another order", await RefusalAsync(restored, Shop.Of<Reordered>()));
        await restored.StartAsync(Shop.Of<Price>());
        Assert.Equal(Tea, await CallAsync(""));
    }

    [Fact]
    public async Task A_damaged_snapshot_points_to_replacing_the_replica()
    {
        await using var service = await StockedAsync();
        await service.StopAsync("r3");
        var log = Path.Combine(Keys, "r3", Runtime.Modules.Keys.KeyFiles.Log);
        var bytes = File.ReadAllBytes(log);
        bytes[bytes.AsSpan().LastIndexOfAnyExcept((byte)0) - 100] ^= 1;
        File.WriteAllBytes(log, bytes);
        var failure = await Assert.ThrowsAnyAsync<Exception>(() => service.StartAsync(Shop.Of<Price>(), "r3"));
        Assert.Contains("mommie reconfigure --replace r3", failure.Message);
        Assert.DoesNotContain("new keys for all", failure.Message);
    }

    [Fact]
    public void The_committed_description_is_written_once_for_each_version()
    {
        string? Check<T>() =>
            Record.Exception(() => StoredTypes.Check(() => Shop.Create<T>(), scratch["types.json"]))?.Message;

        Assert.Contains("commit it", Check<Price>());
        Assert.Null(Check<Price>());
        Assert.Contains("in another order", Check<Reordered>());
        Assert.Contains("hidden field", Check<Hidden>());
        Assert.Contains("commit it", Check<InEuros>());
        Assert.Null(Check<InEuros>());
        Assert.Contains("Euros is missing", Check<Tagged>());
    }

    private static async Task<string> RefusalAsync(
        LocalService service,
        Action<Microsoft.Extensions.DependencyInjection.IServiceCollection, ReplicationOptions> build
    ) => (await Assert.ThrowsAsync<SettingException>(() => service.StartAsync(build, "r3"))).Message;

    private List<string> FilesOf(string replica) =>
        [
            .. Directory
                .GetFiles(Path.Combine(Keys, replica), "*", SearchOption.AllDirectories)
                .Order(StringComparer.Ordinal)
                .Select(file =>
                    $"{file} {Convert.ToHexString(System.Security.Cryptography.SHA256.HashData(File.ReadAllBytes(file)))}"
                ),
        ];

    private async Task<LocalService> StockedAsync(ReplicationProtocol protocol = ReplicationProtocol.Raft)
    {
        var service = LocalService.Create(Keys, protocol);
        await service.StartAsync(Shop.Of<Price>());
        Assert.Equal(Tea, await CallAsync(Tea));
        await service.LoggedEverywhereAsync();
        return service;
    }

    private async Task<string> CallAsync(string command)
    {
        await using var client = new ReplicatedClient<string, string>(
            new() { Keys = Keys, Timeout = TimeSpan.FromSeconds(LocalService.PatienceSeconds) }
        );
        return await client.InvokeAsync(command, TestContext.Current.CancellationToken);
    }

    internal sealed record Price(string Name, int Cents);

    internal sealed record Reordered(int Cents, string Name);

    internal sealed record Renamed(string Title, int Cents);

    internal sealed record Tagged(string Name, int Cents, [property: Versioned(AddedIn = 2)] string? Tag = null);

    internal sealed record InEuros(string Name, [property: Versioned(RemovedIn = 2)] int Cents = 0)
    {
        [Versioned(AddedIn = 2, From = nameof(CentsInEuros))]
        public decimal Euros { get; init; }

        private decimal CentsInEuros() => Cents / 100m;
    }

    private sealed class Forgetful(IStateMachine<string, string> shop) : IStateMachine<string, string>
    {
        public string Apply(string command) => shop.Apply(command);

        public IReadOnlyList<Page> Snapshot() => shop.Snapshot();

        public void Restore(IReadOnlyList<Page> pages) => shop.Restore([]);
    }

    internal sealed class Hidden(int cents)
    {
        public decimal Euros => cents / 100m;
    }
}
