namespace Mommie.Replication.Testing.Worlds;

/// <summary>The clocks and timers of one simulated process.</summary>
internal sealed class VirtualTime(World world, SimulatedProcess process) : TimeProvider
{
    private static readonly DateTimeOffset Start = DateTimeOffset.UnixEpoch.AddYears(60);
    private static readonly TimeSpan Uptime = TimeSpan.FromHours(1);

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => (Uptime + world.Now).Ticks;

    public override DateTimeOffset GetUtcNow() => Start + world.Now + process.Machine.ClockLead;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new VirtualTimer(world, process, () => callback(state));
        timer.Change(dueTime, period);
        return timer;
    }

    private sealed class VirtualTimer(World world, SimulatedProcess process, Action? ring) : ITimer
    {
        private int setting;

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            var own = ++setting;
            if (dueTime != Timeout.InfiniteTimeSpan && world.CheckThread())
            {
                world.Scheduler.After(dueTime, Due);
            }

            return ring is not null;

            void Due()
            {
                if (own == setting)
                {
                    process.Dispatch(Ring);
                }
            }

            // The process may have been paused in between.
            void Ring()
            {
                if (own == setting)
                {
                    Change(period > TimeSpan.Zero ? period : Timeout.InfiniteTimeSpan, period);
                    ring?.Invoke();
                }
            }
        }

        public void Dispose() => (ring, setting) = (null, setting + 1);

        public ValueTask DisposeAsync()
        {
            Dispose();
            return default;
        }
    }
}
