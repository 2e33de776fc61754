using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Mommie.Replication.Directories;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary><c>mommie migrate</c> on the operator's bad day.</summary>
[Integration]
[Collection(nameof(SpecimenApplications))]
public sealed class MigrationTests(SpecimenApplications applications) : IDisposable
{
    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Fact]
    public async Task A_migration_that_is_killed_at_ten_points_loses_nothing()
    {
        var (timed, specimen, random) = (Bank(), Bank(), new Random(134));
        var (before, clock) = (specimen.Files(), Stopwatch.StartNew());
        await timed.MigrateAsync();
        var whole = clock.Elapsed;

        foreach (var share in Enumerable.Range(0, 10).Select(_ => random.NextDouble()).Order())
        {
            using var tool = Tool.Start("mommie.dll", specimen.Migration(specimen.Keys));
            await Task.Delay(whole * share, TestContext.Current.CancellationToken);
            tool.Kill();
            await tool.WaitForExitAsync(TestContext.Current.CancellationToken);
        }

        await specimen.MigrateAsync();
        await specimen.CompareAsync();
        Assert.Empty(before.Except(specimen.Files("before-migration")));
    }

    [Theory]
    [InlineData("diverged")]
    [InlineData("rolled-back")]
    public async Task Raft_migrates_without_a_marked_directory_and_gives_that_member_a_new_one(string mark)
    {
        var specimen = Bank();
        File.WriteAllText(specimen["r1", mark], "r1 has diverged\n");

        Assert.Contains("r1 is left out", await specimen.MigrateAsync());
        await specimen.CompareAsync();
    }

    [Fact]
    public async Task A_migrated_replica_can_be_rescued_before_its_first_start()
    {
        var specimen = Bank();
        await specimen.MigrateAsync();

        await Tool.MommieAsync("backup", "--from", specimen["r2"], "-o", scratch["backup"]);
        await Tool.MommieAsync(Specimen.Restore(scratch["backup"], scratch["keys"]));

        await specimen.CompareAsync(scratch["keys"]);
    }

    [Fact]
    public async Task A_restore_that_drops_a_dictionary_is_refused()
    {
        var specimen = new Specimen(
            "0.3.0/backup",
            applications.Edited("Shelf", "notes.Restore(parts[1]);", ""),
            "Shelf",
            scratch
        );

        Assert.Contains("Restore has kept", await Tool.RefusalAsync(specimen.Migration(specimen["backup"])));
    }

    [Fact]
    public async Task What_format_1_wrote_and_never_read_is_recovered()
    {
        var application = applications.Edited(
            "Shelf",
            "List<long> Sizes { get; set; }",
            "List<long> Sizes { get; private set; }"
        );
        var specimen = new Specimen("0.3.0/raft", application, "Ledger", scratch);

        await specimen.MigrateAsync();
        await specimen.CompareAsync();
    }

    [Theory]
    [InlineData("0.4.0/raft", "Bank", "Bank")]
    [InlineData("0.3.0/pbft", "Shelf", "Ledger")]
    public async Task A_directory_that_is_behind_changes_no_value(string name, string application, string machine)
    {
        var specimen = new Specimen(name, applications[application], machine, scratch);
        using (var log = File.OpenWrite(specimen["r1", "log"]))
        {
            log.SetLength(log.Length * 3 / 4);
        }

        await specimen.MigrateAsync();
        await specimen.CompareAsync();
    }

    [Fact]
    public async Task Pbft_leaves_out_a_directory_that_does_not_reproduce_its_log()
    {
        var specimen = new Specimen("0.3.0/pbft", applications["Shelf"], "Ledger", scratch);
        File.WriteAllLines(specimen["r2", "skipped"], Enumerable.Range(1, 1000).Select(position => $"{position}"));

        Assert.Contains("r2 is left out", await specimen.MigrateAsync());
        await specimen.CompareAsync();
    }

    [Fact]
    public async Task A_directory_of_another_service_has_no_vote_and_a_minority_is_refused()
    {
        var (specimen, other) = (Bank(), new Specimen("0.4.0/raft-format2", applications["Bank"], "Bank", scratch));
        Directory.Delete(specimen["r1"], recursive: true);
        Directory.Move(other["r1"], specimen["r1"]);
        Directory.Move(specimen["r2"], scratch["r2"]);

        Assert.Contains("it takes 2 of the 3 replicas' directories", await specimen.RefusalAsync());
        Directory.Move(scratch["r2"], specimen["r2"]);
        Assert.Contains("r2, r3 agree", await specimen.MigrateAsync());
        await specimen.CompareAsync();
    }

    [Theory]
    [InlineData("0.3.0/raft", "Shelf", "Shelf")]
    [InlineData("0.4.0/raft", "Bank", "Branches")]
    public async Task Another_state_machine_is_refused(string name, string application, string machine) =>
        Assert.Contains(
            "cannot be converted",
            await new Specimen(name, applications[application], machine, scratch).RefusalAsync()
        );

    [Fact]
    public async Task A_replica_that_runs_here_or_elsewhere_is_refused()
    {
        var specimen = Bank();
        using (File.Open(specimen["r2", "log.lock"], FileMode.OpenOrCreate, FileAccess.Write, FileShare.None))
        {
            Assert.Contains("a process is using", await Tool.RefusalAsync(specimen.Migration(specimen.Keys)));
        }

        using var listener = new TcpListener(IPEndPoint.Parse(ServiceDirectory.Read(specimen.Keys).Addresses["r3"]));
        listener.Start();
        Assert.Contains("the address of r3", await specimen.RefusalAsync());
    }

    [Fact]
    public async Task The_old_directories_do_not_start_a_second_service()
    {
        var specimen = Bank();
        await specimen.MigrateAsync();

        Assert.Contains("migrated already", await Tool.RefusalAsync(specimen.Migration(specimen["before-migration"])));
    }

    [Fact]
    public async Task Repair_commands_are_executed_first_and_must_succeed()
    {
        var specimen = new Specimen("0.3.0/raft", applications["Shelf"], "Ledger", scratch);
        File.WriteAllText(scratch["repair"], """{"Verb":"shred","Key":"","Value":"","Tag":0}""");
        Assert.Contains("no shred", await specimen.RefusalAsync("--repair", scratch["repair"]));

        File.WriteAllText(scratch["repair"], """{"Verb":"remove","Key":"big","Value":"","Tag":0}""" + "\r\n");
        await specimen.MigrateAsync("--repair", scratch["repair"]);
        Assert.Equal("nothing", await specimen.AskAsync("get big"));
    }

    [Theory]
    [InlineData("0.3.0/raft", "Shelf", "Ledger", 0)]
    [InlineData("0.5.0/raft-journal", "Depot", "Jammed", 2)]
    public async Task Only_a_state_that_is_stored_migrates_by_default(
        string name,
        string application,
        string machine,
        int code
    )
    {
        var specimen = new Specimen(name, applications[application], machine, scratch);

        var outcome = await Tool.OutcomeAsync([
            .. specimen.Migration(specimen.Keys).Where(word => word != "--accept-replay"),
        ]);

        Assert.Equal(
            (code, code != 0),
            (outcome.Code, outcome.Output.Contains("--accept-replay", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task A_paged_state_that_a_host_has_described_migrates()
    {
        var (first, second) = (Branches(), Branches());
        await Tool.MommieAsync(first.Migration(first["backup"]));
        await Tool.MommieAsync(Specimen.Restore(first["backup"], scratch["keys"]));
        await first.CompareAsync(scratch["keys"]);
        File.Copy(Path.Combine(scratch["keys"], "r1", "types.json"), second["backup.types.json"]);

        await Tool.MommieAsync(second.Migration(second["backup"]));

        Assert.True(File.Exists(second["backup.types.json"]));
        Specimen Branches() => new("0.5.0/backup", applications["Bank"], "Branches", scratch);
    }

    [Fact]
    public async Task Directories_that_may_be_old_copies_are_refused()
    {
        var specimen = Bank();
        string[] replicas = ["r1", "r2", "r3"];
        Array.ForEach(replicas, name => File.Delete(specimen[name, "started"]));
        Assert.Contains("--never-started", await specimen.RefusalAsync());

        new HostDirectory(Directory.CreateDirectory(specimen["old-r2"]).FullName, "r2").SaveAddress("127.0.0.1:1");
        Assert.Contains("the same replica, r2", await specimen.RefusalAsync());
    }

    [Fact]
    public async Task A_member_of_format_1_that_the_application_lacks_is_refused()
    {
        var specimen = new Specimen("0.3.0/raft", applications.Edited("Shelf", "Texts", "Notes"), "Ledger", scratch);

        Assert.Contains("would be lost", await specimen.RefusalAsync());
    }

    private Specimen Bank() => new("0.4.0/raft", applications["Bank"], "Bank", scratch);
}
