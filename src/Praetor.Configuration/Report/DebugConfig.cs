using System.Net;
using System.Text.Json;
using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Model;
using Setting = (string Name, object? Value);

namespace Praetor.Configuration.Report;

/// <summary>
/// The configuration in effect, as <c>DebugConfig</c> of <c>/v1/agent/self</c>: all names of Consul 1.16.4, with the
/// values in its forms. A dot in a name separates the keys of nested objects.
/// </summary>
public sealed partial class DebugConfig
{
    private static readonly object[] EmptyList = [];
    private static readonly SortedList<string, object?> EmptyMap = [];

    private readonly AgentConfig _config;

    // Reads the keys that AgentConfig has no property for, and the keys whose default Consul shows as zero.
    private readonly ConfigReader _read;

    private DebugConfig(AgentConfig config)
    {
        _config = config;
        _read = new ConfigReader(config.Raw, config.DevMode, templates: null);
    }

    /// <summary>Writes one object, with its names in order and its secrets hidden.</summary>
    public static void Write(Utf8JsonWriter json, AgentConfig config, string nodeId)
    {
        var it = new DebugConfig(config);
        IEnumerable<Setting>[] parts =
        [
            [("NodeID", nodeId)],
            it.Node,
            it.Addresses,
            it.Gossip,
            it.Security,
            it.Dns,
            it.Http,
            it.Limits,
            it.Raft,
            it.Definitions,
            it.Telemetry,
            it.Mesh,
            it.AutoConfig,
            it.Foreign,
        ];
        DebugJson.Write(json, Tree(parts.SelectMany(static part => part)), hides: false);
    }

    private IEnumerable<Setting> Node =>
        [
            ("NodeName", _config.Node.Name),
            ("NodeMeta", _config.Node.Meta),
            ("Datacenter", _config.Node.Datacenter),
            ("PrimaryDatacenter", _config.Node.PrimaryDatacenter),
            ("DataDir", _config.Node.DataDirectory),
            ("ServerMode", _config.Node.Server),
            ("ServerName", _config.Node.ServerName),
            ("ServerRejoinAgeMax", _config.Node.ServerRejoinAgeMax),
            ("Bootstrap", _config.Node.Bootstrap),
            ("BootstrapExpect", _config.Node.BootstrapExpect),
            ("ReadReplica", _config.Node.ReadReplica),
            ("RPCProtocol", _config.Node.Protocol),
            ("PidFile", _config.Node.PidFile),
            ("LeaveOnTerm", _config.Node.LeaveOnTerminate),
            ("SkipLeaveOnInt", _config.Node.SkipLeaveOnInterrupt),
            ("AutoReloadConfig", _config.Node.AutoReload),
            ("EnableDebug", _config.Node.EnableDebug),
            ("DisableHostNodeID", _config.Node.DisableHostId),
            ("DisableRemoteExec", _config.Node.DisableRemoteExec),
            ("DisableCoordinates", _config.Node.DisableCoordinates),
            ("DevMode", _config.DevMode),
            ("AutoReloadConfigCoalesceInterval", "1s"),
            (
                "Locality",
                _config.Node.Region.Length == 0
                    ? null
                    : Tree([("Region", _config.Node.Region), ("Zone", _config.Node.Zone)])
            ),
            ("Version", Release.ConsulVersion),
            ("VersionMetadata", ""),
            ("VersionPrerelease", ""),
            ("Revision", Release.Revision),
            ("BuildDate", Release.BuildDate.Replace('T', ' ').TrimEnd('Z') + " +0000 UTC"),
        ];

    private IEnumerable<Setting> Addresses =>
        [
            ("BindAddr", _config.Addresses.Bind),
            ("ClientAddrs", _config.Addresses.Client),
            ("AdvertiseAddrLAN", _config.Addresses.Advertise),
            ("AdvertiseAddrWAN", _config.Addresses.AdvertiseWan),
            ("AdvertiseReconnectTimeout", _config.Addresses.AdvertiseReconnectTimeout),
            ("TaggedAddresses", _config.Addresses.Tagged),
            ("TranslateWANAddrs", _config.Addresses.TranslateWan),
            ("SerfAllowedCIDRsLAN", _config.Addresses.SerfLanAllowed),
            ("SerfAllowedCIDRsWAN", _config.Addresses.SerfWanAllowed),
            ("UnixSocketUser", _config.Addresses.UnixSocketUser),
            ("UnixSocketGroup", _config.Addresses.UnixSocketGroup),
            ("UnixSocketMode", _config.Addresses.UnixSocketMode),
            ("DNSPort", _config.Ports.Dns),
            ("HTTPPort", _config.Ports.Http),
            ("HTTPSPort", _config.Ports.Https),
            ("ServerPort", _config.Ports.Server),
            ("SerfPortLAN", _config.Ports.SerfLan),
            ("SerfPortWAN", _config.Ports.SerfWan),
            ("ConnectSidecarMinPort", _config.Ports.SidecarMin),
            ("ConnectSidecarMaxPort", _config.Ports.SidecarMax),
            ("ExposeMinPort", _config.Ports.ExposeMin),
            ("ExposeMaxPort", _config.Ports.ExposeMax),
            ("RPCBindAddr", Url(_config.Addresses.Bind, _config.Ports.Server)),
            ("RPCAdvertiseAddr", Url(_config.Addresses.Advertise, _config.Ports.Server)),
            ("SerfBindAddrLAN", Url(_config.Addresses.SerfLanBind, _config.Ports.SerfLan)),
            ("SerfBindAddrWAN", Url(_config.Addresses.SerfWanBind, _config.Ports.SerfWan)),
            ("SerfAdvertiseAddrLAN", Url(_config.Addresses.Advertise, _config.Ports.SerfLan)),
            ("SerfAdvertiseAddrWAN", Url(_config.Addresses.AdvertiseWan, _config.Ports.SerfWan)),
            ("HTTPAddrs", Urls("tcp", _config.Addresses.Http)),
            ("HTTPSAddrs", Urls("tcp", _config.Addresses.Https)),
            // Nomad reads these to find the DNS server for its transparent proxy.
            ("DNSAddrs", Urls("tcp", _config.Addresses.Dns).Concat(Urls("udp", _config.Addresses.Dns))),
            // Nomad schedules mesh jobs only on nodes that report a gRPC port.
            ("GRPCPort", _config.Ports.Grpc),
            ("GRPCTLSPort", _config.Ports.GrpcTls),
            ("GRPCAddrs", Urls("tcp", _config.Addresses.Grpc)),
            ("GRPCTLSAddrs", Urls("tcp", _config.Addresses.GrpcTls)),
            ("XDSUpdateRateLimit", Rate(_read.Get(LimitKeys.XdsUpdateMaxPerSecond))),
        ];

    private IEnumerable<Setting> Dns =>
        [
            ("DNSDomain", _config.Node.Domain),
            ("DNSAltDomain", _config.Node.AltDomain),
            (
                "DNSServiceTTL",
                _config.Dns.ServiceTtl.ToDictionary(
                    static it => it.Key,
                    static it => GoDuration.TryParse(it.Value, out var ttl, out _) ? (object?)ttl : it.Value
                )
            ),
            ("DNSAllowStale", _config.Dns.AllowStale),
            ("DNSMaxStale", _config.Dns.MaxStale),
            ("DNSUseCache", _config.Dns.UseCache),
            ("DNSCacheMaxAge", _config.Dns.CacheMaxAge),
            ("DNSNodeTTL", _config.Dns.NodeTtl),
            ("DNSOnlyPassing", _config.Dns.OnlyPassing),
            ("DNSEnableTruncate", _config.Dns.EnableTruncate),
            ("DNSDisableCompression", _config.Dns.DisableCompression),
            ("DNSUDPAnswerLimit", _config.Dns.UdpAnswerLimit),
            ("DNSARecordLimit", _config.Dns.ARecordLimit),
            ("DNSRecursors", _config.Dns.Recursors),
            ("DNSRecursorStrategy", _config.Dns.RecursorStrategy),
            ("DNSRecursorTimeout", _config.Dns.RecursorTimeout),
            ("DNSNodeMetaTXT", _config.Dns.NodeMetaTxt),
            ("DNSSOA.Refresh", _config.Dns.SoaRefresh),
            ("DNSSOA.Retry", _config.Dns.SoaRetry),
            ("DNSSOA.Expire", _config.Dns.SoaExpire),
            ("DNSSOA.Minttl", _config.Dns.SoaMinTtl),
        ];

    private IEnumerable<Setting> Http =>
        [
            ("HTTPBlockEndpoints", _config.Http.BlockEndpoints),
            ("HTTPResponseHeaders", _config.Http.ResponseHeaders),
            ("HTTPUseCache", _config.Http.UseCache),
            ("AllowWriteHTTPFrom", _config.Http.WriterNetworks),
            ("DefaultQueryTime", _config.Http.DefaultQueryTime),
            ("MaxQueryTime", _config.Http.MaxQueryTime),
            ("DiscoveryMaxStale", _config.Http.DiscoveryMaxStale),
            ("HTTPMaxHeaderBytes", _read.Get(HttpKeys.MaxHeaderBytes)),
            ("DisableHTTPUnprintableCharFilter", _config.Node.DisableHttpCharacterFilter),
            ("UIConfig.Enabled", _config.Ui.Enabled),
            ("UIConfig.Dir", _config.Ui.Directory),
            ("UIConfig.ContentPath", _config.Ui.ContentPath.Trim('/') is { Length: > 0 } path ? $"/{path}/" : "/"),
            ("UIConfig.DashboardURLTemplates", _config.Ui.DashboardUrlTemplates),
            ("UIConfig.MetricsProvider", _config.Ui.MetricsProvider),
            ("UIConfig.MetricsProviderFiles", _config.Ui.MetricsProviderFiles),
            ("UIConfig.MetricsProviderOptionsJSON", _config.Ui.MetricsProviderOptions),
            ("UIConfig.MetricsProxy.BaseURL", _config.Ui.MetricsProxyUrl),
            ("UIConfig.MetricsProxy.PathAllowlist", _config.Ui.MetricsProxyPaths),
            (
                "UIConfig.MetricsProxy.AddHeaders",
                _config.Ui.MetricsProxyHeaders.Select(static it =>
                    Tree([("Name", it.Key), ("Value", DebugJson.Hidden)])
                )
            ),
            ("UIConfig.HCPEnabled", false),
        ];

    private IEnumerable<Setting> Limits =>
        [
            ("HTTPMaxConnsPerClient", _config.Limits.HttpMaxConnectionsPerClient),
            ("HTTPSHandshakeTimeout", _config.Limits.HttpsHandshakeTimeout),
            ("RPCHandshakeTimeout", _config.Limits.RpcHandshakeTimeout),
            ("RPCClientTimeout", _config.Limits.RpcClientTimeout),
            ("RPCMaxConnsPerClient", _config.Limits.RpcMaxConnectionsPerClient),
            ("RPCMaxBurst", _config.Limits.RpcMaxBurst),
            ("KVMaxValueSize", _config.Limits.KvMaxValueSize),
            ("TxnMaxReqLen", _config.Limits.TxnMaxRequestLength),
            ("RPCRateLimit", Rate(_config.Limits.RpcRate)),
            (
                "RequestLimitsMode",
                _config.Limits.RequestMode switch
                {
                    "permissive" => 1,
                    "enforcing" => 2,
                    _ => 0,
                }
            ),
            ("RequestLimitsReadRate", Rate(_config.Limits.RequestReadRate)),
            ("RequestLimitsWriteRate", Rate(_config.Limits.RequestWriteRate)),
            ("SessionTTLMin", _read.Get(LimitKeys.SessionTtlMin)),
            ("Cache.EntryFetchRate", Rate(_read.Get(LimitKeys.CacheEntryFetchRate))),
            ("Cache.EntryFetchMaxBurst", _read.Get(LimitKeys.CacheEntryFetchMaxBurst)),
            ("Cache.Logger", null),
            ("RPCHoldTimeout", _config.Performance.RpcHoldTimeout),
            ("LeaveDrainTime", _config.Performance.LeaveDrainTime),
            ("GRPCKeepaliveInterval", _config.Performance.GrpcKeepaliveInterval),
            ("GRPCKeepaliveTimeout", _config.Performance.GrpcKeepaliveTimeout),
            ("UseStreamingBackend", _config.Performance.UsesStreams),
            ("RPCConfig.EnableStreaming", _config.Node.Server && _config.Performance.ServesStreams),
        ];

    private IEnumerable<Setting> Definitions =>
        [
            ("AEInterval", _config.Checks.AntiEntropyInterval),
            ("CheckUpdateInterval", _config.Checks.UpdateInterval),
            ("CheckOutputMaxSize", _config.Checks.OutputMaxSize),
            ("CheckDeregisterIntervalMin", _config.Checks.DeregisterIntervalMin),
            ("CheckReapInterval", _config.Checks.ReapInterval),
            ("DiscardCheckOutput", _config.Checks.DiscardOutput),
            ("EnableRemoteScriptChecks", _config.Checks.EnableScripts),
            ("EnableLocalScriptChecks", _config.Checks.EnableLocalScripts),
            ("EnableCentralServiceConfig", _config.Connect.MergesServiceConfig),
            ("Services", _config.Services.Select(static it => DebugJson.BuildTree(it.WriteJson))),
            ("Checks", _config.CheckDefinitions.Select(static it => DebugJson.BuildTree(it.WriteJson))),
            ("ConfigEntryBootstrap", _config.BootstrapEntries.Select(static it => DebugJson.BuildTree(it.WriteJson))),
            ("Watches", _read.Get(DefinitionKeys.Watches).Select(UntypedValue.Map)),
        ];

    private static SortedList<string, object?> Tree(IEnumerable<Setting> settings)
    {
        var root = new SortedList<string, object?>(StringComparer.Ordinal);
        foreach (var (name, value) in settings)
        {
            var names = name.Split('.');
            names[..^1].Aggregate(root, Below).Add(names[^1], value);
        }

        return root;

        static SortedList<string, object?> Below(SortedList<string, object?> map, string name) =>
            (SortedList<string, object?>)(map[name] = map.GetValueOrDefault(name) ?? Tree([]));
    }

    /// <summary>Null for a port that is off.</summary>
    private static string? Url(IPAddress address, int port) =>
        port > 0 ? $"tcp://{new IPEndPoint(address, port)}" : null;

    private static IEnumerable<string> Urls(string scheme, IEnumerable<ListenAddress> listeners) =>
        listeners.Select(it => it.EndPoint is null ? it.ToString() : $"{scheme}://{it}");

    /// <summary>Consul shows "no limit" as the largest number.</summary>
    private static double Rate(double perSecond) =>
        perSecond < 0 ? double.MaxValue : Math.Min(perSecond, double.MaxValue);
}
