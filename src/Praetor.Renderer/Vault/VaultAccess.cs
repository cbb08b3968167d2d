using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Praetor.Files;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Renderer.Queries;
using Praetor.Renderer.Settings;
using Praetor.RestClient;
using Praetor.RestClient.Requests;

namespace Praetor.Renderer.Vault;

/// <summary>
/// Sends requests to Vault. The token comes from Vault Agent's file, the settings, the home directory or a login. Many
/// queries may use it concurrently. Methods throw <see cref="ApiException"/> if Vault does not respond or the token
/// cannot be obtained.
/// </summary>
/// <param name="before">The instance from before a reload, or null at startup.</param>
internal sealed class VaultAccess(SettingValues values, TimeProvider time, VaultAccess? before) : IDisposable
{
    private readonly ApiTransport _transport = new(ServerSettings.ForVault(values), handler: null);

    // Guards the next fields, and is held during the request, because a wrapped token can be unwrapped only once.
    private readonly AsyncSlots _turn = new(1);
    private (string Given, string Usable)? _token = before?.Unwrapped;

    // The timestamp of the last login, and the lease that Vault granted. A lease of zero never expires.
    private (long At, TimeSpan Lease) _login;

    /// <summary>The settings by which queries time their next request.</summary>
    public LeaseTimes Times { get; } =
        new(values.Duration("vault.default_lease_duration"), values.Get<double>("vault.lease_renewal_threshold"));

    /// <summary>Whether the token comes from a login, which can be repeated.</summary>
    public bool LogsIn => GivenToken().Length == 0 && Role.Length > 0;

    /// <summary>The time until two thirds of the last login's lease have passed. Null if its token never expires.</summary>
    public TimeSpan? UntilNextLogin =>
        _login.Lease > TimeSpan.Zero ? LeaseTimes.UntilRenewal(_login.Lease) - time.GetElapsedTime(_login.At) : null;

    private (string Given, string Usable)? Unwrapped =>
        _token is { Given.Length: > 0 } token && token.Given != token.Usable ? token : null;

    private string Role => values.Text("vault.k8s_auth_role_name");

    // TokenRenewal decides when to log in again, if it runs.
    private bool IsLoginExpiring => !TokenRenewal.IsWanted(values) && UntilNextLogin <= TimeSpan.Zero;

    /// <summary>Returns the body of a successful response, and throws for any other status.</summary>
    public static byte[] GetBody(ApiResponse response, string path) =>
        response.Status is HttpStatusCode.OK or HttpStatusCode.NoContent
            ? response.Body
            : throw new ApiException(
                $"Error making API request to /v1/{path}. Code: {(int)response.Status}. Errors: {FormatErrors(response)}"
            );

    /// <summary>Reads a path, or writes to it if there is a body. The response may have any status.</summary>
    /// <param name="path">Not escaped, after <c>/v1/</c>. Its parameters follow a <c>?</c>.</param>
    /// <param name="body">Null to read.</param>
    /// <param name="token">Null uses this process's own token.</param>
    public async Task<ApiResponse> SendAsync(
        string path,
        JsonObject? body,
        string? token,
        CancellationToken cancellationToken
    )
    {
        var parts = path.Split('?', 2);
        var request = new ApiRequest(
            body is null ? HttpMethod.Get : HttpMethod.Put,
            $"/v1/{GoUrl.Path(GoString.ToBytes(parts[0]))}"
        )
        {
            Body = body is null ? null : Encoding.UTF8.GetBytes(body.ToJsonString()),
            Token = token ?? await TokenAsync(logsInAgain: false, cancellationToken),
        };
        foreach (var pair in parts.Skip(1).SelectMany(static it => it.Split('&')).Select(static it => it.Split('=', 2)))
        {
            request.With(pair[0], pair.ElementAtOrDefault(1) ?? "");
        }

        return await Servers.SendAsync(_transport, request, TimeSpan.Zero, time, cancellationToken);
    }

    /// <summary>
    /// Returns the path's mount with a trailing slash if it is a KV version 2 engine, and otherwise null.
    /// </summary>
    public async Task<string?> VersionedMountAsync(string path, CancellationToken cancellationToken)
    {
        var response = await SendAsync(
            $"sys/internal/ui/mounts/{path.Split('?')[0]}",
            body: null,
            token: null,
            cancellationToken
        );
        if (response.Status is HttpStatusCode.TooManyRequests or >= HttpStatusCode.InternalServerError)
        {
            // A version 2 engine responds with 404 to the paths of version 1, which would render an empty list.
            throw new ApiException(
                $"the mount of {path} cannot be looked up: Vault responded with {(int)response.Status}"
            );
        }

        return response.Status != HttpStatusCode.OK
            ? null
            : JsonRecords.Parse(
                response.Body,
                static json =>
                    json.At("data") is var mount
                    && mount.At("type").Text() == "kv"
                    && mount.At("options").At("version").Text() == "2"
                        ? mount.At("path").Text()
                        : null
            );
    }

    /// <summary>The token of requests; empty if there is none.</summary>
    /// <param name="logsInAgain">Whether a token from a login is replaced.</param>
    public async Task<string> TokenAsync(bool logsInAgain, CancellationToken cancellationToken)
    {
        await _turn.AcquireAsync(cancellationToken);
        try
        {
            var given = GivenToken();
            if (
                _token is not { } token
                || token.Given != given
                || logsInAgain
                || (given.Length == 0 && IsLoginExpiring)
            )
            {
                _token = token = (given, await UsableTokenAsync(given));
            }

            return token.Usable;
        }
        finally
        {
            _turn.Release();
        }
    }

    public void Dispose() => _transport.Dispose();

    private string GivenToken()
    {
        var text = TokenText();
        // Vault's agent writes a wrapped token as JSON.
        return text.StartsWith('{')
            ? JsonRecords.Parse(Encoding.UTF8.GetBytes(text), static json => json.At("token").Text())
            : text;
    }

    private string TokenText()
    {
        if (values.Text("vault.vault_agent_token_file") is { Length: > 0 } file)
        {
            return ReadText(file);
        }

        if (values.Text("vault.token") is { Length: > 0 } token)
        {
            return token;
        }

        var home = Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".vault-token");
        return File.Exists(home) ? ReadText(home) : "";
    }

    private async Task<string> UsableTokenAsync(string given)
    {
        if (given.Length > 0 || Role.Length == 0)
        {
            return given.Length > 0 && values.Truth("vault.unwrap_token")
                ? (await ExchangeAsync("sys/wrapping/unwrap", [], given)).Token
                : given;
        }

        var account = values.Text("vault.k8s_service_account_token") is { Length: > 0 } text
            ? text
            : ReadText(values.Text("vault.k8s_service_account_token_path"));
        var login = new JsonObject { ["role"] = Role, ["jwt"] = account };
        var began = time.GetTimestamp();
        var (token, lease) = await ExchangeAsync(
            $"auth/{values.Text("vault.k8s_service_mount_path").Trim('/')}/login",
            login,
            token: ""
        );
        _login = (began, lease);
        return token;
    }

    // The query that started the exchange cannot cancel it, because all other queries need the token too.
    private async Task<(string Token, TimeSpan Lease)> ExchangeAsync(string path, JsonObject body, string token) =>
        JsonRecords.Parse(
            GetBody(await SendAsync(path, body, token, CancellationToken.None), path),
            static json => (Token: json.At("auth").At("client_token").Text(), Lease: LeaseTimes.GetLease(json))
        )
            is { Token.Length: > 0 } usable
            ? usable
            : throw new ApiException($"/v1/{path} returned no token");

    private static string ReadText(string path)
    {
        try
        {
            return HostFile.ReadAllText(path).Trim();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new ApiException(FileFailure.Opening(path, failure), failure);
        }
    }

    private static string FormatErrors(ApiResponse response) =>
        response.Body is [(byte)'{', ..]
            ? JsonRecords.Parse(
                response.Body,
                static json => string.Join("; ", json.At("errors").Items().Select(static it => it.Text().Trim()))
            )
            : response.Text.Trim();
}
