using System.Formats.Tar;
using System.IO.Compression;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>Opens what each release stored. tests/cases/specimens/README.md describes the archives.</summary>
[Integration]
public sealed class SpecimenTests(SpecimenApplications applications) : IClassFixture<SpecimenApplications>, IDisposable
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
    [InlineData("0.6.0/raft", "Book", "Book")]
    [InlineData("0.7.0/raft", "Shop", "Catalogue")]
    [InlineData("0.7.0/pbft", "Shop", "Warehouse")]
    public Task Every_replica_of_a_stored_service_has_every_value(
        string specimen,
        string application,
        string machine
    ) => CompareAsync(specimen, applications[application], machine, Unpack(specimen));

    [Theory]
    [InlineData("0.3.0/backup", "Shelf", "Shelf")]
    [InlineData("0.4.0/backup", "Bank", "Bank")]
    [InlineData("0.5.0/backup", "Bank", "Branches")]
    [InlineData("0.6.0/backup", "Book", "Cabinet")]
    [InlineData("0.7.0/backup", "Shop", "Catalogue")]
    public async Task A_service_from_a_stored_backup_has_every_value(
        string specimen,
        string application,
        string machine
    )
    {
        await Tool.MommieAsync(
            "keys",
            "specs/Services/RaftService2.mommie",
            "--deployment",
            "specs/Services/raft2.deploy",
            "--old-service-lost",
            "--addresses",
            Scratch.FreeAddress(),
            "--restore",
            Path.Combine(Unpack(specimen), "backup"),
            "-o",
            scratch["keys"]
        );
        await CompareAsync(specimen, applications[application], machine, scratch["keys"]);
    }

    // The transcript ends with new writes and the whole state, which must also survive a kill.
    private static async Task CompareAsync(string specimen, string application, string machine, string keys)
    {
        var transcript = File.ReadAllLines(SpecimenApplications.PathOf($"{specimen}.txt"));
        Assert.Equal(transcript, await SpecimenApplications.PlayAsync(application, machine, keys, transcript));
        Assert.Equal(
            transcript[^2..],
            await SpecimenApplications.PlayAsync(application, machine, keys, transcript[^2..])
        );
    }

    private string Unpack(string specimen)
    {
        var directory = Directory.CreateDirectory(scratch["specimen"]).FullName;
        using var file = File.OpenRead(SpecimenApplications.PathOf($"{specimen}.tar.zst"));
        using var archive = new ZstandardStream(file, CompressionMode.Decompress);
        TarFile.ExtractToDirectory(archive, directory, overwriteFiles: false);
        return directory;
    }
}
