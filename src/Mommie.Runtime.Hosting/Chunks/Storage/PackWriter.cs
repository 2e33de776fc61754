using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Hosting.Chunks.Storage;

/// <summary>Runs the rounds of a <see cref="PackStore"/> one after the other, off the event loop, on which it is called.</summary>
/// <param name="packs">The store, after recovery.</param>
/// <param name="directory">Its files.</param>
/// <param name="stored">Takes each value that has become durable.</param>
/// <param name="failed">Takes the error after which nothing more is written.</param>
internal sealed class PackWriter(
    PackStore packs,
    IPackDirectory directory,
    Action<Content> stored,
    Action<LogException> failed
)
{
    private readonly List<Content> queued = [];
    private List<ChunkId> released = [];
    private bool hasGarbage;
    private bool isRunning;

    /// <summary>The bytes of new chunks since the start.</summary>
    public long Written { get; private set; }

    public void Store(Content content)
    {
        queued.Add(content);
        Start();
    }

    /// <summary>Releases one hold on each root, and reclaims what is garbage.</summary>
    public void Release(IEnumerable<ChunkId> roots)
    {
        released.AddRange(roots);
        hasGarbage = true;
        Start();
    }

    private void Start()
    {
        if (!isRunning)
        {
            isRunning = true;
            _ = RunAsync();
        }
    }

    private async Task RunAsync()
    {
        try
        {
            while (queued.Count > 0 || released.Count > 0 || hasGarbage)
            {
                await RoundAsync();
            }

            isRunning = false;
        }
        catch (Exception e)
        {
            failed(e as LogException ?? new($"{directory.Name} cannot be written: {e.Message}", e));
        }
    }

    private async Task RoundAsync()
    {
        var (values, roots) = (queued.ToList(), released);
        released = [];
        RoundResult result = null!;
        await directory.Run(() => result = packs.Round(values.Select(content => content.Root), roots));

        Written += result.Bytes;
        hasGarbage = result.HasGarbage;
        queued.RemoveAll(content => result.Stored.Contains(content.Id));
        values.FindAll(content => result.Stored.Contains(content.Id)).ForEach(stored);
    }
}
