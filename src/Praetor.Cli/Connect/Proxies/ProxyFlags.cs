using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Services;
using Praetor.RestClient;

namespace Praetor.Cli.Connect.Proxies;

/// <summary>
/// The flags and environment variables that select the registered sidecar or gateway to run. Envoy and the built-in
/// proxy share them.
/// </summary>
public sealed class ProxyFlags(GoFlagSet flags)
{
    private readonly GoFlag<string> _id = flags.AddString(
        "proxy-id",
        "",
        "The service ID of the proxy. You can also set CONNECT_PROXY_ID."
    );
    private readonly GoFlag<IReadOnlyList<string>> _sidecarFor = flags.AddList(
        "sidecar-for",
        "The `ID` of the service instance whose sidecar to run. The instance must have exactly one sidecar "
            + "on this agent. You can also set CONNECT_SIDECAR_FOR."
    );
    private readonly GoFlag<string> _node = flags.AddString(
        "node-name",
        "",
        "Looks up the proxy on this node in the catalog, instead of on the local agent. Requires -proxy-id."
    );
    private readonly GoFlag<string> _gateway = flags.AddString(
        "gateway",
        "",
        "Runs a gateway of this `kind`: api, ingress, mesh or terminating."
    );
    private readonly GoFlag<bool> _isMeshGateway = flags.AddBool(
        "mesh-gateway",
        false,
        "Deprecated: use -gateway=mesh."
    );
    private readonly GoFlag<string> _service = flags.AddString(
        "service",
        "",
        "The service name of the gateway. With -register, the default is the gateway's kind, such as "
            + "mesh-gateway. Without -gateway, \"connect proxy\" runs with the identity of this service and needs no "
            + "registration. With -proxy-id and -grpc-addr, this flag names the sidecar's service, so that "
            + "\"connect proxy\" does not need the HTTP API."
    );

    /// <summary>The value of <c>-service</c> if no other flag or variable names a proxy; else empty.</summary>
    public string GetServiceAlone(CommandContext context) =>
        Read(context) is { Id: "", SidecarFor: "", GatewayKind: "" } ? _service.Value : "";

    /// <summary>One choice for each <c>-sidecar-for</c>, for a process that can run several proxies.</summary>
    /// <inheritdoc cref="ChooseProxy"/>
    public IReadOnlyList<ProxyChoice> ChooseProxies(CommandContext context) =>
        (ChooseProxy(context), _sidecarFor.Value.Count) switch
        {
            (var only, <= 1) => [only],
            ({ Id: "", GatewayKind: "" } first, _) =>
            [
                .. _sidecarFor.Value.Distinct().Select(it => first with { SidecarFor = it }),
            ],
            _ => throw new CommandException("Several -sidecar-for cannot be used with -proxy-id or -gateway"),
        };

    /// <summary>Returns the selected proxy. If <c>-sidecar-for</c> is repeated, the last value is used.</summary>
    /// <exception cref="CommandException">The flags select no proxy, or contradict each other.</exception>
    public ProxyChoice ChooseProxy(CommandContext context)
    {
        var choice = Read(context);
        return choice switch
        {
            { Id: "", SidecarFor: "", GatewayKind: "" } => throw new CommandException(
                "No proxy ID specified. One of -proxy-id, -sidecar-for, or -gateway is required"
            ),
            { Id: "", Node: not "" } => throw new CommandException("-node-name requires -proxy-id"),
            _ => choice,
        };
    }

    private ProxyChoice Read(CommandContext context)
    {
        string Text(string flag, string variable) => flag.Length > 0 ? flag : context.Environment(variable) ?? "";

        return new ProxyChoice
        {
            Id = Text(_id.Value, "CONNECT_PROXY_ID"),
            SidecarFor = Text(_sidecarFor.Value is [.., var last] ? last : "", "CONNECT_SIDECAR_FOR"),
            Node = _node.Value,
            GatewayKind = GatewayKind(),
            GatewayName = _service.Value,
        };
    }

    private string GatewayKind() =>
        (_gateway.Value, _isMeshGateway.Value) switch
        {
            ("", false) => "",
            ("", true) or ("mesh", false) => ServiceKinds.MeshGateway,
            (_, true) => throw new CommandException("-mesh-gateway is deprecated and cannot be used with -gateway"),
            ("api", _) => ServiceKinds.ApiGateway,
            ("ingress", _) => ServiceKinds.IngressGateway,
            ("terminating", _) => ServiceKinds.TerminatingGateway,
            _ => throw new CommandException("Gateway must be one of: api, terminating, mesh, or ingress"),
        };
}

/// <summary>
/// Selects a proxy by its ID, or else by its service instance, or else as the agent's only gateway of a kind. Empty
/// strings are unset.
/// </summary>
public sealed record ProxyChoice
{
    public string Id { get; init; } = "";

    public string SidecarFor { get; init; } = "";

    /// <summary>The node in the catalog; empty if the proxy is registered with the agent.</summary>
    public string Node { get; init; } = "";

    /// <summary>One of <see cref="ServiceKinds"/>.</summary>
    public string GatewayKind { get; init; } = "";

    public string GatewayName { get; init; } = "";

    /// <summary>The ID of the proxy's registration.</summary>
    /// <exception cref="CommandException">The agent has no such proxy, or several.</exception>
    public async Task<string> FindIdAsync(ApiClient client, CancellationToken cancellationToken)
    {
        if (Id.Length > 0)
        {
            return Id;
        }

        var services = await client.Agent.ServicesAsync(cancellationToken).OrFailAsync("Failed looking up the proxy");
        var what =
            SidecarFor.Length > 0
                ? $"sidecar proxy registered for {SidecarFor}"
                : $"{GatewayKind} {GatewayName}".TrimEnd() + " registered with this agent";
        var chosen = services.Values.Where(IsChosen).ToList();
        if (chosen.Count > 1 && services.GetValueOrDefault(SidecarFor) is { } own)
        {
            // ACLs cover the name of a proxy's service but not its ID, so another service can claim this ID.
            chosen.RemoveAll(it => !NameCase.Same(it.Proxy?.DestinationServiceName ?? "", own.Service));
        }

        return chosen.Select(static it => it.ID).ToList() switch
        {
            [var only] => only,
            [] => throw new CommandException($"No {what}"),
            var several => throw new CommandException(
                $"More than one {what}.\n    Start proxy with -proxy-id and one of the following IDs: {string.Join(", ", several)}"
            ),
        };
    }

    /// <summary>The registration with that ID, with the central configuration merged in.</summary>
    /// <exception cref="CommandException">The registration is missing, unreadable or not a proxy.</exception>
    public async Task<AgentService> FetchAsync(ApiClient client, string id, CancellationToken cancellationToken)
    {
        var service =
            Node.Length == 0
                ? await client
                    .Agent.ServiceAsync(id, "", cancellationToken)
                    .OrFailAsync("failed fetch proxy config from local agent")
                : await FetchFromCatalogAsync(client, id, cancellationToken);
        return service.Kind != ServiceKinds.Typical
            ? service
            : throw new CommandException($"Service {id} is not a proxy or gateway");
    }

    private bool IsChosen(AgentService service) =>
        SidecarFor.Length > 0
            ? service is { Kind: ServiceKinds.ConnectProxy, Proxy: { } proxy }
                && NameCase.Same(proxy.DestinationServiceID, SidecarFor)
            : service.Kind == GatewayKind && (GatewayName.Length == 0 || service.Service == GatewayName);

    private async Task<AgentService> FetchFromCatalogAsync(
        ApiClient client,
        string id,
        CancellationToken cancellationToken
    )
    {
        var list = await client
            .Catalog.MergedServiceAsync(Node, id, cancellationToken)
            .OrFailAsync($"failed to fetch proxy config from catalog for node {GoQuote.Quote(Node)}");
        return list is { Node: { } node, Services: [var service] }
            ? new AgentService
            {
                Kind = service.Kind,
                ID = service.ID,
                Service = service.Service,
                Port = service.EffectivePort,
                Proxy = AgentServiceProxy.From(service.Proxy),
                Datacenter = node.Datacenter,
            }
            : throw new CommandException(
                $"The catalog has no proxy {id} on the node {Node}, or the token cannot read it"
            );
    }
}
