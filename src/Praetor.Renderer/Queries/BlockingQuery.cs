using System.Net;
using System.Text.Json;
using Praetor.RestClient;
using Praetor.RestClient.Acl;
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

    /// <summary>An empty result is an error if the token lacks one of these permissions.</summary>
    public IReadOnlyList<RequiredRead> Needs { get; set; } = [];

    /// <summary>Whether the result has the records of cluster peers even without the parameter <c>peer</c>.</summary>
    public bool IsImported { get; init; }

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

        var body = response.Status == EmptyStatus ? [] : response.RequireOk().Body;
        if (Needs.Count > 0 && IsEmpty(body))
        {
            await RequirePermissionsAsync(servers, response, cancellationToken);
        }

        return new Reading(body, response.Index)
        {
            Filtering =
                response.IsFiltered && Permission is not null
                    ? $"ACLs have removed results. To see all results, the token needs {Permission}"
                    : null,
        };
    }

    public override object? Decode(byte[] body) => JsonRecords.Parse(body, decode);

    protected static bool IsEmpty(byte[]? body) =>
        body.AsSpan().Trim(" \r\n"u8) is var text
        && (text.IsEmpty || text.SequenceEqual("[]"u8) || text.SequenceEqual("{}"u8) || text.SequenceEqual("null"u8));

    /// <summary>Empty if the request does not have the parameter.</summary>
    protected string GetParameter(string parameter) =>
        Parameters.FirstOrDefault(it => it.Name == parameter).Value ?? "";

    private async Task RequirePermissionsAsync(
        Servers servers,
        ApiResponse response,
        CancellationToken cancellationToken
    )
    {
        // Consul logs an error for each ACL request while ACLs are disabled.
        if (servers.MayHaveAcls || response.DeniesByDefault || response.IsFiltered)
        {
            servers.MayHaveAcls = await ListPermissions.RequireAsync(
                new EmptyList(Needs)
                {
                    Datacenter = GetParameter("dc"),
                    IsImported = IsImported || GetParameter("peer").Length > 0,
                    IsFiltered = response.IsFiltered,
                },
                hasToken: servers.Consul.Transport.Secret.Length > 0,
                request => servers.QueryConsulAsync(request, cancellationToken)
            );
        }
    }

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
