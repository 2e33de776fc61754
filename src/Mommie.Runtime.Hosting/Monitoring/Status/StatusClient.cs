using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Mommie.Runtime.Hosting.Monitoring.Status;

/// <summary>Asks a <see cref="StatusServer"/>.</summary>
internal static class StatusClient
{
    /// <summary>The reports of the host's nodes; null if that host is gone.</summary>
    /// <exception cref="IOException">It accepted the connection, but gave no valid answer.</exception>
    public static async Task<NodeReport[]?> AskAsync(StatusEndpoint endpoint, CancellationToken cancellation)
    {
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            await socket.ConnectAsync(endpoint.Address, cancellation).ConfigureAwait(false);
            using var stream = new NetworkStream(socket);
            await stream.WriteAsync(Encoding.ASCII.GetBytes(endpoint.ClientSecret), cancellation).ConfigureAwait(false);
            return await StatusEndpoint.ExpectAsync(stream, endpoint.ServerSecret, cancellation).ConfigureAwait(false)
                ? await JsonSerializer
                    .DeserializeAsync(stream, StatusJson.Default.NodeReportArray, cancellation)
                    .ConfigureAwait(false)
                : null;
        }
        catch (SocketException e)
            when (e.SocketErrorCode is SocketError.ConnectionRefused or SocketError.AddressNotAvailable)
        {
            return null;
        }
        catch (Exception e) when (e is SocketException or JsonException or ArgumentException)
        {
            throw new IOException(e.Message, e);
        }
    }
}

/// <summary>The reply of a <see cref="StatusServer"/>. Unknown members are ignored, since node and tool may differ in version.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(NodeReport[]))]
internal sealed partial class StatusJson : JsonSerializerContext;
