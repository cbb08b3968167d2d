using System.Security.Cryptography;
using System.Text;
using Grpc.Core;

namespace Praetor.Grpc;

/// <summary>The header that carries the caller's token, except where a request has a field for it.</summary>
public static class TokenHeader
{
    internal const string Name = "x-consul-token";

    // Half of the size limit for all headers of a call.
    private const int LengthMax = 4096;

    /// <summary>The secret that the caller sent; empty for none.</summary>
    /// <remarks>
    /// This avoids <see cref="ServerCallContext.RequestHeaders"/>, which throws if any other header is malformed.
    /// </remarks>
    public static string Token(this ServerCallContext call) => call.GetHttpContext().Request.Headers[Name].ToString();

    /// <summary>
    /// Builds the headers that carry a secret. A secret that is not a valid header value is replaced by its hash, which
    /// matches no token. Otherwise the call would fail like a broken connection, and any client could make its agent
    /// switch servers.
    /// </summary>
    public static Metadata Build(string token)
    {
        if (token.Length == 0)
        {
            return [];
        }

        if (token.Length <= LengthMax && !token.AsSpan().ContainsAnyExceptInRange(' ', '~'))
        {
            return new Metadata { { Name, token } };
        }

        return new Metadata { { Name, Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(token))) } };
    }
}
