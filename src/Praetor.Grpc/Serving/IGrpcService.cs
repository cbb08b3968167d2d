namespace Praetor.Grpc.Serving;

/// <summary>A service that a <see cref="GrpcServer"/> serves. One object handles all calls, on any thread.</summary>
public interface IGrpcService
{
    /// <summary>
    /// Declares the service's request types and binds its methods. Called once, at the server's first connection.
    /// </summary>
    void AddTo(GrpcMethods methods);
}
