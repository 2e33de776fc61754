using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>A copy of what a release stored, with its application.</summary>
internal sealed class Specimen(string name, string assembly, string machine, Scratch scratch)
{
    public string Keys { get; } = Unpack(name, scratch[Path.GetRandomFileName()]);

    public string this[params string[] parts] => Path.Combine([Keys, .. parts]);

    /// <summary>The arguments of <c>mommie</c> that migrate a path. Most specimens were killed, and so have commands to replay.</summary>
    public string[] Migration(string path, params string[] options) =>
        [
            "migrate",
            path,
            "--accept-replay",
            .. options,
            "--",
            "dotnet",
            .. SpecimenApplications.ArgumentsOf(assembly, machine, path),
        ];

    /// <summary>The arguments of <c>mommie</c> that restore a backup.</summary>
    public static string[] Restore(string backup, string keys) =>
        [
            "keys",
            "specs/Services/RaftService2.mommie",
            "--deployment",
            "specs/Services/raft2.deploy",
            "--old-service-lost",
            "--addresses",
            Scratch.FreeAddress(),
            "--restore",
            backup,
            "-o",
            keys,
        ];

    public Task<string> MigrateAsync(params string[] options) => Tool.MommieAsync(Migration(Keys, options));

    /// <summary>Runs a migration that must be refused and change nothing, and returns its output.</summary>
    public async Task<string> RefusalAsync(params string[] options)
    {
        var before = Files();
        var output = await Tool.RefusalAsync(Migration(Keys, options));
        Assert.Equal(before, Files());
        return output;
    }

    /// <summary>The name and hash of each file below a directory.</summary>
    public List<string> Files(string directory = "") =>
        [
            .. Directory
                .GetFiles(this[directory], "*", SearchOption.AllDirectories)
                .Select(file =>
                    $"{Path.GetRelativePath(this[directory], file)} {Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(file)))}"
                )
                .Order(StringComparer.Ordinal),
        ];

    public async Task<string> AskAsync(string call) =>
        (await SpecimenApplications.PlayAsync(assembly, machine, Keys, [$"> {call}"]))[1];

    /// <summary>Plays its transcript. That ends with new writes and the whole state, which must also survive a kill.</summary>
    public async Task CompareAsync(string? keys = null)
    {
        var transcript = File.ReadAllLines(SpecimenApplications.PathOf($"{name}.txt"));
        Assert.Equal(transcript, await SpecimenApplications.PlayAsync(assembly, machine, keys ?? Keys, transcript));
        Assert.Equal(
            transcript[^2..],
            await SpecimenApplications.PlayAsync(assembly, machine, keys ?? Keys, transcript[^2..])
        );
    }

    private static string Unpack(string name, string directory)
    {
        Directory.CreateDirectory(directory);
        using var file = File.OpenRead(SpecimenApplications.PathOf($"{name}.tar.zst"));
        using var archive = new ZstandardStream(file, CompressionMode.Decompress);
        TarFile.ExtractToDirectory(archive, directory, overwriteFiles: false);
        return directory;
    }
}
