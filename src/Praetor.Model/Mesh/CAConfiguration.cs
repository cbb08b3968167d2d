using Praetor.Foundation.Wire;

namespace Praetor.Model.Mesh;

/// <summary>The configuration of the mesh's certificate authority. A datacenter has one.</summary>
[WireRecord]
[JsonRecord(DecodesItself = true)]
public sealed partial record CAConfiguration : IRaftIndexed
{
    /// <summary>The first label of the trust domain. A write without one keeps the stored one.</summary>
    [JsonField(Ignore = true)]
    public string ClusterID { get; init; } = "";

    /// <summary>Such as <c>consul</c> or <c>vault</c>.</summary>
    public string Provider { get; init; } = "";

    /// <summary>The provider's settings as they were given, secrets included.</summary>
    public IReadOnlyDictionary<string, object?>? Config { get; init; }

    /// <summary>What the provider keeps for its next start, such as the IDs of resources that it has created.</summary>
    public IReadOnlyDictionary<string, string>? State { get; init; }

    /// <summary>Whether a rotation proceeds although the old provider cannot cross-sign the new root.</summary>
    [JsonField(Aliases = ["force_without_cross_signing"])]
    public bool ForceWithoutCrossSigning { get; init; }

    /// <inheritdoc/>
    public ulong CreateIndex { get; init; }

    /// <inheritdoc/>
    public ulong ModifyIndex { get; init; }
}
