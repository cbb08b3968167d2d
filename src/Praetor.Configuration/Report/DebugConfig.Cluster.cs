using System.Text.RegularExpressions;
using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Text;
using Setting = (string Name, object? Value);

namespace Praetor.Configuration.Report;

// How the agent takes part in its cluster, and what it reports.
public sealed partial class DebugConfig
{
    private IEnumerable<Setting> Gossip =>
        [
            ("RetryJoinIntervalLAN", _config.Join.RetryInterval),
            ("RetryJoinIntervalWAN", _config.Join.RetryIntervalWan),
            ("RetryJoinMaxAttemptsLAN", _config.Join.RetryMax),
            ("RetryJoinMaxAttemptsWAN", _config.Join.RetryMaxWan),
            ("ReconnectTimeoutLAN", _config.Join.ReconnectTimeout),
            ("ReconnectTimeoutWAN", _config.Join.ReconnectTimeoutWan),
            ("RejoinAfterLeave", _config.Join.RejoinAfterLeave),
            ("RetryJoinLAN", _config.Join.RetryJoin.Select(WithoutSecrets)),
            ("RetryJoinWAN", _config.Join.RetryJoinWan.Select(WithoutSecrets)),
            ("GossipLANGossipNodes", _config.Gossip.Lan.Nodes),
            ("GossipLANGossipInterval", _config.Gossip.Lan.Interval),
            ("GossipLANProbeInterval", _config.Gossip.Lan.ProbeInterval),
            ("GossipLANProbeTimeout", _config.Gossip.Lan.ProbeTimeout),
            ("GossipLANSuspicionMult", _config.Gossip.Lan.SuspicionMultiplier),
            ("GossipLANRetransmitMult", _config.Gossip.Lan.RetransmitMultiplier),
            ("GossipWANGossipNodes", _config.Gossip.Wan.Nodes),
            ("GossipWANGossipInterval", _config.Gossip.Wan.Interval),
            ("GossipWANProbeInterval", _config.Gossip.Wan.ProbeInterval),
            ("GossipWANProbeTimeout", _config.Gossip.Wan.ProbeTimeout),
            ("GossipWANSuspicionMult", _config.Gossip.Wan.SuspicionMultiplier),
            ("GossipWANRetransmitMult", _config.Gossip.Wan.RetransmitMultiplier),
            ("DisableKeyringFile", _config.Encryption.DisableKeyringFile),
            ("StaticRuntimeConfig.EncryptVerifyIncoming", _config.Encryption.VerifyIncoming),
            ("StaticRuntimeConfig.EncryptVerifyOutgoing", _config.Encryption.VerifyOutgoing),
            ("EncryptKey", DebugJson.Hidden),
            ("SyncCoordinateRateTarget", _config.Internal.CoordinateRateTarget),
            ("SyncCoordinateIntervalMin", _config.Internal.CoordinateIntervalMin),
            ("ConsulCoordinateUpdateBatchSize", _config.Internal.CoordinateBatchSize),
            ("ConsulCoordinateUpdateMaxBatches", _config.Internal.CoordinateMaxBatches),
            ("ConsulCoordinateUpdatePeriod", _config.Internal.CoordinatePeriod),
        ];

    private IEnumerable<Setting> Security =>
        [
            ("ACLsEnabled", _config.Acl.Enabled),
            ("ACLEnableKeyListPolicy", _config.Acl.Settings.EnableKeyListPolicy),
            ("ACLTokenReplication", _config.Acl.Settings.EnableTokenReplication),
            ("ACLInitialManagementToken", DebugJson.Hidden),
            ("ACLResolverSettings.ACLsEnabled", _config.Acl.Enabled),
            ("ACLResolverSettings.ACLDefaultPolicy", _config.Acl.Settings.DefaultPolicy),
            ("ACLResolverSettings.ACLDownPolicy", _config.Acl.Settings.DownPolicy),
            ("ACLResolverSettings.ACLTokenTTL", _read.Get(AclKeys.TokenTtl)),
            ("ACLResolverSettings.ACLPolicyTTL", _read.Get(AclKeys.PolicyTtl)),
            ("ACLResolverSettings.ACLRoleTTL", _read.Get(AclKeys.RoleTtl)),
            ("ACLResolverSettings.Datacenter", _config.Node.Datacenter),
            ("ACLResolverSettings.NodeName", _config.Node.Name),
            ("ACLResolverSettings.EnterpriseMeta", EmptyMap),
            ("ACLTokens.ACLDefaultToken", DebugJson.Hidden),
            ("ACLTokens.ACLAgentToken", DebugJson.Hidden),
            ("ACLTokens.ACLAgentRecoveryToken", DebugJson.Hidden),
            ("ACLTokens.ACLReplicationToken", DebugJson.Hidden),
            ("ACLTokens.ACLConfigFileRegistrationToken", DebugJson.Hidden),
            ("ACLTokens.DataDir", _config.Node.DataDirectory),
            ("ACLTokens.EnablePersistence", _config.Acl.PersistsTokens),
            ("ACLTokens.EnterpriseConfig", EmptyMap),
            ("EnableAgentTLSForChecks", _config.Encryption.EnableTlsForChecks),
            ("TLS.EnableAgentTLSForChecks", _config.Encryption.EnableTlsForChecks),
            ("TLS.AutoTLS", false),
            ("TLS.Domain", _config.Node.Domain),
            ("TLS.NodeName", _config.Node.Name),
            ("TLS.ServerMode", _config.Node.Server),
            ("TLS.ServerName", _config.Node.ServerName),
            ("TLS.InternalRPC", Stanza(TlsKeys.Rpc)),
            ("TLS.HTTPS", Stanza(TlsKeys.Https)),
            ("TLS.GRPC", Stanza(TlsKeys.Grpc)),
        ];

    private IEnumerable<Setting> Raft =>
        [
            ("RaftProtocol", _config.Raft.Protocol),
            ("RaftSnapshotThreshold", _config.Raft.SnapshotThreshold),
            ("RaftSnapshotInterval", _config.Raft.SnapshotInterval),
            ("RaftTrailingLogs", _config.Raft.TrailingLogs),
            ("RaftLogStoreConfig.DisableLogCache", _config.Raft.DisableLogCache),
            ("RaftLogStoreConfig.Backend", "wal"),
            ("RaftLogStoreConfig.BoltDB.NoFreelistSync", _read.Get(RaftKeys.NoFreelistSync)),
            ("RaftLogStoreConfig.Verification.Enabled", _read.Get(RaftKeys.VerificationEnabled)),
            ("RaftLogStoreConfig.Verification.Interval", _read.Get(RaftKeys.VerificationInterval)),
            ("RaftLogStoreConfig.WAL.SegmentSize", _config.Raft.SegmentSizeMegabytes << 20),
            ("ConsulRaftElectionTimeout", GoDuration.FromSeconds(_config.Performance.RaftMultiplier)),
            ("ConsulRaftHeartbeatTimeout", GoDuration.FromSeconds(_config.Performance.RaftMultiplier)),
            ("ConsulRaftLeaderLeaseTimeout", GoDuration.FromMilliseconds(500 * _config.Performance.RaftMultiplier)),
            ("ConsulServerHealthInterval", InternalKeys.ServerHealthInterval.DefaultValue),
            ("AutopilotCleanupDeadServers", _config.Autopilot.CleanupDeadServers),
            ("AutopilotLastContactThreshold", _config.Autopilot.LastContactThreshold),
            ("AutopilotMaxTrailingLogs", _config.Autopilot.MaxTrailingLogs),
            ("AutopilotMinQuorum", _config.Autopilot.MinQuorum),
            ("AutopilotServerStabilizationTime", _config.Autopilot.ServerStabilizationTime),
        ];

    private IEnumerable<Setting> Telemetry =>
        [
            ("Logging.LogLevel", _config.Logging.Level),
            ("Logging.LogJSON", _config.Logging.Json),
            ("Logging.LogFilePath", _config.Logging.File),
            ("Logging.LogRotateBytes", _config.Logging.RotateBytes),
            ("Logging.LogRotateMaxFiles", _config.Logging.RotateMaxFiles),
            ("Logging.EnableSyslog", _config.Logging.EnableSyslog),
            ("Logging.SyslogFacility", _config.Logging.SyslogFacility),
            (
                "Logging.LogRotateDuration",
                _read.IsSet(LoggingKeys.RotateDuration) ? _config.Logging.RotateDuration : GoDuration.Zero
            ),
            ("Logging.Name", ""),
            ("Telemetry.MetricsPrefix", _config.Telemetry.Prefix),
            ("Telemetry.FilterDefault", _config.Telemetry.AllowsByDefault),
            ("Telemetry.StatsdAddr", _config.Telemetry.StatsdAddress),
            ("Telemetry.StatsiteAddr", _config.Telemetry.StatsiteAddress),
            ("Telemetry.DogstatsdAddr", _config.Telemetry.DogstatsdAddress),
            ("Telemetry.DogstatsdTags", _config.Telemetry.DogstatsdTags),
            ("Telemetry.RetryFailedConfiguration", _config.Telemetry.RetriesFailedConnection),
            ("Telemetry.EnableHostMetrics", _config.Telemetry.MeasuresHost),
            ("Telemetry.PrometheusOpts.Name", _config.Telemetry.Prefix),
            ("Telemetry.Disable", false),
            ("Telemetry.DisableHostname", !_config.Telemetry.NamesHost),
            ("Telemetry.AllowedPrefixes", Prefixes('+')),
            (
                "Telemetry.BlockedPrefixes",
                Prefixes('-')
                    .Concat(
                        new[] { $"{_config.Telemetry.Prefix}.{TelemetryConfig.PerMethodMetric}" }.Except(Prefixes('+'))
                    )
            ),
            ("Telemetry.PrometheusOpts.Expiration", _read.Get(TelemetryKeys.PrometheusRetentionTime)),
            ("Telemetry.PrometheusOpts.Registerer", null),
            ("Telemetry.PrometheusOpts.CounterDefinitions", EmptyList),
            ("Telemetry.PrometheusOpts.GaugeDefinitions", EmptyList),
            ("Telemetry.PrometheusOpts.SummaryDefinitions", EmptyList),
        ];

    // NAME=VALUE in an entry for cloud auto-join; the value may be in quotes.
    [GeneratedRegex("""(?<name>[^\s=]+)\s*=\s*(?:"(?:[^"\\]|\\.)*"|\S*)""", RegexOptions.CultureInvariant)]
    private static partial Regex JoinArgument { get; }

    private static string WithoutSecrets(string entry) =>
        JoinArgument.Replace(
            entry,
            static it =>
                DebugJson.IsSecret(it.Groups["name"].Value) ? $"{it.Groups["name"]}={DebugJson.Hidden}" : it.Value
        );

    private SortedList<string, object?> Stanza(TlsStanza own)
    {
        var settings = TlsBuild.Protocol(_read, own);
        var version = TlsBuild.Inherited(_read, own, static stanza => stanza.MinVersion);
        return Tree([
            ("CAFile", settings.CAFile),
            ("CAPath", settings.CADirectory),
            ("CertFile", settings.CertificateFile),
            ("KeyFile", DebugJson.Hidden),
            ("TLSMinVersion", version.Length > 0 ? version : "TLSv1_2"),
            ("CipherSuites", settings.CipherSuites),
            ("VerifyIncoming", settings.VerifiesIncoming),
            ("VerifyOutgoing", own != TlsKeys.Grpc && settings.VerifiesOutgoing),
            ("VerifyServerHostname", settings.VerifiesServerName),
            ("UseAutoCert", _read.Get(own.UseAutoCertificate)),
        ]);
    }

    private IEnumerable<string> Prefixes(char sign) =>
        _config.Telemetry.PrefixRules.Where(rule => rule.StartsWith(sign)).Select(static rule => rule[1..]);
}
