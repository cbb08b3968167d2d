using Praetor.Foundation.Wire;

namespace Praetor.Model.Mesh;

/// <summary>
/// The body of <c>POST /v1/agent/connect/authorize</c>: a connection whose certificate the caller has verified.
/// </summary>
[JsonRecord]
public sealed partial record ConnectAuthorizeRequest
{
    /// <summary>The name of the destination service. This field is required.</summary>
    public string Target { get; init; } = "";

    /// <summary>The SPIFFE ID from the client's certificate. This field is required.</summary>
    [FieldName("ClientCertURI")]
    public string ClientCertUri { get; init; } = "";

    /// <summary>
    /// The serial number of the client's certificate. The agent ignores this field, because certificates are not
    /// revoked.
    /// </summary>
    public string ClientCertSerial { get; init; } = "";
}

/// <summary>The response to a <see cref="ConnectAuthorizeRequest"/>.</summary>
[JsonRecord]
public sealed partial record ConnectAuthorizeResponse
{
    /// <summary>Whether the connection is allowed.</summary>
    public bool Authorized { get; init; }

    /// <summary>Names the intention or the default policy that decided.</summary>
    public string Reason { get; init; } = "";
}
