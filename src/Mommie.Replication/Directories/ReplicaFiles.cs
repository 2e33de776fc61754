using System.Globalization;
using System.Text;
using Mommie.Runtime.Modules.Logs;

namespace Mommie.Replication.Directories;

/// <summary>The library's own files in a replica's directory. Each is text, for the operator to read.</summary>
internal sealed record ReplicaFiles(string Directory)
{
    /// <summary>
    /// The <c>LatestVersion</c> of its last start; null if it has not run from this directory. An ordered call could not ask
    /// for this, because all replicas must give the same answer.
    /// </summary>
    public long? LatestVersion => Numbers("latest-version") is [var version] ? version : null;

    /// <summary>The newest service format that its last start could run; null if it has not run from this directory.</summary>
    public long? LatestFormat => Numbers("latest-format") is [var format] ? format : null;

    /// <summary>The file that holds the position of the batch that the replica was executing when it last died.</summary>
    public string ExecutingPath => PathOf("executing");

    public long? Executing => Numbers("executing") is [> 0 and var position] ? position : null;

    /// <summary>The file whose presence keeps a diverged replica from starting.</summary>
    public string DivergedPath => PathOf("diverged");

    public string? Diverged => Read("diverged")?.Trim();

    /// <summary>Why the replica was stopped as diverged, or as an old copy of itself; null if it was not.</summary>
    public string? Fault =>
        Diverged ?? (File.Exists(PathOf("rolled-back")) ? "the replica has lost state, as a peer has proved" : null);

    /// <summary>The positions of the batches that are not executed.</summary>
    public HashSet<long> Skipped => [.. Numbers("skipped")];

    /// <summary>Whether its log has been seen to reach service format 5, although its plan names an earlier one.</summary>
    public bool IsRaised => File.Exists(PathOf("raised"));

    public void MarkRaised() => Disk.Replace(PathOf("raised"), "The log has reached service format 5.\n"u8);

    public void Install(int version, int format)
    {
        Write("latest-version", [version]);
        Write("latest-format", [format]);
    }

    public void SetSkipped(long position, bool isSkipped) =>
        Write("skipped", [.. (isSkipped ? Skipped.Union([position]) : Skipped.Except([position])).Order()]);

    public void MarkDiverged(string reason) => Disk.Replace(DivergedPath, Encoding.UTF8.GetBytes(reason + "\n"));

    private string PathOf(string name) => Path.Combine(Directory, name);

    private string? Read(string name) => File.Exists(PathOf(name)) ? File.ReadAllText(PathOf(name)) : null;

    private List<long> Numbers(string name) =>
        [
            .. (Read(name) ?? "")
                .Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
                .Select(word =>
                    long.TryParse(word, CultureInfo.InvariantCulture, out var number) ? number : (long?)null
                )
                .OfType<long>(),
        ];

    private void Write(string name, List<long> numbers)
    {
        if (!Numbers(name).SequenceEqual(numbers))
        {
            var lines = numbers.Select(number => FormattableString.Invariant($"{number}\n"));
            Disk.Replace(PathOf(name), Encoding.ASCII.GetBytes(string.Concat(lines)));
        }
    }
}
