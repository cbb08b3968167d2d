using System.Text;
using Praetor.Acl.Jwt;
using Praetor.Foundation.Aws;
using Praetor.Foundation.Network;
using Praetor.Foundation.Wire;
using Praetor.Mesh.CA;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Server.CA.Vault;

/// <summary>
/// Builds the request that logs in to Vault. <see cref="VaultSettings.Authorize"/> has already checked that the files of
/// the login may be read.
/// </summary>
internal sealed class VaultLogin(VaultAuthMethod method, VaultApi api, ServerSeams seams)
{
    private const string ServiceAccountFile = "/var/run/secrets/kubernetes.io/serviceaccount/token";

    // https://cloud.google.com/compute/docs/instances/verifying-instance-identity
    private const string GoogleAccounts =
        "http://metadata.google.internal/computeMetadata/v1/instance/service-accounts";

    // https://learn.microsoft.com/azure/virtual-machines/instance-metadata-service
    private const string AzureMetadata = "http://169.254.169.254/metadata";

    private readonly ForeignJson _given = new(method.Params ?? WireMap<object?>.Empty);

    /// <summary>Builds the login request with the current credential.</summary>
    /// <exception cref="CAException">A parameter is missing, or the credential cannot be read.</exception>
    public async ValueTask<VaultCall> CallAsync(string space, CancellationToken cancellationToken)
    {
        var user = method.Type switch
        {
            "ldap" or "userpass" or "okta" or "radius" => "/" + InPath("username"),
            "oci" => "/" + InPath("role"),
            _ => "",
        };
        var path = $"auth/{(method.MountPath.Length > 0 ? method.MountPath.Trim('/') : method.Type)}/login{user}";
        try
        {
            return new VaultCall("PUT", path, space, await BodyAsync(cancellationToken));
        }
        catch (Exception failure) when (failure is IOException or AuthMethodException)
        {
            throw new CAException(
                RpcErrorCode.NotReady,
                $"error reading the identity of this host for Vault: {failure.Message}"
            );
        }
    }

    private static (string, object?)[] ListMembers(ForeignJson json) =>
        [.. json.Members.Select(static it => (it.Key, it.Value))];

    private async ValueTask<(string, object?)[]> BodyAsync(CancellationToken cancellationToken) =>
        !VaultSettings.ReadsCredential(method)
            ? ListMembers(_given)
            : method.Type switch
            {
                "kubernetes" =>
                [
                    ("role", Required("role")),
                    ("jwt", api.GetText(Text("token_path", ServiceAccountFile))),
                ],
                "jwt" => [("role", Required("role")), ("jwt", api.GetText(Required("path")))],
                "approle" =>
                [
                    ("role_id", api.GetText(Required("role_id_file_path"))),
                    ("secret_id", Text("secret_id_file_path") is { Length: > 0 } file ? api.GetText(file) : ""),
                ],
                "aws" when Text("type", "iam") == "iam" => await BuildAwsLoginAsync(cancellationToken),
                "gcp" when Text("type", "gce") == "gce" => await BuildGoogleLoginAsync(cancellationToken),
                "azure" => await BuildAzureLoginAsync(cancellationToken),
                _ => throw new CAException(
                    $"Praetor cannot use the host's identity for this kind of {method.Type} login. Put the credential into Params"
                ),
            };

    private async ValueTask<(string, object?)[]> BuildAwsLoginAsync(CancellationToken cancellationToken)
    {
        var options = new AwsLoginOptions
        {
            IncludesEntity = false,
            StsEndpoint = Text("sts_endpoint"),
            Region = Text("region"),
            ServerId = Text("header_value"),
            ServerIdHeader = "X-Vault-AWS-IAM-Server-ID",
            AccessKeyId = Text("access_key"),
            SecretAccessKey = Text("secret_key"),
            SessionToken = Text("session_token"),
        };
        var sign = seams.AwsLogin ?? throw new IOException("this server has no AWS credentials");
        var signed = ForeignJson.Read(Encoding.UTF8.GetBytes(await sign(options, cancellationToken)));
        return [("role", Text("role")), .. ListMembers(signed)];
    }

    private async ValueTask<(string, object?)[]> BuildGoogleLoginAsync(CancellationToken cancellationToken)
    {
        var role = Required("role");
        var account = Uri.EscapeDataString(Text("service_account", "default"));
        var audience = Uri.EscapeDataString($"http://vault/{role}");
        var url = $"{GoogleAccounts}/{account}/identity?audience={audience}&format=full";
        var token = await MetadataAsync(url, ("Metadata-Flavor", "Google"), cancellationToken);
        return [("role", role), ("jwt", Encoding.UTF8.GetString(token))];
    }

    private async ValueTask<(string, object?)[]> BuildAzureLoginAsync(CancellationToken cancellationToken)
    {
        var (role, resource) = (Required("role"), Uri.EscapeDataString(Required("resource")));
        var machine = (await RequestAsync("instance?api-version=2021-05-01"))["compute"];
        var token = await RequestAsync(
            $"identity/oauth2/token?api-version=2018-02-01&resource={resource}{Parameter("object_id")}{Parameter("client_id")}"
        );
        return
        [
            ("role", role),
            ("jwt", token["access_token"].Text),
            ("vm_name", machine["name"].Text),
            ("vmss_name", machine["vmScaleSetName"].Text),
            ("resource_group_name", machine["resourceGroupName"].Text),
            ("subscription_id", machine["subscriptionId"].Text),
        ];

        string Parameter(string key) => Text(key) is { Length: > 0 } it ? $"&{key}={Uri.EscapeDataString(it)}" : "";

        async Task<ForeignJson> RequestAsync(string path) =>
            ForeignJson.Read(await MetadataAsync($"{AzureMetadata}/{path}", ("Metadata", "true"), cancellationToken));
    }

    private async Task<byte[]> MetadataAsync(string url, (string, string) header, CancellationToken cancellationToken)
    {
        var response = await seams.Web.SendAsync(new WebCall(new Uri(url)) { Headers = [header] }, cancellationToken);
        return response.IsSuccess
            ? response.Body
            : throw new IOException(
                FormattableString.Invariant($"the metadata service returned status {response.Status}")
            );
    }

    private string Text(string key, string fallback = "") => _given[key].Text is { Length: > 0 } text ? text : fallback;

    private string Required(string key) =>
        Text(key) is { Length: > 0 } text ? text : throw new CAException($"missing '{key}' value");

    private string InPath(string key) =>
        Text(key) is { Length: > 0 } text
            ? text
            : throw new CAException($"failed to get '{key}' from auth method params");
}
