using System.Net;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.State;

namespace Praetor.Server.Federation;

/// <summary>
/// Chooses the mesh gateways through which this server connects to other datacenters. Thread-safe and non-blocking.
/// </summary>
public sealed class GatewayLocator
{
    // As in Consul, this many consecutive replication failures suggest that the local gateways cannot reach the primary
    // datacenter.
    private const int FailuresMax = 3;

    // Limits the local and the primary gateways to try, so that connecting to an unreachable datacenter fails within
    // seconds.
    private const int CandidatesMax = 2;

    private readonly Func<IReadOnlyList<FederationState>> _states;
    private readonly ServerSettings _settings;

    // Guards the fields below.
    private readonly Lock _gate = new();
    private readonly Random _random;
    private IReadOnlyList<DnsEndPoint> _configured = [];
    private int _failures;

    internal GatewayLocator(Func<IReadOnlyList<FederationState>> states, ServerSettings settings, Random random) =>
        (_states, _settings, _random) = (states, settings, random);

    /// <summary>The gateways to try for one connection, in this order; empty if none is known.</summary>
    /// <remarks>
    /// A server normally uses the local gateways. To reach the primary datacenter, a secondary can also use the
    /// primary's gateways. Until that connection has worked, the local gateways have no certificates and are unknown to
    /// the primary.
    /// </remarks>
    public IReadOnlyList<DnsEndPoint> To(string datacenter)
    {
        var states = _states();
        lock (_gate)
        {
            var local = PickLocked(FederationRules.ListGateways(states, _settings.Datacenter, isRemote: false));
            if (datacenter != _settings.PrimaryDatacenter)
            {
                return local;
            }

            var primary = PickLocked(
                FederationRules.ListGateways(states, datacenter, isRemote: true).Union(_configured)
            );
            return _failures < FailuresMax ? [.. local, .. primary] : [.. primary, .. local];
        }
    }

    /// <summary>The other datacenters that have a gateway for servers, as far as the federation states say.</summary>
    public IReadOnlyList<string> Datacenters()
    {
        var states = _states();
        return
        [
            .. states
                .Select(static it => it.Datacenter)
                .Where(it =>
                    it != _settings.Datacenter && FederationRules.ListGateways(states, it, isRemote: true).Any()
                ),
        ];
    }

    /// <summary>Replaces the resolved addresses of <c>primary_gateways</c>.</summary>
    public void UsePrimaryGateways(IReadOnlyList<DnsEndPoint> addresses)
    {
        lock (_gate)
        {
            _configured = addresses;
        }
    }

    /// <summary>
    /// Returns the federation states, but takes the local gateways from the catalog. The stored local state is
    /// replicated from the primary, so it could never show that the only gateway to the primary has recovered.
    /// </summary>
    internal static IReadOnlyList<FederationState> StatesIn(StateView view, string datacenter) =>
        [
            .. view.FederationStates(null).Value.Where(it => it.Datacenter != datacenter),
            new()
            {
                Datacenter = datacenter,
                MeshGateways = view.ListInstancesByKind(null, ServiceKinds.MeshGateway).Value,
            },
        ];

    /// <summary>Records a replication event, which shows whether the primary datacenter is reachable.</summary>
    internal void Report(ReplicationEvent happened)
    {
        lock (_gate)
        {
            _failures = happened switch
            {
                ReplicationEvent.Began => FailuresMax,
                ReplicationEvent.Failed => Math.Min(_failures + 1, FailuresMax),
                _ => 0,
            };
        }
    }

    private DnsEndPoint[] PickLocked(IEnumerable<DnsEndPoint> gateways)
    {
        var all = gateways.ToArray();
        _random.Shuffle(all);
        return all[..Math.Min(all.Length, CandidatesMax)];
    }
}

/// <summary>What happens to the replication of federation states in the leader of a secondary datacenter.</summary>
internal enum ReplicationEvent
{
    /// <summary>The term began, and no round has succeeded yet.</summary>
    Began,
    Succeeded,
    Failed,

    /// <summary>The term is over.</summary>
    Ended,
}
