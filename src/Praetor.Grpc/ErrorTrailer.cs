using Grpc.Core;
using Praetor.Model.Rpc;

namespace Praetor.Grpc;

/// <summary>Carries an error's code in a call between agents. Consul ignores the trailer.</summary>
internal static class ErrorTrailer
{
    private static readonly string Name = ErrorCodes.Header.ToLowerInvariant();

    public static Metadata Create(RpcError error) => new() { { Name, error.Code.Name } };

    /// <summary>Returns the name of the code, or null if the server has sent no code.</summary>
    public static string? Find(RpcException failed) => failed.Trailers.GetValue(Name);
}
