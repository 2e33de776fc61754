using Microsoft.Extensions.DependencyInjection;
using Mommie.Replication;

namespace KeyValueStore;

/// <summary>Values travel as they are; the default, JSON, would put them in Base64. A NUL precedes a value.</summary>
internal sealed class StoreCodec : ICodec<Command>, ICodec<Lookup>
{
    public static IServiceCollection AddTo(IServiceCollection services) =>
        services.AddSingleton<ICodec<Command>, StoreCodec>().AddSingleton<ICodec<Lookup>, StoreCodec>();

    public byte[] Encode(Command value) =>
        value.Value is null ? Codec.Utf8.Encode(value.Key) : [.. Codec.Utf8.Encode(value.Key), 0, .. value.Value];

    public byte[] Encode(Lookup value) => value.Value is null ? [] : [0, .. value.Value];

    Command ICodec<Command>.Decode(ReadOnlySpan<byte> bytes) =>
        bytes.IndexOf((byte)0) is >= 0 and var end
            ? new(Codec.Utf8.Decode(bytes[..end]), bytes[(end + 1)..].ToArray())
            : new(Codec.Utf8.Decode(bytes));

    Lookup ICodec<Lookup>.Decode(ReadOnlySpan<byte> bytes) => new(bytes.IsEmpty ? null : bytes[1..].ToArray());
}
