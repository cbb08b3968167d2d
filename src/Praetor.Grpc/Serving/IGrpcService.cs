namespace Praetor.Grpc.Serving;

/// <summary>A service that a <see cref="GrpcServer"/> serves. One object answers all calls, on any thread.</summary>
public interface IGrpcService
{
    /// <summary>
    /// Names the requests that it accepts, and binds its methods. Called once, for the server's first connection.
    /// </summary>
    void AddTo(GrpcMethods methods);
}
