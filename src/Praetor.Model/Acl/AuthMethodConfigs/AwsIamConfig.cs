using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl.AuthMethodConfigs;

/// <summary>The <c>Config</c> of an auth method of the type <c>aws-iam</c>.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record AwsIamConfig
{
    /// <summary>
    /// If entity details are enabled, an ARN includes its path and may end in <c>*</c>. Otherwise it has no path and no
    /// wildcard.
    /// </summary>
    [FieldName("BoundIAMPrincipalARNs")]
    public IReadOnlyList<string>? BoundIamPrincipalArns { get; init; }

    [FieldName("EnableIAMEntityDetails")]
    public bool EnableIamEntityDetails { get; init; }

    /// <summary>The tags that binding rules may use.</summary>
    [FieldName("IAMEntityTags")]
    public IReadOnlyList<string>? IamEntityTags { get; init; }

    [FieldName("ServerIDHeaderValue")]
    public string ServerIdHeaderValue { get; init; } = "";

    public long MaxRetries { get; init; }

    [FieldName("IAMEndpoint")]
    public string IamEndpoint { get; init; } = "";

    [FieldName("STSEndpoint")]
    public string StsEndpoint { get; init; } = "";

    /// <summary>Names of further headers that a signed request may have.</summary>
    [FieldName("AllowedSTSHeaderValues")]
    public IReadOnlyList<string>? AllowedStsHeaderValues { get; init; }
}
