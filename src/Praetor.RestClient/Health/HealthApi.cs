using Praetor.Model.Catalog;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Health;

/// <summary>Reads service instances and their health checks from <c>/v1/health</c>.</summary>
public sealed class HealthApi
{
    private readonly ApiTransport _transport;

    internal HealthApi(ApiTransport transport) => _transport = transport;

    /// <summary>The instances of a service with their checks.</summary>
    /// <param name="tags">The tags that instances must have.</param>
    /// <param name="passingOnly">Whether instances with a check that does not pass are left out.</param>
    public async Task<ReadResult<IReadOnlyList<CheckServiceNode>>> ServiceAsync(
        string service,
        IReadOnlyList<string> tags,
        bool passingOnly,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var request = ApiRequest
            .Get("/v1/health/service/" + GoUrl.Segment(service), options)
            .WithIf(passingOnly, "passing", "1");
        foreach (var tag in tags)
        {
            request.With("tag", tag);
        }

        return (await _transport.SendAsync(request, cancellationToken)).List<CheckServiceNode>();
    }

    /// <summary>The checks of a node.</summary>
    public Task<ReadResult<IReadOnlyList<HealthCheck>>> NodeAsync(
        string node,
        ReadOptions options,
        CancellationToken cancellationToken
    ) => ChecksAsync("/v1/health/node/", node, options, cancellationToken);

    /// <summary>The checks of a service.</summary>
    public Task<ReadResult<IReadOnlyList<HealthCheck>>> ChecksAsync(
        string service,
        ReadOptions options,
        CancellationToken cancellationToken
    ) => ChecksAsync("/v1/health/checks/", service, options, cancellationToken);

    /// <summary>All checks with a status.</summary>
    /// <param name="state">The status, or <c>any</c>.</param>
    public Task<ReadResult<IReadOnlyList<HealthCheck>>> StateAsync(
        string state,
        ReadOptions options,
        CancellationToken cancellationToken
    ) => ChecksAsync("/v1/health/state/", state, options, cancellationToken);

    private async Task<ReadResult<IReadOnlyList<HealthCheck>>> ChecksAsync(
        string path,
        string name,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var request = ApiRequest.Get(path + GoUrl.Segment(name), options);
        return (await _transport.SendAsync(request, cancellationToken)).List<HealthCheck>();
    }
}
