using System.Diagnostics.Metrics;
using System.Net;
using Praetor.Acl.Tokens;
using Praetor.Configuration;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Network;
using Praetor.Http.WebUi;

namespace Praetor.Http.Serving;

/// <summary>How the HTTP API behaves, from the agent's configuration.</summary>
public sealed record ApiSettings
{
    /// <summary>Divides the processors and the memory among the clients.</summary>
    public FairQueue Queue { get; init; } = FairQueue.CreateForProcess(TimeProvider.System);

    /// <summary>Whether JSON is always indented: in -dev mode.</summary>
    public bool IndentJson { get; init; }

    /// <summary>Whether a path with unprintable characters is rejected.</summary>
    public bool RejectUnprintablePaths { get; init; } = true;

    /// <summary>The default ACL policy: <c>allow</c> or <c>deny</c>.</summary>
    public string DefaultAclPolicy { get; init; } = "allow";

    /// <summary>Provides the default token. If it is null, requests without a token are anonymous.</summary>
    public AgentTokens? AgentTokens { get; init; }

    /// <summary>Whether responses about other datacenters use WAN addresses.</summary>
    public bool TranslateWanAddresses { get; init; }

    /// <summary>Headers that are added to every response.</summary>
    public IReadOnlyDictionary<string, string> ResponseHeaders { get; init; } =
        new SortedList<string, string>(StringComparer.OrdinalIgnoreCase);

    /// <summary>The largest value of a key, in bytes.</summary>
    public long KvValueSizeMax { get; init; } = SizeLimits.Requests.KvValueBytes;

    /// <summary>The largest body of a transaction, in bytes.</summary>
    public long TxnBodySizeMax { get; init; } = SizeLimits.Requests.TxnBodyBytes;

    /// <summary>The largest body of any other request, in bytes.</summary>
    /// <remarks>Far above every legitimate registration; it bounds what a client can make us hold.</remarks>
    public long BodySizeMax { get; init; } = SizeLimits.Requests.BodyBytes;

    /// <summary>How many bytes a request line may have, and all headers together.</summary>
    public int HeaderBytesMax { get; init; } = 1024 * 1024;

    /// <summary>How long clients and requests may take.</summary>
    public HttpTimeouts Timeouts { get; init; } = new();

    /// <summary>The path prefixes of blocked endpoints.</summary>
    public IReadOnlyList<string> BlockedPrefixes { get; init; } = [];

    /// <summary>The networks from which write requests are allowed. Empty allows all networks.</summary>
    public IReadOnlyList<IPNetwork> WritersFrom { get; init; } = [];

    /// <summary>
    /// The names that the <c>Host</c> of a request may have, without a port. If the list is empty,
    /// <see cref="BrowserRules"/> rejects only public names on the loopback address.
    /// </summary>
    public IReadOnlyList<string> AllowedHosts { get; init; } = [];

    /// <summary>The name of the agent's host, which often resolves to a loopback address.</summary>
    public string HostName { get; init; } = "";

    /// <summary>The domains that the agent's DNS server resolves.</summary>
    public IReadOnlyList<string> DnsDomains { get; init; } = [];

    /// <summary>Whether ACLs are enabled with the default policy <c>deny</c>.</summary>
    public bool DeniesByDefault { get; init; }

    /// <summary>
    /// The most connections from one client address, or 0 for no limit. Further connections get status 429.
    /// </summary>
    public int ConnectionsPerClientMax { get; init; } = 200;

    /// <summary>The HTTPS listeners, or null if there are none.</summary>
    public HttpsListeners? Https { get; init; }

    /// <summary>The web UI, or null if it is disabled.</summary>
    public WebUiFiles? WebUi { get; init; }

    /// <summary>Decides which connections to close when file descriptors run low. Null means no limit.</summary>
    public DescriptorLimit? Descriptors { get; init; }

    /// <summary>The agent's name, for labels of metrics.</summary>
    public string NodeName { get; init; } = "";

    /// <summary>Where measurements go; null if none are reported.</summary>
    public IMeterFactory? Meters { get; init; }

    /// <summary>Where requests and denials are logged; null for nowhere.</summary>
    public AuditedRequests? Audit { get; init; }
}
