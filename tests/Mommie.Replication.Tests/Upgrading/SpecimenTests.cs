using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>Opens what each release stored. tests/cases/specimens/README.md describes the archives.</summary>
[Integration]
[Collection(nameof(SpecimenApplications))]
public sealed class SpecimenTests(SpecimenApplications applications) : IDisposable
{
    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData("0.3.0/raft", "Shelf", "Ledger")]
    [InlineData("0.3.0/pbft", "Shelf", "Ledger")]
    [InlineData("0.4.0/raft-format2", "Bank", "Bank")]
    [InlineData("0.4.0/raft", "Bank", "Bank")]
    [InlineData("0.5.0/raft", "Depot", "Depot")]
    [InlineData("0.5.0/raft-journal", "Depot", "Jammed")]
    public async Task An_older_service_is_refused_unchanged_and_has_every_value_once_it_is_migrated(
        string name,
        string application,
        string machine
    )
    {
        var specimen = new Specimen(name, applications[application], machine, scratch);
        var before = specimen.Files();

        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => specimen.CompareAsync());

        Assert.Contains("run `mommie migrate DIR -- COMMAND`", refusal.Message);
        Assert.Equal(before, specimen.Files());
        Assert.Contains("agree on the state", await specimen.MigrateAsync());
        await specimen.CompareAsync();
        Assert.Contains("no migration is needed", await specimen.MigrateAsync());
    }

    [Theory]
    [InlineData("0.6.0/raft", "Book", "Book")]
    [InlineData("0.7.0/raft", "Shop", "Catalogue")]
    [InlineData("0.7.0/pbft", "Shop", "Warehouse")]
    public Task Every_replica_of_a_service_in_format_5_has_every_value(
        string name,
        string application,
        string machine
    ) => new Specimen(name, applications[application], machine, scratch).CompareAsync();

    [Theory]
    [InlineData("0.3.0/backup", "Shelf", "Shelf")]
    [InlineData("0.4.0/backup", "Bank", "Bank")]
    [InlineData("0.5.0/backup", "Bank", "Branches")]
    [InlineData("0.6.0/backup", "Book", "Cabinet")]
    [InlineData("0.7.0/backup", "Shop", "Catalogue")]
    public async Task A_service_from_a_stored_backup_has_every_value(string name, string application, string machine)
    {
        var specimen = new Specimen(name, applications[application], machine, scratch);
        var backup = Path.Combine(specimen.Keys, "backup");
        var restore = Specimen.Restore(backup, scratch["keys"]);
        if (string.CompareOrdinal(name, "0.6.0") < 0)
        {
            var old = File.ReadAllBytes(backup);
            Assert.Contains("mommie migrate", await Tool.RefusalAsync(restore));
            await Tool.MommieAsync(specimen.Migration(backup));
            Assert.Equal(old, File.ReadAllBytes(backup + ".before-migration"));
        }

        await Tool.MommieAsync(restore);
        await specimen.CompareAsync(scratch["keys"]);
    }
}
