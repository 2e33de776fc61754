using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;

namespace Mommie.Cli.Exploring;

/// <summary>Who may use the page. Any local user, and any site in the browser, can send requests to a loopback port.</summary>
internal sealed class PageAccess
{
    private readonly string token = RandomNumberGenerator.GetHexString(32, lowercase: true);

    /// <summary>The address that admits its holder.</summary>
    internal string AddressAt(int port) => $"http://{HostAt(port)}/?token={token}";

    /// <summary>Why the request is refused; null if it is admitted.</summary>
    internal string? Refusal(HttpContext context)
    {
        var headers = context.Request.Headers;
        var host = HostAt(context.Connection.LocalPort);
        // A site that rebinds its own name to 127.0.0.1 still sends that name as the Host.
        if (headers.Host != host)
            return $"the Host is not {host}";
        if (headers.Origin.Count > 0 && headers.Origin != $"http://{host}")
            return "the request comes from another site";
        var given = Encoding.UTF8.GetBytes(context.Request.Query["token"].ToString());
        return CryptographicOperations.FixedTimeEquals(given, Encoding.UTF8.GetBytes(token))
            ? null
            : "the token is missing or wrong";
    }

    private static string HostAt(int port) => string.Create(CultureInfo.InvariantCulture, $"127.0.0.1:{port}");
}
