using Praetor.Foundation.Text;

namespace Praetor.Xds.Snapshots;

/// <summary>
/// The services that are suspended for some caller. A further caller gets one only by the next division: it would otherwise render the service, send
/// it to its proxies and drop it again, and its streams would keep the names. Tokens that share answers count apart, because their copies are
/// smaller. Immutable.
/// </summary>
internal sealed class ContendedServices
{
    private readonly Dictionary<(bool SharesAnswers, string Service), long> _medianBytes;

    public ContendedServices(IEnumerable<UpstreamCopy> all, Division? division)
    {
        var keys = (division?.Suspended ?? []).Select(static it => KeyOf(it.Caller.Scope, it.Service)).ToHashSet();
        _medianBytes = all.Where(static it => it.Bytes > 0)
            .GroupBy(static it => KeyOf(it.Caller.Scope, it.Service), static it => it.Bytes)
            .Where(it => keys.Contains(it.Key))
            .ToDictionary(static it => it.Key, static it => it.Order().ElementAt((it.Count() - 1) / 2));
    }

    /// <summary>What a copy with this token is likely to take; null if the service is not contended.</summary>
    public long? BytesOf(Scope scope, string service) =>
        _medianBytes.Count > 0 && _medianBytes.TryGetValue(KeyOf(scope, service), out var bytes) ? bytes : null;

    private static (bool, string) KeyOf(Scope scope, string service) =>
        (scope.Common is not null, NameCase.Lower(service));
}
