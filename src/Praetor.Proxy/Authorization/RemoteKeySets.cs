using Envoy.Extensions.Filters.Http.JwtAuthn.V3;
using Praetor.Acl.Jwt;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Proxy.Clusters;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Authorization;

/// <summary>
/// The cached keys of one listener's JWT providers. Each change of the intentions replaces the listener, and the key
/// server may be down at that time, so an unchanged provider keeps its keys. Only the configuration source calls it.
/// </summary>
/// <param name="previous">The keys of the listener that is being replaced; null if there is none.</param>
internal sealed class RemoteKeySets(RemoteKeySets? previous)
{
    private readonly Dictionary<RemoteJwks, Published<List<VerificationKey>>> _used = [];
    private readonly Dictionary<RemoteJwks, Published<List<VerificationKey>>> _inherited = previous?._used ?? [];

    /// <summary>Returns the cache for a source of keys. A new cache fetches nothing until it is read.</summary>
    /// <exception cref="RejectedResourceException">The source has no usable URI.</exception>
    public Published<List<VerificationKey>> GetOrCreate(RemoteJwks remote, TableContext context) =>
        _used[remote] =
            _used.GetValueOrDefault(remote)
            ?? _inherited.GetValueOrDefault(remote)
            ?? Create(remote, context.Services, context.FindCluster);

    // The cache outlives its listener, so it must not refer to that listener's context.
    private static Published<List<VerificationKey>> Create(
        RemoteJwks remote,
        ProxyServices services,
        Func<string, UpstreamCluster?> findCluster
    )
    {
        if (!Uri.TryCreate(remote.HttpUri.Uri, UriKind.Absolute, out var url) || url.Scheme is not ("http" or "https"))
        {
            throw new RejectedResourceException("the URI of a JWT provider's keys is neither http nor https");
        }

        return new(() => FetchAsync(url, remote, services, findCluster), services.Time, services.Logger)
        {
            AgeMax = remote.CacheDuration.Or(TimeSpan.FromMinutes(10)),
        };
    }

    /// <summary>
    /// Fetches the provider's keys. The cluster supplies only the trusted CA certificates. If it has none, the host's
    /// trust store is used.
    /// </summary>
    private static async Task<List<VerificationKey>> FetchAsync(
        Uri url,
        RemoteJwks remote,
        ProxyServices services,
        Func<string, UpstreamCluster?> findCluster
    )
    {
        var limit = remote.HttpUri.Timeout.TimeoutOr(Timeout.InfiniteTimeSpan);
        using var timeout = new ResettableTimeout(limit, services.Time, CancellationToken.None);
        try
        {
            var cluster = remote.HttpUri.Cluster;
            var source = findCluster(cluster) ?? throw new IOException($"there is no cluster {cluster}");
            var response = await services.Web.SendAsync(
                new WebCall(url) { CACertificates = source.Dialer.Tls?.CACertificates ?? "" },
                timeout.Token
            );
            return response.IsSuccess
                ? VerificationKey.ParseKeySet(ForeignJson.Read(response.Body))
                : throw new IOException($"the status is {response.Status}");
        }
        catch (IOException failure)
        {
            throw new AuthMethodException($"cannot fetch the keys from {url.Authority}: {failure.Message}");
        }
        catch (OperationCanceledException)
        {
            throw new AuthMethodException(
                $"cannot fetch the keys from {url.Authority}: no response within RequestTimeoutMs"
            );
        }
    }
}
