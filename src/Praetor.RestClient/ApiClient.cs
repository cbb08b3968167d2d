using Praetor.RestClient.Acl;
using Praetor.RestClient.Agents;
using Praetor.RestClient.Catalog;
using Praetor.RestClient.ConfigEntries;
using Praetor.RestClient.Connect;
using Praetor.RestClient.Coordinates;
using Praetor.RestClient.Events;
using Praetor.RestClient.Health;
using Praetor.RestClient.Intentions;
using Praetor.RestClient.Journal;
using Praetor.RestClient.Kv;
using Praetor.RestClient.Login;
using Praetor.RestClient.Operators;
using Praetor.RestClient.Peerings;
using Praetor.RestClient.Requests;
using Praetor.RestClient.Sessions;
using Praetor.RestClient.Settings;
using Praetor.RestClient.Snapshots;
using Praetor.RestClient.Status;

namespace Praetor.RestClient;

/// <summary>
/// A client for the HTTP API of one agent, which the commands and the tests use. Calls may run concurrently. Every call
/// throws <see cref="ApiException"/> if the agent is unreachable or returns an error.
/// </summary>
public sealed class ApiClient : IDisposable
{
    private readonly ApiTransport _transport;

    /// <summary>Creates a client without sending a request.</summary>
    /// <param name="handler">Replaces the network in tests. Null uses the real network.</param>
    /// <exception cref="ApiException">The settings name an unknown scheme or an unusable file.</exception>
    public ApiClient(ClientSettings settings, HttpMessageHandler? handler = null)
    {
        _transport = new ApiTransport(settings, handler);
        Datacenter = settings.Datacenter;
        Tls = settings.Tls;
        Acl = new AclApi(_transport);
        Intentions = new IntentionApi(_transport);
        Peerings = new PeeringApi(_transport);
        Journal = new JournalApi(_transport);
        Settings = new SettingsApi(_transport);
        Kv = new KvApi(_transport);
        Catalog = new CatalogApi(_transport);
        ConfigEntries = new ConfigEntryApi(_transport);
        Agent = new AgentApi(_transport);
        CertificateAuthority = new CertificateAuthorityApi(_transport);
        Debug = new DebugApi(_transport);
        Sessions = new SessionApi(_transport);
        Login = new LoginApi(_transport);
        Health = new HealthApi(_transport);
        Status = new StatusApi(_transport);
        Events = new EventApi(_transport);
        Coordinates = new CoordinateApi(_transport);
        Keyring = new KeyringApi(_transport);
        Operator = new OperatorApi(_transport);
        Snapshots = new SnapshotApi(_transport);
    }

    /// <summary>The target datacenter of requests, or empty for the agent's own.</summary>
    public string Datacenter { get; }

    /// <summary>The files and names for TLS, as the settings gave them.</summary>
    public ClientTlsSettings Tls { get; }

    /// <summary>Sends any request, for callers that read the response's JSON themselves.</summary>
    public ApiTransport Transport => _transport;

    /// <summary>Tokens, policies, roles, auth methods and binding rules.</summary>
    public AclApi Acl { get; }

    public JournalApi Journal { get; }

    public SettingsApi Settings { get; }

    public KvApi Kv { get; }

    public CatalogApi Catalog { get; }

    public ConfigEntryApi ConfigEntries { get; }

    /// <summary>Which services may call which.</summary>
    public IntentionApi Intentions { get; }

    /// <summary>The peerings with other clusters.</summary>
    public PeeringApi Peerings { get; }

    /// <summary>The agent itself, its services and its members.</summary>
    public AgentApi Agent { get; }

    /// <summary>The agent's diagnostic data, undecoded.</summary>
    public DebugApi Debug { get; }

    /// <summary>Tokens from auth methods.</summary>
    public LoginApi Login { get; }

    public CertificateAuthorityApi CertificateAuthority { get; }

    public SessionApi Sessions { get; }

    /// <summary>Services with the state of their checks.</summary>
    public HealthApi Health { get; }

    public StatusApi Status { get; }

    /// <summary>Events that go to all agents.</summary>
    public EventApi Events { get; }

    /// <summary>The network coordinates of nodes.</summary>
    public CoordinateApi Coordinates { get; }

    /// <summary>The gossip encryption keys.</summary>
    public KeyringApi Keyring { get; }

    /// <summary>The Raft peers and autopilot.</summary>
    public OperatorApi Operator { get; }

    /// <summary>Archives of the servers' state.</summary>
    public SnapshotApi Snapshots { get; }

    /// <inheritdoc/>
    public void Dispose() => _transport.Dispose();
}
