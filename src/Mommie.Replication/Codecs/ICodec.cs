namespace Mommie.Replication;

/// <summary>Serialises commands, results, keys or values. It must be deterministic and thread-safe.</summary>
/// <typeparam name="T">The type.</typeparam>
public interface ICodec<T>
{
    /// <summary>Serialises a value. Equal values must give equal bytes.</summary>
    /// <param name="value">The value.</param>
    /// <returns>The bytes, which the codec must not change afterwards.</returns>
    byte[] Encode(T value);

    /// <summary>Deserialises a value, and throws if the bytes are none. A command's bytes may be anything.</summary>
    /// <param name="bytes">The bytes.</param>
    /// <returns>The value.</returns>
    T Decode(ReadOnlySpan<byte> bytes);
}
