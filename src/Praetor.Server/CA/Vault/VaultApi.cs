using System.Globalization;
using System.Text;
using Praetor.Acl.Jwt;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Foundation.Wire;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Server.CA.Vault;

/// <summary>A request to Vault: https://developer.hashicorp.com/vault/api-docs.</summary>
/// <param name="Method">The HTTP method.</param>
/// <param name="Path">The path after <c>/v1/</c>, not escaped.</param>
/// <param name="Namespace">The Vault namespace, or an empty string.</param>
/// <param name="Body">The members of the JSON body, or null for no body.</param>
internal sealed record VaultCall(string Method, string Path, string Namespace, (string, object?)[]? Body = null);

/// <summary>
/// Sends requests to one Vault. It reads the TLS files for each request, so that a replaced file takes effect at once.
/// This class is thread-safe.
/// </summary>
internal sealed class VaultApi(VaultConfig config, ServerSeams seams)
{
    // Vault's error texts are truncated, because they go to clients and to the log.
    private const int ErrorLengthMax = 600;

    // Limits concurrent requests, so that a hanging Vault cannot use up the server's file descriptors. At 50 ms per
    // request, the limit allows 600 requests a second.
    private readonly AsyncSlots _connections = new(32);

    /// <summary>Parses the JSON object in a response. The result is empty if the body is empty or invalid.</summary>
    public static ForeignJson ParseJson(WebReply response)
    {
        try
        {
            return ForeignJson.Read(response.Body);
        }
        catch (AuthMethodException)
        {
            // The caller handles this like a response that lacks the expected JSON member.
            return default;
        }
    }

    /// <summary>Returns the response if its status indicates success.</summary>
    /// <exception cref="CAException">The response has an error status.</exception>
    public static WebReply EnsureSuccess(VaultCall call, WebReply response)
    {
        if (response.IsSuccess)
        {
            return response;
        }

        var errors = string.Join("; ", ParseJson(response)["errors"].Items.Select(static it => it.Text.Trim()));
        var text = string.Concat(errors.Take(ErrorLengthMax).Select(static it => char.IsControl(it) ? ' ' : it));
        throw new CAException(
            new RpcError(
                response.IsTemporaryFailure ? RpcErrorCode.NotReady : RpcErrorCode.Invalid,
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{DescribeCall(call)} with status {response.Status}: {text}"
                )
            )
        );
    }

    /// <summary>Builds a JSON object for use in a request body.</summary>
    public static WireMap<object?> BuildObject(params (string Name, object? Value)[] members) =>
        WireMap.From(members.Select(static it => KeyValuePair.Create(it.Name, it.Value)));

    /// <summary>Reads a file on this server, and trims the surrounding white space.</summary>
    /// <exception cref="CAException">The file cannot be read.</exception>
    public string GetText(string path)
    {
        var reason = "this server has no file access";
        return seams.Files?.Read(path, out reason)?.Trim() ?? throw new CAException($"open {path}: {reason}");
    }

    /// <summary>Returns the response regardless of its status. Removes the token from an error response.</summary>
    /// <exception cref="CAException">Vault does not respond.</exception>
    public async ValueTask<WebReply> SendAsync(VaultCall call, string token, CancellationToken cancellationToken)
    {
        await _connections.AcquireAsync(cancellationToken);
        try
        {
            var response = await seams.Web.SendAsync(BuildRequest(call, token), cancellationToken);
            return response.IsSuccess || token.Length == 0 ? response : Without(token, response);
        }
        catch (IOException failure)
        {
            throw new CAException(new RpcError(RpcErrorCode.NotReady, $"{DescribeCall(call)}: {failure.Message}"));
        }
        finally
        {
            _connections.Release();
        }
    }

    private static string DescribeCall(VaultCall call) => $"Vault request failed: {call.Method} /v1/{call.Path}";

    private static WebReply Without(string token, WebReply response)
    {
        var text = Encoding.UTF8.GetString(response.Body).Replace(token, "<token>", StringComparison.Ordinal);
        return response with { Body = Encoding.UTF8.GetBytes(text) };
    }

    private WebCall BuildRequest(VaultCall call, string token)
    {
        (string, string Value)[] headers =
        [
            ("X-Vault-Request", "true"),
            ("X-Vault-Token", token),
            ("X-Vault-Namespace", call.Namespace),
        ];
        var path = string.Join('/', call.Path.Split('/').Select(Uri.EscapeDataString));
        return new WebCall(
            Uri.TryCreate($"{config.Address}/v1/{path}", UriKind.Absolute, out var url)
                ? url
                : throw new IOException("invalid URL")
        )
        {
            Method = call.Method,
            Headers = [.. headers.Where(static header => header.Value.Length > 0)],
            Body = call.Body is { } body ? new ForeignJson(BuildObject(body)).ToJson() : null,
            CACertificates = CACertificates(),
            Certificate = config.CertFile.Length > 0 ? (GetText(config.CertFile), GetText(config.KeyFile)) : null,
            ServerName = config.TLSServerName,
            TrustsAnyServer = config.TLSSkipVerify,
        };
    }

    private string CACertificates()
    {
        var reason = "this server has no file access";
        IReadOnlyList<string> files =
            config.CAFile.Length > 0 ? [config.CAFile]
            : config.CAPath.Length == 0 ? []
            : seams.Files?.List(config.CAPath, out reason) ?? throw new CAException($"open {config.CAPath}: {reason}");
        // If a file or directory is configured, the result must not be empty. An empty string would trust the host's
        // CAs.
        return config is { CAFile: "", CAPath: "" } ? "" : string.Join('\n', files.Select(GetText)) + "\n";
    }
}
