using System.Security.Cryptography;

namespace Mommie.Runtime.Modules.Platform;

/// <summary>The machine's random numbers, or those that a simulation's seed decides.</summary>
internal static class Entropy
{
    /// <summary>Outside a simulation, these are fit for keys.</summary>
    public static byte[] Bytes(int count)
    {
        if (Simulated.Process is not { } process)
        {
            return RandomNumberGenerator.GetBytes(count);
        }

        var bytes = new byte[count];
        process.Fill(bytes);
        return bytes;
    }

    public static Guid NewGuid() => Simulated.IsRunning ? new(Bytes(16)) : Guid.NewGuid();

    /// <summary>A non-negative number that is cheap, and no secret.</summary>
    public static long Number() =>
        Simulated.IsRunning ? BitConverter.ToInt64(Bytes(sizeof(long))) & long.MaxValue : Random.Shared.NextInt64();

    /// <summary>The same, from 0 to 1.</summary>
    public static double Fraction() => Number() / (double)long.MaxValue;
}
