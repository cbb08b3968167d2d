namespace Praetor.Client;

/// <summary>A request for <see cref="PraetorClient.SendAsync"/>.</summary>
/// <param name="method">The HTTP method. Only <c>GET</c> is repeated at another agent after it was sent.</param>
/// <param name="path">The path without escaping and without a query, for example <c>/v1/agent/metrics</c>.</param>
public sealed class RawRequest(HttpMethod method, string path)
{
    /// <summary>The HTTP method.</summary>
    public HttpMethod Method { get; } = ApiRequest.Require(method);

    /// <summary>The path, which begins with <c>/v1/</c>.</summary>
    public string Path { get; } = ApiRequest.Require(path);

    /// <summary>The query parameters, without escaping. A name can appear several times.</summary>
    public IReadOnlyList<KeyValuePair<string, string>>? Query { get; set; }

    /// <summary>The request body. Null means that the request has no body.</summary>
    public ReadOnlyMemory<byte>? Body { get; set; }
}

public partial class PraetorClient
{
    /// <summary>
    /// Sends any request of the HTTP API, and returns the response body. The request uses the client's token,
    /// datacenter, timeout and failover. Pass <see cref="QueryOptions"/> for a blocking query.
    /// </summary>
    /// <exception cref="ArgumentException">The path is not below <c>/v1/</c>, or it contains a query.</exception>
    /// <exception cref="PraetorException">The call failed, or the status is not 2xx. That includes 404.</exception>
    public virtual Task<QueryResult<byte[]>> SendAsync(
        RawRequest request,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentNullException.ThrowIfNull(request);
        if (
            request.Path.Split('/', 4) is not ["", "v1", [_, ..] area, .. var rest]
            || !area.All(it => char.IsAsciiLetterOrDigit(it) || it is '-' or '_')
            || request.Path.Contains('?')
        )
        {
            throw new ArgumentException(
                "The path must have the form /v1/ENDPOINT. Put query parameters into RawRequest.Query.",
                nameof(request)
            );
        }

        // Only the first segment is logged, because the other segments can contain keys or secrets.
        var call = new ApiRequest(request.Method, rest is [] ? area : $"{area}/", OptionRules.Raw.Check(options))
        {
            Body = request.Body,
            IsRaw = true,
        };
        call = rest is [[_, ..] name] ? call.For(name, nameof(request)) : call;
        call = (request.Query ?? []).Aggregate(call, (all, it) => all.With(Uri.EscapeDataString(it.Key), it.Value));
        return Transport.SendAsync(call, cancellationToken).SelectAsync(static body => body ?? []);
    }
}
