using System.Net;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Service1;

// Who may use the routes. Replace it with ASP.NET Core's authentication if callers need identities of their own.
internal static class Access
{
    public const string Refusal = "send the header 'Authorization: Bearer TOKEN', with the host's setting 'token'";

    public static WebApplication RequireToken(this WebApplication app, string? token)
    {
        app.Use(
            (context, next) =>
                Allows(context, token)
                    ? next(context)
                    : Results.Problem(Refusal, statusCode: StatusCodes.Status401Unauthorized).ExecuteAsync(context)
        );
        return app;
    }

    // Without a token, only requests to a loopback address or a Unix socket are served.
    public static bool Allows(HttpContext context, string? token) =>
        string.IsNullOrEmpty(token)
            ? context.Connection.LocalIpAddress is not { } address || IPAddress.IsLoopback(address)
            : CryptographicOperations.FixedTimeEquals(
                Hash($"{context.Request.Headers.Authorization}"),
                Hash($"Bearer {token}")
            );

    // Hashes have one length, so a comparison's time does not reveal the token's.
    private static byte[] Hash(string text) => SHA256.HashData(Encoding.UTF8.GetBytes(text));
}
