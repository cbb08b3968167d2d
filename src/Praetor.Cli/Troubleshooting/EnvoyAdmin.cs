using System.Text.Json;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.RestClient;
using Praetor.RestClient.Requests;

namespace Praetor.Cli.Troubleshooting;

/// <summary>The flag that names Envoy's admin interface, and requests to it. They carry no token.</summary>
internal sealed class EnvoyAdmin(GoFlagSet flags)
{
    // Envoy responds from memory, but a dump of thousands of clusters takes seconds.
    private static readonly TimeSpan ResponseTimeMax = TimeSpan.FromSeconds(30);

    private readonly GoFlag<string> _address = flags.AddString(
        "envoy-admin-endpoint",
        "localhost:19000",
        "The `address` of Envoy's admin interface."
    );

    /// <exception cref="ApiException">The request failed or timed out, or the response is not JSON.</exception>
    public async Task<JsonElement> RequestAsync(
        CommandContext context,
        ApiRequest request,
        CancellationToken cancellationToken
    )
    {
        using var transport = new ApiTransport(new ClientSettings { Address = _address.Value }, context.Network);
        using var late = new CancellationTokenSource(ResponseTimeMax, context.Clock);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancellationToken);
        try
        {
            using var document = JsonDocument.Parse((await transport.SendAsync(request, ended.Token)).RequireOk().Body);
            return document.RootElement.Clone();
        }
        catch (JsonException wrong)
        {
            throw new ApiException(
                $"The response to {request.Target()} is not valid Envoy JSON: {wrong.Message}",
                wrong
            );
        }
        catch (OperationCanceledException) when (late.IsCancellationRequested)
        {
            throw new ApiException($"{_address.Value} did not respond to {request.Target()} in time");
        }
    }
}

/// <summary>Reads Envoy's JSON, in which any member may be missing.</summary>
internal static class JsonPaths
{
    /// <summary>Returns the values at a dotted path. Each array along the path is expanded to its items.</summary>
    public static IEnumerable<JsonElement> At(this JsonElement root, string path) =>
        path.Split('.')
            .Aggregate(
                (IEnumerable<JsonElement>)[root],
                static (found, name) => found.SelectMany(it => Member(it, name))
            );

    /// <summary>The values at the path, as text.</summary>
    public static IEnumerable<string> TextsAt(this JsonElement root, string path) =>
        root.At(path).Select(static it => it.ToString());

    /// <summary>The first value at the path; empty for none.</summary>
    public static string TextAt(this JsonElement root, string path) => root.TextsAt(path).FirstOrDefault("");

    private static JsonElement[] Member(JsonElement parent, string name) =>
        parent.ValueKind != JsonValueKind.Object || !parent.TryGetProperty(name, out var value) ? []
        : value.ValueKind == JsonValueKind.Array ? [.. value.EnumerateArray()]
        : [value];
}
