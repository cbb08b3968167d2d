using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Snapshots;

/// <summary>Saves and restores snapshots of a datacenter's state through <c>/v1/snapshot</c>.</summary>
public sealed class SnapshotApi
{
    private const string Path = "/v1/snapshot";

    private readonly ApiTransport _transport;

    internal SnapshotApi(ApiTransport transport) => _transport = transport;

    /// <summary>Writes an archive of the state.</summary>
    public async Task SaveAsync(Stream destination, ReadOptions options, CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Get(Path, options), destination, cancellationToken)).RequireOk();

    /// <summary>Replaces the state by that of an archive.</summary>
    /// <param name="isForced">Whether a cluster from <c>init</c> accepts a snapshot of another cluster.</param>
    public Task RestoreAsync(Stream archive, bool isForced, CancellationToken cancellationToken) =>
        RestoreAsync(archive, (isForced, AllowsRevokedTokens: false), cancellationToken);

    /// <summary>Can also restore a snapshot from before <c>acl token revoke-older</c>.</summary>
    public async Task RestoreAsync(
        Stream archive,
        (bool IsForced, bool AllowsRevokedTokens) options,
        CancellationToken cancellationToken
    )
    {
        var request = new ApiRequest(HttpMethod.Put, Path) { BodyStream = archive }
            .WithIf(options.IsForced, "force", "true")
            .WithIf(options.AllowsRevokedTokens, "allow-revoked-tokens", "true");
        (await _transport.SendAsync(request, cancellationToken)).RequireOk();
    }
}
