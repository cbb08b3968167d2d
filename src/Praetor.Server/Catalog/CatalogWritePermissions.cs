using Praetor.Acl.Authorizer;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;
using Praetor.Server.ConfigEntries;
using Praetor.Server.ExternalChecks;
using Praetor.State;
using Praetor.State.Catalog;

namespace Praetor.Server.Catalog;

/// <summary>
/// Checks the ACL permissions for a change of the catalog. The token needs them both for the names in the request and
/// for the stored record that the request replaces or removes. These can differ, because the store finds records by ID
/// and regardless of case, while ACL rules match exact names. Each method returns the denial, or null.
/// </summary>
internal readonly struct CatalogWritePermissions(Authorizer permissions, StateView view)
{
    public RpcError? Register(RegisterRequest request)
    {
        if (permissions.AllowsEverything)
        {
            return null;
        }

        if (request.Service is { } service && WriteService(request.Node, service) is { } ofService)
        {
            return ofService;
        }

        if (ChangesNode(request) && WriteNode(RegisteredNode.From(request)) is { } ofNode)
        {
            return ofNode;
        }

        foreach (var check in request.Checks ?? [])
        {
            if (WriteCheck(check, request.Service) is { } ofCheck)
            {
                return ofCheck;
            }
        }

        return null;
    }

    /// <summary>Whether a registration creates its node or changes it.</summary>
    public bool ChangesNode(RegisterRequest request) =>
        view.FindNodeByName(request.Node, peer: "") is not { } present
        || (!request.SkipNodeUpdate && !present.SameContent(RegisteredNode.From(request)));

    /// <summary>
    /// The permission to write a node includes removing everything on that node, because the node's agent removes the
    /// services that it does not know.
    /// </summary>
    public RpcError? Deregister(DeregisterRequest request)
    {
        if (WriteNode(request.Node) is not { } denial)
        {
            return null;
        }

        if (request.ServiceID.Length > 0)
        {
            return view.FindService(request.Node, request.ServiceID, peer: "") is { } service
                ? permissions.RequireServiceWrite(service.Service)
                : new RpcError(RpcErrorCode.NotRegistered, $"{WellKnownErrors.UnknownServiceId} '{request.ServiceID}'");
        }

        if (request.CheckID.Length == 0)
        {
            return denial;
        }

        if (view.FindCheck(request.Node, request.CheckID, peer: "") is { } check)
        {
            return WriteStored(check);
        }

        return new RpcError(RpcErrorCode.NotRegistered, $"{WellKnownErrors.UnknownCheckId} '{request.CheckID}'");
    }

    /// <summary>
    /// Also requires permission for the stored node with the same ID. The write would rename that node, which deletes
    /// everything that is registered on it.
    /// </summary>
    public RpcError? WriteNode(Node node)
    {
        if (WriteNode(node.Name) is { } denial)
        {
            return denial;
        }

        return view.FindNode(node) is { } renamed ? permissions.RequireNodeWrite(renamed.Name) : null;
    }

    public RpcError? WriteNode(string name) => permissions.RequireWriteOnNode(view, AclResource.Node, name);

    public RpcError? WriteService(string node, NodeService service)
    {
        if (permissions.RequireWrite(service) is { } denial)
        {
            return denial;
        }

        if (
            view.FindService(node, service.ID, peer: "") is { } replaced
            && permissions.RequireServiceWrite(replaced.Service) is { } ofReplaced
        )
        {
            return ofReplaced;
        }

        return permissions.RequireForCode(FindNewCode(view, node, service));
    }

    /// <param name="check">
    /// The check of the request. Its <c>ServiceName</c> counts only if no service has its <c>ServiceID</c>. A check of
    /// a node keeps that name, and is listed among the checks of that service.
    /// </param>
    /// <param name="registered">The service that the same request writes; null for none.</param>
    public RpcError? WriteCheck(HealthCheck check, NodeService? registered)
    {
        // This check marks a node as a gossip member, and the leader deletes such a node if gossip does not know it.
        if (NameCase.Same(check.CheckID, MemberRegistration.SerfHealth) && WriteNode(check.Node) is { } ofNode)
        {
            return ofNode;
        }

        if (WriteOwner(check, registered) is { } denial)
        {
            return denial;
        }

        if (
            check is { ServiceID: "", ServiceName: not "" }
            && permissions.RequireServiceWrite(check.ServiceName) is { } ofService
        )
        {
            return ofService;
        }

        var replaced = view.FindCheck(check.Node, check.CheckID, peer: "");
        return (replaced is null ? null : WriteStored(replaced)) ?? WriteDefinition(check, replaced);
    }

    /// <summary>
    /// Requires <c>node:write</c> to change a check definition, because the definition determines a request that the
    /// leader sends. The rule also covers nodes that are not external. Otherwise a service's token could store a
    /// definition just before the node becomes external.
    /// </summary>
    private RpcError? WriteDefinition(HealthCheck check, HealthCheck? replaced) =>
        (ExternalCatalog.HasTarget(check) || (replaced is not null && ExternalCatalog.HasTarget(replaced)))
        && !check.Definition.SameContent(replaced?.Definition)
        && ExternalCatalog.IsOn(view)
            ? WriteNode(check.Node)
            : null;

    /// <summary>
    /// Returns the code in a proxy's registration that neither the config entries nor the stored instance have. Only
    /// such code needs a permission, because an agent merges the config entries into a registration and sends the
    /// result with the proxy's token.
    /// </summary>
    private static IEnumerable<string> FindNewCode(StateView view, string node, NodeService service)
    {
        if (!ProxyCode.In(service.Proxy).Any())
        {
            yield break;
        }

        var central = ServiceConfigResolution.Resolve(
            view,
            null,
            ServiceConfigRequest.For(service.Service, service.Proxy)
        );
        var stored =
            view.FindService(node, service.ID, peer: "") is { } present
            && present.Service == service.Service
            && present.ProxiedName == service.ProxiedName
                ? present.Proxy
                : ConnectProxyConfig.Empty;
        foreach (
            var code in ProxyCode
                .In(service.Proxy)
                .Except(
                    ProxyCode.In(stored).Concat(ProxyCode.In(central ?? ServiceConfigResponse.Empty)),
                    StringComparer.Ordinal
                )
        )
        {
            yield return code;
        }
    }

    private RpcError? WriteStored(HealthCheck check) => WriteOwner(check, registered: null);

    private RpcError? WriteOwner(HealthCheck check, NodeService? registered)
    {
        if (check.ServiceID.Length == 0)
        {
            return WriteNode(check.Node);
        }

        var service =
            registered?.ID == check.ServiceID ? registered : view.FindService(check.Node, check.ServiceID, peer: "");
        return permissions.RequireServiceWrite(service?.Service ?? check.ServiceName);
    }
}
