using Praetor.Foundation.Wire;

namespace Praetor.Model.Mesh;

/// <summary>A leaf certificate of the mesh. Servers do not store it; its indexes are those of a <see cref="CALeafRequest"/>.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record IssuedCert : IRaftIndexed
{
    /// <summary>Its bytes in hex with colons.</summary>
    public string SerialNumber { get; init; } = "";

    /// <summary>The leaf, and then the intermediates of the active root.</summary>
    [JsonField(OmitEmpty = true)]
    public string CertPEM { get; init; } = "";

    /// <summary>Empty in the reply of a server: the key stays with the agent that made it.</summary>
    [JsonField(OmitEmpty = true)]
    public string PrivateKeyPEM { get; init; } = "";

    /// <summary>The name of the service, if the leaf is for one.</summary>
    [JsonField(OmitEmpty = true)]
    public string Service { get; init; } = "";

    /// <summary>The SPIFFE ID of that service.</summary>
    [JsonField(OmitEmpty = true)]
    public string ServiceURI { get; init; } = "";

    /// <summary>The name of the node, if the leaf is for a client agent.</summary>
    [JsonField(OmitEmpty = true)]
    public string Agent { get; init; } = "";

    /// <summary>The SPIFFE ID of that agent.</summary>
    [JsonField(OmitEmpty = true)]
    public string AgentURI { get; init; } = "";

    /// <summary>The SPIFFE ID, if the leaf is for a server.</summary>
    [JsonField(OmitEmpty = true)]
    public string ServerURI { get; init; } = "";

    /// <summary>The text <c>mesh-gateway</c>, if the leaf is for one.</summary>
    [JsonField(OmitEmpty = true)]
    public string Kind { get; init; } = "";

    /// <summary>The SPIFFE ID of that gateway.</summary>
    [JsonField(OmitEmpty = true)]
    public string KindURI { get; init; } = "";

    /// <summary>The start of its validity.</summary>
    public GoTime ValidAfter { get; init; } = GoTime.Zero;

    /// <summary>The end of its validity.</summary>
    public GoTime ValidBefore { get; init; } = GoTime.Zero;

    /// <inheritdoc/>
    public ulong CreateIndex { get; init; }

    /// <inheritdoc/>
    public ulong ModifyIndex { get; init; }
}
