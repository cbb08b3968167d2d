namespace Praetor.Foundation.Aws;

/// <summary>
/// The names in the bearer token of <c>aws-iam</c>. The token is a JSON object with a signed request for
/// <c>sts:GetCallerIdentity</c>; all members but the method are base64. Four headers of that request may hold a second
/// signed request, for <c>iam:GetRole</c> or <c>iam:GetUser</c>.
/// </summary>
public static class AwsLoginFormat
{
    public const string Method = "iam_http_request_method";
    public const string Url = "iam_request_url";
    public const string Headers = "iam_request_headers";
    public const string Body = "iam_request_body";

    public const string ServerIdHeader = "X-Consul-IAM-ServerID";
    public const string EntityMethodHeader = "X-Consul-IAM-GetEntity-Method";
    public const string EntityUrlHeader = "X-Consul-IAM-GetEntity-URL";
    public const string EntityHeadersHeader = "X-Consul-IAM-GetEntity-Headers";
    public const string EntityBodyHeader = "X-Consul-IAM-GetEntity-Body";

    public const string StsEndpoint = "https://sts.amazonaws.com";
    public const string IamEndpoint = "https://iam.amazonaws.com";
}
