using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.ConfigEntries.Routing;

namespace Praetor.Mesh.Entries;

/// <summary>
/// Checks a config entry against the others. Every server runs these checks when it applies the Raft log, which also
/// contains rejected changes. The checks must therefore accept and reject exactly what Consul 1.16 does.
/// </summary>
public static class EntryChecks
{
    /// <summary>Returns Consul's error text if the config entry cannot be written, and otherwise null.</summary>
    public static string? ValidateWrite(EntrySet entries, ConfigEntry entry, ChainLimits limits = default) =>
        ValidateDecoded(() =>
            ValidateKind(entries, entry)
            ?? SamenessChecks.ValidateWrite(entries, entry)
            ?? limits.Validate(entries, entry, isDeleted: false)
            ?? new ChainChecks(entries, entry, isDeleted: false, limits).Fault()
        );

    /// <summary>Returns Consul's error text if the config entry cannot be deleted, and otherwise null.</summary>
    public static string? ValidateDeletion(EntrySet entries, ConfigEntry stored, ChainLimits limits = default) =>
        ValidateDecoded(() =>
            (stored.Kind == ConfigEntryKinds.JwtProvider ? ValidateProviderUnused(entries, stored.Name) : null)
            ?? (
                stored.Kind == ConfigEntryKinds.SamenessGroup
                    ? SamenessChecks.ValidateDeletion(entries, stored.Name)
                    : null
            )
            ?? limits.Validate(entries, stored, isDeleted: true)
            ?? new ChainChecks(entries, stored, isDeleted: true, limits).Fault()
        );

    /// <summary>The services whose chains crash a Consul 1.16 server that compiles them.</summary>
    public static IEnumerable<string> ChainsThatStopConsul(EntrySet entries) =>
        entries
            .ListKind(ConfigEntryKinds.ServiceSplitter)
            .Select(static it => it.Name)
            .Where(service => StopsConsul(entries, service));

    private static bool StopsConsul(EntrySet entries, string service)
    {
        try
        {
            return CheckedChain.Create(entries, service, changed: null) is { StopsConsul: true };
        }
        catch (WireFormatException)
        {
            // FeatureSearch reports the config entry that cannot be decoded.
            return false;
        }
    }

    /// <summary>The discovery chains that Consul compiles, and that exceed one of Praetor's limits.</summary>
    public static IEnumerable<(string Service, string? Fault)> OversizedChains(EntrySet entries) =>
        CheckedChain
            .AllIn(entries, changed: null)
            .Where(static it => it.ExceedsLimit)
            .Select(static it => (it.Service, it.Fault));

    private static string? ValidateDecoded(Func<string?> check)
    {
        try
        {
            return check();
        }
        catch (WireFormatException malformed)
        {
            // Config entries from a snapshot or another datacenter are first decoded here. Every server rejects the
            // change in the same way, instead of crashing.
            return $"failed to decode a config entry: {malformed.Message}";
        }
    }

    private static string? ValidateKind(EntrySet entries, ConfigEntry entry) =>
        ConfigEntryKinds.FindWritable(entry.Kind)?.EmptyRecord switch
        {
            ServiceDefaults or ProxyDefaults => ValidateMutualTls(entries, entry),
            IngressGateway => ValidateUniqueName(entries, entry, ConfigEntryKinds.TerminatingGateway),
            TerminatingGateway => ValidateUniqueName(entries, entry, ConfigEntryKinds.IngressGateway),
            ServiceIntentions => ValidateProvidersExist(entries, entry),
            // Do not add a default case. Without one, a new kind does not compile until it is listed here.
            ServiceRouter or ServiceSplitter or ServiceResolver or MeshConfig or ExportedServices => null,
            ApiGateway or BoundApiGateway or HttpRoute or TcpRoute => null,
            InlineCertificate or FileSystemCertificate or JwtProvider or SamenessGroup => null,
            // Only a newer Consul knows the kind.
            null => null,
        };

    /// <summary>A config entry that is already permissive may remain permissive.</summary>
    private static string? ValidateMutualTls(EntrySet entries, ConfigEntry entry) =>
        IsPermissive(entry)
        && !IsPermissive(entries.Find(entry.Kind, entry.Name))
        && entries.Find(ConfigEntryKinds.Mesh, ConfigEntryKinds.Mesh)?.As<MeshConfig>().AllowEnablingPermissiveMutualTls
            != true
            ? "cannot set MutualTLSMode=permissive because AllowEnablingPermissiveMutualTLS=false in the mesh config entry"
            : null;

    private static bool IsPermissive(ConfigEntry? defaults) =>
        (
            defaults?.Kind == ConfigEntryKinds.ProxyDefaults
                ? defaults.As<ProxyDefaults>().MutualTlsMode
                : defaults?.As<ServiceDefaults>().MutualTlsMode
        ) == "permissive";

    private static string? ValidateUniqueName(EntrySet entries, ConfigEntry gateway, string otherKind) =>
        entries.Find(otherKind, gateway.Name) is null
            ? null
            : $"cannot create a {GoQuote.Quote(gateway.Kind)} config entry with name {GoQuote.Quote(gateway.Name)}, "
                + $"a {GoQuote.Quote(otherKind)} config entry with that name already exists";

    private static string? ValidateProvidersExist(EntrySet entries, ConfigEntry intentions)
    {
        List<string> faults =
        [
            .. from provider in ListProviders(intentions).Distinct(StringComparer.Ordinal)
            where entries.Find(ConfigEntryKinds.JwtProvider, provider) is null
            select $"Referenced JWT Provider does not exist. Provider Name: {provider}",
        ];
        return faults.Count == 0 ? null : MultiError.Format(faults);
    }

    private static string? ValidateProviderUnused(EntrySet entries, string provider) =>
        entries
            .ListKind(ConfigEntryKinds.ServiceIntentions)
            .FirstOrDefault(it => ListProviders(it).Contains(provider, NameCase.Comparer))
            is { } user
            ? $"cannot delete jwt provider config entry referenced by an intention. Provider name: {provider}, intention name: {user.Name}"
            : null;

    private static IEnumerable<string> ListProviders(ConfigEntry entry)
    {
        var intentions = entry.As<ServiceIntentions>();
        return (intentions.Sources ?? [])
            .SelectMany(static source => source.Permissions ?? [])
            .Select(static permission => permission.Jwt)
            .Prepend(intentions.Jwt)
            .SelectMany(static requirement => requirement?.Providers ?? [])
            .Select(static provider => provider.Name);
    }
}
