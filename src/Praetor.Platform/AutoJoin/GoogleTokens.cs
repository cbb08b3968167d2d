using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Praetor.Files;

namespace Praetor.Platform.AutoJoin;

/// <summary>
/// Gets Google Cloud access tokens for the service account or the user in <c>credentials_file</c>, or else for the
/// instance's service account.
/// </summary>
internal sealed class GoogleTokens(CloudApi api, AutoJoinSeams seams)
{
    private const string Scope = "https://www.googleapis.com/auth/compute.readonly";
    private const int LifetimeSeconds = 600;

    public async Task<string> GetAsync(JoinQuery query, CancellationToken cancellationToken)
    {
        using var request = query.Value("credentials_file") is { Length: > 0 } file
            ? BuildFileRequest(Read(file))
            : BuildMetadataRequest("instance/service-accounts/default/token");
        return (await api.JsonAsync(request, cancellationToken)).TextAt("access_token");
    }

    /// <summary>The project that the instance belongs to.</summary>
    public async Task<string> ProjectAsync(CancellationToken cancellationToken)
    {
        using var request = BuildMetadataRequest("project/project-id");
        return Encoding.UTF8.GetString(await api.SendAsync(request, cancellationToken));
    }

    // https://cloud.google.com/compute/docs/metadata/querying-metadata
    private HttpRequestMessage BuildMetadataRequest(string path)
    {
        var host = seams.Environment("GCE_METADATA_HOST") is { Length: > 0 } set ? set : "metadata.google.internal";
        var request = new HttpRequestMessage(
            HttpMethod.Get,
            CloudApi.ParseUrl($"http://{host}/computeMetadata/v1/{path}")
        );
        request.Headers.Add("Metadata-Flavor", "Google");
        return request;
    }

    private static JsonElement Read(string file)
    {
        try
        {
            using var document = JsonDocument.Parse(HostFile.ReadAllText(file));
            return document.RootElement.Clone();
        }
        catch (Exception failure) when (failure is JsonException or IOException or UnauthorizedAccessException)
        {
            throw new AutoJoinException($"discover-gce: credentials_file {file}: {failure.Message}", failure);
        }
    }

    private HttpRequestMessage BuildFileRequest(JsonElement file) =>
        file.TextAt("type") switch
        {
            "" or "service_account" => BuildAccountRequest(file),
            "authorized_user" => BuildUserRequest(file),
            var other => throw new AutoJoinException(
                $"discover-gce: a credentials file of the type {other} is not supported. Use the key of a service account"
            ),
        };

    /// <summary>Uses the refresh token that <c>gcloud auth application-default login</c> has stored.</summary>
    private static HttpRequestMessage BuildUserRequest(JsonElement user) =>
        new(
            HttpMethod.Post,
            user.TextAt("token_uri") is { Length: > 0 } given ? given : "https://oauth2.googleapis.com/token"
        )
        {
            Content = new FormUrlEncodedContent([
                new("grant_type", "refresh_token"),
                new("client_id", user.TextAt("client_id")),
                new("client_secret", user.TextAt("client_secret")),
                new("refresh_token", user.TextAt("refresh_token")),
            ]),
        };

    /// <summary>
    /// Authenticates the service account with a signed JWT:
    /// https://developers.google.com/identity/protocols/oauth2/service-account.
    /// </summary>
    private HttpRequestMessage BuildAccountRequest(JsonElement account)
    {
        var address = account.TextAt("token_uri");
        var now = seams.Time.GetUtcNow().ToUnixTimeSeconds();
        var expiry = (now + LifetimeSeconds).ToString(CultureInfo.InvariantCulture);
        var claims =
            $$"""{"iss":{{Json(account.TextAt("client_email"))}},"scope":"{{Scope}}","aud":{{Json(address)}},"iat":{{now}},"exp":{{expiry}}}""";
        var text = $"{Encode("""{"alg":"RS256","typ":"JWT"}""")}.{Encode(claims)}";
        using var key = RSA.Create();
        byte[] signature;
        try
        {
            key.ImportFromPem(account.TextAt("private_key"));
            signature = key.SignData(
                Encoding.ASCII.GetBytes(text),
                HashAlgorithmName.SHA256,
                RSASignaturePadding.Pkcs1
            );
        }
        catch (Exception malformed) when (malformed is ArgumentException or CryptographicException)
        {
            throw new AutoJoinException("discover-gce: the credentials file has no usable private_key", malformed);
        }

        return new HttpRequestMessage(HttpMethod.Post, address)
        {
            Content = new FormUrlEncodedContent([
                new("grant_type", "urn:ietf:params:oauth:grant-type:jwt-bearer"),
                new("assertion", $"{text}.{Base64Url.EncodeToString(signature)}"),
            ]),
        };
    }

    private static string Json(string text) => $"\"{JsonEncodedText.Encode(text)}\"";

    private static string Encode(string text) => Base64Url.EncodeToString(Encoding.UTF8.GetBytes(text));
}
