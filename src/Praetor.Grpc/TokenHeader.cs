using Grpc.Core;

namespace Praetor.Grpc;

/// <summary>The header that carries the caller's token, except where a request has a field for it.</summary>
public static class TokenHeader
{
    private const string Name = "x-consul-token";

    /// <summary>The secret that the caller sent; empty for none.</summary>
    /// <remarks>Not from <see cref="ServerCallContext.RequestHeaders"/>, which throws if any other header is malformed.</remarks>
    public static string Token(this ServerCallContext call) => call.GetHttpContext().Request.Headers[Name].ToString();

    /// <summary>The headers of a call with this secret.</summary>
    public static Metadata Of(string token) => token.Length > 0 ? new Metadata { { Name, token } } : [];
}
