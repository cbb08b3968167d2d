using Praetor.Foundation.Wire;

namespace Praetor.Model.Mesh;

/// <summary>The private state of the built-in CA. No reply may contain it.</summary>
[WireRecord]
public sealed partial record CAProviderState : IRaftIndexed
{
    /// <summary>A hash of the settings that cause a rotation when they change.</summary>
    public string ID { get; init; } = "";

    /// <summary>The provider's private key, in PEM.</summary>
    public string PrivateKey { get; init; } = "";

    /// <summary>The provider's root certificate, in PEM.</summary>
    public string RootCert { get; init; } = "";

    /// <summary>In PEM; empty in the primary datacenter.</summary>
    public string IntermediateCert { get; init; } = "";

    /// <inheritdoc/>
    public ulong CreateIndex { get; init; }

    /// <inheritdoc/>
    public ulong ModifyIndex { get; init; }
}
