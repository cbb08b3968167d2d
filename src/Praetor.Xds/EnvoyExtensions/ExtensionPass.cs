using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Model;
using Praetor.Model.Catalog;
using Praetor.Model.Extensions;
using Praetor.Model.Proxies;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;
using Praetor.Xds.Sidecars;

namespace Praetor.Xds.EnvoyExtensions;

/// <summary>
/// Applies the extensions in a proxy's own registration to its resources, in order. Each extension is applied
/// completely or not at all. Extensions in the discovery chains of upstreams are ignored, so a config entry cannot
/// change another service's proxies.
/// </summary>
internal static class ExtensionPass
{
    /// <summary>
    /// The budget for all extensions of a proxy, which is enough to copy about 4,000 upstreams. It is separate from the
    /// proxy's budget, because a proxy that exceeds its own budget would keep its old intentions.
    /// </summary>
    public const long BytesMax = 32 * 1024 * 1024;

    /// <summary>
    /// Returns the changed resources. If a valid, required extension does not fit this proxy, the extension's listeners
    /// deny all traffic. <see cref="InvalidExtensions"/> replaces an extension that fits no proxy.
    /// </summary>
    /// <param name="context">Provides the decoded extensions and collects notes.</param>
    /// <param name="proxy">A sidecar or a gateway.</param>
    /// <param name="envoy">
    /// The Envoy version. Null for other proxies, which meet every Envoy version constraint.
    /// </param>
    /// <param name="resources">The shared resources, which are not modified.</param>
    public static ResourceSet Apply(
        RenderContext context,
        ProxyRegistration proxy,
        Version? envoy,
        ResourceSet resources
    )
    {
        if (proxy.Service.Proxy.EnvoyExtensions is not { Count: > 0 } || resources.Rejection is not null)
        {
            return resources;
        }

        var budget = new RenderBudget(BytesMax);
        var denied = new HashSet<string>(StringComparer.Ordinal);
        foreach (var decoded in context.Require(new DecodedExtensions(proxy)) ?? [])
        {
            var name = GoQuote.Quote(decoded.Extension.Name);
            try
            {
                if (Concerns(decoded, proxy.Service.Kind, envoy))
                {
                    budget.Charge(resources.IndexBytes);
                    var draft = new ResourceDraft(proxy, resources, budget, decoded.Extension.Required);
                    ChangeOrReplace(context, draft, decoded);
                    resources = draft.Finish(decoded.Extension, decoded.Fault is null ? decoded.Arguments : null);
                    if (draft.BlockedPort is { } port)
                    {
                        context.Note(
                            $"the extension {name} may not call port {port}, which could belong to the agent or to "
                                + "another service's proxy. Name an upstream in Target.Service instead"
                        );
                    }
                }
            }
            catch (RenderException fault) when (decoded.Extension.Required)
            {
                // Upstreams can use up the budget. The caller then applies the extensions to a sidecar's inbound
                // resources alone.
                if (proxy.Service.Kind == ServiceKinds.ConnectProxy && resources.Assignments.Any())
                {
                    budget.ThrowIfUsedUp();
                }

                var direction = InvalidExtensions.ReadDirection(context, decoded.Extension);
                context.Note(
                    $"the required extension {name} does not fit this proxy, which therefore denies all {direction} traffic: "
                        + fault.Message.ReplaceLineEndings(" ")
                );
                resources = denied.Add(direction) ? Deny(proxy, resources, decoded.Extension, direction) : resources;
            }
            catch (RenderException fault)
            {
                context.Note($"the extension {name} is left out: {fault.Message.ReplaceLineEndings(" ")}");
            }
        }

        context.Budget.Spend(Math.Min(budget.Spent, BytesMax));
        return resources;
    }

    /// <summary>Applies the extensions of an earlier public listener to a set that has only a public listener.</summary>
    public static ResourceSet Repeat(RenderContext context, PublicListenerInputs inputs, ResourceSet resources)
    {
        foreach (var applied in inputs.Extensions)
        {
            // Each change copies the listener and releases the last copy, so each has a budget of its own.
            var budget = new RenderBudget(SizeLimits.Proxies.ConfigurationBytes);
            var draft = new ResourceDraft(inputs.Proxy, resources, budget, applied.Extension.Required)
            {
                Repeated = applied,
            };
            if (applied.Arguments is null)
            {
                InvalidExtensions.Deny(draft, TrafficKey.Inbound.Direction);
            }
            else
            {
                Change(context, draft, applied.Arguments);
            }

            resources = draft.Finish(applied.Extension, applied.Arguments);
        }

        return resources;
    }

    /// <summary>
    /// The upstreams that the proxy's <c>ext-authz</c> extensions call. These extensions fail without the clusters of
    /// the upstreams.
    /// </summary>
    public static HashSet<string> AuthorizationServices(RenderContext context, ProxyRegistration proxy) =>
        (context.Require(new DecodedExtensions(proxy)) ?? [])
            .Select(static it => (it.Arguments as ExtAuthzArguments)?.Config)
            .Select(static it => (it?.GrpcService?.Target ?? it?.HttpService?.Target)?.Service.Name)
            .OfType<string>()
            .ToHashSet(StringComparer.Ordinal);

    /// <summary>
    /// Gateways also inherit the extensions of <c>proxy-defaults</c>, but only the Lua extension can target a gateway.
    /// </summary>
    private static bool Concerns(DecodedExtension decoded, string kind, Version? envoy) =>
        kind == decoded.ProxyKind
        && VersionConstraints.Hold(decoded.Extension.ConsulVersion, Version.Parse(Release.ConsulVersion))
        && (envoy is null || VersionConstraints.Hold(decoded.Extension.EnvoyVersion, envoy));

    /// <summary>The denial has its own budget, because the extension may have failed for lack of one.</summary>
    private static ResourceSet Deny(
        ProxyRegistration proxy,
        ResourceSet resources,
        EnvoyExtension extension,
        string direction
    )
    {
        var draft = new ResourceDraft(
            proxy,
            resources,
            new RenderBudget(2 * SizeLimits.Proxies.ConfigurationBytes),
            isRequired: true
        );
        InvalidExtensions.Deny(draft, direction);
        return draft.Finish(extension, arguments: null);
    }

    private static void ChangeOrReplace(RenderContext context, ResourceDraft draft, DecodedExtension decoded)
    {
        if (decoded.Fault is { } fault)
        {
            InvalidExtensions.Replace(context, draft, decoded.Extension, fault);
        }
        else
        {
            Change(context, draft, decoded.Arguments);
        }
    }

    /// <summary>Applies one extension to a draft.</summary>
    /// <exception cref="RenderException">The extension is invalid, or does not fit the draft's resources.</exception>
    public static void Change(RenderContext context, ResourceDraft draft, IExtensionArguments? arguments)
    {
        switch (arguments)
        {
            case LuaArguments lua:
                CodeFilters.Add(draft, lua);
                break;
            case WasmArguments wasm:
                CodeFilters.Add(draft, wasm);
                break;
            case ExtAuthzArguments authorization:
                ExternalAuthorization.Add(draft, authorization);
                break;
            case OtelLogArguments log:
                OtelLog.Add(draft, log);
                break;
            case FaultInjectionArguments faults:
                FaultInjection.Add(draft, faults);
                break;
            case PropertyOverrideArguments overrides:
                PropertyOverride.Apply(context, draft, overrides.Patches ?? []);
                break;
            case LambdaArguments:
                throw new RenderException(
                    "Praetor cannot configure a proxy to invoke AWS Lambda functions. Remove the extension."
                );
        }
    }

    /// <summary>
    /// The fault is null if the extension is valid, and the arguments are null if they cannot be decoded. A Consul server or
    /// a registration can supply an extension that Praetor rejects in a config entry.
    /// </summary>
    private sealed record DecodedExtension(
        EnvoyExtension Extension,
        IExtensionArguments? Arguments,
        string? Fault,
        string ProxyKind
    );

    /// <summary>
    /// This is a separate node, so that a megabyte of arguments is not decoded again for each change of an intention.
    /// </summary>
    private sealed record DecodedExtensions(ProxyRegistration Proxy) : Derived<IReadOnlyList<DecodedExtension>>
    {
        public override string Subject => $"the extensions of {GoQuote.Quote(Proxy.Service.ID)}";

        protected override IReadOnlyList<DecodedExtension>? Render(RenderContext context)
        {
            var budget = new RenderBudget(ExtensionPass.BytesMax);
            return [.. (Proxy.Service.Proxy.EnvoyExtensions ?? []).Select(it => Decode(context, it, budget))];
        }

        private static DecodedExtension Decode(RenderContext context, EnvoyExtension extension, RenderBudget budget)
        {
            var arguments = EnvoyExtensionRules.ParseArguments(extension, out var fault);
            fault ??= InvalidExtensions.Validate(context, arguments, budget);
            var named = arguments switch
            {
                LuaArguments lua => lua.ProxyType,
                null when extension.Name == EnvoyExtensionRules.Lua => new FreeSettings(
                    extension.Arguments,
                    context
                ).Text("ProxyType"),
                _ => "",
            };
            var kind = named == ServiceKinds.ApiGateway ? named : ServiceKinds.ConnectProxy;
            return new DecodedExtension(extension, arguments, fault is null ? null : NodeState.Shorten(fault), kind);
        }
    }
}
