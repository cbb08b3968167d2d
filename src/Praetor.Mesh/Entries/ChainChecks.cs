using Praetor.Foundation.Text;
using Praetor.Mesh.Chains;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Intentions;

namespace Praetor.Mesh.Entries;

/// <summary>
/// Checks one change against the discovery chains that it affects, and against the ingress gateways, intentions and
/// exports that depend on those chains. Like Consul, it follows only direct references to the changed config entry, so
/// an accepted change can break a chain that refers to it indirectly.
/// </summary>
/// <param name="before">The config entries before the change.</param>
/// <param name="changed">The config entry that is written or deleted.</param>
/// <param name="isDeleted">Whether the change is a deletion.</param>
/// <param name="limits">
/// The default while the log is applied. The checks then see the change only under its exact name, as Consul's checks
/// do. A leader that checks limits before it proposes the change sees it under every spelling, so that another spelling
/// cannot be used to break a chain.
/// </param>
internal sealed class ChainChecks(EntrySet before, ConfigEntry changed, bool isDeleted, ChainLimits limits)
{
    private const string Wildcard = "*";

    private readonly EntrySet _after = before.With(
        changed.Kind,
        changed.Name,
        isDeleted ? null : changed,
        needsExactName: limits == default
    );

    // The properties of the compiled chains that gateways and intentions depend on.
    private readonly Dictionary<string, (string Protocol, bool IsRouted)> _compiled = new(StringComparer.Ordinal);

    /// <summary>Returns the first error in Consul's wording, or null.</summary>
    public string? Fault()
    {
        if (Touched() is not var (services, gateways, intentions))
        {
            return null;
        }

        var exports = new ExportChecks(_after);
        var chains = services
            .Concat(gateways.SelectMany(ListedBy).Select(static it => it.Service))
            .Concat(intentions.Select(static it => it.Name))
            .Distinct(StringComparer.Ordinal);
        return (changed.Kind == ConfigEntryKinds.ExportedServices ? exports.ValidateAll() : null)
            ?? chains
                .Select(service => ValidateChain(service, exports))
                .Concat(gateways.SelectMany(ListedBy).Select(ValidateListener))
                .Concat(intentions.Select(ValidatePermissions))
                .FirstOrDefault(static fault => fault is not null);
    }

    /// <summary>Whether Consul checks the intentions of all services, and not only the changed ones.</summary>
    public static bool ChecksAllIntentions(string kind, bool isDeleted) =>
        kind is not (ConfigEntryKinds.Mesh or ConfigEntryKinds.ServiceIntentions or ConfigEntryKinds.IngressGateway)
        && !(isDeleted && kind == ConfigEntryKinds.ExportedServices);

    private (IEnumerable<string> Services, List<ConfigEntry> Gateways, List<ConfigEntry> Intentions)? Touched()
    {
        var name = changed.Name;
        return changed.Kind switch
        {
            ConfigEntryKinds.ServiceIntentions when !isDeleted => ([], [], [changed]),
            ConfigEntryKinds.IngressGateway when !isDeleted => ([], [changed], []),
            _ when !ChecksAllIntentions(changed.Kind, isDeleted) => null,
            ConfigEntryKinds.ProxyDefaults or ConfigEntryKinds.SamenessGroup => (
                RoutingEntries.AllIn(_after).Select(static it => it.Name),
                [.. _after.ListKind(ConfigEntryKinds.IngressGateway)],
                [.. _after.ListKind(ConfigEntryKinds.ServiceIntentions)]
            ),
            _ => (
                EntryLinks.FindEntriesThatName(_after, name).Select(static it => it.Name).Prepend(name),
                [
                    .. EntryLinks
                        .FindIngressGateways(_after, name)
                        .Where(gateway => ListedBy(gateway).Any(it => NameCase.Same(it.Service, name))),
                ],
                [.. ListIntentionsThatMayFail()]
            ),
        };
    }

    private IEnumerable<ConfigEntry> ListIntentionsThatMayFail() =>
        before.Unchecked is { } known && changed.Kind != ConfigEntryKinds.ExportedServices
            ? EntryLinks.FindIntentionsReading(_after, known.Names.Add(changed.Name))
            : _after.ListKind(ConfigEntryKinds.ServiceIntentions);

    /// <summary>The services that an ingress gateway lists by name, each with the protocol of its listener.</summary>
    public static IEnumerable<(string Service, string Protocol)> ListedBy(ConfigEntry gateway) =>
        from listener in gateway.As<IngressGateway>().Listeners ?? []
        from service in listener.Services ?? []
        where service.Name != Wildcard
        select (service.Name, listener.Protocol);

    private string? ValidateChain(string service, ExportChecks exports)
    {
        var chain = CheckedChain.Create(_after, service, changed);
        if (chain is { ExceedsLimit: true })
        {
            chain = CheckedChain.Create(_after, service, changed, ChainPurpose.UnboundedCheck);
        }

        if (chain is not null)
        {
            if (chain.Fault is { } fault)
            {
                return fault;
            }

            _compiled[service] = (chain.Protocol, chain.IsRouted);
        }

        // A chain that does not depend on the change has the targets that it had.
        return !exports.IsExported(service)
            ? null
            : exports.ValidateResolvers(service)
                ?? (chain?.DependsOn(changed) == false ? null : ValidateExportedTargets(service));
    }

    private string? ValidateExportedTargets(string service) =>
        !Protocols.IsHttp(FindChain(service).Protocol)
        && CheckedChain.Compile(before, service, ChainPurpose.UnboundedCheck).Chain is { } old
        && CheckedChain.Compile(_after, service, ChainPurpose.UnboundedCheck).Chain is { } chain
            ? ExportChecks.ValidateNewTarget((old, chain))
            : null;

    private (string Protocol, bool IsRouted) FindChain(string service) =>
        _compiled.TryGetValue(service, out var chain) ? chain : (Protocols.Resolve(_after, service), false);

    /// <summary>
    /// A service behind a TCP listener may change its protocol while it has no router or splitter. This lets it move to
    /// HTTP before the listener does.
    /// </summary>
    private string? ValidateListener((string Service, string Protocol) listed)
    {
        var (protocol, isRouted) = FindChain(listed.Service);
        var isTolerated =
            changed.Kind != ConfigEntryKinds.IngressGateway && listed.Protocol == Protocols.Tcp && !isRouted;
        return protocol == listed.Protocol || isTolerated
            ? null
            : $"service {GoQuote.Quote(listed.Service)} has protocol {GoQuote.Quote(protocol)}, "
                + $"which does not match defined listener protocol {GoQuote.Quote(listed.Protocol)}";
    }

    private string? ValidatePermissions(ConfigEntry intentions) =>
        intentions.As<ServiceIntentions>().Sources?.Any(static source => source.Permissions?.Count > 0) == true
        && FindChain(intentions.Name).Protocol is var protocol
        && !Protocols.IsHttp(protocol)
            ? $"service {GoQuote.Quote(intentions.Name)} has protocol {GoQuote.Quote(protocol)}, which is incompatible with L7 intentions permissions"
            : null;
}
