using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Versions;
using Praetor.State.Catalog;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    /// <summary>
    /// Registers the request's node, service and checks, in that order. Unchanged records are not written.
    /// </summary>
    public WriteOutcome EnsureRegistration(RegisterRequest request)
    {
        var node = RegisteredNode.From(request);
        var present = NodeByName(request.Node, request.PeerName);
        var outcome =
            present is null || (!request.SkipNodeUpdate && !IsUnchanged(present, node))
                ? EnsureNode(node).Within("failed inserting node")
                : WriteOutcome.Done;
        if (!outcome.IsRejected && request.Service is { } service)
        {
            outcome = EnsureService(request.Node, service with { PeerName = request.PeerName })
                .Within("failed inserting service");
        }

        foreach (var check in request.Check is null ? request.Checks ?? [] : [request.Check, .. request.Checks ?? []])
        {
            if (outcome.IsRejected)
            {
                break;
            }

            outcome = EnsureRequestedCheck(request, check);
        }

        return outcome;
    }

    /// <summary>Removes a service, if the request names one, or else a check, or else the whole node.</summary>
    public void Deregister(DeregisterRequest request)
    {
        if (request.ServiceID.Length > 0)
        {
            DeleteService(request.Node, request.ServiceID, request.PeerName);
        }
        else if (request.CheckID.Length > 0)
        {
            DeleteCheck(request.Node, request.CheckID, request.PeerName);
        }
        else
        {
            DeleteNode(request.Node, request.PeerName);
        }
    }

    /// <summary>
    /// Whether a write leaves a record unchanged. At Consul's cluster version, only the fields that Consul compares
    /// count. Otherwise the servers would have different indexes, and a check-and-set would succeed on only some.
    /// </summary>
    private bool IsSame<T>(T present, T written, Func<T, T> comparedByConsul)
        where T : class, IContentRecord<T> =>
        present.SameContent(written)
        || (
            comparedByConsul(present).SameContent(comparedByConsul(written))
            && View.ClusterVersion.Version == ClusterVersions.Consul
        );

    private WriteOutcome EnsureRequestedCheck(RegisterRequest request, HealthCheck check)
    {
        var node = check.Node.Length == 0 ? request.Node : check.Node;
        if (!NameCase.Same(node, request.Node))
        {
            return WriteOutcome.Rejected(
                $"check node {GoQuote.Quote(check.Node)} does not match node {GoQuote.Quote(request.Node)}"
            );
        }

        var outcome = EnsureCheck(check with { Node = node, PeerName = request.PeerName });
        return outcome.IsRejected ? outcome.Within($"failed inserting check on node {GoQuote.Quote(node)}") : outcome;
    }
}
