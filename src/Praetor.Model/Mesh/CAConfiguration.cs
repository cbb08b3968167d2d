using Praetor.Foundation.Wire;

namespace Praetor.Model.Mesh;

/// <summary>The configuration of the mesh's certificate authority. A datacenter has one.</summary>
[WireRecord]
[JsonRecord(DecodesItself = true)]
public sealed partial record CAConfiguration : IRaftIndexed
{
    /// <summary>The first label of the trust domain. A write that omits it keeps the stored value.</summary>
    [JsonField(Ignore = true)]
    public string ClusterID { get; init; } = "";

    /// <summary>
    /// The certificate authority (CA) provider, for example <c>consul</c> for the built-in CA, or <c>vault</c>.
    /// </summary>
    public string Provider { get; init; } = "";

    /// <summary>
    /// The provider's settings, for example <c>LeafCertTTL</c> and <c>PrivateKeyType</c>. A response includes any
    /// secrets in these settings.
    /// </summary>
    public IReadOnlyDictionary<string, object?>? Config { get; init; }

    /// <summary>
    /// Data that the provider keeps between restarts, such as the IDs of resources that it created. You cannot change
    /// this field.
    /// </summary>
    public IReadOnlyDictionary<string, string>? State { get; init; }

    /// <summary>Whether a rotation proceeds although the old provider cannot cross-sign the new root.</summary>
    [JsonField(Aliases = ["force_without_cross_signing"])]
    public bool ForceWithoutCrossSigning { get; init; }

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }
}
