using Envoy.Config.Core.V3;
using Envoy.Config.Listener.V3;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Extensions;
using Praetor.Model.Proxies;
using Praetor.Xds.Authorization;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using HttpRbac = Envoy.Extensions.Filters.Http.Rbac.V3.RBAC;
using NetworkRbac = Envoy.Extensions.Filters.Network.Rbac.V3.RBAC;

namespace Praetor.Xds.EnvoyExtensions;

/// <summary>Finds the extensions that no proxy could apply, and decides what a proxy gets in their place.</summary>
internal static class InvalidExtensions
{
    private const string Sample = "sample";

    /// <summary>
    /// Applies an extension to a sample proxy. Returns the error, or null. What depends on the real proxy is not checked:
    /// its upstreams, its protocol and the names of its filters.
    /// </summary>
    public static string? Validate(RenderContext context, IExtensionArguments? arguments, RenderBudget budget)
    {
        try
        {
            var draft = new ResourceDraft(
                new ProxyRegistration(NodeService.Empty),
                BuildSample(context, budget),
                budget,
                isRequired: false
            )
            {
                IsSample = true,
            };
            ExtensionPass.Change(context, draft, FitToSample(arguments));
            return null;
        }
        catch (RenderException fault)
        {
            return (fault.InnerException ?? fault).Message;
        }
    }

    /// <summary>
    /// Denies the traffic of the extension's listeners if the extension may authorize that traffic. Any other extension is
    /// left out.
    /// </summary>
    public static void Replace(RenderContext context, ResourceDraft draft, EnvoyExtension extension, string fault)
    {
        var denies =
            extension
            is { Name: EnvoyExtensionRules.ExtAuthz }
                or { Name: EnvoyExtensionRules.Lua or EnvoyExtensionRules.Wasm, Required: true };
        var consequence = denies ? "denies all traffic that it should check" : "is left out";
        context.Note($"the extension {GoQuote.Quote(extension.Name)} {consequence}: {fault.ReplaceLineEndings(" ")}");
        if (denies)
        {
            Deny(draft, ReadDirection(context, extension));
        }
    }

    /// <summary>Returns the direction of the listeners that an extension names. The default is inbound.</summary>
    public static string ReadDirection(RenderContext context, EnvoyExtension extension)
    {
        var direction = new FreeSettings(extension.Arguments, context).Text(
            extension.Name == EnvoyExtensionRules.Lua ? "Listener" : "ListenerType"
        );
        return direction == TrafficKey.Outbound.Direction ? direction : TrafficKey.Inbound.Direction;
    }

    /// <summary>Denies all traffic on a sidecar's listeners of one direction, or on all listeners of an API gateway.</summary>
    public static void Deny(ResourceDraft draft, string direction)
    {
        // RBAC rules without a policy allow nothing.
        var change = new ListenerChange(draft)
        {
            Http = ListenerChange.AddsHttp(
                draft,
                RbacRules.HttpFilterName,
                FilterPlace.Empty,
                static () => new HttpRbac { Rules = new() }
            ),
            Tcp = ListenerChange.AddsTcp(
                draft,
                RbacRules.NetworkFilterName,
                FilterPlace.Empty,
                static () => new NetworkRbac { Rules = new(), StatPrefix = "invalid_extension" }
            ),
        };
        change.Apply(it =>
            draft.Proxy.Service.Kind == ServiceKinds.ApiGateway || it.TrafficKey?.Direction == direction
        );
    }

    private static IExtensionArguments? FitToSample(IExtensionArguments? arguments) =>
        arguments switch
        {
            ExtAuthzArguments { InsertOptions.FilterName.Length: > 0 } it => it with
            {
                InsertOptions = it.InsertOptions with { FilterName = ListenerStyle.RouterName },
            },
            WasmArguments it => it with { Protocol = "http" },
            PropertyOverrideArguments it => it with
            {
                Patches =
                [
                    .. (it.Patches ?? []).Select(static patch =>
                        patch with
                        {
                            ResourceFilter = patch.ResourceFilter with { Services = null },
                        }
                    ),
                ],
            },

            // A config entry may have this extension, although no proxy can apply it.
            LambdaArguments => null,
            _ => arguments,
        };

    /// <summary>Creates an HTTP listener, a route and a cluster for each direction.</summary>
    private static ResourceSet BuildSample(RenderContext context, RenderBudget budget)
    {
        var style = new ListenerStyle(AccessLogsConfig.Empty, TracingJson: "", FetchTimeout: default);
        var resources = new ResourceSet(budget);
        foreach (var traffic in (TrafficKey[])[TrafficKey.Inbound, TrafficKey.Outbound])
        {
            var name = traffic.Direction;
            var listener = style.NewListener(context, name, Basics.CreatePipe(Sample), TrafficDirection.Unspecified);
            listener.FilterChains.Add(
                new FilterChain { Filters = { style.WithRoutesNamed(style.Http(context, name, "http", []), name) } }
            );
            resources.TrafficKey = traffic;
            resources.Add(listener, routes: [name]);
            resources.Add(ChainRoutes.ForAllHosts(name, name, [ChainRoutes.ToCluster(name)]));
            resources.Add(Clusters.ForService(name, connectTimeout: default, fetchTimeout: default));
            resources.Add(new LoadAssignment(name, new MeshInstancesQuery(Sample, Datacenter: "", Filter: "")));
        }

        return resources;
    }
}
