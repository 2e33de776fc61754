using Mommie.Runtime.Modules.Logs;

namespace Mommie.Hosting.Tests.Durability;

/// <summary>Makes one of the operations that change a directory or its files fail. A write that fails is torn.</summary>
/// <param name="inner">The directory.</param>
/// <param name="failingStep">The number of that operation.</param>
/// <param name="isCrash">Whether all later ones fail too, as if the process were gone.</param>
internal sealed class FaultyDirectory(ILogDirectory inner, int failingStep, bool isCrash) : ILogDirectory
{
    private int steps;

    public bool HasFailed => steps > failingStep;

    public bool HasReplacement => inner.HasReplacement;

    public ILogStorage OpenLog() => Open(inner.OpenLog);

    public ILogStorage OpenReplacement() => Open(inner.OpenReplacement);

    public void DeleteReplacement() => Step(inner.DeleteReplacement);

    public void Rename() => Step(inner.Rename);

    public void Sync() => Step(inner.Sync);

    public void Dispose() => inner.Dispose();

    private FaultyFile Open(Func<ILogStorage> open)
    {
        Step(() => { });
        return new(open(), this);
    }

    private void Step(Action whole, Action? torn = null)
    {
        var step = Interlocked.Increment(ref steps) - 1;
        if (step < failingStep || (step > failingStep && !isCrash))
        {
            whole();
            return;
        }

        (step == failingStep ? torn : null)?.Invoke();
        throw new IOException($"step {step} fails");
    }

    private sealed class FaultyFile(ILogStorage file, FaultyDirectory directory) : ILogStorage
    {
        public string Name => file.Name;

        public long Length => file.Length;

        public int Read(long at, Span<byte> bytes) => file.Read(at, bytes);

        public void Write(long at, ReadOnlySpan<byte> bytes)
        {
            var copy = bytes.ToArray();
            directory.Step(() => file.Write(at, copy), () => file.Write(at, copy.AsSpan(0, copy.Length / 2)));
        }

        public void Flush() => directory.Step(file.Flush);

        public void Cut(long length) => directory.Step(() => file.Cut(length));

        public void Dispose() => file.Dispose();
    }
}
