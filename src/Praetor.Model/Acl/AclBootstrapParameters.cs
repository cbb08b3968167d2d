using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl;

/// <summary>The optional body of <c>PUT /v1/acl/bootstrap</c>.</summary>
[JsonRecord(GoType = "api.BootstrapRequest")]
public sealed partial record AclBootstrapParameters
{
    /// <summary>The UUID to use as the token's secret ID. The default is a random UUID.</summary>
    public string BootstrapSecret { get; init; } = "";
}

/// <summary>The response of <c>PUT /v1/acl/bootstrap</c>.</summary>
[JsonRecord]
public sealed partial record AclBootstrapToken
{
    /// <summary>A copy of <c>SecretID</c>, for clients that were written before Consul 1.4.</summary>
    public string ID { get; init; } = "";

    [JsonField(Inline = true)]
    public AclToken Token { get; init; } = AclToken.Empty;
}
