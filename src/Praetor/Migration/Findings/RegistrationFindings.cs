using System.Globalization;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Foundation.Text;
using Praetor.Mesh.Entries;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Proxies;

namespace Praetor.Migration.Findings;

/// <summary>
/// Finds the proxies and gateways whose registration needs more permissions in Praetor than in Consul. The API does not
/// show which token has registered an instance, so the findings name the tokens that Consul accepts for the
/// registration and Praetor does not.
/// </summary>
internal static class RegistrationFindings
{
    // With an auth method, each instance has a token of its own. A few of them are enough to find their common role or
    // policy.
    private const int NamedTokensMax = 5;

    private const string Disappears = "The service would disappear from the catalog at the next restart of its agent.";

    public static IEnumerable<Finding> Examine(ClusterInventory cluster, TokenPermissions? permissions)
    {
        var entries = cluster.IndexEntries();
        var proxies = cluster.Services.Where(static it => it.Kind != ServiceKinds.Typical).ToList();
        var extensions = proxies.SelectMany(static it =>
            ConfigEntryFindings.CheckExtensions(Areas.Catalog, FormatSubject(it), it.Proxy.EnvoyExtensions)
        );
        if (!cluster.HasAcls)
        {
            return extensions;
        }

        return proxies
            .Select(it => new Registration(it, ListOwnCode(it, entries)))
            .DistinctBy(static it =>
                (it.Service.Kind, it.Service.Service, it.Service.Proxy.DestinationServiceName, it.Code)
            )
            .Where(static it => !it.IsAllowedByPraetor(LeastPermissionsFor(it)))
            .Select(it => CheckRegistration(it, permissions))
            .OfType<Finding>()
            .Concat(extensions);
    }

    private static string FormatSubject(NodeService service) => $"{service.Kind} {GoQuote.Quote(service.Service)}";

    /// <summary>
    /// The keys of the settings that need <c>mesh:write</c>. An agent merges config entries into a proxy before it
    /// writes the proxy to the catalog, and those settings need no permission. The values are left out, because they
    /// can contain secrets.
    /// </summary>
    private static string ListOwnCode(NodeService service, EntrySet entries)
    {
        var code = ProxyCode.In(service.Proxy).ToList();
        if (code.Count == 0)
        {
            return "";
        }

        var global = entries.Proxies;
        var central = ProxyCode
            .In(
                new ConnectProxyConfig
                {
                    Config = global.Config,
                    EnvoyExtensions = global.EnvoyExtensions,
                    AccessLogs = global.AccessLogs,
                }
            )
            .Concat(
                entries.FindDefaults(ServiceConfigRequest.For(service.Service, service.Proxy).Name) is { } defaults
                    ? ProxyCode.In(defaults)
                    : []
            );
        return string.Join(
            ", ",
            code.Except(central, StringComparer.Ordinal)
                .Select(static it => it.Split('=')[0])
                .Distinct(StringComparer.Ordinal)
        );
    }

    /// <summary>The permissions of a token that has exactly what Consul requires for the registration.</summary>
    private static Authorizer LeastPermissionsFor(Registration registration)
    {
        var text = string.Join(
            '\n',
            registration.Names.Select(static it => $$"""service {{GoQuote.Quote(it)}} { policy = "write" }""")
        );
        return PolicyParser.TryParse(text, out var rules, out _)
            ? new Authorizer(new RuleSet(rules, allowsByDefault: false), "")
            : Authorizer.DenyAll;
    }

    private static Finding? CheckRegistration(Registration registration, TokenPermissions? permissions)
    {
        var subject = FormatSubject(registration.Service);
        var (need, remedy) = DescribeNeed(registration);
        if (permissions is null)
        {
            return new(
                Severity.NotChecked,
                Areas.Catalog,
                subject,
                $"{need} The command could not read the tokens. If the service's token lacks this permission, the service would disappear from the catalog at the next restart of its agent.",
                remedy
            );
        }

        var byOutcome = permissions.All.Where(registration.IsAllowedByConsul).ToLookup(registration.IsAllowedByPraetor);
        var denied = byOutcome[false].OrderBy(WritesAllServices).ToList();
        if (denied.Count == 0)
        {
            return null;
        }

        // A token that may write every service probably belongs to a tool, provided that the service has a sufficient
        // token of its own.
        var isUnlikely =
            denied.TrueForAll(WritesAllServices) && byOutcome[true].Any(static it => !WritesAllServices(it));
        return new(
            isUnlikely ? Severity.BehavesDifferently : Severity.WouldBreak,
            Areas.Catalog,
            $"{subject}, if it is registered with {FormatNames(denied)}",
            isUnlikely
                ? $"{need} The service has a token with this permission, but other tokens could no longer register it."
                : $"{need} {Disappears}",
            remedy
        );
    }

    private static (string Need, string Remedy) DescribeNeed(Registration registration)
    {
        const string Grant = "Add `mesh = \"write\"` to a policy of the token that registers the service.";
        return registration switch
        {
            { Code.Length: > 0 } => (
                $"Praetor requires mesh:write to register a proxy that sets {registration.Code}.",
                $"{Grant} Alternatively, move the setting into a config entry."
            ),
            { Service.Kind: ServiceKinds.MeshGateway } => (
                "Praetor requires mesh:write to register a mesh gateway that is not named \"mesh-gateway\".",
                Grant
            ),
            _ => (
                $"Praetor requires service:write on {GoQuote.Quote(registration.Service.Proxy.DestinationServiceName)} to register a service with this DestinationServiceName.",
                "Remove DestinationServiceName from the registration, or give the token this permission."
            ),
        };
    }

    private static bool WritesAllServices(Authorizer authorizer) =>
        authorizer.AllowsPrefix(AclResource.Service, AclAccess.Write, []);

    private static string FormatNames(List<Authorizer> tokens)
    {
        var names = string.Join(
            " or ",
            tokens
                .Take(NamedTokensMax)
                .Select(static it => it.Token)
                .OfType<AclToken>()
                .Select(TokenPermissions.DescribeToken)
        );
        return tokens.Count > NamedTokensMax
            ? string.Create(CultureInfo.InvariantCulture, $"{names} or {tokens.Count - NamedTokensMax} more")
            : names;
    }

    /// <param name="Code">The setting names from <see cref="ListOwnCode"/>, or an empty string.</param>
    private sealed record Registration(NodeService Service, string Code)
    {
        /// <summary>The names on which Consul 1.16 requires <c>service:write</c>.</summary>
        public string[] Names { get; } =
            Service.Kind == ServiceKinds.ConnectProxy
                ? [Service.Service, Service.Proxy.DestinationServiceName]
                : [Service.Service];

        public bool IsAllowedByConsul(Authorizer authorizer) =>
            Array.TrueForAll(Names, name => authorizer.Allows(AclResource.Service, AclAccess.Write, name));

        public bool IsAllowedByPraetor(Authorizer authorizer) =>
            authorizer.RequireWrite(Service) is null
            && authorizer.RequireForCode(Code.Length > 0 ? [Code] : []) is null;
    }
}
