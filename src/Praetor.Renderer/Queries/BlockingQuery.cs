using System.Net;
using System.Text.Json;
using Praetor.RestClient;
using Praetor.RestClient.Requests;

namespace Praetor.Renderer.Queries;

/// <summary>A blocking query of Consul or Nomad.</summary>
/// <param name="name">See <see cref="Query"/>.</param>
/// <param name="server">Consul or Nomad.</param>
/// <param name="path">The escaped path, starting with <c>/v1</c>.</param>
/// <param name="decode">Converts the response's JSON to the query's value.</param>
internal class BlockingQuery(string name, ServerKind server, string path, Func<JsonElement, object?> decode)
    : Query(name, server)
{
    // The longest time for which Consul and Nomad block a request. Without a wait parameter they block for half of it.
    private static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(10);

    /// <summary>Further parameters of the request; those with empty values are left out.</summary>
    public IReadOnlyList<(string Name, string Value)> Parameters { get; init; } = [];

    /// <summary>The status that means an empty result. Such a response is decoded as JSON null.</summary>
    public HttpStatusCode? EmptyStatus { get; init; }

    /// <summary>Replaces <see cref="Servers.Blocking"/>.</summary>
    public (TimeSpan StaleMax, TimeSpan Wait)? Blocking { get; init; }

    /// <summary>What a token needs to see all results; null if ACLs do not filter the results.</summary>
    public string? Permission { get; init; }

    protected string Path { get; set; } = path;

    public override async Task<Reading> ReadAsync(Servers servers, ulong index, CancellationToken cancellationToken)
    {
        var (staleMax, wait) = Blocking ?? servers.Blocking;
        var options = new ReadOptions
        {
            AllowStale = staleMax > TimeSpan.Zero,
            WaitIndex = index,
            WaitTime = wait,
        };
        var response = await SendAsync(servers, options, cancellationToken);
        if (options.AllowStale && response.LastContact > staleMax)
        {
            response = await SendAsync(servers, options with { AllowStale = false }, cancellationToken);
        }

        if (Server == ServerKind.Consul && response.Status == EmptyStatus && response.IndexText is null)
        {
            throw ApiException.NotFromAgent();
        }

        return new Reading(response.Status == EmptyStatus ? [] : response.RequireOk().Body, response.Index)
        {
            Filtering = DescribeFiltering(response, hasToken: servers.Consul.Transport.Secret.Length > 0),
        };
    }

    /// <summary>The agent does not tell a client without a token that it has removed results.</summary>
    internal string? DescribeFiltering(ApiResponse response, bool hasToken)
    {
        if (Permission is null)
        {
            return null;
        }

        if (response.IsFiltered)
        {
            return $"ACLs have removed results. To see all results, the token needs {Permission}";
        }

        var isEmpty = response.Body.Length <= 5 && response.Text.Trim() is "" or "[]" or "{}" or "null";
        return !hasToken && response.DeniesByDefault && isEmpty
            ? "the result is empty, and ACLs may be the cause: no token is set, and the cluster denies by default. "
                + $"Set CONSUL_HTTP_TOKEN or consul.token_file to a token with {Permission}"
            : null;
    }

    public override object? Decode(byte[] body) => JsonRecords.Parse(body, decode);

    private Task<ApiResponse> SendAsync(Servers servers, ReadOptions options, CancellationToken cancellationToken)
    {
        var request = ApiRequest.Get(Path, options);
        foreach (var (parameter, value) in Parameters)
        {
            request.WithAny(parameter, value);
        }

        var held = options.WaitTime > TimeSpan.Zero && options.WaitTime < WaitMax ? options.WaitTime : WaitMax;
        var transport = Server == ServerKind.Nomad ? servers.Nomad : servers.Consul.Transport;
        return Servers.SendAsync(
            transport,
            request,
            options.WaitIndex > 0 ? held : TimeSpan.Zero,
            servers.Time,
            cancellationToken
        );
    }
}
