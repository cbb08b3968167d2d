using System.Net;
using Microsoft.Extensions.Logging;
using Praetor.Certificates.Connections;
using Praetor.Configuration;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Logging;
using Praetor.Http.Requests;
using Praetor.Http.Serving;
using Praetor.Platform.Network;
using Praetor.Platform.Tls;
using Praetor.Sockets;

namespace Praetor.Composition;

/// <summary>The agent's HTTP API, created from its configuration.</summary>
internal static partial class HttpInterface
{
    // Failed handshakes are logged at a limited rate, because any client could otherwise flood the log.
    private static readonly TimeSpan RejectionLogInterval = TimeSpan.FromSeconds(1);

    public static HttpServer Create(
        AgentConfig config,
        ApiAgent agent,
        FairQueue queue,
        AgentCertificates certificates,
        AccessLogs access,
        ILoggerFactory loggers
    ) =>
        HttpApi.Create(
            [.. config.Addresses.Http.Select(ToEndPoint).Distinct()],
            BuildSettings(config, loggers) with
            {
                Queue = queue,
                Https = CreateHttpsListeners(config, certificates, loggers),
                Audit = new AuditedRequests(agent.Tokens, access.Denials, access.Audit),
                WebUi = config.Ui.IsServed ? WebUiSetup.Create(agent.Agent, loggers) : null,
            },
            agent,
            loggers
        );

    private static HttpsListeners? CreateHttpsListeners(
        AgentConfig config,
        AgentCertificates certificates,
        ILoggerFactory loggers
    )
    {
        if (config.Addresses.Https.Count == 0)
        {
            return null;
        }

        var logger = loggers.CreateLogger<HttpServer>();
        var rejections = new RateLimitedLog(TimeProvider.System, RejectionLogInterval);
        return new HttpsListeners
        {
            Addresses = [.. config.Addresses.Https.Select(ToEndPoint).Distinct()],
            Tls = rejected => certificates.Current.Https.ServerOptions(protocols: null, rejected),
            CertificateRequested = MissingCertificateAlert.Enable,
            Rejected = (client, reason) =>
            {
                if (rejections.IsDue(out var suppressed))
                {
                    LogClientRejected(logger, client, reason, suppressed);
                }
            },
            HandshakeTimeout = config.Limits.HttpsHandshakeTimeout.ToTimeSpan(),
        };
    }

    public static EndPoint ToEndPoint(ListenAddress address) =>
        address.EndPoint is { } ip ? ListenSockets.Widen(ip) : ListenSockets.CreateUnixAddress(address.SocketPath!); // It has one of the two.

    private static ApiSettings BuildSettings(AgentConfig config, ILoggerFactory loggers) =>
        new()
        {
            IndentJson = config.DevMode,
            RejectUnprintablePaths = !config.Node.DisableHttpCharacterFilter,
            DefaultAclPolicy = config.Acl.Settings.DefaultPolicy,
            ResponseHeaders = config.Http.ResponseHeaders,
            TranslateWanAddresses = config.Addresses.TranslateWan,
            KvValueSizeMax = (long)config.Limits.KvMaxValueSize,
            TxnBodySizeMax = (long)config.Limits.TxnMaxRequestLength,
            HeaderBytesMax = config.Http.MaxHeaderBytes,
            Timeouts = config.Http.Timeouts,
            BlockedPrefixes = config.Http.BlockEndpoints,
            WritersFrom = config.Http.WriterNetworks,
            AllowedHosts = config.Http.AllowedHosts,
            HostName = new MachineNetwork().HostName,
            DnsDomains = [config.Node.Domain, config.Node.AltDomain],
            DeniesByDefault = config.Acl.Settings is { Enabled: true, AllowsByDefault: false },
            ConnectionsPerClientMax = config.Limits.HttpMaxConnectionsPerClient,
            Descriptors = ConnectionDescriptors.CreateLimit(loggers),
        };

    [LoggerMessage(LogLevel.Warning, "HTTPS client rejected: from={Client} error={Reason} suppressed={Suppressed}")]
    private static partial void LogClientRejected(ILogger logger, EndPoint? client, string reason, long suppressed);
}
