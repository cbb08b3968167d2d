using Praetor.Foundation.Wire;

namespace Praetor.Model.Mesh;

/// <summary>
/// A leaf certificate of the mesh. Servers do not store it; its indexes are those of a <see cref="CALeafRequest"/>.
/// </summary>
[WireRecord]
[JsonRecord]
public sealed partial record IssuedCert : IRaftIndexed
{
    /// <summary>The serial number, as hexadecimal bytes with colons between them.</summary>
    public string SerialNumber { get; init; } = "";

    /// <summary>
    /// The leaf certificate, followed by the intermediate certificates of the active root, in PEM format.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string CertPEM { get; init; } = "";

    /// <summary>The private key in PEM format. The agent creates the key and does not send it to the servers.</summary>
    [JsonField(OmitEmpty = true)]
    public string PrivateKeyPEM { get; init; } = "";

    /// <summary>The name of the service, if the certificate is for a service.</summary>
    [JsonField(OmitEmpty = true)]
    public string Service { get; init; } = "";

    /// <summary>The SPIFFE ID, if the certificate is for a service.</summary>
    [JsonField(OmitEmpty = true)]
    public string ServiceURI { get; init; } = "";

    /// <summary>The node name, if the certificate is for a client agent.</summary>
    [JsonField(OmitEmpty = true)]
    public string Agent { get; init; } = "";

    /// <summary>The SPIFFE ID, if the certificate is for a client agent.</summary>
    [JsonField(OmitEmpty = true)]
    public string AgentURI { get; init; } = "";

    /// <summary>The SPIFFE ID, if the certificate is for a server.</summary>
    [JsonField(OmitEmpty = true)]
    public string ServerURI { get; init; } = "";

    /// <summary>The value is <c>mesh-gateway</c> if the certificate is for a mesh gateway.</summary>
    [JsonField(OmitEmpty = true)]
    public string Kind { get; init; } = "";

    /// <summary>The SPIFFE ID, if the certificate is for a mesh gateway.</summary>
    [JsonField(OmitEmpty = true)]
    public string KindURI { get; init; } = "";

    /// <inheritdoc cref="CARoot.NotBefore"/>
    public GoTime ValidAfter { get; init; } = GoTime.Zero;

    /// <inheritdoc cref="CARoot.NotAfter"/>
    public GoTime ValidBefore { get; init; } = GoTime.Zero;

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }
}
