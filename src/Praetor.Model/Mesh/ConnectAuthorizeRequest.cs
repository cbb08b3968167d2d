using Praetor.Foundation.Wire;

namespace Praetor.Model.Mesh;

/// <summary>The body of <c>POST /v1/agent/connect/authorize</c>: a connection whose certificate the caller has verified.</summary>
[JsonRecord]
public sealed partial record ConnectAuthorizeRequest
{
    /// <summary>The service that is called.</summary>
    public string Target { get; init; } = "";

    /// <summary>The SPIFFE ID of the calling service.</summary>
    [FieldName("ClientCertURI")]
    public string ClientCertUri { get; init; } = "";

    /// <summary>Not looked at, as in Consul: certificates are not revoked.</summary>
    public string ClientCertSerial { get; init; } = "";
}

/// <summary>The answer to a <see cref="ConnectAuthorizeRequest"/>.</summary>
[JsonRecord]
public sealed partial record ConnectAuthorizeResponse
{
    public bool Authorized { get; init; }

    /// <summary>The intention or the default that has decided, for people.</summary>
    public string Reason { get; init; } = "";
}
