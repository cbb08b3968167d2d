using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl.AuthMethodConfigs;

/// <summary>The <c>Config</c> of an auth method of the type <c>kubernetes</c>.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record KubernetesConfig
{
    /// <summary>The API server: a URL, or a host with an optional port.</summary>
    public string Host { get; init; } = "";

    public string CACert { get; init; } = "";

    /// <summary>The token that the servers use to call the Kubernetes TokenReview API.</summary>
    [FieldName("ServiceAccountJWT")]
    public string ServiceAccountJwt { get; init; } = "";
}
