using System.Text;
using Mommie.Runtime.Modules.Logs;
using Xunit;

namespace Mommie.Hosting.Tests.Durability;

/// <summary>The replacement of a log file. Here a snapshot is the concatenation of the groups that it replaces.</summary>
public sealed class CompactionTests : IDisposable
{
    private const int FileSize = 500;

    private readonly string folder = Directory.CreateTempSubdirectory("mommie-hosting-").FullName;

    public enum Outage
    {
        IoError,
        Kill,
        PowerLoss,
        PowerLossAfterRename,
        KillAndPowerLossAfterRestart,
    }

    private string LogPath => Path.Combine(folder, "log");

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Theory]
    [InlineData(Outage.IoError)]
    [InlineData(Outage.Kill)]
    [InlineData(Outage.PowerLoss)]
    [InlineData(Outage.PowerLossAfterRename)]
    [InlineData(Outage.KillAndPowerLossAfterRestart)]
    public async Task A_failure_at_any_step_loses_no_committed_group(Outage outage)
    {
        for (var step = 0; ; step++)
        {
            var disk = new MemoryDirectory();
            var faulty = new FaultyDirectory(disk, step, isCrash: outage != Outage.IoError);
            var committed = await CommitAndCompactAsync(faulty);
            if (outage is not (Outage.Kill or Outage.KillAndPowerLossAfterRestart))
            {
                disk.LosePower(keepsRename: outage == Outage.PowerLossAfterRename);
            }

            var recovered = await AssertRecoversAsync(disk, committed);
            if (outage == Outage.KillAndPowerLossAfterRestart)
            {
                disk.LosePower(keepsRename: false);
            }

            using var log = Open(disk);
            Assert.Equal(recovered + "z", Contents(log));
            if (!faulty.HasFailed)
            {
                Assert.Equal(("abcdef", true), (committed, step > 40));
                break;
            }
        }
    }

    [Theory]
    [InlineData(3)]
    [LongData(1)]
    public async Task A_kill_at_any_step_loses_no_committed_group_of_real_files(int stride)
    {
        for (var step = 0; ; step += stride)
        {
            File.Delete(LogPath);
            var faulty = new FaultyDirectory(new LogDirectory(LogPath), step, isCrash: true);
            var committed = await CommitAndCompactAsync(faulty);
            await AssertRecoversAsync(new LogDirectory(LogPath), committed);
            Assert.Equal(["log", "log.lock"], Directory.GetFiles(folder).Select(Path.GetFileName).Order());
            if (!faulty.HasFailed)
            {
                Assert.Equal(FileSize, new FileInfo(LogPath).Length);
                break;
            }
        }
    }

    [Fact]
    public async Task A_compacted_log_stays_locked_private_and_behind_its_symbolic_link()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "symbolic links need privileges");
        var target = Path.Combine(folder, "elsewhere");
        File.WriteAllBytes(target, []);
        File.CreateSymbolicLink(LogPath, target);
        using ICompactableLog log = Open(new LogDirectory(LogPath));
        Assert.Empty(log.Read());
        await log.CompactAsync("a"u8.ToArray(), FileSize, Task.CompletedTask);

        Assert.Equal((target, FileSize), (new FileInfo(LogPath).LinkTarget, new FileInfo(target).Length));
        Assert.Throws<IOException>(() => new LogDirectory(LogPath));
        Assert.Throws<IOException>(() => new LogFile(LogPath));
        Assert.True(
            OperatingSystem.IsWindows()
                || File.GetUnixFileMode(target) == (UnixFileMode.UserRead | UnixFileMode.UserWrite)
        );
    }

    [Fact]
    public async Task A_truncated_snapshot_is_not_taken_for_a_torn_write()
    {
        var disk = new MemoryDirectory();
        using (ICompactableLog log = Open(disk))
        {
            Assert.Empty(log.Read());
            await log.CompactAsync("abc"u8.ToArray(), FileSize, Task.CompletedTask);
            disk.OpenLog().Cut(log.SnapshotEnd - 1);
        }

        using var again = Open(disk);
        Assert.Contains(
            "the snapshot in r1/log is damaged",
            Assert.Throws<LogException>(() => Contents(again)).Message
        );
    }

    // Returns the groups whose commit was reported. One of them is committed while a snapshot is being written.
    private static async Task<string> CommitAndCompactAsync(ILogDirectory directory)
    {
        var committed = "";
        try
        {
            using ICompactableLog log = Open(directory);
            Assert.Empty(log.Read());
            foreach (var (before, during, after) in new[] { ("a", "b", "c"), ("d", "", "ef") })
            {
                await CommitAsync(before);
                var gate = new TaskCompletionSource();
                var compaction = log.CompactAsync(Encoding.UTF8.GetBytes(committed), FileSize, gate.Task);
                await CommitAsync(during);
                gate.SetResult();
                // After any failure, the log either refuses further groups or keeps them.
                await compaction.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                await CommitAsync(after);
            }

            async Task CommitAsync(string groups)
            {
                foreach (var group in groups)
                {
                    await log.WriteAsync(new[] { (byte)group });
                    committed += group;
                }
            }
        }
        catch (Exception e) when (e is IOException or LogException)
        {
            // The node would stop here.
        }

        return committed;
    }

    private static async Task<string> AssertRecoversAsync(ILogDirectory directory, string committed)
    {
        using var log = Open(directory);
        var recovered = Contents(log);
        Assert.StartsWith(committed, recovered, StringComparison.Ordinal);
        Assert.StartsWith(recovered, "abcdef", StringComparison.Ordinal);
        await log.WriteAsync("z"u8.ToArray());
        return recovered;
    }

    private static string Contents(StatementLog log) =>
        string.Concat(log.Read().Select(group => Encoding.UTF8.GetString(group.Span)));

    internal static StatementLog Open(ILogDirectory directory) =>
        StatementLog.Open(directory, new("p", "d", "e", "c1"), mayBegin: true, out var log, out var error, Now, Now)
            ? log
            : throw new LogException(error);

    private static Task Now(Action work)
    {
        try
        {
            work();
            return Task.CompletedTask;
        }
        catch (Exception e)
        {
            return Task.FromException(e);
        }
    }
}
