namespace Praetor.Model.Rpc;

/// <summary>The fields that a server needs to route and authorize a request.</summary>
public interface IServerRequest
{
    /// <summary>The secret of the caller's token; empty for the anonymous token.</summary>
    string Token { get; }

    /// <summary>The datacenter that handles the request, or empty for the receiving server's datacenter.</summary>
    string Datacenter => "";
}
