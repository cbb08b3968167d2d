using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Services;
using Praetor.RestClient;
using Praetor.RestClient.Connect;
using Praetor.RestClient.Requests;

namespace Praetor.Proxy.Sources;

/// <summary>Who may connect to a service.</summary>
/// <param name="AllowsOthers">The verdict for a source that no intention names.</param>
/// <param name="Exceptions">The services with the opposite verdict.</param>
internal sealed record CallerVerdicts(bool AllowsOthers, IReadOnlyList<string> Exceptions);

/// <summary>The healthy instances of an upstream, and the service that their certificates must name.</summary>
/// <param name="Datacenter">Empty for the proxy's own.</param>
internal sealed record UpstreamInstances(string Service, string Datacenter, IReadOnlyList<CheckServiceNode> Instances);

/// <summary>Watches the endpoints of the HTTP API from whose responses a sidecar's configuration is built.</summary>
internal sealed class SidecarWatches
{
    private readonly ApiClient _client;
    private readonly string _service;

    public SidecarWatches(ApiClient client, AgentService sidecar)
    {
        (_client, _service) = (client, sidecar.Proxy?.DestinationServiceName ?? "");
        Roots = new("the mesh's roots", client.CertificateAuthority.RootsAsync);
        Leaf = new(
            $"the certificate of {_service}",
            (options, token) => client.CertificateAuthority.LeafAsync(_service, options, token)
        );
        Verdicts = sidecar.Port > 0 ? new($"the intentions of {_service}", VerdictsAsync) : null;
        Upstreams =
        [
            .. from upstream in sidecar.Proxy?.Upstreams ?? []
            where upstream.LocalBindPort > 0 || upstream.LocalBindSocketPath.Length > 0
            select (
                upstream,
                upstream.DestinationPeer.Length > 0
                    ? null
                    : new ApiWatch<UpstreamInstances>(
                        $"the instances of {upstream.DestinationName}",
                        (options, token) => InstancesAsync(upstream, options, token)
                    )
            ),
        ];
    }

    public ApiWatch<WatchedRoots> Roots { get; }

    public ApiWatch<IssuedCert> Leaf { get; }

    /// <summary>Null for a proxy without a public listener.</summary>
    public ApiWatch<CallerVerdicts>? Verdicts { get; }

    /// <summary>The upstreams that have a local bind address. An upstream in a peer has no watch.</summary>
    public IReadOnlyList<(AgentUpstream Upstream, ApiWatch<UpstreamInstances>? Watch)> Upstreams { get; }

    public IEnumerable<IApiWatch> Watches =>
        new IApiWatch?[] { Roots, Leaf, Verdicts }
            .Concat(Upstreams.Select(static it => it.Watch))
            .OfType<IApiWatch>();

    /// <summary>
    /// The first intention that names a source decides. Only the servers know the default policy, so this method checks
    /// a random source name to learn it.
    /// </summary>
    private async Task<ReadResult<CallerVerdicts>> VerdictsAsync(
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var (matches, index) = await _client.Intentions.MatchAsync("destination", _service, options, cancellationToken);
        var local = matches
            .Where(static it => it.SourcePeer.Length == 0)
            .DistinctBy(static it => it.SourceName)
            .ToList();
        var allowsOthers = local.Find(static it => it.SourceName == "*") is { } wildcard
            ? Allows(wildcard)
            : await _client.Intentions.CheckAsync($"{Guid.NewGuid()}", _service, new ReadOptions(), cancellationToken);
        var named = local.TakeWhile(static it => it.SourceName != "*");
        return new(
            new CallerVerdicts(
                allowsOthers,
                [.. named.Where(it => Allows(it) != allowsOthers).Select(static it => it.SourceName)]
            ),
            index
        );

        static bool Allows(Intention intention) =>
            intention is { Action: "allow", Permissions: null or [], Jwt: null or { Providers: null or [] } };
    }

    private async Task<ReadResult<UpstreamInstances>> InstancesAsync(
        AgentUpstream upstream,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var name = GoUrl.Segment(upstream.DestinationName);
        options = options with { Datacenter = upstream.Datacenter };
        if (upstream.DestinationType == "prepared_query")
        {
            var execution = ApiRequest.Get($"/v1/query/{name}/execute", options).With("connect", "true");
            var result = (await _client.Transport.SendAsync(execution, cancellationToken))
                .Record<PreparedQueryExecuteResponse>()
                .Value;
            return new(new UpstreamInstances(result.Service, result.Datacenter, result.Nodes ?? []), Index: 0);
        }

        var request = ApiRequest.Get($"/v1/health/connect/{name}", options).With("passing", "1");
        var (instances, index) = (
            await _client.Transport.SendAsync(request, cancellationToken)
        ).List<CheckServiceNode>();
        return new(new UpstreamInstances(upstream.DestinationName, upstream.Datacenter, instances), index);
    }
}
