using System.Buffers.Text;
using System.Text;
using Envoy.Config.Cluster.V3;
using Envoy.Config.Core.V3;
using Envoy.Config.Route.V3;
using Envoy.Extensions.Filters.Network.HttpConnectionManager.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Google.Protobuf;
using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Authn = Envoy.Extensions.Filters.Http.JwtAuthn.V3;

namespace Praetor.Xds.Authorization;

/// <summary>
/// Holds the Envoy configuration of each usable JWT provider, and the clusters that fetch the providers' keys. The
/// messages are shared and must not be changed.
/// </summary>
internal sealed record KnownProviders(IReadOnlyDictionary<string, Authn.JwtProvider> ByName, ResourceSet Clusters);

/// <summary>
/// Translates all <c>jwt-provider</c> config entries. A provider that Envoy would reject, or that has no keys, is omitted.
/// The requests that require it are denied.
/// </summary>
internal sealed record JwtProviders : Derived<KnownProviders>
{
    public const string FilterName = "envoy.filters.http.jwt_authn";

    public override string Subject => "the JWT providers";

    public override bool IsCommon => true;

    /// <summary>Returns the metadata key under which the filter stores a verified token's claims for RBAC.</summary>
    public static string FormatPayloadKey(string provider) => $"jwt_payload_{provider}";

    /// <summary>Returns the names of the providers that the intentions require, in order of first use.</summary>
    public static List<string> NamedBy(IReadOnlyList<Intention> intentions) =>
        [
            .. intentions
                .SelectMany(static it => (it.Permissions ?? []).Select(static rule => rule.Jwt).Append(it.Jwt))
                .Distinct<JwtRequirement?>(ReferenceEqualityComparer.Instance)
                .SelectMany(static jwt => jwt?.Providers ?? [])
                .Select(static provider => provider.Name)
                .Distinct(StringComparer.Ordinal),
        ];

    /// <summary>Returns the named providers in the given order, and skips unusable providers.</summary>
    public static List<(string Name, Authn.JwtProvider Provider)> Usable(
        RenderContext context,
        IReadOnlyList<string> names
    ) =>
        names.Count > 0 && context.Read(new JwtProviders())?.ByName is { } known
            ? [.. names.Where(known.ContainsKey).Select(name => (name, known[name]))]
            : [];

    /// <summary>The issuer of each provider by its name, for <see cref="RbacRules"/>.</summary>
    public static Dictionary<string, string> MapIssuers(
        IEnumerable<(string Name, Authn.JwtProvider Provider)> providers
    ) => providers.ToDictionary(static it => it.Name, static it => it.Provider.Issuer, StringComparer.Ordinal);

    /// <summary>
    /// The filter that verifies the tokens of these providers. It rejects no request, because the RBAC filter decides.
    /// </summary>
    public static HttpFilter BuildFilter(IReadOnlyList<(string Name, Authn.JwtProvider Provider)> providers)
    {
        var each = providers
            .Select(static it => new Authn.JwtRequirement
            {
                RequiresAny = new()
                {
                    Requirements =
                    {
                        new Authn.JwtRequirement { ProviderName = it.Name },
                        new Authn.JwtRequirement { AllowMissingOrFailed = new() },
                    },
                },
            })
            .ToList();
        var all = each is [var only]
            ? only
            : new Authn.JwtRequirement { RequiresAll = new() { Requirements = { each } } };
        var filter = new Authn.JwtAuthentication
        {
            Rules =
            {
                new Authn.RequirementRule
                {
                    Match = new RouteMatch { Prefix = "/" },
                    Requires = all,
                },
            },
        };
        foreach (var (name, provider) in providers)
        {
            filter.Providers[name] = provider;
        }

        return ListenerStyle.CreateHttpFilter(FilterName, filter);
    }

    protected override KnownProviders? Render(RenderContext context)
    {
        if (context.Read(new EntriesQuery(ConfigEntryKinds.JwtProvider)) is not { } entries)
        {
            return null;
        }

        var byName = new Dictionary<string, Authn.JwtProvider>(StringComparer.Ordinal);
        var clusters = new ResourceSet(context.Budget);
        foreach (var entry in entries.Select(static it => it.As<JwtProvider>()))
        {
            try
            {
                if (Translate(entry, clusters) is { } provider)
                {
                    byName[entry.Name] = provider;
                }
            }
            catch (RenderException fault)
            {
                context.Note($"the jwt-provider {GoQuote.Quote(entry.Name)} is not used: {fault.Message}");
            }
        }

        return new KnownProviders(byName, clusters);
    }

    /// <summary>Translates one provider. Returns null if its inline key set is empty, which Envoy would reject.</summary>
    /// <param name="entry">The provider's config entry.</param>
    /// <param name="clusters">Gets the cluster for remote keys.</param>
    /// <exception cref="RenderException">Envoy would reject the provider or its cluster.</exception>
    public static Authn.JwtProvider? Translate(JwtProvider entry, ResourceSet clusters)
    {
        var provider = EnvoyRules.Checked(BuildProvider(entry));
        if (entry.JsonWebKeySet?.Remote is { } remote)
        {
            clusters.Add(BuildCluster(entry.Name, remote).PreferringIPv4());
        }

        return provider.LocalJwks is { HasInlineString: true } keys && !KeySets.HasKeys(keys.InlineString)
            ? null
            : provider;
    }

    private static Authn.JwtProvider BuildProvider(JwtProvider entry)
    {
        var locations = entry.Locations ?? [];
        var headers = locations.Select(static it => it.Header).OfType<JwtHeader>().ToList();
        var provider = new Authn.JwtProvider
        {
            Issuer = entry.Issuer,
            Audiences = { entry.Audiences ?? [] },
            Forward = headers.LastOrDefault()?.Forward == true,
            FromHeaders =
            {
                headers.Select(static it => new Authn.JwtHeader { Name = it.Name, ValuePrefix = it.ValuePrefix }),
            },
            FromParams = { locations.Select(static it => it.QueryParam?.Name).OfType<string>() },
            FromCookies = { locations.Select(static it => it.Cookie?.Name).OfType<string>() },
            ForwardPayloadHeader = entry.Forwarding?.HeaderName ?? "",
            PadForwardPayloadHeader = entry.Forwarding?.PadForwardPayloadHeader == true,
            PayloadInMetadata = FormatPayloadKey(entry.Name),
        };
        if (entry.JsonWebKeySet?.Remote is { } remote)
        {
            provider.RemoteJwks = BuildRemoteKeySet(entry.Name, remote);
        }
        else if (entry.JsonWebKeySet?.Local is { } local)
        {
            provider.LocalJwks = BuildLocalKeySet(local);
        }

        return provider;
    }

    private static DataSource BuildLocalKeySet(LocalKeySet local)
    {
        if (local.Filename.Length > 0)
        {
            return new DataSource { Filename = local.Filename };
        }

        if (!Base64.IsValid(local.Jwks))
        {
            throw new RenderException("its keys are not in base64");
        }

        return Basics.Inline(Encoding.UTF8.GetString(Convert.FromBase64String(local.Jwks)));
    }

    private static Authn.RemoteJwks BuildRemoteKeySet(string name, RemoteKeySet remote) =>
        new()
        {
            HttpUri = new HttpUri
            {
                Uri = remote.Uri,
                Cluster = FormatClusterName(name),
                Timeout = GoDuration.FromMilliseconds(remote.RequestTimeoutMs).ToDuration(),
            },
            CacheDuration = remote.CacheDuration.IfPositive(),
            AsyncFetch = new() { FastListener = remote.FetchAsynchronously },
            RetryPolicy = remote.RetryPolicy is not { } retries
                ? null
                : new()
                {
                    NumRetries = (uint)Math.Max(retries.NumRetries, 0),
                    RetryBackOff = retries.RetryPolicyBackOff is not { BaseInterval.Nanoseconds: > 0 } pauses
                        ? null
                        : new BackoffStrategy
                        {
                            BaseInterval = pauses.BaseInterval.ToDuration(),
                            MaxInterval = pauses.MaxInterval.IfPositive(),
                        },
                },
        };

    private static Cluster BuildCluster(string name, RemoteKeySet remote)
    {
        if (!Uri.TryCreate(remote.Uri, UriKind.Absolute, out var uri) || uri.Scheme is not ("http" or "https"))
        {
            throw new RenderException("the URI of its keys is neither http nor https");
        }

        var settings = remote.JwksCluster ?? KeySetCluster.Empty;
        var cluster = Clusters.Static(FormatClusterName(name), Basics.CreateAddress(uri.IdnHost, uri.Port));
        cluster.ConnectTimeout = settings.ConnectTimeout.IfPositive();
        cluster.Type = settings.DiscoveryType switch
        {
            "STRICT_DNS" => Cluster.Types.DiscoveryType.StrictDns,
            "LOGICAL_DNS" => Cluster.Types.DiscoveryType.LogicalDns,
            "EDS" or "ORIGINAL_DST" => throw new RenderException(
                $"keys cannot be fetched with the discovery type {settings.DiscoveryType}"
            ),

            // Envoy rejects a static cluster with a host name. Every proxy would then reject its cluster update.
            _ => Basics.ParseIP(uri.IdnHost) is null
                ? Cluster.Types.DiscoveryType.StrictDns
                : Cluster.Types.DiscoveryType.Static,
        };
        return uri.Scheme == "http"
            ? cluster
            : cluster.Secured(
                MeshIdentity.CreateSocket(
                    new UpstreamTlsContext
                    {
                        CommonTlsContext = new() { ValidationContext = BuildTrust(settings.TlsCertificates) },

                        // RFC 6066, section 3, does not allow an IP address as a server name.
                        Sni = remote.UseSni && uri.HostNameType == UriHostNameType.Dns ? uri.IdnHost : "",
                    }
                )
            );
    }

    private static CertificateValidationContext BuildTrust(KeySetTrust? trust) =>
        new()
        {
            CaCertificateProviderInstance = trust?.CACertificateProviderInstance is { } instance
                ? new() { InstanceName = instance.InstanceName, CertificateName = instance.CertificateName }
                : null,
            TrustedCa = trust?.TrustedCA switch
            {
                { Filename: { Length: > 0 } file } => new DataSource { Filename = file },
                { EnvironmentVariable: { Length: > 0 } variable } => new DataSource { EnvironmentVariable = variable },
                { InlineString: { Length: > 0 } text } => Basics.Inline(text),
                { InlineBytes: { Length: > 0 } bytes } => new DataSource { InlineBytes = ByteString.CopyFrom(bytes) },
                _ => null,
            },
        };

    private static string FormatClusterName(string provider) => $"jwks_cluster_{provider}";
}
