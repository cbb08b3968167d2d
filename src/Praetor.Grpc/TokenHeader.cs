using System.Security.Cryptography;
using System.Text;
using Grpc.Core;

namespace Praetor.Grpc;

/// <summary>The header that carries the caller's token, except where a request has a field for it.</summary>
public static class TokenHeader
{
    internal const string Name = "x-consul-token";

    // Half of what all headers of a call may have.
    private const int LengthMax = 4096;

    /// <summary>The secret that the caller sent; empty for none.</summary>
    /// <remarks>
    /// Not from <see cref="ServerCallContext.RequestHeaders"/>, which throws if any other header is malformed.
    /// </remarks>
    public static string Token(this ServerCallContext call) => call.GetHttpContext().Request.Headers[Name].ToString();

    /// <summary>
    /// The headers of a call with this secret. One that no header can carry is replaced by a text that is no secret
    /// either: the call would fail like one whose connection broke, and any client could make its agent change the
    /// server.
    /// </summary>
    public static Metadata Of(string token)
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
